/** Why a row in a file of payment results is refused, in both languages. */
import type { RowRefusal } from '../../imports/import.ts';
import { shanghaiTime } from '../../month.ts';
import type { Text } from '../../text.ts';
import type { AccountMatch } from './unmatched-result.ts';

function refusal(code: string, en: string, zh: string): RowRefusal {
  return { code, message: { en, zh } };
}

/**
 * A person can clear these refusals by confirming something about the file. A row gets one of these codes only if it
 * has no other fault.
 */
const ANSWERABLE: ReadonlySet<string> = new Set(['ALL_PAID_NOT_STATED', 'RESULT_MAY_BE_OLD']);

/** @param refusals at least one */
export function joinRefusals(refusals: readonly RowRefusal[]): RowRefusal {
  const { code } = refusals.find((one) => !ANSWERABLE.has(one.code)) ?? refusals[0]!;
  const messages = refusals.map(({ message }) => message);
  return refusal(code, messages.map(({ en }) => en).join(' '), messages.map(({ zh }) => zh).join(''));
}

export const IS_KEPT: Text = {
  en: 'This result is kept under “Bank results”, where a clerk books or dismisses it.',
  zh: '该结果保留在“银行结果”中，由财务人员入账或忽略。',
};

export function asKept(refused: RowRefusal): RowRefusal {
  return joinRefusals([refused, { code: refused.code, message: IS_KEPT }]);
}

// The result

export const NO_RESULT = refusal(
  'NO_RESULT',
  'The payment result is empty, so nothing is recorded. Write “paid” or “failed” when the bank has answered.',
  '付款结果为空，未录入任何内容。银行回复后，请填写“成功”或“失败”。',
);

export const REASON_WITHOUT_RESULT = refusal(
  'NO_RESULT',
  'The row says why the payment failed, but has no payment result. Write “failed” there, or remove the reason.',
  '该行填写了付款失败原因，但没有付款结果。请在付款结果中填写“失败”，或删除失败原因。',
);

export const ALL_PAID_NOT_STATED = refusal(
  'ALL_PAID_NOT_STATED',
  'The file has no column with the payment result. Add one, or state that all payments in the file succeeded.',
  '文件中没有付款结果列。请添加该列，或确认文件中的付款全部成功。',
);

export const SHEETS_WITHOUT_RESULT = refusal(
  'NO_RESULT',
  'The file has several sheets, and no column with the payment result. One of them may list failed payments. Add the column, or upload only the sheet of the payments that succeeded.',
  '文件有多个工作表，但没有付款结果列，其中可能有付款失败的明细。请添加该列，或只上传付款成功的工作表。',
);

export const resultNotRead = (heading: string) =>
  refusal(
    'RESULT_NOT_READ',
    `The column “${heading}” may have payment results, but it was not read. Assign it or rename it to “Payment result”, or add such a column.`,
    `“${heading}”列可能是付款结果，但未被读取。请将其指定或改名为“付款结果”，或另加付款结果列。`,
  );

export const resultPending = (word: string) =>
  refusal(
    'RESULT_PENDING',
    `The payment result “${word}” is not final, so nothing is recorded. Upload the row again when the bank has paid or refused.`,
    `付款结果“${word}”不是最终结果，未录入任何内容。请在银行付款成功或失败后重新上传该行。`,
  );

export const resultUnknown = (word: string) =>
  refusal(
    'RESULT_UNKNOWN',
    `The payment result “${word}” is not known. Write “paid” or “failed”.`,
    `无法识别付款结果“${word}”。请填写“成功”或“失败”。`,
  );

export const paidButFailed = (text: string) =>
  refusal(
    'RESULT_UNCLEAR',
    `The row says that the bill was paid, but also says “${text}”. Correct one of the two.`,
    `该行写明已付款，但又写有“${text}”。请更正其中一项。`,
  );

// The amount and the time

export const AMOUNT_MISSING = refusal('AMOUNT_MISSING', 'The amount is missing.', '缺少金额。');

export const AMOUNT_NOT_READ = refusal(
  'AMOUNT_MISSING',
  'No column was read as the amount, and a payment needs one. Assign a column or rename it to “Amount”, or add such a column.',
  '没有任何一列被读作金额，而付款必须有金额。请将某列指定或改名为“金额”，或另加金额列。',
);

export const twoAmounts = (amount: string, paidAmount: string) =>
  refusal(
    'AMOUNT_UNCLEAR',
    `The row has two amounts, ${amount} and ${paidAmount}. Write what the bank has paid in both columns.`,
    `该行有两个不同的金额：${amount} 和 ${paidAmount}。请在两列中都填写银行实际付款的金额。`,
  );

