// The files that one run sees. Its own files in the package's folder and in /tmp are private, so that neither
// parallel nor earlier runs can change it.
import fs from 'node:fs';
import path from 'node:path';
import { OPEN_FLAGS, fileError } from './go-process.mjs';

/** The program sees the same names in every run, because even their length could change the schedule. */
export const FOLDER = '/lab/src/package';
const TRACE = '/raft-trace.jsonl';

const WRITES = OPEN_FLAGS.O_WRONLY | OPEN_FLAGS.O_RDWR | OPEN_FLAGS.O_CREAT;

/** `folder` is the package, `own` receives the run's files, and `trace` is the real path of TRACE. */
export function filesOfRun(folder, own, trace) {
  const removed = new Set();
  /** Node's descriptors by the program's, which must not depend on what Node has open. */
  const descriptors = [0, 1, 2];

  /** Returns where a file is written, and where it is read from before that. */
  function locate(name) {
    const absolute = path.posix.resolve(FOLDER, name);
    const isIn = (parent) => `${absolute}/`.startsWith(`${parent}/`);
    if (absolute === TRACE) return { written: trace };
    const relative = path.posix.relative(FOLDER, absolute);
    const original = path.resolve(folder, isIn('/lab') ? relative : name);
    if (!isIn(FOLDER) && !isIn('/tmp')) return { written: original };
    const written = path.join(own, isIn('/tmp') ? absolute : relative);
    // Go expects /tmp on every system.
    if (isIn('/tmp')) fs.mkdirSync(path.join(own, 'tmp'), { recursive: true });
    return { written, original: removed.has(original) ? undefined : original };
  }

  function toRead(name) {
    const { written, original } = locate(name);
    return original && !fs.existsSync(written) ? original : written;
  }

  function toWrite(name) {
    const { written, original } = locate(name);
    if (original && toRead(name) === original) {
      if (fs.existsSync(path.dirname(original))) fs.mkdirSync(path.dirname(written), { recursive: true });
      const found = fs.statSync(original, { throwIfNoEntry: false });
      if (found?.isDirectory()) fs.mkdirSync(written, { recursive: true });
      else if (found) fs.copyFileSync(original, written);
    }
    return written;
  }

  function removing(name, remove) {
    remove(toWrite(name));
    removed.add(locate(name).original);
  }

  const descriptor = (number) => {
    if (descriptors[number] === undefined) throw fileError('EBADF');
    return descriptors[number];
  };
  const byDescriptor = (call) => [call, (number, ...rest) => fs[`${call}Sync`](descriptor(number), ...rest)];
  const byName = (call, place) => [call, (name, ...rest) => fs[`${call}Sync`](place(name), ...rest)];
  return {
    ...Object.fromEntries([
      ...['fchmod', 'fstat', 'ftruncate', 'read', 'write'].map(byDescriptor),
      ...['lstat', 'readlink', 'stat'].map((call) => byName(call, toRead)),
      ...['chmod', 'mkdir', 'truncate', 'utimes'].map((call) => byName(call, toWrite)),
    ]),
    open(name, flags, mode) {
      const native = Object.entries(OPEN_FLAGS).reduce((all, [flag, bit]) => (flags & bit ? all | fs.constants[flag] : all), 0);
      const opened = fs.openSync(flags & WRITES ? toWrite(name) : toRead(name), native, mode);
      return descriptors.push(opened) - 1;
    },
    close(number) {
      if (number > 2) fs.closeSync(descriptor(number));
      descriptors[number] = undefined;
    },
    fsync() {},
    readdir(name) {
      const { written, original } = locate(name);
      const namesIn = (place) => (place && fs.existsSync(place) ? fs.readdirSync(place) : []);
      const originals = namesIn(original).filter((entry) => !removed.has(path.join(original, entry)));
      return [...new Set([...originals, ...namesIn(written)])].sort();
    },
    rename: (from, to) => removing(from, (place) => fs.renameSync(place, toWrite(to))),
    rmdir: (name) => removing(name, fs.rmdirSync),
    unlink: (name) => removing(name, fs.unlinkSync),
  };
}
