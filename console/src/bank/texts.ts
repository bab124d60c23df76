/** Texts for the reconciliation and the payment journal. */
import {
  BANK_FIGURE_WORDS,
  JOURNAL_KIND_WORDS,
  LINE_ISSUE_WORDS,
  LINE_STATE_WORDS,
  MONTH_STATE_WORDS,
  REOPEN_WORDS,
  RULE_FIELD_WORDS,
} from '../../../src/domain/bank/bank-words.ts';
import { SIGNER_PART_WORDS } from '../../../src/domain/bank/signer-part.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { Reconciliation } from '../api/client.ts';
import type { Say } from '../texts/say.ts';

export const reconciliation = (t: Say, language: Language) => ({
  title: t('Bank reconciliation', '银行对账'),
  about: t(
    'Import the bank statement of a paying account, and compare each line with the payments in our books.',
    '导入付款账户的银行流水，与账上的付款逐笔比对。',
  ),
  noAccounts: t(
    'There is no approved paying account yet. Enter one for a project company.',
    '还没有已批准的付款账户。请先在项目公司下录入。',
  ),
  account: t('Paying account', '付款账户'),
  month: t('Month', '月份'),
  state: t('State', '状态'),
  signedBy: t('Signed off by', '确认人'),
  atBank: t('Bank statement', '银行流水'),
  explained: t('Breakdown of the net movement', '收支净额的构成'),
  movement: t('Net movement', '收支净额'),
  noStatement: t('No bank statement has been imported for this month yet.', '还没有导入这个月的银行流水。'),
  matching: (count: string) => t(`Matching, ${count} lines to go…`, `正在勾对，还有 ${count} 行…`),
  agrees: (day: string) => t(`The books agree with the bank up to ${day}.`, `截至 ${day}，账上与银行一致。`),
  differs: (count: string) => t(`Unreconciled items: ${count}.`, `有 ${count} 个未达账项。`),
  gap: (first: string, last: string, amount: string) =>
    t(
      `The bank statement from ${first} to ${last} is missing (the balance differs by ${amount}).`,
      `缺少 ${first} 至 ${last} 的流水（余额相差 ${amount}）。`,
    ),
  gapAdvice: t(
    'Import the bank statement for these days. If there were no transactions on these days, import the previous or next statement again and enter a period that includes them. If a closing balance was mistyped, remove that statement and import it again.',
    '请导入这些日期的流水。如果没有交易，请重新导入相邻的文件，并填写起止日期。如果期末余额填错了，请删除那份流水后重新导入。',
  ),
  balanceDiffers: (first: string, last: string, amount: string) =>
    t(
      `From ${first} to ${last}, the bank’s balance differs from the imported lines by ${amount}. Upload the bank statement for these days again: its preview shows lines that were imported twice.`,
      `${first} 至 ${last} 的银行余额与已导入的记录相差 ${amount}。请重新上传这些日期的流水，预览会列出重复的记录。`,
    ),
  doubles: (count: string, amount: string) =>
    t(`Duplicate lines: ${count} (${amount})`, `有 ${count} 条记录重复导入（${amount}）`),
  removeDoubles: t('Remove duplicates', '删除重复记录'),
  removeDoublesAbout: t(
    'One copy of each line is kept. The duplicates’ matches are undone, and their pending bank results are discarded. If a duplicate was booked as a payment, that payment becomes an unreconciled item, and you need to reverse the booking.',
    '每条记录保留一份。重复记录的勾对随之撤销，待处理结果不再保留。已入账的重复记录，其付款会成为未达账项，请冲销它的结果。',
  ),
  signOff: t('Sign off', '确认对账'),
  signOffAll: t('Sign off all', '全部确认对账'),
  signOffSome: (count: number) =>
    count === 0 ? t('Sign off', '确认对账') : t(`Sign off (${count})`, `确认 ${count} 项`),
  signedAll: t('The months are signed off', '已确认对账'),
  nothingToSign: t('No month is waiting for a sign-off.', '没有待确认的月份。'),
  withoutOpenItems: t('These accounts have no unreconciled items.', '以下账户没有未达账项。'),
  leftOut: t('These accounts will not be signed off now:', '以下账户这次不确认：'),
  recurring: t(
    'These kinds of lines match no payment, and appear in several accounts:',
    '以下几类流水没有对应的付款，且出现在多个账户：',
  ),
  inAccounts: (lines: string, accounts: number) =>
    t(`${lines} lines in ${accounts} accounts`, `${accounts} 个账户，共 ${lines} 笔`),
  balance: (amount: string) => t(`Balance: ${amount}.`, `余额 ${amount}。`),
  notEnded: t('This month must be signed off again after it ends.', '本月结束后须再次确认。'),
  signOffAbout: t(
    'If the month’s figures change later, the month is reopened for another sign-off.',
    '此后如有变动，这个月会重新打开。',
  ),
  signed: (name: string, time: string) => t(`Signed off by ${name} on ${time}.`, `${name} 于 ${time} 确认。`),
  recorded: (name: string, own: string, all: string) =>
    t(
      `Segregation of duties: ${name} personally entered or imported ${own === '0' ? 'none' : own} of the ${all} payment results booked for this month.`,
      `本月 ${all} 笔结果中，有 ${own} 笔由${name}录入。`,
    ),
  you: t('You', '您'),
  parts: wordsIn(language, SIGNER_PART_WORDS),
  yourPart: ({ yourPart, otherSigners }: Reconciliation): string =>
    t(
      yourPart === 'NONE'
        ? ''
        : otherSigners.length > 0
          ? `You handled some of this month’s payments, so ${otherSigners.join(' or ')} must sign off the reconciliation.`
          : `You may sign off, but because you are checking payments that you handled yourself, your sign-off will carry the note “${SIGNER_PART_WORDS[yourPart].en}”.`,
      yourPart === 'NONE'
        ? ''
        : otherSigners.length > 0
          ? `您经手了本月的付款，须由 ${otherSigners.join(' 或 ')} 确认对账。`
          : `您的确认将标注“${SIGNER_PART_WORDS[yourPart].zh}”。`,
    ),
  rule: {
    title: t('Who signs off a reconciliation', '谁可以确认对账'),
    switchTo: {
      on: t('Require another person', '要求由他人确认'),
      off: t('Allow every clerk', '允许所有财务人员确认'),
    },
    about: {
      off: t(
        'Every clerk may sign off a reconciliation. The sign-off is flagged if the same clerk downloaded the month’s bank files or recorded its payment results.',
        '所有财务人员都可以确认对账。确认人如下载过当月的银行文件或录入过银行结果，会加以标注。',
      ),
      on: t(
        'Only a clerk who has neither downloaded the month’s bank files nor recorded its payment results may sign off. If every clerk was involved, the least involved clerk signs off, and the sign-off is flagged.',
        '只有未下载当月银行文件、也未录入银行结果的财务人员可以确认对账。如人人都已经手，则由经手最少的人确认，并加以标注。',
      ),
    },
  },
  reopened: (cause: string) => t(`Reopened: ${cause}.`, `已重新打开：${cause}。`),
  openItems: t('Unreconciled items', '未达账项'),
  allLines: t('All lines', '全部流水'),
  oneMatch: t('This match', '这次勾对'),
  ofAllMonths: t('Include other months', '包括其他月份'),
  day: t('Bank date', '银行日期'),
  amount: t('Amount', '金额'),
  counterparty: t('Counterparty', '对方'),
  remark: t('Description and serial number', '摘要和流水号'),
  noLines: t('There are no such lines.', '没有这样的记录。'),
  choose: (name: string) => t(`Choose ${name}`, `选择 ${name}`),
  toBankResults: t('Review bank results', '处理银行结果'),
  itsResults: t('View or reverse the result', '查看或冲销结果'),
  file: (id: string, first: string, last: string, closing: string) =>
    t(
      `Import ${id}: ${first} to ${last}, balance ${closing}`,
      `导入 ${id}：${first} 至 ${last}，余额 ${closing}`,
    ),
  byRule: t('By a rule', '按规则'),
  match: t('Match', '勾对'),
  matchAbout: (bank: string, books: string) =>
    t(
      `The selected lines add up to ${bank} on the bank statement, and ${books} in the books. The two totals must be equal. Matching does not book any payment.`,
      `所选银行流水合计 ${bank}，所选账上记录合计 ${books}。两边须相等。勾对不会入账。`,
    ),
  wholeBatches: t(
    'Include the other unreconciled payments of the same batches',
    '连同所选付款同一批次的其他未达付款',
  ),
  other: t('Mark as other business', '标为其他业务'),
  otherAbout: (count: string, amount: string) =>
    t(
      `These ${count} lines (${amount}) have nothing to do with rent.`,
      `这 ${count} 行（${amount}）与租金无关。`,
    ),
  endsBankResults: t(
    'The selected lines have pending bank results. These results will be dismissed, so the bill months that they concern can be paid again.',
    '所选流水有待处理的银行结果。这些结果将被忽略，相应账期可以再次付款。',
  ),
  undo: t('Undo', '撤销'),
  undoAbout: t(
    'This line and all entries matched with it become unreconciled items again.',
    '这一行和与它勾对的记录将重新成为未达账项。',
  ),
  again: t('Match automatically', '重新自动勾对'),
  againAbout: t('Rooftally tries to match this line automatically again.', '系统将重新判断这一行。'),
  rules: t('Rules for other business', '其他业务规则'),
  alwaysOther: t('Mark similar lines as not rent', '这类流水不是租金'),
  allAccounts: t('For all accounts', '适用于所有账户'),
  addRule: t('Add a rule', '新增规则'),
  ruleAbout: t(
    'Bank statement lines that contain this keyword are marked as other business (not rent), including in later imports. The rule skips lines that contain a payment reference or a payee’s account number.',
    '含有关键词的流水将标为其他业务，以后导入的也一样。带付款参考号或收款人账号的流水除外。',
  ),
  phrase: t('Keyword', '关键词'),
  remove: t('Remove', '删除'),
  removeRuleAbout: t(
    'The lines that this rule marked as other business become unreconciled items again, even in months that are signed off.',
    '按此规则标记的流水将重新成为未达账项，包括已确认月份的流水。',
  ),
  files: t('Imported bank statements', '已导入的流水'),
  removeFileAbout: t(
    'Removes the bank statement lines of this file and their matches, and dismisses the pending bank results that came from them. Payments that are already booked do not change.',
    '删除这份文件导入的流水及其勾对，并忽略由此产生的待处理结果。已入账的不变。',
  ),
  firstDay: t('First day', '起始日期'),
  lastDay: t('Last day', '截止日期'),
  closingBalance: t('Closing balance', '期末余额'),
  periodAbout: t(
    'The account, period and balance are filled in if the file states them. If you enter no period, the bank statement covers the dates from its first transaction to its last. If the file has no balances or no transactions, fill in every field.',
    '文件中写明的账户、起止日期和余额已自动填入。没有起止日期时，按第一笔至最后一笔计算。文件没有余额或没有流水时，各项都须填写。',
  ),
  noPeriod: (files: number) =>
    t(
      `${files === 1 ? '1 bank statement states' : `${files} bank statements state`} no period.`,
      `${files} 份银行流水没有写明起止日期。`,
    ),
  wholeMonthsAbout: (periods: string) =>
    t(
      `Such a statement only covers the dates from its first transaction to its last, which may not be enough to sign off the month. Did you download whole months (${periods})?`,
      `系统只按第一笔至最后一笔计算，该月可能因此无法确认对账。下载时选的是整月（${periods}）吗？`,
    ),
  wholeMonths: t('Yes, whole months', '是整月的流水'),
  checkAgain: t('Save and check again', '保存并重新检查'),
  journal: t('Payment journal', '付款日记账'),
  taxListOfMonth: t('Tax list of this month', '当月报税清单'),
  taxListOfYear: t('Tax list of this year', '全年报税清单'),
  journalAbout: t(
    'Lists each payment, bank return and refund by bank date, for preparing accounting vouchers and tax lists.',
    '按银行日期列出每笔付款、退票和退款，用于制作凭证和税务清单。',
  ),
  lines: t('Lines', '明细'),
  days: t('By company and day', '按项目公司和日期'),
  holders: t('By account holder and year', '按户名和年度'),
  behind: t(
    'The journal is being updated, and lacks the newest bookings.',
    '日记账正在更新，最新的记录尚未列入。',
  ),
  kind: t('Kind', '类型'),
  company: t('Project company', '项目公司'),
  holder: t('Account holder', '户名'),
  station: t('Station', '电站'),
  months: t('Months', '账期'),
  order: t('Order', '付款单'),
  reference: t('Reference and serial number', '参考号和流水号'),
  year: t('Year', '年度'),
  count: t('Lines', '笔数'),
  notInStatement: t('Not on a bank statement', '未见银行流水'),
  byBankDay: t('Total by bank date', '按银行日期合计'),
  bookedElsewhere: t('Less: booked in another month', '减：在其他月份记账'),
  ofOtherMonths: t('Plus: other months’ payments booked in this month', '加：其他月份的款项在本月记账'),
  accountRefunds: t('Plus: refunds booked only to owners’ accounts', '加：只记入户主账目的退款'),
  inStatements: t('Net payments in the monthly statements', '应付月报的付款净额'),
  difference: t('Other difference', '其他差额'),
  figures: wordsIn(language, BANK_FIGURE_WORDS),
  kinds: wordsIn(language, JOURNAL_KIND_WORDS),
  issues: wordsIn(language, LINE_ISSUE_WORDS),
  lineStates: wordsIn(language, LINE_STATE_WORDS),
  states: wordsIn(language, MONTH_STATE_WORDS),
  causes: wordsIn(language, REOPEN_WORDS),
  fields: wordsIn(language, RULE_FIELD_WORDS),
});
