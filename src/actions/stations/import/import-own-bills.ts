/**
 * The import of our own bills, by the same rules as POST /platform-bills (STN-6). An amount whose column the file lacks
 * stays as it is stored; an empty cell removes it. A row that repeats a plan's bill leaves it to the plan (PLN-9).
 */

import {
  type Doubt,
  findAnswer,
  leftOutNote,
  option,
  refusalOfDoubts,
} from '../../../domain/imports/doubt.ts';
import type { RowRefusal, ShownChanges } from '../../../domain/imports/import.ts';
import type { Consequences } from '../../../domain/imports/outlook.ts';
import { lastBillMonthOf } from '../../../domain/ledger/payment-terms.ts';
import {
  effectOf,
  faultOfPlatformBill,
  type PlatformBillAmounts,
} from '../../../domain/ledger/platform-bill.ts';
import { amount, BILL_AMOUNTS } from '../../../domain/money.ts';
import { shanghaiMonth } from '../../../domain/month.ts';
import { isActive } from '../../../domain/stations/mapping-period.ts';
import { fault, monthNotMapped } from '../../../domain/stations/naming-faults.ts';
import type { TableColumns, TableRow } from '../../../files/table.ts';
import { listChangedTargets } from '../../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import type { StandingBill } from '../../../store/ledger/former-bills.ts';
import { cycleOf } from '../../../store/stations/named.ts';
import { guardFromMonth, lockGuards } from '../../../store/tasks/guards.ts';
import { newTraceId } from '../../../telemetry/tracing/trace-id.ts';
import type {
  CheckContext,
  CheckedRow,
  PlacedDoubt,
  RowEnd,
  StepwiseKind,
} from '../../imports/import-kind.ts';
import { BILL_COLUMNS } from '../../ledger/bill-columns.ts';
import {
  amountsOf,
  FAULT_TEXTS,
  type PlatformBillState,
  readPlatformBillState,
} from '../../ledger/platform-bill-state.ts';
import { addConsequences } from '../../ledger/row-consequences.ts';
import { applyPlatformBills, auditTargetOf } from '../../ledger/write-platform-bills.ts';
import { findMappings, refusalOf } from '../find-named.ts';
import { FirstRows } from './mapping-rows.ts';
import type { ReadRow } from './read-row.ts';
import { readRow } from './read-row.ts';
import { COMPARED_HOUSEHOLD_HINT, NAMING_COLUMNS, OWN_STATION_NO_COLUMN } from './station-columns.ts';
import { keepOwnBills, undoOwnBills } from './undo-own-bills.ts';

const COLUMNS = {
  platformStationNo: OWN_STATION_NO_COLUMN,
  householdName: NAMING_COLUMNS.householdName,
  ...BILL_COLUMNS,
  partnerName: NAMING_COLUMNS.partnerName,
  partnerStationNo: NAMING_COLUMNS.partnerStationNo,
  platformStationId: NAMING_COLUMNS.platformStationId,
} as const satisfies TableColumns;
type Column = keyof typeof COLUMNS;
type AmountName = (typeof BILL_AMOUNTS)[number];

interface BillKey {
  readonly partnerOrgId: string;
  readonly platformStationId: string;
  readonly billYearMonth: string;
}

interface OwnBillRequest extends BillKey {
  readonly amounts: PlatformBillAmounts;
  /** The stored amounts that the preview has shown; null if there was no bill. */
  readonly seen: PlatformBillAmounts | null;
}

const OPTIONAL_AMOUNT = {
  en: 'An empty cell removes the amount from a stored bill. If the file lacks the column, the bill keeps it.',
  zh: '单元格留空将清除已有账单的该项金额；文件没有此列时则保留原值。',
};

const DELETED_HEADING = /^(deleted|已删除)$/i;
const YES = /^(yes|是)$/i;

