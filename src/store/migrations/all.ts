/** The migrations in the order in which they run. Add a new one at the end. */

import { Migration20261130PushChain } from './20261130-push-chain.ts';
import { Migration20261201Payment } from './20261201-payment.ts';
import { Migration20261202ClaimsWithoutProgress } from './20261202-claims-without-progress.ts';
import { Migration20261203WideSums } from './20261203-wide-sums.ts';
import { Migration20261204SignedRequests } from './20261204-signed-requests.ts';
import { Migration20261207CompletionsAndRetention } from './20261207-completions-and-retention.ts';
import { Migration20261208EventByOrder } from './20261208-event-by-order.ts';
import { Migration20261217AuditTime } from './20261217-audit-time.ts';
import { Migration20261217BulkActions } from './20261217-bulk-actions.ts';
import { Migration20261217CompletionCoverage } from './20261217-completion-coverage.ts';
import { Migration20261217Console } from './20261217-console.ts';
import { Migration20261217ConsoleSessions } from './20261217-console-sessions.ts';
import { Migration20261217DoublePayment } from './20261217-double-payment.ts';
import { Migration20261217Figures } from './20261217-figures.ts';
import { Migration20261217InspectedChanges } from './20261217-inspected-changes.ts';
import { Migration20261217InspectionProgress } from './20261217-inspection-progress.ts';
import { Migration20261217Installation } from './20261217-installation.ts';
import { Migration20261217ListKeys } from './20261217-list-keys.ts';
import { Migration20261217MappingImports } from './20261217-mapping-imports.ts';
import { Migration20261217Messages } from './20261217-messages.ts';
import { Migration20261217OutageSince } from './20261217-outage-since.ts';
import { Migration20261217PartnerVersions } from './20261217-partner-versions.ts';
import { Migration20261217Pauses } from './20261217-pauses.ts';
import { Migration20261217PaymentFailures } from './20261217-payment-failures.ts';
import { Migration20261217RefusalTexts } from './20261217-refusal-texts.ts';
import { Migration20261217RefusedMessages } from './20261217-refused-messages.ts';
import { Migration20261217StateVersions } from './20261217-state-versions.ts';
import { Migration20261217Traceparent } from './20261217-traceparent.ts';
import { Migration20261217Users } from './20261217-users.ts';
import { Migration20261217WrongPasswords } from './20261217-wrong-passwords.ts';
import { Migration20261225ChainKeys } from './20261225-chain-keys.ts';
import { Migration20261226ConsoleSecret } from './20261226-console-secret.ts';
import { Migration20261226EarlierPayments } from './20261226-earlier-payments.ts';
import { Migration20261226Imports } from './20261226-imports.ts';
import { Migration20261226PaymentResultFiles } from './20261226-payment-result-files.ts';
import { Migration20261226Stations } from './20261226-stations.ts';
import { Migration20261227DifferingBills } from './20261227-differing-bills.ts';
import { Migration20261227HeldAndPaidStatuses } from './20261227-held-and-paid-statuses.ts';
import { Migration20261227Overpayments } from './20261227-overpayments.ts';
import { Migration20261227PaymentLists } from './20261227-payment-lists.ts';
import { Migration20261227ProgramTokens } from './20261227-program-tokens.ts';
import { Migration20261227ShortNumbers } from './20261227-short-numbers.ts';
import { Migration20261227TaskErrors } from './20261227-task-errors.ts';
import { Migration20261227UnmatchedResults } from './20261227-unmatched-results.ts';
import { Migration20261227VerdictTerms } from './20261227-verdict-terms.ts';
import { Migration20261228BulkSums } from './20261228-bulk-sums.ts';
import { Migration20261228Events } from './20261228-events.ts';
import { Migration20261228MonthCounts } from './20261228-month-counts.ts';
import { Migration20261228OrderFigures } from './20261228-order-figures.ts';
import { Migration20261228SelectionFigures } from './20261228-selection-figures.ts';
import { Migration20261228Statements } from './20261228-statements.ts';
import { Migration20261228UnusedIndexes } from './20261228-unused-indexes.ts';
import { Migration20261229FormerCompanyNames } from './20261229-former-company-names.ts';
import { Migration20261230PaymentTerms } from './20261230-payment-terms.ts';
import { Migration20261231SelectionLimits } from './20261231-selection-limits.ts';
import { Migration20270101StationHistory } from './20270101-station-history.ts';
import { Migration20270102BankAccounts } from './20270102-bank-accounts.ts';
import { Migration20270103AccountsInOrders } from './20270103-accounts-in-orders.ts';
import { Migration20270104StationNumbers } from './20270104-station-numbers.ts';
import { Migration20270105SecretUploads } from './20270105-secret-uploads.ts';
import { Migration20270106Reports } from './20270106-reports.ts';
import { Migration20270107Transfers } from './20270107-transfers.ts';
import { Migration20270108Reconciliation } from './20270108-reconciliation.ts';
import { Migration20270109Audit } from './20270109-audit.ts';
import { Migration20270110Undo } from './20270110-undo.ts';
import { Migration20270111CompanyLogin } from './20270111-company-login.ts';
import { Migration20270112PaymentHold } from './20270112-payment-hold.ts';
import { Migration20270115CarriedMonths } from './20270115-carried-months.ts';
import { Migration20270116InspectedMonths } from './20270116-inspected-months.ts';
import { Migration20270117DecidedWorth } from './20270117-decided-worth.ts';
import { Migration20270201OwnersAccounts } from './20270201-owners-accounts.ts';
import { Migration20270203HouseholdEvents } from './20270203-household-events.ts';
import { Migration20270210AuditQuestions } from './20270210-audit-questions.ts';
import { Migration20270211ReportFacts } from './20270211-report-facts.ts';
import { Migration20270214BankForms } from './20270214-bank-forms.ts';
import { Migration20270215BatchFileVersion } from './20270215-batch-file-version.ts';
import { Migration20270220AllowedReleases } from './20270220-allowed-releases.ts';
import { Migration20270221RestoreEvidence } from './20270221-restore-evidence.ts';
import { Migration20270225RentPlans } from './20270225-rent-plans.ts';
import { Migration20270301ListDownloads } from './20270301-list-downloads.ts';
import { Migration20270302TemplatesOfBanks } from './20270302-templates-of-banks.ts';
import { Migration20270310OneBook } from './20270310-one-book.ts';
import { Migration20270320DutiesAndKeys } from './20270320-duties-and-keys.ts';
import { Migration20270401AcceptedAmounts } from './20270401-accepted-amounts.ts';
import { Migration20270405HouseholdRegister } from './20270405-household-register.ts';
import { Migration20270410ImportDifferences } from './20270410-import-differences.ts';
import { Migration20270415EventUploaders } from './20270415-event-uploaders.ts';
import { Migration20270420CardholderSearch } from './20270420-cardholder-search.ts';
import { Migration20270425SerialNumbers } from './20270425-serial-numbers.ts';
import { Migration20270501PresenceMarks } from './20270501-presence-marks.ts';
import { Migration20270502TextAnswers } from './20270502-text-answers.ts';
import { Migration20270512EditedPlaces } from './20270512-edited-places.ts';
import { Migration20270520VoucherNumbers } from './20270520-voucher-numbers.ts';
import { Migration20270530PersonlessTokens } from './20270530-personless-tokens.ts';
import { Migration20270601DataGap } from './20270601-data-gap.ts';
import { Migration20270605DataConversions } from './20270605-data-conversions.ts';
import { Migration20270606DataMarks } from './20270606-data-marks.ts';
import { Migration20270610IgnoredFields } from './20270610-ignored-fields.ts';
import { Migration20270612FinalReasons } from './20270612-final-reasons.ts';
import { Migration20270620TokenDuties } from './20270620-token-duties.ts';
import { Migration20270621StoppedTasks } from './20270621-stopped-tasks.ts';
import { Migration20270625RecentRows } from './20270625-recent-rows.ts';
import { Migration20270626UnmergedLists } from './20270626-unmerged-lists.ts';

