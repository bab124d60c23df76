/**
 * Decides whether a bank's reason proves that a failed transfer will never be paid (RES-15). A bank also writes "failed"
 * after a timeout, and may still pay. So a failure is final only if its whole reason is understood.
 */
import { BANK_REASON_LENGTH_MAX } from '../../text-lengths.ts';
import type { BankResult } from './bank-result.ts';
import { deniesPayment, findResultMeaning, isFailureReason } from './result-words.ts';

const anyOf = (words: string) => `(?:${words.trim().split(/\s+/).join('|')})`;

const PARTY = anyOf(`
  (?:收款?|付款?|对|转[入出]|入[账帐]|接收)[方人行]? 客户 持卡人 贵司 企业 个人 该 此 本`);
const ACCOUNT = anyOf('(?:银行|借记|储蓄)?(?:[账帐][户号]|卡[号片]?) 存折');
const NAME = anyOf('户名 姓名 名称');
const DETAIL = `(?:${ACCOUNT}|${NAME}|${anyOf('开户(?:银?行|机构)(?:行号|名称)? 联?行号 行名 行别 币种 类型 (?:身份证|证件)(?:号码?)? 信息')})`;
const WRONG = anyOf('不相?符合? 不一致 不匹配 有误 错误? 不正确 不存在 无效 非法 不合法 为空');
const CLOSED = anyOf(
  '销[户卡] 注销 (?:口头|书面|正式)?挂失 (?:司法)?冻结 止付 睡眠 休眠 久悬 不收不付 只付不收',
);
/** These words may also describe a transaction or a bank's system, so they count only after a word for the account. */
const BLOCKED = anyOf(`
  关闭 作废 锁定 停用 过期 失效 未激活 异常 不正常 非正常 受限 (?:不允许|不能|无法|禁止|限制)(?:入[账帐]|转入|收款|交易)`);
const IS = '(?:状态)?[为是]?(?:已经?)?被?';
const LIMIT_OF = `(?:${PARTY}|${ACCOUNT}|${anyOf('[二三2-3]类[户卡]? i{2,3}类[户卡]? [当单每]?[日月年] 单笔 累计 交易 转[账帐] 支付 金额 最[大高] 的')})*`;

/** The causes, as patterns of a whole clause without spaces. */
const IN_CHINESE = [
  `(?:${PARTY}的?)*(?:${IS}${CLOSED}|${ACCOUNT}${IS}(?:${CLOSED}|${BLOCKED}))(?:或?(?:${CLOSED}|${BLOCKED}))*(?:状态|户|卡)?`,
  `(?:(?:${PARTY}的?)*${DETAIL}[与和及或]?)+(?:状态|格式|长度|校验)?${WRONG}`,
  `(?:无此|查无此?|无效的?|非法|错误的)${PARTY}?(?:${DETAIL}|户|人)`,
  `${PARTY}不存在|不动户`,
  `${LIMIT_OF}(?:已?超[过出]?${LIMIT_OF}(?:限额|额度|上限|限)|(?:限额|额度)(?:不足|超限))`,
  `${PARTY}*${ACCOUNT}?(?:可用)?(?:余额|资金|头寸)不足`,
];

const OWNER = "(?:the)?(?:(?:beneficiary|payee|recipient|creditor|receiving|payer|debtor|paying)(?:'?s)?)?";
const ITEM = anyOf('(?:bank)?(?:account|acct|card)(?:number|no|status|holder)? name number bankcode');
const ITEMS = `(?:${OWNER}${ITEM}(?:and|or)?)+`;
const STATE = anyOf(`
  closed cancell?ed (?:reported)?(?:lost|stolen) frozen blocked locked suspended dormant inactive expired abnormal
  invalid incorrect wrong`);
const LIMIT =
  '(?:the)?(?:daily|monthly|annual|yearly|single|transaction|transfer|payment|amount|card|account)*limit';

const IN_ENGLISH = [
  `${ITEMS}(?:is|was|hasbeen|has)?(?:${STATE}(?:or)?)+|closed|frozen|dormant`,
  `(?:(?:${STATE}(?:or)?)+|nosuch|unknown)${ITEMS}`,
  `${ITEMS}(?:mismatch|(?:do|does)(?:not|n't)(?:match(?:${ITEMS})?|exist)|(?:is|was)?notfound)`,
  `${LIMIT}(?:is|was)?(?:exceeded|reached)|(?:amount)?(?:exceeds|exceeded|over)${LIMIT}`,
  '(?:insufficient|notenough)(?:account|available)?(?:funds|balance)|(?:funds|balance)(?:is)?insufficient',
];

const CAUSE = new RegExp(`^(?:${[...IN_CHINESE, ...IN_ENGLISH].join('|')})$`, 'u');
/** No cause is this long. The limit also bounds the work of the pattern. */
const CLAUSE_LENGTH_MAX = 60;
const NOTHING = /^(?:暂?无|无(?:原因|信息)|空|n\/?a|none|null|nil|[-—–_/\\.。]*)$/u;
const LABEL =
  /^(?:(?:失败|错误)?原因|(?:处理|交易)?结果|(?:错误|返回|响应)(?:代?码|信息)|reason|(?:error)?code)$/u;
