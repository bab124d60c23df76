/** Texts for bank results, unmatched results, returns and reversals. */
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

export const bankResults = (t: Say) => ({
  title: t('Bank results', '银行结果'),
  about: t(
    'Every payment, failure and return that the bank has reported. A bank result that does not match the books stays open, and nothing more is paid for that station and month until a clerk resolves it. Check the bank statement first.',
    '银行报来的每笔付款、失败和退票都保留在这里。与账面不符的结果等待处理，处理之前该电站该账期不会再付款。请先查看银行流水。',
  ),
  ifCorrected: t(
    'If a corrected file has already booked this row, dismiss it here.',
    '如果更正后的文件已将此行入账，请在这里忽略它。',
  ),
  empty: t('There are no such bank results.', '没有符合条件的银行结果。'),
  all: t('All results', '全部结果'),
  source: t('Source', '来源'),
  bankResult: (id: string) => t(`Result ${id}`, `结果 ${id}`),
  fileRow: (row: string) => t(`row ${row}`, `第 ${row} 行`),
  serialNo: (serialNo: string) => t(`Serial number ${serialNo}`, `流水号 ${serialNo}`),
  holder: (name: string) => t(`Name given by the bank: ${name}`, `银行所列姓名：${name}`),
  whole: (amount: string) => t(`of ${amount}`, `整笔 ${amount}`),
  wholeReturned: (months: string, amount: string) =>
    t(`The whole transfer was returned: ${months}, ${amount}`, `整笔转账都已退回：${months}，共 ${amount}`),
  partOfTransfer: t(
    'The transfer also pays other months, but this action changes only this month. To correct the whole transfer, choose “Decide” under “Bank results”.',
    '这笔转账还包含其他账期，此操作只针对本账期。如果整笔有误，请在“银行结果”中点“处理”。',
  ),
  repeats: (id: string) => t(`Duplicate of result ${id}`, `与结果 ${id} 重复`),
  takeBackPayment: {
    label: t('Reverse booking', '冲销入账'),
    about: t(
      'Use this only if the bank did not make this payment for this month. The amount no longer counts as paid, and the bank result is dismissed. The month can be paid again, and the approver of the next payment order sees this reversal.',
      '仅在银行并未就该账期付出这笔钱时使用。这笔付款不再计入已付，结果改为已忽略。该账期可以再次付款，下一张付款单的审核人会看到这次冲销。',
    ),
    done: t('The booking was reversed', '已冲销入账'),
  },
  finalReasons: {
    title: t('Reasons marked as always final', '已设为最终失败的原因'),
    teach: t('Mark reason as always final', '设为最终失败原因'),
    teachAbout: (reason: string) =>
      t(
        `Do this only if the bank never pays a transfer that fails with “${reason}”. Later failures with these words are booked at once, for every bank, and their bills can be paid again. Results that are already open still need your decision.`,
        `仅当银行对因“${reason}”失败的转账绝不会再付款时才这样设置。以后各银行文字相同的失败结果将直接入账，账单可以再次付款。现有的待处理结果仍须逐笔处理。`,
      ),
    taught: t('The reason is marked as final', '已设为最终失败原因'),
    remove: t('Remove', '删除'),
    removeAbout: t(
      'Later failures with this reason wait for a decision again. Failures that are already booked stay booked.',
      '以后该原因的失败结果重新等待处理。已入账的失败结果不变。',
    ),
  },
  reopen: {
    label: t('Reopen', '重新打开'),
    about: t(
      'The bank result is reopened for review, and the books do not change. Until you book or dismiss the result, the bill for its month is not added to any new payment order or payment list.',
      '结果改为待处理，账面不变。入账或忽略之前，该账期不会进入新的付款单和付款清单。',
    ),
    done: t('The bank result is open again', '结果已改为待处理'),
  },
});

