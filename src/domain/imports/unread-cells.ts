/**
 * Decides whether a cell in an unread column of bills, payments or a bank statement is known to be harmless, and how
 * it is asked about otherwise (IMP-70 to IMP-72).
 */
import { readDirection } from '../bank/direction.ts';
import { findPossibleReferences } from '../payments/lists/payment-reference.ts';
import { findResultMeaning, isFailureReason, looksLikeResult } from '../payments/results/result-words.ts';
import { saysPaidUnder, saysUnpaidUnder } from '../payments/results/unpaid-marks.ts';
import { type CellForm, hasForm } from './cell-forms.ts';
import { classOfColumn, hasExpectedForm, isHarmlessRemark } from './harmless-words.ts';
import { saysPaid } from './recognition.ts';
import { isGrave } from './remarks.ts';
import { isUnnamed } from './text-marks.ts';

/** A row's meaning without its unread cells: rent is due, was paid or was not paid, or the bank has moved money. */
export type RowClaim = 'DUE' | 'PAID' | 'FAILED' | 'MOVED';

export interface KnownRow {
  readonly claim: RowClaim;
  /** The values that are read, by column name. */
  readonly cells: Readonly<Record<string, string | null>>;
}

export interface UnreadCell {
  /**
   * `figure`: an amount, a count or a date. `word`: a text that may be one of many, such as a name. `state`: a status,
   * a code or a statement, which has its own meaning.
   */
  readonly is: 'figure' | 'word' | 'state';
  /** Without the parts that change every month, such as dates and payment references. */
  readonly key: string;
}

const whole = (...patterns: readonly string[]) => new RegExp(`^(${patterns.join('|')})$`, 'u');
const plain = (text: string) =>
  text
    .slice(0, 500)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Cf}]/gu, '');

