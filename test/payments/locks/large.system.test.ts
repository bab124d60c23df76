/**
 * A release of many locks, whose worker dies halfway. MySQL’s own statistics count the rows that it reads.
 *
 * A batch is here the group of locks that one transaction releases; only `readBatch` and `batch` mean the progress row
 * of the phase. The long `sliceMs` lets a worker do all batches in one turn.
 */
import { expect } from 'chai';
import { AS, sql } from '../../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import { Locks } from '../../support/database/tables.ts';
import { endLease, readTask, slotOf, statusOf } from '../../support/engine/engine.ts';
import { DyingStore } from '../../support/faults/dying-store.ts';
import { makeLocks, makeSubmit, PAYMENT_PARTNER, readBatch } from '../../support/rows/payment-factory.ts';
import { noteFigure } from '../../support/run/figures.ts';
import { FULL_RUN, sizeOf } from '../../support/run/full-run.ts';
import {
  makeRelease,
  makeReleaseSlots,
  makeWorker,
  type ReleaseWorker,
} from '../../support/worlds/release-world.ts';

const BATCHES = 200;
const BATCH_SIZE = sizeOf({ short: 100, full: 1_000 });
const LOCKS = BATCHES * BATCH_SIZE;
const BATCHES_BEFORE_DEATH = BATCHES / 2;
/** A lock is read to find it, to release it, and when what is left is counted. */
const READS_PER_LOCK_MAX = 5;
/** The full run compares the median times of this many first and last batches, and allows the factor below. */
const BATCHES_COMPARED = 20;
const SLOWER_AT_MOST = 1.3;

describe('lock release: many locks of one submit', function () {
  this.timeout(240_000);
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore({}, { isNew: true });
    await makeReleaseSlots(testStore.store);
  });
  after(() => testStore.drop());

  it('LCK-16 no transaction changes more than one group; after a crash the release continues at its position and reads nothing twice', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_size: BATCH_SIZE } });
    const ids = await makeLocks(store, submit, LOCKS);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');

    await store.change(sql`TRUNCATE performance_schema.events_statements_summary_by_digest`);
    // One transaction takes the slot and claims, then each batch is one.
    const dying = new DyingStore(store.orm).dieAfter(1 + BATCHES_BEFORE_DEATH);
    const first = makeWorker(dying, { worker: 'first', limits: { sliceMs: 600_000 } });
    await first.work();

    const cursor = ids[BATCHES_BEFORE_DEATH * BATCH_SIZE - 1];
    const dead = await readTask(store, code);
    expect(dead.result).to.deep.equal({
      cursor,
      releasedCount: BATCHES_BEFORE_DEATH * BATCH_SIZE,
      batchCount: BATCHES_BEFORE_DEATH,
    });
    expect(await statusOf(store, code)).to.equal('RUNNING');
    expect((await readBatch(store, submit.versionId)).lastItemId).to.equal(cursor);

    await endLease(store, slotOf(1, PAYMENT_PARTNER, 'lock-release'));
    const second = makeWorker(store, { worker: 'second', limits: { sliceMs: 600_000 } });
    expect(await second.work()).to.equal('IDLE');
    expect(await statusOf(store, code)).to.equal('SUCCESS');
    expect((await readTask(store, code)).result).to.deep.equal({
      cursor: ids.at(-1),
      releasedCount: LOCKS,
      batchCount: LOCKS / BATCH_SIZE,
    });
    expect(await readBatch(store, submit.versionId)).to.deep.include({
      status: 'DONE',
      processedCount: LOCKS,
    });
    const { rowsRead } = await store.one(
      sql`SELECT SUM(sum_rows_examined) ${AS.text('rowsRead')}
            FROM performance_schema.events_statements_summary_by_digest
           WHERE schema_name = DATABASE() AND digest_text LIKE '%bill_lock%'`,
    );
    expect(Number(rowsRead) / LOCKS, 'how often each lock was read').to.be.within(1, READS_PER_LOCK_MAX);
    // All locks of one statement get the same release time. So the locks with equal times show the size of a batch.
    const { most } = await store.one(
      sql`SELECT MAX(locks) ${AS.text('most')} FROM (SELECT COUNT(*) locks FROM ${Locks}
         WHERE ${Locks.paymentOrderId} = ${submit.orderId} AND ${Locks.lockStatus} = 'RELEASED'
        GROUP BY ${Locks.releaseTime}) per_statement`,
    );
    expect(Number(most)).to.equal(BATCH_SIZE);

    const times = [first, second].flatMap(continuedMs);
    expect(times).to.have.length(LOCKS / BATCH_SIZE);
    if (FULL_RUN) await expectAsQuickAsFirst(times);
  });

  async function expectAsQuickAsFirst(times: readonly number[]): Promise<void> {
    const early = median(times.slice(0, BATCHES_COMPARED));
    const late = median(times.slice(-BATCHES_COMPARED));
    // If the last batches were slower, the machine may have become busy. Then compare with a new submit instead.
    const fresh = late <= early * SLOWER_AT_MOST ? early : await timeFirstBatches();
    const figures = `first batches ${early.toFixed(1)} ms, last ${late.toFixed(1)} ms, first of a fresh one ${fresh.toFixed(1)} ms`;
    noteFigure('a release batch of 1000 locks', figures);
    expect(late, figures).to.be.at.most(fresh * SLOWER_AT_MOST);
  }

  /** @returns the median time of the first batches of another submit, in ms */
  async function timeFirstBatches(): Promise<number> {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_size: BATCH_SIZE } });
    await makeLocks(store, submit, BATCHES_COMPARED * BATCH_SIZE);
    await makeRelease(store, submit, 'BUILD_FAILED');
    const worker = makeWorker(store, { worker: 'third', limits: { sliceMs: 600_000 } });
    await worker.work();
    const times = continuedMs(worker);
    expect(times).to.have.length(BATCHES_COMPARED);
    return median(times);
  }
});

/** How long each batch took that was not the run's last step. */
function continuedMs({ observed }: ReleaseWorker): number[] {
  return observed
    .of('ended')
    .filter(([, label]) => label === 'continued')
    .map(([, , , tookMs]) => tookMs as number);
}

function median(numbers: readonly number[]): number {
  const sorted = [...numbers].sort((left, right) => left - right);
  return sorted[Math.floor(sorted.length / 2)]!;
}
