/**
 * Accounts and bills: those that partners push ("partner"), and our own ("platform"). An account is one station of one
 * partner, with the totals of its bills.
 *
 * The names are those of the company's documents: `customerAccountId` is the bill's account, `smallStationId` the
 * platform station, and `partnerQueryStatus` the verification. `acceptNo` and `dataVersion` are the order number of the
 * push that wrote the row.
 */

import { p } from '@mikro-orm/core';
import type { CarriedBooks } from '../../domain/ledger/carried-books.ts';
import type { ProposalApproval } from '../../domain/ledger/earned-sums.ts';
import type { AcceptedAmounts } from '../../domain/ledger/earnings.ts';
import type { PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import type { ProposalResult } from '../../domain/ledger/proposal-check.ts';
import type { LostVerification, Rejecter, Verification } from '../../domain/ledger/verification.ts';
import type { OurAmounts } from '../../domain/ledger/worth.ts';
import { alias } from '../statement.ts';
import {
  accountTotals,
  backwards,
  billAmounts,
  createdAt,
  digest,
  flag,
  id,
  instant,
  json,
  money,
  month,
  paymentFigures,
  sumOfMoney,
  text,
  touchedTime,
} from './columns.ts';
import { defineTable, UNMERGED_PAGES } from './define-table.ts';

export const PartnerAccount = defineTable({
  name: 'PartnerAccount',
  tableName: 'fi_customer_account_partner',
  uniques: [{ name: 'uk_partner_account', properties: ['partnerOrgId', 'partnerStationNo'] }],
  indexes: [
    { name: 'idx_account_household', properties: ['householdName'] },
    { name: 'idx_account_household_backwards', properties: ['householdNameBackwards'] },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    partnerStationNo: text(64),
    partnerStationId: text(64).nullable(),
    householdName: text(64).nullable(),
    /** A generated column with the name reversed, so that an index can find names by how they end. */
    householdNameBackwards: backwards((): string => alias(PartnerAccount).householdName.text),
    /** The order number of the last push that had a name; 0 if none had one (LST-8). */
    nameAcceptNo: id().defaultRaw('0'),
    nameDataVersion: id().defaultRaw('0'),
    rentPayMethod: text(32).nullable(),
    ...accountTotals(),
    /** The total deduction of this account alone (STA-15). The platform station's total is another number (STA-13). */
    cumulativeDeduction: sumOfMoney().default('0.00'),
    /** The push that last wrote the account's own fields (STA-11). */
    pushId: id(),
    acceptNo: id(),
    dataVersion: id().defaultRaw('0'),
    delFlag: flag(),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});

/** Records the changes that pushes made to an account. */
export const PartnerAccountLog = defineTable({
  name: 'PartnerAccountLog',
  tableName: 'fi_customer_account_partner_log',
  properties: {
    id: id().primary(),
    customerAccountId: id(),
    pushId: id(),
    operation: text(24),
    detail: json().nullable(),
    createTime: createdAt(),
  },
});

export const PartnerBill = defineTable({
  name: 'PartnerBill',
  tableName: 'fi_customer_bill_partner',
  comment: UNMERGED_PAGES,
  uniques: [{ name: 'uk_partner_bill', properties: ['customerAccountId', 'billYearMonth'] }],
  indexes: [
    {
      name: 'idx_partner_bill_list',
      properties: [
        'billYearMonth',
        'partnerOrgId',
        'id',
        'partnerQueryStatus',
        'paymentStatus',
        'lostVerification',
      ],
    },
    { name: 'idx_partner_bill_overpaid', properties: ['paidTooMuch', 'customerAccountId'] },
    { name: 'idx_partner_bill_touched', properties: ['customerAccountId', 'touchedTime', 'billYearMonth'] },
    { name: 'idx_partner_bill_status', properties: ['paymentStatus', 'partnerOrgId', 'billYearMonth'] },
  ],
  properties: {
    id: id().primary(),
    customerAccountId: id(),
    partnerOrgId: id(),
    billYearMonth: month(),
    /** The station id that the partner sent, not the id of the platform station (STA-6). */
    stationId: text(64).nullable(),
    rentPayMethod: text(32).nullable(),
    ...billAmounts(),
    shareRatio: p.decimal('string').precision(9).scale(6).nullable(),
    period: p.integer().nullable(),
    sharingBlockCount: p.integer().nullable(),
    unitPrice: p.decimal('string').precision(18).scale(6).nullable(),
    remark: text(255).nullable(),
    reason: text(255).nullable(),
    settlementBatchNo: text(64).nullable(),
    isSupplement: flag(),
    /** The values before the last push; see `PreviousValues` and `countedPreRentOf`. Null after the first push. */
    previousValues: json().nullable(),
    ...paymentFigures(),
    touchedTime: touchedTime(),
    /** The partner's basis for the bill's month (AMT-2). */
    paymentBasis: text(8).$type<PaymentBasis>().default('RENT'),
    /** The result of the check of proposals and of the cut-off. Null if the bill takes no part in it (AMT-4). */
    proposalCheck: text(8).$type<ProposalResult>().nullable(),
    /** Removed when it ends; the audit keeps it (AMT-5). */
    proposalApproval: p.json<ProposalApproval>().nullable(),
    /** The figures of our own bill, while a verdict has chosen our side. No push changes them (VER-20). */
    ourAmounts: p.json<OurAmounts>().nullable(),
    /** They count while a proposal is not verified. Null means the same as empty: nothing was accepted (OWE-16). */
    acceptedAmounts: p.json<AcceptedAmounts>().nullable(),
    /** Clerks have decided that the bill is worth at least this. No push changes it (AMT-1). */
    raisedTo: money().nullable(),
    /** Clerks have decided that the bill is worth at most this, unless it is raised. No push changes it (AMT-1). */
    cutTo: money().nullable(),
    /** 0: with the basis PROPOSAL, only the rent is compared with ours (DIF-7). */
    comparesDeductions: flag(),
    /** A generated column. 1: the paid amount exceeds what the partner asks for. It ignores a raise or cut (OVP-1). */
    paidTooMuch: p
      .tinyint()
      .nullable()
      .generated((): string => {
        const { paidAmount, paymentBasis, rent, preRent, deductionAmount, freezeAmount } = alias(PartnerBill);
        const due = `((${rent.text} - coalesce(${deductionAmount.text},0)) - coalesce(${freezeAmount.text},0))`;
        const proposed = `coalesce(${preRent.text},${paidAmount.text})`;
        return `((${paidAmount.text} > if((${paymentBasis.text} = 'RENT'),greatest(0,${due}),${proposed}))) virtual`;
      }),
    partnerQueryStatus: text(16).$type<Verification>().nullable().default('NOT_VERIFIED'),
    unqualifiedFlag: flag(),
    unqualifiedReason: text(255).nullable(),
    lastUnqualifiedTime: instant().nullable(),
    /** 1: the bill must be verified, for the first time or again after a push (STA-14). */
    reverifyFlag: flag(1),
    /** Why the bill lost its verification. Null after the next verification. */
    lostVerification: text(24).$type<LostVerification>().nullable(),
    /** 1: the partner's terms have verified the bill, not a person (VER-13). */
    verifiedByRule: flag(),
    /** The last rejection. No push and no later verdict removes it (VER-11). */
    rejectedBy: text(8).$type<Rejecter>().nullable(),
    rejectedTime: instant().nullable(),
    rejectedReason: text(255).nullable(),
    /** A clerk has approved the bill although the station's deductions exceed its pre-rent by this amount (VER-16). */
    preRentApprovedExcess: sumOfMoney().nullable(),
    preRentApprovedBy: text(80).nullable(),
    preRentApprovedTime: instant().nullable(),
    preRentApprovedReason: text(500).nullable(),
    pushId: id(),
    pushRowNo: p.integer().unsigned(),
    /** Copied from the pushed row, which is removed by age (VER-34). */
    ignoredMarks: text(64).nullable(),
    acceptNo: id(),
    dataVersion: id().defaultRaw('0'),
    contentHash: digest(),
    lastPushTime: instant(),
    createUserId: id().defaultRaw('0'),
    updateUserId: id().defaultRaw('0'),
    delFlag: flag(),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});

/**
 * There should be one account for each partner and platform station (DEC-15). No unique key enforces this, because data
 * may come from elsewhere; the comparison checks it (DIF-11).
 */
export const PlatformAccount = defineTable({
  name: 'PlatformAccount',
  tableName: 'fi_customer_account',
  indexes: [{ name: 'idx_platform_account', properties: ['partnerOrgId', 'smallStationId'] }],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    smallStationId: id(),
    smallStationNo: text(64).nullable(),
    ...accountTotals(),
    delFlag: flag(),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});

export const PlatformBill = defineTable({
  name: 'PlatformBill',
  tableName: 'fi_customer_bill',
  comment: UNMERGED_PAGES,
  uniques: [{ name: 'uk_platform_bill', properties: ['customerAccountId', 'billYearMonth'] }],
  indexes: [
    { name: 'idx_platform_bill_touched', properties: ['customerAccountId', 'touchedTime', 'billYearMonth'] },
    { name: 'idx_platform_bill_list', properties: ['billYearMonth', 'partnerOrgId', 'id', 'delFlag'] },
  ],
  properties: {
    id: id().primary(),
    customerAccountId: id(),
    partnerOrgId: id(),
    smallStationId: id(),
    billYearMonth: month(),
    ...billAmounts(),
    ...paymentFigures(),
    touchedTime: touchedTime(),
    partnerQueryStatus: text(16).$type<Verification>().nullable(),
    /** 1: the rent plan has written the bill. With a deleted bill: the plan may write it again (PLN-3). */
    fromPlan: flag(),
    /** 1: the bill is deleted. Its row stays (DEC-7). */
    delFlag: flag(),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});

/** The sums of a station's months up to `toMonth`, for the check of proposals (ACC-19). */
export const CarriedBooksTable = defineTable({
  name: 'CarriedBooks',
  tableName: 'carried_books',
  properties: {
    platformStationId: id().primary().autoincrement(false),
    partnerOrgId: id().primary().autoincrement(false),
    toMonth: month(),
    sums: p.json<CarriedBooks['sums']>(),
    sourceDigest: digest(),
    /** The carried months that an order has not paid in full, with commas. The audit still reads those. */
    shortMonths: p.text(),
  },
});

/** A bill that needs a verdict even if it is paid, because amounts that do not count have changed (VER-21, OWE-16). */
export const AskedVerdict = defineTable({
  name: 'AskedVerdict',
  tableName: 'asked_verdict',
  properties: { partnerBillId: id().primary().autoincrement(false) },
});