export const ownBillsKind: StepwiseKind<Column, OwnBillRequest> = {
  name: 'own-bills',
  role: 'clerk',
  needs: 'partner-or-column',
  rowsPerStep: 1000,
  needsReasonToChange: true,
  columns: COLUMNS,
  hints: {
    platformStationNo: {
      en: 'Each row needs our station number or the partner’s.',
      zh: '每行须填写我方站号或合作方站号。',
    },
    householdName: COMPARED_HOUSEHOLD_HINT,
    partnerName: {
      en: 'The partner’s code or name. If it is empty, the partner is the one whose mapping covers the month.',
      zh: '机构代码或名称。留空则按该账期的站号对照确定合作方。',
    },
    platformStationId: {
      en: 'Only if several of our stations have the same number.',
      zh: '仅当我方有多个电站使用同一站号时填写。',
    },
    settlementAmount: OPTIONAL_AMOUNT,
    preRent: OPTIONAL_AMOUNT,
    freezeAmount: OPTIONAL_AMOUNT,
    deductionAmount: OPTIONAL_AMOUNT,
  },

  async *check(store, context, table) {
    const inFile = BILL_AMOUNTS.filter((name) => table.layout.columns.some((column) => column.name === name));
    const deletedAt = table.layout.columns.findIndex(({ heading }) => DELETED_HEADING.test(heading));
    const file = { context, inFile, deletedAt, firstRows: new FirstRows() };
    for await (const rows of table.rows())
      yield await addConsequences(store, await checkRows(store, file, rows), consequencesOf);
  },

  undo: undoOwnBills,

  tiesOf: async (_db, requests) =>
    requests.map(({ partnerOrgId, platformStationId }) => ({ partnerOrgId, keys: [platformStationId] })),

  async write(tx, { importId, importer, reason }, requests) {
    await lockGuards(
      tx,
      requests.map(({ platformStationId, billYearMonth }) =>
        guardFromMonth(platformStationId, billYearMonth),
      ),
    );
    const nowMs = await readMonthTimeMs(tx);
    const ends = new Map<OwnBillRequest, RowEnd>();
    for (const [partnerOrgId, bills] of Map.groupBy(requests, (bill) => bill.partnerOrgId)) {
      const state = await readPlatformBillState(tx, { partnerOrgId, requests: bills }, shanghaiMonth(nowMs));
      for (const bill of bills) ends.set(bill, judgeBill(bill, state));
      const allowed = bills.filter((bill) => ends.get(bill)!.outcome !== 'REFUSED');
      if (allowed.length === 0) continue;
      const command = {
        partnerOrgId,
        requests: allowed.map((bill) => ({ ...bill, pointer: '' })),
        actor: importer.name,
        reason,
        traceId: newTraceId(),
      };
      await keepOwnBills(
        tx,
        importId,
        state,
        allowed.filter((bill) => ends.get(bill)!.outcome !== 'UNCHANGED'),
      );
      await applyPlatformBills(tx, command, state, nowMs);
    }
    return requests.map((bill) => ends.get(bill)!);
  },
};

interface FileState {
  readonly context: CheckContext;
  /** The amounts for which the file has a column. */
  readonly inFile: readonly AmountName[];
  /** The position of an export's column "Deleted", or -1. */
  readonly deletedAt: number;
  readonly firstRows: FirstRows;
}