export const transferBankResults = (t: Say) => ({
  decide: t('Decide', '处理'),
  save: t('Save', '保存'),
  saved: t('Saved', '已保存'),
  title: (household: string, orderNo: string) =>
    t(`Transfer to ${household} · ${orderNo}`, `${household} 的转账 · ${orderNo}`),
  statement: t('Bank statement', '银行流水'),
  noLines: t(
    'This transfer is not on any imported bank statement. Import the bank statement first, or ask the bank.',
    '已导入的银行流水中没有这笔转账。请先导入银行流水，或向银行核实。',
  ),
  day: t('Date', '日期'),
  lineText: t('Counterparty and description', '对方与摘要'),
  lineAmount: t('Amount (money out is negative)', '金额（转出为负）'),
  bankResults: t('Bank results', '银行结果'),
  fact: t('Decision', '认定'),
  facts: {
    TRUE: t('True: the bank did this', '属实：银行确实如此'),
    FALSE: t('False: the bank did not', '不属实：银行并未如此'),
    OPEN: t('Not known yet', '尚不确定'),
  },
  factsOfUncertain: {
    TRUE: t('True: failed, and nothing was paid', '属实：确已失败，银行未付款'),
    FALSE: t('False: it has not failed', '不属实：转账并未失败'),
    OPEN: t('Not known yet', '尚不确定'),
  },
  ofOtherPayment: t('Belongs to another payment for this month', '属于该账期的另一次付款'),
  after: t('After saving', '保存后'),
  books: t('Books', '账面'),
  deniesDebit: t(
    'Read the bank statement above again. If the bank has made this payment, the household may be paid twice.',
    '请再看一遍上面的银行流水。如果银行确已付出这笔钱，农户可能被重复付款。',
  ),
  ordered: t('Transfer amount', '转账金额'),
  paidNow: t('Paid so far', '现在已付'),
  paidAfter: t('Paid after saving', '保存后已付'),
  held: t(
    'A bank result is still open, so this month cannot be paid again yet',
    '仍有结果待处理，暂不能再付',
  ),
  even: t('Paid in full', '已付清'),
  unpaid: (amount: string) => t(`${amount} of this transfer is not paid`, `这笔转账有 ${amount} 未付`),
  overpaid: (amount: string) =>
    t(
      `Overpaid by ${amount}. If it was for another month, use “Book to months”`,
      `多付 ${amount}。如属其他账期，请改用“指定账期入账”`,
    ),
});

export const unmatched = (t: Say) => ({
  empty: t('There are no unmatched results.', '没有不符的银行结果。'),
  ofOrder: t('Only this payment order', '只看这张付款单'),
  station: t('Station', '电站'),
  order: t('Payment order', '付款单'),
  reported: t('Bank result', '银行结果'),
  amount: t('Amount', '金额'),
  books: t('Bill amount / paid so far', '账单金额 / 已付'),
  received: (from: string, time: string) => t(`${from}, ${time}`, `${from}，${time}`),
  select: (household: string, month: string) =>
    t(`Select ${household} ${month}`, `勾选 ${household} ${month}`),
  selectShown: t('Select all open results that are shown', '勾选已显示的全部待处理结果'),
  sentAgain: t('Sent again and recorded', '重新发送后已录入'),
  decisions: {
    BOOK: {
      label: (count: string) => t(`Book (${count})`, `入账（${count}）`),
      all: t('Book all', '全部入账'),
      about: t(
        'You confirm that these bank results are correct. Payments are added to the paid amount, and returns are subtracted from it. Any amount above the bill’s amount becomes an overpayment.',
        '确认银行确实这样处理了：付款记为已付，退回的款项从已付中扣除。超过账单的部分记为多付。',
      ),
    },
    DISMISS: {
      label: (count: string) => t(`Dismiss (${count})`, `忽略（${count}）`),
      all: t('Dismiss all', '全部忽略'),
      about: t(
        'You confirm that these bank results are wrong. The books do not change, and the bill can be paid again. The approver of a later payment order sees any dismissed payment.',
        '确认银行并未这样处理：账面不变，账单可以再次付款。忽略的付款会在以后付款单的审核中显示。',
      ),
    },
  },
  chosen: (count: string, amount: string) =>
    t(`${counted(count, 'result')} selected, ${amount} in total.`, `已选 ${count} 条，共 ${amount}。`),
  adds: t(
    'A booked payment is added to the payments already recorded. It does not replace them.',
    '入账的付款会累加到已录入的付款上，不会替换原有记录。',
  ),
  tickForTotals: t(
    'Tick results to see each bill’s total paid amount after booking.',
    '勾选结果后可查看每张账单入账后的合计。',
  ),
  total: (bill: string, paid: string, after: string, amount: string) =>
    t(
      `${bill}: ${paid} is paid now, ${after} after booking. The bill is ${amount}.`,
      `${bill}：现已付 ${paid}，入账后共 ${after}。账单金额 ${amount}。`,
    ),
  everyOpen: t(
    'Your decision covers every open bank result that matches the filters, including those not shown yet.',
    '处理符合当前筛选条件的全部待处理结果，包括尚未显示的。',
  ),
  decided: (count: string) => t(`${counted(count, 'result')} decided`, `已处理 ${count} 条`),
  notDecided: (count: string) => t(`${counted(count, 'result')} could not be decided`, `${count} 条未能处理`),
  counted: (count: string, message: string) =>
    t(`${counted(count, 'result')}: ${message}`, `${count} 条：${message}`),
  openOfOtherOrder: (orderNo: string) =>
    t(
      `A bill month in this order has an open bank result in payment order ${orderNo}. Resolve that result first, or the month may be paid twice.`,
      `本付款单中的账期在付款单 ${orderNo} 中有待处理的银行结果。请先处理，否则可能重复付款。`,
    ),
  openOfOrder: t(
    'This payment order has bank results that do not match the books and need review.',
    '这张付款单有不符的银行结果待处理。',
  ),
  handle: t('Review them', '去处理'),
  keptRows: (rows: string) =>
    t(
      `Rows that do not match the books: ${rows}. When you confirm, they are kept under “Bank results”. First read their reasons in the file’s list of rows: you may only need to specify a column’s meaning or the batch.`,
      `有 ${rows} 行与账面不符，确认导入后保留在“银行结果”中，等待处理。请先在文件的明细中查看各行的原因：可能只需指定某一列或批次。`,
    ),
  rowsKept: (rows: string) =>
    t(
      `Rows that do not match the books: ${rows}. They are kept under “Bank results”.`,
      `有 ${rows} 行与账面不符，已保留在“银行结果”中，等待处理。`,
    ),
});

