// Names the functions of a WebAssembly module so that `wasm-opt --reorder-functions-by-name` puts similar ones next to each other.
// Deflate finds repetitions only within 32 kB, and encodes near ones in fewer bits. The code itself is not changed.
//   node order-functions.mjs MODULE.wasm    (without a name section, and sorted by `wasm-opt --reorder-functions`)
import { appendFileSync, readFileSync } from 'node:fs';

const [CUSTOM_SECTION, CODE_SECTION, FUNCTION_NAMES] = [0, 10, 1];
/** A call of these functions takes one byte, so the most frequently called ones stay there. */
const SHORT_INDEXES = 128;
const GRAM_BYTES = 5;
/** A repetition at this distance counts half. */
const HALF_VALUE_BYTES = 8_000;

/** @param {Buffer} bytes @returns {Buffer[]} */
function functionBodies(bytes) {
  let at = 8;
  /** @returns {number} */
  const readNumber = () => {
    const byte = bytes.readUInt8(at++);
    return byte < 128 ? byte : byte - 128 + 128 * readNumber();
  };
  const readSized = () => {
    const size = readNumber();
    return bytes.subarray(at, (at += size));
  };
  while (readNumber() !== CODE_SECTION) readSized();
  readNumber();
  return Array.from({ length: readNumber() }, readSized);
}

/** Repeatedly takes the function with the largest share of recently seen byte sequences. @param {Buffer[]} bodies @returns {number[]} */
function orderBySimilarity(bodies) {
  /** @type {Map<string, {seenAt: number, users: number}>} */
  const grams = new Map();
  const left = bodies.map((body, index) => {
    const texts = new Set(Array.from(body, (_, at) => body.toString('latin1', at, at + GRAM_BYTES)));
    const own = [...texts].map((text) => {
      const gram = grams.get(text) ?? { seenAt: -Infinity, users: 0 };
      gram.users += 1;
      grams.set(text, gram);
      return gram;
    });
    return { index, size: body.length, own };
  });
  for (const item of left) item.own = item.own.filter(({ users }) => users > 1);
  let position = 0;
  return bodies.map(() => {
    const scores = left.map(({ own }) => {
      let [near, all] = [0, 1];
      // Rare sequences count more: frequent ones are near in any order.
      for (const { seenAt, users } of own) {
        near += 1 / users / (1 + (position - seenAt) / HALF_VALUE_BYTES);
        all += 1 / users;
      }
      return near / all;
    });
    const [next] = left.splice(scores.indexOf(Math.max(...scores)), 1);
    position += next.size;
    for (const gram of next.own) gram.seenAt = position;
    return next.index;
  });
}

/** Unsigned LEB128. @param {number} value @returns {number[]} */
const number = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...number(value >> 7)]);
/** @param {number[] | Buffer} bytes @returns {number[]} */
const sized = (bytes) => [...number(bytes.length), ...bytes];

const path = process.argv[2];
const bytes = readFileSync(path);
const imported = WebAssembly.Module.imports(new WebAssembly.Module(bytes)).filter(({ kind }) => kind === 'function').length;
const bodies = functionBodies(bytes);
const short = Math.max(0, SHORT_INDEXES - imported);
const order = [...orderBySimilarity(bodies.slice(0, short)), ...orderBySimilarity(bodies.slice(short)).map((index) => index + short)];
const names = bodies.flatMap((_, index) => [...number(imported + index), ...sized(Buffer.from(`f${String(order.indexOf(index)).padStart(6, '0')}`))]);
const subsection = [FUNCTION_NAMES, ...sized([...number(bodies.length), ...names])];
appendFileSync(path, Buffer.from([CUSTOM_SECTION, ...sized([...sized(Buffer.from('name')), ...subsection])]));
