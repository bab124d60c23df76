/**
 * Finds what an auditor should look at: at the end of a submit, at each audit result, and when the payment list is made
 * or downloaded (AUD-1 to AUD-3). All use the same finders, so no change elsewhere has to remember the audit.
 *
 * Protected by: the order's row. A fact that arises during an audit is found by the list, under the stations' guards.
 */

import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { isPayableStatus } from '../../../domain/ledger/payment-status.ts';
import { differsSlightly } from '../../../domain/ledger/period-rounding.ts';
import { addMonths } from '../../../domain/month.ts';
import { readObstacles } from '../../../domain/obstacles/obstacles.ts';
import {
  type Concern,
  type ConcernFigures,
  type ConcernReason,
  keyOfConcern,
  NO_DETAILS,
  type ProvenConcern,
  sumProof,
  type TermChange,
} from '../../../domain/payments/audit/concern.ts';
import { askAboutBill, askAboutTerms, type Terms } from '../../../domain/payments/audit/questions.ts';
import { isWithinConfirmedPlan } from '../../../domain/payments/audit/rises.ts';
import {
  COMPARED_MONTHS,
  EARLIER_MONTHS_MIN,
  findUnusualRents,
} from '../../../domain/payments/audit/unusual-rent.ts';
import { isRespelling } from '../../../domain/register/versions.ts';
import { FIRST_OWNER } from '../../../domain/stations/periods.ts';
import type { Db } from '../../../store/db.ts';
import type { AuditPlan } from '../../../store/entities/payment.ts';
import { listPartnersWithProposals } from '../../../store/ledger/checked-stations.ts';
import { readRoundedMonths } from '../../../store/ledger/period-rents.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { listAudits, readTerms } from '../../../store/payments/audit/audits.ts';
import {
  CHANGED_AMOUNTS,
  DECISIONS,
  MISSING_DEDUCTIONS,
  STOP_LIFTED,
} from '../../../store/payments/audit/changed-amounts.ts';
import {
  findConcernFigures,
  insertConcerns,
  listConcerns,
  sumConcerns,
} from '../../../store/payments/audit/concerns.ts';
import { FAILED_CARD } from '../../../store/payments/audit/failed-cards.ts';
import {
  beginSearch,
  type Finder,
  type FoundConcern,
  runFinder,
  type Search,
} from '../../../store/payments/audit/finder.ts';
import { OTHER_MONTHS_PAID_BEFORE, PAID_BEFORE } from '../../../store/payments/audit/paid-before.ts';
import {
  OTHER_MONTH_ABOVE_OUR_RENT,
  OTHER_MONTH_OVERPAID,
} from '../../../store/payments/audit/paid-with-other-month.ts';
import {
  BUYER_CHANGED_SINCE_SUBMIT,
  INHERITED_SINCE_SUBMIT,
  RENAMED_SINCE_SUBMIT,
  SOLD_SINCE_SUBMIT,
} from '../../../store/payments/audit/sold-since-submit.ts';
import {
  type AuditedBill,
  listAuditedBills,
  listLateEntries,
  loadAuditedBills,
  loadLastAudited,
} from '../../../store/payments/audit/standings.ts';
import { HELD_PAYEE, UNCONFIRMED_ACCOUNTS } from '../../../store/payments/audit/unconfirmed-accounts.ts';
import { listUnevenRents, OUR_HIGH_RENT } from '../../../store/payments/audit/uneven-rents.ts';
import type { BillToList } from '../../../store/payments/lists/payment-list-lines.ts';
import type { OrderRow, VersionRow } from '../../../store/payments/orders/payment-orders.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { findRentBeforeTakeover } from './before-takeover.ts';
import { splitByProof } from './proven-failures.ts';

const BILLS_AT_ONCE = 2_000;

/**
 * Adds the concerns that have arisen since the last time, and stores their sums in the plan.
 * @returns also the partner's terms that it has judged; null if the partner is not registered
 */
