/**
 * A mapping can be ended or corrected after bills were pushed, as long as no open bill loses its mapping (DEC-23).
 *
 * Each test has one station with verified, unpaid bills for January and February 2026.
 */

import { expect } from 'chai';
import { AS, sql } from '../../src/store/statement.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { type PartnerApi, startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { Credentials, Differences, Mappings, PartnerBills } from '../support/database/tables.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
  payAll,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill, placesByRow } from '../support/worlds/stages.ts';

describe('control: corrections of station mappings', () => {
  let world: Payments;
  let api: PartnerApi;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
    api = await startPartnerApi(world.store);
  });
  after(async () => {
    await api.close();
    await world.close();
  });
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 1, months: [JANUARY, FEBRUARY] });
  });

  /** Changes the given fields of the station's mapping. The other fields keep their values. */
  const put = (body: object) =>
    world.plane.ask('POST', '/station-mappings', {
      partnerOrgId: roofs.partnerOrgId,
      partnerStationNo: roofs.mappings[0]!.partnerStationNo,
      ...body,
    });
  const expectChanged = async (body: object) => {
    const answer = await put(body);
    expect(answer.status, answer.text).to.equal(200);
    return answer.body;
  };
  const expectRefused = async (body: object, status: number, code: string) => {
    const answer = await put(body);
    expect([answer.status, answer.body.code], answer.text).to.deep.equal([status, code]);
    return answer.body;
  };
  const client = async () => {
    const key = `key-${roofs.partnerOrgId}`;
    await world.store.change(
      sql`INSERT INTO ${Credentials} (${Credentials.partnerOrgId}, ${Credentials.keyHash}, ${Credentials.label})
       VALUES (${roofs.partnerOrgId}, SHA2(${key}, 256), 'test')`,
    );
    return api.as({ key });
  };

  it('DEC-23 DEC-3 COV-5 an ended mapping accepts and expects no later month, and can be reopened', async () => {
    const partner = await client();
    const { partnerStationNo } = roofs.mappings[0]!;
    const pushMarch = async () =>
      (await partner.push({ stations: [stationOf(partnerStationNo, ['2026-03'])] })).body;
    const expected = async (month: string) =>
      (await partner.get(`/api/v1/completeness?month=${month}`)).body.expected.stations;
    expect((await expectChanged({ activeToMonth: FEBRUARY })).activeToMonth).to.equal(FEBRUARY);
    expect((await pushMarch()).receipts[0]!.reason).to.equal('UNKNOWN_STATION');
    expect([await expected(FEBRUARY), await expected('2026-03')]).to.deep.equal([1, 0]);
    await expectChanged({ activeToMonth: null });
    expect((await pushMarch()).receipts[0]!.receipt).to.equal('ACCEPTED');
    expect(await expected('2026-03')).to.equal(1);
  });

  it('DEC-23 a mapping cannot be ended before a month whose bill is still open; the response names the months', async () => {
    const open = await expectRefused({ activeToMonth: '2025-12' }, 409, 'MAPPING_HAS_OPEN_BILLS');
    expect(open.months).to.deep.equal([JANUARY, FEBRUARY]);
    expect(open.detail).to.contain('UNQUALIFIED');
    await expectRefused({ activeFromMonth: FEBRUARY }, 409, 'MAPPING_HAS_OPEN_BILLS');
  });

  it('DEC-23 USR-8 a mapping can be ended before paid or unqualified months if a reason is given, which is stored', async () => {
    await payAll(world, { ...roofs, months: [JANUARY] });
    await verify(world, roofs.bills.slice(1), 'UNQUALIFIED');
    await expectRefused({ activeToMonth: '2025-12' }, 422, 'REASON_NEEDED');
    await expectChanged({ activeToMonth: '2025-12', reason: 'The roof was sold' });
    const { action, before, after, reason } = (await listAudit(world.store)).at(-1)!;
    expect([action, before.activeToMonth, after.activeToMonth, reason]).to.deep.equal([
      'STATION_MAPPING_CHANGE',
      null,
      '2025-12',
      'The roof was sold',
    ]);
  });

  it('DEC-23 the payment status decides whether a bill is open', async () => {
    // By the expected refusal. REASON_NEEDED shows that the bill is not open: the request only lacks a reason.
    const statuses = {
      MAPPING_HAS_OPEN_BILLS: ['NOT_VERIFIED', 'PRE_RENT_NOT_CHECKED', 'PARTIALLY_PAID'],
      REASON_NEEDED: ['PAID', 'SETTLED', 'UNQUALIFIED', 'NOT_APPLICABLE'],
    };
    const setStatus = (status: string) =>
      world.store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.paymentStatus} = ${status}
             WHERE ${PartnerBills.id} = ${roofs.bills[1]!.partnerBillId}`,
      );
    for (const [code, some] of Object.entries(statuses))
      for (const status of some) {
        await setStatus(status);
        expect((await put({ activeToMonth: JANUARY })).body.code, status).to.equal(code);
      }
    await setStatus('PAYABLE');
  });

  it('DEC-23 DEC-24 a mapping cannot be ended before a month that is being processed; a bill accepted in the meantime is processed completely', async () => {
    const push = await acceptPush(world.store, roofs.partnerOrgId, [
      { mapping: roofs.mappings[0]!, bills: [bill('2026-03'), bill('2026-04')] },
    ]);
    const { months } = await expectRefused({ activeToMonth: '2026-03' }, 409, 'MAPPING_HAS_OPEN_BILLS');
    expect(months).to.deep.equal(['2026-04']);
    // Simulate a push that was checked just before the mapping ended.
    await world.store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.activeToMonth} = ${'2026-03'}
           WHERE ${Mappings.partnerOrgId} = ${roofs.partnerOrgId}`,
    );
    await world.stages.turnsUpTo('bill-snapshot', roofs.partnerOrgId);
    expect(await placesByRow(world.store, push.pushId)).to.deep.equal(['NO_SNAPSHOT', 'NO_SNAPSHOT']);
  });

  it('DEC-23 DIF-9 station id and project company can be corrected with a reason, and the totals are updated', async () => {
    const correction = { partnerStationId: 'SID-NEW' };
    await expectRefused(correction, 422, 'REASON_NEEDED');
    expect(await expectChanged({ ...correction, reason: 'Typing error' })).to.include(correction);
    const company = { projectCompanyId: '77', projectCompanyName: 'The right one' };
    await expectRefused({ ...company, reason: 'Typing error' }, 409, 'OTHER_COMPANY');
    await ask(world, '/project-companies', company);
    await ask(world, `/own-stations/${roofs.mappings[0]!.platformStationId}/history`, {
      subject: 'COMPANY',
      action: 'CORRECT',
      projectCompanyId: '77',
      reason: 'Typing error',
    });
    const companies = await world.store.many(
      sql`SELECT ${Differences.projectCompanyId.as('company')}, COUNT(*) ${AS.text('months')} FROM ${Differences}
           WHERE ${Differences.partnerOrgId} = ${roofs.partnerOrgId} GROUP BY ${Differences.projectCompanyId}`,
    );
    expect(companies).to.deep.equal([{ company: '77', months: '2' }]);
    await assertNoFindings(world.store);
  });

  it('DEC-23 the platform station cannot be changed when there are bills; the response explains what to do instead', async () => {
    const other = await makePayableRoofs(world, { stations: 1 });
    const { detail } = await expectRefused(
      { platformStationId: other.mappings[0]!.platformStationId, reason: 'Wrong roof' },
      409,
      'MAPPING_HAS_BILLS',
    );
    expect(detail).to.contain('activeToMonth');
  });
});
