// `npm run rules:check`, a step of `npm test`: fails if a rule has no test, a test names an unknown rule, or two rules
// have the same id. The rules are the headings of docs/development/rules/*.md, such as "### ENG-1: A task row has …".
// The tests name the rules in their titles.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from '@typescript/typescript6';
import { PROJECT_FOLDER } from './launch.mjs';

const HEADING = /^### ([A-Z]{3}-\d+): /gm;
const ID = /\b[A-Z]{3}-\d+\b/g;
const SUITE_FUNCTIONS = new Set(['describe', 'context', 'suite']);
const TEST_FUNCTIONS = new Set(['it', 'specify', 'test']);

function main([folder = PROJECT_FOLDER]) {
  const rules = readRules(folder);
  const tests = readTests(folder, new Set(rules.map(({ id }) => prefixOf(id))));
  const faults = [...repeatedRules(rules), ...unknownRules(rules, tests), ...untestedRules(rules, tests)];
  for (const fault of faults) console.error(fault);
  return faults.length === 0 ? 0 : 1;
}

function readRules(folder) {
  return globSync('docs/development/rules/*.md', { cwd: folder })
    .sort()
    .flatMap((file) =>
      [...readFileSync(join(folder, file), 'utf8').matchAll(HEADING)].map(([, id]) => ({ id, file })),
    );
}

function repeatedRules(rules) {
  return rules
    .filter(({ id }, at) => rules.findIndex((rule) => rule.id === id) < at)
    .map(({ id, file }) => `${id} stands in docs/development/rules/ twice, the second time in ${file}`);
}

function unknownRules(rules, tests) {
  const ids = new Set(rules.map(({ id }) => id));
  return tests.flatMap(({ file, title, rules: named }) =>
    named
      .filter((rule) => !ids.has(rule))
      .map((rule) => `${file}: "${title}" names ${rule}, which has no heading in docs/development/rules/`),
  );
}

function untestedRules(rules, tests) {
  const tested = new Set(tests.flatMap((test) => test.rules));
  return rules
    .filter(({ id }) => !tested.has(id))
    .map(({ id }) => `${id} has no test: name it in the title of one`);
}

/**
 * Returns every test with the rules named in its own title or in the titles of its suites, in the order of the files.
 */
function readTests(folder, knownPrefixes) {
  return globSync('test/**/*.{test,deploy}.ts', { cwd: folder })
    .sort()
    .flatMap((file) =>
      testsOfFile(file.replaceAll('\\', '/'), readFileSync(join(folder, file), 'utf8'), knownPrefixes),
    );
}

function testsOfFile(file, text, knownPrefixes) {
  const rulesIn = (title) => (title.match(ID) ?? []).filter((id) => knownPrefixes.has(prefixOf(id)));
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true, ts.ScriptKind.TS);
  const found = [];
  const visit = (node, inherited) => {
    const call = mochaCall(node);
    const title = call === null ? null : titleOf(call.title);
    if (title !== null && TEST_FUNCTIONS.has(call.name))
      found.push(testOf(file, title, [...inherited, ...rulesIn(title)]));
    const rulesForChildren =
      title !== null && SUITE_FUNCTIONS.has(call.name) ? [...inherited, ...rulesIn(title)] : inherited;
    ts.forEachChild(node, (child) => visit(child, rulesForChildren));
  };
  visit(source, []);
  return found;
}

function testOf(file, title, rules) {
  const titleWithoutIds = title.replace(/^(?:[A-Z]{3}-\d+\s+)+/, '');
  return { file, title: titleWithoutIds, rules: [...new Set(rules)] };
}

/** Returns `ENG` for `ENG-5`. Other text of this form, such as SHA-256, results in a prefix that no rule has. */
function prefixOf(id) {
  return id.slice(0, id.indexOf('-'));
}

/** For calls such as `it(…)` and `describe.only(…)`: the function's name, and its first argument as the title. */
function mochaCall(node) {
  if (!ts.isCallExpression(node) || node.arguments.length === 0) return null;
  const callee = ts.isPropertyAccessExpression(node.expression)
    ? node.expression.expression
    : node.expression;
  if (!ts.isIdentifier(callee) || !(SUITE_FUNCTIONS.has(callee.text) || TEST_FUNCTIONS.has(callee.text)))
    return null;
  return { name: callee.text, title: node.arguments[0] };
}

/** Returns the title with `…` for each inserted value, or null if the title is not a text literal. */
function titleOf(node) {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (!ts.isTemplateExpression(node)) return null;
  return node.head.text + node.templateSpans.map((span) => `…${span.literal.text}`).join('');
}

process.exitCode = main(process.argv.slice(2));
