/** Stations of 张三 with an approved card, and the clerks li and wang, who report and approve through the API. */
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { ADMIN_TOKEN, type Answer } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { cardNo, givePayees } from '../support/rows/payees.ts';
import { ask, makePayableRoofs, openPayments, type PayableRoofsOptions } from '../support/worlds/payments.ts';

const ROLES = { li: 'clerk', wang: 'clerk', operator: 'operator' } as const;
type Person = keyof typeof ROLES | 'admin-token';

export const MONTHS = ['2026-01', '2026-02', '2026-03', '2026-04'] as const;

let lastSerial = 0;
export const cardOf = (holder: string) => ({ holder, accountNo: cardNo(++lastSerial), bankName: '农业银行' });

export type EventsWorld = Awaited<ReturnType<typeof openEventsWorld>>;
export type House = Awaited<ReturnType<EventsWorld['makeHouse']>>;

export async function openEventsWorld() {
  const world = await openPayments({ combineStages: true });
  const sessions = new Map<string, RequestInit>();
  for (const [name, role] of Object.entries(ROLES))
    sessions.set(name, { headers: signedInAs(ADMIN_TOKEN, await addUser(world.store, name, [role])) });
  const post = (person: Person, path: string, body: object): Promise<Answer> =>
    world.plane.ask('POST', path, body, sessions.get(person));
  const get = async <Path extends string>(path: Path, person: Person = 'wang') =>
    (await world.plane.ask('GET', path, undefined, sessions.get(person))).body;

  /** By default, each month has a verified bill of 110.00. */
  async function makeHouse(options: PayableRoofsOptions = {}, card: { accountNo?: string } = {}) {
    const roofs = await makePayableRoofs(world, { stations: 1, months: MONTHS, ...options });
    const { partnerOrgId } = roofs;
    const { platformStationId, partnerStationNo } = roofs.mappings[0]!;
    const id = platformStationId!;
    await ask(world, '/station-mappings', {
      partnerOrgId,
      partnerStationNo,
      householdName: '张三',
      reason: 'Test',
    });
    const [oldCard] = await givePayees(world.store, [id], { holder: '张三', ...card });
    const path = `/own-stations/${id}` as const;
    const preview = (eventId: string) => post('wang', `/household-events/${eventId}/previews`, {});
    return {
      id,
      path,
      roofs,
      oldCard: oldCard!,
      preview,
      previewNew: (happening: object) => post('li', `${path}/household-event-previews`, { happening }),
      file: (happening: object, card: object | null = null, person: Person = 'li') =>
        post(person, `${path}/household-events`, { happening, card, reason: 'Papers seen' }),
      /** Accepts all that the preview shows. */
      async approve(eventId: string, body: object = {}, person: Person = 'wang') {
        const seen = { acceptedWarnings: ACCOUNT_WARNINGS, shown: (await preview(eventId)).body.shown };
        const answer = await post(person, `/household-events/${eventId}/approve`, { ...seen, ...body });
        await world.drain(partnerOrgId);
        return answer;
      },
      reject: (eventId: string, person: Person = 'wang') =>
        post(person, `/household-events/${eventId}/reject`, { reason: 'Wrong' }),
      reveal: (eventId: string, person: Person = 'wang') =>
        post(person, `/household-events/${eventId}/reveal`, {}),
      isStopped: async () => (await get(`/payment-stops?platformStationId=${id}`)).items.length === 1,
      /** Oldest first. */
      cards: async () =>
        (await get(`/bank-accounts?platformStationId=${id}`)).items
          .map(({ holder, status }) => `${holder} ${status}`)
          .reverse(),
      /** Oldest first. */
      bills: async () => (await get(`/partner-bills?platformStationId=${id}`)).items.toReversed(),
      owners: async () => (await get(`${path}/history`)).owners.map((one) => one.householdName),
    };
  }
  return { world, post, get, makeHouse };
}
