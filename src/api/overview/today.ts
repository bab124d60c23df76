/**
 * The page "Today": a month in bills and amounts, the inbox, and twelve months in brief. The console shows `steps`,
 * `inbox`, `causes` and `billed`; `states`, `parts`, `attention` and `otherMonths` are released fields for programs.
 *
 * The expected bills of the month are either missing or received. The received bills are divided into parts by their
 * state, such as paid, payable or not verified. Each part and each item that needs attention has a link: the list, with
 * its filters, that shows what was counted.
 */
import { z } from 'zod';
import { listBankMonths } from '../../actions/bank/months.ts';
import { readMonths } from '../../actions/overview/read-months.ts';
import { addMonths, monthsUpTo, shanghaiMonth } from '../../domain/month.ts';
import { arrangeInbox, type FoundCase, sumCauses } from '../../domain/overview/inbox.ts';
import {
  type CountedMonth,
  MONTHS_IN_CHART,
  type PartnerFigures,
} from '../../domain/overview/month-counts.ts';
import { partOf, statesOf, toPayAndBlocked } from '../../domain/overview/month-states.ts';
import { MONTH_STEPS, STEP_STATES, stepsOf } from '../../domain/overview/steps.ts';
import {
  ATTENTION_CODES,
  type AttentionCode,
  type Bills,
  billsLink,
  LINKED_LISTS,
  type Link,
  link,
  NO_BILLS,
  RECEIVED_PARTS,
  type ReceivedPart,
  sumOfBills,
} from '../../domain/overview/today.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { findDefaultMonth } from '../../store/ledger/default-month.ts';
import { listNamedPartners } from '../../store/overview/today.ts';
import { hasWorkUnderWay } from '../../store/overview/waiting.ts';
import { listStageStates } from '../../store/tasks/pauses.ts';
import {
  billsAndAmount,
  count,
  id,
  instant,
  money,
  month,
  namedSchema,
  partnerName,
  stageName,
  text,
} from '../fields.ts';
import { billState, obstacle } from '../ledger/state-fields.ts';
import { type Answer, show } from '../route.ts';
import { inboxCauses, inboxLines, readCases, uncountedMonths } from './inbox.ts';
import { monthOrLatest } from './missing-stations.ts';

const listLink = namedSchema(
  'ListLink',
  z.strictObject({ list: z.enum(LINKED_LISTS), filter: z.record(z.string(), z.string()) }).meta({
    description: 'The list behind a number: its path under /admin/api/v1 and its query parameters.',
    examples: [{ list: 'partner-bills', filter: { billYearMonth: '2026-10', part: 'NOT_VERIFIED' } }],
  }),
);

/** `amount` is null for things that have none, such as failed tasks. */
const attentionItem = z.strictObject({
  code: z.enum(ATTENTION_CODES),
  count,
  amount: money.nullable(),
  link: listLink,
});

const linkedBills = z.strictObject({ ...billsAndAmount.shape, link: listLink });
const withReasons = linkedBills.extend({ reasons: z.array(linkedBills.extend({ obstacle })) });

const countedAt = instant.meta({
  description: 'When the month was counted. With many stations, this is some time before the request.',
});

const billed = billsAndAmount.meta({
  description: 'The stored bills with the rent that they state, whatever is proposed, decided or paid.',
});