export const amountNotPayable = (code: string, amount: string, billAmount: string) =>
  refusal(
    code,
    `The amount ${amount} cannot be paid: a payment must be above 0, and the bill is ${billAmount}.`,
    `金额 ${amount} 不能入账：付款金额必须大于 0，账单金额为 ${billAmount}。`,
  );

export const returnMayBeOld = (orderNo: string) =>
  refusal(
    'RETURN_MAY_BE_OLD',
    `This return may be a duplicate of the return already recorded for payment order ${orderNo}.`,
    `这笔退票可能就是付款单 ${orderNo} 已录入的那一笔。`,
  );

export const timeInFuture = (time: string) =>
  refusal(
    'TIME_IN_FUTURE',
    `The time ${shanghaiTime(time)} is in the future. Write when the bank has paid or refused.`,
    `时间 ${shanghaiTime(time)} 晚于当前时间。请填写银行实际处理的时间。`,
  );

// The bill

export const BILL_NOT_NAMED = refusal(
  'BILL_NOT_NAMED',
  'The row does not say which bill it is about. Fill in the payment reference, the order bill, or a station number and the month.',
  '该行没有说明是哪张账单。请填写付款参考号、付款单明细编号，或站号和账期。',
);

export const NO_SUCH_BILL = refusal(
  'NO_SUCH_BILL',
  'This payment order has no such bill.',
  '该付款单中没有这张账单。',
);

export const stationAmbiguous = (stationNo: string) =>
  refusal(
    'STATION_AMBIGUOUS',
    `Our station number ${stationNo} is ambiguous: several stations of this order have it. Add the partner’s station number.`,
    `我方站号 ${stationNo} 不唯一：该付款单中有多个电站使用此站号。请补充合作方站号。`,
  );

export const otherOrder = (named: string, orderNo: string) =>
  refusal(
    'OTHER_ORDER',
    `The row belongs to payment order ${named}, but this is payment order ${orderNo}. Upload it there, even if that order is void.`,
    `该行属于付款单 ${named}，而当前是付款单 ${orderNo}。请在那张付款单中上传，即使它已作废。`,
  );

export const OTHER_VERSION = refusal(
  'OTHER_VERSION',
  'The order was revised, and the row belongs to another version of it. Download the order’s bills again.',
  '付款单已修改，该行属于它的其他版本。请重新下载付款单明细。',
);

export const billsDisagree = (bill: { orderBillId: string; stationNo: string; billYearMonth: string }) =>
  refusal(
    'ROW_DISAGREES',
    `The numbers and the month of the row disagree: order bill ${bill.orderBillId} is for station ${bill.stationNo} and ${bill.billYearMonth}. Check whether one column was sorted by itself.`,
    `该行的编号、站号和账期不一致：付款单明细 ${bill.orderBillId} 是电站 ${bill.stationNo} 的 ${bill.billYearMonth} 账单。请检查是否只对某一列排了序。`,
  );

export const BILL_EXCLUDED = refusal(
  'BILL_NOT_LOCKED',
  'The approver has excluded this bill, so the payment order does not pay it.',
  '这张账单已在审核中排除，该付款单不支付它。',
);

export const BILL_NOT_HELD = refusal(
  'BILL_NOT_LOCKED',
  'This bill is no longer in the payment order.',
  '这张账单已不在付款单中。',
);

// Other rows, and recorded results

export const ROWS_CONTRADICT = refusal(
  'ROWS_CONTRADICT',
  'This bill is in the file twice or more, and its rows do not give one result. None of them is booked. Ask the bank for the final result and the whole amount paid.',
  '这张账单在文件中出现多次，各行无法得出同一个结果，均未入账。请向银行核实最终结果和实际付款总额。',
);

export const ROW_REPEATED = refusal(
  'ROW_REPEATED',
  'This bill is in the file twice. Only one row is booked. Check that the bank has not paid it twice.',
  '这张账单在文件中重复，只有一行入账。请核实银行没有重复付款。',
);

export const failedButRecordedPaid = (paid: string) =>
  refusal(
    'DIFFERS_FROM_RECORDED',
    `The file says that the payment failed, but ${paid} is recorded as paid. If the whole payment came back, write “returned”.`,
    `文件写明付款失败，但系统已录入付款 ${paid}。如款项已全额退回，请填写“退票”。`,
  );

export const PAID_BUT_RECORDED_FAILED = refusal(
  'DIFFERS_FROM_RECORDED',
  'The file says that the bill was paid, but its payment is recorded as failed or reversed. Ask the bank before you pay the bill again.',
  '文件写明已付款，但系统记录为付款失败或已冲销。再次付款前请先与银行核实。',
);