export async function gatherConcerns(
  tx: Transaction,
  order: OrderRow,
  plan: AuditPlan,
): Promise<{ figures: ConcernFigures; terms: Terms | null }> {
  const { paymentOrderVersionId: versionId } = plan;
  const search = beginSearch(versionId, plan.billCount);
  const proven: ProvenConcern[] = [];
  let bills: AuditedBill[] = [];
  do {
    bills = await listAuditedBills(
      tx,
      versionId,
      bills.at(-1)?.orderBillId ?? BEFORE_FIRST_ID,
      BILLS_AT_ONCE,
    );
    const found = await findNewConcerns(
      tx,
      order,
      search,
      bills,
      plan.concerns ? 'before the audit' : 'at the submit',
    );
    await insertConcerns(tx, versionId, found.concerns, 'before the audit');
    proven.push(...found.proven);
  } while (bills.length === BILLS_AT_ONCE);
  const { terms, changes } = await findTermChanges(tx, order, plan.concerns?.terms ?? []);
  plan.concerns = { ...(await sumConcerns(tx, plan, changes)), proof: sumProof(proven) };
  return { figures: plan.concerns, terms };
}

/** @returns the changes with the known ones among them */
async function findTermChanges(
  db: Db,
  order: OrderRow,
  known: readonly TermChange[],
): Promise<{ terms: Terms | null; changes: TermChange[] }> {
  const { present: terms, audited } = await readTerms(db, order.partnerOrgId);
  const changes = [...known, ...(audited && terms ? askAboutTerms(audited, terms) : [])];
  return { terms, changes: [...new Map(changes.map((one) => [`${one.term} ${one.now}`, one])).values()] };
}

/** The reasons of the concerns that `gatherConcerns` would add now, for these bills or the whole order. It stores nothing. */
export async function findUnlistedReasons(
  tx: Transaction,
  order: OrderRow,
  search: Search,
  bills: readonly BillToList[],
): Promise<ConcernReason[]> {
  const audited = await loadAuditedBills(
    tx,
    bills.map((bill) => bill.orderBillId),
  );
  const { concerns } = await findNewConcerns(tx, order, search, audited, 'before the audit');
  const reasons = concerns.map(({ reason }) => reason);
  const known = (await findConcernFigures(tx, search.versionId))?.terms ?? [];
  const { changes } = await findTermChanges(tx, order, known);
  return changes.length > known.length ? [...reasons, 'PARTNER_TERMS_CHANGED'] : reasons;
}

/**
 * The concerns since the audit. For an order that an earlier release has approved, only the look-ups count. An order
 * that awaits approval gets only its obstacles, because its approver will see all other concerns.
 * @param passedProposals have just passed their check under the guards; their snapshots may still show an older result
 */
export async function findLateConcerns(
  tx: Transaction,
  order: OrderRow,
  version: VersionRow,
  bills: readonly BillToList[],
  passedProposals: ReadonlySet<string>,
): Promise<Concern[]> {
  const isPending = order.auditStatus === 'PENDING';
  const isOfThisRelease = isPending || (await listAudits(tx, version.id)).length > 0;
  const isEnabled = (await findPartner(tx, order.partnerOrgId))?.paymentFlow === 'ENABLED';
  const obstacleOf = ({ obstacles, partnerBillId, paymentStatus }: BillToList) => {
    const [found = null] = readObstacles(obstacles);
    if (found !== null || !isOfThisRelease) return found;
    if (!isEnabled) return 'NOT_APPLICABLE';
    if (paymentStatus === null) return 'NO_SNAPSHOT';
    const isFreed =
      passedProposals.has(partnerBillId) && ['PRE_RENT_FAILED', 'NOT_DUE'].includes(paymentStatus);
    return isFreed || isPayableStatus(paymentStatus) ? null : paymentStatus;
  };
  const obstacles = bills.flatMap((bill): Concern[] => {
    const { orderBillId } = bill;
    const now = obstacleOf(bill);
    return now === null
      ? []
      : [{ ...NO_DETAILS, orderBillId, reason: 'NOT_SELECTABLE', cause: 'OBSTACLE', fact: now, now }];
  });
  const ids = isOfThisRelease && !isPending ? bills.map((bill) => bill.orderBillId) : [];
  // Each step of a list searches anew, because it holds only its own stations' guards.
  const search = beginSearch(version.id, ids.length);
  return [
    ...obstacles,
    ...(await findNewConcerns(tx, order, search, await loadAuditedBills(tx, ids), 'late')).concerns,
  ];
}

