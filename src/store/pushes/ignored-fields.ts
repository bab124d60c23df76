/**
 * Statements on the ignored fields of pushes, and on the clerks' answers about them (ING-15, VER-34).
 *
 * The answers stand with those about the columns of files, in one row for each partner and field. Until it is answered,
 * the row has the id of the push that first had a number in the field.
 */
import { PAYMENT_STATUSES } from '../../domain/ledger/payment-status.ts';
import { FIELD_ANSWERS, type FieldAnswer } from '../../domain/pushes/field-answers.ts';
import { IGNORED_FIELDS_MAX, type IgnoredField } from '../../domain/pushes/ignored-fields.ts';
import type { Db } from '../db.ts';
import { AssignedHeading } from '../entities/import.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { Push } from '../entities/push.ts';
import { AS, alias, assign, insertInto, is, isNot, pick, sql } from '../statement.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const field = alias(AssignedHeading);
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'o');
const push = alias(Push, 'p');

const KIND = 'pushed-fields';
const IS_OPEN = sql`${field.kind} = ${KIND} AND ${isNot(field.assignedTo, FIELD_ANSWERS)}`;
const ofFields = (partnerOrgId: string, names: readonly string[]) =>
  sql`${field.kind} = ${KIND} AND ${field.partnerOrgId} = ${partnerOrgId} AND ${field.heading} IN (${names})`;

/** By name. Null: the question is open. A field that was never asked about has no entry. */
export type FieldAnswers = ReadonlyMap<string, FieldAnswer | null>;

const LOCKS = { none: sql``, shared: sql`LOCK IN SHARE MODE`, exclusive: sql`FOR UPDATE` };
export type AnswerLock = keyof typeof LOCKS;

export async function readFieldAnswers(
  db: Db,
  partnerOrgId: string,
  names: readonly string[],
  lock: AnswerLock = 'none',
): Promise<FieldAnswers> {
  if (names.length === 0) return new Map();
  const rows = await db.many(sql`SELECT ${pick(field, 'heading', 'assignedTo')} FROM ${field}
      WHERE ${ofFields(partnerOrgId, names)} ORDER BY ${field.heading} ${LOCKS[lock]}`);
  return new Map(
    rows.map((row) => [row.heading, FIELD_ANSWERS.find((one) => one === row.assignedTo) ?? null]),
  );
}

/**
 * A partner's open questions are limited, because its program chooses the names. The bills of a further field wait all
 * the same, and its push can be answered. A question or answer that exists stays as it is.
 */
export async function askAboutFields(
  db: Db,
  partnerOrgId: string,
  pushId: string,
  names: readonly string[],
): Promise<void> {
  if (names.length === 0) return;
  const { open } = await db.one(sql`SELECT COUNT(*) ${AS.numeric('open')} FROM ${field}
      WHERE ${IS_OPEN} AND ${field.partnerOrgId} = ${partnerOrgId}`);
  const asked = names.slice(0, Math.max(0, IGNORED_FIELDS_MAX - Number(open)));
  if (asked.length > 0) await insertMissing(db, partnerOrgId, asked, pushId);
}

/** Gives each field a row, and locks it. @returns the answers */
export async function lockFieldAnswers(
  db: Db,
  partnerOrgId: string,
  pushId: string,
  names: readonly string[],
): Promise<FieldAnswers> {
  await insertMissing(db, partnerOrgId, names, pushId);
  return readFieldAnswers(db, partnerOrgId, names, 'exclusive');
}

async function insertMissing(db: Db, partnerOrgId: string, names: readonly string[], pushId: string) {
  const rows = names.toSorted().map((heading) => ({ kind: KIND, partnerOrgId, heading, assignedTo: pushId }));
  await db.change(
    sql`${insertInto(AssignedHeading, rows)} ON DUPLICATE KEY UPDATE ${field.assignedTo} = ${field.assignedTo}`,
  );
}

export async function writeFieldAnswer(
  db: Db,
  partnerOrgId: string,
  name: string,
  answer: FieldAnswer,
): Promise<void> {
  await db.changeExactly(
    1,
    'answering about a field',
    sql`UPDATE ${field} SET ${assign(field, { assignedTo: answer })} WHERE ${ofFields(partnerOrgId, [name])}`,
  );
}

/** The open questions of each push that has asked some, oldest first. A partner that pays by itself gets no verdicts. */
export function listOpenFieldQuestions(db: Db, limit: number) {
  return db.many(sql`SELECT ${pick(push, 'pushId', 'acceptedAt')}, ${partner.name.as('partnerName')}, q.fields ${AS.numeric('fields')}
      FROM (SELECT CAST(${field.assignedTo} AS UNSIGNED) AS askedBy, COUNT(*) AS fields FROM ${field}
             WHERE ${IS_OPEN} GROUP BY 1) q
      STRAIGHT_JOIN ${push.by('PRIMARY')} ON ${push.pushId} = q.askedBy
      STRAIGHT_JOIN ${partner.by('PRIMARY')} ON ${partner.partnerOrgId} = ${push.partnerOrgId}
      WHERE ${partner.paymentFlow} IS NULL OR ${isNot(partner.paymentFlow, 'DISABLED')}
      ORDER BY ${push.pushId} LIMIT ${limit}`);
}

export async function readIgnoredFields(db: Db, pushId: string): Promise<readonly IgnoredField[]> {
  const row = await db.maybeOne(sql`SELECT ${pick(push, 'ignoredFields')} FROM ${push.by('PRIMARY')}
      WHERE ${push.pushId} = ${pushId}`);
  return row?.ignoredFields ?? [];
}

/** Reads nothing for a push without ignored fields. */
export async function readIgnoredFieldsOf(
  db: Db,
  { pushId, ignoredFieldCount }: { readonly pushId: string; readonly ignoredFieldCount: number },
): Promise<readonly IgnoredField[]> {
  return ignoredFieldCount === 0 ? [] : readIgnoredFields(db, pushId);
}

/** A bill that was pushed again keeps its former status until its account is refreshed, so most statuses count. */
const OPEN_STATUSES = PAYMENT_STATUSES.filter((status) => status !== 'PAID' && status !== 'NOT_APPLICABLE');

/** The partner's unverified bills that have a number in an ignored field, if their stations are mapped. */
export async function listMarkedBills(db: Db, partnerOrgId: string) {
  const rows = await db.many(sql`SELECT ${bill.id.as('partnerBillId')}, ${pick(mapping, 'platformStationId')},
           ${pick(bill, 'partnerOrgId', 'billYearMonth', 'pushId', 'ignoredMarks')}
      FROM ${bill.by('idx_partner_bill_status')}
      STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${bill.customerAccountId}
      STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
         ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
      WHERE ${is(bill.paymentStatus, OPEN_STATUSES)} AND ${bill.partnerOrgId} = ${partnerOrgId}
        AND ${bill.ignoredMarks} IS NOT NULL AND ${is(bill.partnerQueryStatus, 'NOT_VERIFIED')} AND ${bill.delFlag} = 0
      ORDER BY ${mapping.platformStationId}, ${bill.billYearMonth}`);
  return rows.flatMap(({ platformStationId, ...row }) =>
    platformStationId === null ? [] : { ...row, platformStationId },
  );
}
