/** The command `raft-sim`, for tests that compare the page with it. */
import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

const cwd = resolve(import.meta.dirname, '../..');

/** Uses the binary that RAFT_SIM names, or else lets cargo build one. */
export function command(args: string[]): [string, string[]] {
  const binary = process.env['RAFT_SIM'];
  return binary ? [binary, args] : ['cargo', ['run', '--quiet', '--package', 'raft-cli', '--', ...args]];
}

/** Returns the standard output. */
export const raftSim = (...args: string[]): string =>
  execFileSync(...command(args), { cwd, encoding: 'utf8', stdio: 'pipe', maxBuffer: 64 << 20 });

/** Starts a command that runs until it is killed, for an account with this home folder. Cargo keeps its own folders. */
export function startRaftSim(args: string[], home = homedir()): ChildProcessWithoutNullStreams {
  const tools = { CARGO_HOME: join(homedir(), '.cargo'), RUSTUP_HOME: join(homedir(), '.rustup') };
  return spawn(...command(args), { cwd, env: { ...tools, ...process.env, HOME: home } });
}
