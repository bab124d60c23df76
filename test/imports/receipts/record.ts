/** Records today's receipts in `receipts.txt`: `node test/imports/receipts/record.ts`. */
import { writeFileSync } from 'node:fs';
import { removeSmallStack, startSmallStack } from '../../support/servers/small-stack.ts';
import { collectReceipts } from './collect.ts';
import { formatReceipts, RECEIPTS } from './receipts-file.ts';

const stack = await startSmallStack('receipts');
try {
  writeFileSync(RECEIPTS, formatReceipts(await collectReceipts(stack)));
} finally {
  await stack.stop();
  removeSmallStack('receipts');
}
