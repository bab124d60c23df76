/**
 * If an unread column is filled only in failed rows, asks whether it contains the
 * bank's reason for the failure (IMP-54).
 */

import { type Doubt, findAnswer, option } from '../../../domain/imports/doubt.ts';
import type { Answers, Question } from '../../../domain/imports/question.ts';
import { wordCodeOf } from '../../../domain/imports/unknown-words.ts';
import { maskLongNumbers } from '../../../domain/masked.ts';
import { cutBankReason } from '../../../domain/payments/results/payment-result.ts';
import {
  findResultMeaning,
  isFailureReason,
  looksLikeReason,
} from '../../../domain/payments/results/result-words.ts';
import type { FileTable, TableRow } from '../../../files/table.ts';
import type { DoubtFinder } from '../../imports/screened-kind.ts';
import { resultCellsOf } from './result-columns.ts';
import { unknownResults } from './unknown-results.ts';

type FindWords = Awaited<ReturnType<DoubtFinder>>;

const IS_REASON = 'reason';
const OPTIONS = [
  option(IS_REASON, 'Yes: read it as the reason', '是，读作失败原因'),
  option('unread', 'No: leave it unread', '不是，不读取该列'),
];

export const unreadReasons: DoubtFinder = async (store, partnerOrgId, table, answers) => {
  const { layout } = table;
  const isRead = (name: string) => layout.columns.some((column) => column.name === name);
  const isAsked = isRead('paymentResult') && !isRead('failureReason');
  const unread = layout.columns.flatMap(({ name, samples }, at) =>
    isAsked && name === null && samples.length > 0 ? { at, ...doubtOf(layout, at) } : [],
  );
  if (unread.length === 0) return async (rows) => rows.map(() => []);
  const findWords = await unknownResults(store, partnerOrgId, table);
  const fitting = await findColumnsOfFailures(table, findWords, answers);
  const confirmed = unread.filter(({ question }) => findAnswer(question, answers) === IS_REASON);
  const asked = unread.filter((one) => fitting.includes(one.at) || confirmed.includes(one));
  return async (rows) =>
    rows.map((row) => {
      const filled = asked.filter(({ at }) => isFailureReason(row.written[at] ?? null));
      const { paymentResult, failureReason } = resultCellsOf(row, layout);
      if (findResultMeaning(paymentResult ?? '') !== 'FAILED') return [];
      // The columns are joined, because a bank may put an error code in one column and its text in the next.
      const reasons = [failureReason, ...confirmed.map(({ at }) => row.written[at] ?? null)];
      const reason = cutBankReason(reasons.filter(isFailureReason).join(' '));
      return filled.map(({ at: _, ...doubt }) => ({
        ...doubt,
        cellsOf: { [IS_REASON]: { failureReason: reason } },
      }));
    });
};

/**
 * Finds the unread columns that are filled in failed rows and empty in paid rows. If the file has no paid rows, that
 * proves nothing, so the heading or a cell must also look like a reason.
 */
async function findColumnsOfFailures(
  table: FileTable,
  findWords: FindWords,
  answers: Answers | undefined,
): Promise<number[]> {
  const { layout } = table;
  const unread = layout.columns.flatMap(({ name }, at) => (name === null ? at : []));
  const [ofFailures, ofPayments, likely] = [new Set<number>(), new Set<number>(), new Set<number>()];
  let hasPayments = false;
  for await (const rows of table.rows()) {
    const words = await findWords(rows);
    for (const [index, row] of rows.entries()) {
      const meaning = meaningOf(row, layout, words[index]![0], answers);
      hasPayments ||= meaning === 'PAID';
      for (const at of unread) {
        const cell = row.written[at] ?? null;
        if (!isFailureReason(cell)) continue;
        if (meaning === 'PAID') ofPayments.add(at);
        if (meaning !== 'FAILED') continue;
        ofFailures.add(at);
        if (looksLikeReason(layout.columns[at]!.heading, cell)) likely.add(at);
      }
    }
  }
  return unread.filter((at) => (hasPayments ? ofFailures.has(at) && !ofPayments.has(at) : likely.has(at)));
}

/**
 * The meaning of the row's result, using the uploader's answer if the result is an unknown word.
 * @param word the question about that unknown word, if there is one
 */
function meaningOf(
  row: TableRow,
  layout: FileTable['layout'],
  word: Doubt | undefined,
  answers: Answers | undefined,
) {
  const answered = word?.cellsOf?.[findAnswer(word.question, answers) ?? ''];
  return findResultMeaning((answered ?? resultCellsOf(row, layout)).paymentResult ?? '');
}

function doubtOf({ columns }: FileTable['layout'], at: number): Doubt {
  const heading = maskLongNumbers(columns[at]!.heading).slice(0, 60).toWellFormed();
  const question: Question = {
    code: wordCodeOf(JSON.stringify([IS_REASON, columns.map((one) => one.heading), at])),
    text: {
      en: `The column “${heading}” is filled only in failed rows. Does it say why the payment failed? The answer is remembered for later files.`,
      zh: `“${heading}”列只在付款失败的行中有内容。该列是否为付款失败原因？以后导入时会沿用此回答。`,
    },
    options: OPTIONS,
  };
  const finding = {
    en: `The column “${heading}” is not read, but may say why the payment failed.`,
    zh: `“${heading}”列未读取，其中可能是付款失败原因。`,
  };
  return { question, finding };
}
