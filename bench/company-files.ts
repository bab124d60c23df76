/** The files of an invented company with one partner, as CSV. The partner's bills agree with ours. */
import { parse } from 'csv-parse/sync';
import { amount, moneyText, sumOf } from '../src/domain/money.ts';

const PROJECT_COMPANIES = 20;
/** The stations are mapped from this month on, and the company's months follow. */
const FIRST_YEAR = 2025;

/** @param index from 0 */
export function monthAt(index: number): string {
  return `${FIRST_YEAR + Math.floor(index / 12)}-${String((index % 12) + 1).padStart(2, '0')}`;
}

export function stationsFile(roofs: number): string {
  return fileOf('电站编号,户主姓名,项目公司,合作方站号,生效月份', roofs, (roof) => [
    ownNo(roof),
    `户主${roof}`,
    `项目公司${1 + (roof % PROJECT_COMPANIES)}`,
    partnerNo(roof),
    monthAt(0),
  ]);
}

export function ownBillsFile(roofs: number, month: string): string {
  return fileOf('电站编号,账期,租金', roofs, (roof) => [ownNo(roof), month, rentOf(roof)]);
}

export function billsFile(roofs: number, month: string): string {
  return fileOf('合作方站号,账期,租金', roofs, (roof) => [partnerNo(roof), month, rentOf(roof)]);
}

/** The bank has paid every line of the payment list. Its totals have no month, and are left out. */
export function resultsFile(paymentList: string): string {
  const lines = parse<Record<string, string>>(paymentList, { bom: true, columns: true, trim: true });
  const paid = lines.filter((line) => line.账期 !== '');
  return fileOf('付款参考号,交易金额,交易状态', paid.length, (at) => [
    paid[at]!.付款参考号!.trim(),
    paid[at]!.金额!,
    '成功',
  ]);
}

export function rentOfAll(roofs: number): string {
  return moneyText(sumOf(Array.from({ length: roofs }, (_, roof) => rentOf(roof))));
}

function fileOf(headings: string, rows: number, cellsOf: (at: number) => readonly string[]): string {
  return [headings, ...Array.from({ length: rows }, (_, at) => cellsOf(at).join(','))].join('\n');
}

const ownNo = (roof: number) => `WY-${String(roof + 1).padStart(7, '0')}`;
const partnerNo = (roof: number) => `XY-${String(roof + 1).padStart(7, '0')}`;

/** Between 80.00 and 199.99. */
function rentOf(roof: number): string {
  return moneyText(amount(String(8_000 + ((roof * 7_919) % 12_000))).div(100));
}
