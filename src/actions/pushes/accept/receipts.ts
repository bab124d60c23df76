/**
 * Creates the receipts of a push in the order of the request, either from a push that was just checked or from the
 * database. Only one page of them is in memory at a time.
 */
import type { Receipt } from '../../../domain/pushes/receipt.ts';
import type { Refusal } from '../../../domain/pushes/refusal.ts';
import { type RowLine, readRowLine } from '../../../domain/pushes/row-line.ts';
import type { Language } from '../../../domain/text.ts';
import type { Db } from '../../../store/db.ts';
import { listReceipts } from '../../../store/pushes/pushed-rows.ts';
import type { AcceptanceResults } from './acceptance-results.ts';
import type { ReadPush } from './check-rows.ts';

const PAGE_SIZE = 1_000;

/** The receipts of a push that was just checked. `rowResults` has the results for mapping, duplicates and locks. */
export async function* judgedReceipts(
  push: ReadPush,
  rowResults: AcceptanceResults,
  language: Language,
): AsyncGenerator<Receipt[]> {
  for (let from = 0; from < push.rows.length; from += PAGE_SIZE) {
    const indexes = rangeOf(from, Math.min(from + PAGE_SIZE, push.rows.length));
    // Each checked bill is a line in the push's spool. `rows.line` says where the line is, and `lines.lines` reads it.
    const lines = await push.lines.lines(indexes.map((index) => push.rows.line(index)));
    yield indexes.map((index, at) => {
      const line = readRowLine(lines[at]!);
      return receiptOf(push, index, line, refusalOf(push, rowResults, index, line), language);
    });
  }
}

export async function* storedReceipts(db: Db, pushId: string, language: Language): AsyncGenerator<Receipt[]> {
  // `after` is the index of the last receipt that was read. The first one has the index 0.
  for (let after = -1; ;) {
    const page = await listReceipts(db, pushId, { after, limit: PAGE_SIZE, language });
    if (page.length > 0) yield page;
    if (page.length < PAGE_SIZE) return;
    after = page.at(-1)!.index;
  }
}

/** The `shown…` values repeat what the partner has sent, even if it is invalid. */
function receiptOf(
  push: ReadPush,
  index: number,
  line: RowLine,
  refused: Refusal | null,
  language: Language,
): Receipt {
  return {
    index,
    partnerStationNo: push.stations.shownStationNo(push.rows.stationIndex(index)),
    billYearMonth: line.shownMonth,
    rowId: line.shownRowId,
    receipt: refused === null ? 'ACCEPTED' : 'REFUSED',
    reason: refused?.reason ?? null,
    pointer: refused?.pointer ?? null,
    message: refused?.message[language] ?? null,
    contentHash: push.rows.contentHash(index),
  };
}

/**
 * The first reason to refuse the row: its station's fields, its own fields, then mapping, duplicates and locks
 * (DEC-16).
 * @returns null if the row is accepted
 */
export function refusalOf(
  push: ReadPush,
  rowResults: AcceptanceResults,
  index: number,
  line: RowLine,
): Refusal | null {
  const stationRefusal = push.stations.refusal(push.rows.stationIndex(index));
  return stationRefusal ?? line.refusal ?? rowResults.refusal(index);
}

function rangeOf(from: number, end: number): number[] {
  return Array.from({ length: end - from }, (_, at) => from + at);
}
