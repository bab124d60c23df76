/**
 * The columns of exported lists. A list names a column that several subjects share by its field, and declares any other
 * one with `column` or `amountColumn`. The columns of uploaded files are recognised by the same headings.
 */
import type { Text } from '../domain/text.ts';

export interface Column {
  /** The path to the value in an item of the JSON answer, such as `lastNote.text`. */
  readonly field: string;
  readonly heading: Text;
  /** An XLSX file stores amounts as numbers. */
  readonly isAmount: boolean;
  /** It has days or times. A list sets this itself if the schema of its item says so. */
  readonly isDate?: boolean;
  /** The cell is empty if this other field is null. */
  readonly emptyWithout?: string;
}

export function column(field: string, en: string, zh: string): Column {
  return { field, heading: { en, zh }, isAmount: false };
}

export function amountColumn(field: string, en: string, zh: string): Column {
  return { ...column(field, en, zh), isAmount: true };
}

type Headings = Readonly<Record<string, readonly [en: string, zh: string]>>;

const AMOUNT_HEADINGS = {
  amount: ['Amount', '金额'],
  currentPayable: ['Payable', '当前应付'],
  paidAmount: ['Paid', '已付金额'],
  rent: ['Rent', '租金'],
} satisfies Headings;

const HEADINGS = {
  ...AMOUNT_HEADINGS,
  billCount: ['Bills', '账单数'],
  billYearMonth: ['Month', '账期'],
  createTime: ['Created at', '创建时间'],
  householdName: ['Household', '户主姓名'],
  id: ['Id', '编号'],
  kind: ['Kind', '类型'],
  'lastNote.author': ['Note by', '备注人'],
  'lastNote.createTime': ['Note at', '备注时间'],
  'lastNote.text': ['Note', '备注'],
  message: ['Explanation', '说明'],
  name: ['Name', '名称'],
  orderNo: ['Payment order', '付款单号'],
  partnerName: ['Partner', '合作方'],
  partnerOrgId: ['Partner id', '合作方编号'],
  partnerStationNo: ['Partner’s station number', '合作方站号'],
  platformStationId: ['Our station id', '我方电站ID'],
  platformStationName: ['Our station', '我方电站名称'],
  platformStationNo: ['Our station number', '我方站号'],
  projectCompanyName: ['Project company', '项目公司'],
  pushId: ['Push', '报送编号'],
  reason: ['Reason', '原因'],
  startedBy: ['Started by', '启动人'],
  state: ['State', '处理状态'],
  stationCount: ['Stations', '电站数'],
  status: ['Status', '状态'],
  updateTime: ['Changed at', '更新时间'],
} satisfies Headings;

export type ExportColumn = Column | keyof typeof HEADINGS;

/** The columns that name a station, in every list that has one. */
export const STATION = [
  'partnerName',
  'partnerStationNo',
  'householdName',
  'platformStationNo',
  'platformStationName',
] as const satisfies readonly ExportColumn[];
export const LAST_NOTE = [
  'lastNote.text',
  'lastNote.author',
  'lastNote.createTime',
] as const satisfies readonly ExportColumn[];

export function columnOf(given: ExportColumn): Column {
  if (typeof given !== 'string') return given;
  const [en, zh] = HEADINGS[given];
  return (given in AMOUNT_HEADINGS ? amountColumn : column)(given, en, zh);
}
