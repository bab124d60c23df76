/** A pass of the ledger's check, and how its result is merged into a row's verdict. */
import type { RowRefusal, ShownChanges } from '../../../../domain/imports/import.ts';
import type { Table } from '../../../../files/table.ts';
import type { CheckedRow, RowVerdict } from '../../../imports/import-kind.ts';
import { refusalOf } from '../../find-named.ts';
import type { StationColumn, StationRow, StationRowRequest } from './station-rows.ts';

export type Checked = CheckedRow<StationColumn, StationRowRequest> & { readonly row: StationRow };
type Verdict = Checked['verdict'];

/** The part of a row's request that one pass has to write. */
type RequestPart = Pick<StationRowRequest, 'named'> & Partial<StationRowRequest>;

/** The result of one pass for one row. */
export type PassVerdict = RowVerdict<RequestPart>;

/** Gets a group of rows with the merged verdicts of the earlier passes. It omits the rows to which it adds nothing. */
export type Pass = (rows: readonly Checked[]) => Promise<ReadonlyMap<Checked, PassVerdict>>;

/** Whether the row's station, mapping, payee and details are still to be judged. */
export const isOpen = ({ row, verdict }: Checked): boolean =>
  verdict.outcome !== 'REFUSED' && !row.hasOnlyPlan;

export const changesOf = (verdict: Verdict | PassVerdict): ShownChanges =>
  ('changes' in verdict && verdict.changes) || {};

/**
 * A row is written whole or not at all, so a refusal replaces the verdict. Otherwise requests, changes and notes add
 * up, and the row counts as created if any pass creates something.
 */
export function mergeVerdicts(earlier: Verdict, later: PassVerdict): Verdict {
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

export function mapRows<Name extends string>(
  table: Table<Name>,
  change: (row: StationRow<Name>) => StationRow<Name>,
): Table<Name> {
  return {
    ...table,
    async *rows() {
      for await (const rows of table.rows()) yield rows.map(change);
    },
  };
}
