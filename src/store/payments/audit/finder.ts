/** The common form of the statements that find concerns (AUD-1). */

import type { Concern, ConcernReason, NO_DETAILS } from '../../../domain/payments/audit/concern.ts';
import type { ConcernCause } from '../../../domain/payments/audit/concern-causes.ts';
import type { Db } from '../../db.ts';
import { PartnerBill } from '../../entities/income.ts';
import { OrderBill } from '../../entities/payment.ts';
import { PaymentFact } from '../../entities/payment-result.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { AS, alias, type Statement, sql } from '../../statement.ts';
import type { AuditedBill } from './standings.ts';

/** The order's bill that a finder looks at. */
export const auditedBill = alias(OrderBill, 'o');
export const proposal = alias(PartnerBill, 'proposal');
const laterBill = alias(OrderBill, 'later_bill');
const laterPayment = alias(PaymentFact, 'later_payment');

export interface Finder extends Partial<Record<keyof typeof NO_DETAILS, Statement>> {
  readonly reason: ConcernReason | Statement;
  readonly cause: ConcernCause | Statement;
  readonly fact: Statement;
  /** Gives one row for each fact about `auditedBill`. */
  readonly joins: Statement;
  readonly rare?: RareFacts;
  /** Selects the further members of `FoundConcern`. */
  readonly evidence?: Statement;
}

/** A concern about a failed or returned payment has further members, with which the bank statements may resolve it. */
export interface FoundConcern extends Concern {
  readonly failedBillId?: string | null;
  /** 1: the statement lines of the failure are matched. */
  readonly isMatched?: string | number | null;
  /** The day of the last of these lines. */
  readonly matchedDay?: string | null;
}

/** Facts of which a company usually has few. Reading them all is then cheaper than a look-up for each bill. */
export interface RareFacts {
  readonly key: 'platformStationId' | 'partnerBillId' | 'orderBillId';
  /** Has the key of every bill that the finder could find. */
  readonly column: Statement;
  /** @param oldestMonth of the bills that are searched */
  readonly from: (versionId: string, oldestMonth: string) => Statement;
}

/** A search through bills of one version, in one or more steps. It reads each kind of rare facts only once. */
export interface Search {
  readonly versionId: string;
  /** The bills of all steps. */
  readonly billCount: number;
  /** By statement. Null: there are more facts than bills. */
  readonly rareKeys: Map<string, ReadonlySet<string> | null>;
}

export function beginSearch(versionId: string, billCount: number): Search {
  return { versionId, billCount, rareKeys: new Map() };
}

async function narrowBills(
  db: Db,
  { key, column, from }: RareFacts,
  bills: readonly AuditedBill[],
  { versionId, billCount, rareKeys }: Search,
): Promise<readonly AuditedBill[]> {
  const [oldestMonth] = bills.map((bill) => bill.billYearMonth).sort();
  const statement = sql`SELECT ${column} ${AS.text('id')} FROM ${from(versionId, oldestMonth!)} LIMIT ${billCount}`;
  const name = JSON.stringify([statement.text, statement.values]);
  if (!rareKeys.has(name)) {
    const facts = await db.many(statement);
    rareKeys.set(name, facts.length === billCount ? null : new Set(facts.map(({ id }) => id)));
  }
  const keys = rareKeys.get(name);
  return keys ? bills.filter((bill) => keys.has(bill[key])) : bills;
}

/** @param bills at least one */
export async function runFinder(
  db: Db,
  finder: Finder,
  bills: readonly AuditedBill[],
  search: Search,
): Promise<FoundConcern[]> {
  const candidates = finder.rare ? await narrowBills(db, finder.rare, bills, search) : bills;
  if (candidates.length === 0) return [];
  const orderBillIds = candidates.map((bill) => bill.orderBillId);
  const asText = (value: Statement | undefined) => (value === undefined ? sql`NULL` : sql`CONCAT(${value})`);
  return db.many<FoundConcern>(
    sql`SELECT ${auditedBill.id.as('orderBillId')}, ${finder.reason} ${AS.text('reason')}, ${finder.cause} ${AS.text('cause')},
               ${asText(finder.fact)} ${AS.text('fact')}, ${asText(finder.subject)} ${AS.textOrNull('subject')},
               ${asText(finder.was)} ${AS.textOrNull('was')}, ${asText(finder.now)} ${AS.textOrNull('now')},
               ${asText(finder.actor)} ${AS.textOrNull('actor')}, ${asText(finder.note)} ${AS.textOrNull('note')},
               ${asText(finder.settledFor)} ${AS.textOrNull('settledFor')}
               ${finder.evidence === undefined ? sql`` : sql`, ${finder.evidence}`}
          FROM ${auditedBill.by('PRIMARY')} ${finder.joins} WHERE ${auditedBill.id} IN (${orderBillIds})`,
  );
}

/** No order that was submitted after this time has paid the station. The audit of an older order has not seen the fact. */
export function isUnpaidSince(time: Statement): Statement {
  return sql`(SELECT 1 FROM ${laterBill.by('idx_order_bill_station')}
    STRAIGHT_JOIN ${laterPayment.by('idx_payment_partner_bill')}
       ON ${laterPayment.partnerBillId} = ${laterBill.partnerBillId} AND ${laterPayment.orderBillId} = ${laterBill.id}
    WHERE ${laterBill.platformStationId} = ${auditedBill.platformStationId}
      AND ${laterBill.partnerOrgId} = ${auditedBill.partnerOrgId} AND ${laterBill.createTime} > ${time} LIMIT 1) IS NULL`;
}

/** Limits a finder to the proposals and raised bills that pay more than their own month's rent. Its joins can use `proposal`. */
export function forLargerProposals(finder: Finder): Finder {
  return {
    ...finder,
    joins: sql`STRAIGHT_JOIN ${proposal.by('PRIMARY')} ON ${proposal.id} = ${auditedBill.partnerBillId}
      AND ${payableValueOf(proposal)} > ${proposal.rent} ${finder.joins}`,
  };
}
