import { expect } from 'chai';
import { findDays, findRentMonths } from '../../../../src/domain/payments/results/traces.ts';

describe('results: traces of an earlier batch', () => {
  const daysIn = (text: string, heading = '备注') => findDays(text, heading, '2027-01-03');

  it('IMP-51 a date is found however it is written', () => {
    for (const text of [
      '2026-12-11 09:30',
      '20261211',
      '12/11/2026',
      '11.12.2026',
      '26-12-11',
      '12月11日',
      '提交日期：2026年12月11日',
    ])
      expect(daysIn(text), text).to.deep.equal(['2026-12-11']);
    expect(daysIn('46367', '委托日')).to.deep.equal(['2026-12-11']);
  });

  it('IMP-51 numbers, months and the start of a query are no dates of the batch', () => {
    for (const text of ['46367', '1211.50', '2026年10-12月租金', '6228480020261211001'])
      expect(daysIn(text), text).to.deep.equal([]);
    for (const text of [
      '1月3日',
      '2026-12-01 至 2027-01-03',
      '20261201-20270103',
      '起始日期：2026-12-20 截止日期：2027-01-03',
    ])
      expect(daysIn(text), text).to.deep.equal(['2027-01-03']);
  });

  it('IMP-51 the months of a purpose are compared without their years', () => {
    expect(
      ['RT000000000001 7-9月租金', '2026年07-09月份租金', '10月租金', '屋顶租金'].map(findRentMonths),
    ).to.deep.equal(['7-9月', '7-9月', '10月', null]);
  });
});
