/** For each confirmation of the operators' API, a situation in which the shortest valid request needs it. */

import { expect } from 'chai';
import { noticeRestoreAtStart } from '../../src/store/installation/payment-holds.ts';
import { type Books, debitOf, openBooks } from '../bank/bank-set-up.ts';
import { type Home, type Office, SELLER } from '../owed/decisions-set-up.ts';
import type { Company, Order, Treasury } from '../payments/lists/transfers-set-up.ts';
import type { Answer } from '../support/api/control-plane.ts';
import { pretendFailover } from '../support/faults/data-gaps.ts';
import { cardNo } from '../support/rows/payees.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';

/** Sends the request with these further fields. */
export type Send = (toConfirm: object) => Promise<Answer>;

export interface Scenario<World> {
  readonly route: string;
  /** The marked fields that the refusal's `toConfirm` must name. */
  readonly fields: readonly string[];
  readonly code: string;
  /** Only the caller knows the values, so `toConfirm` must not suggest them. `prepare` adds them to the repetition. */
  readonly isOwnKnowledge?: true;
  /** The question has several answers, so `toConfirm` must suggest none. This one is among those of `toChoose`. */
  readonly choice?: Readonly<Record<string, string>>;
  /** The tables in which the refusal stores what it has found, so that the person is shown it. */
  readonly renews?: readonly string[];
  prepare(world: World): Promise<Send>;
}

const posting =
  (office: Office, who: 'Lin' | 'Wang', path: string, body: object = {}): Send =>
  (toConfirm) =>
    office.postAtOnce(who, path, { ...body, ...toConfirm });

const changingPartner =
  ({ world }: Office, { partnerOrgId }: Home, body: object): Send =>
  (toConfirm) =>
    world.plane.ask('PUT', `/partners/${partnerOrgId}`, { ...body, ...toConfirm });

const savingMapping =
  ({ world }: Office, { partnerOrgId, mapping }: Home, body: object): Send =>
  (toConfirm) =>
    world.plane.ask('POST', '/station-mappings', {
      ...{ partnerOrgId, partnerStationNo: mapping.partnerStationNo, reason: 'Contract' },
      ...body,
      ...toConfirm,
    });

async function syncingMapping({ world }: Office, home: Home, of: Home, body: object): Promise<Send> {
  const { platformStationNo } = (await world.plane.ask('GET', `/own-stations/${of.platformStationId}`)).body;
  const { partnerOrgId, mapping } = home;
  const sent = { partnerOrgId, partnerStationNo: mapping.partnerStationNo, reason: 'Contract', ...body };
  return (toConfirm) =>
    world.plane.ask('POST', '/own-station-syncs', {
      stations: [{ platformStationNo, mappings: [{ ...sent, ...toConfirm }] }],
    });
}

/** Our rent is 100 in each of `ours`, and the partner bills August. */
async function billAugust(office: Office, rent: number, ours = [8]): Promise<Home> {
  const home = await office.addHome({});
  await home.setOurRents(Object.fromEntries(ours.map((month) => [month, 100])));
  await home.push({ 8: [rent, null] });
  return home;
}

async function verifyingAugust(office: Office, home: Home): Promise<Send> {
  const { id: partnerBillId, acceptNo } = await home.bill(8);
  return posting(office, 'Lin', '/verifications', {
    partnerBillId,
    acceptNo,
    partnerQueryStatus: 'VERIFIED',
  });
}

async function startingBulk(office: Office, { partnerOrgId }: Home): Promise<Send> {
  const { id } = await ask(office.world, '/bulk-verifications', { partnerOrgId });
  return posting(office, 'Lin', `/bulk-verifications/${id}/start`);
}

/** July was paid with 100, and is then corrected to 80. */
async function overpayJuly(office: Office): Promise<Home> {
  const home = await office.addHome({});
  await home.receive({ 7: [100, null] });
  await home.pay();
  await home.receive({ 7: [80, null], 8: [100, null], 9: [100, null] });
  return home;
}

let lastCard = 0;
const cardOf = (holder: string) => ({ holder, accountNo: cardNo(++lastCard), bankName: '农业银行' });

