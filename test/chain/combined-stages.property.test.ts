/**
 * Compares processing in one transaction with separate stages (ENG-20, ACC-17): two databases get the same random
 * pushes, verdicts, payment results, pauses, crashes and failures. In one of them a transaction also does the work
 * of the next stages; in the other each stage processes its own tasks. In the end both must contain the same rows.
 *
 * Two tests are random. The others check fixed cases; some use triggers to record or refuse writes.
 */

import { expect } from 'chai';
import * as fc from 'fast-check';
import { preRentNotChecked } from '../../src/actions/inspection/checks/pre-rent-not-checked.ts';
import { runRules } from '../../src/actions/inspection/run-rules.ts';
import { verifyBills } from '../../src/actions/ledger/verify-bills.ts';
import { NO_PUSH } from '../../src/domain/ids.ts';
import { VERDICTS, type Verdict } from '../../src/domain/ledger/verification.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { snapshotTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { AS, pick, row, sql } from '../../src/store/statement.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { countRows } from '../support/checks/effects.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Differences,
  Handovers,
  Outcomes,
  PartnerAccounts,
  PartnerBills,
  Partners,
  Places,
  PlatformAccounts,
  PlatformBills,
  ProjectDifferences,
  Slots,
  Snapshots,
  StageControls,
  Tasks,
} from '../support/database/tables.ts';
import { drain } from '../support/engine/drain.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { changeTasks, listTasks } from '../support/engine/tasks.ts';
import { DyingStore } from '../support/faults/dying-store.ts';
import {
  type MadeMapping,
  makeMapping,
  makePlatformAccount,
  makePlatformBill,
  makePropStation,
  makeSnapshot,
} from '../support/rows/factory.ts';
import { assertProperty } from '../support/run/properties.ts';
import { assertConsistent } from '../support/system/rooftally.ts';
import {
  approvePublished,
  type OpenSubmit,
  openPayments,
  type Payments,
  submitAll,
} from '../support/worlds/payments.ts';
import { acceptPush, bill, makeStagedPartner, type Stages } from '../support/worlds/stages.ts';

const CHAIN: readonly StageName[] = ['bill-station', 'income-diff', 'account-shard', 'bill-snapshot'];
const PARTNER = '77';
const MONTHS = ['2026-01', '2026-02', '2026-03'];
/** The last station is mapped to no platform station. */
const STATIONS = 5;
const UNMAPPED = STATIONS - 1;
/** They equal those of a pushed bill with a rent of 120 and a deduction of 10. */
const OUR_AMOUNTS = { settlement_amount: '180.00', pre_rent: '100.00', deduction_amount: '10.00' };
const THREE = [0, 1, 2];
/** A third crash could end a task as CRASHED (ENG-11). */
const KILLS_MAX = 2;

/** A pushed bill. `station` and `month` are indexes. */
interface Row {
  readonly station: number;
  readonly month: number;
  readonly rent: number;
  readonly deduction: number;
}
type Event =
  | { readonly kind: 'push'; readonly rows: readonly Row[] }
  /** For all bills of these stations, while `paused` is paused. */
  | {
      readonly kind: 'verdict';
      readonly stations: readonly number[];
      readonly verdict: Verdict;
      readonly paused: StageName | null;
    }
  | { readonly kind: 'turn' | 'pause' | 'resume'; readonly stage: StageName }
  | { readonly kind: 'kill'; readonly stage: StageName; readonly commits: number }
  /** After this, the station's account cannot be refreshed, and is finally skipped (SNP-1, ACC-10). */
  | { readonly kind: 'cancel snapshot task'; readonly station: number };

const station = fc.nat(STATIONS - 1);
const stage = fc.constantFrom(...CHAIN);
const rows = fc.uniqueArray(
  fc.record({
    station,
    month: fc.nat(MONTHS.length - 1),
    rent: fc.constantFrom(0, 120, 121),
    deduction: fc.constantFrom(0, 10, 200),
  }),
  { minLength: 1, maxLength: 10, selector: (row) => `${row.station}/${row.month}` },
);
const anyEvent: fc.Arbitrary<Event> = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('push' as const), rows }) },
  {
    weight: 5,
    arbitrary: fc.record({
      kind: fc.constant('verdict' as const),
      stations: fc.uniqueArray(fc.nat(UNMAPPED - 1), { minLength: 1 }),
      verdict: fc.constantFrom(...VERDICTS),
      paused: fc.option(stage, { freq: 2 }),
    }),
  },
  { weight: 8, arbitrary: fc.record({ kind: fc.constant('turn' as const), stage }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constantFrom('pause' as const, 'resume' as const), stage }) },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant('kill' as const),
      stage,
      commits: fc.integer({ min: 1, max: 4 }),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('cancel snapshot task' as const), station }) },
);

