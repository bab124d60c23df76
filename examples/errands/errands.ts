/** A clerk's errands through the operators' API. Each waits for its end, and throws if it is refused. */
import { CFB } from '@e965/xlsx';
import { parse } from 'csv-parse/sync';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { daysOf } from '../../src/domain/month.ts';
import type { ConcernFigures, ConcernReason } from '../../src/domain/payments/audit/concern.ts';
import { type AdminClient, expectState } from './client.ts';
import { pollMs, until } from './wait.ts';

/** A line of a bank file in the layout of CCB. */
export type Transfer = Readonly<Record<'账号' | '户名' | '金额' | '摘要', string>>;

/** For the audit: "the month's routine". */
const reason = '每月例行';

export async function importFile(api: AdminClient, query: string, file: string): Promise<ImportView> {
  return confirmImport(api, await checkFile(api, query, file));
}

/**
 * @param answers by the code of their question
 * @returns the id of the import
 */
export async function checkFile(
  api: AdminClient,
  query: string,
  file: string,
  answers?: Record<string, string>,
): Promise<string> {
  const startedMs = performance.now();
  const { id } = await api.post<ImportView>(`/imports?${query}`, file);
  if (answers !== undefined) await api.post(`/imports/${id}/checks`, { answers });
  await untilImport(api, id, 'CHECKED');
  api.previewMs += performance.now() - startedMs;
  return id;
}

/** @param choices the body of `POST /imports/{id}/checks` */
export async function checkAgain(api: AdminClient, id: string, choices: object): Promise<void> {
  await api.post(`/imports/${id}/checks`, choices);
  await untilImport(api, id, 'CHECKED');
}

export async function confirmImport(api: AdminClient, id: string): Promise<ImportView> {
  await api.post(`/imports/${id}/start`, { reason });
  return untilImport(api, id, 'DONE');
}

async function untilImport(api: AdminClient, id: string, goal: ImportView['state']): Promise<ImportView> {
  const shown = await api.poll<ImportView>(
    `/imports/${id}`,
    ({ state }) => state === 'CHECKING' || state === 'RUNNING',
  );
  expectState(`The import of ${shown.kind}`, shown.rows.REFUSED > 0 ? 'REFUSED' : shown.state, goal, shown);
  return shown;
}

/** @returns the id of the bulk action */
export async function verify(
  api: AdminClient,
  partnerOrgId: string,
  month: string,
  comparison: 'MATCHED' | 'DIFFERING',
): Promise<string> {
  const takeStep = (body: object) =>
    api.post<{ id: string; nextCursor: string | null }>('/bulk-verifications/steps', body);
  const startedMs = performance.now();
  let preview = await takeStep({
    chosenBy: { partnerOrgId, billYearMonth: month, verification: 'NOT_VERIFIED', comparison },
  });
  while (preview.nextCursor !== null) preview = await takeStep({ cursor: preview.nextCursor });
  api.previewMs += performance.now() - startedMs;
  const { id } = preview;
  await api.post(`/bulk-verifications/${id}/start`, { reason });
  const shown = await api.poll<{ state: string }>(`/bulk-actions/${id}`, ({ state }) => state === 'RUNNING');
  expectState('The verification', shown.state, 'DONE', shown);
  return id;
}

interface Selection {
  readonly id: string;
  readonly status: string;
  readonly missingSnapshots: number;
}

/** @returns the id of the selection */
export async function select(
  api: AdminClient,
  partnerOrgId: string,
  month: string,
  creatorUserId = 'clerk',
): Promise<string> {
  const months = [month];
  const { id } = await api.post<Selection>('/payment-sessions', {
    partnerOrgId,
    months,
    creatorUserId,
  });
  await api.poll<Selection>(`/payment-sessions/${id}`, ({ missingSnapshots }) => missingSnapshots > 0);
  await api.post(`/payment-sessions/${id}/bills`, { months });
  return id;
}

export interface Order {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
}

