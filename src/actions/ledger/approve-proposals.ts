/** Shows the check of proposals for some bills, and lets a clerk approve those that are held or not due (AMT-5). */
import { withKept } from '../../domain/ledger/books-by-period.ts';
import { amountToKeep } from '../../domain/ledger/checked-earnings.ts';
import type { ApprovedFigures, ProposalApproval } from '../../domain/ledger/earned-sums.ts';
import { dueMonthOf } from '../../domain/ledger/payment-terms.ts';
import { judgeBills, needsApproval, type ProposalResult } from '../../domain/ledger/proposal-check.ts';
import { amount, moneyText, sumOf } from '../../domain/money.ts';
import type { Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readClock } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import { listStationsOfBills } from '../../store/ledger/checked-stations.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { addToOpeningBalance, writeProposalApproval } from '../../store/ledger/proposal-results.ts';
import { keepOrderApprovals } from '../../store/payments/orders/order-approvals.ts';
import type { Store } from '../../store/store.ts';
import { guardFromMonth, lockGuards } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { afterDecision } from './after-change.ts';
import { checkStations, type JudgedBill } from './check-stations.ts';
import { stillKeptOf, takeBackLapsed } from './kept-excess.ts';
import { noSuchBill } from './refusals.ts';

/** The check by the present books, by bill id, for the bills whose stored result is held, not due or approved. */
export async function readProposalChecks(
  db: Db,
  stored: readonly { readonly id: string; readonly proposalCheck: ProposalResult | null }[],
) {
  const partnerBillIds = stored
    .filter(({ proposalCheck }) => proposalCheck !== null && proposalCheck !== 'PASSED')
    .map(({ id }) => id);
  const checks = new Map<string, NonNullable<ReturnType<typeof checkOf>>>();
  const stations = partnerBillIds.length === 0 ? [] : await listStationsOfBills(db, partnerBillIds);
  for (const [partnerOrgId, wanted] of Map.groupBy(stations, (one) => one.partnerOrgId)) {
    const terms = await findPartnerTerms(db, partnerOrgId);
    const bills = await checkStations(
      db,
      terms,
      wanted.map(({ stationId }) => stationId),
    );
    for (const { partnerBillId } of wanted) {
      const check = checkOf(bills.get(partnerBillId));
      if (check !== null) checks.set(partnerBillId, check);
    }
  }
  return checks;
}

function checkOf(bill: JudgedBill | undefined) {
  if (bill?.judgement == null) return null;
  const { result, rest, sum, excess, early, waitsFor, crossesPeriods } = bill.judgement;
  const dueMonth = amount(early).isZero() ? null : dueMonthOf(bill.books.cycle, waitsFor);
  return { result, rest, ...sum, excess, early, dueMonth, crossesPeriods };
}

export interface ProposalApprovals {
  /** `excess` is the one that the clerk saw. */
  readonly bills: readonly { readonly partnerBillId: string; readonly excess: string }[];
  readonly keepsExcess: boolean;
  readonly actor: string;
  readonly reason: string;
}

export interface NotApproved {
  readonly partnerBillId: string;
  readonly code: string;
  readonly message: Text;
}

/**
 * Each bill is decided by itself, oldest first, because an approval changes the figures of the station's later bills.
 * Approving a bill again changes nothing.
 * @returns the bills that were not approved, and why
 */
