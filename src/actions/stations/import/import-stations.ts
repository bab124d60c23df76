/**
 * The import of our stations. One file brings stations, their project companies and, optionally, their mappings to
 * partners. A row is written whole or not at all (STN-5).
 */

import { FIRST_BILL_MONTH } from '../../../domain/month.ts';
import { STATION_CHECKS } from '../../../domain/stations/review/checks.ts';
import type { StepwiseKind } from '../../imports/import-kind.ts';
import { PAYEE_HINTS } from '../../payees/payee-rows.ts';
import { REGISTER_COLUMNS, withRegisterColumns } from '../../register/register-columns.ts';
import { undoWithDetails } from '../../register/undo-details.ts';
import { PLAN_COLUMNS, PLAN_HINTS } from '../../rent-plans/import/lease-table.ts';
import { isPlanChange, undoPlans } from '../../rent-plans/import/rent-plan-rows.ts';
import { findOwnStationIds } from '../find-named.ts';
import { listRoofChanges } from './changes/roof-changes.ts';
import { hasCards, unknownHolders, warningsOfPayees, withAnsweredHolders } from './doubts/card-holders.ts';
import { unknownCycles, yearsOfLeases } from './doubts/cycle-doubts.ts';
import { oddNumbers } from './doubts/odd-numbers.ts';
import { projectsAsCompanies } from './doubts/projects-as-companies.ts';
import { similarCompanies, similarPartnerNumbers, similarStationNumbers } from './doubts/similar-rows.ts';
import { unexplainedTexts } from './doubts/unexplained-cells.ts';
import { unknownPartners } from './doubts/unknown-partners.ts';
import { ownersOfWithheldRows } from './doubts/withheld-owners.ts';
import { addingLeases } from './leases/add-leases.ts';
import { readStationTable, unaskedPlans } from './leases/lease-columns.ts';
import type { Ledger } from './ledger/check-ledger.ts';
import { checkLedger } from './ledger/check-ledger.ts';
import { roofOf } from './ledger/read-roofs.ts';
import { MAPPING_HINTS, warningsOfStart } from './mapping-rows.ts';
import { STATION_COLUMNS, type StationColumn, type StationRowRequest } from './station-rows.ts';
import { isEventChange, undoEvents } from './write/row-events.ts';
import type { KeptRoof } from './write/station-states.ts';
import { undoRoofs } from './write/undo-stations.ts';
import { writeLedgerRows } from './write/write-ledger-rows.ts';

const LEDGER: Ledger<StationRowRequest> = {
  columns: STATION_COLUMNS,
  readsCards: ({ layout }) => hasCards(layout),
  doubts: [
    unknownPartners,
    oddNumbers,
    unexplainedTexts,
    projectsAsCompanies,
    unknownCycles,
    similarStationNumbers,
    similarPartnerNumbers('partnerStationNo'),
    similarCompanies,
    yearsOfLeases,
    unaskedPlans,
    unknownHolders,
    ownersOfWithheldRows,
  ],
  findStationIds: ({ store }, roofs) => findOwnStationIds(store, roofs),
  async readAcrossRows(check, ledger) {
    const addLease = await addingLeases(check, ledger);
    return async (rows) => {
      const roofs = await withAnsweredHolders(check, rows.map(roofOf));
      return rows.map((row, at) => addLease(row, roofs[at]!));
    };
  },
  findsAbsentRoofs: true,
  checks: STATION_CHECKS,
  listChanges: async (check, survey) => listRoofChanges(check, survey),
};

export const stationsKind: StepwiseKind<StationColumn, StationRowRequest> = {
  name: 'stations',
  role: 'operator',
  needs: 'partner-or-column',
  needsReason: true,
  columns: { ...STATION_COLUMNS, ...PLAN_COLUMNS, ...REGISTER_COLUMNS },
  readTable: async (read, options) => withRegisterColumns(await readStationTable(read, options), options),
  warningsOf: (layout) => [...warningsOfPayees(layout), ...warningsOfStart(layout)],
  hints: {
    ...MAPPING_HINTS,
    ...PAYEE_HINTS,
    ...PLAN_HINTS,
    platformStationNo: {
      en: 'A new number creates a station. If the station exists, empty cells change nothing.',
      zh: '新站号将新建电站。电站已存在时，留空的单元格不作更改。',
    },
    projectCompanyName: {
      en: 'A new name creates a company. It becomes the station’s default, and the company of the mapping in this row.',
      zh: '新名称将新建项目公司。它是电站的默认项目公司，也是本行站号对照的项目公司。',
    },
    partnerName: {
      en:
        'The partner’s code or name. Without a partner, no mapping ' +
        'changes. A station can have one row for each partner.',
      zh: '机构代码或名称。不填合作方则不更改任何站号对照。同一电站可为每个合作方各填一行。',
    },
    partnerStationNo: {
      en: 'The number under which the partner sends the bills. If it is empty, a new mapping uses our number.',
      zh: '合作方报送账单所用的站号。留空则新的站号对照使用我方站号。',
    },
    activeFromMonth: {
      en: `The first month for which the partner sends bills. If it is empty, a new mapping covers all months from ${FIRST_BILL_MONTH} on.`,
      zh: `合作方开始报送账单的账期。留空则新的站号对照包含 ${FIRST_BILL_MONTH} 起的所有账期。`,
    },
    changeFromMonth: {
      en:
        'For a sale or a transfer to another project company: the first month of the new household or ' +
        'company. If the cell is empty, the change is treated as the correction of a mistake.',
      zh: '过户或划转时填写：本行户主或项目公司的第一个账期。留空则视为更正错误。',
    },
    platformStationId: {
      en: 'Optional: the id that your own platform has. With the id of an existing station, the row can change its number.',
      zh: '可不填。贵司自有平台中的电站 ID。填写已有电站的编号时，可更改其站号。',
    },
  },

  check: (store, context, table) => checkLedger(store, context, table, LEDGER),

  undo: (tx, context, all) =>
    undoWithDetails(tx, context, all, async (changes) => {
      const roofs = changes.filter((one) => !isPlanChange(one) && !isEventChange(one)) as KeptRoof[];
      const ends = roofs.length === 0 ? [] : await undoRoofs(tx, context, roofs);
      const ofPlans = await undoPlans(tx, context, changes.filter(isPlanChange));
      const ofEvents = await undoEvents(tx, context, changes.filter(isEventChange));
      return changes.map(
        (one) => (isPlanChange(one) ? ofPlans : isEventChange(one) ? ofEvents : ends).shift()!,
      );
    }),

  write: writeLedgerRows,
};