/** A bank's code, or a number that may be masked. Digits that belong to a word, as in 2类户, are none. */
const CODE = /(?<![a-z0-9*])(?:[a-z]{1,5}[-_])?(?=[a-z*]*\d)[a-z0-9*]+(?![a-z0-9*类])/gu;

const OPEN_OUTCOME = new RegExp(
  anyOf(`
    超时 逾时 超过.{0,6}时[间限] 未知 不明 不详 不确定 [未无没].{0,6}(?:响应|应答|回应|返回|回执|结果|确[认定]) 待 中断 通[讯信] 网络
    (?:处理|进行|[支代]付|付款|交易|转账|汇款|清算|确认|核实|查询|审核|排队)中 正在 在[途路] 可能 重复 查询后 结果(?!:)
    (?<![未不])成功 已.{0,2}(?:付(?<!止付)|到[账帐]|入[账帐]|扣|汇出|转出|发[放送出]|受理|提交|清算|完成)
    time[d\\s_-]*out unknown(?!\\s(?:account|card|beneficiary|payee)) uncertain unclear unconfirmed undetermined indeterminate
    not\\s(?:known|confirmed) no\\s(?:response|reply|answer) pending processing progress await outcome duplicate network connection
    (?<!un|not\\s)(?:succe|paid|complete) credited debited settled accepted \\bok\\b ^0{4,}$`),
  'u',
);

const plain = (reason: string): string =>
  reason
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Cf}/gu, '')
    .replaceAll('’', "'")
    .replace(/\s+/g, ' ')
    .trim();

/** The parts between punctuation marks, without codes, labels, and words that only repeat the failure. */
function clausesOf(text: string): string[] {
  return text
    .replace(CODE, '')
    .split(/[,;:.。!|()[\]【】“”"]|\s[-—–]+\s/u)
    .map((clause) => clause.replace(/[\s_/、—–-]/gu, ''))
    .filter((clause) => clause !== '' && !LABEL.test(clause) && findResultMeaning(clause) !== 'FAILED');
}

/** Whether the text speaks of a timeout, an unknown outcome or a success. */
export function speaksOfOpenOutcome(text: string): boolean {
  return OPEN_OUTCOME.test(plain(text).replace(/(?<=\p{sc=Han}) /gu, ''));
}

/** The stored text is cut, so its end may have said anything. */
const mayBeCut = (reason: string): boolean => reason.length >= BANK_REASON_LENGTH_MAX;

/** Whether the reason is empty, or has only ordinary causes such as a closed account. A bare code is not understood. */
export function isKnownAsFinal(reason: string | null): boolean {
  const text = plain(reason ?? '');
  if (NOTHING.test(text)) return true;
  if (mayBeCut(reason!) || speaksOfOpenOutcome(text)) return false;
  const clauses = clausesOf(text);
  if (clauses.length === 0) return !/\d/.test(text);
  const isCause = (clause: string) => clause.length <= CLAUSE_LENGTH_MAX && CAUSE.test(clause);
  // Spaces may also stand between two causes, as after joining two columns.
  return clauses.every(isCause) || clausesOf(text.replaceAll(' ', ',')).every(isCause);
}

/** Whether a text beside a success is understood as the reason for a failure. Any other text is asked about (IMP-70). */
export function contradictsPayment(reason: string | null): reason is string {
  return isFailureReason(reason) && (isKnownAsFinal(reason) || deniesPayment(reason));
}

/** Whether the reason is empty, or only repeats the failure. */
export function namesNoCause(reason: string | null): boolean {
  const text = plain(reason ?? '');
  return NOTHING.test(text) || (clausesOf(text).length === 0 && !/\d/.test(text));
}

/**
 * The form in which a taught reason is compared: without digits, spaces and punctuation. A bare code keeps its digits,
 * because E0213 says nothing about E9999.
 * @returns null if the reason may never be taught
 */
export function findTeachingKey(reason: string): string | null {
  const text = plain(reason);
  if (mayBeCut(reason) || speaksOfOpenOutcome(text)) return null;
  const hasWords = clausesOf(text).some((clause) => /\p{sc=Han}|[a-z]{6}/u.test(clause));
  return text.replace(hasWords ? /\P{L}/gu : /[^\p{L}\d]/gu, '') || null;
}

/** @param taught the keys of the reasons that clerks have taught as final */
export function isUncertainFailure(
  { outcome, bankReason, isReasonAnswered }: BankResult,
  taught: ReadonlySet<string | null>,
): boolean {
  if (outcome !== 'FAILED' || isKnownAsFinal(bankReason)) return false;
  const key = findTeachingKey(bankReason!);
  return key === null || !(isReasonAnswered || taught.has(key));
}
