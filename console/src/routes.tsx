/** Which address shows which page. Each page is loaded when it is first opened. */
import { createBrowserRouter, Navigate } from 'react-router';
import { BrokenPage } from './shell/broken-page.tsx';
import { NotFoundPage } from './shell/not-found-page.tsx';
import { Shell } from './shell/shell.tsx';

export const router = createBrowserRouter(
  [
    {
      element: <Shell />,
      // Nothing is shown while the first page is loaded; that takes a moment at most.
      HydrateFallback: () => null,
      errorElement: <BrokenPage />,
      children: [
        { index: true, element: <Navigate to="/today" replace /> },
        {
          path: 'today',
          lazy: async () => ({ Component: (await import('./overview/today-page.tsx')).TodayPage }),
        },
        {
          path: 'pushes',
          lazy: async () => ({ Component: (await import('./pushes/pushes-page.tsx')).PushesPage }),
        },
        {
          path: 'pushes/:pushId',
          lazy: async () => ({ Component: (await import('./pushes/push-page.tsx')).PushPage }),
        },
        {
          path: 'missing',
          lazy: async () => ({ Component: (await import('./overview/missing-page.tsx')).MissingPage }),
        },
        {
          path: 'differences',
          lazy: async () => ({ Component: (await import('./ledger/differences-page.tsx')).DifferencesPage }),
        },
        {
          path: 'partner-differences',
          lazy: async () => ({
            Component: (await import('./ledger/partner-differences-page.tsx')).PartnerDifferencesPage,
          }),
        },
        {
          path: 'bills',
          lazy: async () => ({ Component: (await import('./ledger/bills-page.tsx')).BillsPage }),
        },
        {
          path: 'payment-orders',
          lazy: async () => ({ Component: (await import('./payments/orders/orders-page.tsx')).OrdersPage }),
        },
        {
          path: 'payment-orders/:orderId',
          lazy: async () => ({ Component: (await import('./payments/orders/order-page.tsx')).OrderPage }),
        },
        {
          path: 'payment-audit',
          lazy: async () => ({
            Component: (await import('./payments/audit/audit-page.tsx')).PaymentAuditPage,
          }),
        },
        {
          path: 'payment-sessions/:sessionId',
          lazy: async () => ({
            Component: (await import('./payments/selection/session-page.tsx')).SessionPage,
          }),
        },
        {
          path: 'pay',
          lazy: async () => ({ Component: (await import('./payments/selection/pay-page.tsx')).PayPage }),
        },
        {
          path: 'partners',
          lazy: async () => ({ Component: (await import('./partners/partners-page.tsx')).PartnersPage }),
        },
        {
          path: 'partners/:partnerOrgId',
          lazy: async () => ({ Component: (await import('./partners/partner-page.tsx')).PartnerPage }),
        },
        {
          path: 'callbacks',
          lazy: async () => ({ Component: (await import('./events/callbacks-page.tsx')).CallbacksPage }),
        },
        {
          path: 'imports',
          lazy: async () => ({ Component: (await import('./imports/imports-page.tsx')).ImportsPage }),
        },
        {
          path: 'imports/new',
          lazy: async () => ({ Component: (await import('./imports/new-import-page.tsx')).NewImportPage }),
        },
        {
          path: 'imports/:importId',
          lazy: async () => ({ Component: (await import('./imports/import-page.tsx')).ImportPage }),
        },
        {
          path: 'unmatched-results',
          lazy: async () => ({
            Component: (await import('./payments/results/bank-results-page.tsx')).BankResultsPage,
          }),
        },
        {
          path: 'bank-checklist',
          lazy: async () => ({
            Component: (await import('./payments/lists/checklist-page.tsx')).ChecklistPage,
          }),
        },
        {
          path: 'payment-hold',
          lazy: async () => ({ Component: (await import('./payments/hold/hold-page.tsx')).HoldPage }),
        },
        {
          path: 'earlier-payments',
          lazy: async () => ({
            Component: (await import('./payments/results/earlier-payments.tsx')).EarlierPaymentsPage,
          }),
        },
        {
          path: 'owner-decisions',
          lazy: async () => ({ Component: (await import('./owed/decisions/decisions.tsx')).DecisionsPage }),
        },
        {
          path: 'bank',
          lazy: async () => ({ Component: (await import('./bank/months-page.tsx')).BankMonthsPage }),
        },
        {
          path: 'bank/reconciliation',
          lazy: async () => ({
            Component: (await import('./bank/reconciliation-page.tsx')).ReconciliationPage,
          }),
        },
        {
          path: 'bank/journal',
          lazy: async () => ({ Component: (await import('./bank/journal-page.tsx')).JournalPage }),
        },
        {
          path: 'statements',
          lazy: async () => ({ Component: (await import('./statements/statement-page.tsx')).StatementPage }),
        },
        {
          path: 'statements/bills',
          lazy: async () => ({ Component: (await import('./statements/bills-page.tsx')).StatementBillsPage }),
        },
        {
          path: 'cash-forecast',
          lazy: async () => ({
            Component: (await import('./reports/cash-forecast-page.tsx')).CashForecastPage,
          }),
        },
        {
          path: 'accounting-summary',
          lazy: async () => ({
            Component: (await import('./reports/accounting-summary-page.tsx')).AccountingSummaryPage,
          }),
        },
        {
          path: 'transfer-trail',
          lazy: async () => ({
            Component: (await import('./reports/transfer-trail-page.tsx')).TransferTrailPage,
          }),
        },
        {
          path: 'village-list',
          lazy: async () => ({
            Component: (await import('./reports/village-list-page.tsx')).VillageListPage,
          }),
        },
        {
          path: 'double-payment-approvals',
          lazy: async () => ({
            Component: (await import('./payments/selection/approvals-page.tsx')).ApprovalsPage,
          }),
        },
        {
          path: 'households',
          lazy: async () => ({ Component: (await import('./stations/households-page.tsx')).HouseholdsPage }),
        },
        {
          path: 'own-stations/:platformStationId',
          lazy: async () => ({ Component: (await import('./overview/own-station-page.tsx')).OwnStationPage }),
        },
        {
          path: 'bank-accounts',
          lazy: async () => ({ Component: (await import('./payees/accounts-page.tsx')).BankAccountsPage }),
        },
        {
          path: 'failed-transfers',
          lazy: async () => ({
            Component: (await import('./payees/failed-transfers-page.tsx')).FailedTransfersPage,
          }),
        },
        {
          path: 'project-companies',
          lazy: async () => ({
            Component: (await import('./stations/companies-page.tsx')).ProjectCompaniesPage,
          }),
        },
        {
          path: 'project-company-months',
          lazy: async () => ({
            Component: (await import('./overview/company-months-page.tsx')).CompanyMonthsPage,
          }),
        },
        {
          path: 'owner-balances',
          lazy: async () => ({
            Component: (await import('./owed/balances/balances-page.tsx')).BalancesPage,
          }),
        },
        {
          path: 'operations',
          lazy: async () => ({ Component: (await import('./tasks/operations-page.tsx')).OperationsPage }),
        },
        {
          path: 'bulk-actions',
          lazy: async () => ({ Component: (await import('./bulk/bulk-actions-page.tsx')).BulkActionsPage }),
        },
        {
          path: 'bulk-actions/:actionId',
          lazy: async () => ({ Component: (await import('./bulk/bulk-action-page.tsx')).BulkActionPage }),
        },
        {
          path: 'tasks',
          lazy: async () => ({ Component: (await import('./tasks/tasks-page.tsx')).TasksPage }),
        },
        {
          path: 'findings',
          lazy: async () => ({ Component: (await import('./inspection/findings-page.tsx')).FindingsPage }),
        },
        {
          path: 'stations/:stationId',
          lazy: async () => ({ Component: (await import('./overview/station-page.tsx')).StationPage }),
        },
        {
          path: 'audit',
          lazy: async () => ({ Component: (await import('./audit/audit-page.tsx')).AuditPage }),
        },
        {
          path: 'users',
          lazy: async () => ({ Component: (await import('./users/users-page.tsx')).UsersPage }),
        },
        {
          path: 'account',
          lazy: async () => ({ Component: (await import('./users/account-page.tsx')).AccountPage }),
        },
        {
          path: 'manual/*',
          lazy: async () => ({ Component: (await import('./manual/manual-page.tsx')).ManualPage }),
        },
        { path: '*', element: <NotFoundPage /> },
      ],
    },
  ],
  { basename: import.meta.env.BASE_URL },
);
