/**
 * The fields of a pushed station and of a pushed bill (DEC-1). The same definitions validate requests and generate the
 * API description (ING-10). Fields are checked in this order, and the first invalid one is reported.
 */
import { z } from 'zod';
import { AMOUNT_PATTERN, PRICE_PATTERN, RATIO_PATTERN, toDecimals } from '../decimal-text.ts';
import { MONTH_PATTERN } from '../month.ts';
import type { Text } from '../text.ts';
import {
  respellDecimal,
  respellFlag,
  respellInteger,
  respellMonth,
  respellText,
} from './pushed-spellings.ts';
import { JsonNumber, type RawValue } from './raw-value.ts';
import { lengthOf } from './refusal.ts';

const INT_MAX = 2_147_483_647;

/** A normalised value as it is stored; null if the field is absent. */
export type FieldValue = string | number | null;

/** A received value passes through `respell`, `read`, `schema` and `normalise`, in this order. */
export interface FieldSpec {
  /** Checks the value that `read` returned. */
  readonly schema: z.ZodType;
  readonly required: boolean;
  /** The stored value of an absent field. */
  readonly absent: FieldValue;
  /** Completes the sentences "Send rent as …" and "rent 应为…". */
  readonly hint: Text;
  /** Converts a JSON value to the type that the schema checks. Numbers arrive as text, see `JsonNumber`. */
  readonly read: (raw: RawValue) => unknown;
  /** Converts other spellings of a value to the field's own (ING-11). Anything else stays as it is. */
  readonly respell: (raw: RawValue) => RawValue;
  readonly isNumber?: true;
  /** Converts a valid value to the one form that is hashed and stored. */
  readonly normalise: (valid: unknown) => FieldValue;
}

const unchanged = (raw: RawValue): unknown => raw;
const decimalText = (raw: RawValue): unknown => (raw instanceof JsonNumber ? raw.text : raw);
const wholeNumber = (raw: RawValue): unknown =>
  raw instanceof JsonNumber && /^[0-9]{1,16}$/.test(raw.text) ? Number(raw.text) : raw;
const asFieldValue = (valid: unknown): FieldValue => valid as FieldValue;

function text(lengthMax: number): FieldSpec {
  return {
    schema: z
      .string()
      .refine((value) => lengthOf(value) <= lengthMax && value.isWellFormed())
      .meta({ maxLength: lengthMax }),
    required: false,
    absent: null,
    hint: { en: `a string of at most ${lengthMax} characters`, zh: `最多 ${lengthMax} 个字符的字符串` },
    read: unchanged,
    respell: respellText,
    normalise: asFieldValue,
  };
}

function decimal(pattern: RegExp, decimals: number, hint: Text): FieldSpec {
  return {
    schema: z
      .string()
      .regex(pattern)
      .meta({ type: ['string', 'number'], description: `${hint.en}, as written` }),
    required: false,
    absent: null,
    hint,
    read: decimalText,
    isNumber: true,
    respell: (raw) => (typeof raw === 'string' && pattern.test(raw) ? raw : respellDecimal(raw, decimals)),
    normalise: (valid) => toDecimals(valid as string, decimals),
  };
}

const amount = () =>
  decimal(AMOUNT_PATTERN, 2, {
    en: 'an amount of 0 or more with at most 16 digits and two decimals, without sign or spaces, such as "120.00"',
    zh: '大于等于 0 的金额，最多 16 位数字和两位小数，不带符号或空格，例如 "120.00"',
  });

function integer(min: number, max: number): FieldSpec {
  return {
    schema: z.int().min(min).max(max),
    required: false,
    absent: null,
    hint: { en: `a whole number from ${min} to ${max}`, zh: `${min} 至 ${max} 的整数` },
    read: wholeNumber,
    isNumber: true,
    respell: respellInteger,
    normalise: asFieldValue,
  };
}

/** No trailing spaces: the database ignores them when it compares, so the number could match another station. */
const stationNo: FieldSpec = {
  schema: z
    .string()
    .refine(
      (value) => value.trim() === value && value !== '' && lengthOf(value) <= 64 && value.isWellFormed(),
    )
    .meta({ minLength: 1, maxLength: 64 }),
  required: true,
  absent: null,
  hint: {
    en: 'a string of 1 to 64 characters without leading or trailing spaces',
    zh: '1 至 64 个字符的字符串，首尾不含空格',
  },
  read: unchanged,
  respell: respellText,
  normalise: asFieldValue,
};