async function checkRows(
  db: Db,
  { context, inFile, deletedAt, firstRows }: FileState,
  tableRows: readonly TableRow<Column>[],
): Promise<CheckedRow<Column, OwnBillRequest>[]> {
  const rows = tableRows.map((row) => readRow(COLUMNS, row));
  const mappings = await findMappings(
    db,
    context.partnerOrgId,
    rows.map(({ cells }) => cells),
  );
  const keys = rows.map(({ cells: { billYearMonth } }, at): BillKey | null => {
    const { partnerOrgId, platformStationId } = mappings[at]!.found ?? {};
    return partnerOrgId && platformStationId && billYearMonth
      ? { partnerOrgId, platformStationId, billYearMonth }
      : null;
  });
  const currentMonth = shanghaiMonth(await readMonthTimeMs(db));
  const states = new Map<string, PlatformBillState>();
  for (const [partnerOrgId, requests] of Map.groupBy(
    keys.filter((key) => key !== null),
    (key) => key.partnerOrgId,
  ))
    states.set(partnerOrgId, await readPlatformBillState(db, { partnerOrgId, requests }, currentMonth));
  const stationIds = keys.flatMap((key) => key?.platformStationId ?? []);
  const withChangedPlan = await listChangedTargets(db, ['PLATFORM_STATION_PLAN'], stationIds);
  const isExport = deletedAt !== -1;
  const targets = isExport ? keys.flatMap((key) => (key === null ? [] : auditTargetOf(key))) : [];
  const editedBills = await listChangedTargets(
    db,
    ['PLATFORM_BILL_CHANGED', 'PLATFORM_BILL_DELETED'],
    targets,
  );

  const stale: PlacedDoubt[] = [];
  const answer = findAnswer(MAY_BE_STALE.question, context.statements.answers);
  const checked = rows.map((read, at): CheckedRow<Column, OwnBillRequest> => {
    const { row, cells, faults } = read;
    const { found: mapping, faults: namingFaults } = mappings[at]!;
    faults.push(...namingFaults, ...faultsOfValues(read, lastBillMonthOf(cycleOf(mapping), currentMonth)));
    if (mapping?.platformStationId === null) faults.push(mappingIncomplete(mapping.partnerStationNo));
    const { partnerName, partnerStationNo, platformStationNo, householdName } = mapping ?? {};
    const names = { partnerName, partnerStationNo, platformStationNo, householdName };
    const found = Object.fromEntries(Object.entries(names).filter(([, name]) => name != null)) as Record<
      string,
      string
    >;
    const shown = { amount: cells.rent, found };
    const refuse = (all: readonly RowRefusal[]) =>
      ({ row, verdict: { ...shown, outcome: 'REFUSED', refusal: refusalOf(all) } }) as const;
    const key = keys[at]!;
    if (key === null) return refuse(faults);

    const state = states.get(key.partnerOrgId)!;
    const seen = storedAmounts(key, state);
    const unchanged = { row, verdict: { ...shown, outcome: 'UNCHANGED' } } as const;
    if (seen === null && YES.test(row.written[deletedAt] ?? '')) return unchanged;
    // The partner cannot send a bill for such a month, so ours would never be matched.
    if (seen === null && !isActive(mapping!, key.billYearMonth))
      faults.push(monthNotMapped(mapping!.platformStationNo!, key.billYearMonth, [mapping!]));
    const earlier = firstRows.claim(row.rowNo, [`${mapping!.stationId}/${key.billYearMonth}`]);
    if (earlier !== null) faults.push(repeatedBill(earlier));
    if (faults.length > 0) return refuse(faults);

    const entries = BILL_AMOUNTS.map((name) => [
      name,
      inFile.includes(name) ? cells[name] : (seen?.[name] ?? null),
    ]);
    const request = { ...key, amounts: Object.fromEntries(entries) as PlatformBillAmounts, seen };
    const followsPlan = seen !== null && state.factsOf(request).bill!.fromPlan === true;
    if (followsPlan && BILL_AMOUNTS.every((name) => amount(seen[name]).equals(amount(request.amounts[name]))))
      return unchanged;
    const end = judgeBill(request, state);
    if (end.outcome === 'REFUSED') return refuse([end.refusal]);
    if (end.outcome === 'UNCHANGED') return unchanged;
    const note = followsPlan && { note: LEAVES_PLAN };
    const verdict = { ...shown, ...note, outcome: end.outcome, request, changes: changesOf(request) };
    const overridesPlan = state.factsOf(request).bill?.fromPlan && seen?.rent !== request.amounts.rent;
    const mayBeStale =
      (overridesPlan && withChangedPlan.has(key.platformStationId)) || editedBills.has(auditTargetOf(key));
    if (!mayBeStale) return { row, verdict };
    stale.push({ ...MAY_BE_STALE, about: row });
    if (answer === null) return refuse([refusalOfDoubts([{ ...MAY_BE_STALE, answer }])!]);
    const leftOut = { ...unchanged.verdict, note: leftOutNote(MAY_BE_STALE) };
    return { row, verdict: answer === 'take' ? verdict : leftOut };
  });
  await context.ask(stale);
  return checked;
}