export function approveProposals(store: Store, request: ProposalApprovals): Promise<NotApproved[]> {
  return store.transaction('approve proposals', async (tx) => {
    const shown = new Map(request.bills.map(({ partnerBillId, excess }) => [partnerBillId, excess]));
    const stations = await listStationsOfBills(tx, [...shown.keys()]);
    await lockGuards(
      tx,
      stations.map(({ stationId, month }) => guardFromMonth(stationId, month)),
    );
    const refusals = new Map([...shown.keys()].map((id) => [id, noSuchBill(id)]));
    const approval = { ...request, at: isoInstant((await readClock(tx)).now) };
    for (const { partnerBillId, partnerOrgId, stationId } of stations.toSorted((a, b) =>
      a.month.localeCompare(b.month),
    )) {
      const terms = await findPartnerTerms(tx, partnerOrgId);
      const bills = await checkStations(tx, terms?.paymentFlow === 'ENABLED' ? terms : null, [stationId]);
      const bill = bills.get(partnerBillId);
      refusals.delete(partnerBillId);
      if (bill?.judgement?.result === 'APPROVED') continue;
      const refusal = refuseApproval(bill, shown.get(partnerBillId)!);
      if (refusal === null) await approve(tx, partnerOrgId, bill!, [...bills.values()], approval);
      else refusals.set(partnerBillId, refusal);
    }
    await afterDecision(
      tx,
      stations.map(({ stationId }) => ({ platformStationId: stationId })),
    );
    return [...refusals].map(([partnerBillId, { code, detail }]) => ({
      partnerBillId,
      code,
      message: detail,
    }));
  });
}

function refuseApproval(bill: JudgedBill | undefined, shownExcess: string): RefusedError | null {
  if (bill?.verdict !== 'VERIFIED' || bill.hasOldBasis || !needsApproval(bill.judgement?.result))
    return new RefusedError('conflict', 'NOTHING_TO_APPROVE', {
      en: 'Only a verified bill that is held or not due can be approved.',
      zh: '只能批准已核对、且状态为待批准或未到付款期的账单。',
    });
  const { excess, crossesPeriods } = bill.judgement!;
  if (crossesPeriods)
    return new RefusedError('conflict', 'PROPOSAL_CROSSES_PERIODS', {
      en:
        `The amount proposed for ${bill.month} includes rent of another owner ` +
        'or project company. Choose “Split payment” on the household’s page, or ' +
        'ask the partner to propose each month separately.',
      zh: `${bill.month} 账期的拟付租金包含其他户主或项目公司的租金。请在户主页面选择“分开支付”，或请合作方按账期分开填写拟付租金。`,
    });
  if (amount(excess).equals(shownExcess)) return null;
  return new RefusedError('conflict', 'CHANGED_SINCE', {
    en: `The bill for ${bill.month} now exceeds our books by ${excess}. Check it again.`,
    zh: `${bill.month} 账期的账单现在超出我方账面 ${excess} 元，请重新检查。`,
  });
}

/** Stores the figures of all the station's approvals, as they are with the new one in place. */
async function approve(
  tx: Transaction,
  partnerOrgId: string,
  bill: JudgedBill,
  ofStation: readonly JudgedBill[],
  { actor, reason, at, ...request }: ProposalApprovals & { readonly at: string },
): Promise<void> {
  const { excess, rest } = bill.judgement!;
  const keepsExcess = request.keepsExcess && !amount(excess).isZero();
  const added = keepsExcess ? amountToKeep(bill.books, bill.month, excess) : '0.00';
  const books = keepsExcess ? withKept(bill.books, bill.month, amount(added)) : bill.books;
  await takeBackLapsed(tx, partnerOrgId, bill);
  if (keepsExcess) await addToOpeningBalance(tx, partnerOrgId, bill.platformStationId, added);
  // An ended approval of this bill may have left a kept excess.
  const kept = moneyText(sumOf([stillKeptOf(bill), added]));
  const approved = ofStation.filter((one) => one === bill || one.judgement?.result === 'APPROVED');
  const judgements = judgeBills(books, ({ month }) => approved.some((one) => one.month === month));
  for (const one of approved) {
    const given: Omit<ProposalApproval, keyof ApprovedFigures> =
      one === bill ? { excess, keepsExcess, kept, by: actor, at, reason } : one.approval!;
    await writeProposalApproval(tx, one.partnerBillId, { ...given, ...judgements.get(one.month)!.figures });
  }
  if (bill.isInOrder) await keepOrderApprovals(tx, [bill.partnerBillId]);
  await recordOperation(tx, {
    actor,
    action: 'PROPOSAL_APPROVE',
    target: bill.partnerBillId,
    before: { proposalCheck: bill.judgement!.result, openingBalance: bill.books.opening },
    after: { proposalCheck: 'APPROVED', amount: rest, proposalExcess: excess, openingBalance: books.opening },
    reason,
  });
}
