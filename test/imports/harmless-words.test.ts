/** Which headings, titles and cycles of a ledger need no question. */
import { expect } from 'chai';
import { classOfColumn, isHarmlessTitle } from '../../src/domain/imports/harmless-words.ts';
import { cycleOfWord } from '../../src/domain/imports/presets.ts';

describe('imports: harmless words', () => {
  it('IMP-37 a heading is harmless only as a whole', () => {
    const classes = (headings: string) => [...new Set(headings.split(' ').map(classOfColumn))];
    expect(classes('运维人员 村 装机容量（kW） 户主身份证号 电表号')).to.deep.equal(['harmless']);
    expect(classes('运维扣款 村提留 容量(计租) 收款人身份证号 (F)')).to.deep.equal(['unknown']);
    expect(classes('备注2 合作状态 是否已付')).to.deep.equal(['remarks']);
  });

  it('IMP-37 a title is harmless if it only names the table, a place, an author or a total', () => {
    const names =
      'Sheet1 双河镇 晖禾新能源2026年12月租金台账 付款账户模板 stations-template 被拒绝的行-17 Total,120 共3户 东沟村小计120';
    expect(names.split(' ').filter((title) => !isHarmlessTitle(title))).to.deep.equal([]);
    const statements = '已回购 双河镇全款户 租金付清名单 以下转给二号公司 合计（不含停租） 自购电站';
    expect(statements.split(' ').filter(isHarmlessTitle)).to.deep.equal([]);
  });

  it('IMP-38 a cycle is preset only from a whole word', () => {
    const known = {
      月结: 'LAST_MONTH',
      每3个月: 'LAST_QUARTER',
      六个月一付: 'HALF_YEAR',
      按年支付: 'LAST_YEAR',
    };
    expect(Object.keys(known).map(cycleOfWord)).to.deep.equal(Object.values(known));
    expect(
      '每年年初支付 一年两次 5年一付 每4个月 季度预付 首年月付'.split(' ').filter(cycleOfWord),
    ).to.deep.equal([]);
  });
});
