/** Says in what a partner's bill differs from ours, for the clerk and for the partner (VER-30, VER-32). */
import { amount, moneyText, sumOf } from '../money.ts';
import { daysOf } from '../month.ts';
import { brokenMonthOf, type PlanRow, rentOfMonth } from '../rent-plans/rent-plan.ts';
import type { Text } from '../text.ts';
import { joinSentences } from '../text.ts';
import { type Compared, type ComparedBill, comparedAmountsOf, suffixOf } from './compared-amounts.ts';
import type { DifferenceStatus } from './difference.ts';

export type ComparedSides = ComparedBill &
  Readonly<Record<`diff${Capitalize<Compared>}` | 'partnerRent' | 'platformRent', string>> & {
    readonly status: DifferenceStatus;
    readonly billYearMonth: string;
    /** The number of panels that the partner's bill states. */
    readonly sharingBlockCount: number | null;
  };

const AMOUNT_WORDS: Readonly<Record<Compared, Text>> = {
  rent: { en: 'rent', zh: '租金' },
  settlement: { en: 'settlement amount', zh: '结算金额' },
  preRent: { en: 'advance', zh: '预付租金' },
  freeze: { en: 'frozen amount', zh: '冻结金额' },
  deduction: { en: 'deduction', zh: '抵扣' },
};

export function causeOfDifference(bill: ComparedSides, plan: readonly PlanRow[] = []): Text {
  if (bill.status === 'PARTNER_ONLY')
    return { en: 'We have no bill for this month.', zh: '我方没有该账期的账单。' };
  return joinSentences(
    comparedAmountsOf(bill).flatMap((name) => {
      const difference = amount(bill[`diff${suffixOf(name)}`]);
      if (difference.isZero()) return [];
      const [{ en, zh }, yuan] = [AMOUNT_WORDS[name], `¥${moneyText(difference.abs())}`];
      const sentence = difference.isPositive()
        ? { en: `The billed ${en} is ${yuan} above ours.`, zh: `账单${zh}比我方多 ${yuan}。` }
        : { en: `The billed ${en} is ${yuan} below ours.`, zh: `账单${zh}比我方少 ${yuan}。` };
      return [
        sentence,
        ...(name === 'rent' ? [...explainByPanels(bill, plan), ...explainByDays(bill, plan)] : []),
      ];
    }),
  );
}

export const SPLIT_NOTE: Text = {
  en: 'If you billed one amount for several months, we have split it in proportion to our monthly rents.',
  zh: '贵方多个月合并报送的金额，已按我方各月租金的比例拆分到各月。',
};

/** A partner that bills by the quarter knows only the total. Null for a single month. */
export function totalOfMonths(
  bills: readonly Readonly<Record<'shareMonth' | 'partnerRent' | 'platformRent', string>>[],
): Text | null {
  if (bills.length < 2) return null;
  const months = bills.map(({ shareMonth }) => shareMonth).sort();
  const theirs = moneyText(sumOf(bills.map(({ partnerRent }) => partnerRent)));
  const ours = moneyText(sumOf(bills.map(({ platformRent }) => platformRent)));
  return {
    en: `Total for ${months.join(', ')}: your rent ¥${theirs}; ours ¥${ours}.`,
    zh: `${months.join('、')} 合计：贵方租金 ¥${theirs}，我方 ¥${ours}。`,
  };
}

/** A sentence about the panels, but only if the bill states their number. Many causes give the same amount. */
function explainByPanels(
  { billYearMonth, partnerRent, platformRent, sharingBlockCount: panels }: ComparedSides,
  plan: readonly PlanRow[],
): Text[] {
  const row = plan.find((one) => rentOfMonth([one], billYearMonth) === platformRent);
  if (row?.panels == null || panels === null) return [];
  if (rentOfMonth([{ ...row, panels }], billYearMonth) !== partnerRent) return [];
  return [
    {
      en: `The bill has a panel count of ${panels}; our lease has ${row.panels}.`,
      zh: `账单按 ${panels} 块组件计算，我方租约为 ${row.panels} 块。`,
    },
  ];
}

/** A sentence if the lease has only some days of the month, and the bill has exactly the rent of all days. */
function explainByDays(
  { billYearMonth, partnerRent, platformRent }: ComparedSides,
  plan: readonly PlanRow[],
): Text[] {
  const row = plan.find((one) => rentOfMonth([one], billYearMonth) === platformRent);
  const leased = brokenMonthOf(plan, billYearMonth);
  if (row === undefined || leased === null) return [];
  if (rentOfMonth([{ ...row, ...daysOf(billYearMonth) }], billYearMonth) !== partnerRent) return [];
  return [
    {
      en: `It equals the rent of a whole month; our lease covers ${leased.days} of the ${leased.of} days.`,
      zh: `该金额等于整月租金，而我方租约只含该月 ${leased.of} 天中的 ${leased.days} 天。`,
    },
  ];
}
