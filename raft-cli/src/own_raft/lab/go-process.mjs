// Generated from web/src/features/go/engine/go-process.ts by `node web/bundling/go-host.mjs`. Do not edit.
export const OPEN_FLAGS = {
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_DIRECTORY: 65536
};
const PAGE_BYTES = 65536;
const CLOCK_READ_NS = 50;
const EPOCH_SECONDS = 18e8;
const GLOBAL_REFERENCE = 5;
export const fileError = (code) => Object.assign(new Error(code), { code });
const copyReferences = (from) => ({
  _values: [...from._values],
  _ids: new Map(from._ids),
  _goRefCounts: [...from._goRefCounts],
  _idPool: [...from._idPool]
});
function sameBlock(a, b) {
  for (let i = 0; i < a.length; i += 1) if (a[i] !== b[i]) return false;
  return true;
}
export class GoProcess {
  constructor(module, options) {
    this.module = module;
    this.options = options;
    this.clock = { lastNs: 0, random: options.seed | 0, lastTimer: 0, timersUs: /* @__PURE__ */ new Map() };
    this.global = {
      Object,
      Array,
      Uint8Array,
      Date: class {
        getTimezoneOffset = () => 0;
      },
      crypto: { getRandomValues: (bytes) => this.fillRandom(bytes) },
      process: { pid: 1, ppid: 0, cwd: () => "/", umask: () => 0 },
      path: { resolve: (path) => path },
      fs: new Proxy(
        {},
        {
          get: (_, name) => name === "constants" ? OPEN_FLAGS : (...args) => this.fileCall(name, args)
        }
      )
    };
    const { go } = this;
    go.argv = options.argv ?? go.argv;
    go.env = options.env ?? {};
    go.exit = (code) => this.exitCode = code;
    Object.assign(go.importObject, options.imports);
    for (const [name, run] of Object.entries(this.runtimeImports())) go.importObject.gojs[name] = (sp) => run(sp >>> 0);
  }
  module;
  options;
  /** Undefined while the program runs. */
  exitCode;
  /** The program's `js.Global()`. It is the same in Node and in browsers, so that runs are too. */
  global;
  go = new globalThis.Go();
  decoder = new TextDecoder();
  clock;
  lastBlocks = [];
  /** Runs the program until all its goroutines wait. The promise settles when it exits or traps during this call. */
  start() {
    return this.go.run(new WebAssembly.Instance(this.module, this.go.importObject));
  }
  /** The time of the next timer; Infinity without one. */
  get timerUs() {
    let first = Infinity;
    for (const us of this.clock.timersUs.values()) first = Math.min(first, us);
    return first;
  }
  fireTimer() {
    for (const [id, us] of this.clock.timersUs) if (us <= this.options.nowUs()) this.clock.timersUs.delete(id);
    this.resume();
  }
  resume() {
    this.go._resume();
  }
  /** The same memory, for small accesses. Go renews it when the memory grows. */
  get view() {
    return this.go.mem;
  }
  get memory() {
    return (this.go._inst?.exports).mem.buffer;
  }
  /** Needs a module with exported globals (prepare-module.ts). Unchanged memory is shared with the previous image. */
  save() {
    const { memory } = this;
    this.lastBlocks = Array.from({ length: memory.byteLength / PAGE_BYTES }, (_, page) => {
      const [now, before] = [new Int32Array(memory, page * PAGE_BYTES, PAGE_BYTES / 4), this.lastBlocks[page]];
      return before && sameBlock(now, before) ? before : now.slice();
    });
    return {
      blocks: this.lastBlocks,
      globals: this.globals().map(({ value }) => value),
      references: copyReferences(this.go),
      clock: structuredClone(this.clock)
    };
  }
  /** Returns to an image of this process, also after it has ended. */
  restore({ blocks, globals, references, clock }) {
    const { go } = this;
    if (!go._inst || this.memory.byteLength > blocks.length * PAGE_BYTES)
      go._inst = new WebAssembly.Instance(this.module, go.importObject);
    go._inst.exports.mem.grow(blocks.length - this.memory.byteLength / PAGE_BYTES);
    const words = new Int32Array(this.memory);
    blocks.forEach((block, page) => words.set(block, page * block.length));
    this.globals().forEach((global, i) => global.value = globals[i]);
    Object.assign(go, copyReferences(references), {
      mem: new DataView(this.memory),
      exited: false,
      _pendingEvent: null
    });
    this.clock = structuredClone(clock);
    this.lastBlocks = blocks;
    this.exitCode = void 0;
  }
  /** Frees the program's memory. Its images stay valid. */
  release() {
    this.go._inst = void 0;
    this.go.mem = new DataView(new ArrayBuffer(0));
    this.lastBlocks = [];
  }
  globals() {
    return Object.values(this.go._inst?.exports ?? {}).filter((value) => value instanceof WebAssembly.Global);
  }
  /** Arguments and results are on Go's stack, from `sp + 8`. */
  runtimeImports() {
    const { go, options } = this;
    const valueGet = go.importObject.gojs["syscall/js.valueGet"];
    const read = (at) => go.mem.getUint32(at, true);
    const write = (at, value) => {
      go.mem.setUint32(at, value, true);
      go.mem.setUint32(at + 4, Math.floor(value / 2 ** 32), true);
    };
    const nowNs = () => this.clock.lastNs = Math.max(this.clock.lastNs + CLOCK_READ_NS, options.nowUs() * 1e3 + 1e9);
    return {
      "syscall/js.valueGet": (sp) => {
        go._values[GLOBAL_REFERENCE] = this.global;
        valueGet?.(sp);
      },
      "runtime.wasmWrite": (sp) => options.print(this.decoder.decode(new Uint8Array(this.memory, read(sp + 16), read(sp + 24)))),
      "runtime.nanotime1": (sp) => write(sp + 8, nowNs()),
      "runtime.walltime": (sp) => {
        const ns = nowNs() + (options.seed >>> 0) % 1e6;
        write(sp + 8, EPOCH_SECONDS + Math.floor(ns / 1e9));
        go.mem.setInt32(sp + 16, ns % 1e9, true);
      },
      "runtime.scheduleTimeoutEvent": (sp) => {
        const id = this.clock.lastTimer += 1;
        this.clock.timersUs.set(
          id,
          Math.max(options.nowUs(), Math.ceil((this.clock.lastNs - 1e9) / 1e3)) + Math.max(1, read(sp + 8) * 1e3)
        );
        go.mem.setInt32(sp + 16, id, true);
      },
      "runtime.clearTimeoutEvent": (sp) => void this.clock.timersUs.delete(read(sp + 8)),
      "runtime.getRandomData": (sp) => this.fillRandom(new Uint8Array(this.memory, read(sp + 8), read(sp + 16)))
    };
  }
  /** Mulberry32. */
  fillRandom(bytes) {
    for (let i = 0; i < bytes.length; i += 1) {
      const state = this.clock.random = this.clock.random + 1831565813 | 0;
      let mixed = Math.imul(state ^ state >>> 15, 1 | state);
      mixed ^= mixed + Math.imul(mixed ^ mixed >>> 7, 61 | mixed);
      bytes[i] = mixed ^ mixed >>> 14;
    }
  }
  fileCall(name, args) {
    const done = args.pop();
    if (name === "write" && (args[0] === 1 || args[0] === 2)) {
      this.options.print(this.decoder.decode(args[1]));
      return done(null, args[3]);
    }
    const call = this.options.files?.[name];
    if (!call) return done(fileError("ENOSYS"));
    let result;
    try {
      result = call(...args);
    } catch (error) {
      if (!(error instanceof Error && "code" in error)) throw error;
      return done(error);
    }
    done(null, result);
  }
}
