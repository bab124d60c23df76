/**
 * The headings and remarks of a ledger that are known to change neither a rent nor its payee (IMP-37). Each pattern must
 * match a whole text, so that 运维人员 is harmless and 运维扣款 is not.
 */
import { REGISTER_HEADINGS } from '../register/headings.ts';
import { MOUNTING } from '../rent-plans/lease-headings.ts';
import { type CellForm, hasForm } from './cell-forms.ts';
import { REFUSAL_HEADING } from './import-words.ts';

/** `remarks` also has the status columns. Each of their values has its own meaning. */
export type ColumnClass = 'ignored' | 'harmless' | 'remarks' | 'unknown';

const whole = (patterns: readonly string[]) => new RegExp(`^(${patterns.join('|')})$`, 'iu');
const plain = (text: string) =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Cf}*]/gu, '');

const EQUIPMENT = '(组件|光伏板|逆变器|电表|采集器|并网箱|配电箱|支架)';
const STAFF = '(业务|经办|录入|登记|审核|复核|制表|运维|开发|安装|勘察|创建|更新)(人员?|员)';
/** By the form of their cells. A heading that the register could store comes from the register's list. */
const HARMLESS_HEADINGS: Readonly<Record<CellForm, RegExp>> = {
  person: whole([`联系人|${STAFF}|(客户|项目|区域)经理|负责人`]),
  place: whole([
    REGISTER_HEADINGS.county,
    REGISTER_HEADINGS.township,
    REGISTER_HEADINGS.village,
    REGISTER_HEADINGS.address,
    '(所[属在])?(省份?|[地城]?市|区域?|地区|片区|组别?|省市[区县]+)(名称)?|门牌号?|province|city',
  ]),
  number: whole([
    REGISTER_HEADINGS.phone,
    REGISTER_HEADINGS.idNumber,
    `${STAFF}电话|年龄|邮编|经纬?度|纬度|坐标`,
    `${EQUIPMENT}功率|逆变器(数量|台数)`,
    '(装机|并网|备案|电站|安装|单块)?(容量|功率)(k?wp?)?|装机规模|capacity|(屋顶|安装|房屋)面积|倾角',
    '(累计|年|月|本月|本年)?发电量',
  ]),
  code: whole([
    '原文件行号|rowintheuploadedfile|序号?|行号|编号|no\\.?|#',
    REGISTER_HEADINGS.contractNo,
    '(租赁)?(档案|订单|进件|备案|保单|房产证)(编号|号码?|文号)|微信号?|邮箱|e-?mail',
    `${EQUIPMENT}(编号|序列号|sn[号码]?|号)|[发用]电户号`,
    // Our export of stations
    '最近的合作方站号|收款账户尾号|lastpartner’snumber|payee’slastdigits',
  ]),
  date: whole([
    '(合同)?(签约|签订|签署|并网|并网发电|安装|验收|备案|开工|完工|竣工|勘察|录入|登记|创建|更新)(日期|时间)',
    '出生(日期|年月)',
  ]),
  label: whole([
    '最近的合作方|lastpartner',
    '性别|民族|(户主|农户|业主|客户|用户)?(身份证件?|证件)类型',
    `${EQUIPMENT}(品牌|厂家|型号|规格|规格型号|类型)`,
    '安装(类型|方式|形式|位置)|屋[顶面](类型|形式)|(屋顶|安装|房屋)结构|坡[向面]|朝向|部位|mounting',
    '(所属)?(供电所|供电局|台区|变压器)(名称)?|并网(电压|方式)|上网(模式|方式)|(施工|安装|运维)(单位|队|商)',
  ]),
};
const MEASURE = /\(([km]?wp?|kwh|千瓦时?|瓦|度|m2|平方米|台|[必选]填|街道|市?、?区|[a-z]{1,2})\)$/;
const REMARKS_HEADING =
  /备注|说明|附注|^注|状态|状况|情况|现状|标[志记识签]|原因|事由|是否|remark|note|comment|status|state/;

export function classOfColumn(heading: string): ColumnClass {
  const text = plain(heading);
  if (/\((不导入|notimported)\)$/.test(text)) return 'ignored';
  // Our export of mappings has the stored name of the station, which may be any text.
  if (/^(我方电站名称|ourstation)$/.test(text)) return 'ignored';
  if (Object.values<string>(REFUSAL_HEADING).includes(heading)) return 'ignored';
  if (formOfColumn(heading) !== undefined) return 'harmless';
  return REMARKS_HEADING.test(text) ? 'remarks' : 'unknown';
}

export function formOfColumn(heading: string): CellForm | undefined {
  const text = plain(heading);
  const forms = Object.keys(HARMLESS_HEADINGS) as CellForm[];
  return forms.find((form) =>
    [text, text.replace(MEASURE, '')].some((one) => HARMLESS_HEADINGS[form].test(one)),
  );
}

