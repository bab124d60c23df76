/** The bills of one month on Today, by partner. Only this card has a month that can be chosen. */
import { Card, Flex, Table } from 'antd';
import { Link } from 'react-router';
import type { Today } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { billsPath, partnerPath, withQuery } from '../links.ts';
import { AmountWithCount } from '../parts/amount.tsx';
import { MonthField } from '../parts/filter-fields.tsx';
import { withHeadingsInCells } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';

export function PartnerBills({ answer: { month, partners, recountingMonths } }: { answer: Today }) {
  const { today, filters } = useTexts();
  const formats = useFormats();
  const [, change] = useFilters(['month']);
  const title = today.billsOf(formats.month(month));
  return (
    <Card
      size="small"
      title={title}
      className="records"
      extra={<MonthField value={month} onChange={(chosen) => change({ month: chosen })} />}
    >
      <Table
        size="small"
        aria-label={title}
        rowKey="partnerOrgId"
        pagination={false}
        className="wide"
        dataSource={partners}
        locale={{ emptyText: <span className="soft">{today.noPartners}</span> }}
        columns={withHeadingsInCells<Today['partners'][number]>([
          {
            title: filters.partner,
            render: (_, { partnerName, partnerOrgId, paused, underWay, pushesWithExceptions: pushes }) => (
              <Flex gap="0 8px" align="baseline" wrap>
                <Link to={partnerPath(partnerOrgId)}>{partnerName}</Link>
                {paused ? <StateTag tone="warn">{today.paused}</StateTag> : null}
                {underWay.bills === 0 ? null : (
                  <Link className="soft" to={withQuery('/pushes', { month, partnerOrgId })}>
                    {today.underWay(formats.count(underWay.bills))}
                  </Link>
                )}
                {pushes === 0 ? null : (
                  <Link
                    className="soft"
                    to={withQuery('/pushes', { month, partnerOrgId, needsAttention: 'true' })}
                  >
                    {today.pushes(formats.count(pushes))}
                  </Link>
                )}
              </Flex>
            ),
          },
          {
            title: today.billed,
            align: 'right',
            render: (_, { billed, partnerOrgId }) => (
              <BillsLink {...billed} to={billsPath({ billYearMonth: month, partnerOrgId })} />
            ),
          },
          {
            title: today.missing,
            align: 'right',
            render: (_, { late, partnerOrgId }) => (
              <BillsLink {...late} to={withQuery('/missing', { month, partnerOrgId, hideNotDue: 'true' })} />
            ),
          },
        ])}
      />
      {recountingMonths.includes(month) ? <div className="soft">{today.recalculating}</div> : null}
    </Card>
  );
}

export function BillsLink({ to, ...bills }: { to: string; bills: number; amount: string }) {
  if (bills.bills === 0) return '–';
  return (
    <Link to={to}>
      <AmountWithCount {...bills} />
    </Link>
  );
}
