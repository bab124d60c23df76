/** The details that a partner sends with a bill, and the values that the last push has changed (VER-5, VER-6). */

import { fieldWordsOf } from '../pushes/pushed-field-words.ts';
import type { BillField } from '../pushes/pushed-fields.ts';
import type { Language, Text } from '../text.ts';
import type { PaymentBasis } from './payment-terms.ts';

/** These fields explain a bill. They are not compared with our own bill. */
export const BILL_DETAILS = [
  'reason',
  'remark',
  'unitPrice',
  'shareRatio',
  'period',
  'sharingBlockCount',
  'settlementBatchNo',
  'isSupplement',
] as const;

export const TRACKED_FIELDS = [
  'rent',
  'settlementAmount',
  'preRent',
  'freezeAmount',
  'deductionAmount',
  ...BILL_DETAILS,
] as const;
export type TrackedField = (typeof TRACKED_FIELDS)[number];

/** These fields identify a bill or its version. All others must be tracked, or they would not be copied to the bill. */
type IdentifyingField = 'billYearMonth' | 'dataVersion' | 'rowId';
type MustBeTracked<Field extends TrackedField> = Field;
/** If this does not compile, add the new field to `BILL_DETAILS`. */
type ContentField = MustBeTracked<Exclude<BillField, IdentifyingField>>;

/** Values are texts; `isSupplement` is `true` or `false`. Null: the push did not have the field. */
export interface PushChange {
  readonly field: TrackedField;
  readonly before: string | null;
  readonly after: string | null;
}

/** The stored values before the last push, as texts. Empty if this push changed none of them. */
export type PreviousValues = Partial<Record<TrackedField, string | null>>;

export function listPushChanges(
  previous: PreviousValues,
  bill: Readonly<Record<ContentField, string | number | null>>,
): PushChange[] {
  return TRACKED_FIELDS.filter((field) => field in previous)
    .map((field) => ({ field, before: textOf(field, previous[field]), after: textOf(field, bill[field]) }))
    .filter(({ before, after }) => before !== after);
}

function textOf(field: TrackedField, stored: string | number | null = null): string | null {
  if (stored === null) return null;
  return String(field === 'isSupplement' ? Number(stored) === 1 : stored);
}

const YES: Text = { en: 'Yes', zh: '是' };
const NO: Text = { en: 'No', zh: '否' };

/** A value for people. Prices and ratios are stored with six decimals, and shown without their trailing zeros. */
export function describeValue(
  field: TrackedField,
  value: string | number | boolean | null,
  language: Language,
): string {
  if (value === null) return '–';
  const text = String(value);
  if (field === 'isSupplement') return (text === 'true' ? YES : NO)[language];
  return field === 'unitPrice' || field === 'shareRatio' ? text.replace(/\.?0{1,6}$/, '') : text;
}

/** For example `Rent: 132.20 → 5132.20`. */
export function describePushChange(
  { field, before, after }: PushChange,
  language: Language,
  basis: PaymentBasis = 'RENT',
): string {
  const [from, to] = [before, after].map((value) => describeValue(field, value, language));
  return `${fieldWordsOf(basis)[field][language]}: ${from} → ${to}`;
}
