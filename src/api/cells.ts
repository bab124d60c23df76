/**
 * Writes the cells of an exported list for people: words in the reader's language instead of codes, and Shanghai time.
 * Programs read the same list as JSON, where codes and instants stay as they are. `errorCode` stays a code in files
 * too, because people quote it when they ask for help.
 */

import { describeChanges } from '../domain/audit/operation-changes.ts';
import { OPERATION_WORDS } from '../domain/audit/operation-words.ts';
import {
  LOCK_STATUS_WORDS,
  PAYMENT_STATUS_WORDS,
  RELEASE_REASON_WORDS,
  SIDE_WORDS,
  VERIFICATION_WORDS,
} from '../domain/ledger/bill-words.ts';
import type { PaymentBasis } from '../domain/ledger/payment-terms.ts';
import { describePushChange } from '../domain/ledger/push-changes.ts';
import { shanghaiTime } from '../domain/month.ts';
import {
  AUDIT_STATUS_WORDS,
  ORDER_STATE_WORDS,
  PAYMENT_FLOW_WORDS,
} from '../domain/payments/payment-words.ts';
import { ACTOR_WORDS, PLACE_WORDS, PUSH_STATE_WORDS, REMEDY_WORDS } from '../domain/pushes/push-words.ts';
import { STAGE_WORDS } from '../domain/tasks/task-words.ts';
import type { Language, Text } from '../domain/text.ts';
import { USER_ROLE_WORDS } from '../domain/users/user-words.ts';
import type { Words } from '../domain/words.ts';
import type { Cell } from '../files/write/csv.ts';

/** For each column, the translations of its codes, such as `VERIFIED` → "verified" and "已核对". */
export type ColumnWords = Readonly<Record<string, Words>>;

/** Columns whose codes mean the same in every list. */
const COLUMN_WORDS: ColumnWords = {
  action: OPERATION_WORDS,
  auditStatus: AUDIT_STATUS_WORDS,
  lockStatus: LOCK_STATUS_WORDS,
  orderState: ORDER_STATE_WORDS,
  partnerQueryStatus: VERIFICATION_WORDS,
  paymentFlow: PAYMENT_FLOW_WORDS,
  paymentStatus: PAYMENT_STATUS_WORDS,
  place: PLACE_WORDS,
  releaseReason: RELEASE_REASON_WORDS,
  'remedy.actor': ACTOR_WORDS,
  'remedy.code': REMEDY_WORDS,
  roles: USER_ROLE_WORDS,
  side: SIDE_WORDS,
  stage: STAGE_WORDS,
  state: PUSH_STATE_WORDS,
};

const YES: Text = { en: 'Yes', zh: '是' };
const NO: Text = { en: 'No', zh: '否' };
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

/**
 * @param listWords the translations of one list, which override the common ones
 * @returns null if the column has no codes
 */
export function wordsOf(column: string, listWords: ColumnWords = {}): Words | null {
  return listWords[column] ?? COLUMN_WORDS[column] ?? null;
}

/** How values are written in the audit's columns `before` and `after`: in the same way as in all other cells. */
const AUDIT_FORMATS = {
  money: (amount: string) => amount,
  count: String,
  month: (month: string) => month,
  time: shanghaiTime,
  isExport: true,
} as const;

/**
 * @param item one item of the list, as the JSON answer has it
 * @param column the path to a value in the item, such as `lastNote.text`; `-1` is the last entry of a list
 * @returns null for an empty cell
 */
export function readCell(item: object, column: string, language: Language, listWords?: ColumnWords): Cell {
  if (column === 'before' || column === 'after') return describeAuditState(item, column, language);
  let value: unknown = item;
  for (const name of column.split('.'))
    value =
      (name === '-1' ? (value as unknown[]).at(-1) : (value as Record<string, unknown> | null)?.[name]) ??
      null;
  if (typeof value === 'string') return textOf(value, language, wordsOf(column, listWords));
  if (typeof value === 'boolean') return (value ? YES : NO)[language];
  if (value === null || typeof value === 'number') return value;
  if (!Array.isArray(value)) return JSON.stringify(value);
  if (column === 'lastPushChanges') {
    const { paymentBasis } = item as { readonly paymentBasis: PaymentBasis };
    return value.map((one) => describePushChange(one, language, paymentBasis)).join('; ');
  }
  return value.map((one) => textOf(String(one), language, wordsOf(column, listWords))).join(', ');
}

/** The changed fields of an audit entry with their old or new values: `field: value; field: value`. */
function describeAuditState(item: object, when: 'before' | 'after', language: Language): Cell {
  const operation = item as { readonly before: unknown; readonly after: unknown };
  const fields = describeChanges(operation, language, AUDIT_FORMATS).flatMap((one) => {
    const value = one[when];
    return value === null ? [] : [`${one.field}: ${value}`];
  });
  return fields.length === 0 ? null : fields.join('; ');
}

function textOf(value: string, language: Language, words: Words | null): string {
  const word = words?.[value]?.[language];
  if (word !== undefined) return word.charAt(0).toUpperCase() + word.slice(1);
  return INSTANT.test(value) ? shanghaiTime(value) : value;
}
