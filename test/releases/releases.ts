/** The code of each release, and the files that `record.ts` has written for it. */
import { execSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';

export const ADMIN_PATH = '/admin/api/v1';
export const DUMP = 'dump.json.br';

export const folderOf = (commit: string) => join(import.meta.dirname, commit);

export const RELEASES = readdirSync(import.meta.dirname).filter((name) => /^[0-9a-f]{7,}$/.test(name));

/** The statements that create and fill the release's tables. */
export function readDump(commit: string): string[] {
  return JSON.parse(brotliDecompressSync(readFileSync(join(folderOf(commit), DUMP))).toString());
}

/** Copies the release's code from the git history. @returns a temporary folder, which the caller removes */
export function checkOut(commit: string): string {
  const checkout = mkdtempSync(join(tmpdir(), 'rooftally-release-'));
  execSync(`git archive ${commit} | tar -x -C "${checkout}"`, { cwd: PROJECT_FOLDER });
  // Today's packages include those of the release.
  symlinkSync(join(PROJECT_FOLDER, 'node_modules'), join(checkout, 'node_modules'));
  return checkout;
}

/** The commit of the release from which a rolling upgrade works. */
export const PREVIOUS = { release: '0.7.0', commit: '9d65a533' };

/** Copies today's code, and gives it another number. @returns a temporary folder, which the caller removes */
export function copyAsRelease(version: string): string {
  const copy = mkdtempSync(join(tmpdir(), 'rooftally-later-'));
  for (const name of ['actors', 'config', 'queues', 'src'])
    cpSync(join(PROJECT_FOLDER, name), join(copy, name), { recursive: true });
  symlinkSync(join(PROJECT_FOLDER, 'node_modules'), join(copy, 'node_modules'));
  const ours = JSON.parse(readFileSync(join(PROJECT_FOLDER, 'package.json'), 'utf8'));
  writeFileSync(join(copy, 'package.json'), JSON.stringify({ ...ours, version }));
  return copy;
}
