/** The changes of a ledger's row are found in parts, such as its card or its plan, which add up to its verdict. */

import type { RowRefusal, ShownChanges } from '../../../../domain/imports/import.ts';
import type { WantedRoof } from '../../../../domain/stations/roof.ts';
import type { RowVerdict } from '../../../imports/import-kind.ts';
import { refusalOf } from '../../find-named.ts';
import type { StationRowRequest } from '../station-rows.ts';

type Verdict = RowVerdict<StationRowRequest>;

export interface JudgedRow {
  readonly roof: WantedRoof;
  /** Of the earlier parts. */
  readonly verdict: Verdict;
}

/** The part of a row's request that one part has to write. */
type RequestPart = Pick<StationRowRequest, 'named'> & Partial<StationRowRequest>;

/** The result of one part for one row. */
export type PartVerdict = RowVerdict<RequestPart>;

/** Gets a group of rows with the merged verdicts of the earlier parts. It omits the rows to which it adds nothing. */
export type Part = (rows: readonly JudgedRow[]) => Promise<ReadonlyMap<JudgedRow, PartVerdict>>;

/** Whether the row's station, mapping, payee and details are still to be judged. */
export const needsJudging = ({ roof, verdict }: JudgedRow): boolean =>
  verdict.outcome !== 'REFUSED' && !roof.hasOnlyLease;

export const changesOf = (verdict: Verdict | PartVerdict): ShownChanges =>
  ('changes' in verdict && verdict.changes) || {};

/**
 * A row is written whole or not at all, so a refusal replaces the verdict. Otherwise requests, changes and notes add
 * up, and the row counts as created if any part creates something.
 */
function mergeVerdicts(earlier: Verdict, later: PartVerdict): Verdict {
  if (later.outcome === 'REFUSED') return { outcome: 'REFUSED', refusal: later.refusal };
  if (earlier.outcome === 'REFUSED') return earlier;
  const notes = [later.note, earlier.note].filter((one): one is RowRefusal => one !== undefined);
  const note = notes.length > 0 && { note: refusalOf(notes) };
  const outcomes = [earlier.outcome, later.outcome];
  if (outcomes.every((one) => one === 'UNCHANGED')) return { outcome: 'UNCHANGED', ...note };
  const request = {
    company: null,
    station: null,
    mapping: null,
    ...('request' in later && later.request),
    ...('request' in earlier && earlier.request),
  } as StationRowRequest;
  return {
    ...earlier,
    ...later,
    ...note,
    outcome: outcomes.includes('CREATED') ? 'CREATED' : 'CHANGED',
    request,
    changes: { ...changesOf(earlier), ...changesOf(later) },
  };
}

export async function judgeParts(parts: readonly Part[], roofs: readonly WantedRoof[]): Promise<Verdict[]> {
  let rows = roofs.map((roof): JudgedRow => ({ roof, verdict: { outcome: 'UNCHANGED' } }));
  for (const part of parts) {
    const added = await part(rows);
    rows = rows.map((one) =>
      added.has(one) ? { ...one, verdict: mergeVerdicts(one.verdict, added.get(one)!) } : one,
    );
  }
  return rows.map(({ verdict }) => verdict);
}
