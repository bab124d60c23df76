/** What the steps of a ledger's check hand on to each other. */
import type { AnsweredDoubt } from '../../../../domain/imports/doubt.ts';
import type { WantedRoof } from '../../../../domain/stations/roof.ts';
import type { FileTable } from '../../../../files/table.ts';
import type { Store } from '../../../../store/store.ts';
import type { CheckContext } from '../../../imports/import-kind.ts';
import type { Rows } from '../../../imports/screen-rows.ts';
import { isOpen, isSkipped, type ScreenedRows } from '../../../imports/screen-rows.ts';
import type { LedgerRow, RoofDoubt } from './read-roofs.ts';
import type { ReadingSurvey } from './survey-ledger.ts';

export interface LedgerCheck {
  readonly store: Store;
  readonly context: CheckContext;
  readonly table: FileTable;
  readonly currentMonth: string;
}

/** @returns a function that finds one kind of doubt about how the rows are read */
export type LedgerDoubts = (
  check: LedgerCheck,
  survey: ReadingSurvey,
) => Promise<(rows: readonly LedgerRow[]) => Promise<RoofDoubt[][]>>;

/** Adds to each row's roof what the whole file says about it. */
export type CompleteRoofs = (rows: readonly LedgerRow[]) => Promise<WantedRoof[]>;

/** A row whose questions are asked. */
export type DecidedRow = LedgerRow & { readonly wanted: WantedRoof };

/** The rows of a ledger that are compared with the books. */
export interface ScreenedLedger extends Rows<LedgerRow> {
  /** The other rows that wait for an answer. */
  readonly unanswered: Rows<LedgerRow>;
  /** The numbers that answers have put in place of similar ones. */
  readonly chosenNos: ReadonlySet<string>;
  hasPosition(position: number): boolean;
}

type Doubts = readonly AnsweredDoubt[];

const isReady = (doubts: Doubts): boolean => !doubts.some((one) => isOpen(one) || isSkipped(one));

export function selectReady(screened: ScreenedRows<LedgerRow>): ScreenedLedger {
  const chosenNos = new Set<string>();
  for (const doubts of screened.doubts.values())
    for (const { changes, answer } of doubts as readonly (RoofDoubt & AnsweredDoubt)[]) {
      const chosen = changes?.[answer ?? '']?.platformStationNo;
      if (chosen != null) chosenNos.add(chosen);
    }
  return {
    ...screened.select(isReady),
    unanswered: screened.select((doubts) => doubts.some(isOpen)),
    chosenNos,
    hasPosition: (position) => isReady(screened.doubts.get(position) ?? []),
  };
}
