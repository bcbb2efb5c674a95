/** Go keeps its registers in WebAssembly globals. Saving a running program needs them exported. */

const SECTION = { globals: 6, exports: 7 };
const HEADER_BYTES = 8;
const EXPORT_OF_GLOBAL = 3;

const leb128 = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >>> 7)]);

function readLeb128(bytes: Uint8Array, from: number): [value: number, end: number] {
  const byte = bytes[from] ?? 0;
  if (byte < 128) return [byte, from + 1];
  const [rest, end] = readLeb128(bytes, from + 1);
  return [rest * 128 + (byte & 127), end];
}

export function exportGlobals(wasm: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  let globals = 0;
  for (let start = HEADER_BYTES; start < wasm.length;) {
    const [size, body] = readLeb128(wasm, start + 1);
    const [count, first] = readLeb128(wasm, body);
    const end = body + size;
    if (wasm[start] === SECTION.globals) globals = count;
    if (wasm[start] === SECTION.exports) {
      const added = Array.from({ length: globals }, (_, i) => {
        const name = new TextEncoder().encode(`global${i}`);
        return [name.length, ...name, EXPORT_OF_GLOBAL, ...leb128(i)];
      });
      const content = [...leb128(count + globals), ...wasm.subarray(first, end), ...added.flat()];
      const section = [SECTION.exports, ...leb128(content.length), ...content];
      const result = new Uint8Array(start + section.length + wasm.length - end);
      result.set(wasm.subarray(0, start));
      result.set(section, start);
      result.set(wasm.subarray(end), start + section.length);
      return result;
    }
    start = end;
  }
  return wasm;
}
