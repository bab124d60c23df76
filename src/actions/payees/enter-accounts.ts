/**
 * Enters payees and paying accounts, from a page, the API or a file. Each entry that differs from the version in force
 * becomes a new version, which waits for another person (PYE-1).
 */
import type { RowRefusal } from '../../domain/imports/import.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { faultsOfDetails, isDoubtful, isOddName, readDetails } from '../../domain/payees/account-checks.ts';
import {
  type AccountDetails,
  type AccountKind,
  type AccountWarning,
  bitsOf,
} from '../../domain/payees/bank-account.ts';
import { hasCodeOfOtherBank } from '../../domain/payees/banks.ts';
import {
  type EntryVerdict,
  hasSameNumber,
  judgeEntry,
  namesLaterOwner,
} from '../../domain/payees/judge-entry.ts';
import { RefusedError } from '../../errors/errors.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { fingerprintOf, renewalsOf, sealNumber } from '../../store/payees/account-numbers.ts';
import {
  decideIfWaiting,
  insertVersions,
  listLiveVersions,
  listVersions,
  lockSubjects,
  type StoredVersion,
} from '../../store/payees/versions.ts';
import {
  addWarning,
  listNewlyShared,
  listWithOtherHolder,
  renewFingerprints,
} from '../../store/payees/warnings.ts';
import {
  findLayoutOfBank,
  findOwnLayout,
  insertTemplate,
} from '../../store/payments/lists/bank-templates.ts';
import type { SecretKey } from '../../store/secret-box.ts';
import { listHistories } from '../../store/stations/history.ts';
import { listOwnerChanges } from '../../store/stations/periods.ts';
import type { Store } from '../../store/store.ts';
import type { Transaction } from '../../store/transaction.ts';
import { type Author, recordVersions } from './account-audit.ts';
import { monthNeeded } from './refusals.ts';

export interface AccountEntry extends AccountDetails {
  /** A platform station or a project company that exists. */
  readonly subjectId: string;
  /** Names the owner of a station. Null for a paying account. */
  readonly fromMonth: string | null;
}

export interface Enterer extends Author {
  readonly file?: { readonly importId: string; readonly uploadedBy: string };
}

export type Refused = { readonly outcome: 'REFUSED'; readonly refusal: RowRefusal };
export type Judged = Refused | Exclude<EntryVerdict<StoredVersion>, { readonly outcome: 'MONTH_NEEDED' }>;
export type Entered = { readonly outcome: 'CREATED' | 'CHANGED' | 'UNCHANGED'; readonly id: string };

type WithKeys = Db & { readonly secretKeys: readonly SecretKey[] };

/** Checks and enters what a person has written. @throws RefusedError */
export async function enterAccount(
  store: Store,
  kind: AccountKind,
  written: AccountEntry,
  author: Author,
): Promise<Entered> {
  const refuse = ({ code, message }: RowRefusal) => new RefusedError('invalid', code, message);
  const entry = { ...written, ...readDetails(written) };
  const [fault] = faultsOfDetails(entry);
  if (fault !== undefined) throw refuse(fault);
  return store.transaction('enter bank account', async (tx) => {
    const end = (await enterAccounts(tx, kind, [entry], author))[0]!;
    if (end.outcome === 'REFUSED') throw refuse(end.refusal);
    return end;
  });
}

/** Says what would become of each entry, and writes nothing. */
export async function judgeEntries(
  db: WithKeys,
  kind: AccountKind,
  entries: readonly AccountEntry[],
): Promise<Judged[]> {
  if (entries.length === 0) return [];
  const keys = db.secretKeys;
  const subjectIds = entries.map(({ subjectId }) => subjectId);
  const live = Map.groupBy(await listLiveVersions(db, kind, subjectIds), ({ subjectId }) => subjectId);
  const changesOf = await listOwnerChanges(db, kind === 'PAYEE' ? subjectIds : []);
  const currentMonth = shanghaiMonth(await readMonthTimeMs(db));
  return entries.map((entry) => {
    const changes = changesOf.get(entry.subjectId) ?? [];
    const fingerprints = keys.map((key) => fingerprintOf(key, entry.accountNo));
    const verdict = judgeEntry(
      { ...entry, fingerprints },
      live.get(entry.subjectId) ?? [],
      changes,
      currentMonth,
    );
    return verdict.outcome === 'MONTH_NEEDED'
      ? { outcome: 'REFUSED', refusal: monthNeeded(changes) }
      : verdict;
  });
}

/**
 * @param entries have passed `faultsOfDetails`
 * @returns an end for each entry, in their order
 */
export async function enterAccounts(
  tx: Transaction,
  kind: AccountKind,
  entries: readonly AccountEntry[],
  enterer: Enterer,
): Promise<(Entered | Refused)[]> {
  await lockSubjects(
    tx,
    kind,
    entries.map(({ subjectId }) => subjectId),
  );
  const ends = new Map<AccountEntry, Entered | Refused>();
  // A further entry for the same subject must see the version of the one before it.
  for (let open = entries; open.length > 0; open = open.filter((entry) => !ends.has(entry))) {
    const round = [...Map.groupBy(open, ({ subjectId }) => subjectId).values()].map(([first]) => first!);
    for (const [at, end] of (await enterRound(tx, kind, round, enterer)).entries()) ends.set(round[at]!, end);
  }
  return entries.map((entry) => ends.get(entry)!);
}

