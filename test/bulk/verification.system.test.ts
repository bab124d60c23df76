/**
 * Verifying many bills together, through HTTP: the preview, the changed bills, and the bills that are left out
 * (BLK-1, BLK-2).
 *
 * Each test has a new partner with three stations and one unverified bill each for January. Amounts are sums of rents:
 * 120.00 for each bill, or 90.00 after `pushAgain`. `preview()` selects all bills of the partner.
 *
 * No worker runs by itself: `runBulkActions` runs the started actions to their end, and `world.step` runs one step of
 * at most 1,000 bills. The task of an action has the code `BULK:<id>` and eight attempts. `verify` gives verdicts without
 * a bulk action.
 */

import { expect } from 'chai';
import { bulkActionActor } from '../../actors/bulk-action.ts';
import { createPreview } from '../../src/actions/bulk/create-preview.ts';
import { resumeBulkAction } from '../../src/actions/bulk/resume-action.ts';
import { listRetriedPlaces } from '../../src/actions/bulk/retried-places.ts';
import { startBulkAction } from '../../src/actions/bulk/start-action.ts';
import type { DifferenceStatus } from '../../src/domain/ledger/difference.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { Failure } from '../../src/errors/errors.ts';
import { listItems } from '../../src/store/bulk/bulk-action-lists.ts';
import {
  endItems,
  findBulkAction,
  insertPreview,
  listPendingItems,
  listPendingItemsOfTasks,
  type NewItem,
  removeOldPreviews,
  removePreview,
} from '../../src/store/bulk/bulk-actions.ts';
import { recountItems, sumItems } from '../../src/store/bulk/item-sums.ts';
import { listVerifiableBills } from '../../src/store/ledger/verifications.ts';
import { sql } from '../../src/store/statement.ts';
import { Store } from '../../src/store/store.ts';
import { findTaskByCode } from '../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { plain } from '../support/database/plain-sql.ts';
import {
  Audits,
  BulkActionItems,
  BulkActions,
  Differences,
  PartnerBills,
  Tasks,
} from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { changeTasks } from '../support/engine/tasks.ts';
import { type Columns, changeRow, insertRows, makeMapping } from '../support/rows/factory.ts';
import {
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill, claim, makeStagedPartner, unclaim } from '../support/worlds/stages.ts';

/** The task of a bulk action belongs to no partner. It uses the slots of this id. */
const NO_PARTNER = '0';
const REASON = 'checked against the list of October';

