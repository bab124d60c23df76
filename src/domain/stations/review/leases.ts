/** Compares a file's lease with the stored plan, and makes the plan that the answers ask for (CHG-5, CHG-6). */
import { OUT_OF_DATE } from '../../imports/difference.ts';
import type { AnsweredDoubt, Doubt } from '../../imports/doubt.ts';
import { amount, moneyText } from '../../money.ts';
import { addDays, addMonths, daysOf } from '../../month.ts';
import { NO_END } from '../../rent-plans/lease.ts';
import {
  type PlanRow,
  type RentPlan,
  rentOfMonth,
  rowText,
  yearlyRentOf,
} from '../../rent-plans/rent-plan.ts';
import type { Text } from '../../text.ts';
import { joinSentences } from '../../text.ts';
import { doubtAbout, type NamedStation } from './booked-roof.ts';
import { CHANGE_MONTHS_AHEAD_MAX, LEASE_ENDS, LEASE_RUNS_ON, OTHER_START, OTHER_TERMS } from './questions.ts';

/** Sorted, and without overlaps. */
type Rows = readonly PlanRow[];

/** The part of a lease that one question is about. */
type Term = 'price' | 'panels' | 'all';

/** Neither side is empty. */
export interface Leases {
  readonly stored: RentPlan;
  readonly written: Rows;
  readonly currentMonth: string;
  /** Of the column that ends the lease early, as the file names it. */
  readonly endHeading?: string | undefined;
}

const startOf = (rows: Rows): string => rows[0]!.firstDay;
const endOf = (rows: Rows): string => rows.at(-1)!.lastDay;
const earlier = (one: string, other: string): string => (one < other ? one : other);
const later = (one: string, other: string): string => (one > other ? one : other);
const textOf = (rows: Rows): string => rows.map(rowText).join('; ');
const rowOn = (rows: Rows, day: string) => rows.find((row) => row.firstDay <= day && day <= row.lastDay);
const hasStepOn = (rows: Rows, day: string): boolean => rows.some(({ firstDay }) => firstDay === day);
const commonEndOf = ({ stored, written }: Leases): string => earlier(endOf(stored.rows), endOf(written));
const horizonOf = ({ currentMonth }: Leases): string =>
  daysOf(addMonths(currentMonth, CHANGE_MONTHS_AHEAD_MAX)).lastDay;

function between(rows: Rows, from: string, to: string): PlanRow[] {
  return rows
    .map((row) => ({ ...row, firstDay: later(row.firstDay, from), lastDay: earlier(row.lastDay, to) }))
    .filter(({ firstDay, lastDay }) => firstDay <= lastDay);
}

/** Shortens the lease, or extends its last price. Empty if the day lies before its start. */
export function endingOn(rows: Rows, lastDay: string): PlanRow[] {
  return lastDay > endOf(rows) ? rows.with(-1, { ...rows.at(-1)!, lastDay }) : between(rows, '', lastDay);
}

/** A yearly rent equals the panels and the price that give it. */
function haveSameTerms(one: PlanRow | undefined, other: PlanRow | undefined, term: Term = 'all'): boolean {
  if (one === undefined || other === undefined) return one === other;
  if (term !== 'all') return one[term] === other[term];
  const haveSamePanels = one.panels === null || other.panels === null || one.panels === other.panels;
  return haveSamePanels && yearlyRentOf(one).equals(yearlyRentOf(other));
}

/** The first day on which the two have different terms; null if there is none up to their common end. */
function findDifferingDay(leases: Leases, term: Term): string | null {
  const from = comparedFrom(leases, term);
  const [{ stored, written }, to] = [leases, commonEndOf(leases)];
  const days = [...stored.rows, ...written]
    .flatMap(({ firstDay, lastDay }) => (lastDay < to ? [firstDay, addDays(lastDay, 1)] : firstDay))
    .filter((day) => from <= day && day <= to);
  return (
    days.sort().find((day) => !haveSameTerms(rowOn(stored.rows, day), rowOn(written, day), term)) ?? null
  );
}

/**
 * A ledger has one cell for the present price, and the books also keep the prices before each change. So the file is
 * compared from the last change that it does not state. A file with a step of its own states the whole history.
 */
function comparedFrom(leases: Leases, term: Term): string {
  const {
    stored: { rows },
    written,
  } = leases;
  if (hasOwnStep(leases)) return startOf(written);
  const latest = earlier(horizonOf(leases), endOf(written));
  const changes = rows.filter((row, at) => term === 'all' || row[term] !== rows[at - 1]?.[term]);
  const change = changes.findLast(({ firstDay }) => firstDay <= latest && !hasStepOn(written, firstDay));
  return later(change?.firstDay ?? '', startOf(written));
}

function hasOwnStep({ stored: { rows }, written }: Leases): boolean {
  return written.some(({ firstDay }) => !hasStepOn(rows, firstDay) && firstDay <= endOf(rows));
}

