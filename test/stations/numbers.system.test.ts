/** A partner's number is corrected or changes from a month, and a station returns to an earlier partner. */
import { expect } from 'chai';
import { mappingsOverlap } from '../../src/actions/inspection/checks/mappings-overlap.ts';
import { PartnerAccount } from '../../src/store/entities/income.ts';
import { PaymentListLine } from '../../src/store/entities/payment-list.ts';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { alias, insertInto, pick, sql } from '../../src/store/statement.ts';
import { decideOrder } from '../support/api/approval.ts';
import { importsOn } from '../support/api/imports.ts';
import { type PartnerApi, startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { endsOf, importResultFile } from '../support/api/result-files.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { Credentials, Mappings } from '../support/database/tables.ts';
import { makeMapping } from '../support/rows/factory.ts';
import { type Household, listOperations, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import {
  ask,
  backdateOrder,
  locksOf,
  openPayments,
  openSession,
  type Payments,
  submitAll,
} from '../support/worlds/payments.ts';
import { acceptPush, bill, placesByRow } from '../support/worlds/stages.ts';

const account = alias(PartnerAccount);
const line = alias(PaymentListLine);

describe('stations: the partner’s numbers, and returns', () => {
  let world: Payments;
  let api: PartnerApi;
  let home: Household;
  /** The station's first number, and two unused ones. */
  let first: string;
  let second: string;
  let third: string;

  before(async () => {
    world = await openPayments({ combineStages: true });
    api = await startPartnerApi(world.store);
  });
  after(async () => {
    await api.close();
    await world.close();
  });
  beforeEach(async () => {
    home = await makeHousehold(world, {});
    first = home.mapping.partnerStationNo;
    [second, third] = [`B-${first}`, `C-${first}`];
    await world.store.change(
      sql`INSERT INTO ${Credentials} (${Credentials.partnerOrgId}, ${Credentials.keyHash}, ${Credentials.label})
          VALUES (${home.partnerOrgId}, SHA2(${first}, 256), 'test')`,
    );
    await home.receive({ 1: [100, null], 2: [100, null], 3: [100, null] });
  });

  const partner = () => api.as({ key: first });
  const numberBody = (partnerStationNo: string, newStationNo: string, month: number | null) => ({
    partnerOrgId: home.partnerOrgId,
    partnerStationNo,
    newStationNo,
    fromMonth: month === null ? null : monthOf(month),
  });
  const change = (from: string, to: string, month: number | null = null) =>
    world.plane.ask('POST', '/station-numbers', { ...numberBody(from, to, month), reason: 'Letter' });
  const codeOf = async (answer: Promise<{ status: number; body: object }>) => {
    const { status, body } = await answer;
    return 'code' in body ? body.code : status;
  };
  const put = (body: object, { partnerOrgId, mapping }: Household = home) =>
    world.plane.ask('POST', '/station-mappings', {
      partnerOrgId,
      partnerStationNo: mapping.partnerStationNo,
      reason: 'Contract',
      ...body,
    });
  const push = async (...bills: (readonly [stationNo: string, month: number])[]) => {
    const stations = bills.map(([stationNo, month]) => stationOf(stationNo, [monthOf(month)]));
    const { receipts } = (await partner().push({ stations })).body;
    await home.drain();
    return receipts;
  };
  const search = async (text: string) => (await ask(world, '/search', { text })).stations;
  const accounts = async () =>
    (
      await world.store.many(
        sql`SELECT ${pick(account, 'partnerStationNo')} FROM ${account} WHERE ${account.partnerOrgId} = ${home.partnerOrgId}`,
      )
    ).map((one) => one.partnerStationNo);
  const importFile = (kind: string, lines: readonly string[]) =>
    importsOn(world.plane, world.engine).check(`kind=${kind}&partner=${home.partnerOrgId}`, lines.join('\n'));
  const rowsOf = (id: string) => importsOn(world.plane, world.engine).rowsOf(id);
  const approve = ({ orderId, versionId }: { orderId: string; versionId: string }) =>
    decideOrder(world, `/payment-orders/${orderId}`, {
      paymentOrderVersionId: versionId,
      eventId: `audit-${orderId}`,
      result: 'APPROVED',
    });
  const makeList = ({ orderId, versionId }: { orderId: string; versionId: string }) =>
    world.plane.ask('POST', `/payment-orders/${orderId}/payment-list`, {
      paymentOrderVersionId: versionId,
      language: 'en',
    });
  const linesOf = ({ versionId }: { versionId: string }) =>
    world.store.many(
      sql`SELECT ${pick(line, 'partnerStationNo', 'reference')} FROM ${line}
           WHERE ${line.paymentOrderVersionId} = ${versionId} ORDER BY ${line.billYearMonth}`,
    );
  const uploadResults = ({ orderId }: { orderId: string }, rows: readonly string[]) =>
    importResultFile(world, orderId, ['合作方站号,账期,付款结果,实付金额,付款时间', ...rows].join('\n'));

  it('NUM-1 NUM-2 NUM-5 a correction keeps bills, orders and payments with one station', async () => {
    const january = await home.order(1);
    await approve(january);
    await home.report(january, paid('100.00'));
    await home.order(2);
    const before = await home.states();
    expect(await ask(world, '/station-numbers/preview', numberBody(first, second, null))).to.deep.include({
      unpaidMonths: [monthOf(3)],
      keptMonths: [monthOf(1), monthOf(2)],
    });
    expect(await accounts()).to.deep.equal([first]);
    expect([await codeOf(change(first, second)), await codeOf(change(first, second))]).to.deep.equal([
      200, 200,
    ]);
    expect(await home.states()).to.deep.equal(before);
    const receipts = await push([first, 3], [second, 4]);
    expect(receipts.map(({ reason }) => reason)).to.deep.equal(['UNKNOWN_STATION', null]);
    expect(receipts[0]!.message).to.contain(second);
    expect(await accounts()).to.deep.equal([second]);
    const entries = await listOperations(world, 'STATION_NUMBER_CORRECT', `${home.partnerOrgId}:${second}`);
    expect(entries.map(({ before, reason }) => [before.partnerStationNo, reason])).to.deep.equal([
      [first, 'Letter'],
    ]);

    const { stationSelection, stations } = await ask(world, '/station-selections', { text: first });
    const pushes = await world.plane.ask('GET', `/pushes?stationSelection=${stationSelection}`);
    expect([stations, pushes.body.items?.length], pushes.text).to.deep.equal([1, 2]);
    await assertNoFindings(world.store);
  });

  it('NUM-3 NUM-4 a former number names the station in its own months only, for pushes, files and the partner', async () => {
    await change(first, second, 3);
    const receipts = await push([first, 2], [second, 2], [first, 4], [second, 4]);
    expect(receipts.map(({ partnerStationNo, reason }) => [partnerStationNo, reason])).to.deep.equal([
      [first, null],
      [second, 'DUPLICATE_IN_PUSH'],
      [first, 'UNKNOWN_STATION'],
      [second, null],
    ]);
    expect(await accounts()).to.deep.equal([second]);
    expect((await partner().get(`/api/v1/bills?partnerStationNo=${first}`)).body.items).to.have.length(4);
    for (const kind of ['own-bills', 'bills']) {
      const { id } = await importFile(kind, [
        '合作方站号,账期,租金',
        `${first},2025-01,90`,
        `${first},2025-03,90`,
      ]);
      const rows = await rowsOf(id);
      expect(
        rows.map(({ outcome }) => outcome),
        kind,
      ).to.deep.equal(['CHANGED', 'REFUSED']);
      expect(rows[1]!.message).to.contain(second);
    }
    expect(await codeOf(put({ projectCompanyName: 'East', activeFromMonth: monthOf(1) }))).to.equal(
      'FORMER_STATION_NO',
    );
    await assertNoFindings(world.store);
  });

  it('NUM-2 a change is taken back by a correction to the previous number', async () => {
    await change(first, second, 3);
    expect(await codeOf(change(second, third, 3))).to.equal('NUMBER_MONTH_TOO_EARLY');
    expect(await codeOf(change(first, third, 4))).to.equal('STATION_NOT_MAPPED');
    await change(second, third);
    expect((await change(third, first)).body).to.include({ isTakenBack: true });
    const { changes } = (
      await world.plane.ask('GET', `/station-mappings/${(await search(first))[0]!.stationId}/numbers`)
    ).body;
    expect(changes.map(({ formerNo, fromMonth }) => [formerNo, fromMonth])).to.deep.equal([
      [second, null],
      [third, null],
    ]);
    expect((await push([first, 4], [third, 5])).map(({ reason }) => reason)).to.deep.equal([
      null,
      'UNKNOWN_STATION',
    ]);
    await assertNoFindings(world.store);
  });

  it('NUM-2 NUM-3 a number waits for pushed bills, and a push that overtakes a change opens no second account', async () => {
    const late = () =>
      acceptPush(world.store, home.partnerOrgId, [{ mapping: home.mapping, bills: [bill(monthOf(4))] }]);
    await late();
    expect(await codeOf(change(first, second))).to.equal('STATION_HAS_WORK_UNDER_WAY');
    await home.drain();
    await change(first, second);
    // The factory stores the push without a check, as if it had been checked before the change.
    const { pushId } = await late();
    await home.drain();
    expect(await placesByRow(world.store, pushId)).to.deep.equal(['STATION_FAILED']);
    expect(await accounts()).to.deep.equal([second]);
  });

  it('NUM-4 NUM-8 a list has the number of each month and keeps it, also when two numbers are swapped', async () => {
    await change(first, second, 2);
    const order = await home.order(1, 2);
    await approve(order);
    await makeList(order);
    await makeMapping(world.store, home.partnerOrgId, { partner_station_no: third });
    const refusal = await change(second, third);
    expect([refusal.body.code, refusal.text.includes(`${third}-X`)]).to.deep.equal([
      'STATION_NO_IN_USE',
      true,
    ]);
    for (const [from, to] of [
      [third, `${third}-X`],
      [second, third],
      [`${third}-X`, second],
    ] as const)
      expect(await codeOf(change(from, to))).to.equal(200);
    const lines = await linesOf(order);
    expect(lines.map((one) => one.partnerStationNo)).to.deep.equal([first, second]);

    await backdateOrder(world.store, order.orderId, '2025-09-01');
    const answer = await uploadResults(order, [
      `${first},2025-01,成功,100.00,2025-09-20`,
      `${second},2025-02,成功,100.00,2025-09-20`,
    ]);
    expect(endsOf(answer)).to.deep.equal(['PAID', 'PAID']);
    await home.drain();
    expect(await home.states()).to.deep.equal(['PAID', 'PAID', 100]);

    const found = await ask(world, '/search', { text: lines[0]!.reference.toLowerCase() });
    expect(found.stations[0]).to.include({ partnerStationNo: third, matchedBy: 'PAYMENT_REFERENCE' });
    expect(found.paymentOrders.map((one) => one.paymentOrderId)).to.deep.equal([order.orderId]);
    await assertNoFindings(world.store);
  });

  it('NUM-2 NUM-6 a file of mappings changes numbers and returns stations, and a second import changes nothing', async () => {
    const { partnerOrgId } = home;
    const [wrong, twin, corrected, ended] = [
      await makeMapping(world.store, partnerOrgId),
      await makeMapping(world.store, partnerOrgId),
      await makeMapping(world.store, partnerOrgId),
      await makeMapping(world.store, partnerOrgId, {
        active_from_month: monthOf(1),
        active_to_month: monthOf(2),
      }),
    ].map((mapping) => mapping.partnerStationNo);
    const file = [
      '合作方站号,新站号,变更起始账期,回归月份,期初余额',
      `${first},${second},2025-02,,`,
      `${wrong},${third},,,`,
      `${twin},${third},,,`,
      `${corrected},D-${first},,,5`,
      `unknown,E-${first},,,`,
      `${ended},,,2025-05,`,
    ];
    const check = async () =>
      importsOn(world.plane, world.engine).checkAgain((await importFile('mappings', file)).id, {
        answers: { OTHER_OPENING_BALANCE: 'take' },
      });
    const { id } = await check();
    expect((await rowsOf(id))[0]!.changes).to.deep.equal({
      partnerStationNo: [first, second],
      changeFromMonth: [null, monthOf(2)],
      movedMonths: [null, '2025-02, 2025-03'],
    });
    await importsOn(world.plane, world.engine).start(id, { reason: 'Letter' });
    const endsOf = async (importId: string) =>
      (await rowsOf(importId)).map(({ code, outcome }) => code ?? outcome);
    const refused = ['RENUMBERS_AND_CORRECTS', 'STATION_NOT_MAPPED'];
    expect(await endsOf(id)).to.deep.equal(['CHANGED', 'CHANGED', 'REPEATED_IN_FILE', ...refused, 'CHANGED']);
    expect(await accounts()).to.deep.equal([second]);
    expect((await rowsOf(id)).at(-1)!.changes).to.deep.include({ absentMonths: [null, '2025-03,2025-04'] });
    const again = await check();
    expect(await endsOf(again.id)).to.deep.equal([
      'UNCHANGED',
      'UNCHANGED',
      'STATION_NO_IN_USE',
      ...refused,
      'UNCHANGED',
    ]);
    await assertNoFindings(world.store);
  });

  it('NUM-8 the search finds former owners and numbers', async () => {
    await change(first, second, 2);
    const platformStationId = home.mapping.platformStationId!;
    await world.store.change(
      insertInto(OwnerChange, { platformStationId, fromMonth: monthOf(4), formerName: '欧阳春梅' }),
    );
    for (const [text, matchedBy, matched] of [
      [first, 'FORMER_STATION_NO', first],
      ['欧阳春梅的租金', 'FORMER_HOUSEHOLD_NAME', '欧阳春梅'],
      ['欧阳', 'FORMER_HOUSEHOLD_NAME', '欧阳春梅'],
    ] as const)
      expect((await search(text))[0]).to.include({ partnerStationNo: second, matchedBy, matched });
  });

  it('NUM-6 a station returns to its earlier partner, and the return can be corrected and undone', async () => {
    await put({ activeToMonth: monthOf(3) });
    const other = await makeHousehold(world, {}, home);
    await put({ activeFromMonth: monthOf(4) }, other);
    const overlap = await put({ returnFromMonth: monthOf(7) });
    expect(overlap.body).to.nested.include({
      code: 'MAPPING_OVERLAP',
      'overlaps[0].sharedFromMonth': monthOf(7),
    });
    await put({ activeToMonth: monthOf(6) }, other);
    expect((await put({ returnFromMonth: monthOf(7) })).body).to.deep.include({
      activeFromMonth: monthOf(1),
      activeToMonth: null,
      absentMonths: [4, 5, 6].map(monthOf),
      overlapReason: null,
    });
    await assertNoFindings(world.store);
    const expected = async (month: number) =>
      (await partner().get(`/api/v1/completeness?month=${monthOf(month)}`)).body.expected.stations;
    expect([await expected(3), await expected(5), await expected(7)]).to.deep.equal([1, 0, 1]);
    expect((await push([first, 5]))[0]!.message).to.contain('from 2025-01 to 2025-03 and from 2025-07');
    expect(await codeOf(put({ absentMonths: [monthOf(4)] }))).to.equal('MAPPING_OVERLAP');
    expect(await codeOf(put({ absentMonths: [3, 4, 5, 6].map(monthOf) }))).to.equal('MAPPING_HAS_OPEN_BILLS');
    expect(await codeOf(put({ activeToMonth: monthOf(7) }, other))).to.equal('MAPPING_OVERLAP');

    const endOtherIn = (month: number) =>
      world.store.change(
        sql`UPDATE ${Mappings} SET ${Mappings.activeToMonth} = ${monthOf(month)} WHERE ${Mappings.partnerOrgId} = ${other.partnerOrgId}`,
      );
    await endOtherIn(8);
    const { rows } = await mappingsOverlap.find(world.store);
    expect(rows).to.have.length(1);
    expect(rows[0]).to.include({ sharedFromMonth: monthOf(7), sharedToMonth: monthOf(8) });
    await endOtherIn(6);

    const undone = (await put({ activeToMonth: monthOf(6) })).body;
    expect([undone.activeToMonth, undone.absentMonths]).to.deep.equal([monthOf(3), undefined]);
    expect(await codeOf(put({ returnFromMonth: '2099-01' }))).to.equal('ABSENCE_TOO_LONG');
  });

  it('NUM-7 a bill outside its mapping’s months is not selected, reserved or listed', async () => {
    const listed = await home.order(1, 2);
    await approve(listed);
    const march = { partnerOrgId: home.partnerOrgId, months: [monthOf(3)] };
    const submit = await submitAll(world, march);
    // The API removes no month with an open bill. A bill gets there if it is opened again later, as by a return.
    await world.store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.activeToMonth} = ${monthOf(1)} WHERE ${Mappings.partnerOrgId} = ${home.partnerOrgId}`,
    );
    await home.drain();
    expect(await locksOf(world.store, submit.orderId)).to.deep.equal([]);
    await makeList(listed);
    expect(await linesOf(listed)).to.have.length(1);
    await home.drain();

    const session = await openSession(world, { ...march, months: [monthOf(2)] });
    const { items } = (await world.plane.ask('GET', `/payment-sessions/${session.id}/candidates`)).body;
    expect(items.map(({ obstacles }) => obstacles[0])).to.deep.equal(['MONTH_NOT_MAPPED']);
    const selectable = await world.plane.ask(
      'GET',
      `/payment-sessions/${session.id}/candidates?selectable=true`,
    );
    expect(selectable.body.items).to.deep.equal([]);
    const byId = await world.plane.ask('POST', `/payment-sessions/${session.id}/bills`, {
      partnerBillIds: [(await home.bill(2)).id],
    });
    expect(byId.text).to.contain('MONTH_NOT_MAPPED');
  });
});