describe('bulk: verification', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { verified: false, stations: 3 });
    await world.store.change(sql`DELETE FROM ${Audits}`);
  });

  /** Waits until all work of a test has ended, so that the next one is not affected. */
  afterEach(() => runBulkActions());

  const post = <Path extends string>(path: Path, body?: object) =>
    world.plane.ask('POST', `/bulk-verifications${path}`, body);
  const preview = async (choice: object = { partnerOrgId: roofs.partnerOrgId }) =>
    (await post('', choice)).body;
  const start = (id: string, reason = REASON) => post(`/${id}/start`, { reason });
  const show = async (id: string) => (await world.plane.ask('GET', `/bulk-actions/${id}`)).body;
  const itemsOf = async (id: string, query = '') =>
    (await world.plane.ask('GET', `/bulk-actions/${id}/items${query}`)).body.items;
  const end = (id: string, ends: Parameters<typeof endItems>[2]) =>
    world.store.transaction('prepare data', (tx) => endItems(tx, id, ends));
  const runBulkActions = () => world.turn('bulk-action', NO_PARTNER);
  const verdicts = async () => {
    const rows = await world.store.many<{
      verdict: string;
    }>(sql`SELECT ${PartnerBills.partnerQueryStatus.as('verdict')} FROM ${PartnerBills}
         WHERE ${PartnerBills.partnerOrgId} = ${roofs.partnerOrgId} ORDER BY ${PartnerBills.id}`);
    return rows.map((row) => row.verdict);
  };
  const pushAgain = (index: number, rent = '90.00') =>
    acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[index]!, bills: [bill(JANUARY, { rent })] },
    ]);

  it('BLK-1 CON-4 a preview shows the number of bills and the amount, and changes nothing', async () => {
    const { status, body } = await post('', { partnerOrgId: roofs.partnerOrgId, billYearMonth: JANUARY });
    expect(status).to.equal(201);
    expect(body).to.deep.include({
      state: 'PREVIEW',
      chosenBy: { partnerOrgId: roofs.partnerOrgId, billYearMonth: JANUARY },
      total: { items: 3, amount: '360.00' },
      pending: { items: 3, amount: '360.00' },
      startedBy: null,
    });
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(['NOT_VERIFIED', 'NOT_VERIFIED', 'NOT_VERIFIED']);
  });

  it('BLK-1 BLK-2 DEC-8 a bill that is pushed again between preview and start is left out and listed, and the others are verified', async () => {
    const { id } = await preview();
    await pushAgain(1);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    expect((await start(id)).status).to.equal(202);
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(['VERIFIED', 'NOT_VERIFIED', 'VERIFIED']);
    expect(await show(id)).to.deep.include({
      state: 'DONE',
      done: { items: 2, amount: '240.00' },
      leftOut: { items: 1, amount: '120.00' },
      leftOutReasons: [{ reason: 'PUSHED_AGAIN', items: 1, amount: '120.00' }],
      reason: REASON,
    });
    const [leftOut] = await itemsOf(id, '?state=LEFT_OUT');
    expect(leftOut).to.include({
      reason: 'PUSHED_AGAIN',
      partnerStationNo: roofs.mappings[1]!.partnerStationNo,
      billYearMonth: JANUARY,
      amount: '120.00',
    });
  });

  it('BLK-1 a bill is also left out if its new push was accepted but is not written yet', async () => {
    const { id } = await preview();
    await pushAgain(0);
    await start(id);
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(['NOT_VERIFIED', 'VERIFIED', 'VERIFIED']);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    expect((await show(id)).leftOutReasons).to.deep.equal([
      { reason: 'PUSHED_AGAIN', items: 1, amount: '120.00' },
    ]);
  });

  it('BLK-1 a waiting push of another month leaves no bill out, nor does the longest reason', async () => {
    const { id } = await preview();
    await acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[0]!, bills: [bill(FEBRUARY)] },
    ]);
    await start(id, 'x'.repeat(500));
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(Array(3).fill('VERIFIED'));
  });

  it('BLK-1 a bill that was compared is verified, although its account is not refreshed yet', async () => {
    await pushAgain(0);
    await world.stages.turnsUpTo('income-diff', roofs.partnerOrgId);
    await start((await preview()).id);
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(Array(3).fill('VERIFIED'));
  });

  it('BLK-1 a bill is also left out if another person has verified it since, or if our own bill has changed', async () => {
    const { id } = await preview();
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    await world.store.change(
      sql`UPDATE ${Differences} SET ${Differences.platformRent} = ${Differences.platformRent} + 1
           WHERE ${Differences.partnerBillId} = ${roofs.bills[1]!.partnerBillId}`,
    );
    await start(id);
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(['UNQUALIFIED', 'NOT_VERIFIED', 'VERIFIED']);
    const leftOut = await itemsOf(id, '?state=LEFT_OUT');
    expect(leftOut.map((item: { reason: string }) => item.reason)).to.deep.equal([
      'CHANGED_SINCE',
      'CHANGED_SINCE',
    ]);
  });

  it('BLK-1 DEC-25 bills that cannot be verified are shown in the preview, by the same rules as for single verifications', async () => {
    await verify(world, roofs.bills.slice(0, 1));
    await world.store.change(
      sql`DELETE FROM ${Differences} WHERE ${Differences.partnerBillId} = ${roofs.bills[1]!.partnerBillId}`,
    );
    const { pending, leftOutReasons } = await preview();
    expect(pending).to.deep.equal({ items: 1, amount: '120.00' });
    expect(leftOutReasons).to.have.deep.members([
      { reason: 'ALREADY_GIVEN', items: 1, amount: '120.00' },
      { reason: 'NO_DIFFERENCE', items: 1, amount: '120.00' },
    ]);
  });

  it('BLK-3 bills that lost their verification because of a new push are found until they are verified again', async () => {
    await verify(world, roofs.bills);
    await pushAgain(2);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    // The bill is not verified now. Another push must keep the record that it has lost its verification.
    await pushAgain(2);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    const choice = { partnerOrgId: roofs.partnerOrgId, lostVerification: 'PUSHED_AGAIN' };
    const query = new URLSearchParams(choice);
    const { items } = (await world.plane.ask('GET', `/partner-bills?${query}`)).body;
    expect(items.map((item: { id: string }) => item.id)).to.deep.equal([roofs.bills[2]!.partnerBillId]);
    const { id, total } = await preview(choice);
    expect(total.items).to.equal(1);
    await start(id);
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(['VERIFIED', 'VERIFIED', 'VERIFIED']);
    expect((await post('', choice)).body.code).to.equal('NOTHING_CHOSEN');
  });

  it('BLK-3 BLK-1 only a verified bill can lose its verification; the first reason is kept until the next verdict', async () => {
    const { partnerOrgId } = roofs;
    const reasons = async (query = '') => {
      const { body } = await world.plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}${query}`);
      return body.items.map((item: { lostVerification: unknown }) => item.lostVerification).reverse();
    };
    // Bills 0 and 1 are verified, and bill 2 is unqualified. Our side of bill 0 changes; then all are pushed again.
    await verify(world, roofs.bills.slice(0, 2));
    await verify(world, roofs.bills.slice(2), 'UNQUALIFIED');
    const changed = {
      platformStationId: roofs.mappings[0]!.platformStationId,
      billYearMonth: JANUARY,
      rent: '77.00',
    };
    await world.plane.ask('POST', '/platform-bills', { partnerOrgId, bills: [changed] });
    for (const index of [0, 1, 2]) await pushAgain(index);
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    expect(await reasons()).to.deep.equal(['PLATFORM_BILL_CHANGED', 'PUSHED_AGAIN', null]);
    expect(await reasons('&lostVerification=PUSHED_AGAIN')).to.deep.equal(['PUSHED_AGAIN']);
    const { id, total, differing } = await preview({
      partnerOrgId,
      lostVerification: 'PLATFORM_BILL_CHANGED',
    });
    // `differing` sums up the selected bills that do not match our own.
    expect([total, differing]).to.deep.equal(Array(2).fill({ items: 1, amount: '90.00' }));
    await start(id);
    await runBulkActions();
    expect(await reasons()).to.deep.equal([null, 'PUSHED_AGAIN', null]);
  });

  it('BLK-2 USR-8 an action starts only with a reason and as its own kind; bills are verified in the name of the user who started it', async () => {
    const { id } = await preview();
    for (const body of [{}, { reason: ' ' }]) expect((await post(`/${id}/start`, body)).status).to.equal(400);
    expect((await world.plane.ask('POST', `/bulk-retries/${id}/start`, { reason: REASON })).status).to.equal(
      404,
    );
    await startBulkAction(world.store, { actionId: id, kind: 'VERIFY', actor: 'Lin', reason: REASON });
    expect((await start(id)).body.code).to.equal('STARTED_ALREADY');
    await runBulkActions();
    // One entry for the action, and one for each bill.
    expect((await listAudit(world.store)).map(({ actor }) => actor)).to.deep.equal(Array(4).fill('Lin'));
  });

  it('BLK-2 USR-8 the audit has one entry for the action with user, reason and counts, and one for each bill', async () => {
    const { id } = await preview();
    await start(id);
    await runBulkActions();
    const audit = await listAudit(world.store);
    expect(audit.filter((entry) => entry.action === 'BULK_VERIFY')).to.deep.equal([
      {
        actor: 'admin-token',
        action: 'BULK_VERIFY',
        target: id,
        before: null,
        after: { toChange: { items: 3, amount: '360.00' }, leftOut: { items: 0, amount: '0.00' } },
        reason: REASON,
      },
    ]);
    const ofBills = audit.filter((entry) => entry.action === 'BILL_VERIFICATION');
    expect(ofBills.map((entry) => [entry.target, entry.reason])).to.have.deep.members(
      roofs.bills.map((one) => [one.partnerBillId, REASON]),
    );
  });

  it('BLK-2 if the same action is started twice, it runs once; another start is refused', async () => {
    const { id } = await preview();
    expect([(await start(id)).status, (await start(id)).status]).to.deep.equal([202, 202]);
    expect((await start(id, 'another reason')).body.code).to.equal('STARTED_ALREADY');
    expect((await listAudit(world.store)).length).to.equal(1);
  });

  it('BLK-2 CON-4 it can be stopped and continues where it stopped', async () => {
    const months = Array.from(
      { length: 30 },
      (_, index) => `20${23 + Math.floor(index / 12)}-${String((index % 12) + 1).padStart(2, '0')}`,
    );
    const many = await makePayableRoofs(world, { verified: false, stations: 3, months });
    const { id, total } = await preview({ partnerOrgId: many.partnerOrgId });
    expect(total.items).to.equal(90);
    await start(id);
    await changeTasks(world.store, { taskCode: `BULK:${id}` }, { result: { stepSize: 50 } });
    await world.step('bulk-action', NO_PARTNER);
    expect((await post(`/${id}/stop`)).status).to.equal(200);
    await runBulkActions();
    expect(await show(id)).to.deep.include({ state: 'STOPPED', done: { items: 50, amount: '6000.00' } });
    expect((await post(`/${id}/resume`)).body.state).to.equal('RUNNING');
    await runBulkActions();
    expect(await show(id)).to.deep.include({ state: 'DONE', done: { items: 90, amount: '10800.00' } });
  });

  it('BLK-5 the progress is read without reading an item', async () => {
    const { id } = await preview();
    await start(id);
    await changeTasks(world.store, { taskCode: `BULK:${id}` }, { result: { stepSize: 1 } });
    await world.step('bulk-action', NO_PARTNER);
    await world.store.change(sql`RENAME TABLE ${BulkActionItems} TO hidden_items`);
    const shown = await show(id).finally(() =>
      world.store.change(sql`RENAME TABLE hidden_items TO ${BulkActionItems}`),
    );
    expect(shown).to.deep.include({
      done: { items: 1, amount: '120.00' },
      pending: { items: 2, amount: '240.00' },
    });
  });

  it('BLK-5 a preview of an earlier release has no stored sums, and is shown and carried out all the same', async () => {
    const { id } = await preview();
    await changeRow(world.store, BulkActions, { id }, { item_groups: null });
    expect((await start(id)).body.pending).to.deep.equal({ items: 3, amount: '360.00' });
    await changeTasks(world.store, { taskCode: `BULK:${id}` }, { result: { stepSize: 1 } });
    for (const done of [1, 3]) {
      await world.step('bulk-action', NO_PARTNER);
      expect((await show(id)).done).to.deep.equal({ items: done, amount: `${done * 120}.00` });
    }
  });

  it('BLK-1 a waiting push of another partner with the same station number leaves no bill out', async () => {
    const { id } = await preview();
    const { partnerOrgId } = await makeStagedPartner(world.store);
    const mapping = await makeMapping(world.store, partnerOrgId, {
      partner_station_no: roofs.mappings[0]!.partnerStationNo,
    });
    await acceptPush(world.store, partnerOrgId, [{ mapping, bills: [bill(JANUARY)] }]);
    await start(id);
    await runBulkActions();
    expect(await verdicts()).to.deep.equal(Array(3).fill('VERIFIED'));
  });

  it('BLK-2 after its task has used up all attempts, it continues when it is resumed', async () => {
    const { id } = await preview();
    await start(id);
    await changeTasks(
      world.store,
      { taskCode: `BULK:${id}` },
      {
        status: TaskStatus.FAILED,
        retryCount: Tasks.maxRetryCount,
        errorCode: 'INFRASTRUCTURE',
      },
    );
    await runBulkActions();
    expect((await show(id)).state).to.equal('FAILED');
    expect((await post(`/${id}/resume`)).body.state).to.equal('RUNNING');
    expect((await listAudit(world.store)).at(-1)).to.include({ actor: 'admin-token', action: 'TASK_RUN' });
    await runBulkActions();
    expect(await show(id)).to.deep.include({ state: 'DONE', done: { items: 3, amount: '360.00' } });
    expect((await post(`/${id}/resume`)).status).to.equal(409);
  });

  it('BLK-2 USR-8 ENG-7 resuming a failed action wakes its stage, but is refused while its task has attempts left', async () => {
    const { id } = await preview();
    await start(id);
    const taskCode = `BULK:${id}`;
    // `makeEngine` and this test replace the store's waker, so it is restored at the end.
    const { waker } = world.store;
    const { engine } = makeEngine(world.store);
    const woken: string[] = [];
    world.store.waker = { wakeStage: (stage, partnerOrgId) => void woken.push(`${stage}/${partnerOrgId}`) };
    try {
      for (const [retryCount, kind] of [
        [7, 'refused'],
        [8, 'done'],
      ] as const) {
        await changeTasks(world.store, { taskCode }, { status: TaskStatus.FAILED, retryCount });
        expect(await resumeBulkAction(engine, { taskCode, actor: 'Lin' })).to.include({ kind });
      }
    } finally {
      world.store.waker = waker;
    }
    expect(woken).to.deep.equal(['bulk-action/0']);
    expect((await listAudit(world.store)).at(-1)).to.include({ actor: 'Lin', target: taskCode });
  });

  it('BLK-2 if one bill causes a step to fail, only this bill is left out', async () => {
    const broken = roofs.bills[1]!.partnerBillId;
    await world.store.change(
      sql`CREATE TRIGGER break_one BEFORE UPDATE ON ${PartnerBills} FOR EACH ROW
         BEGIN IF NEW.${PartnerBills.id} = ${plain(broken)} THEN SIGNAL SQLSTATE '22000'
          SET MYSQL_ERRNO = 1366, MESSAGE_TEXT = 'refused'; END IF; END`,
    );
    try {
      const { id } = await preview();
      await start(id);
      await runBulkActions();
      expect(await show(id)).to.deep.include({
        state: 'DONE',
        done: { items: 2, amount: '240.00' },
        leftOutReasons: [{ reason: 'DATA_REFUSED', items: 1, amount: '120.00' }],
      });
    } finally {
      await world.store.change(sql`DROP TRIGGER break_one`);
    }
    expect(await verdicts()).to.deep.equal(['VERIFIED', 'NOT_VERIFIED', 'VERIFIED']);
  });

  it('BLK-1 a preview of more than 250,000 bills is refused, and nothing is stored', async () => {
    const one = {
      obstacle: null,
      partnerOrgId: '1',
      partnerStationNo: null,
      billYearMonth: null,
      amount: '1.00',
    };
    async function* choose(...sizes: number[]) {
      for (const size of sizes) yield Array<typeof one>(size).fill(one);
    }
    const request = { kind: 'VERIFY', chosenBy: {}, createdBy: 'test' } as const;
    const refusal = await createPreview(world.store, request, choose(1, 250_000)).catch((error) => error);
    expect(refusal).to.include({ code: 'TOO_MANY_ITEMS' });
    expect(
      await world.store.many(
        sql`SELECT ${BulkActions.id} FROM ${BulkActions} WHERE ${BulkActions.isComplete} = 0`,
      ),
    ).to.deep.equal([]);
    expect(refusal.message).to.include('at most 250000 bills');
  });

  it('BLK-1 bills can be selected by pasted station numbers and a month', async () => {
    const text = roofs.mappings
      .slice(0, 2)
      .map((mapping) => mapping.partnerStationNo)
      .join('\n');
    const { stationSelection } = (await world.plane.ask('POST', '/station-selections', { text })).body;
    expect((await preview({ stationSelection, billYearMonth: JANUARY })).total.items).to.equal(2);
    expect((await post('', { stationSelection, billYearMonth: FEBRUARY })).body.code).to.equal(
      'NOTHING_CHOSEN',
    );
    expect(
      await world.store.many(
        sql`SELECT ${BulkActions.id} FROM ${BulkActions} WHERE ${BulkActions.isComplete} = 0`,
      ),
    ).to.deep.equal([]);
  });

  it('BLK-1 a selection of all bills, an unknown selection and an invalid filter are refused', async () => {
    const codeOf = async (choice: object) => {
      const { status, body } = await post('', choice);
      return `${status} ${body.code}`;
    };
    expect(await codeOf({})).to.equal('400 MALFORMED_BODY');
    expect(await codeOf({ month: JANUARY })).to.equal('400 MALFORMED_BODY');
    expect(await codeOf({ billYearMonth: 'January' })).to.equal('400 MALFORMED_BODY');
    expect(await codeOf({ stationSelection: '99999999' })).to.equal('404 NO_SUCH_SELECTION');
  });

  it('RET-1 BLK-1 a preview that is not confirmed within a day is removed with its items; newer ones and started actions are kept', async () => {
    const { id: forgotten } = await preview();
    const { id: started } = await preview();
    const { id: recent } = await preview();
    await start(started);
    await world.store.change(
      sql`UPDATE ${BulkActions}
             SET ${BulkActions.createTime} = NOW(3) - INTERVAL IF(${BulkActions.id} = ${recent}, 23, 25) HOUR`,
    );
    const actions = () => world.store.many(sql`SELECT ${BulkActions.id} FROM ${BulkActions}`);
    // Nothing is removed while the clock of the process is six minutes behind that of the database.
    await withProcessClock(-6 * 60_000, () => removeOldPreviews(world.store));
    expect(await actions(), 'while the clocks differ').to.deep.include({ id: forgotten });
    // Creating a preview removes the old ones.
    await preview();
    expect((await start(forgotten)).body.code).to.equal('NO_SUCH_BULK_ACTION');
    const kept = await world.store.many(
      sql`SELECT DISTINCT ${BulkActionItems.actionId.as('id')} FROM ${BulkActionItems}
           WHERE ${BulkActionItems.actionId} IN (${[forgotten, started, recent]}) ORDER BY id`,
    );
    expect(kept).to.deep.equal([{ id: started }, { id: recent }]);
  });

  it('BLK-2 CON-4 started actions are listed with user and reason, and previews are not', async () => {
    const { id } = await preview();
    await preview();
    await start(id);
    const { items } = (await world.plane.ask('GET', '/bulk-actions?kind=VERIFY&limit=1')).body;
    expect(items[0]).to.include({ id, startedBy: 'admin-token', reason: REASON });
    const csv = await world.plane.ask('GET', `/bulk-actions/${id}/items?format=csv&lang=en`);
    expect(csv.text).to.contain(roofs.mappings[0]!.partnerStationNo);
  });

  describe('stored items', () => {
    const request = { kind: 'VERIFY', chosenBy: {}, createdBy: 'test' } as const;
    /** An `obstacle` is the reason why an item is left out; null if there is none. */
    const item = (amount: string, diffStatus: DifferenceStatus, obstacle: string | null = null): NewItem => ({
      obstacle,
      partnerOrgId: '1',
      partnerStationNo: null,
      billYearMonth: null,
      amount,
      bill: { partnerBillId: '1', acceptNo: '1', dataVersion: '0', shown: 'a'.repeat(64), diffStatus },
      task: { taskId: '1', taskAttempt: 1, pushId: null, pushRowNo: null },
    });
    /**
     * Items 1 to 5, of which item 2 is already left out. Each amount is a power of two, so a sum identifies its items.
     */
    async function* threePages() {
      yield [item('1.00', 'MATCHED'), item('2.00', 'MISMATCHED', 'FIRST')];
      yield [item('4.00', 'PARTNER_ONLY')];
      yield [item('8.00', 'MISMATCHED'), item('16.00', 'MATCHED')];
    }
    const numbersOf = (items: readonly { itemNo: number }[]) => items.map(({ itemNo }) => itemNo);

    it('BLK-1 BLK-2 items of all pages are numbered, end once and only in their own action, and are listed by result', async () => {
      const { store } = world;
      const other = await createPreview(store, request, threePages());
      const id = await createPreview(store, request, threePages());
      // Item 3 is done and item 5 is left out, so items 1 and 4 are still pending.
      await end(id, [
        { itemNo: 3, obstacle: null },
        { itemNo: 5, obstacle: 'SECOND' },
      ]);
      for (const itemNo of [2, 3])
        expect(await end(id, [{ itemNo, obstacle: null }]).catch((error) => error)).to.be.instanceOf(Error);
      expect(numbersOf(await listPendingItems(store, other, { limit: 3 }))).to.deep.equal([1, 3, 4]);
      expect(numbersOf(await listPendingItemsOfTasks(store, id, ['1']))).to.deep.equal([1, 4]);
      expect(await listPendingItemsOfTasks(store, id, ['2'])).to.deep.equal([]);
      // Items 3 and 4 (4.00 + 8.00) are neither MATCHED nor left out.
      expect((await sumItems(store, id)).differing).to.deep.equal({ items: 2, amount: '12.00' });
      expect(await sumItems(store, id), 'the stored sums').to.deep.equal(await recountItems(store, id));
      for (const [filter, afterItemNo, numbers, cursor] of [
        [{}, 2, [3, 4], '4'],
        [{ state: 'LEFT_OUT' }, 0, [2, 5], null],
        [{ reason: 'SECOND' }, 0, [5], null],
      ] as const) {
        const page = await listItems(
          store,
          id,
          { state: null, reason: null, stationSelection: null, ...filter },
          { afterItemNo, limit: 2 },
        );
        expect([numbersOf(page.items), page.nextCursor]).to.deep.equal([numbers, cursor]);
      }
    });

    it('BLK-5 the places of many retried bills are counted once for several requests, and anew when the action has ended', async () => {
      const { store } = world;
      const { pushId } = await pushAgain(0);
      async function* onePage() {
        const task = { taskId: '1', taskAttempt: 1, pushId, pushRowNo: 1 };
        yield Array<NewItem>(1_001).fill({ ...item('1.00', 'MATCHED'), task });
      }
      const id = await createPreview(store, request, onePage());
      const pending = await listPendingItems(store, id, { limit: 1_001 });
      await end(
        id,
        pending.map(({ itemNo }) => ({ itemNo, obstacle: null })),
      );
      const { DONE: done } = await sumItems(store, id);
      const places = (state: 'RUNNING' | 'DONE') => listRetriedPlaces(store, { id, state, done });
      const [first, second] = await Promise.all([places('RUNNING'), places('RUNNING')]);
      expect(first).to.deep.equal([{ place: 'STATION_PENDING', ...done }]);
      expect(second, 'the same object').to.equal(first);
      await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
      expect(await places('DONE')).to.deep.equal([{ place: 'NO_SNAPSHOT', ...done }]);
    });

    it('BLK-1 exactly 50,000 items are accepted', async () => {
      // Only the counting matters here, so the transactions that store items are left out.
      class WithoutItems extends Store {
        override async transaction<T>(name: string, run: (tx: Transaction) => Promise<T>): Promise<T> {
          return name === 'add preview items' ? (undefined as T) : super.transaction(name, run);
        }
      }
      const counting = new WithoutItems(world.store.orm);
      async function* pages() {
        for (let page = 0; page < 50; page++) yield Array<NewItem>(1_000).fill(item('1.00', 'MATCHED'));
      }
      expect((await show(await createPreview(counting, request, pages()))).state).to.equal('PREVIEW');
    });

    it('BLK-1 an incomplete preview can neither be seen nor started; an old one is removed with more than 5,000 items', async () => {
      const { store } = world;
      const id = await insertPreview(store, request);
      expect(await findBulkAction(store, id)).to.equal(null);
      expect([(await show(id)).code, (await start(id)).body.code]).to.deep.equal(
        Array(2).fill('NO_SUCH_BULK_ACTION'),
      );
      await insertRows(
        store,
        BulkActionItems,
        Array.from({ length: 5_001 }, (_, item_no) => ({
          action_id: id,
          item_no,
          partner_org_id: '1',
          amount: '1.00',
        })),
      );
      await changeRow(store, BulkActions, { id }, { create_time: '2020-01-01' });
      await removeOldPreviews(store);
      expect(await listPendingItems(store, id, { limit: 1 })).to.deep.equal([]);
    });
  });

  it('BLK-1 BLK-2 only a started action can be stopped, as its own kind; it is listed by kind and user, and never removed as a preview', async () => {
    await verify(world, roofs.bills.slice(0, 1));
    const { id } = await preview();
    expect((await post(`/${id}/stop`)).body.code).to.equal('NOT_STARTED');
    await startBulkAction(world.store, { actionId: id, kind: 'VERIFY', actor: 'Wu', reason: REASON });
    expect((await listAudit(world.store)).at(-1)!.after).to.deep.equal({
      toChange: { items: 2, amount: '240.00' },
      leftOut: { items: 1, amount: '120.00' },
    });
    expect((await world.plane.ask('POST', `/bulk-retries/${id}/stop`)).status).to.equal(404);
    await removePreview(world.store, id);
    for (const [query, totals] of [
      ['startedBy=Wu', [3]],
      ['startedBy=Xu', []],
      ['kind=RETRY', []],
    ] as const) {
      const { items } = (await world.plane.ask('GET', `/bulk-actions?${query}`)).body;
      expect(
        items.map((action: { total: { items: number } }) => action.total.items),
        query,
      ).to.deep.equal(totals);
    }
    await changeTasks(world.store, { taskCode: `BULK:${id}` }, { status: TaskStatus.FAILED, retryCount: 1 });
    expect((await post(`/${id}/resume`)).status, 'it is retried automatically').to.equal(409);
  });

  it('BLK-2 an outage leaves no item out, and steps grow again after a success', async () => {
    const { id } = await preview();
    await start(id);
    // The task's `result` stores how many items its next step takes.
    await changeTasks(world.store, { taskCode: `BULK:${id}` }, { result: { stepSize: 1 } });
    const claimed = await claim(world.stages, 'bulk-action', NO_PARTNER);
    const actor = bulkActionActor({ handlers: () => new Map() });
    const failure = new Failure('OUTAGE', 'no database', { affects: 'platform' });
    expect(
      await world.store.transaction('test', (tx) => actor.onFailure!(tx, claimed.tasks[0]!, failure)),
    ).to.deep.equal({ kind: 'failed', failure });
    await unclaim(world.store, claimed);
    // The first step has one item, and the second has the other two.
    for (const done of [1, 3]) {
      await world.step('bulk-action', NO_PARTNER);
      expect((await show(id)).done.items).to.equal(done);
    }
  });

  it('BLK-2 a failed step is halved; a single item is left out with its code; without items the task fails', async () => {
    const { id } = await preview();
    await start(id);
    await changeTasks(world.store, { taskCode: `BULK:${id}` }, { result: { stepSize: 2 } });
    const claimed = await claim(world.stages, 'bulk-action', NO_PARTNER);
    const actor = bulkActionActor({ handlers: () => new Map() });
    // The code is one character longer than the reason of an item may be.
    const failure = new Failure('X'.repeat(41), 'refused');
    const steps: unknown[] = [];
    for (let failures = 0; failures < 5; failures++) {
      const { kind } = await world.store.transaction('test', (tx) =>
        actor.onFailure!(tx, claimed.tasks[0]!, failure),
      );
      steps.push([kind, (await listPendingItems(world.store, id, { limit: 9 })).length]);
    }
    await unclaim(world.store, claimed);
    // The outcome and the pending items after each failure. The first one only halves the step from 2 to 1.
    expect(steps).to.deep.equal([
      ['continues', 3],
      ['continues', 2],
      ['continues', 1],
      ['continues', 0],
      ['failed', 0],
    ]);
    await runBulkActions();
    expect((await show(id)).leftOutReasons).to.deep.equal([
      { reason: 'X'.repeat(40), items: 3, amount: '360.00' },
    ]);
    expect(await findTaskByCode(world.store, `BULK:${id}`)).to.deep.include({
      finalResult: 'FULL_SUCCESS',
      result: await sumItems(world.store, id),
    });
  });

  it('BLK-3 the verdict UNQUALIFIED also removes the reason, and only that of its own bill', async () => {
    for (const { partnerBillId: id } of roofs.bills)
      await changeRow(world.store, PartnerBills, { id }, { lost_verification: 'PUSHED_AGAIN' });
    await verify(world, roofs.bills.slice(1, 2), 'UNQUALIFIED');
    const list = async (query: string) =>
      (await world.plane.ask('GET', `/partner-bills?partnerOrgId=${roofs.partnerOrgId}${query}`)).body.items;
    expect((await list('')).map((one: { lostVerification: unknown }) => one.lostVerification)).to.deep.equal([
      'PUSHED_AGAIN',
      null,
      'PUSHED_AGAIN',
    ]);
    // An older version verifies a bill without removing the reason.
    await changeRow(
      world.store,
      PartnerBills,
      { id: roofs.bills[0]!.partnerBillId },
      { partner_query_status: 'VERIFIED' },
    );
    expect(await list('&lostVerification=PUSHED_AGAIN')).to.have.length(1);
  });

  it('BLK-1 each amount of our bill and the status of the comparison belong to what a preview has shown', async () => {
    const { partnerBillId } = roofs.bills[0]!;
    /** A digest of the values that a preview shows for the bill. */
    const shown = async () => (await listVerifiableBills(world.store, [partnerBillId]))[0]!.shown;
    const changes: Columns<typeof Differences>[] = [
      { status: 'PLATFORM_ONLY' },
      { platform_settlement: '0.01' },
      { platform_pre_rent: '0.01' },
      { platform_freeze: '0.01' },
      { platform_deduction: '0.01' },
    ];
    for (const change of changes) {
      const earlier = await shown();
      await changeRow(world.store, Differences, { partner_bill_id: partnerBillId }, change);
      expect(await shown(), JSON.stringify(change)).to.not.equal(earlier);
    }
  });

  it('BLK-3 a bill also loses its verification when our own bill is deleted', async () => {
    const { partnerOrgId, mappings, bills } = roofs;
    await verify(world, bills);
    const deletions = [{ platformStationId: mappings[1]!.platformStationId, billYearMonth: JANUARY }];
    await world.plane.ask('POST', '/platform-bills', { partnerOrgId, deletions });
    expect(await verdicts()).to.deep.equal(['VERIFIED', 'NOT_VERIFIED', 'VERIFIED']);
    expect((await preview({ partnerOrgId, lostVerification: 'PLATFORM_BILL_CHANGED' })).total.items).to.equal(
      1,
    );
  });
});
