/** The kinds of import. Each stands with its subject, and so does each doubt that its rows can raise (IMP-7). */

import type { ImportKindName } from '../../domain/imports/import.ts';
import { bankLinesKind } from '../bank/import-bank-lines.ts';
import { payingAccountsKind } from '../bank/import-paying-accounts.ts';
import { unknownDirections } from '../bank/statement-rows.ts';
import { IN_STATEMENTS } from '../bank/unread-statement-columns.ts';
import { IN_BILLS, IN_OWN_BILLS } from '../ledger/unread-bill-columns.ts';
import { payeesKind } from '../payees/import-payees.ts';
import { earlierPaymentsKind } from '../payments/results/earlier-payments-import.ts';
import { resultsImport } from '../payments/results/results-import.ts';
import { unknownResults } from '../payments/results/unknown-results.ts';
import { unpaidRows } from '../payments/results/unpaid-rows.ts';
import { IN_EARLIER_PAYMENTS, IN_RESULTS } from '../payments/results/unread-payment-columns.ts';
import { setPaymentStop } from '../payments/stops/stop-payments.ts';
import { billsImport } from '../pushes/import-bills.ts';
import { periodRows } from '../pushes/periods/split-table.ts';
import { storedBills } from '../pushes/stored-bills.ts';
import { unpaidProposals } from '../pushes/unpaid-proposals.ts';
import { rentPlansKind } from '../rent-plans/import/import-rent-plans.ts';
import { ignoreOtherGridNumbers } from '../stations/import/doubts/grid-numbers.ts';
import { otherHouseholds } from '../stations/import/doubts/other-households.ts';
import { unexplainedCells } from '../stations/import/doubts/unexplained-cells.ts';
import { mappingsKind } from '../stations/import/import-mappings.ts';
import { ownBillsKind } from '../stations/import/import-own-bills.ts';
import { stationsKind } from '../stations/import/import-stations.ts';
import { billTitles } from './bill-titles.ts';
import type { ImportKind } from './import-kind.ts';
import { screened } from './screened-kind.ts';
import { unexplainedColumns } from './unexplained-columns.ts';

const stopPayments: NonNullable<ImportKind['stopPayments']> = (tx, stationId, author) =>
  setPaymentStop(tx, stationId, { stopped: true, ...author });

export const KINDS: Readonly<Record<ImportKindName, ImportKind>> = {
  stations: { ...stationsKind, stopPayments },
  mappings: { ...mappingsKind, stopPayments },
  'own-bills': screened({ ...ownBillsKind, prepareTable: ignoreOtherGridNumbers }, [
    otherHouseholds,
    unexplainedColumns({ ...IN_OWN_BILLS, titlesIn: billTitles }),
  ]),
  'rent-plans': { ...rentPlansKind, stopPayments, prepareTable: ignoreOtherGridNumbers },
  bills: screened(billsImport, [
    unpaidProposals,
    periodRows,
    otherHouseholds,
    unexplainedColumns({ ...IN_BILLS, titlesIn: billTitles }),
    storedBills,
  ]),
  'earlier-payments': screened(
    earlierPaymentsKind,
    [unpaidRows, otherHouseholds, unexplainedColumns(IN_EARLIER_PAYMENTS)],
    'keep',
  ),
  results: screened(resultsImport, [unknownResults, unpaidRows, unexplainedColumns(IN_RESULTS)], 'keep'),
  payees: { ...payeesKind, stopPayments, prepareTable: ignoreOtherGridNumbers },
  'paying-accounts': screened(payingAccountsKind, [unexplainedCells]),
  // A statement that lacks a line proves nothing.
  'bank-lines': screened(
    bankLinesKind,
    [unknownDirections, unexplainedColumns(IN_STATEMENTS)],
    'refuse-file',
  ),
};
