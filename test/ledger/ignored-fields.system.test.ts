/**
 * Bills with a number in a field that their push has ignored (ING-15, VER-34). Each test has a new partner with the
 * stations A and B, for which we have bills of 100.00 for January and February. No worker runs by itself.
 */
import { expect } from 'chai';
import { findWaitingFields } from '../../src/actions/ledger/waiting-fields.ts';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { listVerifiableBills } from '../../src/store/ledger/verifications.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { type PartnerApi, type PushRequest, startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import type { Partners } from '../support/database/tables.ts';
import { drain } from '../support/engine/drain.ts';
import { signal, untilWaiting } from '../support/engine/engine.ts';
import { type Columns, makeMapping } from '../support/rows/factory.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  listPushedBills,
  openPayments,
  type Payments,
} from '../support/worlds/payments.ts';
import { makeStagedPartner } from '../support/worlds/stages.ts';

const AUTOMATIC = { auto_verify_up_to: '500.00' };
const [WAITS, PAYABLE] = ['NOT_VERIFIED 0.00', 'VERIFIED 100.00'];
const FROZEN = { freeze_amount: '100.00' };
const january = (stationNo: string, fields = {}) => stationOf(stationNo, [JANUARY], fields);
const withA = (fields: object) => ({ stations: [january('A', fields), january('B')] });

