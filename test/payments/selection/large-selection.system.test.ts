/**
 * A selection with more bills than are added up for each request (PAY-18). One partner has two months of 1,050 bills,
 * each with 110.00 to pay. The tests build on each other. MySQL keeps the statistics of its empty tables.
 */
import { expect } from 'chai';
import { AWAITED_BILLS_MAX, readFigures } from '../../../src/actions/payments/selection/read-figures.ts';
import { getSelectingSession } from '../../../src/actions/payments/selection/select-bills.ts';
import { readCandidateFigures } from '../../../src/actions/payments/selection/session-figures.ts';
import { SelectionSessionBill } from '../../../src/store/entities/selection.ts';
import { SelectionFigures } from '../../../src/store/entities/selection-figures.ts';
import { selectFiltered } from '../../../src/store/payments/selection/session-bills.ts';
import { AS, alias, sql } from '../../../src/store/statement.ts';
import { countRows } from '../../support/checks/effects.ts';
import { plain } from '../../support/database/plain-sql.ts';
import { countRowsRead } from '../../support/database/rows-read.ts';
import { Snapshots } from '../../support/database/tables.ts';
import { eventually } from '../../support/engine/engine.ts';
import { makeBillLock } from '../../support/rows/factory.ts';
import { makeRoofs, type Roofs } from '../../support/rows/roofs.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  listPushedBills,
  openPayments,
  openSession,
  type Payments,
  type PushedBill,
  verify,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill } from '../../support/worlds/stages.ts';

interface Phase {
  readonly batchPhase: string;
  readonly batchStatus: string;
}

const stored = alias(SelectionFigures);

const STATIONS = 1050;
/** A request that does not add up the selection reads far fewer rows than it has bills. */
const FEW_ROWS = 150;
/** From opening to the audit, with look-ups that find nothing. */
const ROWS_PER_BILL_MAX = 90;

