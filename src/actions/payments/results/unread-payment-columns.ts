/** The question about the unread columns of bank results and earlier payments (IMP-70). */
import { findAnswer, KEEP, option } from '../../../domain/imports/doubt.ts';
import { contradictsPayment } from '../../../domain/payments/results/final-reasons.ts';
import { findResultMeaning, isFailureReason } from '../../../domain/payments/results/result-words.ts';
import { marksUnder } from '../../../domain/payments/results/unpaid-marks.ts';
import { allClaim, SKIP, TAKE, type UnreadColumns } from '../../imports/unexplained-columns.ts';
import { describeHeadings, resultCellsOf } from './result-columns.ts';
import { unknownResults } from './unknown-results.ts';

const WAIT = option(
  KEEP,
  'It matters: keep these rows, and decide each later',
  '有影响：先保留，稍后逐笔处理',
);

/** A known sign of an unpaid row has a question with fitting answers (IMP-8). */
const marksOfUnpaid: NonNullable<UnreadColumns['askedElsewhere']> = ({ layout: { columns } }, at) => {
  const marks = marksUnder(columns[at]!.heading);
  const hasResult = columns.some(({ name }) => name === 'paymentResult');
  return (cell, claim) => claim === 'PAID' && marks(cell, hasResult) !== null;
};

export const IN_EARLIER_PAYMENTS: UnreadColumns = {
  ask: {
    en: 'If a column has the amount that was paid, assign it. Otherwise: does it change whether or how much was paid?',
    zh: '如果某一列是已付金额，请指定该列的含义。否则请问：它影响是否已付款或已付金额吗？',
  },
  options: [TAKE, SKIP, WAIT],
  // A payment with this code is kept as an open bank result.
  refusalCode: 'RESULT_UNCLEAR',
  freeTexts: ['remark'],
  claimsIn: allClaim('PAID'),
  askedElsewhere: marksOfUnpaid,
};

/** No answer leaves a row out, because the bank may have moved its money (IMP-7). */
export const IN_RESULTS: UnreadColumns = {
  ask: {
    en: 'If a column has the result or the reason for a failure, assign it. Otherwise: does it change the result of the transfer?',
    zh: '如果某一列是付款结果或失败原因，请指定该列的含义。否则请问：它影响转账的结果吗？',
  },
  options: [TAKE, WAIT],
  isOfBank: true,
  async claimsIn(store, partnerOrgId, table, answers) {
    const { hasResultColumn, unreadResultHeading } = describeHeadings(table.layout);
    // Such a file books nothing until its result column is assigned, or its rows are stated to be paid.
    if (!hasResultColumn)
      return async (rows) => rows.map(() => (unreadResultHeading === null ? 'PAID' : null));
    const findWords = await unknownResults(store, partnerOrgId, table);
    return async (rows) =>
      (await findWords(rows)).map(([word], at) => {
        const answered = word?.cellsOf?.[findAnswer(word.question, answers) ?? ''];
        const { paymentResult } = answered ?? resultCellsOf(rows[at]!, table.layout);
        const meaning = findResultMeaning(paymentResult ?? '');
        return meaning === 'PENDING' ? null : meaning;
      });
  },
  freeTexts: ['failureReason'],
  askedElsewhere(table, at) {
    const { layout } = table;
    if (layout.columns[at]!.name === null) return marksOfUnpaid(table, at);
    // Banks also write a message beside a success. The reason of a failure has its own rule (RES-15).
    const { hasResultColumn } = describeHeadings(layout);
    return (cell, claim) =>
      !hasResultColumn || claim === 'FAILED' || !isFailureReason(cell) || contradictsPayment(cell);
  },
};
