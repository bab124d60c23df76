/**
 * Reads what the check of proposals needs (AMT-4). It reads bills and payments themselves, not the figures that a
 * refresh has derived, so it is right even while a refresh is due. The caller holds the stations' guards, unless it
 * only shows the result.
 */

import { withCarried } from '../../domain/ledger/carried-books.ts';
import { countedAsPaid } from '../../domain/ledger/counted-as-paid.ts';
import type { CheckedBill, StationBooks } from '../../domain/ledger/earned-sums.ts';
import { coveringRents } from '../../domain/ledger/earned-sums.ts';
import type { ProposalResult } from '../../domain/ledger/proposal-check.ts';
import { amount } from '../../domain/money.ts';
import { listShrunkRaises } from '../../domain/owed/covered-months.ts';
import type { RoofBooks } from '../../domain/owed/roof-books.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { listDecidedStations } from '../owed/decisions.ts';
import { readRoofs } from '../owed/roofs.ts';
import { listStationMovements, type Movement, sumMovements } from '../payments/results/station-movements.ts';
import { AS, alias, pick, sql } from '../statement.ts';
import { listCompanyChanges, listOwnerChanges } from '../stations/periods.ts';
import { type MonthsToRead, monthsAfter } from './carried-books.ts';
import type { PartnerTerms } from './difference-inputs.ts';
import { type Carry, readOpenMovements } from './open-months.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'm');
const ourAccount = alias(PlatformAccount, 'our_account');
const ourBill = alias(PlatformBill, 'our_bill');

export interface BookedBill extends CheckedBill {
  readonly partnerBillId: string;
  readonly isVerifiedByRule: boolean;
  /** Its stored raise is higher than `raisedTo`, because other bills have since asked for the rent (OWE-6). */
  readonly hasOldRaise: boolean;
  /** The result that the last refresh has stored. */
  readonly proposalCheck: ProposalResult | null;
}

export type StoredBooks = StationBooks<BookedBill> & { readonly carry: Carry | null };

/** With `open months`, stored sums stand for the carried months. Only under the stations' guards is that certain (ACC-19). */
export type BookMonths = 'all months' | 'open months';

/** @returns by platform station; a station without a mapping of the partner has no entry */
export async function readStationBooks(
  db: Pick<Db, 'many'>,
  terms: Pick<PartnerTerms, 'partnerOrgId' | 'paymentCycle' | 'basisChanges' | 'roundingAllowance'> & {
    readonly cycleMonth: string;
  },
  stationIds: readonly string[],
  months: BookMonths = 'all months',
): Promise<Map<string, StoredBooks>> {
  if (stationIds.length === 0) return new Map();
  const { partnerOrgId } = terms;
  const byStation = <Row extends { stationId: string }>(rows: Row[]) =>
    Map.groupBy(rows, (row) => row.stationId);
  const mappings = await listMappings(db, partnerOrgId, stationIds);
  if (mappings.length === 0) return new Map();
  const shared = await listSharedStations(db, partnerOrgId, mappings);
  const stations = mappings.map(({ stationId, paymentCycle, openingBalance, ...period }) => ({
    stationId,
    period,
    cycle: paymentCycle ?? terms.paymentCycle,
    currentMonth: terms.cycleMonth,
    opening: openingBalance,
    allowance: terms.roundingAllowance,
    isShared: shared.has(stationId),
  }));
  const { carries, movements: allMovements } =
    months === 'open months'
      ? await readOpenMovements(db, terms, stations)
      : { carries: null, movements: await listStationMovements(db, stationIds) };
  const toRead = monthsAfter(stationIds, (id) => carries?.get(id)?.stored);
  const bills = byStation(await listBills(db, partnerOrgId, stationIds, toRead));
  const ourRents = byStation(await listOurRents(db, partnerOrgId, stationIds, toRead));
  const { own = [], others = [] } = Object.groupBy(allMovements, (one) =>
    one.partnerOrgId === partnerOrgId ? 'own' : 'others',
  );
  const movements = byStation(own);
  const roofs = await readRoofs(db, [...new Set([...shared, ...others.map(({ stationId }) => stationId)])]);
  return new Map(
    stations.map(({ stationId, period, isShared: _, ...station }) => {
      const ownBills = bills.get(stationId) ?? [];
      const roof = roofs.get(stationId);
      const carry = carries?.get(stationId) ?? null;
      const books = {
        ...station,
        ...withPayments(ownBills, movements.get(stationId) ?? [], roof),
        carry,
        ourRents: coveringRents(ourRents.get(stationId) ?? [], period, ownBills),
        shared: roof === undefined ? null : { roof, partnerOrgId },
      };
      return [stationId, carry?.stored ? withCarried(books, carry.stored) : books];
    }),
  );
}

