/**
 * The tables, for SQL text in tests. With them, the compiler finds every use of a column that is renamed.
 *
 *     store.change(sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = NULL`);
 */

import { BulkAction, BulkActionItem } from '../../../src/store/entities/bulk.ts';
import { StationNote, StationSelection } from '../../../src/store/entities/console.ts';
import {
  BillSnapshot,
  IncomeDifference,
  ProjectIncomeDifference,
} from '../../../src/store/entities/difference.ts';
import {
  JobControlTable,
  OperationAudit,
  SchedulerLeader,
  StageControlTable,
  StageSlot,
  StationGuard,
  Task,
  TaskStopRequest,
} from '../../../src/store/entities/engine.ts';
import { Callback, CallbackDelivery, PublishedEvent } from '../../../src/store/entities/event.ts';
import { HouseholdEvent } from '../../../src/store/entities/household-event.ts';
import { FileImport, FileImportRow } from '../../../src/store/entities/import.ts';
import {
  PartnerAccount,
  PartnerAccountLog,
  PartnerBill,
  PlatformAccount,
  PlatformBill,
} from '../../../src/store/entities/income.ts';
import {
  InspectionFinding,
  InspectionResult,
  InspectionRun,
} from '../../../src/store/entities/inspection.ts';
import { Installation } from '../../../src/store/entities/installation.ts';
import { WebhookMessage, WebhookTurn } from '../../../src/store/entities/message.ts';
import { OverpaymentSettlement } from '../../../src/store/entities/overpayment.ts';
import { OwnerDecision } from '../../../src/store/entities/owed.ts';
import {
  PartnerCredentialTable,
  PartnerTable,
  ProjectCompanyTable,
  PropStation,
  RequestNonce,
  StationMappingTable,
} from '../../../src/store/entities/partner.ts';
import {
  AsyncOperationLog,
  AuditPlanTable,
  BillLock,
  OrderBill,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../../../src/store/entities/payment.ts';
import {
  DoublePaymentApproval,
  EarlierPayment,
  PaymentEvent,
  PaymentFact,
  PaymentFailure,
} from '../../../src/store/entities/payment-result.ts';
import {
  AccountOutcome,
  DiffHandover,
  OpenPush,
  Push,
  PushCompletion,
  PushedRow,
  PushedRowPlace,
  PushIdentity,
  PushMonth,
} from '../../../src/store/entities/push.ts';
import { SelectionSessionBill, SelectionSessionTable } from '../../../src/store/entities/selection.ts';
import { UnmatchedResult } from '../../../src/store/entities/unmatched-result.ts';
import { ConsoleSession, ConsoleUserTable, WrongPassword } from '../../../src/store/entities/user.ts';
import { alias, type Statement } from '../../../src/store/statement.ts';

export type AnyTable = Statement;

export const AuditPlans = alias(AuditPlanTable);
export const Audits = alias(OperationAudit);
export const Batches = alias(SubmitBatchTable);
export const BulkActionItems = alias(BulkActionItem);
export const BulkActions = alias(BulkAction);
export const ConsoleSessions = alias(ConsoleSession);
export const Credentials = alias(PartnerCredentialTable);
export const Differences = alias(IncomeDifference);
export const DoublePaymentApprovals = alias(DoublePaymentApproval);
export const HouseholdEvents = alias(HouseholdEvent);
export const OwnerDecisions = alias(OwnerDecision);
export const Settlements = alias(OverpaymentSettlement);
export const EarlierPayments = alias(EarlierPayment);
export const UnmatchedResults = alias(UnmatchedResult);
export const Guards = alias(StationGuard);
export const Handovers = alias(DiffHandover);
export const InspectionFindings = alias(InspectionFinding);
export const InspectionResults = alias(InspectionResult);
export const InspectionRuns = alias(InspectionRun);
export const Installations = alias(Installation);
export const JobControls = alias(JobControlTable);
export const Leaders = alias(SchedulerLeader);
export const Locks = alias(BillLock);
export const ImportRows = alias(FileImportRow);
export const Imports = alias(FileImport);
export const Mappings = alias(StationMappingTable);
export const Messages = alias(WebhookMessage);
export const Nonces = alias(RequestNonce);
export const OpenPushes = alias(OpenPush);
export const OperationLogs = alias(AsyncOperationLog);
export const OrderBills = alias(OrderBill);
export const Orders = alias(PaymentOrderTable);
export const Outcomes = alias(AccountOutcome);
export const PartnerAccountLogs = alias(PartnerAccountLog);
export const PartnerAccounts = alias(PartnerAccount);
export const PartnerBills = alias(PartnerBill);
export const Partners = alias(PartnerTable);
export const PaymentEvents = alias(PaymentEvent);
export const PaymentFacts = alias(PaymentFact);
export const PaymentFailures = alias(PaymentFailure);
export const Places = alias(PushedRowPlace);
export const PlatformAccounts = alias(PlatformAccount);
export const PlatformBills = alias(PlatformBill);
export const ProjectCompanies = alias(ProjectCompanyTable);
export const ProjectDifferences = alias(ProjectIncomeDifference);
export const PropStations = alias(PropStation);
export const PushCompletions = alias(PushCompletion);
export const PushIdentities = alias(PushIdentity);
export const PushMonths = alias(PushMonth);
export const PushedRows = alias(PushedRow);
export const Pushes = alias(Push);
export const SessionBills = alias(SelectionSessionBill);
export const Sessions = alias(SelectionSessionTable);
export const Slots = alias(StageSlot);
export const Snapshots = alias(BillSnapshot);
export const StageControls = alias(StageControlTable);
export const StationNotes = alias(StationNote);
export const StationSelections = alias(StationSelection);
export const StopRequests = alias(TaskStopRequest);
export const Tasks = alias(Task);
export const Users = alias(ConsoleUserTable);
export const Versions = alias(PaymentOrderVersionTable);
export const WebhookTurns = alias(WebhookTurn);
export const PublishedEvents = alias(PublishedEvent);
export const Callbacks = alias(Callback);
export const Deliveries = alias(CallbackDelivery);
export const WrongPasswords = alias(WrongPassword);
