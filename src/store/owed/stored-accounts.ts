/** Calculates the accounts of stations, and stores their open items (OWE-8). The caller holds the stations' guards. */

import { hash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { isPayableStatus } from '../../domain/ledger/payment-status.ts';
import { amount, sumOf } from '../../domain/money.ts';
import { calculateAccounts } from '../../domain/owed/accounts.ts';
import { carryMonths } from '../../domain/owed/carry.ts';
import { listMonthsOfOtherBills } from '../../domain/owed/covered-months.ts';
import type { Db } from '../db.ts';
import { CoveredMonth, OwedStation, StoredOpenItem } from '../entities/owed.ts';
import { alias, insertInto, joined, pick, sql } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';
import { type RoofOptions, readRoofs, type StoredRoof } from './roofs.ts';

const covered = alias(CoveredMonth);
const openItem = alias(StoredOpenItem);
const stored = alias(OwedStation);

/** The rows that stand for a station's books. */
function rowsOf(platformStationId: string, roof: StoredRoof, calculated = calculateAccounts(roof)) {
  const openItems = calculated.accounts
    .flatMap((account) => account.openItems)
    .map(({ month, paymentId: _, payingCompanyId, ...one }, partNo) => ({
      ...one,
      projectCompanyId: payingCompanyId,
      platformStationId,
      partNo,
      billYearMonth: month,
    }));
  const months = listMonthsOfOtherBills(roof, calculated).map(({ month, ...one }) => ({
    ...one,
    platformStationId,
    billYearMonth: month,
  }));
  return { openItems, months };
}

/** These rows, and the station's row in `owed_station`. */
function resultOf(platformStationId: string, roof: StoredRoof) {
  const calculated = calculateAccounts(roof);
  const { openItems, months } = rowsOf(platformStationId, roof, calculated);
  const owners = calculated.accounts.map(({ ownerId, householdName, lastPayment }) => ({
    ownerId,
    lastPayment,
    ...(!roof.owners.some((one) => one.ownerId === ownerId) && { householdName }),
  }));
  const result = {
    owners,
    partsDigest: hash('sha256', JSON.stringify([openItems, months])),
    crossings: calculated.otherOwnerLimits,
    carried: carryMonths(roof, calculated),
  };
  return { platformStationId, roof, openItems, months, result };
}

/** @returns the books that were read */
export async function storeOwnerAccounts(
  db: Db,
  stationIds: readonly string[],
  openMonths?: RoofOptions['openMonths'],
): Promise<Map<string, StoredRoof>> {
  const { roofs, replacedIds } = await storeOnce(db, [...new Set(stationIds)], openMonths);
  // The months that one partner's money covers can block another partner's bills, so these are looked up again (PAY-8).
  const sharedIds = replacedIds.filter((id) => {
    const { mappings, bills } = roofs.get(id)!;
    return mappings.length > 1 && bills.some((one) => isPayableStatus(one.paymentStatus) && !one.isInOrder);
  });
  if (sharedIds.length > 0) await storeOnce(db, sharedIds, openMonths);
  return roofs;
}

async function storeOnce(db: Db, ids: readonly string[], openMonths: RoofOptions['openMonths']) {
  const roofs = await readRoofs(db, ids, { withObstacles: true, ...(openMonths && { openMonths }) });
  await deleteAccounts(
    db,
    ids.filter((id) => !roofs.has(id)),
  );
  const changed = [...roofs]
    .map(([id, roof]) => resultOf(id, roof))
    .filter(({ roof, result }) =>
      Object.entries(result).some(
        ([name, now]) => !isDeepStrictEqual(roof.stored?.[name as keyof typeof result], now),
      ),
    );
  if (changed.length === 0) return { roofs, replacedIds: [] };

  const replaced = changed.filter(({ roof, result }) => roof.stored?.partsDigest !== result.partsDigest);
  await deleteOpenItems(
    db,
    replaced.flatMap((one) => (one.roof.stored === null ? [] : one.platformStationId)),
  );
  const [openItems, months] = [
    replaced.flatMap((one) => one.openItems),
    replaced.flatMap((one) => one.months),
  ];
  if (openItems.length > 0)
    await db.changeExactly(openItems.length, 'storing open parts', insertInto(StoredOpenItem, openItems));
  if (months.length > 0)
    await db.changeExactly(months.length, 'storing covered months', insertInto(CoveredMonth, months));
  const rows = changed.map(({ platformStationId, result }) => ({
    platformStationId,
    partsDigest: result.partsDigest,
    owners: JSON.stringify(result.owners),
    crossings: jsonOrNull(result.crossings),
    carried: jsonOrNull(result.carried),
  }));
  const updates = [stored.owners, stored.partsDigest, stored.crossings, stored.carried].map(
    (column) => sql`${column} = VALUES(${column})`,
  );
  await db.change(sql`${insertInto(OwedStation, rows)} ON DUPLICATE KEY UPDATE ${joined(updates, ', ')}`);
  return { roofs, replacedIds: replaced.map((one) => one.platformStationId) };
}

/** The stations whose stored rows differ from their books. Obstacles, and the month of a rounding, are not compared. */
export async function listOutdatedStations(
  db: Pick<Db, 'many'>,
  stationIds: readonly string[],
  options: RoofOptions,
) {
  const roofs = await readRoofs(db, stationIds, options);
  if (roofs.size === 0) return [];
  const names = ['platformStationId', 'partnerOrgId', 'billYearMonth', 'amount'] as const;
  const ofOpenItems = ['ownerId', 'projectCompanyId', 'reason', 'dueMonth', 'workMonth'] as const;
  const storedRows: Compared[] = [
    ...(await db.many(
      sql`SELECT ${pick(openItem, ...names, ...ofOpenItems)} FROM ${openItem.by('PRIMARY')} WHERE ${openItem.platformStationId} IN (${stationIds})`,
    )),
    ...(await db.many(
      sql`SELECT ${pick(covered, ...names)} FROM ${covered.by('PRIMARY')} WHERE ${covered.platformStationId} IN (${stationIds})`,
    )),
  ];
  type Compared = Partial<Record<(typeof names | typeof ofOpenItems)[number], string | null>>;
  const textOf = (row: Compared) =>
    row.reason === 'ROUNDING'
      ? `${row.ownerId} ${row.amount}`
      : [...names, ...ofOpenItems]
          .map((name) => row[name])
          .join()
          .replace('BLOCKED', 'TO_PAY');
  const textsOf = (rows: readonly Compared[]) => rows.map(textOf).sort().join(';');
  const byStation = Map.groupBy(storedRows, (row) => row.platformStationId);
  return [...roofs].flatMap(([id, roof]) => {
    const { openItems, months } = rowsOf(id, roof);
    // A carried rounding does not say in which month it arose, so it may stand in another open item.
    if (!amount(roof.stored?.carried?.balance).isZero()) {
      const sum = (rows: readonly Compared[]) => sumOf(rows.map((row) => row.amount));
      return sum(openItems).equals(sum(byStation.get(id) ?? [])) ? [] : id;
    }
    return textsOf([...openItems, ...months]) === textsOf(byStation.get(id) ?? []) ? [] : id;
  });
}

export async function deleteAccounts(db: Db, stationIds: readonly string[]): Promise<void> {
  if (stationIds.length === 0) return;
  await deleteOpenItems(db, stationIds);
  await db.change(
    sql`DELETE ${stored} FROM ${stored.by('PRIMARY')} WHERE ${stored.platformStationId} IN (${stationIds})`,
  );
}

/** With a list of ids, MySQL would read a small table whole, and wait for the rows that other workers have locked. */
async function deleteOpenItems(db: Db, stationIds: readonly string[]): Promise<void> {
  if (stationIds.length === 0) return;
  for (const table of [openItem, covered])
    await db.change(
      sql`DELETE ${table} FROM JSON_TABLE(${JSON.stringify(stationIds)}, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$')) v
          STRAIGHT_JOIN ${table.by('PRIMARY')} ON ${table.platformStationId} = v.id`,
    );
}
