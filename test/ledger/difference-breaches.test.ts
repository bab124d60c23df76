/**
 * Special cases of the comparison: late messages, stations that are moved to separate messages, and errors that do
 * not split a message.
 *
 * A "message" is a comparison task, and the "ledger" is the table of differences. Each test starts with a new partner
 * with one station; `makeStations` replaces it. `turn` lets the real engine create and run the messages.
 */

import { expect } from 'chai';
import type { AccountRefresh } from '../../src/domain/ledger/account-refresh.ts';
import type { DifferenceRequest } from '../../src/domain/ledger/difference-request.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { Failure } from '../../src/errors/errors.ts';
import { PartnerAccount, PartnerBill } from '../../src/store/entities/income.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { checkPlaces } from '../support/checks/recompute-places.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { Differences, Handovers, Mappings, Places } from '../support/database/tables.ts';
import { changeTasks, getTask, listTasks, makeTasksDue } from '../support/engine/tasks.ts';
import { type MadeMapping, makeMapping, makePlatformAccount } from '../support/rows/factory.ts';
import { listLedgerFaults } from '../support/worlds/platform-bills.ts';
import {
  acceptPush,
  bill,
  type Claimed,
  claim,
  makeStagedPartner,
  openStages,
  placesByRow,
  type Stages,
  unclaim,
} from '../support/worlds/stages.ts';

const accounts = alias(PartnerAccount, 'a');
const partnerBills = alias(PartnerBill, 'b');

const STAGE = 'income-diff';
const JANUARY = '2026-01';

