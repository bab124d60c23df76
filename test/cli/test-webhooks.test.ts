import { mock } from 'node:test';
import { expect } from 'chai';
import { testWebhooksCommand } from '../../src/cli/commands/test-webhooks.ts';

describe('the command rooftally test-webhooks', () => {
  afterEach(() => {
    mock.reset();
    delete process.env.ROOFTALLY_WEBHOOKS;
    process.exitCode = 0;
  });

  const run = () => testWebhooksCommand().parseAsync([], { from: 'user' });

  for (const status of [400, 429, 500])
    it(`MSG-4 after an answer with status ${status}, the other receivers are still tested, and the exit code is 1`, async () => {
      process.env.ROOFTALLY_WEBHOOKS = 'first=json:https://a.example/ second=json:https://b.example/';
      const statuses = [status, 200];
      mock.method(globalThis, 'fetch', async () => new Response('', { status: statuses.shift()! }));
      const log = mock.method(console, 'log', () => {});
      await run().finally(() => log.mock.restore());
      expect(log.mock.calls.map((call) => call.arguments[0])).to.deep.equal([
        `WRONG first (json): HTTP ${status}`,
        'ok    second (json): HTTP 200',
      ]);
      expect(process.exitCode).to.equal(1);
    });

  it('MSG-4 without any webhook, the command fails', async () => {
    expect(await run().catch((error) => error.code)).to.equal('NO_WEBHOOK');
  });
});
