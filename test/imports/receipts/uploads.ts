/** The files whose receipts are recorded. After a change, run `record.ts`. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cardNo } from '../../support/rows/payees.ts';

export interface Upload {
  readonly name: string;
  readonly kind: string;
  /** A partner of `offices.ts`. Null: the upload names none. */
  readonly partner: string | null;
  readonly file: Buffer;
  /** The answers of a second check. */
  readonly answers?: Readonly<Record<string, string>>;
}

const TESTS = join(import.meta.dirname, '../..');

/** The partner that has the stations of each folder's samples. A file's own folder names its kind. */
const SAMPLE_FOLDERS = {
  'imports/samples/*': 'XY',
  'imports/ledgers/*': 'XY',
  'imports/reviews/*': 'XY',
  'imports/bank-samples/*': 'LX',
  'bank/samples': 'LX',
  'files/samples/{mappings,payments}': 'QG',
  'files/samples/bills': 'UNBILLED',
};
const KINDS_OF_FOLDERS: Readonly<Record<string, string>> = { payments: 'results', samples: 'bank-lines' };
const WITH_PLANS = { RENT_PLANS: 'take' };

function listSamples(): Upload[] {
  return Object.entries(SAMPLE_FOLDERS).flatMap(([pattern, partner]) =>
    globSync(`${pattern}/*`, { cwd: TESTS })
      .sort()
      .flatMap((name) => {
        const folder = name.split('/').at(-2)!;
        const upload = {
          name,
          kind: KINDS_OF_FOLDERS[folder] ?? folder,
          partner,
          file: readFileSync(join(TESTS, name)),
        };
        const isLedger = name.startsWith('imports/ledgers/stations/');
        return isLedger ? [upload, { ...upload, name: `${name} with plans`, answers: WITH_PLANS }] : upload;
      }),
  );
}

/** A file of one row, written as `heading=cell` with spaces between. Each variant adds or replaces some of its cells. */
interface Table extends Partial<Pick<Upload, 'partner' | 'answers'>> {
  readonly kind: string;
  readonly row: string;
  readonly variants: readonly string[];
}

const GRID_NO = '发电户号=3700000000017';
const OFFICE_COLUMNS = '序号=1 乡镇=示例镇 联系电话=0000-0000000 经办人=小林 合同编号=HT-17 装机容量=11kW';
const CARD = `收款户名=程文斌 收款账号=${cardNo(1)} 开户行=示例农村商业银行`;
const LEASE = '起租日期=2024-01-01 租期=20 块数=20 单价(元/块/年)=60';
const STATION = '电站编号=WY-0100 户主姓名=示例户甲 项目公司=示例县新能源有限公司';

