/**
 * The examples in the documentation work without changes: the blocks of all pages run against a running demo, in a copy
 * of the project. `other-blocks.ts` names the exceptions.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { expect } from 'chai';
import { readExpectation } from '../../examples/demo/expectation.ts';
import { type LoadedExample, loadExample } from '../../examples/demo/load-example.ts';
import { writeDemoState } from '../../examples/demo/state-file.ts';
import { CLUSTER_SCENE } from '../../examples/demo/world.ts';
import { shanghaiMonth } from '../../src/domain/month.ts';
import { areWorkersBusy } from '../../src/store/tasks/busy-workers.ts';
import { LOOPBACK } from '../events/receiver.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { type Block, blocksOf, getBlock, PAGES, readPage } from '../support/checks/pages.ts';
import { plain } from '../support/database/plain-sql.ts';
import { startReceiver } from '../support/servers/receivers.ts';
import { HAS_CURL, runShell } from '../support/servers/shell.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  startTestSystem,
  type TestSystem,
  until,
} from '../support/system/rooftally.ts';
import { copyProject, stepsOf } from './follow-page.ts';
import { NOT_RUN, RUN_BY_A_TEST, TRANSLATED_PAGES } from './other-blocks.ts';

/** Blocks in these languages show data, not something to run. */
const DATA_LANGUAGES = ['', 'json', 'mermaid'];
const RUNBOOKS = 'docs/operations/runbooks/';
/** The shell block that sets the variables which the commands of all runbooks use. */
const PREPARATION = getBlock(`${RUNBOOKS}README.md`, 'TOKEN=');

function isForTheDemo({ page, language, text }: Block): boolean {
  const isNamed = [...RUN_BY_A_TEST, ...NOT_RUN].some(
    (other) => other.page === page && text.includes(other.part),
  );
  // `company.system.test.ts` runs the steps of the README and the tutorial.
  const isStep = stepsOf(page).some(({ script }) => script === text);
  return !isNamed && !TRANSLATED_PAGES.includes(page) && !isStep && !DATA_LANGUAGES.includes(language);
}

