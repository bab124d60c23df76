/**
 * Inspection rule. A difference stores a payment status, a paid amount and a payable amount (the "projection"). This
 * rule computes them again from the bill and its payments (the "facts"), and compares.
 */

import { PAYABLE_STATUSES } from '../../../domain/ledger/payment-status.ts';
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PartnerBill } from '../../../store/entities/income.ts';
import { PartnerTable } from '../../../store/entities/partner.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { isRefreshDue, NOT_REFRESHED, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { payableValueOf } from '../../../store/ledger/worth.ts';
import { paidForMonth } from '../../../store/payments/results/paid-amounts.ts';
import { alias, is, sql } from '../../../store/statement.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';

const partnerBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
// `q` and `j` are subqueries. They keep the column names of a difference, so these columns are typed: `${q.id}`. The
// columns that they add are plain text: `q.paid`.
/** The subquery `withFacts`: a difference with the facts of its bill. */
const q = alias(IncomeDifference, 'q');
/** The subquery `withExpectedStatus`: the same, with the expected status. */
const j = alias(IncomeDifference, 'j');
const partner = alias(PartnerTable, 'p');
const rowPlace = alias(PushedRowPlace, 'w');

export const projectionNotFacts: InvariantRule = {
  code: 'PROJECTION_NOT_FACTS',
  targetType: 'DIFFERENCE',
  shortName: { en: 'Payable amounts that do not match bills and payments', zh: '应付金额与事实不符' },
  title: {
    en: 'Payment status, paid amount and payable amount agree with the bill and its payments',
    zh: '付款状态、已付和应付由账单和付款得出',
  },
  looksFor: {
    en: 'Differences whose status, paid or payable amount does not match bill, verification, payment flow and payments, although no refresh is open',
    zh: '付款状态、已付或应付与账单、核对、付款流程和付款不符，且没有正在处理的刷新的差异',
  },
  why: {
    en: 'Bills are selected for payment by these values: too much is offered, or too little',
    zh: '付款选单依据这些数值：可能多选或少选',
  },
  whatToDo: {
    en: 'Request a full refresh of the partner; if the finding remains, report it as a software error',
    zh: '请求全量刷新该合作方；如仍有此发现，请作为程序错误上报',
  },
  inConsole: {
    problem: {
      en: 'The payable amount does not agree with the bill and its payments',
      zh: '应付金额与账单和付款记录不符',
    },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  find: (reader) => findInRanges(reader, DIFFERENCES, listWrongPaymentStates),
};

/**
 * Works out the payment status again in SQL, independently of the function `project` (DEC-20). `q` has a difference
 * with the amounts of its bill; `remainder` is what is left to pay. Without a partner's bill, `rent` is null.
 */
const EXPECTED_STATUS = sql`CASE
    WHEN q.paymentFlow = 'DISABLED' THEN 'NOT_APPLICABLE'
    WHEN q.rent IS NULL THEN 'NOT_VERIFIED'
    WHEN q.remainder = 0 AND q.paid > 0 THEN 'PAID'
    WHEN q.verification = 'UNQUALIFIED' THEN 'UNQUALIFIED'
    WHEN NOT (q.verification <=> 'VERIFIED') THEN 'NOT_VERIFIED'
    WHEN q.basis = 'PROPOSAL' AND q.proposal IS NULL AND q.raisedTo IS NULL THEN 'NO_PROPOSAL'
    WHEN q.remainder = 0 THEN 'SETTLED'
    WHEN IF(q.basis = 'RENT', q.deduction > 0 AND ${q.preRentCheckResult} IS NULL, q.proposalCheck IS NULL)
      THEN 'PRE_RENT_NOT_CHECKED'
    WHEN q.basis = 'RENT' AND q.deduction > 0 AND ${is(q.preRentCheckResult, 'FAIL')} THEN 'PRE_RENT_FAILED'
    WHEN q.proposalCheck = 'HELD' THEN 'PRE_RENT_FAILED'
    WHEN q.proposalCheck = 'NOT_DUE' THEN 'NOT_DUE'
    ELSE IF(q.paid > 0, 'PARTIALLY_PAID', 'PAYABLE') END`;

/**
 * Differences whose payment status or amounts do not follow from the bill and its payments. Partners whose payment flow
 * is not decided yet are left out. So are bills whose account is still to be refreshed, after a push
 * (`NOT_REFRESHED`) or for another reason (`isRefreshDue`).
 */
function listWrongPaymentStates(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const paid = paidForMonth({
    partner: difference.partnerOrgId,
    station: difference.stationId,
    month: difference.shareMonth,
    bill: partnerBill.id,
  });
  const withFacts = sql`
     SELECT ${difference.id}, ${difference.partnerOrgId}, ${difference.stationId}, ${difference.shareMonth},
            ${difference.paymentStatus}, ${difference.paidAmount},
            ${difference.currentPayable}, ${difference.preRentCheckResult}, ${partner.paymentFlow} paymentFlow,
            ${partnerBill.id} billId,
            ${partnerBill.rent} rent, ${partnerBill.deductionAmount} deduction,
            ${partnerBill.partnerQueryStatus} verification, ${paid} paid,
            ${partnerBill.paymentBasis} basis, ${partnerBill.preRent} proposal, ${partnerBill.proposalCheck} proposalCheck,
            ${partnerBill.raisedTo} raisedTo, GREATEST(0, ${payableValueOf(partnerBill)} - ${paid}) remainder
       FROM ${difference}
       JOIN ${partner} ON ${partner.partnerOrgId} = ${difference.partnerOrgId}
       LEFT JOIN ${partnerBill} ON ${partnerBill.id} = ${difference.partnerBillId}
       LEFT JOIN ${placeOfBill(partnerBill, rowPlace)}
      WHERE ${inRange([difference.id], range)} AND ${partner.paymentFlow} IS NOT NULL
        AND (${rowPlace.place} IS NULL OR ${rowPlace.place} NOT IN (${NOT_REFRESHED}))`;
  const withExpectedStatus = sql`SELECT q.*, ${EXPECTED_STATUS} expectedStatus FROM (${withFacts}) q`;
  return reader.many<FoundRow>(
    sql`SELECT ${j.id.as('targetId')}, ${TOTAL_COUNT},
            ${j.partnerOrgId} partnerOrgId, ${j.stationId} platformStationId,
            ${j.shareMonth} billYearMonth, j.billId partnerBillId, ${j.paymentStatus} paymentStatus,
            j.expectedStatus, ${j.paidAmount} paidAmount, j.paid paidByFacts,
            ${j.currentPayable} currentPayable, j.remainder
       FROM (${withExpectedStatus}) j
      WHERE (${j.paymentStatus} <> j.expectedStatus OR ${j.paidAmount} <> j.paid
             OR ${j.currentPayable} <> IF(j.expectedStatus IN (${PAYABLE_STATUSES}), j.remainder, 0))
        AND NOT ${isRefreshDue(j)}
      ORDER BY ${j.id} ${FINDINGS_LIMIT}`,
  );
}
