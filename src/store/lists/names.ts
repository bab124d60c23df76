/**
 * Columns and joins that add a station's names and notes to the rows of a list.
 *
 * A list selects `stationNames`, or names from `month-names.ts` if its rows have a month. It adds `joinByPlatformStation` or `joinByStationNo` to its FROM clause. All joins
 * are outer, so a name may be null. The prefix "its" means "of the list's row", and keeps the aliases apart from the
 * list's own.
 */

import { StationNote } from '../entities/console.ts';
import { PartnerAccount } from '../entities/income.ts';
import { PartnerTable, ProjectCompanyTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { isoInstant } from '../instant.ts';
import { AS, type Columns, outerAlias, type RowOf, type Statement, sql } from '../statement.ts';
import { isActiveIn } from '../stations/mapped-months.ts';
import { numberOf } from '../stations/number-changes.ts';
import { companyIdOf, formerNameOf, isFormerName } from '../stations/periods.ts';

/** `stationId` is the id of the station mapping. */
export type StationNames = RowOf<typeof stationNames>;

const partner = outerAlias(PartnerTable, 'its_partner');
const mapping = outerAlias(StationMappingTable, 'its_mapping');
const account = outerAlias(PartnerAccount, 'its_account');
const station = outerAlias(PropStation, 'its_station');
const ownStation = outerAlias(PropStation, 'own_station');
const company = outerAlias(ProjectCompanyTable, 'its_company');
const lastNote = outerAlias(StationNote, 'its_note');
const aNote = outerAlias(StationNote, 'a_note');

export const partnerName = partner.name.as('partnerName');
export const partnerCycle = partner.paymentCycle.as('partnerCycle');

/** `basisOfMonth` tells from these the basis of the row's month. */
export const itsBasisChanges = partner.basisChanges.as('basisChanges');

/** Null if the partner has never had a cycle or proposals. */
export const itsCycleMonth = partner.cycleMonth.as('cycleMonth');

/** The household of a mapping's station. Inside COALESCE, it is read only if the mapping has no name. */
export function householdOfStation(mapped: Columns<'platformStationId'>): Statement {
  return sql`(SELECT ${ownStation.householdName} FROM ${ownStation}
    WHERE ${ownStation.id} = ${mapped.platformStationId})`;
}

/** The household's name in the mapping, or else our station's, or else the one that the partner has pushed (LST-8). */
export function householdOf(
  mapped: Columns<'householdName' | 'platformStationId'>,
  pushed: { readonly householdName: Statement },
  ofStation = householdOfStation(mapped),
): Statement {
  return sql`COALESCE(${mapped.householdName}, ${ofStation}, ${pushed.householdName})`;
}

export const itsHousehold = householdOf(mapping, account, station.householdName);
/** The name that the partner has pushed, if it is neither our present name nor a former owner's (HIS-6). */
export const itsPartnerHousehold = sql`CASE WHEN COALESCE(${account.householdName}, '') IN ('', ${itsHousehold}) THEN NULL
  WHEN ${isFormerName(mapping.platformStationId, account.householdName)} THEN NULL ELSE ${account.householdName} END`;
export const ITS_MAPPING = {
  partnerOrgId: mapping.partnerOrgId,
  platformStationId: mapping.platformStationId,
};
export const ITS_COMPANY = { id: mapping.projectCompanyId, name: mapping.projectCompanyName };

/** The household that owned the station in this month (HIS-1). */
export function itsHouseholdIn(month: Statement): Statement {
  return sql`NULLIF(COALESCE(${formerNameOf(mapping.platformStationId, month)}, ${itsHousehold}), '')`;
}

/** The project company of this month (HIS-1). The mapping has the name of its present company only. */
export function itsCompanyIn(
  month: Statement,
  idOf = companyIdOf,
): { readonly id: Statement; readonly name: Statement } {
  const id = idOf(mapping, month);
  const formerName = sql`(SELECT ${company.name} FROM ${company} WHERE ${company.id} = ${id})`;
  return {
    id,
    name: sql`IF(${id} = ${mapping.projectCompanyId}, ${mapping.projectCompanyName}, ${formerName})`,
  };
}

/** Whether the mapping lacks this month (NUM-7). */
export function isOutsideItsMapping(month: Statement): Statement {
  return sql`(${isActiveIn(mapping, month)} IS FALSE)`;
}

/** With the partner's number of this month (NUM-4). */
export const itsStationNumbersIn = (
  month: Statement,
) => sql`${numberOf(mapping, month)} ${AS.textOrNull('partnerStationNo')},
  ${station.stationNo.as('platformStationNo')}`;

export const namesWith = (household: Statement) => sql`
  ${partnerName}, ${household} ${AS.textOrNull('householdName')},
  ${station.stationNo.as('platformStationNo')}, ${station.name.as('platformStationName')}`;

/** For lists of mappings. They select `stationId` and `partnerStationNo` themselves, so that these are never null. */
export const namesOfMapping = namesWith(itsHousehold);

/** For rows that have a household's name of their own. */
export const stationNamesWith = (household: Statement) => sql`
  ${mapping.id.as('stationId')}, ${mapping.partnerStationNo.as('partnerStationNo')}, ${namesWith(household)}`;

export const stationNames = stationNamesWith(itsHousehold);

export function joinPartner(partnerOrgId: Statement): Statement {
  return sql`LEFT JOIN ${partner} ON ${partner.partnerOrgId} = ${partnerOrgId}`;
}

const itsAccount = sql`
  LEFT JOIN ${account} ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
        AND ${account.partnerStationNo} = ${mapping.partnerStationNo}`;

/** For rows with the id of a platform station. */
export function joinByPlatformStation(partnerOrgId: Statement, platformStationId: Statement): Statement {
  return sql`${joinPartner(partnerOrgId)}
    LEFT JOIN ${mapping} ON ${mapping.partnerOrgId} = ${partnerOrgId}
     AND ${mapping.platformStationId} = ${platformStationId}
    ${itsAccount} LEFT JOIN ${station} ON ${station.id} = ${platformStationId}`;
}

/** For rows with the partner's station number. */
export function joinByStationNo(partnerOrgId: Statement, partnerStationNo: Statement): Statement {
  return sql`${joinPartner(partnerOrgId)}
    LEFT JOIN ${mapping} ON ${mapping.partnerOrgId} = ${partnerOrgId}
     AND ${mapping.partnerStationNo} = ${partnerStationNo}
    ${itsAccount} LEFT JOIN ${station} ON ${station.id} = ${mapping.platformStationId}`;
}

/** Columns of the account that `joinBy…` has joined. */
export const ITS_ACCOUNT = { accountId: account.id, lastMonth: account.lastBillMonth };
export const itsLastMonth = account.lastBillMonth.as('lastMonth');

/** Columns of the mapping that `joinBy…` has joined. */
export const mappedStationId = mapping.platformStationId;
export const mappedStationColumn = mappedStationId.as('platformStationId');

interface NoteColumns {
  readonly noteCount: string;
  readonly noteId: string | null;
  readonly noteText: string | null;
  readonly noteAuthor: string | null;
  readonly noteTime: string | null;
}

/** Adds the last note about a station's month, and the number of notes. The join must stand after `joinBy…`. */
export function notesOf(month: Statement): {
  readonly columns: Statement<NoteColumns>;
  readonly join: Statement;
} {
  const ofMonth = sql`${aNote.stationMappingId} = ${mapping.id} AND ${aNote.billYearMonth} = ${month}`;
  return {
    columns: sql`
      (SELECT COUNT(*) FROM ${aNote} WHERE ${ofMonth}) ${AS.text('noteCount')}, ${lastNote.id.as('noteId')},
      ${lastNote.noteText.as('noteText')}, ${lastNote.author.as('noteAuthor')},
      ${lastNote.createTime.as('noteTime')}`,
    join: sql`LEFT JOIN ${lastNote} ON ${lastNote.id} = (SELECT MAX(${aNote.id}) FROM ${aNote}
                                                          WHERE ${ofMonth})`,
  };
}

export interface Note {
  readonly id: string;
  readonly text: string;
  readonly author: string;
  readonly createTime: string;
}

/** Replaces the columns of `notesOf` with `noteCount` and `lastNote`. */
export function withNotes<Row extends NoteColumns>({
  noteCount,
  noteId,
  noteText,
  noteAuthor,
  noteTime,
  ...rest
}: Row): Omit<Row, keyof NoteColumns> & { readonly noteCount: number; readonly lastNote: Note | null } {
  const lastNote =
    noteId === null
      ? null
      : { id: noteId, text: noteText!, author: noteAuthor!, createTime: isoInstant(noteTime!) };
  return { ...rest, noteCount: Number(noteCount), lastNote };
}