const today = namedSchema(
  'Today',
  z.strictObject({
    month,
    asOf: countedAt,
    expected: billsAndAmount.meta({
      description:
        'The sum of `received` and `missing`. A missing bill counts with the rent of our own bill or, without one, with the last rent that was sent.',
    }),
    missing: billsAndAmount,
    received: billsAndAmount.meta({
      description: 'The sum of `parts`, less what was paid beyond the rent of a bill.',
    }),
    parts: z
      .array(
        z.strictObject({ code: z.enum(RECEIVED_PARTS), ...billsAndAmount.shape, link: listLink.nullable() }),
      )
      .meta({
        description:
          'The received rent by state. Each bill is counted once, but its rent may be split, for example into paid and payable.',
      }),
    attention: z
      .array(attentionItem)
      .meta({ description: 'What needs attention. Items with a count of zero are left out.' }),
    otherMonths: z.array(z.strictObject({ month, asOf: countedAt, attention: z.array(attentionItem) })).meta({
      description:
        'All other months with open work, newest first. A differing bill is open work there only until it has a verdict, so it counts as BILLS_NOT_VERIFIED.',
    }),
    months: z
      .array(
        z.strictObject({
          month,
          asOf: countedAt,
          billed,
          expected: billsAndAmount,
          received: billsAndAmount,
          differing: billsAndAmount.meta({
            description: 'The amount is the sum of the differences of rent, without their signs.',
          }),
          paid: billsAndAmount,
        }),
      )
      .meta({
        description:
          'Twelve months that include `month`, newest first. Months before the first bill are left out.',
      }),
    uncountedMonths,
    partners: z.array(
      namedSchema(
        'PartnerToday',
        z.strictObject({
          partnerOrgId: id,
          /** `unwrap` removes the null: these partners always exist. */
          partnerName: partnerName.unwrap(),
          paused: z.boolean(),
          billed,
          expected: billsAndAmount,
          received: billsAndAmount,
          missing: billsAndAmount,
          underWay: billsAndAmount.meta({
            description: 'Pushed rows of the month that are still being processed.',
          }),
          failed: billsAndAmount.meta({
            description: 'Pushed rows of the month that were refused or failed and have not been replaced.',
          }),
          pushesWithExceptions: count.meta({
            description: 'Pushes with bills of the month that have rows which were refused or failed.',
          }),
        }),
      ),
    ),
    pausedStages: z.array(z.strictObject({ stage: stageName, updatedBy: text.nullable(), since: instant })),
    states: z.array(withReasons.extend({ state: billState })).meta({
      description:
        'The month in all seven states; BLOCKED and DONE with reasons. NO_BILL includes bills that are not stored yet. All that was paid is in DONE.',
    }),
    deducted: money.meta({ description: 'The rent of the month that is in no state: deducted or frozen.' }),
    toPay: linkedBills.meta({ description: 'What a new selection of all months would pay.' }),
    blocked: withReasons.meta({ description: 'The blocked bills of all months.' }),
    inbox: inboxLines,
    causes: inboxCauses,
    steps: z.array(
      z.strictObject({
        step: z.enum(MONTH_STEPS),
        state: z.enum(STEP_STATES),
        isNext: z.boolean(),
        amount: money
          .nullable()
          .meta({ description: 'OPEN: what waits, in all months. DONE: what has passed, in `month`.' }),
        awaitedMonths: z.array(month).meta({ description: 'Their bills or statements have not come.' }),
        readyMonths: z
          .array(month)
          .meta({ description: 'They have matching bills to verify, or statements to sign off.' }),
      }),
    ),
    isWorking: z
      .boolean()
      .meta({ description: 'Background work is under way, so the figures will change soon.' }),
  }),
);

export const showToday = show('GET /today', {
  id: 'showToday',
  summary: 'Show the month in bills and amounts, and what needs attention',
  takesLong: true,
  filters: { month: monthOrLatest },
  answer: today,
  async read({ store: db }, { operator }, given) {
    // This is read first: work that ends during the count must lead to another request.
    const isWorking = await hasWorkUnderWay(db);
    const defaultMonth = await findDefaultMonth(db);
    const month = given.month ?? defaultMonth;
    const { shown, all, uncounted } = await readMonths(db, month, defaultMonth);
    const { received, missing, parts, partners } = shown.figures;
    const nowMs = await readMonthTimeMs(db);
    const currentMonth = shanghaiMonth(nowMs);
    const bankMonths = await listBankMonths(db);
    const cases = await readCases({ store: db, months: all, defaultMonth, nowMs, bankMonths });
    const inbox = arrangeInbox(cases, operator);
    const latest = monthsUpTo(defaultMonth, MONTHS_IN_CHART);
    const charted = latest.includes(month) ? latest : monthsUpTo(month, MONTHS_IN_CHART);
    const stages = await listStageStates(db);
    return {
      month,
      asOf: shown.asOf,
      expected: sumOfBills([received, missing]),
      missing,
      received,
      parts: parts.map((part) => ({ ...part, link: linkOfPart(part.code, month) })),
      attention: mostUrgentFirst([...attentionOf(shown), ...attentionWithoutMonth(cases)]),
      otherMonths: all
        .filter((one) => one !== shown)
        .map((one) => ({ month: one.month, asOf: one.asOf, attention: openWorkOf(one, currentMonth) }))
        .filter(({ attention }) => attention.length > 0),
      months: all.filter((one) => charted.includes(one.month)).map(monthInBrief),
      uncountedMonths: [...uncounted],
      partners: (await listNamedPartners(db)).map(({ partnerOrgId, name, paused }) => {
        const figures = partners[partnerOrgId] ?? NO_FIGURES;
        const expected = sumOfBills([figures.received, figures.missing]);
        return { partnerOrgId, partnerName: name, paused: paused === 1, expected, ...figures };
      }),
      pausedStages: stages.flatMap(({ stage, updatedBy, pause }) =>
        pause === null ? [] : [{ stage, updatedBy, since: pause.since }],
      ),
      ...statesOf(shown),
      ...toPayAndBlocked(all),
      inbox,
      causes: sumCauses(cases, inbox),
      steps: stepsOf({
        lines: inbox,
        shown,
        months: all,
        lastEndedMonth: addMonths(currentMonth, -1),
        bankMonths,
      }),
      isWorking,
    };
  },
});

