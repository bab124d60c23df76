/**
 * A company's month. The bills are paid on the second day of the next month, and the bank's statements are signed off
 * when that month has ended. The benchmark and `test/growth/` run these steps, and measure each in their own way.
 */

import { type AdminClient, expectState } from '../examples/errands/client.ts';
import {
  answerDataGap,
  approve,
  checkFile,
  confirmImport,
  downloadBankFiles,
  importFile,
  importStatement,
  makePaymentList,
  select,
  signOff,
  submit,
  type Transfer,
  verify,
} from '../examples/errands/errands.ts';
import { untilIdle, untilPushesCompleted } from '../examples/errands/wait.ts';
import { amount } from '../src/domain/money.ts';
import type { ConcernReason } from '../src/domain/payments/audit/concern.ts';
import { PartnerBill } from '../src/store/entities/income.ts';
import { AS, alias, is, sql } from '../src/store/statement.ts';
import { type Company, morningOf, type Partner, stepsOf, UNWATCHED, type Watcher } from './company.ts';
import {
  billsFile,
  companyOf,
  differs,
  failsOnce,
  isRight,
  monthAt,
  ownBillsFile,
  rentOfAll,
  resultsFile,
  statementFile,
} from './company-files.ts';
import { type Subjects, showPages } from './pages.ts';

const bill = alias(PartnerBill);

/** The step with which the others are compared: from confirming the checked file to the last snapshot. */
export const PUSH_STEP = 'push';

/** The concerns that the company's files cause. */
const EXPECTED_CONCERNS: readonly ConcernReason[] = ['VERIFIED_DESPITE_DIFFERENCE'];
const OF_FAILED_TRANSFERS: readonly ConcernReason[] = ['MAY_BE_PAID', 'CARD_FAILED'];

const payDayOf = (index: number) => `${monthAt(index + 1)}-02`;

export interface PaidMonth {
  readonly index: number;
  readonly subjects: Subjects;
  readonly transfers: readonly Transfer[];
}

export async function runMonth(company: Company, index: number, watcher = UNWATCHED): Promise<void> {
  await closeMonth(company, await payMonth(company, index, watcher), watcher);
}

/** @throws Error if a step is refused, or if a household has not got exactly its rent */
export async function payMonth(company: Company, index: number, watcher: Watcher): Promise<PaidMonth> {
  const { call } = company.server;
  const [month, day] = [monthAt(index), payDayOf(index)];
  const step = stepsOf(company, watcher);
  const expected = [...EXPECTED_CONCERNS, ...(company.otherConcerns ?? [])];
  const subjects: Subjects = {};
  const pages = (after: string, more: Subjects) =>
    showPages(company, watcher, { after, index }, Object.assign(subjects, more));
  const answer = async ({ api }: Partner, sent: readonly Transfer[], fails: (one: Transfer) => boolean) => {
    await importFile(api, 'kind=results', resultsFile(sent, company.payDay?.() ?? day, fails));
    await call('runJob', 'reconcile');
    return sent.filter((one) => !fails(one));
  };
  await call('goTo', morningOf(day));
  const { api: cashier } = company.partners[0]!;
  // Measuring the pages also moves the clocks.
  const answerGap = () => answerDataGap(cashier, { lastReceived: cashier.lastReceived });

  await step('our own bills', ({ api, partnerOrgId, roofs }) =>
    importFile(api, `kind=own-bills&partner=${partnerOrgId}`, ownBillsFile(roofs, month)),
  );
  const imports = await step('check the bills', (partner) => checkBills(partner, month));
  const pushes = await step(PUSH_STEP, ({ api }, at) => push(company, api, imports[at]!));
  await pages(PUSH_STEP, { imports: imports[0], pushes: pushes[0] });

  const actions = await step('verify', async ({ api, partnerOrgId, roofs }) => {
    const differing = await verify(api, partnerOrgId, month, 'DIFFERING');
    return roofs.every(differs) ? differing : verify(api, partnerOrgId, month, 'MATCHED');
  });
  const sessions = await step('select', ({ api, partnerOrgId }) => select(api, partnerOrgId, month));
  await pages('select', { 'bulk-actions': actions[0], 'payment-sessions': sessions[0] });

  const orders = await step('submit', ({ api }, at) => submit(api, sessions[at]!));
  await pages('submit', { 'payment-orders': orders[0]!.paymentOrderId });
  await step('audit', ({ api }, at) => approve(api.withToken(company.approverToken), orders[at]!, expected));
  await answerGap();
  await step('payment list', ({ api }, at) => makePaymentList(api, orders[at]!));
  const sent = await step('bank files', ({ api }, at) => downloadBankFiles(api, orders[at]!));
  await pages('bank files', {});
  const paid = await step('results', (partner, at) => answer(partner, sent[at]!, failsOnce));
  await pages('results', {});

  await answerGap();
  const paidAgain = await step('pay the failed again', async (partner, at) => {
    const { api, partnerOrgId } = partner;
    if (!sent[at]!.some(failsOnce)) return [];
    const order = await submit(api, await select(api, partnerOrgId, month));
    await untilIdle(company.server.store);
    await approve(api.withToken(company.approverToken), order, [...expected, ...OF_FAILED_TRANSFERS]);
    await makePaymentList(api, order);
    return answer(partner, await downloadBankFiles(api, order), () => false);
  });
  const transfers = [...paid, ...paidAgain].flat();
  await checkMoney(company, month, transfers);
  return { index, subjects, transfers };
}

