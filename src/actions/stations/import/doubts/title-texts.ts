/** Finds the titles and footnotes that are not known to be harmless, and the stored roofs that they name (IMP-37, IMP-68). */
import { isHarmlessTitle } from '../../../../domain/imports/harmless-words.ts';
import { quotesTitle } from '../../../../domain/imports/text-marks.ts';
import { namesOnly } from '../../../../domain/stations/numbers-in-text.ts';
import type { FileTable, TableRow } from '../../../../files/table.ts';
import type { Db } from '../../../../store/db.ts';
import { findStationsInTexts } from '../../find-in-texts.ts';

export interface Titles {
  /** Gets the groups of a file's rows in their order. @returns for each row, the titles that may be about it */
  ofRows(rows: readonly TableRow[]): Promise<string[][]>;
  /** By title: the stored roofs that it names. It is complete after the last row. */
  readonly stationIds: ReadonlyMap<string, readonly string[]>;
}

/** A title holds until the next one, and a note outside the table for all rows. */
export async function readingTitles(db: Db, partnerOrgId: string | null, table: FileTable): Promise<Titles> {
  const [firstSheet = '', ...above] = table.titles;
  const ofAll = [...above, ...(await listFootnotes(table, above))];
  const stationIds = new Map<string, string[]>();
  /** By title: whether it may be about rows that it does not name. */
  const isGeneral = new Map<string, boolean>();
  let current: { sheet: string | null; titles: string[] } | undefined;

  async function judge(titles: readonly string[]): Promise<void> {
    const unseen = [...new Set(titles)].filter((title) => !isGeneral.has(title));
    for (const [at, named] of (await findStationsInTexts(db, partnerOrgId, unseen)).entries()) {
      const title = unseen[at]!;
      const numbers = named.map(({ number }) => number);
      // A row that has only a stored roof's number looks like a title.
      const isLoneNumber = numbers.includes(title);
      const isHarmless = isHarmlessTitle(title);
      const isCertain = numbers.length > 0 && namesOnly(title, numbers);
      if (!isLoneNumber && (isCertain || !isHarmless))
        stationIds.set(title, [...new Set(named.map(({ id }) => id))]);
      isGeneral.set(title, !isLoneNumber && !isCertain && !isHarmless);
    }
  }

  async function ofRows(rows: readonly TableRow[]): Promise<string[][]> {
    const ofEach = rows.map(({ sheet, titles }) => {
      if (titles || current?.sheet !== sheet)
        current = { sheet, titles: [...ofAll, sheet ?? firstSheet, ...(titles ?? [])] };
      return current.titles;
    });
    await judge([...new Set(ofEach)].flat());
    return rows.map(({ written }, at) => [
      ...ofEach[at]!.filter((title) => isGeneral.get(title)),
      // A download of refused rows has lost its titles, but has the reason (IMP-5).
      ...written.flatMap((cell) => (cell !== null && quotesTitle(cell) ? cell : [])),
    ]);
  }
  return { ofRows, stationIds };
}

/** The lines outside the table that are no title of a row. */
async function listFootnotes(table: FileTable, above: readonly string[]): Promise<string[]> {
  const notIn = (titles: readonly string[], margins: FileTable['margins']) =>
    margins.filter((cells) => !titles.some((title) => title.includes(cells[0] ?? '')));
  let margins = notIn(above, table.margins);
  for await (const rows of margins.length === 0 ? [] : table.rows())
    margins = notIn(
      rows.flatMap(({ titles = [] }) => titles),
      margins,
    );
  return margins.map((cells) => cells.join(' '));
}
