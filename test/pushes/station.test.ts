/**
 * The station stage: it writes a station's pushed bills and its account, and hands the bills over to the comparison. A
 * pushed row "wins" if its order number is higher than that of the stored bill; otherwise it ends as STALE.
 *
 * `station-set-up.ts` describes the test data and the steps.
 */
import { expect } from 'chai';
import { lockHandoversOf } from '../../src/store/ledger/diff-handovers.ts';
import { AS, joined, pick, row, sql } from '../../src/store/statement.ts';
import { countLockedGuards } from '../support/database/locked-guards.ts';
import {
  Mappings,
  PartnerAccountLogs,
  PartnerAccounts,
  PartnerBills,
  Partners,
  type PushedRows,
  Pushes,
} from '../support/database/tables.ts';
import {
  type ColumnName,
  type Columns,
  changeRow,
  insertRow,
  type MadeMapping,
  makeMapping,
  makePropStation,
} from '../support/rows/factory.ts';
import {
  acceptPush,
  bill,
  claim,
  makeWorld,
  placesByRow,
  unclaim,
  type World,
  workDirectly,
} from '../support/worlds/stages.ts';
import {
  accountLog,
  accountsOf,
  billsOf,
  handoversOf,
  makeNeighbour,
  push,
  STAGE,
  setUpStages,
  stages,
  store,
  turn,
  workOnly,
} from './station-set-up.ts';

