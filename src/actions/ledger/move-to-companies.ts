/**
 * Moves the differences of stations, their monthly sums and their balances in the statement to the new project companies
 * of their mappings (DIF-9, STM-4).
 */
import type { MappingFields } from '../../domain/stations/station-mapping.ts';
import {
  listDifferencesOfStation,
  type StoredDifference,
  setProjectCompany,
} from '../../store/ledger/differences.ts';
import type { Transaction } from '../../store/transaction.ts';
import { bookBillsAtEnd } from '../statements/book-bills.ts';
import { moveSummariesAtEnd } from './move-summaries.ts';

/** The caller holds the guards of the platform stations. Summaries are locked last (ENG-17). */
export async function moveToCompanies(
  tx: Transaction,
  mappings: readonly { readonly before: MappingFields; readonly after: MappingFields }[],
): Promise<void> {
  const differences: StoredDifference[] = [];
  const moved: StoredDifference[] = [];
  for (const { before, after } of mappings) {
    const { partnerOrgId, platformStationId, projectCompanyId } = after;
    if (platformStationId === null || projectCompanyId === before.projectCompanyId) continue;
    const ofStation = await listDifferencesOfStation(tx, partnerOrgId, platformStationId);
    await setProjectCompany(tx, partnerOrgId, platformStationId, projectCompanyId);
    differences.push(...ofStation);
    moved.push(...ofStation.map((difference) => ({ ...difference, projectCompanyId })));
  }
  moveSummariesAtEnd(tx, { before: differences, after: moved });
  bookBillsAtEnd(
    tx,
    moved.map(({ id }) => id),
  );
}
