/** Scheduled work in a company with two paid months. Faults are planted by SQL, which locks no guard. */
import { expect } from 'chai';
import { setUpCompany, UNWATCHED, type Watcher } from '../../bench/company.ts';
import { monthAt } from '../../bench/company-files.ts';
import { runMonth } from '../../bench/month.ts';
import type { BenchServer } from '../../bench/server.ts';
import { rules } from '../../src/actions/inspection/all.ts';
import { platformAccountTotals } from '../../src/actions/inspection/checks/platform-account-totals.ts';
import { projectionTablesDiffer } from '../../src/actions/inspection/checks/projection-tables-differ.ts';
import { summaryTotals } from '../../src/actions/inspection/checks/summary-totals.ts';
import { inspect } from '../../src/actions/inspection/inspect.ts';
import { askPreRentChecks } from '../../src/actions/ledger/jobs/ask-pre-rent-checks.ts';
import { restingReaders } from '../../src/actions/monitoring/figures.ts';
import { countDueMonths } from '../../src/actions/overview/jobs/count-months.ts';
import { ROUND_NIGHTS } from '../../src/domain/inspection/round.ts';
import { STATION_MONTHS_IN_REQUEST_MAX } from '../../src/domain/overview/month-counts.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { PlatformAccount } from '../../src/store/entities/income.ts';
import { MonthCount } from '../../src/store/entities/month-count.ts';
import { SubmitBatchTable } from '../../src/store/entities/payment.ts';
import { readChanges } from '../../src/store/inspection/changes.ts';
import { FINDINGS_SHOWN_MAX } from '../../src/store/inspection/found.ts';
import { findLatestInspection } from '../../src/store/inspection/inspections.ts';
import { listCountedMonths } from '../../src/store/overview/month-counts.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import {
  ALL_MONTHS,
  guardFromMonth,
  lockGuards,
  NO_MONTH,
  noteChangedMonths,
} from '../../src/store/tasks/guards.ts';
import { memberText } from '../../src/store/text-in-sql.ts';
import { startBenchServer } from '../growth/bench-server.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import {
  Guards,
  InspectionRuns,
  Mappings,
  OpenPushes,
  Orders,
  Partners,
  PlatformBills,
  ProjectDifferences,
  PushCompletions,
  Versions,
} from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import { makeEngine, makeTask } from '../support/engine/engine.ts';
import { changeTasks } from '../support/engine/tasks.ts';
import { makeMappings } from '../support/rows/factory.ts';
import { onDay } from './inspect-set-up.ts';

const ROOFS = FINDINGS_SHOWN_MAX + 10;
const [OLD, NEW] = [monthAt(0), monthAt(1)];

