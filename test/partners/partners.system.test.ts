/**
 * Creating, changing and listing partners and their API keys through the operators' API.
 *
 * Each test begins without partners and with an empty audit. `caps` are a partner's numbers of slots by stage; the
 * default at `bill-station` and `income-diff` is 4. `makePartner` inserts a partner with one valid key and payment
 * enabled. `makeSlots`, `slotOf` and `makeTask` refer to partner 7 at `bill-station`, where `worker.toy` stands in for
 * the real stage.
 */
import { createHash } from 'node:crypto';
import { expect } from 'chai';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { findCredentialOwner } from '../../src/store/partners/credentials.ts';
import { AS, row, sql } from '../../src/store/statement.ts';
import { type ControlPlane, listAudit, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Audits, Credentials, Partners, Pushes, Slots, Tasks } from '../support/database/tables.ts';
import {
  endLease,
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  readSlot,
  slotOf,
  statusOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import {
  type ColumnName,
  insertNumberedRow,
  makeCredential,
  makeMapping,
  makeMappings,
  makePartner,
} from '../support/rows/factory.ts';

const NEW_PARTNER = { partnerOrgId: '70001', orgCode: 'GREEN', name: 'Green roofs' };

describe('control: partners', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let worker: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    worker = makeEngine(testStore.store);
    plane = await startControlPlane({ engine: worker.engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    for (const table of [Partners, Credentials, Slots, Tasks, Audits])
      await testStore.store.change(sql`DELETE FROM ${table}`);
    worker.wake.woken.length = 0;
  });

  const slotCount = async (stage: string, partnerOrgId: string) => {
    const row = await testStore.store.one(
      sql`SELECT COUNT(*) ${AS.text('count')} FROM ${Slots}
           WHERE ${Slots.stage} = ${stage} AND ${Slots.partnerOrgId} = ${partnerOrgId} AND ${Slots.retired} = 0`,
    );
    return Number(row.count);
  };
  /** Also expects an empty audit, so tests clear the audit after their set-up. */
  const expectRefused = async (
    answer: { status: number; body: { code?: string } },
    status: number,
    code: string,
  ) => {
    expect(answer.status, JSON.stringify(answer.body)).to.equal(status);
    expect(answer.body.code).to.equal(code);
    expect(await listAudit(testStore.store)).to.deep.equal([]);
  };

  describe('creating a partner', () => {
    it('ENG-5 CON-4 USR-8 a new partner has the configured number of slots at each stage', async () => {
      const { status, body } = await plane.ask('POST', '/partners', {
        ...NEW_PARTNER,
        paymentFlow: 'ENABLED',
        versioned: true,
        tolerance: '0.5',
        caps: { 'bill-station': 2 },
      });
      expect(status).to.equal(201);
      expect(body).to.deep.include({
        ...NEW_PARTNER,
        paymentFlow: 'ENABLED',
        versioned: true,
        tolerance: '0.50',
        paused: false,
      });
      expect(body.caps).to.include({ 'bill-station': 2, 'income-diff': 4 });
      expect(await slotCount('bill-station', '70001')).to.equal(2);
      expect(await slotCount('income-diff', '70001')).to.equal(4);
      const [audited] = await listAudit(testStore.store);
      expect(audited).to.include({ actor: 'admin-token', action: 'PARTNER_CREATE', target: '70001' });
      expect(audited!.before).to.equal(null);
      expect(audited!.after).to.deep.include({ orgCode: 'GREEN', caps: { 'bill-station': 2 } });
    });

    it('DIF-6 the payment flow of a new partner is undecided unless the request contains it', async () => {
      expect((await plane.ask('POST', '/partners', NEW_PARTNER)).body.paymentFlow).to.equal(null);
    });

    it('DEC-6 DEC-23 by default, a new partner has a tolerance of 0.00 and sends no versions', async () => {
      expect((await plane.ask('POST', '/partners', NEW_PARTNER)).body).to.include({
        tolerance: '0.00',
        versioned: false,
      });
    });

    it('a partner’s id and organisation code must be unique', async () => {
      await makePartner(testStore.store, { partner_org_id: '70001', org_code: 'OTHER' });
      await makePartner(testStore.store, { partner_org_id: '70002', org_code: 'GREEN' });
      await expectRefused(
        await plane.ask('POST', '/partners', { ...NEW_PARTNER, orgCode: 'NEW' }),
        409,
        'PARTNER_EXISTS',
      );
      await expectRefused(
        await plane.ask('POST', '/partners', { ...NEW_PARTNER, partnerOrgId: '9' }),
        409,
        'PARTNER_EXISTS',
      );
      expect(await slotCount('bill-station', '9')).to.equal(0);
    });

    for (const [what, body] of Object.entries({
      'without a name': { partnerOrgId: '70001', orgCode: 'GREEN' },
      'with the id 0': { ...NEW_PARTNER, partnerOrgId: '0' },
      'with an invalid id': { ...NEW_PARTNER, partnerOrgId: 'x' },
      'with an id beyond 64 bits': { ...NEW_PARTNER, partnerOrgId: '18446744073709551616' },
      'with a code that has blanks': { ...NEW_PARTNER, orgCode: 'GREEN ROOFS' },
      'with a negative tolerance': { ...NEW_PARTNER, tolerance: '-1' },
      'with a tolerance finer than the fen': { ...NEW_PARTNER, tolerance: '0.001' },
      'with an unknown payment flow': { ...NEW_PARTNER, paymentFlow: 'MAYBE' },
      'with 0 slots': { ...NEW_PARTNER, caps: { 'bill-station': 0 } },
      'with too many slots': { ...NEW_PARTNER, caps: { 'bill-station': 65 } },
      'with slots at an unknown stage': { ...NEW_PARTNER, caps: { 'bill-statoin': 4 } },
      'with an unknown field': { ...NEW_PARTNER, acceptSeq: '9' },
    })) {
      it(`a new partner is refused: ${what}`, async () => {
        await expectRefused(await plane.ask('POST', '/partners', body), 400, 'MALFORMED_BODY');
        expect((await plane.ask('GET', '/partners')).body.items).to.deep.equal([]);
      });
    }
  });

  describe('changing a partner', () => {
    beforeEach(async () => {
      await makePartner(testStore.store, { partner_org_id: '7' });
      await makeSlots(testStore.store, 4);
    });
    const change = (body: unknown) => plane.ask('PUT', '/partners/7', body);

    it('CON-41 DEC-6 CON-4 USR-8 only the given fields change; the values before and after are audited', async () => {
      const { status, body } = await change({ tolerance: '1.5', paymentFlow: 'DISABLED' });
      expect(status).to.equal(200);
      expect(body).to.include({ tolerance: '1.50', paymentFlow: 'DISABLED', paused: false });
      const unchanged = {
        paused: false,
        caps: {},
        keepsVerdicts: false,
        comparesDeductions: true,
        autoVerifyUpTo: null,
        roundingAllowance: '0.00',
        paymentBasis: 'RENT',
        paymentBasisFrom: null,
        paymentCycle: null,
        paysToPayees: false,
      };
      // A change of the payment flow also requests a full refresh, which has its own entry.
      const [audited, refreshEntry, ...others] = await listAudit(testStore.store);
      expect(refreshEntry).to.include({ action: 'FULL_REFRESH', target: '7' });
      expect([audited, ...others]).to.deep.equal([
        {
          actor: 'admin-token',
          action: 'PARTNER_CHANGE',
          target: '7',
          before: { ...unchanged, paymentFlow: 'ENABLED', tolerance: '0.00' },
          after: { ...unchanged, paymentFlow: 'DISABLED', tolerance: '1.50' },
          reason: null,
        },
      ]);
      expect((await change({ paymentFlow: null })).body).to.include({ paymentFlow: null, tolerance: '1.50' });
    });

    it('CON-41 USR-8 the reason of a change is stored; a request with only a reason changes nothing', async () => {
      expect((await change({ reason: 'Agreed by phone' })).body.code).to.equal('MALFORMED_BODY');
      await change({ tolerance: '2', reason: 'Agreed by phone' });
      const audited = await listAudit(testStore.store);
      expect(audited.map(({ action, reason }) => [action, reason])).to.deep.equal([
        ['PARTNER_CHANGE', 'Agreed by phone'],
      ]);
    });

    it('ENG-5 CON-41 more slots are created at once; if the number is lowered, free slots are removed at once and held ones after their work', async () => {
      expect((await change({ caps: { 'bill-station': 6, 'bill-snapshot': 1 } })).body.caps).to.include({
        'bill-station': 6,
        'bill-snapshot': 1,
      });
      expect(await slotCount('bill-station', '7')).to.equal(6);
      expect(await slotCount('bill-snapshot', '7')).to.equal(1);
      await testStore.store.change(
        sql`UPDATE ${Slots}
               SET ${Slots.holder} = 'worker-b', ${Slots.fence} = 3,
                   ${Slots.leaseEnd} = SYSDATE(3) + INTERVAL 60 SECOND
             WHERE ${Slots.stage} = 'bill-station' AND ${Slots.slotNo} = 6`,
      );
      expect((await change({ caps: { 'bill-station': 1 } })).body.caps).to.include({
        'bill-station': 1,
        'bill-snapshot': 1,
      });
      expect(await slotCount('bill-station', '7')).to.equal(1);
      expect((await readSlot(testStore.store, slotOf(6)))?.retired).to.equal(1);
      await endLease(testStore.store, slotOf(6));
      await takeTurn(worker.engine, worker.toy, slotOf(6), { contended: false });
      expect(await readSlot(testStore.store, slotOf(6))).to.equal(null);
      // Null restores the default.
      expect((await change({ caps: { 'bill-station': null } })).body.caps).to.include({ 'bill-station': 4 });
      expect(await slotCount('bill-station', '7')).to.equal(4);
    });

    it('ENG-14 ENG-7 no work of a paused partner is claimed until it is resumed, which wakes the stages with due work', async () => {
      const { store } = testStore;
      await makeTask(store, 'one');
      await change({ paused: true });
      await takeTurn(worker.engine, worker.toy, slotOf(), { contended: false });
      expect(await statusOf(store, 'one')).to.equal('PENDING');
      expect(worker.wake.woken).to.deep.equal([]);
      await change({ paused: false });
      expect(worker.wake.woken).to.deep.equal(['bill-station/7']);
      await takeTurn(worker.engine, worker.toy, slotOf(), { contended: false });
      expect(await statusOf(store, 'one')).to.equal('SUCCESS');
    });

    for (const [what, body] of Object.entries({
      'with an empty body': {},
      'with an incomplete body': '{"paused": tr',
      'in its code': { orgCode: 'NEW' },
      'to paused by a text': { paused: 'true' },
      'to a fraction of a slot': { caps: { 'bill-station': 1.5 } },
      'to no caps': { caps: null },
      'of whether it sends versions': { versioned: true, tolerance: '1.00' },
      'to an invalid tolerance': { tolerance: '1e3' },
      'to a tolerance with an exponent (DEC-17)': '{"tolerance": 1e3}',
      'to a tolerance finer than the fen, though the number is not (DEC-17)':
        '{"tolerance": 0.1000000000000000055}',
      'as a whole if one of its fields is invalid': { paused: true, caps: { nowhere: 1 } },
    })) {
      it(`DEC-23 a change is refused: ${what}`, async () => {
        const answer = await change(body);
        expect(answer.status).to.equal(400);
        expect(await listAudit(testStore.store)).to.deep.equal([]);
        expect((await plane.ask('GET', '/partners/7')).body).to.include({ paused: false, tolerance: '0.00' });
      });
    }

    it('a change of an unknown partner is refused', async () => {
      await expectRefused(await plane.ask('PUT', '/partners/8', { paused: true }), 404, 'NO_SUCH_PARTNER');
      await expectRefused(await plane.ask('PUT', '/partners/x', { paused: true }), 404, 'NO_SUCH_PARTNER');
    });
  });

  it('partners are listed by id, in pages', async () => {
    for (const id of ['12', '9', '10']) await makePartner(testStore.store, { partner_org_id: id });
    const first = await plane.ask('GET', '/partners?limit=2');
    expect(first.body.items.map((partner: { partnerOrgId: string }) => partner.partnerOrgId)).to.deep.equal([
      '9',
      '10',
    ]);
    const second = await plane.ask('GET', `/partners?limit=2&cursor=${first.body.nextCursor}`);
    expect(second.body.items.map((partner: { partnerOrgId: string }) => partner.partnerOrgId)).to.deep.equal([
      '12',
    ]);
    expect(second.body.nextCursor).to.equal(null);
    expect((await plane.ask('GET', '/partners/11')).status).to.equal(404);
  });

  it('CON-41 CON-4 partners are listed with their stations, valid keys and last push, and found by name, code or id', async () => {
    const { store } = testStore;
    await makePartner(store, { partner_org_id: '81', org_code: 'SUNNY', name: '晴耕 100% 阳光', paused: 1 });
    await makePartner(store, { partner_org_id: '82', org_code: 'RAINY', name: 'Other' });
    await makeCredential(store, '81', { revoked_at: '2026-01-01' });
    await makeCredential(store, '81');
    await makeMappings(store, '81', 2);
    await makeMapping(store, '81', { platform_station_id: null });
    for (const [index, accepted_at] of ['2026-03-02 08:00:00', '2026-03-01 09:00:00'].entries())
      await insertNumberedRow(store, Pushes, {
        partner_org_id: '81',
        idempotency_key: `k${index}`,
        trace_id: 't',
        code: 'ACCEPTED',
        accept_no: String(2 - index),
        accepted_at,
        expires_at: '2026-06-01',
      });
    const figures = {
      stationCount: 3,
      incompleteStationCount: 1,
      liveKeyCount: 2,
      lastPushAt: '2026-03-02T08:00:00.000Z',
    };
    expect((await plane.ask('GET', '/partners/81')).body).to.deep.include(figures);
    const { items } = (await plane.ask('GET', '/partners')).body;
    expect(items[0]).to.include(figures);
    expect(items[1]).to.include({
      stationCount: 0,
      incompleteStationCount: 0,
      liveKeyCount: 1,
      lastPushAt: null,
    });
    const found = async (query: string) =>
      (await plane.ask('GET', `/partners?${query}`)).body.items.map(
        (partner: { partnerOrgId: string }) => partner.partnerOrgId,
      );
    for (const search of ['sunny', '81', '耕', '100%']) {
      expect(await found(`search=${encodeURIComponent(search)}`), search).to.deep.equal(['81']);
    }
    // An id must match as a whole, and `%` is an ordinary character.
    expect(await found('search=8')).to.deep.equal([]);
    expect(await found('search=%25')).to.deep.equal(['81']);
    expect(await found('paused=false')).to.deep.equal(['82']);
  });

  describe('keys', () => {
    beforeEach(async () => {
      // The key of another partner is neither listed nor counted.
      await makePartner(testStore.store);
      await plane.ask('POST', '/partners', NEW_PARTNER);
      await testStore.store.change(sql`DELETE FROM ${Audits}`);
    });
    const createKey = (label = 'first') => plane.ask('POST', '/partners/70001/credentials', { label });
    const owner = (key: string) =>
      findCredentialOwner(testStore.store, createHash('sha256').update(key).digest('hex'));

    it('ING-1 CON-41 CON-4 USR-8 a key is shown once and stored as a hash: database, list and audit do not contain it', async () => {
      const { status, body } = await createKey();
      expect(status).to.equal(201);
      expect(body.key).to.match(/^rt_[A-Za-z0-9_-]{43}$/);
      expect(await owner(body.key)).to.include({ partnerOrgId: '70001' });
      const listed = await plane.ask('GET', '/partners/70001/credentials');
      expect(listed.body.items).to.have.length(1);
      expect(listed.body.items[0]).to.include({ id: body.id, label: 'first', live: true, revokedAt: null });
      const kept = await testStore.store.many(sql`SELECT * FROM ${Credentials}`);
      const audited = await listAudit(testStore.store);
      expect(JSON.stringify([listed.body, kept, audited])).not.to.contain(body.key.slice(3));
      expect(audited.map(({ action, after }) => [action, after])).to.deep.equal([
        ['CREDENTIAL_CREATE', { credentialId: body.id, label: 'first', signing: 'NONE' }],
      ]);
    });

    it('ING-1 CON-41 a partner can have two valid keys at most, so that one can replace the other', async () => {
      const first = await createKey('first');
      expect((await createKey('second')).status).to.equal(201);
      const third = await createKey('third');
      expect(third.status).to.equal(409);
      expect(third.body.code).to.equal('TOO_MANY_KEYS');
      await plane.ask('POST', `/partners/70001/credentials/${first.body.id}/revoke`);
      expect((await createKey('third')).status).to.equal(201);
    });

    it('ING-1 CON-41 there are two valid keys at most, even if several are requested at the same time', async () => {
      const answers = await Promise.all(['a', 'b', 'c', 'd', 'e'].map(createKey));
      expect(answers.map(({ status }) => status).sort()).to.deep.equal([201, 201, 409, 409, 409]);
    });

    it('ING-1 CON-41 CON-4 USR-8 a revoked key is refused immediately and permanently; revoking it twice has no further effect', async () => {
      const { body } = await createKey();
      await testStore.store.change(sql`DELETE FROM ${Audits}`);
      const first = await plane.ask('POST', `/partners/70001/credentials/${body.id}/revoke`, {
        reason: 'Lost',
      });
      expect(first.body).to.include({ id: body.id, live: false });
      expect(await owner(body.key)).to.equal(null);
      const second = await plane.ask('POST', `/partners/70001/credentials/${body.id}/revoke`);
      expect(second.body).to.deep.equal(first.body);
      expect(await listAudit(testStore.store)).to.deep.equal([
        {
          actor: 'admin-token',
          action: 'CREDENTIAL_REVOKE',
          target: '70001',
          before: { credentialId: body.id, label: 'first', live: true },
          after: { credentialId: body.id, label: 'first', live: false },
          reason: 'Lost',
        },
      ]);
    });

    it('ING-10 a key can have a signing secret, which is shown once and stored encrypted', async () => {
      const { status, body } = await plane.ask('POST', '/partners/70001/credentials', {
        signing: 'OPTIONAL',
      });
      expect(status).to.equal(201);
      expect(body.signing).to.equal('OPTIONAL');
      expect(Buffer.from(body.signingSecret!, 'base64')).to.have.length(32);
      expect((await createKey()).body).not.to.have.property('signingSecret');
      const listed = await plane.ask('GET', '/partners/70001/credentials');
      expect(listed.body.items.map((key: { signing: string }) => key.signing)).to.deep.equal([
        'NONE',
        'OPTIONAL',
      ]);
      const kept = await testStore.store.many(
        row<Record<ColumnName<typeof Credentials>, string | null>>(
          sql`SELECT * FROM ${Credentials} ORDER BY ${Credentials.id}`,
        ),
      );
      const audited = await listAudit(testStore.store);
      expect(JSON.stringify([listed.body, kept, audited])).not.to.contain(body.signingSecret!.slice(0, 20));
      // The keys are the other partner's, the one with a secret, and the plain one. A stored secret begins with the
      // version of its format and the name of the encryption key.
      expect(kept.map((row) => row.signing_secret?.split(':', 2))).to.deep.equal([
        undefined,
        ['v1', 'test'],
        undefined,
      ]);
    });

    it('ING-10 CON-4 USR-8 signatures can be made required and optional again; each change is audited', async () => {
      const { body } = await plane.ask('POST', '/partners/70001/credentials', {
        label: 'l',
        signing: 'OPTIONAL',
      });
      await testStore.store.change(sql`DELETE FROM ${Audits}`);
      const path = `/partners/70001/credentials/${body.id}/signing`;
      for (const signing of ['REQUIRED', 'REQUIRED', 'OPTIONAL'])
        expect((await plane.ask('POST', path, { signing })).body).to.include({ id: body.id, signing });
      const states = (await listAudit(testStore.store)).map(({ action, before, after }) => [
        action,
        before.signing,
        after.signing,
      ]);
      expect(states).to.deep.equal([
        ['CREDENTIAL_SIGNING', 'OPTIONAL', 'REQUIRED'],
        ['CREDENTIAL_SIGNING', 'REQUIRED', 'OPTIONAL'],
      ]);
    });

    it('ING-10 signatures cannot be required for a key that has no secret, is revoked, or belongs to another partner', async () => {
      const plain = (await createKey()).body;
      const revoked = (await plane.ask('POST', '/partners/70001/credentials', { signing: 'REQUIRED' })).body;
      await plane.ask('POST', `/partners/70001/credentials/${revoked.id}/revoke`);
      await makePartner(testStore.store, { partner_org_id: '8' });
      await testStore.store.change(sql`DELETE FROM ${Audits}`);
      const ask = (partnerOrgId: string, id: string, signing = 'REQUIRED') =>
        plane.ask('POST', `/partners/${partnerOrgId}/credentials/${id}/signing`, { signing });
      await expectRefused(await ask('70001', plain.id), 409, 'NO_SIGNING_SECRET');
      await expectRefused(await ask('70001', revoked.id), 409, 'NO_SIGNING_SECRET');
      await expectRefused(await ask('8', plain.id), 404, 'NO_SUCH_CREDENTIAL');
      await expectRefused(await ask('9', plain.id), 404, 'NO_SUCH_PARTNER');
      await expectRefused(await ask('70001', plain.id, 'NONE'), 400, 'MALFORMED_BODY');
    });

    it('CON-41 a key of another partner cannot be revoked, and a key for an unknown partner cannot be created', async () => {
      const { body } = await createKey();
      await makePartner(testStore.store, { partner_org_id: '8' });
      await testStore.store.change(sql`DELETE FROM ${Audits}`);
      const elsewhere = await plane.ask('POST', `/partners/8/credentials/${body.id}/revoke`);
      await expectRefused(elsewhere, 404, 'NO_SUCH_CREDENTIAL');
      expect(await owner(body.key)).not.to.equal(null);
      await expectRefused(await plane.ask('POST', '/partners/9/credentials', {}), 404, 'NO_SUCH_PARTNER');
      await expectRefused(
        await plane.ask('POST', '/partners/8/credentials', { key: 'mine' }),
        400,
        'MALFORMED_BODY',
      );
      expect((await plane.ask('GET', '/partners/9/credentials')).status).to.equal(404);
    });
  });
});
