/** Asks the uploader what an unknown word in the result column means, such as a bank's own code (IMP-15). */

import { option } from '../../../domain/imports/doubt.ts';
import { askingAboutWords } from '../../../domain/imports/unknown-words.ts';
import { speaksOfOpenOutcome } from '../../../domain/payments/results/final-reasons.ts';
import type { ResultRow } from '../../../domain/payments/results/result-claim.ts';
import {
  findResultMeaning,
  isFailureReason,
  splitResult,
} from '../../../domain/payments/results/result-words.ts';
import { resultOfFlag } from '../../../domain/payments/results/unpaid-marks.ts';
import type { Db } from '../../../store/db.ts';
import { isOfBankLayout, listOwnersOfHeading } from '../../../store/imports/import-files.ts';
import type { UpperTable } from '../../imports/import-kind.ts';
import type { DoubtFinder } from '../../imports/screened-kind.ts';
import { joinReasons, resultCellsOf } from './result-columns.ts';

const RESULTS = [
  option('paid', 'Paid: the household has the money', '付款成功，农户已收到款'),
  option('failed', 'Failed: the bank will not pay', '付款失败，银行不会再付款'),
  option('returned', 'Returned: it was paid, and has come back', '退票，付款后款项已退回'),
  option('pending', 'No final result: the bank may still pay', '还没有最终结果，银行仍可能付款'),
];

export const unknownResults: DoubtFinder = async (_store, _partnerOrgId, { layout }) => {
  const ask = askingAboutWords(layout.columns, RESULTS, 'RESULT_UNKNOWN');
  return async (rows) =>
    rows.map((row) => {
      const { paymentResult: word, failureReason } = resultCellsOf(row, layout);
      const isShifted = row.faults.some(({ column }) => column === null);
      if (word === null || findResultMeaning(word) !== null || isShifted) return [];
      const columnAt = layout.columns.findIndex(
        ({ name }, at) => name === 'paymentResult' && row.written[at],
      );
      const isWordNeeded = !isFailureReason(failureReason) || speaksOfOpenOutcome(word);
      const reason = { failureReason: joinReasons(isWordNeeded ? word : null, failureReason) };
      const cellsOf = {
        paid: { paymentResult: '成功' },
        failed: { paymentResult: '失败', ...reason },
        returned: { paymentResult: '退票', ...reason },
        pending: { paymentResult: '处理中' },
      };
      return [{ ...ask(columnAt, word), cellsOf }];
    });
};

/**
 * For a file whose bank is not known yet: replaces each row's result with a known word, or with null if its meaning is
 * not certain.
 */
export async function withKnownResults(
  db: Db,
  columns: UpperTable['columns'],
  rows: readonly ResultRow[],
): Promise<ResultRow[]> {
  const columnAt = columns.findIndex(({ name }) => name === 'paymentResult');
  const ask = askingAboutWords(columns, RESULTS, 'RESULT_UNKNOWN');
  // Looks up how people have explained this word before, and uses their answer only if all agree. An answer such as
  // `paid` is itself a known result word.
  const recall = async (word: string) => {
    const all = await listOwnersOfHeading(db, ask(columnAt, word).question.code);
    const owners = all.some(isOfBankLayout)
      ? all.filter(isOfBankLayout)
      : all.filter(({ kind }) => kind === 'results');
    const [answer = null, other] = new Set(owners.map(({ assignedTo }) => assignedTo));
    return other === undefined ? answer : null;
  };
  const known = new Map<string | null, string | null>();
  for (const word of new Set(rows.flatMap(({ cells }) => cells.paymentResult ?? []))) {
    const read = findResultMeaning(word) === null ? splitResult(word)?.word : word;
    known.set(word, read ?? resultOfFlag(columns[columnAt]?.heading ?? '', word) ?? (await recall(word)));
  }
  return rows.map((row) => ({
    ...row,
    cells: { ...row.cells, paymentResult: known.get(row.cells.paymentResult) ?? null },
  }));
}