describe('actors: station', () => {
  setUpStages();

  describe('the transaction', () => {
    /** The steps of the transaction, each with a pattern by which its SQL statement is recognised. */
    const steps: [step: string, pattern: RegExp][] = [
      ['guards', /^INSERT INTO station_guard/],
      ['account', /^INSERT INTO fi_customer_account_partner \(/],
      ['account log', /^INSERT INTO fi_customer_account_partner_log/],
      ['payment check', /^SELECT DISTINCT .* JOIN fi_resident_income_payment_bill_lock/],
      [
        'bills that exist',
        new RegExp(
          `^UPDATE ${Pushes.text} p .* ${PartnerBills.text} b .* SET .*b\\.${PartnerBills.stationId.text}`,
        ),
      ],
      ['upsert', /^INSERT INTO fi_customer_bill_partner/],
      ['read back', /^SELECT .* won FROM pushed_row/],
      ['batch deduction', /^SELECT .* countedPreRent,.* FROM station_mapping/],
      [
        'reset verification',
        new RegExp(`^UPDATE ${PartnerBills.text} SET .*${PartnerBills.partnerQueryStatus.text}`),
      ],
      ['account’s deduction', /^UPDATE JSON_TABLE.*JOIN fi_customer_account_partner a/],
      ['hand over', /^INSERT INTO income_diff_handover/],
      ['places', /^UPDATE pushed_row_place w/],
    ];
    const stepOf = (statement: string) => steps.find(([, pattern]) => pattern.test(statement))?.[0];
    const stepsOf = (statements: readonly string[]) => statements.flatMap((text) => stepOf(text) ?? []);

    it('STA-3 STA-4 STA-9 both guards of every station in a batch are locked until the commit', async () => {
      const world = await makeWorld(store, { stations: 2 });
      // A first push creates the guards: one for the partner's station, and one for the platform station.
      await workOnly(world, await push(world, [bill('2026-01')]));
      await push(world, [bill('2026-02')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        beforeCommit: async () => {
          expect(await countLockedGuards(store, world)).to.equal(4);
        },
      });
      await unclaim(store, claimed);
    });

    it('STA-5 STA-9 ENG-17 STA-13 STA-15 ENG-16 the steps have a fixed order, and all guards are locked before the first write', async () => {
      const world = await makeWorld(store, { stations: 2 });
      await push(world, [bill('2026-01'), bill('2026-02')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      const { statements } = await workDirectly(store, stages.handlerOf(STAGE), claimed);
      expect(stepsOf(statements)).to.deep.equal([
        'guards',
        // This extra check leaves out locked stations before the first write, so that the batch need not fail (ENG-15).
        'payment check',
        'account',
        'account log',
        'payment check',
        'bills that exist',
        'upsert',
        'payment check',
        'read back',
        'batch deduction',
        'reset verification',
        'account’s deduction',
        'hand over',
        'places',
      ]);
      const writes = statements.filter((text) => /^(INSERT|UPDATE|DELETE)/.test(text));
      expect(stepsOf(writes), 'nothing is written that is not named here').to.have.length(writes.length);
      await unclaim(store, claimed);
    });

    it('ING-6 ENG-5 while bills of a partner are being written, the partner can push again, and its number of slots can be changed', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      await turn(world);
      await push(world, [bill('2026-01'), bill('2026-02')]);
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      let free: object[] = [];
      await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        beforeCommit: async () => {
          const row = sql`SELECT ${Partners.partnerOrgId} FROM ${Partners}
               WHERE ${Partners.partnerOrgId} = ${world.partnerOrgId} FOR UPDATE SKIP LOCKED`;
          free = await store.many(row);
        },
      });
      expect(free, 'the partner’s row is not locked').to.have.length(1);
      await unclaim(store, claimed);
    });

    it('STA-8 bills are written in groups of 200 rows in one transaction', async () => {
      const world = await makeWorld(store, { stations: 40 });
      const months = Array.from({ length: 12 }, (_, index) => `2025-${String(index + 1).padStart(2, '0')}`);
      await push(
        world,
        months.map((month) => bill(month)),
      );
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      expect(claimed.tasks).to.have.length(40);
      const written: number[] = [];
      const { statements } = await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        before: async (statement, tx) => {
          if (!['upsert', 'read back'].includes(stepOf(statement) ?? '')) return;
          const { n } = await tx.one(
            sql`SELECT COUNT(*) ${AS.text('n')} FROM ${PartnerBills}
                 WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
          );
          written.push(Number(n));
        },
      });
      expect(stepsOf(statements).filter((step) => step === 'upsert')).to.have.length(3);
      // The bills that exist before each of the three inserts, and at the end: 40 stations × 12 months.
      expect(written).to.deep.equal([0, 200, 400, 480]);
      await unclaim(store, claimed);
    });

    it('STA-1 STA-8 an error in a later group also rolls back the earlier ones, including the accounts', async () => {
      const world = await makeWorld(store, { stations: 40 });
      const pushed = await push(
        world,
        Array.from({ length: 6 }, (_, index) => bill(`2025-0${index + 1}`)),
      );
      const claimed = await claim(stages, STAGE, world.partnerOrgId);
      let upserts = 0;
      const outcome = await workDirectly(store, stages.handlerOf(STAGE), claimed, {
        before: (statement) => {
          if (stepOf(statement) === 'upsert' && ++upserts === 2) throw new Error('the second chunk breaks');
        },
      }).catch((error: Error) => error.message);
      expect(outcome).to.equal('the second chunk breaks');
      expect(await billsOf(world)).to.deep.equal([]);
      expect(await accountsOf(world)).to.deep.equal([]);
      expect(await handoversOf(pushed)).to.deep.equal([]);
      expect(new Set(await placesByRow(store, pushed.pushId))).to.deep.equal(new Set(['STATION_PENDING']));
      await unclaim(store, claimed);
    });

    /** Two stations with these months need more than one group of 200 rows. */
    const manyMonths = Array.from({ length: 120 }, (_, index) =>
      new Date(Date.UTC(2012, index)).toISOString().slice(0, 7),
    );
    it('STA-7 STA-8 account ids are sorted as numbers', async () => {
      const world = await makeWorld(store, { stations: 2 });
      // Sorted as text, the higher id would come first.
      const [lower, higher] = ['999999999', '1000000000'];
      for (const [index, id] of [higher, lower].entries())
        await insertRow(store, PartnerAccounts, {
          id,
          partner_org_id: world.partnerOrgId,
          partner_station_no: world.stations[index]!.partnerStationNo,
          push_id: 0,
          accept_no: 0,
        });
      await workOnly(
        world,
        await push(
          world,
          manyMonths.map((month) => bill(month)),
        ),
      );
      const rows = await store.many(
        sql`SELECT ${PartnerBills.customerAccountId.as('accountId')} FROM ${PartnerBills}
             WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerBills.id}`,
      );
      // Bill ids show the order of writing: all bills of the lower account come first.
      expect(rows.findIndex((row) => row.accountId === higher)).to.equal(manyMonths.length);
    });

    for (const [what, months] of [
      ['whatever the order of the rows', ['2026-03', '2026-01', '2026-02']],
      ['across groups too', manyMonths],
    ] as const) {
      it(`STA-7 STA-8 bills are written by account and month, ${what}`, async () => {
        const world = await makeWorld(store, { stations: 2 });
        const [first, second] = world.stations as [MadeMapping, MadeMapping];
        // The account of the second station is the older one.
        await acceptPush(store, world.partnerOrgId, [{ mapping: second, bills: [bill('2010-01')] }]);
        await turn(world);
        const bills = months.map((month) => bill(month));
        await acceptPush(store, world.partnerOrgId, [
          { mapping: first, bills },
          { mapping: second, bills },
        ]);
        await turn(world);
        const rows = await store.many(
          sql`SELECT ${PartnerBills.customerAccountId.as('accountId')}, ${PartnerBills.billYearMonth.as('month')}
                FROM ${PartnerBills}
               WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerBills.id}`,
        );
        const accounts = await accountsOf(world);
        expect(accounts.map((account) => account.stationNo)).to.deep.equal([
          second.partnerStationNo,
          first.partnerStationNo,
        ]);
        // The first row is the bill of 2010-01.
        expect(rows.slice(1)).to.deep.equal(
          accounts.flatMap(({ id }) => months.toSorted().map((month) => ({ accountId: id, month }))),
        );
      });
    }
  });

  describe('the account', () => {
    it('STA-5 the account is created once and keeps its id; its log has an entry for each push', async () => {
      const world = await makeWorld(store);
      const first = await push(world, [bill('2026-01')], { household_name: 'Li' });
      await turn(world);
      const [made] = await accountsOf(world);
      const second = await push(world, [bill('2026-02')], { household_name: 'Wang' });
      await turn(world);
      const [kept, ...others] = await accountsOf(world);
      expect(others).to.deep.equal([]);
      expect(kept).to.include({ id: made!.id, household: 'Wang', pushId: second.pushId, bills: 2 });
      const log = await store.many(
        sql`SELECT ${pick(PartnerAccountLogs, 'pushId', 'operation')}
              FROM ${PartnerAccountLogs}
             WHERE ${PartnerAccountLogs.customerAccountId} = ${made!.id} ORDER BY ${PartnerAccountLogs.id}`,
      );
      expect(log).to.deep.equal([
        { pushId: first.pushId, operation: 'PUSHED' },
        { pushId: second.pushId, operation: 'PUSHED' },
      ]);
    });

    it('STA-5 STA-11 a later push replaces all fields of the account; a push that arrives too late replaces none', async () => {
      const world = await makeWorld(store);
      const [mapping] = world.stations as [MadeMapping];
      const pushHeader = (partnerStationId: string, header: Columns<typeof PushedRows>) =>
        acceptPush(store, world.partnerOrgId, [
          { mapping: { ...mapping, partnerStationId }, header, bills: [bill('2026-01')] },
        ]);
      await pushHeader('SID-1', { household_name: 'Li', rent_pay_method: 'MONTHLY' });
      await turn(world);
      const older = await pushHeader('SID-2', { household_name: 'Zhao', rent_pay_method: 'QUARTERLY' });
      await workOnly(world, await pushHeader('SID-3', { household_name: 'Wang', rent_pay_method: 'YEARLY' }));
      const header = () =>
        store.one(
          sql`SELECT ${PartnerAccounts.partnerStationId} stationId, ${PartnerAccounts.householdName} household,
                     ${PartnerAccounts.rentPayMethod} method
                FROM ${PartnerAccounts} WHERE ${PartnerAccounts.partnerOrgId} = ${world.partnerOrgId}`,
        );
      const newest = { stationId: 'SID-3', household: 'Wang', method: 'YEARLY' };
      expect(await header()).to.deep.equal(newest);
      await workOnly(world, older);
      expect(await header()).to.deep.equal(newest);
    });

    it('STA-5 the account takes its fields from the first accepted row in the order of the request, not of the row numbers', async () => {
      const world = await makeWorld(store);
      await push(world, [
        bill('2026-01', { receipt_index: 7, household_name: 'third' }),
        bill('2026-02', { receipt_index: 5, household_name: 'first', rent_pay_method: null }),
        bill('2026-03', { receipt_index: 4, household_name: 'refused', accepted: 0 }),
        bill('2026-04', { receipt_index: 6, household_name: 'second', rent_pay_method: 'YEARLY' }),
      ]);
      await turn(world);
      expect((await accountsOf(world))[0]).to.include({ household: 'first' });
    });

    it('STA-5 STA-11 for partners that send versions, the account has the highest version of its accepted rows', async () => {
      const world = await makeWorld(store, { partner: { versioned: 1 } });
      await push(world, [
        bill('2026-01', { data_version: '3', household_name: 'first' }),
        bill('2026-02', { data_version: '8' }),
        bill('2026-03', { data_version: '9', accepted: 0 }),
      ]);
      await turn(world);
      expect((await accountsOf(world))[0]).to.include({ household: 'first', dataVersion: '8' });
    });

    it('STA-11 for other partners, the account has no version, even if the rows contain one', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01', { data_version: '9', rent: '1.00' })]);
      await turn(world);
      await push(world, [bill('2026-01', { data_version: '2', rent: '2.00' })]);
      await turn(world);
      expect((await accountsOf(world))[0]).to.include({ dataVersion: '0' });
      expect((await billsOf(world))[0]).to.include({ rent: '2.00' });
    });

    it('STA-13 STA-15 DEC-5 the cumulative deduction of the account differs from that of the platform station', async () => {
      const platformStationId = await makePropStation(store);
      const [one, other] = [await makeNeighbour(platformStationId), await makeNeighbour(platformStationId)];
      await push(one, [bill('2026-01', { deduction_amount: '10.00' })]);
      await turn(one);
      const second = await push(other, [
        bill('2026-01', { deduction_amount: '3.50' }),
        bill('2026-02', { deduction_amount: null }),
        bill('2026-03', { deduction_amount: '0.25' }),
      ]);
      await turn(other);
      expect((await accountsOf(other))[0]).to.include({ cumulative: '3.75', bills: 3, rent: '360.00' });
      expect((await accountsOf(one))[0]).to.include({ cumulative: '10.00' });
      // The platform station has the deductions of both partners: 10.00 + 3.75.
      expect((await handoversOf(second)).map((row) => row.deduction)).to.deep.equal(['13.75']);
    });
  });

  describe('the bills', () => {
    /**
     * Three sets of values for the pushed columns of a bill: two that differ everywhere, and the emptiest possible one.
     */
    const firstValues: Columns<typeof PushedRows> = {
      settlement_amount: '181.00',
      share_ratio: '0.500000',
      period: 3,
      sharing_block_count: 4,
      unit_price: '0.123456',
      rent: '121.00',
      pre_rent: '101.00',
      freeze_amount: '5.00',
      deduction_amount: '11.00',
      remark: 'a remark',
      reason: 'a reason',
      settlement_batch_no: 'B1',
      is_supplement: 1,
    };
    const otherValues: Columns<typeof PushedRows> = {
      settlement_amount: '182.00',
      share_ratio: '0.750000',
      period: 5,
      sharing_block_count: 6,
      unit_price: '0.654321',
      rent: '122.00',
      pre_rent: '102.00',
      freeze_amount: '6.00',
      deduction_amount: '12.00',
      remark: 'another remark',
      reason: 'another reason',
      settlement_batch_no: 'B2',
      is_supplement: 0,
    };
    const emptyValues: Columns<typeof PushedRows> = Object.fromEntries(
      Object.keys(firstValues).map((name) => [
        name,
        name === 'rent' ? '0.00' : name === 'is_supplement' ? 0 : null,
      ]),
    );
    const columnsOf = async (world: World) =>
      store.one<Columns<typeof PartnerBills>>(
        sql`SELECT * FROM ${PartnerBills} WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
      );
    const monthlyHeader = { rent_pay_method: 'MONTHLY' } satisfies Columns<typeof PushedRows>;

    it('STA-6 a bill keeps the station id that the partner sent, not the platform station', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      await turn(world);
      expect((await columnsOf(world)).station_id).to.equal(world.stations[0]!.partnerStationId);
    });

    it('STA-6 a bill for which the partner sent no station id has none', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')], { partner_station_id: null });
      await turn(world);
      expect((await columnsOf(world)).station_id).to.equal(null);
    });

    for (const [what, values, method] of [
      ['every value', otherValues, 'YEARLY'],
      ['nothing but nulls', emptyValues, null],
    ] as const) {
      it(`STA-10 STA-6 a later push with ${what} replaces all pushed values; it neither adds to them nor keeps old ones`, async () => {
        const world = await makeWorld(store);
        const first = await push(world, [{ bill_year_month: '2026-01', ...firstValues }], monthlyHeader);
        await turn(world);
        const before = await columnsOf(world);
        expect(before).to.include({
          ...firstValues,
          rent_pay_method: 'MONTHLY',
          push_id: first.pushId,
        } satisfies Columns<typeof PartnerBills>);
        // A push must not change the columns that payment, verification and creation wrote.
        await store.change(
          sql`UPDATE ${PartnerBills}
                 SET ${PartnerBills.createTime} = '2020-01-01', ${PartnerBills.updateTime} = '2020-01-01',
                     ${PartnerBills.lastPushTime} = '2020-01-01', ${PartnerBills.createUserId} = 77,
                     ${PartnerBills.updateUserId} = 88, ${PartnerBills.paymentStatus} = 'PARTIALLY_PAID',
                     ${PartnerBills.paidAmount} = 1.00, ${PartnerBills.currentPayable} = 2.00
               WHERE ${PartnerBills.id} = ${String(before.id)}`,
        );
        await store.change(
          sql`UPDATE ${Mappings} SET ${Mappings.partnerStationId} = ${'SID-NEW'}
               WHERE ${Mappings.partnerOrgId} = ${world.partnerOrgId}`,
        );
        const second = await acceptPush(store, world.partnerOrgId, [
          {
            mapping: { ...world.stations[0]!, partnerStationId: 'SID-NEW' },
            header: { rent_pay_method: method },
            bills: [{ bill_year_month: '2026-01', ...values }],
          },
        ]);
        await turn(world);
        const after = await columnsOf(world);
        expect(after).to.include({
          ...values,
          rent_pay_method: method,
          station_id: 'SID-NEW',
          push_id: second.pushId,
          push_row_no: 1,
          accept_no: second.acceptNo,
          update_user_id: '0',
        } satisfies Columns<typeof PartnerBills>);
        expect(after.content_hash).to.not.equal(before.content_hash);
        for (const name of ['last_push_time', 'update_time'] satisfies ColumnName<typeof PartnerBills>[])
          expect(String(after[name]) > '2026', name).to.equal(true);
        const kept: ColumnName<typeof PartnerBills>[] = [
          'id',
          'customer_account_id',
          'partner_org_id',
          'bill_year_month',
          'del_flag',
        ];
        for (const name of kept) expect(after[name], name).to.equal(before[name]);
        expect(after).to.include({
          create_user_id: '77',
          payment_status: 'PARTIALLY_PAID',
          paid_amount: '1.00',
          current_payable: '2.00',
        } satisfies Columns<typeof PartnerBills>);
        expect(String(after.create_time)).to.match(/^2020-01-01/);
      });
    }

    it('STA-10 STA-12 STA-8 a bill names the row that wrote it, also if this row has another position in the later push', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-02')]);
      await turn(world);
      const later = await push(world, [bill('2026-01'), bill('2026-02')]);
      await turn(world);
      expect(await placesByRow(store, later.pushId)).to.deep.equal(['DIFF_PENDING', 'DIFF_PENDING']);
      const rows = await store.many(
        sql`SELECT ${PartnerBills.pushRowNo.as('rowNo')} FROM ${PartnerBills}
             WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerBills.billYearMonth}`,
      );
      expect(rows.map((row) => row.rowNo)).to.deep.equal([1, 2]);
    });

    it('STA-10 STA-12 ING-3 ING-4 STA-14 a refused row changes neither the existing bill of its month nor its verification', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01')]);
      await turn(world);
      await changeRow(
        store,
        PartnerBills,
        { partner_org_id: world.partnerOrgId },
        { partner_query_status: 'VERIFIED' },
      );
      const [before] = await billsOf(world);
      await push(world, [bill('2026-01', { accepted: 0, rent: '1.00' }), bill('2026-02')]);
      await turn(world);
      const [kept, added] = await billsOf(world);
      expect(kept).to.deep.equal(before);
      expect(added).to.include({ month: '2026-02' });
    });

    it('STA-14 BLK-3 only a verified bill records that a push has reset it, and further pushes keep this', async () => {
      const world = await makeWorld(store);
      const pushAgain = async () => {
        await push(world, [bill('2026-01')]);
        await turn(world);
        return (await columnsOf(world)).lost_verification;
      };
      await pushAgain();
      // Consecutive steps: [the bill's verdict before the push, its `lostVerification` after it].
      for (const [partner_query_status, lost] of [
        ['UNQUALIFIED', null],
        ['VERIFIED', 'PUSHED_AGAIN'],
        ['UNQUALIFIED', 'PUSHED_AGAIN'],
      ] as const) {
        await changeRow(
          store,
          PartnerBills,
          { partner_org_id: world.partnerOrgId },
          { partner_query_status },
        );
        expect(await pushAgain()).to.equal(lost);
      }
    });

    it('STA-4 STA-5 STA-10 STA-13 STA-15 STA-16 ENG-15 stations of one batch, and stations of two partners with the same number, share no data', async () => {
      const mapping = { partner_station_no: 'TWIN' } satisfies Columns<typeof Mappings>;
      const worlds = [await makeWorld(store, { mapping }), await makeWorld(store, { mapping })];
      // Each partner pushes its stations TWIN and Z. All four deductions differ: 1.10, 1.02, 0.10 and 0.02.
      for (const [worldNo, world] of [...worlds.entries()].reverse()) {
        const stations = [
          world.stations[0]!,
          await makeMapping(store, world.partnerOrgId, { partner_station_no: 'Z' }),
        ];
        const deductions = [`${worldNo}.10`, `${worldNo}.02`];
        const pushed = await acceptPush(
          store,
          world.partnerOrgId,
          stations.map((station, index) => ({
            mapping: station,
            bills: [bill('2026-01', { deduction_amount: deductions[index]! })],
          })),
        );
        await workOnly(world, pushed);
        const accounts = await accountsOf(world);
        expect(accounts.map((account) => account.cumulative)).to.deep.equal(deductions);
        const handovers = await lockHandoversOf(store, pushed.taskIds);
        expect(
          handovers.map((one) => [one.platformStationId, one.batchDeduction, one.billCount]),
        ).to.deep.equal(stations.map((station, index) => [station.platformStationId, deductions[index], 1]));
        const log = await store.many(
          sql`SELECT ${accountLog.customerAccountId} id FROM ${accountLog}
               WHERE ${accountLog.pushId} = ${pushed.pushId}`,
        );
        expect(log).to.have.deep.members(accounts.map(({ id }) => ({ id })));
      }
    });

    it('STA-11 for partners without versions, a new or updated bill has none, even if its row contains one', async () => {
      const world = await makeWorld(store);
      for (const what of ['created', 'updated']) {
        await push(world, [bill('2026-01', { data_version: 9 })]);
        await turn(world);
        expect(await columnsOf(world), what).to.include({ data_version: '0' } satisfies Columns<
          typeof PartnerBills
        >);
      }
    });

    it('STA-10 STA-11 a push that arrives too late changes nothing, not even a time', async () => {
      const world = await makeWorld(store);
      const older = await push(world, [{ bill_year_month: '2026-01', ...firstValues }], monthlyHeader);
      const newer = await push(world, [{ bill_year_month: '2026-01', ...otherValues }], monthlyHeader);
      await workOnly(world, newer);
      await store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.updateTime} = '2020-01-01'
             WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
      );
      const before = await columnsOf(world);
      await workOnly(world, older);
      expect(await columnsOf(world)).to.deep.equal(before);
    });

    it('DEC-2 STA-10 a supplement replaces the bill of its month and is not added to it', async () => {
      const world = await makeWorld(store);
      await push(world, [bill('2026-01', { rent: '100.00' })]);
      await turn(world);
      await push(world, [bill('2026-01', { rent: '20.00', is_supplement: 1 })]);
      await turn(world);
      expect((await billsOf(world)).map((one) => one.rent)).to.deep.equal(['20.00']);
    });

    it('STA-14 STA-11 DEC-25 the push that wins resets the verification, even with equal amounts; a push that loses does not', async () => {
      const world = await makeWorld(store);
      const older = await push(world, [bill('2026-01'), bill('2026-02')]);
      const newer = await push(world, [bill('2026-01')]);
      await workOnly(world, newer);
      const verdict = sql`${PartnerBills.partnerQueryStatus} = 'UNQUALIFIED', ${PartnerBills.unqualifiedFlag} = 1,
                 ${PartnerBills.unqualifiedReason} = 'roof gone',
        ${PartnerBills.lastUnqualifiedTime} = NOW(3), ${PartnerBills.reverifyFlag} = 0`;
      const markUnqualified = () =>
        store.change(
          sql`UPDATE ${PartnerBills} SET ${verdict} WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId}`,
        );
      const read = () =>
        store.many(
          row<Record<string, unknown>>(
            sql`SELECT ${PartnerBills.billYearMonth} month, ${PartnerBills.partnerQueryStatus} status,
                       ${PartnerBills.unqualifiedFlag} flag, ${PartnerBills.unqualifiedReason} reason,
                       ${PartnerBills.lastUnqualifiedTime} IS NULL cleared, ${PartnerBills.reverifyFlag} reverify
                  FROM ${PartnerBills}
                 WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerBills.billYearMonth}`,
          ),
        );
      const unqualified = { status: 'UNQUALIFIED', flag: 1, reason: 'roof gone', reverify: 0 };
      const reset = { status: 'NOT_VERIFIED', flag: 0, reason: null, reverify: 1 };
      await markUnqualified();
      await workOnly(world, older);
      const [lost, won] = await read();
      expect(lost, 'the month that lost').to.include({ month: '2026-01', ...unqualified });
      expect(Number(lost!.cleared)).to.equal(0);
      expect(won, 'the month that won').to.include({ month: '2026-02', ...reset });
      await markUnqualified();
      await push(world, [bill('2026-01')]);
      await turn(world);
      const [again] = await read();
      expect(again, 'pushed again with equal amounts').to.include({ month: '2026-01', ...reset });
      expect(Number(again!.cleared)).to.equal(1);
    });

    /**
     * The columns of a verification, each with an SQL value that must be reset. The test gives each to another bill.
     */
    const verdicts = [
      [PartnerBills.partnerQueryStatus, 'VERIFIED'],
      [PartnerBills.unqualifiedFlag, 1],
      [PartnerBills.unqualifiedReason, 'roof gone'],
      [PartnerBills.lastUnqualifiedTime, sql`NOW(3)`],
      [PartnerBills.reverifyFlag, 0],
    ] as const;
    it('STA-14 DEC-25 every part of a verification is reset', async () => {
      const world = await makeWorld(store);
      const bills = verdicts.map((_, index) => bill(`2026-0${index + 1}`));
      await push(world, bills);
      await turn(world);
      const [made, ...others] = await billsOf(world);
      for (const [index, one] of [made!, ...others].entries()) {
        const [column, value] = verdicts[index]!;
        await store.change(
          sql`UPDATE ${PartnerBills} SET ${column} = ${value} WHERE ${PartnerBills.id} = ${one.id}`,
        );
      }
      await push(world, bills);
      await turn(world);
      const columns = verdicts.map(([column]) => column);
      const after = await store.many(
        sql`SELECT ${joined(columns, ', ')} FROM ${PartnerBills}
             WHERE ${PartnerBills.partnerOrgId} = ${world.partnerOrgId} ORDER BY ${PartnerBills.billYearMonth}`,
      );
      const reset = {
        partner_query_status: 'NOT_VERIFIED',
        unqualified_flag: 0,
        unqualified_reason: null,
        last_unqualified_time: null,
        reverify_flag: 1,
      } satisfies Columns<typeof PartnerBills>;
      expect(after).to.deep.equal(verdicts.map(() => reset));
    });
  });
});
