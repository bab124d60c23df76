/** Asks before bills are imported whose file proposes an amount, while the partner's rent is paid in full (AMT-9). */

import { type Doubt, option } from '../../domain/imports/doubt.ts';
import { maskLongNumbers } from '../../domain/masked.ts';
import type { DoubtFinder } from '../imports/screened-kind.ts';
import { isUnpaidProposal } from '../ledger/bill-table.ts';

export const unpaidProposals: DoubtFinder = async (_store, _partnerOrgId, { layout, basis }) => {
  const column = basis === 'RENT' ? layout.columns.find(isUnpaidProposal) : undefined;
  const doubts = column === undefined ? [] : [doubtOf(maskLongNumbers(column.heading))];
  return async (rows) => rows.map(() => doubts);
};

/** No answer leaves the rows out, because it would be remembered for every later month. */
function doubtOf(heading: string): Doubt {
  return {
    question: {
      code: 'PROPOSAL_NOT_PAID',
      text: {
        en: `The file has “${heading}”, but this partner’s bills are paid by their rent. Should the rent be paid? If not, an admin must first change the partner’s payment basis.`,
        zh: `文件中有“${heading}”列，但该合作方的账单按租金付款。是否按租金付款？如果不是，请先由管理员更改该合作方的付款依据。`,
      },
      options: [option('take', 'Yes: import the bills, and pay their rent', '是，导入账单并按租金付款')],
      isRemembered: true,
    },
    finding: {
      en: `The rent would be paid instead of “${heading}”.`,
      zh: `将按租金付款，而不是按“${heading}”。`,
    },
  };
}
