/**
 * A company's month through the operators' API, from its files to the bank's results: one upload of each file, one
 * verification, one payment order. The benchmark and `test/growth/` run these steps, and measure each in their own way.
 */
import { countDueMonths } from '../src/actions/overview/jobs/count-months.ts';
import type { ImportView } from '../src/api/imports/import-view.ts';
import { amount } from '../src/domain/money.ts';
import { isJournalComplete } from '../src/store/bank/journal-sources.ts';
import type { Db } from '../src/store/db.ts';
import { PartnerBill } from '../src/store/entities/income.ts';
import { AS, alias, sql } from '../src/store/statement.ts';
import type { AdminClient } from './client.ts';
import { billsFile, ownBillsFile, rentOfAll, resultsFile, stationsFile } from './company-files.ts';
import {
  billPages,
  CANDIDATE_TOTALS,
  importPages,
  orderPages,
  otherPages,
  pushPages,
  selectionPages,
} from './pages.ts';
import { POLL_MS, until, untilIdle, untilPushesCompleted } from './wait.ts';

const bill = alias(PartnerBill);

const PARTNER = { partnerOrgId: '7001', orgCode: 'BENCH', name: 'Benchmark partner', paymentFlow: 'ENABLED' };
export const { partnerOrgId } = PARTNER;

/** The step with which the others are compared: from confirming the checked file to the last snapshot. */
export const PUSH_STEP = 'push';

export interface Company {
  readonly api: AdminClient;
  readonly db: Db;
  readonly roofs: number;
}

export interface Watcher {
  /** Must run the work. It ends when the workers have nothing more to do. */
  step(name: string, work: () => Promise<void>): Promise<void>;
  /** Called between steps, with the requests that the console's pages send at this point. */
  pages(after: string, paths: readonly string[]): Promise<void>;
}

export async function addStations({ api, db, roofs }: Company, watcher: Watcher): Promise<void> {
  await api.post('/partners', PARTNER);
  const file = stationsFile(roofs);
  await stepsOf(db, watcher)('stations', () =>
    importFile(api, `kind=stations&partner=${partnerOrgId}`, file),
  );
}

/**
 * @returns the id of the month's push
 * @throws Error if a step is refused, or if the paid money is not the sum of the bills
 */
export async function runMonth(company: Company, month: string, watcher: Watcher): Promise<string> {
  const { api, db, roofs } = company;
  const step = stepsOf(db, watcher);
  const pagesWithToday = async (after: string, paths: readonly string[]) => {
    // The job that does this in production is turned off, so that it falls into no step.
    await countDueMonths(db);
    await watcher.pages(after, paths);
  };
  const [ownBills, bills] = [ownBillsFile(roofs, month), billsFile(roofs, month)];

  await step('our own bills', () => importFile(api, `kind=own-bills&partner=${partnerOrgId}`, ownBills));
  const importId = await step('check the bills', () =>
    checkFile(api, `kind=bills&partner=${partnerOrgId}`, bills),
  );
  const pushId = await step(PUSH_STEP, () => push(company, importId));
  await pagesWithToday(PUSH_STEP, [
    ...importPages(importId),
    ...pushPages(pushId),
    ...billPages(partnerOrgId, month),
  ]);

  const actionId = await step('verify', () => verify(api, month));
  const sessionId = await step('select', () => select(api, month));
  await watcher.pages('select', selectionPages(actionId, sessionId));
  // The page has begun a sum in the background, which must not fall into the next step.
  await api.poll<{ outdated: boolean }>(
    `/payment-sessions/${sessionId}${CANDIDATE_TOTALS}`,
    ({ outdated }) => outdated,
  );

  const order = await step('submit', () => submit(api, sessionId));
  await step('audit', () => approve(api, order));
  const paymentList = await step('payment list', () => makePaymentList(api, order));
  await watcher.pages('payment list', orderPages(order.paymentOrderId));

  const results = resultsFile(paymentList);
  await step('results', async () => {
    await importFile(api, `kind=results&order=${order.paymentOrderId}`, results);
    await until('the payment journal', () => isJournalComplete(company.db), POLL_MS);
  });
  await checkMoney(company, month, order);
  await pagesWithToday('results', [
    ...orderPages(order.paymentOrderId),
    ...billPages(partnerOrgId, month),
    ...otherPages(partnerOrgId, month),
  ]);
  return pushId;
}

/** Has the partner's bills of a month accepted, and does not wait for the stages. @returns the id of the push */
export async function sendBills({ api, roofs }: Company, month: string): Promise<string> {
  const importId = await checkFile(api, `kind=bills&partner=${partnerOrgId}`, billsFile(roofs, month));
  return (await confirmImport(api, importId)).pushId!;
}

