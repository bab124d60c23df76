/** Lin submits; Wang, Zhao and Sun audit. All four are clerks and admins. */
import { randomUUID } from 'node:crypto';
import { asApprover, confirmingConcerns } from '../../support/api/approval.ts';
import { ADMIN_TOKEN, type Answer } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { type Household, monthOf } from '../../support/worlds/household.ts';
import { openPayments, submitAll } from '../../support/worlds/payments.ts';

export { codeOf } from '../lists/transfers-set-up.ts';

export type Office = Awaited<ReturnType<typeof openOffice>>;
export type Order = Awaited<ReturnType<Office['submit']>>;

export async function openOffice() {
  const world = await openPayments({ combineStages: true });
  const browsers = new Map<string, Record<string, string>>();
  for (const name of ['Lin', 'Wang', 'Zhao', 'Sun'])
    browsers.set(name, signedInAs(ADMIN_TOKEN, await addUser(world.store, name, ['clerk', 'admin'])));

  browsers.set('approver', await asApprover(world.store));

  /** @param who a clerk, `approver` for a token of no person, or `token` for the admin token */
  const send = (who: string, method: 'GET' | 'POST' | 'PUT', path: string, body?: object): Promise<Answer> =>
    world.plane.ask(
      method,
      path,
      body,
      who === 'token' ? {} : { headers: { ...browsers.get(who), 'content-type': 'application/json' } },
    );
  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  const as = async <Path extends string>(who: string, path: Path) =>
    (await world.plane.ask('GET', path, undefined, { headers: browsers.get(who)! })).body;

  async function submit(
    home: Pick<Household, 'partnerOrgId' | 'drain'>,
    numbers: readonly number[],
    session: object = {},
  ) {
    const roofs = { partnerOrgId: home.partnerOrgId, months: numbers.map(monthOf) };
    const made = await submitAll(world, roofs, { session: { creatorUserId: 'Lin', ...session } });
    await home.drain();
    const path = `/payment-orders/${made.orderId}` as const;
    const post = async (who: string, to: string, body: object = {}) => {
      const answer = await send(who, 'POST', `${path}/${to}`, {
        paymentOrderVersionId: made.versionId,
        ...body,
      });
      await home.drain();
      return answer;
    };
    const bills = async (query = '') => (await get(`${path}/bills?${query}`)).items;
    return {
      ...made,
      path,
      post,
      bills,
      show: () => get(path),
      reasons: async () => (await get(path)).concerns!.reasons.map(({ reason }) => reason),
      concernsFor: async (who: string) => (await as(who, path)).concerns!,
      billsFor: async (who: string, query = '') => (await as(who, `${path}/bills?${query}`)).items,
      texts: async () => (await bills()).flatMap(({ concerns }) => concerns.map(({ text }) => text)),
      /** Without `confirmed` in the body, it confirms all concerns. */
      audit: (who = 'Wang', body: object = {}) =>
        confirmingConcerns({ eventId: randomUUID(), result: 'APPROVED', ...body }, (sent) =>
          post(who, 'audit-results', sent),
        ),
      makeList: () => post('Lin', 'payment-list', { language: 'en' }),
      /** The numbers of the months on the payment list. */
      listed: async () =>
        (await bills())
          .filter(({ reference }) => reference !== null)
          .map((one) => Number(one.billYearMonth.slice(5))),
    };
  }

  return { world, send, get, submit };
}
