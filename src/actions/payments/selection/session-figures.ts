/**
 * The totals of a selection session (PAY-9, PAY-18): its selected bills and their locks, its candidates, and the
 * selected bills that differ. Selecting and submitting keep the first of these up to date, under the session's row lock.
 */

import { amount, moneyText, sumOf } from '../../../domain/money.ts';
import { isSubmitRunning, type SessionStatus } from '../../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../../../store/db.ts';
import { countSnapshotsToCreate } from '../../../store/ledger/missing-snapshots.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { sumDifferingChosen } from '../../../store/payments/differing-bills.ts';
import type { BillsOfFilter, SelectingSession } from '../../../store/payments/selection/selectable-bills.ts';
import {
  type ChosenGroup,
  countPartnerBills,
  countSessionLocks,
  sumCandidates,
  sumChosen,
  totalOfChosen,
} from '../../../store/payments/selection/session-bill-lists.ts';
import type { SessionRow } from '../../../store/payments/selection/sessions.ts';
import {
  correctSum,
  deleteSum,
  findSum,
  storeSum,
} from '../../../store/payments/selection/stored-figures.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { findRareCandidates, type RareCandidates } from './rare-candidates.ts';
import { AWAITED_BILLS_MAX, type FiguresReader, LIVE_BILLS_MAX, readFigures } from './read-figures.ts';

interface SelectionFigures {
  readonly chosen: readonly ChosenGroup[];
  readonly locks: { readonly held: number; readonly released: number };
}

type Session = Pick<SessionRow, 'id' | 'partnerOrgId' | 'targetPaymentOrderId'>;

const NO_BASIS = '';
const selectionKey = (sessionId: string) => ({ sessionId, subject: 'SELECTION' });
const differingKey = (sessionId: string) => ({ sessionId, subject: 'DIFFERING' });

export function readSelectionFigures(
  reader: FiguresReader,
  session: Session & { readonly status: SessionStatus },
) {
  return readFigures(reader, {
    ...selectionKey(session.id),
    basis: NO_BASIS,
    isMaintained: isSubmitRunning(session.status),
    addUp: () => addUpSelection(reader.store, session),
  });
}

async function addUpSelection(db: Db, { id, partnerOrgId, targetPaymentOrderId: orderId }: Session) {
  const chosen = await sumChosen(db, id, partnerOrgId);
  const locks = orderId === null ? { held: 0, released: 0 } : await countSessionLocks(db, orderId, id);
  const figures: SelectionFigures = { chosen, locks };
  return { figures, billCount: totalOfChosen(chosen).billCount };
}

/** Adds the whole selection up as it is now, and stores the result. */
export async function storeSelectionFigures(
  tx: Transaction,
  session: Session,
): Promise<readonly ChosenGroup[]> {
  const sum = await addUpSelection(tx, session);
  await storeSum(tx, selectionKey(session.id), { ...sum, basis: NO_BASIS });
  return sum.figures.chosen;
}

/** Runs a change of these selected bills, and corrects the figures without reading the other bills. */
export async function changeChosenBills(
  tx: Transaction,
  session: Session,
  partnerBillIds: readonly string[],
  change: () => Promise<void>,
): Promise<readonly ChosenGroup[]> {
  const sumOfBills = () => sumChosen(tx, session.id, session.partnerOrgId, partnerBillIds);
  const before = await sumOfBills();
  await change();
  const key = selectionKey(session.id);
  const stored = await findSum<SelectionFigures>(tx, key, true);
  if (stored === null || stored.billCount <= LIVE_BILLS_MAX) return storeSelectionFigures(tx, session);
  const chosen = addGroups([...stored.figures.chosen, ...before.map(negated), ...(await sumOfBills())]);
  await correctSum(tx, key, { ...stored.figures, chosen }, totalOfChosen(chosen).billCount);
  return chosen;
}

function negated(group: ChosenGroup): ChosenGroup {
  const [bills, named] = [String(-Number(group.bills)), String(-Number(group.named))];
  return { ...group, bills, named, amount: moneyText(amount(group.amount).negated()) };
}

/** One group for each reason that has bills, in the order of `sumChosen`. */
function addGroups(groups: readonly ChosenGroup[]): ChosenGroup[] {
  const count = (some: readonly ChosenGroup[], field: 'bills' | 'named') =>
    String(some.reduce((sum, group) => sum + Number(group[field]), 0));
  return [...Map.groupBy(groups, (group) => group.reason)]
    .map(([reason, some]) => ({
      reason,
      bills: count(some, 'bills'),
      named: count(some, 'named'),
      amount: moneyText(sumOf(some.map((group) => group.amount))),
    }))
    .filter((group) => Number(group.bills) > 0)
    .sort((one, other) => ((one.reason ?? '') < (other.reason ?? '') ? -1 : 1));
}

