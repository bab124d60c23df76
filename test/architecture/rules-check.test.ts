// `bin/check-rules.mjs` compares the headings of the rules with the titles of the tests. Each test runs it on a small
// example folder.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect } from 'chai';

const PROGRAM = resolve(import.meta.dirname, '../../bin/check-rules.mjs');
const RULES = '# Engine\n\n### ENG-1: A row has columns, or not\n\nWhy it is so.\n';
const ENG_1 = `describe('tasks', () => { it('ENG-1 a row has columns', () => {}); });`;

interface Ended {
  readonly code: number;
  readonly said: string;
}

describe('architecture: every rule has a test', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-rules-'));
    put('docs/development/rules/engine.md', RULES);
    put('test/one.test.ts', ENG_1);
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  function put(file: string, text: string): void {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }

  const run = (): Promise<Ended> =>
    new Promise((done) => {
      execFile(process.execPath, [PROGRAM, folder], (error, _out, said) => {
        done({ code: error === null ? 0 : Number(error.code), said });
      });
    });

  it('a rule that a test names is accepted', async () => {
    expect(await run()).to.deep.equal({ code: 0, said: '' });
  });

  it('ids are found in groups, in templates and after "only", but SHA-256 is not taken for one', async () => {
    put('docs/development/rules/engine.md', `${RULES}\n### ENG-2: Two\n`);
    put('docs/development/rules/pushes.md', '### DIF-3: Three\n');
    const group = "describe('ENG-2 in a group', () => { it('inherits a SHA-256 digest', () => {}); });";
    put('test/two.test.ts', `${group} it.only(\`DIF-3 a month of \${month} is\`, () => {});`);
    expect(await run()).to.deep.equal({ code: 0, said: '' });
  });

  it('a test that names an unknown rule is refused', async () => {
    put('test/two.test.ts', "it('ENG-9 no such rule', () => {});");
    const { code, said } = await run();
    expect(code).to.equal(1);
    expect(said).to.equal(
      'test/two.test.ts: "no such rule" names ENG-9, which has no heading in docs/development/rules/\n',
    );
  });

  it('a rule without a test is refused', async () => {
    put('docs/development/rules/pushes.md', '### ENG-3: Three\n');
    const { code, said } = await run();
    expect(code).to.equal(1);
    expect(said).to.match(/^ENG-3 has no test/);
  });

  it('a rule that is described twice is refused', async () => {
    put('docs/development/rules/pushes.md', '### ENG-1: One again\n');
    const { code, said } = await run();
    expect(code).to.equal(1);
    expect(said).to.match(/^ENG-1 stands in docs\/development\/rules\/ twice/);
  });
});
