/** Why an account statement, or a decision about its lines, is refused. */

import type { DaySum, Period } from '../../domain/bank/coverage.ts';
import type { MarginFigure } from '../../domain/bank/statement-margins.ts';
import { centsText } from '../../domain/decimal-text.ts';
import type { Question } from '../../domain/imports/question.ts';
import type { Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import { quoted } from '../../files/table-refusals.ts';

export const accountNotNamed = (): RefusedError =>
  new RefusedError('invalid', 'ACCOUNT_NOT_NAMED', {
    en: 'Name one approved paying account, by its id or its last four digits.',
    zh: '请选择一个已批准的付款账户（编号或账号后四位）。',
  });

export const ofOtherAccount = (named: string): RefusedError =>
  new RefusedError('invalid', 'OTHER_ACCOUNT', {
    en: `The file names the account ${named}. That is not the chosen account, or not an approved paying account.`,
    zh: `文件中的账号为 ${named}，不是所选账户，或不是已批准的付款账户。`,
  });

type Unread = readonly { readonly heading: string }[];

function namingUnread(unread: Unread): Text {
  const { en, zh } = quoted(unread.map(({ heading }) => heading));
  return { en: en && ` Not read: ${en}.`, zh: zh && `未读取的列：${zh}。` };
}

/** @param unread the columns that may have the value instead */
export function unreadableLine(rowNo: number, why: Text, unread: Unread = []): RefusedError {
  const { en, zh } = namingUnread(unread);
  return new RefusedError('invalid', 'LINE_UNREADABLE', {
    en: `Row ${rowNo}: ${why.en} A bank statement can only be imported in full.${en}`,
    zh: `第 ${rowNo} 行：${why.zh}银行流水必须整份导入。${zh}`,
  });
}

export function noDirection(unread: Unread): RefusedError {
  const { en, zh } = namingUnread(unread);
  return new RefusedError('invalid', 'DIRECTION_NOT_READ', {
    en: `The file does not show which amounts are money out. Assign the columns of money out and money in, or of amount and direction.${en}`,
    zh: `无法区分支出和收入。请指定“支出”和“收入”两列，或“交易金额”和“借贷标志”两列。${zh}`,
  });
}

export const unknownDirection = (rowNo: number, heading: string, word: string): RefusedError =>
  new RefusedError('invalid', 'DIRECTION_NOT_READ', {
    en: `Row ${rowNo}: “${word}” under “${heading}” is not a known direction. Is it money in or money out?`,
    zh: `第 ${rowNo} 行：无法判断“${heading}”列的“${word}”是收入还是支出。`,
  });

export const NEGATIVE_DEBITS: Question = {
  code: 'NEGATIVE_DEBITS',
  text: {
    en: 'All amounts under money out are negative, and the balances do not show why. What does the minus sign mean?',
    zh: '支出金额都是负数，且无法根据余额判断。负号表示什么？',
  },
  options: [
    { value: 'out', label: { en: 'Money has left the account', zh: '款项已从账户付出' } },
    { value: 'back', label: { en: 'A reversal: money has come back', zh: '冲正，款项已退回账户' } },
  ],
};

const FIGURE_WORDS: Record<MarginFigure, Text> = {
  opening: { en: 'opening balance', zh: '期初余额' },
  closing: { en: 'closing balance', zh: '期末余额' },
  credits: { en: 'total of money in', zh: '收入合计' },
  debits: { en: 'total of money out', zh: '支出合计' },
  creditCount: { en: 'count of credits', zh: '收入笔数' },
  debitCount: { en: 'count of debits', zh: '支出笔数' },
  count: { en: 'count of lines', zh: '总笔数' },
};

export function notAsStated(figure: MarginFigure, ...values: [stated: bigint, found: bigint]): RefusedError {
  const [stated, found] = values.map((one) => (/count/i.test(figure) ? one / 100n : centsText(one)));
  return new RefusedError('invalid', 'TOTAL_MISMATCH', {
    en: `The file’s ${FIGURE_WORDS[figure].en} is ${stated}, but its lines give ${found}. Lines are missing or were changed. Download all pages again.`,
    zh: `文件写明的${FIGURE_WORDS[figure].zh}为 ${stated}，按各行计算为 ${found}。有流水缺失或被改动，请重新下载全部页。`,
  });
}

export const pagesMissing = (): RefusedError =>
  new RefusedError('invalid', 'TOTAL_MISMATCH', {
    en: 'The file says that it has more pages than are in it. Download all pages again.',
    zh: '文件写明的总页数多于实际页数，请重新下载全部页。',
  });

export const otherPeriod = (firstDay: string, lastDay: string): RefusedError =>
  new RefusedError('invalid', 'WRONG_PERIOD', {
    en: `The file’s own period is only ${firstDay} to ${lastDay}. Enter these days, or download the whole period.`,
    zh: `文件写明的起止日期只有 ${firstDay} 至 ${lastDay}。请按此填写，或重新下载完整的期间。`,
  });

export const brokenBalance = (rowNo: number, day: string, expected: string, found: string): RefusedError =>
  new RefusedError('invalid', 'BALANCE_BROKEN', {
    en:
      `The balance in row ${rowNo} (${day}) is ${found}, but the lines ` +
      `before it give ${expected}. Lines are missing or were changed. ` +
      'Download the whole bank statement again, without a filter.',
    zh: `第 ${rowNo} 行（${day}）的余额为 ${found}，按此前各行计算应为 ${expected}。有流水缺失或被改动，请不加筛选重新下载。`,
  });

export const periodNotStated = (): RefusedError =>
  new RefusedError('invalid', 'PERIOD_NOT_STATED', {
    en: 'The file has no balances, or no lines. Enter its first day, its last day and its closing balance.',
    zh: '文件中没有余额或没有流水。请填写起始日期、截止日期和期末余额。',
  });

export const wrongPeriod = (firstDay: string, lastDay: string): RefusedError =>
  new RefusedError('invalid', 'WRONG_PERIOD', {
    en: `The lines run from ${firstDay} to ${lastDay}. The period must contain them, and must not end in the future.`,
    zh: `流水日期为 ${firstDay} 至 ${lastDay}。起止日期须包含这些日期，且不能晚于今天。`,
  });

export const otherClosing = (found: string): RefusedError =>
  new RefusedError('invalid', 'OTHER_BALANCE', {
    en: `The file’s closing balance is ${found}, and not the one that was entered.`,
    zh: `文件的期末余额为 ${found}，与所填的不一致。`,
  });

export const disagrees = ({ day, cents }: DaySum): RefusedError =>
  new RefusedError('conflict', 'STATEMENTS_DISAGREE', {
    en:
      'An imported bank statement has different lines or a different balance on ' +
      `${day}: this file differs by ${centsText(cents)}. Check the account, the ` +
      'period and the closing balance, or remove the wrong statement.',
    zh: `已导入的流水在 ${day} 的记录或余额与本文件不同，相差 ${centsText(cents)}。请检查账户、起止日期和期末余额，或先删除有误的流水。`,
  });

export const storedTwice = (day: string, amount: string): RefusedError =>
  new RefusedError('conflict', 'LINES_STORED_TWICE', {
    en:
      'The imported bank statements contain duplicate lines, first on ' +
      `${day} (${amount} in all). Remove the duplicates.`,
    zh: `已导入的流水中有重复记录，最早在 ${day}，合计 ${amount}。请先删除重复记录。`,
  });

export const statementsChanged = (): RefusedError =>
  new RefusedError('conflict', 'STATEMENTS_CHANGED', {
    en:
      'Another bank statement for these days is being imported or removed, or has changed ' +
      'since this file was checked. Upload the file again when that has finished.',
    zh: '这些日期的另一份流水正在导入或删除，或在检查之后有变动。请在其完成后重新上传。',
  });

export const balanceDiffers = ({ firstDay, lastDay }: Period): RefusedError =>
  new RefusedError('conflict', 'STATEMENTS_DISAGREE', {
    en:
      `The stored lines from ${firstDay} to ${lastDay} do not add up to the ` +
      'bank’s balance. Upload the bank statement for these days again.',
    zh: `${firstDay} 至 ${lastDay} 已导入的记录与银行余额不符。请重新上传这些日期的流水。`,
  });

export const noSuchStatement = (): RefusedError =>
  new RefusedError('not-found', 'NO_SUCH_STATEMENT', {
    en: 'The bank statement is not imported, or was removed.',
    zh: '该流水未导入或已删除。',
  });

export const overlappedLater = (firstDay: string, lastDay: string): RefusedError =>
  new RefusedError('conflict', 'STATEMENT_OVERLAPPED', {
    en:
      `The bank statement from ${firstDay} to ${lastDay} was imported later, and ` +
      'may share lines with this one. Remove the later statement first.',
    zh: `${firstDay} 至 ${lastDay} 的流水导入较晚，可能与这份有相同的记录。请先删除它。`,
  });

export const noSuchRule = (): RefusedError =>
  new RefusedError('not-found', 'NO_SUCH_RULE', {
    en: 'There is no such rule.',
    zh: '该规则不存在。',
  });

export const linesChanged = (): RefusedError =>
  new RefusedError('conflict', 'LINES_CHANGED', {
    en: 'One of the lines has changed, or belongs to another account. Load the page again.',
    zh: '所选记录已变化，或属于其他账户。请刷新页面。',
  });

export const sumsDiffer = (bank: string, books: string): RefusedError =>
  new RefusedError('invalid', 'SUM_DIFFERS', {
    en: `Both sides must have the same sum. The bank’s lines have ${bank}, and the books ${books}.`,
    zh: `两边的合计必须相等。银行流水为 ${bank}，账上为 ${books}。`,
  });

export const notCovered = (): RefusedError =>
  new RefusedError('conflict', 'STATEMENT_MISSING', {
    en: 'The bank statements do not cover the month without a gap. Import the missing days.',
    zh: '本月的银行流水不完整。请导入缺少的日期。',
  });

export const stillMatching = (): RefusedError =>
  new RefusedError('conflict', 'FIGURES_CHANGED', {
    en: 'The figures are being updated, or have changed. Look at them again.',
    zh: '数字正在更新或已有变化。请重新查看。',
  });

export const openItemsUnexplained = (): RefusedError =>
  new RefusedError('invalid', 'REASON_MISSING', {
    en: 'The month has unreconciled items. Give a reason for signing it off anyway.',
    zh: '本月还有未达账项。请说明仍要确认的原因。',
  });

export const orderUnclear = (): RefusedError =>
  new RefusedError('invalid', 'ORDER_UNCLEAR', {
    en: 'The file does not show which line is the last. Enter its closing balance.',
    zh: '无法判断哪一行是最后一笔。请填写期末余额。',
  });
