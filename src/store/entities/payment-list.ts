/**
 * The payment list of an order's version, which the treasury hands to the bank, and the names that an order keeps. A
 * list is changed only while the row of its order is locked.
 */

import { p } from '@mikro-orm/core';
import type { AccountNotice } from '../../domain/payments/account-gaps.ts';
import type { Language } from '../../domain/text.ts';
import { code, createdAt, flag, id, instant, money, month, sumOfMoney, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** The names of an order bill, as they were when its version was built. The audit approves these (LST-7). */
export const OrderBillNames = defineTable({
  name: 'OrderBillNames',
  tableName: 'order_bill_names',
  indexes: [
    { name: 'idx_order_bill_names_partner', properties: ['paymentOrderVersionId', 'partnerHouseholdName'] },
    { name: 'idx_order_bill_names_company', properties: ['paymentOrderVersionId', 'projectCompanyId'] },
    { name: 'idx_order_bill_names_notice', properties: ['paymentOrderVersionId', 'accountNotice'] },
  ],
  properties: {
    orderBillId: id().primary().autoincrement(false),
    paymentOrderVersionId: id(),
    householdName: text(64).nullable(),
    /** Null unless the partner had pushed another name. */
    partnerHouseholdName: text(64).nullable(),
    projectCompanyId: id().nullable(),
    projectCompanyName: text(120).nullable(),
    /** The owner whom the order pays (`OwnerChange`). */
    ownerId: id().defaultRaw('0'),
    /** Versions of bank accounts. Both are null unless the partner had the term `paysToPayees`. */
    payeeId: id().nullable(),
    payingAccountId: id().nullable(),
    /** The partner's rent. Null if an earlier release has built the version. */
    rent: money().nullable(),
    /** Why the accounts have kept the bill off the payment list, or that a revision has changed them. */
    accountNotice: text(24).$type<AccountNotice>().nullable(),
  },
});

/** As soon as this row exists, the order counts as sent to the bank (LST-3). */
export const PaymentList = defineTable({
  name: 'PaymentList',
  tableName: 'payment_list',
  indexes: [{ name: 'idx_payment_list_time', properties: ['createTime'] }],
  properties: {
    paymentOrderVersionId: id().primary().autoincrement(false),
    paymentOrderId: id(),
    /** The language of the file, for every reader. */
    language: text(2).$type<Language>(),
    /** The last order bill that was looked at. The next lines are written from there. */
    lastStationId: id(),
    lastYearMonth: month(),
    /** 1: the file has the columns of payee and paying account (PYT-6). */
    hasAccounts: flag(),
    /** A list keeps the format in which it was begun (`LIST_FILE_VERSION`). */
    fileVersion: code().default(1),
    madeBy: text(80),
    createTime: createdAt(),
    /** Null while lines are being written. */
    finishTime: instant().nullable(),
  },
});

/** The number and sum of the lines that one project company pays. */
export const PaymentListCompany = defineTable({
  name: 'PaymentListCompany',
  tableName: 'payment_list_company',
  properties: {
    paymentOrderVersionId: id().primary(),
    projectCompanyId: id().primary(),
    projectCompanyName: text(120),
    billCount: p.integer(),
    amount: sumOfMoney(),
    /** 1: nobody has downloaded these lines (LST-11). */
    awaitsDownload: flag(),
  },
});

/** One bill. A line is never changed or deleted, so the file stays the same and a late result finds it (LST-2). */
export const PaymentListLine = defineTable({
  name: 'PaymentListLine',
  tableName: 'payment_list_line',
  uniques: [{ name: 'uk_list_line_reference', properties: ['reference'] }],
  indexes: [
    { name: 'idx_list_line_transfer', properties: ['transferReference'] },
    { name: 'idx_list_line_household', properties: ['paymentOrderVersionId', 'householdName'] },
    { name: 'idx_list_line_company', properties: ['paymentOrderVersionId', 'projectCompanyId'] },
  ],
  properties: {
    orderBillId: id().primary().autoincrement(false),
    reference: text(20),
    /** Both are null unless the line belongs to a transfer, which has the reference of its first line. */
    transferReference: text(20).nullable(),
    batchNo: p.integer().nullable(),
    paymentOrderVersionId: id(),
    projectCompanyId: id(),
    householdName: text(64).nullable(),
    partnerStationNo: text(64).nullable(),
    platformStationNo: text(64).nullable(),
    billYearMonth: month(),
    amount: money(),
  },
});

/** A person's statement that the bank has not paid the lines without a result, and will not pay them (LST-4). */
export const PaymentListWithdrawal = defineTable({
  name: 'PaymentListWithdrawal',
  tableName: 'payment_list_withdrawal',
  properties: {
    paymentOrderVersionId: id().primary(),
    statedBy: text(80).primary(),
    reason: text(500),
    createTime: createdAt(),
  },
});
