/** Finds the months whose rent a bill pays, for the purpose of its transfer and for its owner's sheet (TRF-9). */

import { inSteps } from '../../domain/in-steps.ts';
import { coverRents } from '../../domain/owed/cover.ts';
import type { CoverSource } from '../../domain/owed/cover-sources.ts';
import { listCoveredMonths } from '../../domain/owed/covered-months.ts';
import type { PaidMonth } from '../../domain/payments/lists/transfer.ts';
import type { Db } from '../db.ts';
import { PartnerTable } from '../entities/partner.ts';
import { alias, pick, sql } from '../statement.ts';
import { listDecidedStations } from './decisions.ts';
import { type RoofOptions, readRoofs } from './roofs.ts';

const STATIONS_PER_READ = 250;

const partner = alias(PartnerTable, 'p');

type PartnerBillMonth = Readonly<Record<'partnerOrgId' | 'platformStationId' | 'billYearMonth', string>>;

/**
 * A bill that covers no rent names its own month. So does a RENT bill without a raise, and its books are not read.
 * @param isMeant chooses among the sources of the bill
 * @returns for each bill, oldest first
 */
export async function readPaidMonths<Bill extends PartnerBillMonth>(
  db: Db,
  bills: readonly Bill[],
  isMeant: (source: CoverSource, bill: Bill) => boolean,
  options: RoofOptions = { openMonths: true },
): Promise<Map<Bill, PaidMonth[]>> {
  const paid = new Map(bills.map((bill) => [bill, [{ month: bill.billYearMonth, isOpening: false }]]));
  const billsAt = Map.groupBy(bills, (bill) => bill.platformStationId);
  const stationIds = await listStationsToRead(db, bills);
  for (const some of inSteps(stationIds, STATIONS_PER_READ))
    for (const [id, books] of await readRoofs(db, some, options)) {
      const coverage = coverRents(books);
      for (const bill of billsAt.get(id)!) {
        const includes = (source: CoverSource) =>
          source.partnerOrgId === bill.partnerOrgId &&
          source.month === bill.billYearMonth &&
          isMeant(source, bill);
        const months = listCoveredMonths(books, coverage, includes).map(({ month }) => ({
          month,
          isOpening: coverage.rents.some(
            (rent) =>
              rent.kind === 'OPENING' &&
              rent.month === month &&
              rent.covers.some(({ source }) => includes(source)),
          ),
        }));
        if (months.length > 0) paid.set(bill, months);
      }
    }
  return paid;
}

/** The stations of partners with proposals, and those at which a decision may have raised a bill. */
async function listStationsToRead(db: Db, bills: readonly PartnerBillMonth[]): Promise<string[]> {
  if (bills.length === 0) return [];
  const partners = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId')} FROM ${partner}
         WHERE ${partner.partnerOrgId} IN (${[...new Set(bills.map((bill) => bill.partnerOrgId))]})
           AND ${partner.basisChanges} IS NOT NULL`,
  );
  const { proposed = [], others = [] } = Object.groupBy(bills, (bill) =>
    partners.some(({ partnerOrgId }) => partnerOrgId === bill.partnerOrgId) ? 'proposed' : 'others',
  );
  const idsOf = (some: readonly PartnerBillMonth[]) => [
    ...new Set(some.map((bill) => bill.platformStationId)),
  ];
  return [...new Set([...idsOf(proposed), ...(await listDecidedStations(db, idsOf(others)))])];
}
