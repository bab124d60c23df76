/**
 * The import of our stations. One file brings stations, their project companies and, optionally, their mappings to
 * partners. A row is written whole or not at all (STN-5).
 */

import type { RowOutcome, RowRefusal } from '../../../domain/imports/import.ts';
import { FIRST_BILL_MONTH } from '../../../domain/month.ts';
import { companyNotUnique } from '../../../domain/stations/naming-faults.ts';
import type { StationRequest } from '../../../domain/stations/station.ts';
import { keepingRows } from '../../../files/kept-rows.ts';
import { hitsUniqueKey } from '../../../store/duplicate-key.ts';
import { ignoreRollback, Rollback } from '../../../store/rollback.ts';
import { lockGuards, partnerStationGuard, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import type { ImportContext, RowEnd, StepwiseKind } from '../../imports/import-kind.ts';
import { PAYEE_HINTS } from '../../payees/payee-rows.ts';
import { REGISTER_COLUMNS, withRegisterColumns } from '../../register/register-columns.ts';
import { undoWithDetails } from '../../register/undo-details.ts';
import { PLAN_COLUMNS, PLAN_HINTS } from '../../rent-plans/import/lease-table.ts';
import { isPlanChange, undoPlans, writePlans } from '../../rent-plans/import/rent-plan-rows.ts';
import { ensureCompanies } from '../change-companies.ts';
import { changeMappings } from '../change-mappings.ts';
import { changeStations } from '../change-stations.ts';
import { findStations } from '../find-named.ts';
import { writeRowChanges } from './history-rows.ts';
import { checkLedger } from './ledger/check-ledger.ts';
import { warningsOfPayees, writeRowPayees } from './ledger/station-row-payees.ts';
import { readStationTable } from './ledger/station-row-plans.ts';
import {
  inRounds,
  STATION_COLUMNS,
  type StationColumn,
  type StationRowRequest,
} from './ledger/station-rows.ts';
import { writeWithDetails } from './ledger/write-row-details.ts';
import { authorOf, faultOfMapping, MAPPING_HINTS, warningsOfStart } from './mapping-rows.ts';
import { warningsOfEnds } from './review/end-columns.ts';
import {
  EVENT_WAITS,
  fileRowEvents,
  isEventChange,
  listRowsOfChangedOwners,
  OWNER_CHANGED,
  undoEvents,
} from './review/row-events.ts';
import { keepingRoofs, type RoofChange } from './station-states.ts';
import { undoRoofs } from './undo-stations.ts';

type Ends = Map<StationRowRequest, RowEnd>;

export const stationsKind: StepwiseKind<StationColumn, StationRowRequest> = {
  name: 'stations',
  role: 'operator',
  needs: 'partner-or-column',
  needsReason: true,
  columns: { ...STATION_COLUMNS, ...PLAN_COLUMNS, ...REGISTER_COLUMNS },
  readTable: async (read, options) =>
    keepingRows(withRegisterColumns(await readStationTable(read, options), options)),
  warningsOf: (layout) => [
    ...warningsOfPayees(layout),
    ...warningsOfStart(layout),
    ...warningsOfEnds(layout),
  ],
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

  check: checkLedger,

  undo: (tx, context, all) =>
    undoWithDetails(tx, context, all, async (changes) => {
      const roofs = changes.filter((one) => !isPlanChange(one) && !isEventChange(one)) as RoofChange[];
      const ends = roofs.length === 0 ? [] : await undoRoofs(tx, context, roofs);
      const ofPlans = await undoPlans(tx, context, changes.filter(isPlanChange));
      const ofEvents = await undoEvents(tx, context, changes.filter(isEventChange));
      return changes.map(
        (one) => (isPlanChange(one) ? ofPlans : isEventChange(one) ? ofEvents : ends).shift()!,
      );
    }),

  write(tx, context, rows) {
    const names = {
      stationIds: rows.flatMap(({ named }) => named.platformStationId ?? []),
      stationNos: rows.map(({ named }) => named.platformStationNo),
      mappings: rows.flatMap(({ mapping }) => mapping ?? []),
    };
    const companies = rows.flatMap(({ company }) => company?.name ?? []);
    return keepingRoofs(tx, context.importId, names, companies, () =>
      writeWithDetails(tx, context, rows, () => writeStations(tx, context, rows)),
    );
  },
};

async function writeStations(
  tx: Transaction,
  context: ImportContext,
  requests: readonly StationRowRequest[],
): Promise<RowEnd[]> {
  const ends: Ends = new Map();
  // A refused row may have created its company or station already. So all is rolled back and done without that row.
  for (let open = requests, conflicts = 0; open.length > 0; open = requests.filter((row) => !ends.has(row))) {
    const isConflict = await hitsUniqueKey(() => writeOrRefuse(tx, open, context, ends));
    // Another transaction has just created one of the stations. The next attempt sees it.
    if (isConflict && ++conflicts > CONFLICTS_MAX) throw new Error('stations are being created elsewhere');
  }
  return requests.map((row) => ends.get(row)!);
}

const CONFLICTS_MAX = 3;

/** Either writes all rows and adds their ends, or writes nothing and adds the ends of the refused rows. */
async function writeOrRefuse(
  tx: Transaction,
  rows: readonly StationRowRequest[],
  context: ImportContext,
  ends: Ends,
) {
  const attempt: Ends = new Map();
  const refused = () => [...attempt].filter(([, end]) => end.outcome === 'REFUSED');
  const writing = tx.nested(async (savepoint) => {
    await writeRows(savepoint, rows, context, attempt);
    if (refused().length > 0) throw new Rollback();
  });
  await writing.catch(ignoreRollback);
  for (const [row, end] of refused().length > 0 ? refused() : attempt) ends.set(row, end);
}

async function writeRows(
  tx: Transaction,
  all: readonly StationRowRequest[],
  context: ImportContext,
  ends: Ends,
) {
  const author = authorOf(context);
  const refuse = (row: StationRowRequest, { code, message }: RowRefusal) =>
    ends.set(row, { outcome: 'REFUSED', refusal: { code, message } });
  // A row has created something if its station or its mapping is new.
  const end = (row: StationRowRequest, outcome: Exclude<RowOutcome, 'REFUSED'>) => {
    if (outcome === 'CREATED' || (ends.get(row)?.outcome ?? 'UNCHANGED') === 'UNCHANGED')
      ends.set(row, { outcome });
  };
  const open = () => all.filter((row) => ends.get(row)?.outcome !== 'REFUSED');

  // All at once, because the order of the locks holds across partners (ENG-17).
  await lockGuards(
    tx,
    all.flatMap(({ named: { platformStationId: id }, mapping }) => [
      ...(id === null ? [] : [{ key: platformStationGuard(id) }]),
      ...(mapping === null
        ? []
        : [{ key: partnerStationGuard(mapping.partnerOrgId, mapping.partnerStationNo) }]),
    ]),
  );

  for (const row of await listRowsOfChangedOwners(tx, all)) refuse(row, OWNER_CHANGED);

  const idOf = await ensureCompanies(
    tx,
    all.flatMap(({ company, change }) => company ?? change?.company ?? []),
    author,
  );
  const companyIdOf = ({ company }: StationRowRequest) => (company === null ? undefined : idOf(company)!);
  for (const row of all) if (companyIdOf(row) === null) refuse(row, companyNotUnique(row.company!.name));

  const withStation = open().filter(({ station }) => station !== null);
  const stationRequests = withStation.map(
    (row) =>
      ({
        ...row.station!,
        fields: { ...row.station!.fields, projectCompanyId: companyIdOf(row) },
      }) as StationRequest,
  );
  for (const [at, outcome] of (await changeStations(tx, stationRequests, author)).entries()) {
    if (outcome.outcome === 'REFUSED') refuse(withStation[at]!, outcome.refusal);
    else end(withStation[at]!, outcome.outcome);
  }

  const withMapping = open().filter(({ mapping }) => mapping !== null);
  const stations = await findStations(
    tx,
    withMapping.map(({ named }) => named),
  );
  const mapped = withMapping.flatMap((row, at) => {
    const { found, faults } = stations[at]!;
    if (found === null) refuse(row, faults[0]!);
    return found === null ? [] : { row, station: found };
  });
  for (const round of inRounds(mapped, ({ station }) => station.id)) {
    for (const [partnerOrgId, ofPartner] of Map.groupBy(round, ({ row }) => row.mapping!.partnerOrgId)) {
      const requests = ofPartner.map(({ row, station }) => ({
        ...row.mapping!,
        platformStationId: station.id,
        platformStationNo: station.stationNo,
        projectCompanyId: companyIdOf(row),
        reason: author.reason,
      }));
      for (const [at, outcome] of (
        await changeMappings(tx, partnerOrgId, requests, author.actor)
      ).entries()) {
        if (outcome.kind === 'REFUSED') refuse(ofPartner[at]!.row, faultOfMapping(outcome.refusal));
        else end(ofPartner[at]!.row, outcome.kind);
      }
    }
  }

  const withChange = open().flatMap((row) => {
    const { change } = row;
    if (change === undefined) return [];
    const company = change.company && { ...change.company, id: idOf(change.company) };
    if (company?.id === null) refuse(row, companyNotUnique(company.name));
    return company?.id === null ? [] : { row, change: { ...change, company } };
  });
  for (const round of inRounds(withChange, ({ change }) => change.platformStationId)) {
    const changes = round.map(({ change }) => change);
    for (const [at, ended] of (await writeRowChanges(tx, changes, author)).entries()) {
      if (ended.outcome === 'REFUSED') refuse(round[at]!.row, ended.refusal);
      else end(round[at]!.row, ended.outcome);
    }
  }

  for (const [row, ended] of await writeRowPayees(tx, context, open())) {
    if (ended.outcome === 'REFUSED') refuse(row, ended.refusal);
    else end(row, ended.outcome);
  }

  const withPlan = open().filter(({ plan }) => plan !== undefined);
  const planned = await findStations(
    tx,
    withPlan.map(({ named }) => named),
  );
  const plans = withPlan.flatMap((row, at) => {
    const { found, faults } = planned[at]!;
    if (found === null) refuse(row, faults[0]!);
    else end(row, row.plan!.seen === null ? 'CREATED' : 'CHANGED');
    return found === null ? [] : { ...row.plan!, platformStationId: found.id };
  });
  await writePlans(tx, context, plans);

  const withEvent = open().filter(({ event }) => event !== undefined);
  await fileRowEvents(tx, context, withEvent);
  for (const row of withEvent)
    ends.set(row, {
      outcome: ends.get(row)?.outcome === 'CREATED' ? 'CREATED' : 'CHANGED',
      note: EVENT_WAITS,
    });
  // A row may have nothing but details, which are written afterwards.
  for (const row of open()) end(row, 'UNCHANGED');
}
