/** A person's part in the payments of an account's month, and the admin's rule about it (REC-12). */

import { listBetterSigners, partOf, type SignerPart } from '../../domain/bank/signer-part.ts';
import { addDays, dayOf, daysOf } from '../../domain/month.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { type Account, lockReconciliation } from '../../store/bank/accounts.ts';
import type { StoredEntry } from '../../store/bank/journal.ts';
import { listSumsSince } from '../../store/bank/sent-payments.ts';
import { listDownloads, needsOtherSigner, saveNeedsOtherSigner } from '../../store/bank/signers.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import type { Store } from '../../store/store.ts';
import { listUsers } from '../../store/users/users.ts';
import type { Author } from './decide-lines.ts';

const USERS_MAX = 10_000;

export interface Signer {
  readonly signerPart: SignerPart;
  /** Empty unless one of them must sign off instead. */
  readonly otherSigners: readonly string[];
}

/** A month has the batches that were made in it, and those that have a line in its journal. */
export async function readSigner(
  db: Db,
  { account, month, name }: { readonly account: Account; readonly month: string; readonly name: string },
  journal: readonly Pick<StoredEntry, 'paymentOrderId' | 'batchNo' | 'recordedBy'>[],
): Promise<Signer> {
  const made = await listSumsSince(db, account, addDays(daysOf(month).firstDay, -1));
  const batches = [...journal, ...made.filter((one) => dayOf(isoInstant(one.createTime)).startsWith(month))];
  const downloads = await listDownloads(db, [...new Set(batches.flatMap((one) => one.paymentOrderId ?? []))]);
  const own = downloads.filter(({ target, batchNo }) =>
    batches.some(
      (one) => one.paymentOrderId === target && (batchNo === null || Number(batchNo) === one.batchNo),
    ),
  );
  const handlers = {
    downloaders: own.map(({ actor }) => actor),
    recorders: journal.flatMap(({ recordedBy }) => recordedBy ?? []),
  };
  const users = (await needsOtherSigner(db)) ? await listUsers(db, { afterKey: '', limit: USERS_MAX }) : [];
  const clerks = users.flatMap((one) =>
    one.disabledTime === null && one.roles.includes('clerk') ? one.name : [],
  );
  return { signerPart: partOf(handlers, name), otherSigners: listBetterSigners(handlers, name, clerks) };
}

export function changeSignOffRule(store: Store, needsOtherPerson: boolean, author: Author): Promise<void> {
  return store.transaction('change the rule for sign-offs', async (tx) => {
    await lockReconciliation(tx);
    const before = { needsOtherPerson: await needsOtherSigner(tx) };
    await saveNeedsOtherSigner(tx, needsOtherPerson);
    await recordOperation(tx, {
      ...author,
      action: 'BANK_SIGN_OFF_RULE',
      target: '',
      before,
      after: { needsOtherPerson },
    });
  });
}
