/** Twelve months as a chart and a table: expected, received, differing and paid. The chart only repeats the table. */
import { Card, Flex, Table } from 'antd';
import { Link } from 'react-router';
import type { Today } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { billsPath, withQuery } from '../links.ts';
import { AmountWithCount } from '../parts/amount.tsx';
import { withHeadingsInCells } from '../parts/record-table.tsx';
import { useTexts } from '../texts/language.ts';

type Month = Today['months'][number];

/** In the order of drawing. `width` is the share of a month's space. */
const SERIES = [
  { name: 'expected', width: 0.7 },
  { name: 'received', width: 0.7 },
  { name: 'paid', width: 0.42 },
  { name: 'differing', width: 0.14 },
] as const;

/** In pixels. Horizontal positions are percentages, so the texts keep their size in any window. */
const BARS_HEIGHT = 130;
const TOP = 18;
const LABELS_HEIGHT = 20;
const PLACES = 12;

export function TwelveMonths({ months }: { months: readonly Month[] }) {
  const { today, filters } = useTexts();
  const formats = useFormats();
  if (months.every(({ expected }) => expected.bills === 0)) return null;
  const column = (name: (typeof SERIES)[number]['name'], pathOf: (month: string) => string) => ({
    title: today[name],
    align: 'right' as const,
    render: (_: unknown, one: Month) => (
      <Link to={pathOf(one.month)}>
        {name === 'differing' && one[name].bills > 0 && one[name].amount === '0.00' ? (
          today.bills(formats.count(one[name].bills))
        ) : (
          <AmountWithCount {...one[name]} />
        )}
      </Link>
    ),
  });
  return (
    <Card size="small" title={today.twelveMonths}>
      <Chart months={months.toReversed()} />
      <Flex
        gap={16}
        justify="center"
        wrap
        className="soft"
        aria-hidden="true"
        style={{ margin: '4px 0 8px' }}
      >
        {SERIES.map(({ name }) => (
          <Flex key={name} gap={6} align="center">
            <svg width={12} height={12} aria-hidden="true">
              <rect className={`series-${name}`} x={0.5} y={0.5} width={11} height={11} />
            </svg>
            {today[name]}
          </Flex>
        ))}
      </Flex>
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
              title: today.expected,
              align: 'right',
              render: (_, { expected }) => <AmountWithCount {...expected} />,
            },
            column('received', (billYearMonth) => billsPath({ billYearMonth })),
            column('differing', (billYearMonth) =>
              withQuery('/differences', { billYearMonth, status: 'MISMATCHED' }),
            ),
            column('paid', (billYearMonth) => billsPath({ billYearMonth, obstacle: 'PAID' })),
          ])}
        />
      </div>
    </Card>
  );
}

/** @param months oldest first */
function Chart({ months }: { months: readonly Month[] }) {
  const { today } = useTexts();
  const formats = useFormats();
  const amounts = months.flatMap((one) => SERIES.map(({ name }) => one[name].amount));
  const highest = amounts.reduce((most, one) => (Number(one) > Number(most) ? one : most), '1.00');
  const bottom = TOP + BARS_HEIGHT;
  const percent = (places: number) => `${(100 * places) / PLACES}%`;
  return (
    <svg className="chart" height={bottom + LABELS_HEIGHT} role="img" aria-label={today.chart}>
      <text y={TOP - 6}>{formats.money(highest)}</text>
      {[TOP, bottom].map((y) => (
        <line key={y} x2="100%" y1={y} y2={y} />
      ))}
      {months.map((one, at) => (
        <g key={one.month}>
          <title>
            {[
              formats.month(one.month),
              ...SERIES.map(({ name }) => `${today[name]} ${formats.money(one[name].amount)}`),
            ].join('\n')}
          </title>
          {SERIES.map(({ name, width }) => {
            const share = Number(one[name].amount) / Number(highest);
            // A small amount stays visible.
            const height = share > 0 ? Math.max(2, BARS_HEIGHT * share) : 0;
            return (
              <rect
                key={name}
                className={`series-${name}`}
                x={percent(at + 0.5 - width / 2)}
                width={percent(width)}
                y={bottom - height}
                height={height}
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
