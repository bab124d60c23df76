/** The reconciliation of one account and month, its sign-off, and the states of all months (REC-8, REC-9). */

import type { BankFigure, MonthState, ReopenCause } from '../../domain/bank/bank-words.ts';
import { total } from '../../domain/bank/candidate.ts';
import { coverageOf, type Gap, lacksDays, type Period } from '../../domain/bank/coverage.ts';
import type { SignerPart } from '../../domain/bank/signer-part.ts';
import { centsText, toCents } from '../../domain/decimal-text.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { addMonths, daysOf, earlierMonth } from '../../domain/month.ts';
import { sha256Hex } from '../../domain/sha256.ts';
import { isSamePerson } from '../../domain/users/user-name.ts';
import {
  type Account,
  listAccounts,
  listSignOffs,
  lockBankAccount,
  type SignOff,
  saveSignOff,
} from '../../store/bank/accounts.ts';
import { findLastJournalDays, sumJournal } from '../../store/bank/journal.ts';
import { isJournalComplete } from '../../store/bank/journal-sources.ts';
import { sumBankLines } from '../../store/bank/lines.ts';
import { needsOtherSigner } from '../../store/bank/signers.ts';
import { listBankStatements, readStatementsFrom, type StoredStatement } from '../../store/bank/statements.ts';
import { readToday } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { instantOrNull } from '../../store/instant.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { requireSecondPerson } from '../users/second-person.ts';
import { type Author, changeAccount } from './decide-lines.ts';
import { balanceDiffers, notCovered, openItemsUnexplained, stillMatching } from './refusals.ts';
import { readSigner } from './signers.ts';

export interface BankMonth extends Pick<Account, 'holder' | 'bankName'> {
  readonly accountId: string;
  readonly accountNo: string;
  readonly month: string;
  readonly state: MonthState;
  readonly reopenedBecause: ReopenCause | null;
  readonly signedBy: string | null;
  readonly signerPart: SignerPart | null;
  readonly signedTime: string | null;
  readonly reason: string | null;
}

interface Known {
  readonly today: string;
  readonly statements: readonly StoredStatement[];
  readonly signOffs: readonly SignOff[];
}

async function readKnownOfMonth(db: Db, { id }: Account, month: string) {
  return {
    today: await readToday(db),
    ...(await readStatementsFrom(db, id, daysOf(month).firstDay)),
    signOffs: await listSignOffs(db, [id], month),
  };
}

function monthOf(
  { id: accountId, holder, bankName, lastFour }: Account,
  month: string,
  known: Known,
): BankMonth {
  const { firstDay, lastDay } = daysOf(month);
  const signOff = known.signOffs.find((one) => one.month === month);
  const { signedBy = null, signedTime = null, reason = null, upToDay = lastDay } = signOff ?? {};
  const reopenedBecause =
    signOff?.reopenedBecause ?? (upToDay < lastDay && known.today > lastDay ? 'MONTH_ENDED' : null);
  const hasStatement =
    known.statements.some((one) => one.firstDay <= lastDay) &&
    known.statements.some((one) => one.lastDay >= firstDay);
  const unsigned = hasStatement ? 'OPEN' : 'NO_STATEMENT';
  const state = reopenedBecause === null ? (signOff ? 'SIGNED' : unsigned) : 'REOPENED';
  return {
    accountId,
    accountNo: maskedAccount(lastFour),
    holder,
    bankName,
    month,
    state,
    reopenedBecause,
    signedBy,
    signerPart: signOff?.signerPart ?? null,
    signedTime: instantOrNull(signedTime),
    reason,
  };
}

export async function readBankMonth(db: Db, account: Account, month: string): Promise<BankMonth> {
  return monthOf(account, month, await readKnownOfMonth(db, account, month));
}

/** An account's months begin with its first statement; without one, with its last payment. Newest first. */
export async function listBankMonths(
  store: Store,
): Promise<(BankMonth & Record<'isDue' | 'isAwaited', boolean>)[]> {
  const accounts = await listAccounts(store);
  const ids = accounts.map(({ id }) => id);
  const today = await readToday(store);
  const all = { statements: await listBankStatements(store, ids), signOffs: await listSignOffs(store, ids) };
  const lastPaid = await findLastJournalDays(store, ids);
  const current = today.slice(0, 7);
  const months = [];
  for (const account of accounts) {
    const isOwn = ({ accountId }: { accountId: string }) => accountId === account.id;
    const known = { today, statements: all.statements.filter(isOwn), signOffs: all.signOffs.filter(isOwn) };
    const paidDay = lastPaid.get(account.id);
    const first = earlierMonth(current, (known.statements[0]?.firstDay ?? paidDay ?? today).slice(0, 7));
    const lastUsed = [paidDay ?? '', ...known.statements.map(({ lastDay }) => lastDay)].sort().at(-1)!;
    const last = account.presentCompanyIds.length > 0 ? current : earlierMonth(current, lastUsed.slice(0, 7));
    for (let month = first; month <= last; month = addMonths(month, 1)) {
      const one = monthOf(account, month, known);
      months.push({
        ...one,
        isDue: one.state !== 'SIGNED' && (month < current || one.state !== 'NO_STATEMENT'),
        isAwaited:
          one.state === 'NO_STATEMENT'
            ? paidDay?.startsWith(month) === true
            : one.state !== 'SIGNED' && lacksDays(month, today, known.statements),
      });
    }
  }
  return months.sort((one, other) => other.month.localeCompare(one.month));
}

