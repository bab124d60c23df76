/** Which cells of unread columns are asked about. A case is written as `heading=cell`. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { findExportedHeadings } from '../../src/domain/imports/exported-headings.ts';
import {
  areFreeTexts,
  areNames,
  type RowClaim,
  readingUnread,
} from '../../src/domain/imports/unread-cells.ts';

const cells = { householdName: '郑成功', rent: '286.30', amount: '286.30' };

function read(claim: RowClaim, one: string, more = {}) {
  const [heading, cell] = one.split('=');
  return readingUnread(heading!)(cell!, { claim, cells: { ...cells, ...more } });
}

function expectCases(claim: RowClaim, cases: Record<string, readonly string[]>) {
  const wrong = Object.entries(cases).flatMap(([expected, lines]) =>
    lines
      .flatMap((line) => line.split(' '))
      .filter((one) => (read(claim, one)?.is ?? 'harmless') !== expected),
  );
  expect(wrong).to.deep.equal([]);
}

describe('imports: the cells of unread columns', () => {
  it('IMP-71 a bill’s numbers, names, places and dates of printing are harmless, and nothing else is', () => {
    expectCases('DUE', {
      harmless: [
        '序号=12 乡镇=示例镇 村=东柳村 联系电话=0000-0000000 经办人=小林 项目公司=示例新能源有限公司 收款人=郑成功',
        '打印日期=2026-10-03 制表人=王芳 账单编号=ZD2026090001 组件数量=33 单价(元/块/年)=60 装机容量=11kW 发电量=1023.5',
        '开户行=示例农村商业银行 应付金额=286.3 扣款金额=0.00 扣款金额=- 其他=0 是否冻结=否 付款状态=未支付 状态=正常',
        '结算单号=JS001 持卡人=王小二 银行卡号=6217009900045600102 租金(大写)=贰佰捌拾陆元叁角',
        '备注=9月租金 备注=无 审核状态=审核通过 是否已发放=否 备注=第23期租金 备注=十一月份屋顶租赁费 计租开始日期=2026-09-01',
        '结算方式=按月结算 付款方式=季付(银行转账) 支付方式=BANK_CARD_MONTHLY 金额单位=元 币种=CNY',
      ],
      figure: [
        '扣款金额=100.00 实付金额=286.30 应付金额=186.30 维修费=-50 代扣个税=¥12.5 其他=100 付款日期=2026-10-03',
        '应付金额=- 应付金额=/ 发放比例=0 应付金额=0.00 实发金额=0 (F)=100.00 金额(扣款)=286.30 银行流水号=20261003000017 Withheld=100',
      ],
      state: [
        '领取情况=已领取 是否支付=否 发放标志=0 是否发放=是 是否发放=√ 付款状态=1 付款状态=0 是否有效=否 状态=作古 备注=已付现金 乡镇=已停发',
        '冻结状态=生效 处理=暂缓 序号=扣100 备注=本月扣款50元',
      ],
      word: [
        'Paid=Yes 签收=√ 领款人=郑成功 类别=乙 停发期间=第三季度 备注=老人作古 档位=02',
        '结算方式=抵电费 支付方式=现金 单位=万元 币种=美元',
      ],
    });
  });

  it('IMP-71 beside a payment, only a cell that agrees with it or is usual at banks is harmless', () => {
    expectCases('PAID', {
      harmless: [
        '顺序号=1 币种=人民币 收款账号开户行=中国农业银行示例支行 联行行号=103100000026 付款户名=示例新能源有限公司 手续费=2.00',
        '附言=10月租金RT000000000001郑成功 备注=RT000000000001 用途=补发9月租金 提交时间=09:15:02 凭证号=000123 借贷标志=借',
        '返回码=0000 返回信息=交易成功 到账状态=已到账 退票标志=否 授权状态=已授权 是否跨行=是 是否到账=是 领取情况=已领取',
      ],
      state: [
        '返回码=E0213 返回码=9999 授权状态=待授权 到账状态=处理中 到账标志=0 返回信息=账户异常 附言=款项在途',
        '退票状态=成功 摘要=挂失 是否到账=否 审核状态=审核不通过',
      ],
      word: ['返回值=1001 银行答复=请联系柜台 异常编号=E0213 交易类型=预约'],
      figure: ['退票日期=2026-12-03 实际到手=186.30 预计到账日期=2026-12-20'],
    });
  });

  it('IMP-71 beside a failure, a reason is asked about, and its code only if no reason is read', () => {
    expectCases('FAILED', {
      harmless: ['到账状态=未到账 银行状态=失败 是否到账=否 附言=RT000000000001'],
      state: [
        '错误信息=请联系柜台 返回码=E0213 返回码=0000 到账状态=已到账 到账状态=待入账 其他=交易超时 摘要=主机无应答 用途=状态不详',
      ],
    });
    expect(read('FAILED', '返回码=E0213', { failureReason: '账户已挂失' })).to.equal(null);
    expect(read('FAILED', '返回码=TIMEOUT', { failureReason: '余额不足' })).to.not.equal(null);
  });

  it('IMP-71 a statement’s texts about its business are harmless, and an amount or a party is not', () => {
    expectCases('MOVED', {
      harmless: [
        '记账时间=00:10:02 交易时间=091502 币别=人民币 交易名称=退汇 交易摘要=代扣税款 渠道=网上银行 网点名称=---- 日志号=3301245871',
        '交易代码=A01 借/贷=贷 收(付)方开户行名=农业银行 冲账标志=N',
        '对方开户机构=中国建设银行 对方省市=山东省 交易行名=城东支行 企业流水号=A17 凭证种类=电子转账凭证 交易状态=成功 钞汇标志=钞',
      ],
      figure: ['记账金额(收入)=20,000.00 客户账号=41050199000000007731'],
      word: ['对手信息=青禾供电公司 对手信息=郑成功的店'],
      state: ['交易状态=已冲正 冲正标志=1'],
    });
  });

  it('IMP-72 a text stays the same value in another month, and a code or an amount in it does not', () => {
    const keyOf = (cell: string) => read('PAID', `说明=${cell}`)!.key;
    expect(keyOf('2026年9月走柜台RT000000000001')).to.equal(keyOf('2026年10月走柜台RT000000000002'));
    expect(read('DUE', '凭证号=记-101')).to.deep.equal(read('DUE', '凭证号=记-102'));
    expect(keyOf('E0213')).not.to.equal(keyOf('E0214'));
    expect(keyOf('少发5元')).not.to.equal(keyOf('少发500元'));
  });

  it('IMP-72 names and many different texts share an answer, and categories do not', () => {
    const many = Array.from({ length: 21 }, (_, at) => `第${at}区`);
    const columns = [['张伟', '李芳'], many, ['甲', '乙'], ['全额', '全额', '常规'], ['e1', 'e2']];
    const shared = columns.map((keys) => areNames(keys) || areFreeTexts('片区', keys));
    expect(shared).to.deep.equal([true, true, false, false, false]);
    expect(areFreeTexts('备注', many), 'each remark has its own answer').to.equal(false);
  });

  it('IMP-71 every heading of our exports is known, but only in an export', () => {
    const lines = readFileSync(new URL('../contracts/downloads.txt', import.meta.url), 'utf8').split('\n');
    for (const list of ['partner-bills', 'platform-bills', 'payment-orders/:id/bills', 'earlier-payments']) {
      const at = lines.indexOf(`GET /${list}`);
      for (const headings of [3, 4].map((below) => lines[at + below]!.trim().split(', ')))
        expect(findExportedHeadings(headings)).to.deep.equal(headings);
    }
    expect(findExportedHeadings(['合作方站号', '账期', '租金', '已付金额'])).to.deep.equal([]);
  });
});
