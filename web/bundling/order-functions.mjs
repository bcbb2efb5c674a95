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
  /** @type {Map<string, {id: number, users: number}>} */
  const grams = new Map();
  const gramsOf = bodies.map((body) =>
    [...new Set(Array.from(body, (_, at) => body.toString('latin1', at, at + GRAM_BYTES)))].map((text) => {
      const gram = grams.get(text) ?? { id: -1, users: 0 };
      gram.users += 1;
      grams.set(text, gram);
      return gram;
    }),
  );
  const shared = [...grams.values()].filter(({ users }) => users > 1);
  shared.forEach((gram, id) => (gram.id = id));
  // The loops below run hundreds of millions of times, and are several times faster on typed arrays than on objects.
  // Rare sequences count more: frequent ones are near in any order.
  const weights = Float64Array.from(shared, ({ users }) => 1 / users);
  const seenAt = new Float64Array(shared.length).fill(-Infinity);
  const nearness = new Float64Array(shared.length);
  const left = gramsOf.map((all, index) => {
    const own = Int32Array.from(all, ({ id }) => id).filter((id) => id >= 0);
    return { index, own, weight: own.reduce((sum, id) => sum + weights[id], 1) };
  });
  let position = 0;
  return bodies.map(() => {
    for (let id = 0; id < nearness.length; id += 1) nearness[id] = weights[id] / (1 + (position - seenAt[id]) / HALF_VALUE_BYTES);
    const scores = left.map(({ own, weight }) => {
      let near = 0;
      for (let at = 0; at < own.length; at += 1) near += nearness[own[at]];
      return near / weight;
    });
    const [next] = left.splice(scores.indexOf(Math.max(...scores)), 1);
    position += bodies[next.index].length;
    for (const id of next.own) seenAt[id] = position;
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
