/**
 * Decides which batch a bank's result file belongs to, if its rows lack our payment references (IMP-50, IMP-51). A
 * batch is a group of transfers that is downloaded and given to the bank as one file. The batches of two months often
 * have the same accounts and amounts, so only dates and recorded results tell them apart.
 */
import { dayOf } from '../../month.ts';
import { amountIn, lastFourIn, paymentKeyOf } from './match-transfer.ts';
import type { ResultRow } from './result-claim.ts';
import { findResultMeaning, isReturnWord, type ResultMeaning } from './result-words.ts';

export interface PayeeRow {
  readonly lastFour: string;
  readonly amount: string;
  readonly day: string | null;
  /**
   * The dates in the row's other columns and in the titles above the row, such as the day on which the batch was
   * submitted.
   */
  readonly otherDays?: readonly string[];
  /** The rent months that the row's payment purpose names, such as `7-9月`. */
  readonly rentMonths?: string | undefined;
  readonly outcome: ResultMeaning | 'RETURNED' | 'UNKNOWN';
}

export interface DownloadedBatch {
  /** When the batch's bank file was first downloaded, in ISO 8601. */
  readonly downloadTime: string;
  readonly transferCount: number;
  /** The batch was withdrawn, or its order is no longer approved. */
  readonly isCancelled: boolean;
  /** The batch's transfers; those that match no row may be missing. `resultDay` is null while no result is booked. */
  readonly transfers: readonly {
    readonly lastFour: string;
    readonly amount: string;
    readonly resultDay: string | null;
    readonly rentMonths?: string | null;
  }[];
}

/**
 * Only the first rows of a file are read. When their number is compared with a batch's size, the size is therefore
 * capped at this.
 */
const ENOUGH_TRANSFERS = 400;

/** Leaves out the rows without an account or an amount. */
export function payeeRowsOf(rows: readonly ResultRow[]): PayeeRow[] {
  return rows.flatMap((row) => {
    const { payeeAccountNo, paidTime, paymentResult } = row.cells;
    const lastFour = lastFourIn(payeeAccountNo);
    if (lastFour === null || amountIn(row) === '') return [];
    const outcome = isReturnWord(paymentResult) ? 'RETURNED' : findResultMeaning(paymentResult ?? '');
    return {
      lastFour,
      amount: amountIn(row),
      day: paidTime && dayOf(paidTime),
      outcome: outcome ?? 'UNKNOWN',
    };
  });
}

/**
 * Lists the batches that the rows may belong to, and proposes one if it is certain.
 * @param isWhole false if the file has more rows than were read
 * @returns `proposed` is null if a person must choose among `fitting`, which has the newest batch first
 */
export function chooseBatch<Batch extends DownloadedBatch>(
  rows: readonly PayeeRow[],
  batches: readonly Batch[],
  isWhole: boolean,
): { proposed: Batch | null; fitting: Batch[] } {
  const possibleRowsOf = (batch: Batch) => rowsOf(batch, rows).filter((row) => !isBeforeDownload(row, batch));
  const fitSome = batches
    .filter((batch) => possibleRowsOf(batch).length > 0)
    .sort((one, other) => other.downloadTime.localeCompare(one.downloadTime));
  const matchMost = batches.filter((batch) => rowsOf(batch, rows).length * 2 > rows.length);
  const fitMost = fitSome.filter((batch) => possibleRowsOf(batch).length * 2 > rows.length);
  // If only one batch matches most rows, it is chosen even if the dates do not fit. The check of the rows then reports
  // the wrong dates.
  const [newest, ...earlier] = matchMost.length === 1 ? matchMost : fitMost;
  const isCertain =
    newest !== undefined &&
    !newest.isCancelled &&
    rows.length * 2 > Math.min(newest.transferCount, ENOUGH_TRANSFERS) &&
    findLateRows(rows, newest, batches, isWhole).length === 0 &&
    (matchMost.length === 1 || !hasSurplusRows(rows, newest)) &&
    (earlier.length === 0 || excludesEarlier(rows, newest, earlier));
  // If the file has rows of several batches, all of these batches are listed, because it must be uploaded once for
  // each.
  const isOfOneBatch = matchMost.some((batch) => rowsOf(batch, rows).length === rows.length);
  const fitting = fitSome.filter((batch) => !isOfOneBatch || matchMost.includes(batch));
  return { proposed: isCertain ? newest : null, fitting };
}