const month: FieldSpec = {
  schema: z.string().regex(MONTH_PATTERN),
  required: true,
  absent: null,
  hint: {
    en: 'a month such as "2026-05" (year, hyphen, two digits)',
    zh: '账期月份，例如 "2026-05"（年份、连字符、两位月份）',
  },
  read: unchanged,
  respell: respellMonth,
  normalise: asFieldValue,
};

/** A boolean, stored as 1 or 0. */
const flag: FieldSpec = {
  schema: z.boolean(),
  required: false,
  absent: 0,
  hint: { en: 'true or false', zh: 'true 或 false' },
  read: unchanged,
  respell: respellFlag,
  normalise: (valid) => (valid === true ? 1 : 0),
};

export const STATION_FIELDS = {
  partnerStationNo: stationNo,
  partnerStationId: text(64),
  householdName: text(64),
  rentPayMethod: text(32),
} as const satisfies Record<string, FieldSpec>;

export const BILL_FIELDS = {
  billYearMonth: month,
  settlementAmount: amount(),
  shareRatio: decimal(RATIO_PATTERN, 6, {
    en: 'a share from 0 to 1 with at most six decimals, such as "0.85"',
    zh: '0 至 1 的比例，最多六位小数，例如 "0.85"',
  }),
  period: integer(0, INT_MAX),
  sharingBlockCount: integer(0, INT_MAX),
  unitPrice: decimal(PRICE_PATTERN, 6, {
    en: 'a price of 0 or more with at most six decimals, such as "0.35"',
    zh: '大于等于 0 的单价，最多六位小数，例如 "0.35"',
  }),
  rent: { ...amount(), required: true },
  preRent: amount(),
  freezeAmount: amount(),
  deductionAmount: amount(),
  remark: text(255),
  reason: text(255),
  settlementBatchNo: text(64),
  isSupplement: flag,
  dataVersion: integer(1, Number.MAX_SAFE_INTEGER),
  rowId: text(64),
} as const satisfies Record<string, FieldSpec>;

/** Control totals for all rows that are sent. `totalAmount` is the sum of `rent` (ING-9). */
export const TOTAL_FIELDS = {
  totalCount: integer(0, INT_MAX),
  totalAmount: amount(),
} as const satisfies Record<string, FieldSpec>;

export type StationField = keyof typeof STATION_FIELDS;
export type BillField = keyof typeof BILL_FIELDS;
export type StationValues = Readonly<Record<StationField, FieldValue>>;
export type BillValues = Readonly<Record<BillField, FieldValue>>;

function objectOf(fields: Record<string, FieldSpec>, more: Record<string, z.ZodType> = {}) {
  const shape = Object.entries(fields).map(([name, spec]) => [
    name,
    spec.required ? spec.schema : spec.schema.nullish(),
  ]);
  return z.strictObject({ ...(Object.fromEntries(shape) as Record<string, z.ZodType>), ...more });
}

const partnerOrgId = z.string().nullish().meta({ description: 'Must be the partner of the API key.' });
const billSchema = objectOf({ ...BILL_FIELDS, rentPayMethod: STATION_FIELDS.rentPayMethod });
const stationSchema = objectOf(STATION_FIELDS, { partnerOrgId, bills: z.array(billSchema) });

/** The body of a push, for the API description. The endpoint checks the same schemas row by row (ING-7). */
export const pushSchema = z.strictObject({
  stations: z.array(stationSchema),
  partnerOrgId,
  totalCount: TOTAL_FIELDS.totalCount.schema.nullish(),
  totalAmount: TOTAL_FIELDS.totalAmount.schema.nullish(),
});

/** A push as NDJSON: one station on each line. */
export const stationLinesSchema = z.array(stationSchema);

/** A push as CSV: one bill on each line after the header line, which names the columns. */
export const billLinesSchema = z.array(objectOf({ ...STATION_FIELDS, ...BILL_FIELDS }));
