/** Finds the stored plans of the stations that the rows of a file name. */
import { inSteps } from '../../../domain/in-steps.ts';
import type { RentPlan } from '../../../domain/rent-plans/rent-plan.ts';
import type { TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import { findMappings, findStations } from '../../stations/find-named.ts';

const STEP_SIZE = 500;

/** @returns only the rows whose station has a plan */
export async function findStoredPlans(
  db: Db,
  rows: readonly TableRow[],
  partnerOrgId: string | null = null,
): Promise<Map<TableRow, RentPlan>> {
  const plans = new Map<TableRow, RentPlan>();
  for (const step of inSteps(rows, STEP_SIZE)) {
    const names = step.map(({ cells }) => cells);
    const stations = await findStations(db, names);
    const needsMappings = names.some((one) => (one.platformStationNo ?? one.platformStationId) == null);
    const mappings = needsMappings ? await findMappings(db, partnerOrgId, names) : [];
    const ids = stations.map(({ found }, at) => found?.id ?? mappings[at]?.found?.platformStationId ?? '');
    const stored = await listPlans(db, ids.filter(Boolean));
    for (const [at, row] of step.entries()) {
      const found = stored.get(ids[at]!);
      if (found?.rows.length) plans.set(row, found);
    }
  }
  return plans;
}
