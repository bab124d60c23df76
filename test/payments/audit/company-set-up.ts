/** A company whose clerk Li does everything but the audits, with files and through the API. It has the stations 1 to 3. */

import { expect } from 'chai';
import { BILLS, openOffice as openPartner } from '../../imports/office.ts';
import { ADMIN_TOKEN } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import type { MadeMapping } from '../../support/rows/factory.ts';
import { cardNo, TEST_KEYS } from '../../support/rows/payees.ts';
import { monthOf } from '../../support/worlds/household.ts';
import { type Payments, verify } from '../../support/worlds/payments.ts';
import { acceptPush } from '../../support/worlds/stages.ts';
import { codeOf, type Order, openOffice } from './audit-set-up.ts';

export type Desk = Awaited<ReturnType<typeof openDesk>>;
export type Company = Awaited<ReturnType<Desk['addCompany']>>;

/** By station: the rent, the deduction, and for the partner its proposal. */
type Lines = Record<number, readonly [rent: number, deduction?: number, proposal?: number]>;

export const USUAL: Lines = { 1: [100], 2: [100], 3: [100] };
export const reason = 'As agreed';

let lastCard = 0;

export async function openDesk() {
  const office = await openOffice();
  const { store, plane } = office.world;
  store.secretKeys = TEST_KEYS;
  const headers = signedInAs(ADMIN_TOKEN, await addUser(store, 'Li', ['clerk', 'operator', 'admin']));
  const ask = (method: 'GET', path: string, body?: object, init?: RequestInit) =>
    plane.ask(method, path, body, {
      ...init,
      headers: { ...headers, ...(body && { 'content-type': 'application/json' }) },
    });
  const asLi = { ...office.world, plane: { ...plane, ask } } as Payments;

  async function addCompany(terms: object = {}) {
    const files = await openPartner(asLi, terms);
    const { partnerOrgId } = files;
    const mappingOf = async (no: number) =>
      (await files.list('/station-mappings')).find((one) => one.partnerStationNo === `${files.code}${no}`)!;
    const change = async (method: 'POST' | 'PUT', path: string, body: object = {}) => {
      const answer = await asLi.plane.ask(method, path, { reason, ...body });
      expect(answer.status, answer.text).to.be.below(300);
      await files.drain();
      return answer.body as { id: string; warnings: string[] };
    };
    const load = (kind: string) => (month: number, lines: Lines) =>
      files.run(
        kind,
        `${BILLS},deductionAmount,preRent`,
        ...Object.entries(lines).map(
          ([no, [rent, deduction = 0, proposal = deduction]]) =>
            `#${no},${monthOf(month)},${rent},${deduction},${proposal}`,
        ),
      );
    const [ours, theirs] = [load('own-bills'), load('bills')];

    async function giveAccount(path: string, details: object, approver: string) {
      const body = { accountNo: cardNo(++lastCard), bankName: '中国邮政储蓄银行', ...details };
      const { id, warnings: acceptedWarnings } = await change('POST', path, body);
      const approval = await office.send(approver, 'POST', `/bank-accounts/${id}/approve`, {
        acceptedWarnings,
      });
      expect(codeOf(approval)).to.equal(200);
      return id;
    }
    const givePayee = async (no: number, approver: string, details: object = {}) =>
      giveAccount(
        `/own-stations/${(await mappingOf(no)).platformStationId}/payees`,
        { holder: `户主${no}`, fromMonth: '2024-01', ...details },
        approver,
      );

    return {
      ...{ files, mappingOf, change, ours, theirs, givePayee },
      changeTerms: (body: object) => change('PUT', `/partners/${partnerOrgId}`, body),
      /** A push of 100 with the household's name, which a file of bills cannot set. */
      async push(no: number, month: number, name: string) {
        const mapping = { ...(await mappingOf(no)), partnerStationId: '' } as unknown as MadeMapping;
        const bills = [{ bill_year_month: monthOf(month), rent: '100.00' }];
        await acceptPush(store, partnerOrgId, [{ mapping, header: { household_name: name }, bills }]);
        await files.drain();
      },
      async receive(month: number, lines = USUAL) {
        await ours(month, lines);
        await theirs(month, lines);
      },
      /** @returns the ids of the payees */
      async giveAccounts(approver: string) {
        const { projectCompanyId, projectCompanyName: holder } = await mappingOf(1);
        await giveAccount(`/project-companies/${projectCompanyId}/paying-accounts`, { holder }, approver);
        return [await givePayee(1, approver), await givePayee(2, approver), await givePayee(3, approver)];
      },
      async verify(month: number) {
        const bills = await files.billsOf(monthOf(month));
        await verify(office.world, bills, 'VERIFIED', reason);
        await files.drain();
      },
      async submit(month: number) {
        await this.verify(month);
        return office.submit(files, [month], { creatorUserId: 'Li' });
      },
      async pay(order: Order, auditor = 'Wang') {
        const { factCount, reasons } = await order.concernsFor(auditor);
        const confirmed = { factCount, reasons: reasons.map((one) => one.reason) };
        expect(codeOf(await order.audit(auditor, { confirmed }))).to.equal(200);
        await order.makeList();
        const bills = await order.bills();
        expect(bills.filter(({ reference }) => reference === null)).to.deep.equal([]);
        const results = bills.map(({ orderBillId, amount }) => ({
          ...{ eventId: `paid-${orderBillId}`, orderBillId, amount },
          ...{ outcome: 'PAID', paidTime: '2025-09-20T08:00:00.000Z' },
        }));
        expect(codeOf(await order.post('token', 'payment-results', { results }))).to.equal(200);
      },
    };
  }

  return { ...office, asLi, addCompany };
}
