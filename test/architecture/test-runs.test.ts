/** Which files each test run has, in which order, and what it reports. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { dropWithoutBrowser } from '../../bin/test/browser.ts';
import { NOT_RUN, sectionIn, withSection } from '../../bin/test/report.ts';
import { FULL_PARTS, filesOf, MAIN, SHORT_SYSTEM, SYSTEM } from '../../bin/test/runs.ts';
import { halfOf, readTimes, slowestFirst } from '../../bin/test/times.ts';
import { isUnitTest } from '../../bin/test/unit-tests.ts';
import { parseOperatingSystem } from '../../src/stack/operating-system.ts';

describe('architecture: the runs of the tests', () => {
  it('the slowest files begin first, and a new file needs no record', () => {
    const times = { short: { quick: 1, slow: 9, deleted: 5 }, full: {} };
    expect(slowestFirst({ ...MAIN, files: ['quick', 'slow', 'new'] }, times)).to.deep.equal([
      'new',
      'slow',
      'quick',
    ]);
  });

  it('the halves of the system tests have each file once', () => {
    const halves = ([1, 2] as const).map((half) => halfOf(SYSTEM, half, readTimes()));
    expect(halves.flat()).to.have.members([...SYSTEM.files]);
  });

  it('each system test is either in the short run or in the full run’s part `long`', () => {
    expect([...SHORT_SYSTEM.files, ...FULL_PARTS.long!.files]).to.have.members([...SYSTEM.files]);
  });

  it('the halves share the slow files evenly', () => {
    const times = { short: { a: 4, b: 3, c: 2, d: 1 }, full: {} };
    expect(halfOf({ ...SYSTEM, files: ['b', 'a', 'd', 'c'] }, 1, times)).to.deep.equal(['a', 'd']);
  });

  it('the tests of pure rules are unit tests, and no file that imports a server or the browser is one', () => {
    expect(filesOf('test/domain/*.test.ts').filter((file) => !isUnitTest(file))).to.deep.equal([]);
    const support = filesOf(
      'test/support/*/{database,small-stack,redis-process,prometheus,shared-browser}.ts',
    );
    expect(support).to.have.length(5);
    expect([...support, 'test/ledger/difference.test.ts'].filter(isUnitTest)).to.deep.equal([]);
  });

  it('each file of the full run is in one part, and so is each that only the full run has in part', () => {
    const inParts = Object.values(FULL_PARTS).flatMap(({ files, isFull }) => (isFull ? files : []));
    expect(inParts.filter((file, at) => inParts.indexOf(file) < at)).to.deep.equal([]);
    const needsFullRun = (file: string) =>
      file.endsWith('.full.test.ts') || /^\s*if \(FULL_RUN\)/m.test(readFileSync(file, 'utf8'));
    expect(
      filesOf('test/**/*.test.ts').filter((file) => needsFullRun(file) && !inParts.includes(file)),
    ).to.deep.equal([]);
  });

  it('a part writes its own section of the report, with its commit and without figures, and leaves the others', () => {
    const result = {
      passed: 3,
      failed: 0,
      randomFailures: [],
      durationMs: 90_000,
      output: 'Measured: rows → 7',
    };
    const first = withSection('', 'lists', { ...result, commit: 'aaaa' });
    const second = withSection(first, 'faults', { ...result, commit: 'bbbb' });
    expect(sectionIn(second, 'lists'))
      .to.contain('commit aaaa: 3 passed, 0 failed, in 1.5 minutes')
      .and.not.to.contain('rows');
    expect(sectionIn(second, 'faults')).to.contain('commit bbbb');
    expect(sectionIn(second, 'growth')).to.equal(NOT_RUN);
  });

  it('a failed random test stays in its part’s section when another part runs', () => {
    const result = { commit: 'aaaa', passed: 3, failed: 1, durationMs: 90_000, output: '' };
    const randomFailures = ['{ seed: 7 }\n## lists\nCounterexample: [1]'];
    const first = withSection('', 'rules', { ...result, randomFailures });
    const second = withSection(first, 'lists', { ...result, randomFailures: [] });
    expect(sectionIn(second, 'rules')).to.match(/seed: 7.*Counterexample: \[1\]$/s);
  });

  it('without a browser its tests are skipped with one sentence, but never in CI', async () => {
    const files = ['test/console/routine-month.test.ts', 'test/domain/money.test.ts'];
    const logged: string[] = [];
    const drop = (environment: Record<string, string>) =>
      dropWithoutBrowser(files, {
        environment,
        system: parseOperatingSystem('linux', 'ID=rocky'),
        log: (line) => logged.push(line),
      });
    expect(await drop({})).to.deep.equal(['test/domain/money.test.ts']);
    expect(logged).to.have.length(1);
    expect(logged[0]).to.match(/^The tests in the browser are skipped, because no Chrome/);
    expect(await drop({ CI: 'true' }).catch(String)).to.contain('CI must run the tests in the browser');
  });
});
