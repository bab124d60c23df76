/** The lines of a village's payment list. They leave the company, so they have no contact details or reasons (RPT-7). */
import { maskPersonalNumbers } from '../masked.ts';
import { moneyText, sumOf } from '../money.ts';
import { addMonths, dayOf, monthRangeText } from '../month.ts';
import type { Owner } from '../overview/roof-periods.ts';
import type { TRANSFER_KINDS } from '../overview/transfers.ts';
import type { OwnerAccount } from '../owed/accounts.ts';
import { REASONS_OF_RENT } from '../owed/owed-words.ts';
import type { PaidTo } from '../owed/roof-books.ts';
import type { Language, Text } from '../text.ts';
import type { Words } from '../words.ts';
import type { Place } from './village-places.ts';

export const VILLAGE_LINE_WORDS = {
  PAYMENT: { en: 'Payment', zh: '付款' },
  EARLIER_PAYMENT: { en: 'Earlier payment', zh: '历史付款' },
  RETURN: { en: 'Returned by the bank', zh: '银行退票' },
  REFUND: { en: 'Refund', zh: '农户退回' },
  UNPAID: { en: 'Unpaid', zh: '未付' },
  NOTHING: { en: 'No payment in the period, nothing due', zh: '本期无付款，无到期未付' },
  BY_PARTNER: { en: 'The partner pays', zh: '由合作方支付' },
} satisfies Words;
export type VillageLineKind = keyof typeof VILLAGE_LINE_WORDS;

export const VILLAGE_HEADINGS = {
  platformStationNo: { en: 'Station', zh: '我方站号' },
  householdName: { en: 'Owner', zh: '户主' },
  kind: { en: 'Item', zh: '事项' },
  recipient: { en: 'Recipient', zh: '收款人' },
  lastFour: { en: 'Card ends in', zh: '卡号后四位' },
  months: { en: 'Rent for', zh: '租金所属月份' },
  day: { en: 'Date', zh: '日期' },
  paid: { en: 'Paid', zh: '已付金额' },
  unpaid: { en: 'Unpaid', zh: '未付金额' },
} satisfies Words;

export interface VillageLine {
  readonly platformStationId: string;
  readonly platformStationNo: string;
  readonly householdName: string | null;
  readonly kind: VillageLineKind;
  readonly recipient: string | null;
  readonly lastFour: string | null;
  readonly months: readonly string[];
  /** Beside these months, the amount has rent from before Rooftally. */
  readonly hasOpeningBalance: boolean;
  readonly day: string | null;
  /** Negative if the money came back. */
  readonly paid: string | null;
  readonly unpaid: string | null;
}

interface Transfer {
  readonly kind: (typeof TRANSFER_KINDS)[number];
  readonly ownerId: string;
  readonly time: string | null;
  readonly billYearMonth: string;
  readonly coveredMonths: readonly string[];
  readonly amount: string;
  readonly recipient: PaidTo | null;
}

export interface VillageRoof {
  readonly id: string;
  readonly stationNo: string;
  readonly owners: readonly Owner[];
  /** Oldest first. */
  readonly transfers: readonly Transfer[];
  readonly accounts: readonly OwnerAccount[];
  /** The month in which an opening balance counts as rent (OWE-1). */
  readonly openingMonth: string | null;
  /** In some month of the period, its partner pays the household itself. */
  readonly isPaidByPartner: boolean;
}

export const PERIOD_BASIS_WORDS = {
  PAYMENT_DATE: { en: 'By payment date', zh: '按付款日期' },
  RENT_MONTH: { en: 'By month of rent', zh: '按租金月份' },
} satisfies Words;

export interface VillagePeriod {
  /** How the transfers are chosen. */
  readonly by: keyof typeof PERIOD_BASIS_WORDS;
  readonly monthFrom: string;
  readonly monthTo: string;
}

const EMPTY = {
  recipient: null,
  lastFour: null,
  months: [],
  hasOpeningBalance: false,
  day: null,
  paid: null,
  unpaid: null,
};

/** Each owner's transfers in the period, and then the owner's unpaid rent. Every roof has at least one line. */
export function listVillageLines(
  roof: VillageRoof,
  period: VillagePeriod,
  currentMonth: string,
): VillageLine[] {
  const lineOf = (householdName: string | null, kind: VillageLineKind): VillageLine => ({
    ...EMPTY,
    platformStationId: roof.id,
    platformStationNo: roof.stationNo,
    householdName: withoutNumbers(householdName),
    kind,
  });
  const rentOf = (months: readonly string[]) => ({
    months: months.filter((month) => month !== roof.openingMonth),
    hasOpeningBalance: months.some((month) => month === roof.openingMonth),
  });
  // An owner whose sale was cancelled may still have an account.
  const former = roof.accounts.filter(({ ownerId }) => !roof.owners.some((one) => one.ownerId === ownerId));
  const lines = [...roof.owners, ...former].flatMap(({ ownerId, householdName }) => [
    ...roof.transfers
      .filter((one) => one.ownerId === ownerId && isInPeriod(one, period))
      .map((one) => ({
        ...lineOf(householdName, one.kind),
        recipient: withoutNumbers(one.recipient?.name ?? null),
        lastFour: one.recipient?.lastFour ?? null,
        ...rentOf(one.coveredMonths),
        day: one.time === null ? null : dayOf(one.time),
        paid: one.amount,
      })),
    ...roof.accounts
      .filter((account) => account.ownerId === ownerId)
      .flatMap((account) => unpaidDueRentOf(account, period, currentMonth) ?? [])
      .map((unpaid) => ({ ...lineOf(householdName, 'UNPAID'), ...unpaid, ...rentOf(unpaid.months) })),
  ]);
  const lastOwner = roof.owners.findLast(({ fromMonth }) => (fromMonth ?? '') <= period.monthTo)!;
  if (roof.isPaidByPartner) return [...lines, lineOf(lastOwner.householdName, 'BY_PARTNER')];
  return lines.length > 0 ? lines : [lineOf(lastOwner.householdName, 'NOTHING')];
}

