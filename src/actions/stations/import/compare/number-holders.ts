/** Finds the people beside whose names an ID number stands, in the books and in the file (CHG-16). */

import { inSteps } from '../../../../domain/in-steps.ts';
import { listOwnersWith } from '../../../../domain/register/versions.ts';
import type { NumberHolder } from '../../../../domain/stations/review/roof-check.ts';
import { listRegistersWithNumbers } from '../../../../store/register/registers.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import { listStationsNamed } from '../../../../store/stations/named.ts';
import type { Store } from '../../../../store/store.ts';
import { readForRows } from '../../find-named.ts';
import type { ScreenedLedger } from '../ledger/ledger-rows.ts';
import type { NamedRow, RoofSurvey } from '../ledger/survey-ledger.ts';

const STEP_SIZE = 500;
/** A collective may own thousands of roofs. Its first ones show under which name it is stored. */
const STORED_MAX = 5_000;

/** By ID number. */
export type NumberHolders = ReadonlyMap<string, readonly NumberHolder[]>;

export async function listStoredHolders(store: Store, idNumbers: readonly string[]): Promise<NumberHolders> {
  if (idNumbers.length === 0) return new Map();
  const wanted = [...new Set(idNumbers)].map((value) => ({ field: 'idNumber' as const, value }));
  const registers = await listRegistersWithNumbers(store, wanted, STORED_MAX);
  if (registers.length === 0) return new Map();
  const stations = await listStationsNamed(
    store,
    [],
    registers.map((one) => one.platformStationId),
  );
  const stationNos = new Map(stations.map(({ id, stationNo }) => [id, stationNo]));
  const holders = registers.flatMap((register) =>
    [
      ...new Set(register.versions.flatMap(({ field, value }) => (field === 'idNumber' && value) || [])),
    ].flatMap((value) =>
      listOwnersWith(register, 'idNumber', value).map(({ ownerName }) => ({
        value,
        ownerName,
        stationNo: stationNos.get(register.platformStationId)!,
        isStored: true,
      })),
    ),
  );
  return Map.groupBy(holders, ({ value }) => value);
}

/** Only the numbers that stand in several rows. A row without a name means the stored owner. */
export async function listHoldersInFile(
  store: Store,
  { repeatedIdNumbers }: RoofSurvey,
  ledger: ScreenedLedger,
): Promise<NumberHolders> {
  const repeated = [...repeatedIdNumbers].flatMap(([value, rows]) =>
    rows.flatMap((row) => (ledger.hasPosition(row.position) ? { value, row } : [])),
  );
  const nameless = repeated.flatMap(({ row }) => (row.householdName === null ? [row] : []));
  const storedNames = new Map<NamedRow, string | null | undefined>();
  for (const rows of inSteps(nameless, STEP_SIZE))
    for (const [at, roof] of (await readForRows(store, rows, listBookedRoofs)).entries())
      storedNames.set(rows[at]!, roof?.station.householdName);
  const holders = repeated.map(({ value, row }) => ({
    value,
    ownerName: row.householdName ?? storedNames.get(row) ?? '',
    stationNo: row.platformStationNo ?? '',
    isStored: false,
  }));
  return Map.groupBy(holders, ({ value }) => value);
}
