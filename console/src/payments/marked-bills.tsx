/** The parts of a warning about some bills of an order or a selection: a notice with a filter, and a list for the audit. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Flex } from 'antd';
import type { ReactNode } from 'react';
import { type BillsAndAmount, listOrderBillsOptions, type PaymentOrderBill } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { Loaded } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';

const SHOWN_IN_AUDIT_MAX = 5;

/** The name of the filter that lists these bills, in the address and in the API. */
type Mark = 'differing' | 'proposalApproved';

interface MarkedProps {
  readonly mark: Mark;
  readonly sum: BillsAndAmount;
  readonly title: (bills: string, amount: string) => string;
}

/** The filter that the notice's button sets, for the query of the page's list. */
export function useMarkFilter(mark: Mark): Partial<Record<Mark, 'true'>> {
  const [filters] = useFilters([mark]);
  return filters[mark] === 'true' ? { [mark]: 'true' } : {};
}

export function MarkedNotice({ mark, sum, title }: MarkedProps) {
  const { verifying: words } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters([mark]);
  const isFiltered = filters[mark] === 'true';
  if (sum.bills === 0 && !isFiltered) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={title(formats.count(sum.bills), formats.money(sum.amount))}
      action={
        <Button size="small" onClick={() => change({ [mark]: isFiltered ? null : 'true' })}>
          {isFiltered ? words.showAll : words.showOnly}
        </Button>
      }
    />
  );
}

interface InAuditProps extends MarkedProps {
  readonly orderId: string;
  readonly children: (bill: PaymentOrderBill) => ReactNode;
}

/** For the dialog of the audit, which covers the table, so that nobody approves these bills unseen. */
export function MarkedInAudit({ mark, sum: { bills, amount }, title, orderId, children }: InAuditProps) {
  const { verifying: words } = useTexts();
  const formats = useFormats();
  const query = useQuery({
    ...listOrderBillsOptions({ path: { id: orderId }, query: { [mark]: 'true', limit: SHOWN_IN_AUDIT_MAX } }),
    enabled: bills > 0,
  });
  if (bills === 0) return null;
  return (
    <Alert
      type="warning"
      title={title(formats.count(bills), formats.money(amount))}
      description={
        <Loaded query={query}>
          {({ items }) => (
            <Flex vertical gap={8}>
              {items.map((bill) => (
                <div key={bill.orderBillId}>
                  <strong>
                    {bill.householdName ?? bill.partnerStationNo} · {formats.month(bill.billYearMonth)}
                  </strong>
                  {children(bill)}
                </div>
              ))}
              {bills > items.length ? words.moreDiffering(formats.count(bills - items.length)) : null}
            </Flex>
          )}
        </Loaded>
      }
    />
  );
}
