/**
 * Gives out a payment list in pages of payments (LST-13). The first page is the download, with all its checks. Its
 * cursor proves that download, so later pages need no confirmation.
 *
 * The cursor is encrypted, and opens only for the same caller, order and project company. So it cannot be made up or
 * passed on, and nothing has to be stored for it.
 */
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { readClock } from '../../../store/clock.ts';
import { isoInstant } from '../../../store/instant.ts';
import {
  countPayments,
  type ListCompanies,
  listPaymentsAfter,
  type PaymentHead,
  type PaymentPlace,
} from '../../../store/payments/lists/list-payments.ts';
import { listLinesByReference, sumCompanies } from '../../../store/payments/lists/payment-list-lines.ts';
import { isKeyFailure, openSecret, sealSecret } from '../../../store/secret-box.ts';
import type { Store } from '../../../store/store.ts';
import {
  beginListDownload,
  continueListDownload,
  type ListDownload,
  type ListToSend,
} from './download-payment-list.ts';
import { readLineAccounts } from './line-accounts.ts';

/** Only the first page checks the bills for stops, so a download must not be continued for days. */
export const DOWNLOAD_MINUTES_MAX = 60;

interface PageRequest {
  readonly cursor: string | null;
  readonly limit: number;
  /** How long the download that this first page begins can be continued. */
  readonly lastsMs?: number;
}

/** The content of a cursor. */
interface Position extends Pick<ListToSend, 'versionId' | 'numbers'> {
  readonly paymentCount: number;
  readonly endMs: number;
  readonly after: PaymentPlace;
}

/** @throws RefusedError as `beginListDownload` or `continueListDownload`; `CURSOR_INVALID`, `CURSOR_EXPIRED` */
export async function readPaymentListPage(
  store: Store,
  request: ListDownload,
  { cursor, limit, lastsMs = DOWNLOAD_MINUTES_MAX * 60_000 }: PageRequest,
) {
  const { list, position } = await (cursor === null
    ? begin(store, request, lastsMs)
    : resume(store, request, cursor));
  const found = await listPaymentsAfter(store, companiesOf(list), position.after, limit + 1);
  const heads = found.slice(0, limit);
  const cursorAfter = ({ projectCompanyId, orderBillId }: PaymentHead) =>
    sealCursor(store, request, { ...position, after: { projectCompanyId, orderBillId } });
  return {
    paymentOrderId: request.paymentOrderId,
    orderNo: list.orderNo,
    paymentOrderVersionId: list.versionId,
    paymentCount: position.paymentCount,
    ...sumCompanies(list.companies),
    accountNumbers: list.numbers,
    items: await loadPayments(store, list, heads),
    nextCursor: found.length > limit ? cursorAfter(heads.at(-1)!) : null,
  };
}

async function begin(store: Store, request: ListDownload, lastsMs: number) {
  const list = await beginListDownload(store, request);
  const position: Position = {
    versionId: list.versionId,
    numbers: list.numbers,
    paymentCount: await countPayments(store, companiesOf(list)),
    endMs: (await readNowMs(store)) + lastsMs,
    after: { projectCompanyId: BEFORE_FIRST_ID, orderBillId: BEFORE_FIRST_ID },
  };
  return { list, position };
}

async function resume(store: Store, request: ListDownload, cursor: string) {
  const position = openCursor(store, request, cursor);
  const list = await continueListDownload(store, request, position.versionId);
  // A viewer's first page has passed no check, so its cursor must not show whole numbers after a change of roles.
  if (list === null || list.numbers !== position.numbers || (await readNowMs(store)) > position.endMs)
    throw new RefusedError('gone', 'CURSOR_EXPIRED', {
      en: `This download cannot be continued: it began more than ${DOWNLOAD_MINUTES_MAX} minutes ago, your roles have changed, or the database was restored. Begin again without a cursor.`,
      zh: `无法继续本次下载：下载开始已超过 ${DOWNLOAD_MINUTES_MAX} 分钟、您的角色已变更，或数据库已从备份恢复。请不带游标重新下载。`,
    });
  return { list, position };
}

async function readNowMs(store: Store): Promise<number> {
  return Date.parse(isoInstant((await readClock(store)).now));
}

function companiesOf({ versionId, companies }: ListToSend): ListCompanies {
  return { versionId, companyIds: companies.map(({ projectCompanyId }) => projectCompanyId) };
}

async function loadPayments(store: Store, list: ListToSend, heads: readonly PaymentHead[]) {
  const linesOf = await listLinesByReference(
    store,
    heads.map(({ reference }) => reference),
  );
  const accounts = await readLineAccounts(store, list, heads);
  const names = new Map(list.companies.map((one) => [one.projectCompanyId, one.projectCompanyName]));
  return heads.map(({ reference, purpose, projectCompanyId }, at) => {
    const lines = linesOf.get(reference)!;
    return {
      reference,
      amount: moneyText(sumOf(lines.map((line) => line.amount))),
      purpose,
      ...accounts[at]!,
      projectCompanyId,
      projectCompanyName: names.get(projectCompanyId)!,
      bills: lines.map(({ reference: _reference, batchNo: _batchNo, ...bill }) => bill),
    };
  });
}

function contextOf({ paymentOrderId, projectCompanyId, operator }: ListDownload): string {
  return JSON.stringify(['payment list cursor', paymentOrderId, projectCompanyId, operator.name]);
}

function sealCursor({ secretKeys }: Store, request: ListDownload, position: Position): string {
  const sealed = sealSecret(secretKeys, Buffer.from(JSON.stringify(position)), contextOf(request));
  return Buffer.from(sealed).toString('base64url');
}

function openCursor({ secretKeys }: Store, request: ListDownload, cursor: string): Position {
  try {
    const sealed = Buffer.from(cursor, 'base64url').toString();
    return JSON.parse(openSecret(secretKeys, sealed, contextOf(request)).toString());
  } catch (error) {
    if (!isKeyFailure(error)) throw error;
    throw new RefusedError('malformed', 'CURSOR_INVALID', {
      en: 'This cursor was not issued for this request. Send `nextCursor` unchanged, with the same token, order and `projectCompanyId` as for the first page.',
      zh: '该游标不属于本次请求。请原样发送 nextCursor，并使用与第一页相同的令牌、付款单和 projectCompanyId。',
    });
  }
}
