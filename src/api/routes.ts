/** All routes of the operators' API, in the order of the OpenAPI documents. */

import { listAudit } from './audit/operations.ts';
import { BACKUP_ROUTES } from './backups/backup-status.ts';
import { BANK_LINE_ROUTES } from './bank/bank-lines.ts';
import { JOURNAL_ROUTES } from './bank/journal.ts';
import { RECONCILIATION_ROUTES } from './bank/reconciliation.ts';
import { BULK_ACTION_ROUTES } from './bulk/bulk-actions.ts';
import { BULK_COMMAND_ROUTES } from './bulk/bulk-commands.ts';
import { CALLBACK_ROUTES } from './events/callbacks.ts';
import { listEvents } from './events/events.ts';
import { HOUSEHOLD_EVENT_ROUTES } from './household-events/household-events.ts';
import { IMPORT_DIFFERENCE_ROUTES } from './imports/import-differences.ts';
import { IMPORT_FILE_ROUTES } from './imports/import-files.ts';
import { IMPORT_KIND_ROUTES } from './imports/import-kinds.ts';
import { IMPORT_ROW_ROUTES } from './imports/import-rows.ts';
import { IMPORT_ROUTES } from './imports/imports.ts';
import { recogniseImport } from './imports/recognition.ts';
import { UNDO_ROUTES } from './imports/undo.ts';
import { INSPECTION_ROUTES } from './inspection/inspections.ts';
import { showUpgrade } from './installation/upgrade.ts';
import { LEDGER_ROUTES } from './ledger/routes.ts';
import { listCompanyMonths } from './overview/company-months.ts';
import { showDemo } from './overview/demo.ts';
import { showDisk } from './overview/disk.ts';
import { showFirstSteps } from './overview/first-steps.ts';
import { showInbox } from './overview/inbox.ts';
import { showLateAnswer } from './overview/late-answer.ts';
import { listMissingStationsRoute } from './overview/missing-stations.ts';
import { showRoof } from './overview/roof.ts';
import { searchRoute } from './overview/search.ts';
import { showStationMonths } from './overview/station-months.ts';
import { showToday } from './overview/today.ts';
import { OWNER_BALANCE_ROUTES } from './owed/owner-balances.ts';
import { OWNER_DECISION_ROUTES } from './owed/owner-decisions.ts';
import { showPaidBeyondEnd } from './owed/paid-beyond-end.ts';
import { showStationAccounts } from './owed/station-accounts.ts';
import { WARNING_ROUTES } from './owed/warnings.ts';
import { APPROVER_ROUTES } from './partners/approvers.ts';
import { CREDENTIAL_ROUTES } from './partners/credentials.ts';
import { PARTNER_ROUTES } from './partners/partners.ts';
import { BANK_ACCOUNT_ROUTES } from './payees/bank-accounts.ts';
import { FAILED_TRANSFER_ROUTES } from './payees/failed-transfers.ts';
import { IMPORTED_PAYEE_ROUTES } from './payees/imported-payees.ts';
import { DATA_GAP_ROUTES } from './payments/hold/data-gap.ts';
import { PAYMENT_HOLD_ROUTES } from './payments/hold/payment-hold.ts';
import { BANK_TEMPLATE_ROUTES } from './payments/lists/bank-templates.ts';
import { BATCH_ROUTES } from './payments/lists/batches.ts';
import { ORDER_ROUTES } from './payments/orders/payment-orders.ts';
import { OVERPAYMENT_ROUTES } from './payments/overpayments/overpayments.ts';
import { EARLIER_PAYMENT_ROUTES } from './payments/results/earlier-payments.ts';
import { UNMATCHED_RESULT_ROUTES } from './payments/results/unmatched-results.ts';
import { APPROVAL_ROUTES } from './payments/selection/double-payment-approvals.ts';
import { SESSION_ROUTES } from './payments/selection/payment-sessions.ts';
import { PAYMENT_STOP_ROUTES } from './payments/stops/payment-stops.ts';
import { PUSH_ROUTES } from './pushes/pushes.ts';
import { PHONE_ROUTES } from './register/phones.ts';
import { REGISTER_ROUTES } from './register/register.ts';
import { RENT_PLAN_ROUTES } from './rent-plans/rent-plans.ts';
import { ACCOUNTING_SUMMARY_ROUTES } from './reports/accounting-summary.ts';
import { CASH_FORECAST_ROUTES } from './reports/cash-forecast.ts';
import { TRANSFER_TRAIL_ROUTES } from './reports/transfer-trail/routes.ts';
import { VILLAGE_LIST_ROUTES } from './reports/village-list.ts';
import { RETENTION_ROUTES } from './retention/retention.ts';
import type { Route } from './route.ts';
import { STATEMENT_ROUTES } from './statements/statements.ts';
import { HISTORY_ROUTES } from './stations/history.ts';
import { exportLedger } from './stations/ledger-export.ts';
import { previewMappingEnd } from './stations/mapping-end.ts';
import { MAPPING_ROUTES } from './stations/mappings.ts';
import { createNote } from './stations/notes.ts';
import { COMPANY_ROUTES } from './stations/project-companies.ts';
import { STATION_LIST_ROUTES } from './stations/station-lists.ts';
import { STATION_NUMBER_ROUTES } from './stations/station-numbers.ts';
import { syncOwnStations } from './stations/station-sync.ts';
import { OWN_STATION_ROUTES } from './stations/stations.ts';
import { MANUAL_RUN_ROUTES } from './tasks/manual-runs.ts';
import { listSlots } from './tasks/slots.ts';
import { STAGE_ROUTES } from './tasks/stages.ts';
import { TASK_ROUTES } from './tasks/tasks.ts';
import { WORKLOAD_ROUTES } from './tasks/workload.ts';
import { IDENTITY_ROUTES } from './users/identities.ts';
import { PROGRAM_TOKEN_ROUTES } from './users/program-tokens.ts';
import { USER_ROUTES } from './users/users.ts';

