/** Texts for the hold of payments. */
import { HOLD_CAUSE_WORDS, LOST_PAYMENT_WORDS } from '../../../../src/domain/payments/hold/payment-hold.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import type { Say } from '../../texts/say.ts';

export const paymentHold = (t: Say, language: Language) => ({
  title: t('Payment hold', '全部止付'),
  about: t(
    'While payments are on hold, you cannot submit payment orders, or generate or download payment lists and bank files, and no payment callbacks are sent. A hold starts automatically when a backup is restored. An admin can also start a hold manually.',
    '全部止付期间，不能提交付款，不能生成或下载付款清单和银行文件，也不发送有关付款的回调。恢复数据后会自动止付，管理员也可以手动止付。',
  ),
  onHold: t('All payments are on hold', '已全部止付'),
  whatToDo: t('What to do', '查看处理步骤'),
  noHold: t('Payments are not on hold.', '当前未启用全部止付。'),
  whenToHold: t(
    'Put payments on hold if nothing should be sent to the bank for now, or if data may be missing, for example after a disk was rolled back to a snapshot.',
    '如果需要暂停一切付款，或数据可能缺失（例如磁盘或整机回滚到了快照），请点“全部止付”。',
  ),
  hold: t('Hold payments', '全部止付'),
  since: t(
    'Data is missing since (Shanghai time; leave empty if none is missing)',
    '数据缺失起始时间（北京时间，没有缺失则不填）',
  ),
  missingSince: (time: string) =>
    t(
      `Everything that was entered after ${time} may be missing, so paid months may look unpaid.`,
      `${time} 之后录入的内容可能都已缺失，已付的账期可能显示为未付。`,
    ),
  stop: t('1. Stop files that have not reached the bank', '1. 拦下还没交给银行的文件'),
  stopAbout: t(
    'Ask the cashier which bank files have been sent to the bank since the data loss began. Delete any files that were generated since then but have not been sent.',
    '请向出纳确认此后有哪些文件已提交银行。此后生成但还没提交的文件必须删除。',
  ),
  orders: t('These orders may have been paid meanwhile:', '以下付款单可能已经付过款：'),
  enter: t('2. Re-enter the lost data', '2. 补录缺失的内容'),
  enterAbout: t(
    'Ask clerks, operators and partners what they have changed since the data loss began, and re-enter the changes in the following order.',
    '请向财务、运维和合作方了解此后做过哪些更改，并按以下顺序补录。',
  ),
  import: t('3. Import the bank’s files for the missing period', '3. 导入此后的银行文件'),
  importAbout: t(
    'Import every bank result file without choosing a payment order, then import the bank statement of each paying account. Rows that belong to lost payment lists are shown as refused; confirm the import anyway. The bank statements reveal whether a result file is missing.',
    '导入每一份银行结果（不必选择付款单），再导入各付款账户的银行流水。已丢失清单的行会显示为“拒绝”，请照常确认导入。从流水可以看出是否漏了银行结果。',
  ),
  results: t('Import bank results', '导入银行结果'),
  statement: t('Import a bank statement', '导入银行流水'),
  reconciliation: t('Look at the reconciliation', '查看银行对账'),
  book: t('4. Book the unidentified payments', '4. 将找不到账单的付款入账'),
  none: t('There are no unidentified payments to review.', '没有待处理的付款。'),
  payment: t('Payment', '付款'),
  amount: t('Amount', '金额'),
  months: t('Matching months', '吻合的账期'),
  verdict: t('Finding', '比对结果'),
  byHand: t('Decide manually', '手工处理'),
  bookFitting: t('Book matching payments', '将吻合的付款入账'),
  bookAbout: t(
    'Each payment that matches exactly is booked to the matching bill months. Failed payments and outdated rows are dismissed. All other rows remain for review.',
    '完全吻合的付款将记入对应账期，付款失败和已过时的行将被忽略，其余继续等待处理。',
  ),
  takeOldest: t('If several months match, book to the oldest', '多个账期吻合时，记入最早的账期'),
  done: (booked: number, dismissed: number, left: number) =>
    t(
      `Booked: ${booked}. Dismissed: ${dismissed}. Still waiting: ${left}.`,
      `已入账 ${booked} 条，已忽略 ${dismissed} 条，仍待处理 ${left} 条。`,
    ),
  evidence: t('5. Compare with the bank’s statements', '5. 对照银行流水'),
  period: (first: string, last: string) =>
    t(
      `Each paying account needs its bank statements from ${first} to ${last}, with no unreconciled debits. The bank may debit a lost file days later, and a day counts only if it had ended before the import.`,
      `每个付款账户都需要 ${first} 至 ${last} 的银行流水，且没有未达的扣款。银行可能在数日后才按丢失的文件扣款；导入时尚未结束的日期不计在内。`,
    ),
  proved: t('Every debit on the bank statements is recorded in the books.', '银行流水中没有账上缺少的扣款。'),
  notProved: t(
    'Bank statements are missing. Until they are imported, the approver of every payment order sees the warning “Not confirmed by a bank statement”.',
    '银行流水不全。补齐之前，每次审核都会提示“未经银行流水证实”。',
  ),
  debitsOpen: t(
    'The bank statements show debits that are not in the books. Import the bank’s result files for these debits and match them, or households may be paid twice.',
    '银行有账上没有的扣款。请导入对应的银行结果并勾对，否则农户可能被重复付款。',
  ),
  noAccounts: t(
    'Some project companies have no paying account, so their payments cannot be checked against a bank statement. Check them with the bank yourself.',
    '有的项目公司还没有付款账户，其付款无法用银行流水证实。请自行与银行核实。',
  ),
  open: (debits: number, amount: string) =>
    t(`Unreconciled debits: ${debits}, totalling ${amount}`, `未达扣款 ${debits} 笔，共 ${amount}`),
  missingFrom: (day: string) =>
    t(`No complete bank statement from ${day} onwards`, `缺少 ${day} 起的完整流水`),
  complete: t('Complete', '已齐全'),
  explain: t('Explain the debits', '说明未达的扣款'),
  explainAbout: (debits: number, amount: string) =>
    t(
      `Unreconciled debits: ${debits}, totalling ${amount}. Explain why none of these debits is a rent payment that Rooftally would pay a second time.`,
      `未达扣款 ${debits} 笔，共 ${amount}。请说明为什么其中没有会被重复支付的租金。`,
    ),
  explainUnproved: t('Explain how you checked', '说明核实情况'),
  explainUnprovedAbout: t(
    'Bank statements do not prove the books. Explain how you know that the books have every payment that the bank has made or will make.',
    '账面未经银行流水证实。请说明您如何确认银行已付和将付的每一笔款项都已入账。',
  ),
  explained: (actor: string, reason: string) =>
    t(`${actor} has explained: ${reason}`, `${actor} 已说明：${reason}`),
  twoPeople: t(
    'Bank statements do not prove the books. So a clerk must give an explanation in step 5, and a different user must then resume payments.',
    '账面未经银行流水证实，须先由财务人员在第 5 步说明原因，再由另一位用户解除止付。',
  ),
  secondPerson: (actor: string) =>
    t(
      `Bank statements do not prove the books. ${actor} has given an explanation in step 5, so an admin other than ${actor} can now resume payments.`,
      `账面未经银行流水证实。${actor} 已在第 5 步说明原因，现在可由 ${actor} 以外的管理员解除止付。`,
    ),
  noLoss: t(
    'No data loss was recorded for this hold. An admin resumes payments once the reason for the hold is resolved.',
    '这次止付没有登记数据缺失。起因消除后，由管理员解除止付。',
  ),
  resumeNow: t(
    'Orders can then be submitted, and lists and bank files downloaded.',
    '解除后即可提交付款、下载付款清单和银行文件。',
  ),
  access: t('6. Check who has access', '6. 检查访问权限'),
  accessAbout: t(
    'The following users and credentials are active now, with the passwords and roles that they had before the data loss. If any of them was disabled or revoked since then, disable or revoke it again.',
    '以下各项现在均有效，密码和角色也回到了当时的状态。此后停用或吊销过的，请重新停用或吊销。',
  ),
  users: t('Users', '用户'),
  tokens: t('API tokens', '程序令牌'),
  keys: t('Partners’ keys', '合作方密钥'),
  callbacks: t('Callbacks', '回调'),
  end: t('7. An admin resumes payments', '7. 由管理员解除全部止付'),
  waiting: (bankResults: number) =>
    t(
      `Unidentified payments that must be resolved first: ${bankResults}.`,
      `须先处理 ${bankResults} 条找不到账单的付款。`,
    ),
  resume: t('Resume payments', '解除全部止付'),
  resumeAbout: t(
    'Resume only if every payment that the bank has made is recorded in the books. Otherwise, households whose payments are missing will be paid twice.',
    '请确认账上已有银行的每一笔付款再解除止付，否则这些农户会被重复付款。',
  ),
  gap: {
    title: t('Confirm the last download before the next payment', '下次付款前请确认最后一次下载'),
    why: (time: string) =>
      t(
        `After ${time}, Rooftally was not running for a while, or its database server changed. It cannot tell whether data was lost, so payment lists and bank files wait for your answer.`,
        `${time} 之后，Rooftally 曾停止运行，或数据库服务器已更换。系统无法判断是否丢失了数据，因此在您回答之前，不能生成或下载付款清单和银行文件。`,
      ),
    list: (orderNo: string) => t(`the payment list of ${orderNo}`, `${orderNo} 的付款清单`),
    batch: (orderNo: string, batchNo: number) =>
      t(`batch ${batchNo} of ${orderNo}`, `${orderNo} 第 ${batchNo} 批银行文件`),
    last: (file: string, amount: string, person: string, time: string) =>
      t(
        `The last known download is ${file} (${amount}), by ${person} at ${time}.`,
        `已知的最后一次下载：${file}（${amount}），由 ${person} 于 ${time} 下载。`,
      ),
    noDownload: t('Rooftally knows no download.', '系统中没有任何下载记录。'),
    askLater: t(
      'Has anybody downloaded a payment list or bank file after it, whether or not the file has reached the bank?',
      '此后是否有人下载过付款清单或银行文件（无论是否已提交银行）？',
    ),
    askAny: t(
      'Has anybody downloaded a payment list or bank file, whether or not the file has reached the bank?',
      '是否有人下载过付款清单或银行文件（无论是否已提交银行）？',
    ),
    no: t('No, nobody has', '没有人下载过'),
    noAbout: t(
      'Payments then go on. If you are not sure, ask the other clerks and cashiers first: a file that Rooftally does not know would be paid again.',
      '确认后即可继续付款。如不确定，请先询问其他财务人员和出纳：系统中没有记录的文件会被重复付款。',
    ),
    yes: t('Yes, somebody has', '有人下载过'),
    yesAbout: t(
      'Data has been lost. All payments are put on hold until the books are checked against the bank.',
      '这说明数据已丢失。系统将全部止付，与银行核实后才能解除。',
    ),
  },
  causes: wordsIn(language, HOLD_CAUSE_WORDS),
  verdicts: wordsIn(language, LOST_PAYMENT_WORDS),
});