const PARTY = '(对方|对手|交易对手|[收付]款[人方]?|收/?\\(?付\\)?方|本方|企业|单位)?';
/** Each kind of file may have these. A cell must also have the form that its heading names. */
const HARMLESS_HEADINGS: Readonly<Record<CellForm, RegExp>> = {
  code: whole(
    '(?!.*(错误|异常|拒绝|原因|返回|响应|状态|结果|[账卡]号$)).{0,10}(号|号码|(?<![a-z])id|后四位|地区码)|(数据)?版本|批次|(交易)?柜员|(电站|站点)编码',
    '(row|line|serial|seq|batch|voucher|bill|station)(no|number|id)?|dataversion|bankcode',
    '(对方|对手|子)([账卡]号/?)+|付款(人|方)?([账卡][号户]/?)+',
  ),
  number: whole(
    '((分[成享]|组件|光伏板|安装)?(块数|板数)|(组件|光伏板)数量?)|(租金)?单价|每块[年月]?租金|分[成享]比例|期[数次]',
    '(计[租费])?(天数|月数)|(租赁|合同)年限|租金标准|汇率|年[度份]?|year|panels|unitprice|shareratio|period|(numberof)?sharingblocks?(count)?',
    '(上网|结算)电量',
  ),
  date: whole(
    '(打印|制[表单]|导出|生成|出账|出单|账单|统计|填报|报送|查询|下载)(日期?|时间)|printed(at|on)?|printdate',
    '(计[租费]|结算|账期|账单|租赁|合同)?(起始|开始|起租|起止|截止|结束)(日期?|时间)',
  ),
  person: whole(
    '(操作|提交|授权|审批|打印|导出|制单|填报|记账)(人员?|员)|(户主|农户|业主|客户|用户)(姓名|名称)?|姓名|household',
  ),
  place: whole(`${PARTY}([账卡]号)?(省份?|地?市|省市|开户地|开户行地址)|村委会`),
  label: whole(
    '(项目|所属)?公司(名称)?|projectcompany|(合作方|代理商|经销商)(名称)?|partner|(所属)?项目(名称)?|(电站|站点)(名称|类型)',
    `${PARTY}([账卡]号)?(开户)?(银行|行|机构|支行|网点|行别)(支行)?(名称?)?|交易(行名?|网点|机构|地点|场所)|(payees|payers)?bank(name)?`,
    '付款([人方]?(户名|名称)|[人方]|单位|账[号户]名称(/卡名称)?)|(本方|账[号户]|企业|单位)(户名|名称)|payer',
    '(收款)?(账户|卡)类型|季度|现/?转(标[志识])?',
    '(交易|受理)?渠道(名称)?|channel|凭证(种类|类型)|(汇款|汇划|转账)(方式|类型)',
    '是否(脱贫户|贫困户|低保户|补[发单])|supplement',
    '钞汇(标[志识])?|明细标志|(是否)?([跨他本同]行|行内外|加急|实时)(标[志识])?|是否.{1,4}行(账户)?',
  ),
};
/** Under these headings, a short word can change what an amount means, as 抵电费 or 万元 does. */
const USUAL_VALUES: readonly (readonly [heading: RegExp, value: RegExp])[] = [
  [
    whole('(租金)?(支付|付款|结算)(方式|周期)', 'rentpaymethod', '(rent)?payment(method|cycle)'),
    whole(
      '([按每]?([半一]?年|季|月)度?[后预]?(付|结算?|支付|付款|发放)?|银行卡?|网银|[转汇][账款]|电汇|代[发付]|批量|对私|[\\p{P}\\p{S}])+',
      '(bank|card|transfer|(month|quarter|half|year|annual)(ly)?|[-_])+',
    ),
  ],
  [whole('(金额)?单位'), whole('(人民币)?\\(?元\\)?|.+公司')],
  [whole('(交易|记账)?(币[种别]|货币)', 'currency'), whole('(人民币元?|cny|rmb|156|0{0,2}1|[-()/])+')],
];
/** The bank's own times of a movement. In a file of bills, a payment date says that the rent is paid. */
const TIME_OF_PAYMENT = whole(
  '(交易|记账|入账|到账|账务|会计|起息|提交|受理|处理|执行|完成|授权|复核|审核|委托|支付|付款|代发|发放|领取|转账|汇款)?(日期?|时间)',
  '(transaction|value|posting|booking)?(date|time)',
);
/** They repeat what the payer wrote, or name the kind of a transfer. */
const PURPOSE = whole(
  '.{0,2}(用途|附言|摘要|注释)(代码)?|(交易|业务)(名称|类型|种类|方式|描述)',
  'purpose|summary|narrative|description',
);
/** A statement lists every kind of business, and its amounts are checked against its balances. */
const BUSINESS = whole('.{0,2}备注|(个性化|附加)信息|(交易|业务)(代|分析)?码');
/** A bill does not decide to which account its rent goes. */
const PAYEE_NAME = whole('(收款|持卡|开户)人(姓名)?|(收款)?户名');
const PAYEE_ACCOUNT = whole('(收款人?|银行)?[账卡]号');
/** The bank takes these from the paying account, and not from the household's money. */
const BANKS_FIGURE = whole('手续费(金额)?|fees?|(账户|可用|上笔)?余额');
const REPEATED_AMOUNT = whole(
  '(本[期月])?(应[付发结收])?(金额|租金|合计|总计|总?额)?|(total)?(amount)?(due|payable)?',
);
/** Under such a heading, even 成功 or a serial number says that the money is withheld or has come back. */
const TROUBLE =
  /退[票汇回款]|冲[正销账]|撤销|作废|失败|扣|冻结|[缓停拒止][发付]|暂[停缓]|return|revers|refund|deduct|fr(eeze|ozen)/u;
const SAYS_NO =
  /^(否|不|没有?|n|no|false|正常|[未无不](退[票汇]|冲正|扣款?|抵扣|冻结)|[-+¥]*0+(\.0+)?[元%]?)$/u;
