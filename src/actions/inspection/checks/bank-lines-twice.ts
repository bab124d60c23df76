/** Inspection rule. The stored lines of an account lead to the balances of its statements (REC-2). */

import { isDeepStrictEqual } from 'node:util';
import { followStatements } from '../../../domain/bank/coverage.ts';
import { centsText } from '../../../domain/decimal-text.ts';
import { listBankDays, listBankStatements } from '../../../store/bank/statements.ts';
import { BankLine, BankStatementFile } from '../../../store/entities/bank.ts';
import { FINDINGS_LIMIT, foundOf, type Reader } from '../../../store/inspection/found.ts';
import { alias, pick, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const problem = { en: 'Duplicate bank statement lines', zh: '银行流水重复导入' };
const advice = {
  en: 'Upload a bank statement that includes these days, and remove the duplicates that its preview shows.',
  zh: '重新上传包含这些日期的流水，并删除预览中列出的重复记录。',
};

export const bankLinesTwice: InvariantRule = {
  code: 'BANK_LINES_TWICE',
  targetType: 'BANK_MONTH',
  shortName: problem,
  title: { en: 'Each bank statement line is stored once', zh: '每条银行流水只保存一次' },
  looksFor: {
    en:
      'Bank statements whose stored lines do not add up to their balances, ' +
      'and identical lines from files with different columns',
    zh: '已导入的记录与其余额不符的流水，以及来自列不同的文件的相同记录',
  },
  why: { en: 'A duplicate line looks like a second payment', zh: '重复的记录会被当作重复付款' },
  whatToDo: advice,
  inConsole: { problem, advice },
  onlyAtNight: true,
  async find(reader) {
    const found = [];
    for (let some = await listAccountsAfter(reader, '0'); some.length > 0;) {
      for (const { accountId } of some)
        for (const [month, detail] of await findMonths(reader, accountId))
          found.push({ targetId: `${accountId}/${month}`, ...detail });
      some = await listAccountsAfter(reader, some.at(-1)!.accountId);
    }
    return foundOf(found.map((one) => ({ ...one, total: found.length })));
  },
};

const file = alias(BankStatementFile, 'f');
const line = alias(BankLine, 'l');

function listAccountsAfter(reader: Reader, id: string) {
  return reader.many(
    sql`SELECT DISTINCT ${pick(file, 'accountId')} FROM ${file} WHERE ${file.accountId} > ${id} ORDER BY ${file.accountId} ${FINDINGS_LIMIT}`,
  );
}

async function findMonths(reader: Reader, accountId: string): Promise<Map<string, object>> {
  const statements = await listBankStatements(reader, [accountId]);
  const days = await listBankDays(reader, accountId);
  const isAtRest = isDeepStrictEqual(statements, await listBankStatements(reader, [accountId]));
  if (!isAtRest || statements.some(({ isComplete }) => isComplete === 0)) return new Map();
  const found = followStatements(statements, days).differences;
  // Doubles of money in and out may add up to nothing.
  for (const { day } of days) {
    if (statements.filter((one) => one.firstDay <= day && one.lastDay >= day).length < 2) continue;
    const twice = await reader.maybeOne(
      sql`SELECT ${pick(line, 'amount')} FROM ${line.by('idx_bank_line_day')}
           WHERE ${line.accountId} = ${accountId} AND ${line.day} = ${day} AND ${line.balance} IS NOT NULL
           GROUP BY ${line.amount}, ${line.balance} HAVING COUNT(DISTINCT ${line.importId}) > 1
             AND COUNT(DISTINCT ${line.serialNo} IS NULL, ${line.lastFour} IS NULL) > 1 LIMIT 1`,
    );
    if (twice !== null) found.unshift({ firstDay: day, lastDay: day, cents: 0n });
  }
  return new Map(
    found.map(({ cents, ...period }) => [
      period.lastDay.slice(0, 7),
      { ...period, difference: centsText(cents) },
    ]),
  );
}
