/**
 * Statements that move pushed rows only move the named rows, and only from the allowed places (COV-2).
 *
 * Each test has two pushes with one row in each of the 17 places. A row's number is that of its first place, so
 * `rowNo: Place.DIFF_PENDING` names the row that begins there. A test runs a statement, usually on all rows of the
 * first push, and `expectMoved` names the few that may have changed.
 */
import { expect } from 'chai';
import { funnelStageNumber, Place, type PlaceName } from '../../src/domain/pushes/place.ts';
import type { Db } from '../../src/store/db.ts';
import {
  endSnapshotRows,
  listRowsOfAccountTask,
  listSupersededRows,
  listUncommitted,
  markSuperseded,
  moveCommittedRows,
  moveIntoDifference,
  moveRanges,
  moveRows,
  moveRowsOfAccountTask,
  moveSnapshotWaiters,
  moveToSnapshot,
  type PlaceMove,
} from '../../src/store/pushes/places.ts';
import { readPushOrder } from '../../src/store/pushes/push-order.ts';
import { pick, row, sql } from '../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Differences,
  OpenPushes,
  PartnerAccounts,
  PartnerBills,
  Places,
  PushedRows,
  Pushes,
  Snapshots,
} from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import {
  type Columns,
  changeRow,
  insertNumberedRow,
  insertRow,
  insertRows,
  makePartner,
} from '../support/rows/factory.ts';

const PLACES = Object.keys(Place) as PlaceName[];
/** The snapshot tasks of the first and of the second push. */
const TASK = '70';
const OTHER_TASK = '71';
/**
 * The first values of every row, which show whether a statement overwrites a column. `bill`, `diff` and `task` are the
 * ids of bill, difference and account task; `by` is the push that has replaced the row.
 */
const BEFORE = {
  // `leftAt` is the first step of the funnel that a row did not reach.
  leftAt: funnelStageNumber('valid'),
  reason: 'BEFORE',
  bill: '900',
  diff: '901',
  task: '902',
  snapshotTask: TASK,
  generation: 5,
  by: '903',
};
type Row = { rowNo: number; place: PlaceName } & {
  [Key in keyof typeof BEFORE]: (typeof BEFORE)[Key] | null;
};

