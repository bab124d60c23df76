/** Rewords a task's stored English text for the console, with words instead of codes (ENG-22). */
import { RELEASE_REASON_WORDS } from '../ledger/bill-words.ts';
import {
  ORDER_STATUS_WORDS,
  REASON_AGAINST_WORDS,
  SESSION_STATUS_WORDS,
  VERSION_STATUS_WORDS,
} from '../payments/payment-words.ts';
import { REASON_WORDS } from '../pushes/reason-words.ts';
import type { Words } from '../words.ts';
import { TASK_TEXTS } from './task-error-words.ts';
import { TASK_EXPLANATIONS } from './task-explanations.ts';
import { TASK_STATUS_WORDS } from './task-words.ts';

const PLACEHOLDER = /\{(\w+)\}/g;
const REASONS: Words = { ...REASON_WORDS, ...REASON_AGAINST_WORDS, ...RELEASE_REASON_WORDS };
const STATUSES: Words = {
  ...TASK_STATUS_WORDS,
  ...VERSION_STATUS_WORDS,
  ...SESSION_STATUS_WORDS,
  ...ORDER_STATUS_WORDS,
};
const VALUES_WITH_SPACES = ['cause', 'creator', 'fault', 'key', 'left', 'months', 'partnerStationNo'];

const EXPLANATIONS = Object.entries(TASK_EXPLANATIONS).map(([key, explanation]) => ({
  pattern: patternOf(TASK_TEXTS[key as keyof typeof TASK_TEXTS][0]),
  explanation,
}));

/** Any other text, such as a Chinese one or a library's error, is returned unchanged. */
export function explainTaskText(stored: string | null): string | null {
  if (stored === null) return null;
  for (const { pattern, explanation } of EXPLANATIONS) {
    const match = pattern.exec(stored);
    if (match === null) continue;
    return explanation.replace(PLACEHOLDER, (_, name: string) => explainValue(name, match.groups![name]!));
  }
  return stored;
}

function patternOf(template: string): RegExp {
  const source = template.replace(/[.*+?^$()|[\]\\]/g, '\\$&').replace(PLACEHOLDER, (_, name: string) => {
    if (name === 'row') return '(?<row>(?:version|order|session|batch) .+)';
    return `(?<${name}>${VALUES_WITH_SPACES.includes(name) ? '.+' : '\\S+'})`;
  });
  return new RegExp(`^${source}$`);
}

function explainValue(name: string, value: string): string {
  switch (name) {
    case 'cause':
    case 'row':
      return explainTaskText(value)!;
    case 'left':
      return value.split('; ').map(explainTaskText).join('; ');
    case 'status':
      return STATUSES[value]?.en ?? value;
    case 'phase':
    case 'change':
      return value.toLowerCase().replaceAll('_', ' ');
    case 'code':
    case 'reason':
      // A reason may name a payment order after a colon.
      return value.replace(/:(\d+)$/, ' (id $1)').replace(/^\w+/, (code) => REASONS[code]?.en ?? code);
    default:
      return value;
  }
}
