/**
 * The page "Today": a month in bills and amounts, what needs attention in all months, and twelve months in brief. The
 * answer has codes; the console has their texts.
 *
 * The expected bills of the month are either missing or received. The received bills are divided into parts by their
 * state, such as paid, payable or not verified. Each part and each item that needs attention has a link: the list, with
 * its filters, that shows what was counted.
 */
import { z } from 'zod';
import { readMonths } from '../../actions/overview/read-months.ts';
import { monthsUpTo, shanghaiMonth } from '../../domain/month.ts';
import {
  type CountedMonth,
  MONTHS_IN_CHART,
  type PartnerFigures,
} from '../../domain/overview/month-counts.ts';
import {
  ATTENTION_CODES,
  type AttentionCode,
  type Bills,
  LINKED_LISTS,
  type Link,
  type LinkedList,
  NO_BILLS,
  RECEIVED_PARTS,
  type ReceivedPart,
  sumOfBills,
} from '../../domain/overview/today.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { listLatestResults } from '../../store/inspection/inspections.ts';
import { findDefaultMonth } from '../../store/ledger/default-month.ts';
import { listNamedPartners, readOpenMatters } from '../../store/overview/today.ts';
import { countAccounts } from '../../store/payees/account-lists.ts';
import { ALL_OVERPAYMENTS, sumOverpayments } from '../../store/payments/overpayments/overpayments.ts';
import { sumPendingSettlements } from '../../store/payments/overpayments/settlements.ts';
import { sumOpenResults } from '../../store/payments/results/reports.ts';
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
import { type Answer, show } from '../route.ts';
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

const countedAt = instant.meta({
  description: 'When the month was counted. With many stations, this is some time before the request.',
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
    uncountedMonths: z.array(month).meta({
      description: 'These months are being counted for the first time. `otherMonths` and `months` lack them.',
    }),
    partners: z.array(
      namedSchema(
        'PartnerToday',
        z.strictObject({
          partnerOrgId: id,
          /** `unwrap` removes the null: these partners always exist. */
          partnerName: partnerName.unwrap(),
          paused: z.boolean(),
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
  }),
);

export const showToday = show('GET /today', {
  id: 'showToday',
  summary: 'Show the month in bills and amounts, and what needs attention',
  filters: { month: monthOrLatest },
  answer: today,
  async read({ store: db }, _call, given) {
    const defaultMonth = await findDefaultMonth(db);
    const month = given.month ?? defaultMonth;
    const { shown, all, uncounted } = await readMonths(db, month, defaultMonth);
    const { received, missing, parts, partners } = shown.figures;
    const currentMonth = shanghaiMonth(await readMonthTimeMs(db));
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
      attention: mostUrgentFirst([...attentionOf(shown), ...(await listAttentionWithoutMonth(db))]),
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
    };
  },
});

const NO_FIGURES: PartnerFigures = {
  received: NO_BILLS,
  missing: NO_BILLS,
  underWay: NO_BILLS,
  failed: NO_BILLS,
  pushesWithExceptions: 0,
};

function partOf({ figures }: CountedMonth, part: ReceivedPart): Bills {
  const { bills, amount } = figures.parts.find(({ code }) => code === part) ?? NO_BILLS;
  return { bills, amount };
}

function monthInBrief(counted: CountedMonth) {
  const { month, asOf, figures } = counted;
  const { received, missing, mismatched: differing } = figures;
  const expected = sumOfBills([received, missing]);
  return { month, asOf, expected, received, differing, paid: partOf(counted, 'PAID') };
}

const link = (list: LinkedList, filter: Link['filter']): Link => ({ list, filter });

const linkOfPart = (code: ReceivedPart, month: string): Link =>
  code === 'PROCESSING'
    ? link('pushes', { month })
    : link('partner-bills', { billYearMonth: month, part: code });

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

function attentionOf(counted: CountedMonth): AttentionItem[] {
  const { month, figures } = counted;
  const item = (code: AttentionCode, { bills, amount }: Bills, link: Link) => ({
    code,
    count: bills,
    amount,
    link,
  });
  const itemOfPart = (code: AttentionCode, part: ReceivedPart) =>
    item(code, partOf(counted, part), linkOfPart(part, month));
  const bills = (filter: Link['filter']) => link('partner-bills', { billYearMonth: month, ...filter });
  // The bills of a partner that pays by itself get no verdict, so their differences would otherwise never be shown.
  const hasBillsWithoutVerdict =
    partOf(counted, 'NOT_VERIFIED').bills + partOf(counted, 'NOT_PAID_BY_US').bills > 0;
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
    item('VERIFICATIONS_LOST', figures.pushedAgain, bills({ lostVerification: 'PUSHED_AGAIN' })),
    itemOfPart('BILLS_UNQUALIFIED', 'UNQUALIFIED'),
    {
      code: 'BILLS_WITHOUT_PROPOSAL',
      count: figures.withoutProposal ?? 0,
      amount: null,
      link: bills({ paymentStatus: 'NO_PROPOSAL' }),
    },
    item('BILLS_HELD', figures.held, bills({ paymentStatus: 'PRE_RENT_FAILED' })),
    item('BILLS_LACK_ACCOUNT', figures.lackingAccount ?? NO_BILLS, bills({ lacksAccount: 'true' })),
    itemOfPart('BILLS_PAYABLE', 'PAYABLE'),
    itemOfPart('BILLS_IN_PAYMENT', 'IN_PAYMENT'),
  ];
}

async function listAttentionWithoutMonth(db: Db): Promise<AttentionItem[]> {
  const { incompleteMappings, failedSubmits, failedTasks } = await readOpenMatters(db);
  const findings = (await listLatestResults(db)).reduce((sum, result) => sum + result.findingCount, 0);
  const overpaid = await sumOverpayments(db, ALL_OVERPAYMENTS);
  const unmatched = await sumOpenResults(db);
  return [
    {
      code: 'RESULTS_UNMATCHED',
      count: unmatched.results,
      amount: unmatched.amount,
      link: link('unmatched-results', { status: 'OPEN' }),
    },
    {
      code: 'BILLS_OVERPAID',
      count: overpaid.bills,
      amount: overpaid.amount,
      link: link('overpayments', {}),
    },
    {
      code: 'SETTLEMENTS_PENDING',
      ...(await sumPendingSettlements(db)),
      link: link('overpayment-settlements', { status: 'PENDING' }),
    },
    {
      code: 'ACCOUNTS_HELD',
      count: await countAccounts(db, 'HELD'),
      amount: null,
      link: link('bank-accounts', { status: 'HELD' }),
    },
    {
      code: 'ACCOUNTS_WAITING',
      count: await countAccounts(db, 'WAITING'),
      amount: null,
      link: link('bank-accounts', { status: 'WAITING' }),
    },
    {
      code: 'MAPPINGS_INCOMPLETE',
      count: incompleteMappings,
      amount: null,
      link: link('station-mappings', { incomplete: 'true' }),
    },
    {
      code: 'SUBMITS_FAILED',
      count: failedSubmits,
      amount: null,
      link: link('payment-sessions', { status: 'SUBMIT_FAILED' }),
    },
    { code: 'TASKS_FAILED', count: failedTasks, amount: null, link: link('tasks', { status: 'FAILED' }) },
    { code: 'INSPECTION_FINDINGS', count: findings, amount: null, link: link('findings', {}) },
  ];
}
