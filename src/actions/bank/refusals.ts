/** Why an account statement, or a decision about its lines, is refused. */

import type { Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';

export const accountNotNamed = (): RefusedError =>
  new RefusedError('invalid', 'ACCOUNT_NOT_NAMED', {
    en: 'Name one approved paying account, by its id or its last four digits.',
    zh: '请选择一个已批准的付款账户（编号或账号后四位）。',
  });

export const ofOtherAccount = (rowNo: number, lastFour: string): RefusedError =>
  new RefusedError('invalid', 'OTHER_ACCOUNT', {
    en: `Row ${rowNo} is not of the account ending in ${lastFour}. Choose the account of this statement.`,
    zh: `第 ${rowNo} 行不属于尾号 ${lastFour} 的账户。请选择这份流水所属的账户。`,
  });

export const unreadableLine = (rowNo: number, why: Text): RefusedError =>
  new RefusedError('invalid', 'LINE_UNREADABLE', {
    en: `Row ${rowNo}: ${why.en} A statement is imported whole or not at all.`,
    zh: `第 ${rowNo} 行：${why.zh}银行流水必须整份导入。`,
  });

export const noDirection = (): RefusedError =>
  new RefusedError('invalid', 'DIRECTION_NOT_READ', {
    en: 'The file does not show which amounts are money out. Assign the columns of money out and money in, or of amount and direction.',
    zh: '无法区分支出和收入。请指定“支出”和“收入”两列，或“交易金额”和“借贷标志”两列。',
  });

export const brokenBalance = (rowNo: number, day: string, expected: string, found: string): RefusedError =>
  new RefusedError('invalid', 'BALANCE_BROKEN', {
    en: `The balance in row ${rowNo} (${day}) is ${found}, but the lines before it give ${expected}. Lines are missing or were changed. Download the whole statement again, without a filter.`,
    zh: `第 ${rowNo} 行（${day}）的余额为 ${found}，按此前各行计算应为 ${expected}。有流水缺失或被改动，请不加筛选重新下载。`,
  });

export const periodNotStated = (): RefusedError =>
  new RefusedError('invalid', 'PERIOD_NOT_STATED', {
    en: 'The file has no balances. Enter its first day, its last day and its closing balance.',
    zh: '文件中没有余额。请填写起始日期、截止日期和期末余额。',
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

export const disagrees = (day: string): RefusedError =>
  new RefusedError('conflict', 'STATEMENTS_DISAGREE', {
    en: `An imported statement has other lines for ${day}. Check the account, download the file in the same form as before, or remove the other statement.`,
    zh: `已导入的流水在 ${day} 有不同的记录。请检查账户，按原格式重新下载，或先删除已导入的流水。`,
  });

export const noSuchStatement = (): RefusedError =>
  new RefusedError('not-found', 'NO_SUCH_STATEMENT', {
    en: 'The statement is not imported, or was removed.',
    zh: '该流水未导入或已删除。',
  });

export const overlappedLater = (firstDay: string, lastDay: string): RefusedError =>
  new RefusedError('conflict', 'STATEMENT_OVERLAPPED', {
    en: `The statement from ${firstDay} to ${lastDay} was imported later, and may share lines with this one. Remove it first.`,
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
    en: 'The statements do not cover the month without a gap. Import the missing days.',
    zh: '本月的银行流水不完整。请导入缺少的日期。',
  });

export const stillMatching = (): RefusedError =>
  new RefusedError('conflict', 'FIGURES_CHANGED', {
    en: 'The figures are being updated, or have changed. Look at them again.',
    zh: '数字正在更新或已有变化。请重新查看。',
  });

export const openItemsUnexplained = (): RefusedError =>
  new RefusedError('invalid', 'REASON_MISSING', {
    en: 'The month has open items. Say why it is signed off nevertheless.',
    zh: '本月还有未达项。请说明仍要确认的原因。',
  });

export const orderUnclear = (): RefusedError =>
  new RefusedError('invalid', 'ORDER_UNCLEAR', {
    en: 'The file does not show which line is the last. Enter its closing balance.',
    zh: '无法判断哪一行是最后一笔。请填写期末余额。',
  });
