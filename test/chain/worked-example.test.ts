/**
 * Two pushes whose results were calculated by hand. Amounts differ from column to column, ids from table to table, and
 * another partner uses the same station numbers and one of the roofs. So a wrong column or a missing condition changes
 * a result.
 *
 * Everything happens once, before the tests: the first push (data version 7), the other partner's push, a verification
 * of all bills, and the second push (version 9). The second corrects February of station A, and adds February of
 * station B, for which we have neither a bill nor a snapshot. A "roof" is a platform station.
 */

import { expect } from 'chai';
import type { AccountRefresh } from '../../src/domain/ledger/account-refresh.ts';
import type { DifferenceRequest } from '../../src/domain/ledger/difference-request.ts';
import { traceOf } from '../../src/domain/pushes/row-trace.ts';
import { listTracedRows } from '../../src/store/pushes/row-traces.ts';
import { joined, pick, type Statement, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { listAccountOutcomes } from '../../src/store/tasks/task-lists.ts';
import {
  Differences,
  Handovers,
  PartnerAccounts,
  PartnerBills,
  PlatformAccounts,
  PlatformBills,
  ProjectDifferences,
  type PushedRows,
  Snapshots,
} from '../support/database/tables.ts';
import { getTask, listTasks } from '../support/engine/tasks.ts';
import {
  type Columns,
  type MadeMapping,
  makeMapping,
  makePlatformAccount,
  makePlatformBill,
  makeSnapshot,
} from '../support/rows/factory.ts';
import { spreadIds } from '../support/rows/payment-factory.ts';
import {
  type AcceptedPush,
  ALL_ROWS,
  acceptPush,
  makeStagedPartner,
  openStages,
  type Stages,
} from '../support/worlds/stages.ts';

const [JANUARY, FEBRUARY] = ['2026-01', '2026-02'];

function billOf(
  month: string,
  settlement: number,
  rent: number,
  preRent: number,
  freeze: number,
  deduction: number,
) {
  return {
    bill_year_month: month,
    settlement_amount: settlement,
    rent,
    pre_rent: preRent,
    freeze_amount: freeze,
    deduction_amount: deduction,
  } satisfies Columns<typeof PushedRows>;
}
type Bill = ReturnType<typeof billOf>;

/** The bills of station A and of station B. */
type Bills = readonly [readonly Bill[], readonly Bill[]];
const A_JANUARY = billOf(JANUARY, 200, 150, 30, 5, 7);
const B_JANUARY = billOf(JANUARY, 300, 250, 20, 2, 9);
const OURS: Bills = [[A_JANUARY, billOf(FEBRUARY, 210, 160, 31, 6, 8)], [B_JANUARY]];
const FIRST_PUSH: Bills = [[A_JANUARY, billOf(FEBRUARY, 1, 2, 3, 4, 5)], [B_JANUARY]];
const SECOND_PUSH: Bills = [
  [billOf(FEBRUARY, 221, 172, 44, 20, 23)],
  [billOf(FEBRUARY, 310, 260, 21, 3, 11)],
];
/** The other partner's station A is on the roof of station B. */
const OF_OTHER_PARTNER: Bills = [
  [billOf(FEBRUARY, 900, 800, 3, 1, 40)],
  [billOf(JANUARY, 700, 600, 500, 4, 300)],
];

for (const combineStages of [false, true])
  describe(`a worked example, ${combineStages ? 'with all stages in one transaction' : 'stage by stage'}`, () => {
    let stages: Stages;
    let store: Store;
    let partnerOrgId: string;
    let otherId: string;
    // The other partner's push requests a new check of roof B (VER-15). Only the separate stages run that task.
    const generationOfB = combineStages ? 2 : 3;
    let stations: MadeMapping[];
    let first: AcceptedPush;
    let second: AcceptedPush;

    before(async () => {
      stages = await openStages({ combineStages });
      store = stages.store;
      await spreadIds(store);
      // With `accept_seq: 50`, the two pushes get the order numbers 51 and 52.
      partnerOrgId = (await makeStagedPartner(store, { versioned: 1, accept_seq: 50 })).partnerOrgId;
      otherId = (await makeStagedPartner(store)).partnerOrgId;
      stations = [
        await makeMapping(store, partnerOrgId, { partner_station_no: 'A', project_company_id: '71' }),
        await makeMapping(store, partnerOrgId, { partner_station_no: 'B', project_company_id: '72' }),
      ];
      const otherStations = [
        await makeMapping(store, otherId, {
          partner_station_no: 'A',
          platform_station_id: stations[1]!.platformStationId,
        }),
        await makeMapping(store, otherId, { partner_station_no: 'B' }),
      ];
      await makeOurBillsAndSnapshots(partnerOrgId, stations, OURS);
      await makeOurBillsAndSnapshots(otherId, otherStations, OF_OTHER_PARTNER);
      first = await processPush(partnerOrgId, stations, FIRST_PUSH, 7);
      await processPush(otherId, otherStations, OF_OTHER_PARTNER, 0);
      await store.change(sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = 'VERIFIED'`);
      // An old time shows later which snapshots the second push has written.
      await store.change(
        sql`UPDATE ${Snapshots} SET ${Snapshots.snapshotTime} = '2020-01-01', ${Snapshots.createTime} = '2020-01-01'`,
      );
      second = await processPush(partnerOrgId, stations, SECOND_PUSH, 9);
    });
    after(() => stages.close());

    async function makeOurBillsAndSnapshots(partner: string, mappings: readonly MadeMapping[], bills: Bills) {
      for (const [index, { platformStationId }] of mappings.entries()) {
        const where = { partnerOrgId: partner, platformStationId: platformStationId! };
        const accountId = await makePlatformAccount(store, where);
        for (const bill of bills[index]!) {
          const month = bill.bill_year_month;
          await makePlatformBill(store, { ...where, accountId, month }, bill);
          await makeSnapshot(store, { ...where, month });
        }
      }
    }

    async function processPush(
      partner: string,
      mappings: readonly MadeMapping[],
      bills: Bills,
      version: number,
    ) {
      const entries = mappings.map((mapping, index) => ({
        mapping,
        header: { data_version: version } satisfies Columns<typeof PushedRows>,
        bills: bills[index]!,
      }));
      const pushed = await acceptPush(store, partner, entries);
      // Runs the stages up to this one. With combined stages, the first one also does the work of the others.
      await stages.turnsUpTo(combineStages ? 'bill-station' : 'bill-snapshot', partner);
      return pushed;
    }

    /**
     * Returns each of the partner's rows as one text, with spaces between the columns, in the order of their creation.
     * For bills, this order is: A January, A February, B January, B February.
     */
    async function read(
      table: Statement & Record<'id' | 'partnerOrgId', Statement>,
      columns: readonly (Statement | string)[],
      partner = partnerOrgId,
    ) {
      const rows = await store.many<object>(
        sql`SELECT ${joined(columns, ', ')} FROM ${table}
             WHERE ${table.partnerOrgId} = ${partner} ORDER BY ${table.id}`,
      );
      return rows.map((row) => Object.values(row).map(String).join(' '));
    }
    const taskOf = <Data>(stage: string) => getTask<Data>(store, { stage, pushId: second.pushId });

    it('STA-10 STA-11 STA-14 only the pushed bills get the new values and order number, and lose their verification', async () => {
      const columns = [
        pick(PartnerBills, 'rent', 'acceptNo', 'dataVersion', 'partnerQueryStatus', 'lostVerification'),
      ];
      expect(await read(PartnerBills, columns)).to.deep.equal([
        '150.00 51 7 VERIFIED null',
        '172.00 52 9 NOT_VERIFIED PUSHED_AGAIN',
        '250.00 51 7 VERIFIED null',
        '260.00 52 9 NOT_VERIFIED null',
      ]);
      expect(await read(PartnerBills, columns, otherId)).to.deep.equal([
        '800.00 1 0 VERIFIED null',
        '600.00 1 0 VERIFIED null',
      ]);
    });

    it('STA-13 STA-16 each hand-over has the deduction of its own roof at that time, over all partners', async () => {
      const rows = await store.many<{
        batchDeduction: string;
      }>(sql`SELECT ${pick(Handovers, 'batchDeduction')} FROM ${Handovers}
           WHERE ${Handovers.partnerOrgId} = ${partnerOrgId} ORDER BY ${Handovers.stationTaskId}`);
      // First push: A 7 + 5, and B 9. Second push: A 7 + 23, and B 9 + 11 + the other partner's 40.
      expect(rows.map((row) => row.batchDeduction)).to.deep.equal(['12.00', '9.00', '30.00', '60.00']);
    });

    it('STA-5 STA-15 ACC-3 each account has the totals of its own bills', async () => {
      const totals = pick(
        PartnerAccounts,
        'cumulativeDeduction',
        'totalDeduction',
        'totalRent',
        'totalPreRent',
        'totalFreeze',
      );
      // Each total is January of the first push plus February of the second, such as A's rent of 150 + 172.
      expect(await read(PartnerAccounts, [totals])).to.deep.equal([
        '30.00 30.00 322.00 74.00 25.00',
        '20.00 20.00 510.00 41.00 5.00',
      ]);
    });

    it('STA-12 STA-16 STA-17 DIF-1 DIF-2 ING-8 one message has exactly the written bills, with their ids and order numbers', async () => {
      const [, ofA, , ofB] = await read(PartnerBills, [PartnerBills.id]);
      const { taskData, taskCode, businessKey } = await taskOf<DifferenceRequest>('income-diff');
      expect(taskData.requestparams).to.deep.equal({
        entry: 'PARTNER_BILLS',
        pushId: second.pushId,
        acceptNo: '52',
        stations: [
          {
            stationTaskId: second.taskIds[0],
            partnerStationNo: 'A',
            batchDeduction: '30.00',
            bills: [{ billId: ofA, rowNo: 1, dataVersion: '9' }],
          },
          {
            stationTaskId: second.taskIds[1],
            partnerStationNo: 'B',
            batchDeduction: '60.00',
            bills: [{ billId: ofB, rowNo: 2, dataVersion: '9' }],
          },
        ],
      });
      expect(taskData).to.include({ parentTraceId: second.traceId, recordTimestamp: taskData.startTime });
      expect([taskCode, businessKey]).to.deep.equal(Array(2).fill(`MONTHLY_DIFF:${taskData.taskMainId}`));
    });

    it('DIF-4 DIF-5 DIF-7 a difference has the current amounts of both sides, for its own partner and month', async () => {
      for (const [side, amounts] of [
        ['partner', '221.00 172.00 44.00 20.00 23.00'],
        ['platform', '210.00 160.00 31.00 6.00 8.00'],
        ['diff', '11.00 12.00 13.00 14.00 15.00'],
      ] as const) {
        const columns = (['Settlement', 'Rent', 'PreRent', 'Freeze', 'Deduction'] as const).map(
          (name) => Differences[`${side}${name}`],
        );
        expect((await read(Differences, columns))[1], side).to.equal(amounts);
      }
      expect(await read(Differences, [pick(Differences, 'status', 'acceptNo', 'dataVersion')])).to.deep.equal(
        ['MATCHED 51 7', 'MISMATCHED 52 9', 'MATCHED 51 7', 'PARTNER_ONLY 52 9'],
      );
    });

    it('DIF-7 DIF-8 a difference names the bills and accounts of both sides', async () => {
      const theirs = await read(Differences, [pick(Differences, 'partnerBillId', 'partnerAccountId')]);
      expect(theirs).to.deep.equal(await read(PartnerBills, [pick(PartnerBills, 'id', 'customerAccountId')]));
      const ours = await read(Differences, [pick(Differences, 'platformBillId', 'platformAccountId')]);
      expect(ours.slice(0, 3)).to.deep.equal(
        await read(PlatformBills, [pick(PlatformBills, 'id', 'customerAccountId')]),
      );
    });

    it('DIF-9 each project company has the counts and sums of its differences', async () => {
      const rows = await store.many<object>(
        sql`SELECT ${pick(ProjectDifferences, 'projectCompanyId', 'shareMonth', 'differenceCount', 'matchedCount')},
                   ${pick(ProjectDifferences, 'mismatchedCount', 'partnerOnlyCount', 'platformOnlyCount')},
                   ${pick(ProjectDifferences, 'partnerRent', 'platformRent', 'diffRent')}
              FROM ${ProjectDifferences} WHERE ${ProjectDifferences.projectCompanyId} IN (71, 72) ORDER BY 1, 2`,
      );
      // Company, month; the numbers of all, matched, mismatched, partner-only and platform-only differences; the rents.
      expect(rows.map(Object.values)).to.deep.equal([
        ['71', JANUARY, 1, 1, 0, 0, 0, '150.00', '150.00', '0.00'],
        ['71', FEBRUARY, 1, 0, 1, 0, 0, '172.00', '160.00', '12.00'],
        ['72', JANUARY, 1, 1, 0, 0, 0, '250.00', '250.00', '0.00'],
        ['72', FEBRUARY, 1, 0, 0, 1, 0, '260.00', '0.00', '260.00'],
      ]);
    });

    it('DIF-10 DIF-11 the refresh names our account, the differences and the deduction of each station', async () => {
      const [, ofA, , ofB] = await read(Differences, [Differences.id]);
      const ours = await read(PlatformAccounts, [PlatformAccounts.id]);
      const theirs = await read(PartnerAccounts, [PartnerAccounts.id]);
      const { taskData } = await taskOf<AccountRefresh>('account-shard');
      expect(taskData).to.include({ pushId: second.pushId, acceptNo: '52' });
      expect(
        taskData.platformAccountScopes.map((scope) => [
          scope.canonicalAccountId,
          scope.partnerAccountId,
          scope.factIds,
          scope.batchDeduction,
        ]),
      ).to.deep.equal([
        [ours[0], theirs[0], [ofA], '30.00'],
        [ours[1], theirs[1], [ofB], '60.00'],
      ]);
    });

    it('ACC-5 ACC-8 ACC-16 VER-15 only the named differences and those with an outdated check are refreshed: January of A does not become payable, and January of B is held', async () => {
      expect(
        await read(Differences, [pick(Differences, 'paymentStatus', 'preRentCheckResult')]),
      ).to.deep.equal([
        'NOT_VERIFIED PASS',
        'NOT_VERIFIED PASS',
        'PRE_RENT_FAILED FAIL',
        'NOT_VERIFIED FAIL',
      ]);
      // On roof B, the deduction of 60 exceeds the pre-rent of 20 + 21 + the other partner's 3.
      expect((await read(Differences, [Differences.preRentCheckReason]))[3]).to.match(/ 60\.00 .* 44\.00$/);
    });

    it('ACC-12 ACC-13 a refresh is a full success, with one result for each of its accounts', async () => {
      const { id, finalResult } = await getTask(store, { stage: 'account-shard', pushId: first.pushId });
      expect(finalResult).to.equal('FULL_SUCCESS');
      expect(
        (await listAccountOutcomes(store, id, 10)).map((row) => [
          row.platformStationId,
          row.outcome,
          row.scopeCount,
        ]),
      ).to.deep.equal([
        // `scopeCount` counts differences: the first push has two bills of A and one of B.
        [stations[0]!.platformStationId, 'REFRESHED', 2],
        [stations[1]!.platformStationId, 'REFRESHED', 1],
      ]);
    });

    it('ACC-6 ACC-9 SNP-1 each station’s snapshot task is requested again, for the partner and month of its differences', async () => {
      const tasks = await listTasks(store, { stage: 'bill-snapshot', partnerOrgId });
      expect(tasks.map((task) => task.requestGeneration)).to.deep.equal([2, generationOfB]);
      for (const [index, { platformStationId }] of stations.entries())
        expect(tasks[index]!.taskData).to.deep.include({
          partnerOrgId,
          platformStationId,
          months: index === 0 ? [FEBRUARY] : [JANUARY, FEBRUARY],
        });
    });

    it('SNP-3 SNP-4 only the existing snapshot of a refreshed month gets new values, versions and time', async () => {
      const [ofA, ofB] = await listTasks(store, { stage: 'bill-snapshot', partnerOrgId });
      const age = sql`IF(YEAR(${Snapshots.snapshotTime}) > 2020, 'new', 'old')`;
      // `financialVersion` counts how often the difference was written: twice for February of A.
      const origin = pick(Snapshots, 'partnerRent', 'acceptNo', 'dataVersion', 'financialVersion', 'taskId');
      expect(await read(Snapshots, [origin, age])).to.deep.equal([
        `150.00 51 7 1 ${ofA!.id} old`,
        `172.00 52 9 2 ${ofA!.id} new`,
        `250.00 51 7 1 ${ofB!.id} new`,
      ]);
      expect(await read(Snapshots, [Snapshots.partnerRent, age], otherId)).to.deep.equal([
        '800.00 old',
        '600.00 old',
      ]);
    });

    it('COV-1 COV-2 COV-3 SNP-3 ACC-9 each pushed bill leads to its results, and to the push that replaced it', async () => {
      const tracesOf = async ({ pushId }: AcceptedPush) =>
        (await listTracedRows(store, pushId, ALL_ROWS)).map((row) => traceOf(row, 'en'));
      const bills = await read(PartnerBills, [PartnerBills.id]);
      const differences = await read(Differences, [Differences.id]);
      const shared = {
        differenceTaskCode: (await taskOf('income-diff')).taskCode,
        accountTaskCode: (await taskOf('account-shard')).taskCode,
        accountOutcome: 'REFRESHED',
        snapshotGeneration: 2,
      };
      const [ofA, ofB] = await tracesOf(second);
      expect(ofA).to.include({
        ...shared,
        rent: '172.00',
        billId: bills[1],
        diffId: differences[1],
        place: 'CURRENT',
        leftAt: null,
      });
      expect(ofB).to.include({
        ...shared,
        snapshotGeneration: generationOfB,
        rent: '260.00',
        billId: bills[3],
        diffId: differences[3],
        place: 'NO_SNAPSHOT',
        leftAt: null,
      });
      expect((await tracesOf(first)).map((row) => row.replacedByPushId)).to.deep.equal([
        null,
        second.pushId,
        null,
      ]);
    });
  });
