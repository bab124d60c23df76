/** Settlements of overpayments. They are written under the guard of their platform station (OVP-2). */
import type {
  OffsetWarning,
  SettlementKind,
  SettlementStatus,
} from '../../domain/payments/overpayments/overpayment.ts';
import { createdAt, flag, id, instant, json, money, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** A clerk's request and a second person's decision. Only its entries count in amounts. */
export const OverpaymentSettlement = defineTable({
  name: 'OverpaymentSettlement',
  tableName: 'overpayment_settlement',
  indexes: [
    { name: 'idx_settlement_station', properties: ['platformStationId', 'status'] },
    { name: 'idx_settlement_status', properties: ['status'] },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    platformStationId: id(),
    /** The overpaid bill. */
    partnerBillId: id(),
    billYearMonth: month(),
    kind: text(16).$type<SettlementKind>(),
    amount: money(),
    /** The month against which an offset counts. Null for the other kinds. */
    offsetMonth: month().nullable(),
    /** If set, this settlement books the opposite of that one. */
    undoesSettlementId: id().nullable(),
    /** As they were at the request, and then at the approval. */
    warnings: json().$type<OffsetWarning[]>(),
    reason: text(255),
    status: text(16).$type<SettlementStatus>(),
    requestedBy: text(80),
    createTime: createdAt(),
    decidedBy: text(80).nullable(),
    decidedTime: instant().nullable(),
    decisionReason: text(255).nullable(),
  },
});

/** A booked change of a month's paid or written-off amount. A row never changes. An offset has one for each month. */
export const SettlementEntry = defineTable({
  name: 'SettlementEntry',
  tableName: 'settlement_entry',
  indexes: [
    { name: 'idx_settlement_entry_journaled', properties: ['journaled', 'kind'] },
    { name: 'idx_settlement_entry_month', properties: ['platformStationId', 'billYearMonth'] },
  ],
  properties: {
    id: id().primary(),
    /** Null: a reversal or a correction has reduced a write-off (OVP-5). */
    settlementId: id().nullable(),
    kind: text(16).$type<SettlementKind>(),
    partnerOrgId: id(),
    platformStationId: id(),
    billYearMonth: month(),
    partnerBillId: id(),
    paidChange: money(),
    writtenOffChange: money(),
    /** 1: the payment journal has it. */
    journaled: flag(),
    createTime: createdAt(),
  },
});
