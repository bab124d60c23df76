/**
 * OBS-1: gives a bill each obstacle of the table in turn, and asks everything that says or decides whether it can be
 * paid. The bill without an obstacle shows that each reader can also say yes.
 */

import { globSync, readFileSync } from 'node:fs';
import { expect } from 'chai';
import { requestRefresh } from '../../src/actions/ledger/refresh-accounts.ts';
import { addMonths } from '../../src/domain/month.ts';
import { BILL_STATE_WORDS, BILL_STATES, showsReason } from '../../src/domain/obstacles/bill-state.ts';
import {
  isLookedUp,
  OBSTACLE_CODES,
  OBSTACLES,
  type ObstacleCode,
  stateOf,
} from '../../src/domain/obstacles/obstacles.ts';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { listDifferencesOfBills } from '../../src/store/ledger/difference-of-bill.ts';
import { openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import type { BodyOf } from '../support/api/answer-types.ts';
import { decideOrder } from '../support/api/approval.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { makeCredential } from '../support/rows/factory.ts';
import { ask, openSession, submitAll } from '../support/worlds/payments.ts';
import { makeScene, PLANTS, type Plant, type Scene, stored } from './planted.ts';

type Today = BodyOf<'GET', '/today'>;
type Planted = ObstacleCode | null;
const plantOf = (code: Planted): Plant => (code === null ? {} : PLANTS[code]);
const listOf = (code: Planted) => (code === null ? [] : [code]);
const fieldsOf = (code: Planted) => ({ state: stateOf(code), obstacles: listOf(code) });
/** These obstacles are planted by a change of the order's accounts, which the payment list names first (PYT-4). */
const PLANTED_BY: Partial<Record<ObstacleCode, string>> = {
  NO_PAYEE: 'OWNER_CHANGED',
  NO_PAYING_ACCOUNT: 'COMPANY_CHANGED',
};

let scenes = 0;
let office: Treasury;
let partnerApi: PartnerApi;
const get = <Path extends string>(path: Path) => office.get(path);

/** By the file of the store that makes the reader's statement. */
const AT_REST: Record<string, (scene: Scene & { before: Today }, code: Planted) => Promise<void>> = {
  async 'ledger/bills.ts'({ partnerOrgId, world }, code) {
    const path = `/partner-bills?partnerOrgId=${partnerOrgId}` as const;
    expect((await get(path)).items[0]).to.deep.include(fieldsOf(code));
    expect((await get(`/differences?partnerOrgId=${partnerOrgId}`)).items[0]).to.deep.include(fieldsOf(code));
    const found = async (filter: string) => (await get(`${path}&${filter}`)).items.length === 1;
    for (const state of BILL_STATES)
      expect(await found(`state=${state}`), state).to.equal(state === stateOf(code));
    for (const one of OBSTACLE_CODES) expect(await found(`obstacle=${one}`), one).to.equal(one === code);
    const { text } = await world.plane.ask('GET', `${path}&format=csv&lang=en`);
    expect(text).to.include(
      `${BILL_STATE_WORDS[stateOf(code)].en},${code === null ? '' : OBSTACLES[code].words.en}`,
    );
  },
  async 'overview/station-months.ts'({ partnerOrgId, month }, code) {
    const { stationId } = (await get(`/partner-bills?partnerOrgId=${partnerOrgId}`)).items[0]!;
    const [shown] = (await get(`/stations/${stationId}/months?to=${month}`)).months;
    expect(shown).to.deep.include(fieldsOf(code));
    expect(shown!.outcome.code === 'READY_FOR_PAYMENT', 'promises the next payment').to.equal(code === null);
    expect(shown!.outcome.code === 'IN_PAYMENT', 'is being paid').to.equal(code === 'LOCKED_BY_ORDER');
  },
  async 'ledger/bill-results.ts'({ store, partnerOrgId, month }, code) {
    const partner = partnerApi.as({ key: await makeCredential(store, partnerOrgId) });
    const isTheirs = code === 'UNQUALIFIED' || code === 'NO_PROPOSAL';
    expect((await partner.get(`/api/v1/bills?month=${month}`)).body.items[0]).to.deep.include({
      state: stateOf(code),
      obstacles: isTheirs ? [code] : [],
    });
  },
  async 'owed/roofs.ts'({ partnerOrgId }, code) {
    const { platformStationId } = (await get(`/partner-bills?partnerOrgId=${partnerOrgId}`)).items[0]!;
    const { accounts } = await get(`/own-stations/${platformStationId}/accounts`);
    // The accounts are stored, and the work under way renews them when it ends.
    const isToPay = code === null || code === 'WORK_UNDER_WAY';
    expect(accounts[0]!.parts.some(({ reason }) => reason === 'TO_PAY')).to.equal(isToPay);
  },
  async 'overview/today.ts'({ month, before }, code) {
    const today = await get(`/today?month=${month}`);
    const { bills, reasons } = today.states.find(({ state }) => state === stateOf(code))!;
    expect(bills).to.be.above(0);
    if (showsReason(stateOf(code))) expect(reasons.map(({ obstacle }) => obstacle)).to.deep.equal([code]);
    expect(Number(today.toPay.amount) - Number(before.toPay.amount)).to.equal(code === null ? 110 : 0);
    expect(today.blocked.bills - before.blocked.bills).to.equal(stateOf(code) === 'BLOCKED' ? 1 : 0);
    const entries = (await get('/inbox')).lines.flatMap((line) => [line, ...line.details]);
    const isOpenWork = code !== null && OBSTACLES[code].actor !== 'NOBODY';
    expect(entries.filter((entry) => entry.code === code)).to.have.length(isOpenWork ? 1 : 0);
    expect(entries.some((entry) => entry.code === 'BILLS_TO_PAY' && entry.month === month)).to.equal(
      code === null,
    );
  },
  async 'payments/selection/payable-months.ts'({ partnerOrgId, month }, code) {
    expect((await get(`/partners/${partnerOrgId}/payable-months`)).months).to.deep.equal(
      code === null ? [month] : [],
    );
  },
  async 'payments/selection/due-bills.ts'({ partnerOrgId }, code) {
    const { bills, leftOut } = await get(`/partners/${partnerOrgId}/due-payment`);
    const isLeftOut = code !== null && !['DONE', 'BEING_PAID'].includes(stateOf(code));
    expect(bills).to.equal(code === null ? 1 : 0);
    expect(leftOut.map(({ obstacle }) => obstacle)).to.deep.equal(isLeftOut ? [code] : []);
  },
  async 'payments/overpayments/settling-bills.ts'({ bill }, code) {
    const { months } = await get(`/overpayments/${bill.partnerBillId}/offset-months`);
    const isAllowed = code === null || OBSTACLES[code].allowsOffset === true;
    expect(months.some(({ obstacle }) => obstacle === null)).to.equal(isAllowed);
  },
  'payments/selection/session-bill-lists.ts': (scene, code) =>
    inSelection(scene, async (path) => {
      expect((await get(`${path}/candidates`)).items[0]).to.deep.include(fieldsOf(code));
      const totals = await get(`${path}/candidate-totals`);
      expect(totals.byObstacle.map(({ obstacle }) => obstacle)).to.deep.equal(listOf(code));
      expect(totals.selectable.amount).to.equal(code === null ? '110.00' : '0.00');
    }),
  'payments/selection/selectable-bills.ts': (scene, code) =>
    inSelection(scene, async (path) => {
      expect((await ask(scene.world, `${path}/bills`)).toSubmit.billCount).to.equal(code === null ? 1 : 0);
    }),
  'payments/selection/session-bills.ts': (scene, code) =>
    inSelection(scene, async (path) => {
      const { body } = await scene.world.plane.ask('POST', `${path}/bills`, {
        partnerBillIds: [scene.bill.partnerBillId],
      });
      const reasons = body.faults?.map(({ reason }) => reason!.split(':')[0]) ?? [];
      // As at the submit, a lock through any partner is reported with its order.
      expect(reasons).to.deep.equal(listOf(code === 'MONTH_IN_OTHER_ORDER' ? 'LOCKED_BY_ORDER' : code));
    }),
};

/** `plant` makes the obstacle arise just before the gate. */
const IN_AN_ORDER: Record<
  string,
  (scene: Scene, code: Planted, plant: () => Promise<unknown>) => Promise<void>
> = {
  async 'payments/orders/reservations.ts'({ world, roofs }, code, plant) {
    const { sessionId, orderId } = await submitAll(world, roofs);
    await plant();
    await world.drain(roofs.partnerOrgId);
    const { orderState } = await get(`/payment-orders/${orderId}`);
    expect(orderState, `session ${sessionId}`).to.equal(code === null ? 'OPEN' : 'SUBMIT_FAILED');
  },
  async 'payments/orders/order-bill-lists.ts'(scene, code, plant) {
    const { path } = await approveOrder(scene);
    await plant();
    expect((await get(`${path}/bills`)).items[0]!.obstacles).to.deep.equal(listOf(code));
    const [listed] = (await get(`/partner-bills?partnerOrgId=${scene.partnerOrgId}`)).items;
    expect(listed).to.deep.include({ state: 'BEING_PAID', obstacles: ['LOCKED_BY_ORDER', ...listOf(code)] });
    const { inbox } = await get(`/today?month=${scene.month}`);
    const urgent = inbox.filter((line) => line.code === 'BLOCKED_IN_ORDER' && line.month === scene.month);
    expect(urgent.map(({ amount }) => amount)).to.deep.equal(code === null ? [] : ['110.00']);
    for (const { page } of urgent)
      expect((await get(`/partner-bills?${page.split('?')[1]}`)).items).to.deep.equal([listed]);
  },
  async 'payments/lists/payment-list-lines.ts'(scene, code, plant) {
    const { path, makeList } = await approveOrder(scene);
    await plant();
    const { amount, leftOut } = await get(`${path}/list-preview`);
    expect(leftOut.map(({ reason }) => reason)).to.deep.equal(code ? [PLANTED_BY[code] ?? code] : []);
    expect(amount).to.equal(code === null ? '110.00' : '0.00');
    expect((await makeList()).body.code).to.equal(code === null ? undefined : 'NOTHING_TO_PAY');
  },
  async 'payments/lists/batches.ts'(scene, code, plant) {
    const { path, makeList } = await approveOrder(scene);
    await makeList();
    await scene.world.plane.ask('PUT', `/bank-accounts/${scene.paying.id}/template`, BANK_PRESETS.CCB);
    await plant();
    const { code: answer, bytes } = await office.download(`${path}/bank-files?batchNo=1`);
    expect(answer !== 200).to.equal(code !== null && OBSTACLES[code].warnsDownload === true);
    if (answer === 200) return;
    const { detail, toConfirm } = JSON.parse(bytes.toString());
    expect(detail).to.include(OBSTACLES[code!].words.zh);
    expect(toConfirm.despite).to.match(new RegExp(`(^|,)${code}:1:[0-9a-f]+(,|$)`));
    const confirmed = await office.download(`${path}/bank-files?${new URLSearchParams(toConfirm)}`);
    expect(confirmed.code).to.equal(200);
  },
};

async function inSelection(
  { world, roofs }: Scene,
  use: (path: `/payment-sessions/${string}`) => Promise<void>,
) {
  const path = `/payment-sessions/${(await openSession(world, roofs)).id}` as const;
  await use(path);
  await ask(world, `${path}/cancel`);
}

async function approveOrder({ world, roofs }: Scene) {
  const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, roofs);
  await world.drain(roofs.partnerOrgId);
  const path = `/payment-orders/${orderId}` as const;
  await decideOrder(world, path, {
    paymentOrderVersionId,
    eventId: `audit-${orderId}`,
    result: 'APPROVED',
  });
  return { path, makeList: () => world.plane.ask('POST', `${path}/payment-list`, { paymentOrderVersionId }) };
}

