/**
 * A person's changes to the reconciliation of an account (REC-7). None of them books anything.
 *
 * Protected by: the lock of the reconciliation.
 */

import type { OperationAction } from '../../domain/audit/operation-words.ts';
import { type Match, type Rule, SUM_KEY, total } from '../../domain/bank/candidate.ts';
import type { Doubles } from '../../domain/bank/join-statement.ts';
import { centsOf, centsText } from '../../domain/decimal-text.ts';
import { compareIds } from '../../domain/ids.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { type Operation, recordOperation } from '../../store/audit/operation-audit.ts';
import {
  type Account,
  ALL_ACCOUNTS,
  deleteRule,
  insertRule,
  listAccounts,
  listRules,
  listSignOffs,
  lockReconciliation,
  reopenMonths,
} from '../../store/bank/accounts.ts';
import { listEntriesBy } from '../../store/bank/journal.ts';
import { listLinesBy, movementOf, type StoredLine } from '../../store/bank/lines.ts';
import { changeLines, saveMatches, UNJUDGED, undoMatches } from '../../store/bank/matches.ts';
import { sumPaymentsOf } from '../../store/bank/sent-payments.ts';
import {
  deleteBankLines,
  deleteBankStatement,
  findBankStatement,
  listBankStatements,
  markComplete,
} from '../../store/bank/statements.ts';
import type { Db } from '../../store/db.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { dismissBankResultsOf } from './close-bank-results.ts';
import { entryFrom } from './read-books.ts';
import {
  accountNotNamed,
  linesChanged,
  noSuchRule,
  noSuchStatement,
  overlappedLater,
  sumsDiffer,
} from './refusals.ts';

const STEP_SIZE = 1000;
export type Author = Pick<Operation, 'actor' | 'reason'>;

export async function getAccount(store: Store, id: string): Promise<Account> {
  const account = (await listAccounts(store)).find(({ versionIds }) => versionIds.includes(id));
  if (account === undefined) throw accountNotNamed();
  return account;
}

/** @param work returns what the audit says about it @param lock may be narrower if the work concerns no other account */
export function changeAccount(
  store: Store,
  account: Account,
  action: OperationAction,
  author: Author,
  work: (tx: Transaction) => Promise<object>,
  lock: (tx: Transaction, accountId: string) => Promise<void> = lockReconciliation,
): Promise<void> {
  return store.transaction('change reconciliation', async (tx) => {
    await lock(tx, account.id);
    const after = { accountNo: maskedAccount(account.lastFour), ...(await work(tx)) };
    await recordOperation(tx, { ...author, action, target: account.companyIds.at(-1)!, before: null, after });
  });
}

export const LINE_DECISIONS = ['MATCH', 'OTHER', 'UNDO'] as const;

export interface LineDecision {
  readonly decision: (typeof LINE_DECISIONS)[number];
  readonly lineIds: readonly string[];
  readonly journalIds: readonly string[];
  readonly sumKeys: readonly string[];
}

export function decideLines(
  store: Store,
  account: Account,
  given: LineDecision,
  author: Author,
): Promise<void> {
  const { decision, lineIds } = given;
  const by = { decidedBy: author.actor, reason: author.reason };
  return changeAccount(store, account, `BANK_LINES_${decision}`, author, async (tx) => {
    const lines = await listLinesBy(tx, 'id', lineIds);
    const fits = ({ accountId, state, issue }: StoredLine) =>
      accountId === account.id &&
      (decision === 'UNDO' ? state !== 'OPEN' || issue === 'UNDONE' : state === 'OPEN');
    if (lines.filter(fits).length !== new Set(lineIds).size) throw linesChanged();
    if (decision === 'OTHER')
      await changeLines(tx, lines, () => ({ ...by, state: 'OTHER', issue: null, countsFor: null }));
    else if (decision === 'MATCH')
      await saveMatches(tx, account.id, [await readMatch(tx, account, lines, given)], by);
    else {
      // Matching would repeat its own decision at once, so such a line is left to people.
      const undo = ({ decidedBy }: StoredLine) =>
        decidedBy === null ? { ...UNJUDGED, ...by, issue: 'UNDONE' as const } : UNJUDGED;
      await changeLines(
        tx,
        lines.filter(({ matchId }) => matchId === null),
        undo,
      );
      await undoMatches(
        tx,
        lines.flatMap(({ matchId }) => matchId ?? []),
        undo,
      );
    }
    return { bankLines: lineIds.join(', '), amount: moneyText(sumOf(lines.map((one) => one.amount))) };
  });
}

