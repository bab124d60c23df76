import { expect } from 'chai';
import { chunkRanges, inRanges, mergeAdjacent } from '../../src/store/row-ranges.ts';
import { Places } from '../support/database/tables.ts';

const range = (firstRowNo: number, lastRowNo: number, pushId = '9') => ({ pushId, firstRowNo, lastRowNo });

describe('store: ranges of pushed rows', () => {
  it('STA-1 STA-12 ranges are joined only if they belong to one push and no row lies between them', () => {
    expect(
      mergeAdjacent([range(8, 8, '10'), range(7, 7), range(3, 5), range(4, 4), range(1, 2)]),
    ).to.deep.equal([range(1, 5), range(7, 7), range(8, 8, '10')]);
  });

  it('STA-7 STA-8 groups are filled in the given order, and each row is in exactly one of them', () => {
    expect(chunkRanges([range(9, 9), range(1, 6), range(1, 2, '10')], 3)).to.deep.equal([
      [range(9, 9), range(1, 2)],
      [range(3, 5)],
      [range(6, 6), range(1, 2, '10')],
    ]);
  });

  it('the condition can be combined with others, and is false without ranges', () => {
    expect(inRanges(Places, [range(1, 2), range(4, 5)]).text).to.match(/^\(\(.+\) OR \(.+\)\)$/);
    expect(inRanges(Places, []).text).to.equal('FALSE');
  });
});
