/**
 * The import of one partner's station mappings, by the same rules as a single change (CON-42). Our stations and the
 * project companies must exist, unless a company is given with its id.
 */

import {
  companiesDisagree,
  companyNotUnique,
  fault,
  repeatedStation,
  unknownCompany,
  unknownCompanyId,
} from '../../../domain/stations/naming-faults.ts';
import type { MappingRequest } from '../../../domain/stations/station-mapping.ts';
import type { TableColumns, TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { listMappingsNamed, type NamedMapping } from '../../../store/stations/named.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type {
  CheckedRow,
  ImportContext,
  RowEnd,
  RowVerdict,
  StepwiseKind,
} from '../../imports/import-kind.ts';
import { changeMappings, judgeMappings, type MappingOutcome } from '../change-mappings.ts';
import { companyOf, findCompanies, type KnownCompanies } from '../find-companies.ts';
import { findPartners, findStations, refusalOf } from '../find-named.ts';
import {
  CHANGE_MONTH_COLUMN,
  checkRowChanges,
  NOTHING_TO_CHANGE,
  type RowChange,
  writeRowChanges,
} from './history-rows.ts';
import {
  authorOf,
  cellsMissing,
  changesOfMapping,
  endOfMapping,
  FirstRows,
  faultOfMapping,
  MAPPING_COLUMNS,
  MAPPING_HINTS,
  REASON_GIVEN_LATER,
  type ReadRow,
  readRow,
  requestOf,
  warningsOfStart,
} from './mapping-rows.ts';
import { checkNumberRows, NEW_NUMBER_COLUMN, type NumberRow, writeNumberRows } from './number-rows.ts';
import { refuseOutdatedRows } from './outdated-rows.ts';
import { reviewMappings } from './review/review-mappings.ts';
import { COMPARED_HOUSEHOLD_COLUMN, COMPARED_HOUSEHOLD_HINT, NAMING_COLUMNS } from './station-columns.ts';
import { keepForUndo, lockBeforeImport } from './write/station-states.ts';
import { undoRoofs } from './write/undo-stations.ts';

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

/** A row either changes the mapping, or moves it to another company from a month. */
type RowRequest = MappingRequest | RowChange;

export const mappingsKind: StepwiseKind<Column, RowRequest | NumberRow> = {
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

  async *check(store, context, table) {
    const [partnerOrgId, firstRows] = [context.partnerOrgId!, new FirstRows()];
    const file = { partnerOrgId, columns: COLUMNS, firstRows };
    for await (const rows of table.rows()) {
      const reviewed = await reviewMappings(
        store,
        context,
        rows.map((row) => readRow(COLUMNS, row)),
      );
      const answered = reviewed.flatMap(({ row, refusal }) => (refusal === null ? row : []));
      const checked = await checkNumberRows<Column, RowRequest>(store, file, answered, (others) =>
        checkRows(store, partnerOrgId, others, firstRows),
      );
      yield reviewed.map(({ row, refusal }) =>
        refusal === null ? checked.shift()! : { row, verdict: { outcome: 'REFUSED', refusal } },
      );
    }
  },

  undo: undoRoofs,

  async write(tx, context, rows) {
    const numbers = rows.flatMap((row) =>
      'number' in row
        ? [row.number.partnerStationNo, row.number.newStationNo]
        : 'fromMonth' in row
          ? []
          : row.partnerStationNo,
    );
    const names = {
      stationIds: rows.flatMap((row) => ('fromMonth' in row ? row.platformStationId : [])),
      stationNos: [],
      mappings: numbers.map((partnerStationNo) => ({
        partnerOrgId: context.partnerOrgId!,
        partnerStationNo,
      })),
    };
    const companies = rows.flatMap((row) => ('projectCompanyName' in row && row.projectCompanyName) || []);
    const before = await lockBeforeImport(tx, { ...names, companies });
    const ends = await writeMappings(tx, context, rows);
    await keepForUndo(tx, context.importId, before);
    return ends;
  },
};

