/**
 * A small company with a price step, a quarterly partner, a sale, a change of company and a return. Its clerks work
 * through the API. The calculation of rents shares no code with the product. Amounts are fen, and month 1 is January 2026.
 */

import { cardOf, fileOf } from '../../bench/company-files.ts';
import type { BenchServer } from '../../bench/server.ts';
import { AdminClient } from '../../examples/errands/client.ts';
import {
  answerDataGap,
  approve,
  approvePayees,
  downloadBankFiles,
  importFile,
  makePaymentList,
  type Order,
  type Transfer,
} from '../../examples/errands/errands.ts';
import { createApproverToken } from '../../examples/errands/second-parties.ts';
import { until, untilIdle } from '../../examples/errands/wait.ts';
import { createUser } from '../../src/actions/users/user-accounts.ts';
import { CONCERN_REASONS } from '../../src/domain/payments/audit/concern.ts';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { readAccountsState } from '../../src/store/owed/stale-stations.ts';
import type { BodyOf } from '../support/api/answer-types.ts';

export const PASSWORD = 'a long test password';
export const [EAST, WEST, NORTH] = ['东方新能源', '西岭新能源', '北川新能源'] as const;
/** West and North pay from one account. */
const ACCOUNTS = {
  [EAST]: '37050161880800011111',
  [WEST]: '37050161880800022222',
  [NORTH]: '37050161880800022222',
};
export const PARTNERS = {
  monthly: { partnerOrgId: '1', paymentBasis: 'RENT', paymentCycle: 'LAST_MONTH', paymentFlow: 'ENABLED' },
  quarterly: {
    partnerOrgId: '2',
    paymentBasis: 'PROPOSAL',
    paymentCycle: 'LAST_QUARTER',
    paymentFlow: 'ENABLED',
  },
  paysItself: { partnerOrgId: '3', paymentBasis: 'RENT', paymentCycle: null, paymentFlow: 'DISABLED' },
};
export const PHONE = '19900001234';
export const BUYER = { name: '孟春生', card: cardOf(99), fromMonth: 3 };
/** A spreadsheet would run it, and a page would show it in bold. */
export const ODD_NAME = '=1+1<b>赵</b>';

export interface Roof {
  readonly no: string;
  readonly owner: string;
  readonly partner: keyof typeof PARTNERS;
  readonly company: string;
  /** Each price is for a panel and a year, and applies from its day. 0 ends the lease. */
  readonly prices: Readonly<Record<string, number>>;
  readonly panels: number;
  readonly move?: { readonly to: string; readonly fromMonth: number };
  readonly township?: string;
}

const FLAT = { '2024-01-01': 35 };
export const ROOFS: readonly Roof[] = [
  {
    no: 'STEP',
    owner: '王桂英',
    partner: 'monthly',
    company: EAST,
    panels: 62,
    prices: { ...FLAT, '2026-05-16': 40 },
  },
  { no: 'SOLD', owner: '李建国', partner: 'monthly', company: EAST, panels: 47, prices: FLAT },
  {
    no: 'MOVED',
    owner: '张秀兰',
    partner: 'monthly',
    company: EAST,
    panels: 53,
    prices: FLAT,
    move: { to: WEST, fromMonth: 3 },
  },
  { no: 'RETURN', owner: '刘玉珍', partner: 'monthly', company: WEST, panels: 38, prices: FLAT },
  {
    no: 'ENDING',
    owner: ODD_NAME,
    partner: 'monthly',
    company: NORTH,
    panels: 41,
    prices: { ...FLAT, '2026-06-11': 0 },
  },
  {
    no: 'QUARTER',
    owner: '陈志强',
    partner: 'quarterly',
    company: WEST,
    panels: 59,
    prices: { ...FLAT, '2026-06-01': 38 },
  },
  { no: 'ITSELF', owner: '杨春梅', partner: 'paysItself', company: EAST, panels: 44, prices: FLAT },
  {
    no: 'NOPLAN',
    owner: '黄德明',
    partner: 'monthly',
    company: EAST,
    panels: 0,
    prices: {},
    township: '南镇',
  },
];
export const roofOf = (no: string) => ROOFS.find((roof) => roof.no === no)!;
export const cardOfRoof = (no: string) => cardOf(ROOFS.indexOf(roofOf(no)));

const dateOf = (month: number, day: number) => new Date(Date.UTC(2026, month - 1, day));
export const dayOf = (month: number, day: number) => dateOf(month, day).toISOString().slice(0, 10);
export const monthOf = (month: number) => dayOf(month, 1).slice(0, 7);
export const yuan = (fen: number) => (fen / 100).toFixed(2);
export const fenOf = (text: string) => Math.round(Number(text) * 100);
export const sum = (fens: readonly number[]) => fens.reduce((total, fen) => total + fen, 0);
export const range = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at);