export const takeBack = (t: Say) => ({
  returned: (reason: string | null) =>
    t(reason === null ? 'Returned' : `Returned: ${reason}`, reason === null ? '退票' : `退票：${reason}`),
  return: t('Record a return', '登记退票'),
  returnTitle: (amount: string) => t(`Record the return of ${amount}`, `登记 ${amount} 的退票`),
  returnAbout: t(
    'The bank has sent the whole payment back. Afterwards the bill can be paid again.',
    '银行已将这笔付款全额退回。登记后账单可以再次付款。',
  ),
  returnDate: t('Date of the return', '退票日期'),
  bankReason: t('The bank’s reason', '银行给出的退票原因'),
  reverse: t('Reverse', '冲销'),
  reverseTitle: (amount: string) => t(`Reverse the payment of ${amount}`, `冲销 ${amount} 的付款`),
  reverseAbout: t(
    'Use this only for a payment that was recorded by mistake: the bank did not pay it. Afterwards the bill can be paid again, and the approver of a later payment order sees the reversal.',
    '仅用于误录的付款：银行并未付出这笔钱。冲销后账单可以再次付款，以后付款单的审核会显示这次冲销。',
  ),
  reversal: t('Reversal', '冲销'),
});

export const unknownPayment = (t: Say) => ({
  assign: t('Book to months', '指定账期入账'),
  about: t(
    'Check the bank statement, then choose the station and the months that this money was for. If a month was never on a payment list, its amount is recorded under “Earlier payments”.',
    '请先查看银行流水，再选择电站和这笔款项对应的账期。未列入过付款清单的账期记为历史付款。',
  ),
  station: t('Station', '电站'),
  search: t('Type a household or a station number', '输入户主姓名或站号'),
  books: (payable: string, paid: string) =>
    t(`payable ${payable}, paid ${paid}`, `应付 ${payable}，已付 ${paid}`),
  noBills: t('This station has no bills.', '该电站还没有账单。'),
  sum: (sum: string, whole: string) => t(`${sum} of ${whole} allocated`, `已分配 ${sum}，共 ${whole}`),
  holds: t('Stations that cannot be paid until this is resolved:', '暂不能付的电站：'),
});
