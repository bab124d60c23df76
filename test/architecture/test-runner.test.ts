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

  it('figures are printed on request', () => {
    expect(run(['pure'], { ROOFTALLY_TEST_FIGURES: '1' }).stdout).to.contain('Measured: rows → 7');
  });
});
