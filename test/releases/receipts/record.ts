/** Records the receipts that a release really gives: `node test/releases/receipts/record.ts <commit>`. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { removeSmallStack, startSmallStack } from '../../support/servers/small-stack.ts';
import { checkOut, folderOf } from '../releases.ts';
import { collectReceipts } from './collect.ts';
import { formatReceipts, RECEIPTS } from './receipts-file.ts';

const commit = process.argv[2];
if (commit === undefined) throw new Error('Name the commit of a release.');
const checkout = checkOut(commit);
const stack = await startSmallStack('receipts');
try {
  const receipts = await collectReceipts(checkout, stack);
  mkdirSync(folderOf(commit), { recursive: true });
  writeFileSync(join(folderOf(commit), RECEIPTS), formatReceipts(receipts));
} finally {
  await stack.stop();
  removeSmallStack('receipts');
  rmSync(checkout, { recursive: true });
}
