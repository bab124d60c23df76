/**
 * Brings the journal up to date, and judges each open line of the bank again (REC-4 to REC-6). It books nothing, except
 * the outcome of a failure that may not be final (RES-16). Each step is a transaction, and a run that was interrupted is
 * simply repeated.
 *
 * Protected by: the lock of each account (REC-13).
 */
import { REPORTED_ISSUES, SEARCHED_DAYS, type Sum, TURNS, turnOf } from '../../domain/bank/candidate.ts';
import { matchLines } from '../../domain/bank/match-lines.ts';
import { addDays } from '../../domain/month.ts';
import { inBackground } from '../../engine/scheduler/in-background.ts';
import type { BackgroundJob } from '../../engine/scheduler/scheduler.ts';
import { HOUR_MS, watchChanges } from '../../engine/scheduler/watch-changes.ts';
import { type Account, listAccounts, lockBankAccount } from '../../store/bank/accounts.ts';
import { isJournalComplete, readChangeMark } from '../../store/bank/journal-sources.ts';
import {
  type LineFilter,
  listAccountsWithWork,
  listBankLines,
  listLinesBy,
  movementOf,
  type StoredLine,
  withPayees,
} from '../../store/bank/lines.ts';
import { changeLines, saveMatches } from '../../store/bank/matches.ts';
import { listSumsSince } from '../../store/bank/sent-payments.ts';
import { readCompleteness } from '../../store/bank/statements.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { forgetProvedPeriod } from '../payments/hold/bank-evidence.ts';
import { decideUncertainFailures } from './decide-failures.ts';
import { matchBookedBankResults } from './match-booked.ts';
import { type RecentLists, readBooks, readSums } from './read-books.ts';
import { reportLines } from './report-lines.ts';
import { writeJournal } from './write-journal.ts';

const STEP_SIZE = 500;
const RUN_EVERY_MS = 2_000;

export function reconcileRegularly(): BackgroundJob {
  const versionOf = watchChanges(HOUR_MS);
  let done = '';
  return inBackground('reconcile', RUN_EVERY_MS, async ({ store, stopping }) => {
    const version = versionOf(await readChangeMark(store));
    if (version === done && (await isJournalComplete(store))) return;
    if (await reconcile(store, stopping)) done = version;
  });
}

/**
 * Follows a change that is stored, so that nobody waits for the scheduler (REC-7, REC-13). Nothing here may fail that
 * change: the scheduler does what is left, and logs a failure that lasts.
 */
export async function reconcileAtOnce(
  store: Store,
  stopping: AbortSignal,
  accountId?: string,
): Promise<void> {
  await reconcile(store, stopping, accountId).catch(() => {});
}

/**
 * @param accountId default: all accounts
 * @returns false if an account had to wait for the import or removal of a statement
 */
export async function reconcile(store: Store, stopping?: AbortSignal, accountId?: string): Promise<boolean> {
  const all = await listAccounts(store);
  const accounts = all.filter(({ id }) => id === (accountId ?? id));
  await writeJournal(store, accounts, stopping);
  const isComplete = await readCompleteness(
    store,
    accounts.map(({ id }) => id),
  );
  const ready = accounts.filter(({ id }) => isComplete.get(id));
  const withWork = await listAccountsWithWork(store, [...isComplete.keys()]);
  for (const account of ready.filter(({ id }) => withWork.includes(id)))
    await reconcileAccount(store, account, stopping);
  if (ready.length > 0 && !stopping?.aborted) await decideUncertainFailures(store, all);
  await forgetProvedPeriod(store);
  return ready.length === isComplete.size;
}

async function reconcileAccount(store: Store, account: Account, stopping?: AbortSignal): Promise<void> {
  const accountId = account.id;
  const forPages = async (given: LineFilter, work: (lines: StoredLine[]) => Promise<void>) => {
    for (let after: StoredLine | null = null; !stopping?.aborted;) {
      const lines = await listBankLines(store, { ...given, accountId }, { after, limit: STEP_SIZE });
      if (lines.length > 0) await work(lines);
      if (lines.length < STEP_SIZE) return;
      after = lines.at(-1)!;
    }
  };
  const locked = (work: (tx: Transaction, lines: StoredLine[]) => Promise<void>) => (seen: StoredLine[]) =>
    store.transaction('match bank lines', async (tx) => {
      await lockBankAccount(tx, accountId);
      const now = new Map(
        (
          await listLinesBy(
            tx,
            'id',
            seen.map(({ id }) => id),
          )
        ).map((one) => [one.id, one]),
      );
      const lines = seen.flatMap(({ id }) => now.get(id) ?? []).filter(({ state }) => state === 'OPEN');
      if (lines.length > 0) await work(tx, lines);
    });

  const [oldest] = await listBankLines(store, { accountId, state: 'OPEN' }, { after: null, limit: 1 });
  if (oldest !== undefined) {
    const sent = await listSumsSince(store, account, addDays(oldest.day, -SEARCHED_DAYS));
    let sums: Promise<Sum[]> | undefined;
    await forPages({ isReported: 1 }, locked(matchBookedBankResults));
    const judgeAll = locked((tx, lines) =>
      judge(tx, account, { sent, sums: () => (sums ??= readSums(tx, sent)) }, lines),
    );
    for (const turn of TURNS)
      await forPages({ state: 'OPEN', direction: turn === 'CREDIT' ? 'IN' : 'OUT' }, async (lines) => {
        const own = lines.filter((one) => turnOf({ ...one, ...movementOf(one) }) === turn);
        if (own.length > 0) await judgeAll(own);
      });
  }
  await forPages({ isReported: 1 }, (lines) => reportLines(store, account, lines));
}

async function judge(
  tx: Transaction,
  account: Account,
  recent: RecentLists,
  stored: StoredLine[],
): Promise<void> {
  const lines = await withPayees(tx, stored);
  const { verdicts, matches } = matchLines(lines, await readBooks(tx, account, recent, lines));
  const matched = new Set(matches.flatMap((one) => one.lines.map(({ id }) => id)));
  const verdictOf = new Map(verdicts.map(({ id, ...verdict }) => [id, verdict]));
  await changeLines(
    tx,
    stored.filter(({ id }) => !matched.has(id)),
    ({ id, isReported }) => {
      const verdict = verdictOf.get(id)!;
      return {
        ...verdict,
        state: verdict.ruleId === null ? 'OPEN' : 'OTHER',
        isReported: REPORTED_ISSUES.includes(verdict.issue) ? 1 : isReported,
      };
    },
  );
  await saveMatches(tx, account.id, matches, {}, verdictOf);
}
