/**
 * Only the look-ups for each bill show whether it can be selected. So a list of the few bills that can, or cannot, would
 * test a whole month. The totals of a large selection therefore name these bills (PAY-18).
 */
import { isNothingDue } from '../../../domain/ledger/payment-status.ts';
import type { Db } from '../../../store/db.ts';
import type { BillsOfFilter, SelectingSession } from '../../../store/payments/selection/selectable-bills.ts';
import {
  type CandidateGroup,
  listDueCandidateIds,
} from '../../../store/payments/selection/session-bill-lists.ts';

/** With more, a page of the list fills soon. */
const RARE_MAX = 5_000;

/** The ids of snapshots; null if they are not rare. Bills with nothing due are in neither list. */
export type RareCandidates = Readonly<Record<'selectable' | 'blocked', readonly string[] | null>>;

export async function findRareCandidates(
  db: Db,
  session: SelectingSession,
  filter: BillsOfFilter,
  groups: readonly CandidateGroup[],
): Promise<RareCandidates> {
  const idsOf = async (selectable: boolean) => {
    const bills = groups
      .filter((group) => !isNothingDue(group.paymentStatus) && (group.obstacles === '') === selectable)
      .reduce((sum, group) => sum + Number(group.bills), 0);
    if (bills > RARE_MAX) return null;
    const ids =
      bills === 0 ? [] : await listDueCandidateIds(db, session, filter, { selectable, limit: RARE_MAX + 1 });
    return ids.length > RARE_MAX ? null : ids;
  };
  return { selectable: await idsOf(true), blocked: await idsOf(false) };
}