async function approvingSale(office: Office, home: Home, sale: object, card: object | null): Promise<Send> {
  await home.changeMapping({ householdName: '张三' });
  const happening = { kind: 'SOLD', newOwner: '李四', fromMonth: monthOf(7), ...sale };
  const path = `/own-stations/${home.platformStationId}/household-events`;
  const { body } = await office.post('Lin', path, { happening, card });
  return posting(office, 'Wang', `/household-events/${body.id}/approve`);
}

export const IN_OFFICE: readonly Scenario<Office>[] = [
  {
    route: 'POST /payment-orders/{id}/audit-results',
    fields: ['confirmed'],
    code: 'CONCERNS_CHANGED',
    renews: ['fi_resident_income_payment_audit_plan'],
    async prepare(office) {
      const home = await billAugust(office, 110);
      await home.judge([8]);
      const { orderId, versionId: paymentOrderVersionId } = await home.order(8);
      const approval = { eventId: `approval-${orderId}`, paymentOrderVersionId, result: 'APPROVED' };
      return posting(office, 'Wang', `/payment-orders/${orderId}/audit-results`, approval);
    },
  },
  {
    route: 'POST /verifications',
    fields: ['side'],
    code: 'LARGE_EXCESS',
    choice: { side: 'PLATFORM' },
    prepare: async (office) => verifyingAugust(office, await billAugust(office, 600)),
  },
  {
    route: 'POST /verifications',
    fields: ['acceptedWarnings'],
    code: 'WARNINGS_NOT_ACCEPTED',
    prepare: async (office) => verifyingAugust(office, await billAugust(office, 120, [7, 8])),
  },
  {
    route: 'POST /verifications',
    fields: ['shown'],
    code: 'BILL_NOT_SEEN',
    prepare: async (office) => verifyingAugust(office, await billAugust(office, 120)),
  },
  {
    route: 'POST /bulk-verifications/{id}/start',
    fields: ['largeExcess'],
    code: 'LARGE_EXCESS',
    choice: { largeExcess: 'EXTRA_RENT' },
    prepare: async (office) => startingBulk(office, await billAugust(office, 600)),
  },
  {
    route: 'POST /bulk-verifications/{id}/start',
    fields: ['acceptedWarnings'],
    code: 'WARNINGS_NOT_ACCEPTED',
    prepare: async (office) => startingBulk(office, await billAugust(office, 120, [7, 8])),
  },
  {
    route: 'PUT /partners/{partnerOrgId}',
    fields: ['affectedRent', 'unsettled'],
    code: 'FLOW_AFFECTS_MONEY',
    prepare: async (office) =>
      changingPartner(office, await overpayJuly(office), { paymentFlow: 'DISABLED' }),
  },
  {
    route: 'PUT /partners/{partnerOrgId}',
    fields: ['withheldRent'],
    code: 'WITHHELD_RENT',
    async prepare(office) {
      const home = await office.addHome({ paymentBasis: 'PROPOSAL' });
      await home.receive({ 7: [100, 30] });
      return changingPartner(office, home, { paymentBasis: 'RENT', paymentBasisFrom: monthOf(8) });
    },
  },
  {
    route: 'POST /station-mappings',
    fields: ['allowOverlap'],
    code: 'MAPPING_OVERLAP',
    async prepare(office) {
      const [{ platformStationId }, other] = [await office.addHome({}), await office.addHome({})];
      return savingMapping(office, other, { platformStationId });
    },
  },
  {
    route: 'POST /station-mappings',
    fields: ['seenOpeningBalance'],
    code: 'OPENING_BALANCE_NOT_SEEN',
    async prepare(office) {
      const home = await office.addHome();
      await home.changeMapping({ openingBalance: '200.00' });
      return savingMapping(office, home, { openingBalance: '0.00' });
    },
  },
  {
    route: 'POST /own-station-syncs',
    fields: ['allowOverlap'],
    code: 'MAPPING_OVERLAP',
    async prepare(office) {
      const [home, other] = [await office.addHome({}), await office.addHome({})];
      return syncingMapping(office, other, home, { seen: { platformStationId: other.platformStationId } });
    },
  },
  {
    route: 'POST /own-station-syncs',
    fields: ['seen'],
    code: 'MAPPING_NOT_SEEN',
    async prepare(office) {
      const home = await office.addHome();
      return syncingMapping(office, home, home, { openingBalance: '200.00' });
    },
  },
  {
    route: 'POST /own-stations/{id}/rent-plan',
    fields: ['basedOn'],
    code: 'PLAN_NOT_SEEN',
    async prepare(office) {
      const path = `/own-stations/${(await office.addHome({})).platformStationId}/rent-plan`;
      const row = { firstDay: '2025-01-01', unit: 'MONTH', price: '100' };
      await office.post('Lin', path, { rows: [{ ...row, lastDay: '2025-08-10' }] });
      return posting(office, 'Wang', path, { rows: [{ ...row, lastDay: '9999-12-31' }] });
    },
  },
  {
    route: 'POST /owner-decisions/approve',
    fields: ['acceptedWarnings'],
    code: 'WARNINGS_NOT_ACCEPTED',
    async prepare(office) {
      const home = await billAugust(office, 200, [7, 8]);
      await home.judge([8], 'VERIFIED', 'PARTNER');
      const { decision } = await home.request('PAY', SELLER, { partReason: 'NO_BILL' });
      return posting(office, 'Wang', '/owner-decisions/approve', { ids: [decision.id] });
    },
  },
  {
    route: 'POST /overpayment-settlements/{id}/approve',
    fields: ['acceptedWarnings'],
    code: 'NEW_WARNINGS',
    async prepare(office) {
      const home = await overpayJuly(office);
      await home.push({ 8: [80, null] });
      await home.judge([8], 'VERIFIED', 'PARTNER');
      const refund = { partnerBillId: (await home.bill(7)).id, kind: 'REFUNDED', amount: '20' };
      const { body } = await office.post('Lin', '/overpayment-settlements', refund);
      return posting(office, 'Wang', `/overpayment-settlements/${body.id}/approve`);
    },
  },
  {
    route: 'POST /bank-accounts/{id}/approve',
    fields: ['acceptedWarnings'],
    code: 'WARNINGS_NOT_ACCEPTED',
    async prepare(office) {
      const home = await office.addHome({});
      await home.changeMapping({ householdName: '张三' });
      const { body } = await office.post(
        'Lin',
        `/own-stations/${home.platformStationId}/payees`,
        cardOf('王五'),
      );
      return posting(office, 'Wang', `/bank-accounts/${body.id}/approve`);
    },
  },
  {
    route: 'POST /household-events/{id}/approve',
    fields: ['acceptedWarnings'],
    code: 'WARNINGS_NOT_ACCEPTED',
    prepare: async (office) => approvingSale(office, await office.addHome({}), {}, cardOf('王五')),
  },
  {
    route: 'POST /household-events/{id}/approve',
    fields: ['shown'],
    code: 'MONEY_CHANGED_SINCE_SHOWN',
    async prepare(office) {
      const home = await office.addHome({});
      await home.changeMapping({ householdName: '张三' });
      await home.receive({ 7: [100, null] });
      await home.pay();
      return approvingSale(office, home, { paidToSeller: 'SETTLED' }, null);
    },
  },
];

