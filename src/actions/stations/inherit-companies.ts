/**
 * Gives a new mapping the dated changes of company that its station has with another partner (HIS-8). Otherwise one
 * company would pay the months on both sides of a move.
 */
import type { MappingFields } from '../../domain/stations/station-mapping.ts';
import { listMovedMappings } from '../../store/stations/company-moves.ts';
import { listHistories, type MappingHistory } from '../../store/stations/history.ts';
import type { Transaction } from '../../store/transaction.ts';
import { writeHistory } from './change-history.ts';
import { findCompanies } from './find-companies.ts';
import type { HistoryPlan } from './plan-history.ts';

/** @param added written in this transaction, under the guards of their stations */
export async function inheritCompanies(
  tx: Transaction,
  added: readonly MappingFields[],
  actor: string,
): Promise<void> {
  const moved = await listMovedMappings(
    tx,
    added.flatMap(({ platformStationId }) => platformStationId ?? []),
  );
  if (moved.length === 0) return;
  const histories = await listHistories(tx, [...new Set(moved.map((one) => one.platformStationId))]);
  const companies = await findCompanies(tx, { ids: moved.map((one) => one.projectCompanyId) });
  const plans = added.flatMap(({ partnerOrgId, platformStationId }): HistoryPlan | [] => {
    const history = histories.get(platformStationId ?? '');
    const mapping = history?.mappings.find((one) => one.partnerOrgId === partnerOrgId);
    if (history === undefined || mapping?.companies.length !== 1) return [];
    const after = history.mappings.findLast((other) => isHandedOver(other, mapping))?.companies;
    if (after === undefined) return [];
    const { fromMonth, value } = after.at(-1)!;
    const station = { platformStationId: mapping.platformStationId };
    const edit = { action: 'NEW', fromMonth: fromMonth!, value: value! } as const;
    return {
      request: { ...station, subject: 'COMPANY', partnerOrgId, edit },
      history,
      edits: [{ ...station, mapping, before: mapping.companies, after }],
      renames: false,
      months: [],
      stoppedPayees: [],
      unclearPayees: [],
      nameOf: (id) => companies.withId(id!)?.name ?? null,
    };
  });
  await writeHistory(tx, plans, { actor, reason: null });
}

/** A company whose period has ended before the new mapping begins is no part of that history: the station goes back. */
function isHandedOver({ companies }: MappingHistory, added: MappingHistory): boolean {
  const at = companies.findLastIndex(({ value }) => value === added.projectCompanyId);
  const nextMonth = companies[at + 1]?.fromMonth ?? null;
  return companies.length > 1 && at >= 0 && (nextMonth === null || nextMonth > added.activeFromMonth);
}