export async function submit(api: AdminClient, sessionId: string): Promise<Order> {
  const path = `/payment-sessions/${sessionId}`;
  const order = await api.post<Order>(`${path}/submit`, {});
  const shown = await api.poll<Selection>(
    path,
    ({ status }) => status !== 'PUBLISHED' && status !== 'SUBMIT_FAILED',
  );
  expectState('The selection', shown.status, 'PUBLISHED', shown);
  return order;
}

/**
 * @param api a party other than the order's submitter
 * @param expected the concerns that the caller's story causes. The server refuses the approval if the order has another.
 */
export async function approve(
  api: AdminClient,
  { paymentOrderId, paymentOrderVersionId }: Order,
  expected: readonly ConcernReason[],
): Promise<void> {
  const path = `/payment-orders/${paymentOrderId}`;
  const { concerns } = await api.poll<{ concerns: ConcernFigures | null }>(
    path,
    (order) => order.concerns === null,
  );
  const { factCount, reasons } = concerns!;
  await api.post(`${path}/audit-results`, {
    eventId: `approval-${paymentOrderVersionId}`,
    paymentOrderVersionId,
    result: 'APPROVED',
    confirmed: { factCount, reasons: expected.filter((one) => reasons.some(({ reason }) => reason === one)) },
  });
}

type GapAnswer = { readonly downloadedLater: false } | { readonly lastReceived: AdminClient['lastReceived'] };

/** After the clocks were moved, Rooftally asks whether a download was lost. A person says no; a program names its last file. */
export async function answerDataGap(api: AdminClient, answer: GapAnswer): Promise<void> {
  const { gap } = await api.get<{ gap: { version: string } | null }>('/data-gap');
  if (gap !== null) await api.post('/data-gap/answers', { version: gap.version, ...answer });
}

export async function makePaymentList(
  api: AdminClient,
  { paymentOrderId, paymentOrderVersionId }: Order,
): Promise<void> {
  const body = { paymentOrderVersionId, language: 'zh', byWorker: true };
  const takeStep = () => api.post<{ status: string }>(`/payment-orders/${paymentOrderId}/payment-list`, body);
  await until('the payment list', async () => (await takeStep()).status !== 'UNFINISHED', pollMs());
}

export async function downloadBankFiles(api: AdminClient, { paymentOrderId }: Order): Promise<Transfer[]> {
  const zip = CFB.read(await api.bytes('GET', `/payment-orders/${paymentOrderId}/bank-files`), {
    type: 'buffer',
  });
  api.lastReceived = { paymentOrderId, batchNo: 1 };
  const files: { name: string; content: Buffer }[] = zip.FileIndex;
  return files
    .filter(({ name }) => name.endsWith('.csv'))
    .flatMap(({ content }) => parse<Transfer>(Buffer.from(content), { columns: true }));
}

export async function importStatement(
  api: AdminClient,
  account: string,
  month: string,
  file: string,
): Promise<void> {
  const id = await checkFile(api, `kind=bank-lines&account=${account}`, file);
  await checkAgain(api, id, { bankStatement: { account, ...daysOf(month) } });
  await confirmImport(api, id);
}

/** Without a reason, the sign-off is refused unless statement and journal agree. */
export async function signOff(api: AdminClient, accountId: string, month: string): Promise<void> {
  const { summary } = await api.get<{ summary: { version: string } }>(
    `/reconciliation?accountId=${accountId}&month=${month}`,
  );
  await api.post('/reconciliation/sign-offs', { accountId, month, version: summary.version });
}

export async function approvePayees(clerk: AdminClient, importId: string): Promise<void> {
  const path = `/imports/${importId}/payees`;
  const { shown } = await clerk.get<{ shown: string }>(path);
  await clerk.post(`${path}/approve`, { shown });
  const { last } = await clerk.poll<{ last: { state: string } }>(
    `${path}/progress`,
    (one) => one.last.state === 'RUNNING',
  );
  expectState('The approval of payees', last.state, 'DONE', last);
}
