/** Makes docs/development/tables.md from the table definitions and their descriptions. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { EntitySchema } from '@mikro-orm/core';
import { TABLE_DESCRIPTIONS } from './table-descriptions.ts';

export const TABLES_PAGE = join(import.meta.dirname, '../../docs/development/tables.md');

/** The same relative path leads there from this file and from the page. */
const ENTITIES_FOLDER = '../../src/store/entities';

const INTRODUCTION = `<!-- Made by "npm run generate" from src/store/entities/ and bin/generate/table-descriptions.ts. -->
# Database tables

Each table's name links to its definition, which lists the columns and indexes. The [glossary](../glossary.md) explains the terms.
`;

/** @throws Error if a table has no description, or if a described table does not exist */
export async function renderTablesPage(descriptions = TABLE_DESCRIPTIONS): Promise<string> {
  const paths = await findDefinitions();
  const described = new Set(Object.values(descriptions).flatMap((tables) => Object.keys(tables)));
  const faults = [
    ...[...paths.keys()].filter((table) => !described.has(table)).map((table) => `describe ${table}`),
    ...[...described].filter((table) => !paths.has(table)).map((table) => `remove ${table}`),
  ];
  if (faults.length > 0) throw new Error(`In bin/generate/table-descriptions.ts, ${faults.join(', ')}.`);

  const sections = Object.entries(descriptions).map(([subject, tables]) => {
    const rows = Object.entries(tables).map(
      ([table, text]) => `| [\`${table}\`](${paths.get(table)}) | ${text} |\n`,
    );
    return `## ${subject}\n\n| table | what a row records |\n|---|---|\n${rows.join('')}`;
  });
  return [INTRODUCTION, ...sections].join('\n');
}

/** Returns the path of the defining file, by table name. */
async function findDefinitions(): Promise<Map<string, string>> {
  const paths = new Map<string, string>();
  const files = readdirSync(join(import.meta.dirname, ENTITIES_FOLDER));
  for (const file of files.filter((name) => name.endsWith('.ts'))) {
    const path = `${ENTITIES_FOLDER}/${file}`;
    for (const value of Object.values(await import(path)))
      if (value instanceof EntitySchema) paths.set(value.meta.tableName, path);
  }
  return paths;
}
