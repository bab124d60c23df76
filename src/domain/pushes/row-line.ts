/**
 * While a push is received, its checked bills wait in a temporary file instead of in memory. This is the format of one
 * bill in that file: `[[values in the order of BILL_FIELDS], [shownMonth, shownRowId, refusal]]`, as JSON.
 */
import type { CheckedBill } from './check-row.ts';
import { BILL_FIELDS, type BillField, type BillValues, type FieldValue } from './pushed-fields.ts';
import type { Refusal } from './refusal.ts';

export interface RowLine {
  readonly values: BillValues;
  /** The month and the row id as they were sent, even if invalid, for the receipt. */
  readonly shownMonth: string | null;
  readonly shownRowId: string | null;
  /** An error in the bill's own fields; null if they are valid. */
  readonly refusal: Refusal | null;
}

const FIELDS = Object.keys(BILL_FIELDS) as BillField[];

export function writeRowLine(bill: CheckedBill): string {
  const { shownMonth, shownRowId, refusal } = bill;
  return JSON.stringify([FIELDS.map((name) => bill.values[name]), [shownMonth, shownRowId, refusal]]);
}

export function readRowLine(text: string): RowLine {
  const [list, [shownMonth, shownRowId, refusal]] = JSON.parse(text) as [
    FieldValue[],
    [string | null, string | null, Refusal | null],
  ];
  const values = {} as Record<BillField, FieldValue>;
  for (let at = 0; at < FIELDS.length; at++) values[FIELDS[at]!] = list[at] ?? null;
  return { values, shownMonth, shownRowId, refusal };
}
