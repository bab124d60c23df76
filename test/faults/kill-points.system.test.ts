/**
 * A real process is killed between two commits, at each point that a push reaches, before anything that follows the
 * commit. Other processes find the work that it left: nothing is lost, and every effect happens once. The short run does
 * this at the end of each stage's work, and checks that the list of points is complete.
 *
 * `untilKilledAt` starts a process that kills itself at the named point. The tests of a worker depend on their order:
 * each kill leaves an unfinished push in `pushes`; the next test lets a healthy worker finish them all, and records the
 * points that it passes; the last compares these with `WORKER_POINTS`.
 */
import { readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { AS, sql } from '../../src/store/statement.ts';
import { countEffects, listDifferenceVersions } from '../support/checks/effects.ts';
import { Partners, PushCompletions, Pushes } from '../support/database/tables.ts';
import { KILLABLE, untilApiKilledAt, untilKilledAt } from '../support/faults/killed-process.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { selectKillPoints } from '../support/run/full-run.ts';
import {
  assertConsistent,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { spawnServe, startWorkerProcess } from '../support/system/worker-process.ts';

const MONTHS = ['2026-01', '2026-02'];
const STATIONS = 3;
const ROWS = STATIONS * MONTHS.length;
const DEATH_DEADLINE_MS = 60_000;

/** Each point consists of a transaction's name, its stage, and the moment (see `test/support/faults/kill-point.ts`). */
const WORKER_POINTS = [
  'take slot bill-station committed',
  'run tasks bill-station before commit',
  'run tasks bill-station committed',
  'give back slot bill-station committed',
  'take slot income-diff committed',
  'close segment income-diff before commit',
  'close segment income-diff committed',
  'claim tasks income-diff committed',
  'run tasks income-diff before commit',
  'run tasks income-diff committed',
  'give back slot income-diff committed',
  'take slot account-shard committed',
  'run tasks account-shard before commit',
  'run tasks account-shard committed',
  'give back slot account-shard committed',
  'take slot bill-snapshot committed',
  'run tasks bill-snapshot before commit',
  'run tasks bill-snapshot committed',
  'give back slot bill-snapshot committed',
] as const;

/** A worker that continues with the tasks that it has created (ENG-20) does everything in this transaction. */
const COMBINED_POINTS = ['run tasks bill-station before commit', 'run tasks bill-station committed'] as const;

interface Pushed {
  readonly roofs: Roofs;
  readonly pushId: string;
}

async function accept(system: TestSystem): Promise<Pushed> {
  const roofs = await makeRoofs(system.store, { stations: STATIONS, months: MONTHS });
  const reply = await push(system.url, roofs.partner.key, roofs.pushOf());
  expect(reply.body.code).to.equal('ACCEPTED');
  return { roofs, pushId: reply.body.pushId };
}

async function setPaused(system: TestSystem, { roofs }: Pushed, paused: boolean): Promise<void> {
  await system.store.changeExactly(
    1,
    'pausing a partner',
    sql`UPDATE ${Partners} SET ${Partners.paused} = ${paused ? 1 : 0}
         WHERE ${Partners.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
  );
}

/** Each row is written once, no failed attempt is counted, and no task is left unfinished. */
const EXPECTED_EFFECTS = {
  bills: ROWS,
  accountLogs: STATIONS,
  handedOver: STATIONS,
  refreshes: STATIONS,
  attemptsSpent: 0,
  open: 0,
};

/** Each effect of the push happened, and none twice. */
async function assertDoneOnce(system: TestSystem, { roofs, pushId }: Pushed): Promise<void> {
  const { partnerOrgId } = roofs.partner;
  expect(await countEffects(system.store, { partnerOrgId, pushId })).to.include(EXPECTED_EFFECTS);
  // The version of a difference counts how often it was written.
  expect(await listDifferenceVersions(system.store, partnerOrgId)).to.deep.equal(Array(ROWS).fill(1));
}

describe('kill -9 between two commits', function () {
  this.timeout(120_000);

  for (const [combineStages, points] of [
    [false, WORKER_POINTS],
    [true, COMBINED_POINTS],
  ] as const)
    describe(combineStages ? 'of a worker that runs all stages in one transaction' : 'of a worker', () => {
      const environment = { ROOFTALLY_COMBINE_STAGES: String(combineStages) };
      let system: TestSystem;
      const pushes: Pushed[] = [];
      const pointsFile = join(tmpdir(), `rooftally-points-${process.pid}`);
      before(async () => {
        system = await startTestSystem({ roles: ['api', 'scheduler'], environment });
      });
      after(async () => {
        await system.stop();
        await rm(pointsFile, { force: true });
      });

      // The full run uses all points, and the short run only those that match.
      for (const point of selectKillPoints<string>(points, (one) => /^run tasks .* committed$/.test(one))) {
        it(`ENG-2 ENG-11 at "${point}": the places add up at this moment`, async () => {
          const pushed = await accept(system);
          pushes.push(pushed);
          await untilKilledAt(system, point);
          await assertConsistent(system.store);
          // Keeps the next killed workers away from this push: a task fails after three crashes (ENG-11).
          await setPaused(system, pushed, true);
        });
      }

      it('ENG-2 ENG-11 STA-16 another worker finds all the work: each push is complete, and each effect happened once', async () => {
        // No worker has begun this push, so the next worker reaches every point.
        pushes.push(await accept(system));
        const successor = await startWorkerProcess(
          system,
          'heir',
          { TEST_POINTS_FILE: pointsFile },
          KILLABLE,
        );
        try {
          for (const pushed of pushes) await setPaused(system, pushed, false);
          for (const pushed of pushes) {
            const done = await untilDone(system.url, pushed.roofs.partner.key, pushed.pushId, 60_000);
            expect(done.state).to.equal('COMPLETE');
            expect(await placesOf(system.store, pushed.pushId)).to.deep.equal({ CURRENT: ROWS });
            await assertDoneOnce(system, pushed);
          }
        } finally {
          successor.kill('SIGTERM');
          await successor.exited;
        }
        await assertConsistent(system.store);
      });

      if (combineStages) return;
      it('ENG-2 the list of kill points has every commit of a push', async () => {
        const recorded = new Set((await readFile(pointsFile, 'utf8')).trim().split('\n'));
        // Leaves out the commits at the start of a process, and those after an error with an unknown result.
        const commitsOfPush = [...recorded].filter(
          (point) =>
            point.endsWith('committed') &&
            !/^(migrate|shut out releases|look for locked row|check row locks|note release|notice restore|check last commit)/.test(
              point,
            ),
        );
        const listedCommits = WORKER_POINTS.filter((point) => point.endsWith('committed'));
        expect(commitsOfPush.sort()).to.deep.equal([...listedCommits].sort());
      });
    });

  describe('kill -9 of an API process', () => {
    for (const point of ['accept push bill-station before commit', 'accept push bill-station committed']) {
      it(`ING-2 ING-6 at "${point}": the client gets no response and repeats the request, and there is one push`, async () => {
        const system = await startTestSystem({ roles: ['api', 'worker', 'scheduler'] });
        try {
          const roofs = await makeRoofs(system.store, { stations: STATIONS, months: MONTHS });
          await untilApiKilledAt(system, point, (url) =>
            push(url, roofs.partner.key, roofs.pushOf(), 'asked-twice'),
          );
          // The answer is 409 as long as the killed request still holds the key.
          const again = await until('the idempotency key to be free', 30_000, async () => {
            const reply = await push(system.url, roofs.partner.key, roofs.pushOf(), 'asked-twice');
            return reply.status === 409 ? null : reply;
          });
          expect(again.body.code).to.equal(point.endsWith('committed') ? 'IDEMPOTENCY' : 'ACCEPTED');
          const { pushId } = again.body;
          await untilDone(system.url, roofs.partner.key, pushId);
          await assertDoneOnce(system, { roofs, pushId });
          const { n } = await system.store.one(sql`SELECT COUNT(*) ${AS.text('n')} FROM ${Pushes}`);
          expect(Number(n)).to.equal(1);
          await assertConsistent(system.store);
        } finally {
          await system.stop();
        }
      });
    }
  });

  describe('kill -9 of the scheduler', () => {
    it('COV-4 ENG-7 at "complete push committed": another one is elected, and no completion is numbered twice', async () => {
      const system = await startTestSystem({ roles: ['api', 'worker'] });
      try {
        const pushed = await accept(system);
        await untilKilledAt(system, 'complete push committed', { role: 'scheduler' });
        const successor = spawnServe(system, 'heir', { role: 'scheduler' });
        try {
          const second = await accept(system);
          await until('the second push to be numbered', DEATH_DEADLINE_MS, async () =>
            (await completionsOf(system, second.pushId)).length > 0 ? true : null,
          );
          expect(await completionsOf(system, pushed.pushId)).to.deep.equal([1]);
          expect(await completionsOf(system, second.pushId)).to.deep.equal([1]);
        } finally {
          successor.child.kill('SIGTERM');
          await successor.exited;
        }
        await assertConsistent(system.store);
      } finally {
        await system.stop();
      }
    });
  });
});

async function completionsOf(system: TestSystem, pushId: string): Promise<number[]> {
  const rows = await system.store.many(
    sql`SELECT ${PushCompletions.completionNo.as('no')} FROM ${PushCompletions}
         WHERE ${PushCompletions.pushId} = ${pushId} ORDER BY ${PushCompletions.completionNo}`,
  );
  return rows.map(({ no }) => Number(no));
}
