/** Warns of the bills of a selection or an order that were verified despite a difference (VER-3, VER-4). */
import type { BillsAndAmount, PaymentOrderDetail } from '../api/client.ts';
import { DespiteDifference } from '../ledger/bill-facts.tsx';
import { useTexts } from '../texts/language.ts';
import { MarkedInAudit, MarkedNotice, useMarkFilter } from './marked-bills.tsx';

export const useDifferingFilter = () => useMarkFilter('differing');

export function DifferingNotice({ sum }: { sum: BillsAndAmount | undefined }) {
  const { verifying: words } = useTexts();
  return sum === undefined ? null : (
    <MarkedNotice mark="differing" sum={sum} title={words.includesDiffering} />
  );
}

export function DifferingInAudit({ order }: { order: PaymentOrderDetail }) {
  const { verifying: words } = useTexts();
  return (
    <MarkedInAudit mark="differing" sum={order.differing} title={words.includesDiffering} orderId={order.id}>
      {(bill) => <DespiteDifference despite={bill.verifiedDespite} />}
    </MarkedInAudit>
  );
}
