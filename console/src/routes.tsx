/** Which address shows which page. Each page is loaded when it is first opened. */
import { createBrowserRouter, Navigate } from 'react-router';
import { ToImport, ToMappingImports, ToResultsImport } from './imports/former-addresses.tsx';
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
        { path: 'today', lazy: async () => ({ Component: (await import('./pages/today.tsx')).TodayPage }) },
        {
          path: 'pushes',
          lazy: async () => ({ Component: (await import('./pages/pushes.tsx')).PushesPage }),
        },
        {
          path: 'pushes/:pushId',
          lazy: async () => ({ Component: (await import('./pages/push.tsx')).PushPage }),
        },
        {
          path: 'missing',
          lazy: async () => ({ Component: (await import('./pages/missing.tsx')).MissingPage }),
        },
        {
          path: 'differences',
          lazy: async () => ({ Component: (await import('./pages/differences.tsx')).DifferencesPage }),
        },
        { path: 'bills', lazy: async () => ({ Component: (await import('./pages/bills.tsx')).BillsPage }) },
        {
          path: 'payment-orders',
          lazy: async () => ({ Component: (await import('./pages/orders.tsx')).OrdersPage }),
        },
        {
          path: 'payment-orders/:orderId',
          lazy: async () => ({ Component: (await import('./pages/order.tsx')).OrderPage }),
        },
        { path: 'payment-orders/:orderId/results', element: <ToResultsImport /> },
        {
          path: 'payment-sessions',
          lazy: async () => ({ Component: (await import('./pages/sessions.tsx')).SessionsPage }),
        },
        {
          path: 'payment-sessions/:sessionId',
          lazy: async () => ({ Component: (await import('./pages/session.tsx')).SessionPage }),
        },
        { path: 'pay', lazy: async () => ({ Component: (await import('./pages/pay.tsx')).PayPage }) },
        {
          path: 'partners',
          lazy: async () => ({ Component: (await import('./pages/partners.tsx')).PartnersPage }),
        },
        {
          path: 'partners/:partnerOrgId',
          lazy: async () => ({ Component: (await import('./pages/partner.tsx')).PartnerPage }),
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
        { path: 'station-mappings/imports', element: <ToMappingImports /> },
        { path: 'station-mappings/imports/:importId', element: <ToImport /> },
        {
          path: 'earlier-payments',
          lazy: async () => ({
            Component: (await import('./payments/earlier-payments.tsx')).EarlierPaymentsPage,
          }),
        },
        {
          path: 'double-payment-approvals',
          lazy: async () => ({ Component: (await import('./pages/approvals.tsx')).ApprovalsPage }),
        },
        {
          path: 'station-mappings',
          lazy: async () => ({ Component: (await import('./pages/mappings.tsx')).MappingsPage }),
        },
        {
          path: 'own-stations',
          lazy: async () => ({ Component: (await import('./stations/stations-page.tsx')).OwnStationsPage }),
        },
        {
          path: 'project-companies',
          lazy: async () => ({
            Component: (await import('./stations/companies-page.tsx')).ProjectCompaniesPage,
          }),
        },
        {
          path: 'operations',
          lazy: async () => ({ Component: (await import('./pages/operations.tsx')).OperationsPage }),
        },
        {
          path: 'bulk-actions',
          lazy: async () => ({ Component: (await import('./pages/bulk-actions.tsx')).BulkActionsPage }),
        },
        {
          path: 'bulk-actions/:actionId',
          lazy: async () => ({ Component: (await import('./pages/bulk-action.tsx')).BulkActionPage }),
        },
        { path: 'tasks', lazy: async () => ({ Component: (await import('./pages/tasks.tsx')).TasksPage }) },
        {
          path: 'findings',
          lazy: async () => ({ Component: (await import('./pages/findings.tsx')).FindingsPage }),
        },
        {
          path: 'stations/:stationId',
          lazy: async () => ({ Component: (await import('./pages/station.tsx')).StationPage }),
        },
        { path: 'audit', lazy: async () => ({ Component: (await import('./pages/audit.tsx')).AuditPage }) },
        { path: 'users', lazy: async () => ({ Component: (await import('./pages/users.tsx')).UsersPage }) },
        {
          path: 'account',
          lazy: async () => ({ Component: (await import('./pages/account.tsx')).AccountPage }),
        },
        { path: '*', element: <NotFoundPage /> },
      ],
    },
  ],
  { basename: import.meta.env.BASE_URL },
);
