/** Decides where the books of new roofs begin, if their first month lies inside a period of payment (IMP-26). */
import { findAnswer, option } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { inSteps } from '../../../../domain/in-steps.ts';
import { type PaymentCycle, periodOf } from '../../../../domain/ledger/payment-terms.ts';
import { maskLongNumbers } from '../../../../domain/masked.ts';
import { addMonths, laterMonth } from '../../../../domain/month.ts';
import { quoted } from '../../../../files/table-refusals.ts';
import type { Db } from '../../../../store/db.ts';
import { findPartnerTerms } from '../../../../store/ledger/difference-inputs.ts';
import type { ImportContext } from '../../../imports/import-kind.ts';
import type { FilePlan } from '../../../rent-plans/import/rent-plan-rows.ts';
import { findStoredPlans } from '../../../rent-plans/import/stored-plans.ts';
import { findPartners } from '../../find-named.ts';
import { readCycle } from '../mapping-rows.ts';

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

/** Moves `billFromMonth` of the plans as answered. */
export async function beginWithPeriods(
  db: Db,
  { partnerOrgId, statements: { answers, billFromMonth: chosen }, show, wholeTable }: ImportContext,
  plans: Iterable<FilePlan>,
): Promise<void> {
  const cycles = new Map<string | undefined, PaymentCycle | null>([[undefined, null]]);
  const cut = [];
  for (const step of inSteps([...plans], STEP_SIZE)) {
    const rows = step.map(({ first }) => first.cells);
    const inside = [];
    for (const [at, { found }] of (await findPartners(db, partnerOrgId, rows)).entries()) {
      const [id, plan] = [found?.partnerOrgId, step[at]!];
      if (!cycles.has(id)) cycles.set(id, (await findPartnerTerms(db, id!))?.paymentCycle ?? null);
      const cycle = readCycle(rows[at]!.paymentCycle ?? null) ?? cycles.get(id)!;
      const period = periodOf(cycle, plan.billFromMonth);
      const hasBegun = plan.rows.some(({ firstDay }) => firstDay < plan.billFromMonth);
      const isSettled = plan.unpaidFromMonth === plan.billFromMonth;
      if (period.firstMonth < plan.billFromMonth && hasBegun && !isSettled) inside.push({ plan, ...period });
    }
    const stored = await findStoredStarts(
      db,
      inside.map(({ plan }) => plan),
    );
    const movesBack = (plan: FilePlan) => chosen !== undefined && plan.billFromMonth < stored.get(plan)!;
    cut.push(...inside.filter(({ plan }) => !stored.has(plan) || movesBack(plan)));
  }
  if (cut.length === 0) return;
  const cycleAt = wholeTable?.layout.columns.findIndex(({ name }) => name === 'paymentCycle') ?? -1;
  const words = cut.flatMap(({ plan }) => plan.first.written[cycleAt] ?? []);
  const question = questionOf(cut[0]!.plan.billFromMonth, words);
  show?.({ questions: [question] });
  const answer = findAnswer(question, answers);
  if (answer === null)
    for (const { plan } of cut)
      plan.faults.set(plan.first.rowNo, { code: question.code, message: question.text });
  if (answer === 'whole' || answer === 'none')
    for (const { plan, firstMonth, months } of cut)
      plan.billFromMonth = laterMonth(
        addMonths(firstMonth, answer === 'none' ? months : 0),
        plan.unpaidFromMonth ?? '',
      );
}

/** The first month to bill of each station that has a plan already. */
export async function findStoredStarts(db: Db, plans: readonly FilePlan[]): Promise<Map<FilePlan, string>> {
  const stored = await findStoredPlans(
    db,
    plans.map(({ first }) => first),
  );
  return new Map(
    plans.flatMap((plan) => (stored.has(plan.first) ? [[plan, stored.get(plan.first)!.billFromMonth]] : [])),
  );
}
