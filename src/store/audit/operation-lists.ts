/**
 * The list of the audit, newest first. An entry says who (`actor`) did what (`action`) to which id or key (`target`).
 * Its `subject` is the target in readable form: its kind, such as a partner or an order, and its name.
 */

import { actionsOn, type SubjectKind } from '../../domain/audit/operation-subject.ts';
import type { OperationAction } from '../../domain/audit/operation-words.ts';
import { searchTerms } from '../../domain/overview/search-terms.ts';
import { wholeReleaseKey } from '../../domain/payments/locks/lock-release.ts';
import type { Db } from '../db.ts';
import { OperationAudit } from '../entities/engine.ts';
import { PaymentOrderVersionTable } from '../entities/payment.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { OF_STATIONS, targetsOfStations } from '../lists/of-stations.ts';
import { searchOrders } from '../overview/search.ts';
import { alias, joined, narrowed, pick, type Statement, sql } from '../statement.ts';
import { beginningWith } from '../text-in-sql.ts';
import { findSubjects } from './subject-names.ts';

const audit = alias(OperationAudit, 'a');
const version = alias(PaymentOrderVersionTable, 'v');

/** The target of these operations is the id of a partner's bill. Other targets may have the same number. */
const CHANGES_OF_BILLS: readonly OperationAction[] = [
  'BILL_VERIFICATION',
  'DEDUCTION_APPROVE',
  'PROPOSAL_APPROVE',
  'PROPOSAL_APPROVAL_END',
  'KEPT_EXCESS_END',
  'RAISE_SHRINK',
  'DOUBLE_PAYMENT_APPROVE',
  'DOUBLE_PAYMENT_WITHDRAW',
];

/** Properties that are null do not filter. */
export interface OperationFilter {
  readonly actor: string | null;
  readonly action: string | null;
  readonly target: string | null;
  /** Used together with `target`, because different things can have the same number. */
  readonly subjectKind: SubjectKind | null;
  /** The number of a payment order, or a payment reference, as a person has typed it. */
  readonly order: string | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
  /** From this time on; ISO 8601 in UTC. */
  readonly from: string | null;
  /** Before this time. */
  readonly to: string | null;
}

export async function listOperations(db: Db, filter: OperationFilter, page: IdPageRequest) {
  const { actor, action, target, subjectKind, order, stationSelection } = filter;
  const filters = [
    await sinceTime(db, filter.from),
    await beforeTime(db, filter.to),
    target === null ? null : await onTarget(db, target, subjectKind),
    order === null ? null : await onNamedOrders(db, order),
    action === null ? null : sql`${audit.action} = ${action}`,
    actor === null ? null : sql`${audit.actor} = ${actor}`,
  ];
  // `of_stations` has the targets that belong to the selected stations; `is_bill` marks the ids of partners' bills.
  const from =
    stationSelection === null
      ? audit.by(chooseIndex(filter))
      : sql`(${targetsOfStations(stationSelection)}) of_stations
            STRAIGHT_JOIN ${audit.by('idx_audit_target')}
                       ON ${audit.target} = ${OF_STATIONS.target}
                      AND (is_bill = 0 OR ${audit.action} IN (${CHANGES_OF_BILLS}))`;
  const { ids, nextCursor } = await findIdPage(db, { from, id: audit.id }, filters, page);
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(audit, 'id', 'actor', 'action', 'target', 'reason', 'createTime')},
               ${narrowed<{ before: object | null; after: object | null }>(
                 sql`${audit.beforeState.as('before')}, ${audit.afterState.as('after')}`,
               )}
          FROM ${audit} WHERE ${audit.id} IN (${ids})`,
  );
  const subjects = await findSubjects(db, rows);
  return { items: rows.map((row) => ({ ...row, subject: subjects.get(row)! })), nextCursor };
}

function chooseIndex({ target, order, action, actor }: OperationFilter) {
  if ((target ?? order) !== null) return 'idx_audit_target';
  if (action !== null) return 'idx_audit_action';
  return actor === null ? 'PRIMARY' : 'idx_audit_actor';
}

/** The condition for one target. An order also has the entries of its selection sessions and lock releases. */
async function onTarget(db: Db, target: string, kind: SubjectKind | null): Promise<Statement> {
  if (kind === null) return sql`${audit.target} = ${target}`;
  const itself = sql`${audit.target} = ${target} AND ${audit.action} IN (${actionsOn(kind)})`;
  if (kind !== 'ORDER') return itself;
  const versions = await db.many(
    sql`SELECT ${pick(version, 'id', 'sessionId')} FROM ${version} WHERE ${version.paymentOrderId} = ${target}`,
  );
  if (versions.length === 0) return itself;
  const sessions = [...new Set(versions.map(({ sessionId }) => sessionId))];
  // The target of a release is a key of version and reason. With an empty reason, it is the prefix of all of them.
  const releases = versions.map(
    ({ id }) => sql`${audit.target} LIKE ${beginningWith(wholeReleaseKey(id, ''))}`,
  );
  const ofSessions = sql`${audit.target} IN (${sessions}) AND ${audit.action} IN (${actionsOn('SESSION')})`;
  return sql`(${joined([itself, ofSessions, ...releases], ' OR ')})`;
}

async function onNamedOrders(db: Db, typed: string): Promise<Statement> {
  const conditions = [];
  for (const { paymentOrderId } of await searchOrders(db, searchTerms(typed)))
    conditions.push(await onTarget(db, paymentOrderId, 'ORDER'));
  return conditions.length === 0 ? sql`FALSE` : sql`(${joined(conditions, ' OR ')})`;
}

/** Ids grow with time. So a time limit becomes a limit of the id, and the page needs no other index. */
async function sinceTime(db: Db, from: string | null): Promise<Statement | null> {
  if (from === null) return null;
  const first = await findFirstSince(db, from);
  return first === null ? sql`FALSE` : sql`${audit.id} >= ${first}`;
}

async function beforeTime(db: Db, to: string | null): Promise<Statement | null> {
  const first = to === null ? null : await findFirstSince(db, to);
  return first === null ? null : sql`${audit.id} < ${first}`;
}

/** The id of the first entry at or after this time. Null: all entries are older. */
async function findFirstSince(db: Db, instant: string): Promise<string | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(audit, 'id')} FROM ${audit}
         WHERE ${audit.createTime} >= ${instant.replace('T', ' ').replace('Z', '')}
         ORDER BY ${audit.createTime}, ${audit.id} LIMIT 1`,
  );
  return found?.id ?? null;
}
