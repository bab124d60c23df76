import { expect } from 'chai';
import { type BankResult, newBankResult } from '../../../../src/domain/payments/results/bank-result.ts';
import {
  findTeachingKey,
  isKnownAsFinal,
  isUncertainFailure,
} from '../../../../src/domain/payments/results/final-reasons.ts';
import { placeBankResults } from '../../../../src/domain/payments/results/place-bank-results.ts';

const listOf = (text: string) => text.trim().split(/\s*[|\n]\s*/);

const FINAL = listOf(`
  收款账户已销户 | 账户已注销 | 已销户 | 卡已挂失 | 收款人账户已被司法冻结 | 账户已止付 | 账户状态异常 | 对方账户状态不正常
  该卡为睡眠户 | 卡片已过期 | 账号户名不符 | 账号与户名不符 | 账号、户名不一致 | 户名不符 | 收款人名称有误 | 收款账号不存在
  卡号错误 | 无此账户 | 查无此户 | 收款行行号错误 | 超过收款卡当日入账限额 | 二类户日累计限额超限 | Ⅱ类账户超限额 | 金额超限
  付款账户余额不足 | 可用余额不足 | 账户****3445已销户 | 交易失败 | 交易失败：账户已销户。 | 户名不符，账号有误
  E0213 账户已挂失 | [E0213]账户已挂失 | 2041-户名不符 | 错误码：RJ01，错误信息：账号不存在 | 账户已销户(AC04) | 0213账户冻结
  处理结果：账户冻结或挂失
  Closed | Account closed | AC04 Closed account number | The beneficiary's account has been closed. | ACCOUNT_FROZEN
  card ****1234 is frozen | Card reported lost | Lost or stolen card | Name mismatch | Invalid account number
  Account name does not match | Unknown account | Account not found | Insufficient funds | Daily limit exceeded
  R01: insufficient balance | Wrong name | - | -- | 无 | N/A`);

const NEVER_FINAL = listOf(`
  交易结果未知 | 通讯超时，交易结果未知 | 账户已销户，结果待确认 | 超 时 | 对方行无应答 | 状态不明 | 银行处理中 | 交易成功 | 已入账
  通讯异常 | 已扣款 | 重复交易 | 0000 | ??? | Timeout | Request timed out | TIME_OUT | TIMEOUT01 账户已销户 | Outcome unknown
  No response from the bank | Account closed, pending | Success | Already paid`);

const TEACHABLE = listOf(`
  系统繁忙 | 其他 | 收款人已故 | 账户未销户 | 账户已销户，请联系开户行 | 账户已销户？ | 余额不足转人工 | 交易不成功 | E0213
  状态异常 | 收款行异常 | 已失效 | Expired | Suspended
  Account not closed | Account closed by mistake | Internal error | Unsuccessful`);

describe('results: final reasons', () => {
  it('RES-15 an empty reason and the ordinary causes are final, also with a bank’s code', () => {
    expect([null, '', ...FINAL].filter((one) => !isKnownAsFinal(one))).to.deep.equal([]);
  });

  it('RES-15 any other word makes a reason uncertain', () => {
    const cut = '账户已销户，'.repeat(50).slice(0, 255);
    expect([...NEVER_FINAL, ...TEACHABLE, cut].filter(isKnownAsFinal)).to.deep.equal([]);
  });

  it('RES-15 a timeout, an unknown outcome or a success can never be taught', () => {
    expect(NEVER_FINAL.filter((one) => findTeachingKey(one) !== null)).to.deep.equal([]);
    expect(TEACHABLE.filter((one) => findTeachingKey(one) === null)).to.deep.equal([]);
  });

  it('RES-15 a taught reason is recognised with other digits, but a bare code only with its own', () => {
    const taught = new Set(['E17 收款行拒收，流水 0012', '错误码 E0213', 'ERROR 51'].map(findTeachingKey));
    const isUncertain = (bankReason: string) =>
      isUncertainFailure(newBankResult({ outcome: 'FAILED', source: 'API', bankReason }), taught);
    expect(['E9 收款行拒收,流水 7', '错误码：e0213'].map(isUncertain)).to.deep.equal([false, false]);
    for (const reason of ['E17 收款行拒收，流水 0012，请查询', '错误码 E9999', 'ERROR 68', '超时'])
      expect(isUncertain(reason), reason).to.equal(true);
  });

  it('RES-9 RES-15 no other row of its file hides an uncertain failure, in any order', () => {
    const row = (fileRow: string, values: Partial<BankResult>) =>
      newBankResult({ outcome: 'FAILED', source: 'FILE', fileDigest: 'file', fileRow, ...values });
    const uncertain = row('2', { doubt: 'UNCERTAIN_FAILURE' });
    const history = { payments: [], failures: [] };
    const statusesOf = (...rows: BankResult[]) =>
      placeBankResults(
        { amount: '110.00', closedBecause: null, history, bankResults: [] },
        rows,
      ).ofArrivals.map(({ status }) => status);
    for (const [other, status] of [
      [row('3', {}), 'BOOKED'],
      [row('3', { outcome: 'PAID', amount: '110.00' }), 'OPEN'],
    ] as const) {
      expect(statusesOf(uncertain, other)).to.deep.equal(['OPEN', status]);
      expect(statusesOf(other, uncertain)).to.deep.equal([status, 'OPEN']);
    }
  });
});
