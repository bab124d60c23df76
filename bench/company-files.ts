/**
 * The files of an invented company, as CSV. Four of its five project companies have a partner that is paid by rent, and
 * one has a partner that is paid by proposals. All months have the same amounts, differences and failures.
 */
import type { Transfer } from '../examples/errands/errands.ts';
import { amount, moneyText, sumOf } from '../src/domain/money.ts';
import { addMonths } from '../src/domain/month.ts';
import { passesLuhn } from '../src/domain/payees/account-checks.ts';

export const PARTNERS = [
  { partnerOrgId: '7001', paymentBasis: 'RENT' },
  { partnerOrgId: '7002', paymentBasis: 'PROPOSAL' },
] as const;
export type Basis = (typeof PARTNERS)[number]['paymentBasis'];

const PROJECT_COMPANIES = 5;
/** In each project company, one of so many bills differs from ours, and the transfer of another one fails once. */
const ONE_IN = 50;

/** In a comparison of workers, each partner has so many numbers for its roofs, and project companies of its own. */
const ROOFS_OF_BLOCK = 200_000;

export function roofsOfBlock(block: number, roofs: number): number[] {
  return Array.from({ length: roofs }, (_, roof) => block * ROOFS_OF_BLOCK + roof);
}

/** @param index from 0 */
export function monthAt(index: number): string {
  return addMonths('2026-01', index);
}

/** The numbers of the roofs of the partner with this basis, from 0. */
export function roofsOf(basis: Basis, roofs: number): number[] {
  const all = Array.from({ length: roofs }, (_, roof) => roof);
  return all.filter((roof) => (companyNo(roof) === PROJECT_COMPANIES) === (basis === 'PROPOSAL'));
}

export function stationsFile(roofs: readonly number[], companyOfRoof = companyOf): string {
  return fileOf('电站编号,户主姓名,项目公司,合作方站号,生效月份', roofs, (roof) => [
    ownNo(roof),
    holderOf(roof),
    companyOfRoof(roof),
    partnerNo(roof),
    monthAt(0),
  ]);
}

export function payeesFile(roofs: readonly number[]): string {
  return fileOf('电站编号,收款户名,收款账号,开户行', roofs, (roof) => [
    ownNo(roof),
    holderOf(roof),
    cardOf(roof),
    '建设银行',
  ]);
}

export function ownBillsFile(roofs: readonly number[], month: string): string {
  return fileOf('电站编号,账期,租金', roofs, (roof) => [
    ownNo(roof),
    month,
    rentOf(roof, differs(roof) ? 100 : 0),
  ]);
}

export function billsFile(roofs: readonly number[], month: string, basis: Basis): string {
  const amounts = basis === 'RENT' ? ['租金'] : ['租金', '拟付租金'];
  return fileOf(`合作方站号,账期,${amounts}`, roofs, (roof) => [
    partnerNo(roof),
    month,
    ...amounts.map(() => rentOf(roof)),
  ]);
}

export function differs(roof: number): boolean {
  return placeOf(roof) === 0;
}

export function failsOnce(transfer: Transfer): boolean {
  return placeOf(roofOf(transfer)) === 1;
}

export function resultsFile(
  transfers: readonly Transfer[],
  day: string,
  fails: (one: Transfer) => boolean,
): string {
  return fileOf('账号,户名,金额,交易状态,交易时间,摘要', transfers, (one) => [
    one.账号,
    one.户名,
    one.金额,
    fails(one) ? '失败' : '成功',
    day,
    one.摘要,
  ]);
}

/** The balance of a paying account before its first month. */
const FIRST_BALANCE = '9000000000';

/** The statement of a project company's paying account. @param index of the month */
export function statementFile(
  company: string,
  paid: readonly Transfer[],
  day: string,
  index: number,
): string {
  const debits = paid.filter((one) => companyOf(roofOf(one)) === company);
  let balance = amount(FIRST_BALANCE).minus(sumOf(debits.map((one) => one.金额)).times(index));
  return fileOf('交易时间,收入金额,支出金额,账户余额,对方账号,对方户名,交易用途', debits, (one) => {
    balance = balance.minus(one.金额);
    return [day, '', one.金额, moneyText(balance), one.账号, one.户名, one.摘要];
  });
}

export function rentOfAll(roofs: readonly number[]): string {
  return moneyText(sumOf(roofs.map((roof) => rentOf(roof))));
}

export function companyOf(roof: number): string {
  return `项目公司${companyNo(roof)}`;
}

/** Whether the transfer has the account and the rent of the household that it names. */
export function isRight(transfer: Transfer): boolean {
  return transfer.账号 === cardOf(roofOf(transfer)) && transfer.金额 === rentOf(roofOf(transfer));
}

export function fileOf<Row>(
  headings: string,
  rows: readonly Row[],
  cellsOf: (row: Row) => readonly string[],
): string {
  return [headings, ...rows.map((row) => cellsOf(row).join(','))].join('\n');
}

export const ownNo = (roof: number) => `WY-${String(roof + 1).padStart(7, '0')}`;
export const partnerNo = (roof: number) => `XY-${String(roof + 1).padStart(7, '0')}`;
const companyNo = (roof: number) =>
  1 + (roof % PROJECT_COMPANIES) + PROJECT_COMPANIES * Math.floor(roof / ROOFS_OF_BLOCK);
const placeOf = (roof: number) => Math.floor(roof / PROJECT_COMPANIES) % ONE_IN;
export const holderOf = (roof: number) => `户主${roof}`;
const roofOf = (transfer: Transfer) => Number(transfer.户名.replace('户主', ''));

export function cardOf(roof: number): string {
  return [...'0123456789']
    .map((last) => `621799${String(roof).padStart(9, '0')}123${last}`)
    .find(passesLuhn)!;
}

/** Between 80.00 and 199.99. */
function rentOf(roof: number, moreFen = 0): string {
  return moneyText(amount(String(8_000 + ((roof * 7_919) % 12_000) + moreFen)).div(100));
}