type Sent = Awaited<ReturnType<Books['send']>>;

/** How the bank's files come to show a sent transfer as paid, by the code of the refusal. */
const SHOWN_AS_PAID: Record<string, (treasury: Treasury, books: Books, sent: Sent) => Promise<unknown>> = {
  STATEMENT_SHOWS_PAID: (_, books, { first }) => books.statement([debitOf(first)]),
  async RESULTS_UNFINISHED(treasury, _, { first }) {
    const { id } = await treasury.imports.check(
      'kind=results',
      `附言,金额,交易状态\n${first.reference},110,成功`,
    );
    for (const step of ['start', 'stop'])
      await treasury.post('Lin', `/imports/${id}/${step}`, { reason: undefined });
  },
};

const WITHDRAWALS = ['payment-list/withdrawals', 'batches/{batchNo}/withdraw', 'batches/{batchNo}/release'];

const DOWNLOADS: Record<string, (order: Order) => string> = {
  'GET /payment-orders/{id}/payment-list': ({ path }) => `${path}/payment-list?format=csv`,
  'GET /payment-orders/{id}/payment-list/payments': ({ path }) => `${path}/payment-list/payments?limit=1`,
  'GET /payment-orders/{id}/bank-files': ({ path }) => `${path}/bank-files?batchNo=1`,
  'GET /bank-files': ({ id }) => `/bank-files?batches=${id}-1`,
};

