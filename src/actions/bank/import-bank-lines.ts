/** The import of a paying account's statement (REC-1, REC-2). It only stores lines; `reconcile.ts` matches them. */

import { total } from '../../domain/bank/candidate.ts';
import { type BankStatement, type Period, wholeMonthsOf } from '../../domain/bank/coverage.ts';
import { joinStatement, type KnownLine } from '../../domain/bank/join-statement.ts';
import { readMargins } from '../../domain/bank/statement-margins.ts';
import { findVoucherNo } from '../../domain/bank/voucher-number.ts';
import { centsText } from '../../domain/decimal-text.ts';
import { maskCardNumbers, maskedAccount, maskLongNumbers, plainDigits } from '../../domain/masked.ts';
import { findPossibleReferences, findReferences } from '../../domain/payments/lists/payment-reference.ts';
import { compareAccount, lastFourIn } from '../../domain/payments/results/match-transfer.ts';
import { isSameName } from '../../domain/payments/results/row-doubts.ts';
import type { Text } from '../../domain/text.ts';
import type { LongWork } from '../../engine/stage-handler.ts';
import type { FileTable, TableLayout } from '../../files/table.ts';
import { type Account, listAccounts, lockBankAccount, reopenMonths } from '../../store/bank/accounts.ts';
import { findPayeeIds } from '../../store/bank/lines.ts';
import {
  findBankStatement,
  insertBankLines,
  insertBankStatement,
  listKnownLines,
  markComplete,
  type NewBankLine,
  readStatementsFrom,
  type StoredStatement,
} from '../../store/bank/statements.ts';
import { readToday } from '../../store/clock.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import { compareWithStored, fingerprintOf, openNumber } from '../../store/payees/account-numbers.ts';
import { listLinesByReference } from '../../store/payments/lists/payment-list-lines.ts';
import { listPayeesEndingIn } from '../../store/payments/results/bank-result-holds.ts';
import { isGivenUp } from '../../store/secret-box.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import type {
  CheckContext,
  CheckedRow,
  ImportContext,
  RowEnd,
  RowVerdict,
  StepwiseKind,
} from '../imports/import-kind.ts';
import { readBankEvidence } from '../payments/hold/bank-evidence.ts';
import { reconcileAtOnce } from './reconcile.ts';
import { accountNotNamed, disagrees, ofOtherAccount, statementsChanged, storedTwice } from './refusals.ts';
import {
  BANK_LINE_COLUMNS,
  type BankColumn,
  type BankRow,
  partiesOf,
  withoutFillers,
} from './statement-rows.ts';
import { type SurveyedLine, statementOf, surveyLines } from './survey-statement.ts';

interface LineRequest {
  /** Absent if the file has no new line. */
  readonly line?: Omit<NewBankLine, 'voucherNo'>;
  readonly voucherNo?: string | null;
  /** Only in the first request. */
  readonly statement?: BankStatement & { readonly accountId: string };
  /** The imports with which the check has compared it. */
  readonly compared?: string;
  readonly isLast?: true;
}

const DOUBLES_SHOWN = 20;
const STEP_SIZE = 1000;
const NO_LINE = { code: 'NO_BANK_LINE', message: { en: 'This row moves no money.', zh: '此行没有发生额。' } };

export const bankLinesKind: StepwiseKind<BankColumn, LineRequest> = {
  name: 'bank-lines',
  role: 'clerk',
  needs: 'account',
  rowsPerStep: STEP_SIZE,
  columns: BANK_LINE_COLUMNS,
  signs: [['balance', 'debit', 'credit']],
  mayBeEmpty: true,
  warningsOf,
  hints: {
    amount: {
      en: 'Can replace the columns “Money out” and “Money in”. The amount then needs a sign, or a “Direction” column.',
      zh: '可代替“支出金额”和“收入金额”，须带正负号或借贷标志。',
    },
    balance: {
      en: 'If the file has no balance column, enter the period and the closing balance.',
      zh: '没有此列时，须填写起止日期和期末余额。',
    },
    counterAccountNo: {
      en: 'May be masked. Used to find the payee of a line that has no payment reference.',
      zh: '可带星号。没有付款参考号时，用于查找收款人。',
    },
  },
  check,
  write,
  followUp,
  // A statement that lacks a line proves nothing, so the import fails instead of leaving one out.
  toKeep: (request) => request,
};

