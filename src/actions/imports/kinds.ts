/** The kinds of import. Each stands with its subject, and so does each doubt that its rows can raise (IMP-7). */

import type { ImportKindName } from '../../domain/imports/import.ts';
import { bankLinesKind } from '../bank/import-bank-lines.ts';
import { payingAccountsKind } from '../bank/import-paying-accounts.ts';
import { unknownDirections } from '../bank/statement-rows.ts';
import { payeesKind } from '../payees/import-payees.ts';
import { exceptUnfilled } from '../payees/new-card-rows.ts';
import { earlierPaymentsKind } from '../payments/results/earlier-payments-import.ts';
import { resultsImport } from '../payments/results/results-import.ts';
import { unknownResults, unknownStates } from '../payments/results/unknown-results.ts';
import { unpaidRows } from '../payments/results/unpaid-rows.ts';
import { unreadReasons } from '../payments/results/unread-reasons.ts';
import { setPaymentStop } from '../payments/stops/stop-payments.ts';
import { billsImport } from '../pushes/import-bills.ts';
import { periodRows } from '../pushes/periods/split-table.ts';
import { unpaidProposals } from '../pushes/unpaid-proposals.ts';
import { rentPlansKind } from '../rent-plans/import/import-rent-plans.ts';
import { unknownCycles, yearsOfLeases } from '../stations/import/doubts/cycle-doubts.ts';
import { ignoreOtherGridNumbers } from '../stations/import/doubts/grid-numbers.ts';
import { oddNumbers } from '../stations/import/doubts/odd-numbers.ts';
import { otherHouseholds } from '../stations/import/doubts/other-households.ts';
import { projectsAsCompanies } from '../stations/import/doubts/projects-as-companies.ts';
import { similarCompanies, similarNumbers } from '../stations/import/doubts/similar-rows.ts';
import { unexplainedCells } from '../stations/import/doubts/unexplained-cells.ts';
import { mappingsKind } from '../stations/import/import-mappings.ts';
import { ownBillsKind } from '../stations/import/import-own-bills.ts';
import { stationsKind } from '../stations/import/import-stations.ts';
import { unknownHolders } from '../stations/import/ledger/station-row-payees.ts';
import { unaskedPlans } from '../stations/import/ledger/station-row-plans.ts';
import { ownersOfWithheldRows } from '../stations/import/review/withheld-owners.ts';
import type { ImportKind } from './import-kind.ts';

const stopPayments: NonNullable<ImportKind['stopPayments']> = (tx, stationId, author) =>
  setPaymentStop(tx, stationId, { stopped: true, ...author });

export const KINDS: Readonly<Record<ImportKindName, ImportKind>> = {
  stations: {
    ...stationsKind,
    stopPayments,
    doubts: [
      oddNumbers,
      unexplainedCells,
      projectsAsCompanies,
      unknownCycles,
      similarNumbers('platformStationNo'),
      similarNumbers('partnerStationNo'),
      similarCompanies,
      yearsOfLeases,
      unaskedPlans,
      unknownHolders,
      ownersOfWithheldRows,
    ],
  },
  mappings: {
    ...mappingsKind,
    doubts: [
      similarNumbers('partnerStationNo'),
      similarNumbers('newStationNo'),
      similarCompanies,
      otherHouseholds,
      unknownCycles,
    ],
  },
  'own-bills': { ...ownBillsKind, prepareTable: ignoreOtherGridNumbers, doubts: [otherHouseholds] },
  'rent-plans': {
    ...rentPlansKind,
    stopPayments,
    prepareTable: ignoreOtherGridNumbers,
    doubts: [unexplainedCells, otherHouseholds],
  },
  bills: { ...billsImport, doubts: [unpaidProposals, periodRows, otherHouseholds] },
  'earlier-payments': {
    ...earlierPaymentsKind,
    doubts: [unpaidRows, unknownStates, otherHouseholds],
    unanswered: 'keep',
  },
  results: { ...resultsImport, doubts: [unknownResults, unpaidRows, unreadReasons], unanswered: 'keep' },
  payees: {
    ...payeesKind,
    stopPayments,
    prepareTable: ignoreOtherGridNumbers,
    doubts: [unexplainedCells, otherHouseholds].map(exceptUnfilled),
  },
  'paying-accounts': { ...payingAccountsKind, doubts: [unexplainedCells] },
  // A statement that lacks a line proves nothing.
  'bank-lines': { ...bankLinesKind, doubts: [unknownDirections], unanswered: 'refuse-file' },
};