/** Price and panel count have separate histories, so a change of one must not bring in the file's value of the other. */
function termsOf(leases: Leases): Term[] {
  const { stored, written } = leases;
  const shared = between(stored.rows, startOf(written), commonEndOf(leases));
  const hasGap = written.some((row, at) => at > 0 && addDays(row.firstDay, -1) !== written[at - 1]!.lastDay);
  const isPerPanel = [...shared, ...written].every(({ panels }) => panels !== null);
  const isUnbroken = shared.every(
    ({ lastDay }) => lastDay === commonEndOf(leases) || hasStepOn(shared, addDays(lastDay, 1)),
  );
  return isPerPanel && isUnbroken && !hasGap && !hasOwnStep(leases) ? ['price', 'panels'] : ['all'];
}

/** A later start with other terms is a price step, which keeps the earlier days. */
function hasOtherStart({ stored: { rows }, written }: Leases): boolean {
  if (startOf(written) <= startOf(rows)) return startOf(written) < startOf(rows);
  return startOf(written) <= rows[0]!.lastDay && haveSameTerms(rows[0], written[0]);
}

/** An end that is calculated from a term moves with the start, and is no difference of its own. */
const movesWhole = (leases: Leases): boolean =>
  hasOtherStart(leases) && commonEndOf(leases) > horizonOf(leases);

/** The ends may differ. */
export function isSameLease(leases: Leases): boolean {
  const isSameStart = startOf(leases.written) === startOf(leases.stored.rows);
  return isSameStart && termsOf(leases).every((term) => findDifferingDay(leases, term) === null);
}

/** Joins two parts of a plan, without leaving a step where nothing changes. */
function joined(head: Rows, tail: Rows): Rows {
  const [last, next] = [head.at(-1), tail[0]];
  const continues = last && next && addDays(next.firstDay, -1) === last.lastDay && haveSameTerms(last, next);
  return continues
    ? [...head.slice(0, -1), { ...last, lastDay: next.lastDay }, ...tail.slice(1)]
    : [...head, ...tail];
}

type LeaseAnswer = Pick<AnsweredDoubt, 'question' | 'answer' | 'when'> & {
  readonly difference?: { readonly field: string };
};

/** @param answers to the doubts of `compareLeases`, in their order */
export function applyLeaseAnswers(leases: Leases, answers: readonly LeaseAnswer[]): Rows {
  const { stored, written } = leases;
  const end = commonEndOf(leases);
  const afterEnd = (rows: Rows) => (end === NO_END ? [] : between(rows, addDays(end, 1), NO_END));
  const writtenFrom = (day: string) => joined(between(written, day, end), afterEnd(stored.rows));
  const join = (head: Rows, tail: Rows) =>
    hasStepOn(written, tail[0]?.firstDay ?? '') ? [...head, ...tail] : joined(head, tail);
  let rows = stored.rows;
  for (const { question, answer, difference, when: given } of answers) {
    if (answer === null || answer === OUT_OF_DATE.value) continue;
    const term = termsOf(leases).at(difference?.field === 'panels' ? -1 : 0)!;
    const when = given ?? comparedFrom(leases, term);
    if (question === OTHER_START) rows = movesWhole(leases) ? written : writtenFrom('');
    else if (question === OTHER_TERMS) {
      const parts =
        term === 'all'
          ? [writtenFrom(when)]
          : [
              ...between(rows, when, end).map((row) => [
                { ...row, [term]: rowOn(written, row.firstDay)![term] },
              ]),
              afterEnd(rows),
            ];
      rows = parts.reduce<Rows>(join, between(rows, '', addDays(when, -1)));
    } else if (question === LEASE_ENDS) rows = between(rows, '', end);
    else rows = join(rows, afterEnd(written));
  }
  return rows;
}

/** By how much these rows raise the plan's rent up to the current month. It may be negative. */
export function addedRentOf(stored: RentPlan, rows: Rows, currentMonth: string): string {
  let sum = amount(null);
  for (let month = stored.billFromMonth; month <= currentMonth; month = addMonths(month, 1))
    sum = sum.plus(amount(rentOfMonth(rows, month))).minus(amount(rentOfMonth(stored.rows, month)));
  return moneyText(sum);
}

export function compareLeases(station: NamedStation, leases: Leases): Doubt[] {
  if (textOf(leases.stored.rows) === textOf(leases.written)) return [];
  return [
    ...(hasOtherStart(leases)
      ? [doubtOfStart(station, leases)]
      : termsOf(leases).flatMap((term) => doubtsOfTerm(station, leases, term))),
    ...(movesWhole(leases) ? [] : doubtsOfEnd(station, leases)),
  ];
}

