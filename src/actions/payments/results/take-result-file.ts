/**
 * Checks or records a small file of payment results within one request, without an import (PAY-17). The file is not
 * stored; only its bank results and its hash are. After an interruption, the same file can be sent again.
 */
import { createHash } from 'node:crypto';
import type { ImportStatements } from '../../../domain/imports/import.ts';
import type { ResultColumn } from '../../../domain/payments/results/result-claim.ts';
import { isTitleOfUnpaid } from '../../../domain/payments/results/result-words.ts';
import { readTable, requireColumns } from '../../../files/read-table.ts';
import type { FileTable, TableLayout } from '../../../files/table.ts';
import type { Store } from '../../../store/store.ts';
import type { Requester } from '../orders/second-person.ts';
import { type CheckedResult, checkResults } from './check-results.ts';
import type { PublishedOrder } from './published-order.ts';
import { describeHeadings, isFreeText, RESULT_COLUMNS } from './result-columns.ts';
import { withOpenDoubts } from './unpaid-rows.ts';
import { type ResultSource, writeResults } from './write-results.ts';

/** The file must be small, because the sender waits for the response, which has a receipt for each row. */
const ROWS_MAX = 10_000;

export interface SentResultFile {
  readonly bytes: Uint8Array;
  readonly statements: ImportStatements;
  readonly requester: Requester;
  readonly onlyCheck: boolean;
}

/** @throws RefusedError if the whole file is refused; then nothing was recorded */
export async function takeResultFile(
  store: Store,
  order: PublishedOrder,
  { bytes, statements, requester, onlyCheck }: SentResultFile,
): Promise<{ readonly layout: TableLayout<ResultColumn>; readonly rows: readonly CheckedResult[] }> {
  await using table = await readTable({ bytes }, RESULT_COLUMNS, { limits: { rowsMax: ROWS_MAX } });
  requireColumns(table, RESULT_COLUMNS);
  const { layout } = table;
  const fileDigest = createHash('sha256').update(bytes).digest('hex');
  const allPaid = statements.allPaid ?? isPlainList(table);
  const notes = [...layout.notes];
  const checked = checkResults(
    store,
    order,
    {
      fileDigest,
      statements: { ...statements, allPaid },
      show: ({ warnings = [] }) => notes.push(...warnings),
    },
    withOpenDoubts(table),
    store.secretKeys,
  );
  const confirmedBecause = statements.resultsConfirmedBecause ?? null;
  const source = { paymentOrderId: order.paymentOrderId, fileDigest, requester, confirmedBecause };
  const rows: CheckedResult[] = [];
  for await (const group of checked)
    rows.push(...(onlyCheck ? group : await recordGroup(store, source, group)));
  return { layout: { ...layout, notes }, rows };
}

/**
 * Whether a file without a result column can be taken as a list of successful payments, as API clients send it. It must
 * be unable to hide a failure: every column was read, no title says "unpaid", and nothing is unusual, such as hidden
 * rows. Our own export of an order does not count, because it only says what is to be paid.
 */
function isPlainList({ layout, titles }: FileTable<ResultColumn>): boolean {
  const isAllRead = !layout.columns.some(isFreeText) && layout.notes.length === 0;
  return isAllRead && !titles.some(isTitleOfUnpaid) && !describeHeadings(layout).isOwnDownload;
}

/** Returns the rows with their final verdicts. */
async function recordGroup(
  store: Store,
  source: ResultSource,
  group: readonly CheckedResult[],
): Promise<readonly CheckedResult[]> {
  const requests = group.flatMap(({ verdict }) => ('request' in verdict ? verdict.request : []));
  if (requests.length === 0) return group;
  const ends = await store.transaction('record payment results', (tx) => writeResults(tx, source, requests));
  const endOf = new Map(requests.map((request, at) => [request, ends[at]!]));
  return group.map(({ row, verdict }) => {
    const end = 'request' in verdict ? endOf.get(verdict.request)! : null;
    const found = verdict.found ?? {};
    if (end?.outcome === 'REFUSED') {
      const kept =
        end.isKept && 'request' in verdict ? { request: { ...verdict.request, expected: end } } : {};
      return { row, verdict: { outcome: end.outcome, refusal: end.refusal, found, ...kept } };
    }
    return { row, verdict: end?.outcome === 'UNCHANGED' ? { ...end, outcome: 'UNCHANGED', found } : verdict };
  });
}
