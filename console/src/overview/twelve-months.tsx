/** Twelve months as a chart and a table. Paid and open rent count in the month that earned it (INB-8). */
import { Card, Flex, Table } from 'antd';
import { Link } from 'react-router';
import { amount, maxOfZeroAnd, moneyText, sumOf } from '../../../src/domain/money.ts';
import type { Today } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { billsPath, withQuery } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { withHeadingsInCells } from '../parts/record-table.tsx';
import { useTexts } from '../texts/language.ts';
import { ownersPath, useOwedSums } from './money-now.tsx';
import { BillsLink } from './partner-bills.tsx';
import { isRecalculating } from './use-today.ts';

/** The amounts are null while the owners' accounts are not known. */
type Month = Omit<Today['months'][number], 'paid'> & Record<(typeof SERIES)[number], string | null>;

const SERIES = ['paid', 'open'] as const;
/** The share of a month's space. */
const BAR_WIDTH = 0.5;

/** In pixels. Horizontal positions are percentages, so the texts keep their size in any window. */
const BARS_HEIGHT = 96;
const TOP = 18;
const LABELS_HEIGHT = 28;
/** A few months do not fill the width. */
const PLACES_MIN = 6;

export function TwelveMonths({ answer }: { answer: Today }) {
  const { today, filters } = useTexts();
  const formats = useFormats();
  const owed = useOwedSums().data;
  const months = answer.months.map((one): Month => {
    if (owed?.byMonth === undefined || owed.isFilling) return { ...one, paid: null, open: null };
    const open = owed.byMonth.find(({ month }) => month === one.month)?.amount ?? '0.00';
    return { ...one, open, paid: moneyText(maxOfZeroAnd(amount(one.earned).minus(open))) };
  });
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
              render: (_, { paid }) => <Amount value={paid} />,
            },
            {
              title: today.open,
              align: 'right',
              render: (_, { month, open }) =>
                Number(open) === 0 ? (
                  '–'
                ) : (
                  <Link to={ownersPath({ earnedIn: month })}>
                    <Amount value={open} />
                  </Link>
                ),
            },
          ])}
        />
      </div>
      <div className="soft" style={{ marginTop: 8 }}>
        {owed?.isBehind || isRecalculating(answer) ? today.recalculating : today.byEarningMonth}
      </div>
    </Card>
  );
}

/** @param months oldest first */
function Chart({ months }: { months: readonly Month[] }) {
  const { today } = useTexts();
  const formats = useFormats();
  const amounts = months.map(({ paid, open }) => moneyText(sumOf([paid, open])));
  const highest = amounts.reduce((most, one) => (Number(one) > Number(most) ? one : most), '0.00');
  if (Number(highest) === 0) return null;
  // A small amount stays visible.
  const heightOf = (rent: string | null) =>
    Number(rent) > 0 ? Math.max(2, (BARS_HEIGHT * Number(rent)) / Number(highest)) : 0;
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
          {SERIES.map((name) => (
            <rect
              key={name}
              className={`series-${name}`}
              x={percent(at + (1 - BAR_WIDTH) / 2)}
              width={percent(BAR_WIDTH)}
              y={bottom - heightOf(one.paid) - (name === 'open' ? heightOf(one.open) : 0)}
              height={heightOf(one[name])}
            />
          ))}
          <text x={percent(at + 0.5)} y={bottom + 15} textAnchor="middle">
            {formats.shortMonth(one.month)}
          </text>
        </g>
      ))}
    </svg>
  );
}