export async function closeMonth(
  company: Company,
  { index, subjects, transfers }: PaidMonth,
  watcher: Watcher,
): Promise<void> {
  const { call } = company.server;
  const step = stepsOf(company, watcher);
  const bankMonth = monthAt(index + 1);
  await call('goTo', morningOf(`${monthAt(index + 2)}-01`));
  // Only this partner has a cycle.
  await step(
    'cut-offs',
    async ({ paymentBasis }) => paymentBasis === 'PROPOSAL' && call('runJob', 'move-cut-offs'),
  );
  await step('account statements', async ({ api, roofs }) => {
    const names = new Set(roofs.map(companyOf));
    const accounts = [...company.accounts].filter(([name]) => names.has(name));
    const importOf = ([name, id]: [string, string]) =>
      importStatement(api, id, bankMonth, statementFile(name, transfers, payDayOf(index), index));
    // Separate workers get all files at once, as from a clerk who drops them together.
    if (company.server.workers.length > 0) await Promise.all(accounts.map(importOf));
    else for (const account of accounts) await importOf(account);
    await call('runJob', 'reconcile');
    for (const [, id] of accounts) await signOff(api, id, bankMonth);
  });
  await call('runJob', 'close-statement-months');
  await showPages(company, watcher, { after: 'account statements', index }, subjects);
}

/** @returns the id of the import */
export function checkBills(
  { api, partnerOrgId, roofs, paymentBasis }: Partner,
  month: string,
): Promise<string> {
  return checkFile(api, `kind=bills&partner=${partnerOrgId}`, billsFile(roofs, month, paymentBasis));
}

/** @returns the id of the push */
async function push({ server: { store } }: Company, api: AdminClient, importId: string): Promise<string> {
  const { pushId } = await confirmImport(api, importId);
  // Each request for a push in progress would add up its rows (COV-4), and the rows read would depend on time.
  await untilPushesCompleted(store);
  const shown = await api.get<{ state: string }>(`/pushes/${pushId}`);
  expectState('The push', shown.state, 'COMPLETE', shown);
  return pushId!;
}

async function checkMoney(
  { server, partners }: Company,
  month: string,
  transfers: readonly Transfer[],
): Promise<void> {
  const roofs = partners.flatMap((partner) => partner.roofs);
  const paid = await server.store.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, COALESCE(SUM(${bill.paidAmount}), 0) ${AS.text('total')} FROM ${bill}
         WHERE ${bill.billYearMonth} = ${month} AND ${is(bill.paymentStatus, 'PAID')}`,
  );
  const owed = rentOfAll(roofs);
  const households = new Set(transfers.filter(isRight).map((one) => one.户名)).size;
  const counts = [Number(paid.bills), transfers.length, households];
  if (counts.every((count) => count === roofs.length) && amount(paid.total).eq(owed)) return;
  throw new Error(
    `${month}: ${roofs.length} bills of ${owed} were owed. ${paid.bills} bills of ${paid.total} are paid, and ${transfers.length} transfers gave ${households} households their rent`,
  );
}
