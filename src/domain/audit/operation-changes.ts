/**
 * Describes the changes in an audit entry for people: with words for fields and values, and readable amounts and times.
 *
 * An entry has the JSON objects `before` and `after`. Each field in which they differ gives one line, for example
 * "paused: no → yes". `AUDIT_FIELDS` has the label of each known field. A field `results` (payment results) is summed
 * up instead.
 */

import { SIGNER_PART_WORDS } from '../bank/signer-part.ts';
import { centsText } from '../decimal-text.ts';
import { HOUSEHOLD_EVENT_WORDS } from '../household-events/household-event.ts';
import { IMPORT_KIND_WORDS } from '../imports/import-words.ts';
import {
  DIFFERENCE_STATUS_WORDS,
  PAYMENT_STATUS_WORDS,
  RELEASE_REASON_WORDS,
  SIDE_WORDS,
  VERIFICATION_WORDS,
} from '../ledger/bill-words.ts';
import { PAYMENT_BASIS_WORDS, PAYMENT_CYCLE_WORDS, PROPOSAL_RESULT_WORDS } from '../ledger/term-words.ts';
import { isMonth } from '../month.ts';
import { DECISION_KIND_WORDS } from '../owed/owed-words.ts';
import { ACCOUNT_WARNING_WORDS } from '../payees/account-words.ts';
import { HOLD_CAUSE_WORDS } from '../payments/hold/payment-hold.ts';
import { COLUMN_CONTENT_WORDS } from '../payments/lists/column-words.ts';
import { LEFT_OUT_REASON_WORDS } from '../payments/lists/left-out-words.ts';
import { OFFSET_WARNING_WORDS, SETTLEMENT_KIND_WORDS } from '../payments/overpayments/overpayment-words.ts';
import {
  APPROVAL_STATUS_WORDS,
  AUDIT_STATUS_WORDS,
  ORDER_STATUS_WORDS,
  PAYMENT_FLOW_WORDS,
  SESSION_STATUS_WORDS,
} from '../payments/payment-words.ts';
import { FIELD_ANSWER_WORDS } from '../pushes/field-answers.ts';
import { byField, FIELD_NAMES, REGISTER_FIELDS } from '../register/fields.ts';
import { PERIOD_BASIS_WORDS } from '../reports/village-lines.ts';
import { STAGE_WORDS, TASK_STATUS_WORDS } from '../tasks/task-words.ts';
import type { Language, Text } from '../text.ts';
import { DUTY_WORDS, USER_ROLE_WORDS } from '../users/user-words.ts';
import type { Words } from '../words.ts';

export interface ChangedField {
  readonly field: string;
  /** Null if the entry does not contain the old value. */
  readonly before: string | null;
  readonly after: string;
}

/** How the reader's language writes numbers and times. */
export interface ReadableFormats {
  money(amount: string): string;
  count(value: number): string;
  month(month: string): string;
  time(instant: string): string;
  /** An export is read without the console's links, so it also has the ids of related records. */
  readonly isExport?: true;
}

interface Field {
  readonly name: Text;
  /** The words for the field's codes. */
  readonly words?: Words;
  readonly isMoney?: true;
  readonly isId?: true;
}

const field = (en: string, zh: string, words?: Words): Field => ({
  name: { en, zh },
  ...(words === undefined ? {} : { words }),
});
const money = (en: string, zh: string): Field => ({ name: { en, zh }, isMoney: true });
const id = (en: string, zh: string): Field => ({ name: { en, zh }, isId: true });

