/** Reads the books with which a file is compared. Pass at most a few hundred stations at a time (CHG-1). */
import type { BookedRoof } from '../../domain/stations/review/booked-roof.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { PrivateDetail } from '../entities/register.ts';
import { RentPlanTable } from '../entities/rent-plan.ts';
import { listEventsOfStations } from '../household-events/household-events.ts';
import { VERSION } from '../payees/versions.ts';
import { AS, alias, is, pick, sql, where } from '../statement.ts';
import { listHistories } from './history.ts';

const card = alias(BankAccount, 'v');
const detail = alias(PrivateDetail, 'detail');
const mapping = alias(StationMappingTable, 'm');
const plan = alias(RentPlanTable, 'rent_plan');
const station = alias(PropStation, 's');

/** @returns by platform station */
export async function listBookedRoofs(db: Db, ids: readonly string[]): Promise<Map<string, BookedRoof>> {
  if (ids.length === 0) return new Map();
  const histories = await listHistories(db, ids);
  const cards = Map.groupBy(await listAllCards(db, ids), (one) => one.subjectId);
  const events = Map.groupBy(
    await listEventsOfStations(db, ids, ['WAITING', 'DONE']),
    (one) => one.platformStationId,
  );
  return new Map(
    [...histories].map(([id, history]) => {
      const own = events.get(id) ?? [];
      const deaths = own.filter(({ status, happening }) => status === 'DONE' && happening.kind === 'DIED');
      const roof = {
        ...history,
        cards: cards.get(id) ?? [],
        deadOwners: deaths.flatMap(({ ownerName }) => ownerName ?? []),
        waiting: own.find(({ status }) => status === 'WAITING')?.happening ?? null,
      };
      return [id, roof];
    }),
  );
}

function listAllCards(db: Db, ids: readonly string[]) {
  return db.many(
    sql`SELECT ${VERSION} FROM ${card.by('idx_bank_account_subject')}
         WHERE ${is(card.kind, 'PAYEE')} AND ${card.subjectId} IN (${ids}) ORDER BY ${card.id}`,
  );
}

/** Names, and fingerprints of cards and of ID numbers. */
export type OwnerKeys = Readonly<Record<'names' | 'cards' | 'idNumbers', readonly string[]>>;

/** Each station with the name or fingerprint by which it was found. */
export async function listStationsOfOwners(db: Db, { names, cards, idNumbers }: OwnerKeys) {
  if (names.length === 0) return [];
  const numbered = pick(station, 'id', 'stationNo');
  return [
    ...(await db.many(
      sql`SELECT ${numbered}, ${station.householdName} ${AS.text('foundBy')} FROM ${station.by('idx_station_household')}
           WHERE ${station.householdName} IN (${names})`,
    )),
    ...(await db.many(
      sql`SELECT ${numbered}, ${card.fingerprint} ${AS.text('foundBy')} FROM ${card.by('idx_bank_account_fingerprint')}
            STRAIGHT_JOIN ${station.by('PRIMARY')} ON ${station.id} = ${card.subjectId}
           WHERE ${card.fingerprint} IN (${cards}) AND ${is(card.kind, 'PAYEE')}`,
    )),
    ...(await db.many(
      sql`SELECT ${numbered}, ${detail.fingerprint} ${AS.text('foundBy')} FROM ${detail.by('idx_private_detail_fingerprint')}
            STRAIGHT_JOIN ${station.by('PRIMARY')} ON ${station.id} = ${detail.platformStationId}
           WHERE ${detail.fingerprint} IN (${idNumbers})`,
    )),
  ];
}

/** The roofs whose plan runs beyond the day, once for each mapping that does too. */
export function listRunningRoofs(db: Db, partnerOrgId: string | null, day: string) {
  return db.many(
    sql`SELECT ${pick(station, 'id', 'stationNo')}, ${pick(mapping, 'partnerOrgId', 'projectCompanyId')}
          FROM ${mapping}
          STRAIGHT_JOIN ${plan.by('PRIMARY')} ON ${plan.platformStationId} = ${mapping.platformStationId}
          STRAIGHT_JOIN ${station.by('PRIMARY')} ON ${station.id} = ${mapping.platformStationId}
          ${where([
            partnerOrgId === null ? null : sql`${mapping.partnerOrgId} = ${partnerOrgId}`,
            sql`${plan.lastDay} > ${day}`,
            sql`(${mapping.activeToMonth} IS NULL OR ${mapping.activeToMonth} > ${day.slice(0, 7)})`,
          ])}`,
  );
}
