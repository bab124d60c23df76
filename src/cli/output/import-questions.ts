/** The questions of an import, each with the flags that answer it (IMP-6). */
import { say } from './say.ts';

interface ShownOption {
  readonly value: string;
  readonly label: string;
  readonly takes?: 'month' | 'date' | undefined;
}

interface Answerable {
  readonly code: string;
  readonly options: readonly ShownOption[];
  readonly answer: string | null;
}

interface ShownItem {
  /** Null for a text that only a clerk may see. */
  readonly code: string | null;
  readonly heading: string;
  readonly value: string | null;
  readonly samples: readonly string[];
  readonly households: readonly { readonly stationNo: string }[];
  readonly options: readonly string[];
  readonly answer: string | null;
  readonly isRemembered: boolean;
}

export interface ShownQuestion extends Answerable {
  readonly text: string;
  readonly rows: number | null;
  readonly items?: readonly ShownItem[] | undefined;
}

export interface ShownGroup extends Answerable {
  readonly text: string;
  readonly isRowByRow: boolean;
  readonly count: number;
  readonly unanswered: number;
}

export interface ShownDifference extends Answerable {
  readonly finding: string;
  readonly isRemembered: boolean;
}

const SAMPLES_MAX = 5;
const PLACEHOLDERS = { month: ':YYYY-MM', date: ':YYYY-MM-DD' };

export function questionLines(question: ShownQuestion): string[] {
  const { text, rows, items = [] } = question;
  const asked = items.filter(({ isRemembered }) => !isRemembered);
  if (items.length > 0 && asked.length === 0) return [];
  if (items.length === 0) return [titleOf(text, rows), ...flagLines(question)];
  return [titleOf(text, rows), ...asked.flatMap((item) => itemLines(question, item))];
}

function itemLines({ code, options }: ShownQuestion, item: ShownItem): string[] {
  const values = item.value ?? item.samples.slice(0, SAMPLES_MAX).join(', ');
  const roofs = item.households.map(({ stationNo }) => stationNo).join(', ');
  const offered = options.filter(({ value }) => item.options.includes(value));
  return [
    `  ${item.heading}: ${values}${roofs && ` (${roofs})`}`,
    ...flagLines({ code: item.code ?? code, options: offered, answer: item.answer }, '    '),
  ];
}

/** @param shown the first differences of the group */
export function differenceLines(
  importId: string,
  group: ShownGroup,
  shown: readonly ShownDifference[],
): string[] {
  const more = group.count - shown.length;
  const asked = shown.filter(({ isRemembered }) => !isRemembered);
  const ofAll = say({ en: '  For all these rows:', zh: '  对以上所有行：' });
  const rest = say({
    en: `  ${more} more are listed at /console/imports/${importId}`,
    zh: `  另有 ${more} 项，见 /console/imports/${importId}`,
  });
  return [
    titleOf(group.text, group.count),
    ...asked.flatMap((one) => [`  ${one.finding}`, ...flagLines(one, '    ')]),
    ...(more > 0 ? [rest] : []),
    ...(group.isRowByRow || group.count === 1 ? [] : [ofAll, ...flagLines(group, '    ')]),
  ];
}

function titleOf(text: string, rows: number | null): string {
  return rows === null ? text : say({ en: `${text} (rows: ${rows})`, zh: `${text}（${rows} 行）` });
}

function flagLines({ code, options, answer }: Answerable, indent = '  '): string[] {
  return options.map(({ value, label, takes }) => {
    const isChosen = takes ? answer?.startsWith(`${value}:`) : answer === value;
    const flag = isChosen ? answer : value + (takes ? PLACEHOLDERS[takes] : '');
    return `${indent}[${isChosen ? 'x' : ' '}] --answer ${code}=${flag}  ${label}`;
  });
}
