/**
 * The real command against a running system with a new database, so the first push has id 1. It has two stations with
 * two months each, and each of the four bills has a rent of 120.00.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { buildProgram } from '../../src/cli/program.ts';
import { bodyIn, FORMS, type StationToSend } from '../support/api/push-formats.ts';
import { addUser } from '../support/api/users.ts';
import { getTask } from '../support/engine/tasks.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { runCommand } from '../support/system/commands.ts';
import { ADMIN_TOKEN, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';
import { AS_TERMINAL, screenOf } from '../support/system/terminal.ts';

const PROGRAM = join(import.meta.dirname, '../../src/cli/main.ts');

interface Ended {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Runs the command in a process of its own, with piped output. */
function rooftally(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<Ended> {
  return new Promise((resolve) => {
    const env = { ...BARE_ENVIRONMENT, ...environment };
    execFile(process.execPath, [PROGRAM, ...args], { env }, (error, out, err) => {
      resolve({ code: error === null ? 0 : Number(error.code), out, err });
    });
  });
}

/** @returns the lines that stay on the screen, with one space between columns */
async function onTerminal(args: readonly string[]): Promise<string[]> {
  return screenOf((await rooftally(args, AS_TERMINAL)).out).map(singleSpaced);
}

async function inPipe(args: readonly string[]): Promise<string[]> {
  return (await rooftally(args)).out.trimEnd().split('\n').map(singleSpaced);
}

const singleSpaced = (line: string): string => line.trim().replace(/ +/g, ' ');

describe('the rooftally command', () => {
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
  const file = join(folder, 'push.json');
  let system: TestSystem;
  let roofs: Roofs;
  let asPartner: string[];
  let asAdmin: string[];
  /** The push that other tests repeat and list. */
  let first: Ended;

  before(async () => {
    system = await startTestSystem();
    roofs = await makeRoofs(system.store, { stations: 2, months: ['2026-09', '2026-10'] });
    asPartner = ['--url', system.url, '--key', roofs.partner.key];
    asAdmin = ['--url', system.url, '--token', ADMIN_TOKEN];
    writeFileSync(file, JSON.stringify({ stations: roofs.pushOf() }));
    first = await rooftally(['push', file, '--watch', '--identity', 'first', ...asPartner]);
  });
  after(async () => {
    rmSync(folder, { recursive: true });
    await system.stop();
  });

  /** Runs the command in this process, which is faster. @param access the options with address and key */
  async function linesOf(args: string, access = asAdmin): Promise<string[]> {
    const program = await buildProgram(args.split(' ')[0]!);
    return (await runCommand(program, [args, ...access].join(' '), system.environment)).lines;
  }
  const jsonOf = async (args: string, access = asAdmin) =>
    JSON.parse((await linesOf(`${args} --json`, access)).join('\n'));

  it('--help lists its commands', async () => {
    const { code, out } = await rooftally(['--help']);
    expect(code).to.equal(0);
    for (const name of [
      'start',
      'demo',
      'serve',
      'migrate',
      'push',
      'watch',
      'status',
      'tasks',
      'bench',
      'doctor',
      'renumber',
      'make-key',
      'rotate-key',
      'give-up-key',
      'users',
      'verify',
      'test-webhooks',
      'load-example',
    ])
      expect(out).to.match(new RegExp(`^  ${name} `, 'm'));
  });

  it('COV-0 push --watch sends a file and shows its progress until it is complete', () => {
    const { code, out } = first;
    expect(code).to.equal(0);
    expect(out).to.contain('ACCEPTED, 4 of 4 rows, 480.00 of 480.00 CNY accepted');
    expect(out).to.contain('Success: 4 rows with 480.00 CNY processed.');
  });

  it('COV-0 watch shows the actors and the outcome, on a terminal as in a pipe', async () => {
    const shown = await onTerminal(['watch', '1', ...asPartner]);
    expect(await inPipe(['watch', '1', ...asPartner])).to.deep.equal(shown);
    expect(shown).to.deep.equal([
      'push 1',
      'bill-station Store bills 4 rows passed',
      'income-diff Compare bills 4 rows passed',
      'account-shard Update payable amounts 4 rows passed',
      'bill-snapshot Update snapshots 4 rows passed',
      'Success: 4 rows with 480.00 CNY processed.',
    ]);
    expect(JSON.parse((await rooftally(['watch', '1', '--json', ...asPartner], AS_TERMINAL)).out)).to.include(
      {
        state: 'COMPLETE',
      },
    );
  });

  it('ING-2 push with the same key returns the first response and creates no new work', async () => {
    const { code, out } = await rooftally(['push', file, '--identity', 'first', ...asPartner]);
    expect(code).to.equal(0);
    expect(out).to.contain('IDEMPOTENCY, 4 of 4 rows');
  });

  // `FORMS` has JSON (0, 1), NDJSON (2, 3) and CSV (4, 5), each first plain and then with gzip.
  for (const [name, form] of [
    ['push.csv', FORMS[4]!],
    ['push.ndjson.gz', FORMS[3]!],
  ] as const) {
    it(`ING-2 ING-7 the same bills in ${name} are recognised as a repeated push`, async () => {
      const other = join(folder, name);
      writeFileSync(other, bodyIn(form, roofs.pushOf() as unknown as StationToSend[]));
      const { code, out } = await rooftally(['push', other, '--identity', 'first', ...asPartner]);
      expect(code).to.equal(0);
      expect(out).to.contain('IDEMPOTENCY, 4 of 4 rows');
    });
  }

  it('ING-7 push of a compressed CSV file is processed completely', async () => {
    const csv = join(folder, 'again.csv.gz');
    writeFileSync(csv, bodyIn(FORMS[5]!, roofs.pushOf() as unknown as StationToSend[]));
    const { code, out } = await rooftally(['push', csv, '--watch', ...asPartner]);
    expect(code).to.equal(0);
    expect(out).to.contain('Success: 4 rows with 480.00 CNY processed.');
  });

  it('ING-5 push exits with 1 if every row was refused, and shows the reasons', async () => {
    const bad = join(folder, 'bad.json');
    // Only station 0, with an invalid month in both of its bills.
    writeFileSync(bad, JSON.stringify({ stations: roofs.pushOf(() => ({ billYearMonth: '2026/10' }), [0]) }));
    const { code, out } = await rooftally(['push', bad, ...asPartner]);
    expect(code).to.equal(1);
    expect(out).to.match(/REJECTED, 0 of 2 rows/);
    expect(out).to.match(/refused row 0, .*2026\/10.*\(INVALID_FIELD\)/);
  });

  it('ING-1 watch does not find pushes of other partners', async () => {
    const other = await makeRoofs(system.store, { stations: 1, months: ['2026-10'] });
    const { code, err } = await rooftally(['watch', '1', '--url', system.url, '--key', other.partner.key]);
    expect(code).to.equal(1);
    expect(err).to.match(/^rooftally: GET .* failed with 404/);
  });

  it('watch without an id shows the latest push', async () => {
    const { code, out } = await rooftally(['watch', ...asPartner]);
    expect(code).to.equal(0);
    expect(out).to.contain('Success: 4 rows with 480.00 CNY processed.');
  });

  it('status lists the latest pushes', async () => {
    const { code, out } = await rooftally(['status', ...asAdmin]);
    expect(code).to.equal(0);
    expect(out)
      .to.contain('is ready')
      .and.to.match(/^1 .*ACCEPTED +4 of 4 +480\.00/m);
  });

  it('COV-0 COV-7 a push says that it is paused, and ends with its exceptions', async () => {
    const { partner, pushOf } = await makeRoofs(system.store, { stations: 2, months: ['2026-10'] });
    const access = ['--url', system.url, '--key', partner.key];
    const partly = join(folder, 'partly.json');
    const stations = [...pushOf(undefined, [0]), ...pushOf(() => ({ billYearMonth: '2026/10' }), [1])];
    writeFileSync(partly, JSON.stringify({ stations }));
    await linesOf(`pause --partner ${partner.partnerOrgId}`);
    await rooftally(['push', partly, ...access]);
    expect((await onTerminal(['watch', '--deadline', '0', ...access])).join('\n')).to.match(
      /^push \d+\nStill in progress: 1 of 2 rows\npaused since .*$/,
    );
    expect((await inPipe(['watch', '--deadline', '0', ...access])).join('\n')).to.match(
      /^push \d+\npaused since .*$/,
    );
    await linesOf(`resume --partner ${partner.partnerOrgId}`);
    expect((await onTerminal(['watch', ...access])).slice(5).join('\n')).to.match(
      /^1 row 120.00 CNY refused: invalid data \(INVALID\)\n- row 1, .*\nAttention: 1 of 2 rows .*$/,
    );
  });

  it('status begins with the stages and shows partners by their code, on a terminal as in a pipe', async () => {
    const { partnerOrgId, orgCode } = roofs.partner;
    await linesOf(`pause --partner ${partnerOrgId}`);
    const [shown, piped] = [await onTerminal(['status', ...asAdmin]), await linesOf('status')];
    await linesOf(`resume --partner ${partnerOrgId}`);
    const titles = ['stage', 'paused', 'worker', 'push', 'Only'];
    for (const lines of [shown, piped]) {
      const tables = lines.slice(1).join('\n').split('\n\n');
      expect(tables.map((table) => table.split(' ')[0])).to.deep.equal(titles);
      expect(tables[titles.indexOf('paused')]).to.contain(`\n${orgCode} `);
      expect(tables[titles.indexOf('push')]).to.contain(`\n1 ${orgCode} ACCEPTED`);
    }
  });

  it('tasks lists, shows and controls tasks', async () => {
    const { out } = await rooftally(['tasks', 'list', '--status', 'SUCCESS', ...asAdmin]);
    // `PSB:<push id>:<station number>` is the code of a `bill-station` task.
    const taskCode = /^PSB:\S+/m.exec(out)?.[0] ?? '';
    expect(taskCode).not.to.equal('');
    const shown = await rooftally(['tasks', 'show', taskCode, ...asAdmin]);
    expect(JSON.parse(shown.out)).to.include({ taskCode, status: 'SUCCESS' });
    const again = await rooftally(['tasks', 'run', 'bill-station', taskCode, ...asAdmin]);
    expect(again.out).to.contain('SKIPPED').and.to.contain('1 selected: 0 succeeded');
    const stopped = await rooftally(['tasks', 'stop', taskCode, ...asAdmin]);
    expect(stopped.code, 'a task that has ended').to.equal(1);
    expect(stopped.err).to.contain('409');
  });

  it('with --json, the reading commands print one JSON document', async () => {
    const watched = await rooftally(['watch', '1', '--json', ...asPartner]);
    expect(JSON.parse(watched.out)).to.deep.include({ state: 'COMPLETE', notes: [] });
    const status = await jsonOf('status');
    expect(status).to.have.keys(
      'url',
      'status',
      'pushes',
      'stages',
      'partners',
      'pauses',
      'paymentsOnHold',
      'workers',
      'upgrade',
    );
    expect(status.workers).to.have.length(1);
    await addUser(system.store, 'sun', ['admin']);
    expect((await jsonOf('users list', [])).items[0]).to.deep.include({
      name: 'sun',
      roles: ['viewer', 'admin'],
      disabled: false,
    });
    expect(await jsonOf('users identities', [])).to.deep.equal({ items: [] });
    expect((await jsonOf('doctor', [])).checks).to.deep.include({
      check: 'schema',
      ok: true,
      detail: 'up to date',
    });
  });

  it('tasks list --stage lists only the tasks of that stage', async () => {
    expect((await jsonOf('tasks list --stage bill-station')).items[0].stage).to.equal('bill-station');
    expect((await jsonOf('tasks list --stage lock-release')).items).to.deep.equal([]);
  });

  it('ENG-14 pause and resume take a partner or a stage, and status shows the pause with its reason', async () => {
    const { partnerOrgId } = roofs.partner;
    for (const [target, paused] of [
      [`--partner ${partnerOrgId}`, { partnerOrgId, stage: null }],
      ['--stage import', { partnerOrgId: null, stage: 'import' }],
    ] as const) {
      await linesOf(`pause ${target} --reason trial`);
      expect((await jsonOf('status')).pauses[0]).to.include({ ...paused, reason: 'trial' });
      await linesOf(`resume ${target}`);
      expect(await linesOf('status')).to.include('Nothing is paused.');
    }
    for (const [args, error] of [
      ['pause', 'Name a partner'],
      ['pause --partner NOBODY', 'No partner has the code or id NOBODY'],
      [`pause --partner ${partnerOrgId} --stage import`, 'cannot be used with'],
    ] as const)
      expect(await linesOf(args).catch(String)).to.contain(error);
  });

  it('partners add and add-key print keys that the partner API accepts', async () => {
    for (const args of ['add NEW 新伙伴 --payment-flow ENABLED --pays-to-payees', 'add-key NEW']) {
      const { key, ...partner } = await jsonOf(`partners ${args}`);
      expect(partner).to.include({
        orgCode: 'NEW',
        name: '新伙伴',
        paymentFlow: 'ENABLED',
        paysToPayees: true,
      });
      const response = await fetch(`${system.url}/api/v1/pushes`, {
        headers: { authorization: `Bearer ${key}` },
      });
      expect(response.status).to.equal(200);
    }
    expect(await linesOf('partners add NEW other').catch(String)).to.contain('409');
  });

  it('ENG-5 partners limit changes one stage, keeps the others, and refuses what is no limit', async () => {
    await linesOf('partners add LIMITED limited');
    for (const args of ['bill-station 1', 'income-diff 2', 'bill-station default'])
      await linesOf(`partners limit LIMITED ${args}`);
    expect((await linesOf('partners list')).join('\n')).to.match(/ LIMITED limited active income-diff 2$/m);
    const refused = await rooftally(['partners', 'limit', 'LIMITED', 'income-diff', 'two', ...asAdmin]);
    expect(refused.code).to.equal(1);
    expect(refused.err).to.contain('from 1 to 64');
  });

  it('ACC-14 tasks refresh requests a full refresh of a partner, and shows the code of its task', async () => {
    const { partnerOrgId } = roofs.partner;
    const { code, out } = await rooftally([
      'tasks',
      'refresh',
      partnerOrgId,
      '--cut-off',
      '2026-09',
      ...asAdmin,
    ]);
    expect(code).to.equal(0);
    const [, taskCode] = /refresh up to 2026-09: (\S+)\n$/.exec(out)!;
    const task = await getTask(system.store, { taskCode: taskCode! });
    expect(task.stage).to.equal('account-full');
    const refused = await rooftally(['tasks', 'refresh', partnerOrgId, '--cut-off', '2026', ...asAdmin]);
    expect([refused.code, refused.out]).to.deep.equal([1, '']);
    expect(refused.err).to.contain('cutOffMonth');
  });

  it('migrate reports that nothing is left to do, and doctor that everything is in order', async () => {
    expect((await rooftally(['migrate'], system.environment)).out).to.equal('the schema is up to date\n');
    const { code, out } = await rooftally(['doctor'], system.environment);
    expect(out).not.to.contain('WRONG');
    expect(code).to.equal(0);
  });

  it('doctor lists all problems together and exits with 1', async () => {
    const { code, out } = await rooftally(['doctor']);
    expect(code).to.equal(1);
    expect(out)
      .to.match(/^WRONG configuration: DATABASE_URL/m)
      .and.to.match(/^WRONG configuration: REDIS_URL/m);
  });

  it('if an option is missing, the command explains what to do, without a stack trace', async () => {
    const { code, err } = await rooftally(['push', file, '--url', system.url, '--partner', 'NOBODY']);
    expect(code).to.equal(1);
    expect(err)
      .to.match(/^rooftally: /)
      .and.not.to.contain('    at ');
  });

  it('the help of a subcommand is in the language of the terminal', async () => {
    const { code, out } = await rooftally(['tasks', 'run', '--help'], { LC_ALL: 'zh_CN.UTF-8' });
    expect(code).to.equal(0);
    expect(out).to.match(/^用法：.*\n参数：.*\n选项：.*--help +显示帮助/s);
  });
});
