/** How much of a batch a result file answers, and what two files share. */
import { expect } from 'chai';
import { compareWithBatch, findOverlap } from '../../../src/domain/payments/results/answered-batches.ts';

describe('results: the batches that a file answers', () => {
  /** The second transfer pays two bills. */
  const BILLS = [
    { lineNo: 1, orderBillId: 'a', amount: '100.00' },
    { lineNo: 2, orderBillId: 'b', amount: '110.00' },
    { lineNo: 2, orderBillId: 'c', amount: '105.00' },
    { lineNo: 3, orderBillId: 'd', amount: '120.00' },
  ];
  /** Each letter is a bill with a row in the file. */
  const fileOf = (booked: string, known = '', paymentOrderId = '1', batchNo = 1) => ({
    paymentOrderId,
    batchNo,
    ...compareWithBatch(BILLS, new Map([...booked, ...known].map((id) => [id, booked.includes(id)]))),
  });

  it('IMP-53 a transfer is missing unless each of its bills has a row', () => {
    expect(fileOf('abcd')).to.deep.include({
      transferCount: 3,
      missingCount: 0,
      bookedLines: [{ first: 1, last: 3 }],
    });
    expect(fileOf('ad')).to.include({ missingCount: 1, missingAmount: '215.00' });
    expect(fileOf('abd')).to.include({ missingCount: 1, missingAmount: '105.00' });
    expect(fileOf('a', 'bcd')).to.include({ missingCount: 0 });
  });

  it('IMP-53 two files count a transfer twice only if both would book it', () => {
    expect(findOverlap([fileOf('abcd')], [fileOf('abcd')])).to.equal('transfers');
    expect(findOverlap([fileOf('ad')], [fileOf('d')])).to.equal('transfers');
    expect(findOverlap([fileOf('ad')], [fileOf('bc')])).to.equal('batch');
    expect(findOverlap([fileOf('a', 'bc')], [fileOf('d', 'bc')])).to.equal('batch');
    expect(findOverlap([fileOf('abcd')], [fileOf('abcd', '', '2'), fileOf('abcd', '', '1', 2)])).to.equal(
      null,
    );
  });
});