const NO_FIGURES: PartnerFigures = {
  billed: NO_BILLS,
  received: NO_BILLS,
  missing: NO_BILLS,
  underWay: NO_BILLS,
  failed: NO_BILLS,
  pushesWithExceptions: 0,
};

function monthInBrief({ month, asOf, figures }: CountedMonth) {
  const { billed, received, missing, mismatched: differing } = figures;
  const expected = sumOfBills([received, missing]);
  return { month, asOf, billed, expected, received, differing, paid: partOf(figures, 'PAID') };
}

const linkOfPart = (code: ReceivedPart, month: string): Link =>
  code === 'PROCESSING' ? link('pushes', { month }) : billsLink(month, { part: code });

type AttentionItem = Answer<typeof attentionItem>;

/** Leaves out the items with a count of zero. */
function mostUrgentFirst(items: readonly AttentionItem[]): AttentionItem[] {
  return ATTENTION_CODES.flatMap((code) => items.filter((item) => item.code === code && item.count > 0));
}

/** A paid bill may differ for ever, and the bills of a month that has not ended are not due. */
function openWorkOf(counted: CountedMonth, currentMonth: string): AttentionItem[] {
  const isOpen = ({ code }: AttentionItem) =>
    code !== 'BILLS_MISMATCHED' && (code !== 'MISSING_STATIONS' || counted.month < currentMonth);
  return mostUrgentFirst(attentionOf(counted).filter(isOpen));
}

function attentionOf({ month, figures }: CountedMonth): AttentionItem[] {
  const item = (code: AttentionCode, { bills, amount }: Bills, link: Link) => ({
    code,
    count: bills,
    amount,
    link,
  });
  const itemOfPart = (code: AttentionCode, part: ReceivedPart) =>
    item(code, partOf(figures, part), linkOfPart(part, month));
  // The bills of a partner that pays by itself get no verdict, so their differences would otherwise never be shown.
  const hasBillsWithoutVerdict =
    partOf(figures, 'NOT_VERIFIED').bills + partOf(figures, 'NOT_PAID_BY_US').bills > 0;
  return [
    itemOfPart('PAYMENTS_FAILED', 'PAYMENT_FAILED'),
    item('MISSING_STATIONS', figures.missing, link('missing-stations', { month })),
    {
      code: 'PUSHES_WITH_EXCEPTIONS',
      count: figures.pushesWithExceptions,
      amount: figures.failed.amount,
      link: link('pushes', { month, needsAttention: 'true' }),
    },
    item(
      'BILLS_MISMATCHED',
      hasBillsWithoutVerdict ? figures.mismatched : NO_BILLS,
      link('differences', { billYearMonth: month, status: 'MISMATCHED' }),
    ),
    itemOfPart('BILLS_NOT_VERIFIED', 'NOT_VERIFIED'),
    item('VERIFICATIONS_LOST', figures.pushedAgain, billsLink(month, { lostVerification: 'PUSHED_AGAIN' })),
    itemOfPart('BILLS_UNQUALIFIED', 'UNQUALIFIED'),
    {
      code: 'BILLS_WITHOUT_PROPOSAL',
      count: figures.withoutProposal ?? 0,
      amount: null,
      link: billsLink(month, { paymentStatus: 'NO_PROPOSAL' }),
    },
    item('BILLS_HELD', figures.held, billsLink(month, { paymentStatus: 'PRE_RENT_FAILED' })),
    item(
      'BILLS_LACK_ACCOUNT',
      figures.lackingAccount ?? NO_BILLS,
      billsLink(month, { lacksAccount: 'true' }),
    ),
    itemOfPart('BILLS_PAYABLE', 'PAYABLE'),
    itemOfPart('BILLS_IN_PAYMENT', 'IN_PAYMENT'),
  ];
}

/** The inbox's sources without a month give these items. `mostUrgentFirst` leaves out their other codes. */
function attentionWithoutMonth(cases: readonly FoundCase[]): AttentionItem[] {
  return cases.flatMap(({ code, month, count, amount = null, to }) =>
    month === undefined && typeof to !== 'string'
      ? { code: code as AttentionCode, count, amount, link: to }
      : [],
  );
}