/**
 * The failures and returns that could also be about an earlier batch's transfer with the same account and amount. Their
 * dates prove nothing, because a bank may report them weeks later. Failures are trusted only if the file is clearly
 * this batch's own result: it has dated payments, and one row for each transfer.
 */
export function findLateRows(
  rows: readonly PayeeRow[],
  batch: DownloadedBatch,
  all: readonly DownloadedBatch[],
  isWhole: boolean,
): PayeeRow[] {
  const own = rowsOf(batch, rows);
  const isFullResult =
    (own.length === batch.transferCount || !isWhole) &&
    !hasSurplusRows(rows, batch) &&
    own.some(({ outcome, day }) => outcome === 'PAID' && day !== null) &&
    !own.some((row) => isBeforeDownload(row, batch));
  const transfers = all
    .filter((one) => one.downloadTime < batch.downloadTime)
    .flatMap((one) => one.transfers);
  return rowsOf({ transfers }, own).filter(
    ({ outcome }) => outcome === 'RETURNED' || (outcome === 'FAILED' && !isFullResult),
  );
}

/**
 * Detects an old file to which the bank has given new dates. If a row names an earlier batch's rent months, or has
 * another date from that batch's time, this returns all rows that match that batch.
 */
export function findRedatedRows(
  rows: readonly PayeeRow[],
  batch: DownloadedBatch,
  all: readonly DownloadedBatch[],
): PayeeRow[] {
  const downloadDay = dayOf(batch.downloadTime);
  const purposeKeyOf = (one: PayeeRow | DownloadedBatch['transfers'][number]) =>
    `${paymentKeyOf(one)} ${one.rentMonths}`;
  const ownPurposes = new Set(batch.transfers.map(purposeKeyOf));
  return all
    .filter(({ downloadTime }) => downloadTime < batch.downloadTime)
    .flatMap((earlier) => {
      const earlierDay = dayOf(earlier.downloadTime);
      const purposes = new Set(earlier.transfers.map(purposeKeyOf).filter((key) => !ownPurposes.has(key)));
      const isOld = (row: PayeeRow) =>
        (row.rentMonths !== undefined && purposes.has(purposeKeyOf(row))) ||
        row.otherDays?.some((day) => earlierDay <= day && day < downloadDay);
      const fitting = rowsOf(earlier, rows);
      return fitting.some(isOld) ? fitting : [];
    });
}

/**
 * Whether the rows can only belong to the newest batch: they are dated on or after its download, and the earlier
 * batches had their results before then.
 * @param earlier the newest first
 */
function excludesEarlier(
  rows: readonly PayeeRow[],
  newest: DownloadedBatch,
  earlier: readonly DownloadedBatch[],
): boolean {
  const downloadDay = dayOf(newest.downloadTime);
  const keys = new Set(rows.map(paymentKeyOf));
  const wasAnswered = ({ transfers }: DownloadedBatch) =>
    transfers.every(
      (one) => !keys.has(paymentKeyOf(one)) || (one.resultDay !== null && one.resultDay < downloadDay),
    );
  const own = rowsOf(newest, rows);
  return (
    own.some(({ outcome }) => outcome === 'PAID') &&
    own.every(({ day, outcome }) => day !== null && day >= downloadDay && outcome !== 'UNKNOWN') &&
    // A cancelled batch never gets results, so it would never pass `wasAnswered`. It is therefore ruled out as the
    // file's batch unless it is the first of `earlier`, the one that was downloaded last before `newest`.
    earlier.every((batch, at) => wasAnswered(batch) || (batch.isCancelled && at > 0))
  );
}

function rowsOf({ transfers }: Pick<DownloadedBatch, 'transfers'>, rows: readonly PayeeRow[]): PayeeRow[] {
  const keys = new Set(transfers.map(paymentKeyOf));
  return rows.filter((row) => keys.has(paymentKeyOf(row)));
}

function isBeforeDownload({ day }: PayeeRow, { downloadTime }: DownloadedBatch): boolean {
  return day !== null && day < dayOf(downloadTime);
}

/** Whether an account and amount has more rows than transfers, as in a file that covers two months. */
function hasSurplusRows(rows: readonly PayeeRow[], batch: DownloadedBatch): boolean {
  const transfers = Map.groupBy(batch.transfers, paymentKeyOf);
  return [...Map.groupBy(rowsOf(batch, rows), paymentKeyOf)].some(
    ([key, { length }]) => length > transfers.get(key)!.length,
  );
}
