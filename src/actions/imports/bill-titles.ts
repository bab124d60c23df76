/** The titles and footnotes that hold a bill: those that name its station, and statements about all bills (IMP-70). */
import { quotesTitle } from '../../domain/imports/text-marks.ts';
import { statesSomething } from '../../domain/imports/unread-cells.ts';
import { findStationIds } from '../stations/find-named.ts';
import { readingTitles } from '../stations/import/doubts/title-texts.ts';
import type { UnreadColumns } from './unexplained-columns.ts';

export const billTitles: NonNullable<UnreadColumns['titlesIn']> = async (store, partnerOrgId, table) => {
  const titles = await readingTitles(store, partnerOrgId, table);
  const judged = new Map<string, boolean>();
  const isAsked = (title: string) => quotesTitle(title) || judged.getOrInsertComputed(title, statesSomething);
  return async (rows) => {
    const general = (await titles.ofRows(rows)).map((own) => own.filter(isAsked));
    const naming = [...titles.stationIds];
    if (naming.length === 0) return general;
    const ids = await findStationIds(
      store,
      partnerOrgId,
      rows.map(({ cells }) => cells),
    );
    const namesRow = (at: number) =>
      naming.flatMap(([title, named]) => (named.includes(ids[at]!) ? title : []));
    return general.map((own, at) => [...new Set([...own, ...namesRow(at)])]);
  };
};
