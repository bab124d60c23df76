/** Plans that end soon, and plans with months without a partner (PLN-8). */
import { countPlans } from '../../store/rent-plans/rent-plans.ts';
import { counted, type InboxSource } from '../overview/inbox/source.ts';

export const RENT_PLAN_SOURCES = (
  [
    ['ENDING', 'CLERK', 'ending within three months', '个租金计划将在三个月内到期'],
    ['NO_PARTNER', 'OPERATOR', 'with months that have no partner', '个租金计划有账期没有合作方'],
  ] as const
).map(
  ([notice, actor, en, zh]): InboxSource => ({
    code: `RENT_PLANS_${notice}`,
    actor,
    words: counted('rent plan', en, zh),
    read: async ({ store }) => ({
      count: await countPlans(store, notice),
      to: `/households?rentPlan=${notice}`,
    }),
  }),
);
