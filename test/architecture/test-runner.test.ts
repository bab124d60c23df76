/** The runner of the tests, as a developer calls it. Its test files stand in a hidden folder, which no run searches. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../bin/test/runs.ts';

const FILES = {
  pure: `import { noteFigure } from '../support/run/figures.ts'; it('adds', () => noteFigure('rows', '7'));`,
  stored: `import '../support/run/servers.ts'; it('stores', () => {});`,
  focused: `it.only('chosen', () => {}); it('other', () => {});`,
  random: `import * as fc from 'fast-check';
    import { assertProperty } from '../support/run/properties.ts';
    const both = (value) => ({ short: value, full: value });
    const size = { runs: both(100), runsMin: both(100), limitMs: both(0) };
    const refuse = (number) => { if (number >= 42) throw new Error('too high'); };
    it('plain', () => { throw new Error('not random'); });
    it('long', () => fc.assert(fc.property(fc.constant('x'.repeat(3000)), fc.nat(), (_, number) => refuse(number))));
    it('late', function () {
      let hasFailed = false;
      return assertProperty('late', size, fc.constantFrom(42, 43, 44), async (number) => {
        hasFailed ||= number > 42;
        if (number > 42) refuse(number);
        if (hasFailed) await new Promise(() => this.timeout(1));
      });
    });`,
};

describe('architecture: the runner of the tests', () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(PROJECT_FOLDER, 'test/.runner-'));
    for (const [name, code] of Object.entries(FILES)) writeFileSync(join(folder, `${name}.mjs`), code);
  });
  after(() => rmSync(folder, { recursive: true }));

  const run = (names: (keyof typeof FILES)[], variables: Record<string, string> = {}) =>
    spawnSync(process.execPath, ['bin/run-tests.mjs', ...names.map((name) => join(folder, `${name}.mjs`))], {
      cwd: PROJECT_FOLDER,
      encoding: 'utf8',
      env: { PATH: process.env.PATH, ...variables },
    });

  it('without servers, the unit tests pass, and the run then fails with the cause as its last lines', () => {
    const { status, stdout } = run(['pure', 'stored'], { DATABASE_URL: 'none', REDIS_URL: 'none' });
    expect(stdout).to.contain('1 passing').and.not.to.contain('failing');
    expect(stdout).to.match(/1 of 2 test files were not run.*\nDATABASE_URL is not an address.*\n$/);
    expect(status).to.equal(1);
  });

  it('outside CI, a run allows .only, and prints its slowest files and its duration, but no figures', () => {
    const { status, stdout } = run(['pure', 'focused']);
    expect(stdout).to.match(
      /Slowest files:\n(.* s .*mjs\n){2}\n2 passed, 0 failed\nThe run took \d+ min \d+ s/,
    );
    expect(stdout).not.to.contain('Measured:');
    expect(status).to.equal(0);
  });

  it('in CI, .only fails its file, and no lane crashes', () => {
    const { status, stdout } = run(['pure', 'focused'], { CI: 'true' });
    expect(stdout)
      .to.contain('`.only` forbidden')
      .and.to.contain('1 passed, 1 failed')
      .and.not.to.contain('Lane');
    expect(status).to.equal(1);
    expect(run(['focused'], { CI: 'true' }).stderr).to.contain('`.only` forbidden');
  });

  it('a run whose lanes all end says that it was not interrupted, so that its part gets into the report', () => {
    const code = `const { runInLanes } = await import('./bin/test/lanes.mjs');
      const { isInterrupted } = await runInLanes([process.argv[2]], 1);
      console.log('interrupted:', isInterrupted);`;
    const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-', join(folder, 'pure.mjs')], {
      cwd: PROJECT_FOLDER,
      encoding: 'utf8',
      input: code,
      env: { PATH: process.env.PATH },
    });
    expect(stdout).to.contain('1 of 1 tests').and.to.contain('interrupted: false');
  });

  it('the report names the seed and the whole smallest history of each failed random test, also after a timeout', () => {
    const { status, stdout } = run(['pure', 'random'], { ROOFTALLY_TEST_SEED: '-5' });
    const [, long, late, ...others] = stdout.split('A random test failed in ');
    expect(long).to.match(
      /: long\n.*seed: -5,.*\["x{3000}",42\].*too high\nRepeat: ROOFTALLY_TEST_SEED=-5 npm test --/s,
    );
    expect(late).to.match(/: late\n.*seed: -5 .*Smallest counterexample so far: \[4[34]\]/s);
    expect([others, status]).to.deep.equal([[], 1]);
  });

  it('figures are printed on request', () => {
    expect(run(['pure'], { ROOFTALLY_TEST_FIGURES: '1' }).stdout).to.contain('Measured: rows → 7');
  });
});
