/** Collects, in one pass, the facts about a whole ledger that the judgement of a single row depends on. */

import { valueOfCell } from '../../../../domain/register/judge-cell.ts';
import type { Roof } from '../../../../domain/stations/roof.ts';
import { placeOf } from '../../../../domain/stations/roof.ts';
import { numberKey } from '../../../../domain/stations/similar-names.ts';
import type { Rows } from '../../../imports/screen-rows.ts';
import type { RowTexts, TextFinder } from '../doubts/unexplained-items.ts';
import type { LedgerRow } from './read-roofs.ts';

/** The facts that the questions about how to read a row need. They are dropped once these are asked. */
export interface ReadingSurvey {
  /** Our station numbers, and the partners' by the text that names their partner. */
  readonly stationNos: ReadonlySet<string>;
  readonly partnerNos: Readonly<Record<PartnerNumberField, ReadonlyMap<string | null, ReadonlySet<string>>>>;
  /** By `stationKeyOf`. A price step does not move the anniversary. */
  readonly leaseStarts: ReadonlyMap<string, LeaseStart>;
  /** The rows that have a text that is not known to be harmless. */
  readonly texts: readonly RowTexts[];
}

/** The facts that the comparison with the books needs. */
export interface RoofSurvey {
  readonly stationNos: ReadonlySet<string>;
  readonly stationIds: ReadonlySet<string>;
  /** The `numberKey` of each of our numbers that stands in several rows. */
  readonly repeatedKeys: ReadonlySet<string>;
  /** The ID numbers that stand in several rows. */
  readonly repeatedIdNumbers: ReadonlyMap<string, readonly NamedRow[]>;
}

export type PartnerNumberField = 'partnerStationNo' | 'newStationNo';
export type NamedRow = Pick<Roof, 'platformStationId' | 'platformStationNo' | 'householdName'> & {
  readonly position: number;
};

export interface LeaseStart {
  readonly firstDay: string;
  /** Of the station's first row with a lease. */
  readonly place: string;
}

/** Equal for the rows of one station in a file of stations. */
export const stationKeyOf = (roof: Roof): string => `${roof.platformStationId}/${roof.platformStationNo}`;

export async function surveyLedger(
  ledger: Rows<LedgerRow>,
  textFinder: TextFinder,
): Promise<{ readonly reading: ReadingSurvey; readonly roofs: RoofSurvey }> {
  const [stationNos, stationIds] = [new Set<string>(), new Set<string>()];
  const [numberKeys, repeatedKeys] = [new Set<string>(), new Set<string>()];
  const partnerNos = {
    partnerStationNo: new Map<string | null, Set<string>>(),
    newStationNo: new Map<string | null, Set<string>>(),
  };
  const leaseStarts = new Map<string, LeaseStart>();
  const idNumbers = new Map<string, NamedRow[]>();
  const texts: RowTexts[] = [];
  let position = 0;

  function noteNumbers(roof: Roof): void {
    const { platformStationNo, platformStationId, partnerName } = roof;
    if (platformStationId !== null) stationIds.add(platformStationId);
    if (platformStationNo !== null) {
      const key = numberKey(platformStationNo);
      (numberKeys.has(key) ? repeatedKeys : numberKeys).add(key);
      stationNos.add(platformStationNo);
    }
    for (const field of ['partnerStationNo', 'newStationNo'] as const)
      if (roof[field] !== null)
        partnerNos[field].set(
          partnerName,
          (partnerNos[field].get(partnerName) ?? new Set<string>()).add(roof[field]),
        );
  }

  function noteLeaseStart(roof: Roof): void {
    if (roof.leaseStart === null) return;
    const known = leaseStarts.get(stationKeyOf(roof));
    if (known === undefined || roof.leaseStart < known.firstDay)
      leaseStarts.set(stationKeyOf(roof), {
        firstDay: roof.leaseStart,
        place: known?.place ?? placeOf(roof),
      });
  }

  function noteIdNumber({
    details,
    isShifted,
    platformStationId,
    platformStationNo,
    householdName,
  }: Roof): void {
    const value = isShifted ? null : valueOfCell('idNumber', details.idNumber);
    if (value === null) return;
    if (!idNumbers.has(value)) idNumbers.set(value, []);
    idNumbers.get(value)!.push({ platformStationId, platformStationNo, householdName, position });
  }

  for await (const rows of ledger.rows()) {
    for (const { read } of rows) {
      noteNumbers(read);
      noteLeaseStart(read);
      noteIdNumber(read);
      position++;
    }
    texts.push(...(await textFinder.ofRows(rows)));
  }
  texts.push(...(await textFinder.ofTitles()));
  const repeatedIdNumbers = new Map([...idNumbers].filter(([, rows]) => rows.length > 1));
  return {
    reading: { stationNos, partnerNos, leaseStarts, texts },
    roofs: { stationNos, stationIds, repeatedKeys, repeatedIdNumbers },
  };
}