async function writeMappings(
  tx: Transaction,
  context: ImportContext,
  rows: readonly (RowRequest | NumberRow)[],
): Promise<RowEnd[]> {
  const { actor, reason } = authorOf(context);
  const numbers = rows.filter((row) => 'number' in row);
  const requests = rows.flatMap((row) => ('number' in row ? [] : row));
  const renumbered = await writeNumberRows(tx, context.partnerOrgId!, numbers, requests, { actor, reason });
  const moves = requests.filter((row) => 'fromMonth' in row);
  const mappings = requests.flatMap((row) => ('fromMonth' in row ? [] : { ...row, reason }));
  const outcomes = await changeMappings(tx, context.partnerOrgId!, mappings, actor, moves);
  const moved = await writeRowChanges(tx, moves, { actor, reason });
  return rows.map((row) => {
    if ('number' in row) return renumbered.shift()!;
    if ('fromMonth' in row) return moved.shift()!;
    return endOfMapping(outcomes.shift()!);
  });
}

async function checkRows(
  db: Db,
  partnerOrgId: string,
  tableRows: readonly TableRow<Column>[],
  firstRows: FirstRows,
): Promise<CheckedRow<Column, RowRequest>[]> {
  const rows = tableRows.map((row) => readRow(COLUMNS, row));
  const allCells = rows.map(({ cells }) => cells);
  const partners = await findPartners(db, partnerOrgId, allCells);
  const stations = await findStations(db, allCells);
  const companies = await findCompanies(db, {
    ids: allCells.map((cells) => cells.changeFromMonth && cells.projectCompanyId),
    names: allCells.map((cells) => cells.projectCompanyName),
  });
  const stored = await listMappingsNamed(
    db,
    [],
    allCells.flatMap((cells) => cells.partnerStationNo ?? []),
  );
  const mappings = new Map<string | null, NamedMapping>(
    stored.filter((one) => one.partnerOrgId === partnerOrgId).map((one) => [one.partnerStationNo, one]),
  );

  const plans = rows.map((read, at) => {
    const { row, cells, faults } = read;
    const { partnerStationNo, platformStationNo } = cells;
    const before = mappings.get(partnerStationNo) ?? null;
    const { found: station, faults: stationFaults } = stations[at]!;
    faults.push(...partners[at]!.faults);
    if (partnerStationNo !== null && faults.length === 0) {
      const keys = [`partner ${partnerStationNo}`, ...(station === null ? [] : [station.id])];
      const earlier = firstRows.claim(row.rowNo, keys);
      if (earlier !== null) faults.push(repeatedStation(earlier));
    }
    const company = chooseCompany(read, before, companies);
    // The number that the mapping has already is clear, even if another station has it too.
    const isKept = cells.platformStationId === null && platformStationNo === before?.platformStationNo;
    if (!isKept) faults.push(...stationFaults);
    if (faults.length > 0 && partnerStationNo !== null && before === null && read.isEmpty('activeFromMonth'))
      faults.push(cellsMissing(['activeFromMonth']));
    const change = changeOf(read, before, company, companies);
    if (faults.length > 0) return null;
    const requested: MappingRequest = {
      ...requestOf(partnerStationNo!, cells),
      returnFromMonth: cells.returnFromMonth ?? undefined,
      ...(change === null ? company : {}),
      platformStationId: station?.id,
      platformStationNo: station?.stationNo,
    };
    return { requested, before, change, faults };
  });
  await refuseOutdatedRows(
    db,
    plans
      .filter((plan) => plan !== null)
      .map(({ requested, before: mapping, faults }) => ({
        station: null,
        householdName: null,
        mapping,
        companyId: requested.projectCompanyId ?? null,
        faults,
      })),
  );

  const requests = plans.flatMap((plan) =>
    plan === null ? [] : { ...plan.requested, ...REASON_GIVEN_LATER },
  );
  const outcomes = await judgeMappings(db, partnerOrgId, requests);
  const moves = await checkRowChanges(
    db,
    plans.filter((plan) => plan !== null),
  );
  return rows.map(({ row, faults }, at) => {
    const plan = plans[at]!;
    const verdict =
      plan && verdictOf(plan.requested, plan.before?.platformStationNo ?? null, outcomes.shift()!);
    const moved = plan && moves.get(plan);
    if (moved && verdict?.outcome === 'CHANGED') faults.push(MOVES_AND_CORRECTS);
    if (verdict === null || faults.length > 0)
      return { row, verdict: { outcome: 'REFUSED', refusal: refusalOf(faults) } };
    if (!moved || verdict.outcome === 'REFUSED') return { row, verdict };
    return { row, verdict: { outcome: 'CHANGED', request: moved.change, changes: moved.shown } };
  });
}

