/** Finds the facts behind the warnings of bank accounts, and stores the warnings (PYE-6). */
import { type AccountWarning, bitsOf, LIVE_STATUSES } from '../../domain/payees/bank-account.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { PartnerAccount } from '../entities/income.ts';
import { ProjectCompanyTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { householdOf } from '../lists/names.ts';
import { AS, alias, is, isNot, outerAlias, pick, type Statement, sql, valueById } from '../statement.ts';
import { firstMonthOf, formerNameOf } from '../stations/periods.ts';

const v = alias(BankAccount, 'v');
const other = alias(BankAccount, 'other');
const mapping = alias(StationMappingTable, 'm');
const account = alias(PartnerAccount, 'a');
export const itsStation = outerAlias(PropStation, 's');
export const itsCompany = outerAlias(ProjectCompanyTable, 'c');

/** Joins `itsStation` and `itsCompany` to the version `v`. One of them is null. */
export const JOIN_SUBJECT = sql`
  LEFT JOIN ${itsStation.by('PRIMARY')} ON ${is(v.kind, 'PAYEE')} AND ${itsStation.id} = ${v.subjectId}
  LEFT JOIN ${itsCompany.by('PRIMARY')} ON ${is(v.kind, 'PAYING')} AND ${itsCompany.id} = ${v.subjectId}`;

const PUSHED_NAME = sql`(SELECT ${account.householdName} FROM ${account.by('uk_partner_account')}
  WHERE ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo})`;

/** The household of `itsStation` since its last change of owner, as the lists of its latest partner show it (LST-8). */
export const LAST_HOUSEHOLD = sql`COALESCE(
  (SELECT ${householdOf(mapping, { householdName: PUSHED_NAME }, itsStation.householdName)}
     FROM ${mapping.by('idx_mapping_platform')} WHERE ${mapping.platformStationId} = ${itsStation.id}
    ORDER BY ${mapping.activeFromMonth} DESC, ${mapping.id} DESC LIMIT 1),
  ${itsStation.householdName})`;

/** The owner for whom the version `v` was entered. Null for a paying account, and if that owner's change was undone. */
export const ITS_HOUSEHOLD: Statement = sql`IF(${firstMonthOf(v.ownerId)} IS NULL, NULL, NULLIF(
  COALESCE(${formerNameOf(itsStation.id, firstMonthOf(v.ownerId))}, ${LAST_HOUSEHOLD}), ''))`;

/** Those of the versions whose holder is not their household or company, or whose household has no name. */
export async function listWithOtherHolder(db: Db, ids: readonly string[]): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(v, 'id', 'holder')}, COALESCE(${itsCompany.name}, ${ITS_HOUSEHOLD}) ${AS.textOrNull('expected')}
          FROM ${v.by('PRIMARY')} ${JOIN_SUBJECT} WHERE ${v.id} IN (${ids})`,
  );
  return rows.filter(({ holder, expected }) => holder !== expected).map(({ id }) => id);
}

const SHARED = bitsOf(['SHARED']);
const LISTED_BITS = Array.from({ length: bitsOf(['DOUBTFUL_NAME']) }, (_, bits) => bits);

/**
 * Listed one by one, so that the index skips the many versions of a number that is known to be shared. The rare warnings
 * are ranges, because all combinations would exceed the optimizer's memory.
 */
const IS_NOT_SHARED = sql`${v.warnings} & ${SHARED} = 0 AND (${v.warnings} IN (${LISTED_BITS.filter((bits) => (bits & SHARED) === 0)})
  OR ${v.warnings} < 0 OR ${v.warnings} >= ${LISTED_BITS.length})`;

/** The live versions with these numbers that lack the warning `SHARED`, although another subject has their number. */
export async function listNewlyShared(db: Db, fingerprints: readonly string[]): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(v, 'id')} FROM ${v.by('idx_bank_account_fingerprint')}
         WHERE ${v.fingerprint} IN (${fingerprints}) AND ${IS_NOT_SHARED}
           AND ${is(v.status, LIVE_STATUSES)}
           AND (SELECT 1 FROM ${other.by('idx_bank_account_fingerprint')}
                 WHERE ${other.fingerprint} = ${v.fingerprint} AND ${is(other.status, LIVE_STATUSES)}
                   AND (${isNot(other.kind, v.kind)} OR ${other.subjectId} <> ${v.subjectId}) LIMIT 1) IS NOT NULL`,
  );
  return rows.map(({ id }) => id);
}

export async function addWarning(db: Db, ids: readonly string[], warning: AccountWarning): Promise<void> {
  if (ids.length === 0) return;
  await db.changeExactly(
    ids.length,
    'adding a warning to bank accounts',
    sql`UPDATE ${v.by('PRIMARY')} SET ${v.warnings} = CAST(${v.warnings} | ${bitsOf([warning])} AS SIGNED)
         WHERE ${v.id} IN (${ids})`,
  );
}

/**
 * While one key replaces another, equal numbers would not be found as shared.
 * @param renewed the new fingerprint by the old one
 */
export async function renewFingerprints(db: Db, renewed: ReadonlyMap<string, string>): Promise<void> {
  if (renewed.size === 0) return;
  const rows = await db.many(
    sql`SELECT ${pick(v, 'id', 'fingerprint')} FROM ${v.by('idx_bank_account_fingerprint')}
         WHERE ${v.fingerprint} IN (${[...renewed.keys()]})`,
  );
  if (rows.length === 0) return;
  await db.changeExactly(
    rows.length,
    'renewing fingerprints',
    sql`UPDATE ${v.by('PRIMARY')}
           SET ${v.fingerprint} = ${valueById(v.id, rows, ({ fingerprint }) => renewed.get(fingerprint)!)}
         WHERE ${v.id} IN (${rows.map(({ id }) => id)})`,
  );
}
