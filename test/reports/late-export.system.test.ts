/** The exports of the reports that read all roofs, for a client that accepts a late answer. */
import { expect } from 'chai';
import type { LateFile } from '../../src/domain/no-answer.ts';
import { listAccounts } from '../../src/store/bank/accounts.ts';
import { listCompanyNames } from '../../src/store/stations/station-lists.ts';
import { ADMIN_TOKEN, type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { eventually } from '../support/engine/engine.ts';
import { makePayableRoofs, openPayments, type Payments } from '../support/worlds/payments.ts';

describe('reports: an export that takes long', () => {
  let world: Payments;
  let plane: ControlPlane;
  before(async () => {
    world = await openPayments();
    await makePayableRoofs(world, { stations: 2 });
    plane = await startControlPlane({ engine: world.engine, leases: world.stages.leases });
  });
  after(async () => {
    await plane.close();
    await world.close();
  });

  /** The statements of this function wait until the result is disposed. */
  function hold({ name }: { readonly name: string }): Disposable {
    const { store } = world;
    const { many } = store;
    const released = Promise.withResolvers<void>();
    store.many = (async (...statement: Parameters<typeof many>) => {
      if (new Error().stack!.includes(name)) await released.promise;
      return many.apply(store, statement);
    }) as typeof many;
    return {
      [Symbol.dispose]() {
        store.many = many;
        released.resolve();
      },
    };
  }
  const withoutTime = (csv: Buffer) => csv.toString().replace(/\d\d:\d\d(:\d\d)?/, '');

  // Each report calls its function after it has read the roofs.
  const lastReads = { 'cash-forecast': listAccounts, 'accounting-summary': listCompanyNames };
  for (const [report, lastRead] of Object.entries(lastReads))
    it(`RPT-10 CON-67 the export of the ${report} has its progress, and then the file that a waiting client gets`, async () => {
      const request = (headers = {}) =>
        fetch(`${plane.url}/admin/api/v1/reports/${report}/file?format=csv&lang=zh`, {
          headers: { authorization: `Bearer ${ADMIN_TOKEN}`, ...headers },
        });
      const show = async (id: string) => (await plane.ask('GET', `/late-answers/${id}`)).body;
      async function begin(): Promise<string> {
        using _held = hold(lastRead);
        const announced = await request({ prefer: 'respond-async' });
        expect(announced.status).to.equal(202);
        const { id } = (await announced.json()) as { id: string };
        await eventually('the progress', async () => (await show(id)).progress !== null);
        return id;
      }
      const id = await begin();
      const ended = await eventually('the file', async () => (await show(id)).ended);
      const { headers, base64 } = ended.body as LateFile;

      const waited = await request();
      expect([ended.status, waited.status]).to.deep.equal([200, 200]);
      for (const [name, value] of Object.entries(headers)) expect(waited.headers.get(name)).to.equal(value);
      expect(withoutTime(Buffer.from(base64, 'base64')))
        .to.equal(withoutTime(Buffer.from(await waited.arrayBuffer())))
        .and.include('合计');
    });
});