/** A bill that has one of these may be paid already, whatever the cell says. */
const PROOF_OF_PAYMENT = /^(银行|交易)流水|^(付款|支付|转账|发放).*号$|凭证|回单|签[字名收]|领[款取]人/u;
const DIRECTION = /^(借\/?贷|收\/?[支付])(方向|标[志识])?$/u;
const FIGURE_HEADING = /[金额费款租税价量扣]|数$|amount/u;
const EARLIER_STEP = /^(银行)?(受理|提交|审核|审批|授权|复核|校验|核对|对账|确认|账单)(状态|结果|情况)$/u;
const STEP_PASSED = /^(已(受理|提交|审核|审批|授权|复核|核对|对账|确认)|.{0,2}(?<![不未])(通过|成功|一致))$/u;
const ERROR_CODE = /(返回|响应|应答|错误|结果|处理|失败)(代?码|编码)|(return|response|error|result)code/u;
const STATE_HEADING =
  /状态|状况|情况|结果|标[志记识]|是否|与否|(?<![号编])码$|status|state|result|flag|code/u;
const REMARK_HEADING = /备注|说明|附注|信息|原因|remark|note|comment|message|reason/u;

const CAPITAL_AMOUNT = /^(人民币)?[零壹贰叁肆伍陆柒捌玖拾佰仟万元圆角分整]+$/u;
const LONG_NAME = /^[^,;!?。]+(行|社|分理处|电站|项目|期)$/u;
const NOTHING = /^([\p{P}\p{S}]*|暂?无|空|n\/?a|none|null)$/u;
const TICK = /[√✓✔×✗✘✕❌?]/u;
const ZERO = /^[-+¥]*0+(\.0+)?[元%]?$/;
const FIGURE = /^[-+(¥]*\d[\d,.:/~t年月日时分秒至-]*[元%)]?$/;
const CHANGING =
  /\d{4}[-/.]\d{1,2}([-/.]\d{1,2})?(?![\d.元])|(\d{2,4}年)?(\d{1,2}[-~至])?\d{1,2}月份?(\d{1,2}日)?|[一二三四五六七八九十]{1,2}月份?|第[\d一二三四五六七八九十]{1,3}期|(\d{4}年)?第?[1-4一二三四]季度|[\d*]{6,}(?![.元])/gu;
const ABOUT_RENT = /^(光伏|屋顶|电站|农户|本[月期]|租金|租赁费?|代[发付]|转账|rent|[\p{P}\p{S}])*$/u;
const KIND_OF_TRANSFER =
  /^(光伏|屋顶|电站|农户|本[月期]|[租薪]金|租赁费?|[代补][发付]|[转汇][账款出]|支[付出]|付款|工资|劳务费?|收益|其他|款项?|业务|批量|网银|[跨行本他]行?内?|对私|实时|普通|rent|transfer|payment|[\p{P}\p{S}\d])*$/u;
/** A zero or a dash under such a heading says that nothing is to be paid. */
const NET_AMOUNT = /应[付发结]|实发|净额|(发放|支付|付款)(比例|系数)|payable|amountdue/u;
const UNDECIDED =
  /超时|未知|不明|不详|不确定|[未无没].{0,6}(响应|应答|回应|返回|回执)|中断|[待未](授权|审核|复核|确认|处理|核实)|处理中|重复|已扣|在[途路]|挂[账起]|落地|time|unknown|pending/u;
const ABOUT_MONEY = /扣|冻结|[缓停少多补垫][发付]|[已代]领|领取/u;

/** Whether a text leaves open what the bank will do. */
export const isUndecided = (cell: string): boolean =>
  UNDECIDED.test(plain(cell).replace(/^不详$/, '')) || findResultMeaning(cell) === 'PENDING';

const isStatement = (text: string) =>
  isGrave(text) || looksLikeResult(text) || isUndecided(text) || saysPaid([text]) || ABOUT_MONEY.test(text);

