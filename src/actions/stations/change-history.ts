/**
 * Records, corrects and takes back changes of owner and of project company, for some hundred stations in one
 * transaction (HIS-2). Unpaid months follow at once, and the checks of deductions and proposals are repeated.
 *
 * Protected by: the guards of the platform stations.
 */

import { paidToOtherOwnerWith } from '../../domain/owed/changed-owners.ts';
import { isRespelling, personOf } from '../../domain/register/versions.ts';
import type { Periods } from '../../domain/stations/edit-periods.ts';
import type { Station } from '../../domain/stations/station.ts';
import { RefusedError } from '../../errors/errors.ts';
import { type Operation, recordOperations } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import {
  clearMappingNames,
  saveCompanyChanges,
  saveOwnerChanges,
  setMappingCompanies,
} from '../../store/stations/history.ts';
import { keepNamesOfEarlierPayments } from '../../store/stations/kept-months.ts';
import { updateStations } from '../../store/stations/stations.ts';
import type { Store } from '../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { afterHistoryChange, type HistoryChange } from '../ledger/after-change.ts';
import { keepNumbersAfterRename } from '../register/write-details.ts';
import { type Author, noSuchCompany, registerCompanies } from './change-companies.ts';
import { findCompanies } from './find-companies.ts';
import { payeesToHold, stopPayees } from './money-of-owners.ts';
import {
  type HistoryPlan,
  type HistoryRequest,
  monthsOf,
  type Planned,
  planHistory,
} from './plan-history.ts';

/** @throws RefusedError, as the change itself would */
export async function previewHistory(db: Db, request: HistoryRequest) {
  await requireCompany(db, request);
  const plan = planOrThrow(await planHistory(db, [request]));
  const edit = plan.edits.find(({ mapping }) => mapping === null);
  const books = edit && (await readRoofs(db, [edit.platformStationId])).get(edit.platformStationId);
  return { plan, paidToOtherOwner: books ? paidToOtherOwnerWith(books, edit.after) : '0.00' };
}

/** @throws RefusedError; then nothing was changed */
export function saveHistory(store: Store, request: HistoryRequest, author: Author): Promise<HistoryPlan> {
  return store.transaction('change station history', async (tx) => {
    await lockStations(tx, [request]);
    await requireCompany(tx, request);
    const plan = planOrThrow(await planHistory(tx, [request]));
    await writeHistory(tx, [plan], author);
    await keepNumbersAfterRename(tx, respelledOwnersOf(plan), author);
    return plan;
  });
}

/** A correction to a quite different name may mean another person, who must not get the numbers (REG-2). */
function respelledOwnersOf({ request: { subject, edit, platformStationId }, edits }: HistoryPlan) {
  return (subject === 'OWNER' && edit.action === 'CORRECT' ? edits : []).flatMap(({ before, after }) =>
    before
      .filter(({ value }, at) => isRespelling(value ?? '', after[at]!.value ?? ''))
      .map((period) => ({ ...personOf(period), platformStationId })),
  );
}

export function lockStations(
  tx: Transaction,
  requests: readonly Pick<HistoryRequest, 'platformStationId'>[],
): Promise<void> {
  return lockGuards(
    tx,
    requests.map(({ platformStationId }) => ({ key: platformStationGuard(platformStationId) })),
  );
}

async function requireCompany(db: Db, { subject, edit }: HistoryRequest): Promise<void> {
  const id = subject === 'COMPANY' && edit.action !== 'TAKE_BACK' ? edit.value : undefined;
  if (id !== undefined && (await findCompanies(db, { ids: [id] })).withId(id) === null)
    throw noSuchCompany(id, 'invalid');
}

export function planOrThrow([planned]: readonly Planned[]): HistoryPlan {
  if (!('refusal' in planned!)) return planned!;
  const { kind, code, message } = planned.refusal;
  throw new RefusedError(kind, code, message);
}

