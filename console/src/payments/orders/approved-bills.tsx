/** Warns of an order's bills that a clerk has approved although they were held or not due (AMT-5). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Flex } from 'antd';
import { listOrderBillsOptions, type PaymentOrderDetail } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { ProposalApproved } from '../../ledger/bill-facts.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';

const SHOWN_IN_AUDIT_MAX = 5;

/** The filter that the notice's button sets, for the query of the order's bills. */
export function useApprovedFilter(): { readonly proposalApproved?: 'true' } {
  const [{ proposalApproved }] = useFilters(['proposalApproved']);
  return proposalApproved === 'true' ? { proposalApproved } : {};
}

export function ApprovedNotice({ order }: { order: PaymentOrderDetail }) {
  const { proposals, verifying } = useTexts();
  const formats = useFormats();
  const [{ proposalApproved }, change] = useFilters(['proposalApproved']);
  const isFiltered = proposalApproved === 'true';
  const { bills, amount } = order.proposalApprovals;
  if (bills === 0 && !isFiltered) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={proposals.inOrder(formats.count(bills), formats.money(amount))}
      action={
        <Button size="small" onClick={() => change({ proposalApproved: isFiltered ? null : 'true' })}>
          {isFiltered ? verifying.showAll : verifying.showOnly}
        </Button>
      }
    />
  );
}

/** For the dialog of the audit, which covers the table. */
export function ApprovedInAudit({ order }: { order: PaymentOrderDetail }) {
  const { proposals, verifying } = useTexts();
  const formats = useFormats();
  const { bills, amount } = order.proposalApprovals;
  const query = useQuery({
    ...listOrderBillsOptions({
      path: { id: order.id },
      query: { proposalApproved: 'true', limit: SHOWN_IN_AUDIT_MAX },
    }),
    enabled: bills > 0,
  });
  if (bills === 0) return null;
  return (
    <Alert
      type="warning"
      title={proposals.inOrder(formats.count(bills), formats.money(amount))}
      description={
        <Loaded query={query}>
          {({ items }) => (
            <Flex vertical gap={8}>
              {items.map((bill) => (
                <div key={bill.orderBillId}>
                  <strong>
                    {bill.householdName ?? bill.partnerStationNo} · {formats.month(bill.billYearMonth)}
                  </strong>
                  <ProposalApproved approval={bill.proposalApproval} />
                </div>
              ))}
              {bills > items.length ? verifying.moreDiffering(formats.count(bills - items.length)) : null}
            </Flex>
          )}
        </Loaded>
      }
    />
  );
}
