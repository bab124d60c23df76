/**
 * POST /admin/api/v1/payment-orders/{id}/payment-results/imports: records payment results from a CSV or XLSX file.
 * POST /admin/api/v1/payment-orders/{id}/payment-results/import-checks: only checks the file.
 *
 * Both answer with a receipt for each row. A receipt has no `bill` if its row could not be matched to a bill of the
 * order's published version.
 */
import type { Request, RequestHandler } from 'express';
import { moneyText, sumOf } from '../domain/money.ts';
import type { ReceiptStatus } from '../domain/payment-file.ts';
import { setLanguage } from '../http/language.ts';
import {
  checkPaymentRows,
  getPublishedVersion,
  importPaymentRows,
  type ResultFileRow,
  type ResultReceipt,
} from '../payment/import-payment-results.ts';
import { noSuchOrder } from '../payment/refusals.ts';
import type { Engine } from '../tasks/engine.ts';
import { getOperator } from './authenticate.ts';
import { readTableFile } from './read-table-file.ts';
import { readPathId } from './refusals.ts';

const ROWS_MAX = 10_000;

/** The columns of the exported list of an order's bills, so that the export can be filled in and uploaded. */
const COLUMNS = {
  orderBillId: { kind: 'text' },
  partnerStationNo: { kind: 'text' },
  billYearMonth: { kind: 'month' },
  amount: { kind: 'amount' },
  paymentResult: { kind: 'text' },
  paidTime: { kind: 'time' },
  failureReason: { kind: 'text' },
} as const;

export function importPaymentResultsRoute(
  { store }: Engine,
  options: { readonly onlyCheck: boolean },
): RequestHandler<{ id: string }> {
  return async (request, response) => {
    // Throws if the order is not published, or if a person sends the file before the order has passed its audit.
    const version = await getPublishedVersion(
      store,
      readPathId(request.params.id, noSuchOrder),
      getOperator(request),
    );
    const { rows, ignoredHeadings } = await readRows(request);
    const receipts = options.onlyCheck
      ? await checkPaymentRows(store, version, rows)
      : await importPaymentRows(store, version, rows, getOperator(request));
    const language = setLanguage(response);
    response.json({
      paymentOrderId: version.paymentOrderId,
      paymentOrderVersionId: version.id,
      ignoredHeadings,
      paid: { bills: count(receipts, 'PAID'), amount: moneyText(sumOf(receipts.map((one) => one.amount))) },
      failed: count(receipts, 'FAILED'),
      alreadyRecorded: count(receipts, 'ALREADY_RECORDED'),
      refused: count(receipts, 'REFUSED'),
      receipts: receipts.map(({ rowNo, status, bill, amount, why }) => ({
        rowNo,
        status,
        amount,
        orderBillId: bill?.orderBillId ?? null,
        partnerStationNo: bill?.partnerStationNo ?? null,
        householdName: bill?.householdName ?? null,
        billYearMonth: bill?.billYearMonth ?? null,
        message: why?.[language] ?? null,
      })),
    });
  };
}

async function readRows(
  request: Request,
): Promise<{ rows: readonly ResultFileRow[]; ignoredHeadings: readonly string[] }> {
  const file = await readTableFile(request.body, { columns: COLUMNS, rowsMax: ROWS_MAX });
  return {
    ignoredHeadings: file.ignoredHeadings,
    rows: file.rows.map(({ rowNo, cells, faults }) => ({
      ...cells,
      rowNo,
      faults: faults.map((fault) => fault.message),
    })),
  };
}

function count(receipts: readonly ResultReceipt[], status: ReceiptStatus): number {
  return receipts.filter((receipt) => receipt.status === status).length;
}
