/** Warns of an order's bills that a clerk has approved although they were held or not due (AMT-5). */
import type { PaymentOrderDetail } from '../../api/client.ts';
import { ProposalApproved } from '../../ledger/bill-facts.tsx';
import { useTexts } from '../../texts/language.ts';
import { MarkedInAudit, MarkedNotice, useMarkFilter } from '../marked-bills.tsx';

export const useApprovedFilter = () => useMarkFilter('proposalApproved');

export function ApprovedNotice({ order }: { order: PaymentOrderDetail }) {
  const { proposals } = useTexts();
  return <MarkedNotice mark="proposalApproved" sum={order.proposalApprovals} title={proposals.inOrder} />;
}

export function ApprovedInAudit({ order }: { order: PaymentOrderDetail }) {
  const { proposals } = useTexts();
  return (
    <MarkedInAudit
      mark="proposalApproved"
      sum={order.proposalApprovals}
      title={proposals.inOrder}
      orderId={order.id}
    >
      {(bill) => <ProposalApproved approval={bill.proposalApproval} />}
    </MarkedInAudit>
  );
}