/** A request with results of the bank. `bill` is an index into the order's bills; 50 is a part of any bill's amount. */
const bankRequest = fc.record({
  results: fc.uniqueArray(
    fc.record({ bill: fc.nat(3), outcome: fc.constantFrom('PAID', 'PAID', 'PART', 'FAILED', 'RETURNED') }),
    { minLength: 1, selector: (result) => result.bill },
  ),
  paused: fc.option(fc.constantFrom<StageName>('account-shard', 'bill-snapshot'), { freq: 2 }),
  settles: fc.boolean(),
});
type BankRequest = typeof bankRequest extends fc.Arbitrary<infer Value> ? Value : never;

/** One of the two databases, with the same partner and stations. */
class World {
  readonly #payments: Payments;
  readonly #stages: Stages;
  #mappings: MadeMapping[] = [];
  #kills = 0;
  #isPaymentEnabled = true;

  constructor(payments: Payments) {
    this.#payments = payments;
    this.#stages = payments.stages;
  }

  async make(isPaymentEnabled: boolean, auto_verify_up_to: string | null): Promise<this> {
    const { store } = this.#stages;
    await store.change(sql`DELETE FROM ${StageControls}`);
    this.#isPaymentEnabled = isPaymentEnabled;
    const payment_flow = isPaymentEnabled ? 'ENABLED' : 'DISABLED';
    await makeStagedPartner(store, { partner_org_id: PARTNER, payment_flow, auto_verify_up_to });
    for (let at = 0; at < STATIONS; at++) this.#mappings.push(await this.#makeStation(at));
    return this;
  }

