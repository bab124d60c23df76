/** A row in the import of stations: its columns, and what the check hands on to be written (STN-5). */

import type { RowPlan } from '../../../domain/stations/roof.ts';
import type { StationRequest } from '../../../domain/stations/station.ts';
import type { MappingRequest } from '../../../domain/stations/station-mapping.ts';
import type { TableColumns } from '../../../files/table.ts';
import { PAYEE_COLUMNS, type PayeeRequest } from '../../payees/payee-rows.ts';
import type { RowDetails } from '../../register/sealed-cells.ts';
import type { WantedCompany } from '../change-companies.ts';
import { CHANGE_MONTH_COLUMN, type RowChange } from './changes/history-rows.ts';
import { MAPPING_COLUMNS } from './mapping-rows.ts';
import { NAMING_COLUMNS, OWN_STATION_NO_COLUMN } from './station-columns.ts';
import type { ReviewedRequest } from './write/row-events.ts';

const { projectCompanyName, activeFromMonth, activeToMonth, ...rareMappingColumns } = MAPPING_COLUMNS;

export const STATION_COLUMNS = {
  platformStationNo: { ...OWN_STATION_NO_COLUMN, required: true },
  householdName: NAMING_COLUMNS.householdName,
  projectCompanyName,
  partnerName: NAMING_COLUMNS.partnerName,
  partnerStationNo: NAMING_COLUMNS.partnerStationNo,
  activeFromMonth,
  activeToMonth,
  platformStationName: {
    kind: 'text',
    heading: { en: 'Our station', zh: '我方电站名称' },
    otherHeadings: ['平台电站名称', '电站名称', 'Station name'],
  },
  platformStationId: NAMING_COLUMNS.platformStationId,
  ...rareMappingColumns,
  changeFromMonth: CHANGE_MONTH_COLUMN,
  ...PAYEE_COLUMNS,
} as const satisfies TableColumns;
export type StationColumn = keyof typeof STATION_COLUMNS;

export interface StationRowRequest extends ReviewedRequest {
  /** The id is null if the station did not exist at the check. */
  readonly named: { readonly platformStationId: string | null; readonly platformStationNo: string };
  /** Null if the row names none. It is created if it does not exist. */
  readonly company: WantedCompany | null;
  /** Null if the station stays as it is. It gets the row's company. */
  readonly station: StationRequest | null;
  /** A new owner or company from a month. Its company is created if it does not exist. */
  readonly change?: RowChange | undefined;
  /** Null if no mapping changes. It gets the row's station and company. */
  readonly mapping: (MappingRequest & { readonly partnerOrgId: string }) | null;
  readonly details?: RowDetails;
  readonly payee?: PayeeRequest;
  readonly plan?: RowPlan;
}

/**
 * A station can have a row for each of its partners, and each of these rows depends on those before it. So the first
 * rows of all stations are handled together, then the second rows, and so on.
 */
export function inRounds<Row>(rows: readonly Row[], stationOf: (row: Row) => string): Row[][] {
  const counts = new Map<string, number>();
  const rounds = Map.groupBy(rows, (row) => {
    const count = counts.get(stationOf(row)) ?? 0;
    counts.set(stationOf(row), count + 1);
    return count;
  });
  return [...rounds.values()];
}
