/** Takes a kept excess out of the opening balance when its cause has gone (AMT-5). The caller holds the station's guard. */
import { amount, moneyText } from '../../domain/money.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { addToOpeningBalance, writeProposalApproval } from '../../store/ledger/proposal-results.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { JudgedBill } from './check-stations.ts';

export function stillKeptOf({ kept, lapsed }: JudgedBill): string {
  return moneyText(amount(kept).minus(amount(lapsed)));
}

export async function takeBackLapsed(tx: Transaction, partnerOrgId: string, bill: JudgedBill): Promise<void> {
  const { lapsed, approval, partnerBillId, books } = bill;
  if (lapsed === null || approval === null) return;
  await addToOpeningBalance(tx, partnerOrgId, bill.platformStationId, moneyText(amount(lapsed).negated()));
  await writeProposalApproval(tx, partnerBillId, { ...approval, kept: stillKeptOf(bill) });
  await recordOperation(tx, {
    actor: 'system',
    action: 'KEPT_EXCESS_END',
    target: partnerBillId,
    before: { openingBalance: moneyText(amount(books.opening).plus(lapsed)) },
    after: { openingBalance: books.opening },
    reason: null,
  });
}
