/** The headings of three banks' result files. Their row numbers and purposes need no column. */
import { expect } from 'chai';
import { RESULT_COLUMNS } from '../../../src/actions/payments/results/result-columns.ts';
import { readTable } from '../../../src/files/read-table.ts';

const PAYMENT = ['payeeAccountNo', 'holder', 'amount'];
const RESULT = ['paymentResult', 'failureReason', 'paidTime'];

async function namesOf(headings: string) {
  const bytes = Buffer.from(`${headings}\n${headings.replace(/[^,]+/g, '1')}`);
  await using table = await readTable({ bytes }, RESULT_COLUMNS);
  return table.layout.columns.map(({ name }) => name);
}

describe('results: the banks’ headings', () => {
  for (const [bank, headings, purpose] of [
    ['CCB', '序号,收款账号,收款户名,金额,用途,交易状态,失败原因,交易日期', [null]],
    ['ICBC', '顺序号,收款账号,收款账号名称,金额,汇款用途,指令状态,银行反馈信息,日期', [null]],
    ['ABC', '编号,收款方账号,收款方户名,金额,处理结果,失败原因,交易日期', []],
  ] as const)
    it(`PAY-14 the results of ${bank} need no assignment`, async () => {
      expect(await namesOf(headings)).to.deep.equal([null, ...PAYMENT, ...purpose, ...RESULT]);
    });

  it('PAY-14 a more exact heading comes first', async () => {
    const names = await namesOf('指令状态,银行反馈信息,日期,处理结果,失败原因,交易日期');
    expect(names).to.deep.equal([null, null, null, ...RESULT]);
  });
});