/** @returns a function that gives null for a harmless cell of this column */
export function readingUnread(written: string): (cell: string, row: KnownRow) => UnreadCell | null {
  if (classOfColumn(written) === 'ignored') return () => null;
  const column = describeColumn(written);
  return (cell, row) => {
    const text = plain(cell);
    if (row.claim === 'DUE' && NET_AMOUNT.test(column.heading) && /^[-—–/]+$/.test(text))
      return { is: 'figure', key: '' };
    if (NOTHING.test(text) && !TICK.test(text)) return null;
    if (column.isAboutTrouble ? SAYS_NO.test(text) : isHarmless(column, cell, row)) return null;
    return FIGURE.test(text) ? readFigure(column, text, row.claim) : readText(column, cell, row);
  };
}

type Column = ReturnType<typeof describeColumn>;

function describeColumn(written: string) {
  // A bank may add a unit or a translation in brackets.
  const heading = plain(written)
    .replaceAll('帐', '账')
    .replace(/(?<=.)(\([^()]*\)|\[.*\])$|[*'’_.:]/g, '');
  const forms = Object.keys(HARMLESS_HEADINGS) as CellForm[];
  return {
    written,
    heading,
    form: forms.find((form) => HARMLESS_HEADINGS[form].test(heading)),
    isPaid: saysPaidUnder(written),
    isUnpaid: saysUnpaidUnder(written),
    isAboutTrouble: TROUBLE.test(plain(written)) && !ERROR_CODE.test(heading),
    hasStates: STATE_HEADING.test(heading),
    hasRemarks: REMARK_HEADING.test(heading),
  };
}

function isHarmless(column: Column, cell: string, row: KnownRow): boolean {
  const { written, heading, form } = column;
  const { claim, cells } = row;
  const text = plain(cell);
  if (claim === 'DUE' && PROOF_OF_PAYMENT.test(heading)) return false;
  if (claim === 'DUE' && PAYEE_NAME.test(heading) && hasForm('person', cell)) return true;
  if (claim === 'DUE' && PAYEE_ACCOUNT.test(heading) && hasForm('code', cell)) return true;
  if (/大写/.test(written) && CAPITAL_AMOUNT.test(text)) return true;
  const hasOwnForm =
    form !== undefined && (hasForm(form, cell) || (form === 'label' && LONG_NAME.test(text)));
  if (hasOwnForm || hasExpectedForm(written, cell)) return !isStatement(withoutChangingParts(cell, row));
  if (USUAL_VALUES.some(([of, usual]) => of.test(heading) && usual.test(text))) return true;
  if (EARLIER_STEP.test(heading) && STEP_PASSED.test(text)) return true;
  if (REPEATED_AMOUNT.test(heading) && [cells.rent, cells.amount].some((own) => isSameAmount(text, own)))
    return true;
  if (cell === cells.householdName || cell === cells.holder) return true;
  if (claim !== 'DUE' && isUsualAtBanks(column, cell, row)) return true;
  // The cell repeats what the row says anyway.
  if (claim === 'FAILED') return column.isUnpaid(cell) !== null && !text.startsWith('待');
  // 否 under 是否支付 may also mean "do not pay".
  const isNotYet = column.isUnpaid(cell) === 'not yet' && /已|未|待|paid|yet/.test(heading + text);
  const agrees = claim === 'DUE' ? isNotYet : column.isPaid(cell);
  return agrees || isHarmlessRemark(written, cell);
}

function isUsualAtBanks({ heading }: Column, cell: string, row: KnownRow): boolean {
  const { claim, cells } = row;
  const text = plain(cell);
  if (TIME_OF_PAYMENT.test(heading)) return hasForm('date', cell);
  if (BANKS_FIGURE.test(heading)) return FIGURE.test(text);
  if (DIRECTION.test(heading))
    return readDirection(cell, false) === -1n || (claim === 'MOVED' && readDirection(cell, false) !== null);
  if (claim === 'MOVED') return PURPOSE.test(heading) || BUSINESS.test(heading);
  if (PURPOSE.test(heading)) {
    const rest = withoutChangingParts(cell, row);
    const isKnown = findPossibleReferences(cell).length > 0 || KIND_OF_TRANSFER.test(rest);
    return isKnown && !looksLikeResult(rest) && !isUndecided(rest) && !isGrave(rest);
  }
  if (!ERROR_CODE.test(heading)) return false;
  // A failure is judged by its reason, which its code only repeats.
  return claim === 'FAILED'
    ? isFailureReason(cells.failureReason ?? null) && /\d/.test(text) && !ZERO.test(text)
    : ZERO.test(text);
}

function readFigure(
  { written, heading, hasStates }: Column,
  text: string,
  claim: RowClaim,
): UnreadCell | null {
  // Under a status, 0 is a code like any other. So is a bank's short number under an unknown heading.
  const code = claim === 'PAID' || claim === 'FAILED' ? /^-?\d{1,6}$/ : /^0\d{1,5}$/;
  if (hasStates && !/\.\d/.test(text)) return { is: 'state', key: text };
  if (claim !== 'DUE' && isUnnamed(written) && /^\d{7,}$/.test(text)) return null;
  if (!FIGURE_HEADING.test(heading) && code.test(text)) return { is: 'word', key: text };
  return ZERO.test(text) && !NET_AMOUNT.test(heading) ? null : { is: 'figure', key: '' };
}

function readText(
  { written, heading, hasStates, hasRemarks }: Column,
  cell: string,
  row: KnownRow,
): UnreadCell | null {
  const isSerial = heading.endsWith('号') && !hasStates && row.claim === 'DUE' && !isStatement(plain(cell));
  const key = withoutChangingParts(isSerial ? cell.replace(/\d+/g, '0') : cell, row);
  const isPlainPurpose = ABOUT_RENT.test(key) && !TICK.test(key);
  if (isPlainPurpose && (hasRemarks || isUnnamed(written) || findPossibleReferences(cell).length > 0))
    return null;
  const isReason = row.claim === 'FAILED' && hasRemarks;
  const speaks = row.claim !== 'MOVED' && isStatement(key);
  return { is: hasStates || isReason || speaks ? 'state' : 'word', key };
}

function isSameAmount(text: string, own: string | null | undefined): boolean {
  const withoutZeros = (amount: string) =>
    amount.replace(/[¥,元]/g, '').replace(/\.0*$|(?<=\.\d*[1-9])0+$/, '');
  return own != null && withoutZeros(text) === withoutZeros(own);
}

function withoutChangingParts(cell: string, { cells }: KnownRow): string {
  const { householdName, holder, partnerStationNo, platformStationNo } = cells;
  const parts = [...findPossibleReferences(cell), householdName, holder, partnerStationNo, platformStationNo];
  return parts
    .reduce<string>((rest, part) => (part ? rest.replace(plain(part), '') : rest), plain(cell))
    .replace(/\p{sc=Han}/u.test(cell) ? CHANGING : /\d{7,}/g, '');
}

/** More different words than these are no categories of a column. */
const CATEGORIES_MAX = 20;
/** Any remark may say something about the payment, so each is answered by itself while a person can still read them. */
const REMARKS_MAX = 500;

/** A rare character occurs only in names. */
export const isName = (key: string): boolean =>
  /^[\p{sc=Han}·]{2,}$/u.test(key) && (hasForm('person', key) || /[\u{20000}-\u{3ffff}]/u.test(key));

/** @param keys of a column's words, one for each row that has one */
export function areNames(keys: readonly string[]): boolean {
  return keys.length > 1 && new Set(keys).size > keys.length * 0.8 && keys.every(isName);
}

/** Whether a column has so many different words that they need one answer for all. */
export function areFreeTexts(heading: string, keys: readonly string[]): boolean {
  return new Set(keys).size > (describeColumn(heading).hasRemarks ? REMARKS_MAX : CATEGORIES_MAX);
}

/** @returns the part of a title or footnote that stays the same in each month */
export const keyOfTitle = (title: string): string => withoutChangingParts(title, { claim: 'DUE', cells: {} });

/** Whether a title speaks of a payment, a result, a death or a similar event. */
export const statesSomething = (title: string): boolean => isStatement(keyOfTitle(title));