describe('actors: difference, special cases', () => {
  let stages: Stages;
  let store: Store;
  let partnerOrgId: string;
  let stations: MadeMapping[];
  before(async () => {
    stages = await openStages();
    store = stages.store;
  });
  after(() => stages.close());
  beforeEach(() => makeStations(1));

  async function makeStations(count: number): Promise<void> {
    ({ partnerOrgId } = await makeStagedPartner(store));
    stations = [];
    for (let index = 0; index < count; index++) stations.push(await makeMapping(store, partnerOrgId));
  }

  /** Pushes these bills for each station, and runs the station stage. */
  const pushAndWrite = async (bills: readonly object[]) => {
    const made = await acceptPush(
      store,
      partnerOrgId,
      stations.map((mapping) => ({ mapping, bills: bills as never })),
    );
    await stages.turn('bill-station', partnerOrgId);
    return made;
  };
  const turn = () => stages.turn(STAGE, partnerOrgId);
  const messages = async () =>
    (await listTasks<DifferenceRequest>(store, { partnerOrgId, stage: STAGE })).map((task) => ({
      id: task.id,
      status: task.status,
      outcome: task.errorCode ?? task.finalResult,
      data: task.taskData,
    }));
  const setData = (id: string, data: object) => changeTasks(store, { id }, { taskData: data });
  const ledger = () =>
    store.many(
      sql`SELECT ${Differences.stationId.as('station')}, ${Differences.partnerRent.as('rent')},
                 ${Differences.financialVersion.as('version')}
            FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${partnerOrgId}
           ORDER BY ${Differences.stationId}, ${Differences.shareMonth}`,
    );
  const monthsOfRefreshes = async () =>
    (await listTasks<AccountRefresh>(store, { partnerOrgId, stage: 'account-shard' })).map(
      ({ taskData }) => taskData.currentMonth,
    );
  /** Creates the messages (comparison tasks) for all written stations, and claims the first. `unclaim` returns it. */
  async function claimMessages(): Promise<Claimed> {
    const held = await claim(stages, STAGE, partnerOrgId);
    await stages.handlerOf(STAGE).prepare!(held.right);
    await unclaim(store, held);
    return claim(stages, STAGE, partnerOrgId);
  }

  describe('late messages', () => {
    it('DIF-5 a message that arrives after the message of a later push restores no old values and counts no new version', async () => {
      const old = await pushAndWrite([bill(JANUARY, { rent: '1.00' })]);
      await unclaim(store, await claimMessages());
      const [first] = await messages();
      await changeTasks(store, { id: first!.id }, { nextExecuteTime: '2099-01-01' });
      const late = await pushAndWrite([bill(JANUARY, { rent: '2.00' })]);
      await turn();
      const after = await ledger();
      expect(after).to.have.length(1);
      expect(after[0]).to.include({ rent: '2.00', version: 1 });
      expect(await placesByRow(store, late.pushId)).to.deep.equal(['ACCOUNT_PENDING']);
      await makeTasksDue(store, { id: first!.id });
      await turn();
      expect(await ledger()).to.deep.equal(after);
      expect(await placesByRow(store, old.pushId)).to.deep.equal(['SUPERSEDED']);
      expect(await placesByRow(store, late.pushId)).to.deep.equal(['ACCOUNT_PENDING']);
      expect(await monthsOfRefreshes(), 'no refresh of its own').to.have.length(1);
      await stages.turnsUpTo('bill-snapshot', partnerOrgId);
      expect(await listLedgerFaults(store, partnerOrgId)).to.deep.equal([]);
      await assertNoFindings(store);
    });
  });

  describe('the month of the event', () => {
    const JANUARY_MS = String(Date.UTC(2026, 0, 10));
    const MAY_MS = String(Date.UTC(2025, 4, 10));
    // The account task gets the month of the first of these fields that holds a valid time in milliseconds:
    // `startTime`, `taskMainId`, `recordTimestamp`. A generated `taskMainId` is no such time.
    const table: [what: string, fields: object, month: string][] = [
      [
        'startTime before all else',
        { startTime: MAY_MS, taskMainId: JANUARY_MS, recordTimestamp: JANUARY_MS },
        '2025-05',
      ],
      [
        'an invalid startTime: taskMainId',
        { startTime: '', taskMainId: MAY_MS, recordTimestamp: JANUARY_MS },
        '2025-05',
      ],
      ['neither: the record timestamp', { startTime: '7', recordTimestamp: MAY_MS }, '2025-05'],
      ['in Shanghai', { startTime: String(Date.UTC(2025, 4, 31, 16)) }, '2025-06'],
    ];
    for (const [what, fields, month] of table)
      it(`DIF-3 ${what}`, async () => {
        await pushAndWrite([bill(JANUARY)]);
        await unclaim(store, await claimMessages());
        const [message] = await messages();
        await setData(message!.id, { ...message!.data, ...fields });
        await turn();
        expect(await monthsOfRefreshes()).to.deep.equal([month]);
      });
  });

  describe('stations in separate messages', () => {
    const dropPlatformStation = (index: number) =>
      store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.platformStationId} = NULL
             WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}
               AND ${Mappings.partnerStationNo} = ${stations[index]!.partnerStationNo}`,
      );
    async function doubleAccount(index: number): Promise<void> {
      const where = { partnerOrgId, platformStationId: stations[index]!.platformStationId! };
      await makePlatformAccount(store, where);
      await makePlatformAccount(store, where);
    }
    const reasons = async (pushId: string) =>
      (
        await store.many(
          sql`SELECT ${pick(Places, 'reason')} FROM ${Places}
               WHERE ${Places.pushId} = ${pushId} ORDER BY ${Places.rowNo}`,
        )
      ).map((row) => row.reason);

    it('DIF-16 COV-2 there is one message for each reason, with its stations and hand-overs; the other stations continue', async () => {
      await makeStations(6);
      const made = await pushAndWrite([bill(JANUARY)]);
      await dropPlatformStation(1);
      await dropPlatformStation(4);
      await doubleAccount(2);
      await turn();
      const noStation = 'NO_PLATFORM_STATION';
      expect(await reasons(made.pushId)).to.deep.equal([
        null,
        noStation,
        'DUPLICATE_ACCOUNT',
        null,
        noStation,
        null,
      ]);
      expect(await placesByRow(store, made.pushId)).to.deep.equal(
        [0, 1, 1, 0, 1, 0].map((aside) => (aside === 1 ? 'DIFF_FAILED' : 'ACCOUNT_PENDING')),
      );
      const [parent, ...asides] = await messages();
      expect(parent!.outcome).to.equal('FULL_SUCCESS');
      const named = asides.map(({ outcome, data }) => [
        outcome,
        data.requestparams.stations.map((station) => station.partnerStationNo),
      ]);
      const stationNo = (index: number) => stations[index]!.partnerStationNo;
      expect(named).to.deep.equal([
        [noStation, [stationNo(1), stationNo(4)]],
        ['DUPLICATE_ACCOUNT', [stationNo(2)]],
      ]);
      const handed = await store.many(
        sql`SELECT ${Handovers.stationTaskId.as('task')}, ${Handovers.messageTaskId.as('message')} FROM ${Handovers}
             WHERE ${Handovers.pushId} = ${made.pushId} ORDER BY ${Handovers.stationTaskId}`,
      );
      const messageOf = [parent, asides[0], asides[1], parent, asides[0], parent];
      expect(handed.map((row) => row.message)).to.deep.equal(messageOf.map((message) => message!.id));
      const tasks = await listTasks(store, { id: asides.map((aside) => aside.id) });
      const runs = tasks.map((task) => task.runningAttempt);
      expect(runs, 'they fail as they are made, without a run').to.deep.equal([0, 0]);
      expect(await ledger()).to.have.length(3);
      expect(await checkPlaces(store)).to.deep.equal([]);
    });

    it('DIF-16 stations with the same problem share a message that names each of them', async () => {
      await makeStations(3);
      await pushAndWrite([bill(JANUARY)]);
      await doubleAccount(0);
      await doubleAccount(2);
      await turn();
      const { errorMessage: text } = await getTask(store, { partnerOrgId, errorCode: 'DUPLICATE_ACCOUNT' });
      expect(text)
        .to.contain(`${stations[0]!.platformStationId}`)
        .and.contain(`${stations[2]!.platformStationId}`);
    });

    it('DIF-16 if all stations have problems, but different ones, each reason gets its own message', async () => {
      await makeStations(2);
      const made = await pushAndWrite([bill(JANUARY)]);
      await dropPlatformStation(0);
      await doubleAccount(1);
      await turn();
      expect(await reasons(made.pushId)).to.deep.equal(['NO_PLATFORM_STATION', 'DUPLICATE_ACCOUNT']);
      expect((await messages()).map((message) => message.status)).to.deep.equal([
        TaskStatus.SUCCESS,
        TaskStatus.FAILED,
        TaskStatus.FAILED,
      ]);
      expect(await ledger()).to.deep.equal([]);
      expect(await checkPlaces(store)).to.deep.equal([]);
    });
  });

  describe('splitting messages', () => {
    const table: [
      what: string,
      options: ConstructorParameters<typeof Failure>[2],
      stations: number,
      ending: string,
    ][] = [
      ['an unexpected error', {}, 3, 'SPLIT'],
      ['an error of a single station', {}, 1, 'failed'],
      ['an error that a retry cannot solve', { retryable: false }, 3, 'failed'],
      ['an unavailable database', { affects: 'platform' }, 3, 'failed'],
      ['terms of the partner that are not decided', { affects: 'partner' }, 3, 'failed'],
    ];
    for (const [what, options, count, expected] of table)
      it(`DIF-16 ${what}: ${expected}`, async () => {
        await makeStations(count);
        const made = await pushAndWrite([bill(JANUARY)]);
        const claimed = await claimMessages();
        const [task] = claimed.tasks;
        const handler = stages.handlerOf(STAGE);
        const result = await store.transaction('test', (tx) =>
          handler.onFailure!(tx, task!, new Failure('BROKEN', 'for the test', options)),
        );
        expect(result.kind === 'succeeded' ? result.finalResult : result.kind).to.equal(expected);
        const [parent, ...parts] = await messages();
        const sizes = parts.map((part) => part.data.requestparams.stations.length);
        expect(sizes).to.deep.equal(expected === 'SPLIT' ? [2, 1] : []);
        const named = parts.flatMap((part) => part.data.requestparams.stations);
        if (expected === 'SPLIT') expect(named).to.deep.equal(parent!.data.requestparams.stations);
        // Only `onFailure` was called, so the test sets the task's status itself. No bill may be lost in either case.
        await unclaim(store, claimed);
        await changeTasks(
          store,
          { id: task!.id },
          { status: expected === 'SPLIT' ? TaskStatus.SUCCESS : TaskStatus.PENDING },
        );
        await turn();
        expect(new Set(await placesByRow(store, made.pushId))).to.deep.equal(new Set(['ACCOUNT_PENDING']));
      });
  });

  it('DIF-8 a bill without a month fails the message of its station, and nothing is written for this station', async () => {
    await makeStations(2);
    await pushAndWrite([bill(JANUARY)]);
    const changeMonthOfSecondStation = (from: string, to: string) =>
      store.change(
        sql`UPDATE ${partnerBills} JOIN ${accounts} ON ${accounts.id} = ${partnerBills.customerAccountId}
               SET ${partnerBills.billYearMonth} = ${to}
             WHERE ${accounts.partnerOrgId} = ${partnerOrgId}
               AND ${accounts.partnerStationNo} = ${stations[1]!.partnerStationNo}
               AND ${partnerBills.billYearMonth} = ${from}`,
      );
    await changeMonthOfSecondStation(JANUARY, '');
    await turn();
    // The invalid month is noticed when the differences are read back. The message is split into one for each station;
    // the first succeeds, and the second fails.
    expect((await messages()).map((message) => message.outcome).sort()).to.deep.equal([
      'DIFFERENCE_READ_BACK',
      'FULL_SUCCESS',
      'SPLIT',
    ]);
    expect((await ledger()).map((row) => row.station)).to.deep.equal([stations[0]!.platformStationId]);
    await changeMonthOfSecondStation('', JANUARY);
  });
});