/** Called when a step of a submit has reserved locks, or has taken them over from the version before. */
export async function addLiveLocks(tx: Transaction, sessionId: string, count: number): Promise<void> {
  const key = selectionKey(sessionId);
  const stored = count === 0 ? null : await findSum<SelectionFigures>(tx, key, true);
  if (stored === null) return;
  const { chosen, locks } = stored.figures;
  await correctSum(tx, key, { chosen, locks: { ...locks, held: locks.held + count } }, stored.billCount);
}

/** Called when bills were selected or removed. The next request adds up the differing ones again. */
export async function forgetDifferingFigures(tx: Transaction, sessionId: string): Promise<void> {
  await deleteSum(tx, differingKey(sessionId));
}

/**
 * `partnerBills` also counts the bills that have no snapshot, and so are in no group.
 * @param waits false: the first sum of many bills is made in the background, and `isKnown` is false until then
 * @param searchedBillsMax with more bills, the totals name the rare candidates
 */
export async function readCandidateFigures(
  reader: FiguresReader,
  session: SelectingSession & { readonly months: readonly string[] },
  filter: BillsOfFilter,
  waits: boolean,
  searchedBillsMax = AWAITED_BILLS_MAX,
) {
  const { store } = reader;
  const { sessionId, partnerOrgId, months } = session;
  // The bills of other project companies are read too, so they decide whether the totals are stored.
  const countBillsToRead = () => countPartnerBills(store, { ...session, projectCompanyIds: null }, filter);
  const addUp = async () => {
    const groups = await sumCandidates(store, session, filter);
    const partnerBills = await countPartnerBills(store, session, filter);
    const billCount = session.projectCompanyIds ? await countBillsToRead() : partnerBills;
    const isLarge = billCount > searchedBillsMax && filter.stationSelection === null;
    const rare = isLarge ? await findRareCandidates(store, session, filter, groups) : null;
    return { figures: { groups, partnerBills, rare }, billCount };
  };
  const placeholder = async () => ({
    figures: { groups: [], partnerBills: 0, rare: null },
    billCount: await countBillsToRead(),
  });
  // The totals of a pasted list read only its stations. A filter has all months of the session, one, or none.
  const candidates =
    filter.stationSelection !== null || filter.months.length === 0
      ? { ...(await addUp()), outdated: false, isPlaceholder: false }
      : await readFigures(reader, {
          ...candidatesKey(sessionId, filter),
          basis: await basisOfCandidates(store, sessionId, partnerOrgId, months),
          addUp,
          placeholder: waits ? undefined : placeholder,
        });
  const differing = await readFigures(reader, {
    ...differingKey(sessionId),
    basis: NO_BASIS,
    addUp: async () => ({
      figures: await sumDifferingChosen(store, session),
      billCount: candidates.billCount,
    }),
  });
  return {
    ...candidates.figures,
    differingChosen: differing.figures,
    outdated: candidates.outdated || differing.outdated,
    isKnown: !candidates.isPlaceholder,
  };
}

/** Null unless the stored totals name them. They are as old as these totals. */
export async function readRareCandidates(
  db: Db,
  { sessionId, partnerOrgId, months }: SelectingSession & { readonly months: readonly string[] },
  filter: BillsOfFilter,
): Promise<RareCandidates | null> {
  if (filter.stationSelection !== null) return null;
  const stored = await findSum<{ rare?: RareCandidates | null }>(db, candidatesKey(sessionId, filter));
  if (!stored?.figures.rare) return null;
  return stored.basis === (await basisOfCandidates(db, sessionId, partnerOrgId, months))
    ? stored.figures.rare
    : null;
}

/** Release 0.3.0 stores groups of another form, under the subject `CANDIDATES`. */
function candidatesKey(sessionId: string, { months }: BillsOfFilter) {
  return { sessionId, subject: `OBSTACLES ${months.length === 1 ? months[0] : 'ALL'}` };
}

/**
 * Nearly all candidates change when their snapshots are created, when a failed submit releases its locks, and with the
 * term `paysToPayees`.
 */
async function basisOfCandidates(db: Db, sessionId: string, partnerOrgId: string, months: readonly string[]) {
  const isPreparing = (await countSnapshotsToCreate(db, partnerOrgId, months)) > 0;
  const selection = await findSum<SelectionFigures>(db, selectionKey(sessionId));
  const term = (await findPartner(db, partnerOrgId))?.paysToPayees ? ['payees'] : [];
  return [isPreparing, (selection?.figures.locks.held ?? 0) > 0, ...term].join();
}
