/** Ends a hold whose loss period no bank statement proves, for tests of other subjects (HLD-7). */
import { readBankEvidence } from '../../../src/actions/payments/hold/bank-evidence.ts';
import { explainEvidence, resumePayments } from '../../../src/actions/payments/hold/resume-payments.ts';
import { storeNoticedLoss } from '../../../src/store/installation/payment-holds.ts';
import type { Store } from '../../../src/store/store.ts';

export async function resumeWithTwoUsers(store: Store): Promise<void> {
  const reason = 'Compared with the bank';
  await storeNoticedLoss(store);
  const evidence = await readBankEvidence(store);
  if (evidence?.isProved === false) await explainEvidence(store, evidence.version, { actor: 'Lin', reason });
  await resumePayments(store, 'Qian', reason);
}