const DECLARED = [
  ...USER_ROUTES,
  ...PROGRAM_TOKEN_ROUTES,
  ...IDENTITY_ROUTES,
  listAudit,
  showToday,
  showInbox,
  listCompanyMonths,
  searchRoute,
  showStationMonths,
  showRoof,
  listMissingStationsRoute,
  ...STATION_LIST_ROUTES,
  createNote,
  ...REGISTER_ROUTES,
  ...PHONE_ROUTES,
  ...TASK_ROUTES,
  ...MANUAL_RUN_ROUTES,
  ...STAGE_ROUTES,
  ...WORKLOAD_ROUTES,
  showUpgrade,
  listSlots,
  ...INSPECTION_ROUTES,
  ...RETENTION_ROUTES,
  ...PARTNER_ROUTES,
  ...APPROVER_ROUTES,
  ...CREDENTIAL_ROUTES,
  listEvents,
  ...CALLBACK_ROUTES,
  ...MAPPING_ROUTES,
  previewMappingEnd,
  showPaidBeyondEnd,
  ...STATION_NUMBER_ROUTES,
  ...PUSH_ROUTES,
  ...LEDGER_ROUTES,
  ...BULK_COMMAND_ROUTES,
  ...BULK_ACTION_ROUTES,
  ...SESSION_ROUTES,
  ...ORDER_ROUTES,
  ...APPROVAL_ROUTES,
  ...PAYMENT_STOP_ROUTES,
  showFirstSteps,
  showDisk,
  showLateAnswer,
  showDemo,
  ...UNMATCHED_RESULT_ROUTES,
  ...PAYMENT_HOLD_ROUTES,
  ...DATA_GAP_ROUTES,
  ...BATCH_ROUTES,
  ...BANK_TEMPLATE_ROUTES,
  ...EARLIER_PAYMENT_ROUTES,
  ...FAILED_TRANSFER_ROUTES,
  ...OVERPAYMENT_ROUTES,
  showStationAccounts,
  ...OWNER_DECISION_ROUTES,
  ...WARNING_ROUTES,
  ...STATEMENT_ROUTES,
  ...OWNER_BALANCE_ROUTES,
  ...RECONCILIATION_ROUTES,
  ...BANK_LINE_ROUTES,
  ...JOURNAL_ROUTES,
  ...CASH_FORECAST_ROUTES,
  ...ACCOUNTING_SUMMARY_ROUTES,
  ...TRANSFER_TRAIL_ROUTES,
  ...VILLAGE_LIST_ROUTES,
  ...OWN_STATION_ROUTES,
  syncOwnStations,
  exportLedger,
  ...HISTORY_ROUTES,
  ...RENT_PLAN_ROUTES,
  ...HOUSEHOLD_EVENT_ROUTES,
  ...COMPANY_ROUTES,
  ...BANK_ACCOUNT_ROUTES,
  ...IMPORTED_PAYEE_ROUTES,
  ...IMPORT_KIND_ROUTES,
  ...IMPORT_ROUTES,
  recogniseImport,
  ...IMPORT_ROW_ROUTES,
  ...IMPORT_DIFFERENCE_ROUTES,
  ...UNDO_ROUTES,
  ...BACKUP_ROUTES,
  ...IMPORT_FILE_ROUTES,
] as const;

/** Each route with the types of its address and its answer. */
export type DeclaredRoute = (typeof DECLARED)[number];

export const ROUTES: readonly Route[] = DECLARED;
