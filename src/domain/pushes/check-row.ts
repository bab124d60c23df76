/** Checks a pushed station or bill on its own, before anything is read from the database (DEC-1, DEC-2, STA-11). */

import { isYearly, lastBillMonthOf, type PaymentCycle } from '../ledger/payment-terms.ts';
import { FIRST_BILL_MONTH } from '../month.ts';
import { checkFields, FieldRules } from './check-fields.ts';
import {
  BILL_FIELDS,
  type BillField,
  type BillValues,
  type FieldValue,
  STATION_FIELDS,
  type StationField,
  type StationValues,
} from './pushed-fields.ts';
import { JsonNumber, type RawField, type RawFields, type RawValue, UnreadableCell } from './raw-value.ts';
import { lengthOf, pointerTo, type Refusal, refusal } from './refusal.ts';

const STATION_RULES = new FieldRules<StationField>({ en: 'a station', zh: '电站' }, STATION_FIELDS);
const BILL_RULES = new FieldRules<BillField>({ en: 'a bill', zh: '账单' }, BILL_FIELDS);

/** The lengths of the columns in which a receipt is stored. */
const RECEIPT_LENGTH_MAX = { stationNo: 64, month: 16, rowId: 64 };

export interface RowRules {
  /** If true, an unknown field refuses its row; otherwise it is ignored and counted (DEC-1). */
  readonly strict: boolean;
  /** If true, the ignored fields are named, and their numbers make bills wait (ING-15). An import asks by itself. */
  readonly namesIgnoredFields?: boolean;
  /** Whether this partner's bills must have a dataVersion (STA-11). */
  readonly versioned: boolean;
  /** `YYYY-MM` in Shanghai, by the database's clock. Bills for later months are refused (DEC-2). */
  readonly currentMonth: string;
  /**
   * Present if the partner or one of its mappings has had a cycle. The last month then depends on the station's mapping,
   * so `judgeRow` checks it (AMT-3).
   */
  readonly cycles?: { readonly ofPartner: PaymentCycle | null };
  /** If true, the other spellings of ING-11 are invalid, as they were in earlier releases. */
  readonly exactSpellings?: boolean;
  /** If true, a number such as `1e2` is invalid, as it was up to release 0.7.0. */
  readonly refusesSmallExponent?: boolean;
  /** The partner of the API key. Without it, the fields of `java-fields.ts` are unknown, as they were in 0.5.0. */
  readonly keyPartnerId?: string | undefined;
  /** If true, a bill's own `rentPayMethod` is an unknown field (ING-14). */
  readonly ignoresBillMethod?: boolean;
}

export type MonthRules = Pick<RowRules, 'currentMonth' | 'cycles'>;

export function monthRulesOf(
  partner: { readonly paymentCycle: PaymentCycle | null; readonly cycleMonth: string | null },
  currentMonth: string,
): MonthRules {
  return partner.cycleMonth === null
    ? { currentMonth }
    : { currentMonth, cycles: { ofPartner: partner.paymentCycle } };
}

/**
 * Here and in `CheckedBill`, `refusal` is the first of the `faults` or null, `ignored` has the unknown fields that
 * were ignored, and `content` is the text from which the content hash is made.
 */
export interface CheckedStation {
  readonly values: StationValues;
  /** The station number for the receipt, as it was sent; null if it is missing or cannot be stored. */
  readonly shownStationNo: string | null;
  readonly faults: readonly Refusal[];
  readonly refusal: Refusal | null;
  readonly ignored: readonly RawField[];
  readonly content: string;
}

export interface CheckedBill {
  readonly values: BillValues;
  /** The month and the partner's own id of the row for the receipt, like `shownStationNo`. */
  readonly shownMonth: string | null;
  readonly shownRowId: string | null;
  /** False if the rent is missing or not a valid amount. Such a rent counts as 0 in all sums (DEC-17). */
  readonly rentReadable: boolean;
  readonly faults: readonly Refusal[];
  readonly refusal: Refusal | null;
  readonly ignored: readonly RawField[];
  readonly content: string;
}

/**
 * @param given the station's fields without its bills
 * @param pointer JSON pointer to the station in the request body
 */
