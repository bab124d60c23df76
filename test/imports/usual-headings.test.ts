/** The usual headings that are read beside those of the templates. */
import { expect } from 'chai';
import { readInContext } from '../../src/actions/imports/headings-in-context.ts';
import { stationsKind } from '../../src/actions/stations/import/import-stations.ts';
import { LIKELY_ANSWERS } from '../../src/domain/imports/doubt.ts';
import { classOfColumn } from '../../src/domain/imports/harmless-words.ts';
import { readTable } from '../../src/files/read-table.ts';

async function layoutOf(row: Record<string, string>, answers = {}) {
  const bytes = Buffer.from(`电站编号,${Object.keys(row)}\nA1,${Object.values(row)}`);
  await using table = await stationsKind.readTable!(
    (columns, own) => readInContext('stations', own, (all) => readTable({ bytes }, columns, all)),
    { answers },
  );
  return table.layout;
}

const nameOf = async (heading: string, cell: string) =>
  (await layoutOf({ [heading]: cell, '单价(元/块/年)': '36' })).columns[1]!.name;

const OF_REGISTER = {
  phone: '业主手机号 户主手机号码 农户联系电话 客户电话 联系人电话 联系电话1 电话（必填） Mobile 电话Phone',
  idNumber: '业主身份证号码 农户身份证 客户证件号 身份证件号码 公民身份号码',
  county: '所属县 区县名称 县（市、区） 区/县',
  township: '所在镇 街道 乡镇名称 乡镇（街道）',
  village: '自然村 所在村庄 村名称 社区 村（社区）',
  address: '户主地址 安装地点 通讯地址 业主家庭住址',
  contractNo: '协议号 租赁协议编号 合同号码',
};
const OF_LEASE = [
  ['panels', '30', '板数 片数 光伏板数量 光伏组件数量 组件片数 板子数量 板数（块） 实装块数'],
  [
    'firstDay',
    '2023-01-01',
    '合同起始日 租赁起始日期 协议开始时间 合同生效日期 租金起算日 起始日期 start_date',
  ],
  ['lastDay', '2042-12-31', '合同到期日 计租截止日期 结束日期 end_date'],
  ['householdName', '罗占民', '房主 出租人 业主名称'],
] as const;

describe('imports: usual headings', () => {
  for (const [field, headings] of Object.entries(OF_REGISTER))
    it(`REG-3 IMP-37 a heading of the ${field} is both harmless and read`, async () => {
      for (const heading of headings.split(' ')) {
        expect(await nameOf(heading, '1'), heading).to.equal(field);
        if (heading !== '电话Phone') expect(classOfColumn(heading), heading).to.equal('harmless');
      }
    });

  it('REG-3 another person’s ID number is neither read nor harmless', async () => {
    for (const heading of ['联系人身份证号', '收款人身份证号'])
      expect([await nameOf(heading, '1'), classOfColumn(heading)]).to.deep.equal([null, 'unknown']);
  });

  it('REG-3 of two columns for one detail, the usual one is stored and the other is named', async () => {
    const { columns, notes } = await layoutOf({ 自然村: '前营', 行政村: '东王村' });
    expect(columns.map(({ name }) => name)).to.deep.equal(['platformStationNo', null, 'village']);
    expect(notes.map(({ en }) => en).join()).to.include('“自然村” is not stored');
  });

  for (const [name, cell, headings] of OF_LEASE)
    it(`IMP-39 further headings are read as ${name}`, async () => {
      for (const heading of headings.split(' ')) expect(await nameOf(heading, cell), heading).to.equal(name);
    });

  it('IMP-39 a count of something else, or a second start, is not read', async () => {
    for (const heading of ['逆变器数量', '安装数量', '数量', '损坏块数'])
      expect(await nameOf(heading, '2'), heading).to.equal(null);
    const { columns } = await layoutOf({
      合同起始日: '2023-01-01',
      租金起算日: '2023-06-01',
      年租金: '1200',
    });
    expect(columns.map(({ name }) => name)).not.to.include('firstDay');
  });

  it('IMP-19 IMP-27 the price of our English export presets rent plans', async () => {
    const row = { 'Lease from': '2023-01-01', Panels: '30', 'Price per panel per year': '36' };
    const { questions } = await layoutOf(row, LIKELY_ANSWERS);
    expect(questions![0]).to.include({ code: 'RENT_PLANS', likely: 'take' });
  });
});