const SELECTION_CHANGES: Words = {
  ADD: { en: 'add', zh: '添加' },
  REMOVE: { en: 'remove', zh: '移除' },
  REPLACE: { en: 'select again', zh: '重新选择' },
};
const SIGNING: Words = {
  NONE: { en: 'not signed', zh: '不签名' },
  OPTIONAL: { en: 'signatures optional', zh: '可选签名' },
  REQUIRED: { en: 'signatures required', zh: '必须签名' },
};
const SESSION_MODES: Words = {
  NEW: { en: 'new payment order', zh: '新付款单' },
  REVISE: { en: 'revision', zh: '修改付款单' },
  CREATE: { en: 'missing snapshots', zh: '补建快照' },
};
const ACTIVATION: Words = {
  ACTIVE: { en: 'active', zh: '正常' },
  STOPPED: { en: 'stopped', zh: '已停止' },
};
const HISTORY_ACTIONS: Words = {
  NEW: { en: 'new from a month', zh: '自某账期起变更' },
  CORRECT: { en: 'correction of a mistake', zh: '更正错误' },
  TAKE_BACK: { en: 'taken back', zh: '撤销变更' },
};
const SELECTIONS: Words = { WHOLE_SUBMISSION: { en: 'all', zh: '全部' } };
const PAYMENT_OUTCOMES: Words = {
  PAID: { en: 'Paid', zh: '已付' },
  FAILED: { en: 'Payment failed', zh: '付款失败' },
  RETURNED: { en: 'Returned', zh: '退票' },
  REVERSED: { en: 'Reversed', zh: '已冲销' },
};
const CHANGED: Text = { en: 'changed', zh: '已更改' };
const YES: Text = { en: 'yes', zh: '是' };
const NO: Text = { en: 'no', zh: '否' };