describe('the examples in the documents', () => {
  const project = mkdtempSync(join(tmpdir(), 'rooftally-documents-'));
  const programs = join(project, 'programs');
  let system: TestSystem;
  let example: LoadedExample;
  let programToken: string;

  before(async () => {
    copyProject(project);
    system = await startTestSystem({ environment: { ROOFTALLY_CALLBACK_NETWORKS: LOOPBACK } });
    example = await loadExample(system.store);
    // The commands read the address and keys of the demo from its state files. These point them at the test system.
    const state = {
      pid: process.pid,
      url: system.url,
      databaseUrl: system.database.databaseUrl,
      adminToken: ADMIN_TOKEN,
      userPassword: '',
      partners: example.partners.map(({ orgCode, demoKey }) => ({ orgCode, key: demoKey })),
      files: Object.fromEntries(readExpectation().pushes.map(({ file, orgCode }) => [file, orgCode])),
      settings: {},
    };
    writeDemoState(state, await CLUSTER_SCENE.listBillsToPush(system.store), join(project, '.stack/demo'));
    const admin = signedInAs(ADMIN_TOKEN, await addUser(system.store, 'sun', ['admin']));
    const created = await fetch(`${system.url}/admin/api/v1/program-tokens`, {
      method: 'POST',
      headers: { ...admin, 'content-type': 'application/json' },
      body: JSON.stringify({ name: 'billing', roles: ['clerk'] }),
    });
    programToken = ((await created.json()) as { token: string }).token;
  });
  after(async () => {
    await system.stop();
    rmSync(project, { recursive: true });
  });

  async function run(script: string): Promise<void> {
    const environment = { URL: system.url, TOKEN: programToken };
    const output = await runShell(script, { cwd: project, programs, environment });
    // curl also exits with 0 after an HTTP error, so the output is searched for an error response of the API.
    expect(output).to.not.contain('urn:rooftally:problem');
  }

  for (const page of PAGES) {
    const isRunbook = page.startsWith(RUNBOOKS);
    for (const [index, { language, text }] of blocksOf(page).filter(isForTheDemo).entries()) {
      // On a machine without curl, the blocks that need it are skipped.
      if (text.includes('curl') && !HAS_CURL) continue;
      const check = async () => {
        const advice = 'if this block cannot run against the demo, name it in other-blocks.ts';
        expect(language, advice).to.be.oneOf(['sh', 'sql']);
        if (language === 'sql') return void (await system.store.many(plain(text)));
        // An npm script would start servers or tests of its own.
        expect(text, advice).to.not.match(/<\w+>|…|^npm /m);
        // The work that an earlier page has begun could hold this page's station, and the answer would be BUSY.
        if (index === 0)
          await until('the workers to rest', 50_000, async () =>
            (await areWorkersBusy(system.store)) ? null : true,
          );
        await run(isRunbook ? PREPARATION + text : text);
      };
      if (isRunbook) it(`MON-5 ${page}, block ${index + 1}, works without changes`, check);
      else it(`${page}, block ${index + 1}, works without changes`, check);
    }
  }

  it('each exception names one block, and the test that it names reads this page', () => {
    for (const { page, part } of [...RUN_BY_A_TEST, ...NOT_RUN]) getBlock(page, part);
    for (const { page, test } of RUN_BY_A_TEST) expect(readPage(test).includes(page), test).to.equal(true);
  });

  it('MSG-4 the settings that the manual shows send a test message to both chats', async () => {
    const page = 'docs/operations/messages.md';
    const [finance, ops] = await Promise.all([startReceiver('dingtalk'), startReceiver('feishu')]);
    try {
      const settings = getBlock(page, 'ROOFTALLY_WEBHOOKS=', {
        'https://oapi.dingtalk.com/robot/send?access_token=…': finance.webhook.url,
        'https://open.feishu.cn/open-apis/bot/v2/hook/…': ops.webhook.url,
        'finance:SEC…': `finance:${finance.webhook.secret}`,
        'ops:…': `ops:${ops.webhook.secret}`,
      });
      expect(settings, 'no real service may be called').to.not.contain('https://');
      await run(settings + getBlock(page, 'test-webhooks'));
      expect([finance.received.length, ops.received.length]).to.deep.equal([1, 1]);
    } finally {
      await Promise.all([finance.close(), ops.close()]);
    }
  });

  it("EVT-4 the code on the partners' page accepts a callback, and refuses a changed body", async () => {
    const server = createServer();
    await once(server.listen(0, '127.0.0.1'), 'listening');
    try {
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
      const { id, secret } = await askControlOrThrow(system.url, 'POST', '/callbacks', {
        partnerOrgId: example.partners[0]!.partnerOrgId,
        url,
      });
      const arrived = once(server, 'request').then(async ([request, response]) => {
        const body = await readText(request);
        response.end();
        return { request, body };
      });
      const tested = askControlOrThrow(system.url, 'POST', `/callbacks/${id}/test`);
      const [{ request, body }] = await Promise.all([arrived, tested]);

      const verify = (rawBody: string) => {
        const given = JSON.stringify({ secret, rawBody, request: { headers: request.headers } });
        const shown = getBlock('docs/partners/callbacks.md', 'standardwebhooks');
        writeFileSync(
          join(project, 'receiver.mjs'),
          `const { secret, rawBody, request } = ${given};\n${shown}console.log(event.type);`,
        );
        return runShell('node receiver.mjs', { cwd: project }).catch((error: Error) => error.message);
      };
      expect(await verify(body)).to.equal('test\n');
      expect(await verify(`${body} `)).to.contain('No matching signature');
    } finally {
      server.close().closeAllConnections();
    }
  });

  it('ING-7 the demo accepts the request bodies that the partners’ pages show', async () => {
    const shown = ['docs/partners/push.md', 'docs/partners/files.md']
      .flatMap(blocksOf)
      .map(({ text }) => text.replaceAll('$DEMO_MONTH', shanghaiMonth(Date.now())));
    for (const [begin, type] of [
      [/^\{\s*"stations"/, 'application/json'],
      [/^\{"partnerStationNo"/, 'application/x-ndjson'],
      [/^partnerStationNo,/, 'text/csv'],
    ] as const) {
      const response = await fetch(`${system.url}/api/v1/pushes`, {
        method: 'POST',
        headers: {
          authorization: `Bearer ${example.partners[0]!.demoKey}`,
          'content-type': type,
          'idempotency-key': type,
        },
        body: shown.find((body) => begin.test(body))!,
      });
      const { code, receipts } = (await response.json()) as { code: string; receipts: unknown };
      expect(code, `${type}: ${JSON.stringify(receipts)}`).to.equal('ACCEPTED');
    }
  });
});