export function checkStationFields(given: RawFields, pointer: string, rules: RowRules): CheckedStation {
  const raw = rules.exactSpellings ? given : STATION_RULES.respell(given);
  const checked = checkFields(raw, pointer, STATION_RULES, rules.strict);
  return {
    ...checked,
    refusal: checked.faults[0] ?? null,
    shownStationNo: valueForReceipt(raw.get('partnerStationNo'), RECEIPT_LENGTH_MAX.stationNo),
  };
}

/** @param given null if the bill is not a JSON object */
export function checkBill(given: RawFields | null, pointer: string, rules: RowRules): CheckedBill {
  if (given === null) return notAnObject(pointer);
  const raw = rules.exactSpellings ? given : BILL_RULES.respell(given, rules.refusesSmallExponent);
  const checked = checkFields(raw, pointer, BILL_RULES, rules.strict);
  const faults = [
    ...checked.faults,
    monthRefusal(checked.values, pointer, rules),
    versionRefusal(raw, pointer, rules),
  ].filter((fault) => fault !== null);
  return {
    ...checked,
    shownMonth: valueForReceipt(raw.get('billYearMonth'), RECEIPT_LENGTH_MAX.month),
    shownRowId: valueForReceipt(raw.get('rowId'), RECEIPT_LENGTH_MAX.rowId),
    rentReadable: checked.values.rent !== null,
    faults,
    refusal: faults[0] ?? null,
  };
}

function monthRefusal(values: BillValues, pointer: string, rules: RowRules): Refusal | null {
  const month = values.billYearMonth as string | null;
  if (month === null || (rules.cycles !== undefined && month >= FIRST_BILL_MONTH)) return null;
  return refuseMonth(month, pointer, rules.cycles?.ofPartner ?? null, rules.currentMonth);
}

/** @param pointer JSON pointer to the bill */
export function refuseMonth(
  month: string,
  pointer: string,
  cycle: PaymentCycle | null,
  currentMonth: string,
): Refusal | null {
  const last = lastBillMonthOf(cycle, currentMonth);
  if (month >= FIRST_BILL_MONTH && month <= last) return null;
  const why =
    last === currentMonth
      ? { en: 'the current month in Shanghai', zh: '上海时间当前月份' }
      : isYearly(cycle)
        ? { en: 'the last month of the station’s current year', zh: '该电站本年度的最后一个月' }
        : { en: 'the last month of this quarter', zh: '本季度最后一个月' };
  return refusal('INVALID_FIELD', pointerTo(pointer, 'billYearMonth'), {
    en: `Send billYearMonth as a month from ${FIRST_BILL_MONTH} to ${last}, ${why.en}. Received: "${month}".`,
    zh: `billYearMonth 应为 ${FIRST_BILL_MONTH} 至 ${last}（${why.zh}）的账期。收到的值："${month}"。`,
  });
}

function versionRefusal(raw: RawFields, pointer: string, rules: RowRules): Refusal | null {
  if (!rules.versioned || (raw.get('dataVersion') ?? null) !== null) return null;
  return refusal('INVALID_FIELD', pointerTo(pointer, 'dataVersion'), {
    en: `Add dataVersion, ${BILL_FIELDS.dataVersion.hint.en}. It is required in your bills.`,
    zh: `请补充 dataVersion（${BILL_FIELDS.dataVersion.hint.zh}），贵司的账单必须带有该字段。`,
  });
}

const NO_VALUES = Object.fromEntries(
  Object.entries(BILL_FIELDS).map(([name, spec]) => [name, spec.absent]),
) as Record<BillField, FieldValue>;

function notAnObject(pointer: string): CheckedBill {
  const fault = refusal('INVALID_FIELD', pointer, {
    en: 'Send each bill as an object with its fields.',
    zh: '每笔账单应为包含各字段的对象。',
  });
  return {
    values: NO_VALUES,
    shownMonth: null,
    shownRowId: null,
    rentReadable: false,
    faults: [fault],
    refusal: fault,
    ignored: [],
    content: 'not an object',
  };
}

/** Receipts also repeat invalid values if they fit, so that the partner can find the row. */
function valueForReceipt(raw: RawValue | undefined, lengthMax: number): string | null {
  const text = raw instanceof JsonNumber || raw instanceof UnreadableCell ? raw.text : raw;
  return typeof text === 'string' && text.isWellFormed() && lengthOf(text) <= lengthMax ? text : null;
}
