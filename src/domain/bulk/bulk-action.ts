/**
 * Bulk actions: a person changes many bills or tasks at once. A preview fixes which ones.
 *
 * Each of these bills or tasks is an *item*. After the person has confirmed the preview, one background task works
 * through the items in steps of one transaction each. Steps shrink after a failure, until the failing item is found.
 */
import { amount, moneyText, sumOf } from '../money.ts';
import { Activation, TaskStatus } from '../tasks/task-status.ts';

export const BULK_ACTION_KINDS = ['VERIFY', 'RETRY'] as const;
export type BulkActionKind = (typeof BULK_ACTION_KINDS)[number];

/** Stored in the database as numbers, so a number must never change its meaning. */
export const ItemState = { PENDING: 0, DONE: 1, LEFT_OUT: 2 } as const;
export type ItemStateName = keyof typeof ItemState;
export const ITEM_STATES = Object.keys(ItemState) as [ItemStateName, ...ItemStateName[]];

const ITEM_STATE_NAMES = new Map<number, ItemStateName>(ITEM_STATES.map((name) => [ItemState[name], name]));

/** @throws Error if the number is not a state */
export function itemStateName(state: number): ItemStateName {
  const name = ITEM_STATE_NAMES.get(state);
  if (name === undefined) throw new Error(`${state} is not a state of an item`);
  return name;
}

/** A number of items and the sum of their amounts. */
export interface ItemSum {
  readonly items: number;
  /** CNY. */
  readonly amount: string;
}

export function sumOfItems(sums: readonly ItemSum[]): ItemSum {
  return {
    items: sums.reduce((count, sum) => count + sum.items, 0),
    amount: moneyText(sumOf(sums.map((sum) => sum.amount))),
  };
}

/** The sum of those items of an action that are equal in these three properties. An action has a few such groups. */
export interface ItemGroup extends ItemSum {
  readonly state: ItemStateName;
  readonly reason: string | null;
  /** The bill differs from our own, or we have none. */
  readonly differs: boolean;
}

/** Moves items that were pending to the groups in which they have ended. */
export function afterEnding(groups: readonly ItemGroup[], ended: readonly ItemGroup[]): ItemGroup[] {
  const noLongerPending = ended.map(
    ({ differs, items, amount: ofItems }): ItemGroup => ({
      state: 'PENDING',
      reason: null,
      differs,
      items: -items,
      amount: moneyText(amount(ofItems).negated()),
    }),
  );
  const all = [...groups, ...ended, ...noLongerPending];
  return [...Map.groupBy(all, ({ state, reason, differs }) => `${state}/${reason}/${differs}`).values()]
    .map((equal) => ({ ...equal[0]!, ...sumOfItems(equal) }))
    .filter((group) => group.items > 0);
}

export interface ItemSums extends Readonly<Record<ItemStateName, ItemSum>> {
  /** Bills that differ from our own, or for which we have none. Items that were left out do not count. */
  readonly differing: ItemSum;
  readonly leftOut: readonly (ItemSum & { readonly reason: string })[];
}

/** The sums of each state, and of each reason why items were left out. */
export function addUpGroups(groups: readonly ItemGroup[]): ItemSums {
  const byState = Object.fromEntries(
    ITEM_STATES.map((state) => [state, sumOfItems(groups.filter((group) => group.state === state))]),
  );
  const ofReason = Map.groupBy(
    groups.filter((group) => group.reason !== null),
    (group) => group.reason!,
  );
  return {
    ...(byState as Record<ItemStateName, ItemSum>),
    differing: sumOfItems(groups.filter((group) => group.differs && group.state !== 'LEFT_OUT')),
    leftOut: [...ofReason].map(([reason, ofOne]) => ({ reason, ...sumOfItems(ofOne) })),
  };
}

export const BULK_ACTION_STATES = [
  'PREVIEW',
  'RUNNING',
  'STOPPING',
  'STOPPED',
  'DONE',
  'CANCELLED',
  'FAILED',
] as const;
export type BulkActionState = (typeof BULK_ACTION_STATES)[number];

/** The task that performs a bulk action. */
export interface BulkActionTask {
  readonly status: number;
  readonly activation: number;
  /** A person has asked the running task to stop. Once it has stopped, `activation` is `STOPPED`. */
  readonly stopRequested: boolean;
  /** The task has failed and will not be retried automatically. */
  readonly hasGivenUp: boolean;
}

/** @param task null if nobody has confirmed the preview yet */
export function stateOfBulkAction(task: BulkActionTask | null): BulkActionState {
  if (task === null) return 'PREVIEW';
  if (task.status === TaskStatus.SUCCESS) return 'DONE';
  if (task.status === TaskStatus.CANCELLED) return 'CANCELLED';
  if (task.activation === Activation.STOPPED) return 'STOPPED';
  if (task.stopRequested) return 'STOPPING';
  return task.status === TaskStatus.FAILED && task.hasGivenUp ? 'FAILED' : 'RUNNING';
}

/** Only the verification of matching bills can be started without a reason (VER-1). */
export function needsReason(action: {
  readonly kind: BulkActionKind;
  readonly chosenBy: Readonly<Record<string, string>>;
}): boolean {
  return action.kind !== 'VERIFY' || action.chosenBy.comparison !== 'MATCHED';
}

/** The bills that a preview for our amount can leave out, by the name of the option (VER-31). */
export const EXCEPTIONS = [
  { name: 'rejectedBefore', obstacle: 'REJECTED_NOT_INCLUDED' },
  { name: 'oursHigher', obstacle: 'OURS_IS_HIGHER' },
] as const;
export const INCLUSIONS = ['INCLUDE', 'SKIP'] as const;
export type Inclusions = Partial<
  Record<(typeof EXCEPTIONS)[number]['name'], (typeof INCLUSIONS)[number] | null>
>;

export function bulkActionTaskCode(actionId: string): string {
  return `BULK:${actionId}`;
}

/** The number of items in the next step. It becomes smaller after a failed step. */
export interface BulkActionProgress {
  readonly stepSize: number;
}

/** A verification needs the same statements for any number of bills. A retry needs some for each task. */
const ITEMS_PER_STEP_MAX: Readonly<Record<BulkActionKind, number>> = { VERIFY: 1000, RETRY: 50 };

/** @param result the progress that the task has stored; null before its first step */
export function progressOfBulkAction(kind: BulkActionKind, result: unknown): BulkActionProgress {
  return (result as BulkActionProgress | null) ?? { stepSize: ITEMS_PER_STEP_MAX[kind] };
}

/** After a successful step, the step size doubles up to the maximum: usually a single item causes a failure. */
export function afterGoodStep(kind: BulkActionKind, { stepSize }: BulkActionProgress): BulkActionProgress {
  return { stepSize: Math.min(ITEMS_PER_STEP_MAX[kind], stepSize * 2) };
}

/**
 * After a failed step, the step size is halved.
 * @returns null if the step had only one item, which must then be left out
 */
export function afterBrokenStep({ stepSize }: BulkActionProgress): BulkActionProgress | null {
  return stepSize > 1 ? { stepSize: Math.ceil(stepSize / 2) } : null;
}
