/** Checks that a payment list may be downloaded, and records the download before the first byte is sent (LST-2). */
import type { Language } from '../../../domain/text.ts';
import type { UserRole } from '../../../domain/users/user-role.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { findLastOperation, recordOperation } from '../../../store/audit/operation-audit.ts';
import { listBatches, listBillsOfList } from '../../../store/payments/lists/batches.ts';
import {
  type ListCompany,
  listCompaniesOfList,
  markDownloaded,
  sumCompanies,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireNoHold } from '../hold/require-no-hold.ts';
import { noSuchOrder } from '../refusals.ts';
import { warnOfWrongPayment } from './download-batches.ts';
import { batchWithdrawn, getPayableList } from './sent-to-bank.ts';

export interface ListToSend {
  readonly orderNo: string;
  readonly versionId: string;
  readonly versionNo: string;
  readonly language: Language;
  readonly fileVersion: number;
  readonly companies: readonly ListCompany[];
  /** How the file shows account numbers. Null: it has no accounts (PYT-6). */
  readonly numbers: 'WHOLE' | 'MASKED' | null;
}

interface ListDownload {
  readonly paymentOrderId: string;
  /** Null: the whole list. */
  readonly projectCompanyId: string | null;
  /** False: the person is warned as of a bank file (LST-11). */
  readonly isAgain: boolean;
  readonly operator: { readonly name: string; readonly roles: readonly UserRole[] };
}

/**
 * @throws RefusedError `NO_PAYMENT_LIST`, `LIST_WITHDRAWN`, `LIST_UNFINISHED`, `NO_SUCH_COMPANY`, `BATCH_WITHDRAWN`
 */
export function beginListDownload(store: Store, request: ListDownload): Promise<ListToSend> {
  return store.transaction('download payment list', (tx) => recordDownload(tx, request));
}

async function recordDownload(
  tx: Transaction,
  { paymentOrderId, projectCompanyId, isAgain, operator: { name: actor, roles } }: ListDownload,
): Promise<ListToSend> {
  const order = await lockOrder(tx, paymentOrderId);
  if (order === null) throw noSuchOrder(paymentOrderId);
  await requireNoHold(tx);
  const { orderNo } = order;
  const list = await getPayableList(tx, order);
  const { paymentOrderVersionId, language, fileVersion } = list;
  const companies = (await listCompaniesOfList(tx, paymentOrderVersionId)).filter(
    (company) => projectCompanyId === null || company.projectCompanyId === projectCompanyId,
  );
  if (companies.length === 0)
    throw new RefusedError('not-found', 'NO_SUCH_COMPANY', {
      en: `The payment list of order ${orderNo} has no line of project company ${projectCompanyId}.`,
      zh: `付款单 ${orderNo} 的付款清单中没有项目公司 ${projectCompanyId} 的账单。`,
    });
  const withdrawn = (list.hasAccounts === 1 ? await listBatches(tx, order.id) : []).find(
    (batch) =>
      batch.withdrawnBy !== null &&
      batch.paymentOrderVersionId === paymentOrderVersionId &&
      (projectCompanyId ?? batch.projectCompanyId) === batch.projectCompanyId,
  );
  if (withdrawn !== undefined) throw batchWithdrawn(withdrawn);
  const ids = companies.map((one) => one.projectCompanyId);
  const isFirst = await markDownloaded(tx, paymentOrderVersionId, ids);
  if (!isAgain) {
    const last = isFirst
      ? null
      : await findLastOperation(tx, { action: 'PAYMENT_LIST_DOWNLOAD', target: order.id });
    await warnOfWrongPayment(tx, [
      {
        name: { en: 'the payment list', zh: '付款清单' },
        paymentOrderVersionId,
        downloads: isFirst ? 0 : 1,
        downloadedBy: last?.actor ?? null,
        downloadTime: last?.time ?? null,
        listBills: () => listBillsOfList(tx, paymentOrderVersionId, ids),
      },
    ]);
  }
  const { billCount: items, amount } = sumCompanies(companies);
  const projectCompanyName = projectCompanyId === null ? null : companies[0]!.projectCompanyName;
  const hasWholeNumbers = roles.includes('clerk') || roles.includes('cashier');
  const ofAccounts = list.hasAccounts === 1 ? { hasWholeNumbers } : {};
  await recordOperation(tx, {
    actor,
    action: 'PAYMENT_LIST_DOWNLOAD',
    target: order.id,
    before: null,
    after: { paymentOrderVersionId, projectCompanyName, items, amount, ...ofAccounts },
    reason: null,
  });
  const versionNo = order.currentPublishVersion!;
  const numbers = list.hasAccounts === 0 ? null : hasWholeNumbers ? 'WHOLE' : 'MASKED';
  return { orderNo, versionId: paymentOrderVersionId, versionNo, language, fileVersion, companies, numbers };
}
