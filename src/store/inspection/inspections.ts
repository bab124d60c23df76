/**
 * Statements on inspections: their runs, the result of each rule, and the findings (INV-1).
 *
 * A run checks the consistency rules, either for all data or for recent changes (its scope). It goes through
 * `beginInspection`, `setCheckedRules` and `saveInspectionResults`. A finding is one violation of a rule.
 */

import { inSteps } from '../../domain/in-steps.ts';
import type {
  Finding,
  FindingReference,
  InspectionScope,
  InspectionTrigger,
  RuleOutcome,
  RuleResult,
} from '../../domain/inspection/inspection.ts';
import type { InspectionMemory, progressOf } from '../../domain/inspection/round.ts';
import type { Db } from '../db.ts';
import { InspectionFinding, InspectionResult, InspectionRun } from '../entities/inspection.ts';
import { wanted } from '../ledger/bill-page.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { stationsOfSelection } from '../lists/of-stations.ts';
import type { Page } from '../lists/page.ts';
import { AS, alias, insertInto, is, narrowed, type Picked, pick, type Statement, sql } from '../statement.ts';

// An alias without an SQL name writes its columns without a prefix. It is for statements on a single table.
const earlierRun = alias(InspectionRun, 'earlier');
const findings = alias(InspectionFinding);
const listedFinding = alias(InspectionFinding, 'f');
const inspectionRun = alias(InspectionRun, 'run');
const results = alias(InspectionResult);
const runs = alias(InspectionRun);

const FINDINGS_PER_INSERT = 200;
const FINDINGS_PER_DELETE = 5_000;

/** @returns the run's id */
export async function beginInspection(
  db: Db,
  trigger: InspectionTrigger,
  scope: InspectionScope,
): Promise<string> {
  return db.insert(insertInto(InspectionRun, { trigger, scope, startedTime: sql`NOW(3)` }));
}

/** Records how many rules the run has checked so far, for the progress bar. */
export async function setCheckedRules(db: Db, runId: string, count: number): Promise<void> {
  await db.change(sql`UPDATE ${runs} SET ${runs.checkedRules} = ${count} WHERE ${runs.id} = ${runId}`);
}

/** Stores results and findings and ends the run. Runs in the caller's transaction. */
export async function saveInspectionResults(
  db: Db,
  runId: string,
  ruleResults: readonly RuleResult[],
): Promise<void> {
  for (const result of ruleResults) {
    await db.change(
      insertInto(InspectionResult, {
        runId,
        ruleCode: result.code,
        outcome: result.outcome,
        findingCount: result.findingCount,
        tookMs: result.tookMs,
        errorMessage: result.error,
      }),
    );
    await insertFindings(db, runId, result);
  }
  await db.changeExactly(
    1,
    'ending an inspection',
    sql`UPDATE ${runs} SET ${runs.endedTime} = NOW(3) WHERE ${runs.id} = ${runId} AND ${runs.endedTime} IS NULL`,
  );
}

async function insertFindings(db: Db, runId: string, result: RuleResult): Promise<void> {
  for (const chunk of inSteps(result.findings, FINDINGS_PER_INSERT)) {
    await db.change(
      insertInto(
        InspectionFinding,
        chunk.map((finding) => ({
          runId,
          ruleCode: result.code,
          targetType: finding.targetType,
          targetId: finding.targetId,
          detail: JSON.stringify(finding.detail),
        })),
      ),
    );
  }
}

/** Removes inspections older than the latest `kept` runs, a limited number of rows at a time. */
export async function removeOldInspections(db: Db, kept: number): Promise<void> {
  const oldestKept = await db.maybeOne(
    sql`SELECT ${pick(runs, 'id')} FROM ${runs} ORDER BY ${runs.id} DESC LIMIT 1 OFFSET ${kept - 1}`,
  );
  if (oldestKept === null) return;
  const removeSome = sql`DELETE FROM ${findings} WHERE ${findings.runId} < ${oldestKept.id} ORDER BY ${findings.runId}
    LIMIT ${FINDINGS_PER_DELETE}`;
  while ((await db.change(removeSome)) === FINDINGS_PER_DELETE);
  await db.change(sql`DELETE FROM ${results} WHERE ${results.runId} < ${oldestKept.id}`);
  await db.change(sql`DELETE FROM ${runs} WHERE ${runs.id} < ${oldestKept.id}`);
}

export interface InspectionRunRow
  extends Picked<
    typeof inspectionRun,
    'id' | 'trigger' | 'startedTime' | 'endedTime' | 'checkedRules' | 'roundPercent'
  > {
  readonly scope: InspectionScope;
  /** Every rule has checked all data between this time and this run; null if one never has. */
  readonly everythingTime: string | null;
}

const RUN_COLUMNS = sql`
  ${pick(inspectionRun, 'trigger', 'id', 'startedTime', 'endedTime', 'checkedRules', 'scope', 'roundPercent')},
  COALESCE(${inspectionRun.everythingTime}, (SELECT ${earlierRun.startedTime} startedTime FROM ${earlierRun.by('PRIMARY')}
    WHERE ${earlierRun.id} <= ${inspectionRun.id} AND ${is(earlierRun.scope, 'EVERYTHING')}
      AND ${earlierRun.endedTime} IS NOT NULL
    ORDER BY ${earlierRun.id} DESC LIMIT 1)) ${AS.textOrNull('everythingTime')}`;

