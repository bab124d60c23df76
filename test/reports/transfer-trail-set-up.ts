/**
 * A roof whose partner proposes by quarter. It has 62 panels at 35 a year, and at 40 from 16 May 2025. The second
 * quarter is paid to 张三, debited and signed off. The expected rents are calculated here, without the product's code.
 */

import { expect } from 'chai';
import { type Books, debitOf, openBooks, PAY_DAY } from '../bank/bank-set-up.ts';
import { type Transfer, type Treasury, transfersOf } from '../payments/lists/transfers-set-up.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBills, confirmingPlan } from '../support/api/confirming.ts';
import { Mappings } from '../support/database/tables.ts';
import { changeRow } from '../support/rows/factory.ts';
import { givePayees } from '../support/rows/payees.ts';
import { makeHousehold, monthOf } from '../support/worlds/household.ts';

export const CARD_NO = '6217990000000001234';
export const FIRST_OWNER = '=张三<b>';

/** Adds up the month day by day. */
export function leaseRent(month: number): number {
  const days = new Date(Date.UTC(2025, month, 0)).getUTCDate();
  let fen = 0;
  for (let day = 1; day <= days; day++) fen += 6200 * (month * 100 + day < 516 ? 35 : 40);
  return Math.round(fen / days / 12) / 100;
}
export const rentUpTo = (month: number): number =>
  Number((leaseRent(month - 2) + leaseRent(month - 1) + leaseRent(month)).toFixed(2));

export type Roof = Awaited<ReturnType<typeof openRoof>>;

export async function openRoof(office: Treasury) {
  const { world } = office;
  const books = await openBooks(office, 1);
  const house = await makeHousehold(world, { paymentBasis: 'PROPOSAL', paymentCycle: 'LAST_QUARTER' });
  const stationId = house.mapping.platformStationId!;
  await changeRow(
    world.store,
    Mappings,
    { partner_org_id: house.partnerOrgId },
    {
      household_name: FIRST_OWNER,
      project_company_id: books.company.id,
      project_company_name: `晴耕/${books.company.id}`,
      active_from_month: monthOf(4),
    },
  );
  await givePayees(world.store, [stationId], { holder: '张三', accountNo: CARD_NO });
  await house.changeTerms({ paysToPayees: true });
  await house.beginMonth(10);
  const post = async (who: 'Lin' | 'Wang', path: string, body: object) => {
    const answer = await office.post(who, path, body);
    expect(answer.status, answer.text).to.be.below(300);
    await house.drain();
  };
  const savePlan = (firstPrice: string) => {
    const panels = { unit: 'PANEL_YEAR', panels: 62 };
    const rows = [
      { ...panels, firstDay: '2025-04-01', lastDay: '2025-05-15', price: firstPrice },
      { ...panels, firstDay: '2025-05-16', lastDay: '2025-09-30', price: '40' },
    ];
    return confirmingPlan({ rows, billFromMonth: monthOf(4) }, (sent) =>
      post('Lin', `/own-stations/${stationId}/rent-plan`, sent),
    );
  };

  async function verify(who: 'Lin' | 'Wang', month: number, reason?: string): Promise<void> {
    const { id: partnerBillId, acceptNo } = await house.bill(month);
    await confirmingBills(
      {
        verifications: [{ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', reason }],
        reason: undefined,
      },
      (sent) => post(who, '/verifications', sent),
    );
  }

  /** Sends the quarter that ends with this month to the bank. */
  async function send(month: number, { company, backdate }: Books): Promise<Transfer & { fileName: string }> {
    const bills = [month - 2, month - 1, month].map((one) => [
      one,
      [leaseRent(one), one === month ? rentUpTo(month) : 0],
    ]);
    await house.push(Object.fromEntries(bills));
    await verify('Lin', month, `已致电 13812345678 核实卡号 ${CARD_NO}`);
    await company.saveTemplate({ format: 'csv' });
    const { orderId, versionId: paymentOrderVersionId } = await house.order(month);
    const path = `/payment-orders/${orderId}` as const;
    await decideOrder(world, path, {
      paymentOrderVersionId,
      eventId: `trail-${orderId}`,
      result: 'APPROVED',
    });
    await post('Lin', `${path}/payment-list`, { paymentOrderVersionId, language: 'zh', reason: undefined });
    await backdate(orderId);
    const { bytes, name } = await office.download(`${path}/bank-files?batchNo=1`, 'Xu');
    return { ...transfersOf(bytes)[0]!, fileName: name };
  }

  await savePlan('35');
  const transfer = await send(6, books);
  await office.upload([{ ...transfer, time: PAY_DAY, serialNo: 'Q2A0001' }]);
  await house.drain();
  await books.statement([debitOf(transfer)]);
  expect(await books.signOff()).to.be.below(300);
  return { ...house, books, stationId, transfer, savePlan, verify, send };
}