/** Null if the row has no month of a change. Adds to the row's faults. */
function changeOf(
  { cells: { changeFromMonth: fromMonth, projectCompanyName: name }, faults }: ReadRow<Column>,
  before: NamedMapping | null,
  { projectCompanyId: id }: Pick<MappingRequest, 'projectCompanyId'>,
  companies: KnownCompanies,
): RowChange | null {
  if (fromMonth === null || faults.length > 0) return null;
  const named =
    name === null ? undefined : companies.named(name, companyOf(before)).find((one) => one.id === id);
  const company = named ?? (id === undefined ? null : companies.withId(id));
  // A downloaded list has the id of the old company beside the name.
  if (company !== null && name !== null && named === undefined)
    faults.push(companiesDisagree(company.id, name));
  if (before?.platformStationId != null && company !== null) {
    const { platformStationId, partnerOrgId } = before;
    return { platformStationId, partnerOrgId, fromMonth, householdName: null, company };
  }
  faults.push(id !== undefined && company === null ? unknownCompanyId(id) : NOTHING_TO_CHANGE);
  return null;
}

const MOVES_AND_CORRECTS = fault(
  'MOVES_AND_CORRECTS',
  'A row with “New from” can change only the project company. Import its other changes separately.',
  '填写了“变更起始账期”的行只能变更项目公司。其他更改请另行导入。',
);

/** People write the names of companies. With an id, both are taken as they are. Adds to the row's faults. */
function chooseCompany(
  { cells, faults, isEmpty }: ReadRow<Column>,
  before: NamedMapping | null,
  companies: KnownCompanies,
): Pick<MappingRequest, 'projectCompanyId' | 'projectCompanyName'> {
  const { projectCompanyId: id, projectCompanyName: name } = cells;
  if (name === null || !isEmpty('projectCompanyId'))
    return { projectCompanyId: id ?? undefined, projectCompanyName: name ?? undefined };
  const [company, ...namesakes] = companies.named(name, companyOf(before));
  if (company === undefined) faults.push(unknownCompany(name));
  if (namesakes.length > 0)
    faults.push({ ...companyNotUnique(name), ...(before === null ? { code: 'FIELDS_MISSING' } : {}) });
  // Another company gets its name when the row is written, because it may be renamed until then.
  const isKept = company?.id === before?.projectCompanyId;
  return { projectCompanyId: company?.id, projectCompanyName: isKept ? name : undefined };
}

function verdictOf(
  requested: MappingRequest,
  formerNo: string | null,
  outcome: MappingOutcome,
): RowVerdict<MappingRequest> {
  if (outcome.kind === 'REFUSED') return { outcome: 'REFUSED', refusal: faultOfMapping(outcome.refusal) };
  if (outcome.kind === 'UNCHANGED') return { outcome: 'UNCHANGED' };
  return {
    outcome: outcome.kind,
    // With `seenTime`, the row is refused if the mapping changes after this check.
    request: { ...requested, seenTime: outcome.before?.updateTime ?? null },
    changes: changesOfMapping(outcome, [formerNo, requested.platformStationNo ?? null]),
  };
}