/** Without the names, a debit that has no payment reference blocks no unpaid bill (REC-6). */
function warningsOf({ columns }: TableLayout<BankColumn>): Text[] {
  const hasNames = columns.some(({ name }) => name === 'counterparty' || name === 'payeeName');
  if (hasNames || columns.every(({ samples }) => samples.length === 0)) return [];
  const { heading } =
    columns.find(
      (one) => one.name === null && /[^行]名|单位|对[方手](?!.*[号行省])|name/i.test(one.heading),
    ) ?? {};
  const advice = heading
    ? { en: `If “${heading}” has the names, assign it.`, zh: `如果“${heading}”列是对方户名，请指定该列。` }
    : {
        en: 'Assign the column of names, or download the statement with it.',
        zh: '请指定对方户名所在的列，或下载含对方户名的流水。',
      };
  return [
    {
      en: `No column is read as the counterparty, so a payment to a household may go unnoticed and be made again. ${advice.en}`,
      zh: `未读取对方户名，已付给农户的款项可能无法发现，导致重复付款。${advice.zh}`,
    },
  ];
}

/**
 * @param chosen the id of one of its versions, or its last four digits
 * @param named the own account, wherever the file has it
 * @throws RefusedError
 */
async function getAccountOf(store: Store, chosen: string | undefined, named: string[]): Promise<Account> {
  const all = await listAccounts(store);
  const byId = all.filter(({ versionIds }) => versionIds.includes(chosen!));
  let fitting = byId.length > 0 ? byId : all.filter(({ lastFour }) => lastFour === (chosen ?? lastFour));
  if (fitting.length === 0) throw accountNotNamed();
  let isNamed = chosen !== undefined;
  for (const text of new Set(named.map(plainDigits))) {
    const verdicts = fitting.map((account) => {
      if (isGivenUp(account.sealedNumber)) return compareWithStored(store.secretKeys, text, account);
      const own = openNumber(store.secretKeys, account.sealedNumber);
      // A bank may add the code of its province, or of a sub-account.
      return compareAccount(text.length > 11 && (text.includes(own) || own.endsWith(text)) ? own : text, own);
    });
    fitting = fitting.filter((_, at) => verdicts[at] !== 'OTHER');
    if (fitting.length === 0) throw ofOtherAccount(maskedAccount(text));
    isNamed ||= verdicts.some((one) => one.startsWith('SAME'));
  }
  if (!isNamed || fitting.length > 1) throw accountNotNamed();
  return fitting[0]!;
}

/** The imports that share days with a period. Null while one of them is being written or removed. */
function importsIn({ firstDay, lastDay }: Period, statements: readonly StoredStatement[]): string | null {
  const own = statements.filter((one) => one.firstDay <= lastDay && one.lastDay >= firstDay);
  return own.every(({ isComplete }) => isComplete === 1) ? own.map(({ importId }) => importId).join() : null;
}

