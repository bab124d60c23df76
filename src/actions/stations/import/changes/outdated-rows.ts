/**
 * Finds the rows of a file from before a sale, a death or a move. As corrections, they would give the buyer's months back
 * to the seller, or the new company's months to the old one (HIS-7).
 */

import type { RowRefusal } from '../../../../domain/imports/import.ts';
import { fault } from '../../../../domain/stations/naming-faults.ts';
import type { Db } from '../../../../store/db.ts';
import { listEventsOfStations } from '../../../../store/household-events/household-events.ts';
import type { NamedMapping } from '../../../../store/stations/named.ts';
import { listCompanyChanges, listOwnerChanges } from '../../../../store/stations/periods.ts';

export interface CorrectingRow {
  readonly station: { readonly id: string; readonly householdName: string | null } | null;
  readonly mapping: NamedMapping | null;
  /** Null if the row leaves it as it is. */
  readonly householdName: string | null;
  readonly companyId: string | null;
  readonly faults: RowRefusal[];
}

/** Adds to the faults of rows that correct a household or a company to a former one. */
export async function refuseOutdatedRows(db: Db, rows: readonly CorrectingRow[]): Promise<void> {
  const renaming = rows.filter(
    ({ station, householdName }) =>
      station !== null && householdName !== null && householdName !== station.householdName,
  );
  const renamedIds = renaming.map(({ station }) => station!.id);
  const owners = await listOwnerChanges(db, renamedIds);
  const deaths = (await listEventsOfStations(db, renamedIds, ['DONE'])).filter(
    ({ happening }) => happening.kind === 'DIED',
  );
  for (const { station, householdName, faults } of renaming) {
    const sale = owners.get(station!.id)?.findLast(({ formerName }) => formerName === householdName);
    if (sale !== undefined) faults.push(outdated({ en: 'owner', zh: '户主' }, sale.fromMonth));
    else if (deaths.some((one) => one.platformStationId === station!.id && one.ownerName === householdName))
      faults.push(DEAD_OWNER);
  }

  const moving = rows.filter(
    ({ mapping, companyId }) =>
      mapping?.platformStationId != null && companyId !== null && companyId !== mapping.projectCompanyId,
  );
  for (const [partnerOrgId, own] of Map.groupBy(moving, ({ mapping }) => mapping!.partnerOrgId)) {
    const stationIdOf = ({ mapping }: CorrectingRow) => mapping!.platformStationId!;
    const companies = await listCompanyChanges(db, partnerOrgId, own.map(stationIdOf));
    for (const row of own) {
      const move = companies.get(stationIdOf(row))?.findLast((one) => one.formerCompanyId === row.companyId);
      if (move !== undefined)
        row.faults.push(outdated({ en: 'project company', zh: '项目公司' }, move.fromMonth));
    }
  }
}

const DEAD_OWNER = fault(
  'FORMER_VALUE',
  'This row names an owner who has died. Write the current owner, or empty the cell. If ' +
    'the death was recorded by mistake, correct the name on the station’s page.',
  '此行填写的户主已去世。请改为现在的户主，或清空该单元格。如果登记有误，请在电站页面上更正姓名。',
);

function outdated(what: { readonly en: string; readonly zh: string }, month: string): RowRefusal {
  return fault(
    'FORMER_VALUE',
    `This row has the station’s ${what.en} from before ${month}. Write the present one, or ` +
      'empty the cell. If the change did not happen, undo it on the station’s page.',
    `此行填写的是该电站 ${month} 之前的${what.zh}。请改为现在的${what.zh}，或清空该单元格。如果该变更并未发生，请在电站页面上撤销。`,
  );
}
