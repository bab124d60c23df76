/**
 * Inspection rule. Payment status, paid amount and payable amount (the "projection") are stored three times: in the
 * difference, in the partner's bill and in our own bill. They must be equal unless a refresh is still to come.
 */
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PartnerBill, PlatformBill } from '../../../store/entities/income.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { isRefreshDue, NOT_REFRESHED, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { alias, is, pick, sql } from '../../../store/statement.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const ours = alias(PlatformBill, 'ours');
const w = alias(PushedRowPlace, 'w');

export const projectionTablesDiffer: InvariantRule = {
  code: 'PROJECTION_TABLES_DIFFER',
  targetType: 'DIFFERENCE',
  shortName: {
    en: 'Payable amounts that differ between bill and difference',
    zh: '账单与差异的应付金额不一致',
  },
  title: {
    en: 'Both bills and their difference have the same payment status and amounts',
    zh: '双方账单和差异的付款信息一致',
  },
  looksFor: {
    en: 'Differences whose status, paid or payable amount differs from the partner’s bill or from our own bill',
    zh: '付款状态、已付或应付与合作方账单或我方账单不同的差异',
  },
  why: {
    en: 'Both bills and their difference are written together; if they differ, something else wrote one of them',
    zh: '三者同时写入；如不一致，说明其中之一被其他程序改写',
  },
  whatToDo: {
    en: 'Request a full refresh of the partner, and find out what changed the value (the audit log may show it)',
    zh: '请求全量刷新该合作方，并查明是什么改写了不同的一方（可查看操作记录）',
  },
  inConsole: {
    problem: {
      en: 'Bill and difference ledger disagree about the payment',
      zh: '账单与差异台账的付款数据不一致',
    },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  // Runs the statement once for each range of difference ids, so that no statement takes long.
  find: (reader) => findInRanges(reader, DIFFERENCES, listDifferingProjections),
};

const matchesDifference = (bill: typeof b | typeof ours) =>
  sql`${is(bill.paymentStatus, d.paymentStatus)} AND ${bill.paidAmount} = ${d.paidAmount}
   AND ${bill.currentPayable} = ${d.currentPayable}`;

/** Differences whose bills have another payment status, paid amount or payable amount (ACC-7). */
function listDifferingProjections(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const paymentColumns = (
    name: 'difference' | 'partnerBill' | 'platformBill',
    table: typeof d | typeof b | typeof ours,
  ) =>
    sql`${table.paymentStatus.as(`${name}Status`)}, ${table.paidAmount.as(`${name}Paid`)},
     ${table.currentPayable.as(`${name}Payable`)}`;
  // `w` is the place of the pushed row that wrote the partner's bill. It shows a refresh that is still to come after a
  // push. `isRefreshDue` finds the other refreshes, for example after a verification or a payment.
  return reader.many<FoundRow>(
    sql`SELECT ${d.id.as('targetId')}, ${TOTAL_COUNT},
            ${d.partnerOrgId} partnerOrgId, ${d.stationId} platformStationId,
            ${d.shareMonth} billYearMonth, ${pick(d, 'partnerBillId', 'platformBillId')},
            ${paymentColumns('difference', d)}, ${paymentColumns('partnerBill', b)},
            ${paymentColumns('platformBill', ours)}
       FROM ${d}
       LEFT JOIN ${b} ON ${b.id} = ${d.partnerBillId}
       LEFT JOIN ${ours} ON ${ours.id} = ${d.platformBillId} AND ${ours.delFlag} = 0
       LEFT JOIN ${placeOfBill(b, w)}
      WHERE ${inRange([d.id], range)} AND (${w.place} IS NULL OR ${w.place} NOT IN (${NOT_REFRESHED}))
        AND ((${b.id} IS NOT NULL AND NOT (${matchesDifference(b)}))
             OR (${ours.id} IS NOT NULL AND NOT (${matchesDifference(ours)})))
        AND NOT ${isRefreshDue(d)}
      ORDER BY ${d.id} ${FINDINGS_LIMIT}`,
  );
}
