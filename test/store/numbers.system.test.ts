/** People know pushes and payment orders by short numbers, also when ids have jumped to 14 digits. */
import { expect } from 'chai';
import { receiptText } from '../../src/cli/output/receipt-text.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { Installations } from '../support/database/tables.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { askControlOrThrow, push, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import {
  makePayableRoofs,
  openPayments,
  openSession,
  type Payments,
  submitAll,
} from '../support/worlds/payments.ts';

/** Has the effect of a restart of MySQL: the server is the same, but its start is not the recorded one. */
const restart = (store: Store) =>
  store.change(sql`UPDATE ${Installations}
    SET ${Installations.incarnation} = CONCAT(SUBSTRING_INDEX(${Installations.incarnation}, '/', 1), '/0/0/0')`);

describe('short numbers', function () {
  this.timeout(120_000);

  describe('of pushes', () => {
    let system: TestSystem;
    before(async () => {
      system = await startTestSystem({ roles: ['api'] });
    });
    after(() => system.stop());

    it('IDS-3 pushes are counted on after a restart, and are listed, found and printed by their numbers', async () => {
      const { url, store } = system;
      const { partner, pushOf } = await makeRoofs(store, { stations: 1, months: ['2026-01'] });
      const send = async () => (await push(url, partner.key, pushOf())).body;
      const first = await send();
      await restart(store);
      const [second, third] = [await send(), await send()];
      expect(third.pushId).to.have.length.above(12);
      // The first attempt after the restart was rolled back, and has used up a number.
      expect([first, second, third].map(({ pushNo }) => pushNo)).to.deep.equal(['1', '3', '4']);
      const { items } = await askControlOrThrow(url, 'GET', '/pushes');
      expect(items.map(({ pushNo }) => pushNo)).to.deep.equal(['4', '3', '1']);
      const { pushes } = await askControlOrThrow(url, 'POST', '/search', { text: '4' });
      expect(pushes.map(({ pushId }) => pushId)).to.deep.equal([third.pushId]);
      expect(receiptText(third as never)[0]).to.match(/^push 4:/);
    });
  });

  describe('of payment orders', () => {
    let world: Payments;
    before(async () => {
      world = await openPayments();
    });
    after(() => world.close());

    it('IDS-3 orders are counted without their sessions, skip ahead after a restart, and are named so in refusals', async () => {
      const submit = async () => {
        const roofs = await makePayableRoofs(world, { stations: 1 });
        await openSession(world, roofs);
        const { orderId } = await submitAll(world, roofs);
        const refused = await world.plane.ask('POST', `/payment-orders/${orderId}/void`, { reason: 'test' });
        return /Payment order (\S+)/.exec(JSON.stringify(refused.body))?.[1];
      };
      expect([await submit(), await submit()]).to.deep.equal(['RIPO-1', 'RIPO-2']);
      await restart(world.store);
      const [third, fourth] = [await submit(), await submit()];
      expect(third).to.match(/^RIPO-10\d$/);
      expect(fourth).to.equal(`RIPO-${Number(third!.slice(5)) + 1}`);
    });
  });
});
