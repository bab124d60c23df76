/**
 * Answers what happened to a household's rent, with one outcome for each of twelve months.
 *
 * The station's records for all twelve months are read at once. `monthView` picks those of one month, and `outcomeOf`
 * decides from them where the rent is and who must act, and `passbookOf` says which payments cover it.
 * `stationId` is the id of the station mapping.
 */

import { z } from 'zod';
import { readProposalChecks } from '../../actions/ledger/approve-proposals.ts';
import { readPassbook } from '../../actions/overview/read-passbook.ts';
import { basisOfMonth, lastBillMonthOf, type PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import { addMonths, earlierMonth, monthsUpTo, shanghaiMonth } from '../../domain/month.ts';
import { readObstacles } from '../../domain/obstacles/obstacles.ts';
import {
  type MonthFacts,
  outcomeOf,
  stateOfMonth,
  transferredOf,
} from '../../domain/overview/month-outcome.ts';
import { type PassbookSources, passbookOf } from '../../domain/overview/passbook.ts';
import { placeName } from '../../domain/pushes/place.ts';
import { refusalForClerks } from '../../domain/pushes/pushed-field-words.ts';
import { brokenMonthOf } from '../../domain/rent-plans/rent-plan.ts';
import { isActive } from '../../domain/stations/mapping-period.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import type { Language } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import { findLatestBillMonth } from '../../store/ledger/default-month.ts';
import { shownApprovalOf } from '../../store/ledger/verdict-marks.ts';
import { findStation, readStationMonths, type ShownStation } from '../../store/overview/station-months.ts';
import { listPlans, type StoredPlan } from '../../store/rent-plans/rent-plans.ts';
import { cycleOf } from '../../store/stations/named.ts';
import { hasTasksOfPartner } from '../../store/tasks/busy-workers.ts';
import { listStageStates } from '../../store/tasks/pauses.ts';
import { id, instant, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { planOfBill } from '../rent-plans/plan-of-bill.ts';
import { type Answer, show } from '../route.ts';
import { absentMonths, withAbsentMonths } from '../stations/fields.ts';
import { stationMonth } from './station-month-schema.ts';

const MONTHS_SHOWN = 12;
/** How far the months reach beyond the latest bill: usually to the month that is due, and the current month. */
const MONTHS_AFTER_LATEST_BILL = 2;

/** The stages that change what a month shows. */
const CHANGING_STAGES = [
  'bill-station',
  'income-diff',
  'account-shard',
  'account-full',
  'lock-release',
] as const;

const station = namedSchema(
  'Station',
  z.strictObject({
    ...stationFields,
    stationId: id,
    partnerStationNo: text,
    partnerStationId: text,
    partnerHouseholdName: text
      .nullable()
      .meta({ description: 'The name that the partner has pushed, if it differs.' }),
    projectCompanyId: id,
    projectCompanyName: text,
    activeFromMonth: month,
    /** Null: the mapping has no end. */
    activeToMonth: month.nullable(),
    absentMonths,
  }),
);

export const showStationMonths = show('GET /stations/{stationId}/months', {
  id: 'showStationMonths',
  summary: 'Show twelve months of a station with outcome, bills and payments',
  publicIn: 'other',
  ids: { stationId: noSuchStation },
  filters: {
    to: filter.month(
      'The last of the twelve months. Default: `lastMonth`, but at most two months after the latest bill of any partner.',
    ),
    including: filter.month(
      'If this month is not among the twelve months, the twelve months up to it are shown instead.',
    ),
  },
  answer: namedSchema(
    'StationMonths',
    z.strictObject({
      station,
      asOf: instant,
      isRecalculating: z.boolean().meta({
        description:
          'Background work for the station’s partner or rent plan is under way, so the amounts may still change.',
      }),
      firstMonth: month.meta({
        description: 'The first month of our station with any partner, or with a bill or payment.',
      }),
      lastMonth: month.meta({
        description:
          'The last month that can have a bill: the current one, or the last of the quarter or year that is paid in advance.',
      }),
      months: z.array(stationMonth).meta({ description: 'Newest first.' }),
    }),
  ),
  async read({ store: db }, { path: { stationId }, language }, { to, including }) {
    const station = await findStation(db, stationId);
    if (station === null) throw noSuchStation(stationId);
    const nowMs = await readMonthTimeMs(db);
    const currentMonth = shanghaiMonth(nowMs);
    const lastMonth = lastBillMonthOf(cycleOf(station), currentMonth);
    const defaultMonths = monthsUpTo(to ?? (await readLastMonthToShow(db, lastMonth)), MONTHS_SHOWN);
    const months =
      including === null || defaultMonths.includes(including)
        ? defaultMonths
        : monthsUpTo(including, MONTHS_SHOWN);
    const { platformStationId } = station;
    // These are read first, in the order of the work: work that ends meanwhile must lead to another request.
    const [plan] = (await listPlans(db, platformStationId === null ? [] : [platformStationId])).values();
    const isRecalculating =
      (plan?.dueMonth != null && plan.dueMonth <= currentMonth) ||
      (await hasTasksOfPartner(db, station.partnerOrgId, CHANGING_STAGES));
    const records = await readStationMonths(db, station, months);
    const checks = await readProposalChecks(db, records.partnerBills);
    const sources =
      platformStationId === null ? null : await readPassbook(db, platformStationId, currentMonth);
    const pausedStages = (await listStageStates(db)).flatMap(({ stage, pause }) =>
      pause === null ? [] : [stage],
    );
    const {
      partnerPaused: _paused,
      paymentCycle: _own,
      partnerCycle: _ofPartner,
      basisChanges: _basis,
      ...shown
    } = station;
    return {
      station: withAbsentMonths(shown),
      asOf: new Date(nowMs).toISOString(),
      isRecalculating,
      firstMonth: firstMonthOf(station, sources),
      lastMonth,
      months: months.map((month) =>
        monthView({ station, records, sources, plan, checks, currentMonth, pausedStages, language }, month),
      ),
    };
  },
});

/** The last month, or an earlier one if no partner has sent bills for a long time: the page would be empty. */
async function readLastMonthToShow(db: Db, lastMonth: string): Promise<string> {
  const latest = await findLatestBillMonth(db, lastMonth);
  return earlierMonth(addMonths(latest ?? lastMonth, MONTHS_AFTER_LATEST_BILL), lastMonth);
}

function firstMonthOf(station: ShownStation, sources: PassbookSources | null): string {
  if (sources === null) return station.activeFromMonth;
  const { books, accounts } = sources;
  return [
    ...books.mappings.map((one) => one.activeFromMonth),
    ...[...books.bills, ...books.payments, ...accounts.rents].map((one) => one.month),
  ].reduce(earlierMonth);
}

/** The data from which each month is described. `records` has the station's bills, pushes, payments and notes. */
interface StationContext {
  readonly station: ShownStation;
  readonly records: Awaited<ReturnType<typeof readStationMonths>>;
  readonly sources: PassbookSources | null;
  readonly plan: StoredPlan | undefined;
  readonly checks: Awaited<ReturnType<typeof readProposalChecks>>;
  readonly currentMonth: string;
  readonly pausedStages: readonly StageName[];
  readonly language: Language;
}

function monthView(context: StationContext, month: string): Answer<typeof stationMonth> {
  const { station, records, sources, language } = context;
  const ofMonth = (one: { readonly billYearMonth: string | null }) => one.billYearMonth === month;
  const bill = records.partnerBills.find(ofMonth) ?? null;
  const platformBill = records.platformBills.find(ofMonth) ?? null;
  const difference = records.differences.find(ofMonth) ?? null;
  const lock = records.locks.find(ofMonth) ?? null;
  const paymentBasis = basisOfMonth(station.basisChanges, month);
  // These parts are needed twice: in the answer, and to decide the outcome.
  const history = {
    // A bill is expected in the months for which the station mapping is valid.
    expected: isActive(station, month),
    proposalCheck: context.checks.get(bill?.id ?? '') ?? null,
    pushes: records.pushes.filter(ofMonth).map((push) => pushView(push, bill, language, paymentBasis)),
    lock: lock === null ? null : lockView(lock),
    payments: records.payments
      .filter((payment) => payment.partnerBillId === bill?.id)
      .map(({ partnerBillId: _bill, ...payment }) => ({
        ...payment,
        paidTime: isoInstant(payment.paidTime),
      })),
    earlierPayments: records.earlierPayments.filter(ofMonth),
    settlements: records.settlements
      .filter((one) => ofMonth(one) || one.offsetMonth === month)
      .map(({ partnerOrgId: _partner, time: _time, ...settlement }) => settlement),
    failedPayments: records.failedPayments
      .filter((failure) => failure.partnerBillId === bill?.id)
      .map(({ partnerBillId: _bill, isLast, returned, ...failure }) => ({
        ...failure,
        isReturn: returned === 1,
        // True if the bill was not paid after this failure.
        isLast: Number(isLast) === 1,
        failedTime: isoInstant(failure.failedTime),
      })),
  };
  const facts = factsOf(context, month, { ...history, bill, difference });
  const passbook = sources && passbookOf(sources, { partnerOrgId: station.partnerOrgId, month });
  return {
    month,
    householdName: (records.households.find(ofMonth) ?? station).householdName,
    paymentBasis,
    ...history,
    outcome: outcomeOf(facts),
    passbook: passbook && {
      ...passbook,
      partnerReason: bill?.reason ?? null,
      billedDays: platformBill?.fromPlan === 1 ? brokenMonthOf(context.plan?.rows ?? [], month) : null,
      ourAmount: bill?.ourAmounts
        ? { billed: bill.rent, reason: records.reasonsForOurAmount.get(bill.id) ?? null }
        : null,
    },
    transferred: transferredOf(facts),
    undecided: records.undecided.get(bill?.id ?? '') ?? null,
    partnerBill:
      bill === null
        ? null
        : {
            ...amountsOf(bill),
            paymentBasis: bill.paymentBasis,
            pushId: bill.pushId,
            acceptNo: bill.acceptNo,
          },
    proposalApproval: shownApprovalOf(bill?.proposalApproval),
    platformBill: platformBill && {
      ...amountsOf(platformBill),
      plan: planOfBill(context.plan, platformBill, language),
    },
    difference:
      difference === null
        ? null
        : { id: difference.id, status: difference.status, diffRent: difference.diffRent },
    verification:
      bill === null
        ? null
        : { status: bill.partnerQueryStatus ?? 'NOT_VERIFIED', reason: bill.unqualifiedReason },
    payable:
      bill === null
        ? null
        : { status: bill.paymentStatus, paidAmount: bill.paidAmount, currentPayable: bill.currentPayable },
    notes: records.notes.filter(ofMonth).map((note) => ({
      id: note.id,
      text: note.noteText,
      author: note.author,
      createTime: isoInstant(note.createTime),
    })),
    ...stateOfMonth(facts),
  };
}

type StationRecords = StationContext['records'];
type Bill = StationRecords['partnerBills'][number];

/** Puts the records of one month into the form that `outcomeOf` needs. */
function factsOf(
  { station, records, plan, currentMonth, pausedStages }: StationContext,
  month: string,
  ofMonth: Pick<MonthFacts, 'expected' | 'proposalCheck' | 'pushes' | 'payments' | 'settlements'> & {
    readonly earlierPayments: StationRecords['earlierPayments'];
    readonly failedPayments: readonly (NonNullable<MonthFacts['failedPayment']> & {
      readonly isLast: boolean;
    })[];
    readonly bill: Bill | null;
    readonly difference: StationRecords['differences'][number] | null;
    readonly lock: ReturnType<typeof lockView> | null;
  },
): MonthFacts {
  const { bill } = ofMonth;
  // As in the list of missing bills (COV-5).
  const endMonth = plan?.rows.at(-1)?.lastDay.slice(0, 7);
  const isLeaseOver =
    (endMonth ?? month) < month &&
    !records.platformBills.some(({ billYearMonth }) => billYearMonth === month);
  return {
    ...ofMonth,
    leaseEndMonth: isLeaseOver ? endMonth : undefined,
    month,
    currentMonth,
    pausedStages,
    payments: [...ofMonth.payments, ...ofMonth.earlierPayments.filter(({ status }) => status === 'VALID')],
    openResult: records.openResults.find(({ billYearMonth }) => billYearMonth === month),
    fitsUnknownPayment: records.openResults.some(({ billYearMonth }) => billYearMonth === null),
    lastMonth: records.lastMonth,
    partnerName: station.partnerName,
    mapped: station.platformStationId !== null,
    failedPayment: ofMonth.failedPayments.find((failure) => failure.isLast) ?? null,
    partnerPaused: station.partnerPaused === 1,
    isStopped: records.pushes.some((push) => push.billYearMonth === month && push.isStopped),
    bill:
      bill === null
        ? null
        : {
            ...bill,
            deduction: bill.deductionAmount,
            freeze: bill.freezeAmount,
            obstacles: readObstacles(bill.obstacles),
          },
  };
}

function pushView(
  push: StationRecords['pushes'][number],
  bill: Bill | null,
  language: Language,
  basis: PaymentBasis,
) {
  return {
    pushId: push.pushId,
    pushNo: push.pushNo,
    rowNo: push.rowNo,
    acceptedAt: isoInstant(push.acceptedAt),
    receipt: push.accepted === 1 ? ('ACCEPTED' as const) : ('REFUSED' as const),
    rent: push.rent,
    place: placeName(push.place),
    reason: push.reason,
    pointer: push.pointer,
    message: refusalForClerks(language, push, basis),
    // True if the stored bill was written from this pushed row.
    isCurrent: bill?.pushId === push.pushId && bill.pushRowNo === push.rowNo,
  };
}

function lockView({
  createTime,
  lockStatus,
  billYearMonth: _month,
  ...lock
}: StationRecords['locks'][number]) {
  return { status: lockStatus, ...lock, since: isoInstant(createTime) };
}

function amountsOf(bill: Bill | StationRecords['platformBills'][number]) {
  const { id, settlementAmount, rent, preRent, freezeAmount, deductionAmount } = bill;
  return { id, settlementAmount, rent, preRent, freezeAmount, deductionAmount };
}

export function noSuchStation(stationId: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_STATION', {
    en: `There is no station ${stationId.slice(0, 40)}.`,
    zh: `电站 ${stationId.slice(0, 40)} 不存在。`,
  });
}
