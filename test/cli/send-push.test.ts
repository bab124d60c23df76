/**
 * The requests and the output of the commands that call the APIs. A stub server replies to every request with `answer`,
 * and keeps the last request in `seen`.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { mock } from 'node:test';
import { expect } from 'chai';
import type { Command } from 'commander';
import { ApiClient, ApiError } from '../../src/cli/client/api-client.ts';
import type { PushReport } from '../../src/cli/client/push-report.ts';
import { readNotes } from '../../src/cli/client/read-notes.ts';
import { PARTNERS_PATH } from '../../src/cli/client/read-partners.ts';
import { contentHeaders, sendPush } from '../../src/cli/client/send-push.ts';
import { areAllComplete } from '../../src/cli/client/watch-pushes.ts';
import { pushCommand } from '../../src/cli/commands/push.ts';
import { statusCommand } from '../../src/cli/commands/status.ts';
import { tasksCommand } from '../../src/cli/commands/tasks.ts';
import { testWebhooksCommand } from '../../src/cli/commands/test-webhooks.ts';
import { watchCommand } from '../../src/cli/commands/watch.ts';
import { LiveLines } from '../../src/cli/output/live-lines.ts';
import { Failure } from '../../src/errors/errors.ts';
import { runCommand } from '../support/system/commands.ts';

describe('sending a file', () => {
  const kinds = [
    { file: 'a.json', headers: { 'content-type': 'application/json' } },
    { file: 'a.NDJSON', headers: { 'content-type': 'application/x-ndjson' } },
    { file: 'a.jsonl', headers: { 'content-type': 'application/x-ndjson' } },
    { file: 'a.csv', headers: { 'content-type': 'text/csv' } },
    { file: 'a.xls', headers: { 'content-type': 'application/vnd.ms-excel' } },
    {
      file: 'a.xlsx',
      headers: { 'content-type': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet' },
    },
    { file: 'x.json/a.csv.gz', headers: { 'content-type': 'text/csv', 'content-encoding': 'gzip' } },
  ];
  for (const { file, headers } of kinds) {
    it(`ING-7 the type of ${file} is detected by its name`, () =>
      expect(contentHeaders(file)).to.deep.equal(headers));
  }

  it('a file that cannot be a push is refused before it is sent', () => {
    expect(() => contentHeaders('a.pdf')).to.throw(Failure, /\.json, \.ndjson, \.csv/);
  });
});

describe('requests of the command line', () => {
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
  const file = join(folder, 'push.json');
  let answer: { status: number; body: object };
  let seen: { request: IncomingMessage; body: string };
  const server = createServer(async (request, response) => {
    if (request.url!.startsWith(PARTNERS_PATH))
      return void response.end(
        JSON.stringify({ items: [{ partnerOrgId: '7', orgCode: 'SEVEN' }], nextCursor: null }),
      );
    seen = { request, body: await text(request) };
    response.writeHead(answer.status, { 'content-type': 'application/json' });
    response.end(JSON.stringify(answer.body));
  });
  let client: ApiClient;

  before(async () => {
    writeFileSync(file, '{"stations":[]}');
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    client = new ApiClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, 'the-key');
  });
  after(async () => {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
    rmSync(folder, { recursive: true });
  });

  it('ING-1 ING-2 the request contains the key, the idempotency key and the unchanged file', async () => {
    answer = { status: 202, body: { pushId: '7', code: 'ACCEPTED' } };
    expect((await sendPush(client, file, 'id-1')).pushId).to.equal('7');
    expect(seen.request.url).to.equal('/api/v1/pushes');
    expect(seen.request.headers).to.include({
      authorization: 'Bearer the-key',
      'idempotency-key': 'id-1',
      'content-type': 'application/json',
    });
    expect(seen.body).to.equal('{"stations":[]}');
  });

  it('ING-5 receipts are shown even if every row was refused', async () => {
    answer = { status: 422, body: { code: 'REJECTED', receipts: [{ index: 0 }] } };
    expect((await sendPush(client, file, 'id-2')).receipts).to.have.length(1);
  });

  it('ING-10 if the whole push is refused, the message of the server is shown', async () => {
    answer = {
      status: 422,
      body: { title: 'Refused', detail: 'totalCount says 2, there are 3', code: 'TOTALS_MISMATCH' },
    };
    const refusal = await sendPush(client, file, 'id-3').catch((error: ApiError) => error);
    expect(refusal).to.be.instanceOf(ApiError);
    expect((refusal as ApiError).code).to.equal('TOTALS_MISMATCH');
    expect((refusal as ApiError).message).to.contain('totalCount says 2, there are 3');
  });

  it('if no server answers, the message says so', async () => {
    const nobody = new ApiClient('http://127.0.0.1:1', 'k');
    const failure = await nobody.get('/').catch((error: Failure) => error);
    expect((failure as Failure).code).to.equal('UNREACHABLE');
  });

  /** Runs a command in this process; the server gives `body` as its answer. Columns are separated by one space. */
  async function run(command: Command, args: string, body: object, environment = {}) {
    answer = { status: 200, body };
    const result = await runCommand(command, `${args} --url ${client.url} --token the-token`, environment);
    return { ...result, path: seen.request.url, sent: JSON.parse(seen.body || 'null') };
  }

  it('tasks list sends each filter, and shows each column and the next page', async () => {
    const task = {
      taskCode: 'T',
      stage: 'income-diff',
      partnerOrgId: '7',
      status: 'FAILED',
      retryCount: 3,
      // The list shows the first 100 characters.
      errorMessage: 'x'.repeat(101),
    };
    const args = 'list --type A --status FAILED --partner-org-id 7 --business-key K --cursor 9';
    expect(await run(tasksCommand(), args, { items: [task], nextCursor: '8' })).to.deep.include({
      path: '/admin/api/v1/tasks?type=A&status=FAILED&partnerOrgId=7&businessKey=K&cursor=9',
      lines: [
        'task stage partner status retries message',
        `T income-diff SEVEN FAILED 3 ${'x'.repeat(100)}…`,
        'more: --cursor 8',
      ],
    });
  });

  it('LCK-25 ENG-4 tasks run sends its selectors and limit, shows each count, and exits with 1 only if a task failed', async () => {
    const reply = {
      selected: 10,
      succeeded: 4,
      failed: 1,
      skipped: 3,
      cancelled: 2,
      items: [{ taskCode: 'A', outcome: 'FAILED', reason: 'why' }],
    };
    expect(
      await run(tasksCommand(), 'run lock-release A --business-key K L --max 12', reply),
    ).to.deep.include({
      sent: { stage: 'lock-release', taskCodes: ['A'], businessKeys: ['K', 'L'], maxTaskCount: 12 },
      lines: ['A FAILED why', '10 selected: 4 succeeded, 1 failed, 3 skipped, 2 cancelled'],
      exitCode: 1,
    });
    expect(await run(tasksCommand(), 'run lock-release', { ...reply, failed: 0 })).to.deep.include({
      sent: { stage: 'lock-release' },
      exitCode: 0,
    });
  });

  it('tasks stop, resume, cancel and refresh send their request with its reason, and say what was done', async () => {
    const reply = { taskCode: 'NEW', cutOffMonth: '2026-01', replaced: ['OLD'] };
    for (const [args, path, sent, lines] of [
      ['stop a/b', 'tasks/a%2Fb/stop', {}, ['stopped: a/b']],
      ['resume a', 'tasks/a/resume', {}, ['resumed: a']],
      ['cancel a --reason why', 'tasks/a/cancel', { reason: 'why' }, ['cancelled: a']],
      [
        'refresh 7 --reason why',
        'full-refreshes',
        { partnerOrgId: '7', reason: 'why' },
        ['replaced: OLD', 'refresh up to 2026-01: NEW'],
      ],
    ] as const)
      expect(await run(tasksCommand(), args, reply)).to.deep.equal({
        path: `/admin/api/v1/${path}`,
        sent,
        lines,
        exitCode: 0,
      });
  });

  const upgraded = { state: 'DONE', release: '0.7.0', olderReleases: [], waitsUntil: null };

  it('status shows the accepted and the sent rows of a push, and its time in Shanghai', async () => {
    const push = {
      pushId: '905',
      pushNo: '5',
      partnerOrgId: '7',
      code: 'PARTIALLY_ACCEPTED',
      requestedCount: 4,
      acceptedCount: 3,
      acceptedAmount: '9.00',
      acceptedAt: '2026-01-31T16:00:00Z',
    };
    // The same body answers all requests of the command.
    const body = { status: 'ready', items: [push], stages: [], pauses: [], workers: [], ...upgraded };
    const { lines } = await run(statusCommand(), '', body);
    const at = lines.indexOf('push partner code accepted rows accepted CNY received (Shanghai)');
    expect(lines[at + 1]).to.equal('5 SEVEN PARTIALLY_ACCEPTED 3 of 4 9.00 2026-02-01 00:00:00');
  });

  it('status shows the tasks of each stage, the pauses and the workers', async () => {
    const pause = { since: '2026-01-31T16:00:00Z', by: 'gao', reason: null };
    const { lines } = await run(statusCommand(), '', {
      ...upgraded,
      items: [],
      stages: [{ stage: 'import', due: 1, later: 2, running: 3, failed: 4, stopped: 5, retrying: 2 }],
      paymentsOnHold: true,
      pauses: [
        { ...pause, stage: 'import', partnerOrgId: null, partnerName: null },
        { ...pause, stage: null, partnerOrgId: '7', partnerName: 'Sun', reason: 'why' },
      ],
      workers: [{ name: 'a:1', release: '0.7.0', running: 3, stages: ['import', 'bulk-action'] }],
    });
    expect(lines.slice(1).filter(Boolean)).to.deep.equal([
      'stage waiting delayed running failed stopped',
      'import 1 2 3 4 5',
      'Failed tasks at import that will be retried: 2',
      'All payments are on hold.',
      'paused since (Shanghai) by reason',
      'import 2026-02-01 00:00:00 gao -',
      'SEVEN Sun 2026-02-01 00:00:00 gao why',
      'worker release running stages',
      'a:1 0.7.0 3 import, bulk-action',
      'push partner code accepted rows accepted CNY received (Shanghai)',
      "Only release 0.7.0 is running. The owners' accounts are up to date.",
    ]);
  });

  it('status works without Redis, and does not claim that no worker runs', async () => {
    mock.method(ApiClient.prototype, 'get', async (path: string) => {
      if (path.endsWith('/workers')) throw new ApiError('', 503, { code: 'REDIS_AWAY' });
      return { items: [], nextCursor: null, stages: [], pauses: [], ...upgraded };
    });
    const args = `--url ${client.url} --token t`;
    const { lines } = await runCommand(statusCommand(), args).finally(() => mock.reset());
    expect(lines.filter(Boolean).at(-3)).to.contain('The workers cannot be listed');
  });

  it('watch refuses a deadline that is not a number of seconds, because it would wait forever', () => {
    const command = watchCommand()
      .exitOverride()
      .configureOutput({ writeErr: () => {} });
    for (const deadline of ['abc', '10m', '-1', ''])
      expect(() => command.parseOptions(['--deadline', deadline]), deadline).to.throw(/number of seconds/);
  });

  it('watch gives up after its deadline in seconds, and says where bills are still waiting', async () => {
    const places = [
      { place: 'CURRENT', rows: 5 },
      { place: 'DIFF_PENDING', rows: 2 },
      { place: 'ACCOUNT_PENDING', rows: 0 },
    ];
    // The same body answers the list of pushes, in which the command first looks for the number.
    answer = {
      status: 200,
      body: {
        items: [],
        pushNo: '7',
        pausedSince: null,
        state: 'IN_PROGRESS',
        funnel: [{ pending: { rows: 2 } }],
        places,
      },
    };
    for (const [args, seconds] of [
      [[], 600],
      [['--deadline', '30'], 30],
    ] as const) {
      // The first display of the progress moves the clock past the deadline, which is 600 s by default.
      mock.method(LiveLines.prototype, 'show', () => mock.timers.tick(seconds * 1_000 + 1));
      mock.timers.enable({ apis: ['Date'] });
      const watched = watchCommand().parseAsync(['7', '--url', client.url, '--key', 'k', ...args], {
        from: 'user',
      });
      expect(await watched.catch((error: Error) => error.message).finally(() => mock.reset())).to.equal(
        `Waited ${seconds} s for the push to complete; still in progress: push 7 (7): DIFF_PENDING 2`,
      );
    }
  });

  it('COV-3 reasons are read for failed and replaced rows, and for no others', async () => {
    answer = { status: 200, body: { items: [{ supersededByPushId: '8' }] } };
    for (const [place, rows, notes] of [
      ['CURRENT', 1, 0],
      ['NO_SNAPSHOT', 1, 0],
      ['STALE', 0, 0],
      ['STALE', 1, 1],
      ['SUPERSEDED', 1, 1],
      ['DIFF_FAILED', 1, 1],
    ] as const) {
      const report = { places: [{ place, rows }] } as unknown as PushReport;
      expect(await readNotes({ client, pushId: '7' }, report), place).to.have.length(notes);
    }
    expect(seen.request.url).to.equal('/api/v1/pushes/7/bills?place=DIFF_FAILED&limit=200');
  });

  it('push uses the given idempotency key or a new one, and exits with 1 only if every row was refused', async () => {
    const figures = {
      counts: { requested: 2, accepted: 1 },
      amounts: { requested: '2.00', accepted: '1.00' },
    };
    const receipts = [{ receipt: 'ACCEPTED' }, ...Array(20).fill({ receipt: 'REFUSED' })];
    const keys = new Set();
    for (const [code, options, expected] of [
      ['REJECTED', ' --identity mine --watch', 1],
      ['PARTIALLY_ACCEPTED', '', 0],
      ['ACCEPTED', '', 0],
    ] as const) {
      const { exitCode, lines } = await run(
        // `run` always passes `--token`, which `push` itself does not have.
        pushCommand().option('--token <token>'),
        `${file} --key k${options}`,
        { code, receipts, ...figures },
      );
      // One summary line, and one line for each of the 20 refused rows.
      expect([exitCode, lines.length], code).to.deep.equal([expected, 21]);
      keys.add(seen.request.headers['idempotency-key']);
    }
    expect([...keys])
      .to.have.length(3)
      .and.include('mine');
  });

  it('tasks run shows each outcome, and asks for answers, in the language of the terminal', async () => {
    const outcomes = ['SUCCEEDED', 'FAILED', 'SKIPPED', 'CANCELLED', 'STILL_WAITING', 'NEW'];
    const items = outcomes.map((outcome) => ({ taskCode: 'T', outcome, reason: null }));
    for (const [LANG, words] of [
      ['en', outcomes],
      ['zh-CN', ['成功', '失败', '跳过', '已撤销', '仍在等待', 'NEW']],
    ] as const) {
      const { lines } = await run(tasksCommand(), 'run income-diff', { items }, { LANG });
      expect(lines.slice(0, -1)).to.deep.equal(words.map((word) => `T ${word}`));
      expect(seen.request.headers['accept-language']).to.equal(LANG);
    }
  });

  it('tasks offers no page after the last, encodes the code to show, and cancels only with a reason', async () => {
    expect((await run(tasksCommand(), 'list', { items: [], nextCursor: null })).lines).to.have.length(1);
    expect((await run(tasksCommand(), 'show a/b', {})).path).to.equal('/admin/api/v1/tasks/a%2Fb');
    expect(await run(tasksCommand(), 'cancel a', {}).catch(String)).to.include("required option '--reason");
  });

  it('test-webhooks fails if no webhook is configured', async () => {
    expect(await runCommand(testWebhooksCommand()).catch(String)).to.include('Set ROOFTALLY_WEBHOOKS');
  });

  it('watching ends when no push is in progress, even if some bills failed', () => {
    const isOver = (...states: PushReport['state'][]) =>
      areAllComplete(states.map((state) => ({ state }) as PushReport));
    expect(isOver('COMPLETE', 'COMPLETE_WITH_EXCEPTIONS')).to.equal(true);
    expect(isOver('COMPLETE', 'IN_PROGRESS')).to.equal(false);
  });
});
