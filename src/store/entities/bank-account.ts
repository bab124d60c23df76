/**
 * A version of a bank account: a household's payee, or the paying account of a project company (PYE-1). Holder, bank
 * and number are never changed. A payee's version is added, decided or suspended only under the guard of its station.
 */
import type { AccountKind, AccountStatus } from '../../domain/payees/bank-account.ts';
import { code, createdAt, digest, id, instant, month, text } from './columns.ts';
import { defineTable, UNMERGED_PAGES } from './define-table.ts';

export const BankAccount = defineTable({
  name: 'BankAccount',
  tableName: 'bank_account',
  comment: UNMERGED_PAGES,
  indexes: [
    { name: 'idx_bank_account_subject', properties: ['kind', 'subjectId', 'ownerId', 'id'] },
    { name: 'idx_bank_account_fingerprint', properties: ['fingerprint', 'warnings', 'status'] },
    { name: 'idx_bank_account_holder', properties: ['holder'] },
    { name: 'idx_bank_account_last_four', properties: ['lastFour'] },
    { name: 'idx_bank_account_status', properties: ['status', 'id', 'kind', 'warnings'] },
    { name: 'idx_bank_account_import', properties: ['importId', 'id', 'status', 'warnings'] },
  ],
  properties: {
    id: id().primary(),
    kind: text(8).$type<AccountKind>(),
    /** The platform station of a payee, or the project company of a paying account. */
    subjectId: id(),
    /** The station's owner in `fromMonth`, when the version was entered. 0 for a paying account. */
    ownerId: id().defaultRaw('0'),
    /** Null for a paying account. */
    fromMonth: month().nullable(),
    holder: text(120),
    bankName: text(120),
    bankCode: text(12).nullable(),
    province: text(120).nullable(),
    city: text(120).nullable(),
    customerNo: text(120).nullable(),
    sealedNumber: text(255),
    fingerprint: digest(),
    lastFour: text(4),
    status: text(12).$type<AccountStatus>(),
    /** The bits of `ACCOUNT_WARNINGS`. A warning is never removed. */
    warnings: code().default(0),
    /** The warnings that its approver has accepted. */
    approvedWarnings: code().nullable(),
    /** For a version from a file: who has started its import. */
    enteredBy: text(80),
    importId: id().nullable(),
    uploadedBy: text(80).nullable(),
    createTime: createdAt(),
    decidedBy: text(80).nullable(),
    decidedTime: instant().nullable(),
    /** Who has blamed the account for a failure or a return. Null unless the status is `HELD`. */
    heldBy: text(80).nullable(),
  },
});
