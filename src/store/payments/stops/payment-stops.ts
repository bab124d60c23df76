/** The stations that are not paid until somebody lifts their stop (AUD-5). A writer holds the station's guard. */

import type { Db } from '../../db.ts';
import { hitsUniqueKey } from '../../duplicate-key.ts';
import { PaymentStop } from '../../entities/payment-stop.ts';
import { wanted } from '../../ledger/bill-page.ts';
import type { IdPageRequest } from '../../lists/id-page.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import { itsStation, LAST_HOUSEHOLD } from '../../payees/warnings.ts';
import {
  AS,
  alias,
  insertInto,
  type Picked,
  pick,
  type RowOf,
  type Statement,
  sql,
  where,
} from '../../statement.ts';

const stop = alias(PaymentStop, 'its_stop');
const stops = alias(PaymentStop);

/** 1 or 0. The first subquery runs once, and saves a look-up for each bill in a company without stops. */
export function hasPaymentStop(stationId: Statement): Statement {
  return sql`IF((SELECT MAX(${stop.platformStationId}) FROM ${stop}) IS NULL, 0,
    (SELECT COUNT(*) FROM ${stop} WHERE ${stop.platformStationId} = ${stationId}))`;
}

const STOP = sql`${pick(stop, 'platformStationId', 'reason', 'stoppedBy', 'createTime')},
  ${itsStation.stationNo.as('platformStationNo')}, ${LAST_HOUSEHOLD} ${AS.textOrNull('householdName')}`;

export function listPaymentStops(
  db: Db,
  {
    platformStationId,
    stationSelection,
  }: Readonly<Record<'platformStationId' | 'stationSelection', string | null>>,
  { beforeId, limit }: IdPageRequest,
): Promise<RowOf<typeof STOP>[]> {
  return db.many(
    sql`SELECT ${STOP} FROM ${stop} LEFT JOIN ${itsStation.by('PRIMARY')} ON ${itsStation.id} = ${stop.platformStationId}
        ${where([
          beforeId === null ? null : sql`${stop.platformStationId} < ${beforeId}`,
          platformStationId === null ? null : sql`${stop.platformStationId} = ${platformStationId}`,
          stationSelection === null
            ? null
            : sql`${stop.platformStationId} IN (SELECT ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`,
        ])} ORDER BY ${stop.platformStationId} DESC LIMIT ${limit}`,
  );
}

/** When the station's stop was placed. Null if it has none. */
export async function findStopTime(db: Db, stationId: string): Promise<string | null> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(stop, 'createTime')} FROM ${stop} WHERE ${stop.platformStationId} = ${stationId}`,
  );
  return row?.createTime ?? null;
}

export function listStopsOfStations(
  db: Db,
  stationIds: readonly string[],
): Promise<Picked<typeof stop, 'platformStationId' | 'reason' | 'createTime'>[]> {
  return db.many(
    sql`SELECT ${pick(stop, 'platformStationId', 'reason', 'createTime')} FROM ${stop}
         WHERE ${stop.platformStationId} IN (${stationIds})`,
  );
}

/** @returns false if the station has a stop already */
export async function insertStopIfNone(
  db: Db,
  row: Picked<typeof stop, 'platformStationId' | 'reason' | 'stoppedBy'>,
): Promise<boolean> {
  return !(await hitsUniqueKey(() => db.changeExactly(1, 'stopping payments', insertInto(PaymentStop, row))));
}

/** @returns false if the station has no stop */
export async function deleteStop(db: Db, stationId: string): Promise<boolean> {
  return (await db.change(sql`DELETE FROM ${stops} WHERE ${stops.platformStationId} = ${stationId}`)) === 1;
}
