/**
 * Inspection rule. The refresh of an account checks that no more was deducted than was paid in advance, and stores the
 * result in the difference: PASS, FAIL, APPROVED, or null before the check. A missing check is no finding while a refresh of
 * the bill is still to come.
 */

import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PartnerBill } from '../../../store/entities/income.ts';
import { PartnerTable } from '../../../store/entities/partner.ts';
import { BillLock } from '../../../store/entities/payment.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { isRefreshDue, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { IS_CHECK_OUTDATED, OWN_REFRESH_OVER } from '../../../store/ledger/unchecked-bills.ts';
import { isLive } from '../../../store/payments/locks/bill-locks.ts';
import { alias, is, isNot, sql } from '../../../store/statement.ts';
import type { InvariantRule } from '../rule.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const l = alias(BillLock, 'l');
const p = alias(PartnerTable, 'p');
const w = alias(PushedRowPlace, 'w');

export const preRentNotChecked: InvariantRule = {
  code: 'PRE_RENT_NOT_CHECKED',
  targetType: 'DIFFERENCE',
  shortName: { en: 'Bills without their advance check', zh: '账单未做预付租金检查' },
  title: {
    en: 'No bill with a deduction is paid without its advance check',
    zh: '有抵扣的账单须检查预付租金后才能付款',
  },
  looksFor: {
    en:
      'Bills with a deduction that are payable without an advance check, reserved ' +
      'for payment without passing the check, or whose check is outdated',
    zh: '有抵扣但未检查预付租金即为应付，检查未通过即被预占付款，或检查结果已过时的账单',
  },
  why: {
    en: 'The household may get a wrong amount if more was deducted than was paid in advance',
    zh: '抵扣可能超过预付租金，却仍向农户付款',
  },
  whatToDo: {
    en: 'Request a full refresh of the partner, which makes the check. If the check of a reserved bill failed, approve its deduction, or revise or void the payment order',
    zh: '请求全量刷新该合作方以进行检查。如已预占账单的检查未通过，请批准其抵扣，或修改、作废付款单',
  },
  inConsole: {
    problem: {
      en:
        'A bill’s advance check (deductions must not exceed advances) is ' +
        'missing or outdated, or failed while the bill was being paid',
      zh: '账单的预付租金检查缺失、已过时，或在付款期间不通过',
    },
    advice: {
      en:
        'Refresh the partner’s payable amounts, which runs the check. If a ' +
        'payment order has the bill and the check fails, approve the deduction ' +
        'on the household’s page, or revise or void the order.',
      zh: '刷新该合作方的应付以完成检查。如果账单已在付款单中且检查不通过，请在农户页面批准抵扣，或修改、作废付款单。',
    },
    isCorrectedByRefresh: true,
  },
  find: (reader) => findInRanges(reader, DIFFERENCES, listUncheckedBills),
};

/**
 * Bills with a deduction that are payable without a pre-rent check, reserved without having passed it (ACC-16), or
 * whose result no longer fits its owner's totals (VER-15). A proposal has no advance; its own check is inspected
 * in `proposal-check-outdated.ts`.
 */
function listUncheckedBills(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  // Two conditions leave out bills whose check is still to come. `OWN_REFRESH_OVER` is false while the bill's own push
  // will still refresh it; it reads the place `w` of the pushed row. `isRefreshDue` is true while another refresh is
  // unfinished, for example after a verification or a payment.
  return reader.many<FoundRow>(
    sql`SELECT ${d.id.as('targetId')}, ${TOTAL_COUNT},
            ${d.partnerOrgId} partnerOrgId, ${d.stationId} platformStationId,
            ${d.shareMonth} billYearMonth, ${b.id} partnerBillId, ${b.deductionAmount} deductionAmount,
            ${d.preRentCheckResult} preRentCheckResult, ${b.currentPayable} currentPayable, ${l.id} lockId,
            ${l.paymentOrderId} paymentOrderId
       FROM ${d}
       JOIN ${p} ON ${p.partnerOrgId} = ${d.partnerOrgId} AND ${is(p.paymentFlow, 'ENABLED')}
       JOIN ${b} ON ${b.id} = ${d.partnerBillId} AND ${b.deductionAmount} > 0 AND ${is(b.paymentBasis, 'RENT')}
       LEFT JOIN ${placeOfBill(b, w)}
       LEFT JOIN ${l}
         ON ${l.platformStationId} = ${d.stationId} AND ${l.billYearMonth} = ${d.shareMonth}
        AND ${isLive(l)} AND ${l.partnerBillId} = ${b.id} AND ${isNot(b.paymentStatus, 'PAID')}
      WHERE ${inRange([d.id], range)}
        AND ((${l.id} IS NOT NULL AND COALESCE(${d.preRentCheckResult}, '') NOT IN ('PASS', 'APPROVED'))
             OR (${d.preRentCheckResult} IS NULL AND GREATEST(${b.currentPayable}, ${d.currentPayable}) > 0
                 AND ${OWN_REFRESH_OVER})
             OR ${IS_CHECK_OUTDATED})
        AND NOT ${isRefreshDue(d)}
      ORDER BY ${d.id} ${FINDINGS_LIMIT}`,
  );
}