/** The change between making a list and downloading it, by the code of the refusal. */
const BEFORE_DOWNLOAD: Record<
  string,
  (treasury: Treasury, company: Company, download: Send) => Promise<unknown>
> = {
  MAY_BE_AT_BANK: (_, __, download) => download({}),
  PAYMENT_STOPPED: ({ world }, { stations }) =>
    world.plane.ask('PUT', `/own-stations/${stations[0]}/payment-stop`, { stopped: true, reason: 'Died' }),
  BILLS_BLOCKED: (treasury, { payees }) => treasury.post('Lin', `/bank-accounts/${payees[0]!.id}/hold`),
};

export const AT_THE_BANK: readonly Scenario<Treasury>[] = [
  {
    route: 'POST /data-gap/answers',
    fields: ['lastReceived'],
    code: 'LAST_RECEIVED_REQUIRED',
    isOwnKnowledge: true,
    async prepare(treasury) {
      const { plane, store } = treasury.world;
      const company = await treasury.addCompany(1);
      await company.saveTemplate();
      const order = await company.approveOrder(['2026-01']);
      await order.makeList();
      await noticeRestoreAtStart(store);
      await pretendFailover(store);
      const { body }: Answer = await plane.ask('GET', `${order.path}/bank-files?batchNo=1`);
      expect(body.code).to.equal('DATA_GAP_UNANSWERED');
      // This scenario runs before any download.
      return (toConfirm) =>
        plane.ask(
          'POST',
          '/data-gap/answers',
          'version' in toConfirm ? { ...toConfirm, lastReceived: null } : body.toConfirm,
        );
    },
  },
  ...Object.entries(BEFORE_DOWNLOAD).flatMap(([code, happen]) =>
    Object.entries(DOWNLOADS).map(
      ([route, pathOf]): Scenario<Treasury> => ({
        route,
        fields: [code === 'MAY_BE_AT_BANK' ? 'again' : 'despite'],
        code,
        async prepare(treasury) {
          const company = await treasury.addCompany(1);
          await company.saveTemplate();
          const order = await company.approveOrder(['2026-01']);
          await order.makeList();
          const download: Send = (toConfirm) => {
            const query = Object.entries(toConfirm).map(([name, value]) => `&${name}=${value}`);
            return treasury.world.plane.askBare(`/admin/api/v1${pathOf(order)}${query.join('')}`, {
              headers: treasury.browsers.Xu,
            });
          };
          await happen(treasury, company, download);
          return download;
        },
      }),
    ),
  ),
  ...Object.entries(SHOWN_AS_PAID).flatMap(([code, showAsPaid]) =>
    WITHDRAWALS.map(
      (step): Scenario<Treasury> => ({
        route: `POST /payment-orders/{id}/${step}`,
        fields: ['despiteStatement'],
        code,
        async prepare(treasury) {
          const books = await openBooks(treasury, 1);
          const sent = await books.send(['2026-01']);
          const { path, version } = sent.order;
          if (step.endsWith('release')) await treasury.post('Lin', `${path}/batches/1/withdraw`);
          await showAsPaid(treasury, books, sent);
          const body = step.startsWith('payment-list') ? version : {};
          return (toConfirm) =>
            treasury.post('Wang', `${path}/${step.replace('{batchNo}', '1')}`, { ...body, ...toConfirm });
        },
      }),
    ),
  ),
];
