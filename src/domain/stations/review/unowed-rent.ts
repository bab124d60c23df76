/** The file and the books disagree on whether a lease's rent is owed at all (CHG-13, CHG-14). */
import type { Doubt } from '../../imports/doubt.ts';
import { amount, moneyText, sumOf } from '../../money.ts';
import { addMonths, earlierMonth } from '../../month.ts';
import type { OpenItem } from '../../owed/accounts.ts';
import { listPaidAfterLease, sumUpPaid } from '../../owed/paid-beyond-end.ts';
import type { RoofBooks } from '../../owed/roof-books.ts';
import type { PlanRow } from '../../rent-plans/rent-plan.ts';
import { type RentPlan, rowText } from '../../rent-plans/rent-plan.ts';
import { joinSentences } from '../../text.ts';
import { doubtAbout, type NamedStation } from './booked-roof.ts';
import { addedRentOf } from './leases.ts';
import { LEASE_ENDS, PAID_IN_LEDGER, PLAN_WAS_REMOVED } from './questions.ts';

/**
 * Clerks mark a month as paid when they send it to the bank, so rent on a payment list raises no doubt.
 * @param listedMonths the station's months that are on the list of an open order
 */
export function doubtsOfPaidMonths(
  station: NamedStation,
  openItems: readonly OpenItem[],
  unpaidFromMonth: string,
  listedMonths: readonly string[],
): Doubt[] {
  const isAtBank = ({ reason, month }: OpenItem) => reason === 'IN_ORDER' && listedMonths.includes(month);
  const unpaid = openItems.filter(
    (one) => one.month < unpaidFromMonth && !isAtBank(one) && amount(one.amount).greaterThan(0),
  );
  if (unpaid.length === 0) return [];
  const firstMonth = unpaid.map(({ month }) => month).reduce(earlierMonth);
  const [before, after] = [addMonths(firstMonth, -1), addMonths(unpaidFromMonth, -1)];
  const effect = moneyText(sumOf(unpaid.map((one) => one.amount)));
  const finding = {
    en: `The file says that the rent is paid up to ${after}. In the books, ${effect} yuan of it are unpaid, from ${firstMonth} on.`,
    zh: `文件显示租金已付至 ${after}，但系统中自 ${firstMonth} 起尚有 ${effect} 元未付。`,
  };
  return [doubtAbout(station, PAID_IN_LEDGER, finding, { field: 'paidUntil', before, after, effect })];
}

export function doubtOfRemovedPlan(
  station: NamedStation,
  { rows, billFromMonth }: RentPlan,
  currentMonth: string,
): Doubt {
  const effect = addedRentOf({ rows: [], billFromMonth }, rows, currentMonth);
  const finding = {
    en: `The rent plan was removed. The file’s lease earns ${effect} yuan up to ${currentMonth}.`,
    zh: `租金计划已被删除。按文件中的租约，截至 ${currentMonth} 的租金为 ${effect} 元。`,
  };
  const after = rows.map(rowText).join('; ');
  return doubtAbout(station, PLAN_WAS_REMOVED, finding, { field: 'firstDay', before: null, after, effect });
}

/** The effect of an earlier end counts only the rent up to today, and so omits rent that was paid in advance (HAP-11). */
export function withPaidBeyondEnd<One extends Doubt>(
  doubt: One,
  books: RoofBooks | undefined,
  rows: readonly PlanRow[],
): One {
  if (doubt.question !== LEASE_ENDS || books === undefined) return doubt;
  const { amount: paid, months } = sumUpPaid(listPaidAfterLease(books, rows));
  const sentence = {
    en: `${paid} yuan are already paid for the time after the end. The household’s page will ask what happens to them.`,
    zh: `终止之后的租金已付 ${paid} 元，农户页面会提示处理。`,
  };
  return months.length === 0 ? doubt : { ...doubt, finding: joinSentences([doubt.finding, sentence]) };
}
