/** Runs of the inspection, with the result and the findings of each rule (INV-1). */

import { p } from '@mikro-orm/core';
import type { InspectionScope } from '../../domain/inspection/inspection.ts';
import type { InspectionMemory } from '../../domain/inspection/round.ts';
import { counter, createdAt, id, instant, json, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const InspectionRun = defineTable({
  name: 'InspectionRun',
  tableName: 'inspection_run',
  indexes: [{ name: 'idx_inspection_end', properties: ['endedTime'] }],
  properties: {
    id: id().primary(),
    /** The cause of the run: SCHEDULE, or HAND for a person's request. */
    trigger: text(16).fieldName('run_trigger'),
    startedTime: createdAt(),
    endedTime: instant().nullable(),
    checkedRules: counter(),
    /** EVERYTHING, or CHANGES: only the data that has changed since the previous run. */
    scope: text(12).$type<InspectionScope>().default('EVERYTHING'),
    /** Since this time, every rule has checked all data. Like the next column, only in an ended run of changes. */
    everythingTime: instant().nullable(),
    /** The share of the rules that have checked all data in the current round. */
    roundPercent: p.integer().nullable(),
    /** Removed when a later run has taken it over. */
    memory: p.json<InspectionMemory>().nullable(),
  },
});

/** `outcome` is OK, FINDINGS, or BROKEN if the check itself failed. The other rules are checked all the same. */
export const InspectionResult = defineTable({
  name: 'InspectionResult',
  tableName: 'inspection_result',
  properties: {
    runId: id().primary(),
    ruleCode: text(48).primary(),
    outcome: text(12),
    findingCount: p.integer().default(0),
    tookMs: p.integer().default(0),
    errorMessage: text(1000).nullable(),
  },
});

/** A violation of a rule. The target is the thing that violates it, such as a task or a bill. */
export const InspectionFinding = defineTable({
  name: 'InspectionFinding',
  tableName: 'inspection_finding',
  indexes: [{ name: 'idx_finding_run', properties: ['runId', 'ruleCode', 'id'] }],
  properties: {
    id: id().primary(),
    runId: id(),
    ruleCode: text(48),
    targetType: text(40),
    targetId: text(120),
    detail: json(),
    createTime: createdAt(),
  },
});