function filesWith(pattern: RegExp): string[] {
  return globSync('**/*.ts', { cwd: 'src/store' }).filter(
    (file) => !file.startsWith('obstacles/') && pattern.test(readFileSync(`src/store/${file}`, 'utf8')),
  );
}

describe('obstacles: every reader gives the same answer', () => {
  before(async () => {
    office = await openTreasury();
    const { waker } = office.world.store;
    partnerApi = await startPartnerApi(office.world.store);
    office.world.store.waker = waker;
  });
  after(async () => {
    await partnerApi.close();
    await office.world.close();
  });

  it('OBS-1 every obstacle is planted, and every statement that reads obstacles is asked', () => {
    expect(PLANTS).to.have.all.keys(OBSTACLE_CODES);
    expect(OBSTACLE_CODES.filter((code) => PLANTS[code].arisesLater)).to.deep.equal(
      OBSTACLE_CODES.filter(
        (code) => isLookedUp(code) && !['MONTH_IN_OTHER_ORDER', 'WORK_UNDER_WAY'].includes(code),
      ),
    );
    expect(filesWith(/\/obstacles\/(look-ups|bill-obstacles)\.ts|obstaclesOfSnapshot/)).to.have.members(
      Object.keys({ ...AT_REST, ...IN_AN_ORDER }),
    );
  });

  it('OBS-1 no reader asks for a single condition past the table', () => {
    expect(
      filesWith(
        /(?<!function )\b(hasPaymentStop|hasOpenQuestion|isBilledAfterLease|isOutsideMapping|hasOpenResult|isPaidToOther|accountGapOf)\(/,
      ),
    ).to.have.members([
      // The list of the bills that wait for this approval.
      'payments/selection/double-payment-lists.ts',
    ]);
  });

  // These come first: with more stations, a request would no longer count all months itself.
  for (const [at, code] of [null, ...OBSTACLE_CODES].entries())
    it(`OBS-1 OBS-2 OBS-3 ${code ?? 'no obstacle'}: lists, household, partner, Today, offset and selection agree`, async () => {
      // Today adds up all partners, so each bill has a month of its own.
      const before = await get('/today');
      const scene = await makeScene(office, addMonths('2024-01', at), plantOf(code).pushed);
      await plantOf(code).plant?.(scene);
      for (const [file, read] of Object.entries(AT_REST))
        await read({ ...scene, before }, code).catch((error) => {
          error.message = `${file}: ${error.message}`;
          throw error;
        });
    });

  for (const code of [null, ...OBSTACLE_CODES.filter((one) => PLANTS[one].arisesLater)])
    for (const [file, read] of Object.entries(IN_AN_ORDER))
      it(`OBS-1 OBS-4 ${code ?? 'no obstacle'}, arising later: ${file}`, async () => {
        const scene = await makeScene(office, addMonths('2020-01', scenes++));
        await read(scene, code, async () => plantOf(code).plant?.(scene));
      });

  for (const [file, read] of Object.entries(IN_AN_ORDER).filter(
    ([file]) => !file.endsWith('reservations.ts'),
  ))
    it(`OBS-1 DEC-24 work under way is no obstacle once an order has fixed the amount: ${file}`, async () => {
      const scene = await makeScene(office, addMonths('2020-01', scenes++));
      const { store, partnerOrgId, station, month } = scene;
      await read(scene, null, () =>
        store.transaction('test', async (tx) => {
          const months = [{ platformStationId: station, billYearMonth: month }];
          await requestRefresh(
            tx,
            'TEST',
            partnerOrgId,
            await listDifferencesOfBills(tx, partnerOrgId, months),
          );
        }),
      );
    });

  // For example, our own bill is lowered, or the partner begins to pay by itself.
  for (const code of OBSTACLE_CODES.filter((one) => OBSTACLES[one].when === 'status'))
    it(`OBS-4 ${code}, arising after the list was made`, async () => {
      const scene = await makeScene(office, '2026-06');
      await IN_AN_ORDER['payments/lists/batches.ts']!(scene, code, () => stored(code).plant!(scene));
      const { items } = await get(`/payment-orders?partnerOrgId=${scene.partnerOrgId}`);
      expect((await get(`/payment-orders/${items[0]!.id}/bills`)).items[0]!.obstacles).to.deep.equal([code]);
    });
});
