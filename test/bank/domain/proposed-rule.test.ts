import { expect } from 'chai';
import { proposeRule } from '../../../src/domain/bank/proposed-rule.ts';

describe('the proposed rule for other business', () => {
  const CASES = [
    ['岚汀融资租赁有限公司', '转账', 'counterparty', '岚汀融资租赁有限公司'],
    ['青禾县供电公司', '转账', 'counterparty', '供电公司'],
    ['岚汀电力有限公司青禾县供电分公司', null, 'counterparty', '供电分公司'],
    ['青禾供电设备厂', null, 'counterparty', '青禾供电设备厂'],
    [null, '代供电公司扣费', 'remark', '代供电公司扣费'],
    [null, null, 'remark', ''],
  ] as const;
  for (const [counterparty, remark, field, phrase] of CASES)
    it(`REC-14 proposes the ${field} “${phrase}” for the counterparty ${counterparty} and the text ${remark}`, () => {
      expect(proposeRule({ counterparty, remark })).to.deep.equal({ field, phrase });
    });
});
