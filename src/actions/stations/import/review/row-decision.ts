import type { AnsweredDoubt } from '../../../../domain/imports/doubt.ts';
import type { RowRefusal } from '../../../../domain/imports/import.ts';
import type { FilePlan } from '../../../rent-plans/import/rent-plan-rows.ts';
import type { RowEvent, SeenOwner } from '../write/row-events.ts';

/** How a row is changed before the ordinary check gets it, and what is added to its verdict. */
export interface RowDecision {
  /** They replace the cells of the file. */
  readonly cells: Record<string, string | null>;
  readonly doubts: AnsweredDoubt[];
  refusal?: RowRefusal;
  note?: RowRefusal;
  movesFromMonth?: string;
  /** For an end date in a row without a lease. */
  plan?: FilePlan;
  event?: RowEvent;
  seenOwner?: SeenOwner;
}
