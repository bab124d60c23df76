// Finds SQL text that the compiler would not check after a property of an entity is renamed. SQL must insert a column
// as `${task.status}`, not write `status` as plain text. Each test first proves that its search finds a wrong example,
// and then expects no match in the sources.

import { globSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from '@typescript/typescript6';
import { expect } from 'chai';
import { entities } from '../../src/store/entities/all.ts';

const PROJECT = resolve(import.meta.dirname, '../..');
/** These define the columns, or read tables that are no entities. */
const EXEMPT =
  /^src\/store\/(entities\/|migrations\/|(statement|history-length|row-locks)\.ts)|^bench\/peers\/sidequest\.ts$/;
const PROPERTIES = new Set(entities.flatMap(({ meta }) => Object.keys(meta.properties)));

/** A keyword, a call such as `SUM(`, a comparison, or just `table.column`. */
const LOOKS_LIKE_SQL = /\b(SELECT|FROM|WHERE|AND|OR|IN|IS|BY|DESC|ON|SET|CASE)\b|[A-Z]\(| [=<>]+ |^\w+\.\w+$/;
/**
 * A name that the SQL itself defines: an alias as in `SUM(…) amount`, a column of a JSON_TABLE, or the name of a WITH.
 * `#` stands for an inserted part (`sqlTextOf`).
 */
const OWN_NAME =
  /(?<=(?:[)#\da-z]|END|NULL)\s+)\w+\b(?![.(]|\s*[=<>])|\w+(?= (?:\w*INT|\w*CHAR|DECIMAL|JSON|AS \())/g;

describe('architecture: names in SQL text', () => {
  let sources: [file: string, nodes: ts.Node[]][];
  const findAll = (find: (nodes: ts.Node[]) => string[]) =>
    sources.flatMap(([file, nodes]) => find(nodes).map((found) => `${file}: ${found}`));

  before(() => {
    sources = globSync('{src,actors,examples,bench}/**/*.ts', { cwd: PROJECT, exclude: ['**/node_modules'] })
      .filter((file) => !EXEMPT.test(file))
      .map((file) => [file, readFileSync(join(PROJECT, file), 'utf8')] as const)
      .filter(([, text]) => /\/statement\.ts'|\bSELECT\b/.test(text))
      .map(([file, text]) => [file, parse(text)]);
  });

  it('no property of an entity is plain text, also in an outer query or in ORDER BY', () => {
    const wrong = "'SELECT j.leftAt, SUM(1) amount FROM j WHERE status = 1 ORDER BY amount, rowNo'";
    expect(plainProperties(parse(wrong))).to.deep.equal(['leftAt', 'status', 'rowNo']);
    expect(findAll(plainProperties)).to.deep.equal([]);
  });

  it('no index and no code that a column is compared with is plain text', () => {
    const wrong = parse(`sql\`SELECT 1 FROM t FORCE INDEX (idx_a) WHERE \${t.status} NOT IN ('OPEN')\``);
    expect(plainValues(wrong)).to.deep.equal(['FORCE INDEX', "} NOT IN ('OPEN'"]);
    expect(findAll(plainValues)).to.deep.equal([]);
  });

  it('no row type is declared for a statement that the compiler cannot compare with it', () => {
    expect(uncheckedRows(parse('db.many<Bill>(ALL); row<Bill>(other);'))).to.have.length(1);
    expect(findAll(uncheckedRows)).to.deep.equal([]);
  });
});

function parse(text: string): ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile('source.ts', text, ts.ScriptTarget.Latest, true));
  return nodes;
}

/** A name that the file gives itself, as in `SUM(…) amount`, is allowed: it does not change with a property. */
function plainProperties(nodes: ts.Node[]): string[] {
  const text = nodes.flatMap(sqlTextOf).join(';');
  // The names in `column.as('name')` and `AS.text('name')`, without their quotes.
  const named = nodes
    .filter(ts.isCallExpression)
    .filter((call) => /\.as$|^AS\./.test(call.expression.getText()))
    .map((call) => call.arguments[0]!.getText().slice(1, -1));
  const own = new Set([...(text.match(OWN_NAME) ?? []), ...named]);
  // A word before "." or "(" is a table or a function, so it is skipped.
  return [...new Set(text.match(/\w+\b(?![.(])/g))].filter((word) => PROPERTIES.has(word) && !own.has(word));
}

/** These need `table.by`, and `is`, `isNot` or `assign`. */
function plainValues(nodes: ts.Node[]): string[] {
  return nodes
    .filter(ts.isTaggedTemplateExpression)
    .flatMap(
      (node) =>
        node.getText().match(/FORCE INDEX|(?<=\$\{\w+\.\w+)\} (?:=|<>|(?:NOT )?IN) \(?'[A-Z_]+'/g) ?? [],
    );
}

/** Inserted parts and quoted values become `#`. */
function sqlTextOf(node: ts.Node): string[] {
  if (!ts.isTemplateExpression(node) && !ts.isStringLiteralLike(node)) return [];
  const parts = ts.isTemplateExpression(node)
    ? [node.head, ...node.templateSpans.map((span) => span.literal)]
    : [node];
  const text = parts.map((part) => part.text).join('#');
  const isSql = ts.isTaggedTemplateExpression(node.parent) || LOOKS_LIKE_SQL.test(text);
  return isSql ? [text.replace(/'[^']*'/g, '#')] : [];
}

/** Finds `row(…)` of `statement.ts`, which is a plain cast, with a type argument or as a function's result. */
function uncheckedRows(nodes: ts.Node[]): string[] {
  return nodes
    .filter(ts.isCallExpression)
    .filter(({ expression }) => expression.getText() === 'row')
    .filter(({ typeArguments, parent }) => typeArguments !== undefined || ts.isReturnStatement(parent))
    .map((call) => call.getText());
}
