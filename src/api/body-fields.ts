/** Schemas for fields that many request bodies share, such as ids, months and reasons. */

import { z } from 'zod';
import { isBlank } from '../domain/blank-text.ts';
import { AMOUNT_PATTERN, toDecimals } from '../domain/decimal-text.ts';
import { isId } from '../domain/ids.ts';
import { amount as decimalOf, moneyText } from '../domain/money.ts';
import { FIRST_BILL_MONTH, isMonth } from '../domain/month.ts';
import { PARTNER_REASON_LENGTH_MAX } from '../domain/text-lengths.ts';
import { IS_BLANK, MUST_BE_ID, MUST_BE_MONTH, message } from './schema-texts.ts';

const MONTHS_MAX = 240;
export const USER_ID_LENGTH_MAX = 64;

export const id = z.string().refine((text) => isId(text) && BigInt(text) > 0n, MUST_BE_ID);

export const billMonth = z
  .string()
  .refine((text) => isMonth(text) && text >= FIRST_BILL_MONTH, MUST_BE_MONTH);
export const months = z
  .array(billMonth)
  .min(1)
  .max(MONTHS_MAX)
  .transform((given) => [...new Set(given)].sort());

/** The name of the person who is responsible for a payment order or a selection session. */
export const userId = z.string().trim().min(1, IS_BLANK).max(USER_ID_LENGTH_MAX);
/** Text of invisible characters is refused like empty text, which `min` reports. */
export const visibleText = (lengthMax: number) =>
  z
    .string()
    .trim()
    .min(1, IS_BLANK)
    .max(lengthMax)
    .refine((text) => text === '' || !isBlank(text), IS_BLANK);
/** For a reason that is also stored in a short column. Others use `reasonForAudit`. */
export const reason = visibleText(255);
export const partnerReason = visibleText(PARTNER_REASON_LENGTH_MAX)
  .optional()
  .meta({ description: 'An explanation that the partner can read. The partner cannot read `reason`.' });
/** The sender gives each audit result or payment result such an id, so that a repeated result is recorded only once. */
export const eventId = z.string().regex(
  /^[\x21-\x7e]{1,64}$/,
  message({
    en: 'must be 1 to 64 printable ASCII characters without spaces',
    zh: '必须是 1 至 64 个可见 ASCII 字符，不含空格',
  }),
);

const MUST_BE_AMOUNT = message({
  en: 'must be an amount with at most two decimals',
  zh: '必须是最多两位小数的金额',
});

export const amount = z
  .union([z.string(), z.number()])
  .transform(String)
  .refine((text) => AMOUNT_PATTERN.test(text), MUST_BE_AMOUNT)
  .transform((text) => toDecimals(text, 2));

export const signedAmount = z
  .union([z.string(), z.number()])
  .transform(String)
  .refine((text) => AMOUNT_PATTERN.test(text.replace(/^-/, '')), MUST_BE_AMOUNT)
  .transform((text) => moneyText(decimalOf(text)));

export const positiveAmount = amount.refine(
  (text) => Number(text) > 0,
  message({ en: 'must be above 0', zh: '必须大于 0' }),
);