/** Our bill pays nothing itself, but the partner's bill of its month loses the verdict (DEC-8). */
function consequencesOf(request: OwnBillRequest, bill: StandingBill): Consequences {
  const { seen } = request;
  const { resetsVerdict } = effectOf(request, { bill: seen && { deleted: false, amounts: seen } });
  return {
    ...(seen !== null && bill.paidAmount !== '0.00' && { PAID_BILLS_CHANGE: null }),
    ...(resetsVerdict && bill.partnerQueryStatus !== 'NOT_VERIFIED' && { VERDICTS_END: null }),
  };
}

function faultsOfValues({ cells }: ReadRow<Column>, lastMonth: string): RowRefusal[] {
  const negative = BILL_AMOUNTS.filter((name) => cells[name]?.startsWith('-')).map((name) => {
    const { en, zh } = COLUMNS[name].heading;
    return fault('INVALID_FIELD', `${en} must not be negative.`, `“${zh}”不能为负数。`);
  });
  const isInFuture = cells.billYearMonth !== null && cells.billYearMonth > lastMonth;
  return isInFuture ? [...negative, faultOfBill('MONTH_IN_FUTURE')] : negative;
}

function storedAmounts(key: BillKey, state: PlatformBillState): PlatformBillAmounts | null {
  const bill = state.billOf(key);
  return bill === null || bill.deleted === 1 ? null : amountsOf(bill);
}

function judgeBill(requested: OwnBillRequest, state: PlatformBillState): RowEnd {
  const facts = state.factsOf(requested);
  const refused = faultOfPlatformBill(requested, facts);
  if (refused !== null) return { outcome: 'REFUSED', refusal: faultOfBill(refused.code) };
  if (effectOf(requested, facts).outcome === 'UNCHANGED') return { outcome: 'UNCHANGED' };
  const stored = storedAmounts(requested, state);
  if (BILL_AMOUNTS.some((name) => stored?.[name] !== requested.seen?.[name]))
    return { outcome: 'REFUSED', refusal: CHANGED_MEANWHILE };
  return { outcome: stored === null ? 'CREATED' : 'CHANGED' };
}

function changesOf({ amounts, seen }: OwnBillRequest): ShownChanges {
  const changed = BILL_AMOUNTS.filter((name) => amounts[name] !== (seen?.[name] ?? null));
  return Object.fromEntries(changed.map((name) => [name, [seen?.[name] ?? null, amounts[name]]]));
}

function faultOfBill(code: keyof typeof FAULT_TEXTS): RowRefusal {
  const { en, zh } = FAULT_TEXTS[code];
  return fault(code, `${en[0]!.toUpperCase()}${en.slice(1)}.`, `${zh}。`);
}

const mappingIncomplete = (partnerStationNo: string) =>
  fault(
    'STATION_NOT_MAPPED',
    `The partner’s station ${partnerStationNo} is not mapped to one of ours yet. Complete the mapping first.`,
    `合作方电站 ${partnerStationNo} 尚未关联到我方电站。请先建立站号对照。`,
  );

const repeatedBill = (rowNo: number) =>
  fault(
    'REPEATED_IN_FILE',
    `Row ${rowNo} has a bill for the same station and month already. Keep only one of the rows.`,
    `第 ${rowNo} 行已包含同一电站、同一账期的账单。请只保留其中一行。`,
  );

const MAY_BE_STALE: Doubt = {
  question: {
    code: 'EXPORT_MAY_BE_OLD',
    text: {
      en:
        'Should the file replace bills that were changed in Rooftally, directly or ' +
        'through their rent plan? It may have been exported before that change.',
      zh: '是否用文件替换已在系统中更改过（或租金计划更改过）的账单？文件可能是在更改之前导出的。',
    },
    options: [
      option('skip', 'The file is out of date: keep the stored bills', '文件已过时，保留系统中的账单'),
      option('take', 'The file is right: replace them', '以文件为准，替换这些账单'),
    ],
  },
  finding: { en: 'The row differs from the stored bill.', zh: '此行与系统中的账单不符。' },
};

const LEAVES_PLAN = fault(
  'LEAVES_PLAN',
  'This bill will no longer follow the rent plan.',
  '此账单将不再随租金计划变动。',
);

const CHANGED_MEANWHILE = fault(
  'CHANGED_MEANWHILE',
  'Somebody has changed this bill since it was checked. Upload the file again.',
  '检查之后，有人更改了此账单。请重新上传文件。',
);
