/**
 * Changes of owner and of project company in the imports of stations and of mappings (HIS-7). In a row with the month of
 * a change, household and company are new from that month. Without it, they are corrections.
 */
import type { RowRefusal, ShownChanges } from '../../../../domain/imports/import.ts';
import { maskedAccount } from '../../../../domain/masked.ts';
import { type HistorySubject, periodIn } from '../../../../domain/stations/edit-periods.ts';
import { fault } from '../../../../domain/stations/naming-faults.ts';
import type { TableColumn } from '../../../../files/table.ts';
import type { Db } from '../../../../store/db.ts';
import type { Transaction } from '../../../../store/transaction.ts';
import type { RowEnd } from '../../../imports/import-kind.ts';
import type { Author, WantedCompany } from '../../change-companies.ts';
import { lockStations, writeHistory } from '../../change-history.ts';
import {
  type HistoryPlan,
  type HistoryRequest,
  monthsOf,
  type Planned,
  planHistory,
} from '../../plan-history.ts';

/** 生效账期 is a heading of the mapping's first month already. */
export const CHANGE_MONTH_COLUMN = {
  kind: 'month',
  heading: { en: 'New from', zh: '变更起始账期' },
  otherHeadings: ['变更账期', '变更月份', '过户账期', '过户月份', 'Changed from'],
} as const satisfies TableColumn;

export interface RowChange {
  readonly platformStationId: string;
  /** Null: the company changes for all partners. */
  readonly partnerOrgId: string | null;
  readonly fromMonth: string;
  /** Null: the owner stays. */
  readonly householdName: string | null;
  /** Null: the company stays. */
  readonly company: WantedCompany | null;
}

export interface CheckedChange {
  /** Only the parts that change something. */
  readonly change: RowChange;
  readonly shown: ShownChanges;
}

/** Stands for the id that a new company will get. No company has it. */
export const NEW_COMPANY_ID = '0';

/**
 * @param rows for different stations; a refusal is added to the row's faults
 * @returns the rows that change something
 */
export async function checkRowChanges<
  Row extends { readonly change: RowChange | null; readonly faults: RowRefusal[] },
>(db: Db, rows: readonly Row[]): Promise<Map<Row, CheckedChange>> {
  const open = rows.filter(({ change, faults }) => change !== null && faults.length === 0);
  const planned = await planRows(
    db,
    open.map(({ change }) => change!),
  );
  const checked = new Map<Row, CheckedChange>();
  for (const [at, row] of open.entries()) {
    const { refusal, plans } = planned[at]!;
    if (refusal !== null) row.faults.push(refusal);
    else if (plans.length > 0) checked.set(row, checkedOf(row.change!, plans));
  }
  return checked;
}

function checkedOf(change: RowChange, plans: readonly HistoryPlan[]): CheckedChange {
  const { fromMonth, householdName, company } = change;
  const [owner, move] = (['OWNER', 'COMPANY'] as const).map((one) =>
    plans.find(({ request }) => request.subject === one),
  );
  const former = (plan: HistoryPlan) => plan.nameOf(periodIn(plan.edits[0]!.before, fromMonth).value);
  const months = plans
    .flatMap((plan) => plan.months)
    .sort((one, other) => one.billYearMonth.localeCompare(other.billYearMonth));
  const [moved, kept] = [monthsOf({ months }, 'moved'), monthsOf({ months }, 'kept')];
  const stopped = (owner?.stoppedPayees ?? []).map((one) => `${one.holder} ${maskedAccount(one.lastFour)}`);
  return {
    change: { ...change, householdName: owner ? householdName : null, company: move ? company : null },
    shown: {
      changeFromMonth: [null, fromMonth],
      ...(owner && { householdName: [former(owner), householdName] }),
      ...(move && { projectCompanyName: [former(move), company!.name] }),
      ...(moved.length > 0 && { movedMonths: [null, moved.join(', ')] }),
      ...(kept.length > 0 && { keptMonths: [null, kept.join(', ')] }),
      ...(stopped.length > 0 && { stoppedPayees: [null, stopped.join(', ')] }),
    },
  };
}

/**
 * @param changes for different stations; their companies must have ids
 * @returns in the same order; a refused row has written nothing
 */
export async function writeRowChanges(
  tx: Transaction,
  changes: readonly RowChange[],
  author: Author,
): Promise<RowEnd[]> {
  await lockStations(tx, changes);
  const planned = await planRows(tx, changes);
  await writeHistory(
    tx,
    planned.flatMap(({ refusal, plans }) => (refusal === null ? plans : [])),
    author,
  );
  return planned.map(({ refusal, plans }) =>
    refusal === null
      ? { outcome: plans.length > 0 ? 'CHANGED' : 'UNCHANGED' }
      : { outcome: 'REFUSED', refusal },
  );
}

/** For each row: its first refusal, and the plans that change something. */
async function planRows(db: Db, changes: readonly RowChange[]) {
  const requests = changes.map(requestsOf);
  const planned: Planned[] = await planHistory(db, requests.flat());
  return requests.map(({ length }) => {
    const own = planned.splice(0, length);
    const refused = own.find((one) => 'refusal' in one)?.refusal;
    return {
      refusal: refused === undefined ? null : { code: refused.code, message: refused.message },
      plans: own.filter((one) => 'edits' in one).filter(({ edits }) => edits.length > 0),
    };
  });
}

function requestsOf({
  platformStationId,
  partnerOrgId,
  fromMonth,
  householdName,
  company,
}: RowChange): HistoryRequest[] {
  const request = (subject: HistorySubject, value: string): HistoryRequest => ({
    platformStationId,
    subject,
    partnerOrgId,
    edit: { action: 'NEW', fromMonth, value },
  });
  return [
    ...(householdName === null ? [] : [request('OWNER', householdName)]),
    ...(company === null ? [] : [request('COMPANY', company.id ?? NEW_COMPANY_ID)]),
  ];
}

export const NOTHING_TO_CHANGE = fault(
  'NOTHING_TO_CHANGE',
  '“New from” needs a station that exists, and its new household or project company. Check the row, or empty that cell.',
  '填写“变更起始账期”时，电站必须已存在，并须填写新的户主或项目公司。请检查此行，或清空该单元格。',
);
