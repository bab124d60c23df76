/**
 * Bills without a pre-rent check, because they are older than the rule or were refreshed by an older process, get
 * their check (ACC-16).
 *
 * The job searches the differences, and requests a full refresh (`account-full`) for each partner that it finds.
 * `restMs` is its pause between two searches. A job remembers its requests, so `runNewJob` acts like a new process.
 */

import { expect } from 'chai';
import { askPreRentChecks } from '../../src/actions/ledger/jobs/ask-pre-rent-checks.ts';
import { funnelStageNumber, Place } from '../../src/domain/pushes/place.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { Push, PushedRowPlace } from '../../src/store/entities/push.ts';
import { BEFORE_ALL } from '../../src/store/inspection/key-ranges.ts';
import { listPartnersWithUncheckedBills } from '../../src/store/ledger/unchecked-bills.ts';
import { alias, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { Differences, PartnerBills } from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import { changeTasks, listTasks } from '../support/engine/tasks.ts';
import { makeMapping } from '../support/rows/factory.ts';
import { acceptPush, bill, makeStagedPartner, openStages, type Stages } from '../support/worlds/stages.ts';

const push = alias(Push, 'p');
const rowPlace = alias(PushedRowPlace, 'w');

const MONTHS = ['2026-01', '2026-02', '2026-03'];

describe('scheduler: missing pre-rent checks', () => {
  let stages: Stages;
  let store: Store;
  before(async () => {
    stages = await openStages();
    store = stages.store;
  });
  after(() => stages.close());
  beforeEach(() => store.change(sql`DELETE FROM ${Differences}`));

  /** Creates a partner with three bills, processed up to `upTo`, and removes the results of their check. */
  async function makeUnchecked(flow = 'ENABLED', upTo: 'bill-snapshot' | 'income-diff' = 'bill-snapshot') {
    const { partnerOrgId } = await makeStagedPartner(store, { payment_flow: flow });
    const mapping = await makeMapping(store, partnerOrgId);
    await acceptPush(store, partnerOrgId, [{ mapping, bills: MONTHS.map((month) => bill(month)) }]);
    await stages.turnsUpTo(upTo, partnerOrgId);
    await store.change(
      sql`UPDATE ${Differences} SET ${Differences.preRentCheckResult} = NULL
           WHERE ${Differences.partnerOrgId} = ${partnerOrgId}`,
    );
    return partnerOrgId;
  }
  const refreshesOf = async (partnerOrgId: string) =>
    (await listTasks(store, { partnerOrgId, stage: 'account-full' })).map((task) => task.status);
  const resultsOf = async (partnerOrgId: string) =>
    (
      await store.many(
        sql`SELECT DISTINCT ${Differences.preRentCheckResult.as('result')} FROM ${Differences}
             WHERE ${Differences.partnerOrgId} = ${partnerOrgId}`,
      )
    ).map((row) => row.result);
  const runNewJob = (options = {}) => askPreRentChecks({ restMs: 0, ...options }).runOnce(stages.engine);

  it('ACC-16 ACC-14 one refresh is requested for their partner, even if several processes look at the same time; afterwards nothing is left to request', async () => {
    const partners = [await makeUnchecked(), await makeUnchecked()];
    await Promise.all([runNewJob(), runNewJob(), runNewJob(), runNewJob()]);
    for (const partner of partners) {
      expect(await refreshesOf(partner)).to.deep.equal([TaskStatus.PENDING]);
      await stages.turn('account-full', partner);
      expect(await resultsOf(partner)).to.deep.equal(['PASS']);
    }
    await runNewJob();
    for (const partner of partners) expect(await refreshesOf(partner)).to.deep.equal([TaskStatus.SUCCESS]);
  });

  it('ACC-16 a large table is searched a few ranges at a time, and from the beginning again after its end', async () => {
    const partners = [await makeUnchecked(), await makeUnchecked()];
    // Each run examines two of the six differences. The first three belong to the first partner.
    const job = askPreRentChecks({ restMs: 0, keysPerRange: 1, rangesPerRun: 2 });
    await job.runOnce(stages.engine);
    expect([await refreshesOf(partners[0]!), await refreshesOf(partners[1]!)]).to.deep.equal([
      [TaskStatus.PENDING],
      [],
    ]);
    for (let looks = 0; looks < 3; looks++) await job.runOnce(stages.engine);
    expect(await refreshesOf(partners[1]!)).to.deep.equal([TaskStatus.PENDING]);
  });

  it('ACC-16 if the bills of a partner still have no result, another refresh is requested later, but not each time', async () => {
    const partner = await makeUnchecked();
    const job = askPreRentChecks({ restMs: 0 });
    await job.runOnce(stages.engine);
    // As a process that does not know the rule would leave it.
    await changeTasks(
      store,
      { partnerOrgId: partner, stage: 'account-full' },
      { status: TaskStatus.SUCCESS },
    );
    await job.runOnce(stages.engine);
    expect(await refreshesOf(partner)).to.have.length(1);
    await runNewJob();
    expect(await refreshesOf(partner), 'by another process').to.have.length(2);
  });

  // A bill whose row is SKIPPED is left out like one that still waits for its refresh, unless the bill is verified.
  for (const [verdict, refreshes] of [
    ['VERIFIED', 1],
    ['NOT_VERIFIED', 0],
  ] as const)
    it(`ACC-16 a bill whose refresh was skipped and that has been ${verdict} since: ${refreshes} refresh`, async () => {
      const partner = await makeUnchecked();
      await store.change(
        sql`UPDATE ${rowPlace} JOIN ${push} ON ${push.pushId} = ${rowPlace.pushId}
               SET ${rowPlace.place} = ${Place.SKIPPED}, ${rowPlace.leftAt} = ${funnelStageNumber('valid')}
             WHERE ${push.partnerOrgId} = ${partner}`,
      );
      await store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = ${verdict}
             WHERE ${PartnerBills.partnerOrgId} = ${partner}`,
      );
      await runNewJob();
      expect(await refreshesOf(partner)).to.have.length(refreshes);
    });

  it('ACC-16 bills are ignored if their partner’s payment flow is not enabled, or if their own refresh is still waiting', async () => {
    const partners = [await makeUnchecked('DISABLED'), await makeUnchecked('ENABLED', 'income-diff')];
    await runNewJob();
    for (const partner of partners) expect(await refreshesOf(partner)).to.deep.equal([]);
  });

  it('ACC-16 bills without a deduction need no refresh; a deduction of one fen does', async () => {
    const partner = await makeUnchecked();
    for (const [deduction, refreshes] of [
      ['0.00', 0],
      ['0.01', 1],
    ] as const) {
      await store.change(sql`UPDATE ${Differences} SET ${Differences.partnerDeduction} = ${deduction}`);
      await runNewJob();
      expect(await refreshesOf(partner), deduction).to.have.length(refreshes);
    }
  });

  // Each pair is the time of a run in ms, and the number of refreshes that were requested until then.
  for (const [what, options, counts] of [
    [
      'requests for a partner are ten minutes apart, then twenty',
      { restMs: 0 },
      [
        [0, 1],
        [599_999, 1],
        [600_000, 2],
        [1_799_999, 2],
        [1_800_000, 3],
      ],
    ],
    [
      'searches are ten minutes apart',
      {},
      [
        [0, 1],
        [600_000, 2],
        // This search is too early for a third request, and the next one is ten minutes later.
        [1_300_000, 2],
        [1_899_999, 2],
        [1_900_000, 3],
      ],
    ],
  ] as const)
    it(`ACC-16 ${what}`, async () => {
      const partnerOrgId = await makeUnchecked();
      const job = askPreRentChecks(options);
      await withStoppedClock(async (setMs) => {
        for (const [atMs, refreshes] of counts) {
          setMs(atMs);
          await job.runOnce(stages.engine);
          expect(await refreshesOf(partnerOrgId), `at ${atMs} ms`).to.have.length(refreshes);
          await changeTasks(store, { partnerOrgId, stage: 'account-full' }, { status: TaskStatus.SUCCESS });
        }
      });
    });

  it('ACC-16 a verified bill needs a full refresh unless its own is on the way; so does a bill whose push was removed', async () => {
    const partner = await makeUnchecked();
    const found = () => listPartnersWithUncheckedBills(store, { after: [BEFORE_ALL], upTo: null });
    const places = sql`${rowPlace}
          JOIN ${push} ON ${push.pushId} = ${rowPlace.pushId} AND ${push.partnerOrgId} = ${partner}`;
    await store.change(sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = 'VERIFIED'`);
    for (const [place, leftAt, expected] of [
      ['ACCOUNT_FAILED', funnelStageNumber('refreshed'), [partner]],
      ['DIFF_PENDING', null, []],
      ['ACCOUNT_PENDING', null, []],
    ] as const) {
      await store.change(
        sql`UPDATE ${places} SET ${rowPlace.place} = ${Place[place]}, ${rowPlace.leftAt} = ${leftAt}`,
      );
      expect(await found(), place).to.deep.equal(expected);
    }
    await store.change(sql`DELETE w FROM ${places}`);
    expect(await found()).to.deep.equal([partner]);
  });
});
