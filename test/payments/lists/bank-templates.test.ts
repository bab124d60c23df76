/** Banks' forms are read, and filled with three transfers, without a database. All people and numbers are invented. */
import { readFile } from 'node:fs/promises';
import { expect } from 'chai';
import { proposeLayout } from '../../../src/actions/payments/lists/bank-templates.ts';
import { isSameBank } from '../../../src/domain/payees/banks.ts';
import { BANK_PRESETS } from '../../../src/domain/payments/lists/bank-presets.ts';
import { faultOfAmounts, type TemplateLayout } from '../../../src/domain/payments/lists/bank-template.ts';
import { faultOfValues, rowsOfBatch, sampleOf } from '../../../src/domain/payments/lists/batch-rows.ts';
import type { ColumnContent } from '../../../src/domain/payments/lists/column-words.ts';
import { proposeColumn } from '../../../src/domain/payments/lists/template-headings.ts';
import { writeForm } from '../../../src/files/write/form.ts';

const PAYER = {
  holder: '柳溪阳光',
  accountNo: '41050199000000003162',
  bankName: '建行柳溪支行',
  bankCode: null,
  customerNo: '2200001234',
  day: '2026-11-09',
};
const TRANSFERS = [
  ['葛春来', '6217009900012300105', '中国建设银行柳溪支行', '286.30'],
  ['𠮷秀英', '6221889900012300201', '中国邮政储蓄银行柳溪营业所', '1140.00'],
  ['阿不都·热合曼', '6228489900012300309', '中国农业银行柳溪支行', '73.55'],
].map(([holder, accountNo, bankName, amount], at) => ({
  holder: holder!,
  accountNo: accountNo!,
  bankName: bankName!,
  amount: amount!,
  ...(at === 0 ? { bankCode: '105100000017', province: '河南省', city: '安阳市' } : { bankCode: null }),
  lineNo: at + 1,
  reference: `RT00000000000${at + 1}`,
  purpose: `RT00000000000${at + 1} 10月租金`,
}));
const HEADINGS = '账号,户名,金额';
const EXAMPLE = '6217009900000000000,示例,100.00';

const propose = (lines: readonly string[]) => proposeLayout(Buffer.from(lines.join('\r\n')));
const proposeFile = async (name: string) =>
  proposeLayout(await readFile(new URL(`templates/${name}`, import.meta.url)));
const faultOf = (layout: TemplateLayout) => sampleOf(layout, PAYER).fault?.en;
const assign = (layout: TemplateLayout, ...contents: ColumnContent[]) => ({
  ...layout,
  columns: layout.columns.map((column, at) => ({ ...column, content: contents[at]! })),
});

async function linesOf(layout: TemplateLayout): Promise<string[]> {
  expect(faultOf(layout)).to.equal(undefined);
  const bytes = await writeForm(
    { ...layout, format: 'txt', encoding: 'utf-8' },
    rowsOfBatch(layout, PAYER, TRANSFERS),
  );
  return bytes.toString().trimEnd().split('\r\n');
}