export interface Reconciliation extends BankMonth {
  /** Null: no statement reaches this month. */
  readonly upToDay: string | null;
  readonly figures: Readonly<Record<BankFigure, string>>;
  readonly gaps: readonly (Period & { readonly amount: string })[];
  readonly differences: Reconciliation['gaps'];
  readonly statements: readonly Pick<StoredStatement, 'importId' | 'firstDay' | 'lastDay' | 'closing'>[];
  readonly openItems: number;
  readonly newLines: number;
  readonly isCurrent: boolean;
  readonly results: number;
  readonly ownResults: number;
  readonly yourPart: SignerPart;
  readonly otherSigners: readonly string[];
  readonly version: string;
}

/** @param reader whose results are counted while the month is not signed off */
export async function readReconciliation(
  db: Db,
  account: Account,
  month: string,
  reader: string,
): Promise<Reconciliation> {
  const isJournaled = await isJournalComplete(db);
  const known = await readKnownOfMonth(db, account, month);
  const coverage = coverageOf(month, known.today, known.statements, known.days);
  const { opening = 0n, gaps = [], differences = [], upToDay = null } = coverage ?? {};
  const missing = [...gaps, ...differences];
  const shown = ({ cents, ...period }: Gap) => ({ ...period, amount: centsText(cents) });
  const lines = await sumBankLines(db, account.id, month);
  const journal = await sumJournal(db, { accountId: account.id, month });
  const sum = <Name extends string>(rows: readonly Readonly<Record<Name, string>>[], name: Name) =>
    total(rows.map((row) => ({ cents: toCents(row[name]) })));
  const count = (rows: readonly { readonly lineCount: string }[]) =>
    rows.reduce((all, { lineCount }) => all + Number(lineCount), 0);
  const { OPEN = [], OTHER = [], MATCHED = [] } = Object.groupBy(lines, ({ state }) => state);
  const { unmatched = [], matched = [] } = Object.groupBy(journal, ({ isOpen }) =>
    Number(isOpen) ? 'unmatched' : 'matched',
  );
  const ownDays = known.days.filter(({ day }) => day.startsWith(month));
  const [credits, debits] = [sum(ownDays, 'credits'), sum(ownDays, 'debits')];
  const cents: Record<BankFigure, bigint> = {
    opening,
    credits,
    debits,
    gaps: total(missing),
    closing: opening + credits + debits + total(missing),
    journal: -sum(journal, 'amount'),
    other: sum(OTHER, 'amount'),
    openLines: sum(OPEN, 'amount'),
    openJournal: sum(unmatched, 'amount'),
    timing: sum(MATCHED, 'amount') + sum(matched, 'amount'),
  };
  const state = monthOf(account, month, known);
  const clerk = state.state === 'SIGNED' ? state.signedBy! : reader;
  const newLines = count(OPEN.filter(({ issue }) => issue === 'NEW'));
  const openItems =
    missing.length + count(OPEN) + count(unmatched.filter(({ day }) => day <= (upToDay ?? '')));
  const { signerPart: yourPart, otherSigners } = await readSigner(
    db,
    { account, month, name: reader },
    journal,
  );
  return {
    ...state,
    ...{ yourPart, otherSigners },
    ...{ upToDay, newLines, openItems },
    figures: Object.fromEntries(
      Object.entries(cents).map(([name, one]) => [name, centsText(one)]),
    ) as Reconciliation['figures'],
    gaps: gaps.map(shown),
    differences: differences.map(shown),
    statements: known.statements
      .filter((one) => one.firstDay <= daysOf(month).lastDay && one.lastDay >= month)
      .map(({ importId, firstDay, lastDay, closing }) => ({ importId, firstDay, lastDay, closing })),
    isCurrent: isJournaled && newLines === 0 && known.statements.every(({ isComplete }) => isComplete === 1),
    results: count(journal),
    ownResults: count(
      journal.filter(({ recordedBy }) => recordedBy !== null && isSamePerson(recordedBy, clerk)),
    ),
    version: sha256Hex(
      [
        Object.values(cents),
        upToDay,
        openItems,
        OPEN.map((one) => `${one.issue}${one.amount}`).sort(),
      ].join(),
    ).slice(0, 16),
  };
}

/** @param version of the figures that the person has seen @throws RefusedError */
export function signOffMonth(
  store: Store,
  account: Account,
  month: string,
  version: string,
  author: Author,
): Promise<void> {
  const sign = async (tx: Transaction) => {
    const { upToDay, gaps, isCurrent, openItems, figures, ...now } = await readReconciliation(
      tx,
      account,
      month,
      author.actor,
    );
    if (upToDay === null || gaps.length > 0) throw notCovered();
    if (!isCurrent || now.version !== version) throw stillMatching();
    if (now.differences[0] !== undefined) throw balanceDiffers(now.differences[0]);
    if (openItems > 0 && author.reason === null) throw openItemsUnexplained();
    const { yourPart: signerPart, otherSigners } = now;
    if (await needsOtherSigner(tx))
      requireSecondPerson(
        'SIGN_OFF',
        otherSigners.length > 0 ? [author.actor] : [],
        { name: author.actor },
        otherSigners.join(', ') || '–',
      );
    await saveSignOff(tx, {
      accountId: account.id,
      month,
      upToDay,
      signedBy: author.actor,
      signerPart,
      reason: author.reason,
    });
    return { lastDay: upToDay, closingBalance: figures.closing, openItems, signerPart };
  };
  return changeAccount(store, account, 'BANK_MONTH_SIGN_OFF', author, sign, lockBankAccount);
}
