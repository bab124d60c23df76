/** Finds the rows that would count as paid although their file says otherwise (IMP-8). */
import { CAME_BACK, type Doubt, doubtsOfStrike } from '../../../domain/imports/doubt.ts';
import { findResultMeaning } from '../../../domain/payments/results/result-words.ts';
import { followTitles, markOfTitle, marksUnder } from '../../../domain/payments/results/unpaid-marks.ts';
import type { FileTable, Table, TableRow } from '../../../files/table.ts';
import type { DoubtFinder } from '../../imports/import-kind.ts';
import { resultCellsOf } from './result-columns.ts';

export const unpaidRows: DoubtFinder = async (_store, _partnerOrgId, table) => {
  const marksOf = marksIn(table);
  return async (rows) => rows.map(marksOf);
};

/**
 * Marks each row that is struck through, or that its file shows as unpaid or returned, with an unanswered question, so
 * that the row is not booked as paid. An import would ask the uploader, but a file that is recorded within one request
 * gives no chance to ask.
 */
export function withOpenDoubts<Name extends string>(table: FileTable<Name>): Table<Name> {
  return {
    ...table,
    async *rows() {
      const marksOf = marksIn(table);
      const doubtsOf = (row: TableRow) =>
        [...doubtsOfStrike(row), ...marksOf(row)].map((one) => ({ ...one, answer: null }));
      for await (const rows of table.rows()) yield rows.map((row) => ({ ...row, doubts: doubtsOf(row) }));
    },
  };
}

/** The returned function must be called for every row in order, because a title applies to the rows below it. */
function marksIn({ layout, titles: [firstName = ''] }: FileTable): (row: TableRow) => Doubt[] {
  const ofColumns = layout.columns.map(({ name, heading }) =>
    name === null || name === 'remark' ? marksUnder(heading) : null,
  );
  const hasResult = layout.columns.some(({ name }) => name === 'paymentResult');
  const ofSheets = new Map<string | null, readonly [Doubt | null, ReturnType<typeof followTitles>]>();
  return (row) => {
    const { sheet, written, titles = [] } = row;
    if (!ofSheets.has(sheet))
      ofSheets.set(sheet, [markOfTitle(sheet ?? firstName, hasResult), followTitles(hasResult)]);
    const [ofName, follow] = ofSheets.get(sheet)!;
    const ofTitles = follow(titles);
    if (hasResult && findResultMeaning(resultCellsOf(row, layout).paymentResult ?? '') !== 'PAID') return [];
    const ofCells = written.map((cell, at) => (cell === null ? null : ofColumns[at]?.(cell, hasResult)));
    const marks = [...ofCells, ofName, ofTitles].filter((mark) => mark != null);
    return marks.length === 0 ? [] : [marks.find(({ question }) => question === CAME_BACK) ?? marks[0]!];
  };
}
