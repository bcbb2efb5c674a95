/** The command `raft-sim`, for tests that compare the page with it. */
import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';

/** Returns the standard output. Uses the binary that RAFT_SIM names, or else lets cargo build one. */
export function raftSim(...args: string[]): string {
  const binary = process.env['RAFT_SIM'];
  const options = { cwd: resolve(import.meta.dirname, '../..'), encoding: 'utf8', stdio: 'pipe', maxBuffer: 64 << 20 } as const;
  return binary ? execFileSync(binary, args, options) : execFileSync('cargo', ['run', '--quiet', '--package', 'raft-cli', '--', ...args], options);
}
