/** The invented company of the demo: its partners, roofs and leases, and the files that they make. */
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { addMonths, monthsUpTo } from '../../../src/domain/month.ts';
import { passesLuhn } from '../../../src/domain/payees/account-checks.ts';
import { type PlanRow, rentOfMonth } from '../../../src/domain/rent-plans/rent-plan.ts';
import { JIANGSU } from '../../generator/counties.ts';
import { HEGUANG, QINGGENG } from '../../generator/partners.ts';
import { stationsOf } from '../../generator/stations.ts';

/** The months before the present one. */
export const PAID_MONTHS = 3;
/** Adding this user is the last step of the history, so a database without it is not whole. */
export const LAST_USER = 'chen';
export const BANK_NAME = '示例农村商业银行';

export const COMPANIES = [
  { name: '山东瓦屿新能源有限公司', accountNo: '990000371425000017' },
  { name: '中原瓦屿新能源有限公司', accountNo: '990000411621000025' },
] as const;

const TERMS = {
  versioned: false,
  tolerance: '0.00',
  paymentCycle: 'LAST_MONTH',
  paymentBasis: 'RENT',
} as const;
const JIFENG = {
  ...QINGGENG,
  ...{ partnerOrgId: '860104', orgCode: 'JIFENG', name: '瓦上季丰新能源有限公司', prefix: 'JF' },
  ...{ demoKey: 'demo-key-jifeng-5a63', counties: JIANGSU, firstPlatformStationId: 34_000_001 },
};

/** The first two have the keys and the first roofs of the cluster's scene, so the manual's examples fit both scenes. */
export const PARTNERS = [
  { ...QINGGENG, ...TERMS, stationCount: 100, company: COMPANIES[0] },
  { ...HEGUANG, ...TERMS, stationCount: 70, company: COMPANIES[1] },
  {
    ...JIFENG,
    stationCount: 30,
    company: COMPANIES[1],
    paymentCycle: 'LAST_QUARTER',
    paymentBasis: 'PROPOSAL',
  },
] as const;
export type Partner = (typeof PARTNERS)[number];

export function cardOf(serial: string): string {
  return [...'0123456789'].map((last) => `990000${serial.padStart(12, '0')}${last}`).find(passesLuhn)!;
}

const ROOFS = PARTNERS.flatMap((partner) =>
  stationsOf(partner).map((station) => ({ ...station, partner, card: cardOf(station.platformStationId) })),
);
type Roof = (typeof ROOFS)[number];

/** The roofs to which something happens. All are Qinggeng's. */
export const CASES = {
  differs: ROOFS[66]!,
  fails: ROOFS[72]!,
  sold: ROOFS[84]!,
  /** Its lease begins on the 16th of the first month. */
  isNew: ROOFS[99]!,
};

function leaseOf(roof: Roof, firstMonth: string): PlanRow {
  return {
    firstDay: roof === CASES.isNew ? `${firstMonth}-16` : `${roof.activeFromMonth}-01`,
    lastDay: '2047-12-31',
    unit: 'PANEL_YEAR',
    price: ['30', '35', '40'][roof.number % 3]!,
    panels: roof.modules,
  };
}

export function csvOf(rows: readonly (readonly (string | number | null)[])[]): string {
  // With the byte order mark, Excel reads the file as UTF-8.
  return `\uFEFF${rows.map((row) => row.join(',')).join('\r\n')}\r\n`;
}

export function ledgerFile(firstMonth: string): string {
  const headings =
    '平台站号 平台电站编号 平台电站名称 户主姓名 项目公司 合作方 合作方站号 合作方电站编号 生效月份';
  return csvOf([
    `${headings} 起租日期 到期日期 组件块数 单价 收款户名 银行卡号 开户行 区县 乡镇 村`.split(' '),
    ...ROOFS.map((roof) => {
      const { firstDay, lastDay, panels, price } = leaseOf(roof, firstMonth);
      return [
        ...[roof.platformStationNo, roof.platformStationId, roof.platformStationName, roof.householdName],
        ...[roof.partner.company.name, roof.partner.orgCode, roof.partnerStationNo, roof.partnerStationId],
        firstMonth,
        ...[firstDay, lastDay, panels, price, roof.householdName, roof.card, BANK_NAME],
        ...[roof.county.name, `${roof.town}镇`, `${roof.town}东村`],
      ];
    }),
  ]);
}

/** The partner bills two panels too many for one roof, in the month after the paid ones. */
export function billsFile(partner: Partner, month: string, firstMonth: string): string {
  const rentOf = (roof: Roof, of: string) => {
    const lease = leaseOf(roof, firstMonth);
    const isWrong = roof === CASES.differs && of === addMonths(firstMonth, PAID_MONTHS);
    return rentOfMonth([{ ...lease, panels: roof.modules + (isWrong ? 2 : 0) }], of);
  };
  const quarter =
    Number(month.slice(5)) % 3 === 0 ? monthsUpTo(month, 3).filter((one) => one >= firstMonth) : [];
  const proposes = partner.paymentBasis === 'PROPOSAL';
  return csvOf([
    ['合作方站号', '户主姓名', '账期', '租金', ...(proposes ? ['拟付租金'] : [])],
    ...ROOFS.filter((roof) => roof.partner === partner).map((roof) => [
      ...[roof.partnerStationNo, roof.householdName, month, rentOf(roof, month)],
      ...(proposes ? [moneyText(sumOf(quarter.map((one) => rentOf(roof, one))))] : []),
    ]),
  ]);
}
