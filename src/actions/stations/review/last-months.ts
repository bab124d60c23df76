/** Reviews the rows that give a stored mapping another last month, after which its partner has no bills (CHG-6). */
import { addMonths } from '../../../domain/month.ts';
import { planIn, rentOfMonth } from '../../../domain/rent-plans/rent-plan.ts';
import { doubtAbout } from '../../../domain/stations/review/booked-roof.ts';
import { OTHER_LAST_MONTH } from '../../../domain/stations/review/questions.ts';
import { listPlans } from '../../../store/rent-plans/rent-plans.ts';
import { findPartners } from '../find-named.ts';
import { askAbout, type KnownRow, type Review } from './compared-row.ts';

export async function reviewLastMonths(review: Review, all: readonly KnownRow[]): Promise<void> {
  const { store, context } = review;
  const rows = all.filter(({ cells }) => cells.activeToMonth != null);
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
    const after = one.cells.activeToMonth!;
    return mapping === undefined || mapping.activeToMonth === after
      ? []
      : { ...one, before: mapping.activeToMonth, after };
  });
  const plans = await listPlans(
    store,
    differing.map(({ roof }) => roof.station.id),
  );
  const answered = await askAbout(review, differing, ({ roof: { station }, before, after }) => {
    const next = addMonths(after, 1);
    const effect = rentOfMonth(planIn(plans.get(station.id))?.rows ?? [], next);
    const finding = {
      en: `The partner’s last month becomes ${after}. The rent from ${next} on is not billed through this partner.`,
      zh: `该合作方的最后一个账期将改为 ${after}。${next} 起的租金不再通过该合作方出账。`,
    };
    return doubtAbout(station, OTHER_LAST_MONTH, finding, { field: 'activeToMonth', before, after, effect });
  });
  for (const [{ decision }, { answer }] of answered)
    if (answer !== 'take') decision.cells.activeToMonth = null;
}
