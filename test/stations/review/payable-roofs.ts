/** Two roofs of a new partner, each with a verified bill that could be paid. */
import { expect } from 'chai';
import type { ImportView } from '../../../src/api/imports/import-view.ts';
import { listPushedBills, verify } from '../../support/worlds/payments.ts';
import { csvOf, FIRST_MONTH, type LedgerOffice, type LedgerRow, roofOf } from './ledger-office.ts';

export const [OPEN, STOPPED, PAYABLE] = ['OPEN_QUESTION', 'PAYMENT_STOPPED', ''];

let count = 0;

export async function beginPayable(office: LedgerOffice, cells: LedgerRow = {}) {
  const { world, imports } = office;
  const prefix = `Q${++count}-`;
  const [one, other] = [
    roofOf(`${prefix}1`, `乔一${count}`, cells),
    roofOf(`${prefix}2`, `乔二${count}`, cells),
  ];
  const books = await office.begin([one, other]);
  const { partnerOrgId } = books;
  const bills = [one, other].map((row) => ({ 合作方站号: row.电站编号!, 账期: FIRST_MONTH, 租金: '120' }));
  await imports.run(`kind=bills&partner=${partnerOrgId}`, csvOf(bills));
  await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
  await verify(world, await listPushedBills(world.store, partnerOrgId));
  const obstacles = async () =>
    (await office.get(`/partner-bills?partnerOrgId=${partnerOrgId}`)).items
      .sort((a, b) => a.partnerStationNo!.localeCompare(b.partnerStationNo!))
      .map((bill) => bill.obstacles.filter((code) => code !== 'NO_PAYING_ACCOUNT').join());
  expect(await obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
  const upload = (file: string | Uint8Array) =>
    imports.check(`kind=stations&answers=review&partner=${partnerOrgId}`, file);
  return { ...books, one, other, obstacles, prefix, upload };
}

export const openItemsOf = ({ questions }: ImportView) =>
  questions.flatMap(({ items = [] }) => items.filter(({ answer }) => answer === null));
