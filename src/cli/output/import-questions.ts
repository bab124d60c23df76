/** The questions of an import, each with the flags that answer it (IMP-7). */
import { say } from './say.ts';

export interface ShownQuestion {
  readonly code: string;
  readonly text: string;
  readonly rows: number | null;
  readonly options: readonly { readonly value: string; readonly label: string }[];
  readonly answer: string | null;
}

export function questionLines(questions: readonly ShownQuestion[] = []): string[] {
  return questions.flatMap(({ code, text, rows, options, answer }) => [
    rows === null ? text : say({ en: `${text} (rows: ${rows})`, zh: `${text}（${rows} 行）` }),
    ...options.map(
      ({ value, label }) => `  [${value === answer ? 'x' : ' '}] --answer ${code}=${value}  ${label}`,
    ),
  ]);
}
