/** Finds the people beside whose names an ID number stands, in the books and in the file (CHG-16). */
import { inSteps } from '../../../../domain/in-steps.ts';
import { valueOfCell } from '../../../../domain/register/judge-cell.ts';
import { listOwnersWith } from '../../../../domain/register/versions.ts';
import type { NumberHolder } from '../../../../domain/stations/review/details.ts';
import type { Table, TableRow } from '../../../../files/table.ts';
import { listRegistersWithNumbers } from '../../../../store/register/registers.ts';
import { listStationsNamed } from '../../../../store/stations/named.ts';
import type { Store } from '../../../../store/store.ts';
import { findBookedRoofs } from './compared-row.ts';

const STEP_SIZE = 500;
/** A collective may own thousands of roofs. Its first ones show under which name it is stored. */
const STORED_MAX = 5_000;

/** By ID number. */
export type NumberHolders = ReadonlyMap<string, readonly NumberHolder[]>;

export async function listStoredHolders(store: Store, idNumbers: readonly string[]): Promise<NumberHolders> {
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
export async function readRepeatedHolders(store: Store, table: Table): Promise<NumberHolders> {
  const rowsOf = new Map<string, TableRow['cells'][]>();
  if (table.layout.columns.some(({ name }) => name === 'idNumber'))
    for await (const rows of table.rows())
      for (const { cells, faults } of rows) {
        const value = valueOfCell('idNumber', cells.idNumber);
        if (value === null || faults.some(({ column }) => column === null)) continue;
        const { platformStationId = null, platformStationNo = null, householdName = null } = cells;
        if (!rowsOf.has(value)) rowsOf.set(value, []);
        rowsOf.get(value)!.push({ platformStationId, platformStationNo, householdName });
      }
  const repeated = [...rowsOf].flatMap(([value, rows]) =>
    rows.length > 1 ? rows.map((cells) => ({ value, cells })) : [],
  );
  const nameless = repeated.flatMap(({ cells }) => (cells.householdName === null ? [cells] : []));
  const storedNames = new Map<TableRow['cells'], string | null | undefined>();
  for (const rows of inSteps(nameless, STEP_SIZE))
    for (const [at, roof] of (await findBookedRoofs(store, rows)).entries())
      storedNames.set(rows[at]!, roof?.station.householdName);
  const holders = repeated.map(({ value, cells }) => ({
    value,
    ownerName: cells.householdName ?? storedNames.get(cells) ?? '',
    stationNo: cells.platformStationNo ?? '',
    isStored: false,
  }));
  return Map.groupBy(holders, ({ value }) => value);
}
