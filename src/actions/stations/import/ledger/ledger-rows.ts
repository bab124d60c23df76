/** What the steps of a ledger's check hand on to each other. */
import type { AnsweredDoubt } from '../../../../domain/imports/doubt.ts';
import { stopsPayment } from '../../../../domain/imports/open-questions.ts';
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

/** Some rows of a ledger that are compared with the books together. */
export interface ScreenedLedger extends Rows<LedgerRow> {
  /** The other rows that wait for an answer. */
  readonly unanswered: Rows<LedgerRow>;
  /** The numbers that answers have put in place of similar ones. */
  readonly chosenNos: ReadonlySet<string>;
  hasPosition(position: number): boolean;
}

type Doubts = readonly AnsweredDoubt[];

export const selectReady = (screened: ScreenedRows<LedgerRow>): ScreenedLedger =>
  select(screened, (doubts) => !doubts.some((one) => isOpen(one) || isSkipped(one)));

/** The waiting rows whose questions, such as a remark, leave no doubt about which roof they mean, and that they count. */
export const selectComparable = (screened: ScreenedRows<LedgerRow>): ScreenedLedger =>
  select(
    screened,
    (doubts) =>
      doubts.some(isOpen) &&
      !doubts.some((one) => isSkipped(one) || (isOpen(one) && one.item === undefined && stopsPayment(one))),
  );

function select(screened: ScreenedRows<LedgerRow>, isMeant: (doubts: Doubts) => boolean): ScreenedLedger {
  const chosenNos = new Set<string>();
  for (const doubts of screened.doubts.values())
    for (const { changes, answer } of doubts as readonly (RoofDoubt & AnsweredDoubt)[]) {
      const chosen = changes?.[answer ?? (isMeant(doubts) ? 'same' : '')]?.platformStationNo;
      if (chosen != null) chosenNos.add(chosen);
    }
  return {
    ...screened.select(isMeant),
    unanswered: screened.select((doubts) => doubts.some(isOpen) && !isMeant(doubts)),
    chosenNos,
    hasPosition: (position) => isMeant(screened.doubts.get(position) ?? []),
  };
}
