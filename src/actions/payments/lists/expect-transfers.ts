/** Counts the transfers and bank files that `makeTransfers` would make from one order's bills for a paying account (TRF-20). */
import { inSteps } from '../../../domain/in-steps.ts';
import { batchingOf, payeeBanksOf } from '../../../domain/payments/lists/batching.ts';
import type { Db } from '../../../store/db.ts';
import { countByBranch } from '../../../store/payees/versions.ts';
import { findLayout, templateIdOf } from '../../../store/payments/lists/bank-templates.ts';

const PAYEES_AT_ONCE = 5_000;

/** @param payeeIds one for each bill */
export async function expectTransfers(
  db: Db,
  payingAccountId: string,
  payeeIds: readonly string[],
): Promise<Record<'transfers' | 'files', number>> {
  const payees = [...new Set(payeeIds)];
  const { transfersMax, splitsByBank } = batchingOf(await findLayout(db, templateIdOf(payingAccountId)));
  const groups = splitsByBank ? await countByPayeeBanks(db, payingAccountId, payees) : [payees.length];
  return {
    transfers: payees.length,
    files: groups.reduce((files, transfers) => files + Math.ceil(transfers / transfersMax), 0),
  };
}

async function countByPayeeBanks(
  db: Db,
  payingAccountId: string,
  payees: readonly string[],
): Promise<number[]> {
  const [payer] = await countByBranch(db, [payingAccountId]);
  const counts = { OWN: 0, OTHER: 0 };
  for (const some of inSteps(payees, PAYEES_AT_ONCE))
    for (const branch of await countByBranch(db, some))
      counts[payeeBanksOf(branch, payer!)] += Number(branch.count);
  return Object.values(counts);
}