describe('inspection: changed months and the round', () => {
  let server: BenchServer;
  let store: Store;
  let stations: [string, string];
  /** By step of the second month, the months from which stations count as changed. */
  const changedMonths = new Map<string, string[]>();

  before(async function () {
    this.timeout(600_000);
    server = await startBenchServer();
    ({ store } = server);
    const watcher: Watcher = {
      async step(name, parts) {
        await ageGuards();
        await UNWATCHED.step(name, parts);
        changedMonths.set(name, [...new Set((await readChanges(store, '2020-01-01')).fromMonths!.values())]);
      },
    };
    const company = await setUpCompany(server, ROOFS, watcher);
    for (const index of [0, 1]) await runMonth(company, index, watcher);
    await server.stop();
    const mappings = await store.many(
      sql`SELECT ${pick(Mappings, 'platformStationId')} FROM ${Mappings} LIMIT 2`,
    );
    stations = [mappings[0]!.platformStationId!, mappings[1]!.platformStationId!];
    for (const table of [Orders, Versions, alias(SubmitBatchTable), Partners])
      await store.change(sql`UPDATE ${table} SET ${table.updateTime} = '2020-01-01'`);
    await store.change(sql`UPDATE ${PushCompletions} SET ${PushCompletions.completedAt} = '2020-01-01'`);
    await store.change(sql`DELETE FROM ${OpenPushes}`);
  });
  after(() => server[Symbol.asyncDispose]());
  beforeEach(async () => {
    await repair();
    await ageGuards();
    await changeTasks(store, { stage: 'account-shard' }, { status: TaskStatus.SUCCESS });
    await changeTasks(store, { stage: 'account-full' }, { status: TaskStatus.SUCCESS });
    await store.change(sql`DELETE FROM ${InspectionRuns}`);
    expect(await found(0)).to.deep.equal([0, 0]);
  });

  const ageGuards = () =>
    store.change(sql`UPDATE ${Guards} SET ${Guards.lastPeriod} = 0, ${Guards.earlierPeriod} = 0`);
  const touch = (month: string) => lockGuards(store, [guardFromMonth(stations[0], month)]);
  const repair = () => store.change(sql`UPDATE ${PlatformBills} SET ${PlatformBills.paymentStatus} = 'PAID'`);
  const plant = (month: string, station: string | null) =>
    store.change(sql`UPDATE ${PlatformBills} SET ${PlatformBills.paymentStatus} = 'PAYABLE'
      WHERE ${PlatformBills.billYearMonth} = ${month} AND COALESCE(${PlatformBills.smallStationId} = ${station}, TRUE)`);

  /** The numbers of findings of a scheduled run. The first two days are not the turn of either default rule. */
  async function found(day: number, chosen = [projectionTablesDiffer, summaryTotals]) {
    const { results } = await onDay(day, () =>
      inspect(store, chosen, { trigger: 'SCHEDULE', scope: 'CHANGES' }),
    );
    expect(results.flatMap(({ error }) => error ?? [])).to.deep.equal([]);
    return results.map(({ findingCount }) => findingCount);
  }

  async function rowsOf(work: () => Promise<unknown>): Promise<number> {
    const [first, before] = [await countRowsRead(store), await countRowsRead(store)];
    await work();
    return (await countRowsRead(store)) - before - (before - first);
  }

  it('INV-2 each step of a month marks this month as changed, and no earlier one', () => {
    for (const step of ['our own bills', 'push', 'verify', 'submit', 'payment list', 'results'])
      expect(changedMonths.get(step), step).to.deep.equal([NEW]);
  });

  it('INV-2 the next run finds a fault in a changed month, and leaves out other months and stations', async () => {
    for (const month of [OLD, NEW]) for (const station of stations) await plant(month, station);
    await touch(NEW);
    expect(await found(0)).to.deep.equal([1, 0]);
    await touch(OLD);
    await touch(NEW);
    expect(await found(0)).to.deep.equal([2, 0]);
  });

  it('INV-2 a transaction can name its months after it has locked the guards', async () => {
    await plant(OLD, null);
    await store.transaction('test', async (tx) => {
      await lockGuards(
        tx,
        stations.map((id) => guardFromMonth(id, NO_MONTH)),
      );
      await noteChangedMonths(
        tx,
        [OLD, NEW].map((shareMonth) => ({ stationId: stations[0], shareMonth })),
      );
    });
    expect(await found(0)).to.deep.equal([1, 0]);
  });

  it('INV-2 all months count as changed if a guard has dropped some that were not inspected', async () => {
    await touch(OLD);
    await store.change(
      sql`UPDATE ${Guards} SET ${Guards.lastPeriod} = ${Guards.lastPeriod} - 100 WHERE ${Guards.lastPeriod} > 0`,
    );
    await touch(NEW);
    expect((await readChanges(store, (await findLatestInspection(store))!.startedTime)).fromMonth).to.equal(
      NEW,
    );
    expect((await readChanges(store, '2020-01-01')).fromMonth).to.equal(ALL_MONTHS);
  });

  it('INV-2 the summaries of a changed month are checked in the next night', async () => {
    const { matchedCount, shareMonth } = ProjectDifferences;
    const add = (count: number) =>
      store.change(
        sql`UPDATE ${ProjectDifferences} SET ${matchedCount} = ${matchedCount} + ${count} WHERE ${shareMonth} = ${NEW}`,
      );
    const wrong = await add(1);
    await touch(NEW);
    const byDay = await found(0);
    await ageGuards();
    const later = [await found(1), await found(1)];
    await add(-1);
    expect([byDay, ...later, await found(1)].map(([, count]) => count)).to.deep.equal([0, wrong, wrong, 0]);
  });

  it('INV-3 a fault in an old month is found within the round, and stays', async () => {
    await plant(OLD, stations[0]);
    let counts = '';
    for (let day = 1; day <= ROUND_NIGHTS; day++) counts += (await found(day))[0];
    expect(counts).to.match(/^0+1+$/);
    expect((await findLatestInspection(store))!.everythingTime! > '2020-01-02').to.equal(true);
  });

  it('INV-2 ACC-18 the next run finds wrong totals of a changed station, and the round wrong carried sums', async () => {
    const account = alias(PlatformAccount);
    const { totalRent, carriedSums, smallStationId } = account;
    const add = (toTotal: number, toCarried: number) =>
      store.change(sql`UPDATE ${account} SET ${totalRent} = ${totalRent} + ${toTotal}, ${carriedSums} = JSON_SET(${carriedSums},
        '$.rent', CONCAT(CAST(${memberText(carriedSums, 'rent')} AS DECIMAL(12, 2)) + ${toCarried}))
        WHERE ${smallStationId} = ${stations[0]}`);
    // Other tests have changed the carried bills, and changed them back.
    await store.change(
      sql`UPDATE ${PlatformBills} SET ${PlatformBills.touchedTime} = NULL WHERE ${PlatformBills.billYearMonth} = ${OLD}`,
    );
    const counts: number[] = [];
    const run = async (day: number) => counts.push(...(await found(day, [platformAccountTotals])));
    await run(0);
    await touch(NEW);
    await add(1, 1);
    for (const day of [0, ROUND_NIGHTS, ROUND_NIGHTS]) await run(day);
    await add(-1, -1);
    await store.change(sql`DELETE FROM ${InspectionRuns}`);
    await run(0);
    await add(1, 0);
    await run(0);
    await add(-1, 0);
    expect(counts).to.deep.equal([0, 0, 1, 1, 0, 1]);
  });

  it('INV-3 the first run after missed nights does their work', async () => {
    await plant(OLD, stations[0]);
    expect(await found(ROUND_NIGHTS)).to.deep.equal([1, 0]);
  });

  it('INV-3 everything is checked in the night after a refresh was cancelled', async () => {
    await plant(OLD, stations[0]);
    await makeTask(store, 'cancelled', { stage: 'account-shard', push_id: 0, status: TaskStatus.CANCELLED });
    expect([await found(0), await found(1)].map(([count]) => count)).to.deep.equal([0, 1]);
  });

  it('INV-4 more findings than are shown stay counted until they are corrected', async () => {
    await plant(OLD, null);
    for (let run = 0; run < 3; run++) expect(await found(ROUND_NIGHTS)).to.deep.equal([ROOFS, 0]);
    await repair();
    await plant(OLD, stations[1]);
    expect(await found(ROUND_NIGHTS)).to.deep.equal([1, 0]);
    expect(await rowsOf(() => found(ROUND_NIGHTS))).to.be.below(ROOFS);
    await repair();
    expect(await found(ROUND_NIGHTS)).to.deep.equal([0, 0]);
  });

  it('INV-4 a finding returns after a full refresh that has not corrected it', async () => {
    await plant(OLD, stations[0]);
    expect(await found(ROUND_NIGHTS)).to.deep.equal([1, 0]);
    const { partnerOrgId } = await store.one(
      sql`SELECT ${pick(Mappings, 'partnerOrgId')} FROM ${Mappings} LIMIT 1`,
    );
    await makeTask(store, 'refresh', { stage: 'account-full', push_id: 0, partner_org_id: partnerOrgId });
    expect(await found(ROUND_NIGHTS)).to.deep.equal([0, 0]);
    await changeTasks(store, { stage: 'account-full' }, { status: TaskStatus.SUCCESS });
    expect(await found(ROUND_NIGHTS)).to.deep.equal([1, 0]);
  });

  it('RUN-37 while nothing changes, the inspection and the counting jobs read no bills', async () => {
    await found(0, [...rules]);
    expect(await rowsOf(() => found(0, [...rules]))).to.be.below(2 * ROOFS);
    const { engine } = makeEngine(store);
    await withStoppedClock(async () => {
      const [readers, search] = [restingReaders(store), askPreRentChecks({ restMs: 0 })];
      for (const run of [readers.month, readers.inspection, () => search.runOnce(engine)]) {
        await run();
        expect(await rowsOf(run)).to.be.below(30);
      }
      await makeTask(store, 'failed', { stage: 'account-shard', push_id: 0, status: TaskStatus.CANCELLED });
      await touch(NEW);
      for (const run of [readers.month, () => search.runOnce(engine)])
        expect(await rowsOf(run)).to.be.above(ROOFS);
    });
  });

  it('RUN-37 CON-14 only changed months are counted again', async () => {
    // These make the company too large to be counted in requests.
    await makeMappings(store, '99', STATION_MONTHS_IN_REQUEST_MAX / 2);
    const count = () => onDay(10, () => countDueMonths(store));
    await count();
    const counts = alias(MonthCount);
    await store.change(sql`UPDATE ${counts} SET ${counts.countTime} = NOW(3) - INTERVAL 2 HOUR,
      ${counts.figures} = JSON_SET(${counts.figures}, '$.received.bills', 0)`);
    await touch(NEW);
    await count();
    const bills = new Map(
      (await listCountedMonths(store)).map((one) => [one.month, one.figures.received.bills]),
    );
    expect([bills.get(OLD), bills.get(NEW)]).to.deep.equal([0, ROOFS]);
  });
});
