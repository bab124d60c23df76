/** Schemas for the ids, months, reasons and other fields of payment requests. Other request bodies use them too. */

import { z } from 'zod';
import { FIRST_BILL_MONTH, isMonth } from '../domain/month.ts';
import { isId } from './list-parameters.ts';
import { IS_BLANK, MUST_BE_ID, MUST_BE_MONTH, message } from './schema-texts.ts';

const MONTHS_MAX = 240;

export const id = z.string().refine((text) => isId(text) && BigInt(text) > 0n, MUST_BE_ID);

export const months = z
  .array(z.string().refine((text) => isMonth(text) && text >= FIRST_BILL_MONTH, MUST_BE_MONTH))
  .min(1)
  .max(MONTHS_MAX)
  .transform((given) => [...new Set(given)].sort());

export const userId = z.string().trim().min(1, IS_BLANK).max(64);
export const reason = z.string().trim().min(1, IS_BLANK).max(255);
/** The id of an audit result or payment result. No two results may have the same id. */
export const eventId = z.string().regex(
  /^[\x21-\x7e]{1,64}$/,
  message({
    en: 'must be 1 to 64 printable ASCII characters without spaces',
    zh: '必须是 1 至 64 个可见 ASCII 字符，不含空格',
  }),
);