describe('payment: banks’ templates', () => {
  it('TRF-10 a template with only an example writes no headings', async () => {
    const layout = await proposeFile('no-headings.txt');
    expect((await propose(['1|6217009900000000000|示例|1,000.00'])).delimiter).to.equal('|');
    expect(faultOf(layout)).to.include('Payee’s account');
    expect(
      await linesOf(assign(layout, 'LINE_NO', 'PAYEE_ACCOUNT', 'PAYEE_HOLDER', 'AMOUNT', 'PURPOSE')),
    ).to.deep.equal([
      '1|6217009900012300105|葛春来|286.30|RT000000000001 10月租金',
      '2|6221889900012300201|𠮷秀英|1140.00|RT000000000002 10月租金',
      '3|6228489900012300309|阿不都·热合曼|73.55|RT000000000003 10月租金',
    ]);
  });

  for (const [name, count, beginnings] of [
    ['title-and-headings.csv', 5, ['批量付款', '序号', '1,6217009900012300105,葛春来,286.30']],
    ['total-and-count-above.csv', 7, ['审核方式,1', '总金额,1499.85', '总笔数,3']],
    [
      'transfer-form-of-ccb.csv',
      4,
      [
        '*序号',
        '1,41050199000000003162,柳溪阳光,01,6217009900012300105,葛春来,中国建设银行柳溪支行,105100000017,RT000000000001,286.30',
        '2,41050199000000003162,柳溪阳光,02,6221889900012300201,𠮷秀英',
      ],
    ],
  ] as const)
    it(`TRF-4 TRF-10 ${name} needs no choice`, async () => {
      const lines = await linesOf(await proposeFile(name));
      expect(lines).to.have.length(count);
      expect(beginnings.map((text, at) => lines[at]!.slice(0, text.length))).to.deep.equal(beginnings);
    });

  it('TRF-10 a text form counts in fen, and keeps its codes, its last bars and its end', async () => {
    const headings =
      '#币种|日期|明细标志|顺序号|付款帐号|收款账号省份|收款账号地市|收款帐号|收款帐号名称|金额|';
    const notes = ['#总计信息', '#注意：本文件中的金额均以分为单位！', '#币种|日期|总计标志|总金额|总笔数|'];
    const example = 'RMB|20110701|2|1|1200000000000000001|某省|某市|6222000000000000001|示例|1|';
    const lines = await linesOf(
      await propose([...notes, 'RMB|20110701|1|1|1|', '#明细指令信息', headings, example, '*']),
    );
    expect(lines.toSpliced(7, 2)).to.deep.equal([
      ...notes,
      'RMB|20261109|1|149985|3|',
      '#明细指令信息',
      headings,
      'RMB|20261109|2|1|41050199000000003162|河南省|安阳市|6217009900012300105|葛春来|28630|',
      '*',
    ]);
    expect((await linesOf(await propose([...notes, '#明细指令信息', headings])))[3]).to.equal(
      '|20261109||149985|3',
    );
  });

  it('TRF-11 a column has the customer number, or bank code and branch together', async () => {
    const layout = await propose([
      '客户号,收款账号,收款人姓名,交易金额（分）,子付款账户开户行名,支付行号&支付行名称',
    ]);
    expect((await linesOf(layout))[1]).to.equal(
      '2200001234,6217009900012300105,葛春来,28630,,105100000017&中国建设银行柳溪支行',
    );
    expect(sampleOf(layout, { ...PAYER, customerNo: null }).fault!.en).to.include('customer number');
  });

  const AROUND: Readonly<Record<string, string>> = {
    '总金额,\n总笔数,': '总金额,1499.85\n总笔数,3',
    '总笔数：,1,总金额（元）：,,100': '总笔数：,3,总金额（元）：,,1499.85',
    '总金额：100.00元  总笔数：1': '总金额：1499.85元  总笔数：3',
    '总金额：  总笔数：': '总金额： 1499.85 总笔数：3',
    '本批共1笔，合计100.00元': '本批共3笔，合计1499.85元',
    '合计：1笔': '合计：3笔',
    '总金额(分),10000': '总金额(分),149985',
    '总笔数,总金额\n1,100': '总笔数,总金额\n3,1499.85',
    '付款账号,总笔数,总金额\n4100000000000000001,1,100.00':
      '付款账号,总笔数,总金额\n41050199000000003162,3,1499.85',
    '付款账号：4100000000000000001,日期：2011-07-01': '付款账号：41050199000000003162,日期：2026-11-09',
    '付款户名,某公司,客户号,1234567890': '付款户名,柳溪阳光,客户号,2200001234',
    '合计,1,100.00': '合计,3,1499.85',
    '1,100.00,2011年7月1日': '3,1499.85,2026年11月09日',
    'T,1,100': 'T,3,1499.85',
  };
  for (const [given, written] of Object.entries(AROUND))
    it(`TRF-10 ${JSON.stringify(given)} gets the batch’s values, above and below, with and without headings`, async () => {
      for (const table of [[HEADINGS, EXAMPLE], [EXAMPLE]]) {
        const write = async (lines: string[]) =>
          linesOf(assign(await propose(lines), 'PAYEE_ACCOUNT', 'PAYEE_HOLDER', 'AMOUNT'));
        const length = table.length + 2;
        expect((await write([given, ...table])).slice(0, -length).join('\n')).to.equal(written);
        expect((await write([...table, given])).slice(length).join('\n')).to.equal(written);
      }
    });

  it('TRF-10 remarks above stay, remarks and numbered rows below go, and an empty total stands under the amounts', async () => {
    const above = ['版本号,1.00', '每批总笔数不超过1000笔，单笔不超过5万元', '总金额：必填', '金额精确到分'];
    const lines = await linesOf(
      await propose([
        ...above,
        `序号,${HEADINGS}`,
        '1,,,0.00',
        '合计,,,',
        '制表人：,,日期：',
        '说明：请删除示例',
      ]),
    );
    expect(lines.toSpliced(4, 4)).to.deep.equal([...above, '合计,,,1499.85']);
  });

  it('TRF-10 a template that cannot be filled is refused with the cause', async () => {
    for (const [cause, ...lines] of [
      ['万元', '账号,户名,金额（万元）'],
      ['万元', HEADINGS, '单位：万元'],
      ['美元', '币种：美元', HEADINGS],
      ['*协议编号', `*协议编号,${HEADINGS}`],
      ['{{?}}', '金额大写：壹佰元整', HEADINGS],
      ['{{?}}', '1,1,100.00', HEADINGS, EXAMPLE],
      ['****0001', '协议,4100000000000000001', HEADINGS],
    ])
      expect(await propose(lines).then(faultOf, (error) => error.detail.en), lines[0]).to.include(cause);
    const inYuan = await propose(['账号,户名,金额（元）']);
    expect(faultOf(assign(inYuan, 'PAYEE_ACCOUNT', 'PAYEE_HOLDER', 'AMOUNT_IN_FEN'))).to.include('yuan');
    expect(faultOf({ ...inYuan, footerRows: [['62170099{{年}}{{月}}{{日}}']] })).to.include('long number');
  });

  it('TRF-10 an example total in a sentence, beside a plain label or in a record never reaches a file', async () => {
    for (const above of ['本批共2笔，合计人民币800元', '应发合计,800', '人数,2,金额,800'])
      expect((await linesOf(await propose([above, '账号,户名,金额'])))[0], above).to.include('1499.85');
    expect(faultOf(await propose(['H|2|80000|20160101', HEADINGS, EXAMPLE, EXAMPLE]))).to.include('{{?}}');
  });

  it('TRF-10 a stored template is unfit for an example total or another unit, and for nothing else', () => {
    const isUnfit = (...rows: string[]) =>
      faultOfAmounts({ ...BANK_PRESETS.CCB, titleRows: rows.map((row) => row.split(',')) }) !== null;
    for (const given of [...Object.keys(AROUND).filter((text) => /总|计|\./.test(text)), '单位：分'])
      expect(isUnfit(...given.split('\n')), given).to.equal(true);
    expect(isUnfit('审核方式,1', '客户号,1234567890', '日期,20110701', '单位：元')).to.equal(false);
  });

  it('TRF-10 a heading says in many ways that it counts in fen', async () => {
    const contentOf = async (heading: string) =>
      (await propose([`账号|户名|${heading}`])).columns[2]!.content;
    for (const heading of [
      '金额（单位：分）',
      '金额(分，整数)',
      '金额/分',
      '*交易金额(以分为单位)',
      'Amount (cents)',
    ])
      expect(await contentOf(heading), heading).to.equal('AMOUNT_IN_FEN');
    expect((await linesOf(await propose(['总金额,1.00', '账号,户名,金额(分)'])))[0]).to.equal(
      '总金额,1499.85',
    );
    expect(await contentOf('金额（元，精确到分）')).to.equal('AMOUNT');
  });

  it('TRF-4 a heading may state the codes for the own bank and for others', () => {
    for (const heading of [
      '行别（1-本行 2-他行）',
      '跨行标识（建行填1，他行填2）',
      '类型(2:跨行;1:行内)',
      '行别(本行:1 他行:2)',
    ])
      expect(proposeColumn(heading), heading).to.include({ content: 'SAME_BANK', text: '1', otherText: '2' });
  });

  it('TRF-4 a heading that asks for the same bank may spell out the bank’s name', () => {
    for (const heading of ['是否农行账户', '是否农业银行', '是否中国建设银行账户'])
      expect(proposeColumn(heading), heading).to.include({ content: 'SAME_BANK', text: '是' });
    expect(proposeColumn('是否其他银行').content).to.equal('CONSTANT');
  });

  it('TRF-11 only a purpose is cut, and never within its reference', async () => {
    for (const [limit, purpose] of Object.entries({
      '18个字': 'RT000000000001 10月',
      '30字节': 'RT000000000001',
      '10个汉字': '10月租金',
    }))
      expect((await linesOf(await propose([`${HEADINGS},用途（最多${limit}）`])))[1]!.split(',')[3]).to.equal(
        purpose,
      );
    const layout = await propose([HEADINGS]);
    const columns = layout.columns.with(1, { ...layout.columns[1]!, lengthMax: 3 });
    expect(faultOfValues({ ...layout, columns }, PAYER, TRANSFERS)!.en).to.include('阿不都·热合曼');
  });

  it('TRF-11 a required place is the payee’s, or else the template’s', async () => {
    const layout = await propose([`${HEADINGS},*收款人所在省`]);
    expect(faultOfValues(layout, PAYER, TRANSFERS)!.en).to.include('𠮷秀英');
    const columns = layout.columns.with(3, { ...layout.columns[3]!, text: '山东省' });
    expect((await linesOf({ ...layout, columns })).slice(1).map((line) => line.split(',')[3])).to.deep.equal([
      '河南省',
      '山东省',
      '山东省',
    ]);
  });

  it('TRF-2 a joint-stock bank is the same under both its names, and two rural banks are not', () => {
    const branch = (bankName: string, bankCode: string | null = null) => ({ bankName, bankCode });
    expect(isSameBank(branch('中国民生银行城东支行'), branch('民生银行'))).to.equal(true);
    for (const [short, whole] of [
      ['邮政城东支行', '中国邮政储蓄银行'],
      ['河南省中行某支行', '中国银行'],
      ['浦发银行', '上海浦东发展银行郑州分行'],
      ['广发银行', '广东发展银行'],
    ] as const)
      expect(isSameBank(branch(short), branch(whole)), short).to.equal(true);
    expect(isSameBank(branch('浦发银行'), branch('广发银行'))).to.equal(false);
    expect(isSameBank(branch('城东支行', '305100000013'), branch('西关支行', '305100001016'))).to.equal(true);
    expect(
      isSameBank(branch('青山农商银行', '402100000018'), branch('柳溪农商银行', '402100000026')),
    ).to.equal(false);
  });
});