const TABLES: Readonly<Record<string, Table>> = {
  payee: {
    kind: 'payees',
    row: `合作方站号=XY-101 ${CARD}`,
    variants: [
      ...[OFFICE_COLUMNS, GRID_NO, '变更原因=挂失', '原卡状态=已销户', '原卡是否注销=是', '旧账户=已冻结'],
      ...[
        '备注=原卡已挂失',
        '备注=此卡已注销',
        '原卡尾号=0017 备注=已销户',
        '账户状态=已销户',
        '是否注销=是',
      ],
    ],
  },
  'paying account': {
    kind: 'paying-accounts',
    row: '项目公司=瓦屿（齐河）新能源有限公司 账号=990000371425000207 开户行=示例农村商业银行',
    variants: ['原账户=已销户', '网银状态=停用', '状态=久悬'],
  },
  plan: {
    kind: 'rent-plans',
    row: `合作方站号=XY-101 ${LEASE}`,
    variants: [
      ...[
        OFFICE_COLUMNS,
        GRID_NO,
        '原合同=已作废',
        '屋顶遮挡物=已拆除',
        '抵押状态=已解除',
        '合同状态=已解约',
      ],
      ...['客户姓名=示例经销商', '并网日期=2024-03-15 合同期限=25年 总块数=22', '备注=第11年起50元'],
      ...['解约日期=2026-06-30', '拆除日期=2023-11-20', '终止日期=2043-12-31', '终止日期=满20年'],
      ...['南坡块数=12 北坡块数=8', '阳光房块数=6', '南坡组件=单晶550W', '首年租金=600', '前5年租金=6000'],
      ...['后10年单价=50', '第11年起单价=50', '组件单价=680', '逆变器数量=1 逆变器单价=4500', '二期块数=30'],
    ],
  },
  'yearly plan': {
    kind: 'rent-plans',
    row: '电站编号=WY-0001 起租日期=2024-01-01 到期日期=2043-12-31 年租金=1200',
    variants: ['合同期限=20年 总块数=约20', '合同状态=已终止', '南坡租金=800 北坡租金=400'],
  },
  'plan without a unit': {
    kind: 'rent-plans',
    row: '电站编号=WY-0001 起租日期=2024-01-01 租期=20 块数=20 单价=60',
    answers: { PRICE_UNIT: 'year' },
    variants: ['逆变器数量=1 逆变器单价=4500'],
  },
  station: {
    kind: 'stations',
    row: STATION,
    variants: [
      ...[OFFICE_COLUMNS, `${GRID_NO} 所属项目=一期`, '电站编号=齐河编号001', '电站编号=示例村12号'],
      ...[
        '电站编号=必填，不可重复',
        '电站编号=例：WY-0001',
        `${CARD} 原卡状态=已销户`,
        '付款方式=季付 代理商=XY',
      ],
    ],
  },
  'stored station': {
    kind: 'stations',
    row: '电站编号=WY-0001',
    variants: [`${GRID_NO} 所属项目=一期`, '客户姓名=示例经销商'],
  },
  ledger: {
    kind: 'stations',
    row: `${STATION} ${LEASE}`,
    answers: WITH_PLANS,
    variants: ['原合同=已作废', '是否解约=是', '南坡组件=单晶550W'],
  },
  mapping: {
    kind: 'mappings',
    row: '合作方站号=XY-101 我方站号=WY-0001 失效月份=2044-12',
    variants: [`${OFFICE_COLUMNS} ${GRID_NO} 客户姓名=示例经销商`],
  },
  'our bill': {
    kind: 'own-bills',
    row: '合作方站号=XY-101 账期=2026-09 租金=100',
    variants: [
      ...[OFFICE_COLUMNS, GRID_NO, '发电户号=3.7E+12', '发电户号=WY-0001', '发电户号=WY-0002'],
      ...['合作方站号= 发电户号=WY-0001', '客户姓名=示例经销商', '户主姓名=示例户乙'],
    ],
  },
  'our bill by grid number': {
    kind: 'own-bills',
    row: '发电户号=WY-0001 账期=2026-09 租金=100',
    variants: [],
  },
  'our bill of a number that two partners use': {
    kind: 'own-bills',
    partner: null,
    row: '合作方站号=SHARED-1 账期=2026-09 租金=100',
    variants: ['发电户号=XY-SHARED'],
  },
  bill: {
    kind: 'bills',
    row: '合作方站号=XY-101 账期=2026-09 租金=100',
    variants: [`${OFFICE_COLUMNS} ${GRID_NO} 原合同=已作废`],
  },
  'bill by the partner’s id': {
    kind: 'bills',
    row: '合作方电站编号=XY-101 账期=2026-09 租金=100',
    answers: { PARTNER_NUMBER_HEADING: 'number' },
    variants: [GRID_NO],
  },
  'earlier payment': {
    kind: 'earlier-payments',
    row: '合作方站号=XY-101 账期=2026-03 已付金额=100',
    variants: [`${OFFICE_COLUMNS} ${GRID_NO}`, '用户姓名=小林'],
  },
  result: {
    kind: 'results',
    row: '合作方站号=XY-101 账期=2026-10 金额=131.88 付款结果=成功',
    variants: [`${OFFICE_COLUMNS} ${GRID_NO} 用户姓名=小林`],
  },
};

function listTables(): Upload[] {
  return Object.entries(TABLES).flatMap(([title, { row, variants, ...table }]) =>
    ['', ...variants].map((variant) => {
      const cells = Object.fromEntries(
        `${row} ${variant}`
          .trim()
          .split(' ')
          .map((pair) => pair.split('=')),
      );
      const added = variant.replace(OFFICE_COLUMNS, 'office columns').replace(CARD, 'card');
      const file = Buffer.from(`${Object.keys(cells)}\n${Object.values(cells)}`);
      return { name: added === '' ? title : `${title} + ${added}`, partner: 'XY', file, ...table };
    }),
  );
}

export const listUploads = (): Upload[] => [...listTables(), ...listSamples()];
