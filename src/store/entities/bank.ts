/** Account statements, the payment journal, and their matches. Every write holds the `ReconciliationLock`. */
import { p } from '@mikro-orm/core';
import type {
  JournalKind,
  LineIssue,
  LineState,
  ReopenCause,
  RuleField,
} from '../../domain/bank/bank-words.ts';
import type { SignerPart } from '../../domain/bank/signer-part.ts';
import { createdAt, digest, flag, id, instant, money, month, sumOfMoney, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** `YYYY-MM-DD` in Asia/Shanghai. */
const day = () => p.string().columnType('char(10)');

/** An imported account statement. `accountId` is always the first version that had the paying account's number. */
export const BankStatementFile = defineTable({
  name: 'BankStatementFile',
  tableName: 'bank_statement',
  indexes: [
    { name: 'idx_bank_statement_account', properties: ['accountId', 'firstDay'] },
    { name: 'idx_bank_statement_end', properties: ['accountId', 'isComplete', 'lastDay'] },
  ],
  properties: {
    importId: id().primary().autoincrement(false),
    accountId: id(),
    firstDay: day(),
    lastDay: day(),
    isPeriodStated: flag(),
    opening: money(),
    closing: money(),
    isComplete: flag(),
  },
});

/** A line of an account statement. Money out is negative. Of the counterparty's account, only the last digits are kept. */
export const BankLine = defineTable({
  name: 'BankLine',
  tableName: 'bank_line',
  uniques: [{ name: 'uk_bank_line_key', properties: ['accountId', 'lineKey'] }],
  indexes: [
    { name: 'idx_bank_line_state', properties: ['accountId', 'state', 'day'] },
    { name: 'idx_bank_line_day', properties: ['accountId', 'day'] },
    { name: 'idx_bank_line_counts', properties: ['countsFor', 'state'] },
    { name: 'idx_bank_line_match', properties: ['matchId'] },
    { name: 'idx_bank_line_import', properties: ['importId'] },
    { name: 'idx_bank_line_rule', properties: ['ruleId'] },
    { name: 'idx_bank_line_serial', properties: ['serialNo'] },
    { name: 'idx_bank_line_voucher', properties: ['voucherNo'] },
    { name: 'idx_bank_line_reported', properties: ['accountId', 'isReported', 'day'] },
  ],
  properties: {
    id: id().primary(),
    accountId: id(),
    importId: id(),
    /** From the import and the line's position in it. Lines of two files are compared by their contents (REC-2). */
    lineKey: digest(),
    day: day(),
    amount: money(),
    balance: money().nullable(),
    serialNo: text(64).nullable(),
    /** Only the search reads it (TRL-1). */
    voucherNo: text(64).nullable(),
    counterparty: text(120).nullable(),
    lastFour: text(4).nullable(),
    /** A version of a payee that has the counterparty's whole number; 0 if none has. Null without a whole number. */
    payeeId: id().nullable(),
    remark: text(255).nullable(),
    reference: text(20).nullable(),
    state: text(8).$type<LineState>(),
    issue: text(24).$type<LineIssue>().nullable(),
    /** These two are explained in `Verdict`. */
    subject: text(64).nullable(),
    countsFor: text(64).nullable(),
    /** The id of the first line of its match. */
    matchId: id().nullable(),
    ruleId: id().nullable(),
    decidedBy: text(80).nullable(),
    reason: text(500).nullable(),
    /** 1: the line needs open bank results, or still has some (REC-6). */
    isReported: flag(),
    /** 1: they were made. They are not made again after a person has dismissed them. */
    hasReports: flag(),
    createTime: createdAt(),
  },
});

/** The sums of an account's lines of one day. */
export const BankDay = defineTable({
  name: 'BankDay',
  tableName: 'bank_day',
  properties: {
    accountId: id().primary().autoincrement(false),
    day: day().primary(),
    lineCount: p.integer(),
    credits: sumOfMoney(),
    debits: sumOfMoney(),
  },
});

/** Marks lines as other business (REC-7). */
export const BankRule = defineTable({
  name: 'BankRule',
  tableName: 'bank_rule',
  properties: {
    id: id().primary(),
    accountId: id(),
    field: text(16).$type<RuleField>(),
    phrase: text(120),
    createdBy: text(80),
  },
});

/** The last sign-off of a month (REC-9). The audit has the earlier ones. */
export const BankSignOff = defineTable({
  name: 'BankSignOff',
  tableName: 'bank_sign_off',
  properties: {
    accountId: id().primary().autoincrement(false),
    month: month().primary(),
    upToDay: day(),
    signedBy: text(80),
    /** Null for a sign-off of release 0.4.0 or an earlier one. */
    signerPart: text(16).$type<SignerPart>().nullable(),
    signedTime: createdAt(),
    reason: text(500).nullable(),
    reopenedBecause: text(24).$type<ReopenCause>().nullable(),
  },
});

/** The optional rules about a second person that an admin has switched on (REC-12). */
export const RequiredRule = defineTable({
  name: 'RequiredRule',
  tableName: 'required_rule',
  properties: { name: text(32).$type<'SIGN_OFF'>().primary() },
});

/** At most one row: the days of lost data for which the statements have yet to prove the books (HLD-7). */
export const UnprovedPeriod = defineTable({
  name: 'UnprovedPeriod',
  tableName: 'unproved_period',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    missingSince: instant(),
    lastDay: day(),
    /** Two people have accepted the open debits up to this line. */
    acceptedLineId: id(),
  },
});