async function enterRound(
  tx: Transaction,
  kind: AccountKind,
  entries: readonly AccountEntry[],
  enterer: Enterer,
): Promise<(Entered | Refused)[]> {
  const verdicts = await judgeEntries(tx, kind, entries);
  const adding = verdicts.flatMap((verdict, at) =>
    'before' in verdict ? { ...entries[at]!, ...verdict } : [],
  );
  const added = adding.length === 0 ? [] : await addVersions(tx, kind, adding, enterer);
  const idOf = new Map(added.map(({ subjectId, id }) => [subjectId, id]));
  return verdicts.map((verdict, at) => {
    if (verdict.outcome === 'REFUSED') return verdict;
    const id = verdict.outcome === 'UNCHANGED' ? verdict.inForce.id : idOf.get(entries[at]!.subjectId)!;
    return { outcome: verdict.outcome, id };
  });
}

type Adding = AccountEntry & Extract<Judged, { readonly ownerId: string }>;

async function addVersions(
  tx: Transaction,
  kind: AccountKind,
  adding: readonly Adding[],
  enterer: Enterer,
): Promise<StoredVersion[]> {
  const keys = tx.secretKeys;
  // An owner has at most one waiting version, so that a rejection leads back to the approved one.
  const outdated = adding.flatMap(({ before }) => before.filter(({ status }) => status === 'WAITING'));
  await decideIfWaiting(
    tx,
    outdated.map(({ id }) => id),
    'REJECTED',
    enterer.actor,
  );
  await recordVersions(tx, 'WITHDRAW', outdated, enterer);

  await renewFingerprints(tx, new Map(adding.flatMap(({ accountNo }) => renewalsOf(keys, accountNo))));
  await insertVersions(
    tx,
    adding.map((entry) => ({
      kind,
      subjectId: entry.subjectId,
      ownerId: entry.ownerId,
      fromMonth: kind === 'PAYEE' ? entry.fromMonth : null,
      holder: entry.holder,
      bankName: entry.bankName,
      bankCode: entry.bankCode,
      province: entry.province ?? null,
      city: entry.city ?? null,
      customerNo: entry.customerNo ?? null,
      ...sealNumber(keys, entry.accountNo),
      warnings: bitsOf(warningsOfEntry(kind, entry)),
      enteredBy: enterer.actor,
      importId: enterer.file?.importId ?? null,
      uploadedBy: enterer.file?.uploadedBy ?? null,
    })),
  );

  const ownerOf = new Map(adding.map(({ subjectId, ownerId }) => [subjectId, ownerId]));
  const live = await listLiveVersions(tx, kind, [...ownerOf.keys()]);
  const added = await renewWarnings(
    tx,
    live.filter(
      ({ status, subjectId, ownerId }) => status === 'WAITING' && ownerOf.get(subjectId) === ownerId,
    ),
  );
  // The bank's form stays the same if only a detail of the account changes.
  for (const version of kind === 'PAYING' ? added : []) {
    const former = adding.find((entry) => entry.subjectId === version.subjectId)!.before.at(-1);
    const own = former && hasSameNumber(former, version) && (await findOwnLayout(tx, former.id));
    const layout = own || (await findLayoutOfBank(tx, version));
    if (layout) await insertTemplate(tx, version.id, layout, enterer.actor, !own);
  }
  await recordVersions(tx, 'ENTER', added, enterer);
  return added;
}

function warningsOfEntry(kind: AccountKind, entry: Adding): AccountWarning[] {
  const warnings: AccountWarning[] = [];
  if (entry.hadAccount) warnings.push('CHANGED');
  // The account of a company is no card, and has no Luhn digit.
  if (kind === 'PAYEE' && isDoubtful(entry.accountNo)) warnings.push('DOUBTFUL_NUMBER');
  if (isOddName(entry.holder)) warnings.push('DOUBTFUL_NAME');
  if (hasCodeOfOtherBank(entry)) warnings.push('OTHER_BANK');
  return warnings;
}

/**
 * Adds the warnings that depend on other data. The other versions with the same number get `SHARED` too.
 * @returns the versions with their warnings
 */
export async function renewWarnings(
  tx: Transaction,
  versions: readonly StoredVersion[],
): Promise<StoredVersion[]> {
  if (versions.length === 0) return [];
  const ids = versions.map(({ id }) => id);
  const fingerprints = [...new Set(versions.map(({ fingerprint }) => fingerprint))];
  const otherIds = await listWithOtherHolder(tx, ids);
  await addWarning(tx, otherIds, 'OTHER_HOLDER');
  const others = versions.filter(({ id, kind }) => kind === 'PAYEE' && otherIds.includes(id));
  await addWarning(tx, await listOfLaterOwners(tx, others), 'LATER_OWNER');
  await addWarning(tx, await listNewlyShared(tx, fingerprints), 'SHARED');
  return listVersions(tx, ids);
}

/** @returns the ids of those payees whose holder is a later owner */
async function listOfLaterOwners(db: Db, payees: readonly StoredVersion[]): Promise<string[]> {
  const sold = await listOwnerChanges(
    db,
    payees.map(({ subjectId }) => subjectId),
  );
  if (sold.size === 0) return [];
  const histories = await listHistories(db, [...sold.keys()]);
  return payees
    .filter((payee) => namesLaterOwner(payee, histories.get(payee.subjectId)?.owners ?? []))
    .map(({ id }) => id);
}
