/** Which words of a file say that something has ended, and which are hints. */
import { expect } from 'chai';
import { findEnd, saysHint } from '../../src/domain/imports/remarks.ts';

const OWN_ENDS = {
  account: `状态=已销户 账户状态=冻结 银行卡状态=已挂失 新卡状态=已注销 当前使用情况=停用 是否已销户=是 是否有效=无效
    备注=2025年已销户 备注2=作废 状态（正常/销户）=销户 是否注销(Y/N)=Y Status=已销户 (F)=已销户`,
  lease: `合同状态=已解约 履约情况=合同已终止 电站状态=已拆除 屋顶现状=已拆迁 是否提前解约=是 解约原因=拆迁 合同=已作废
    运营状态=退出 情况说明=已退租`,
};
const OTHER_ENDS = {
  account: `变更原因=挂失 原卡状态=已销户 原卡是否注销=是 旧账户=已冻结 换卡事由=销户 状态（原卡）=已注销 变更前状态=停用
    上一张卡=作废 网银状态=停用 户口状态=注销 身份证状态=失效 合同状态=已作废 变更说明=挂失 备注=挂失 备注=合同已作废`,
  lease: `原合同=已作废 屋顶遮挡物=已拆除 旧协议是否终止=是 抵押状态=已解除 违建情况=已拆除 银行卡状态=已销户 发票=作废
    补充协议=已失效 原合同解约原因=拆迁 备注=账户已注销`,
};

describe('imports: ends and hints in a file', () => {
  for (const subject of ['account', 'lease'] as const) {
    const expectAll = (cases: string, isCertain: boolean) => {
      for (const pair of cases.split(/\s+/)) {
        const [heading, cell] = pair.split('=');
        expect(findEnd(subject, heading!, cell!)?.isCertain, pair).to.equal(isCertain);
      }
    };
    it(`IMP-37 the ${subject} has certainly ended if its own status says so`, () =>
      expectAll(OWN_ENDS[subject], true));
    it(`IMP-37 the end of something other than the ${subject} is found, but is not certain`, () =>
      expectAll(OTHER_ENDS[subject], false));
  }

  it('IMP-25 headings, instructions and examples are hints', () => {
    const hints = `电站编号 发电户号 必填且不重复 必填,最多32位 例:WY-0001 如:WY001 示例001 示例编号001 编号如WY001
      电站编号(13位) 说明1:每户一行 唯一编号(1-32) e.g.WY-1 Example-1`;
    expect(hints.split(/\s+/).filter((text) => !saysHint(text))).to.deep.equal([]);
  });

  it('IMP-25 a station number may contain a word of a hint', () => {
    const numbers =
      '齐河编号001 编号:17 编码A-07 齐河编号十二 示例村12号 唯一村3号 如东编号5 齐河001(重复) 齐河3站号';
    expect(numbers.split(' ').filter(saysHint)).to.deep.equal([]);
  });
});
