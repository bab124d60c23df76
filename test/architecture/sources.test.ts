// Rules about the source code that the linters cannot check.

import { globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'chai';
import { entities } from '../../src/store/entities/all.ts';
import { columnNames, type Table } from '../../src/store/statement.ts';

const PROJECT = resolve(import.meta.dirname, '../..');
const PRODUCTION = ['src/**/*.ts', 'queues/**/*.ts', 'actors/**/*.ts'];

/** Folders whose SQL text may have plain names of tables and columns. */
const UNTYPED_SQL = [
  // They say what the columns are called, now and in older versions.
  'src/store/entities/',
  'src/store/migrations/',
];

describe('architecture: source files', () => {
  it('only config reads the environment', () => {
    expect(filesThatSay(/\bprocess\.env\b|\benv\b.*from 'node:process'/, PRODUCTION)).to.deep.equal([]);
  });

  it('only the leases contain Lua', () => {
    const elsewhere = (file: string) => !file.startsWith('src/leases/');
    const calls = /\.(defineCommand|eval|evalsha|script)\(|redis\.call\(/;
    expect(filesThatSay(calls, PRODUCTION).filter(elsewhere)).to.deep.equal([]);
    expect(list(['{src,queues,actors,config}/**/*.lua']).filter(elsewhere)).to.deep.equal([]);
  });

  it('tables and columns are named by typed aliases, so that the compiler checks every part of SQL text', () => {
    const all = entities as readonly Table<Record<string, unknown>>[];
    const tables = all.map(({ meta }) => meta.tableName).join('|');
    // A column of one word, such as `id`, cannot be told from other words. Its table can.
    const columns = all
      .flatMap((table) => columnNames(table, ...Object.keys(table.meta.properties)).text.split(', '))
      .filter((name) => name.includes('_'));
    const plain = new RegExp(
      `\\b(FROM|JOIN|UPDATE|INTO|TABLE|LIKE)\\s+(${tables})\\b|\\b(${columns.join('|')})\\b`,
    );
    const files = list(['{src,actors,examples,bench}/**/*.ts']).filter(
      (file) => !UNTYPED_SQL.some((folder) => file.startsWith(folder)),
    );
    expect(files.filter((file) => plain.test(withoutComments(file)))).to.deep.equal([]);
  });

  it('no SQL operator is used that MariaDB does not have', () => {
    expect(filesThatSay(/->>?\s*'\$/, PRODUCTION)).to.deep.equal([]);
  });

  it('no file only re-exports others, and none is a collection of unrelated functions', () => {
    const names = ['index', 'utils', 'util', 'helpers', 'helper', 'types', 'common', 'misc'];
    expect(list([`{src,queues,actors,config,test,bench}/**/{${names.join(',')}}.ts`])).to.deep.equal([]);
  });
});

function filesThatSay(pattern: RegExp, globs: string[]): string[] {
  return list(globs).filter((file) => pattern.test(readFileSync(join(PROJECT, file), 'utf8')));
}

function withoutComments(file: string): string {
  return readFileSync(join(PROJECT, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, '');
}

function list(globs: string[]): string[] {
  return globSync(globs, { cwd: PROJECT }).sort();
}