/** The plans must have been made under the guards, in this transaction. */
export async function writeHistory(
  tx: Transaction,
  all: readonly HistoryPlan[],
  author: Author,
): Promise<void> {
  const plans = all.filter(({ edits }) => edits.length > 0);
  if (plans.length === 0) return;
  await writeOwners(
    tx,
    plans.filter(({ request }) => request.subject === 'OWNER'),
  );
  const moves = await writeCompanies(
    tx,
    plans.filter(({ request }) => request.subject === 'COMPANY'),
  );
  await updateStations(tx, changedStations(plans));
  await stopPayees(tx, plans.flatMap(payeesToHold), author);
  await audit(tx, plans, author);
  await afterHistoryChange(tx, { stations: plans.map(({ request }) => request), moves });
}

async function writeOwners(tx: Transaction, plans: readonly HistoryPlan[]): Promise<void> {
  const idsOf = (some: readonly HistoryPlan[]) => some.map(({ request }) => request.platformStationId);
  await keepNamesOfEarlierPayments(tx, idsOf(plans));
  await saveOwnerChanges(
    tx,
    plans.flatMap(({ edits }) => edits),
  );
  await clearMappingNames(tx, idsOf(plans.filter(({ renames }) => renames)));
}

const lastOf = (periods: Periods): string | null => periods.at(-1)!.value;

async function writeCompanies(
  tx: Transaction,
  plans: readonly HistoryPlan[],
): Promise<HistoryChange['moves']> {
  const edits = plans.flatMap(({ edits, nameOf }) =>
    edits.map((edit) => {
      const ids = [...new Set([...edit.before, ...edit.after].map(({ value }) => value!))];
      const companies = ids.map((id) => ({ id, name: nameOf(id)! }));
      return { ...edit, partnerOrgId: edit.mapping!.partnerOrgId, companyIds: ids, companies };
    }),
  );
  await registerCompanies(
    tx,
    edits.flatMap(({ companies }) => companies),
  );
  await saveCompanyChanges(tx, edits);
  await setMappingCompanies(
    tx,
    edits
      .filter(({ before, after }) => lastOf(before) !== lastOf(after))
      .map(({ mapping, companies, after }) => ({
        id: mapping!.stationId,
        company: companies.find(({ id }) => id === lastOf(after))!,
      })),
  );
  return edits;
}

/** A station has the last owner's name. Its default company follows the last company of its newest mapping. */
function changedStations(plans: readonly HistoryPlan[]): Station[] {
  const changed = new Map<string, Station>();
  for (const { history, edits, renames } of plans) {
    const { id } = history.station;
    const station = changed.get(id) ?? history.station;
    const newest = edits.find(({ mapping }) => mapping === history.mappings.at(-1));
    if (renames) changed.set(id, { ...station, householdName: lastOf(edits[0]!.after) });
    if (newest !== undefined && lastOf(newest.before) !== lastOf(newest.after))
      changed.set(id, { ...station, projectCompanyId: lastOf(newest.after) });
  }
  return [...changed.values()];
}

async function audit(tx: Transaction, plans: readonly HistoryPlan[], author: Author): Promise<void> {
  const operations = plans.flatMap((plan) =>
    plan.edits.map(({ platformStationId, mapping, before, after }): Operation => {
      const field = mapping === null ? 'owners' : 'companies';
      const textsOf = (periods: Periods) =>
        periods.map(({ fromMonth, value }) => `${fromMonth ?? ''} ${plan.nameOf(value) ?? '–'}`.trim());
      const months = plan.months.filter(
        ({ partnerOrgId }) => partnerOrgId === (mapping?.partnerOrgId ?? partnerOrgId),
      );
      return {
        ...author,
        action: mapping === null ? 'PLATFORM_STATION_OWNER' : 'PLATFORM_STATION_COMPANY',
        target: platformStationId,
        before: { [field]: textsOf(before) },
        after: {
          historyAction: plan.request.edit.action,
          ...(mapping === null
            ? {}
            : { partnerOrgId: mapping.partnerOrgId, partnerStationNo: mapping.partnerStationNo }),
          [field]: textsOf(after),
          movedMonths: monthsOf({ months }, 'moved'),
          keptMonths: monthsOf({ months }, 'kept'),
        },
      };
    }),
  );
  await recordOperations(tx, operations);
}
