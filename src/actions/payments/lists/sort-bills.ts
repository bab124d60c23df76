/**
 * Decides which bills of an order go on its payment list, and why the others do not (LST-1). The list, its preview and
 * each download use this function, so they cannot apply different rules (LST-12, OBS-4). It writes nothing.
 */

import { needsApproval } from '../../../domain/ledger/proposal-check.ts';
import { amount } from '../../../domain/money.ts';
import type { AccountChange } from '../../../domain/payments/account-gaps.ts';
import type { Concern } from '../../../domain/payments/audit/concern.ts';
import type { LeftOutReason } from '../../../domain/payments/lists/left-out-words.ts';
import { findPartnerTerms } from '../../../store/ledger/difference-inputs.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { listAudits } from '../../../store/payments/audit/audits.ts';
import type { BillToList } from '../../../store/payments/lists/payment-list-lines.ts';
import { findAccountChanges } from '../../../store/payments/orders/kept-accounts.ts';
import { listExcludedOrderBills } from '../../../store/payments/orders/order-bills.ts';
import type { OrderRow, VersionRow } from '../../../store/payments/orders/payment-orders.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { checkStations } from '../../ledger/check-stations.ts';
import { findLateConcerns } from '../audit/gather-concerns.ts';

export interface LeftOutBill extends BillToList {
  /** The first of the bill's reasons. */
  readonly reason: LeftOutReason;
  readonly reasons: readonly LeftOutReason[];
  /** Null if the bill is not left out because of its accounts. */
  readonly change: AccountChange | null;
  /** The concerns that have arisen since the approval (AUD-3). Empty if `change` explains the bill. */
  readonly concerns: readonly Concern[];
}

export const isLocked = (bill: BillToList): boolean => Number(bill.isLocked) === 1;

/**
 * An order that awaits approval is judged as if it were approved now.
 * @param isHarmless tells the late concerns that leave no bill out
 */
export async function sortBills(
  tx: Transaction,
  order: OrderRow,
  version: VersionRow,
  bills: readonly BillToList[],
  isHarmless: (concern: Concern) => boolean = () => false,
): Promise<{ toPay: BillToList[]; leftOut: LeftOutBill[] }> {
  const locked = bills.filter(isLocked);
  const excluded = await findExcluded(tx, order, version, bills);
  const { failed, passedProposals } = await judgeAgain(tx, order, locked);
  const changes = await findChangedAccounts(tx, order, locked);
  const late = Map.groupBy(
    (await findLateConcerns(tx, order, version, locked, passedProposals)).filter((one) => !isHarmless(one)),
    (one) => one.orderBillId,
  );
  const reasonsOf = (bill: BillToList, change: AccountChange | null, concerns: readonly Concern[]) => {
    const reasons = new Set<LeftOutReason>(excluded.has(bill.orderBillId) ? ['EXCLUDED'] : []);
    if (!isLocked(bill)) return [...reasons.add('REMOVED')];
    if (change !== null) reasons.add(change);
    for (const { cause, fact, reason } of concerns)
      reasons.add(cause === 'OBSTACLE' ? (fact as LeftOutReason) : reason);
    if (failed.has(bill.partnerBillId)) reasons.add('FAILS_CHECK');
    if (Number(bill.isAsOrdered) !== 1) reasons.add('NOT_AS_ORDERED');
    return [...reasons];
  };
  const [toPay, leftOut]: [BillToList[], LeftOutBill[]] = [[], []];
  for (const bill of bills) {
    const [change, concerns] = [changes.get(bill.orderBillId) ?? null, late.get(bill.orderBillId) ?? []];
    const reasons = reasonsOf(bill, change, concerns);
    if (reasons.length === 0) toPay.push(bill);
    else leftOut.push({ ...bill, reason: reasons[0]!, reasons, change, concerns: change ? [] : concerns });
  }
  return { toPay, leftOut };
}

/** The exclusions of a first named approver take effect with the last approval (AUD-4). */
async function findExcluded(
  tx: Transaction,
  order: OrderRow,
  version: VersionRow,
  bills: readonly BillToList[],
): Promise<Set<string>> {
  const idsOf = (some: readonly { readonly orderBillId: string }[]) => some.map((one) => one.orderBillId);
  return new Set(
    order.auditStatus === 'PENDING'
      ? idsOf((await listAudits(tx, version.id)).flatMap((one) => one.exclusions))
      : await listExcludedOrderBills(tx, order.id, idsOf(bills)),
  );
}

/** The station's books may have changed since its bills were reserved, so they are judged once more (AMT-6). */
async function judgeAgain(
  tx: Transaction,
  order: OrderRow,
  bills: readonly BillToList[],
): Promise<Record<'failed' | 'passedProposals', Set<string>>> {
  const terms = await findPartnerTerms(tx, order.partnerOrgId);
  if (terms?.cycleMonth == null) return { failed: new Set(), passedProposals: new Set() };
  const judged = await checkStations(
    tx,
    terms,
    bills.map((bill) => bill.platformStationId),
    'open months',
  );
  const isToLeave = ({ partnerBillId, amount: ordered }: BillToList) => {
    const judgement = judged.get(partnerBillId)?.judgement;
    // The check has covered the bill's rest, so the order must not pay more than that.
    return (
      judgement == null || needsApproval(judgement.result) || amount(ordered).greaterThan(judgement.rest)
    );
  };
  const idsOf = (some: readonly BillToList[]) => new Set(some.map(({ partnerBillId }) => partnerBillId));
  const passed = bills.filter(
    (bill) => !isToLeave(bill) && judged.get(bill.partnerBillId)!.paymentBasis === 'PROPOSAL',
  );
  return { failed: idsOf(bills.filter(isToLeave)), passedProposals: idsOf(passed) };
}

/** The audit has approved the accounts that the order has kept. A bill is paid with those, or not at all (PYT-4). */
async function findChangedAccounts(
  tx: Transaction,
  order: OrderRow,
  bills: readonly BillToList[],
): Promise<Map<string, AccountChange>> {
  const hasAccounts = bills.some((bill) => bill.payeeId !== null);
  if (!hasAccounts && !(await findPartner(tx, order.partnerOrgId))?.paysToPayees) return new Map();
  return findAccountChanges(
    tx,
    bills.map((bill) => bill.orderBillId),
  );
}
