/** Explains why rows are at their places. Rows with the same reason are combined in one note (COV-3). */
import { PLACE_MEANINGS, type PlaceName } from '../domain/place.ts';
import type { ApiClient } from './api-client.ts';
import type { PlaceNote } from './coverage-text.ts';
import type { PushReport } from './push-report.ts';
import { say } from './say.ts';

/** A pushed bill with its place, as the API returns it. */
export interface RowTrace {
  readonly index: number;
  readonly partnerStationNo: string | null;
  readonly billYearMonth: string | null;
  readonly place: PlaceName;
  readonly reason: string | null;
  readonly message: string | null;
  /** Code of the station's task. */
  readonly taskCode: string | null;
  readonly supersededByPushId: string | null;
}

const ROWS_READ_MAX = 200;
const STATIONS_NAMED_MAX = 3;

/** Reads why rows were refused, failed, skipped or replaced. Rows that are done or in progress need no reason. */
export async function readNotes(
  push: { readonly client: ApiClient; readonly pushId: string },
  report: PushReport,
): Promise<PlaceNote[]> {
  const places = report.places.filter(({ place, rows }) => rows > 0 && needsExplanation(place));
  const notes = await Promise.all(places.map(async ({ place }) => notesOf(await readTraces(push, place))));
  return notes.flat();
}

export async function readTraces(
  push: { readonly client: ApiClient; readonly pushId: string },
  place: PlaceName,
): Promise<RowTrace[]> {
  const path = `/api/v1/pushes/${push.pushId}/bills?place=${place}&limit=${ROWS_READ_MAX}`;
  return (await push.client.get<{ items: RowTrace[] }>(path)).items;
}

function needsExplanation(place: PlaceName): boolean {
  const { kind } = PLACE_MEANINGS[place];
  return kind === 'exception' || place === 'SUPERSEDED' || place === 'STALE';
}

export function notesOf(traces: readonly RowTrace[]): PlaceNote[] {
  const groups = Map.groupBy(traces, explain);
  return [...groups].map(([explanation, group]) => ({
    place: group[0]!.place,
    rows: group.length,
    where: describeRows(group),
    why: explanation,
  }));
}

function explain(trace: RowTrace): string {
  if (trace.supersededByPushId !== null)
    return say({ en: `by push ${trace.supersededByPushId}`, zh: `被推送 ${trace.supersededByPushId} 替换` });
  const explanation = trace.message ?? say({ en: 'no reason was given', zh: '未说明原因' });
  return trace.reason === null || explanation.startsWith(trace.reason)
    ? explanation
    : `${explanation} (${trace.reason})`;
}

/** Names a single bill by its row number, and a few stations by their station numbers. */
function describeRows(traces: readonly RowTrace[]): string {
  const [first] = traces;
  if (traces.length === 1)
    return say({
      en: `row ${first!.index}, ${first!.partnerStationNo} ${first!.billYearMonth}`,
      zh: `第 ${first!.index} 行，${first!.partnerStationNo} ${first!.billYearMonth}`,
    });
  const stations = [...new Set(traces.map((trace) => trace.partnerStationNo))];
  return stations.length <= STATIONS_NAMED_MAX
    ? say({
        en: `${traces.length} bills of ${stations.join(', ')}`,
        zh: `${stations.join('、')} 的 ${traces.length} 张账单`,
      })
    : '';
}