export const AUDIT_FIELDS: Readonly<Record<string, Field>> = {
  ...byField(REGISTER_FIELDS, (name) => ({ name: FIELD_NAMES[name] })),
  registerFields: field('details', '档案项目', FIELD_NAMES),
  accountFromMonth: field('from month', '起始账期'),
  accountHolder: field('holder', '户名'),
  account: field('paying account', '付款账户'),
  accountNo: field('account number', '账号'),
  accountWarnings: field('warnings', '提醒', ACCOUNT_WARNING_WORDS),
  absentMonths: field('months not with this partner', '不属于该合作方的账期'),
  activation: field('processing', '运行', ACTIVATION),
  activeFromMonth: field('active from', '启用账期'),
  activeToMonth: field('active to', '结束账期'),
  allPaid: field('all rows are paid', '全部已付'),
  amount: money('amount', '金额'),
  answerLabels: field('answers', '对问题的回答'),
  answers: field('answers', '对问题的回答'),
  approvers: field('named approvers', '指定审核人'),
  awaitedApprovers: field('approved, still awaiting approval by', '已通过，尚待审核'),
  auditStatus: field('approval', '审核', AUDIT_STATUS_WORDS),
  autoVerifyUpTo: money('verified automatically up to', '自动核对上限'),
  bankCode: field('bank code', '联行号'),
  bankName: field('bank', '开户行'),
  bankReason: field('the bank’s reason', '银行说明'),
  province: field('bank’s province', '开户省份'),
  city: field('bank’s city', '开户城市'),
  customerNo: field('customer number', '客户号'),
  bankLines: field('bank statement lines', '流水记录'),
  holdCause: field('cause', '起因', HOLD_CAUSE_WORDS),
  isDownloadLost: field('a download is missing', '缺少下载记录'),
  missingSince: field('data is missing since', '数据缺失起始时间'),
  closingBalance: money('closing balance', '期末余额'),
  fieldAnswer: field('answer', '回答', FIELD_ANSWER_WORDS),
  ignoredField: field('field', '字段'),
  firstDay: field('first day', '起始日期'),
  lastDay: field('last day', '截止日期'),
  openItems: field('unreconciled items', '未达账项'),
  phrase: field('phrase', '关键词'),
  batchNo: field('batch', '批次'),
  billYearMonth: field('month', '账期'),
  allAccounts: field('for all accounts', '适用于所有账户'),
  billFromMonth: field('first month to bill', '起始账期'),
  bills: field('selected bills', '所选账单'),
  caps: field('slots', '并发数'),
  change: field('selection', '选择', SELECTION_CHANGES),
  chosenSide: field('amount to pay', '按哪一方的金额付款', SIDE_WORDS),
  clean: field('nothing found', '无异常'),
  companies: field('project companies', '历任项目公司'),
  creatorUserId: field('responsible', '负责人'),
  cutOffMonth: field('up to month', '截止账期'),
  deductionAmount: money('deduction', '抵扣金额'),
  deliveries: field('deliveries', '发送记录数'),
  diffDeduction: money('deduction difference', '抵扣差异'),
  diffFreeze: money('frozen amount difference', '冻结金额差异'),
  diffPreRent: money('advance difference', '预付租金差异'),
  diffRent: money('rent difference', '租金差异'),
  diffSettlement: money('settlement amount difference', '结算金额差异'),
  disabled: field('disabled', '停用'),
  comparesDeductions: field('compares deductions of proposals', '拟付账单比对抵扣'),
  downloads: field('downloads', '下载次数'),
  excess: money('deductions in excess of advances', '抵扣超出预付租金'),
  fileName: field('file', '文件'),
  findings: field('findings', '异常数'),
  freezeAmount: money('frozen', '冻结金额'),
  downloadedDespite: field('downloaded despite', '下载时已确认', LEFT_OUT_REASON_WORDS),
  hasWholeNumbers: field('with full account numbers', '含完整账号'),
  happened: field('Event', '变动', HOUSEHOLD_EVENT_WORDS),
  historyAction: field('kind of change', '变更方式', HISTORY_ACTIONS),
  hours: field('hours', '有效小时数'),
  id: id('id', 'id'),
  clientAddress: field('IP address', 'IP 地址'),
  issuer: field('issuer', '登录服务'),
  subject: field('subject', '账号标识'),
  householdName: field('household', '户主姓名'),
  importKind: field('content', '内容', IMPORT_KIND_WORDS),
  isMasked: field('masked', '已脱敏'),
  items: field('bills', '数量'),
  keepsVerdicts: field('unchanged bills keep their verdict', '未变账单保留核对结果'),
  keyName: field('key', '密钥'),
  keptMonths: field('unchanged months', '保持不变的账期'),
  label: field('name', '名称'),
  leftOut: field('left out', '未处理'),
  live: field('valid', '有效'),
  lockReleaseReason: field('reason for removal', '移出原因', RELEASE_REASON_WORDS),
  mode: field('purpose', '用途', SESSION_MODES),
  monthFrom: field('from month', '起始月份'),
  monthTo: field('to month', '截止月份'),
  periodBasis: field('period', '期间', PERIOD_BASIS_WORDS),
  months: field('months', '账期'),
  movedMonths: field('affected months', '随之变更的账期'),
  name: field('name', '名称'),
  needsOtherPerson: field('needs another person', '须由他人确认'),
  numberFromMonth: field('new number from', '新站号起始月份'),
  offsetMonth: field('offset against', '抵减账期'),
  offsetWarnings: field('warnings', '提醒', OFFSET_WARNING_WORDS),
  openingBalance: money('opening balance', '期初余额'),
  orderBills: field('bills of the order', '付款单原有账单'),
  orderStatus: field('status', '状态', ORDER_STATUS_WORDS),
  orgCode: field('code', '机构代码'),
  origin: field('receiver', '接收方'),
  overlapReason: field('reason for the overlap', '重叠原因'),
  owners: field('owners', '历任户主'),
  paidToOthers: money('paid to other partners', '已付给其他合作方'),
  paysToPayees: field('pays to payees', '按收款账户付款'),
  partnerQueryStatus: field('verification', '核对', VERIFICATION_WORDS),
  partnerReason: field('explanation for the partner', '给合作方的说明'),
  partnerRent: money('partner’s rent', '合作方租金'),
  partnerStationNo: field('partner’s station', '合作方电站'),
  paused: field('paused', '已暂停'),
  paymentBasis: field('payment basis', '付款依据', PAYMENT_BASIS_WORDS),
  paymentBasisFrom: field('payment basis from', '付款依据起始账期'),
  paymentCycle: field('payment cycle', '付款周期', PAYMENT_CYCLE_WORDS),
  paymentFlow: field('payment flow', '付款流程', PAYMENT_FLOW_WORDS),
  paymentStatus: field('payment', '付款状态', PAYMENT_STATUS_WORDS),
  platformRent: money('our rent', '我方租金'),
  platformStationId: id('our station', '我方电站'),
  preRent: money('advance or proposed amount', '预付或拟付租金'),
  projectCompanyIds: id('project company ids', '项目公司编号'),
  projectCompanyName: field('project company', '项目公司'),
  proposalCheck: field('proposal check', '拟付租金检查', PROPOSAL_RESULT_WORDS),
  proposalExcess: money('excess over our books', '超出我方账面'),
  rent: money('rent', '租金'),
  rentPlan: field('rent plan', '租金计划'),
  resultsConfirmedBecause: field('results confirmed because', '确认银行结果的原因'),
  roles: field('roles', '角色', USER_ROLE_WORDS),
  duty: field('duty', '职责', DUTY_WORDS),
  selection: field('bills', '账单', SELECTIONS),
  decidedAs: field('decided as', '处理方式', DECISION_KIND_WORDS),
  decisionId: field('decision', '处理编号'),
  untilMonth: field('postponed until', '延后至'),
  settledAs: field('settled as', '处理方式', SETTLEMENT_KIND_WORDS),
  settlementAmount: money('settlement', '结算金额'),
  signerPart: field('signer’s involvement in the payments', '确认人经手情况', SIGNER_PART_WORDS),
  signing: field('requests', '请求', SIGNING),
  stage: field('stage', '处理阶段', STAGE_WORDS),
  stationNo: field('our station number', '我方站号'),
  status: field('status', '状态', {
    ...APPROVAL_STATUS_WORDS,
    ...TASK_STATUS_WORDS,
    ...SESSION_STATUS_WORDS,
  }),
  stations: field('stations', '电站数'),
  stopRequested: field('stops soon', '即将停止'),
  toChange: field('to change', '将更改'),
  templateColumns: field('columns', '各列内容', COLUMN_CONTENT_WORDS),
  templateBank: field('for all accounts at', '用于该行所有账户'),
  transferCount: field('transfers', '转账笔数'),
  roundingAllowance: money('rounding allowance', '允许尾差'),
  tolerance: money('tolerance', '容差'),
  undoing: field('undoes a settlement', '撤销原处理'),
  unpayable: field('only bills that cannot be paid', '仅限不能付款的账单'),
  unqualifiedBills: field('rejected bills', '不合格账单'),
  unqualifiedReason: field('reason for rejection', '不合格原因'),
  verifiedDespite: field('verified despite a difference', '带差异核对', DIFFERENCE_STATUS_WORDS),
  versioned: field('bills need a version number', '账单须带版本号'),
  verdictReset: field('verification lost', '核对已失效'),
  was: field('previously', '原为', VERIFICATION_WORDS),
};

