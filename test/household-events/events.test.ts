/** Filing, approving and rejecting a sale, a death and a closed card, through the API. */

import { createSecretKey } from 'node:crypto';
import { expect } from 'chai';
import { rotateKey } from '../../src/actions/secrets/rotate-key.ts';
import { findEvent } from '../../src/store/household-events/household-events.ts';
import { payeeIdOf } from '../../src/store/payees/in-force.ts';
import { deleteStop } from '../../src/store/payments/stops/payment-stops.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { givePayees } from '../support/rows/payees.ts';
import { ask, payAll } from '../support/worlds/payments.ts';
import { cardOf, type EventsWorld, type House, MONTHS, openEventsWorld } from './events-set-up.ts';

const SOLD = { kind: 'SOLD', newOwner: '李四', fromMonth: '2026-03' };
const DIED = { kind: 'DIED', newOwner: '张小三' };
const CLOSED = { kind: 'CARD_CLOSED' };

describe('household events: requests', () => {
  let office: EventsWorld;
  let house: House;
  before(async () => {
    office = await openEventsWorld();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    house = await office.makeHouse();
  });

  const fileId = async (...given: Parameters<House['file']>): Promise<string> => {
    const { status, body, text } = await house.file(...given);
    expect(status, text).to.equal(201);
    return body.id;
  };
  const names = async () => (await house.bills()).map((bill) => bill.householdName);
  const setStop = (stopped: boolean) =>
    office.world.plane.ask('PUT', `${house.path}/payment-stop`, { stopped, reason: 'Dispute' });
  const holderIn = async (month: string) => {
    const { id } = await office.world.store.one(
      sql`SELECT ${payeeIdOf(sql`${house.id}`, sql`${month}`)} ${AS.textOrNull('id')}`,
    );
    const { items } = await office.get(`/bank-accounts?platformStationId=${house.id}`);
    return items.find((one) => one.id === id)?.holder;
  };

  it('HAP-1 HAP-2 HAP-3 a sale stops payments at once, and one approval changes owner and card and lifts the stop', async () => {
    const id = await fileId(SOLD, cardOf('李四'));
    expect([await house.isStopped(), await house.owners(), await house.cards()]).to.deep.equal([
      true,
      ['张三'],
      ['张三 APPROVED'],
    ]);
    const lineOf = async (person: 'li' | 'wang') =>
      (await office.get('/inbox', person)).lines.find(({ page }) => page === house.path);
    expect(await lineOf('wang')).to.include({ code: 'HOUSEHOLD_EVENT_WAITING', isYours: true });
    expect(await lineOf('li')).to.include({ isYours: false });

    expect((await house.approve(id)).body).to.include({ status: 'DONE', decidedBy: 'wang' });
    expect(await names()).to.deep.equal(['张三', '张三', '李四', '李四']);
    expect([await holderIn('2026-02'), await holderIn('2026-03')]).to.deep.equal(['张三', '李四']);
    expect(await house.cards()).to.deep.equal(['张三 APPROVED', '李四 APPROVED']);
    expect([await house.isStopped(), await lineOf('wang')]).to.deep.equal([false, undefined]);
  });

  it('HAP-1 the requests of all stations are listed by status, also a new card that stops no payment', async () => {
    const other = await office.makeHouse();
    const sale = await fileId(SOLD);
    const card = (await other.file(CLOSED, cardOf('张三'))).body.id;
    expect(await other.isStopped()).to.equal(false);
    const first = await office.get('/household-events?status=WAITING&limit=1');
    const second = await office.get(`/household-events?status=WAITING&limit=1&cursor=${first.nextCursor}`);
    expect([...first.items, ...second.items].map(({ id }) => id)).to.deep.equal([card, sale]);

    await other.approve(card);
    const newestOf = async (query: string) => (await office.get(`/household-events?${query}`)).items[0]!.id;
    expect([
      await newestOf('status=WAITING'),
      await newestOf('status=DONE'),
      await newestOf(''),
    ]).to.deep.equal([sale, card, card]);
    await house.approve(sale);
  });

  it('HAP-2 the stop cannot be lifted while a sale or a death awaits approval', async () => {
    const lift = () =>
      office.world.plane.ask('PUT', `${house.path}/payment-stop`, { stopped: false, reason: 'Settled' });
    for (const happening of [SOLD, DIED]) {
      const id = await fileId(happening);
      expect([(await lift()).body.code, await house.isStopped()]).to.deep.equal([
        'HOUSEHOLD_EVENT_WAITING',
        true,
      ]);
      await house.reject(id, 'wang');
      expect([(await lift()).status, await house.isStopped()]).to.deep.equal([200, false]);
    }
  });

  it('HAP-6 the heir’s card takes every unpaid month, also one before a paid month, which keeps its name', async () => {
    await payAll(office.world, { ...house.roofs, months: [MONTHS[1]] });
    const id = await fileId(DIED, cardOf('张小三'));
    expect([await house.isStopped(), await house.cards()]).to.deep.equal([true, ['张三 HELD']]);
    await house.approve(id);
    expect(await names()).to.deep.equal(['张小三', '张三', '张小三', '张小三']);
    for (const month of MONTHS) expect(await holderIn(month)).to.equal('张小三');
    expect(await house.cards()).to.deep.equal(['张三 REPLACED', '张小三 APPROVED']);
    expect((await office.get(`${house.path}/household-events`)).events[0]).to.include({ ownerName: '张三' });
    await assertNoFindings(office.world.store);
  });

  it('HAP-2 HAP-6 without the heir’s card, no card of the dead owner is paid, even if it was waiting or was freed', async () => {
    await givePayees(office.world.store, [house.id], { holder: '张三', isWaiting: true });
    const id = await fileId(DIED);
    expect(await house.cards()).to.deep.equal(['张三 HELD', '张三 REJECTED']);
    await office.post('wang', `/bank-accounts/${house.oldCard.id}/free`, { reason: 'By mistake' });
    expect((await house.cards())[0]).to.equal('张三 APPROVED');
    await house.approve(id);
    expect([await house.isStopped(), (await house.cards())[0]]).to.deep.equal([false, '张三 HELD']);
  });

  it('HAP-6 an old file does not bring the dead owner back', async () => {
    await house.approve(await fileId(DIED));
    const { platformStationNo } = await office.get(`${house.path}/history`);
    const imports = importsOn(office.world.plane, office.world.engine);
    const { id } = await imports.check('kind=stations', `我方站号,户主姓名\n${platformStationNo},张三`);
    expect((await imports.rowsOf(id))[0]).to.include({ outcome: 'REFUSED', code: 'OTHER_OWNER' });
    const { options } = (await office.get(`/imports/${id}/differences`)).items[0]!;
    expect(options.map(({ value }: { value: string }) => value)).to.deep.equal(['sale', 'outdated']);
  });

  it('HAP-6 a seller who dies leaves only the seller’s months to the heir', async () => {
    await house.approve(await fileId(SOLD, cardOf('李四')));
    await house.approve(await fileId({ ...DIED, ownerId: '0' }, cardOf('张小三')));
    expect(await names()).to.deep.equal(['张小三', '张小三', '李四', '李四']);
    expect([await holderIn('2026-02'), await holderIn('2026-03')]).to.deep.equal(['张小三', '李四']);
  });

  it('HAP-2 a closed card is held at once; only a new card needs an approval', async () => {
    expect((await house.file(CLOSED)).body).to.include({ status: 'DONE', decidedBy: null });
    expect([await house.isStopped(), await house.cards()]).to.deep.equal([false, ['张三 HELD']]);
    expect((await house.file(CLOSED)).status).to.equal(200);
    await house.approve(await fileId(CLOSED, cardOf('张三')));
    expect(await house.cards()).to.deep.equal(['张三 REPLACED', '张三 APPROVED']);
    await fileId(CLOSED);
    expect(await house.cards()).to.deep.equal(['张三 REPLACED', '张三 HELD']);
  });

  it('HAP-1 HAP-4 a refused request changes nothing', async () => {
    const { holder, accountNo, bankName, bankCode } = house.oldCard;
    const answers = [
      await house.file(CLOSED, { holder, accountNo, bankName, bankCode }),
      await house.file(CLOSED, { holder, accountNo, bankName: '邮储银行' }),
      await house.file(DIED, { ...cardOf('张小三'), accountNo: '12' }),
      await house.file({ ...DIED, newOwner: '张三' }),
      await house.file({ ...SOLD, newOwner: '张三' }),
      await house.file({ ...DIED, ownerId: '77' }),
      await house.file(SOLD, null, 'operator'),
    ];
    expect(answers.map(({ body }) => body.code)).to.deep.equal([
      'CARD_IS_HELD',
      'CARD_IS_HELD',
      'INVALID_FIELD',
      'SAME_OWNER',
      'SAME_OWNER',
      'OWNER_CHANGED',
      'ROLE_MISSING',
    ]);
    expect((await house.previewNew(SOLD)).body.change.months).to.have.length(2);
    expect([await house.isStopped(), await house.owners(), await house.cards()]).to.deep.equal([
      false,
      ['张三'],
      ['张三 APPROVED'],
    ]);
    await house.approve(await fileId(SOLD));
    expect((await house.file(CLOSED)).body.code).to.equal('NO_CARD_TO_HOLD');
  });

  it('PYE-9 a clerk sees the whole number of a waiting card, and the audit records it without the number', async () => {
    const card = cardOf('李四');
    const id = await fileId(SOLD, card);
    expect((await house.reveal(id, 'operator')).body.code).to.equal('ROLE_MISSING');
    expect((await house.reveal(id)).body).to.deep.equal({ accountNo: card.accountNo });
    const audit = await listAudit(office.world.store);
    expect(audit.at(-1)).to.include({ action: 'HOUSEHOLD_EVENT_REVEAL', actor: 'wang' });
    expect(JSON.stringify(audit)).to.not.contain(card.accountNo);
    await house.approve(id);
    expect((await house.reveal(id)).body).to.deep.equal({ accountNo: null });
  });

  it('PYE-9 the number of a waiting card is shown while other work holds its station', async () => {
    const card = cardOf('李四');
    const id = await fileId(SOLD, card);
    const { body } = await office.world.store.transaction('test', async (tx) => {
      await lockGuards(tx, [{ key: platformStationGuard(house.id) }]);
      return house.reveal(id);
    });
    expect(body).to.deep.equal({ accountNo: card.accountNo });
  });

  it('HAP-3 an approval needs another user who accepts the card’s warnings, and otherwise does nothing', async () => {
    const id = await fileId(SOLD, { ...cardOf('王五'), accountNo: house.oldCard.accountNo });
    for (const person of ['li', 'admin-token'] as const)
      expect((await house.approve(id, {}, person)).body.code).to.equal('SECOND_PERSON_REQUIRED');
    expect((await house.preview(id)).body.warnings).to.deep.equal(['CHANGED', 'OTHER_HOLDER']);
    expect((await house.approve(id, { acceptedWarnings: ['CHANGED'] })).body.code).to.equal(
      'WARNINGS_NOT_ACCEPTED',
    );
    expect([await house.isStopped(), await house.owners(), await house.cards()]).to.deep.equal([
      true,
      ['张三'],
      ['张三 APPROVED'],
    ]);
  });

  it('HAP-3 a request is not approved after its owner has changed', async () => {
    const id = await fileId(DIED);
    const sale = { subject: 'OWNER', action: 'NEW', fromMonth: '2026-02', householdName: '王五' };
    await ask(office.world, `${house.path}/history`, { ...sale, reason: 'Contract' });
    expect((await house.approve(id)).body.code).to.equal('OWNER_CHANGED');
  });

  it('HAP-3 an approval lifts no stop that was placed before the request, or anew after it', async () => {
    await setStop(true);
    await house.approve(await fileId(SOLD));
    expect(await house.isStopped()).to.equal(true);
    await setStop(false);
    const id = await fileId(DIED);
    // Release 0.7.0 let a clerk lift the stop of a waiting request.
    await deleteStop(office.world.store, house.id);
    await setStop(true);
    await house.approve(id);
    expect(await house.isStopped()).to.equal(true);
  });

  it('HAP-1 a repeat changes nothing, before and after the approval, and one request waits at a time', async () => {
    const card = cardOf('李四');
    const filed = await Promise.all([house.file(SOLD, card), house.file(SOLD, card)]);
    expect(filed.map(({ status }) => status).sort()).to.deep.equal([200, 201]);
    const { id } = filed[0].body;
    expect((await house.file(SOLD, cardOf('李四'))).body.code).to.equal('HOUSEHOLD_EVENT_WAITING');
    await house.approve(id);
    const entries = (await listAudit(office.world.store)).length;
    expect((await house.approve(id)).status).to.equal(200);
    expect((await house.file(SOLD, card)).body).to.include({ id, status: 'DONE' });
    expect((await house.reject(id)).body.code).to.equal('HOUSEHOLD_EVENT_DECIDED');
    expect([await house.isStopped(), (await listAudit(office.world.store)).length]).to.deep.equal([
      false,
      entries,
    ]);
  });

  it('HAP-5 a rejection and a withdrawal leave stop and hold, and the corrected request ends them', async () => {
    for (const [person, action] of [
      ['wang', 'HOUSEHOLD_EVENT_REJECT'],
      ['li', 'HOUSEHOLD_EVENT_WITHDRAW'],
    ] as const) {
      const id = await fileId(DIED, cardOf('张小三'));
      expect((await house.reject(id, person)).body.status).to.equal('REJECTED');
      expect((await house.reject(id, person)).status).to.equal(200);
      expect((await listAudit(office.world.store)).at(-1)!.action).to.equal(action);
      expect((await house.approve(id)).body.code).to.equal('HOUSEHOLD_EVENT_DECIDED');
      expect([await house.isStopped(), await house.cards()]).to.deep.equal([true, ['张三 HELD']]);
    }
    await house.approve(await fileId(DIED, cardOf('张小三')));
    expect(await house.isStopped()).to.equal(false);
  });

  it('HAP-7 the number is stored only encrypted, follows a new key, and leaves the request with its decision', async () => {
    const { store } = office.world;
    const card = cardOf('张三');
    const { body, text } = await house.file(CLOSED, card);
    const stored = JSON.stringify([await findEvent(store, body.id), await listAudit(store)]);
    expect(text + stored).to.not.include(card.accountNo.slice(0, -4));
    const newKey = { name: 'new', key: createSecretKey(Buffer.alloc(32, 'another key')) };
    store.secretKeys = [newKey, ...store.secretKeys];
    await rotateKey(store, () => {});
    store.secretKeys = [newKey];
    await house.approve(body.id);
    const [version] = (await office.get(`/bank-accounts?platformStationId=${house.id}`)).items;
    const revealed = await office.post('wang', `/bank-accounts/${version!.id}/reveal`, {});
    expect(revealed.body.accountNo).to.equal(card.accountNo);
    expect((await findEvent(store, body.id))!.sealedNumber).to.equal(null);
  });
});
