/** The cash forecast of all companies as bars: what is needed now, and then each month. */
import { CASH_WORDS } from '../../../src/domain/reports/cash-figures.ts';
import type { CashForecast } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { useLanguage } from '../texts/language.ts';

/** In pixels. Horizontal positions are percentages, so the texts keep their size in any window. */
const BARS_HEIGHT = 96;
const LABEL_HEIGHT = 18;
/** The share of a month's space. */
const BAR_WIDTH = 0.56;

export function CashChart({ report: { total, months } }: { readonly report: CashForecast }) {
  const { language, texts } = useLanguage();
  const formats = useFormats();
  const bars = [
    { label: CASH_WORDS.neededNow[language], amount: total.neededNow },
    ...months.map((label, at) => ({ label, amount: total.byMonth[at]! })),
  ];
  const highest = Math.max(...bars.map(({ amount }) => Number(amount)));
  if (highest === 0) return null;
  const bottom = LABEL_HEIGHT + BARS_HEIGHT;
  const percent = (places: number) => `${(100 * places) / bars.length}%`;
  return (
    <svg className="chart" height={bottom + LABEL_HEIGHT} role="img" aria-label={texts.cashForecast.chart}>
      <line x2="100%" y1={bottom} y2={bottom} />
      {bars.map(({ label, amount }, at) => {
        // A small amount stays visible.
        const height = Number(amount) > 0 ? Math.max(2, (BARS_HEIGHT * Number(amount)) / highest) : 0;
        return (
          <g key={label} textAnchor="middle">
            <rect
              className={at === 0 ? 'series-open' : 'series-paid'}
              x={percent(at + (1 - BAR_WIDTH) / 2)}
              width={percent(BAR_WIDTH)}
              y={bottom - height}
              height={height}
            />
            <text x={percent(at + 0.5)} y={bottom - height - 4}>
              {formats.roughly(amount)}
            </text>
            <text x={percent(at + 0.5)} y={bottom + 14}>
              {label}
            </text>
          </g>
        );
      })}
    </svg>
  );
}
