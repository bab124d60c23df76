/** Reviews the rows that change a stored mapping's months, payment cycle or opening balance (CHG-6, CHG-12). */
import { planIn } from '../../../../domain/rent-plans/rent-plan.ts';
import {
  doubtOfTerm,
  listChangedTerms,
  TERM_FIELDS,
} from '../../../../domain/stations/review/mapping-terms.ts';
import { listPlans } from '../../../../store/rent-plans/rent-plans.ts';
import { findPartners } from '../../find-named.ts';
import type { StationRow } from '../ledger/station-rows.ts';
import { requestOf } from '../mapping-rows.ts';
import { askAbout, type KnownRow, type Review } from './compared-row.ts';

export async function reviewMappingTerms(review: Review, all: readonly KnownRow[]): Promise<void> {
  const { store, context } = review;
  const rows = all.filter(({ cells }) => TERM_FIELDS.some((field) => cells[field] != null));
  if (rows.length === 0) return;
  const partners = await findPartners(
    store,
    context.partnerOrgId,
    rows.map(({ cells }) => cells),
  );
  const differing = rows.flatMap((one, at) => {
    const mapping = one.roof.mappings.find(
      ({ partnerOrgId }) => partnerOrgId === partners[at]!.found?.partnerOrgId,
    );
    if (mapping === undefined) return [];
    const requested = requestOf(mapping.partnerStationNo, one.cells as StationRow['cells']);
    return listChangedTerms(mapping, requested).map((change) => ({ ...one, change }));
  });
  const plans = await listPlans(
    store,
    differing.map(({ roof }) => roof.station.id),
  );
  const answered = await askAbout(review, differing, ({ roof: { station }, change }) =>
    doubtOfTerm(station, change, planIn(plans.get(station.id))?.rows ?? []),
  );
  for (const [{ decision, change }, { answer }] of answered)
    if (answer !== 'take') decision.cells[change.field] = null;
}
