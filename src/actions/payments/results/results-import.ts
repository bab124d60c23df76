/** The import of the bank's file: which payments of an order succeeded, and which failed (PAY-10). */
import { findAnswer } from '../../../domain/imports/doubt.ts';
import { HOLD_QUESTIONS, holdMarkOf, isAboutHold } from '../../../domain/payments/results/blamed-account.ts';
import type { ResultColumn } from '../../../domain/payments/results/result-claim.ts';
import type { StepwiseKind } from '../../imports/import-kind.ts';
import { type CheckedResult, checkResults } from './check-results.ts';
import { getPublishedOrder } from './published-order.ts';
import { findOrderOfResults } from './recognise-results.ts';
import { RESULT_COLUMNS } from './result-columns.ts';
import { type ResultRequest, tiesOfResults, writeResults } from './write-results.ts';

const NOT_COMPARED = {
  en: 'Optional. It is not compared, and is shown only with its last four digits.',
  zh: '可不填。不参与比对，只显示后四位。',
};

export const resultsImport: StepwiseKind<ResultColumn, ResultRequest> = {
  name: 'results',
  role: 'clerk',
  uploadRole: 'cashier',
  needs: 'order',
  rowsPerStep: 1000,
  columns: RESULT_COLUMNS,
  signs: [
    ['paymentResult', 'reference', 'orderBillId'],
    ['amount', 'paidAmount', 'reference'],
  ],
  findSubject: findOrderOfResults,
  hints: {
    reference: {
      en: 'From the payment list. It is also found in another column, such as the bank’s remark.',
      zh: '见付款清单。写在银行附言等其他列中也能识别。',
    },
    orderBillId: {
      en: 'From the order’s downloaded list. Without it or a reference, a row needs a station number and the month.',
      zh: '见付款单导出的明细。不填且没有付款参考号时，该行须有站号和账期。',
    },
    orderNo: { en: 'If given, it must be this order’s number.', zh: '如填写，必须是当前付款单的单号。' },
    amount: {
      en: 'The amount that the bank has paid. If it is less than the bill, the outstanding amount becomes payable again.',
      zh: '银行实际付款的金额。少于账单金额时，其余部分可再次付款。',
    },
    paymentResult: {
      en: '“Paid”, “failed” or “returned”. A row without a final result records nothing.',
      zh: '“成功”、“失败”或“退票”。没有最终结果的行不会录入。',
    },
    paidTime: {
      en: 'Shanghai time. If it is empty, the time of the import is recorded.',
      zh: '北京时间。留空则记为导入的时间。',
    },
    paidAmount: {
      en: 'Optional. If given, it must agree with the amount.',
      zh: '可不填。如填写，必须与金额一致。',
    },
    serialNo: {
      en: 'Optional. Used to distinguish a second payment from a duplicate row.',
      zh: '可不填。用于区分再次付款和重复的行。',
    },
    holder: {
      en: 'Optional. If the name differs from the payment order, the row is kept for a clerk to decide.',
      zh: '可不填。姓名与付款单不符的行，等待财务人员处理。',
    },
    payeeAccountNo: {
      en: 'May be masked. If a row has no payment reference, its transfer is found by account, name, amount and date.',
      zh: '可带星号。没有付款参考号时，凭账号、户名、金额和日期查找转账。',
    },
    payingAccountNo: NOT_COMPARED,
  },

  async admit(store, { paymentOrderId }) {
    if (paymentOrderId !== null) await getPublishedOrder(store, paymentOrderId);
  },

  async *check(store, context, table) {
    const { paymentOrderId } = context;
    const order = paymentOrderId === null ? null : await getPublishedOrder(store, paymentOrderId);
    for await (const rows of checkResults(store, order, context, table, store.secretKeys)) {
      const checked = rows.map(withoutNeedlessHold);
      await context.ask(
        checked.flatMap(({ row, questions }) =>
          questions.map((question) => ({ question, finding: question.text, about: row })),
        ),
      );
      yield checked;
    }
  },

  write(tx, { paymentOrderId, fileDigest, importer, statements, isPart = false }, requests) {
    const confirmedBecause = statements.resultsConfirmedBecause ?? null;
    const holds = HOLD_QUESTIONS.filter((question) => findAnswer(question, statements.answers) === 'hold');
    return writeResults(
      tx,
      { paymentOrderId, fileDigest, requester: importer, confirmedBecause, holds, isPart },
      requests,
    );
  },

  tiesOf: tiesOfResults,
  toKeep,
};

function toKeep(request: ResultRequest): ResultRequest {
  return {
    ...request,
    report: { ...request.report, doubt: 'NOT_SAVED' },
    further: request.further.map((one) => ({ ...one, doubt: 'NOT_SAVED' })),
    otherBills: request.otherBills?.map(toKeep) ?? [],
  };
}

/**
 * If a failed row is already recorded, the import does not ask whether to put its payee's account on hold. Such a row
 * writes nothing, so the answer would have no effect (IMP-53).
 */
function withoutNeedlessHold(checked: CheckedResult): CheckedResult {
  const { row, questions, verdict } = checked;
  const hold = questions.find(({ code }) => isAboutHold(code));
  if (hold === undefined || 'request' in verdict) return checked;
  const { [holdMarkOf(hold.code)]: _, ...found } = verdict.found ?? {};
  return { row, questions: questions.filter((one) => one !== hold), verdict: { ...verdict, found } };
}
