/** Finds our stations by their people: by a whole private number, a cardholder, or a name in any spelling (REG-12). */
import {
  longNumbersIn,
  type MatchedBy,
  NAME_SEPARATORS,
  plainNameOf,
} from '../../domain/overview/search-terms.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { PartnerAccount } from '../entities/income.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { OwnerChange } from '../entities/station-history.ts';
import { fingerprintOf } from '../payees/account-numbers.ts';
import { type DbWithKeys, listStationsWithNumber } from '../register/registers.ts';
import { AS, alias, is, isNot, joined, type Statement, sql } from '../statement.ts';
import { beginningWith } from '../text-in-sql.ts';

const station = alias(PropStation, 'found_station');
const named = alias(StationMappingTable, 'found_mapping');
const pushed = alias(PartnerAccount, 'found_account');
const sale = alias(OwnerChange, 'found_sale');
const card = alias(BankAccount, 'found_card');

/** A search for stations in one index. */
export interface Lookup {
  readonly by: MatchedBy;
  readonly from: Statement;
  readonly where: Statement;
  /** The text that was found, if the station does not show it. */
  readonly matched?: Statement;
}

export interface HouseholdLookup extends Lookup {
  readonly platformStationId: Statement;
  /** A further condition on the station's mappings, if the name is not that of all. */
  readonly ofMapping?: (mapping: typeof named) => Statement;
}

/** `whole` finds whole numbers and names, and `partial` the beginnings of names. */
export type HouseholdLookups = Readonly<Record<'whole' | 'partial', readonly HouseholdLookup[]>>;

const IS_PAYEE = sql`${is(card.kind, 'PAYEE')} AND ${isNot(card.status, 'REJECTED')}`;
const SEPARATOR_PATTERN = `[${NAME_SEPARATORS.join('')}]`;

export async function prepareLookups(db: DbWithKeys, text: string): Promise<HouseholdLookups> {
  const { letters, prefixes } = plainNameOf(text);
  const numbers = longNumbersIn(text);
  if (letters === '' || numbers.length > 0) return { whole: await numberLookups(db, numbers), partial: [] };
  const lettersOf = (name: Statement) => sql`LOWER(REGEXP_REPLACE(${name}, ${SEPARATOR_PATTERN}, ''))`;
  // A short text begins very many names, so the whole name is not looked for among all of those.
  const isWhole = (prefix: string) => prefix.toLowerCase() === letters;
  const inIndex = (name: Statement) =>
    sql`(${name} IN (${prefixes.filter(isWhole)}) OR ${beginsWith(
      name,
      prefixes.filter((one) => !isWhole(one)),
    )})`;
  return {
    // A pushed name that is spelled as typed ranks below our own names (CON-5). `partial` finds it too.
    whole: nameLookups(
      (name) => sql`${inIndex(name)} AND ${lettersOf(name)} = ${letters}`,
      sql`${pushed.householdName} <> ${text}`,
    ),
    partial: nameLookups(
      (name) => sql`${beginsWith(name, prefixes)} AND ${lettersOf(name)} LIKE ${beginningWith(letters)}`,
    ),
  };
}

export function beginsWith(column: Statement, texts: readonly string[]): Statement {
  const conditions = texts.map((text) => sql`${column} LIKE ${beginningWith(text)}`);
  return texts.length === 0 ? sql`FALSE` : sql`(${joined(conditions, ' OR ')})`;
}

async function numberLookups(db: DbWithKeys, numbers: readonly string[]): Promise<HouseholdLookup[]> {
  if (numbers.length === 0) return [];
  const ids: string[] = [];
  for (const number of numbers) ids.push(...(await listStationsWithNumber(db, number)));
  const fingerprints = numbers.flatMap((number) => db.secretKeys.map((key) => fingerprintOf(key, number)));
  return [
    {
      by: 'PHONE_OR_ID_NUMBER',
      from: station,
      platformStationId: station.id,
      where: sql`${station.id} IN (${ids})`,
    },
    {
      by: 'CARD_NUMBER',
      from: card.by('idx_bank_account_fingerprint'),
      platformStationId: card.subjectId,
      where: sql`${card.fingerprint} IN (${fingerprints}) AND ${IS_PAYEE}`,
    },
  ];
}

function nameLookups(
  matches: (name: Statement) => Statement,
  ofPushed: Statement = sql`TRUE`,
): HouseholdLookup[] {
  const inMapping = {
    by: 'HOUSEHOLD_NAME',
    platformStationId: named.platformStationId,
    ofMapping: (mapping: typeof named) => sql`${mapping.id} = ${named.id}`,
  } as const;
  return [
    { ...inMapping, from: named.by('idx_mapping_household'), where: matches(named.householdName) },
    {
      ...inMapping,
      from: sql`${pushed.by('idx_account_household')} STRAIGHT_JOIN ${named.by('uk_mapping_partner_station')}
        ON ${named.partnerOrgId} = ${pushed.partnerOrgId} AND ${named.partnerStationNo} = ${pushed.partnerStationNo}`,
      where: sql`${matches(pushed.householdName)} AND ${ofPushed} AND ${named.householdName} IS NULL`,
    },
    {
      by: 'HOUSEHOLD_NAME',
      from: station.by('idx_station_household'),
      platformStationId: station.id,
      where: matches(station.householdName),
      ofMapping: (mapping) => sql`${mapping.householdName} IS NULL`,
    },
    {
      by: 'FORMER_HOUSEHOLD_NAME',
      from: sale.by('idx_owner_change_name'),
      platformStationId: sale.platformStationId,
      where: matches(sale.formerName),
      matched: sale.formerName,
    },
    {
      by: 'CARDHOLDER',
      from: card.by('idx_bank_account_holder'),
      platformStationId: card.subjectId,
      where: sql`${matches(card.holder)} AND ${IS_PAYEE}`,
      matched: card.holder,
    },
  ];
}

/** @param limit for each lookup @returns the ids of our stations, whole matches first */
export async function listFoundStationIds(
  db: Db,
  { whole, partial }: HouseholdLookups,
  limit: number,
): Promise<string[]> {
  const parts = [...whole, ...partial].map(
    ({ from, where, platformStationId }) =>
      sql`(SELECT ${platformStationId} ${AS.textOrNull('id')} FROM ${from} WHERE ${where} LIMIT ${limit})`,
  );
  const rows = parts.length === 0 ? [] : await db.many(joined(parts, ' UNION ALL '));
  return [...new Set(rows.flatMap(({ id }) => id ?? []))];
}