/** Fields whose names match this are technical and are hidden, unless `AUDIT_FIELDS` has a word for them. */
const TECHNICAL = /(Id|Ids|No|Code|Codes|Keys|Count|Selection|replaced)$/;
const INSTANT = /^\d{4}-\d{2}-\d{2}T/;

export function describeChanges(
  operation: { readonly before: unknown; readonly after: unknown },
  language: Language,
  formats: ReadableFormats,
): ChangedField[] {
  const before = asRecord(operation.before);
  const after = asRecord(operation.after);
  const hidden = ['results', 'updateTime', ...(after.answerLabels === undefined ? [] : ['answers'])];
  const names = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (name) => !hidden.includes(name) && isVisibleChange(name, before[name], after[name]),
  );
  const format = (name: string, value: unknown) => formatValue(value, AUDIT_FIELDS[name], language, formats);
  return [
    ...describeResults(after.results, language, formats),
    ...names.flatMap((name): ChangedField[] => {
      const field = nameOf(name, language);
      if (!AUDIT_FIELDS[name]?.isId || (formats.isExport && name !== 'id'))
        return [
          {
            field,
            before: name in before ? format(name, before[name]) : null,
            after: format(name, after[name]),
          },
        ];
      return name in before && name in after ? [{ field, before: null, after: CHANGED[language] }] : [];
    }),
  ];
}