/** A harmless column is harmless only while its cell looks like what the heading names. False for any other column. */
export function hasExpectedForm(heading: string, cell: string): boolean {
  const form = formOfColumn(heading);
  return form !== undefined && hasForm(form, cell);
}

const HARMLESS_REMARK = whole([
  '[-/\\\\_—]*|无|暂无|无异常|无备注|n/a|none|ok|active|normal|[小合总共]计',
  '(合同|电站|账户)?(正常|有效|在租|在用|启用|已?生效|已签[约订署])',
  '(正常)?(履[行约]|执行|合作|运[行营]|发电|使用|租赁)(中|正常)?|已(并网(发电)?|验收|备案|安装|完工|投运|投保)|验收(合格|通过)',
  '(合同|资料|档案|信息|手续|原件)?(已(归档|存档|核对|核实|审核|盖章|扫描|回访)|齐全|无误)',
  '本人卡?|银行(转账|代发)|转账',
  `(${MOUNTING.source})+`,
]);
/** Under such a heading, 正常 or 生效 may say that something is paid or deducted. */
const ABOUT_MONEY = /[付租扣免款费税欠]|结[算清]|发放|抵|贷|回购|解约|终止|转让|过户|补充|变更/;
const GOOD_IF_YES = /^是否已?(并网|验收|备案|归档|签约|投保|在租|在用|有效|正常|启用|本人卡?)$/;
const GOOD_IF_NO = /^是否已?(解约|终止|退租|停租|拆除|拆迁|回购|过户|注销|销户|作废|代收)$/;
const OTHER_HOLDER = /^由?(子女|儿子|女儿|配偶|妻子|丈夫|家属|亲属)代[收领]$/;

/** @param namesOtherHolder the row's card has a holder who is not the owner */
export function isHarmlessRemark(heading: string, cell: string, namesOtherHolder = false): boolean {
  const [subject, text] = [plain(heading), plain(cell)];
  if (GOOD_IF_YES.test(subject) && /^(是|√|y|yes)$/.test(text)) return true;
  // Our export of stations
  if (/^(收款账户状态|payee’sstate)$/.test(subject) && /^(已批准|approved)$/.test(text)) return true;
  if (GOOD_IF_NO.test(subject) && /^(否|×|n|no)$/.test(text)) return true;
  if (ABOUT_MONEY.test(subject.replace(/租赁|租约|(付款|支付|结算)方式/, '')))
    return /^([-/—]+|无)$/.test(text);
  return text
    .split(/[,;.。、]/)
    .every((part) => HARMLESS_REMARK.test(part) || (namesOtherHolder && OTHER_HOLDER.test(part)));
}

const PLACE_OR_COMPANY = /^.{1,30}([省市县区乡镇村庄组]|街道|公司|集团|能源|科技|光伏)/;
const WORDS_OF_NAME =
  /户用|分布式|屋顶|电站|项目|[农客用]户|租[金赁]|合同|[收付]款人?|银行卡?|账户|[台总][账帐]|明细|汇总|信息|数据|一览|登记|统计|基[本础]|[清名]单|花名册|[总列]?表|导[入出]|模板|截至|更新|我方|计划|[年月][度份]?|日|ledger|stations?|households?|payees|bank|accounts|our|rent|plans|[^\p{L}]/gu;
const PLAIN_TITLE = whole([
  '(sheet|工作表)?[^\\p{L}]*',
  '第?[0-9一二三四五六七八九十]+[批期页]',
  '(金额|本页|本表)?([小合总共]计|汇总|总金?额|(grand|sub-?)?total|sum).*',
  '.*[小合总]计[^\\p{L}]*',
  '共[0-9]+[户条行个座].?',
  '(被拒绝的行|refused-rows)-[0-9]+|.*-template',
  '(截至)?[0-9年月日./-]+',
  '(金额)?单位:(人民币)?元',
  '(制表|填[表报]|编制|审核|复核|审批|负责|经办|导出|打印|统计|更新)(人|单位|日期|时间)?:.*|日期:.*',
]);
/** A sentence may begin like a name, or end with one. */
const STATEMENT =
  /^(备?注|说明)|[已未不待停免]|回购|买断|解约|终止|退[租出]|拆|作废|到期|纠纷|付(?!款账户)|[卖给转]|元[/每]/;

/** A sheet's name, or a cell above, between or below the rows, that only names the table, a place or an author. */
export function isHarmlessTitle(title: string): boolean {
  const text = plain(title);
  if (STATEMENT.test(text)) return false;
  return PLAIN_TITLE.test(text) || text.replace(PLACE_OR_COMPANY, '').replace(WORDS_OF_NAME, '') === '';
}