export const migrations = [
  Migration20261130PushChain,
  Migration20261201Payment,
  Migration20261202ClaimsWithoutProgress,
  Migration20261203WideSums,
  Migration20261204SignedRequests,
  Migration20261207CompletionsAndRetention,
  Migration20261208EventByOrder,
  Migration20261217AuditTime,
  Migration20261217Console,
  Migration20261217DoublePayment,
  Migration20261217Figures,
  Migration20261217Installation,
  Migration20261217ListKeys,
  Migration20261217Messages,
  Migration20261217MappingImports,
  Migration20261217OutageSince,
  Migration20261217RefusalTexts,
  Migration20261217Traceparent,
  Migration20261217Users,
  Migration20261217WrongPasswords,
  Migration20261217Pauses,
  Migration20261217InspectionProgress,
  Migration20261217BulkActions,
  Migration20261217StateVersions,
  Migration20261217CompletionCoverage,
  Migration20261217InspectedChanges,
  Migration20261217PaymentFailures,
  Migration20261217PartnerVersions,
  Migration20261217ConsoleSessions,
  Migration20261217RefusedMessages,
  Migration20261225ChainKeys,
  Migration20261226ConsoleSecret,
  Migration20261226EarlierPayments,
  Migration20261226Stations,
  Migration20261226PaymentResultFiles,
  Migration20261226Imports,
  Migration20261227TaskErrors,
  Migration20261227UnmatchedResults,
  Migration20261227VerdictTerms,
  Migration20261227DifferingBills,
  Migration20261227HeldAndPaidStatuses,
  Migration20261227PaymentLists,
  Migration20261227ProgramTokens,
  Migration20261227ShortNumbers,
  Migration20261227Overpayments,
  Migration20261228BulkSums,
  Migration20261228Events,
  Migration20261228MonthCounts,
  Migration20261228OrderFigures,
  Migration20261228SelectionFigures,
  Migration20261228Statements,
  Migration20261228UnusedIndexes,
  Migration20261229FormerCompanyNames,
  Migration20261230PaymentTerms,
  Migration20261231SelectionLimits,
  Migration20270101StationHistory,
  Migration20270102BankAccounts,
  Migration20270103AccountsInOrders,
  Migration20270104StationNumbers,
  Migration20270105SecretUploads,
  Migration20270106Reports,
  Migration20270107Transfers,
  Migration20270108Reconciliation,
  Migration20270109Audit,
  Migration20270110Undo,
  Migration20270111CompanyLogin,
  Migration20270112PaymentHold,
  Migration20270115CarriedMonths,
  Migration20270116InspectedMonths,
  Migration20270117DecidedWorth,
  Migration20270201OwnersAccounts,
  Migration20270203HouseholdEvents,
  Migration20270210AuditQuestions,
  Migration20270211ReportFacts,
  Migration20270214BankForms,
  Migration20270215BatchFileVersion,
  Migration20270220AllowedReleases,
  Migration20270221RestoreEvidence,
  Migration20270225RentPlans,
  Migration20270301ListDownloads,
  Migration20270302TemplatesOfBanks,
  Migration20270310OneBook,
  Migration20270320DutiesAndKeys,
  Migration20270401AcceptedAmounts,
  Migration20270405HouseholdRegister,
  Migration20270410ImportDifferences,
  Migration20270415EventUploaders,
  Migration20270420CardholderSearch,
  Migration20270425SerialNumbers,
  Migration20270501PresenceMarks,
  Migration20270502TextAnswers,
  Migration20270512EditedPlaces,
  Migration20270520VoucherNumbers,
  Migration20270530PersonlessTokens,
  Migration20270601DataGap,
  Migration20270605DataConversions,
  Migration20270606DataMarks,
  Migration20270610IgnoredFields,
  Migration20270612FinalReasons,
  Migration20270620TokenDuties,
  Migration20270621StoppedTasks,
  Migration20270625RecentRows,
  Migration20270626UnmergedLists,
];
