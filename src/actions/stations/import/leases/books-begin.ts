/** Decides where the books of new roofs begin, if their first month lies inside a period of payment (IMP-26). */

import { option } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { inSteps } from '../../../../domain/in-steps.ts';
import { periodOf } from '../../../../domain/ledger/payment-terms.ts';
import { maskLongNumbers } from '../../../../domain/masked.ts';
import { addMonths, laterMonth } from '../../../../domain/month.ts';
import type { RoofLease } from '../../../../domain/stations/roof.ts';
import { quoted } from '../../../../files/table-refusals.ts';
import { askAboutFile } from '../../../imports/import-kind.ts';
import { waitingFor } from '../../../rent-plans/import/lease-of-rows.ts';
import { findStoredPlans } from '../../../rent-plans/import/stored-plans.ts';
import type { LedgerCheck } from '../ledger/ledger-rows.ts';
import { findingCycles } from '../ledger/payment-cycles.ts';

const STEP_SIZE = 500;
const NAMED_MAX = 3;

/** @param words the cycles as the file writes them */
function questionOf(month: string, words: readonly string[]): Question {
  const named = quoted([...new Set(words)].slice(0, NAMED_MAX).map(maskLongNumbers));
  const [en, zh] = words.length === 0 ? ['', ''] : [` (${named.en})`, `（${named.zh}）`];
  return {
    code: 'PERIOD_IS_CUT',
    text: {
      en: `Some roofs are paid for several months at once${en}, and ${month} lies inside such a period. What is still unpaid?`,
      zh: `有的电站按季度、半年或全年付款${zh}，${month} 在一个付款期的中间。这一期的租金付过了吗？`,
    },
    options: [
      option('whole', 'The whole period: begin with its first month', '整期都未付：从这一期的第一个月开始'),
      option('rest', `Only the months from ${month} on`, `${month} 之前的已付：从 ${month} 开始`),
      option('none', 'Nothing: begin with the next period', '整期都已付：从下一期开始'),
    ],
  };
}

/** @returns the leases whose first month the answer moves, or that wait for it */
export async function beginWithPeriods<Key>(
  check: LedgerCheck,
  leases: ReadonlyMap<Key, RoofLease>,
): Promise<(readonly [Key, RoofLease])[]> {
  const findCycles = findingCycles(check);
  const cut = [];
  for (const step of inSteps([...leases], STEP_SIZE)) {
    const cycles = await findCycles(step.map(([, { first }]) => first));
    const inside = step.flatMap(([key, lease], at) => {
      const period = periodOf(cycles[at]!, lease.billFromMonth);
      const hasBegun = lease.rows.some(({ firstDay }) => firstDay < lease.billFromMonth);
      const isSettled = lease.unpaidFromMonth === lease.billFromMonth;
      return period.firstMonth < lease.billFromMonth && hasBegun && !isSettled
        ? { key, lease, ...period }
        : [];
    });
    const stored = await findStoredPlans(
      check.store,
      inside.map(({ lease }) => lease.first),
    );
    const beginsBooks = ({ first, isMonthChosen, billFromMonth }: RoofLease) =>
      !stored.has(first) || (isMonthChosen && billFromMonth < stored.get(first)!.billFromMonth);
    cut.push(...inside.filter(({ lease }) => beginsBooks(lease)));
  }
  if (cut.length === 0) return [];

  const words = cut.flatMap(({ lease }) => lease.first.cycleWord ?? []);
  const question = questionOf(cut[0]!.lease.billFromMonth, words);
  const answer = await askAboutFile(check.context, question);
  if (answer === 'rest') return [];
  return cut.map(({ key, lease, firstMonth, months }) => {
    if (answer === null) return [key, waitingFor(lease, question)];
    const chosen = addMonths(firstMonth, answer === 'none' ? months : 0);
    return [key, { ...lease, billFromMonth: laterMonth(chosen, lease.unpaidFromMonth ?? '') }];
  });
}
