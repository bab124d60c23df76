/** The import of a paying account's statement (REC-1, REC-2). It only stores lines; `reconcile.ts` matches them. */

import type { BankStatement } from '../../domain/bank/coverage.ts';
import { goesOn } from '../../domain/bank/coverage.ts';
import { centsText } from '../../domain/decimal-text.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { maskLongNumbers, plainDigits } from '../../domain/masked.ts';
import { findPossibleReferences, findReferences } from '../../domain/payments/lists/payment-reference.ts';
import { lastFourIn } from '../../domain/payments/results/match-transfer.ts';
import type { Table } from '../../files/table.ts';
import { type Account, listAccounts, lockReconciliation, reopenMonths } from '../../store/bank/accounts.ts';
import { findPayeeIds } from '../../store/bank/lines.ts';
import {
  findBankStatement,
  findKnownLines,
  insertBankLines,
  insertBankStatement,
  listBankDays,
  listBankStatements,
  markComplete,
  type NewBankLine,
} from '../../store/bank/statements.ts';
import { readToday } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { fingerprintOf, openNumber } from '../../store/payees/account-numbers.ts';
import { listLinesByReference } from '../../store/payments/lists/payment-list-lines.ts';
import type { Store, Transaction } from '../../store/transaction.ts';
import type { CheckedRow, ImportContext, RowEnd, StepwiseKind } from '../imports/import-kind.ts';
import { accountNotNamed, disagrees, noSuchStatement } from './refusals.ts';
import { BANK_LINE_COLUMNS, type BankColumn, type BankRow, partiesOf } from './statement-rows.ts';
import { type Survey, surveyStatement } from './survey-statement.ts';

interface LineRequest {
  readonly line: NewBankLine;
  /** Only in the first request. */
  readonly statement?: BankStatement & { readonly accountId: string };
  readonly isLast?: true;
}

const STEP_SIZE = 1000;
const NO_LINE = { code: 'NO_BANK_LINE', message: { en: 'This row moves no money.', zh: '此行没有发生额。' } };

export const bankLinesKind: StepwiseKind<BankColumn, LineRequest> = {
  name: 'bank-lines',
  role: 'clerk',
  needs: 'account',
  rowsPerStep: STEP_SIZE,
  columns: BANK_LINE_COLUMNS,
  needsKey: () => true,
  hints: {
    amount: {
      en: 'Instead of money out and money in: with a sign, or with a direction.',
      zh: '可代替“支出金额”和“收入金额”，须带正负号或借贷标志。',
    },
    balance: {
      en: 'Without it, enter the period and the closing balance.',
      zh: '没有此列时，须填写起止日期和期末余额。',
    },
    counterAccountNo: {
      en: 'May be masked. It finds the payee of a line without a reference.',
      zh: '可带星号。没有付款参考号时，用于查找收款人。',
    },
  },
  check,
  write,
  // A statement that lacks a line proves nothing, so the import fails instead of leaving one out.
  toKeep: (request) => request,
};

/** @param named the id of one of its versions, or its last four digits @throws RefusedError */
async function getNamedAccount(store: Store, named = ''): Promise<Account> {
  const all = await listAccounts(store);
  const byId = all.filter(({ versionIds }) => versionIds.includes(named));
  const [account, second] = byId.length > 0 ? byId : all.filter(({ lastFour }) => lastFour === named);
  if (account === undefined || second !== undefined) throw accountNotNamed();
  return account;
}

async function* check(
  store: Store,
  { statements: stated }: ImportContext,
  table: Table<BankColumn>,
): AsyncGenerator<CheckedRow<BankColumn, LineRequest>[]> {
  const { id: accountId, sealedNumber } = await getNamedAccount(store, stated.account);
  const survey = await surveyStatement(
    table,
    openNumber(store.secretKeys, sealedNumber),
    stated,
    await readToday(store),
  );
  const { lines, statement } = survey;
  const stored = await listBankStatements(store, [accountId]);
  const fresh = await findNewLines(store, accountId, survey, stored);
  const isKnown = stored.some(
    (one) =>
      one.firstDay === statement.firstDay &&
      one.lastDay === statement.lastDay &&
      one.closing === statement.closing,
  );
  // A file with known lines may still extend the period. Its first line then carries the statement.
  const toWrite = fresh.length > 0 || isKnown ? fresh : lines.slice(0, 1);
  const writing = new Map(toWrite.map((one) => [one.at, one]));
  const positions = new Set(lines.map(({ at }) => at));
  let start = 0;
  for await (const rows of table.rows()) {
    const own = rows.map((_, at) => writing.get(start + at));
    const read = await readDetails(store, rows, own);
    yield rows.map((row, at) => {
      const line = read[at];
      if (line === undefined)
        return {
          row,
          verdict: { outcome: 'UNCHANGED', ...(!positions.has(start + at) && { note: NO_LINE }) },
        };
      const request: LineRequest = {
        line,
        ...(own[at] === toWrite[0] && { statement: { ...statement, accountId } }),
        ...(own[at] === toWrite.at(-1) && { isLast: true }),
      };
      return {
        row,
        verdict:
          fresh.length > 0
            ? { outcome: 'CREATED', request, amount: line.amount }
            : { outcome: 'CHANGED', request },
      };
    });
    start += rows.length;
  }
}

