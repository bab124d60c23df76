/** The example's spreadsheets, with the Chinese headings that the imports know. */
import type { PushedBill } from './bills.ts';
import { NUANYAN, PARTNERS } from './partners.ts';
import { hasPlatformAccount, type PlatformBill, platformBillsOf } from './platform-side.ts';
import { examplePushes } from './pushes.ts';
import { platformStationIdOf } from './seeds.ts';
import { type ExampleStation, stationsOf } from './stations.ts';

/** The cells of a row, by heading. */
type Row = Readonly<Record<string, string | undefined>>;

const PARTNER_FILE_MONTH = '2026-10';

/** @returns the text of each file, by its name within `examples/files/` */
export function exampleSpreadsheets(): Map<string, string> {
  const stations = PARTNERS.flatMap(stationsOf);
  return new Map([
    ['stations.csv', csv(stations.map(stationRow))],
    [
      'mappings.csv',
      csv(stations.filter(isUnmapped).map((one) => ({ ...mappingCells(one), ...companyCells(one) }))),
    ],
    ['own-bills.csv', csv(stations.filter(hasPlatformAccount).flatMap(ownBillRows))],
    [`nuanyan-${PARTNER_FILE_MONTH}.csv`, csv(partnerBillRows())],
  ]);
}

/** One station's mapping does not name our station yet. That mapping has a file of its own. */
const isUnmapped = (station: ExampleStation) => platformStationIdOf(station) === null;

function stationRow(station: ExampleStation): Row {
  return {
    平台站号: station.platformStationNo,
    平台电站编号: station.platformStationId,
    平台电站名称: station.platformStationName,
    户主姓名: station.householdName,
    ...companyCells(station),
    ...(isUnmapped(station) ? {} : mappingCells(station)),
  };
}

function companyCells(station: ExampleStation): Row {
  return { 项目公司: station.projectCompanyName, 项目公司编号: station.projectCompanyId };
}

function mappingCells(station: ExampleStation): Row {
  return {
    合作方: station.partner.orgCode,
    合作方站号: station.partnerStationNo,
    合作方电站编号: station.partnerStationId,
    生效月份: station.activeFromMonth,
  };
}

function ownBillRows(station: ExampleStation): Row[] {
  return platformBillsOf(station).map((bill) => ({
    合作方: station.partner.orgCode,
    平台站号: station.platformStationNo,
    ...amountCells(bill),
  }));
}

/** One month of the bills that Nuanyan also pushes. */
function partnerBillRows(): Row[] {
  const { body } = examplePushes().find(({ partner }) => partner === NUANYAN)!;
  return body.stations.flatMap((station) =>
    station.bills
      .filter((bill) => bill.billYearMonth === PARTNER_FILE_MONTH)
      .map((bill) => ({
        合作方站号: station.partnerStationNo,
        户主姓名: station.householdName,
        ...amountCells(bill),
      })),
  );
}

function amountCells(bill: PlatformBill | PushedBill): Row {
  return {
    账期: bill.billYearMonth,
    结算金额: bill.settlementAmount,
    租金: bill.rent,
    预付租金: bill.preRent,
    冻结金额: bill.freezeAmount,
    抵扣金额: bill.deductionAmount,
  };
}

/** No cell of the example needs quotes. With the byte order mark, Excel reads the file as UTF-8. */
function csv(rows: readonly Row[]): string {
  const headings = Object.keys(rows[0]!);
  const lines = [headings, ...rows.map((row) => headings.map((heading) => row[heading] ?? ''))];
  return `\uFEFF${lines.map((cells) => cells.join(',')).join('\n')}\n`;
}
