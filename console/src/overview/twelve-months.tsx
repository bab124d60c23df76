/** Twelve months as a chart and a table: the billed rent, the differing bills, and what was paid. The chart only repeats the table. */
import { Card, Flex, Table } from 'antd';
import { Link } from 'react-router';
import type { Today } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { billsPath, withQuery } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { withHeadingsInCells } from '../parts/record-table.tsx';
import { useTexts } from '../texts/language.ts';
import { BillsLink } from './partner-bills.tsx';

type Month = Today['months'][number];

const SERIES = ['billed', 'paid'] as const;
/** The share of a month's space. */
const BAR_WIDTH = 0.3;

/** In pixels. Horizontal positions are percentages, so the texts keep their size in any window. */
const BARS_HEIGHT = 96;
const TOP = 18;
const LABELS_HEIGHT = 28;
/** A few months do not fill the width. */
const PLACES_MIN = 6;

export function TwelveMonths({ months }: { months: readonly Month[] }) {
  const { today, filters } = useTexts();
  const formats = useFormats();
  if (months.every(({ billed }) => billed.bills === 0)) return null;
  return (
    <Card
      size="small"
      title={today.twelveMonths}
      extra={
        <Flex gap={16} className="soft" aria-hidden="true">
          {SERIES.map((name) => (
            <Flex key={name} gap={6} align="center">
              <svg width={10} height={10} aria-hidden="true">
                <rect className={`series-${name}`} width={10} height={10} rx={2} />
              </svg>
              {today[name]}
            </Flex>
          ))}
        </Flex>
      }
    >
      <Chart months={months.toReversed()} />
      <div className="wide records">
        <Table<Month>
          size="small"
          aria-label={today.twelveMonths}
          rowKey="month"
          pagination={false}
          dataSource={months}
          columns={withHeadingsInCells<Month>([
            {
              title: filters.month,
              render: (_, { month }) => (
                <Link to={withQuery('/today', { month })}>{formats.month(month)}</Link>
              ),
            },
            {
              title: today.billed,
              align: 'right',
              render: (_, { month, billed }) => (
                <BillsLink {...billed} to={billsPath({ billYearMonth: month })} />
              ),
            },
            {
              title: today.differing,
              align: 'right',
              render: (_, { month, differing: { bills } }) =>
                bills === 0 ? (
                  '–'
                ) : (
                  <Link to={withQuery('/differences', { billYearMonth: month, status: 'MISMATCHED' })}>
                    {today.bills(formats.count(bills))}
                  </Link>
                ),
            },
            {
              title: today.paid,
              align: 'right',
              render: (_, { month, paid }) => (
                <Link to={billsPath({ billYearMonth: month })}>
                  <Amount value={paid.amount} />
                </Link>
              ),
            },
          ])}
        />
      </div>
      {months.some(({ billed, paid }) => Number(paid.amount) > Number(billed.amount)) ? (
        <div className="soft" style={{ marginTop: 8 }}>
          {today.paidTogether}
        </div>
      ) : null}
    </Card>
  );
}

/** @param months oldest first */
function Chart({ months }: { months: readonly Month[] }) {
  const { today } = useTexts();
  const formats = useFormats();
  const amounts = months.flatMap((one) => SERIES.map((name) => one[name].amount));
  const highest = amounts.reduce((most, one) => (Number(one) > Number(most) ? one : most), '1.00');
  const bottom = TOP + BARS_HEIGHT;
  const percent = (places: number) => `${(100 * places) / Math.max(PLACES_MIN, months.length)}%`;
  return (
    <svg className="chart" height={bottom + LABELS_HEIGHT} role="img" aria-label={today.chart}>
      <text y={TOP - 6}>{formats.money(highest)}</text>
      {[TOP, bottom].map((y) => (
        <line key={y} x2="100%" y1={y} y2={y} />
      ))}
      {months.map((one, at) => (
        <g key={one.month}>
          <title>{formats.month(one.month)}</title>
          {SERIES.map((name, place) => {
            const share = Number(one[name].amount) / Number(highest);
            // A small amount stays visible.
            const height = share > 0 ? Math.max(2, BARS_HEIGHT * share) : 0;
            return (
              <rect
                key={name}
                className={`series-${name}`}
                x={percent(at + 0.5 + (place - 1) * BAR_WIDTH)}
                width={percent(BAR_WIDTH * 0.92)}
                y={bottom - height}
                height={height}
                rx={2}
              />
            );
          })}
          <text x={percent(at + 0.5)} y={bottom + 15} textAnchor="middle">
            {formats.shortMonth(one.month)}
          </text>
        </g>
      ))}
    </svg>
  );
}
