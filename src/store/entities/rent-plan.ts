/** A station's rent plan. It is written under the station's guard, and keeps its row when it is removed (PLN-1). */
import { p } from '@mikro-orm/core';
import type { PlanRow } from '../../domain/rent-plans/rent-plan.ts';
import { createdAt, id, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const RentPlanTable = defineTable({
  name: 'RentPlan',
  tableName: 'rent_plan',
  indexes: [
    { name: 'idx_rent_plan_due', properties: ['dueMonth'] },
    { name: 'idx_rent_plan_waiting', properties: ['waitingMonths'] },
    { name: 'idx_rent_plan_end', properties: ['lastDay'] },
    { name: 'idx_rent_plan_partner', properties: ['lacksPartner'] },
  ],
  properties: {
    platformStationId: id().primary().autoincrement(false),
    planRows: p.json<readonly PlanRow[]>(),
    billFromMonth: month(),
    /** Of the last row. Null without rows. */
    lastDay: text(10).nullable(),
    /** When this month has begun, the job checks the bills from it on. Null: the plan has ended. */
    dueMonth: month().nullable(),
    /** The first months, with commas, that an order has kept from following the plan. */
    waitingMonths: text(255).nullable(),
    /** 1: at its last check, the plan had rent for the current month, and the station had no partner. */
    lacksPartner: p.tinyint(),
    changedBy: text(80),
    reason: text(500).nullable(),
    changeTime: createdAt(),
  },
});
