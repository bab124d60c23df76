/** The transfers of a payment list, their batches, and the banks' templates. A batch changes only while its order is locked. */
import { p } from '@mikro-orm/core';
import { code, counter, createdAt, id, instant, json, sumOfMoney, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** Never changed, so a batch keeps its bytes. The newest one of a paying account is in force (TRF-4). */
export const BankTemplate = defineTable({
  name: 'BankTemplate',
  tableName: 'bank_template',
  indexes: [{ name: 'idx_bank_template_account', properties: ['payingAccountId', 'id'] }],
  properties: {
    id: id().primary(),
    payingAccountId: id(),
    layout: json(),
    /** 1: a copy of the template for all accounts at the bank (TRF-13). */
    isOfBank: code().default(0),
    savedBy: text(80),
    createTime: createdAt(),
  },
});

/** One file for the bank (TRF-2). The numbers run on through the versions of an order. */
export const PaymentBatch = defineTable({
  name: 'PaymentBatch',
  tableName: 'payment_batch',
  properties: {
    paymentOrderId: id().primary(),
    batchNo: p.integer().primary(),
    paymentOrderVersionId: id(),
    projectCompanyId: id(),
    payingAccountId: id(),
    /** Null unless the template has separated the payer's own bank from the others. */
    payeeBanks: text(5).$type<'OWN' | 'OTHER'>().nullable(),
    transferCount: p.integer(),
    amount: sumOfMoney(),
    /** The first download sets these three, and only writing the batch again changes them. */
    templateId: id().nullable(),
    writtenTime: instant().nullable(),
    /** Null counts as 1. */
    fileVersion: p.integer().nullable(),
    downloads: counter(),
    /** Of the first download. */
    downloadedBy: text(80).nullable(),
    downloadTime: instant().nullable(),
    withdrawnBy: text(80).nullable(),
    withdrawalReason: text(500).nullable(),
    releasedBy: text(80).nullable(),
  },
});

/** The lines of a list that have this reference, as one payment (TRF-1). Never changed or deleted. */
export const PaymentTransfer = defineTable({
  name: 'PaymentTransfer',
  tableName: 'payment_transfer',
  uniques: [{ name: 'uk_transfer_reference', properties: ['reference'] }],
  properties: {
    paymentOrderId: id().primary(),
    batchNo: p.integer().primary(),
    lineNo: p.integer().primary(),
    reference: text(20),
    payeeId: id(),
    amount: sumOfMoney(),
    purpose: text(40),
  },
});
