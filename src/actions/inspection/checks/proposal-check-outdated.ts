/**
 * Inspection rule. Makes the check of proposals again, and compares it with the stored results (AMT-4). They differ if
 * a refresh has failed or was cancelled. Orders and lists judge the station themselves, so no such bill is overpaid.
 */
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PartnerBill } from '../../../store/entities/income.ts';
import { PartnerTable } from '../../../store/entities/partner.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { type FoundRow, foundOf, type Reader } from '../../../store/inspection/found.ts';
import { hasUnchangedMonths, inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { isRefreshDue, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { findPartnerTerms } from '../../../store/ledger/difference-inputs.ts';
import { isStationChangeDue } from '../../../store/ledger/platform-changes.ts';
import type { BookMonths } from '../../../store/ledger/station-books.ts';
import { placesNamed } from '../../../store/pushes/place-lists.ts';
import { AS, alias, is, isNot, pick, sql } from '../../../store/statement.ts';
import { checkStations, isOutdated } from '../../ledger/check-stations.ts';
import type { InvariantRule } from '../rule.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const p = alias(PartnerTable, 'p');
const sameAccount = alias(PartnerBill, 'same_account');
const sameStation = alias(IncomeDifference, 'same_station');
const w = alias(PushedRowPlace, 'w');

const BILLS_PER_STEP = 200;
const IS_CHECKED = sql`${p.cycleMonth} IS NOT NULL AND ${is(p.paymentFlow, 'ENABLED')}`;

export const proposalCheckOutdated: InvariantRule = {
  code: 'PROPOSAL_CHECK_OUTDATED',
  targetType: 'DIFFERENCE',
  shortName: { en: 'Outdated proposal checks', zh: '拟付租金检查已过时' },
  title: {
    en: 'Each bill is payable, held or not due as its station’s books say',
    zh: '账单是否应付、待批准或未到付款期，与电站账面一致',
  },
  looksFor: {
    en:
      'Bills whose payment basis, due date or proposal check does not ' +
      'follow from the present terms, bills and payments',
    zh: '付款依据、付款期或拟付租金检查结果与当前条款、账单和付款不符的账单',
  },
  why: {
    en: 'A household may wait for rent that is due, or a clerk may select a bill that the order then refuses',
    zh: '农户可能收不到已到期的租金，或所选账单在提交时被拒绝',
  },
  whatToDo: { en: 'Request a full refresh of the partner', zh: '请求全量刷新该合作方' },
  inConsole: {
    problem: {
      en: 'A bill’s proposal check or due date check is outdated',
      zh: '账单的拟付租金或付款期检查已过时',
    },
    advice: { en: 'Refresh the partner’s payable amounts.', zh: '刷新该合作方的应付。' },
    isCorrectedByRefresh: true,
  },
  async find(reader) {
    const { partners } = await reader.one(
      sql`SELECT COUNT(*) ${AS.text('partners')} FROM ${p} WHERE ${IS_CHECKED}`,
    );
    return Number(partners) === 0 ? foundOf([]) : findInRanges(reader, DIFFERENCES, listOutdatedChecks);
  },
};

type OpenBill = Awaited<ReturnType<typeof listOpenBills>>[number];

async function listOutdatedChecks(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const found: Awaited<ReturnType<typeof keepOutdated>> = [];
  let page = await listOpenBills(reader, range, BEFORE_FIRST_ID);
  for (; page.length > 0; page = await listOpenBills(reader, range, page.at(-1)!.targetId))
    for (const bills of Map.groupBy(page, (one) => one.partnerOrgId).values()) {
      const suspects = await keepOutdated(
        reader,
        bills,
        hasUnchangedMonths(range) ? 'open months' : 'all months',
      );
      // The books are read without their guard, so a change between two statements can look like a fault.
      found.push(...(await keepOutdated(reader, await keepAtRest(reader, suspects), 'all months')));
    }
  return found.map((row) => ({ ...row, total: found.length }));
}

function listOpenBills(reader: Reader, range: KeyRange, afterId: string) {
  return reader.many(
    sql`SELECT ${d.id.as('targetId')}, ${pick(d, 'partnerOrgId')}, ${d.stationId.as('platformStationId')},
               ${d.shareMonth.as('billYearMonth')}, ${b.id.as('partnerBillId')}
          FROM ${d.by('PRIMARY')}
          STRAIGHT_JOIN ${p} ON ${p.partnerOrgId} = ${d.partnerOrgId} AND ${IS_CHECKED}
          STRAIGHT_JOIN ${b} ON ${b.id} = ${d.partnerBillId}
         WHERE ${inRange([d.id], range)} AND ${d.id} > ${afterId} AND ${isNot(d.paymentStatus, 'PAID')}
           AND (${isNot(d.paymentStatus, 'SETTLED')} OR ${is(b.paymentBasis, 'RENT')})
         ORDER BY ${d.id} LIMIT ${BILLS_PER_STEP}`,
  );
}

/** @param bills of one partner */
async function keepOutdated(reader: Reader, bills: readonly OpenBill[], months: BookMonths) {
  if (bills.length === 0) return [];
  const terms = await findPartnerTerms(reader, bills[0]!.partnerOrgId);
  const judged = await checkStations(
    reader,
    terms,
    bills.map((bill) => bill.platformStationId),
    months,
  );
  return bills.flatMap((bill) => {
    const now = judged.get(bill.partnerBillId);
    if (now === undefined || !isOutdated(now)) return [];
    return { ...bill, proposalCheck: now.proposalCheck, expectedCheck: now.judgement?.result ?? null };
  });
}

/** Leaves out the bills of stations at which any month is still being processed. */
async function keepAtRest(reader: Reader, bills: readonly OpenBill[]): Promise<OpenBill[]> {
  if (bills.length === 0) return [];
  const atRest = await reader.many(
    sql`SELECT ${pick(d, 'id')} FROM ${d.by('PRIMARY')} STRAIGHT_JOIN ${b} ON ${b.id} = ${d.partnerBillId}
         WHERE ${d.id} IN (${bills.map(({ targetId }) => targetId)})
           AND (SELECT COUNT(*) FROM ${sameAccount.by('uk_partner_bill')} JOIN ${placeOfBill(sameAccount, w)}
                 WHERE ${sameAccount.customerAccountId} = ${b.customerAccountId}
                   AND ${w.place} IN (${placesNamed(['DIFF_PENDING', 'ACCOUNT_PENDING'])})) = 0
           AND (SELECT COUNT(*) FROM ${sameStation.by('uk_income_difference')}
                 WHERE ${sameStation.partnerOrgId} = ${d.partnerOrgId} AND ${sameStation.stationId} = ${d.stationId}
                   AND ${isRefreshDue(sameStation)}) = 0
           AND NOT ${isStationChangeDue(d.partnerOrgId, d.stationId)}`,
  );
  return bills.filter(({ targetId }) => atRest.some(({ id }) => id === targetId));
}
