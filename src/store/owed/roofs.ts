/**
 * Reads the books of stations, from which their owners' accounts follow (OWE-1). It reads bills and payments themselves,
 * not the stored open items. The caller holds the stations' guards, unless it only shows the result.
 */

import { isPayableStatus } from '../../domain/ledger/payment-status.ts';
import { basisOfMonth } from '../../domain/ledger/payment-terms.ts';
import { amount, moneyText, sumOf } from '../../domain/money.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { ownersOf } from '../../domain/overview/roof-periods.ts';
import { canCarry, needsAllMonths } from '../../domain/owed/carry.ts';
import { joinByRecipient, type OwnersCard, recipientOf } from '../../domain/owed/recipient.ts';
import {
  isSameMonth,
  mappingOf,
  type PartnerMonth,
  type RoofBill,
  type RoofBooks,
} from '../../domain/owed/roof-books.ts';
import { applySettlements } from '../../domain/owed/settled-payments.ts';
import { FIRST_OWNER } from '../../domain/stations/periods.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { OwedStation } from '../entities/owed.ts';
import { PartnerTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { DoublePaymentApproval } from '../entities/payment-result.ts';
import { isoInstant } from '../instant.ts';
import { type MonthsToRead, monthsAfter } from '../ledger/carried-books.ts';
import { hasFailedPayment } from '../ledger/in-order-or-failed.ts';
import { lookUpObstacles, WITHOUT_WORK } from '../obstacles/look-ups.ts';
import { ASKED, askedMonths } from '../payments/results/paid-amounts.ts';
import { lastDayOfPlan } from '../rent-plans/rent-plans.ts';
import { AS, alias, joined, outerAlias, type Picked, pick, sql } from '../statement.ts';
import { hasMoved, listKeptCompanies } from '../stations/company-moves.ts';
import { listCompanyChanges, listOwnerChanges } from '../stations/periods.ts';
import { NO_MONTH } from '../tasks/guards.ts';
import { listApprovedDecisions } from './decisions.ts';
import { listOwnersCards } from './owners-cards.ts';
import { byStation, type RoofMoney, readRoofMoney } from './roof-money.ts';
import { listChangedMonths } from './stale-stations.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'm');
const ourAccount = alias(PlatformAccount, 'our_account');
const ourBill = alias(PlatformBill, 'our_bill');
const partner = alias(PartnerTable, 'p');
const second = outerAlias(DoublePaymentApproval, 'second_payment');
const station = alias(PropStation, 's');
const stored = alias(OwedStation, 'w');

type Reader = Pick<Db, 'many'>;
type StoredResult = Picked<typeof stored, 'owners' | 'partsDigest' | 'crossings' | 'carried'>;
export type StoredRoof = RoofBooks & { readonly stored: StoredResult | null };

export interface RoofOptions {
  /**
   * Lets stored sums stand for old months (OWE-9), and leaves out the name of a station's only owner. The map has each
   * station's oldest month that has changed since its last calculation; with `true` these are read.
   */
  readonly openMonths?: true | ReadonlyMap<string, string>;
  /** Finds out whether payable bills are blocked. Only the reasons TO_PAY and BLOCKED depend on it. */
  readonly withObstacles?: boolean;
  /** Reads `hasFailed` also for the partners for which we pay. */
  readonly withFailures?: boolean;
}

/** @returns by platform station; a station without a mapping has no entry */
export async function readRoofs(
  db: Reader,
  stationIds: readonly string[],
  { openMonths, withObstacles = false, withFailures = false }: RoofOptions = {},
): Promise<Map<string, StoredRoof>> {
  const frames = await readFrames(db, stationIds, openMonths);
  const ids = [...frames.keys()];
  if (ids.length === 0) return new Map();
  const carriedOf = (id: string) => frames.get(id)!.carried;
  const mappings = [...frames.values()].flatMap((frame) => frame.mappings);
  const bills = byStation(await listBills(db, mappings, carriedOf, withFailures));
  const ourBills = byStation(await listOurBills(db, mappings, carriedOf));
  const movedIds = mappings.filter((one) => Number(one.hasMoved) === 1).map(({ stationId }) => stationId);
  const kept = byStation(await listKeptCompanies(db, movedIds));
  const moneyOf = await readRoofMoney(db, monthsAfter(ids, carriedOf));
  const needsName = (id: string) =>
    frames.get(id)!.owners.length > 1 ||
    moneyOf(id).payments.some(({ ownerId }) => (ownerId ?? FIRST_OWNER) !== FIRST_OWNER);
  const names = await readLastNames(db, openMonths === undefined ? ids : ids.filter(needsName));
  const cards = byStation(
    await listOwnersCards(
      db,
      ids.filter(
        (id) => frames.get(id)!.owners.length > 1 && moneyOf(id).payments.some(({ paidTo }) => paidTo),
      ),
    ),
  );
  const roofs = new Map(
    [...frames].map(([id, frame]): [string, StoredRoof] => {
      const householdName =
        frame.mappings.findLast((one) => one.householdName)?.householdName ?? names.get(id) ?? null;
      const owners = frame.owners.with(-1, { ...frame.owners.at(-1)!, householdName });
      const { live = [], deleted = [] } = Object.groupBy(ourBills.get(id) ?? [], (one) =>
        one.delFlag === 0 ? 'live' : 'deleted',
      );
      const named = { ...frame, owners, ourBills: live, keptCompanies: kept.get(id) ?? [] };
      const money = { ...moneyOf(id), cards: cards.get(id) ?? [], deleted };
      return [id, { ...named, ...joinMoney(named, bills.get(id) ?? [], money) }];
    }),
  );
  const wholeIds = ids.filter((id) => carriedOf(id) !== null && needsAllMonths(roofs.get(id)!));
  // An empty month lies before all others, so no stored sum is valid.
  const fromStart = new Map(wholeIds.map((id) => [id, '']));
  for (const [id, roof] of await readRoofs(db, wholeIds, { openMonths: fromStart })) roofs.set(id, roof);
  return withObstacles ? withBlockedBills(db, roofs) : roofs;
}

/** Everything of a station's books that is not about one month. Its last owner has no name yet. */
async function readFrames(db: Reader, stationIds: readonly string[], openMonths: RoofOptions['openMonths']) {
  const mappings = byStation(stationIds.length === 0 ? [] : await listMappings(db, stationIds));
  const ids = [...mappings.keys()];
  if (ids.length === 0) return new Map<string, never>();
  const sales = await listOwnerChanges(db, ids);
  const decisions = byStation(await listApprovedDecisions(db, ids));
  const results = byStation(
    await db.many(
      sql`SELECT ${stored.platformStationId.as('stationId')}, ${pick(stored, 'owners', 'partsDigest', 'crossings', 'carried')}
            FROM ${stored.by('PRIMARY')} WHERE ${stored.platformStationId} IN (${ids})`,
    ),
  );
  const changed = openMonths === true ? await listChangedMonths(db, ids) : openMonths;
  return new Map(
    ids.map((id) => {
      const result = results.get(id)?.[0] ?? null;
      const frame = {
        owners: ownersOf(sales.get(id) ?? [], null),
        mappings: mappings.get(id)!,
        decisions: decisions.get(id) ?? [],
        otherOwnerLimits: result?.crossings ?? null,
      };
      const carried = changed === undefined || !canCarry(frame) ? null : (result?.carried ?? null);
      const isValid = carried !== null && carried.toMonth < (changed!.get(id) ?? NO_MONTH);
      return [id, { ...frame, stored: result, carried: isValid ? carried : null }];
    }),
  );
}

/** Gives each payment its payee and each bill its payments, and takes the kept excesses out of the opening balances. */
function joinMoney(
  roof: Pick<RoofBooks, 'owners' | 'mappings' | 'carried'>,
  rows: Awaited<ReturnType<typeof listBills>>,
  money: RoofMoney & { readonly cards: readonly OwnersCard[]; readonly deleted: readonly PartnerMonth[] },
): Pick<RoofBooks, 'mappings' | 'bills' | 'payments' | 'recoveries'> {
  const attributed = money.payments.map((one) => {
    const basis = basisOfMonth(mappingOf(roof, one.partnerOrgId)?.basisChanges ?? null, one.month);
    const hasLostOurBill = money.deleted.some((lost) => isSameMonth(lost, one));
    return { ...one, hasLostOurBill, ...recipientOf(roof.owners, money.cards, one, basis === 'PROPOSAL') };
  });
  const isRead = ({ month }: PartnerMonth) => month > (roof.carried?.toMonth ?? '');
  const payments = applySettlements(joinByRecipient(attributed), money.settlements.filter(isRead)).filter(
    isRead,
  );
  const bills = rows.map(({ approval, secondWorth, paidToOthers, ...row }): RoofBill => {
    const isOwn = (one: PartnerMonth) => isSameMonth(one, row);
    return {
      ...row,
      paid: moneyText(sumOf(payments.filter(isOwn).map((one) => (one.state === 'PAID' ? one.amount : null)))),
      writtenOff: moneyText(sumOf(money.writeOffs.filter(isOwn).map((one) => one.writtenOff))),
      isInOrder: money.locks.some(isOwn),
      isBlocked: false,
      isApproved: approval != null && !approval.isEnded,
      kept: approval?.kept ?? '0.00',
      keptNow: approval?.keepsExcess && !approval.isEnded ? approval.excess : '0.00',
      second: secondWorth === null ? null : { worth: secondWorth, paidToOthers: paidToOthers! },
    };
  });
  const mappings = roof.mappings.map((one) => {
    const kept = sumOf(bills.map((own) => (own.partnerOrgId === one.partnerOrgId ? own.kept : null)));
    return { ...one, opening: moneyText(amount(one.opening).minus(kept)) };
  });
  return { mappings, bills, payments, recoveries: money.settlements };
}

/** With their partners' terms, by their first month. */
async function listMappings(db: Reader, stationIds: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')}, ${mapping.openingBalance.as('opening')},
               ${pick(mapping, 'partnerOrgId', 'partnerStationNo', 'projectCompanyId', 'householdName', 'paymentCycle')},
               ${pick(mapping, 'activeFromMonth', 'activeToMonth', 'absentMonths')},
               ${hasMoved(mapping)} ${AS.numeric('hasMoved')},
               ${lastDayOfPlan(mapping)} ${AS.textOrNull('leaseLastDay')}
          FROM ${mapping.by('idx_mapping_platform')} WHERE ${mapping.platformStationId} IN (${stationIds})`,
  );
  const mappings = [];
  for (const [partnerOrgId, own] of Map.groupBy(rows, (row) => row.partnerOrgId)) {
    const [terms] = await db.many(
      sql`SELECT ${pick(partner, 'paymentFlow', 'paymentCycle', 'basisChanges', 'roundingAllowance')}
            FROM ${partner} WHERE ${partner.partnerOrgId} = ${partnerOrgId}`,
    );
    const moves = await listCompanyChanges(
      db,
      partnerOrgId,
      own.map(({ stationId }) => stationId),
    );
    for (const { paymentCycle, ...row } of own)
      mappings.push({
        ...row,
        cycle: paymentCycle ?? terms?.paymentCycle ?? null,
        basisChanges: terms?.basisChanges ?? null,
        allowance: terms?.roundingAllowance ?? '0.00',
        paysItself: terms?.paymentFlow === 'DISABLED',
        companyChanges: moves.get(row.stationId) ?? [],
      });
  }
  const keyOf = (one: { activeFromMonth: string; partnerOrgId: string }) =>
    `${one.activeFromMonth} ${one.partnerOrgId}`;
  return mappings.sort((one, other) => keyOf(one).localeCompare(keyOf(other)));
}

type Mappings = Awaited<ReturnType<typeof listMappings>>;
type CarriedOf = (stationId: string) => RoofBooks['carried'];

/** Oldest first. */
async function listBills(db: Reader, mappings: Mappings, carriedOf: CarriedOf, withFailures: boolean) {
  const bills = [];
  for (const [partnerOrgId, own] of Map.groupBy(mappings, (one) => one.partnerOrgId)) {
    const stationOf = new Map(own.map((one) => [one.partnerStationNo, one.stationId]));
    const toRead: MonthsToRead = monthsAfter([...stationOf.keys()], (no) => carriedOf(stationOf.get(no)!));
    const rows = await db.many(
      sql`SELECT ${pick(account, 'partnerStationNo')}, ${bill.id.as('partnerBillId')}, ${bill.billYearMonth.as('month')},
                 ${pick(bill, 'paymentBasis', 'rent', 'preRent', 'ourAmounts', 'raisedTo', 'cutTo', 'paymentStatus')},
                 ${bill.deductionAmount.as('deduction')}, ${bill.freezeAmount.as('freeze')},
                 ${bill.partnerQueryStatus.as('verdict')}, ${bill.proposalApproval.as('approval')}, ${pick(bill, 'createTime', 'acceptedAmounts')},
                 ${second.amount.as('secondWorth')}, ${pick(second, 'paidToOthers')},
                 ${withFailures || own[0]!.paysItself ? hasFailedPayment(bill.id) : sql`0`} ${AS.numeric('failed')}
            FROM ${account.by('uk_partner_account')}
            STRAIGHT_JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id} AND ${bill.delFlag} = 0
            LEFT JOIN ${second.by('uk_double_payment_live_bill')} ON ${second.liveBillId} = ${bill.id}
           WHERE ${account.partnerOrgId} = ${partnerOrgId} AND ${account.partnerStationNo} IN (${[...stationOf.keys()]})
             AND ${toRead(account.partnerStationNo, bill.billYearMonth)}`,
    );
    for (const { partnerStationNo, createTime, failed, ...row } of rows)
      bills.push({
        ...row,
        cameMonth: shanghaiMonth(Date.parse(isoInstant(createTime))),
        verdict: row.verdict ?? null,
        hasFailed: Number(failed) === 1,
        partnerOrgId,
        stationId: stationOf.get(partnerStationNo)!,
      });
  }
  return bills.sort((one, other) => one.month.localeCompare(other.month));
}

/** Also the deleted ones. Of a station with several accounts, which is a fault (DIF-11), the lowest rent of each month comes first. */
function listOurBills(db: Reader, mappings: Mappings, carriedOf: CarriedOf) {
  const ofPartners = [...Map.groupBy(mappings, (one) => one.partnerOrgId)].map(
    ([partnerOrgId, own]) =>
      sql`${ourAccount.partnerOrgId} = ${partnerOrgId} AND ${ourAccount.smallStationId} IN (${own.map((one) => one.stationId)})`,
  );
  const toRead = monthsAfter([...new Set(mappings.map((one) => one.stationId))], carriedOf);
  return db.many(
    sql`SELECT ${ourAccount.smallStationId.as('stationId')}, ${pick(ourAccount, 'partnerOrgId')}, ${ourBill.billYearMonth.as('month')},
               ${pick(ourBill, 'rent', 'delFlag')}, ${ourBill.deductionAmount.as('deduction')}, ${ourBill.freezeAmount.as('freeze')}
          FROM ${ourAccount.by('idx_platform_account')}
          STRAIGHT_JOIN ${ourBill.by('uk_platform_bill')}
             ON ${ourBill.customerAccountId} = ${ourAccount.id}
         WHERE (${joined(ofPartners, ' OR ')}) AND ${ourAccount.delFlag} = 0
           AND ${toRead(ourAccount.smallStationId, ourBill.billYearMonth)}
         ORDER BY ${ourBill.rent}`,
  );
}

async function readLastNames(db: Reader, stationIds: readonly string[]) {
  if (stationIds.length === 0) return new Map<string, string | null>();
  const rows = await db.many(
    sql`SELECT ${pick(station, 'id', 'householdName')} FROM ${station.by('PRIMARY')} WHERE ${station.id} IN (${stationIds})`,
  );
  return new Map(rows.map((row) => [row.id, row.householdName]));
}

async function withBlockedBills(
  db: Reader,
  roofs: Map<string, StoredRoof>,
): Promise<Map<string, StoredRoof>> {
  const payable = [...roofs].flatMap(([platformStationId, { bills }]) =>
    bills
      .filter((one) => isPayableStatus(one.paymentStatus) && !one.isInOrder)
      .map((one) => ({ ...one, platformStationId, billYearMonth: one.month })),
  );
  if (payable.length === 0) return roofs;
  const rows = await db.many(
    sql`SELECT asked.position ${AS.numeric('position')} FROM ${askedMonths(payable)} WHERE ${lookUpObstacles(ASKED, WITHOUT_WORK)} <> ''`,
  );
  for (const { position } of rows) {
    const { platformStationId, partnerBillId } = payable[Number(position) - 1]!;
    const roof = roofs.get(platformStationId)!;
    const bills = roof.bills.map((one) =>
      one.partnerBillId === partnerBillId ? { ...one, isBlocked: true } : one,
    );
    roofs.set(platformStationId, { ...roof, bills });
  }
  return roofs;
}
