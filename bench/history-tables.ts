/** The tables to which each month adds rows that stay. */

import {
  BankDay,
  BankLine,
  BankSignOff,
  BankStatementFile,
  JournalLine,
} from '../src/store/entities/bank.ts';
import { BulkAction, BulkActionItem } from '../src/store/entities/bulk.ts';
import { BillSnapshot, IncomeDifference, ProjectIncomeDifference } from '../src/store/entities/difference.ts';
import { DifferingOrderBill, DifferingVerification } from '../src/store/entities/differing-bill.ts';
import { OperationAudit, Task } from '../src/store/entities/engine.ts';
import { FileImport } from '../src/store/entities/import.ts';
import { PartnerAccountLog, PartnerBill, PlatformBill } from '../src/store/entities/income.ts';
import { StatementEntry } from '../src/store/entities/monthly-statement.ts';
import { PushNumber } from '../src/store/entities/numbers.ts';
import { OrderAudit, OrderConcern, OwnBillEntry } from '../src/store/entities/order-audit.ts';
import { OrderPaidSum, OrderVersionFigures } from '../src/store/entities/order-figures.ts';
import {
  AsyncOperationLog,
  AuditPlanTable,
  BillLock,
  OrderBill,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../src/store/entities/payment.ts';
import { PaymentBatch, PaymentTransfer } from '../src/store/entities/payment-batch.ts';
import {
  OrderBillNames,
  PaymentList,
  PaymentListCompany,
  PaymentListLine,
} from '../src/store/entities/payment-list.ts';
import { PaymentEvent, PaymentFact, PaymentFailure } from '../src/store/entities/payment-result.ts';
import { Push, PushCompletion, PushMonth } from '../src/store/entities/push.ts';
import { SelectionSessionBill, SelectionSessionTable } from '../src/store/entities/selection.ts';
import { SelectionFigures } from '../src/store/entities/selection-figures.ts';
import { UnmatchedResult } from '../src/store/entities/unmatched-result.ts';
import type { Table } from '../src/store/statement.ts';

/** @param column its values grow with the months, so it shows which rows are of the last one */
function by<Name extends string>(column: Name, tables: readonly Table<Partial<Record<Name, unknown>>>[]) {
  return tables.map((table) => ({ table: table as Table<Record<string, unknown>>, column }));
}

export const MONTHLY_TABLES = [
  ...by('createTime', [
    PlatformBill,
    OwnBillEntry,
    PartnerBill,
    IncomeDifference,
    PartnerAccountLog,
    BulkAction,
    SelectionSessionTable,
    SubmitBatchTable,
    OrderAudit,
    PaymentList,
    UnmatchedResult,
    BankLine,
    FileImport,
    OperationAudit,
    Task,
    PaymentOrderTable,
    PaymentOrderVersionTable,
    OrderBill,
    AuditPlanTable,
    BillLock,
    BillSnapshot,
    PaymentEvent,
    PaymentFact,
    PaymentFailure,
    AsyncOperationLog,
  ]),
  ...by('acceptedAt', [Push]),
  ...by('verifiedTime', [DifferingVerification]),
  ...by('signedTime', [BankSignOff]),
  ...by('day', [BankDay, JournalLine]),
  ...by('lastDay', [BankStatementFile]),
  ...by('bookedMonth', [StatementEntry]),
  ...by('shareMonth', [ProjectIncomeDifference]),
  ...by('billYearMonth', [BulkActionItem, SelectionSessionBill, PushMonth]),
  ...by('pushId', [PushCompletion, PushNumber]),
  ...by('sessionId', [SelectionFigures]),
  ...by('paymentOrderId', [OrderPaidSum, PaymentBatch, PaymentTransfer]),
  ...by('paymentOrderVersionId', [
    DifferingOrderBill,
    OrderBillNames,
    OrderConcern,
    OrderVersionFigures,
    PaymentListCompany,
    PaymentListLine,
  ]),
];
