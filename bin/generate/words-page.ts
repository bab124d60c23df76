/** Writes test/words.md: the English and Chinese words for all codes, audit fields and the texts of tasks. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { AUDIT_FIELDS } from '../../src/domain/audit/operation-changes.ts';
import { TASK_TEXTS } from '../../src/domain/tasks/task-error-words.ts';
import { TASK_EXPLANATIONS } from '../../src/domain/tasks/task-explanations.ts';
import { isText } from '../../src/domain/text.ts';
import type { Words } from '../../src/domain/words.ts';

export const WORDS_PAGE = join(import.meta.dirname, '../../test/words.md');
const DOMAIN_FOLDER = new URL('../../src/domain/', import.meta.url);

const INTRODUCTION = `# Words for codes

The API returns codes; the console and exported files show words. Use this page to find the code behind a word that a user reports, or to review the translations. The terms are explained in the [glossary](../docs/glossary.md).

\`npm run generate\` writes this page from the source. A test fails if the two differ, so that no word changes unnoticed.
`;

export async function renderWordsPage(): Promise<string> {
  const tables = await loadWordTables();
  return [
    INTRODUCTION,
    ...[...tables].map(([words, name]) => section(name, ['code', 'English', '中文'], rowsOf(words))),
    section('Fields of audit entries', ['field', 'English', '中文', 'values'], auditRows(tables)),
    section('Texts of tasks', ['key', 'English', '中文', 'English in the API and exports'], taskRows()),
  ].join('\n');
}

function taskRows(): string[][] {
  const explanations = new Map<string, string>(
    Object.entries(TASK_EXPLANATIONS).map(([key, text]) => [
      TASK_TEXTS[key as keyof typeof TASK_TEXTS][0],
      text,
    ]),
  );
  return Object.entries(TASK_TEXTS).map(([key, [en, zh]]) => [
    `\`${key}\``,
    explanations.get(en) ?? en,
    zh,
    en,
  ]);
}

/** Returns each exported word table with its name. */
async function loadWordTables(): Promise<Map<Words, string>> {
  const tables = new Map<Words, string>();
  for (const file of globSync(['*/**/*-words.ts', 'obstacles/*.ts'], { cwd: DOMAIN_FOLDER }).sort()) {
    const exported: Record<string, Words> = await import(new URL(file, DOMAIN_FOLDER).href);
    for (const [name, value] of Object.entries(exported))
      if (!isText(value) && Object.values(value).some(isText)) tables.set(value, name);
  }
  return tables;
}

function auditRows(tableNames: ReadonlyMap<Words, string>): string[][] {
  return Object.entries(AUDIT_FIELDS).map(([field, { name, words = {}, isMoney }]) => {
    const ownWords = rowsOf(words).map((row) => row.join(' '));
    const values = isMoney ? 'amount' : (tableNames.get(words) ?? ownWords.join('<br>'));
    return [`\`${field}\``, name.en, name.zh, values];
  });
}

function rowsOf(words: Words): string[][] {
  return Object.entries(words).map(([code, { en, zh }]) => [`\`${code}\``, en, zh]);
}

function section(title: string, header: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  return `## ${title}\n\n${lines.join('\n')}\n`;
}
