/** The page "Behind your own systems": its commands set up a new Rooftally, and its example pays the first rent. */
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { AdminClient } from '../../examples/errands/client.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { LOOPBACK } from '../events/receiver.ts';
import type { UnknownBody } from '../support/api/answer-types.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { blocksOf, getBlock } from '../support/checks/pages.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { HAS_CURL, runShell } from '../support/servers/shell.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import { copyProject } from './follow-page.ts';

const PAGE = 'docs/operations/own-systems.md';

async function findFreePort(): Promise<string> {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return String(port);
}

describe('the example of a company’s own systems', () => {
  const project = mkdtempSync(join(tmpdir(), 'rooftally-own-systems-'));
  let system: TestSystem;

  before(async () => {
    copyProject(project);
    system = await startTestSystem({ environment: { ROOFTALLY_CALLBACK_NETWORKS: LOOPBACK } });
  });
  after(async () => {
    await system.stop();
    rmSync(project, { recursive: true });
  });

  it('USR-24 LST-13 three limited tokens pay each owner once, despite lost responses and a repeated event', async function () {
    if (!HAS_CURL) this.skip();
    const admin = new AdminClient(
      system.url,
      signedInAs(ADMIN_TOKEN, await addUser(system.store, 'wang', ['admin'])),
    );
    const { token } = await admin.post<UnknownBody>('/program-tokens', {
      name: 'workflow',
      duty: 'approval',
    });
    const port = await findFreePort();
    const script = [
      getBlock(PAGE, 'tokens create', { 9090: port }),
      'unset ROOFTALLY_ADMIN_TOKEN DATABASE_URL',
      'echo',
      getBlock(PAGE, 'run.mjs'),
    ].join('\n');
    const output = await runShell(script, {
      cwd: project,
      programs: join(project, 'programs'),
      environment: { ...system.environment, URL: system.url, APPROVAL_TOKEN: token, CALLBACK_PORT: port },
    });

    // The first line has the responses of the set-up. The bank prints each transfer that it gets.
    expect(output.split('\n').slice(1)).to.have.members(getBlock(PAGE, 'Payable again').split('\n'));

    const itemsOf = async (path: string) => (await admin.get<UnknownBody>(path)).items as UnknownBody[];
    const bills = (await itemsOf('/partner-bills')).toReversed();
    const paidOf = (id: string) =>
      bills
        .filter((bill) => bill.platformStationId === id)
        .map((bill) => `${bill.householdName} ${bill.paidAmount} ${bill.state}`);
    expect(['77001', '77002', '77003', '77004'].map(paidOf)).to.deep.equal([
      ['杨桂英 110.00 DONE', '杨桂英 110.00 DONE', '杨桂英 110.00 DONE'],
      ['程文斌 120.00 DONE', '程文斌 120.00 DONE', '李秀兰 120.00 DONE'],
      ['胡桂英 130.00 DONE', '胡桂英 0.00 TO_PAY', '胡桂英 0.00 TO_PAY'],
      ['赵春山 140.00 DONE', '赵春山 0.00 BLOCKED', '赵春山 0.00 BLOCKED'],
    ]);
    expect(
      (await itemsOf('/payment-orders')).map(({ step, amount, paidAmount }) => [step, amount, paidAmount]),
    ).to.deep.equal([['DONE', '1000.00', '460.00']]);
    expect(await itemsOf('/unmatched-results')).to.deep.equal([]);
    await assertNoFindings(system.store);
  }).timeout(120_000);

  it('USR-24 each request of the page belongs to the duty that it names, and its body is valid', () => {
    const requests = blocksOf(PAGE).flatMap(({ text }) => [
      ...text.matchAll(/^(platform|approval|treasury)> (GET|POST) ([^?\s]+).*\n(\{[\s\S]*?\n(?=←|\n|$))?/gm),
    ]);
    expect(requests.length).to.be.above(15);
    for (const [shown, duty, method, path, body] of requests) {
      const route = ROUTES.find(({ address }) =>
        new RegExp(`^${address.replaceAll(/\{\w+\}/g, '[0-9]+')}$`).test(`${method} ${path}`),
      );
      expect(route?.duties, shown).to.include(duty);
      expect(route!.body?.safeParse(JSON.parse(body ?? '{}')).error, shown).to.equal(undefined);
    }
  });

  it('EVT-4 the receiver accepts only fresh, signed callbacks, and ignores repeated and late events', async () => {
    const { isSigned, OrderInbox } = await import(join(project, 'examples/own-systems/events.mjs'));
    const key = Buffer.from('a key of the callback');
    const accepts = (ageS: number, body: string) => {
      const timestamp = Math.floor(Date.now() / 1000) - ageS;
      const signature = createHmac('sha256', key).update(`7.${timestamp}.{}`).digest('base64');
      const headers = {
        'webhook-id': '7',
        'webhook-timestamp': timestamp,
        'webhook-signature': `v1,${signature}`,
      };
      return isSigned(`whsec_${key.toString('base64')}`, headers, body);
    };
    expect([accepts(0, '{}'), accepts(0, '{} '), accepts(3600, '{}')]).to.deep.equal([true, false, false]);

    const inbox = new OrderInbox();
    const add = (id: string) => inbox.add({ id, type: 'order.changed', data: { paymentOrderId: '1' } });
    expect(['10', '10', '9', '11'].map(add)).to.deep.equal([true, false, false, true]);
  });
});
