/** Follows `after-restore.md` on real processes. A snapshot was restored in place, and has lost a raise with its payment. */

import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { newReference } from '../../src/domain/payments/lists/payment-reference.ts';
import { type Office, openOffice, proposing, SELLER } from '../owed/decisions-set-up.ts';
import { resultFile } from '../payments/lists/transfers-set-up.ts';
import type { UnknownBody } from '../support/api/answer-types.ts';
import { listOverpaidAmounts } from '../support/api/overpaid.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { getBlock } from '../support/checks/pages.ts';
import { givePayees, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { ADMIN_TOKEN, until } from '../support/system/rooftally.ts';
import { type Served, serve, untilStarted } from '../support/system/served.ts';
import { runExpecting } from './commands.ts';

const DEADLINE_MS = 90_000;

describe('after a restore in place that has lost a decision', function () {
  this.timeout(4 * DEADLINE_MS);
  let office: Office;
  let served: Served | undefined;
  before(async () => {
    office = await openOffice();
  });
  after(async () => {
    served?.child.kill('SIGTERM');
    await served?.exited;
    await office.world.close();
  });

  it('HLD-2 HLD-8 the command begins the hold, and the raise is decided again before its payment is booked', async () => {
    const { store, stages } = office.world;
    const home = await office.addHome({ paymentBasis: 'PROPOSAL' });
    await home.receive(proposing(100, 70));
    const [payee] = await givePayees(store, [home.platformStationId]);
    const account = await home.accountOf(SELLER);
    const people: Record<string, Record<string, string>> = {};
    for (const who of ['Zhao', 'Qian'])
      people[who] = signedInAs(ADMIN_TOKEN, await addUser(store, who, ['clerk', 'admin']));
    const settings = {
      DATABASE_URL: stages.testStore.databaseUrl,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_DRAIN_MS: '0',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    };
    const [, command, flag, time] = /rooftally (\S+) (\S+) "(.*)"/.exec(
      getBlock('docs/operations/after-restore.md', 'hold-payments'),
    )!;
    for (const wrong of ['yesterday', '2026-02-30 08:00', '2099-01-01', '0026-12-05'])
      expect(await runExpecting(1, [command!, flag!, wrong], settings)).to.contain('a past time');
    await runExpecting(0, [command!, flag!, time!], settings);
    served = serve(settings);
    const url = await untilStarted(served);

    async function ask(path: string, body?: object | string, who = 'Zhao'): Promise<UnknownBody> {
      const isJson = typeof body === 'object';
      const answer = await fetch(`${url}/admin/api/v1${path}`, {
        headers: { ...people[who], ...(isJson && { 'content-type': 'application/json' }) },
        ...(body && { method: 'POST', body: isJson ? JSON.stringify(body) : body }),
      });
      return (await answer.json()) as UnknownBody;
    }
    const untilShown = (path: string, fits: (body: UnknownBody) => boolean) =>
      until(
        path,
        DEADLINE_MS,
        async () => fits(await ask(path)) || null,
        async () => JSON.stringify(await ask(path)),
      );
    const reason = 'After the restore';
    expect((await ask('/payment-hold')).hold).to.include({
      cause: 'RESTORE',
      missingSince: '2026-12-05T00:30:00.000Z',
    });

    const reference = newReference();
    const { id } = await ask(
      '/imports?kind=results',
      resultFile([{ ...payee!, amount: '200.00', reference, purpose: reference }]),
    );
    await untilShown(`/imports/${id}`, ({ state }) => state === 'CHECKED');
    await ask(`/imports/${id}/start`, {});
    await untilShown('/unknown-payments', ({ items }) => items[0]?.verdict === 'NO_MONTHS');

    const { items } = await ask('/owner-decisions', { kind: 'PAY', accounts: [account], reason });
    expect(items[0].refusal).to.equal(null);
    await ask('/owner-decisions/approve', { ids: [items[0].decision.id], reason }, 'Qian');
    await untilShown('/unknown-payments', ({ items }) => items[0]?.verdict === 'FITS');
    expect(await ask('/unknown-payments/bookings', { reason })).to.include({ booked: 1, left: 0 });
    const { version } = (await ask('/payment-hold/open-items')).evidence;
    await ask('/payment-hold/explanations', { version, reason }, 'Qian');
    expect(await ask('/payment-hold/end', { reason })).to.deep.equal({ hold: null });
    await untilShown(
      `/own-stations/${home.platformStationId}/accounts`,
      ({ accounts }) => accounts[0].parts.length === 0,
    );
    expect(await listOverpaidAmounts(ask, home.partnerOrgId)).to.deep.equal([]);
    await runExpecting(0, ['verify'], settings);
  });
});
