/**
 * `rooftally verify` as a separate process, on a correct database, an inconsistent one, and one that does not belong
 * to Rooftally.
 */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { rules } from '../../src/actions/inspection/all.ts';
import { verifyText } from '../../src/cli/commands/verify.ts';
import type { RuleResult } from '../../src/domain/inspection/inspection.ts';
import { sql } from '../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Guards, InspectionRuns, Locks } from '../support/database/tables.ts';
import { makeBillLock } from '../support/rows/factory.ts';

const MAIN = fileURLToPath(new URL('../../src/cli/main.ts', import.meta.url));

interface Ended {
  readonly code: number;
  readonly output: string;
}

function verify(databaseUrl: string, ...args: string[]): Promise<Ended> {
  const environment = { ...process.env, DATABASE_URL: databaseUrl, REDIS_URL: '' };
  return new Promise((resolve) => {
    execFile(process.execPath, [MAIN, 'verify', ...args], { env: environment }, (error, stdout) => {
      resolve({ code: error === null ? 0 : Number(error.code), output: stdout });
    });
  });
}

describe('inspection: rooftally verify', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
  });
  after(() => testStore.drop());

  it('INV-1 the exit code is 0 if nothing is found; the command needs no Redis and writes nothing', async () => {
    const { code, output } = await verify(testStore.databaseUrl);
    expect(output.trim().split('\n').at(-1)).to.equal(`VERIFIED: ${rules.length} rules, no findings`);
    for (const rule of rules) expect(output).to.match(new RegExp(`OK +${rule.code} `));
    expect(code).to.equal(0);
    expect(await testStore.store.many(sql`SELECT ${InspectionRuns.id} FROM ${InspectionRuns}`)).to.deep.equal(
      [],
    );
  });

  it('INV-1 the exit code is 1 if a rule has findings; the output shows the finding, why it matters and what to do', async () => {
    const lock = { platformStationId: '5', month: '2026-01' };
    // A lock of an order that does not exist. It is found by LOCK_WITHOUT_SUBMIT, which is `rules[0]`.
    const lockId = await makeBillLock(testStore.store, lock, { payment_order_id: '404' });
    const { code, output } = await verify(testStore.databaseUrl);
    expect(code).to.equal(1);
    expect(output).to.match(/1 finding +LOCK_WITHOUT_SUBMIT/);
    expect(output).to.include(`BILL_LOCK ${lockId}`);
    expect(output).to.include(rules[0]!.whatToDo.en);
    expect(output.trim().split('\n').at(-1)).to.match(
      /^NOT VERIFIED: .* 1 with findings, 0 that could not be checked$/,
    );
    const json = await verify(testStore.databaseUrl, '--json');
    expect(json.code).to.equal(1);
    const report = JSON.parse(json.output) as { verdict: string; results: RuleResult[] };
    expect(report.verdict).to.equal('NOT_VERIFIED');
    expect(
      report.results.filter(({ outcome }) => outcome !== 'OK').map(({ code: rule }) => rule),
    ).to.deep.equal(['LOCK_WITHOUT_SUBMIT']);
    await testStore.store.change(sql`DELETE FROM ${Locks}`);
  });

  it('INV-1 the exit code is 1 if a rule could not be checked, even without findings', async () => {
    await testStore.store.change(sql`RENAME TABLE ${Guards} TO station_guard_away`);
    const { code, output } = await verify(testStore.databaseUrl);
    await testStore.store.change(sql`RENAME TABLE station_guard_away TO station_guard`);
    expect(code).to.equal(1);
    expect(output).to.match(/BROKEN +GUARD_WITHOUT_STATION/);
    expect(output.trim().split('\n').at(-1)).to.match(
      /^NOT VERIFIED: .* 0 with findings, 1 that could not be checked$/,
    );
  });

  it('INV-1 if there are many findings, some are shown, with the number of the others', () => {
    const findings = Array.from({ length: 9 }, (_, index) => ({
      targetType: 'BILL_LOCK',
      targetId: `${index}`,
      detail: {},
    }));
    const found: RuleResult = {
      code: rules[0]!.code,
      outcome: 'FINDINGS',
      findingCount: 1_234,
      findings,
      tookMs: 1,
      error: null,
    };
    const lines = verifyText(rules, [found]);
    // At most five findings of a rule are printed, so 1,234 − 5 remain.
    expect(lines.filter((line) => line.startsWith('  BILL_LOCK'))).to.have.length(5);
    expect(lines).to.include('  and 1,229 more');
  });
});
