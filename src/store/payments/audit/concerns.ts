/** Stores and reads the concerns of a version. The caller of a write has locked the order. */

import { maskCardNumbers } from '../../../domain/masked.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import {
  CONCERN_REASONS,
  type Concern,
  type ConcernFigures,
} from '../../../domain/payments/audit/concern.ts';
import { personOf } from '../../../domain/users/user-name.ts';
import type { Db } from '../../db.ts';
import { OrderConcern } from '../../entities/order-audit.ts';
import { type AuditPlan, AuditPlanTable, OrderBill } from '../../entities/payment.ts';
import { AS, alias, insertInto, pick, picked, sql } from '../../statement.ts';

const bill = alias(OrderBill, 'o');
const concern = alias(OrderConcern, 'c');
const ofBill = picked(OrderConcern, 'of_bill');
const plan = alias(AuditPlanTable, 'plan');

export async function listConcerns(
  db: Db,
  orderBillIds: readonly string[],
): Promise<(Concern & { readonly isLate: number })[]> {
  if (orderBillIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(concern, 'orderBillId', 'reason', 'cause', 'fact', 'isLate')},
               ${pick(concern, 'subject', 'was', 'now', 'actor', 'note', 'settledFor')}
          FROM ${concern.by('PRIMARY')} WHERE ${concern.orderBillId} IN (${orderBillIds})`,
  );
}

export async function insertConcerns(
  db: Db,
  paymentOrderVersionId: string,
  concerns: readonly Concern[],
  when: 'before the audit' | 'late',
): Promise<void> {
  // A reason that an earlier release has stored may quote a card number (SEC-5).
  const rows = concerns.map((one) => ({
    ...one,
    note: one.note && maskCardNumbers(one.note),
    settledFor: one.settledFor && personOf(one.settledFor),
    paymentOrderVersionId,
    isLate: when === 'late' ? 1 : 0,
  }));
  if (rows.length > 0)
    await db.changeExactly(rows.length, 'storing concerns', insertInto(OrderConcern, rows));
}

/**
 * Reads all concerns of the plan's version. Pages read the stored result instead.
 * @param terms by default those that the plan has
 */
export async function sumConcerns(
  db: Db,
  ofPlan: AuditPlan,
  terms = ofPlan.concerns?.terms ?? [],
): Promise<ConcernFigures> {
  const rows = await db.many(
    sql`SELECT ${pick(ofBill, 'reason', 'isLate', 'settledFor')}, COUNT(*) ${AS.text('bills')}, SUM(of_bill.facts) ${AS.text('facts')},
               SUM(${bill.amount}) ${AS.text('amount')}
          FROM (SELECT ${pick(concern, 'reason', 'isLate', 'orderBillId')}, COUNT(*) ${AS.text('facts')},
                       IF(COUNT(*) = 1, MAX(${concern.settledFor}), NULL) ${AS.textOrNull('settledFor')}
                  FROM ${concern.by('idx_order_concern_version')}
                 WHERE ${concern.paymentOrderVersionId} = ${ofPlan.paymentOrderVersionId} GROUP BY 1, 2, 3) of_bill
          STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${ofBill.orderBillId} GROUP BY 1, 2, 3`,
  );
  rows.sort((one, other) => CONCERN_REASONS.indexOf(one.reason) - CONCERN_REASONS.indexOf(other.reason));
  const { seen = [], late = [] } = Object.groupBy(rows, ({ isLate }) => (isLate === 1 ? 'late' : 'seen'));
  const sums = (some: typeof rows) =>
    [...Map.groupBy(some, ({ reason }) => reason)].map(([reason, parts]) => ({
      reason,
      bills: parts.reduce((sum, { bills }) => sum + Number(bills), 0),
      amount: moneyText(sumOf(parts.map(({ amount }) => amount))),
    }));
  const ofTerms = {
    reason: 'PARTNER_TERMS_CHANGED',
    bills: ofPlan.billCount,
    amount: ofPlan.amount,
  } as const;
  return {
    factCount: seen.reduce((sum, { facts }) => sum + Number(facts), terms.length),
    reasons: [...sums(seen), ...(terms.length === 0 ? [] : [ofTerms])],
    leftOff: sums(late),
    settled: seen.flatMap((one) =>
      one.settledFor === null ? [] : { ...sums([one])[0]!, settledFor: one.settledFor },
    ),
    terms,
    proof: ofPlan.concerns?.proof ?? null,
  };
}

export async function findConcernFigures(db: Db, versionId: string): Promise<ConcernFigures | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(plan, 'concerns')} FROM ${plan} WHERE ${plan.paymentOrderVersionId} = ${versionId}`,
  );
  return found?.concerns ?? null;
}
