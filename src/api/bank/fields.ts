/** The fields, filters and columns that the lists of the reconciliation share. */

import { z } from 'zod';
import type { Words } from '../../domain/words.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import type { DayPage } from '../../store/bank/lines.ts';
import { namedSchema } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import type { PageQuery } from '../serve-list.ts';

export const day = z.iso.date().meta({ description: 'A day in Asia/Shanghai.' });
export const codesOf = <Code extends string>(words: Words<Code>): [Code, ...Code[]] =>
  Object.keys(words) as [Code];

export const ACCOUNT_AND_MONTH = {
  accountId: filter.id('Only for this paying account; see GET /bank-months.'),
  month: filter.month('Only this month, by the bank’s transaction date.'),
};

export const BANK_COLUMNS = {
  day: { ...column('day', 'Bank’s date', '银行日期'), isDate: true },
  month: column('month', 'Month', '月份'),
  accountNo: column('accountNo', 'Paying account', '付款账户'),
  holder: column('holder', 'Holder', '户名'),
  reference: column('reference', 'Payment reference', '付款参考号'),
  serialNo: column('serialNo', 'Serial number', '流水号'),
  issue: column('issue', 'Why it is open', '未达原因'),
  signedBy: column('signedBy', 'Signed off by', '确认人'),
};

export const dayCursor = (last: { readonly day: string; readonly id: string }): string =>
  `${last.day}.${last.id}`;

/** Asks for one row more, for `pageOf`. */
export function dayPage({ cursor, limit }: PageQuery): DayPage {
  if (cursor === null) return { after: null, limit: limit + 1 };
  const [, afterDay, afterId] = /^(\d{4}-\d\d-\d\d)\.(\d{1,19})$/.exec(cursor) ?? [];
  if (afterDay === undefined) throw malformed('cursor', AS_RETURNED);
  return { after: { day: afterDay, id: afterId! }, limit: limit + 1 };
}

/** For a short list that is read whole. */
export function sliceOf<Item>(
  all: readonly Item[],
  { cursor, limit }: PageQuery,
): { items: Item[]; nextCursor: string | null } {
  const end = Number(readIdCursor(cursor)) + limit;
  return { items: all.slice(end - limit, end), nextCursor: end < all.length ? String(end) : null };
}

export const bankChange = namedSchema('BankChange', z.strictObject({ done: z.literal(true) }));
export const DONE = (): { done: true } => ({ done: true });