describe('ledger: numbers in ignored fields', () => {
  let world: Payments;
  let api: PartnerApi;
  before(async () => {
    world = await openPayments();
    api = await startPartnerApi(world.store);
  });
  after(async () => {
    await api.close();
    await assertNoFindings(world.store).finally(() => world.close());
  });

  async function openPartner(terms: Columns<typeof Partners> = AUTOMATIC) {
    const partner = await makeStagedPartner(world.store, terms);
    const { partnerOrgId } = partner;
    const ours = [];
    for (const stationNo of ['A', 'B']) {
      const { platformStationId } = await makeMapping(world.store, partnerOrgId, {
        partner_station_no: stationNo,
      });
      ours.push(
        ...[JANUARY, FEBRUARY].map((billYearMonth) => ({ platformStationId, billYearMonth, rent: '100.00' })),
      );
    }
    await ask(world, '/platform-bills', { partnerOrgId, bills: ours });
    const work = () => world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await work();
    const bills = () => listPushedBills(world.store, partnerOrgId);
    const accept = async (body: unknown, request: PushRequest = {}) =>
      (await api.as(partner).push(body, { query: '?strict=false', ...request })).body;
    return {
      partnerOrgId,
      work,
      bills,
      accept,
      async push(body: unknown, request: PushRequest = {}) {
        const accepted = await accept(body, request);
        await work();
        return accepted;
      },
      /** In the order of stations and months. */
      async states() {
        await work();
        const { items } = (await world.plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}`)).body;
        return (await bills())
          .map(({ partnerBillId }) => items.find(({ id }) => id === partnerBillId)!)
          .map((one) => `${one.partnerQueryStatus} ${one.currentPayable}`);
      },
      async verifyFirst(verdict: object = {}) {
        const { partnerBillId, acceptNo } = (await bills())[0]!;
        const verifications = [{ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', ...verdict }];
        return world.plane.ask('POST', '/verifications', { verifications });
      },
    };
  }
  const answer = (pushId: string, name: string, given = 'HARMLESS', replaces?: string) =>
    world.plane.ask('POST', `/pushes/${pushId}/field-answers`, {
      answers: [{ name, answer: given, replaces }],
    });
  const fieldsOf = async (pushId: string) =>
    (await world.plane.ask('GET', `/pushes/${pushId}`)).body.ignoredFields;
  const questionsOf = async (pushId: string) =>
    (await world.plane.ask('GET', '/inbox')).body.lines
      .filter((line) => line.code === 'PUSHED_FIELDS_UNANSWERED' && line.page.endsWith(`/${pushId}`))
      .map(({ count }) => count);

  it('VER-34 RUN-56 while an older release may run, only a push whose bills would wait is put off', async () => {
    const partner = await openPartner();
    await world.store.change(insertInto(AllowedRelease, { name: '0.7.0' }));
    try {
      expect((await partner.accept(withA(FROZEN))).code).to.equal('OLDER_RELEASE_RUNS');
      await partner.push(withA({ colour: 'red' }));
    } finally {
      await world.store.change(sql`DELETE FROM ${alias(AllowedRelease)}`);
    }
    expect(await partner.states()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  it('VER-34 INB-1 a bill waits for the answer, which releases it, is audited, and holds for the next month', async () => {
    const partner = await openPartner();
    const stations = [january('A', { kwh: 320, colour: 'red' }), january('B', { kwh: '0.00' })];
    const { pushId } = await partner.push({ stations });
    expect([await partner.states(), await questionsOf(pushId)]).to.deep.equal([[WAITS, PAYABLE], [1]]);
    expect(await fieldsOf(pushId)).to.deep.equal([
      {
        name: 'colour',
        count: 1,
        hasNumber: false,
        billCount: 0,
        examples: [],
        isAsked: false,
        answer: null,
      },
      {
        name: 'kwh',
        count: 2,
        hasNumber: true,
        billCount: 1,
        examples: ['320'],
        isAsked: true,
        answer: null,
      },
    ]);

    expect((await answer(pushId, 'kwh')).body).to.deep.equal({ releasedBills: 1 });
    expect((await answer(pushId, 'kwh')).body).to.deep.equal({ releasedBills: 0 });
    expect([await partner.states(), await questionsOf(pushId)]).to.deep.equal([[PAYABLE, PAYABLE], []]);
    const entries = (await listAudit(world.store)).filter(
      ({ action, target }) => action === 'PARTNER_FIELD_ANSWER' && target === partner.partnerOrgId,
    );
    expect(entries.map((entry) => entry.after)).to.deep.equal([
      { ignoredField: 'kwh', fieldAnswer: 'HARMLESS', pushId },
    ]);

    const next = await partner.push({ stations: [stationOf('B', [FEBRUARY], { kwh: 290 })] });
    expect([await partner.states(), await questionsOf(next.pushId)]).to.deep.equal([
      [PAYABLE, PAYABLE, PAYABLE],
      [],
    ]);
    const other = await openPartner();
    await other.push(withA({ kwh: 1 }));
    expect(await other.states()).to.deep.equal([WAITS, PAYABLE]);
  });

  const [NDJSON, CSV] = ['application/x-ndjson', 'text/csv'];
  const places: [what: string, name: string, body: unknown, states: string[], type?: string][] = [
    ['as a text', 'fee', withA({ fee: '¥30' }), [WAITS, PAYABLE]],
    [
      'nested',
      'extra.items.fee',
      withA({ extra: { rent: 0, items: [{ fee: 0 }, { fee: '3' }] } }),
      [WAITS, PAYABLE],
    ],
    [
      'on the station',
      'freezeAmount',
      { stations: [january('A'), { ...january('B'), freezeAmount: 5 }] },
      [PAYABLE, WAITS],
    ],
    [
      'after the stations',
      'all.fee',
      { ...withA({}), all: { text: 'x'.repeat(200_000), fee: 5 } },
      [WAITS, WAITS],
    ],
    [
      'in NDJSON',
      'freeze_amount',
      withA(FROZEN)
        .stations.map((one) => JSON.stringify(one))
        .join('\n'),
      [WAITS, PAYABLE],
      NDJSON,
    ],
    [
      'in a table',
      '其他扣款',
      `partnerStationNo,billYearMonth,rent,其他扣款\nB,${JANUARY},100,0\nA,${JANUARY},100,0.50\n`,
      [WAITS, PAYABLE],
      CSV,
    ],
  ];
  for (const [what, name, body, states, type = 'application/json'] of places) {
    it(`VER-34 ING-15 a number ${what} makes its bills wait`, async () => {
      const partner = await openPartner();
      const { pushId, ignoredFields } = await partner.push(body, { headers: { 'content-type': type } });
      expect(ignoredFields.map((field) => field.name)).to.deep.equal([name]);
      expect(await partner.states()).to.deep.equal(states);
      await answer(pushId, name);
      expect(await partner.states()).to.deep.equal([PAYABLE, PAYABLE]);
    });
  }

  it('VER-34 a bill waits for all of its fields, and a refused bill asks nothing', async () => {
    const partner = await openPartner();
    const { pushId } = await partner.push({
      stations: [january('A', { a: 1, b: 2 }), january('none', { c: 3 })],
    });
    expect([await questionsOf(pushId), (await answer(pushId, 'c')).status]).to.deep.equal([[2], 422]);
    await answer(pushId, 'a');
    expect(await partner.states()).to.deep.equal([WAITS]);
    await answer(pushId, 'b');
    expect(await partner.states()).to.deep.equal([PAYABLE]);
  });

  it('VER-34 if the field affects the amount, its bills keep waiting until they are pushed without it', async () => {
    const partner = await openPartner();
    const { pushId } = await partner.push(withA(FROZEN));
    await answer(pushId, 'freeze_amount', 'AFFECTS_AMOUNT');
    const again = await partner.push(withA(FROZEN));
    expect(await partner.states()).to.deep.equal([WAITS, PAYABLE]);
    expect([await questionsOf(pushId), await questionsOf(again.pushId)]).to.deep.equal([[], []]);
    await partner.push(withA({ freeze_amount: 0 }));
    expect(await partner.states()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  it('VER-34 INB-1 the inbox does not ask about a partner that pays by itself', async () => {
    const { pushId } = await (await openPartner({ payment_flow: 'DISABLED' })).push(withA(FROZEN));
    expect(await questionsOf(pushId)).to.deep.equal([]);
  });

  it('VER-34 bills without marks cost no statement, and a harmless field leaves no marks', async () => {
    const partner = await openPartner({});
    await answer((await partner.push(withA({ kwh: 320 }))).pushId, 'kwh');
    await partner.push(withA({ kwh: 321 }));
    const ids = (await partner.bills()).map(({ partnerBillId }) => partnerBillId);
    const noDatabase = null as never;
    const waiting = await findWaitingFields(noDatabase, await listVerifiableBills(world.store, ids));
    expect([ids.length, waiting.size]).to.deep.equal([2, 0]);
  });

  it('VER-34 an answer is changed only by a clerk who has seen it', async () => {
    const partner = await openPartner();
    const { pushId } = await partner.push(withA(FROZEN));
    await answer(pushId, 'freeze_amount', 'AFFECTS_AMOUNT');
    expect((await answer(pushId, 'freeze_amount')).body).to.include({ code: 'ANSWERED_ALREADY' });
    expect(await partner.states()).to.deep.equal([WAITS, PAYABLE]);
    await answer(pushId, 'freeze_amount', 'HARMLESS', 'AFFECTS_AMOUNT');
    expect(await partner.states()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  it('VER-34 BLK-1 a bulk verification leaves the bill out until the answer', async () => {
    const partner = await openPartner({});
    const { partnerOrgId } = partner;
    const verifyAll = async () => {
      const { id } = await ask(world, '/bulk-verifications', { partnerOrgId, comparison: 'MATCHED' });
      await ask(world, `/bulk-verifications/${id}/start`, {});
      await drain(world.engine, { stages: ['bulk-action'] });
      return (await world.plane.ask('GET', `/bulk-actions/${id}/items`)).body.items.map(
        (item) => item.reason,
      );
    };
    const { pushId } = await partner.push(withA({ kwh: 320 }));
    expect(await verifyAll()).to.have.members(['IGNORED_FIELD', null]);
    expect(await partner.states()).to.deep.equal([WAITS, PAYABLE]);
    await answer(pushId, 'kwh');
    expect(await partner.states()).to.deep.equal([WAITS, PAYABLE]);
    await verifyAll();
    expect(await partner.states()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  it('VER-34 a single verification names the field, and needs its warning accepted', async () => {
    const partner = await openPartner({});
    await partner.push(withA(FROZEN));
    const { partnerBillId } = (await partner.bills())[0]!;
    const { bills } = (await world.plane.ask('GET', `/verification-warnings?partnerBillIds=${partnerBillId}`))
      .body;
    expect(bills[0]!.warnings[0]!.message).to.contain('freeze_amount');
    const refused = await partner.verifyFirst();
    expect(refused.body).to.include({ code: 'WARNINGS_NOT_ACCEPTED' });
    expect(refused.text).to.contain('freeze_amount');
    await partner.verifyFirst({ acceptedWarnings: ['IGNORED_FIELD'] });
    expect(await partner.states()).to.deep.equal([PAYABLE, WAITS]);
  });

  it('VER-34 VER-12 a verdict is not kept for a bill that gains or loses such a number, unless it is harmless', async () => {
    const partner = await openPartner({ keeps_verdicts: 1 });
    const first = async () => (await partner.states())[0];
    await partner.push(withA({}));
    await partner.verifyFirst();
    const { pushId } = await partner.push(withA({ kwh: 320 }));
    expect(await first()).to.equal(WAITS);
    await answer(pushId, 'kwh');
    await partner.verifyFirst();
    await partner.push(withA({ kwh: 321 }));
    expect(await first()).to.equal(PAYABLE);

    await partner.push(withA(FROZEN));
    await partner.verifyFirst({ partnerQueryStatus: 'UNQUALIFIED', reason: 'frozen' });
    expect(await first()).to.equal('UNQUALIFIED 0.00');
    await partner.push(withA({}));
    expect(await first()).to.equal(WAITS);
  });

  it('VER-34 UND-3 a bill that the undo of an import brings back waits again', async () => {
    const partner = await openPartner();
    await partner.push(withA(FROZEN));
    const imports = importsOn(world.plane, world.engine);
    // The clerk has seen the file's unread columns, so they ask nothing here.
    const file = `partnerStationNo,billYearMonth,rent,序号\nA,${JANUARY},100,1`;
    const imported = await imports.run(`kind=bills&partner=${partner.partnerOrgId}`, file);
    expect(await partner.states()).to.deep.equal([PAYABLE, PAYABLE]);
    const preview = await imports.drain(await world.plane.ask('POST', `/imports/${imported.id}/undo`, {}));
    await imports.start(preview.id, { reason: 'wrong file' });
    expect(await partner.states()).to.deep.equal([WAITS, PAYABLE]);
  });

  it('VER-34 an answer waits for a comparison that has found the question open', async () => {
    const partner = await openPartner();
    const { pushId } = await partner.push(withA({ kwh: 320 }));
    const bills = await listVerifiableBills(world.store, [(await partner.bills())[0]!.partnerBillId]);
    const [hasRead, mayCommit] = [signal(), signal()];
    const comparison = world.store.transaction('compare', async (tx) => {
      await findWaitingFields(tx, bills, 'shared');
      hasRead.give();
      await mayCommit.given;
    });
    await hasRead.given;
    const answered = answer(pushId, 'kwh');
    await untilWaiting(world.store).finally(() => mayCommit.give());
    await comparison;
    expect((await answered).body).to.deep.equal({ releasedBills: 1 });
  });

  it('ING-15 ING-2 ignored fields are no content, and a repetition and a dry run name them too', async () => {
    const partner = await openPartner();
    const dry = await partner.accept(withA(FROZEN), { query: '?strict=false&dryRun=true' });
    const first = await partner.accept(withA(FROZEN), { identity: 'one' });
    const again = await partner.push(withA({}), { identity: 'one' });
    const named = [{ name: 'freeze_amount', count: 1, hasNumber: true }];
    expect([dry, first, again].map((one) => one.ignoredFields)).to.deep.equal([named, named, named]);
    expect([again.code, await partner.states()]).to.deep.equal(['IDEMPOTENCY', [WAITS, PAYABLE]]);
  });

  it('ING-15 VER-34 thousands of names give a bounded list and bounded questions, and no bill escapes', async () => {
    const partner = await openPartner();
    const fields = (prefix: string, value: unknown) =>
      Object.fromEntries(Array.from({ length: 190 }, (_, at) => [`${prefix}_${at}`, value]));
    const unknown = Array.from({ length: 20 }, (_, at) => january('none', fields(`text${at}`, 'x')));
    const first = await partner.push({
      stations: [...unknown, january('A', fields('a', 1)), january('B', { last: 1 })],
    });
    expect(first.ignoredFields).to.have.length(200);
    expect((await answer(first.pushId, '…')).status).to.equal(422);
    const second = await partner.push({ stations: [stationOf('B', [FEBRUARY], fields('b', 1))] });
    expect([await questionsOf(first.pushId), await questionsOf(second.pushId)]).to.deep.equal([[99], [101]]);

    for (const { pushId } of [first, second]) {
      const asked = (await fieldsOf(pushId)).filter(({ isAsked }) => isAsked);
      const answers = asked.map(({ name }) => ({ name, answer: 'HARMLESS' }));
      await ask(world, `/pushes/${pushId}/field-answers`, { answers });
    }
    expect(await partner.states()).to.deep.equal([WAITS, WAITS, PAYABLE]);
  });

  it('ING-15 SEC-5 odd names can be answered, and neither texts nor long numbers are kept', async () => {
    const partner = await openPartner();
    const odd = String.raw`"__proto__":1,"":1,"a\u0000\ud800 ":1,"${'😀'.repeat(500)}":1,"'; --<b>":1,"A":1,"a":1,
      "card":"6217009900045600102","phone":13800138000,"note":"邵长顺欠50元"`;
    const bill = `{"billYearMonth":"${JANUARY}","rent":100,${odd}}`;
    const { pushId } = await partner.push(`{"stations":[{"partnerStationNo":"A","bills":[${bill}]}]}`);
    const fields = await fieldsOf(pushId);
    expect(new Set(fields.flatMap(({ examples }) => examples))).to.deep.equal(new Set(['1', '50']));
    expect(await questionsOf(pushId)).to.deep.equal([10]);
    const answers = fields.map(({ name }) => ({ name, answer: 'HARMLESS' }));
    await ask(world, `/pushes/${pushId}/field-answers`, { answers });
    expect(await partner.states()).to.deep.equal([PAYABLE]);
  });
});
