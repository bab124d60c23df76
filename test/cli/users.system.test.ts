import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { mock } from 'node:test';
import { expect } from 'chai';
import { isPassword } from '../../src/actions/users/password.ts';
import { usersCommand } from '../../src/cli/commands/users.ts';
import { sql } from '../../src/store/statement.ts';
import { findUserByName } from '../../src/store/users/users.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { addUser, PASSWORD } from '../support/api/users.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Users } from '../support/database/tables.ts';
import { runCommand, withDemoState } from '../support/system/commands.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';

const PROGRAM = join(import.meta.dirname, '../../src/cli/main.ts');

describe('the command rooftally users', () => {
  let testStore: TestStore;

  before(async () => {
    testStore = await openTestStore();
  });
  after(() => testStore.drop());
  beforeEach(() => testStore.store.change(sql`DELETE FROM ${Users}`));
  afterEach(() => mock.reset());

  /** Runs the command, with the password on standard input. */
  async function users(...args: string[]): Promise<{ code: number | null; out: string; err: string }> {
    const env = { ...BARE_ENVIRONMENT, DATABASE_URL: testStore.databaseUrl };
    const child = spawn(process.execPath, [PROGRAM, 'users', ...args], { env });
    const texts = { out: '', err: '' };
    child.stdout.on('data', (part) => {
      texts.out += part;
    });
    child.stderr.on('data', (part) => {
      texts.err += part;
    });
    child.stdin.end(`${PASSWORD}\n`);
    const code = await new Promise<number | null>((resolve) => child.on('close', resolve));
    return { code, ...texts };
  }

  it('USR-5 USR-6 USR-8 the first user is an admin, and the password comes from standard input', async () => {
    const auditedBefore = (await listAudit(testStore.store)).length;
    const refused = await users('add', '林会计', '--roles', 'clerk');
    expect([refused.code, refused.err]).to.deep.equal([
      1,
      'rooftally: There is no admin yet. Create a user with a password and the role "admin" first.\n',
    ]);
    const { code, out, err } = await users('add', 'Zhao', '--roles', 'admin,operator');
    expect([code, out, err]).to.deep.equal([0, 'Zhao can sign in now, as admin, operator\n', '']);
    const user = (await findUserByName(testStore.store, 'zhao'))!;
    expect(user.roles).to.deep.equal(['viewer', 'operator', 'admin']);
    expect(await isPassword(PASSWORD, user.passwordHash)).to.equal(true);
    expect(
      (await listAudit(testStore.store))
        .slice(auditedBefore)
        .map(({ actor, action, target }) => [actor, action, target]),
    ).to.deep.equal([['command-line', 'USER_CREATE', 'Zhao']]);
  });

  /**
   * Runs the command in this process, and returns its output or the message of its error. `args` is split at spaces,
   * not at tabs. In the output, several spaces become one.
   */
  function outputOf(
    args: string,
    environment: NodeJS.ProcessEnv = { DATABASE_URL: testStore.databaseUrl },
  ): Promise<string> {
    return runCommand(usersCommand(), args, environment).then(
      ({ lines, exitCode }) => {
        expect(exitCode).to.equal(0);
        return lines.join('\n');
      },
      (error: Error) => `failed: ${error.message}`,
    );
  }

  it('USR-5 USR-6 roles, passwords and access can be changed, but not for the last admin', async () => {
    await addUser(testStore.store, 'Zhao', ['admin', 'operator']);
    mock.getter(process, 'stdin', () => Readable.from(['eight yellow roofs\n']));
    const lastAdmin =
      'failed: This is the last admin with a password. Give another user a password and the role "admin" first.';
    for (const [args, output] of [
      ['roles zhao clerk', lastAdmin],
      ['disable zhao', lastAdmin],
      ['add 林会计 --roles clerk', '林会计 can sign in now, as clerk'],
      ['roles 林会计 clerk,\tadmin', '林会计 is clerk, admin now'],
      ['disable zhao', 'zhao is disabled'],
      [
        'list',
        'name roles last sign-in\nZhao viewer, operator, admin disabled never\n林会计 viewer, clerk, admin active never',
      ],
      ['enable zhao', 'zhao is enabled'],
      ['password zhao', 'zhao has a new password'],
    ] as const)
      expect(await outputOf(args), args).to.equal(output);
    const user = (await findUserByName(testStore.store, 'zhao'))!;
    expect(user.disabledTime).to.equal(null);
    expect(await isPassword('eight yellow roofs', user.passwordHash)).to.equal(true);
  });

  it('a new user is an admin by default, an unknown role is refused, and the last sign-in is listed to the minute', async () => {
    mock.getter(process, 'stdin', () => Readable.from([`${PASSWORD}\n`]));
    expect(await outputOf('add Li --roles admin,boss')).to.match(/^failed: .*The roles are viewer, /);
    await outputOf('add Li');
    await testStore.store.change(sql`UPDATE ${Users} SET ${Users.lastSignInTime} = '2026-01-02 03:04:05'`);
    expect(await outputOf('list')).to.match(/^Li viewer, admin active 2026-01-02 03:04 UTC$/m);
  });

  it('the database of the running demo is used only without DATABASE_URL', async () => {
    const emptyList = 'name roles last sign-in';
    await withDemoState({ databaseUrl: testStore.databaseUrl }, async () =>
      expect(await outputOf('list', {})).to.equal(emptyList),
    );
    await withDemoState({ databaseUrl: 'mysql://127.0.0.1:1/demo' }, async () =>
      expect(await outputOf('list')).to.equal(emptyList),
    );
    await withDemoState(null, async () => expect(await outputOf('list', {})).to.include('Set DATABASE_URL'));
  });
});