describe('payment: a large selection', function () {
  this.timeout(180_000);
  let world: Payments;
  let roofs: Roofs;
  let partnerOrgId: string;
  let bills: PushedBill[];
  let path: `/payment-sessions/${string}`;
  before(async () => {
    world = await openPayments({ isNew: true });
    const tables = await world.store.many(
      sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables WHERE table_schema = DATABASE()`,
    );
    for (const { name } of tables)
      await world.store.change(plain(`ALTER TABLE \`${name}\` STATS_AUTO_RECALC = 0`));
    roofs = await makeRoofs(world.store, {
      stations: STATIONS,
      months: [JANUARY, FEBRUARY],
      snapshots: false,
    });
    partnerOrgId = roofs.partner.partnerOrgId;
    Object.assign(world.stages.engine.limits, { combineStages: true });
  });
  after(() => world.close());

  const get = async (address: string) => (await world.plane.ask('GET', address)).body;
  const select = async (body: object) => (await world.plane.ask('POST', `${path}/bills`, body)).body;

  async function rowsOf(work: () => Promise<unknown>): Promise<number> {
    const [before, start] = [await countRowsRead(world.store), await countRowsRead(world.store)];
    await work();
    // Counting reads rows too.
    return (await countRowsRead(world.store)) - start - (start - before);
  }

  async function pushAndVerify(month: string): Promise<void> {
    const stations = roofs.stations.map((mapping) => ({ mapping, bills: [bill(month)] }));
    await acceptPush(world.store, partnerOrgId, stations);
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    bills = (await listPushedBills(world.store, partnerOrgId)).filter((one) => one.billYearMonth === month);
    for (let from = 0; from < STATIONS; from += 500) await verify(world, bills.slice(from, from + 500));
  }

  async function selectAll(month: string): Promise<void> {
    path = `/payment-sessions/${(await openSession(world, { partnerOrgId, months: [month] })).id}`;
    await select({});
  }

  /** `world.drain` would read all tasks. A turn may end early on a busy machine. */
  const untilSubmitted = () =>
    eventually('the audit to be planned', async () => {
      await world.turn('payment-submit', partnerOrgId);
      const { phases } = await get(path);
      return phases.some((one: Phase) => one.batchPhase === 'AUDIT_PLAN' && one.batchStatus === 'DONE');
    });

  /** Sets the age of the stored totals, so that no test depends on the time that it takes. */
  const setAge = (seconds: number) =>
    world.store.change(sql`UPDATE ${stored} SET ${stored.sumTime} = NOW(3) - INTERVAL ${seconds} SECOND`);

  const setPayable = ({ partnerBillId }: PushedBill, amount: string) =>
    world.store.change(
      sql`UPDATE ${Snapshots} SET ${Snapshots.currentPayable} = ${amount}
           WHERE ${Snapshots.partnerBillId} = ${partnerBillId}`,
    );

  it('PAY-18 opening, selecting and submitting read few rows for each bill, and no more in the second month', async () => {
    const perBill: number[] = [];
    for (const month of [JANUARY, FEBRUARY]) {
      await pushAndVerify(month);
      const rows = await rowsOf(async () => {
        await selectAll(month);
        await world.plane.ask('POST', `${path}/submit`, {});
        await untilSubmitted();
      });
      expect(await get(path)).to.deep.include({
        status: 'PUBLISHED',
        locks: { held: STATIONS, released: 0 },
      });
      perBill.push(rows / STATIONS);
    }
    expect(perBill[0]).to.be.below(ROWS_PER_BILL_MAX);
    expect(perBill[1]).to.be.below(perBill[0]! * 1.1);
  });

  it('PAY-18 asking for the totals again, and removing or adding one bill, read few rows', async () => {
    await ask(world, `/payment-orders/${(await get(path)).paymentOrderId}/void`, { reason: 'select again' });
    await world.drain(partnerOrgId);
    await selectAll(FEBRUARY);
    const totals = await get(`${path}/candidate-totals`);
    expect(totals.selectable).to.deep.equal({ bills: STATIONS, amount: '115500.00' });
    await setAge(0);
    expect(
      await rowsOf(async () => expect(await get(`${path}/candidate-totals`)).to.deep.equal(totals)),
    ).to.be.below(FEW_ROWS);
    const partnerBillIds = [bills[7]!.partnerBillId];
    for (const [change, selection] of [
      ['REMOVE', { chosen: STATIONS - 1, amount: '115390.00', named: 0, dropped: [] }],
      ['ADD', { chosen: STATIONS, amount: '115500.00', named: 1, dropped: [] }],
    ] as const) {
      await setAge(0);
      const changeOne = async () =>
        expect((await select({ change, partnerBillIds })).selection).to.deep.equal(selection);
      expect(await rowsOf(changeOne), change).to.be.below(FEW_ROWS);
    }
  });

  it('PAY-18 a change by other work appears when the totals have become old', async () => {
    await setPayable(bills[0]!, '10.00');
    await setAge(11);
    expect(await get(path)).to.deep.include({
      outdated: false,
      toSubmit: { billCount: STATIONS, amount: '115400.00' },
    });
  });

  it('PAY-18 a request does not wait for the totals of very many bills, and a later one gets them', async () => {
    await setPayable(bills[0]!, '20.00');
    await setAge(11);
    await world.store.change(sql`UPDATE ${stored} SET ${stored.billCount} = ${AWAITED_BILLS_MAX + 1}`);
    expect(await get(path)).to.deep.include({
      outdated: true,
      toSubmit: { billCount: STATIONS, amount: '115400.00' },
    });
    await eventually('the new totals', async () => !(await get(path)).outdated);
    expect((await get(path)).toSubmit.amount).to.equal('115410.00');
  });

  it('PAY-18 requests that do not wait share the first sum of very many bills; one that waits gets no placeholder', async () => {
    const billCount = AWAITED_BILLS_MAX + 1;
    const sum = Promise.withResolvers<{ figures: { bills: number }; billCount: number }>();
    let sums = 0;
    const addUp = () => {
      sums += 1;
      return sum.promise;
    };
    const source = { sessionId: '1', subject: 'TEST', basis: '', addUp };
    const placeholder = async () => ({ figures: { bills: 0 }, billCount });
    const read = () => readFigures(world.engine, { ...source, placeholder });
    for (const one of [await read(), await read()])
      expect(one).to.include({ isPlaceholder: true, outdated: true });
    await eventually('the sum to begin', async () => sums > 0);
    const own = { figures: { bills: billCount }, billCount };
    const waiting = await readFigures(world.engine, { ...source, addUp: async () => own });
    expect(waiting).to.deep.equal({ ...own, outdated: false });
    sum.resolve(own);
    expect([(await read()).figures, sums]).to.deep.equal([own.figures, 1]);
  });

  it('PAY-18 CON-2 the few bills that cannot be selected are listed from the totals, and tested again', async () => {
    const { store } = world;
    const setVerdict = (verdict: string, ...some: PushedBill[]) =>
      store.change(sql`UPDATE ${Snapshots} SET ${Snapshots.partnerQueryStatus} = ${verdict}
        WHERE ${Snapshots.partnerBillId} IN (${some.map(({ partnerBillId }) => partnerBillId)})`);
    const blocked = async (more = '&wait=false') =>
      (await get(`${path}/candidates?selectable=false&nothingDue=false${more}`)).items.map(
        (one: PushedBill) => one.partnerBillId,
      );
    const [first, second, later] = [bills[1]!, bills[2]!, bills[3]!];
    await setVerdict('NOT_VERIFIED', first, second);
    const addUp = async () => {
      await store.change(sql`DELETE FROM ${stored} WHERE ${stored.subject} LIKE 'OBSTACLES%'`);
      const session = await getSelectingSession(store, path.split('/')[2]!);
      await readCandidateFigures(
        world.engine,
        session,
        { months: [FEBRUARY], stationSelection: null },
        true,
        STATIONS - 1,
      );
    };
    await addUp();
    await setVerdict('VERIFIED', second);
    expect(await blocked()).to.deep.equal([first.partnerBillId]);
    expect(await rowsOf(blocked)).to.be.below(STATIONS + FEW_ROWS);

    await setVerdict('NOT_VERIFIED', later);
    expect(await blocked('')).to.have.members([first.partnerBillId, later.partnerBillId]);
    await addUp();
    expect(await blocked()).to.deep.equal(await blocked(''));
    await setVerdict('VERIFIED', first, later);
  });

  it('PAY-18 a filter selects each bill, however the month is divided into statements', async () => {
    const chosen = alias(SelectionSessionBill);
    const ownLocks = null;
    for (const billsAtOnce of [400, STATIONS / 2]) {
      const sessionId = String(billsAtOnce);
      const filter = { months: [JANUARY, FEBRUARY], stationSelection: null };
      await selectFiltered(world.store, { sessionId, partnerOrgId, ownLocks }, filter, billsAtOnce);
      // The bills of January are in an order.
      expect(await countRows(world.store, sql`${chosen} WHERE ${chosen.sessionId} = ${sessionId}`)).to.equal(
        STATIONS,
      );
    }
  });

  it('PAY-18 LST-9 a submit does not trust the stored totals, and its refusal corrects them', async () => {
    const { toSubmit: expected } = await get(path);
    await setPayable(bills[0]!, '110.00');
    const { status, body } = await world.plane.ask('POST', `${path}/submit`, { expected });
    expect([status, body.code]).to.deep.equal([409, 'SELECTION_CHANGED']);
    expect(await get(path)).to.deep.include({
      status: 'SELECTING',
      toSubmit: { billCount: STATIONS, amount: '115500.00' },
    });
  });

  it('PAY-18 the progress of a submit costs few rows however long it runs, and shows locks and bills left out', async () => {
    const lock = { payment_order_id: '4711', lock_status: 'ACTIVE' };
    await makeBillLock(
      world.store,
      { platformStationId: bills[0]!.platformStationId, month: FEBRUARY },
      lock,
    );
    await world.plane.ask('POST', `${path}/submit`, { batchSize: 100 });
    await world.step('payment-submit', partnerOrgId);
    await setAge(3600);
    expect(await rowsOf(() => get(path))).to.be.below(FEW_ROWS);
    const dropped = [{ reason: 'LOCKED_BY_ORDER:4711', bills: 1 }];
    expect(await get(path)).to.deep.include({
      locks: { held: 99, released: 0 },
      selection: { chosen: STATIONS - 1, amount: '115390.00', named: 1, dropped },
    });
  });
});
