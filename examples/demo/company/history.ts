/**
 * The company's past, as its people make it through the APIs: the set-up, the months that are paid and signed off, and
 * the present month up to the point at which a visitor takes over.
 */
import { randomUUID } from 'node:crypto';
import { hashPassword } from '../../../src/actions/users/password.ts';
import { ApiClient } from '../../../src/cli/client/api-client.ts';
import { say } from '../../../src/cli/output/say.ts';
import { addMonths } from '../../../src/domain/month.ts';
import { BANK_PRESETS } from '../../../src/domain/payments/lists/bank-presets.ts';
import type { Text } from '../../../src/domain/text.ts';
import { readToday } from '../../../src/store/clock.ts';
import { readAccountsState } from '../../../src/store/owed/stale-stations.ts';
import type { Store } from '../../../src/store/store.ts';
import { AdminClient } from '../../errands/client.ts';
import {
  answerDataGap,
  approve,
  approvePayees,
  checkFile,
  confirmImport,
  importFile,
  makePaymentList,
  type Order,
  signOff,
  verify,
} from '../../errands/errands.ts';
import { until, untilIdle } from '../../errands/wait.ts';
import { addExampleUser } from '../example-users.ts';
import { ensurePartner } from '../load-example.ts';
import {
  BANK_NAME,
  billsFile,
  CASES,
  COMPANIES,
  cardOf,
  LAST_USER,
  ledgerFile,
  PAID_MONTHS,
  PARTNERS,
  type Partner,
} from './ledger.ts';
import { FUNDING, listBankTransfers, resultFiles, statementFile } from './pretended-bank.ts';

export interface Stage {
  readonly url: string;
  readonly store: Store;
  /** Moves the clocks to nine o'clock of this day, but never beyond the real time. */
  goTo(day: string): void;
  runJob(name: string): Promise<void>;
  report(step: Text): void;
}

const PEOPLE = ['demo', 'lin', 'wang', 'zhou'] as const;
type Office = Stage & Record<(typeof PEOPLE)[number], AdminClient> & { readonly firstMonth: string };
type Accounts = ReadonlyMap<(typeof COMPANIES)[number], string>;

const [QINGGENG, , JIFENG] = PARTNERS;
/** The password is replaced before the demo opens, so its hash may be cheap. */
const CHEAP_HASH = { logN: 4, r: 8, p: 1 };

export const firstMonthOf = (currentMonth: string): string => addMonths(currentMonth, -1 - PAID_MONTHS);

/** The clocks must stand at the first day after `firstMonth`. */
export async function makeHistory(stage: Stage, firstMonth: string): Promise<void> {
  const password = randomUUID();
  const hash = await hashPassword(password, CHEAP_HASH);
  for (const name of PEOPLE) await addExampleUser(stage.store, name, hash);
  // A sign-in does not last until the next working day.
  const on = async (day: string): Promise<Office> => {
    stage.goTo(day);
    const [demo, lin, wang, zhou] = await Promise.all(
      PEOPLE.map((name) => AdminClient.signIn(stage.url, name, password)),
    );
    return { ...stage, firstMonth, demo: demo!, lin: lin!, wang: wang!, zhou: zhou! };
  };
  const accounts = await setUp(await on(`${addMonths(firstMonth, 1)}-01`));
  for (let at = 0; at < PAID_MONTHS; at++) {
    const [month, payMonth, next] = [0, 1, 2].map((later) => addMonths(firstMonth, at + later)) as [
      string,
      string,
      string,
    ];
    const office = await on(`${payMonth}-10`);
    await receiveBills(office, PARTNERS, month);
    await payWhatIsDue(office);
    await closeMonth(await on(`${next}-01`), accounts, payMonth);
    stage.report({ en: `${month}: paid, reconciled and signed off`, zh: `${month}：已付款，银行对账已确认` });
  }
  await beginPresentMonth(await on('9999-12-31'), addMonths(firstMonth, PAID_MONTHS));
  await addExampleUser(stage.store, LAST_USER, hash);
}

async function setUp(office: Office): Promise<Accounts> {
  const { store, demo, lin, wang, firstMonth } = office;
  for (const {
    partnerOrgId,
    orgCode,
    name,
    demoKey,
    paymentFlow,
    versioned,
    tolerance,
    ...terms
  } of PARTNERS)
    await ensurePartner(store, {
      ...{ partnerOrgId, orgCode, name, demoKey, paymentFlow, versioned, tolerance },
      ...{ paymentBasis: terms.paymentBasis, paymentCycle: terms.paymentCycle, paysToPayees: true },
    });
  await office.runJob('move-cut-offs');
  const id = await checkFile(
    demo,
    `kind=stations&fileName=${encodeURIComponent('电站台账.csv')}`,
    ledgerFile(firstMonth),
    { RENT_PLANS: 'take', PRICE_UNIT: 'year', PERIOD_IS_CUT: 'rest' },
  );
  await confirmImport(demo, id);
  await approvePayees(wang, id);
  const { items } = await lin.get<{ items: Record<'projectCompanyId' | 'projectCompanyName', string>[] }>(
    '/project-companies',
  );
  const accounts = new Map<(typeof COMPANIES)[number], string>();
  for (const company of COMPANIES) {
    const { projectCompanyId } = items.find(({ projectCompanyName }) => projectCompanyName === company.name)!;
    const account = { holder: company.name, accountNo: company.accountNo, bankName: BANK_NAME };
    const { id: accountId } = await lin.post<{ id: string }>(
      `/project-companies/${projectCompanyId}/paying-accounts`,
      account,
    );
    await wang.post(`/bank-accounts/${accountId}/approve`, {});
    await lin.text('PUT', `/bank-accounts/${accountId}/template`, BANK_PRESETS.CCB);
    await lin.post('/bank-rules', { accountId, field: 'remark', phrase: FUNDING.text });
    accounts.set(company, accountId);
  }
  const roofs = PARTNERS.reduce((sum, { stationCount }) => sum + stationCount, 0);
  office.report({
    en: `ledger: ${roofs} roofs of ${PARTNERS.length} partners, with rent plans and payees`,
    zh: `台账：${PARTNERS.length} 家合作方的 ${roofs} 个电站，含租金计划和收款账户`,
  });
  return accounts;
}