export const RETURN_NOT_RECORDED = refusal(
  'DIFFERS_FROM_RECORDED',
  'The file says that money came back, but no recorded payment matches it.',
  '文件写明款项已退回，但系统中没有对应的付款记录。',
);

export const otherAmountRecorded = (amount: string, paid: string) =>
  refusal(
    'DIFFERS_FROM_RECORDED',
    `The file says that ${amount} was paid, but ${paid} is recorded as paid. Ask the bank how much it has paid.`,
    `文件写明已付款 ${amount}，但系统已录入付款 ${paid}。请与银行核实实际付款金额。`,
  );

export const otherDayRecorded = (day: string, recordedDay: string) =>
  refusal(
    'DIFFERS_FROM_RECORDED',
    `The file says that the bill was paid on ${day}, but its payment is recorded for ${recordedDay}. Check that the bank has not paid it twice.`,
    `文件写明付款日期为 ${day}，但系统录入的付款日期为 ${recordedDay}。请核实银行没有重复付款。`,
  );

export const resultMayBeOld = (earlierOrderNo: string, publishedTime: string) =>
  refusal(
    'RESULT_MAY_BE_OLD',
    `This bill already had a result in payment order ${earlierOrderNo}, and the row may be that old result. Add the order bill, or a time after this order was published (${shanghaiTime(publishedTime)}), or confirm with a reason that the result is new.`,
    `这张账单在付款单 ${earlierOrderNo} 中已有付款结果，该行可能是那次的旧结果。请补充付款单明细编号，或晚于本付款单发布时间（${shanghaiTime(publishedTime)}）的付款时间，或填写原因确认这是新的结果。`,
  );

export const fileOfOtherOrder = (orderNo: string) =>
  refusal(
    'FILE_OF_OTHER_ORDER',
    `This file was already recorded for payment order ${orderNo}. Upload the bank’s file for this order.`,
    `该文件已录入付款单 ${orderNo}。请上传银行针对当前付款单的结果文件。`,
  );

export const PAID_AGAIN = refusal(
  'DIFFERS_FROM_RECORDED',
  'This payment is recorded already, with another serial number. Check whether the bank has paid it twice.',
  '这笔付款已录入，但流水号不同。请核实银行是否重复付款。',
);

export const otherPerson = (inRow: string, ours: string) =>
  refusal(
    'OTHER_PERSON',
    `The row names ${inRow}, but the payment order pays ${ours}. Ask the bank who has got the money.`,
    `该行的姓名为“${inRow}”，而付款单支付给“${ours}”。请向银行核实实际收款人。`,
  );

export const ORDER_VOID = refusal(
  'ORDER_NOT_OPEN',
  'The payment order of this row is void.',
  '该行所属的付款单已作废。',
);

export const waitsBecause = ({ en, zh }: Text) => refusal('DIFFERS_FROM_RECORDED', `${en}.`, `${zh}。`);

/**
 * The note for a row that duplicates another bank result.
 * @param id of the other result; null if it is not stored yet
 * @param fate what has become of the other result
 */
export const repeats = (id: string | null, fate: 'BOOKED' | 'DISMISSED' | 'TAKEN_BACK') => {
  const other =
    id === null
      ? { en: 'another bank result', zh: '另一条结果' }
      : { en: `bank result ${id}`, zh: `结果 ${id} ` };
  const { en, zh } = REPEAT_ADVICE[fate];
  return refusal('REPEAT', `The row repeats ${other.en}. ${en}`, `该行与${other.zh}重复。${zh}`);
};

const REPEAT_ADVICE = {
  BOOKED: {
    en: 'If the bank really processed the transfer twice, book the duplicate under “Bank results”.',
    zh: '如银行确实处理了两次，请在“银行结果”中将这条重复结果入账。',
  },
  DISMISSED: { en: 'A clerk has dismissed that bank result.', zh: '该结果已被人工忽略。' },
  TAKEN_BACK: {
    en:
      'However, the books show this payment as returned. If it was not ' +
      'returned, reverse the booking of the return under “Bank results”.',
    zh: '但账面记录这笔付款已退回。如并未退回，请在银行结果中冲销退票的入账。',
  },
} as const;

// Transfers

export const otherAmount = (reported: string, ordered: string) =>
  refusal(
    'OTHER_AMOUNT',
    `The result is for ${reported}, but ${ordered} were to be transferred.`,
    `结果中的金额为 ${reported}，而应转账的金额为 ${ordered}。`,
  );

