/**
 * Saves a pasted list of station numbers, by which lists can then be filtered. Routes, fields and tables call such a
 * station list a `stationSelection`.
 */
import { RefusedError } from '../../errors/errors.ts';
import {
  findStationsByNumber,
  insertStationList,
  removeOldStationLists,
} from '../../store/stations/station-selections.ts';
import type { Store } from '../../store/store.ts';

const NUMBERS_MAX = 10_000;

/** @returns the id of the station list. @throws RefusedError `TOO_MANY_NUMBERS` */
export async function saveStationList(
  store: Store,
  numbers: readonly string[],
  createdBy: string,
): Promise<string> {
  if (numbers.length > NUMBERS_MAX)
    throw new RefusedError('invalid', 'TOO_MANY_NUMBERS', {
      en: `A selection may have at most ${NUMBERS_MAX} numbers; you sent ${numbers.length}. Send them in parts.`,
      zh: `每次最多选择 ${NUMBERS_MAX} 个站号，收到 ${numbers.length} 个。请分批提交。`,
    });
  const found = await findStationsByNumber(store, numbers);
  return store.transaction('save station list', async (tx) => {
    await removeOldStationLists(tx);
    return insertStationList(tx, { ...found, numberCount: numbers.length, createdBy });
  });
}