export function rentOf({ prices, panels }: Roof, month: number): number {
  const days = dateOf(month + 1, 0).getUTCDate();
  const priceOn = (day: number) =>
    Object.entries(prices).findLast(([from]) => from <= dayOf(month, day))?.[1] ?? 0;
  return Math.round((100 * panels * sum(range(1, days).map(priceOn))) / (12 * days));
}
export const companyOf = ({ company, move }: Roof, month: number) =>
  move && month >= move.fromMonth ? move.to : company;
export const dueMonthOf = ({ partner }: Roof, month: number) =>
  partner === 'quarterly' ? 3 * Math.ceil(month / 3) + 1 : month + 1;

/** The partner bills 10 yuan too much for February, and a clerk accepts it. */
export const differenceOf = ({ no }: Roof, month: number) => (no === 'STEP' && month === 2 ? 1_000 : 0);

export type Company = Awaited<ReturnType<typeof setUpCompany>>;

export async function setUpCompany(server: BenchServer) {
  const { api, store, call, url } = server;
  const roles = { boss: 'admin', lin: 'clerk', wang: 'clerk', chen: 'viewer' } as const;
  for (const [name, role] of Object.entries(roles))
    await createUser(
      store,
      { name, password: PASSWORD, roles: [role] },
      { actor: 'command-line', reason: null },
    );
  const signIn = (name: string) => AdminClient.signIn(url, name, PASSWORD);
  for (const [name, terms] of Object.entries(PARTNERS))
    await api.post('/partners', { ...terms, name, orgCode: name.toUpperCase(), paysToPayees: true });
  await call('runJob', 'move-cut-offs');
  for (const [partner, roofs] of Map.groupBy(ROOFS, (roof) => roof.partner)) {
    const file = fileOf('电站编号,户主姓名,项目公司,合作方站号,生效月份', roofs, (roof) => [
      ...[roof.no, roof.owner, roof.company, roof.no, monthOf(1)],
    ]);
    await importFile(api, `kind=stations&partner=${PARTNERS[partner].partnerOrgId}`, file);
  }
  const wang = await signIn('wang');
  const cards = fileOf('电站编号,收款户名,收款账号,开户行', ROOFS, ({ no, owner }) => [
    no,
    owner,
    cardOfRoof(no),
    '建设银行',
  ]);
  await approvePayees(wang, (await importFile(api, 'kind=payees', cards)).id);

  const itemsOf = async (path: string) => (await api.get<{ items: Record<string, string>[] }>(path)).items;
  const stations = await itemsOf('/own-stations');
  const pathOf = (no: string) =>
    `/own-stations/${stations.find((one) => one.platformStationNo === no)!.platformStationId}`;
  const companyIds = new Map(
    (await itemsOf('/project-companies')).map((one) => [one.projectCompanyName!, one.projectCompanyId!]),
  );
  for (const [holder, accountNo] of Object.entries(ACCOUNTS)) {
    const account = { holder, accountNo, bankName: '建设银行' };
    const { id, warnings } = await api.post<{ id: string; warnings: string[] }>(
      `/project-companies/${companyIds.get(holder)}/paying-accounts`,
      account,
    );
    await wang.post(`/bank-accounts/${id}/approve`, { acceptedWarnings: warnings, reason: 'Seen' });
    await api.text('PUT', `/bank-accounts/${id}/template`, {
      ...BANK_PRESETS.CCB,
      format: 'csv',
      encoding: 'utf-8',
    });
  }
  for (const { no, township = '北镇' } of ROOFS)
    await api.post(`${pathOf(no)}/register`, { township, village: '柳树村', phone: PHONE });
  for (const { no, prices, panels } of ROOFS.filter((roof) => roof.panels > 0)) {
    const steps = Object.entries(prices);
    const rows = steps.flatMap(([firstDay, price], at) => {
      const lastDay = new Date(Date.parse(steps[at + 1]?.[0] ?? '2046-01-01') - 1).toISOString().slice(0, 10);
      return price === 0 ? [] : { firstDay, lastDay, unit: 'PANEL_YEAR', price: String(price), panels };
    });
    await api.post(`${pathOf(no)}/rent-plan`, { rows, billFromMonth: monthOf(1), reason: 'Lease' });
  }

  async function settle(): Promise<void> {
    await until('the accounts', async () => {
      await untilIdle(store);
      await call('runJob', 'renew-accounts');
      return !(await readAccountsState(store)).isBehind;
    });
    await call('runJob', 'reconcile');
  }

  let today = '';
  /** Money that has left the bank, or come back. */
  const moved: (Transfer & { day: string; fen: number })[] = [];
  return {
    ...{ api, url, signIn, settle, moved, pathOf },
    async goTo(month: number, day = 10): Promise<void> {
      today = dayOf(month, day);
      await call('goTo', `${today}T01:00:00Z`);
      await answerDataGap(api, { lastReceived: api.lastReceived });
      for (const job of ['move-cut-offs', 'write-planned-bills']) await call('runJob', job);
      await settle();
    },
    async sellAndMove(): Promise<void> {
      const change = { action: 'NEW', reason: 'Contract' };
      const fromMonth = monthOf(BUYER.fromMonth);
      await api.post(`${pathOf('SOLD')}/history`, {
        ...change,
        subject: 'OWNER',
        fromMonth,
        householdName: BUYER.name,
      });
      const card = `电站编号,收款户名,收款账号,开户行,Payee from\nSOLD,${BUYER.name},${BUYER.card},建设银行,${fromMonth}`;
      await importFile(api, 'kind=payees', card);
      const [{ id, warnings }] = (await itemsOf('/bank-accounts?status=WAITING')) as [Record<string, string>];
      await (await signIn('wang')).post(`/bank-accounts/${id}/approve`, {
        acceptedWarnings: warnings,
        reason: 'Seen',
      });
      const { to, fromMonth: first } = roofOf('MOVED').move!;
      const move = { subject: 'COMPANY', fromMonth: monthOf(first), projectCompanyId: companyIds.get(to) };
      await api.post(`${pathOf('MOVED')}/history`, { ...change, ...move });
    },
    /** Both paid partners send the month's bills, and a clerk verifies them all. */
    async receiveBills(month: number): Promise<void> {
      for (const partner of ['monthly', 'quarterly'] as const) {
        const roofs = ROOFS.filter((roof) => roof.partner === partner && rentOf(roof, month) > 0);
        const proposalOf = (roof: Roof) =>
          month % 3 === 0 ? sum(range(month - 2, month).map((one) => rentOf(roof, one))) : 0;
        const file = fileOf(
          `合作方站号,账期,租金${partner === 'quarterly' ? ',拟付租金' : ''}`,
          roofs,
          (roof) => [
            ...[roof.no, monthOf(month), yuan(rentOf(roof, month) + differenceOf(roof, month))],
            ...(partner === 'quarterly' ? [yuan(proposalOf(roof))] : []),
          ],
        );
        await importFile(api, `kind=bills&partner=${PARTNERS[partner].partnerOrgId}`, file);
      }
      await untilIdle(store);
      const { items } = await api.get<BodyOf<'GET', '/partner-bills'>>(
        `/partner-bills?billYearMonth=${monthOf(month)}`,
      );
      const verifications = items.map(({ id, acceptNo, comparison }) => ({
        ...{ partnerBillId: id, acceptNo, partnerQueryStatus: 'VERIFIED', reason: 'Agreed by phone' },
        shown: comparison?.shown,
      }));
      await api.post('/verifications', { verifications });
      await settle();
    },
    /** Submits and approves all that is due, and makes its payment lists. */
    async order(): Promise<Order[]> {
      const lin = await signIn('lin');
      const orders = [];
      for (const { partnerOrgId } of [PARTNERS.monthly, PARTNERS.quarterly]) {
        const path = `/partners/${partnerOrgId}/due-payment`;
        const { bills, fingerprint } = await lin.get<{ bills: number; fingerprint: string }>(path);
        if (bills === 0) continue;
        let paymentOrderId: string | null = null;
        await until('the order', async () => {
          ({ paymentOrderId } = await lin.post<{ paymentOrderId: string | null }>(path, { fingerprint }));
          return paymentOrderId !== null;
        });
        const { versions } = await lin.poll<{ step: string; versions: Order[] }>(
          `/payment-orders/${paymentOrderId}`,
          ({ step }) => step === 'SUBMIT',
        );
        orders.push({
          paymentOrderId: paymentOrderId!,
          paymentOrderVersionId: versions[0]!.paymentOrderVersionId,
        });
      }
      for (const order of orders) {
        await approve(api.withToken(await createApproverToken(store)), order, CONCERN_REASONS);
        await makePaymentList(api, order);
      }
      await settle();
      return orders;
    },
    async download(orders: readonly Order[]): Promise<Transfer[]> {
      return (await Promise.all(orders.map((order) => downloadBankFiles(api, order)))).flat();
    },
    async book(transfers: readonly Transfer[], status: '成功' | '退票' = '成功'): Promise<void> {
      const file = fileOf('账号,金额,交易状态,交易时间,摘要', transfers, (one) => [
        one.账号,
        one.金额,
        status,
        today,
        one.摘要,
      ]);
      await importFile(api, 'kind=results', file);
      moved.push(
        ...transfers.map((one) => ({
          ...one,
          day: today,
          fen: fenOf(one.金额) * (status === '成功' ? 1 : -1),
        })),
      );
      await settle();
    },
  };
}
