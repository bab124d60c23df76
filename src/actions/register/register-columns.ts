/**
 * The register's columns in a ledger (REG-3). The table reader does not know them: they are taken from its unread
 * columns afterwards. So they cannot make a heading ambiguous, or a row faulty or struck through.
 */

import { isReview } from '../../domain/imports/doubt.ts';
import {
  byField,
  FIELD_NAMES,
  isPrivateField,
  REGISTER_FIELDS,
  type RegisterField,
} from '../../domain/register/fields.ts';
import { saysDitto, saysNotKnown, saysNoValue } from '../../files/filler-words.ts';
import { HeadingMatcher } from '../../files/headings.ts';
import type { FileTable, ReadOptions, TableColumns } from '../../files/table.ts';
import { markWholeNumbers } from './whole-numbers.ts';

const OTHER_HEADINGS: Readonly<Record<RegisterField, readonly string[]>> = {
  phone: [
    ...['电话', '电话号码', '手机', '手机号', '手机号码', '联系方式', '联系手机', '联系号码'],
    ...['户主电话', '户主手机号', '户主联系电话', '农户电话', '业主电话', 'Mobile', 'Telephone'],
  ],
  idNumber: [
    ...['身份证', '身份证号码', '证件号', '证件号码', '公民身份号码', '居民身份证号'],
    ...['户主身份证', '户主身份证号', '户主身份证号码', '农户身份证号', '业主身份证号', 'ID card'],
  ],
  county: [
    '县',
    '县区',
    '县/区',
    '区/县',
    '县(区)',
    '县市区',
    '县(市、区)',
    '所在县',
    '所属区县',
    '所在区县',
  ],
  township: [
    '镇',
    '乡',
    '乡(镇)',
    '乡/镇',
    '镇街',
    '乡镇/街道',
    '乡镇(街道)',
    '所在乡镇',
    '所属乡镇',
    'Town',
  ],
  village: ['村名', '村庄', '行政村', '村/社区', '村(社区)', '所在村', '所属村'],
  address: ['详细地址', '安装地址', '电站地址', '家庭住址', '家庭地址', '住址', '房屋地址'],
  contractNo: ['合同号', '租赁合同编号', '租赁合同号', '协议编号'],
  note: ['备注说明', '备注信息', 'Notes', 'Remark', 'Remarks'],
};

const COLUMNS: TableColumns<RegisterField> = byField(REGISTER_FIELDS, (field) => ({
  kind: 'text',
  heading: FIELD_NAMES[field],
  otherHeadings: OTHER_HEADINGS[field],
  isPrivate: isPrivateField(field),
}));

export const REGISTER_COLUMNS: TableColumns<RegisterField> = byField(REGISTER_FIELDS, (field) => ({
  ...COLUMNS[field],
  isReadByKind: true,
}));

/** Without `answers=review`, only a column that a person has assigned for this file is read. */
export function withRegisterColumns<Read extends FileTable>(table: Read, options: ReadOptions): Read {
  const matcher = new HeadingMatcher(
    COLUMNS,
    isReview(options.answers) ? options : { ...options, remembered: {} },
  );
  const candidates = table.layout.columns.flatMap(({ name, heading, samples }, at) =>
    name === null ? { ...matcher.meaningOf(heading), at, isEmpty: samples.length === 0 } : [],
  );
  const fields = new Map<number, RegisterField>();
  for (const field of REGISTER_FIELDS) {
    const own = candidates.filter(
      ({ name, isAssigned }) => name === field && (isAssigned || isReview(options.answers)),
    );
    const chosen = own.find(({ isAssigned }) => isAssigned) ?? own.find(({ isEmpty }) => !isEmpty) ?? own[0];
    if (chosen !== undefined) fields.set(chosen.at, field);
  }
  if (fields.size === 0) return table;
  const columns = table.layout.columns.map((one, at) => ({ ...one, name: fields.get(at) ?? one.name }));
  async function* rows() {
    for await (const group of table.rows())
      yield markWholeNumbers(
        table.layout,
        group.map((row) => {
          const cells = { ...row.cells };
          for (const [at, field] of fields) cells[field] = valueIn(row.written[at] ?? null);
          return { ...row, cells };
        }),
      );
  }
  return { ...table, layout: { ...table.layout, columns }, rows };
}

function valueIn(cell: string | null): string | null {
  return saysNoValue(cell) || saysNotKnown(cell) || saysDitto(cell) ? null : cell;
}