describe('store: places of pushed rows', () => {
  let database: TestStore;
  let partnerOrgId: string;
  /** Two pushes, each with a row in every place: row number and place number are the same. */
  let pushId: string;
  let otherPushId: string;
  let accountId: string;
  before(async () => {
    database = await openTestStore();
    partnerOrgId = (await makePartner(database.store)).partnerOrgId;
  });
  after(() => database.drop());

  const TABLES = [
    'partner_push',
    'pushed_row',
    'pushed_row_place',
    'open_push',
    'fi_customer_account_partner',
    'fi_customer_bill_partner',
    'fi_monthly_income_difference',
    'fi_resident_income_payment_bill_dimension_snapshot',
  ];
  beforeEach(async () => {
    for (const table of TABLES) await database.store.change(plain(`DELETE FROM ${table}`));
    pushId = await makePush('A');
    otherPushId = await makePush('B');
    accountId = await insertNumberedRow(database.store, PartnerAccounts, {
      partner_org_id: partnerOrgId,
      partner_station_no: 'A',
      push_id: pushId,
      accept_no: '1',
    });
  });

  /** A different month for each row. The statements do not mind that 2020-13 to 2020-17 do not exist. */
  const monthOf = (rowNo: number) => `2020-${String(rowNo).padStart(2, '0')}`;
  async function makePush(station: string): Promise<string> {
    const { store } = database;
    const id = await insertNumberedRow(store, Pushes, {
      partner_org_id: partnerOrgId,
      idempotency_key: station,
      trace_id: station,
      accept_no: station === 'A' ? '1' : '2',
      code: 'ACCEPTED',
      expires_at: '2040-01-01 00:00:00.000',
    });
    const rows = PLACES.map((name) => Place[name]);
    await insertRows(
      store,
      PushedRows,
      rows.map((rowNo) => ({
        push_id: id,
        row_no: rowNo,
        receipt_index: rowNo,
        // The first two places, INVALID and LOCKED, are those of refused rows.
        accepted: rowNo > Place.LOCKED ? 1 : 0,
        content_hash: 'x',
        partner_station_no: station,
        bill_year_month: monthOf(rowNo),
        rent: '1.00',
      })),
    );
    await insertRows(
      store,
      Places,
      rows.map((place) => ({
        push_id: id,
        row_no: place,
        place,
        left_at: BEFORE.leftAt,
        reason: BEFORE.reason,
        bill_id: BEFORE.bill,
        diff_id: BEFORE.diff,
        account_task_id: BEFORE.task,
        snapshot_task_id: station === 'A' ? TASK : OTHER_TASK,
        snapshot_generation: BEFORE.generation,
        superseded_by_push_id: BEFORE.by,
      })),
    );
    return id;
  }

  const rowsOf = async (id: string): Promise<Row[]> => {
    const rows = await database.store.many(
      row<Omit<Row, 'place'> & { place: number }>(
        sql`SELECT ${pick(Places, 'rowNo')}, ${Places.place}, ${pick(Places, 'leftAt')}, ${Places.reason},
                   ${Places.billId} bill, ${Places.diffId} diff, ${Places.accountTaskId} task,
                   ${Places.snapshotTaskId} snapshotTask, ${Places.snapshotGeneration} generation,
                   ${Places.supersededByPushId} \`by\`
              FROM ${Places} WHERE ${Places.pushId} = ${id} ORDER BY ${Places.rowNo}`,
      ),
    );
    return rows.map((row) => ({ ...row, place: PLACES.find((name) => Place[name] === row.place)! }));
  };
  const untouched = (rowNo: number, snapshotTask = TASK): Row => ({
    ...BEFORE,
    rowNo,
    place: PLACES[rowNo - 1]!,
    snapshotTask,
  });

  /** Expects these rows in the first push, and all other rows of both pushes unchanged. */
  async function expectMoved(moved: readonly Partial<Row>[]): Promise<void> {
    const byNo = new Map(moved.map((row) => [row.rowNo, row]));
    const numbers = PLACES.map((name) => Place[name] as number);
    expect(await rowsOf(pushId)).to.deep.equal(
      numbers.map((rowNo) => ({ ...untouched(rowNo), ...byNo.get(rowNo) })),
    );
    expect(await rowsOf(otherPushId)).to.deep.equal(numbers.map((rowNo) => untouched(rowNo, OTHER_TASK)));
  }

  /** Creates the bill of the row's station and month, with the push and row that wrote it. */
  const makeBill = (rowNo: number, columns: Columns<typeof PartnerBills> = {}) =>
    insertNumberedRow(database.store, PartnerBills, {
      customer_account_id: accountId,
      partner_org_id: partnerOrgId,
      bill_year_month: monthOf(rowNo),
      rent: '1.00',
      push_id: pushId,
      push_row_no: rowNo,
      accept_no: '1',
      content_hash: 'x',
      last_push_time: '2026-01-01 00:00:00.000',
      ...columns,
    });
  const allNumbers = PLACES.map((name) => Place[name] as number);
  const wholePush = () => ({ pushId, firstRowNo: 1, lastRowNo: PLACES.length });
  const listOpenPushIds = async () =>
    (
      await database.store.many<{ pushId: string }>(
        sql`SELECT ${pick(OpenPushes, 'pushId')} FROM ${OpenPushes}`,
      )
    ).map((row) => row.pushId);

  describe('COV-2 saving a station', () => {
    it('COV-2 STA-16 DEC-21 only accepted rows that waited for their station, or had failed there, are moved', async () => {
      const bills = new Map<number, string>();
      for (const rowNo of allNumbers) bills.set(rowNo, await makeBill(rowNo));
      await moveCommittedRows(database.store, [wholePush()]);
      const waiting = { place: 'DIFF_PENDING', leftAt: null, reason: null, by: null } as const;
      await expectMoved([
        { rowNo: Place.STATION_PENDING, ...waiting, bill: bills.get(Place.STATION_PENDING)! },
        { rowNo: Place.STATION_FAILED, ...waiting, bill: bills.get(Place.STATION_FAILED)! },
      ]);
    });

    it('COV-2 STA-11 STA-12 DEC-21 DEC-22 a row whose bill another push or row has written becomes STALE and names that push', async () => {
      const byOther = await makeBill(Place.STATION_PENDING, { push_id: otherPushId });
      const byNeighbour = await makeBill(Place.STATION_FAILED, { push_row_no: 99 });
      await moveCommittedRows(database.store, [wholePush()]);
      const lost = { place: 'STALE', leftAt: funnelStageNumber('committed'), reason: null } as const;
      await expectMoved([
        { rowNo: Place.STATION_PENDING, ...lost, bill: byOther, by: otherPushId },
        { rowNo: Place.STATION_FAILED, ...lost, bill: byNeighbour, by: pushId },
      ]);
    });

    it('COV-2 DEC-21 refused rows, rows outside the range and rows without a bill are not moved', async () => {
      await makeBill(Place.STATION_PENDING);
      await database.store.change(
        sql`UPDATE ${PushedRows} SET ${PushedRows.accepted} = 0
             WHERE ${PushedRows.pushId} = ${pushId} AND ${PushedRows.rowNo} = ${Place.STATION_PENDING}`,
      );
      await moveCommittedRows(database.store, [wholePush()]);
      await expectMoved([]);
      await makeBill(Place.STATION_FAILED);
      // The range begins after the failed row, which is row 4.
      await moveCommittedRows(database.store, [{ pushId, firstRowNo: 5, lastRowNo: 17 }]);
      await expectMoved([]);
    });
  });

  describe('COV-2 moving rows', () => {
    const move: PlaceMove = {
      from: ['DIFF_PENDING', 'ACCOUNT_FAILED'],
      to: 'CANCELLED',
      leftAt: 'inDifference',
      reason: 'WHY',
    };
    const cancelled = (rowNo: number): Partial<Row> => ({
      rowNo,
      place: 'CANCELLED',
      leftAt: funnelStageNumber('inDifference'),
      reason: 'WHY',
    });
    const forms: readonly [what: string, run: (made: PlaceMove) => Promise<void>][] = [
      ['of single rows', (made) => moveRows(database.store, pushId, allNumbers, made)],
      [
        'of an account task',
        (made) => moveRowsOfAccountTask(database.store, { id: BEFORE.task, pushId }, made),
      ],
      ['of ranges', (made) => moveRanges(database.store, [wholePush()], made)],
      [
        'of the rows that wait for a snapshot task',
        (made) => moveSnapshotWaiters(database.store, TASK, made),
      ],
    ];
    for (const [what, run] of forms) {
      it(`COV-2 DEC-22 a move ${what} only takes rows from the named places, and records where and why they were lost`, async () => {
        await run(move);
        await expectMoved([cancelled(Place.DIFF_PENDING), cancelled(Place.ACCOUNT_FAILED)]);
        expect(await listOpenPushIds()).to.deep.equal([]);
      });

      it(`COV-4 if a move ${what} continues failed rows, their push is in progress again; if it moves nothing or completes rows, it is not`, async () => {
        const goOn = { to: 'DIFF_PENDING', leftAt: null, reason: null } as const;
        await run({ ...goOn, from: ['DIFF_FAILED'] });
        await expectMoved([{ rowNo: Place.DIFF_FAILED, place: 'DIFF_PENDING', leftAt: null, reason: null }]);
        expect(await listOpenPushIds()).to.deep.equal([pushId]);
        await database.store.change(sql`DELETE FROM ${OpenPushes}`);
        await run({ ...goOn, from: ['DIFF_FAILED'] });
        expect(await listOpenPushIds(), 'nothing was left to move').to.deep.equal([]);
      });
    }

    it('COV-2 moves of single rows and of ranges do not affect other rows', async () => {
      await moveRows(database.store, pushId, [Place.DIFF_PENDING], move);
      await expectMoved([cancelled(Place.DIFF_PENDING)]);
      // The range lies between the two rows that the move could take, 7 and 11.
      await moveRanges(database.store, [{ pushId, firstRowNo: 8, lastRowNo: 10 }], move);
      await expectMoved([cancelled(Place.DIFF_PENDING)]);
    });
  });

  it('COV-2 rows that are compared get their difference and task, and come from the named places', async () => {
    const rows = allNumbers.map((rowNo) => ({
      rowNo,
      diffId: String(100 + rowNo),
      accountTaskId: rowNo === Place.DIFF_FAILED ? null : String(200 + rowNo),
    }));
    await moveIntoDifference(database.store, pushId, rows, {
      from: ['DIFF_PENDING', 'DIFF_FAILED'],
      to: 'ACCOUNT_PENDING',
      leftAt: null,
      reason: null,
    });
    // DIFF_PENDING is row 7, and DIFF_FAILED is row 8.
    const moved = { place: 'ACCOUNT_PENDING', leftAt: null, reason: null } as const;
    await expectMoved([
      { rowNo: Place.DIFF_PENDING, ...moved, diff: '107', task: '207' },
      { rowNo: Place.DIFF_FAILED, ...moved, diff: '108', task: null },
    ]);
  });

  it('COV-2 DEC-21 DEC-22 replaced rows become SUPERSEDED and name the push that has their bill; completed rows do not change', async () => {
    const rows = allNumbers.map((rowNo) => ({ rowNo, byPushId: String(300 + rowNo) }));
    await markSuperseded(database.store, pushId, rows, ['DIFF_PENDING', 'DIFF_FAILED'], 'inDifference');
    const moved = { place: 'SUPERSEDED', leftAt: funnelStageNumber('inDifference'), reason: null } as const;
    await expectMoved([
      { rowNo: Place.DIFF_PENDING, ...moved, by: '307' },
      { rowNo: Place.DIFF_FAILED, ...moved, by: '308' },
    ]);
  });

  it('COV-2 DEC-21 rows whose account was refreshed wait for their snapshot, even if the account had failed before', async () => {
    const rows = allNumbers.map((rowNo) => ({
      rowNo,
      snapshotTaskId: String(400 + rowNo),
      generation: rowNo,
    }));
    await moveToSnapshot(database.store, pushId, rows);
    const moved = { place: 'SNAPSHOT_PENDING', leftAt: null, reason: null } as const;
    await expectMoved([
      { rowNo: Place.ACCOUNT_PENDING, ...moved, snapshotTask: '410', generation: 10 },
      { rowNo: Place.ACCOUNT_FAILED, ...moved, snapshotTask: '411', generation: 11 },
    ]);
  });

  describe('COV-2 the result of a snapshot task', () => {
    const waiting = [Place.SNAPSHOT_PENDING, Place.SNAPSHOT_FAILED] as const;

    /** Gives each row a bill and a difference; `bill` is for the rows that wait. */
    async function giveBills({
      snapshot,
      bill = {},
    }: {
      snapshot: boolean;
      bill?: Columns<typeof PartnerBills>;
    }): Promise<void> {
      for (const rowNo of allNumbers) {
        const isWaiting = (waiting as readonly number[]).includes(rowNo);
        const billId = await makeBill(rowNo, isWaiting ? bill : {});
        const diffId = await insertNumberedRow(database.store, Differences, {
          partner_org_id: partnerOrgId,
          station_id: '1',
          share_month: monthOf(rowNo),
          project_company_id: '1',
          status: 'MATCHED',
        });
        if (snapshot)
          await insertRow(database.store, Snapshots, {
            partner_org_id: partnerOrgId,
            platform_station_id: '1',
            bill_year_month: monthOf(rowNo),
          });
        await database.store.change(
          sql`UPDATE ${Places} SET ${Places.billId} = ${billId}, ${Places.diffId} = ${diffId}
               WHERE ${Places.pushId} = ${pushId} AND ${Places.rowNo} = ${rowNo}`,
        );
      }
    }
    /** Without the ids of bills and differences. */
    const seen = async () => (await rowsOf(pushId)).map(({ bill: _bill, diff: _diff, ...row }) => row);
    /** Expects the values of `end` in the rows with the numbers `ended`, and all other rows unchanged. */
    const expectEnded = async (end: Partial<Row>, ended: readonly number[] = waiting) => {
      const before = allNumbers.map((rowNo) => {
        const { bill: _bill, diff: _diff, ...row } = untouched(rowNo);
        return row;
      });
      expect(await seen()).to.deep.equal(
        before.map((row) =>
          ended.includes(row.rowNo) ? { ...row, snapshotTask: null, reason: null, ...end } : row,
        ),
      );
    };
    const left = funnelStageNumber('snapshotCurrent');
    const endSnapshotTask = (generation: number = BEFORE.generation, taskId = TASK) =>
      endSnapshotRows(database.store, [{ taskId, generation }]);

    it('COV-2 a row is CURRENT if its month has a snapshot and the bill still belongs to the row', async () => {
      await giveBills({ snapshot: true });
      await endSnapshotTask();
      await expectEnded({ place: 'CURRENT', leftAt: null, by: null });
    });

    it('COV-2 SNP-3 DEC-22 a row is NO_SNAPSHOT if its month has no snapshot', async () => {
      await giveBills({ snapshot: false });
      await endSnapshotTask();
      await expectEnded({ place: 'NO_SNAPSHOT', leftAt: left, by: null });
    });

    for (const [what, bill, by] of [
      ['another push', () => ({ push_id: otherPushId }), () => otherPushId],
      ['another row of the push', () => ({ push_row_no: 99 }), () => pushId],
    ] as const) {
      for (const snapshot of [true, false]) {
        it(`COV-2 DEC-22 a row is SUPERSEDED if ${what} has the bill now, ${snapshot ? 'with' : 'without'} a snapshot`, async () => {
          await giveBills({ snapshot, bill: bill() });
          await endSnapshotTask();
          await expectEnded({ place: 'SUPERSEDED', leftAt: left, by: by() });
        });
      }
    }

    it('COV-1 COV-2 a snapshot of another partner, station or month does not make a row CURRENT', async () => {
      await giveBills({ snapshot: false });
      const own = {
        partner_org_id: partnerOrgId,
        platform_station_id: '1',
        bill_year_month: monthOf(Place.SNAPSHOT_PENDING),
      } satisfies Columns<typeof Snapshots>;
      await insertRows(database.store, Snapshots, [
        { ...own, partner_org_id: '2' },
        { ...own, platform_station_id: '2' },
        { ...own, bill_year_month: '2019-01' },
      ]);
      await endSnapshotTask();
      await expectEnded({ place: 'NO_SNAPSHOT', leftAt: left, by: null });
    });

    it('COV-2 SNP-2 rows that wait for a later generation, or for another task, are not changed', async () => {
      await giveBills({ snapshot: true });
      await endSnapshotTask(BEFORE.generation - 1);
      await expectEnded({}, []);
      await endSnapshotTask(99, OTHER_TASK);
      await expectEnded({}, []);
      await endSnapshotTask(99);
      await expectEnded({ place: 'CURRENT', leftAt: null, by: null });
    });
  });

  it('COV-2 the rows of an account task are those that name it', async () => {
    const list = (rowNos: number[], accountTaskId: string) =>
      listRowsOfAccountTask(database.store, pushId, rowNos, { place: 'SKIPPED', accountTaskId });
    expect(await list(allNumbers, BEFORE.task)).to.deep.equal([Place.SKIPPED]);
    expect(await list([1], BEFORE.task)).to.deep.equal([]);
    expect(await list(allNumbers, OTHER_TASK)).to.deep.equal([]);
    await moveRowsOfAccountTask(
      database.store,
      { id: OTHER_TASK, pushId },
      { from: PLACES, to: 'CANCELLED', leftAt: null, reason: null },
    );
    await expectMoved([]);
  });

  it('COV-2 COV-3 of the given rows, those whose bill another push has written are replaced', async () => {
    for (const [row_no, writer] of [
      [1, pushId],
      [2, otherPushId],
      [3, otherPushId],
    ] as const) {
      const bill_id = await makeBill(row_no, { push_id: writer });
      for (const push_id of [pushId, otherPushId])
        await changeRow(database.store, Places, { push_id, row_no }, { bill_id });
    }
    expect(await listSupersededRows(database.store, pushId, [1, 2])).to.deep.equal([
      { rowNo: 2, byPushId: otherPushId },
    ]);
  });

  it('STA-19 a station is uncommitted if one of its rows waits for it or failed there', async () => {
    const only = (rowNo: number) => ({ pushId, firstRowNo: rowNo, lastRowNo: rowNo });
    expect(await listUncommitted(database.store, [...allNumbers.map(only), wholePush()])).to.deep.equal([
      only(Place.STATION_PENDING),
      only(Place.STATION_FAILED),
      wholePush(),
    ]);
  });

  /** Runs the work in a transaction that keeps its moves in memory, and writes them when the work has ended. */
  const deferring = (work: (tx: Db) => Promise<void>) =>
    database.store.transaction('test', (tx) => tx.deferringWrites(() => work(tx)));

  it('COV-2 moves in one transaction continue from each other, and a row that has ended stays', async () => {
    const rowNo = Place.DIFF_PENDING;
    await deferring(async (tx) => {
      await moveIntoDifference(tx, pushId, [{ rowNo, diffId: '1', accountTaskId: '2' }], {
        from: ['DIFF_PENDING'],
        to: 'ACCOUNT_PENDING',
        leftAt: null,
        reason: null,
      });
      await markSuperseded(tx, pushId, [{ rowNo, byPushId: '3' }], ['ACCOUNT_PENDING'], 'refreshed');
      // The row has ended, so the next two moves must not take it.
      await moveToSnapshot(tx, pushId, [{ rowNo, snapshotTaskId: '4', generation: 1 }]);
      await moveRows(tx, pushId, [rowNo], {
        from: ['DIFF_PENDING'],
        to: 'CANCELLED',
        leftAt: null,
        reason: null,
      });
    });
    await expectMoved([
      {
        rowNo,
        place: 'SUPERSEDED',
        diff: '1',
        task: '2',
        by: '3',
        leftAt: funnelStageNumber('refreshed'),
        reason: null,
      },
    ]);
  });

  it('ENG-19 the time for a new comparison is that of the database, unless the clock of the process is far behind', async () => {
    const minutesAhead = async (processMinutes: number) => {
      const { nowMs } = await withProcessClock(processMinutes * 60_000, () =>
        readPushOrder(database.store, pushId),
      );
      return (Number(nowMs) - Date.now()) / 60_000;
    };
    // The clocks may differ by up to five minutes.
    expect(await minutesAhead(-3)).to.be.closeTo(0, 1);
    expect(await minutesAhead(60)).to.be.closeTo(0, 1);
    expect(await minutesAhead(-60)).to.be.closeTo(-60, 1);
  });

  it('COV-2 a row that another transaction has moved since it was read is not overwritten', async () => {
    const rowNo = Place.STATION_PENDING;
    await makeBill(rowNo);
    const other = await database.openAnother();
    const moving = deferring(async (tx) => {
      await moveCommittedRows(tx, [wholePush()]);
      await changeRow(other, Places, { push_id: pushId, row_no: rowNo }, { place: Place.CANCELLED });
    });
    expect(await moving.catch((error: Error) => error.name)).to.equal('RowCountError');
    await expectMoved([{ rowNo, place: 'CANCELLED' }]);
  });
});
