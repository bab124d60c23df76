/** Checks that a payment list may be downloaded, and records the download before the first byte is sent (LST-2). */
import type { Language } from '../../../domain/text.ts';
import type { Duty } from '../../../domain/users/duty.ts';
import type { UserRole } from '../../../domain/users/user-role.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { writeMark } from '../../../store/installation/data-marks.ts';
import { isOrderBeforeHold } from '../../../store/installation/payment-holds.ts';
import { findLastListDownload, listDownloadsOfLists } from '../../../store/payments/hold/downloads.ts';
import { type Batch, listBatches, listBillsOfList } from '../../../store/payments/lists/batches.ts';
import {
  type ListCompany,
  listCompaniesOfList,
  listDownloadedCompanies,
  markDownloaded,
  sumCompanies,
} from '../../../store/payments/lists/payment-list-lines.ts';
import { findPaymentListOfVersion } from '../../../store/payments/lists/sent-orders.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireNoHoldOrGap } from '../hold/require-no-hold.ts';
import { noSuchOrder, refuse } from '../refusals.ts';
import { checkFiles, type Findings } from './check-files.ts';
import {
  auditOfBlocked,
  type DownloadConfirmation,
  type FileForBank,
  LIST_NAME,
  requireConfirmed,
} from './confirm-download.ts';
import { batchWithdrawn, getPayableList, listWithdrawn } from './sent-to-bank.ts';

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

interface ListPart {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  /** Null: the whole list. */
  readonly projectCompanyId: string | null;
}

export interface ListDownload extends Omit<ListPart, 'paymentOrderVersionId'>, DownloadConfirmation {
  readonly operator: { readonly name: string; readonly roles: readonly UserRole[]; readonly duty?: Duty };
}

/**
 * The bills are checked between two transactions, because that takes long for a large order.
 * @throws RefusedError `NO_PAYMENT_LIST`, `LIST_WITHDRAWN`, `LIST_UNFINISHED`, `NO_SUCH_COMPANY`, `BATCH_WITHDRAWN`,
 * `MAY_BE_AT_BANK`, `PAYMENT_STOPPED`, `BILLS_BLOCKED`
 */
export async function beginListDownload(store: Store, request: ListDownload): Promise<ListToSend> {
  await store.failover.marks.exchange();
  const found = await store.transaction('find payment list to download', async (tx) => {
    const list = await lockList(tx, request);
    if (list.numbers === 'MASKED') await auditDownload(tx, request, list, {});
    return list;
  });
  // Nobody can pay with masked numbers, so such a list is not checked, and does not count as a download (PYT-6).
  if (found.numbers === 'MASKED') return found;
  const { versionId } = found;
  const part = { ...request, paymentOrderVersionId: versionId };
  const findings = await checkList(store, part);
  await store.failover.marks.exchange();
  return store.transaction('download payment list', async (tx) => {
    const list = await lockList(tx, request);
    if (list.versionId !== versionId)
      throw refuse('OTHER_VERSION', {
        en: `Payment order ${list.orderNo} has just got a new payment list. Download it again.`,
        zh: `付款单 ${list.orderNo} 刚刚生成了新的付款清单，请重新下载。`,
      });
    const file = await describeList(tx, part, findings);
    await requireConfirmed(tx, [file], request, { isOwnRepeat: await isOwnRepeat(tx, request, list, file) });
    await markDownloaded(
      tx,
      versionId,
      list.companies.map((one) => one.projectCompanyId),
    );
    await auditDownload(tx, request, list, auditOfBlocked(findings));
    await writeMark(tx, 'DOWNLOAD');
    return list;
  });
}

/**
 * Checks that the rest of a download may be sent. It asks for no confirmation, and reads no line of the list.
 * @returns null if the database does not know the download, as after a restore
 * @throws RefusedError `PAYMENTS_HELD`, `DATA_GAP_UNANSWERED`, `LIST_WITHDRAWN`, `BATCH_WITHDRAWN`
 */
export async function continueListDownload(
  store: Store,
  request: ListDownload,
  versionId: string,
): Promise<ListToSend | null> {
  await store.failover.marks.exchange();
  return store.transaction('continue download of payment list', async (tx) => {
    const list = await lockList(tx, request, versionId);
    if (list.versionId !== versionId) return null;
    if (list.numbers === 'MASKED') return list;
    const downloaded = new Set(await listDownloadedCompanies(tx, versionId));
    return list.companies.every(({ projectCompanyId }) => downloaded.has(projectCompanyId)) ? list : null;
  });
}

/**
 * Whether the bank can have these payments only from the caller. An API client that pays each reference once can then
 * confirm `again` by itself, for example after a lost response (LST-14).
 */
async function isOwnRepeat(
  db: Db,
  { paymentOrderId, projectCompanyId, operator }: ListDownload,
  { versionId, companies }: ListToSend,
  { downloads, isInOtherFile, hasBankResult }: FileForBank,
): Promise<boolean> {
  if (downloads === 0 || isInOtherFile || hasBankResult) return false;
  if (await isOrderBeforeHold(db, versionId)) return false;
  const name = projectCompanyId === null ? null : companies[0]!.projectCompanyName;
  const overlapping = (await listDownloadsOfLists(db, paymentOrderId)).filter(
    ({ afterState: earlier }) =>
      earlier.paymentOrderVersionId === versionId &&
      (name === null || (earlier.projectCompanyName ?? name) === name),
  );
  return overlapping.length > 0 && overlapping.every(({ actor }) => actor === operator.name);
}