/** The partners push their bills, and Lin verifies those that match. */
async function receiveBills(
  { url, store, lin, firstMonth }: Office,
  partners: readonly Partner[],
  month: string,
): Promise<void> {
  const headers = { 'content-type': 'text/csv', 'idempotency-key': month };
  await untilIdle(store);
  for (const partner of partners)
    await new ApiClient(url, partner.demoKey).send(
      '/api/v1/pushes',
      billsFile(partner, month, firstMonth),
      headers,
    );
  await untilIdle(store);
  await Promise.all(partners.map(({ partnerOrgId }) => verify(lin, partnerOrgId, month, 'MATCHED')));
  await untilIdle(store);
}

/** Lin submits, Wang approves, Zhou takes the files to the bank, and Lin books the results. */
async function payWhatIsDue({ store, lin, wang, zhou }: Office): Promise<void> {
  const payPartner = async ({ partnerOrgId }: Partner) => {
    const path = `/partners/${partnerOrgId}/due-payment`;
    const { bills, fingerprint } = await lin.get<{ bills: number; fingerprint: string }>(path);
    if (bills === 0) return;
    let paymentOrderId: string | null = null;
    await until('the order', async () => {
      ({ paymentOrderId } = await lin.post<{ paymentOrderId: string | null }>(path, { fingerprint }));
      return paymentOrderId !== null;
    });
    const orderPath = `/payment-orders/${paymentOrderId}`;
    const { versions } = await lin.poll<{ step: string; versions: Order[] }>(
      orderPath,
      ({ step }) => step === 'SUBMIT',
    );
    const { paymentOrderVersionId } = versions[0]!;
    const order = { paymentOrderId: paymentOrderId!, paymentOrderVersionId };
    await approve(wang, order, []);
    await makePaymentList(lin, order);
    await zhou.bytes('GET', `${orderPath}/bank-files`);
  };
  await answerDataGap(zhou, { downloadedLater: false });
  await Promise.all(PARTNERS.map(payPartner));
  const files = resultFiles(await listBankTransfers(store));
  await Promise.all(
    files.map(({ name, text }) => importFile(lin, `kind=results&fileName=${encodeURIComponent(name)}`, text)),
  );
  await untilIdle(store);
}

/** Wang has recorded none of the results, so Wang signs off. */
async function closeMonth({ store, wang, runJob }: Office, accounts: Accounts, month: string): Promise<void> {
  for (const job of ['move-cut-offs', 'write-planned-bills', 'close-statement-months']) await runJob(job);
  const [transfers, today] = [await listBankTransfers(store), await readToday(store)];
  const files = COMPANIES.map((company) => statementFile(company, transfers, month, today));
  await Promise.all(
    files.map(({ name, text }) =>
      importFile(wang, `kind=bank-lines&fileName=${encodeURIComponent(name)}`, text),
    ),
  );
  await runJob('reconcile');
  for (const accountId of accounts.values()) await signOff(wang, accountId, month);
}

/** Heguang's bills have not come. Of Qinggeng's, one differs, one has failed at the bank, and one is of a sold house. */
async function beginPresentMonth(office: Office, month: string): Promise<void> {
  const { store, wang, runJob } = office;
  await receiveBills(office, [QINGGENG, JIFENG], month);
  await wang.post(`/own-stations/${CASES.sold.platformStationId}/household-events`, {
    happening: { kind: 'SOLD', newOwner: '孟春生', fromMonth: month },
    card: { holder: '孟春生', accountNo: cardOf('1'), bankName: BANK_NAME },
    reason: say({
      en: 'The contract of sale and a copy of the new card are on file',
      zh: '房屋已过户，买卖合同和新卡复印件已存档',
    }),
  });
  await payWhatIsDue(office);
  const { items } = await wang.get<{ items: { stationId: string }[] }>(
    `/partner-bills?platformStationId=${CASES.fails.platformStationId}`,
  );
  const text = say({
    en: 'The card had reached its daily limit. The owner says that it is raised; pay again.',
    zh: '已电话核实：银行已提高该卡的入账限额，可以重新付款。',
  });
  await wang.post('/notes', { stationId: items[0]!.stationId, billYearMonth: month, text });
  await until('the accounts of the owners', async () => {
    await runJob('renew-accounts');
    return !(await readAccountsState(store)).isBehind;
  });
  for (const job of ['reconcile', 'count-months']) await runJob(job);
  office.report({
    en: `${month}: waits for you, with a difference, a failed transfer and a sold house`,
    zh: `${month}：等您处理，有一笔差异、一笔付款失败和一处房屋买卖`,
  });
}
