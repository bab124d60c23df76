/** One payee or paying account at a time, through the operators' API. */

import { createSecretKey, randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { approveAccount, holdPayees } from '../../src/actions/payees/decide-accounts.ts';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import { ADMIN_TOKEN, listAudit } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { withAllDetails } from '../support/checks/today.ts';
import { PropStations } from '../support/database/tables.ts';
import { makePropStation } from '../support/rows/factory.ts';
import { cardNo, TEST_KEYS } from '../support/rows/payees.ts';
import { type PayeesWorld, type Person, startPayeesWorld } from './payees-set-up.ts';

describe('payees: versions', () => {
  let world: PayeesWorld;
  let serial = 0;
  before(async () => {
    world = await startPayeesWorld();
  });
  after(() => world.stop());
  afterEach(() => {
    world.store.secretKeys = TEST_KEYS;
  });

  const newStation = () => makePropStation(world.store, { household_name: '杨桂英' });
  const details = () => ({ holder: '杨桂英', accountNo: cardNo(++serial), bankName: '建设银行' });
  const enter = (stationId: string, body: object = {}, person: Person = 'li') =>
    world.post(person, `/own-stations/${stationId}/payees`, { ...details(), ...body });
  const act = async (person: Person, id: string, deed: string, body: object = {}) =>
    (await world.post(person, `/bank-accounts/${id}/${deed}`, body)).body;
  const enterApproved = async (stationId: string, body: object = {}) =>
    act('wang', (await enter(stationId, body)).body.id, 'approve', { acceptedWarnings: ACCOUNT_WARNINGS });
  const statusesOf = async (stationId: string) =>
    (await world.get(`/bank-accounts?platformStationId=${stationId}`)).items.map(
      (one: { status: string }) => one.status,
    );
  const sell = (platformStationId: string, fromMonth: string) =>
    world.store.insert(insertInto(OwnerChange, { platformStationId, fromMonth, formerName: '卖方' }));
  const openWork = async (code: string): Promise<number> =>
    withAllDetails((await world.get('/inbox')).lines).find((one) => one.code === code)?.count ?? 0;

  it('INB-1 waiting accounts are for a clerk who has not entered all of them', async () => {
    const lineOf = async (person: Person) =>
      (await world.get('/inbox', person)).lines.find(
        ({ code }: { code: string }) => code === 'ACCOUNTS_WAITING',
      );
    const ids = [(await enter(await newStation())).body.id];
    expect(await lineOf('li')).to.include({ count: 1, isYours: false });
    expect(await lineOf('wang')).to.include({ isYours: true });
    ids.push((await enter(await newStation(), {}, 'wang')).body.id);
    expect(await lineOf('li')).to.include({ count: 2, isYours: true });
    await act('wang', ids[0], 'approve', { acceptedWarnings: ACCOUNT_WARNINGS });
    await act('li', ids[1], 'approve', { acceptedWarnings: ACCOUNT_WARNINGS });
    expect(await lineOf('li')).to.equal(undefined);
  });

  it('PYE-1 a change is a new version, and the same values add none', async () => {
    const stationId = await newStation();
    const same = details();
    const first = await enterApproved(stationId, same);
    const again = await enter(stationId, same);
    expect([again.status, again.body.id]).to.deep.equal([200, first.id]);

    const { status, body: change } = await enter(stationId, { ...same, bankCode: '105100000017' });
    expect([status, change.warnings, change.replaces.accountNo]).to.deep.equal([
      201,
      ['CHANGED'],
      first.accountNo,
    ]);
    expect(await world.inForceId(stationId, '2026-01')).to.equal(change.id);
    await act('wang', change.id, 'approve', { acceptedWarnings: ['CHANGED'] });
    expect(await statusesOf(stationId)).to.deep.equal(['APPROVED', 'REPLACED']);
  });

  it('PYE-1 PYE-5 a later entry withdraws the waiting one, and a rejection leads back to the approved one', async () => {
    const stationId = await newStation();
    const first = await enterApproved(stationId);
    const [second, third] = [(await enter(stationId)).body, (await enter(stationId)).body];
    expect((await act('wang', second.id, 'approve', { acceptedWarnings: ['CHANGED'] })).code).to.equal(
      'ACCOUNT_STATUS_CHANGED',
    );
    expect((await act('operator', third.id, 'reject')).code).to.equal('ROLE_MISSING');
    await act('li', third.id, 'reject');
    expect(await statusesOf(stationId)).to.deep.equal(['REJECTED', 'REJECTED', 'APPROVED']);
    expect(await world.inForceId(stationId, '2026-01')).to.equal(first.id);
    expect((await listAudit(world.store)).at(-1)).to.include({
      action: 'PAYEE_WITHDRAW',
      actor: 'li',
      target: stationId,
    });
  });

  it('PYE-1 entries at the same moment leave one waiting version', async () => {
    const stationId = await newStation();
    await Promise.all([enter(stationId), enter(stationId), enter(stationId, {}, 'wang')]);
    expect(await statusesOf(stationId)).to.deep.equal(['WAITING', 'REJECTED', 'REJECTED']);
  });

  it('PYE-1 PYE-5 a paying account is entered and approved in the same way', async () => {
    const company = await world.post('operator', '/project-companies', { projectCompanyName: '临邑新能源' });
    const path = `/project-companies/${company.body.projectCompanyId}/paying-accounts`;
    const { body } = await world.post('li', path, {
      ...details(),
      holder: '临邑新能源',
      accountNo: '4111111111111112',
    });
    expect(body).to.deep.include({ kind: 'PAYING', fromMonth: null, warnings: [], isOwnerUnclear: false });
    expect((await act('li', body.id, 'approve')).code).to.equal('SECOND_PERSON_REQUIRED');
    expect((await act('wang', body.id, 'approve')).status).to.equal('APPROVED');
    expect((await world.post('li', path, details())).body.warnings).to.deep.equal([
      'CHANGED',
      'OTHER_HOLDER',
    ]);
    expect((await world.post('li', '/project-companies/999/paying-accounts', details())).status).to.equal(
      404,
    );
  });

  it('PYE-2 each owner has a payee of their own, and the month must say whose it is', async () => {
    const stationId = await newStation();
    const sellers = await enterApproved(stationId, { fromMonth: '2026-01' });
    await sell(stationId, '2026-06');
    const inForce = async () => [
      await world.inForceId(stationId, '2026-05'),
      await world.inForceId(stationId, '2026-06'),
    ];
    expect(await inForce()).to.deep.equal([sellers.id, null]);
    expect((await enter(stationId)).body.code).to.equal('PAYEE_MONTH_NEEDED');

    const buyers = await enterApproved(stationId, { fromMonth: '2026-08' });
    const heirs = await enterApproved(stationId, { fromMonth: '2026-05', holder: '继承人' });
    expect([buyers.warnings, heirs.warnings, heirs.householdName]).to.deep.equal([
      ['CHANGED'],
      ['CHANGED', 'OTHER_HOLDER'],
      '卖方',
    ]);
    expect(await inForce()).to.deep.equal([heirs.id, buyers.id]);
    const { owners } = await world.get(`/own-stations/${stationId}/payees`);
    expect(owners[0]).to.include({
      householdName: '杨桂英',
      fromMonth: '2026-06',
      toMonth: null,
      inForceId: buyers.id,
    });
    expect(owners[1]).to.include({
      householdName: '卖方',
      fromMonth: null,
      toMonth: '2026-05',
      inForceId: heirs.id,
    });
  });

  it('PYE-2 a version whose month has passed to a buyer counts for nobody, until the sale is undone', async () => {
    const stationId = await newStation();
    const same = details();
    const { id } = (await enter(stationId, { ...same, fromMonth: '2026-08' })).body;
    const saleId = await sell(stationId, '2026-06');
    expect((await act('wang', id, 'approve')).code).to.equal('PAYEE_OWNER_UNCLEAR');
    const path = `/own-stations/${stationId}/payees`;
    expect((await world.get(path)).owners.map((one: { inForceId: string }) => one.inForceId)).to.deep.equal([
      null,
      null,
    ]);
    const buyers = await enterApproved(stationId, { ...same, fromMonth: '2026-08' });

    const changes = alias(OwnerChange);
    await world.store.change(sql`DELETE FROM ${changes} WHERE ${changes.id} = ${saleId}`);
    const { owners, ofNobody } = await world.get(path);
    expect([owners[0].inForceId, ofNobody[0].id]).to.deep.equal([id, buyers.id]);
  });

  it('PYE-6 the buyer’s account that is entered for the seller after the sale has the warning LATER_OWNER', async () => {
    const stationId = await newStation();
    await sell(stationId, '2026-06');
    const { id, warnings } = (await enter(stationId, { fromMonth: '2026-05', holder: '杨桂英' })).body;
    expect(warnings).to.deep.equal(['OTHER_HOLDER', 'LATER_OWNER']);
    await act('wang', id, 'approve', { acceptedWarnings: ['OTHER_HOLDER'] });
    expect(await statusesOf(stationId)).to.deep.equal(['WAITING']);
  });

  it('PYE-2 a late sale leaves the seller a version with the seller’s name', async () => {
    const stationId = await newStation();
    const same = { ...details(), holder: '卖方' };
    const { id } = (await enter(stationId, { ...same, fromMonth: '2026-08' })).body;
    await sell(stationId, '2026-06');
    expect(await act('wang', id, 'approve', { acceptedWarnings: ACCOUNT_WARNINGS })).to.include({
      status: 'APPROVED',
      householdName: '卖方',
      isOwnerUnclear: false,
    });
    expect(await world.inForceId(stationId, '2026-05')).to.equal(id);
    expect(await world.inForceId(stationId, '2026-08')).to.equal(null);
    expect((await enter(stationId, same)).body.id).to.equal(id);
  });

  it('PYE-2 PYE-6 a version stays the buyer’s when the sale is corrected to a later month', async () => {
    const stationId = await newStation();
    const saleId = await sell(stationId, '2026-06');
    const { id } = (await enter(stationId, { fromMonth: '2026-06' })).body;
    const changes = alias(OwnerChange);
    await world.store.change(
      sql`UPDATE ${changes} SET ${changes.fromMonth} = '2026-07' WHERE ${changes.id} = ${saleId}`,
    );
    expect(await act('wang', id, 'approve')).to.deep.include({ householdName: '杨桂英', warnings: [] });
  });

  it('PYE-3 PYE-4 a wrong account and an unknown station store nothing', async () => {
    const stationId = await newStation();
    expect((await enter(stationId, { bankCode: '105100000018' })).status).to.equal(422);
    expect((await enter(stationId, { accountNo: Number(cardNo(1)) })).status).to.equal(400);
    expect((await enter('999999999')).status).to.equal(404);
    expect(await statusesOf(stationId)).to.deep.equal([]);
  });

  it('PYE-5 PYE-8 only another user approves: not the enterer, their program token, or the admin token', async () => {
    const before = await openWork('ACCOUNTS_WAITING');
    const { id } = (await enter(await newStation())).body;
    expect(await openWork('ACCOUNTS_WAITING')).to.equal(before + 1);
    for (const person of ['li', 'admin-token'] as const)
      expect((await act(person, id, 'approve')).code, person).to.equal('SECOND_PERSON_REQUIRED');
    for (const actor of ['Li/erp', 'console:wang']) {
      const refusal = await approveAccount(world.store, id, {
        actor,
        reason: null,
        acceptedWarnings: [],
      }).catch((error) => error);
      expect(refusal?.code, actor).to.equal('SECOND_PERSON_REQUIRED');
    }
    expect(await act('wang', id, 'approve')).to.include({ status: 'APPROVED', decidedBy: 'wang' });
    expect(await openWork('ACCOUNTS_WAITING')).to.equal(before);
  });

  it('PYE-6 a program must accept the warnings about spelling, like a person', async () => {
    const stationId = await makePropStation(world.store, { household_name: '阿依 古丽' });
    const { id, warnings } = (await enter(stationId, { holder: '阿依 古丽' })).body;
    expect(warnings).to.deep.equal(['DOUBTFUL_NAME']);
    expect((await act('wang', id, 'approve')).code).to.equal('WARNINGS_NOT_ACCEPTED');
    const admin = { headers: signedInAs(ADMIN_TOKEN, await addUser(world.store, 'sun', ['admin'])) };
    const { token } = (
      await world.plane.ask('POST', '/program-tokens', { name: 'erp', roles: ['clerk'] }, admin)
    ).body;
    const program = { headers: { authorization: `Bearer ${token}` } };
    const approve = async (body: object) =>
      (await world.plane.ask('POST', `/bank-accounts/${id}/approve`, body, program)).body;
    expect((await approve({})).code).to.equal('WARNINGS_NOT_ACCEPTED');
    expect(await approve({ acceptedWarnings: warnings })).to.deep.include({ status: 'APPROVED', warnings });
  });

  it('PYE-6 a shared number marks both versions, also while a new key replaces the old one', async () => {
    const same = details();
    const first = (await enter(await newStation(), same)).body;
    world.store.secretKeys = [{ name: 'new', key: createSecretKey(randomBytes(32)) }, ...TEST_KEYS];
    expect((await enter(first.platformStationId, same)).status).to.equal(200);
    const second = (await enter(await newStation(), same)).body;
    expect([first.warnings, second.warnings]).to.deep.equal([[], ['SHARED']]);
    expect(await act('wang', first.id, 'approve')).to.deep.include({
      code: 'WARNINGS_NOT_ACCEPTED',
      warnings: ['SHARED'],
    });
    const { items } = await world.get(`/bank-accounts?sameNumberAs=${first.id}&warning=SHARED`);
    expect(items.map(({ id }: { id: string }) => id)).to.deep.equal([second.id, first.id]);
  });

  it('PYE-6 a warning that arises after the entry stops the approval, and is shown from then on', async () => {
    const stationId = await newStation();
    const { id } = (await enter(stationId, { accountNo: '4111111111111113' })).body;
    await world.store.change(
      sql`UPDATE ${PropStations} SET ${PropStations.householdName} = '杨桂兰' WHERE ${PropStations.id} = ${stationId}`,
    );
    expect(
      (await act('wang', id, 'approve', { acceptedWarnings: ['DOUBTFUL_NUMBER'] })).warnings,
    ).to.deep.equal(['OTHER_HOLDER']);
    const [shown] = (await world.get(`/bank-accounts?platformStationId=${stationId}`)).items;
    expect(shown).to.deep.include({ status: 'WAITING', warnings: ['OTHER_HOLDER', 'DOUBTFUL_NUMBER'] });
  });

  it('PYE-8 a hold lasts until another user frees the version, or another number is approved', async () => {
    const stationId = await newStation();
    const same = details();
    const { id } = await enterApproved(stationId, same);
    const hold = () =>
      world.store.transaction('test', (tx) => holdPayees(tx, [id], { actor: 'li', reason: 'returned' }));
    expect([await hold(), await hold(), await openWork('ACCOUNTS_HELD')]).to.deep.equal([[id], [], 1]);
    expect((await enter(stationId, same)).body.status).to.equal('HELD');
    for (const person of ['li', 'admin-token'] as const)
      expect((await act(person, id, 'free')).code, person).to.equal('SECOND_PERSON_REQUIRED');
    expect(await act('wang', id, 'free')).to.include({ status: 'APPROVED', heldBy: null });

    expect(await act('wang', id, 'hold')).to.include({ status: 'HELD', heldBy: 'wang' });
    await act('wang', (await enter(stationId)).body.id, 'reject');
    expect(await statusesOf(stationId)).to.deep.equal(['REJECTED', 'HELD']);
    await enterApproved(stationId);
    expect([await hold(), await openWork('ACCOUNTS_HELD')]).to.deep.equal([[], 0]);
  });

  it('PYE-8 a hold belongs to the number: under another bank name, after another card, and at another station', async () => {
    const stationId = await newStation();
    const closed = details();
    const enterClosed = async (at: string, bankName: string) => {
      const { id, warnings: acceptedWarnings } = (await enter(at, { ...closed, bankName })).body;
      return act('wang', id, 'approve', { acceptedWarnings });
    };
    const held = { status: 'HELD', heldBy: 'li' };
    await act('li', (await enterApproved(stationId, closed)).id, 'hold');
    expect(await enterClosed(stationId, '邮储银行')).to.include(held);
    expect(await enterApproved(stationId)).to.include({ status: 'APPROVED' });
    const elsewhere = await enterClosed(await newStation(), '邮储银行');
    const again = await enterClosed(stationId, '邮政银行');
    for (const version of [elsewhere, again]) expect(version).to.include(held);

    expect((await act('li', again.id, 'free')).code).to.equal('SECOND_PERSON_REQUIRED');
    for (const { id } of [again, elsewhere]) await act('wang', id, 'free');
    expect(await enterClosed(stationId, '邮储')).to.include({ status: 'APPROVED', heldBy: null });
  });

  it('PYE-8 PYT-7 a failure of a replaced version holds its successor with the same number', async () => {
    const stationId = await newStation();
    const same = details();
    const former = await enterApproved(stationId, same);
    const { id } = await enterApproved(stationId, { ...same, bankName: '邮储银行' });
    const hold = { actor: 'li', reason: 'returned' };
    expect(await world.store.transaction('test', (tx) => holdPayees(tx, [former.id], hold))).to.deep.equal([
      id,
    ]);
    await act('wang', id, 'free');
  });

  it('PYE-9 only a clerk sees a whole number, and the audit records it without the number', async () => {
    const same = details();
    const shown = await enterApproved(await newStation(), same);
    expect(shown.accountNo).to.equal(`****${same.accountNo.slice(-4)}`);
    for (const person of ['viewer', 'operator'] as const)
      expect((await act(person, shown.id, 'reveal')).code).to.equal('ROLE_MISSING');
    expect(await act('zhao', shown.id, 'reveal', { reason: `is it ${same.accountNo}?` })).to.deep.equal({
      accountNo: same.accountNo,
    });
    const audit = await listAudit(world.store);
    expect(audit.at(-1)).to.include({ action: 'PAYEE_REVEAL', actor: 'zhao' });
    const { text: exported } = await world.plane.ask('GET', '/bank-accounts?format=csv');
    expect(exported).to.contain(shown.accountNo);
    expect(exported + JSON.stringify(audit)).not.to.contain(same.accountNo);
  });
});