function isVisibleChange(name: string, before: unknown, after: unknown): boolean {
  if (AUDIT_FIELDS[name] === undefined && TECHNICAL.test(name)) return false;
  const [one, other] = [before, after].map((value) => (isEmpty(value) ? null : JSON.stringify(value)));
  return one !== other;
}

function isEmpty(value: unknown): boolean {
  return (
    value === undefined || value === null || (typeof value === 'object' && Object.keys(value).length === 0)
  );
}

/** The label of a field. In a partner's numbers of slots (`caps`), the field names are names of stages. */
function nameOf(name: string, language: Language): string {
  const word = AUDIT_FIELDS[name]?.name ?? STAGE_WORDS[name as keyof typeof STAGE_WORDS];
  return word?.[language] ?? name;
}

/** A list of objects is shown by its length, and a single object by its fields. */
function formatValue(
  value: unknown,
  definition: Field | undefined,
  language: Language,
  formats: ReadableFormats,
): string {
  if (isEmpty(value)) return '–';
  if (typeof value === 'boolean') return (value ? YES : NO)[language];
  if (typeof value === 'number') return formats.count(value);
  if (typeof value === 'string') {
    if (definition?.isMoney) return formats.money(value);
    if (isMonth(value)) return formats.month(value);
    if (INSTANT.test(value)) return formats.time(value);
    if (definition?.words === COLUMN_CONTENT_WORDS)
      return value.replace(/(?<==)\w+/g, (code) => definition.words?.[code]?.[language] ?? code);
    return definition?.words?.[value]?.[language] ?? value;
  }
  if (definition === AUDIT_FIELDS.answerLabels) return (value as Text)[language];
  if (Array.isArray(value))
    return value.some((one) => typeof one === 'object')
      ? formats.count(value.length)
      : value.map((one) => formatValue(one, definition, language, formats)).join(', ');
  return describeChanges({ before: null, after: value }, language, formats)
    .map((one) => `${one.field} ${one.after}`)
    .join(', ');
}

/** Payment results: the number of each outcome, and the sum of its amounts. */
function describeResults(results: unknown, language: Language, formats: ReadableFormats): ChangedField[] {
  if (!Array.isArray(results)) return [];
  const byOutcome = Map.groupBy(results.map(asRecord), ({ outcome }) => String(outcome));
  return [...byOutcome].map(([outcome, ofOutcome]) => {
    const count = formats.count(ofOutcome.length);
    const sum = sumOfAmounts(ofOutcome.flatMap(({ amount }) => (typeof amount === 'string' ? [amount] : [])));
    return {
      field: PAYMENT_OUTCOMES[outcome]?.[language] ?? outcome,
      before: null,
      after: sum === null ? count : `${count} (${formats.money(sum)})`,
    };
  });
}

/** Adds up amounts with two decimals, in cents. @returns null if there are no amounts */
function sumOfAmounts(amounts: readonly string[]): string | null {
  if (amounts.length === 0) return null;
  const cents = amounts.reduce((sum, text) => sum + BigInt(text.replace('.', '')), 0n);
  return cents < 0n ? `-${centsText(-cents)}` : centsText(cents);
}

function asRecord(state: unknown): Record<string, unknown> {
  return typeof state === 'object' && state !== null ? (state as Record<string, unknown>) : {};
}
