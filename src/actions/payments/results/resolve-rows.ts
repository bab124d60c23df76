/**
 * Finds the lines of payment lists that the rows of a result file are about: by a reference (LST-6), or else by account,
 * holder and amount (TRF-8). A row about a transfer becomes one row for each of its bills (TRF-7).
 */
import { amount, moneyText, sumOf } from '../../../domain/money.ts';
import { findPossibleReferences, findReferences } from '../../../domain/payments/lists/payment-reference.ts';
import { sharesOf } from '../../../domain/payments/lists/transfer.ts';
import { fileRowOf } from '../../../domain/payments/results/bank-result.ts';
import {
  digestOfRow,
  hasNoBillName,
  hasSerialOf,
  isAssigned,
  matchRow,
  type NamedBatch,
} from '../../../domain/payments/results/match-transfer.ts';
import { orderBillIdOf } from '../../../domain/payments/results/name-bill.ts';
import type { ResultColumn, ResultRow } from '../../../domain/payments/results/result-claim.ts';
import type { Text } from '../../../domain/text.ts';
import type { TableLayout, TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import {
  type ListLine,
  listLinesByReference,
  readTransferReferences,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { listBankResultsBy } from '../../../store/payments/results/bank-results.ts';
import { ofOtherBill, unknownReference } from './resolve-references.ts';
import { resultRowOf } from './result-columns.ts';

export interface RowSource {
  readonly layout: TableLayout<ResultColumn>;
  readonly fileDigest: string;
  readonly batch: NamedBatch | null;
  /** False if the order has no batches. Rows are then not matched by the payee's account. */
  readonly mayHaveTransfers: boolean;
}

export interface ResolvedRow {
  readonly fileRow: string;
  readonly row: ResultRow;
  /** A hash of the row's content, by which the row is recognised if it is uploaded again (see `BankResult`). */
  readonly rowDigest: string | null;
}

export async function resolveRows(
  db: Db,
  source: RowSource,
  group: readonly TableRow<ResultColumn>[],
): Promise<ResolvedRow[]> {
  const possible = group.map(({ cells, written }) => [
    ...new Set(findPossibleReferences(cells.reference ?? written.join('|'))),
  ]);
  const lines = await listLinesByReference(db, possible.flat());
  const rows = group.flatMap((tableRow, at): ResolvedRow[] => {
    const fileRow = fileRowOf(tableRow);
    const row = resultRowOf(tableRow, source.layout);
    const [own, second] = possible[at]!.map((reference) => lines.get(reference)).filter(
      (one) => one !== undefined,
    );
    if (own === undefined) return [{ fileRow, row: withUnknownReference(row), rowDigest: digestOfRow(row) }];
    const parts = rowsOfBills(row, own).map((one) =>
      second === undefined ? one : wrong(one, SEVERAL_REFERENCES),
    );
    const rowDigest = own[0]!.batchNo === null || row.cells.payeeAccountNo === null ? null : digestOfRow(row);
    return parts.map((part) => ({ fileRow, row: part, rowDigest }));
  });
  return source.mayHaveTransfers ? resolveByAccount(db, source, rows) : rows;
}

function withUnknownReference(row: ResultRow): ResultRow {
  const { reference, billYearMonth } = row.cells;
  const unknown = reference ?? row.unread.flatMap(findReferences)[0];
  if (unknown === undefined) return row;
  const marked = { ...row, unknownReference: unknown, monthOfUnknown: billYearMonth };
  return reference === null ? marked : wrong(marked, unknownReference(reference));
}

async function resolveByAccount(
  db: Db,
  { batch, fileDigest }: RowSource,
  rows: readonly ResolvedRow[],
): Promise<ResolvedRow[]> {
  const nameless = rows.filter(
    ({ row }) =>
      row.referredBillId === undefined &&
      row.unknownReference === undefined &&
      hasNoBillName(row) &&
      (row.cells.payeeAccountNo ?? row.cells.holder) !== null,
  );
  const stored = await listBankResultsBy(
    db,
    'rowDigest',
    [...nameless, ...rows.filter(({ row }) => row.cells.serialNo !== null)].flatMap(
      ({ rowDigest }) => rowDigest ?? [],
    ),
  );
  const references = await readTransferReferences(
    db,
    stored.flatMap(({ orderBillId }) => orderBillId ?? []),
  );
  const storedOf = Map.groupBy(stored, ({ rowDigest }) => rowDigest);
  const matches = new Map(
    nameless.map((one) => {
      const equal = (storedOf.get(one.rowDigest) ?? []).map((bankResult) => ({
        ...bankResult,
        reference: references.get(bankResult.orderBillId),
      }));
      return [one, matchRow(one.row, { fileDigest, fileRow: one.fileRow }, batch, equal)];
    }),
  );
  const lines = await listLinesByReference(
    db,
    [...matches.values()].flatMap(({ reference }) => reference ?? []),
  );
  return rows.flatMap((one) => {
    const found = matches.get(one);
    if (found === undefined) {
      const assigned = storedOf
        .get(one.rowDigest)
        ?.find((bankResult) => isAssigned(one.row, bankResult) && hasSerialOf(one.row, bankResult));
      return assigned === undefined ? one : { ...one, row: { ...one.row, assignedAs: assigned.id } };
    }
    const row = { ...one.row, byAccount: found.match };
    const parts = found.reference === undefined ? [row] : rowsOfBills(row, lines.get(found.reference)!);
    return parts.map((part) => ({ ...one, row: part }));
  });
}

/**
 * Converts a row about a transfer into one row for each of the transfer's bills. A row of our own payment list also has
 * the transfer's reference, but with one bill's month and amount, and stays a row of that bill.
 */
function rowsOfBills(row: ResultRow, lines: readonly ListLine[]): ResultRow[] {
  const { cells } = row;
  if (lines.length === 1) return [rowOfLine(row, lines[0]!)];
  const amounts = lines.map((line) => line.amount);
  const whole = { reported: cells.paidAmount ?? cells.amount, ordered: moneyText(sumOf(amounts)) };
  const named = lines.find((line) =>
    cells.orderBillId === null
      ? line.billYearMonth === cells.billYearMonth
      : line.orderBillId === orderBillIdOf(row),
  );
  if (
    named !== undefined &&
    !amount(cells.amount ?? cells.paidAmount)
      .abs()
      .equals(whole.ordered)
  )
    return [rowOfLine(row, named)];
  const [shares, paidShares] = [cells.amount, cells.paidAmount].map((one) =>
    one === null ? [] : sharesOf(one, amounts),
  );
  return lines.flatMap((line, at) => {
    const own = { amount: shares![at] ?? null, paidAmount: paidShares![at] ?? null };
    if (amount(own.paidAmount ?? own.amount).isZero() && !amount(whole.reported).isZero()) return [];
    const names =
      named === undefined ? {} : { orderBillId: null, billYearMonth: null, partnerStationNo: null };
    return rowOfLine({ ...row, whole, cells: { ...cells, ...own, ...names } }, line);
  });
}

function rowOfLine(written: ResultRow, line: ListLine): ResultRow {
  const row = { ...written, referredBillId: line.orderBillId };
  const { cells } = row;
  if (cells.orderBillId !== null && orderBillIdOf(row) !== line.orderBillId)
    return wrong(row, ofOtherBill(line));
  // A station's number may have changed since the payment list was made. So a number that equals the list's is not
  // compared with the current number.
  const unlessListed = (name: 'partnerStationNo' | 'platformStationNo') =>
    cells[name] === line[name] ? null : cells[name];
  return {
    ...row,
    cells: {
      ...cells,
      orderBillId: line.orderBillId,
      partnerStationNo: unlessListed('partnerStationNo'),
      platformStationNo: unlessListed('platformStationNo'),
    },
  };
}

const SEVERAL_REFERENCES: Text = {
  en: 'The row has several payment references. Give each payment a row of its own.',
  zh: '该行有多个付款参考号。请每笔付款单独一行。',
};

function wrong(row: ResultRow, message: Text): ResultRow {
  return {
    ...row,
    // Clear these cells, so that the row cannot match a different bill than the one that its reference was meant for.
    cells: { ...row.cells, orderBillId: null, billYearMonth: null },
    faults: [...row.faults, { column: 'orderBillId', message }],
  };
}
