/**
 * Reads totals of a selection session without adding up a large month for each request (PAY-18). The totals of many
 * bills are stored, and added up again when somebody asks for them after they have become old.
 */

import type { Engine } from '../../../engine/engine.ts';
import {
  claimSum,
  type FiguresKey,
  findSum,
  type StoredSum,
  type Sum,
  storeSumIfUnchanged,
} from '../../../store/payments/selection/stored-figures.ts';

/** Up to this many bills are added up for each request. */
export const LIVE_BILLS_MAX = 1_000;
/** A request waits while up to this many bills are added up again. With more, it gets the outdated figures. */
export const AWAITED_BILLS_MAX = 5_000;

/** The basis of a stored row whose figures were never added up. */
const PLACEHOLDER = 'placeholder';

export type FiguresReader = Pick<Engine, 'store' | 'observer'>;

export interface FiguresSource<Figures extends object> extends FiguresKey {
  /** The present state. Figures that were added up in another one are outdated. */
  readonly basis: string;
  /** True while the work that changes the figures also corrects them, so that they do not become old. */
  readonly isMaintained?: boolean;
  addUp(): Promise<Counted<Figures>>;
  /** Set if the request does not wait for the first sum of many bills either. It gets these figures meanwhile. */
  readonly placeholder?: (() => Promise<Counted<Figures>>) | undefined;
}

interface Counted<Figures> {
  readonly figures: Figures;
  readonly billCount: number;
}

export interface ReadFigures<Figures> extends Counted<Figures> {
  /** The figures are being added up again, and a later request gets the result. */
  readonly outdated: boolean;
  readonly isPlaceholder?: boolean;
}

export async function readFigures<Figures extends object>(
  reader: FiguresReader,
  source: FiguresSource<Figures>,
): Promise<ReadFigures<Figures>> {
  const stored = (await findSum<Figures>(reader.store, source)) ?? (await storePlaceholder(reader, source));
  if (stored === null || stored.billCount <= LIVE_BILLS_MAX) return addUpAgain(reader, source, stored);
  const isPlaceholder = stored.basis === PLACEHOLDER;
  if (isPlaceholder && source.placeholder === undefined) return addUpAgain(reader, source, stored);
  const { figures, billCount } = stored;
  if (source.isMaintained || (stored.isRecent && stored.basis === source.basis))
    return { figures, billCount, outdated: false };
  if (billCount <= AWAITED_BILLS_MAX) return addUpAgain(reader, source, stored);
  // Nothing is lost if the process ends meanwhile: the claim expires, and a later request begins again.
  void claimSum(reader.store, source, stored)
    .then((isClaimed) => (isClaimed ? addUpAgain(reader, source, stored) : null))
    .catch((error) => reader.observer.warn('adding up a selection', error));
  return { figures, billCount, outdated: true, isPlaceholder };
}

/** The row lets one process claim the first sum. @returns null if the request must add up itself */
async function storePlaceholder<Figures extends object>(
  reader: FiguresReader,
  source: FiguresSource<Figures>,
): Promise<StoredSum<Figures> | null> {
  const placeholder = await source.placeholder?.();
  if (placeholder === undefined || placeholder.billCount <= AWAITED_BILLS_MAX) return null;
  await tryToStore(reader, source, { ...placeholder, basis: PLACEHOLDER }, null);
  return findSum(reader.store, source);
}

async function addUpAgain<Figures extends object>(
  reader: FiguresReader,
  source: FiguresSource<Figures>,
  stored: StoredSum<Figures> | null,
): Promise<ReadFigures<Figures>> {
  const sum = await source.addUp();
  if (Math.max(sum.billCount, stored?.billCount ?? 0) > LIVE_BILLS_MAX)
    await tryToStore(reader, source, { ...sum, basis: source.basis }, stored);
  return { ...sum, outdated: false };
}

/** A database that is read-only must still answer the request. */
function tryToStore(
  { store, observer }: FiguresReader,
  key: FiguresKey,
  sum: Sum<object>,
  stored: StoredSum<object> | null,
): Promise<void> {
  return storeSumIfUnchanged(store, key, sum, stored).catch((error) =>
    observer.warn('storing the figures of a selection', error),
  );
}
