/** Households whose accounts the clerks Lin and Wang decide on. Months are those of 2025, and cut-offs those of November. */

import { expect } from 'chai';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { sumOf } from '../../src/domain/money.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { confirmingWarnings } from '../support/api/confirming.ts';
import { ADMIN_TOKEN, type Answer } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { type Household, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { approvePublished, ask, locksOf, type OpenSubmit, openPayments } from '../support/worlds/payments.ts';

export const HELD = 'PRE_RENT_FAILED';
export const QUARTERLY = { paymentBasis: 'PROPOSAL', paymentCycle: 'LAST_QUARTER' };
export const SELLER = 0;
export const BUYER = 1;
export const inMonths = (count: number) => addMonths(shanghaiMonth(Date.now()), count);

/** Our rent and the partner's is 100 a month from July. These are the proposals. */
export const proposing = (...proposals: (number | null)[]) =>
  Object.fromEntries(proposals.map((proposal, at) => [7 + at, [100, proposal] as const]));

export type Office = Awaited<ReturnType<typeof openOffice>>;
export type Home = Awaited<ReturnType<Office['addHome']>>;

export async function openOffice() {
  const world = await openPayments({ combineStages: true });
  const { store, plane } = world;
  const signIn = async (name: string, role: 'clerk' | 'viewer') =>
    signedInAs(ADMIN_TOKEN, await addUser(store, name, [role]));
  const browsers = {
    Lin: await signIn('Lin', 'clerk'),
    Wang: await signIn('Wang', 'clerk'),
    Chen: await signIn('Chen', 'viewer'),
  };
  let homes: Household[] = [];
  const get = async <Path extends string>(path: Path) => (await plane.ask('GET', path)).body;
  async function drain(): Promise<void> {
    await renewAllStale(store);
    for (const home of homes) await home.drain();
  }
  /** Does not wait for the recalculation of the accounts. */
  function postAtOnce(who: keyof typeof browsers, path: string, body: object = {}): Promise<Answer> {
    const headers = { ...browsers[who], 'content-type': 'application/json' };
    return plane.ask('POST', path, { reason: 'Agreed by phone', ...body }, { headers });
  }
  async function post(...request: Parameters<typeof postAtOnce>): Promise<Answer> {
    const answer = await postAtOnce(...request);
    await drain();
    return answer;
  }
  /** @returns for each id, its status or the code of its refusal */
  const judge = async (verdict: 'approve' | 'reject', ids: string[], who: keyof typeof browsers = 'Wang') =>
    resultsOf(await confirmingWarnings({ ids }, (sent) => post(who, `/owner-decisions/${verdict}`, sent)));

  async function addHome(terms: object = QUARTERLY, beside?: Pick<Household, 'mapping'>) {
    const home = await makeHousehold(world, terms, beside);
    homes.push(home);
    if (Object.keys(terms).length > 0) await home.beginMonth(11);
    const platformStationId = home.mapping.platformStationId!;
    const path = `/own-stations/${platformStationId}` as const;
    const accounts = async () => (await get(`${path}/accounts`)).accounts;
    const accountOf = async (owner: number) => ({
      platformStationId,
      ownerId: (await accounts())[owner]!.ownerId,
    });

    async function request(kind: string, owner = SELLER, more: Record<string, string> = {}) {
      const { amount, month, ...terms } = more;
      const body = { kind, ...terms, accounts: [{ ...(await accountOf(owner)), amount, month }] };
      const answer = await post('Lin', '/owner-decisions', body);
      expect(answer.status, answer.text).to.equal(200);
      return answer.body.items[0];
    }
    /** The bank pays every bill of the order in full. */
    async function confirm(order: OpenSubmit): Promise<void> {
      await approvePublished(world, order);
      const { items } = await get(`/payment-orders/${order.orderId}/bills`);
      const results = (await locksOf(store, order.orderId)).map(({ orderBillId }) => ({
        ...paid(items.find((one) => one.orderBillId === orderBillId)!.amount),
        eventId: `paid-${orderBillId}`,
        orderBillId,
      }));
      const body = { paymentOrderVersionId: order.versionId, results };
      await ask(world, `/payment-orders/${order.orderId}/payment-results`, body);
      await drain();
    }
    return {
      ...home,
      ...{ platformStationId, accounts, accountOf, request, confirm },
      async sell(fromMonth: number): Promise<void> {
        const sale = {
          subject: 'OWNER',
          action: 'NEW',
          fromMonth: monthOf(fromMonth),
          householdName: '买方',
        };
        await ask(world, `${path}/history`, { ...sale, reason: 'Contract' });
        await drain();
      },
      async changeMapping(changes: object): Promise<void> {
        const { partnerOrgId, mapping } = home;
        const key = { partnerOrgId, partnerStationNo: mapping.partnerStationNo };
        await ask(world, '/station-mappings', { ...key, ...changes, reason: 'Contract' });
        await drain();
      },
      /** Lin asks, and Wang approves. @returns the decision's id */
      async decide(...asked: Parameters<typeof request>): Promise<string> {
        const { decision, refusal } = await request(...asked);
        expect(refusal).to.equal(null);
        expect(await judge('approve', [decision.id])).to.deep.equal(['APPROVED']);
        return decision.id;
      },
      /** Pays all that is payable. */
      async pay(): Promise<void> {
        await drain();
        await confirm(await home.order(7, 8, 9, 10));
      },
      /** For each owner, the sum of each reason. `!` marks open work. */
      async owed(): Promise<string[]> {
        return (await accounts()).map(({ parts: openItems }) =>
          [...Map.groupBy(openItems, (item) => item.reason + (item.isOpenWork ? '!' : ''))]
            .map(([reason, same]) => `${reason} ${sumOf(same.map((item) => item.amount))}`)
            .join(', '),
        );
      },
      /** For each owner, the money that the bank has moved. */
      async received(): Promise<number[]> {
        const { owners, years } = await get(`${path}/overview`);
        return owners.map(({ ownerId }) =>
          sumOf(years.filter((one) => one.ownerId === ownerId).map((one) => one.amount)).toNumber(),
        );
      },
      options: async (owner = SELLER) =>
        (await accounts())[owner]!.options.map((one) => `${one.kind} ${one.amount}`),
    };
  }

  return {
    ...{ world, get, post, postAtOnce, judge, drain, addHome },
    /** Lin asks, and Wang approves. @returns the status, or the code of the refusal */
    async undo(id: string): Promise<string> {
      const { status, body } = await post('Lin', `/owner-decisions/${id}/undo`);
      return status === 200 ? (await judge('approve', [body.id]))[0]! : body.code;
    },
    countInInbox: async (code: string) =>
      (await get('/inbox')).lines.find((line) => line.code === code)?.count ?? 0,
    /** The reasons of an order's concerns. */
    concernsOf: async (orderId: string) =>
      (await get(`/payment-orders/${orderId}/bills`)).items.flatMap(({ concerns }) =>
        concerns.map(({ reason }) => reason),
      ),
    /** Ends a test. */
    async inspect(): Promise<void> {
      await drain();
      homes = [];
      await assertNoFindings(store);
    },
  };
}

export function resultsOf({ body }: Answer): string[] {
  return body.items.map(
    (one: { decision: { status: string } | null; refusal: { code: string } | null }) =>
      one.decision?.status ?? one.refusal!.code,
  );
}
