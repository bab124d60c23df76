import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'chai';
import { isPassword } from '../../src/control/password.ts';
import { findUserByName } from '../../src/store/people/users.ts';
import { listAudit } from '../support/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database.ts';
import { BARE_ENVIRONMENT } from '../support/served.ts';
import { PASSWORD } from '../support/users.ts';

const PROGRAM = join(import.meta.dirname, '../../src/cli/main.ts');

describe('the command rooftally users', () => {
  let testStore: TestStore;

  before(async () => {
    testStore = await openTestStore();
  });
  after(() => testStore.drop());

  /** With the password on standard input. */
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

  it('USR-5 USR-6 the first user is an admin, and the password comes from standard input', async () => {
    const refused = await users('add', '林会计', '--roles', 'clerk');
    expect([refused.code, refused.err]).to.deep.equal([
      1,
      'rooftally: There is no admin yet. Create a user with the role "admin" first.\n',
    ]);
    const { code, out, err } = await users('add', 'Zhao', '--roles', 'admin,operator');
    expect([code, out, err]).to.deep.equal([0, 'Zhao can sign in now, as admin, operator\n', '']);
    const user = (await findUserByName(testStore.store, 'zhao'))!;
    expect(user.roles).to.deep.equal(['viewer', 'operator', 'admin']);
    expect(await isPassword(PASSWORD, user.passwordHash)).to.equal(true);
    expect(
      (await listAudit(testStore.store)).map(({ actor, action, target }) => [actor, action, target]),
    ).to.deep.equal([['command-line', 'USER_CREATE', 'Zhao']]);
  });

  it('USR-5 roles, passwords and access can be changed, but not for the last admin', async () => {
    for (const command of [
      ['roles', 'zhao', 'clerk'],
      ['disable', 'zhao'],
    ]) {
      const { code, err } = await users(...command);
      expect([code, err]).to.deep.equal([
        1,
        'rooftally: This is the last admin. Give another user the role "admin" first.\n',
      ]);
    }
    expect((await users('add', '林会计', '--roles', 'clerk')).code).to.equal(0);
    expect((await users('roles', '林会计', 'clerk,admin')).code).to.equal(0);
    expect((await users('disable', 'zhao')).code).to.equal(0);
    expect((await users('password', '林会计')).code).to.equal(0);
    const { out } = await users('list');
    expect(out).to.match(/^Zhao +viewer, operator, admin +disabled +never$/m);
    expect(out).to.match(/^林会计 +viewer, clerk, admin +active +never$/m);
  });
});
