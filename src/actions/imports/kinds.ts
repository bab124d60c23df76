/** The kinds of import. Each stands with its subject. */
import type { ImportKindName } from '../../domain/imports/import.ts';
import { bankLinesKind } from '../bank/import-bank-lines.ts';
import { earlierPaymentsKind } from '../payments/results/earlier-payments-import.ts';
import { resultsImport } from '../payments/results/results-import.ts';
import { billsImport } from '../pushes/import-bills.ts';
import { mappingsKind } from '../stations/import-mappings.ts';
import { ownBillsKind } from '../stations/import-own-bills.ts';
import { payeesKind } from '../stations/import-payees.ts';
import { stationsKind } from '../stations/import-stations.ts';
import type { ImportKind } from './import-kind.ts';

export const KINDS: Readonly<Record<ImportKindName, ImportKind>> = {
  stations: stationsKind,
  mappings: mappingsKind,
  'own-bills': ownBillsKind,
  bills: billsImport,
  'earlier-payments': earlierPaymentsKind,
  results: resultsImport,
  payees: payeesKind,
  'bank-lines': bankLinesKind,
};
