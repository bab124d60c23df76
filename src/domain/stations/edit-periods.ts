/**
 * Decides how an edit changes the periods of a station's owners, or of a mapping's project companies (HIS-2). A period
 * is named by its first month. The first period has none.
 */
import type { Text } from '../text.ts';
import type { StationRefusal } from './station.ts';

export const HISTORY_SUBJECTS = ['OWNER', 'COMPANY'] as const;
export type HistorySubject = (typeof HISTORY_SUBJECTS)[number];

export const HISTORY_ACTIONS = ['NEW', 'CORRECT', 'TAKE_BACK'] as const;
export type HistoryAction = (typeof HISTORY_ACTIONS)[number];

/** Only an `UNPAID` month moves. Of a `PARTLY_PAID` month, the rest goes to the new owner, but to no other company. */
export const MONTH_STATES = ['UNPAID', 'IN_ORDER', 'PARTLY_PAID', 'PAID'] as const;
export type MonthState = (typeof MONTH_STATES)[number];

export interface Period {
  /** Stays the same when the month or the value is corrected. Null for a period that is not stored yet. */
  readonly id: string | null;
  readonly fromMonth: string | null;
  /** The household's name, or the id of the project company. */
  readonly value: string | null;
}

export type PeriodEdit =
  | {
      readonly action: 'NEW';
      readonly fromMonth: string;
      readonly value: string;
      /** Corrects the period that ends. */
      readonly formerValue?: string | undefined;
    }
  | {
      readonly action: 'CORRECT';
      /** Undefined: the last period. */
      readonly period?: string | null | undefined;
      readonly value?: string | undefined;
      readonly fromMonth?: string | undefined;
    }
  | { readonly action: 'TAKE_BACK'; readonly period: string };

/** Oldest first, and never empty. */
export type Periods = readonly Period[];

export type Edited = { readonly periods: Periods } | { readonly refusal: StationRefusal };

/** @param changes oldest first, each with the value that held before it */
export function periodsOf(
  changes: readonly { readonly id: string; readonly fromMonth: string; readonly former: string | null }[],
  last: string | null,
  firstId: string,
): Periods {
  return [{ id: firstId, fromMonth: null }, ...changes].map(({ id, fromMonth }, at) => ({
    id,
    fromMonth,
    value: at < changes.length ? changes[at]!.former : last,
  }));
}

/** The reverse of `periodsOf`. */
export function changesOf(
  periods: Periods,
): { id: string | null; fromMonth: string; former: string | null }[] {
  return periods
    .slice(1)
    .map(({ id, fromMonth }, at) => ({ id, fromMonth: fromMonth!, former: periods[at]!.value }));
}

export function periodIn(periods: Periods, month: string): Period {
  return periods.findLast(({ fromMonth }) => fromMonth === null || fromMonth <= month)!;
}

export function areSame(one: Periods, other: Periods): boolean {
  return (
    one.length === other.length &&
    one.every(({ fromMonth, value }, at) => fromMonth === other[at]!.fromMonth && value === other[at]!.value)
  );
}

/** An edit that is repeated returns the same periods, unless it names a period that it has removed or moved. */
export function editPeriods(periods: Periods, edit: PeriodEdit): Edited {
  if (edit.action === 'NEW') return begin(periods, edit);
  const at =
    edit.period === undefined
      ? periods.length - 1
      : periods.findIndex((one) => one.fromMonth === edit.period);
  if (at < 0) return refuse('conflict', 'NO_SUCH_PERIOD', noSuchPeriod(edit.period!));
  if (edit.action === 'TAKE_BACK') return { periods: periods.toSpliced(at, 1) };

  const period = periods[at]!;
  const { fromMonth = period.fromMonth, value = period.value } = edit;
  if (fromMonth !== period.fromMonth) {
    if (at === 0) return refuse('invalid', 'FIRST_PERIOD', FIRST_PERIOD);
    const [earlier, later] = [periods[at - 1]!.fromMonth, periods[at + 1]?.fromMonth ?? null];
    const crossed =
      earlier !== null && fromMonth! <= earlier
        ? earlier
        : later !== null && fromMonth! >= later
          ? later
          : null;
    if (crossed !== null) return refuse('conflict', 'PERIODS_CROSS', periodsCross(crossed));
  }
  return { periods: periods.with(at, { ...period, fromMonth, value }) };
}

function begin(
  periods: Periods,
  { fromMonth, value, formerValue }: Extract<PeriodEdit, { action: 'NEW' }>,
): Edited {
  const ending = periodIn(periods, fromMonth);
  const at = periods.indexOf(ending);
  if (ending.fromMonth === fromMonth)
    return ending.value === value
      ? { periods }
      : refuse('conflict', 'CHANGE_EXISTS', changeExists(fromMonth));
  const former = formerValue ?? ending.value;
  if (former === value) return { periods };
  const next = periods[at + 1];
  if (next?.value === value) return refuse('conflict', 'SAME_AS_NEXT', sameAsNext(next.fromMonth!));
  return { periods: periods.toSpliced(at, 1, { ...ending, value: former }, { id: null, fromMonth, value }) };
}

function refuse(kind: StationRefusal['kind'], code: string, message: Text): Edited {
  return { refusal: { kind, code, message } };
}

const noSuchPeriod = (month: string): Text => ({
  en: `The station has no such change from ${month}. Somebody may have corrected or undone it.`,
  zh: `该电站没有自 ${month} 起的这项变更，可能已被更正或撤销。`,
});

const FIRST_PERIOD: Text = {
  en: 'The first period has no first month to correct. Record a change from that month instead.',
  zh: '第一个时段没有可更正的起始账期。请改为登记“自该账期起变更”。',
};

const periodsCross = (month: string): Text => ({
  en: `A change cannot be moved to or past the change from ${month}. Correct that change first.`,
  zh: `不能把变更移到或越过自 ${month} 起的另一项变更。请先更正那项变更。`,
});

const changeExists = (month: string): Text => ({
  en: `Another change from ${month} is recorded already. Correct or undo that change.`,
  zh: `已登记了自 ${month} 起的另一项变更。请更正或撤销那项变更。`,
});

const sameAsNext = (month: string): Text => ({
  en: `This change is recorded already, from ${month}. If it happened earlier, correct its month.`,
  zh: `这项变更已登记为自 ${month} 起。如果实际更早，请更正其起始账期。`,
});
