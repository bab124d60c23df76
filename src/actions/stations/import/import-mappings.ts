/**
 * The import of one partner's station mappings, by the same rules as a single change (CON-42). Our stations and the
 * project companies must exist, unless a company is given with its id.
 */

import { MAPPING_CHECKS } from '../../../domain/stations/review/checks.ts';
import type { WantedRoof } from '../../../domain/stations/roof.ts';
import type { TableColumns } from '../../../files/table.ts';
import type { StepwiseKind } from '../../imports/import-kind.ts';
import { findMappings } from '../find-named.ts';
import { CHANGE_MONTH_COLUMN } from './changes/history-rows.ts';
import type { MappingRowRequest } from './changes/mapping-changes.ts';
import { judgeMappingRows } from './changes/mapping-changes.ts';
import { judgeNumberRows, NEW_NUMBER_COLUMN, type NumberRow } from './changes/number-rows.ts';
import { unknownCycles } from './doubts/cycle-doubts.ts';
import { otherOwners } from './doubts/other-households.ts';
import { similarCompanies, similarPartnerNumbers } from './doubts/similar-rows.ts';
import { unexplainedTexts } from './doubts/unexplained-cells.ts';
import type { Ledger } from './ledger/check-ledger.ts';
import { checkLedger } from './ledger/check-ledger.ts';
import { FirstRows, MAPPING_COLUMNS, MAPPING_HINTS, warningsOfStart } from './mapping-rows.ts';
import { COMPARED_HOUSEHOLD_COLUMN, COMPARED_HOUSEHOLD_HINT, NAMING_COLUMNS } from './station-columns.ts';
import { undoRoofs } from './write/undo-stations.ts';
import { writeMappingRows } from './write/write-mapping-rows.ts';

/** The columns of the exported list, so that a download can be corrected and uploaded. */
const COLUMNS = {
  partnerStationNo: { ...NAMING_COLUMNS.partnerStationNo, required: true },
  platformStationNo: NAMING_COLUMNS.platformStationNo,
  ...MAPPING_COLUMNS,
  partnerName: NAMING_COLUMNS.partnerName,
  platformStationId: NAMING_COLUMNS.platformStationId,
  changeFromMonth: CHANGE_MONTH_COLUMN,
  newStationNo: NEW_NUMBER_COLUMN,
  returnFromMonth: { kind: 'month', heading: { en: 'Returns in', zh: '回归月份' } },
  householdName: { ...COMPARED_HOUSEHOLD_COLUMN, spareHeadings: NAMING_COLUMNS.householdName.otherHeadings },
} as const satisfies TableColumns;
type Column = keyof typeof COLUMNS;

const LEDGER: Ledger<MappingRowRequest | NumberRow> = {
  columns: COLUMNS,
  readsCards: () => false,
  doubts: [
    unexplainedTexts,
    similarPartnerNumbers('partnerStationNo'),
    similarPartnerNumbers('newStationNo'),
    similarCompanies,
    otherOwners,
    unknownCycles,
  ],
  async findStationIds({ store, context }, roofs) {
    const numbers = roofs.map(({ partnerStationNo }) => ({ partnerStationNo }));
    return (await findMappings(store, context.partnerOrgId, numbers)).map(
      ({ found }) => found?.platformStationId ?? null,
    );
  },
  checks: MAPPING_CHECKS,
  async listChanges({ store, context }) {
    const file = { partnerOrgId: context.partnerOrgId!, firstRows: new FirstRows() };
    const judge = (roofs: readonly WantedRoof[]) => judgeMappingRows(store, file, roofs);
    return {
      ofRows: (rows) =>
        judgeNumberRows(
          store,
          file,
          rows.map(({ wanted }) => wanted),
          judge,
        ),
    };
  },
};

export const mappingsKind: StepwiseKind<Column, MappingRowRequest | NumberRow> = {
  name: 'mappings',
  role: 'operator',
  needs: 'partner',
  needsReason: true,
  warningsOf: warningsOfStart,
  columns: COLUMNS,
  hints: {
    ...MAPPING_HINTS,
    householdName: COMPARED_HOUSEHOLD_HINT,
    partnerStationNo: {
      en: 'The number under which the partner sends the bills. If its mapping exists, empty cells change nothing.',
      zh: '合作方报送账单所用的站号。站号对照已存在时，留空的单元格不作更改。',
    },
    platformStationNo: {
      en: 'Our station must exist. Without it, the partner’s bills are stored but not compared.',
      zh: '我方电站必须已存在。不填则合作方账单只保存、不比对。',
    },
    projectCompanyName: {
      en: 'If it is empty, a new mapping gets the company of our station.',
      zh: '留空则新的站号对照使用我方电站的项目公司。',
    },
    activeFromMonth: { en: 'A new mapping needs its first month.', zh: '新建站号对照时必须填写。' },
    changeFromMonth: {
      en:
        'For a transfer to another project company or a new station number: the first month ' +
        'in which the change applies. If the cell is empty, the change is treated as the ' +
        'correction of a mistake. To record a sale, use the station file.',
      zh: '划转或更换站号时填写：本行项目公司或新站号的第一个账期。留空则视为更正错误。过户请用电站文件。',
    },
    newStationNo: {
      en: 'Only to change the partner’s number. “Partner’s station number” must then contain the current number.',
      zh: '仅在更改合作方站号时填写，此时“合作方站号”填现在的站号。',
    },
    returnFromMonth: {
      en: 'Only if the station returns to this partner. Its earlier months stay. Leave “Active to” empty.',
      zh: '仅当电站回归该合作方时填写，以前的账期保持不变。“失效月份”请留空。',
    },
    platformStationId: {
      en: 'Only if several of our stations have the same number.',
      zh: '仅当我方有多个电站使用同一站号时填写。',
    },
  },

  check: (store, context, table) => checkLedger(store, context, table, LEDGER),

  undo: undoRoofs,

  write: writeMappingRows,
};