/** The stations with a change of owner or company, with a decision, or whose opening balance may be another partner's rent. */
async function listSharedStations(
  db: Pick<Db, 'many'>,
  partnerOrgId: string,
  mappings: readonly { readonly stationId: string; readonly openingBalance: string }[],
): Promise<Set<string>> {
  const ids = mappings.map(({ stationId }) => stationId);
  const opened = mappings.flatMap((one) => (amount(one.openingBalance).isZero() ? [] : one.stationId));
  const ofOthers =
    opened.length === 0
      ? []
      : await db.many(
          sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')} FROM ${mapping.by('idx_mapping_platform')}
               WHERE ${mapping.platformStationId} IN (${opened}) AND ${mapping.partnerOrgId} <> ${partnerOrgId}`,
        );
  return new Set([
    ...(await listOwnerChanges(db, ids)).keys(),
    ...(await listCompanyChanges(db, partnerOrgId, ids)).keys(),
    ...(await listDecidedStations(db, ids)),
    ...ofOthers.map(({ stationId }) => stationId),
  ]);
}

function withPayments(
  rows: Awaited<ReturnType<typeof listBills>>,
  movements: readonly Movement[],
  roof: RoofBooks | undefined,
): Pick<StoredBooks, 'bills' | 'payments'> {
  const byMonth = Map.groupBy(movements, ({ month }) => month);
  const sums = new Map([...byMonth].map(([month, ofMonth]) => [month, sumMovements(ofMonth)]));
  const raises = roof === undefined ? null : listShrunkRaises(roof);
  const bills = rows.map((row) => ({
    ...row,
    raisedTo: raises?.has(row.partnerBillId) ? raises.get(row.partnerBillId)! : row.raisedTo,
    hasOldRaise: raises?.has(row.partnerBillId) ?? false,
    paid: sums.get(row.month)?.paid ?? '0.00',
    isInOrder: sums.get(row.month)?.isInOrder ?? false,
    verdict: row.partnerQueryStatus,
    isVerifiedByRule: row.verifiedByRule === 1,
    approval: row.proposalApproval ?? null,
    kept: row.proposalApproval?.kept ?? '0.00',
  }));
  const payments = [...sums].map(([month, sum]) => ({
    month,
    amount: countedAsPaid(
      sum,
      bills.find((one) => one.month === month),
    ),
  }));
  return { bills, payments };
}

const isMappingOf = (partnerOrgId: string, stationIds: readonly string[]) =>
  sql`${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} IN (${stationIds})`;

function listMappings(db: Pick<Db, 'many'>, partnerOrgId: string, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')}, ${pick(mapping, 'paymentCycle', 'openingBalance')},
               ${pick(mapping, 'activeFromMonth', 'activeToMonth', 'absentMonths')}
          FROM ${mapping.by('uk_mapping_partner_platform')} WHERE ${isMappingOf(partnerOrgId, stationIds)}`,
  );
}

function listBills(
  db: Pick<Db, 'many'>,
  partnerOrgId: string,
  stationIds: readonly string[],
  toRead: MonthsToRead,
) {
  return db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')}, ${bill.id.as('partnerBillId')},
               ${bill.billYearMonth.as('month')}, ${pick(bill, 'paymentBasis', 'rent', 'preRent', 'ourAmounts', 'raisedTo', 'cutTo')},
               ${bill.deductionAmount.as('deduction')}, ${bill.freezeAmount.as('freeze')},
               ${pick(bill, 'partnerQueryStatus', 'verifiedByRule', 'acceptedAmounts', 'proposalCheck', 'proposalApproval')}
          FROM ${mapping.by('uk_mapping_partner_platform')}
          STRAIGHT_JOIN ${account.by('uk_partner_account')}
             ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
            AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
          STRAIGHT_JOIN ${bill.by('uk_partner_bill')}
             ON ${bill.customerAccountId} = ${account.id} AND ${bill.delFlag} = 0
         WHERE ${isMappingOf(partnerOrgId, stationIds)} AND ${toRead(mapping.platformStationId, bill.billYearMonth)}
         ORDER BY ${bill.billYearMonth}`,
  );
}

/** Of a station with several accounts, which is a fault (DIF-11), each month counts once, with its lowest rent. */
function listOurRents(
  db: Pick<Db, 'many'>,
  partnerOrgId: string,
  stationIds: readonly string[],
  toRead: MonthsToRead,
) {
  return db.many(
    sql`SELECT ${ourAccount.smallStationId.as('stationId')}, ${ourBill.billYearMonth.as('month')},
               MIN(${ourBill.rent}) ${AS.text('amount')}, MAX(${ourBill.deductionAmount}) ${AS.textOrNull('deduction')}
          FROM ${ourAccount.by('idx_platform_account')}
          STRAIGHT_JOIN ${ourBill.by('uk_platform_bill')}
             ON ${ourBill.customerAccountId} = ${ourAccount.id} AND ${ourBill.delFlag} = 0
         WHERE ${ourAccount.partnerOrgId} = ${partnerOrgId} AND ${ourAccount.smallStationId} IN (${stationIds})
           AND ${ourAccount.delFlag} = 0 AND ${toRead(ourAccount.smallStationId, ourBill.billYearMonth)}
         GROUP BY ${ourAccount.smallStationId}, ${ourBill.billYearMonth} ORDER BY ${ourBill.billYearMonth}`,
  );
}
