/**
 * Finds the order bills that payment results name by the reference of a list's line (LST-6). Afterwards, such a result
 * is treated like one that names the order bill, also if its list was withdrawn or belongs to another order.
 */

import { findReferences } from '../../../domain/payments/lists/payment-reference.ts';
import { orderBillIdOf } from '../../../domain/payments/results/name-bill.ts';
import type { ResultRow } from '../../../domain/payments/results/result-claim.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { type ListLine, listLinesByReference } from '../../../store/payments/lists/payment-list-lines.ts';

interface Naming {
  readonly outcome: string;
  readonly orderBillId?: string | undefined;
  readonly reference?: string | undefined;
}

type Resolved<Result> = Result extends unknown
  ? 'reference' extends keyof Result
    ? Omit<Result, 'reference' | 'orderBillId'> & { readonly orderBillId: string }
    : Result
  : never;

/**
 * For results from the API. The reference is removed, so a result counts once however it names its bill.
 * @returns the results whose bill is clear, and the first refusal of the others: `NO_SUCH_REFERENCE` or
 *   `REFERENCE_OF_OTHER_BILL`. `unknown` has the results whose reference no list has, with it as their bill.
 */
export async function resolveResults<Result extends Naming>(
  db: Db,
  results: readonly Result[],
): Promise<{
  readonly results: Resolved<Result>[];
  readonly unknown: Resolved<Result>[];
  readonly refusal: RefusedError | null;
}> {
  const keyOf = (reference: string) => reference.toUpperCase();
  const lines = await listLinesByReference(
    db,
    results.flatMap(({ reference }) => (reference === undefined ? [] : keyOf(reference))),
  );
  const ends = results.map(({ reference, ...result }) => {
    if (reference === undefined) return result;
    const line = lines.get(keyOf(reference));
    if (line === undefined)
      return new RefusedError('invalid', 'NO_SUCH_REFERENCE', unknownReference(reference), { reference });
    if ((result.orderBillId ?? line.orderBillId) !== line.orderBillId)
      return new RefusedError('invalid', 'REFERENCE_OF_OTHER_BILL', ofOtherBill(line), { reference });
    return { ...result, orderBillId: line.orderBillId };
  });
  return {
    results: ends.filter((end) => !(end instanceof RefusedError)) as Resolved<Result>[],
    unknown: results.flatMap(({ reference, ...result }) =>
      reference === undefined || lines.has(keyOf(reference))
        ? []
        : { ...result, orderBillId: reference, isUnknown: true },
    ) as unknown as Resolved<Result>[],
    refusal: ends.find((end): end is RefusedError => end instanceof RefusedError) ?? null,
  };
}

/** For rows of a file. A bank may return the reference in a column of its own choice, such as a remark. */
export async function resolveRows(db: Db, rows: readonly ResultRow[]): Promise<ResultRow[]> {
  const found = rows.map(({ cells, unread }) => [
    ...new Set((cells.reference === null ? unread : [cells.reference]).flatMap(findReferences)),
  ]);
  const lines = await listLinesByReference(db, found.flat());
  return rows.map((row, at) => {
    const known = found[at]!.flatMap((reference) => lines.get(reference) ?? []);
    const unknown = known.length === 0 ? (row.cells.reference ?? found[at]![0]) : undefined;
    if (unknown === undefined)
      return resolveRow(known.length === 0 ? row : { ...row, referredBillId: known[0]!.orderBillId }, known);
    return resolveRow({ ...row, unknownReference: unknown, monthOfUnknown: row.cells.billYearMonth }, known);
  });
}

function resolveRow(row: ResultRow, [line, second]: readonly ListLine[]): ResultRow {
  const { cells } = row;
  const wrong = (message: Text): ResultRow => ({
    ...row,
    // Without these cells, the row is not taken for another bill than the one that its reference was meant for.
    cells: { ...cells, orderBillId: null, billYearMonth: null },
    faults: [...row.faults, { column: 'orderBillId', message }],
  });
  if (line === undefined) return cells.reference === null ? row : wrong(unknownReference(cells.reference));
  if (second !== undefined) return wrong(SEVERAL_REFERENCES);
  if (cells.orderBillId !== null && orderBillIdOf(row) !== line.orderBillId) return wrong(ofOtherBill(line));
  // A station may have got another number since the list was made. The list's own numbers are not checked again.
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

function unknownReference(reference: string): Text {
  const shown = reference.slice(0, 40).toWellFormed();
  return {
    en: `No payment list has the reference ${shown}. Check its spelling.`,
    zh: `付款清单中没有参考号 ${shown}，请核对。`,
  };
}

function ofOtherBill({ reference, orderBillId }: ListLine): Text {
  return {
    en: `The reference ${reference} belongs to order bill ${orderBillId}, but the result names another one.`,
    zh: `参考号 ${reference} 属于付款单明细 ${orderBillId}，与所填的明细编号不一致。`,
  };
}
