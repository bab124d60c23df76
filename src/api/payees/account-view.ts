/** A version of a bank account, as every answer shows it: with the last four digits of its number (SEC-1). */
import { z } from 'zod';
import { noSuchAccount } from '../../actions/payees/refusals.ts';
import { maskedAccount } from '../../domain/masked.ts';
import {
  ACCOUNT_KINDS,
  ACCOUNT_STATUSES,
  ACCOUNT_WARNINGS,
  warningsOf,
} from '../../domain/payees/bank-account.ts';
import type { Db } from '../../store/db.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { type ListedAccount, loadAccounts } from '../../store/payees/account-lists.ts';
import { id, instant, month, namedSchema, text } from '../fields.ts';
import type { Answer } from '../route.ts';

export const accountWarning = namedSchema('AccountWarning', z.enum(ACCOUNT_WARNINGS));

export const bankAccount = namedSchema(
  'BankAccount',
  z.strictObject({
    id,
    kind: z.enum(ACCOUNT_KINDS),
    status: z.enum(ACCOUNT_STATUSES).meta({
      description:
        'A withdrawn version is `REJECTED` too. An `APPROVED` version is not used for payments while a newer version is awaiting approval.',
    }),
    holder: text,
    accountNo: text.meta({ examples: ['****1234'] }),
    bankName: text,
    bankCode: text.nullable(),
    province: text.nullable(),
    city: text.nullable(),
    customerNo: text.nullable(),
    hasTemplate: z.boolean().meta({ description: 'Only a paying account has a bank template.' }),
    warnings: z.array(accountWarning),
    replaces: z
      .strictObject({ holder: text, accountNo: text, bankName: text })
      .nullable()
      .meta({ description: 'For a waiting change: the version that its approval would replace.' }),
    platformStationId: id.nullable(),
    platformStationNo: text.nullable(),
    fromMonth: month.nullable().meta({ description: 'The payee was entered for the owner of this month.' }),
    householdName: text.nullable().meta({ description: 'The owner for whom the payee was entered.' }),
    isOwnerUnclear: z.boolean().meta({
      description:
        'Since this version was entered, `fromMonth` has passed to another owner, and the account holder is not the owner for whom it was entered. The version is therefore used for no owner.',
    }),
    projectCompanyId: id.nullable().meta({ description: 'Only for a paying account.' }),
    projectCompanyName: text.nullable(),
    enteredBy: text,
    importId: id.nullable(),
    uploadedBy: text.nullable().meta({
      description:
        'Who uploaded the file with this version. For maker-checker rules, this person also counts as having entered it.',
    }),
    createTime: instant,
    decidedBy: text.nullable(),
    decidedTime: instant.nullable(),
    heldBy: text.nullable().meta({ description: 'A replaced version keeps it while its number is on hold.' }),
  }),
);

export function accountView(listed: ListedAccount): Answer<typeof bankAccount> {
  const {
    subjectId,
    ownerId,
    lastFour,
    fingerprint,
    isOwners,
    isGivenUp,
    templateId,
    oldHolder,
    oldLastFour,
    oldBankName,
    ...shown
  } = listed;
  return {
    ...shown,
    accountNo: maskedAccount(lastFour),
    hasTemplate: templateId !== null,
    warnings: warningsOf(listed.warnings),
    replaces:
      oldHolder === null
        ? null
        : { holder: oldHolder, accountNo: maskedAccount(oldLastFour!), bankName: oldBankName! },
    platformStationId: listed.kind === 'PAYEE' ? subjectId : null,
    projectCompanyId: listed.kind === 'PAYING' ? subjectId : null,
    isOwnerUnclear: Number(isOwners) === 0,
    createTime: isoInstant(listed.createTime),
    decidedTime: instantOrNull(listed.decidedTime),
  };
}

export async function getAccount(db: Db, accountId: string): Promise<Answer<typeof bankAccount>> {
  const [found] = await loadAccounts(db, [accountId]);
  if (found === undefined) throw noSuchAccount();
  return accountView(found);
}
