/** The company's own spreadsheets, and the bills in each partner's layout. */
import { dayNumber, type TestCell } from '../../files/write-files.ts';
import { type ChosenFile, workbook } from '../chosen-files.ts';
import {
  type BillMonth,
  type Company,
  DECEMBER,
  hasException,
  JANUARY,
  PARTNERS,
  type Partner,
  QUARTER,
  type Roof,
  rentOf,
} from './company.ts';

export const ledgerFile = ({ roofs }: Company): Promise<ChosenFile> =>
  workbook('户用光伏电站台账.xlsx', [
    ['晖禾新能源户用光伏电站台账（截至2025年12月）'],
    [
      '序号 电站编号 合作方 合作方电站编号 项目公司',
      '户主姓名 身份证号 联系电话 县 乡镇 村',
      '组件块数 装机容量(kW) 起租日期 租期(年)',
      '第1-5年单价(元/块/年) 第6-10年单价(元/块/年) 第11-25年单价(元/块/年) 结算周期',
      '收款人 银行卡号 开户行 备注',
    ].flatMap((headings) => headings.split(' ')),
    ...roofs.map(({ ourNo, partnerNo, partner, company, owner, panels, leaseMonth }, at) => [
      ...[at + 1, ourNo, partner.name, partnerNo, company.name],
      ...[owner.name, owner.idNumber, owner.phone, company.county, '城关镇', owner.village],
      ...[panels, (55 * panels) / 100, { number: dayNumber(`${leaseMonth}-01T00:00:00`), format: 14 }, 25],
      ...[...partner.prices, partner.isQuarterly ? '季付' : '月付'],
      ...(owner.card === null ? [] : [owner.holder, owner.card, `${owner.cardBank}${company.county}支行`]),
    ]),
  ]);

export const payingAccountsFile = ({ companies }: Company): Promise<ChosenFile> =>
  workbook('项目公司银行账户.xlsx', [
    ['序号', '项目公司', '银行账号', '开户行'],
    ...companies.map((one, at) => [at + 1, one.name, one.accountNo, `中国${one.bank}${one.county}支行`]),
  ]);

const QUARTER_NAME = '2025年第四季度';
const monthName = (month: string) => `${month.slice(0, 4)}年${Number(month.slice(5))}月`;

/** A row has a number, the station and its owner, then `cells`, and at last its rent. */
const BILL_LAYOUTS: Record<
  Partner['code'],
  { headings: string; cells(month: string, panels: number, roof: Roof): TestCell[] }
> = {
  XT: {
    headings: '序号 电站编号 农户姓名 账单月份 组件数量 本月租金（元）',
    cells: (month, panels) => [month, panels],
  },
  LW: {
    headings: '序号 电站编码 业主 账期 块数 应付租金',
    cells: (month, panels) => [monthName(month), panels],
  },
  JW: {
    headings: '序号 电站编号 户主 结算期间 组件数量 租金金额',
    cells: (_, panels) => [QUARTER_NAME, panels],
  },
  FY: {
    headings: '序号 电站编号 户主 10月 11月 12月 合计',
    cells: (_, panels, roof) => QUARTER.map((month) => rentOf(roof, [month], panels) / 100),
  },
};

export function billFiles({ roofs }: Company, month: BillMonth): Promise<ChosenFile[]> {
  const files = PARTNERS.filter(({ isQuarterly }) => month === DECEMBER || !isQuarterly).map((partner) => {
    const own = roofs.filter((roof) => roof.partner === partner);
    const late = own.filter((roof) => month === JANUARY && hasException(roof, 'NOT_BILLED', DECEMBER));
    const bills = [
      ...own.filter((roof) => !hasException(roof, 'NOT_BILLED', month)).map((roof) => billOf(roof, month)),
      ...late.map((roof) => billOf(roof, DECEMBER)),
    ];
    const headings = BILL_LAYOUTS[partner.code].headings.split(' ');
    const title = `${partner.name}${partner.isQuarterly ? QUARTER_NAME : monthName(month)}租金账单`;
    return workbook(`${title}.xlsx`, [
      [title],
      headings,
      ...bills.map(({ cells, fen }, at) => [at + 1, ...cells, fen / 100]),
      ['合计', ...headings.slice(2).map(() => null), bills.reduce((sum, { fen }) => sum + fen, 0) / 100],
    ]);
  });
  return Promise.all(files);
}

function billOf(roof: Roof, month: BillMonth): { cells: TestCell[]; fen: number } {
  const { partner, partnerNo, owner } = roof;
  const error = hasException(roof, 'BILLED_MORE', month)
    ? 2
    : hasException(roof, 'BILLED_LESS', month)
      ? -2
      : 0;
  const panels = roof.panels + error;
  return {
    cells: [partnerNo, owner.name, ...BILL_LAYOUTS[partner.code].cells(month, panels, roof)],
    fen: rentOf(roof, partner.isQuarterly ? QUARTER : [month], panels),
  };
}