async function findNewConcerns(
  db: Transaction,
  order: OrderRow,
  search: Search,
  bills: readonly AuditedBill[],
  when: 'at the submit' | 'before the audit' | 'late',
): Promise<{ concerns: Concern[]; proven: ProvenConcern[] }> {
  if (bills.length === 0) return { concerns: [], proven: [] };
  const hasProposals = (await listPartnersWithProposals(db)).includes(order.partnerOrgId);
  // The audit of an earlier release has not asked the questions, so their answers would all be new.
  const asked = bills.filter(({ keptRent }) => when !== 'late' || keptRent !== null);
  // An order that an earlier release has approved must keep its bills.
  const unapproved = when === 'late' ? [] : bills;
  // With a payee, the list finds a sale as a change of the bill's accounts (PYT-4).
  const { ofFirstOwners = [], ofBuyers = [] } = Object.groupBy(
    bills.filter(({ payeeId }) => when !== 'late' || payeeId === null),
    ({ ownerId }) => ((ownerId ?? FIRST_OWNER) === FIRST_OWNER ? 'ofFirstOwners' : 'ofBuyers'),
  );
  const searches: [readonly Finder[], readonly AuditedBill[]][] = [
    [[...PAID_BEFORE, ...CHANGED_AMOUNTS], bills],
    [[...OTHER_MONTHS_PAID_BEFORE, OUR_HIGH_RENT], hasProposals ? bills : []],
    [DECISIONS, bills.filter(({ isDecided }) => Number(isDecided) === 1)],
    [UNCONFIRMED_ACCOUNTS, bills.filter(({ payeeId }) => payeeId !== null)],
    [[HELD_PAYEE], asked.filter(({ payeeId }) => payeeId === null)],
    [[MISSING_DEDUCTIONS], asked.filter(isProposal)],
    // Lifting a stop lets an approved order go on (AUD-5).
    [[STOP_LIFTED], unapproved],
    [[SOLD_SINCE_SUBMIT], ofFirstOwners],
    [[BUYER_CHANGED_SINCE_SUBMIT], ofBuyers],
    [[INHERITED_SINCE_SUBMIT], bills.filter(({ payeeId }) => payeeId === null)],
    // If both find the same month, the later one gives the concern.
    [
      [OTHER_MONTH_ABOVE_OUR_RENT],
      unapproved.filter(({ hasLargerPayment }) => Number(hasLargerPayment) === 1),
    ],
    [[OTHER_MONTH_OVERPAID], unapproved],
    [[FAILED_CARD], unapproved.filter(({ payeeId }) => payeeId !== null)],
  ];
  const found: FoundConcern[] = await findHighRents(db, bills);
  for (const [finders, some] of searches)
    for (const finder of some.length === 0 ? [] : finders)
      found.push(...(await runFinder(db, finder, some, search)));
  // The submit has only just stored the names, and the approval compares them anyway.
  const renamed = when === 'at the submit' ? [] : await runFinder(db, RENAMED_SINCE_SUBMIT, bills, search);
  found.push(...renamed.filter(({ was, now }) => !isRespelling(was!, now!)));
  found.push(...(await findRentBeforeTakeover(db, order.partnerOrgId, unapproved, search)));
  const differing = new Set(found.flatMap((one) => (one.cause === 'DIFFERENCE' ? one.orderBillId : [])));
  found.push(
    ...(await askQuestions(db, asked)).filter(
      (one) => one.cause !== 'NET_RENT' || !differing.has(one.orderBillId),
    ),
  );
  const stored = await listConcerns(db, [...new Set(found.map((one) => one.orderBillId))]);
  const known = new Set(stored.map(keyOfConcern));
  const { open, proven } = await splitByProof(db, found);
  const isApproved = when === 'late' ? coveredByApproval(bills, stored) : () => false;
  const fresh = open.filter((one) => !known.has(keyOfConcern(one)) && !isApproved(one));
  // A stored concern is never removed, and a bill may have several failures.
  const flagged = new Set(
    [...stored, ...open].flatMap((one) => (one.reason === 'MAY_BE_PAID' ? one.orderBillId : [])),
  );
  return {
    concerns: [...new Map(fresh.map((one) => [keyOfConcern(one), one])).values()],
    proven: proven.filter(({ orderBillId }) => !flagged.has(orderBillId)),
  };
}

