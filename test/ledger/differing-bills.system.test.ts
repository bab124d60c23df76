/**
 * Verifying matching and differing bills through HTTP, and where a difference is shown afterwards.
 *
 * Each test has a new partner with three bills for January. Our own rent is 120.00. The partner's is the same, except
 * for the first bill (`odd`): 5120.00. Each bill has a deduction of 10.00.
 */
import { expect } from 'chai';
import { DifferingOrderBill, DifferingVerification } from '../../src/store/entities/differing-bill.ts';
import { Migration20261227DifferingBills } from '../../src/store/migrations/20261227-differing-bills.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { plain } from '../support/database/plain-sql.ts';
import type { PushedRows } from '../support/database/tables.ts';
import { type Columns, makeMapping } from '../support/rows/factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  payAll,
  submitAll,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const NO_PARTNER = '0';
const REASON = '补发去年的租金';
const DESPITE = {
  status: 'MISMATCHED',
  partnerRent: '5120.00',
  platformRent: '120.00',
  diffRent: '5000.00',
  reason: REASON,
};

describe('verifying matching and differing bills', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let odd: string;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { verified: false, stations: 3 });
    odd = roofs.bills[0]!.partnerBillId;
    await pushOdd({ rent: '5120.00' });
  });

  async function pushOdd(columns: Columns<typeof PushedRows>, month = JANUARY) {
    await acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[0]!, bills: [bill(month, columns)] },
    ]);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
  }
  const get = async (path: string) => {
    const { status, body, text } = await world.plane.ask('GET', path);
    expect(status, text).to.equal(200);
    return body;
  };
  const bills = async (query = '') =>
    (await get(`/partner-bills?partnerOrgId=${roofs.partnerOrgId}${query}`)).items;
  const oddBill = async () => (await bills()).find(({ id }: { id: string }) => id === odd);
  const totals = (query = '') => get(`/verification-totals?partnerOrgId=${roofs.partnerOrgId}${query}`);
  const verdictOn = (shown: { id: string; acceptNo: string; comparison: { shown: string } }) => ({
    partnerBillId: shown.id,
    acceptNo: shown.acceptNo,
    shown: shown.comparison.shown,
    partnerQueryStatus: 'VERIFIED',
    side: 'PARTNER',
    reason: REASON,
  });
  const verifyAll = async () => {
    await ask(world, '/verifications', verdictOn(await oddBill()));
    await verify(world, roofs.bills.slice(1));
  };
  const verifyInBulk = async (choice: object, body: object) => {
    const { id } = await ask(world, '/bulk-verifications', { partnerOrgId: roofs.partnerOrgId, ...choice });
    const started = await world.plane.ask('POST', `/bulk-verifications/${id}/start`, body);
    await world.turn('bulk-action', NO_PARTNER);
    await world.drain(roofs.partnerOrgId);
    return started;
  };
  const differingOf = async (orderId: string, query = '') =>
    (await get(`/payment-orders/${orderId}/bills?differing=true${query}`)).items;

  it('VER-1 the matching bills are counted and verified without a reason, and the differing one stays', async () => {
    const none = { bills: 0, amount: '0.00' };
    const differing = { bills: 1, amount: '5120.00' };
    expect(await totals(`&billYearMonth=${JANUARY}`)).to.deep.equal({
      matching: { bills: 2, amount: '240.00' },
      differing,
      rejectedBefore: none,
    });
    expect((await verifyInBulk({ comparison: 'MATCHED' }, {})).status).to.equal(202);
    expect((await bills('&verification=NOT_VERIFIED')).map(({ id }: { id: string }) => id)).to.deep.equal([
      odd,
    ]);
    expect(await totals()).to.deep.equal({ matching: none, differing, rejectedBefore: none });
    const refused = await verifyInBulk({}, {});
    expect([refused.status, refused.body.code]).to.deep.equal([400, 'MALFORMED_BODY']);
    expect(await oddBill()).to.include({ partnerQueryStatus: 'NOT_VERIFIED', verifiedDespite: null });
  });

  it('BLK-1 VER-1 a preview in steps lists each matching bill once, and is not shown before its last step', async () => {
    const step = async (body: object) =>
      (await world.plane.ask('POST', '/bulk-verifications/steps', { ...body, limit: 1 })).body;
    const first = await step({ chosenBy: { partnerOrgId: roofs.partnerOrgId, comparison: 'MATCHED' } });
    expect((await world.plane.ask('GET', `/bulk-actions/${first.id}`)).status).to.equal(404);
    const second = await step({ cursor: first.nextCursor });
    expect((await step({ cursor: first.nextCursor })).code, 'again').to.equal('PREVIEW_NOT_CONTINUED');
    const last = await step({ cursor: second.nextCursor });
    expect(last).to.deep.equal({ id: first.id, items: 2, nextCursor: null });
    expect((await step({ cursor: second.nextCursor })).code, 'ended').to.equal('PREVIEW_NOT_CONTINUED');
    expect((await get(`/bulk-actions/${first.id}`)).total).to.deep.equal({ items: 2, amount: '240.00' });
    expect((await world.plane.ask('POST', '/bulk-verifications/steps', { cursor: 'next' })).status).to.equal(
      400,
    );
  });

  it('VER-1 filters and totals tell apart bills that differ, have no counterpart, or were rejected before', async () => {
    const withoutOurs = await makeMapping(world.store, roofs.partnerOrgId);
    await verify(world, [roofs.bills[1]!], 'UNQUALIFIED');
    await acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[1]!, bills: [bill(JANUARY)] },
      { mapping: withoutOurs, bills: [bill(FEBRUARY)] },
    ]);
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    const counts = [];
    for (const comparison of ['MATCHED', 'MISMATCHED', 'PARTNER_ONLY', 'DIFFERING'])
      counts.push((await bills(`&comparison=${comparison}`)).length);
    expect(counts).to.deep.equal([2, 1, 1, 2]);
    const path = `/partner-bills?partnerOrgId=${roofs.partnerOrgId}&comparison=DIFFERING&verification=NOT_VERIFIED&limit=1`;
    const second = await get(`${path}&cursor=${(await get(path)).nextCursor}`);
    expect([second.items[0].id, second.nextCursor]).to.deep.equal([odd, null]);
    expect(await bills('&comparison=DIFFERING&verification=VERIFIED')).to.deep.equal([]);
    const one = { bills: 1, amount: '120.00' };
    expect(await totals()).to.deep.equal({
      matching: one,
      differing: { bills: 2, amount: '5240.00' },
      rejectedBefore: one,
    });
    expect((await totals(`&billYearMonth=${FEBRUARY}`)).differing).to.deep.equal(one);
    // The totals of one month in which most bills wait are found in another way.
    for (const filter of ['', '&comparison=MATCHED', '&comparison=DIFFERING'])
      expect(await totals(`&billYearMonth=${JANUARY}${filter}`), filter).to.deep.equal(
        await totals(`&monthTo=${JANUARY}${filter}`),
      );
    expect((await totals(`&platformStationId=${withoutOurs.platformStationId}`)).differing).to.deep.equal(
      one,
    );
  });

  it('VER-2 a verdict is refused if our own bill has changed since the clerk saw both sides', async () => {
    const seen = await oddBill();
    expect(seen.comparison).to.include({
      partnerRent: '5120.00',
      platformRent: '120.00',
      platformDeduction: '10.00',
    });
    const { platformStationId } = roofs.bills[0]!;
    await ask(world, '/platform-bills', {
      partnerOrgId: roofs.partnerOrgId,
      bills: [{ platformStationId, billYearMonth: JANUARY, rent: '20.00' }],
    });
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    const { status, body } = await world.plane.ask('POST', '/verifications', verdictOn(seen));
    expect([status, body.code]).to.deep.equal([409, 'CHANGED_SINCE']);
    await ask(world, '/verifications', verdictOn(await oddBill()));
    expect((await oddBill()).verifiedDespite).to.include({ platformRent: '20.00', diffRent: '5100.00' });
  });

  it('VER-3 list, selection and audit show a bill that a bulk verification has verified despite a difference', async () => {
    await verifyInBulk({}, { reason: REASON, largeExcess: 'EXTRA_RENT' });
    const { verifiedDespite } = await oddBill();
    expect(verifiedDespite).to.include(DESPITE);
    const [entry] = (await get(`/operations?action=BILL_VERIFICATION&target=${odd}`)).items;
    expect(entry.after).to.include({
      verifiedDespite: 'MISMATCHED',
      diffRent: '5000.00',
      platformRent: '120.00',
    });
    expect(verifiedDespite.verifiedBy).to.equal(entry.actor);
    const path = `/payment-sessions/${(await openSession(world, roofs)).id}`;
    const candidates = async (differing: boolean) =>
      (await get(`${path}/candidates?differing=${differing}`)).items.map(
        (one: { verifiedDespite: object }) => one.verifiedDespite,
      );
    expect([await candidates(true), await candidates(false)]).to.deep.equal([
      [verifiedDespite],
      [null, null],
    ]);
    expect((await get(`${path}/candidate-totals`)).differingChosen.bills).to.equal(0);
    await ask(world, `${path}/bills`, {});
    expect((await get(`${path}/candidate-totals`)).differingChosen).to.deep.equal({
      bills: 1,
      amount: '5110.00',
    });
    expect((await get(`${path}/bills`)).items[0].verifiedDespite).to.deep.equal(verifiedDespite);
    await pushOdd({ rent: '5120.01' });
    expect((await oddBill()).verifiedDespite).to.equal(null);
  });

  it('VER-4 an order shows the difference also after the partner has corrected the paid bill', async () => {
    await verifyAll();
    const { orderId } = (await payAll(world, roofs)).submit;
    await pushOdd({ rent: '120.00' });
    expect((await get(`/payment-orders/${orderId}`)).differing).to.deep.equal({
      bills: 1,
      amount: '5110.00',
    });
    const [only, ...others] = await differingOf(orderId);
    expect([only.partnerBillId, others]).to.deep.equal([odd, []]);
    expect(only.verifiedDespite).to.include(DESPITE);
    const file = await world.plane.ask('GET', `/payment-orders/${orderId}/bills?format=csv`);
    expect(file.text).to.include('5000.00').and.include(REASON);
  });

  it('VER-4 a revised order keeps the difference, and the upgrade finds it in stored orders', async () => {
    await verifyAll();
    const { orderId } = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    const { versionId } = await submitAll(world, roofs, {
      session: { mode: 'REVISE', paymentOrderId: orderId },
    });
    await world.drain(roofs.partnerOrgId);
    const read = async () =>
      (await differingOf(orderId, `&paymentOrderVersionId=${versionId}`)).map(
        ({
          kept,
          verifiedDespite: { verifiedTime: _time, ...despite },
        }: {
          kept: boolean;
          verifiedDespite: { verifiedTime: string };
        }) => ({ kept, ...despite }),
      );
    const built = await read();
    expect(built).to.have.length(1);
    expect(built[0]).to.include({ ...DESPITE, kept: true });

    await world.store.change(sql`DELETE FROM ${alias(DifferingOrderBill)}`);
    await world.store.change(sql`DELETE FROM ${alias(DifferingVerification)}`);
    const migration = new Migration20261227DifferingBills(world.store.orm.driver, world.store.orm.config);
    await migration.up();
    // The second round stands for a run after an interruption.
    for (const text of [...migration.getQueries(), ...migration.getQueries()])
      await world.store.change(plain(String(text)));
    expect(await read()).to.deep.equal(built);
  });

  it('VER-5 VER-6 list and export have the pushed details, and the changes of the last push', async () => {
    expect(
      (await bills()).map(({ lastPushChanges }: { lastPushChanges: unknown }) => lastPushChanges),
    ).to.have.deep.members([null, null, [{ field: 'rent', before: '120.00', after: '5120.00' }]]);
    const pushed = {
      rent: '9999999999999.99',
      reason: '补发',
      remark: '"换表"',
      unit_price: '0.350000',
      share_ratio: '0.850000',
      period: 7,
      sharing_block_count: 24,
      settlement_batch_no: 'B-01',
      is_supplement: 1,
    } satisfies Columns<typeof PushedRows>;
    await pushOdd(pushed);
    const details = {
      reason: '补发',
      remark: '"换表"',
      unitPrice: '0.350000',
      shareRatio: '0.850000',
      period: 7,
      sharingBlockCount: 24,
      settlementBatchNo: 'B-01',
      isSupplement: true,
    };
    expect(await oddBill()).to.include(details);
    await pushOdd(pushed);
    expect((await oddBill()).lastPushChanges).to.deep.equal([]);
    await pushOdd({ ...pushed, rent: '120.00', remark: null, unit_price: '10.000000', is_supplement: 0 });
    expect((await oddBill()).lastPushChanges).to.deep.equal([
      { field: 'rent', before: '9999999999999.99', after: '120.00' },
      { field: 'remark', before: '"换表"', after: null },
      { field: 'unitPrice', before: '0.350000', after: '10.000000' },
      { field: 'isSupplement', before: 'true', after: 'false' },
    ]);
    const { text } = await world.plane.ask(
      'GET',
      `/partner-bills?partnerOrgId=${roofs.partnerOrgId}&format=csv&lang=zh`,
    );
    expect(text)
      .to.include('补发,,10.000000,0.850000,7,24,B-01,否,')
      .and.include('单价: 0.35 → 10; 是否补发: 是 → 否');
  });
});