/** The same day in another layout would be stored twice. A file that goes on where another ends is no such case. */
async function findNewLines(
  db: Db,
  accountId: string,
  { lines, statement }: Survey,
  stored: readonly BankStatement[],
): Promise<Survey['lines']> {
  const fresh = [];
  const unseen = new Set((await listBankDays(db, accountId)).map(({ day }) => day));
  for (const some of inSteps(lines, STEP_SIZE)) {
    const known = await findKnownLines(
      db,
      accountId,
      some.map(({ lineKey }) => lineKey),
    );
    for (const line of some) {
      if (known.has(line.lineKey)) unseen.delete(line.day);
      else fresh.push(line);
    }
  }
  if (stored.some((other) => goesOn(other, statement))) unseen.delete(statement.firstDay);
  if (stored.some((other) => goesOn(statement, other))) unseen.delete(statement.lastDay);
  const clash = fresh.find(({ day }) => unseen.has(day));
  if (clash !== undefined) throw disagrees(clash.day);
  return fresh;
}

async function readDetails(
  store: Store,
  rows: readonly BankRow[],
  lines: readonly (Survey['lines'][number] | undefined)[],
): Promise<(NewBankLine | undefined)[]> {
  const read = lines.map((line, at) => {
    if (line === undefined) return undefined;
    const { cells, written } = rows[at]!;
    const { name, accountNo } = partiesOf(rows[at]!, line.cents);
    const fingerprints =
      accountNo === null ? [] : store.secretKeys.map((key) => fingerprintOf(key, plainDigits(accountNo)));
    const [reference] = findReferences(written.join('|'));
    return {
      ...line,
      cells,
      name,
      accountNo,
      fingerprints,
      reference,
      possible: reference ? [] : findPossibleReferences(written.join('|')),
    };
  });
  const payeeIds = await findPayeeIds(
    store,
    read.flatMap((one) => one?.fingerprints ?? []),
  );
  const known = await listLinesByReference(
    store,
    read.flatMap((one) => one?.possible ?? []),
  );
  const cut = (text: string | null, length: number) =>
    text ? maskLongNumbers(text).slice(0, length).toWellFormed() : null;
  return read.map(
    (one) =>
      one && {
        lineKey: one.lineKey,
        day: one.day,
        amount: centsText(one.cents),
        balance: one.balance === null ? null : centsText(one.balance),
        serialNo:
          one.cells.serialNo === one.accountNo
            ? null
            : (one.cells.serialNo?.slice(-64).toWellFormed() ?? null),
        counterparty: cut(one.name, 120),
        lastFour: lastFourIn(one.accountNo),
        payeeId:
          one.fingerprints.flatMap((print) => payeeIds.get(print) ?? [])[0] ??
          (/^\d{8,}$/.test(plainDigits(one.accountNo ?? '')) ? '0' : null),
        remark: cut([...new Set([one.cells.summary, one.cells.purpose])].join(' ').trim(), 255),
        reference: one.reference ?? one.possible.find((reference) => known.has(reference)) ?? null,
      },
  );
}

async function write(
  tx: Transaction,
  { importId }: ImportContext,
  requests: readonly LineRequest[],
): Promise<RowEnd[]> {
  await lockReconciliation(tx);
  const { statement } = requests[0]!;
  if (statement !== undefined) await insertBankStatement(tx, { ...statement, importId });
  const stored = await findBankStatement(tx, importId);
  if (stored === null) {
    const { code, detail: message } = noSuchStatement();
    return requests.map(() => ({ outcome: 'REFUSED', refusal: { code, message } }));
  }
  const { accountId } = stored;
  const lines = requests.map(({ line }) => line);
  const known = await findKnownLines(
    tx,
    accountId,
    lines.map(({ lineKey }) => lineKey),
  );
  const fresh = lines.filter(({ lineKey }) => !known.has(lineKey));
  await insertBankLines(tx, stored, fresh);
  await reopenMonths(
    tx,
    fresh.map(({ day }) => ({ accountId, day })),
    'STATEMENT_ADDED',
  );
  if (requests.at(-1)!.isLast) await markComplete(tx, importId, 1);
  return lines.map(({ lineKey }) => ({ outcome: known.has(lineKey) ? 'UNCHANGED' : 'CREATED' }));
}
