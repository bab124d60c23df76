/** Refuses a request for one or many stations, all or none (STN-9). */

import type { StationRefusal } from '../../domain/stations/station.ts';
import { andOthers } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';

const FAULTS_LISTED_MAX = 100;

export interface Entry {
  /** The JSON pointer to a station or mapping in the request. Empty if it is the whole body. */
  readonly pointer: string;
}

type Fault = RefusedError | StationRefusal;

/** @throws RefusedError with the status, code and members of the first fault, if any entry has one */
export function refuseEntries<One extends Entry>(
  entries: readonly One[],
  faultOf: (entry: One, at: number) => Fault | null,
): void {
  const all = entries.flatMap((entry, at) => {
    const fault = faultOf(entry, at);
    if (fault === null) return [];
    const error =
      fault instanceof RefusedError ? fault : new RefusedError(fault.kind, fault.code, fault.message);
    return { pointer: entry.pointer, error };
  });
  if (all.length === 0) return;
  const { pointer, error: first } = all[0]!;
  if (pointer === '') throw first;
  const others = andOthers(all.length, 1, '处');
  const detail = {
    en: `Nothing was saved (${pointer}${others.en}). ${first.detail.en}`,
    zh: `未保存任何数据（${pointer}${others.zh}）。${first.detail.zh}`,
  };
  const faults = all
    .slice(0, FAULTS_LISTED_MAX)
    .map(({ pointer, error }) => ({ pointer, code: error.code, message: error.detail, ...error.members }));
  throw new RefusedError(first.kind, first.code, detail, { ...first.members, faults });
}

/** @throws RefusedError 400 if two entries have a key in common */
export function refuseRepeated<One extends Entry>(
  entries: readonly One[],
  keysOf: (entry: One) => readonly string[],
): void {
  const firsts = new Map<string, One>();
  refuseEntries(entries, (entry) => {
    const first = keysOf(entry)
      .map((key) => firsts.getOrInsert(key, entry))
      .find((one) => one !== entry);
    if (first === undefined) return null;
    const message = { en: `It repeats ${first.pointer}.`, zh: `与 ${first.pointer} 重复。` };
    return { kind: 'malformed', code: 'MALFORMED_BODY', message };
  });
}