/** The latest run that has ended; null if there is none. */
export async function findLatestInspection(db: Db): Promise<InspectionRunRow | null> {
  return db.maybeOne<InspectionRunRow>(
    sql`SELECT ${RUN_COLUMNS} FROM ${inspectionRun.by('PRIMARY')} WHERE ${inspectionRun.endedTime} IS NOT NULL
           ORDER BY ${inspectionRun.id} DESC
      LIMIT 1`,
  );
}

export async function findInspection(db: Db, runId: string): Promise<InspectionRunRow | null> {
  return db.maybeOne<InspectionRunRow>(
    sql`SELECT ${RUN_COLUMNS} FROM ${inspectionRun}
    WHERE ${inspectionRun.id} = ${runId}`,
  );
}

export interface InspectionResultRow extends Picked<typeof results, 'findingCount' | 'tookMs'> {
  readonly code: string;
  readonly outcome: RuleOutcome;
  readonly error: string | null;
}

export async function listInspectionResults(db: Db, runId: string): Promise<InspectionResultRow[]> {
  return db.many<InspectionResultRow>(
    sql`SELECT ${results.ruleCode.as('code')}, ${pick(results, 'outcome', 'findingCount', 'tookMs')},
            ${results.errorMessage.as('error')}
       FROM ${results} WHERE ${results.runId} = ${runId} ORDER BY ${results.ruleCode}`,
  );
}

/** This run, and all others that ended after it began; newest first. */
export async function listRunsSince(db: Db, run: Pick<InspectionRunRow, 'id' | 'startedTime'>) {
  const later = await db.many(
    sql`SELECT ${pick(runs, 'id')} FROM ${runs.by('idx_inspection_end')} WHERE ${runs.endedTime} > ${run.startedTime}`,
  );
  return db.many(
    sql`SELECT ${pick(runs, 'id', 'memory')} FROM ${runs.by('PRIMARY')}
         WHERE ${runs.id} IN (${[run, ...later].map(({ id }) => id)}) ORDER BY ${runs.id} DESC`,
  );
}

/** Stores a run's memory, and removes that of the runs which it has taken over. */
export async function saveMemory(
  db: Db,
  runId: string,
  memory: InspectionMemory,
  earlierIds: readonly string[],
): Promise<void> {
  await db.change(
    sql`UPDATE ${runs.by('PRIMARY')} SET ${runs.memory} = IF(${runs.id} = ${runId}, ${JSON.stringify(memory)}, NULL)
         WHERE ${runs.id} IN (${[runId, ...earlierIds]})`,
  );
}

export async function saveRoundProgress(
  db: Db,
  runId: string,
  { roundPercent, everythingMs }: ReturnType<typeof progressOf>,
): Promise<void> {
  await db.change(
    sql`UPDATE ${runs} SET ${runs.roundPercent} = ${roundPercent},
               ${runs.everythingTime} = FROM_UNIXTIME(${everythingMs} / 1000) WHERE ${runs.id} = ${runId}`,
  );
}

export type ListedFinding = Finding &
  Picked<typeof listedFinding, 'id' | 'runId' | 'ruleCode' | 'createTime'>;

/** Findings of one run, newest first. A run stores at most some hundred findings of each rule. */
export async function listFindings(
  db: Db,
  filter: {
    readonly runId: string;
    readonly ruleCode: string | null;
    readonly stationSelection: string | null;
  },
  page: IdPageRequest,
): Promise<Page<ListedFinding>> {
  const { runId, ruleCode, stationSelection } = filter;
  const filters = [
    sql`${listedFinding.runId} = ${runId}`,
    ruleCode === null ? null : sql`${listedFinding.ruleCode} = ${ruleCode}`,
    stationSelection === null ? null : isAboutSelectedStation(stationSelection),
  ];
  const { ids, nextCursor } = await findIdPage(
    db,
    { from: listedFinding, id: listedFinding.id },
    filters,
    page,
  );
  const items = await loadRows(
    db,
    ids,
    // `narrowed` only gives the compiler more exact types, such as that of the JSON in `detail`.
    narrowed<ListedFinding>(
      sql`SELECT ${pick(listedFinding, 'id', 'runId', 'ruleCode', 'targetType', 'targetId', 'detail', 'createTime')}
            FROM ${listedFinding} WHERE ${listedFinding.id} IN (${ids})`,
    ),
  );
  return { items, nextCursor };
}

/**
 * True if the finding is about a station of the selection, which is a stored list of stations that a user has pasted.
 * `wanted` is the alias of their mappings. The details of a finding name a platform station by its id, and a partner's
 * station by partner and number.
 */
function isAboutSelectedStation(selection: string): Statement {
  // Both sides are compared as text of one collation.
  const detailText = (member: FindingReference) =>
    sql`CAST(JSON_VALUE(${listedFinding.detail}, ${`$.${member}`}) AS CHAR) COLLATE utf8mb4_bin`;
  return sql`(${detailText('platformStationId')} IN
      (SELECT CAST(${wanted.platformStationId} AS CHAR) COLLATE utf8mb4_bin FROM ${stationsOfSelection(selection)})
    OR (${detailText('partnerOrgId')}, ${detailText('partnerStationNo')}) IN
      (SELECT CAST(${wanted.partnerOrgId} AS CHAR) COLLATE utf8mb4_bin, ${wanted.partnerStationNo}
         FROM ${stationsOfSelection(selection)}))`;
}

/** Results of the latest run that has ended; empty if there is none. */
export async function listLatestResults(db: Db): Promise<InspectionResultRow[]> {
  const run = await findLatestInspection(db);
  return run === null ? [] : listInspectionResults(db, run.id);
}
