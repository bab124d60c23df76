/** Simulates a full disk with the system's limit on the size of files. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Runs Node.js with these arguments. A write beyond a file's first 64 blocks fails with EFBIG. @returns its output */
export async function runOnFullDisk(...args: string[]): Promise<string> {
  // Unless the signal XFSZ is ignored, such a write kills the process.
  const limited = 'trap "" XFSZ; ulimit -f 64; exec "$0" "$@"';
  return (await promisify(execFile)('/bin/sh', ['-c', limited, process.execPath, ...args])).stdout;
}
