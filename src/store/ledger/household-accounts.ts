/** The list of households' accounts, one for each period of a mapping. Its figures are those of the check of proposals (AMT-7). */
import { periodsOf, splitsPayments } from '../../domain/ledger/books-by-period.ts';
import { type PeriodBooks, sumByToday } from '../../domain/ledger/earned-sums.ts';
import { isAgreed } from '../../domain/ledger/earnings.ts';
import { differsSlightly } from '../../domain/ledger/period-rounding.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { changeAfter } from '../../domain/stations/periods.ts';
import { readMonthTimeMs } from '../clock.ts';
import type { Db } from '../db.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { joinByStationNo, namesOfMapping } from '../lists/names.ts';
import { AS, alias, is, pick, type Statement, sql } from '../statement.ts';
import { listCompanyChanges, listOwnerChanges } from '../stations/periods.ts';
import { listCompanies } from '../stations/project-companies.ts';
import { findPartnerTerms } from './difference-inputs.ts';
import { readRoundedMonths } from './period-rents.ts';
import { readStationBooks, type StoredBooks } from './station-books.ts';

const item = alias(StationSelectionItem, 'item');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');

/** Properties that are null do not filter. */
export interface HouseholdFilter {
  readonly partnerOrgId: string | null;
  readonly projectCompanyId: string | null;
  /** The id of a station mapping. */
  readonly stationId: string | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
}

export async function listHouseholdAccounts(db: Db, filter: HouseholdFilter, page: IdPageRequest) {
  const { ids, nextCursor } = await findHouseholds(db, filter, page);
  const households = await loadHouseholds(db, ids);
  const currentMonth = shanghaiMonth(await readMonthTimeMs(db));
  const booksOfPartners = new Map<string, Map<string, StoredBooks>>();
  for (const [partnerOrgId, ofPartner] of Map.groupBy(households, (one) => one.partnerOrgId)) {
    const terms = await findPartnerTerms(db, partnerOrgId);
    if (terms === null) continue;
    const cycleMonth = terms.cycleMonth ?? currentMonth;
    const stationIds = ofPartner.map((one) => one.platformStationId);
    const books = await readStationBooks(db, { ...terms, cycleMonth }, stationIds);
    booksOfPartners.set(partnerOrgId, await withRoundedRents(db, partnerOrgId, books));
  }
  const items = [];
  for (const { id, ...household } of households) {
    // The mapping may have been changed since it was read.
    const books = booksOfPartners.get(household.partnerOrgId)?.get(household.platformStationId);
    if (books === undefined) continue;
    const periods = periodsOf(books, 'once').toReversed();
    const isPaidSplit = splitsPayments(books);
    for (const period of periods) {
      const former = await findFormerNames(db, household, period.toMonth);
      items.push({ ...household, ...former, stationId: id, ...accountOf(period), isPaidSplit });
    }
  }
  return { items, nextCursor };
}

/** The rounding of a period counts as our rent once its RENT bill is verified or paid, as in the owner's account (DIF-18). */
async function withRoundedRents(db: Db, partnerOrgId: string, all: ReadonlyMap<string, StoredBooks>) {
  const agreedRentOf = ({ bills }: StoredBooks, month: string) =>
    bills.find((bill) => bill.month === month && bill.paymentBasis === 'RENT' && isAgreed(bill))?.rent ??
    null;
  const stationIds = [...all].flatMap(([id, books]) =>
    books.ourRents.some((one) =>
      differsSlightly({ theirs: agreedRentOf(books, one.month), ours: one.amount }),
    )
      ? id
      : [],
  );
  const result = new Map(all);
  for (const [id, rounded] of await readRoundedMonths(db, partnerOrgId, stationIds)) {
    const books = all.get(id)!;
    const ourRents = books.ourRents.map((one) =>
      rounded.has(one.month) ? { ...one, amount: agreedRentOf(books, one.month) ?? one.amount } : one,
    );
    result.set(id, { ...books, ourRents });
  }
  return result;
}

async function findHouseholds(db: Db, filter: HouseholdFilter, page: IdPageRequest) {
  const { partnerOrgId, projectCompanyId, stationId, stationSelection } = filter;
  const selfPaying = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId')} FROM ${partner} WHERE ${is(partner.paymentFlow, 'DISABLED')}`,
  );
  const conditions = [
    sql`${mapping.platformStationId} IS NOT NULL`,
    selfPaying.length === 0
      ? null
      : sql`${mapping.partnerOrgId} NOT IN (${selfPaying.map((one) => one.partnerOrgId)})`,
    partnerOrgId === null ? null : sql`${mapping.partnerOrgId} = ${partnerOrgId}`,
    projectCompanyId === null ? null : sql`${mapping.projectCompanyId} = ${projectCompanyId}`,
    stationId === null ? null : sql`${mapping.id} = ${stationId}`,
    stationSelection === null
      ? null
      : sql`${mapping.id} IN (SELECT ${item.stationMappingId} FROM ${item} WHERE ${item.selectionId} = ${stationSelection})`,
  ];
  const from = chooseIndex(filter);
  return findIdPage(db, { from, id: mapping.id }, conditions, page);
}

function chooseIndex({
  partnerOrgId,
  projectCompanyId,
  stationId,
  stationSelection,
}: HouseholdFilter): Statement {
  if (stationId !== null || stationSelection !== null) return mapping.by('PRIMARY');
  if (projectCompanyId !== null) return mapping.by('idx_mapping_company');
  return partnerOrgId === null ? mapping.by('PRIMARY') : mapping.by('uk_mapping_partner_platform');
}

function loadHouseholds(db: Db, ids: readonly string[]) {
  return loadRows(
    db,
    ids,
    sql`SELECT ${pick(mapping, 'id', 'partnerOrgId', 'partnerStationNo', 'projectCompanyId', 'projectCompanyName')},
               ${mapping.platformStationId} ${AS.text('platformStationId')}, ${namesOfMapping}
          FROM ${mapping.by('PRIMARY')} ${joinByStationNo(mapping.partnerOrgId, mapping.partnerStationNo)}
         WHERE ${mapping.id} IN (${ids}) AND ${mapping.platformStationId} IS NOT NULL`,
  );
}

/** The household and the company of a period that has ended, as far as they differ from today's. */
async function findFormerNames(
  db: Db,
  { partnerOrgId, platformStationId }: { readonly partnerOrgId: string; readonly platformStationId: string },
  lastMonth: string | null,
) {
  if (lastMonth === null) return {};
  const owners = await listOwnerChanges(db, [platformStationId]);
  const companies = await listCompanyChanges(db, partnerOrgId, [platformStationId]);
  const sale = changeAfter(owners.get(platformStationId) ?? [], lastMonth);
  const move = changeAfter(companies.get(platformStationId) ?? [], lastMonth);
  const [company] = move === null ? [] : await listCompanies(db, [move.formerCompanyId]);
  return {
    ...(sale === null ? {} : { householdName: sale.formerName }),
    ...(company === undefined ? {} : { projectCompanyId: company.id, projectCompanyName: company.name }),
  };
}

function accountOf(books: PeriodBooks) {
  const { upToMonth, opening, ourRent, deductions, paid, available } = sumByToday(books);
  return {
    fromMonth: books.fromMonth,
    toMonth: books.toMonth,
    paymentCycle: books.cycle,
    cutOffMonth: upToMonth,
    openingBalance: opening,
    ourRent,
    deductions,
    paid,
    withheld: available,
  };
}