function stepsOf(db: Db, watcher: Watcher) {
  return async <Result>(name: string, work: () => Promise<Result>): Promise<Result> => {
    let result: Result | undefined;
    await watcher.step(name, async () => {
      result = await work();
      await untilIdle(db);
    });
    return result!;
  };
}

async function importFile(api: AdminClient, query: string, file: string): Promise<void> {
  await confirmImport(api, await checkFile(api, query, file));
}

/** @returns the id of the import */
async function checkFile(api: AdminClient, query: string, file: string): Promise<string> {
  const { id } = await api.post<ImportView>(`/imports?${query}`, file);
  return (await untilImport(api, id, 'CHECKED')).id;
}

async function confirmImport(api: AdminClient, id: string): Promise<ImportView> {
  await api.post(`/imports/${id}/start`, { reason: 'Benchmark' });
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

/** @returns the id of the push */
async function push({ api, db }: Company, importId: string): Promise<string> {
  const { pushId } = await confirmImport(api, importId);
  const shown = await api.poll<{ state: string }>(
    `/pushes/${pushId}`,
    ({ state }) => state === 'IN_PROGRESS',
  );
  expectState('The push', shown.state, 'COMPLETE', shown);
  await untilPushesCompleted(db);
  return pushId!;
}

/** @returns the id of the bulk action */
async function verify(api: AdminClient, month: string): Promise<string> {
  const takeStep = (body: object) =>
    api.post<{ id: string; nextCursor: string | null }>('/bulk-verifications/steps', body);
  let preview = await takeStep({
    chosenBy: { partnerOrgId, billYearMonth: month, verification: 'NOT_VERIFIED' },
  });
  while (preview.nextCursor !== null) preview = await takeStep({ cursor: preview.nextCursor });
  const { id } = preview;
  await api.post(`/bulk-verifications/${id}/start`, { reason: 'All bills match ours' });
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
async function select(api: AdminClient, month: string): Promise<string> {
  const months = [month];
  const { id } = await api.post<Selection>('/payment-sessions', {
    partnerOrgId,
    months,
    creatorUserId: 'clerk',
  });
  await api.poll<Selection>(`/payment-sessions/${id}`, ({ missingSnapshots }) => missingSnapshots > 0);
  await api.post(`/payment-sessions/${id}/bills`, { months });
  return id;
}

interface Order {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
}

async function submit(api: AdminClient, sessionId: string): Promise<Order> {
  const path = `/payment-sessions/${sessionId}`;
  const order = await api.post<Order>(`${path}/submit`, {});
  const shown = await api.poll<Selection>(
    path,
    ({ status }) => status !== 'PUBLISHED' && status !== 'SUBMIT_FAILED',
  );
  expectState('The selection', shown.status, 'PUBLISHED', shown);
  return order;
}

async function approve(api: AdminClient, { paymentOrderId, paymentOrderVersionId }: Order): Promise<void> {
  await api.post(`/payment-orders/${paymentOrderId}/audit-results`, {
    eventId: `approval-${paymentOrderVersionId}`,
    paymentOrderVersionId,
    result: 'APPROVED',
  });
}

/** @returns the list as CSV */
async function makePaymentList(api: AdminClient, order: Order): Promise<string> {
  const path = `/payment-orders/${order.paymentOrderId}/payment-list`;
  await api.post(path, { paymentOrderVersionId: order.paymentOrderVersionId, language: 'zh' });
  return api.text('GET', `${path}?format=csv`);
}

async function checkMoney({ api, db, roofs }: Company, month: string, order: Order): Promise<void> {
  const { paidAmount } = await api.get<{ paidAmount: string }>(`/payment-orders/${order.paymentOrderId}`);
  const paid = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, COALESCE(SUM(${bill.paidAmount}), 0) ${AS.text('total')} FROM ${bill}
         WHERE ${bill.billYearMonth} = ${month} AND ${bill.paymentStatus} = 'PAID'`,
  );
  const owed = rentOfAll(roofs);
  if (Number(paid.bills) === roofs && amount(paid.total).eq(owed) && amount(paidAmount).eq(owed)) return;
  throw new Error(
    `${month}: ${roofs} bills of ${owed} were owed. ${paid.bills} bills of ${paid.total} are paid, and the order says ${paidAmount}`,
  );
}

function expectState(what: string, state: string, goal: string, answer: object): void {
  if (state !== goal) throw new Error(`${what} is ${state}, not ${goal}: ${JSON.stringify(answer)}`);
}
