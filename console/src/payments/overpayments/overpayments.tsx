/** Open overpayments: their table, and how the household's page and a selection show them (OVP-1). */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { listOverpaymentsInfiniteOptions, type Overpayment } from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { useFormats } from '../../formats.ts';
import { Amount } from '../../parts/amount.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { RecordTable } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { useTexts } from '../../texts/language.ts';
import { SettleOverpayment } from './settle-overpayment.tsx';
import { type SettlementFilters, Settlements, useSettlements } from './settlements.tsx';

type Filters = Omit<SettlementFilters, 'status'>;

function useOverpayments(filters: Filters) {
  return useInfiniteQuery({ ...listOverpaymentsInfiniteOptions({ query: filters }), ...PAGED });
}

export function Overpayments({ filters }: { filters: Filters }) {
  const { overpayments: words, filters: labels } = useTexts();
  const formats = useFormats();
  const names = [
    {
      title: words.household,
      render: (_: unknown, one: Overpayment) => <StationCell {...one} month={one.billYearMonth} />,
    },
    { title: labels.partner, dataIndex: 'partnerName' },
  ];
  return (
    <>
      <OverpaidTotal filters={filters} />
      <RecordTable<Overpayment>
        query={useOverpayments(filters)}
        label={words.title}
        emptyText={words.empty}
        rowKey="partnerBillId"
        columns={[
          ...(filters.stationId === undefined ? names : []),
          { title: words.month, dataIndex: 'billYearMonth' },
          { title: words.paid, align: 'right', render: (_, one) => <Amount value={one.paidAmount} /> },
          { title: words.billAmount, align: 'right', render: (_, one) => <Amount value={one.billAmount} /> },
          {
            title: words.overpaid,
            align: 'right',
            render: (_, { overpaid, pending }) => (
              <>
                <Amount value={overpaid} strong />
                {pending === '0.00' ? null : (
                  <div className="soft">{words.pending(formats.money(pending))}</div>
                )}
              </>
            ),
          },
          { align: 'right', render: (_, one) => <SettleOverpayment overpayment={one} /> },
        ]}
      />
    </>
  );
}

/** @param isInSelection adds what to do before the submit, and a link to the partner's overpayments */
export function OverpaidTotal({
  filters,
  isInSelection = false,
}: {
  filters: Filters;
  isInSelection?: boolean;
}) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  const total = useOverpayments(filters).data?.pages[0]?.total;
  if (total == null || total.bills === 0) return null;
  const link = (
    <LinkButton to={`/overpayments?partnerOrgId=${filters.partnerOrgId}`}>{words.show}</LinkButton>
  );
  return (
    <Alert
      type="warning"
      showIcon
      title={words.total(formats.count(total.bills), formats.money(total.amount))}
      {...(isInSelection ? { description: words.inSelection, action: link } : {})}
    />
  );
}

export function OverpaidAtStation({ amount }: { amount: string | null }) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  return amount === null ? null : <StateTag tone="warn">{words.atStation(formats.money(amount))}</StateTag>;
}

function useOpenOfStation(stationId: string): Overpayment[] {
  return useOverpayments({ stationId }).data?.pages.flatMap((page) => page.items) ?? [];
}

/** Covers all months of the station, also those that its page does not show now. */
export function StationOverpayments({ stationId }: { stationId: string }) {
  const open = useOpenOfStation(stationId);
  const settlements = useSettlements({ stationId }).data?.pages[0]?.items ?? [];
  return (
    <>
      {open.length === 0 ? null : <Overpayments filters={{ stationId }} />}
      {settlements.length === 0 ? null : <Settlements filters={{ stationId }} />}
    </>
  );
}

/** The amount by which the month is overpaid, or null. */
export function useOpenOverpayment(stationId: string, month: string): string | null {
  return useOpenOfStation(stationId).find((one) => one.billYearMonth === month)?.overpaid ?? null;
}
