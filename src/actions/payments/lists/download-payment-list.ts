/** Checks that a payment list may be downloaded, and records the download before the first byte is sent (LST-2). */
import type { Language } from '../../../domain/text.ts';
import type { UserRole } from '../../../domain/users/user-role.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import {
  type ListCompany,
  listCompaniesOfList,
  sumCompanies,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { findPaymentList } from '../../../store/payments/lists/sent-orders.ts';
import { findOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/transaction.ts';
import { noSuchOrder, refuse } from '../refusals.ts';
import { listWithdrawn, noPaymentList } from './sent-to-bank.ts';

export interface ListToSend {
  readonly orderNo: string;
  readonly versionId: string;
  readonly versionNo: string;
  readonly language: Language;
  readonly companies: readonly ListCompany[];
  /** How the file shows account numbers. Null: it has no accounts (PYT-6). */
  readonly numbers: 'WHOLE' | 'MASKED' | null;
}

/**
 * @param projectCompanyId null for the whole list
 * @throws RefusedError `NO_PAYMENT_LIST`, `LIST_WITHDRAWN`, `LIST_UNFINISHED`, `NO_SUCH_COMPANY`
 */
export async function beginListDownload(
  store: Store,
  paymentOrderId: string,
  projectCompanyId: string | null,
  { name: actor, roles }: { readonly name: string; readonly roles: readonly UserRole[] },
): Promise<ListToSend> {
  const order = await findOrder(store, paymentOrderId);
  if (order === null) throw noSuchOrder(paymentOrderId);
  const { orderNo } = order;
  const list = await findPaymentList(store, order);
  if (list === null) throw noPaymentList(order);
  if (list.withdrawals.length > 0) throw listWithdrawn(order);
  if (list.finishTime === null)
    throw refuse('LIST_UNFINISHED', {
      en: `The payment list of order ${orderNo} is not finished. Make it again to continue.`,
      zh: `付款单 ${orderNo} 的付款清单尚未生成完毕。请再次生成以继续。`,
    });
  const { paymentOrderVersionId, language } = list;
  const companies = (await listCompaniesOfList(store, paymentOrderVersionId)).filter(
    (company) => projectCompanyId === null || company.projectCompanyId === projectCompanyId,
  );
  if (companies.length === 0)
    throw new RefusedError('not-found', 'NO_SUCH_COMPANY', {
      en: `The payment list of order ${orderNo} has no line of project company ${projectCompanyId}.`,
      zh: `付款单 ${orderNo} 的付款清单中没有项目公司 ${projectCompanyId} 的账单。`,
    });
  const { billCount: items, amount } = sumCompanies(companies);
  const projectCompanyName = projectCompanyId === null ? null : companies[0]!.projectCompanyName;
  const hasWholeNumbers = roles.includes('clerk');
  const ofAccounts = list.hasAccounts === 1 ? { hasWholeNumbers } : {};
  await recordOperation(store, {
    actor,
    action: 'PAYMENT_LIST_DOWNLOAD',
    target: order.id,
    before: null,
    after: { paymentOrderVersionId, projectCompanyName, items, amount, ...ofAccounts },
    reason: null,
  });
  const versionNo = order.currentPublishVersion!;
  const numbers = list.hasAccounts === 0 ? null : hasWholeNumbers ? 'WHOLE' : 'MASKED';
  return { orderNo, versionId: paymentOrderVersionId, versionNo, language, companies, numbers };
}
