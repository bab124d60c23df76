/**
 * Marks the rents that differ from ours only because the partner has rounded a whole period once (DIF-18). A bill can
 * complete or break the period of another bill, so that bill joins the comparison. Most stations take no part.
 */
import {
  type BilledMonth,
  differsSlightly,
  findRoundedMonths,
  hasRounding,
  reachOf,
} from '../../src/domain/ledger/period-rounding.ts';
import { amount } from '../../src/domain/money.ts';
import type { RentPlan } from '../../src/domain/rent-plans/rent-plan.ts';
import {
  listPartnerBillSides,
  listPlatformBillSides,
  type PartnerTerms,
} from '../../src/store/ledger/difference-inputs.ts';
import { resetVerification } from '../../src/store/ledger/partner-bills.ts';
import {
  type ComparedRents,
  filterSlightlyDiffering,
  readComparedRents,
} from '../../src/store/ledger/period-rents.ts';
import { listPlans } from '../../src/store/rent-plans/rent-plans.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ComparedMonth, StationSides } from './read-sides.ts';

/** Call it before the differences are written, because these have the former results. */
export async function followPeriods(
  tx: Transaction,
  terms: PartnerTerms,
  sides: readonly StationSides[],
): Promise<readonly StationSides[]> {
  const billed = sides.filter(({ months }) => months.some(({ bill }) => bill !== null));
  const plans = await listPlans(tx, billed.map(idOf));
  const concerned = await findConcerned(tx, terms, billed, plans);
  if (concerned.length === 0) return sides;

  const stored = await readComparedRents(tx, terms.partnerOrgId, concerned.map(idOf));
  const judged = concerned.map((side) =>
    judgeStation(terms, side, plans.get(idOf(side))!, stored.get(idOf(side)) ?? []),
  );
  const followed = new Map((await withOtherMonths(tx, judged)).map((side) => [idOf(side), side]));
  await resetVerification(
    tx,
    [...followed.values()].flatMap(({ months }) =>
      months.flatMap(({ bill, rounding }) => (rounding === 'ENDED' ? bill!.billId : [])),
    ),
    'PERIOD_CHANGED',
  );
  return sides.map((side) => followed.get(idOf(side)) ?? side);
}

/** The stations in which a compared month, or a month that may share its period, differs slightly. */
async function findConcerned(
  tx: Transaction,
  { partnerOrgId }: PartnerTerms,
  sides: readonly StationSides[],
  plans: ReadonlyMap<string, RentPlan>,
): Promise<StationSides[]> {
  const planned = sides.filter((side) => plans.has(idOf(side)));
  if (planned.length === 0) return [];
  const reach = reachOf(planned.flatMap(({ months }) => months.map(({ billYearMonth }) => billYearMonth)));
  const rounding = planned.map(idOf).filter((id) => hasRounding(plans.get(id)!.rows, reach));
  const found = new Set(await filterSlightlyDiffering(tx, partnerOrgId, rounding, reach));
  return planned.filter(
    (side) => found.has(idOf(side)) || side.months.some((month) => differsSlightly(rentsOf(side, month))),
  );
}

function judgeStation(
  { tolerance, autoVerifyUpTo }: PartnerTerms,
  side: StationSides,
  plan: RentPlan,
  stored: readonly ComparedRents[],
) {
  const former = new Map(stored.map((one) => [one.month, one]));
  const present = new Map<string, BilledMonth>(former);
  for (const one of side.months) {
    const month = one.billYearMonth;
    present.set(month, { month, ...rentsOf(side, one), committed: former.get(month)?.committed ?? null });
  }
  const rounded = findRoundedMonths(plan.rows, [...present.values()]);

  const hasEnded = ({ month, theirs, ours, status }: ComparedRents) =>
    status === 'MATCHED' &&
    !rounded.has(month) &&
    theirs === present.get(month)!.theirs &&
    ours === present.get(month)!.ours &&
    differsSlightly({ theirs, ours }) &&
    amount(theirs).minus(amount(ours)).abs().greaterThan(tolerance);
  const mayGain = ({ month, status, partnerQueryStatus, paidAmount }: ComparedRents) => {
    const awaitsRule =
      autoVerifyUpTo !== null && partnerQueryStatus === 'NOT_VERIFIED' && amount(paidAmount).isZero();
    return rounded.has(month) && (status === 'MISMATCHED' || awaitsRule);
  };

  function mark(one: ComparedMonth): ComparedMonth {
    if (rounded.has(one.billYearMonth)) return { ...one, rounding: 'MATCHES' };
    const was = former.get(one.billYearMonth);
    // A bill in an order keeps its verification. The order gets a concern instead (AUD-6).
    if (
      was === undefined ||
      !hasEnded(was) ||
      was.isInOrder ||
      one.bill!.partnerQueryStatus === 'UNQUALIFIED'
    )
      return one;
    return { ...one, rounding: 'ENDED', bill: { ...one.bill!, partnerQueryStatus: 'NOT_VERIFIED' } };
  }

  const compared = new Set(side.months.map(({ billYearMonth }) => billYearMonth));
  const others = stored.filter((one) => !compared.has(one.month) && (hasEnded(one) || mayGain(one)));
  return { side, others, mark };
}

async function withOtherMonths(
  tx: Transaction,
  stations: readonly ReturnType<typeof judgeStation>[],
): Promise<StationSides[]> {
  const all = stations.flatMap(({ others }) => others);
  const theirs = await listPartnerBillSides(
    tx,
    all.map(({ partnerBillId }) => partnerBillId!),
  );
  const ours = await listPlatformBillSides(
    tx,
    stations.flatMap(({ side, others }) => (others.length === 0 ? [] : side.platformAccountIds)),
    [...new Set(all.map(({ month }) => month))],
  );
  const billById = new Map(theirs.map((bill) => [bill.billId, bill]));
  const oursOf = Map.groupBy(ours, (bill) => bill.platformStationId);
  return stations.map(({ side, others, mark }) => {
    const added = others.flatMap(({ month, partnerBillId, acceptNo }) => {
      const bill = billById.get(partnerBillId!);
      // A bill that was pushed again has its own comparison (DIF-5).
      return bill?.acceptNo === acceptNo ? { billYearMonth: month, bill, rowNo: null } : [];
    });
    const ownBills = (oursOf.get(idOf(side)) ?? []).map((bill) => [bill.billYearMonth, bill] as const);
    return {
      ...side,
      months: [...side.months, ...added].map(mark),
      platformBills: new Map([...side.platformBills, ...ownBills]),
    };
  });
}

function rentsOf({ platformBills }: StationSides, { billYearMonth, bill }: ComparedMonth) {
  const ours = platformBills.get(billYearMonth)?.rent ?? null;
  return { theirs: bill === null ? null : bill.ourAmounts === null ? bill.rent : ours, ours };
}

const idOf = ({ platformStationId }: StationSides) => platformStationId;