async function* check(
  store: Store,
  context: CheckContext,
  table: FileTable<BankColumn>,
): AsyncGenerator<CheckedRow<BankColumn, LineRequest>[]> {
  const { importId, statements: stated, show } = context;
  const today = await readToday(store);
  const margins = readMargins(table.margins, today);
  const period = { firstDay: margins.firstDay, lastDay: margins.lastDay };
  show({ bankStatement: period });
  const survey = await surveyLines(table, margins, context);
  const lineAt = new Map(survey.lines.map((one) => [one.at, one]));
  const detailed = new Map<number, Awaited<ReturnType<typeof readDetails>>[number]>();
  let start = 0;
  for await (const rows of table.rows()) {
    for (const one of await readDetails(store, table.layout, rows, (at) => lineAt.get(start + at)))
      detailed.set(one.at, one);
    start += rows.length;
  }
  const lines = survey.lines.map(({ at }) => detailed.get(at)!);
  const named = lines.flatMap((one) => one.ownAccountNo ?? []);
  const { id: accountId } = await getAccountOf(store, stated.account, [...margins.accounts, ...named]);
  const closingBalance = survey.closing === null ? undefined : centsText(survey.closing);
  show({ bankStatement: { ...period, account: accountId, closingBalance } });
  const statement = statementOf(survey, margins, stated, today);
  const wholeMonths = wholeMonthsOf(statement, margins.printedDay ?? today);
  if (wholeMonths !== undefined) show({ wholeMonths });

  const { statements, days } = await readStatementsFrom(store, accountId, statement.firstDay);
  const compared = importsIn(statement, statements);
  if (compared === null) throw statementsChanged();
  const known: KnownLine[][] = [];
  for (const { day } of days)
    if (day >= statement.firstDay && day <= statement.lastDay)
      known.push(await listKnownLines(store, accountId, day));
  const joined = joinStatement(statement, lines, { lines: known.flat(), statements, days });
  if (joined.difference) throw disagrees(joined.difference);
  const { doubles } = joined;
  if (doubles.length > 0) {
    const amount = centsText(total(doubles));
    const firstLines = doubles
      .slice(0, DOUBLES_SHOWN)
      .map(({ day, cents, counterparty }) => ({ day, amount: centsText(cents), counterparty }));
    show({ doubles: { accountId, lineIds: doubles.map(({ id }) => id), amount, firstLines } });
    throw storedTwice(doubles.map(({ day }) => day).sort()[0]!, amount);
  }

  const fresh = joined.fresh.toSorted((one, other) => one.at - other.at);
  const requests = new Map<number, LineRequest>();
  for (const { at, cents: _, ownAccountNo: _secret, voucherNo, ...line } of fresh)
    requests.set(at, { line: { ...line, lineKey: `${importId} ${String(at).padStart(6, '0')}` }, voucherNo });
  const names = Object.keys(statement) as (keyof BankStatement)[];
  const isKnown = statements.some((one) => names.every((name) => one[name] === statement[name]));
  const unproved = (await readBankEvidence(store))?.accounts.find((one) => one.accountId === accountId);
  // A file without new lines may still extend the period, or prove the day of a loss. Its first row carries the statement.
  if (fresh.length > 0 || !isKnown || unproved?.missingFromDay) {
    const [first = 0, last = 0] = [fresh[0]?.at, fresh.at(-1)?.at];
    requests.set(first, { ...requests.get(first), statement: { ...statement, accountId }, compared });
    requests.set(last, { ...requests.get(last), isLast: true });
  }
  const verdictAt = (at: number): RowVerdict<LineRequest> => {
    const request = requests.get(at);
    if (request === undefined) return { outcome: 'UNCHANGED', ...(!lineAt.has(at) && { note: NO_LINE }) };
    return { outcome: request.line ? 'CREATED' : 'CHANGED', request, amount: request.line?.amount ?? null };
  };
  let position = 0;
  for await (const rows of table.rows()) yield rows.map((row) => ({ row, verdict: verdictAt(position++) }));
}