function effectOf(leases: Leases, question: Doubt['question'], field = '') {
  const rows = applyLeaseAnswers(leases, [
    { question, answer: question.options[0]!.value, difference: { field } },
  ]);
  const effect = addedRentOf(leases.stored, rows, leases.currentMonth);
  return {
    effect,
    en: `changes the rent up to ${leases.currentMonth} by ${effect} yuan.`,
    zh: `截至 ${leases.currentMonth} 的租金合计变动 ${effect} 元。`,
  };
}

function doubtOfStart(station: NamedStation, leases: Leases): Doubt {
  const { stored, written } = leases;
  const { effect, en, zh } = effectOf(leases, OTHER_START);
  const finding = {
    en: `The lease begins on ${startOf(written)} instead of ${startOf(stored.rows)}. A correction replaces the whole plan, and ${en}`,
    zh: `起租日期由 ${startOf(stored.rows)} 变为 ${startOf(written)}。更正将替换整个租金计划，${zh}`,
  };
  const values = { before: textOf(stored.rows), after: textOf(written) };
  return doubtAbout(station, OTHER_START, finding, { field: 'firstDay', ...values, effect });
}

function doubtsOfTerm(station: NamedStation, leases: Leases, term: Term): Doubt[] {
  const day = findDifferingDay(leases, term);
  if (day === null) return [];
  const { stored, written } = leases;
  const end = commonEndOf(leases);
  const [was, inFile] = [rowOn(stored.rows, day), rowOn(written, day)];
  const now = term === 'all' ? inFile : { ...was!, [term]: inFile![term] };
  const field = now?.panels == null ? 'yearlyRent' : now.panels === was?.panels ? 'panelPrice' : 'panels';
  const values =
    term === 'all'
      ? {
          before: textOf(between(stored.rows, day, end)),
          after: textOf(between(written, day, end)),
          exactValue: textOf(endingOn(written, NO_END)),
        }
      : {
          before: termText(between(stored.rows, comparedFrom(leases, term), end), term),
          after: termText(written, term),
        };
  const monthly = (row?: PlanRow) => (row ? moneyText(yearlyRentOf(row).dividedBy(12)) : '0.00');
  const { effect, en, zh } = effectOf(leases, OTHER_TERMS, field);
  const finding = {
    en: `A month’s rent is ${monthly(now)} instead of ${monthly(was)}. A correction applies from ${day}, and ${en}`,
    zh: `月租金由 ${monthly(was)} 元变为 ${monthly(now)} 元。如为更正，则自 ${day} 起适用，${zh}`,
  };
  const latest = earlier(end, horizonOf(leases));
  const lostStep = stored.rows.find(
    (row, at) =>
      at > 0 &&
      row.firstDay > later(day, latest) &&
      row.firstDay <= end &&
      !haveSameTerms(row, stored.rows[at - 1], term) &&
      !hasStepOn(written, row.firstDay),
  );
  const warnings =
    lostStep === undefined
      ? []
      : [
          {
            en:
              `The file lacks the stored price step that begins on ${lostStep.firstDay}, so a correction or a ` +
              'change removes that step. To keep it, edit the rent plan on the household’s page instead.',
            zh: `文件中没有系统里 ${lostStep.firstDay} 起的那一档，更正或变更都会去掉该档。如需保留，请改在农户页面修改租金计划。`,
          },
        ];
  return [
    doubtAbout(station, OTHER_TERMS, joinSentences([finding, ...warnings]), {
      field,
      ...values,
      effect,
      effectOn(when) {
        const rows = applyLeaseAnswers(leases, [
          { question: OTHER_TERMS, answer: 'from', when, difference: { field } },
        ]);
        return addedRentOf(stored, rows, leases.currentMonth);
      },
      options: {
        correct: { effect },
        from: { earliest: startOf(written), latest, isUnavailable: day > latest },
      },
    }),
  ];
}

/** Without the other term, so that an answer about the price is still remembered when the panels change. */
function termText(rows: Rows, term: 'price' | 'panels'): Text {
  const steps = rows.filter((row, at) => row[term] !== rows[at - 1]?.[term]);
  const text = (unit: string) =>
    steps.map((row, at) => `${at === 0 ? '' : `${row.firstDay}: `}${row[term]} ${unit}`).join('; ');
  return term === 'price'
    ? { en: text('yuan per panel'), zh: text('元/块') }
    : { en: text('panels'), zh: text('块') };
}

function doubtsOfEnd(station: NamedStation, leases: Leases): Doubt[] {
  const [before, after] = [endOf(leases.stored.rows), endOf(leases.written)];
  if (before === after) return [];
  const question = after < before ? LEASE_ENDS : LEASE_RUNS_ON;
  const { effect, en, zh } = effectOf(leases, question);
  const source = leases.endHeading === undefined ? '' : ` (${leases.endHeading})`;
  const finding = {
    en: `The last day of rent is ${after}${source} instead of ${before}. This ${en}`,
    zh: `计租的最后一天由 ${before} 变为 ${after}${source}，${zh}`,
  };
  return [doubtAbout(station, question, finding, { field: 'lastDay', before, after, effect })];
}