/**
 * A plan that rises after the approval stops nothing. It counts as an entry of our bill (PLN-7), but our bill of an
 * ordered month cannot change, so the approver has seen its rent.
 */
function coveredByApproval(
  bills: readonly AuditedBill[],
  stored: readonly Concern[],
): (concern: Concern) => boolean {
  const monthOf = new Map(bills.map((bill) => [bill.orderBillId, bill.billYearMonth]));
  const confirmed = Map.groupBy(stored, (one) => one.orderBillId);
  return (concern) =>
    concern.reason === 'OUR_BILL_CHANGED' || concern.reason === 'OUR_BILLS_LATE'
      ? concern.subject === monthOf.get(concern.orderBillId)
      : isWithinConfirmedPlan(concern, confirmed.get(concern.orderBillId) ?? []);
}

const isProposal = ({ paymentBasis }: AuditedBill) => paymentBasis === 'PROPOSAL';

/** A proposal is covered by our rent of other months too, so all entries since the last audited order count for it. */
async function askQuestions(db: Db, bills: readonly AuditedBill[]): Promise<Concern[]> {
  const audited = await loadLastAudited(db, bills);
  const lastOf = ({ lastAudited }: AuditedBill) => audited.get(lastAudited);
  const entries = await listLateEntries(
    db,
    bills.filter(({ isEnteredLate }) => Number(isEnteredLate) === 1),
    null,
  );
  for (const [since, some] of Map.groupBy(
    bills.filter(isProposal),
    (bill) => lastOf(bill)?.submitTime ?? '2000-01-01',
  ))
    entries.push(...(await listLateEntries(db, some, since)));
  const entriesOf = Map.groupBy(entries, (one) => one.orderBillId);
  const plans = await listPlans(
    db,
    bills.map((bill) => bill.platformStationId),
  );
  const rounded = await findRoundedBills(db, bills);
  return bills.flatMap((bill) =>
    askAboutBill(
      { ...bill, roundedRent: rounded.has(bill) ? bill.theirRent : null },
      entriesOf.get(bill.orderBillId) ?? [],
      lastOf(bill),
      plans.get(bill.platformStationId),
    ),
  );
}

/** The status MATCHED does not tell rounding from the partner's tolerance, which does not apply here (AUD-6). */
async function findRoundedBills(db: Db, bills: readonly AuditedBill[]): Promise<Set<AuditedBill>> {
  const differing = bills.filter((bill) => differsSlightly({ theirs: bill.theirRent, ours: bill.ourRent }));
  if (differing.length === 0) return new Set();
  const stationIds = differing.map((bill) => bill.platformStationId);
  const rounded = await readRoundedMonths(db, differing[0]!.partnerOrgId, stationIds);
  return new Set(differing.filter((bill) => rounded.get(bill.platformStationId)?.has(bill.billYearMonth)));
}

/** A proposal also pays the months since the last paid bill, so their rents count for it. */
async function findHighRents(db: Db, bills: readonly AuditedBill[]): Promise<Concern[]> {
  const found: Concern[] = [];
  for (const [month, ofMonth] of Map.groupBy(bills, (bill) => bill.billYearMonth)) {
    const months = {
      from: addMonths(month, -COMPARED_MONTHS - EARLIER_MONTHS_MIN),
      to: addMonths(month, COMPARED_MONTHS),
    };
    const rows = await listUnevenRents(
      db,
      ofMonth.map((bill) => bill.platformStationId),
      months,
    );
    const byStation = Map.groupBy(rows, (row) => row.stationId);
    for (const { orderBillId, partnerBillId, platformStationId } of ofMonth) {
      const rents = (byStation.get(platformStationId) ?? []).map((one) => ({
        ...one,
        isPaid: one.paymentStatus === 'PAID',
      }));
      const lastPaid = rents.findLast((one) => one.isPaid && one.month < month)?.month ?? '';
      for (const one of findUnusualRents(rents))
        if (
          one.partnerBillId === partnerBillId ||
          (one.paymentBasis === 'PROPOSAL' && one.month > lastPaid && one.month < month)
        )
          found.push({
            ...NO_DETAILS,
            orderBillId,
            reason: 'UNUSUAL_RENT',
            cause: 'RENT',
            fact: `${one.month} ${one.rent}`,
            subject: one.month,
            was: one.highest,
            now: one.rent,
          });
    }
  }
  return found;
}