/** One row for all accounts, and one for each. They are locked before versions, orders and guards. */
export const ReconciliationLock = defineTable({
  name: 'ReconciliationLock',
  tableName: 'reconciliation_lock',
  properties: {
    id: id().primary().autoincrement(false),
  },
});

/** Money that the books have paid (positive) or got back (JRN-1). Only its match changes, and with it day and account. */
export const JournalLine = defineTable({
  name: 'JournalLine',
  tableName: 'journal_line',
  indexes: [
    { name: 'idx_journal_day', properties: ['day'] },
    { name: 'idx_journal_account', properties: ['accountId', 'day'] },
    { name: 'idx_journal_company', properties: ['projectCompanyId', 'accountId'] },
    { name: 'idx_journal_booked', properties: ['bookedMonth', 'day'] },
    { name: 'idx_journal_station', properties: ['platformStationId', 'matchId'] },
    { name: 'idx_journal_holder', properties: ['holder', 'platformStationId', 'day'] },
    { name: 'idx_journal_reference', properties: ['reference'] },
    { name: 'idx_journal_sum', properties: ['sumKey', 'matchId'] },
    { name: 'idx_journal_line', properties: ['bankLineId'] },
    { name: 'idx_journal_match', properties: ['matchId', 'accountId', 'day'] },
  ],
  properties: {
    id: id().primary(),
    kind: text(8).$type<JournalKind>(),
    amount: money(),
    /** The day of its line in the statement; until it is matched, that of its result. */
    day: day(),
    resultDay: day(),
    bookedMonth: month(),
    /** 0 while its project company has no paying account. */
    accountId: id(),
    projectCompanyId: id(),
    platformStationId: id(),
    holder: text(120),
    months: p.text(),
    paymentOrderId: id().nullable(),
    batchNo: p.integer().nullable(),
    sumKey: text(64).nullable(),
    reference: text(20).nullable(),
    serialNo: text(64).nullable(),
    recordedBy: text(80).nullable(),
    /** The statement line from whose bank result the payment was booked. */
    bankLineId: id().nullable(),
    /** Null: open. 0: no line of the bank is expected. */
    matchId: id().nullable(),
    /** Of a refund that changes only an owner's account, and so is in no monthly statement (JRN-2). */
    ownerDecisionId: id().nullable(),
  },
});
