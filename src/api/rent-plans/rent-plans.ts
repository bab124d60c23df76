/** The rent plan of one of our stations, and its changes (PLN-1, PLN-4, PLN-5). */

import { z } from 'zod';
import {
  changePlan,
  type PlanChange,
  previewPlans,
  unlessRefused,
} from '../../actions/rent-plans/change-plans.ts';
import { listEffectsOnOrders } from '../../actions/rent-plans/effects-on-orders.ts';
import { PRICE_PATTERN } from '../../domain/decimal-text.ts';
import { ORDER_EFFECTS } from '../../domain/rent-plans/ordered-month.ts';
import { addedRent, PLAN_OUTCOMES, PLANNED_STATES } from '../../domain/rent-plans/planned-month.ts';
import { defaultBillFromMonth, PANELS_MAX, PRICE_UNITS, planIn } from '../../domain/rent-plans/rent-plan.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { listPlans } from '../../store/rent-plans/rent-plans.ts';
import { listPlatformStationIds } from '../../store/stations/station-mapping-changes.ts';
import { checkReason } from '../access/require-reason.ts';
import { day } from '../bank/fields.ts';
import { billMonth } from '../body-fields.ts';
import { confirms } from '../confirmations.ts';
import { id, money, month, namedSchema, text } from '../fields.ts';
import { paidBeyondEnd } from '../owed/paid-beyond-end.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { command, show } from '../route.ts';
import { message } from '../schema-texts.ts';
import { notFound } from '../stations/stations.ts';

const PRICE_NEEDED = message({ en: 'must be a price, such as "35.50"', zh: '必须是价格，例如 "35.50"' });
const unit = z
  .enum(PRICE_UNITS)
  .meta({ description: 'Whether the price is per year, per panel and year, or per month.' });
const panels = z.int().min(1).max(PANELS_MAX).nullable().meta({ description: 'Only with PANEL_YEAR.' });
const rowFields = { firstDay: day, lastDay: day, unit, price: text, panels };

const givenRows = z.array(
  z.strictObject({
    ...rowFields,
    price: z.string().regex(PRICE_PATTERN, PRICE_NEEDED),
    panels: panels.default(null),
  }),
);

const editedPlan = z.strictObject({ rows: givenRows, billFromMonth: billMonth }).optional();
const EDITED_PLAN =
  'The version that was edited, as GET returned it. If the plan has changed since, the response is 409.';

const planBody = z.strictObject({
  rows: givenRows.meta({
    description: 'These rows replace all rows of the plan. An empty list removes the plan.',
  }),
  billFromMonth: billMonth.optional().meta({
    description:
      'The first month to bill. Default: the existing plan’s first month to bill, or else last month.',
  }),
  basedOn: editedPlan.meta({ description: EDITED_PLAN }),
});

const planFields = {
  rows: z.array(namedSchema('RentPlanRow', z.strictObject(rowFields))),
  billFromMonth: month.meta({ description: 'The first month to bill. Without a plan: the default.' }),
};

const planChange = namedSchema(
  'RentPlanChange',
  z.strictObject({
    ...planFields,
    outcome: z.enum(PLAN_OUTCOMES),
    addedRent: money.meta({ description: 'The sum of `after` less `before`, without KEPT months.' }),
    paidBeyondEnd,
    orders: z
      .array(
        z.strictObject({
          paymentOrderId: id,
          orderNo: text,
          billYearMonth: month,
          amount: money,
          effect: z.enum(ORDER_EFFECTS).meta({
            description:
              'APPROVER_ASKED: the bill gets a concern. LEFT_OFF: it will not be on the payment list. KEPT_BACK: the download of its file is refused. CHECKED_AGAIN: a proposal may be left off or kept back. AT_BANK: the bank may have its file. UNCHANGED: it is paid as ordered.',
          }),
        }),
      )
      .meta({ description: 'The bills in payment orders that the change concerns.' }),
    months: z.array(
      z.strictObject({
        partnerOrgId: id.nullable(),
        billYearMonth: month,
        state: z.enum(PLANNED_STATES).meta({
          description:
            'UNPAID and PAID months change at once; IN_ORDER and NO_PARTNER months change later. KEPT: a bill that was sent or imported takes precedence over the plan.',
        }),
        before: money.nullable().meta({ description: 'The rent of our bill. Null: no bill.' }),
        after: money.nullable(),
      }),
    ),
  }),
);

async function viewOf(db: Db, change: PlanChange) {
  const { outcome, after, months, paidBeyondEnd: paid } = change;
  const orders = await listEffectsOnOrders(db, change);
  return { ...after, outcome, months, addedRent: addedRent(months), paidBeyondEnd: paid, orders };
}

const stationOf = (path: { readonly id: string }) => ({ platformStationId: String(BigInt(path.id)) });

const showPlan = show('GET /own-stations/{id}/rent-plan', {
  id: 'showRentPlan',
  summary: 'Show the rent plan of one of our stations',
  duties: ['platform'],
  ids: { id: notFound },
  answer: namedSchema('RentPlan', z.strictObject(planFields)),
  async read({ store }, { path }) {
    const { platformStationId } = stationOf(path);
    if ((await listPlatformStationIds(store, [platformStationId])).length === 0) throw notFound(path.id);
    const plan = planIn((await listPlans(store, [platformStationId])).get(platformStationId));
    return plan ?? { rows: [], billFromMonth: defaultBillFromMonth(await readCurrentMonth(store)) };
  },
});

const previewChange = command('POST /own-stations/{id}/rent-plan-previews', {
  id: 'previewRentPlan',
  summary: 'Show which of our bills a rent plan would create, change or remove',
  role: 'clerk',
  duties: ['platform'],
  ids: { id: notFound },
  body: planBody,
  answer: planChange,
  run: async ({ store }, body, { path }) =>
    viewOf(store, unlessRefused(await previewPlans(store, [{ ...stationOf(path), ...body }]))),
});

const change = command('POST /own-stations/{id}/rent-plan', {
  id: 'changeRentPlan',
  summary: 'Enter, change or remove the rent plan of one of our stations',
  role: 'clerk',
  duties: ['platform'],
  ids: { id: notFound },
  body: planBody.extend({
    basedOn: confirms(['PLAN_NOT_SEEN'], editedPlan, `${EDITED_PLAN} Needed to change or remove a plan.`),
    reason: reasonForAudit.optional(),
  }),
  answer: planChange,
  run: async ({ store }, { reason, ...body }, call) =>
    viewOf(
      store,
      await changePlan(store, { ...stationOf(call.path), ...body }, authorOf(call, reason), () =>
        checkReason(call.request, reason),
      ),
    ),
});

export const RENT_PLAN_ROUTES = [showPlan, previewChange, change] as const;
