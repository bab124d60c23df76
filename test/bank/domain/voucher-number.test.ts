/** Which cell of a bank's file is kept as its voucher number. */
import { expect } from 'chai';
import { findVoucherNo } from '../../../src/domain/bank/voucher-number.ts';
import { cardNo } from '../../support/rows/payees.ts';

const ACCOUNT = '110022003300';
const CASES = [
  ['凭证号', '00451207', '00451207'],
  ['凭证 号码', " 'ＰＺ０７", 'PZ07'],
  ['银行凭证号', `A${'7'.repeat(64)}`, '7'.repeat(64)],
  ['企业自制凭证号', 'RT7K2M9QX4B1ZD', null],
  ['凭证种类', '1', null],
  ['凭证号', '000000000', null],
  ['凭证号', '--', null],
  ['凭证号', null, null],
  ['凭证号', '1100 2200 3300', null],
  ['凭证号', cardNo(7), null],
] as const;

describe('bank: the voucher number of a row', () => {
  for (const [heading, cell, expected] of CASES)
    it(`TRL-1 “${cell}” under ${heading} gives ${expected}`, () => {
      expect(findVoucherNo([{ name: null, heading }], [cell], [null, ACCOUNT])).to.equal(expected);
    });

  it('TRL-1 a column that a person has assigned is read only as that column', () => {
    expect(findVoucherNo([{ name: 'serialNo', heading: '凭证号' }], ['451207'], [])).to.equal(null);
  });
});
