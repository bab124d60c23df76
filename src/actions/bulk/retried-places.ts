/**
 * Tells where the bills of a bulk retry are now. Other stages move them, so these sums cannot be stored with the
 * action: each count reads all retried bills. For a large action, a count therefore answers the next requests too (BLK-5).
 */
import type { BulkActionState, ItemSum } from '../../domain/bulk/bulk-action.ts';
import { sumRetriedPlaces } from '../../store/bulk/bulk-action-lists.ts';
import type { Db } from '../../store/db.ts';
import { KeptCounts } from '../../store/kept-counts.ts';

/** Up to this number of retried bills, each request counts. */
const ALWAYS_COUNTED_MAX = 1_000;
/** A count of 200,000 bills is used for 20 seconds. */
const KEPT_MS_PER_BILL = 0.1;
const KEPT_MS_MIN = 5_000;

type Places = ReturnType<typeof sumRetriedPlaces>;

const keptCounts = new KeptCounts<Awaited<Places>>();

export function listRetriedPlaces(
  db: Db,
  { id, state, done }: { readonly id: string; readonly state: BulkActionState; readonly done: ItemSum },
): Places {
  if (done.items <= ALWAYS_COUNTED_MAX) return sumRetriedPlaces(db, id);
  const keptMs = Math.max(KEPT_MS_MIN, done.items * KEPT_MS_PER_BILL);
  // A count from the time when the action ran lacks its last bills.
  return keptCounts.read(db, `${id}/${state}`, keptMs, () => sumRetriedPlaces(db, id));
}
