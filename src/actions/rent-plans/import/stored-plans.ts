/** Finds the stored plans of the stations that the rows of a file name. */

import { inSteps } from '../../../domain/in-steps.ts';
import type { RentPlan } from '../../../domain/rent-plans/rent-plan.ts';
import type { Db } from '../../../store/db.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import type { NamingCells } from '../../stations/find-named.ts';
import { findMappings, findStations } from '../../stations/find-named.ts';

const STEP_SIZE = 500;

/** @returns only the rows whose station has a plan */
export async function findStoredPlans<Row extends NamingCells>(
  db: Db,
  rows: readonly Row[],
  partnerOrgId: string | null = null,
): Promise<Map<Row, RentPlan>> {
  const plans = new Map<Row, RentPlan>();
  for (const step of inSteps(rows, STEP_SIZE)) {
    const stations = await findStations(db, step);
    const needsMappings = step.some((one) => (one.platformStationNo ?? one.platformStationId) == null);
    const mappings = needsMappings ? await findMappings(db, partnerOrgId, step) : [];
    const ids = stations.map(({ found }, at) => found?.id ?? mappings[at]?.found?.platformStationId ?? '');
    const stored = await listPlans(db, ids.filter(Boolean));
    for (const [at, row] of step.entries()) {
      const found = stored.get(ids[at]!);
      if (found?.rows.length) plans.set(row, found);
    }
  }
  return plans;
}