/** @param lineAt by the position of the row */
async function readDetails(
  store: Store,
  { columns }: TableLayout<BankColumn>,
  rows: readonly BankRow[],
  lineAt: (at: number) => SurveyedLine | undefined,
) {
  const read = rows.map(withoutFillers).flatMap((row, at) => {
    const line = lineAt(at);
    if (line === undefined) return [];
    const { cells, written } = row;
    const { name, accountNo, ownAccountNo } = partiesOf(row, line.cents);
    const fingerprints =
      accountNo === null ? [] : store.secretKeys.map((key) => fingerprintOf(key, plainDigits(accountNo)));
    const [reference] = findReferences(written.join('|'));
    return {
      ...line,
      cells,
      name,
      accountNo,
      ownAccountNo,
      voucherNo: findVoucherNo(columns, written, [accountNo, ownAccountNo]),
      fingerprints,
      reference,
      possible: reference ? [] : findPossibleReferences(written.join('|')),
    };
  });
  const payeeIds = await findPayeeIds(
    store,
    read.flatMap((one) => one.fingerprints),
  );
  const isWhole = ({ accountNo }: (typeof read)[number]) => /^\d{8,}$/.test(plainDigits(accountNo ?? ''));
  // Of a payee whose key was given up, only name and last digits are known. So the line counts as masked.
  const unknown = read.filter(
    (one) => isWhole(one) && !one.fingerprints.some((print) => payeeIds.has(print)),
  );
  const alike = await listPayeesEndingIn(
    store,
    unknown.flatMap((one) => lastFourIn(one.accountNo) ?? []),
  );
  const lost = Map.groupBy(
    alike.filter((one) => isGivenUp(one.sealedNumber)),
    (one): string | null => one.lastFour,
  );
  const mayBeLost = ({ name, accountNo }: (typeof read)[number]) =>
    lost.get(lastFourIn(accountNo))?.some(({ holder }) => isSameName(name ?? '', holder));
  const known = await listLinesByReference(
    store,
    read.flatMap((one) => one.possible),
  );
  const cut = (text: string | null, length: number) =>
    text ? maskLongNumbers(text).slice(0, length).toWellFormed() : null;
  return read.map((one) => ({
    at: one.at,
    cents: one.cents,
    ownAccountNo: one.ownAccountNo,
    day: one.day,
    amount: centsText(one.cents),
    balance: one.balance === null ? null : centsText(one.balance),
    serialNo:
      one.cells.serialNo === null || one.cells.serialNo === one.accountNo
        ? null
        : maskCardNumbers(one.cells.serialNo).slice(-64).toWellFormed(),
    voucherNo: one.voucherNo,
    counterparty: cut(one.name, 120),
    lastFour: lastFourIn(one.accountNo),
    payeeId:
      one.fingerprints.flatMap((print) => payeeIds.get(print) ?? [])[0] ??
      (isWhole(one) && !mayBeLost(one) ? '0' : null),
    remark: cut([...new Set([one.cells.summary, one.cells.purpose])].join(' ').trim(), 255),
    reference: one.reference ?? one.possible.find((reference) => known.has(reference)) ?? null,
  }));
}

async function write(
  tx: Transaction,
  { importId }: ImportContext,
  requests: readonly LineRequest[],
): Promise<RowEnd[]> {
  const { statement, compared } = requests[0]!;
  const accountId = (statement ?? (await findBankStatement(tx, importId)))?.accountId;
  if (accountId !== undefined) await lockBankAccount(tx, accountId);
  // The check has chosen the new lines. They are right only while no other file of these days has come or gone.
  if (statement) {
    const { statements } = await readStatementsFrom(tx, statement.accountId, statement.firstDay);
    if (importsIn(statement, statements) === compared)
      await insertBankStatement(tx, { ...statement, importId });
  }
  const stored = await findBankStatement(tx, importId);
  if (stored === null) {
    const { code, detail: message } = statementsChanged();
    return requests.map(() => ({ outcome: 'REFUSED', refusal: { code, message } }));
  }
  const lines = requests.flatMap(({ line, voucherNo = null }) => (line ? { ...line, voucherNo } : []));
  await insertBankLines(tx, stored, lines);
  await reopenMonths(
    tx,
    lines.map(({ day }) => ({ accountId: stored.accountId, day })),
    'STATEMENT_ADDED',
  );
  if (requests.at(-1)!.isLast) await markComplete(tx, importId, 1);
  return requests.map(({ line }) => ({ outcome: line ? 'CREATED' : 'UNCHANGED' }));
}

/** A shorter statement is left to the scheduler. */
const LINES_MATCHED_BY_WORKER = 100;

/** So the statements of several accounts are matched side by side (REC-13). */
async function followUp({ store, signal }: LongWork, { id, rowCount }: StoredImport): Promise<void> {
  const statement = rowCount! < LINES_MATCHED_BY_WORKER ? null : await findBankStatement(store, id);
  if (statement?.isComplete) await reconcileAtOnce(store, signal, statement.accountId);
}
