/** The columns of a table with a partner's bills: one for each field of a pushed station and bill (DEC-1, ING-12). */

import { FIELD_WORDS } from '../../domain/pushes/pushed-field-words.ts';
import type { BillField, StationField } from '../../domain/pushes/pushed-fields.ts';
import type { ColumnKind, TableColumn, TableColumns } from '../../files/table.ts';
import { BILL_COLUMNS } from '../ledger/bill-columns.ts';

export type PushColumn = StationField | BillField;

function column(name: PushColumn, kind: ColumnKind, ...otherHeadings: string[]): TableColumn {
  return { kind, heading: FIELD_WORDS[name], otherHeadings };
}

/** Our exports call the partner's amounts "Partner’s …" where they stand beside our own. */
function partnerAmount(name: keyof typeof BILL_COLUMNS, ...exported: string[]): TableColumn {
  const shared = BILL_COLUMNS[name];
  return { ...shared, otherHeadings: [...shared.otherHeadings, ...exported] };
}

export const PUSH_COLUMNS: TableColumns<PushColumn> = {
  partnerStationNo: {
    ...column(
      'partnerStationNo',
      'code',
      ...['电站编号', '电站编码', '电站号', '站号', '站点编号', '合作方电站号'],
      ...['Station number', 'Station no', 'Station', 'Partner station number'],
    ),
    spareHeadings: ['发电户号'],
    required: true,
  },
  householdName: column(
    'householdName',
    'text',
    ...['户主', '农户', '农户姓名', '姓名', '户名', '业主', '业主姓名', '客户姓名', '用户姓名', 'Name'],
  ),
  billYearMonth: BILL_COLUMNS.billYearMonth,
  rent: partnerAmount('rent', '合作方租金', 'Partner’s rent'),
  settlementAmount: partnerAmount('settlementAmount', '合作方结算金额', 'Partner’s settlement'),
  preRent: partnerAmount('preRent', '合作方预付租金', 'Partner’s pre-rent'),
  freezeAmount: partnerAmount('freezeAmount', '合作方冻结金额', 'Partner’s frozen amount'),
  deductionAmount: partnerAmount('deductionAmount', '合作方抵扣', 'Partner’s deduction'),
  partnerStationId: column('partnerStationId', 'code', '合作方电站ID', '电站ID', 'Station id'),
  rentPayMethod: column('rentPayMethod', 'text', '支付方式', '付款方式'),
  shareRatio: column('shareRatio', 'decimal', '分享比例'),
  period: column('period', 'decimal', '期次'),
  sharingBlockCount: column('sharingBlockCount', 'decimal', '块数', '组件块数', '分享块数'),
  unitPrice: column('unitPrice', 'decimal', '租金单价'),
  settlementBatchNo: column('settlementBatchNo', 'text', '结算批次号', '批次号', '批次'),
  isSupplement: column('isSupplement', 'text', '补发', '是否补单'),
  dataVersion: column('dataVersion', 'decimal', '版本', '版本号'),
  rowId: column('rowId', 'text', '序号', 'No.'),
  reason: column('reason', 'text'),
  remark: column('remark', 'text', '说明', 'Remarks', 'Note', 'Notes'),
};
