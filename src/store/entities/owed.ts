/** The owners' accounts, and clerks' decisions about them. They are written under the guard of their station (OWE-8). */
import { p } from '@mikro-orm/core';
import type { DecisionKind, OwedReason } from '../../domain/owed/owed-words.ts';
import type { BillChange } from '../../domain/owed/plan-decision.ts';
import type { Carried, DecidedItem, LastPayment, StoredLimits } from '../../domain/owed/roof-books.ts';
import type { SettlementStatus } from '../../domain/payments/overpayments/overpayment.ts';
import { createdAt, digest, flag, id, instant, money, month, sumOfMoney, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export interface StoredOwner {
  readonly ownerId: string;
  /** Only of an owner whose sale was taken back. The station's history has the other names. */
  readonly householdName?: string | null;
  readonly lastPayment: LastPayment | null;
}

/** The result of a station's last calculation. Only `crossings`, the limits of OWE-4, cannot be calculated again. */
export const OwedStation = defineTable({
  name: 'OwedStation',
  tableName: 'owed_station',
  properties: {
    platformStationId: id().primary().autoincrement(false),
    owners: p.json<readonly StoredOwner[]>(),
    /** Of its rows in `owed_part` and `covered_month`. */
    partsDigest: digest(),
    crossings: p.json<StoredLimits>().nullable(),
    carried: p.json<Carried>().nullable(),
  },
});

/** An open item of an owner's account. The columns are those of `OpenItem`. */
export const StoredOpenItem = defineTable({
  name: 'StoredOpenItem',
  tableName: 'owed_part',
  indexes: [
    {
      name: 'idx_owed_part_sums',
      properties: ['reason', 'partnerOrgId', 'projectCompanyId', 'dueMonth', 'amount'],
    },
    { name: 'idx_owed_part_work', properties: ['workMonth', 'reason', 'dueMonth', 'ownerId', 'amount'] },
  ],
  properties: {
    platformStationId: id().primary().autoincrement(false),
    partNo: p.integer().unsigned().primary().autoincrement(false),
    ownerId: id(),
    partnerOrgId: id(),
    projectCompanyId: id(),
    billYearMonth: month(),
    dueMonth: month(),
    workMonth: month().nullable(),
    reason: text(24).$type<OwedReason>(),
    amount: sumOfMoney(),
  },
});

/** Rent of a month that this partner's money covers through a bill of another month (PAY-8). */
export const CoveredMonth = defineTable({
  name: 'CoveredMonth',
  tableName: 'covered_month',
  properties: {
    platformStationId: id().primary().autoincrement(false),
    billYearMonth: month().primary(),
    partnerOrgId: id().primary().autoincrement(false),
    amount: sumOfMoney(),
  },
});

/** A request to calculate many stations again. The row is deleted when that is done. */
export const OwedWalk = defineTable({
  name: 'OwedWalk',
  tableName: 'owed_walk',
  properties: {
    id: id().primary(),
    /**
     * UPGRADE: the first calculation of a partner's stations. TERMS: its terms have changed. ACCOUNTS: a paying account
     * has changed.
     */
    cause: text(16).$type<'UPGRADE' | 'TERMS' | 'ACCOUNTS'>(),
    /** The partner, or with ACCOUNTS the project company. */
    subjectId: id(),
    /** The last station that is marked. */
    reached: id().defaultRaw('0'),
    createTime: createdAt(),
  },
});

/** A clerk's request and a second person's decision (OWE-6). */
export const OwnerDecision = defineTable({
  name: 'OwnerDecision',
  tableName: 'owner_decision',
  indexes: [
    { name: 'idx_owner_decision_journaled', properties: ['kind', 'journaled', 'status'] },
    { name: 'idx_owner_decision_station', properties: ['platformStationId', 'status'] },
    { name: 'idx_owner_decision_status', properties: ['status'] },
  ],
  properties: {
    id: id().primary(),
    platformStationId: id(),
    ownerId: id(),
    /** The owner's name at the request. */
    householdName: text(64).nullable(),
    kind: text(16).$type<DecisionKind>(),
    amount: money(),
    partReason: text(24).$type<OwedReason>().nullable(),
    billYearMonth: month().nullable(),
    untilMonth: month().nullable(),
    /** Both as they were at the request, and then at the approval. */
    parts: p.json<readonly DecidedItem[]>(),
    bills: p.json<readonly BillChange[]>(),
    /** If set, this row undoes that one, and decides nothing itself. */
    undoesDecisionId: id().nullable(),
    reason: text(255),
    status: text(16).$type<SettlementStatus>(),
    requestedBy: text(80),
    createTime: createdAt(),
    decidedBy: text(80).nullable(),
    decidedTime: instant().nullable(),
    decisionReason: text(255).nullable(),
    /** Of a refund: the payment journal has its line (JRN-1). */
    journaled: flag(),
  },
});

/** A push with which a decision has entered missing bills (OWE-15). */
export const EnteredPush = defineTable({
  name: 'EnteredPush',
  tableName: 'entered_push',
  indexes: [{ name: 'idx_entered_push_decision', properties: ['decisionId'] }],
  properties: { pushId: id().primary().autoincrement(false), decisionId: id() },
});
