/** Which headings, titles and cycles of a ledger need no question. */
import { expect } from 'chai';
import { classOfColumn, hasExpectedForm, isHarmlessTitle } from '../../src/domain/imports/harmless-words.ts';
import { cycleOfWord } from '../../src/domain/imports/presets.ts';

/** A heading, ordinary cells, and cells that need a question. */
const CELLS = [
  [
    '联系人',
    '本人|张三|付建国|房玉兰|欧阳明华|阿依古丽·买买提|李强（儿子）|儿子李强|其子|王会计|老刘|赵敏 19900000001|张三、李四|妻子：王芳，电话19900000002|村委会|Li Ming|无|/',
    '户主已去世，联系其子|户主已去世，找儿子|去世|张三（已故）|张三病故|房子卖了|房已卖|人没了|失联|新房主李四|租金给儿子|以后找他儿子要卡号|老人不在了|张三 停发|人走楼空|deceased|sold to Li',
  ],
  ['业务员', '王小明|刘经理|市场一部|admin', '客户要求退租|离职，合同有问题'],
  [
    '地址',
    '东王村12号|青禾县城关镇东沟村三组|拆迁安置小区3栋2单元501|村东头第二家|柳河乡，东王村|幸福路8号（小学对面）|柳河乡张家洼|12 Main Road',
    '房子已卖给邻居|东王村12号（已拆迁）|东王村12号，房屋倒塌|东王村，户主进城跟儿子住|卖给邻居家|现在归他侄子所有|东王村5号（房屋易主）|House sold',
  ],
  ['区县', '未央区|故城县|无为市|新县|长清', '已迁出|不再合作'],
  ['自然村', '不老屯村|付家庄|转山|停弦渡|卖酒坊村|死水湾|前营|王楼3组', '整村拆迁|搬走了|纠纷中'],
  [
    '联系电话',
    '19900000001|199 0000 0001|0531-8000000|+86 19900000001|19900000001/19900000002|19900000001（儿子）|19900000001 李强|199****0001',
    '19900000001（新房主）|19900000001 人已不在|去世|19900000001 钱打到儿子卡上|找邻居问',
  ],
  ['身份证号', '37999919720323681X|379999720323681', '已注销|37999919720323681X（死亡）'],
  [
    '合同编号',
    '鲁光租字2023第1号|HT-2023-001|〔2023〕12号|HT001,HT002|20230001',
    'HT-009（已解约）|合同作废|HT-009，重签后按新价格|没签合同',
  ],
  ['装机容量(kW)', '18.15|18.15kW|20千瓦|约20', '20（拆了5块）|减半|20，实际只装一半'],
  [
    '并网日期',
    '2023-01-05|2023年1月5日|2023/1/5 10:30|2023年3月底|20230105',
    '未并网|2023-01-05 解约|2026年7月停',
  ],
  [
    '组件品牌',
    '隆基|晶科 Tiger Neo 550W|天合光能|JAM72S30-550/MR|青禾县晖禾光伏设备制造有限公司',
    '组件已拆除|被盗|隆基，去年冰雹砸坏一半|房主自己把板子全部搬到别处',
  ],
  ['屋顶类型', '平屋顶|南坡+北坡|彩钢瓦|砖混', '房屋倒塌|翻建中，暂停'],
] as const;

describe('imports: harmless words', () => {
  it('IMP-37 a heading is harmless only as a whole', () => {
    const classes = (headings: string) => [...new Set(headings.split(' ').map(classOfColumn))];
    expect(classes('运维人员 村 装机容量（kW） 户主身份证号 电表号')).to.deep.equal(['harmless']);
    expect(classes('运维扣款 村提留 容量(计租) 收款人身份证号 (F)')).to.deep.equal(['unknown']);
    expect(classes('备注2 合作状态 是否已付')).to.deep.equal(['remarks']);
  });

  for (const [heading, ordinary, dangerous] of CELLS)
    it(`IMP-37 a cell under ${heading} is harmless only in the expected form`, () => {
      expect(ordinary.split('|').filter((cell) => !hasExpectedForm(heading, cell))).to.deep.equal([]);
      expect(dangerous.split('|').filter((cell) => hasExpectedForm(heading, cell))).to.deep.equal([]);
    });

  it('IMP-37 no cell of an unknown column or a remark has an expected form', () => {
    expect(['跟进记录', '备注'].filter((heading) => hasExpectedForm(heading, '张三'))).to.deep.equal([]);
  });

  it('IMP-37 a title is harmless if it only names the table, a place, an author or a total', () => {
    const names =
      'Sheet1 双河镇 晖禾新能源2026年12月租金台账 付款账户模板 stations-template 被拒绝的行-17 Total,120 共3户 东沟村小计120';
    expect(names.split(' ').filter((title) => !isHarmlessTitle(title))).to.deep.equal([]);
    const statements = '已回购 双河镇全款户 租金付清名单 以下转给二号公司 合计（不含停租） 自购电站';
    expect(statements.split(' ').filter(isHarmlessTitle)).to.deep.equal([]);
  });

  it('IMP-38 a cycle is preset only from a whole word', () => {
    const known = {
      月结: 'LAST_MONTH',
      每3个月: 'LAST_QUARTER',
      六个月一付: 'HALF_YEAR',
      按年后付: 'LAST_YEAR',
    };
    expect(Object.keys(known).map(cycleOfWord)).to.deep.equal(Object.values(known));
    expect(
      '年付 按年支付 yearly 每年年初支付 一年两次 5年一付 每4个月 季度预付 首年月付'
        .split(' ')
        .filter(cycleOfWord),
    ).to.deep.equal([]);
  });
});
