/**
 * Says what would become of each row in a file of payment results, and writes nothing (PAY-10, PAY-14 to PAY-16).
 *
 * Before the rows are judged, the file is searched for what depends on other rows: results in a column that was not
 * read, and bills with several rows. Only one number for each bill stays in memory.
 */

import type { ImportStatements } from '../../../domain/imports/import.ts';
import { orderBillIdOf } from '../../../domain/payments/results/name-bill.ts';
import { RepeatedBills } from '../../../domain/payments/results/repeated-bills.ts';
import {
  type ResultColumn,
  type ResultFile,
  readClaim,
} from '../../../domain/payments/results/result-claim.ts';
import { fileOfOtherOrder } from '../../../domain/payments/results/result-refusals.ts';
import { looksLikeResult } from '../../../domain/payments/results/result-words.ts';
import type { Table } from '../../../files/table.ts';
import { readClock } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { findOrderOfFile } from '../../../store/payments/results/result-files.ts';
import type { CheckedRow } from '../../imports/import-kind.ts';
import { refuse } from '../refusals.ts';
import { findBillsById, findNamedBills } from './find-named-bills.ts';
import { type Check, judgeRows } from './judge-result-rows.ts';
import type { PublishedOrder } from './published-order.ts';
import { resolveRows } from './resolve-references.ts';
import { describeHeadings, resultRowOf } from './result-columns.ts';
import type { ResultRequest } from './write-results.ts';

export type CheckedResult = CheckedRow<ResultColumn, ResultRequest>;

/** @throws RefusedError `FILE_OF_OTHER_ORDER` */
export async function* checkResults(
  db: Db,
  order: PublishedOrder,
  { fileDigest, statements }: { readonly fileDigest: string; readonly statements: ImportStatements },
  table: Table<ResultColumn>,
): AsyncIterable<CheckedResult[]> {
  await refuseFileOfOtherOrder(db, order, fileDigest);
  const file = await describeFile(table, statements);
  const check: Check = {
    order,
    file,
    repeated: await findRepeatedBills(db, order, file, table),
    isConfirmed: (statements.resultsConfirmedBecause ?? '').trim() !== '',
    now: isoInstant((await readClock(db)).now),
  };
  for await (const group of table.rows()) {
    const rows = await resolveRows(
      db,
      group.map((row) => resultRowOf(row, table.layout)),
    );
    const verdicts = await judgeRows(db, check, rows);
    yield group.map((row, at) => ({ row, verdict: verdicts[at]! }));
  }
}

async function refuseFileOfOtherOrder(db: Db, order: PublishedOrder, fileDigest: string): Promise<void> {
  const owner = await findOrderOfFile(db, fileDigest);
  if (owner === null || owner.paymentOrderId === order.paymentOrderId) return;
  const { code, message } = fileOfOtherOrder(owner.orderNo);
  throw refuse(code, message);
}

/** Without a result column, every row is looked at: one failure among thousands of payments is enough. */
async function describeFile(table: Table<ResultColumn>, statements: ImportStatements): Promise<ResultFile> {
  const file = {
    ...describeHeadings(table.layout),
    hasSeveralSheets: false,
    isAllPaidStated: statements.allPaid === true,
  };
  if (file.hasResultColumn || file.unreadResultHeading !== null) return file;
  const sheets = new Set<string | null>();
  for await (const group of table.rows())
    for (const { sheet, written } of group) {
      sheets.add(sheet);
      const column = table.layout.columns.find(
        ({ name }, at) => name === null && looksLikeResult(written[at] ?? ''),
      );
      if (column !== undefined) return { ...file, unreadResultHeading: column.heading };
    }
  return { ...file, hasSeveralSheets: sheets.size > 1 };
}

async function findRepeatedBills(
  db: Db,
  order: PublishedOrder,
  file: ResultFile,
  table: Table<ResultColumn>,
): Promise<RepeatedBills> {
  const repeated = new RepeatedBills();
  for await (const group of table.rows()) {
    const rows = await resolveRows(
      db,
      group.map((row) => resultRowOf(row, table.layout)),
    );
    const { withId = [], others = [] } = Object.groupBy(rows, (row) =>
      orderBillIdOf(row) === null ? 'others' : 'withId',
    );
    const named = [...(await findBillsById(db, order, withId)), ...(await findNamedBills(db, order, others))];
    for (const [at, row] of [...withId, ...others].entries()) {
      const { bill } = named[at]!;
      if (bill !== null) repeated.add(readClaim(row, file), bill);
    }
  }
  return repeated;
}