  async #makeStation(at: number): Promise<MadeMapping> {
    const { store } = this.#stages;
    const platformStationId = platformOf(at);
    if (platformStationId !== null) {
      await makePropStation(store, { id: platformStationId });
      const where = { partnerOrgId: PARTNER, platformStationId };
      // One station has no account of ours, one has bills for some months only.
      if (at !== 1) {
        const accountId = await makePlatformAccount(store, where);
        for (const month of MONTHS.slice(at % 2))
          await makePlatformBill(store, { ...where, accountId, month }, OUR_AMOUNTS);
      }
      for (const month of MONTHS.slice(0, 2)) await makeSnapshot(store, { ...where, month });
    }
    return makeMapping(store, PARTNER, {
      platform_station_id: platformStationId,
      partner_station_no: `S${at}`,
      partner_station_id: `ID${at}`,
      project_company_id: String(1 + (at % 2)),
    });
  }

  async apply(one: Event): Promise<void> {
    const { store } = this.#stages;
    switch (one.kind) {
      case 'push': {
        const byStation = Map.groupBy(one.rows, (row) => row.station);
        await acceptPush(
          store,
          PARTNER,
          [...byStation].map(([at, stationRows]) => ({
            mapping: this.#mappings[at]!,
            bills: stationRows
              .toSorted((left, right) => left.month - right.month)
              .map(({ month, rent, deduction }) =>
                bill(MONTHS[month]!, { rent: `${rent}.00`, deduction_amount: `${deduction}.00` }),
              ),
          })),
        );
        return;
      }
      case 'verdict':
        // Whether a bill can be verified depends on how far its push has come.
        await this.drain();
        if (one.paused !== null) await setStagePaused(store, one.paused, true, 'operator');
        await this.giveVerdict(one.stations, one.verdict);
        return;
      case 'turn':
        await this.#stages.turn(one.stage, PARTNER);
        return;
      case 'pause':
      case 'resume':
        await setStagePaused(store, one.stage, one.kind === 'pause', 'operator');
        return;
      case 'kill':
        if (++this.#kills <= KILLS_MAX) await this.#kill(one.stage, one.commits);
        return;
      case 'cancel snapshot task':
        await this.drain();
        await changeTasks(
          store,
          {
            stage: 'bill-snapshot',
            taskCode: snapshotTaskCode(PARTNER, String(platformOf(one.station) ?? 0)),
          },
          { status: TaskStatus.CANCELLED },
        );
        return;
    }
  }

  /** @returns the codes of the tasks that were created */
  async giveVerdict(stations: readonly number[], partnerQueryStatus: Verdict): Promise<readonly string[]> {
    const { store } = this.#stages;
    const bills =
      await store.many(sql`SELECT ${pick(Differences, 'partnerBillId', 'acceptNo')} FROM ${Differences}
      WHERE ${Differences.stationId} IN (${stations.map((at) => platformOf(at)!)})
        AND ${Differences.partnerBillId} IS NOT NULL`);
    const requests = bills.map(({ partnerBillId, acceptNo }) => ({
      partnerBillId: partnerBillId!,
      acceptNo,
      partnerQueryStatus,
      reason: 'looked at',
    }));
    return this.#isPaymentEnabled
      ? (await confirmingBills({ verifications: requests }, (sent) => verifyBills(store, sent, 'clerk')))
          .taskCodes
      : [];
  }

  countSkippedVerdicts(): Promise<number> {
    const skipped = sql`${Tasks} WHERE ${Tasks.stage} = 'account-shard' AND ${Tasks.pushId} = ${NO_PUSH}
      AND ${Tasks.finalResult} = 'PARTIAL_SUCCESS'`;
    return countRows(this.#stages.store, skipped);
  }

  /** The platform stations for which the inspection reports a missing or outdated pre-rent check. */
  async listUncheckedStations(): Promise<unknown[]> {
    const [result] = await runRules(this.#stages.store, [preRentNotChecked]);
    return result!.findings.map(({ detail }) => detail.platformStationId);
  }

  /** Publishes an order with all payable bills. */
  async submit(): Promise<OpenSubmit> {
    const submit = await submitAll(this.#payments, { partnerOrgId: PARTNER, months: MONTHS });
    await this.drain();
    return submit;
  }

  /** @returns the status of the answer. Results that do not fit are refused, in both databases. */
  async sendResults({ orderId, versionId }: OpenSubmit, request: BankRequest, no: number): Promise<number> {
    const { store, plane } = this.#payments;
    await approvePublished(this.#payments, { orderId, versionId });
    const { items } = (await plane.ask('GET', `/payment-orders/${orderId}/bills`)).body;
    const time = '2026-04-01T08:00:00.000Z';
    const results = request.results.map(({ bill: at, outcome }) => {
      const { orderBillId, amount } = items[at]!;
      const named = { eventId: `${no}-${at}`, orderBillId };
      if (outcome === 'FAILED') return { ...named, outcome };
      if (outcome === 'RETURNED') return { ...named, outcome, returnedTime: time };
      return { ...named, outcome: 'PAID', amount: outcome === 'PART' ? '50.00' : amount, paidTime: time };
    });
    if (request.paused !== null) await setStagePaused(store, request.paused, true, 'operator');
    const body = { paymentOrderVersionId: versionId, results };
    const { status } = await plane.ask('POST', `/payment-orders/${orderId}/payment-results`, body);
    if (request.paused !== null) await setStagePaused(store, request.paused, false, 'operator');
    if (request.settles) await this.drain();
    return status;
  }

  /** Takes a turn with a worker that dies after so many commits, and lets its lease end. */
  async #kill(at: StageName, commits: number): Promise<void> {
    const store = new DyingStore(this.#stages.store.orm).dieAfter(commits);
    const engine = { ...this.#stages.engine, store, worker: 'worker-that-dies' };
    const slot = { stage: at, partnerOrgId: PARTNER, slotNo: 1 };
    await takeTurn(engine, this.#stages.handlerOf(at), slot, { contended: false });
    await this.#stages.store.change(
      sql`UPDATE ${Slots} SET ${Slots.leaseEnd} = SYSDATE(3) WHERE ${Slots.holder} = 'worker-that-dies'`,
    );
  }

  /** Resumes all stages, and works until nothing is in progress. */
  async drain(): Promise<void> {
    const { store } = this.#stages;
    for (const one of CHAIN) await setStagePaused(store, one, false, 'operator');
    const stages = [...CHAIN, 'payment-submit', 'lock-release', 'session-cleanup'] as const;
    await drain(this.#payments.engine, { stages, withScheduled: true });
  }

  /**
   * Returns all rows that the stages write, without the columns in `IGNORED_COLUMNS`. The account tasks of verdicts
   * and payments, and their outcomes are left out, because only separate stages always have them.
   */
  async rows(): Promise<Record<string, object[]>> {
    const found: Record<string, object[]> = {};
    const tasks = await listTasks(this.#stages.store);
    const withoutPush = new Set<unknown>(
      tasks
        .filter((task) => task.stage === 'account-shard' && task.pushId === NO_PUSH)
        .map((task) => task.id),
    );
    for (const [table, order] of Object.entries(TABLES)) {
      const all = await this.#stages.store.many(
        row<Record<string, unknown>>(sql`SELECT * FROM ${plain(table)} ORDER BY ${order}`),
      );
      found[table] = all
        .filter((row) => !withoutPush.has(row.task_id))
        .map((row) =>
          Object.fromEntries(Object.entries(row).filter(([name]) => !IGNORED_COLUMNS.test(name))),
        );
    }
    found.tasks = tasks
      .filter((task) => !withoutPush.has(task.id))
      .map(({ stage, status, finalResult, retryCount, crashCount, errorCode }) => [
        stage,
        status,
        finalResult,
        retryCount,
        crashCount,
        errorCode,
      ])
      .sort();
    return found;
  }
}

/** The tables that are compared, each with the columns for its ORDER BY. */
const TABLES = {
  fi_customer_bill_partner: sql`${PartnerBills.stationId}, ${PartnerBills.billYearMonth}`,
  fi_customer_account_partner: PartnerAccounts.partnerStationNo,
  fi_customer_bill: sql`${PlatformBills.smallStationId}, ${PlatformBills.billYearMonth}`,
  fi_customer_account: PlatformAccounts.smallStationId,
  fi_monthly_income_difference: sql`${Differences.stationId}, ${Differences.shareMonth}`,
  fi_project_income_difference: sql`${ProjectDifferences.projectCompanyId}, ${ProjectDifferences.shareMonth}`,
  fi_resident_income_payment_bill_dimension_snapshot: sql`${Snapshots.platformStationId}, ${Snapshots.billYearMonth}`,
  pushed_row_place: sql`${Places.pushId}, ${Places.rowNo}`,
  account_refresh_outcome: sql`${Outcomes.platformStationId}, ${Outcomes.outcome}, ${Outcomes.scopeCount},
             ${Outcomes.id}`,
};
/**
 * Columns that may differ between the two databases: generated ids, times, attempts and generations. Generations differ
 * because two requests for a snapshot may be served by one run or by two. Carried sums depend on how often the totals
 * were added up; the totals themselves are compared.
 */
const IGNORED_COLUMNS =
  /^id$|^(?!station|platform_station|small_station|project_company).*_id$|_time$|_at$|^carried_|^(running_attempt|request_generation|snapshot_generation)$/;

function platformOf(at: number): string | null {
  return at === UNMAPPED ? null : String(9_000 + at);
}

async function expectSameRows(combinedWorld: World, separateWorld: World): Promise<void> {
  const [rows, expected] = [await combinedWorld.rows(), await separateWorld.rows()];
  for (const table of Object.keys(expected)) {
    expect(rows[table]!.length, `rows of ${table}`).to.equal(expected[table]!.length);
    for (const [at, row] of rows[table]!.entries())
      expect(JSON.stringify(row), `row ${at} of ${table}`).to.equal(JSON.stringify(expected[table]![at]));
  }
}

describe('the chain: stages in one transaction have the same result as separate stages', function () {
  this.timeout(1_200_000);
  let payments: Payments[];
  let combined: Stages;
  let separate: Stages;
  let tables: string[];
  before(async () => {
    payments = [await openPayments({ combineStages: true }), await openPayments()];
    [combined, separate] = [payments[0]!.stages, payments[1]!.stages];
    const found = await combined.store.many(
      sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
           WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'
             AND table_name NOT IN ('schema_migration', 'installation')`,
    );
    tables = found.map(({ name }) => name);
  });
  after(async () => {
    for (const one of payments) await one.close();
  });

  const makeWorlds = async (isPaymentEnabled: boolean, autoVerifyUpTo: string | null = null) => {
    const worlds: World[] = [];
    for (const one of payments) {
      for (const name of tables) await one.store.change(plain(`DELETE FROM ${name}`));
      worlds.push(await new World(one).make(isPaymentEnabled, autoVerifyUpTo));
    }
    return worlds as [World, World];
  };

  it('ENG-20 STA-17 ACC-1 a push without errors is complete after the turn of the station stage', async () => {
    const [combinedWorld, separateWorld] = await makeWorlds(true);
    const pushed: Row[] = [0, 1, 2].map((at) => ({ station: at, month: 0, rent: 120, deduction: 10 }));
    for (const world of [combinedWorld, separateWorld]) {
      await world.apply({ kind: 'push', rows: pushed });
      await world.apply({ kind: 'turn', stage: 'bill-station' });
    }
    const places = async (world: World) =>
      (await world.rows()).pushed_row_place!.map((row) => (row as { place: number }).place);
    expect(await places(combinedWorld)).to.deep.equal([Place.CURRENT, Place.CURRENT, Place.CURRENT]);
    expect(new Set(await places(separateWorld)).size).to.equal(1);
    expect(await places(separateWorld)).to.not.include(Place.CURRENT);
    await separateWorld.drain();
    await expectSameRows(combinedWorld, separateWorld);
  });

  /** Both worlds have a payable bill, and an accepted correction of it. */
  const makeWorldsWithCorrection = async () => {
    const worlds = await makeWorlds(true);
    for (const world of worlds) {
      await world.apply({ kind: 'push', rows: [{ station: 0, month: 0, rent: 120, deduction: 10 }] });
      await world.drain();
      await world.apply({ kind: 'push', rows: [{ station: 0, month: 0, rent: 121, deduction: 200 }] });
    }
    for (const { store } of [combined, separate])
      await store.change(
        sql`UPDATE ${Differences} SET ${Differences.paymentStatus} = 'PAYABLE', ${Differences.currentPayable} = 110`,
      );
    return worlds;
  };

  it('ENG-20 states between the stages are not stored: each row is updated once', async () => {
    const [combinedWorld, separateWorld] = await makeWorldsWithCorrection();
    const { store } = combined;
    // Triggers note each update of these tables under a label. NULL leaves out the station stage's own updates: the
    // account's pushed fields, and its slot and task.
    const watched = [
      [Places, sql`'place'`],
      [Differences, sql`'difference'`],
      [Handovers, sql`'hand-over'`],
      [
        PartnerAccounts,
        sql`IF(NEW.${PartnerAccounts.pushId} = OLD.${PartnerAccounts.pushId}, 'totals', NULL)`,
      ],
      [Slots, sql`CONCAT('slot ', NULLIF(NEW.${Slots.stage}, 'bill-station'))`],
      [Tasks, sql`CONCAT('task ', NULLIF(NEW.${Tasks.stage}, 'bill-station'))`],
    ] as const;
    await store.change(sql`CREATE TABLE updated (what VARCHAR(40))`);
    for (const [table, what] of watched)
      await store.change(
        sql`CREATE TRIGGER note_${table} AFTER UPDATE ON ${table} FOR EACH ROW INSERT INTO updated VALUES (${what})`,
      );
    await combinedWorld.apply({ kind: 'turn', stage: 'bill-station' });
    for (const [table] of watched) await store.change(sql`DROP TRIGGER note_${table}`);
    const updated = await store.many(
      row<{ what: string }>(sql`SELECT what FROM updated WHERE what IS NOT NULL`),
    );
    const ofEngine = CHAIN.slice(1).flatMap((later) => [`slot ${later}`, `task ${later}`]);
    expect(updated.map(({ what }) => what)).to.have.members(['place', 'difference', 'totals', ...ofEngine]);
    await separateWorld.drain();
    await expectSameRows(combinedWorld, separateWorld);
  });

  for (const [failing, write] of [
    ['income-diff', sql`UPDATE ON ${Differences}`],
    ['account-shard', sql`INSERT ON ${Outcomes}`],
    ['bill-snapshot', sql`UPDATE ON ${Snapshots}`],
  ] as const)
    it(`ENG-20 DIF-15 COV-2 STA-16 if a write of ${failing} fails, all that the stages before it have done is stored`, async () => {
      const [combinedWorld, separateWorld] = await makeWorldsWithCorrection();
      await combined.store.change(
        sql`CREATE TRIGGER refuse BEFORE ${write} FOR EACH ROW SIGNAL SQLSTATE '45000'`,
      );
      await combinedWorld.apply({ kind: 'turn', stage: 'bill-station' });
      await combined.store.change(sql`DROP TRIGGER refuse`);
      for (const earlier of CHAIN.slice(0, CHAIN.indexOf(failing)))
        await separateWorld.apply({ kind: 'turn', stage: earlier });
      await expectSameRows(combinedWorld, separateWorld);
    });

  it('ENG-14 ENG-20 a stopped snapshot task is requested again, but does not run', async () => {
    const [combinedWorld, separateWorld] = await makeWorldsWithCorrection();
    for (const { store } of [combined, separate])
      await changeTasks(store, { stage: 'bill-snapshot' }, { activation: Activation.STOPPED });
    for (const world of [combinedWorld, separateWorld]) await world.drain();
    await expectSameRows(combinedWorld, separateWorld);
    expect((await combinedWorld.rows()).pushed_row_place![1]).to.include({ place: Place.SNAPSHOT_PENDING });
  });

  it('ENG-17 ENG-20 a transaction that compares several pushes locks all their summaries in ascending order', async () => {
    const [world] = await makeWorlds(true);
    // Both stations belong to the same project company. The later month is pushed first.
    await world.apply({ kind: 'push', rows: [{ station: 0, month: 1, rent: 120, deduction: 0 }] });
    await world.apply({ kind: 'push', rows: [{ station: 2, month: 0, rent: 120, deduction: 0 }] });
    const { store } = combined;
    // A summary is locked by its upsert, so the trigger records the order of the locks.
    await store.change(sql`CREATE TABLE locked_summary (n SERIAL, month CHAR(7))`);
    await store.change(
      sql`CREATE TRIGGER note_summary BEFORE INSERT ON ${ProjectDifferences}
         FOR EACH ROW INSERT INTO locked_summary (month) VALUES (NEW.${ProjectDifferences.shareMonth})`,
    );
    await world.apply({ kind: 'turn', stage: 'bill-station' });
    await store.change(sql`DROP TRIGGER note_summary`);
    const locked = await store.many(row<{ month: string }>(sql`SELECT month FROM locked_summary ORDER BY n`));
    expect(locked.map(({ month }) => month)).to.deep.equal(['2026-01', '2026-02']);
  });

  /** Both worlds have a bill at each of three stations, of which 110.00 are payable after the verification. */
  const makeWorldsToVerify = async () => {
    const worlds = await makeWorlds(true);
    for (const world of worlds) {
      await world.apply({
        kind: 'push',
        rows: THREE.map((at) => ({ station: at, month: 0, rent: 110, deduction: 0 })),
      });
      await world.drain();
    }
    return worlds;
  };
  const payableInSnapshots = async () =>
    (
      await combined.store.many(sql`SELECT ${pick(Snapshots, 'currentPayable')} FROM ${Snapshots}
        WHERE ${Snapshots.billYearMonth} = ${MONTHS[0]!} ORDER BY ${Snapshots.platformStationId} LIMIT 3`)
    ).map((snapshot) => snapshot.currentPayable);

  it('ACC-17 verified bills are payable at once, without a task', async () => {
    const [combinedWorld, separateWorld] = await makeWorldsToVerify();
    const tasksBefore = await listTasks(combined.store);
    expect(await combinedWorld.giveVerdict(THREE, 'VERIFIED')).to.deep.equal([]);
    expect(await payableInSnapshots()).to.deep.equal(['110.00', '110.00', '110.00']);
    expect(await listTasks(combined.store)).to.deep.equal(tasksBefore);
    expect(await separateWorld.giveVerdict(THREE, 'VERIFIED')).to.have.length(1);
    await separateWorld.drain();
    await expectSameRows(combinedWorld, separateWorld);
  });

  it('ACC-17 the comparison of our changed bills refreshes their accounts, without a task', async () => {
    const [combinedWorld, separateWorld] = await makeWorldsToVerify();
    const bills = THREE.map((at) => ({
      platformStationId: platformOf(at),
      billYearMonth: MONTHS[0],
      rent: '90.00',
    }));
    for (const [at, world] of [combinedWorld, separateWorld].entries()) {
      await world.giveVerdict(THREE, 'VERIFIED');
      await world.drain();
      const { status, text } = await payments[at]!.plane.ask('POST', '/platform-bills', {
        partnerOrgId: PARTNER,
        bills,
      });
      expect(status, text).to.equal(200);
      await world.drain();
    }
    expect(await payableInSnapshots()).to.deep.equal(['0.00', '0.00', '0.00']);
    expect(await listTasks(combined.store, { stage: 'account-shard', pushId: NO_PUSH })).to.deep.equal([]);
    await expectSameRows(combinedWorld, separateWorld);
  });

  it('VER-13 ENG-20 the transaction that writes a matching bill also verifies it and makes it payable', async () => {
    const [world] = await makeWorlds(true, '120.00');
    await world.apply({ kind: 'push', rows: [{ station: 0, month: 0, rent: 120, deduction: 10 }] });
    // The worker dies after its second commit. The first has only taken the slot.
    await world.apply({ kind: 'kill', stage: 'bill-station', commits: 2 });
    const { fi_customer_bill_partner: bills, pushed_row_place: places } = await world.rows();
    expect(bills![0]).to.include({
      verified_by_rule: 1,
      payment_status: 'PAYABLE',
      current_payable: '110.00',
    });
    expect(places![0]).to.include({ place: Place.CURRENT });
    expect((await payableInSnapshots())[0]).to.equal('110.00');
  });

  for (const paused of ['account-shard', 'bill-snapshot', 'the partner'] as const)
    it(`ACC-17 ENG-14 while ${paused} is paused, a verdict leaves its refresh to a task`, async () => {
      const [world] = await makeWorldsToVerify();
      if (paused !== 'the partner') await world.apply({ kind: 'pause', stage: paused });
      else await combined.store.change(sql`UPDATE ${Partners} SET ${Partners.paused} = 1`);
      expect(await world.giveVerdict(THREE, 'VERIFIED')).to.have.length(1);
      expect(await payableInSnapshots()).to.deep.equal(['0.00', '0.00', '0.00']);
      await combined.store.change(sql`UPDATE ${Partners} SET ${Partners.paused} = 0`);
      await world.drain();
      expect(await payableInSnapshots()).to.deep.equal(['110.00', '110.00', '110.00']);
    });

  it('ACC-17 SNP-1 a station with a cancelled snapshot task is left to a task, and the others are refreshed at once', async () => {
    const [world] = await makeWorldsToVerify();
    await world.apply({ kind: 'cancel snapshot task', station: 1 });
    expect(await world.giveVerdict(THREE, 'VERIFIED')).to.have.length(1);
    expect(await payableInSnapshots()).to.deep.equal(['110.00', '0.00', '110.00']);
  });

  it('ACC-17 ACC-10 a station whose refresh fails keeps its verdict, and stops only itself', async () => {
    const worlds = await makeWorldsToVerify();
    for (const { store } of [combined, separate])
      await store.change(sql`CREATE TRIGGER refuse BEFORE UPDATE ON ${PartnerAccounts} FOR EACH ROW
        IF NEW.${PartnerAccounts.partnerStationNo} = 'S1' THEN SIGNAL SQLSTATE '22000' SET MYSQL_ERRNO = 1366; END IF`);
    for (const world of worlds) {
      expect(await world.giveVerdict(THREE, 'VERIFIED')).to.have.length(1);
      await world.drain();
    }
    for (const { store } of [combined, separate]) await store.change(sql`DROP TRIGGER refuse`);
    expect(await payableInSnapshots()).to.deep.equal(['110.00', '0.00', '110.00']);
    await expectSameRows(...worlds);
  });

  it('VER-15 ACC-10 INV-1 if a push’s account is skipped, the inspection reports the outdated check of another month', async () => {
    const worlds = await makeWorlds(true);
    for (const world of worlds) {
      const deductions = [0, 0, 200];
      await world.apply({
        kind: 'push',
        rows: THREE.map((month) => ({ station: 0, month, rent: 120, deduction: deductions[month]! })),
      });
      await world.apply({ kind: 'cancel snapshot task', station: 0 });
      expect(await world.listUncheckedStations()).to.deep.equal([]);
      // The deductions of 400.00 now exceed the pre-rent of 300.00.
      await world.apply({ kind: 'push', rows: [{ station: 0, month: 0, rent: 120, deduction: 200 }] });
      await world.drain();
      expect(await world.listUncheckedStations()).to.deep.equal([platformOf(0)]);
    }
    await expectSameRows(...worlds);
  });

  it('ENG-15 ENG-20 ACC-17 after random pushes, verdicts, pauses, crashes and failures both databases contain the same rows', async () => {
    await assertProperty(
      'stages in one transaction, against each by itself',
      {
        runs: { short: 25, full: 500 },
        runsMin: { short: 10, full: 150 },
        limitMs: { short: 20_000, full: 300_000 },
        unbiased: true,
      },
      fc.record({
        isPaymentEnabled: fc.constantFrom(true, true, true, false),
        autoVerifyUpTo: fc.constantFrom(null, '120.00'),
        events: fc.array(anyEvent, { minLength: 3, maxLength: 20, size: 'max' }),
      }),
      async ({ isPaymentEnabled, autoVerifyUpTo, events }) => {
        const [combinedWorld, separateWorld] = await makeWorlds(isPaymentEnabled, autoVerifyUpTo);
        for (const world of [combinedWorld, separateWorld]) {
          for (const event of events) {
            // Pushes must not overlap: whether the earlier row ends as SUPERSEDED or as CURRENT would depend on timing.
            // any-order.property.test.ts tests overlapping pushes, with combined and with separate stages.
            if (event.kind === 'push') await world.drain();
            await world.apply(event);
          }
          await world.drain();
        }
        await expectSameRows(combinedWorld, separateWorld);
        // If a verdict's account was skipped because of a cancelled snapshot task, the inspection reports this.
        const skipped = await combinedWorld.countSkippedVerdicts();
        await assertConsistent(combined.store, [
          preRentNotChecked.code,
          ...(skipped > 0 ? ['PROJECTION_NOT_FACTS', 'STATEMENT_NOT_BILLS', 'SNAPSHOT_BEHIND'] : []),
        ]);
        // Only a station that cannot be refreshed may keep an outdated check.
        const blocked = events.flatMap((one) =>
          one.kind === 'cancel snapshot task' ? [platformOf(one.station)] : [],
        );
        expect(blocked).to.include.members(await combinedWorld.listUncheckedStations());
      },
    );
  });

  /** Both worlds have a published order with four bills of three stations. One bill has a deduction. */
  const makeWorldsWithOrder = async () => {
    const worlds = await makeWorlds(true);
    const pushed = [
      ...THREE.map((at) => ({ station: at, month: 0, rent: 110, deduction: 0 })),
      { station: 0, month: 2, rent: 120, deduction: 10 },
    ];
    const orders: OpenSubmit[] = [];
    for (const world of worlds) {
      await world.apply({ kind: 'push', rows: pushed });
      await world.apply({ kind: 'verdict', stations: THREE, verdict: 'VERIFIED', paused: null });
      await world.drain();
      orders.push(await world.submit());
    }
    return { worlds, orders };
  };

  it('ACC-17 DEC-13 bills are paid when the bank’s results are answered', async () => {
    const { worlds, orders } = await makeWorldsWithOrder();
    const results = [0, 1, 2, 3].map((at) => ({ bill: at, outcome: 'PAID' as const }));
    expect(await worlds[0].sendResults(orders[0]!, { results, paused: null, settles: false }, 1)).to.equal(
      200,
    );
    expect(await payableInSnapshots()).to.deep.equal(['0.00', '0.00', '0.00']);
    for (const paid of (await worlds[0].rows()).fi_customer_bill_partner!)
      expect(paid).to.include({ payment_status: 'PAID', paid_amount: '110.00' });
  });

  it('ACC-17 DEC-13 after random payments, failures, returns and pauses both databases contain the same rows', async () => {
    await assertProperty(
      'payment results that refresh at once, against tasks',
      {
        runs: { short: 5, full: 200 },
        runsMin: { short: 3, full: 40 },
        limitMs: { short: 6_000, full: 200_000 },
        unbiased: true,
      },
      fc.array(bankRequest, { minLength: 2, maxLength: 6 }),
      async (requests) => {
        const { worlds, orders } = await makeWorldsWithOrder();
        for (const [no, request] of requests.entries())
          expect(await worlds[0].sendResults(orders[0]!, request, no))
            .to.equal(await worlds[1].sendResults(orders[1]!, request, no))
            .and.be.oneOf([200, 409, 422]);
        for (const world of worlds) await world.drain();
        await expectSameRows(...worlds);
      },
    );
  });
});
