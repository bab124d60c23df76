/** `docs/operations/after-restore.md`, whose last table comes from `LOST_DATA`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LOST_DATA } from '../../src/domain/payments/hold/lost-data.ts';

export const RESTORE_PAGE = join(import.meta.dirname, '../../docs/operations/after-restore.md');
const HEAD = '| lost data | what to do |\n|---|---|\n';

export function renderRestorePage(): string {
  const [written] = readFileSync(RESTORE_PAGE, 'utf8').split(HEAD);
  const rows = Object.values(LOST_DATA).map(({ what, todo }) => `| ${what.en} | ${todo.en} |\n`);
  return written + HEAD + rows.join('');
}
