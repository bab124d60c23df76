/** Lists and counts the versions of bank accounts for people. No statement here reads a number. */
import {
  type AccountKind,
  type AccountStatus,
  type AccountWarning,
  bitsOf,
} from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { byPlatformStations } from '../lists/of-stations.ts';
import type { Page } from '../lists/page.ts';
import { templateIdOf } from '../payments/lists/bank-templates.ts';
import { AS, alias, is, outerAlias, type RowOf, type Statement, sql } from '../statement.ts';
import { isOwnersVersion } from '../stations/periods.ts';
import { VERSION } from './versions.ts';
import { ITS_HOUSEHOLD, itsCompany, itsStation, JOIN_SUBJECT, LAST_HOUSEHOLD } from './warnings.ts';

const v = alias(BankAccount, 'v');
const replaced = outerAlias(BankAccount, 'replaced');
const like = alias(BankAccount, 'alike');

export interface AccountFilter {
  readonly kind: AccountKind | null;
  readonly status: AccountStatus | null;
  readonly warning: AccountWarning | null;
  readonly importId: string | null;
  readonly platformStationId: string | null;
  readonly projectCompanyId: string | null;
  readonly stationSelection: string | null;
  /** The id of a version. */
  readonly sameNumberAs: string | null;
}

/** An owner has at most one approved or suspended version. */
const JOIN_REPLACED = sql`LEFT JOIN ${replaced.by('idx_bank_account_subject')}
  ON ${is(v.status, 'WAITING')} AND ${is(replaced.kind, v.kind)} AND ${replaced.subjectId} = ${v.subjectId}
 AND ${replaced.ownerId} = ${v.ownerId} AND ${is(replaced.status, ['APPROVED', 'HELD'])}`;

const LISTED = sql`${VERSION}, ${replaced.holder.as('oldHolder')}, ${replaced.lastFour.as('oldLastFour')},
  ${replaced.bankName.as('oldBankName')}, ${itsStation.stationNo.as('platformStationNo')},
  ${itsCompany.name.as('projectCompanyName')}, ${ITS_HOUSEHOLD} ${AS.textOrNull('householdName')},
  IF(${itsStation.id} IS NULL, TRUE, ${isOwnersVersion(v)}) ${AS.numeric('isOwners')},
  IF(${is(v.kind, 'PAYING')}, ${templateIdOf(v.id)}, NULL) ${AS.textOrNull('templateId')}`;
export type ListedAccount = RowOf<typeof LISTED>;

export async function listAccounts(
  db: Db,
  filter: AccountFilter,
  page: IdPageRequest,
): Promise<Page<ListedAccount>> {
  const given = <Value>(value: Value | null, condition: (value: Value) => Statement) =>
    value === null ? null : condition(value);
  const { ids, nextCursor } = await findIdPage(
    db,
    { from: sourceOf(filter), id: v.id },
    [
      given(filter.kind, (kind) => is(v.kind, kind)),
      given(filter.status, (status) => is(v.status, status)),
      given(filter.warning, (warning) => sql`${v.warnings} & ${bitsOf([warning])} <> 0`),
      given(filter.importId, (id) => sql`${v.importId} = ${id}`),
      given(filter.platformStationId, (id) => sql`${is(v.kind, 'PAYEE')} AND ${v.subjectId} = ${id}`),
      given(filter.projectCompanyId, (id) => sql`${is(v.kind, 'PAYING')} AND ${v.subjectId} = ${id}`),
      given(
        filter.sameNumberAs,
        (id) => sql`${v.fingerprint} = (SELECT ${like.fingerprint} FROM ${like} WHERE ${like.id} = ${id})`,
      ),
    ],
    page,
  );
  return { items: await loadAccounts(db, ids), nextCursor };
}

/** The index of the narrowest filter. It is named, because the statistics lag behind an import. */
function sourceOf(filter: AccountFilter): Statement {
  const bySubject = v.by('idx_bank_account_subject');
  if (filter.stationSelection !== null)
    return sql`${byPlatformStations(filter.stationSelection, bySubject, v.subjectId)} AND ${is(v.kind, 'PAYEE')}`;
  if ((filter.platformStationId ?? filter.projectCompanyId) !== null || filter.kind === 'PAYING')
    return bySubject;
  if (filter.sameNumberAs !== null) return v.by('idx_bank_account_fingerprint');
  if (filter.importId !== null) return v.by('idx_bank_account_import');
  return filter.status === null ? v.by('PRIMARY') : v.by('idx_bank_account_status');
}

export function loadAccounts(db: Db, ids: readonly string[]): Promise<ListedAccount[]> {
  return loadRows(
    db,
    ids,
    sql`SELECT ${LISTED} FROM ${v.by('PRIMARY')} ${JOIN_SUBJECT} ${JOIN_REPLACED} WHERE ${v.id} IN (${ids})`,
  );
}

/** Null if there is no such station. */
export function findLastHousehold(
  db: Db,
  platformStationId: string,
): Promise<{ readonly householdName: string | null } | null> {
  return db.maybeOne(
    sql`SELECT ${LAST_HOUSEHOLD} ${AS.textOrNull('householdName')} FROM ${itsStation}
         WHERE ${itsStation.id} = ${platformStationId}`,
  );
}