/** An earlier payment without a date counts in its bill month, as on the owner's sheet (ROF-3). */
function isInPeriod({ time, billYearMonth, coveredMonths }: Transfer, period: VillagePeriod): boolean {
  const paidIn = time === null ? billYearMonth : dayOf(time).slice(0, 7);
  const months = period.by === 'RENT_MONTH' ? coveredMonths : [paidIn];
  return months.some((month) => period.monthFrom <= month && month <= period.monthTo);
}

/** Rent from before the period counts too, so that a short period hides no arrears. */
function unpaidDueRentOf({ openItems }: OwnerAccount, { monthTo }: VillagePeriod, currentMonth: string) {
  const due = openItems.filter(
    ({ reason, month, dueMonth }) =>
      REASONS_OF_RENT.some((one) => one === reason) && month <= monthTo && dueMonth <= currentMonth,
  );
  if (due.length === 0) return null;
  const months = [...new Set(due.map(({ month }) => month))].sort();
  return { months, unpaid: moneyText(sumOf(due.map((item) => item.amount))) };
}

/** A ledger's cell for the name may also hold a phone number. */
const withoutNumbers = (name: string | null): string | null => name && maskPersonalNumbers(name);

export function sumVillageLines(
  lines: readonly Pick<VillageLine, 'paid' | 'unpaid'>[],
): Record<'paid' | 'unpaid', string> {
  const add = (name: 'paid' | 'unpaid') => moneyText(sumOf(lines.map((line) => line[name])));
  return { paid: add('paid'), unpaid: add('unpaid') };
}

/** Consecutive months as ranges: "2026-07 to 2026-09, 2026-11". The months are ascending. */
export function monthsText(
  { months, hasOpeningBalance }: Pick<VillageLine, 'months' | 'hasOpeningBalance'>,
  language: Language,
): string {
  const firsts = months.filter((month) => !months.includes(addMonths(month, -1)));
  const lasts = months.filter((month) => !months.includes(addMonths(month, 1)));
  const [and, opening] = language === 'zh' ? ['、', '期初余额'] : [', ', 'Opening balance'];
  const ranges = firsts.map((first, at) => monthRangeText(first, lasts[at]!)[language]);
  return [...(hasOpeningBalance ? [opening] : []), ...ranges].join(and);
}

const periodText = ({ monthFrom, monthTo }: VillagePeriod, language: Language): string =>
  monthRangeText(monthFrom, monthTo)[language];

export function placeText({ county, township, village }: Place & { readonly village: string }): string {
  return [county, township, village].filter(Boolean).join(' ');
}

export function villageTitle(scope: Place & VillagePeriod & { readonly village: string }): Text {
  const { en, zh } = PERIOD_BASIS_WORDS[scope.by];
  return {
    en: `Rent payments in ${placeText(scope)}, ${periodText(scope, 'en')} (${en.toLowerCase()})`,
    zh: `${placeText(scope)} 租金发放表（${periodText(scope, 'zh')}，${zh}）`,
  };
}

export function villageNotes(period: VillagePeriod): Text[] {
  const { monthTo } = period;
  const [en, zh] = [periodText(period, 'en'), periodText(period, 'zh')];
  return [
    period.by === 'RENT_MONTH'
      ? {
          en: `“Paid” has each whole transfer that includes rent for ${en}, so a transfer for several months can also be on another period’s list. Money that came back is negative.`,
          zh: `“已付金额”是含有 ${zh} 租金的整笔转账；一笔转账含多个月时，也可能列入其他期间的发放表，各表不能相加。退票和退回为负数。`,
        }
      : {
          en: `“Paid” has the transfers dated ${en}, whichever months they paid. Money that came back is negative.`,
          zh: `“已付金额”是日期在 ${zh} 的转账，不论所付租金属于哪个月；退票和退回为负数。`,
        },
    {
      en: `“Unpaid” is the rent up to ${monthTo} that is due and unpaid today. It includes transfers that the bank has not confirmed yet.`,
      zh: `“未付金额”是 ${monthTo} 及以前、截至制表时已到期未付的租金，含银行尚未确认的转账。`,
    },
  ];
}

export function leftOutText(roofs: number): Text {
  return {
    en: `Not listed: ${roofs === 1 ? '1 roof' : `${roofs} roofs`} with this village name but without a township or county in the register.`,
    zh: `另有 ${roofs} 个电站的村名相同，但农户档案中未填乡镇或区县，未列入本表。`,
  };
}