export const otherAccount = (ours: string) =>
  refusal(
    'OTHER_PERSON',
    `The account in this row differs from the payment order, which pays to ${ours}.`,
    `该行的收款账号与付款单不符，付款单中为 ${ours}。`,
  );

export const bookedToMonths = (id: string) =>
  refusal(
    'BOOKED_TO_MONTHS',
    'A clerk has already booked the transfer with this serial number to ' +
      `chosen months (bank result ${id}). If the months are wrong, reverse ` +
      'that booking and book this row; otherwise dismiss this row.',
    `该流水号已由人工指定账期入账（结果 ${id}）。如指定有误，请先冲销再将本行入账；否则请忽略本行。`,
  );

export const OTHER_MONTHS_FIT = refusal(
  'OTHER_MONTHS_FIT',
  'The other months of this transfer match, and are booked.',
  '这笔转账的其他账期相符，照常入账。',
);

export const ORDER_NOT_NAMED = refusal(
  'ORDER_NOT_NAMED',
  'The row has no payment reference. If it is a rent payment, upload the file in its payment order.',
  '该行没有付款参考号。如果是租金，请在所属的付款单中上传该文件。',
);

export const OTHER_BUSINESS = refusal(
  'OTHER_BUSINESS',
  'The row has neither a payment reference nor the account of a payee, so nothing is recorded.',
  '该行没有付款参考号，账号也不属于任何收款账户，视为其他业务，未录入。',
);

export const ACCOUNT_MISMATCHES: Readonly<Record<Exclude<AccountMatch, 'FOUND'>, RowRefusal>> = {
  UNDATED: refusal(
    'RESULT_MAY_BE_OLD',
    'The row has neither a reference nor a date, so it may be an earlier rent payment of the same ' +
      'amount. Assign the column with the date, or confirm that the results belong to this order.',
    '该行没有付款参考号，也没有日期，可能是此前金额相同的租金。请指定日期所在的列，或确认结果属于本付款单。',
  ),
  SEEN_ELSEWHERE: refusal(
    'RESULT_MAY_BE_OLD',
    'The row has no reference, and an identical row is recorded for another transfer. If ' +
      'this is a new result, confirm that the results belong to this order.',
    '该行没有付款参考号，且相同的一行已记入另一笔转账。如果确是新的结果，请确认结果属于本付款单。',
  ),
  MAY_BE_LATE: refusal(
    'RESULT_MAY_BE_OLD',
    'The row has no reference, and an earlier batch has a transfer with the same account and amount. Ask the bank ' +
      'which transfer is meant. Then upload the file for that batch, or confirm that the results belong to this order.',
    '该行没有付款参考号，且此前的批次中有账号和金额相同的转账。请向银行核实指的是哪一笔，再为那个批次上传文件，或确认结果属于本付款单。',
  ),
  BATCH_NOT_NAMED: refusal(
    'BATCH_NOT_NAMED',
    'The row has no payment reference. Name the payment order and the batch to which the file belongs.',
    '该行没有付款参考号。请指定文件对应的付款单和批次。',
  ),
  NO_SUCH_TRANSFER: refusal(
    'NO_SUCH_TRANSFER',
    'No transfer of this batch has the row’s account, name and amount. If the row belongs to another batch, upload the file for that one too.',
    '本批次中没有账号、户名和金额都与该行一致的转账。如该行属于其他批次，请再为那个批次上传一次该文件。',
  ),
  SEVERAL_TRANSFERS: refusal(
    'SEVERAL_TRANSFERS',
    'Several transfers of this batch have the row’s account, name and amount.',
    '本批次中有多笔转账的账号、户名和金额与该行一致。',
  ),
  BEFORE_DOWNLOAD: refusal(
    'BEFORE_DOWNLOAD',
    'The batch had not been downloaded by the date in this row, so the ' +
      'row may be an earlier rent payment of the same amount.',
    '在该行的日期，本批次尚未下载，该行可能是此前金额相同的租金。',
  ),
};

export const LOST_LIST: RowRefusal['message'] = {
  en:
    'No payment list has this reference; the list may have been lost in the ' +
    'restore. Confirm the import, and continue on the page “Payment hold”.',
  zh: '找不到该参考号，它的付款清单可能在恢复数据时丢失了。请确认导入，再到“全部止付”页面继续处理。',
};

export const uncertainFailure = (reason: string): RowRefusal => ({
  code: 'UNCERTAIN_FAILURE',
  message: {
    en: `The reason “${reason}” does not show that the failure is final. The bill is not paid again until a clerk or the bank statement has decided.`,
    zh: `无法根据“${reason}”确定付款最终失败。经财务人员或银行流水确认之前，这张账单不会再次付款。`,
  },
});