async function readMatch(
  tx: Transaction,
  account: Account,
  stored: readonly StoredLine[],
  { journalIds, sumKeys }: LineDecision,
): Promise<Match> {
  const singles = await listEntriesBy(tx, 'id', journalIds, 'open');
  const ownKeys = sumKeys.filter((key) => account.companyIds.includes(SUM_KEY.exec(key)![2]!));
  const sums = (await sumPaymentsOf(tx, ownKeys)).filter(({ unmatched }) => centsOf(unmatched) > 0n);
  if (singles.length + sums.length !== new Set([...journalIds, ...sumKeys]).size) throw linesChanged();
  const lines = stored.map(movementOf);
  const entries = [
    ...singles.filter(({ kind, sumKey }) => kind !== 'PAID' || !sumKeys.includes(sumKey!)).map(entryFrom),
    ...sums.map(({ sumKey, day, unmatched }) => ({ id: sumKey!, day, cents: -centsOf(unmatched) })),
  ];
  if (total(lines) !== total(entries)) throw sumsDiffer(centsText(total(lines)), centsText(total(entries)));
  return { lines, entries };
}

export function addRule(
  store: Store,
  account: Account,
  { allAccounts, ...rule }: Omit<Rule, 'id'> & { readonly allAccounts?: boolean },
  author: Author,
): Promise<void> {
  return changeAccount(store, account, 'BANK_RULE_ADD', author, async (tx) => {
    await insertRule(tx, {
      ...rule,
      accountId: allAccounts ? ALL_ACCOUNTS : account.id,
      createdBy: author.actor,
    });
    return { phrase: rule.phrase, ...(allAccounts && { allAccounts }) };
  });
}

/** The lines that it has marked are open again. */
export async function removeRule(store: Store, id: string, author: Author): Promise<void> {
  const getRule = async (db: Db) =>
    (await listRules(db)).find((one) => one.id === id) ?? Promise.reject(noSuchRule());
  const { accountId } = await getRule(store);
  const allAccounts = accountId === ALL_ACCOUNTS;
  await changeAccount(
    store,
    allAccounts ? (await listAccounts(store))[0]! : await getAccount(store, accountId),
    'BANK_RULE_REMOVE',
    author,
    async (tx) => {
      const { phrase } = await getRule(tx);
      await deleteRule(tx, id);
      for (const lines of inSteps(await listLinesBy(tx, 'ruleId', [id]), STEP_SIZE))
        await changeLines(tx, lines, () => UNJUDGED);
      return { phrase, ...(allAccounts && { allAccounts }) };
    },
  );
}

/**
 * Removes a wrong file's lines with their matches and open bank results. After an interruption, it is requested again.
 */
export async function removeStatement(
  store: Store,
  importId: string,
  author: Author & { readonly reason: string },
): Promise<void> {
  const statement = await findBankStatement(store, importId);
  if (statement === null) throw noSuchStatement();
  const { accountId, firstDay, lastDay } = statement;
  await changeAccount(
    store,
    await getAccount(store, accountId),
    'BANK_STATEMENT_REMOVE',
    author,
    async (tx) => {
      const later = (await listBankStatements(tx, [accountId])).findLast(
        (one) => compareIds(one.importId, importId) > 0 && one.firstDay <= lastDay && one.lastDay >= firstDay,
      );
      if (later !== undefined) throw overlappedLater(later.firstDay, later.lastDay);
      await markComplete(tx, importId, 0);
      const touched = (await listSignOffs(tx, [accountId])).filter(
        ({ month, upToDay }) => month <= lastDay && upToDay >= firstDay,
      );
      await reopenMonths(
        tx,
        touched.map(({ upToDay: day }) => ({ accountId, day })),
        'STATEMENT_REMOVED',
      );
      return { firstDay, lastDay };
    },
  );
  const listSome = (db: Db) => listLinesBy(db, 'importId', [importId], STEP_SIZE);
  for (let isLeft = true; isLeft;) {
    await dismissBankResultsOf(store, await listSome(store), author.actor, author.reason);
    isLeft = await store.transaction('remove statement', async (tx) => {
      await lockReconciliation(tx);
      const lines = await listSome(tx);
      await (lines.length > 0 ? removeLines(tx, lines) : deleteBankStatement(tx, importId));
      return lines.length > 0;
    });
  }
}

/** Removes the lines that the check of a file has found to be stored twice (REC-2). */
export async function removeDoubles(
  store: Store,
  { accountId, lineIds }: Doubles,
  author: Author & { readonly reason: string },
): Promise<void> {
  const account = await getAccount(store, accountId);
  for (const ids of inSteps(lineIds, STEP_SIZE)) {
    await dismissBankResultsOf(store, await listLinesBy(store, 'id', ids), author.actor, author.reason);
    await changeAccount(store, account, 'BANK_DOUBLES_REMOVE', author, async (tx) => {
      const lines = await listLinesBy(tx, 'id', ids);
      if (lines.length < ids.length) throw linesChanged();
      await removeLines(tx, lines);
      await reopenMonths(tx, lines, 'STATEMENT_REMOVED');
      return { bankLines: ids.join(', '), amount: moneyText(sumOf(lines.map((one) => one.amount))) };
    });
  }
}

async function removeLines(tx: Transaction, lines: readonly StoredLine[]): Promise<void> {
  await undoMatches(
    tx,
    lines.flatMap(({ matchId }) => matchId ?? []),
  );
  await deleteBankLines(tx, lines[0]!.accountId, lines);
}
