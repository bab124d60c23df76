/** Proposes a rule for other business from a bank statement line. A clerk decides whether to save it (REC-14). */
import type { RuleField } from './bank-words.ts';

export const PHRASE_LENGTH_MAX = 120;

/** Each county has its own grid company, so a rule with the whole name would serve only one project company. */
const GRID_COMPANY = /供电(有限)?(责任)?分?公司|供电局/;

type Line = Readonly<Record<RuleField, string | null>>;

export function proposeRule(
  line: Line,
  field: RuleField = line.counterparty ? 'counterparty' : 'remark',
): { field: RuleField; phrase: string } {
  const text = line[field] ?? '';
  const shared = field === 'counterparty' ? GRID_COMPANY.exec(text)?.[0] : undefined;
  return { field, phrase: shared ?? text.slice(0, PHRASE_LENGTH_MAX) };
}
