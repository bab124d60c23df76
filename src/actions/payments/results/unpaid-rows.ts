/** Finds the rows that would count as paid although their file says otherwise (IMP-8). */

import { CAME_BACK, type Doubt } from '../../../domain/imports/doubt.ts';
import { findResultMeaning } from '../../../domain/payments/results/result-words.ts';
import { followTitles, markOfTitle, marksUnder } from '../../../domain/payments/results/unpaid-marks.ts';
import type { FileTable, TableRow } from '../../../files/table.ts';
import type { DoubtFinder } from '../../imports/screened-kind.ts';
import { resultCellsOf } from './result-columns.ts';

export const unpaidRows: DoubtFinder = async (_store, _partnerOrgId, table) => {
  const marksOf = marksIn(table);
  return async (rows) => rows.map(marksOf);
};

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