/** @param begunVersionId the version whose list the caller has begun to download */
async function lockList(
  tx: Transaction,
  { paymentOrderId, projectCompanyId, operator: { roles, duty } }: ListDownload,
  begunVersionId: string | null = null,
): Promise<ListToSend> {
  const order = await lockOrder(tx, paymentOrderId);
  if (order === null) throw noSuchOrder(paymentOrderId);
  await requireNoHoldOrGap(tx);
  // After a revision, the order has another list or none. The withdrawal that came before is the cause to name.
  if (begunVersionId !== null && (await findPaymentListOfVersion(tx, begunVersionId))?.withdrawals.length)
    throw listWithdrawn(order);
  const { orderNo } = order;
  const { paymentOrderVersionId, language, fileVersion, hasAccounts } = await getPayableList(tx, order);
  const part = { paymentOrderId, paymentOrderVersionId, projectCompanyId };
  const companies = await listCompaniesOfPart(tx, part);
  if (companies.length === 0)
    throw new RefusedError('not-found', 'NO_SUCH_COMPANY', {
      en: `The payment list of order ${orderNo} has no line of project company ${projectCompanyId}.`,
      zh: `付款单 ${orderNo} 的付款清单中没有项目公司 ${projectCompanyId} 的账单。`,
    });
  const withdrawn = (await listBatchesOfPart(tx, part)).find((batch) => batch.withdrawnBy !== null);
  if (withdrawn !== undefined) throw batchWithdrawn(withdrawn);
  const versionNo = order.currentPublishVersion!;
  const hasWholeNumbers = roles.includes('clerk') || roles.includes('cashier') || duty === 'treasury';
  const numbers = hasAccounts === 0 ? null : hasWholeNumbers ? 'WHOLE' : 'MASKED';
  return { orderNo, versionId: paymentOrderVersionId, versionNo, language, fileVersion, companies, numbers };
}

const isIn = ({ projectCompanyId }: ListPart, companyId: string): boolean =>
  (projectCompanyId ?? companyId) === companyId;

async function listCompaniesOfPart(db: Db, part: ListPart): Promise<ListCompany[]> {
  const companies = await listCompaniesOfList(db, part.paymentOrderVersionId);
  return companies.filter((company) => isIn(part, company.projectCompanyId));
}

async function listBatchesOfPart(db: Db, part: ListPart): Promise<Batch[]> {
  return (await listBatches(db, part.paymentOrderId)).filter(
    (batch) =>
      batch.paymentOrderVersionId === part.paymentOrderVersionId && isIn(part, batch.projectCompanyId),
  );
}

export async function checkList(store: Store, part: ListPart): Promise<Findings> {
  const ids = (await listCompaniesOfPart(store, part)).map((company) => company.projectCompanyId);
  const listBills = (db: Db) => listBillsOfList(db, part.paymentOrderVersionId, ids);
  return (await checkFiles(store, [{ ...part, listBills }]))[0]!;
}

export async function describeList(db: Db, part: ListPart, findings: Findings): Promise<FileForBank> {
  const { paymentOrderId, paymentOrderVersionId } = part;
  const isFirst = !(await listDownloadedCompanies(db, paymentOrderVersionId)).some((id) => isIn(part, id));
  const last = isFirst ? null : await findLastListDownload(db, paymentOrderId);
  const downloaded = (await listBatchesOfPart(db, part)).filter((batch) => batch.downloads > 0);
  const other = downloaded.find((batch) => batch.downloadTime !== null);
  return {
    ...findings,
    name: LIST_NAME,
    paymentOrderVersionId,
    downloads: isFirst ? 0 : 1,
    downloadedBy: last?.actor ?? null,
    downloadTime: last?.time ?? null,
    isInOtherFile: downloaded.length > 0,
    otherFile:
      other === undefined
        ? null
        : {
            name: { en: `the bank file of batch ${other.batchNo}`, zh: `第 ${other.batchNo} 批银行文件` },
            downloadedBy: other.downloadedBy!,
            downloadTime: other.downloadTime!,
          },
  };
}

async function auditDownload(
  tx: Transaction,
  { paymentOrderId, projectCompanyId, operator }: ListDownload,
  { versionId: paymentOrderVersionId, companies, numbers }: ListToSend,
  ofBlocked: ReturnType<typeof auditOfBlocked>,
): Promise<void> {
  const { billCount: items, amount } = sumCompanies(companies);
  const projectCompanyName = projectCompanyId === null ? null : companies[0]!.projectCompanyName;
  const ofAccounts = numbers === null ? {} : { hasWholeNumbers: numbers === 'WHOLE' };
  await recordOperation(tx, {
    actor: operator.name,
    action: 'PAYMENT_LIST_DOWNLOAD',
    target: paymentOrderId,
    before: null,
    after: {
      paymentOrderVersionId,
      projectCompanyName,
      items,
      amount,
      ...ofAccounts,
      ...ofBlocked,
    },
    reason: null,
  });
}
