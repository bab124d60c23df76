/**
 * The page "Today": a month in bills and amounts, the inbox, and twelve months in brief. The expected bills of the month
 * are either missing or received. A number has a link: the list, with its filters, that shows what was counted.
 */
import { z } from 'zod';
import { listBankMonths } from '../../actions/bank/months.ts';
import { readMonths } from '../../actions/overview/read-months.ts';
import { addMonths, monthsUpTo, shanghaiMonth } from '../../domain/month.ts';
import { arrangeInbox, sumCauses } from '../../domain/overview/inbox.ts';
import { lateBillsOf } from '../../domain/overview/late-bills.ts';
import {
  awaitsRecount,
  type CountedMonth,
  hasOpenWork,
  MONTHS_IN_CHART,
  type PartnerFigures,
} from '../../domain/overview/month-counts.ts';
import { partOf, statesOf, toPayAndBlocked } from '../../domain/overview/month-states.ts';
import { MONTH_STEPS, STEP_STATES, stepsOf } from '../../domain/overview/steps.ts';
import { NO_BILLS, sumOfBills } from '../../domain/overview/today.ts';
import { readActivityMark } from '../../store/activity-marks.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { findDefaultMonth } from '../../store/ledger/default-month.ts';
import { areAllBilledLater } from '../../store/overview/late-bills.ts';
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
import { show } from '../route.ts';
import { inboxCauses, inboxLines, readCases, uncountedMonths } from './inbox.ts';
import { listLink } from './list-link.ts';
import { monthOrLatest } from './missing-stations.ts';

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
      description: 'The stored bills, and the accepted bills that are not stored yet.',
    }),
    otherMonths: z
      .array(z.strictObject({ month, asOf: countedAt }))
      .meta({ description: 'All other months with bills that are missing or not done, newest first.' }),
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
          earned: money.meta({
            description:
              'The rent that owners have earned in the month, after deductions, whichever bill pays it. Partners that pay households themselves are left out. For the unpaid part, see `byMonth` of GET /owner-balance-sums.',
          }),
        }),
      )
      .meta({
        description:
          'Twelve months that include `month`, newest first. Months before the first bill or owed rent are left out.',
      }),
    uncountedMonths,
    recountingMonths: z.array(month).meta({
      description:
        'Months with open work whose stored figures may lack the latest changes. They will be counted again.',
    }),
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
          late: billsAndAmount.meta({
            description: 'The missing bills whose month has ended and is due by the payment cycle.',
          }),
          underWay: billsAndAmount.meta({
            description: 'Pushed rows of the month that are still being processed.',
          }),
          failed: billsAndAmount.meta({
            description: 'Pushed rows of the month that were refused or failed and have not been replaced.',
          }),
          pushesWithExceptions: count.meta({
            description:
              'Pushes with bills of the month that have rows which were refused or failed and have not been replaced.',
          }),
        }),
      ),
    ),
    pausedStages: z.array(z.strictObject({ stage: stageName, updatedBy: text.nullable(), since: instant })),
    states: z.array(withReasons.extend({ state: billState })).meta({
      description:
        'The month’s totals for each of the seven bill states, with reasons for BLOCKED and DONE. NO_BILL includes bills that are not stored yet. All paid amounts are in DONE.',
    }),
    deducted: money.meta({
      description: 'The month’s deducted or frozen rent, which counts in none of the `states`.',
    }),
    toPay: linkedBills.meta({ description: 'The amount that a new selection of all months would pay.' }),
    blocked: withReasons.meta({ description: 'The blocked bills of all months.' }),
    inbox: inboxLines,
    causes: inboxCauses,
    steps: z.array(
      z.strictObject({
        step: z.enum(MONTH_STEPS),
        state: z.enum(STEP_STATES),
        isNext: z.boolean(),
        amount: money.nullable().meta({
          description:
            'If the step is OPEN: the amount waiting at this step, in all months. If it is DONE: the amount that has passed the step, in `month`.',
        }),
        awaitedMonths: z
          .array(month)
          .meta({ description: 'The months whose bills or bank statements have not arrived.' }),
        readyMonths: z.array(month).meta({
          description: 'The months that have matching bills to verify, or bank statements to sign off.',
        }),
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
  publicIn: 'other',
  takesLong: true,
  filters: { month: monthOrLatest },
  answer: today,
  async read({ store: db }, { operator }, given) {
    // This is read first: work that ends during the count must lead to another request.
    const isWorking = await hasWorkUnderWay(db);
    const defaultMonth = await findDefaultMonth(db);
    const month = given.month ?? defaultMonth;
    const { shown, all, uncounted } = await readMonths(db, month, defaultMonth);
    const { received, missing, partners } = shown.figures;
    const nowMs = await readMonthTimeMs(db);
    const currentMonth = shanghaiMonth(nowMs);
    const bankMonths = await listBankMonths(db);
    const cases = await readCases({ store: db, months: all, defaultMonth, nowMs, bankMonths });
    const inbox = arrangeInbox(cases, operator);
    const lastEndedMonth = addMonths(currentMonth, -1);
    const latest = monthsUpTo(defaultMonth, MONTHS_IN_CHART);
    const charted = latest.includes(month) ? latest : monthsUpTo(month, MONTHS_IN_CHART);
    const mark = await readActivityMark(db);
    const stages = await listStageStates(db);
    return {
      month,
      asOf: shown.asOf,
      expected: sumOfBills([received, missing]),
      missing,
      received,
      otherMonths: all
        .filter((one) => one !== shown && hasOpenWork(one.figures))
        .map(({ month, asOf }) => ({ month, asOf })),
      months: all.filter((one) => charted.includes(one.month)).map(monthInBrief),
      uncountedMonths: [...uncounted],
      recountingMonths: all.filter(({ figures }) => awaitsRecount(figures, mark)).map((one) => one.month),
      partners: (await listNamedPartners(db)).map(({ partnerOrgId, name, paused }) => {
        const figures = partners[partnerOrgId] ?? NO_FIGURES;
        const expected = sumOfBills([figures.received, figures.missing]);
        const late = lateBillsOf(shown, currentMonth, partnerOrgId);
        return { partnerOrgId, partnerName: name, paused: paused === 1, expected, late, ...figures };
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
        lastEndedMonth,
        isBilledLater: await areAllBilledLater(db, lastEndedMonth, currentMonth),
        isPresent: month === defaultMonth,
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
  const { billed, earned, received, missing, mismatched: differing } = figures;
  const expected = sumOfBills([received, missing]);
  return { month, asOf, billed, earned, expected, received, differing, paid: partOf(figures, 'PAID') };
}
