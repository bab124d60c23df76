/**
 * Users of the console: signing in and out, delays after wrong passwords, roles, and the audit of their changes.
 *
 * Each test begins without users; `addUser` creates one with `PASSWORD`. `signIn` sends the form, which answers 303 on
 * success. `signedInAs` gives the headers of a user's browser without the form. `plane.ask` acts as a program with the
 * admin token, unless it gets other headers; `askBare` adds no credentials.
 */
import { createHook } from 'node:async_hooks';
import { expect } from 'chai';
import { checkPassword } from '../../src/actions/users/check-password.ts';
import { hashPassword } from '../../src/actions/users/password.ts';
import { createProgramToken } from '../../src/actions/users/program-tokens.ts';
import { changeUser, createUser, getUserId } from '../../src/actions/users/user-accounts.ts';
import { USER_ROLES, type UserRole } from '../../src/domain/users/user-role.ts';
import { ConsoleSession, ConsoleUser } from '../../src/store/entities/user.ts';
import { isLockedElsewhere } from '../../src/store/locked-elsewhere.ts';
import { AS, alias, pick, sql } from '../../src/store/statement.ts';
import { endSession, findSessionUser, insertSession } from '../../src/store/users/console-sessions.ts';
import { saveIdentity } from '../../src/store/users/identities.ts';
import {
  findActiveUser,
  findUser,
  findUserByName,
  findUserPassword,
  hasActiveAdmin,
  listUsers,
  lockUsers,
  recordSignInTime,
} from '../../src/store/users/users.ts';
import { beginAttempt, forgetAttempts, forgetOldAttempts } from '../../src/store/users/wrong-passwords.ts';
import {
  ADMIN_TOKEN,
  type Answer,
  type ControlPlane,
  expectSameInPages,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import { addUser, asClientOf, PASSWORD, signedInAs } from '../support/api/users.ts';
import { type TestStore, withRollback } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { EARLIER, expectCases } from '../support/database/row-cases.ts';
import { ConsoleSessions, Users, WrongPasswords } from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { holdRows, makeEngine, makeTask, openToyStore, untilWaiting } from '../support/engine/engine.ts';
import { type Columns, changeRow, insertRow } from '../support/rows/factory.ts';

describe('control: users', () => {
  let testStore: TestStore;
  /** Two server processes that use the same database. */
  let plane: ControlPlane;
  let other: ControlPlane;
  /** A server process that trusts the client address which a proxy sends. */
  let behindProxy: ControlPlane;

  before(async () => {
    testStore = await openToyStore();
    const { engine } = makeEngine(testStore.store);
    plane = await startControlPlane({ engine });
    other = await startControlPlane({ engine });
    behindProxy = await startControlPlane({ engine }, { trustProxy: true });
  });
  beforeEach(async () => {
    for (const table of ['console_user', 'wrong_password'])
      await testStore.store.change(plain(`DELETE FROM ${table}`));
  });
  after(async () => {
    for (const one of [plane, other, behindProxy]) await one.close();
    await testStore.drop();
  });

  const signIn = (form: Record<string, string>): Promise<Answer> =>
    plane.askBare('/admin/login', { method: 'POST', body: new URLSearchParams(form) });
  const cookieOf = (answer: Answer) => ({ cookie: answer.headers.get('set-cookie')!.split(';', 1)[0]! });
  /** Asks who is signed in: 200 with a valid session, otherwise 401. */
  const me = (headers: Record<string, string>, at = plane) => at.askBare('/admin/api/v1/me', { headers });

  it('USR-1 USR-4 USR-8 a user signs in with name and password, and every process recognises the session', async () => {
    const userId = await addUser(testStore.store, 'Li Wei', ['clerk']);
    const answer = await signIn({ name: ' li  WEI ', password: PASSWORD, next: '/console/bills' });
    expect([answer.status, answer.headers.get('location')]).to.deep.equal([303, '/console/bills']);
    for (const at of [plane, other]) {
      const { body } = await me(cookieOf(answer), at);
      expect(body).to.deep.equal({ name: 'Li Wei', roles: ['viewer', 'clerk'], duty: null, userId });
    }
    expect((await listAudit(testStore.store)).at(-1)).to.include({ actor: 'Li Wei', action: 'SIGN_IN' });
  });

  it('USR-1 a wrong password, an unknown name and a disabled user are refused with the same response', async () => {
    await addUser(testStore.store, 'Li', ['admin']);
    await addUser(testStore.store, 'Wu', ['admin']);
    await testStore.store.change(
      sql`UPDATE ${Users} SET ${Users.disabledTime} = NOW(3) WHERE ${Users.name} = 'Wu'`,
    );
    const answers = [
      await signIn({ name: 'Li', password: 'wrong' }),
      await signIn({ name: 'Nobody', password: PASSWORD }),
      await signIn({ name: 'Wu', password: PASSWORD }),
      await signIn({ name: '', password: '' }),
      await signIn({ name: 'Li', password: 'x'.repeat(500) }),
    ];
    for (const answer of answers) {
      expect([answer.status, answer.headers.get('set-cookie')]).to.deep.equal([401, null]);
      expect(answer.text).to.equal(answers[0]!.text);
    }
    expect(answers[0]!.text)
      .to.contain('The user name or the password is wrong.')
      .and.to.contain('12 hours. An admin');
  });

  it('USR-1 an unknown or disabled user costs one password hash, like a wrong password, so that the time does not show the difference', async () => {
    await addUser(testStore.store, 'Li', ['admin']);
    const id = await addUser(testStore.store, 'Disabled', []);
    await changeRow(testStore.store, Users, { id }, { disabled_time: EARLIER });
    for (const name of ['Li', 'Nobody', 'Disabled']) {
      const started: string[] = [];
      // Node creates one asynchronous resource of the type SCRYPTREQUEST for each password hash.
      const hook = createHook({ init: (_id, type) => void started.push(type) }).enable();
      await signIn({ name, password: 'wrong' }).finally(() => hook.disable());
      expect(
        started.filter((type) => type === 'SCRYPTREQUEST'),
        name,
      ).to.have.length(1);
    }
  });

  it('USR-1 a password has 10 to 200 characters, with and without the API', async () => {
    const accountOf = (length: number) => ({
      name: `Li ${length}`,
      password: 'x'.repeat(length),
      roles: ['admin' as const],
    });
    const client = await asClientOf(testStore.store, await addUser(testStore.store, 'Zhao', ['admin']));
    for (const account of [9, 201].map(accountOf)) {
      expect((await plane.ask('POST', '/users', account, client)).body.code).to.equal('MALFORMED_BODY');
      const created = createUser(testStore.store, account, { actor: 'test', reason: null });
      expect(await created.catch((error) => error.code)).to.equal('BAD_PASSWORD');
    }
    for (const account of [10, 200].map(accountOf))
      expect((await plane.ask('POST', '/users', account, client)).status).to.equal(201);
    expect((await signIn({ name: 'Li 200', password: 'x'.repeat(200) })).status).to.equal(303);
  });

  it('USR-1 a session ends after 12 hours: in the browser, in its cookie and in the database', async () => {
    const { store } = testStore;
    await addUser(store, 'Li', ['admin']);
    await store.change(sql`DELETE FROM ${ConsoleSessions}`);
    const answer = await signIn({ name: 'Li', password: PASSWORD });
    expect(answer.headers.get('set-cookie')).to.contain('Max-Age=43200;');
    const statusAfter = async (minutes: number) =>
      (await withProcessClock(minutes * 60_000, () => me(cookieOf(answer)))).status;
    expect([await statusAfter(719), await statusAfter(720)]).to.deep.equal([200, 401]);
    // The stored expiry moves back by 719 minutes, and then by one more: 12 hours in all.
    for (const [minutes, status] of [
      [719, 200],
      [1, 401],
    ] as const) {
      await store.change(
        sql`UPDATE ${ConsoleSessions}
               SET ${ConsoleSessions.expiresTime} = ${ConsoleSessions.expiresTime} - INTERVAL ${minutes} MINUTE`,
      );
      expect((await me(cookieOf(answer))).status).to.equal(status);
    }
  });

  it('USR-1 USR-2 a session that was opened with the admin token ends after 12 hours, too', async () => {
    const cookie = cookieOf(await signIn({ token: ADMIN_TOKEN }));
    const statusAfter = async (minutes: number) =>
      (await withProcessClock(minutes * 60_000, () => me(cookie))).status;
    expect([await statusAfter(719), await statusAfter(720)]).to.deep.equal([200, 401]);
  });

  it('USR-2 USR-4 the admin token can be used to sign in to the console only while there are no users', async () => {
    const early = cookieOf(await signIn({ token: ADMIN_TOKEN, name: 'Li' }));
    expect((await me(early)).body.roles).to.deep.equal(USER_ROLES);
    await addUser(testStore.store, 'Li', ['admin']);
    expect((await me(early)).status).to.equal(401);
    expect((await signIn({ token: ADMIN_TOKEN, name: 'Li' })).status).to.equal(401);
    expect((await plane.askBare('/admin/login')).text)
      .to.contain('name="password"')
      .and.not.to.contain('name="token"');
    // Programs can still use the admin token.
    expect((await me({ authorization: `Bearer ${ADMIN_TOKEN}` })).body).to.deep.equal({
      name: 'admin-token',
      roles: USER_ROLES,
      duty: null,
      userId: null,
    });
  });

  it('USR-2 PAY-12 USR-9 a person who signed in with the admin token is not a program; a disabled user ends the session, too', async () => {
    const headers = { ...cookieOf(await signIn({ token: ADMIN_TOKEN })), 'sec-fetch-site': 'same-origin' };
    const paused = await plane.askBare('/admin/api/v1/partners/99/pause', { method: 'POST', headers });
    // Only people must give a reason for a pause.
    expect(paused.body.code).to.equal('REASON_REQUIRED');
    await addUser(testStore.store, 'Li', ['clerk']);
    await testStore.store.change(sql`UPDATE ${Users} SET ${Users.disabledTime} = NOW(3)`);
    expect((await me(headers)).status).to.equal(401);
  });

  it('USR-3 USR-4 new roles, a new password and disabling a user are effective immediately in every process', async () => {
    const userId = await addUser(testStore.store, 'Li', ['operator']);
    const browser = signedInAs(ADMIN_TOKEN, userId);
    const resumeStage = () =>
      other.askBare('/admin/api/v1/stages/bill-station/resume', { method: 'POST', headers: browser });
    expect((await resumeStage()).status).to.equal(200);
    await testStore.store.change(sql`UPDATE ${Users} SET ${Users.roles} = ${JSON.stringify(['viewer'])}`);
    expect((await resumeStage()).body).to.include({ status: 403, code: 'ROLE_MISSING', role: 'operator' });
    // A new password raises this number, and a session is only valid with the current one.
    await testStore.store.change(sql`UPDATE ${Users} SET ${Users.signInNumber} = 2`);
    expect((await me(browser, other)).status).to.equal(401);
    expect((await me(signedInAs(ADMIN_TOKEN, userId, 2), other)).status).to.equal(200);
    await testStore.store.change(sql`UPDATE ${Users} SET ${Users.disabledTime} = NOW(3)`);
    expect((await me(signedInAs(ADMIN_TOKEN, userId, 2), other)).status).to.equal(401);
  });

  it('USR-3 a new password from an admin is not replaced by a change of the old password at the same time', async () => {
    const { store, openAnother } = testStore;
    const userId = await addUser(store, 'Li', ['clerk']);
    const passwordHash = await hashPassword('nine red roofs');
    const another = await openAnother();
    const { change } = await another.transaction('test', async (tx) => {
      const user = await tx.lock(ConsoleUser, userId);
      const begun = plane.askBare('/admin/api/v1/me/password', {
        method: 'POST',
        headers: { ...signedInAs(ADMIN_TOKEN, userId), 'content-type': 'application/json' },
        body: JSON.stringify({ currentPassword: PASSWORD, password: 'eight blue roofs' }),
      });
      await untilWaiting(store);
      user!.changePassword(passwordHash);
      // Wrapped, so that the commit does not wait for the request, which waits for this transaction's lock.
      return { change: begun };
    });
    const answer = await change;
    expect(answer.body).to.include({ status: 409, code: 'USER_CHANGED' });
    expect(answer.headers.get('set-cookie')).to.equal(null);
    expect((await signIn({ name: 'Li', password: 'eight blue roofs' })).status).to.equal(401);
    expect((await signIn({ name: 'Li', password: 'nine red roofs' })).status).to.equal(303);
  });

  it('USR-10 signing out ends the session in every process, also for a copy of its cookie, but no other session', async () => {
    await addUser(testStore.store, 'Li', ['clerk']);
    const [here, elsewhere] = [
      cookieOf(await signIn({ name: 'Li', password: PASSWORD })),
      cookieOf(await signIn({ name: 'Li', password: PASSWORD })),
    ];
    expect((await me(here, other)).status).to.equal(200);
    await plane.askBare('/admin/logout', { method: 'POST', headers: here });
    for (const at of [plane, other]) expect((await me(here, at)).status).to.equal(401);
    expect((await me(elsewhere, other)).status).to.equal(200);
  });

  it('USR-10 the admin token alone cannot create a session of a user', async () => {
    const userId = await addUser(testStore.store, 'Li', ['clerk']);
    // This cookie is signed with the admin token, but is valid only with the session row that `addUser` has stored.
    const own = signedInAs(ADMIN_TOKEN, userId);
    expect((await me(own)).status).to.equal(200);
    await testStore.store.change(sql`DELETE FROM ${ConsoleSessions}`);
    expect((await me(own)).status).to.equal(401);
  });

  describe('after repeated wrong passwords', () => {
    /** The delay begins after the fifth wrong password. */
    const FIVE = [1, 2, 3, 4, 5];
    const elsewhere = { 'x-forwarded-for': '203.0.113.9' };
    const attempt = (form: Record<string, string>, at = plane, headers: Record<string, string> = {}) =>
      at.askBare('/admin/login', { method: 'POST', body: new URLSearchParams(form), headers });
    const statusOf = async (...given: Parameters<typeof attempt>) => (await attempt(...given)).status;

    for (const [who, name] of [
      ['a user', 'Li'],
      ['a user that does not exist', 'Nobody'],
    ] as const) {
      it(`USR-7 after repeated wrong passwords, further attempts are delayed for ${who} in every process, and the response shows how long`, async () => {
        await addUser(testStore.store, 'Li', ['admin']);
        // The attempts run at the same time, so that none of them sees that another one has failed.
        const statuses = await Promise.all(
          FIVE.map((number) => statusOf({ name, password: 'wrong' }, number % 2 === 0 ? plane : other)),
        );
        expect(statuses).to.deep.equal([401, 401, 401, 401, 401]);
        for (const at of [plane, other]) {
          const refused = await attempt({ name: ` ${name.toUpperCase()}`, password: PASSWORD }, at);
          expect([refused.status, refused.headers.get('set-cookie')]).to.deep.equal([429, null]);
          expect(Number(refused.headers.get('retry-after'))).to.be.within(1, 10);
          expect(refused.text).to.contain('Too many wrong passwords');
        }
        await testStore.store.change(sql`UPDATE ${WrongPasswords} SET ${WrongPasswords.nextTime} = NOW(3)`);
        expect(await statusOf({ name, password: PASSWORD })).to.equal(name === 'Li' ? 303 : 401);
      });
    }

    it('USR-7 other users, and the same user from another address, are not affected', async () => {
      for (const name of ['Li', 'Wu']) await addUser(testStore.store, name, ['admin']);
      for (const _ of FIVE) await attempt({ name: 'Li', password: 'wrong' });
      expect(await statusOf({ name: 'Li', password: PASSWORD })).to.equal(429);
      expect(await statusOf({ name: 'Wu', password: PASSWORD })).to.equal(303);
      expect(await statusOf({ name: 'Li', password: PASSWORD }, behindProxy, elsewhere)).to.equal(303);
      expect(await statusOf({ name: 'Li', password: PASSWORD })).to.equal(429);
    });

    it('USR-7 the count is reset after a correct password, and neither names nor addresses are stored', async () => {
      await addUser(testStore.store, 'Li', ['admin']);
      for (const _ of FIVE.slice(1)) await attempt({ name: 'Li', password: 'wrong' });
      expect(await statusOf({ name: 'Li', password: PASSWORD })).to.equal(303);
      expect(await testStore.store.many(sql`SELECT * FROM ${WrongPasswords}`)).to.deep.equal([]);
      await attempt({ name: 'Li', password: 'wrong' });
      const [row] = await testStore.store.many<{ attemptKey: string }>(
        sql`SELECT ${pick(WrongPasswords, 'attemptKey')} FROM ${WrongPasswords}`,
      );
      expect(row!.attemptKey).to.match(/^[0-9a-f]{64}$/);
    });

    it('USR-7 the delay is 10 seconds after the fifth wrong password, and doubles up to 15 minutes; attempts during it do not count', async () => {
      const { store } = testStore;
      const key = 'a'.repeat(64);
      for (const delayS of [0, 0, 0, 0, 10, 20, 40, 80, 160, 320, 640, 900, 900]) {
        expect(await beginAttempt(store, key)).to.equal(null);
        const { storedS } = await store.one(
          sql`SELECT TIMESTAMPDIFF(SECOND, ${WrongPasswords.updateTime},
                     ${WrongPasswords.nextTime}) ${AS.text('storedS')}
                FROM ${WrongPasswords}`,
        );
        expect(Number(storedS)).to.equal(delayS);
        if (delayS > 0) expect(await beginAttempt(store, key)).to.be.within(delayS - 9, delayS);
        await store.change(
          sql`UPDATE ${WrongPasswords} SET ${WrongPasswords.nextTime} = NOW(3),
                     ${WrongPasswords.updateTime} = NOW(3) - INTERVAL ${delayS} SECOND`,
        );
        expect(await forgetOldAttempts(store, 10)).to.equal(0);
      }
    });
  });

  it('USR-7 wrong passwords are remembered for an hour after the latest one', async () => {
    const { store } = testStore;
    for (const [key, ageS] of [
      ['recent', 3_570],
      ['old', 3_630],
      ['unused', 3_630],
      ['kept', 3_570],
    ] as const)
      await insertRow(store, WrongPasswords, {
        attempt_key: key,
        wrong_count: 9,
        update_time: new Date(Date.now() - ageS * 1_000),
      });
    for (const key of ['recent', 'old']) await beginAttempt(store, key);
    // `recent` has now failed ten times (10 s × 2⁵), `old` counts from one again, and only `unused` is still older
    // than an hour.
    expect(await beginAttempt(store, 'recent')).to.be.within(300, 320);
    expect(await beginAttempt(store, 'old')).to.equal(null);
    expect(await forgetOldAttempts(store, 10)).to.equal(1);
  });

  it('USR-7 the delay also applies to a change of the own password', async () => {
    const headers = signedInAs(ADMIN_TOKEN, await addUser(testStore.store, 'Li', ['admin']));
    await signIn({ name: 'Li', password: 'wrong' });
    await changeRow(
      testStore.store,
      WrongPasswords,
      { wrong_count: 1 },
      { next_time: new Date(Date.now() + 60_000) },
    );
    const answer = await plane.ask(
      'POST',
      '/me/password',
      { currentPassword: PASSWORD, password: 'eight blue roofs' },
      { headers },
    );
    expect(answer.body).to.include({ status: 429, code: 'TOO_MANY_WRONG_PASSWORDS' });
    expect(Number(answer.headers.get('retry-after'))).to.be.within(30, 60);
  });

  it('USR-7 ten attempts of an address may wait for the one that is checked, and failed ones make room', async () => {
    // An attempt that reaches the database fails with "checked". Of twelve from one address, one runs, ten wait, and
    // the last is refused.
    const broken = { transaction: () => Promise.reject(new Error('checked')) } as never;
    const check = (ip: string) =>
      checkPassword(broken, ip, { name: 'Li', password: '', passwordHash: null }).catch(
        (error) => error.message,
      );
    const verdicts = await Promise.all([...Array(12).fill('192.0.2.1'), '192.0.2.2'].map(check));
    expect(verdicts.slice(10)).to.deep.equal(['checked', { kind: 'too many', retryAfterS: 2 }, 'checked']);
    expect(await check('192.0.2.1')).to.equal('checked');
  });

  it('USR-1 USR-5 name and password may be typed in wide letters, and the list shows who has signed in', async () => {
    const name = 'a.b_c@d-1'.padEnd(40, 'e');
    for (const one of ['Wu', name, 'Li']) await addUser(testStore.store, one, ['admin']);
    expect(
      (await signIn({ name: name.replace('a', 'Ａ'), password: PASSWORD.replace('s', 'ｓ') })).status,
    ).to.equal(303);
    const { items } = (await plane.ask('GET', '/users')).body;
    expect(items.map((user: { lastSignInTime: unknown }) => user.lastSignInTime !== null)).to.deep.equal([
      true,
      false,
      false,
    ]);
    await expectSameInPages(plane, '/users?');
  });

  it('USR-6 USR-8 USR-5 the first user must be an admin, and each refusal says what to do first', async () => {
    const { store } = testStore;
    const create = (roles: UserRole[]) =>
      createUser(
        store,
        { name: ' Ｌi  Wei ', password: PASSWORD, roles },
        { actor: 'test', reason: 'new colleague' },
      );
    expect(await create([]).catch((error) => error.message)).to.contain('no admin yet');
    const id = await create(['admin']);
    expect((await listAudit(testStore.store)).at(-1)).to.include({
      action: 'USER_CREATE',
      target: 'Li Wei',
      reason: 'new colleague',
    });
    const { body } = await plane.ask('PUT', `/users/${id}`, { roles: [] }, await asClientOf(store, id));
    expect(body.detail).to.contain('the last admin');
  });

  it('USR-5 a user is found by any spelling of the name; unknown users and reserved names are refused', async () => {
    const { store } = testStore;
    const id = await addUser(store, 'Li', ['admin']);
    expect(await getUserId(store, ' LI')).to.equal(id);
    const audit = { actor: 'test', reason: null };
    for (const [act, code] of [
      [() => getUserId(store, 'Wu'), 'NO_SUCH_USER'],
      [() => changeUser(store, '0', {}, audit), 'NO_SUCH_USER'],
      [() => createUser(store, { name: 'system', password: PASSWORD, roles: [] }, audit), 'BAD_USER_NAME'],
    ] as const)
      expect(await act().catch((error) => error)).to.include({ code, kind: 'conflict' });
    for (const { body } of [
      await plane.ask('PUT', '/users/0', {}),
      await plane.ask('POST', '/users/0/password', { password: PASSWORD }, await asClientOf(store, id)),
    ])
      expect(body).to.include({ status: 404, code: 'NO_SUCH_USER' });
  });

  it('USR-23 a token of no person gives nobody access, also as the first user, but can take access away', async () => {
    const { store } = testStore;
    const wanted = { name: 'script', roles: ['admin'], userId: null } as const;
    const { token } = await createProgramToken(store, wanted, { actor: 'command-line', reason: null });
    const account = { name: 'Wu', password: PASSWORD, roles: ['admin', 'clerk'] };
    expect((await plane.ask('POST', '/users', account)).body.code).to.equal('PERSON_REQUIRED');

    await addUser(store, 'Zhao', ['admin']);
    const user = `/users/${await addUser(store, 'Li', [])}`;
    const { id } = await saveIdentity(store, {
      issuer: 'https://login.example',
      subject: 's-1',
      name: null,
      email: null,
    });
    const auditBefore = await listAudit(store);
    for (const secret of [ADMIN_TOKEN, token])
      for (const [method, path, body] of [
        ['POST', '/users', account],
        ['POST', `${user}/password`, { password: `${PASSWORD} again` }],
        ['PUT', user, { roles: ['clerk'] }],
        ['PUT', user, { disabled: false }],
        ['PUT', '/partners/1/approvers', { approvers: [], reason: 'in the way' }],
        ['POST', `/identities/${id}/admit`, { userName: 'Wu', roles: ['clerk'] }],
        ['POST', `/identities/${id}/bind`, { userName: 'Li' }],
      ] as const) {
        const headers = { authorization: `Bearer ${secret}`, 'content-type': 'application/json' };
        const answer = await plane.ask(method, path, body, { headers });
        expect(answer.body, path).to.include({ status: 403, code: 'PERSON_REQUIRED' });
      }
    expect(await listAudit(store)).to.deep.equal(auditBefore);
    expect((await plane.ask('PUT', user, { disabled: true })).status).to.equal(200);
    expect((await plane.ask('POST', `/identities/${id}/reject`, {})).status).to.equal(200);
  });

  it('USR-5 the list shows when a user was created, signed in and was disabled', async () => {
    const id = await addUser(testStore.store, 'Li', []);
    await changeRow(
      testStore.store,
      Users,
      { id },
      { create_time: '2020-01-01', last_sign_in_time: '2020-01-02', disabled_time: '2020-01-03' },
    );
    expect((await plane.ask('GET', '/users')).body.items).to.deep.equal([
      {
        id,
        name: 'Li',
        roles: ['viewer'],
        signInMethods: ['PASSWORD'],
        createTime: '2020-01-01T00:00:00.000Z',
        lastSignInTime: '2020-01-02T00:00:00.000Z',
        disabledTime: '2020-01-03T00:00:00.000Z',
      },
    ]);
  });

  it('USR-3 USR-5 a change keeps the fields that it leaves out', async () => {
    const client = await asClientOf(testStore.store, await addUser(testStore.store, 'Zhao', ['admin']));
    const path = `/users/${await addUser(testStore.store, 'Li', ['clerk'])}`;
    const { roles, disabledTime } = (await plane.ask('PUT', path, { disabled: true })).body;
    expect(roles).to.deep.equal(['viewer', 'clerk']);
    expect((await plane.ask('PUT', path, { roles: [] }, client)).body).to.deep.include({
      roles: ['viewer'],
      disabledTime,
    });
  });

  it('the Chinese sign-in pages name their fields, the reason for a refusal and the length of a session', async () => {
    const expectRefusal = async (form: Record<string, string>, phrases: readonly string[]) => {
      const { text } = await plane.askBare('/admin/login', {
        method: 'POST',
        body: new URLSearchParams(form),
        headers: { 'accept-language': 'zh' },
      });
      for (const phrase of phrases) expect(text).to.contain(phrase);
    };
    await expectRefusal({ token: 'wrong' }, [
      '>您的姓名',
      '管理令牌不正确。',
      '12 小时内有效；创建第一个用户后失效',
    ]);
    await addUser(testStore.store, 'Li', []);
    await expectRefusal({ name: 'Li', password: 'wrong' }, [
      '>密码',
      '用户名或密码不正确。',
      '12 小时内有效。需要用户',
    ]);
  });

  it('the password page does not ask for a token when it refuses a sign-in from another site', async () => {
    await addUser(testStore.store, 'Li', []);
    for (const [language, advice] of Object.entries({ en: 'Please sign in here.', zh: '请在此页面登录。' })) {
      const headers = { 'sec-fetch-site': 'cross-site', 'accept-language': language };
      const { status, text } = await plane.askBare('/admin/login', { method: 'POST', headers });
      expect(status).to.equal(403);
      expect(text)
        .to.contain(advice)
        .and.not.to.match(/the token|令牌/);
    }
  });

  it('USR-10 RUN-8 neither another site nor a link can sign a user out', async () => {
    const headers = signedInAs(ADMIN_TOKEN, await addUser(testStore.store, 'Li', []));
    const foreign = { method: 'POST', headers: { ...headers, 'sec-fetch-site': 'cross-site' } };
    expect((await plane.askBare('/admin/logout', foreign)).status).to.equal(403);
    await plane.askBare('/admin/logout', { headers });
    expect((await me(headers)).status).to.equal(200);
  });

  describe('as an admin', () => {
    let admin: string;
    let browser: Record<string, string>;

    beforeEach(async () => {
      admin = await addUser(testStore.store, 'Zhao', ['admin']);
      browser = { ...signedInAs(ADMIN_TOKEN, admin), 'content-type': 'application/json' };
    });

    const ask = (method: string, path: string, body: object, headers = browser) =>
      plane.askBare(`/admin/api/v1${path}`, { method, headers, body: JSON.stringify(body) });

    it('USR-5 USR-8 an admin can add users, change their roles and passwords, and disable and enable them, with reasons', async () => {
      const made = await ask('POST', '/users', { name: '林会计', password: PASSWORD, roles: ['clerk'] });
      expect(made.status).to.equal(201);
      expect(made.body).to.include({ name: '林会计', disabledTime: null, lastSignInTime: null });
      const { id } = made.body;
      const changes = [
        await ask('PUT', `/users/${id}`, { roles: ['operator', 'clerk'], reason: 'covers for Wang' }),
        await ask('POST', `/users/${id}/password`, { password: 'eight blue roofs', reason: 'forgotten' }),
        await ask('PUT', `/users/${id}`, { disabled: true, reason: 'has left' }),
      ];
      expect(changes.map(({ status }) => status)).to.deep.equal([200, 200, 200]);
      expect((await signIn({ name: '林会计', password: 'eight blue roofs' })).status).to.equal(401);
      await ask('PUT', `/users/${id}`, { disabled: false });
      expect((await signIn({ name: '林会计', password: 'eight blue roofs' })).status).to.equal(303);
      const audit = (await listAudit(testStore.store)).filter(({ target }) => target === '林会计');
      expect(audit.map(({ actor, action, after, reason }) => [actor, action, after, reason])).to.deep.equal([
        ['Zhao', 'USER_CREATE', { roles: ['viewer', 'clerk'] }, null],
        ['Zhao', 'USER_ROLES', { roles: ['viewer', 'clerk', 'operator'] }, 'covers for Wang'],
        ['Zhao', 'USER_PASSWORD', null, 'forgotten'],
        ['Zhao', 'USER_DISABLE', { disabled: true }, 'has left'],
        ['Zhao', 'USER_ENABLE', { disabled: false }, null],
      ]);
      expect(audit.map(({ before }) => before)).to.deep.equal([
        null,
        { roles: ['viewer', 'clerk'] },
        null,
        { disabled: false },
        { disabled: true },
      ]);
      const listed = await plane.ask('GET', '/users');
      expect(listed.body.items.map(({ name }: { name: string }) => name)).to.deep.equal(['Zhao', '林会计']);
      expect(listed.text).not.to.contain('scrypt');
    });

    // `plane.ask` throws if a successful answer does not match its schema in the OpenAPI document.
    it('CON-4 the answers to changes of a user match their description', async () => {
      const client = await asClientOf(testStore.store, admin);
      const account = { name: 'Described', password: PASSWORD, roles: ['clerk'] };
      const { status, body } = await plane.ask('POST', '/users', account, client);
      const changed = await plane.ask('PUT', `/users/${body.id}`, { roles: ['operator'] }, client);
      const password = `${PASSWORD} again`;
      const renewed = await plane.ask('POST', `/users/${body.id}/password`, { password }, client);
      expect([status, changed.status, renewed.status]).to.deep.equal([201, 200, 200]);
    });

    it('USR-6 the last admin can neither be disabled nor lose the role, even if two admins disable each other at the same time', async () => {
      const refusal = { status: 409, code: 'NO_ADMIN_LEFT' };
      for (const change of [{ disabled: true }, { roles: ['clerk'], reason: 'moved' }])
        expect((await ask('PUT', `/users/${admin}`, change)).body).to.include(refusal);
      const other = await addUser(testStore.store, 'Qian', ['admin']);
      const both = await Promise.all([
        ask('PUT', `/users/${admin}`, { disabled: true }, signedInAs(ADMIN_TOKEN, other)),
        ask('PUT', `/users/${other}`, { disabled: true }),
      ]);
      expect(both.map(({ status }) => status).filter((status) => status === 200)).to.have.length(1);
    });

    it('USR-6 a disabled admin and users with other roles do not count as another admin', async () => {
      await addUser(testStore.store, 'Li', ['clerk', 'operator']);
      const second = await addUser(testStore.store, 'Qian', ['admin']);
      expect((await ask('PUT', `/users/${second}`, { disabled: true })).status).to.equal(200);
      expect((await ask('PUT', `/users/${admin}`, { roles: [], reason: 'moved' })).body.code).to.equal(
        'NO_ADMIN_LEFT',
      );
    });

    it('USR-6 a change of an admin waits for a change of the other admin, and then finds that none would be left', async () => {
      const second = await addUser(testStore.store, 'Qian', ['admin']);
      const disabling = await holdRows(
        testStore.store,
        sql`UPDATE ${Users} SET ${Users.disabledTime} = NOW(3) WHERE ${Users.id} = ${second}`,
      );
      const answer = ask('PUT', `/users/${admin}`, { disabled: true });
      await untilWaiting(testStore.store).finally(() => disabling.release());
      expect((await answer).body.code).to.equal('NO_ADMIN_LEFT');
    });

    it('USR-3 USR-5 an open session gets the new roles; disabling ends it, also if the user is enabled again', async () => {
      const userId = await addUser(testStore.store, 'Li', ['operator']);
      const session = signedInAs(ADMIN_TOKEN, userId);
      await ask('PUT', `/users/${userId}`, { roles: ['clerk'], disabled: false, reason: 'moved' });
      expect((await me(session, other)).body.roles).to.deep.equal(['viewer', 'clerk']);
      for (const disabled of [true, false]) {
        expect((await ask('PUT', `/users/${userId}`, { disabled })).status).to.equal(200);
        expect((await me(session, other)).status).to.equal(401);
      }
    });

    it('USR-3 USR-5 a new password from an admin ends the sessions of this user, but not that of the admin', async () => {
      const userId = await addUser(testStore.store, 'Li', ['clerk']);
      const session = signedInAs(ADMIN_TOKEN, userId);
      expect((await me(session, other)).status).to.equal(200);
      await ask('POST', `/users/${userId}/password`, { password: 'eight blue roofs', reason: 'forgotten' });
      expect([(await me(session, other)).status, (await me(browser)).status]).to.deep.equal([401, 200]);
    });

    it('USR-5 invalid names and passwords are refused with the reason', async () => {
      const account = { name: 'Wang', password: PASSWORD, roles: [] };
      for (const [wrong, pointer] of [
        [{ name: 'admin-token' }, '/name'],
        [{ name: 'console:Li' }, '/name'],
        [{ name: ' ' }, '/name'],
        [{ password: 'short' }, '/password'],
        [{ roles: ['root'] }, '/roles/0'],
      ] as const) {
        const { status, body } = await ask('POST', '/users', { ...account, ...wrong });
        expect([status, body.faults?.[0]?.pointer], JSON.stringify(wrong)).to.deep.equal([400, pointer]);
      }
      // This name differs from an existing one only in case and character width.
      expect((await ask('POST', '/users', { ...account, name: 'ｚｈａｏ' })).body.code).to.equal(
        'USER_EXISTS',
      );
    });

    it('USR-5 USR-3 after changing the password, the person stays signed in here and is signed out everywhere else', async () => {
      const wrong = await ask('POST', '/me/password', { currentPassword: 'x', password: 'eight blue roofs' });
      expect(wrong.body).to.include({ status: 403, code: 'WRONG_PASSWORD' });
      const change = { currentPassword: PASSWORD, password: 'eight blue roofs' };
      const answer = await ask('POST', '/me/password', change);
      expect(answer.status).to.equal(200);
      expect((await me(browser)).status).to.equal(401);
      expect((await me(cookieOf(answer))).body.name).to.equal('Zhao');
      expect((await listAudit(testStore.store)).at(-1)).to.deep.equal({
        actor: 'Zhao',
        action: 'USER_PASSWORD',
        target: 'Zhao',
        before: null,
        after: null,
        reason: null,
      });
      const { body } = await ask('POST', '/me/password', change, { authorization: `Bearer ${ADMIN_TOKEN}` });
      expect(body).to.include({ status: 409, code: 'NOT_A_USER' });
    });
  });

  it('USR-8 CON-4 changes of partners, keys, pauses and tasks are audited with the signed-in person and the reason', async () => {
    const { store } = testStore;
    const headers = signedInAs(ADMIN_TOKEN, await addUser(store, 'Qian', USER_ROLES));
    const expectAudited = async (
      route: string,
      action: string,
      target: string,
      body: Record<string, unknown> = {},
    ) => {
      const [method, path] = route.split(' ') as [string, string];
      const answer = await plane.ask(method, path, body, { headers });
      expect(answer.status, answer.text).to.be.below(300);
      expect((await listAudit(store)).at(-1), route).to.include({
        actor: 'Qian',
        action,
        target,
        reason: body.reason ?? null,
      });
      return answer.body;
    };
    const reason = 'agreed by phone';
    const partnerOrgId = '55';
    await expectAudited('POST /partners', 'PARTNER_CREATE', '55', {
      partnerOrgId,
      orgCode: 'A',
      name: 'A',
      paymentFlow: 'ENABLED',
    });
    await expectAudited('PUT /partners/55', 'PARTNER_CHANGE', '55', { tolerance: '1', reason });
    const key = await expectAudited('POST /partners/55/credentials', 'CREDENTIAL_CREATE', '55');
    await expectAudited(`POST /partners/55/credentials/${key.id}/revoke`, 'CREDENTIAL_REVOKE', '55', {
      reason,
    });
    await expectAudited('POST /snapshots', 'SNAPSHOT_CREATE', '55', {
      partnerOrgId,
      months: ['2026-01'],
      mode: 'CREATE',
    });
    await expectAudited('POST /full-refreshes', 'FULL_REFRESH', '55', { partnerOrgId, reason });
    for (const [path, subject, target] of [
      ['/partners/55', 'PARTNER', '55'],
      ['/stages/income-diff', 'STAGE', 'income-diff'],
      ['/retention', 'RETENTION', 'retention'],
    ] as const) {
      await expectAudited(`POST ${path}/pause`, `${subject}_PAUSE`, target, { reason });
      await expectAudited(`POST ${path}/resume`, `${subject}_RESUME`, target, { reason });
      expect((await listAudit(store)).at(-1)).to.deep.include({
        before: { paused: true },
        after: { paused: false },
      });
    }
    await makeTask(store, 'T');
    await expectAudited('POST /tasks/T/stop', 'TASK_STOP', 'T');
    await expectAudited('POST /tasks/T/resume', 'TASK_RESUME', 'T');
    await expectAudited('POST /tasks/T/cancel', 'TASK_CANCEL', 'T', { reason });
    await expectAudited('POST /tasks/run', 'TASK_RUN', 'bill-station T', {
      stage: 'bill-station',
      taskCode: 'T',
      reason,
    });
  });

  it('USR-4 an error message names the missing role in the reader’s language', async () => {
    const userId = await addUser(testStore.store, 'Li', ['admin']);
    const answer = await plane.askBare('/admin/api/v1/verifications', {
      method: 'POST',
      headers: { ...signedInAs(ADMIN_TOKEN, userId), 'accept-language': 'zh-CN' },
    });
    expect(answer.body.detail).to.equal('此操作需要“财务”角色，您没有该角色。请联系管理员授予。');
  });

  it('USR-9 people must give a reason for pausing, cancelling, releasing and voiding; programs need not', async () => {
    const userId = await addUser(testStore.store, 'Li', ['clerk', 'operator']);
    const release = { paymentOrderVersionId: '1', lockReleaseReason: 'ORDER_VOID' };
    const people = signedInAs(ADMIN_TOKEN, userId);
    const program = { authorization: `Bearer ${ADMIN_TOKEN}` };
    for (const [path, body, why] of [
      ['/stages/no-such-stage/pause', {}, { reason: 'the bank is closed' }],
      ['/partners/99/pause', {}, { reason: 'wrong amounts' }],
      ['/payment-orders/1/void', {}, { reason: 'wrong account' }],
      ['/lock-releases', release, { note: 'agreed' }],
    ] as const) {
      const codeOf = async (headers: Record<string, string>, given: object) => {
        const init = { method: 'POST', headers, body: JSON.stringify(given) };
        return (await plane.askBare(`/admin/api/v1${path}`, init)).body.code;
      };
      expect(await codeOf(people, body), path).to.equal('REASON_REQUIRED');
      expect(await codeOf(people, { ...body, reason: ' ' }), path).to.equal('REASON_REQUIRED');
      // The subjects do not exist. These codes show that the request has passed the check of the reason.
      for (const code of [await codeOf(people, { ...body, ...why }), await codeOf(program, body)])
        expect(code, path).to.be.oneOf([
          'NO_SUCH_ORDER',
          'BAD_RELEASE_IDENTITY',
          'NO_SUCH_STAGE',
          'NO_SUCH_PARTNER',
        ]);
    }
  });

  it('USR-9 giving up a selection needs no reason', async () => {
    const headers = signedInAs(ADMIN_TOKEN, await addUser(testStore.store, 'Li', ['clerk']));
    expect((await plane.ask('POST', '/payment-sessions/1/cancel', {}, { headers })).body).to.include({
      code: 'NO_SUCH_SESSION',
    });
  });

  it('USR-9 people must also give a reason for cancelling a task, pausing the retention, and pausing a partner with its terms', async () => {
    const headers = signedInAs(ADMIN_TOKEN, await addUser(testStore.store, 'Li', ['operator', 'admin']));
    for (const [method, path, body] of [
      ['POST', '/tasks/a/cancel', {}],
      ['POST', '/retention/pause', {}],
      ['PUT', '/partners/99', { paused: true }],
    ] as const)
      expect((await plane.ask(method, path, body, { headers })).body, path).to.include({
        status: 400,
        code: 'REASON_REQUIRED',
      });
  });

  // `expectCases` inserts the given rows, changed by the first part of each case, and expects the second part as the
  // result. In a change, `{}` keeps a row as it is, `[]` leaves it out, and a list gives several rows. The default
  // user is an active admin with id 1 and sign-in number 1.
  describe('each condition of the statements on users', () => {
    it('USR-3 USR-6 a disabled user has no rights and no password, and does not count as an admin', async () => {
      await expectCases(
        testStore.store,
        { user: {} },
        async (db) =>
          [await findActiveUser(db, '1'), await findUserPassword(db, '1'), await hasActiveAdmin(db)].map(
            Boolean,
          ),
        [
          [{}, [true, true, true]],
          [{ user: { roles: '["clerk"]' } }, [true, true, false]],
          [{ user: { disabled_time: EARLIER } }, [false, false, false]],
        ],
      );
    });

    it('USR-1 USR-10 a session ends when it expires or is ended, and the user’s other sessions stay', async () => {
      await expectCases(
        testStore.store,
        { user: {} },
        async (db) => {
          const durationsMs = { kept: 600_000, ended: 600_000, expired: 0 };
          for (const [secret, lastsMs] of Object.entries(durationsMs))
            await insertSession(db, { secret, userId: '1', lastsMs });
          await endSession(db, 'ended');
          return Promise.all(
            Object.keys(durationsMs).map(async (secret) => (await findSessionUser(db, secret)) !== null),
          );
        },
        [[{}, [true, false, false]]],
      );
    });

    it('USR-5 users are paged by name, disabled ones are found too, and a sign-in marks only its own user', async () => {
      const user = ['d', 'c', 'b', 'a'].map(
        (name, at) =>
          ({
            id: at + 1,
            name_key: name,
            disabled_time: EARLIER,
          }) satisfies Columns<typeof Users>,
      );
      await expectCases(
        testStore.store,
        {},
        async (db) => {
          await recordSignInTime(db, '2');
          const page = await listUsers(db, { afterKey: 'a', limit: 2 });
          return [
            page.flatMap((one) => [one.id, one.lastSignInTime !== null]),
            (await findUser(db, '3'))?.id,
            (await findUserByName(db, 'a'))?.id,
          ];
        },
        // The page has b (id 3) and c (id 2, signed in). Then come the results of the two look-ups.
        [[{ user }, [['3', false, '2', true], '3', '4']]],
      );
    });

    it('USR-3 a new password, disabling and enabling each end the sign-ins', async () => {
      await expectCases(
        testStore.store,
        { user: {} },
        async (tx) => {
          const user = (await tx.lock(ConsoleUser, '1'))!;
          return [
            () => user.changePassword('b'),
            () => user.setDisabled(true),
            () => user.setDisabled(false),
          ].map((change) => {
            change();
            // `lockedTime` is the database's time at which the row was locked.
            return `${user.signInNumber} ${user.passwordHash} ${user.disabledTime === user.lockedTime}`;
          });
        },
        [[{}, ['2 b false', '3 b true', '4 b false']]],
      );
    });

    it('USR-6 locking the users locks the last one too', async () => {
      const { store } = testStore;
      await addUser(store, 'First', []);
      const id = await addUser(store, 'Last', []);
      await withRollback(store, async (tx) => {
        await lockUsers(tx);
        const locking = store.many(sql`SELECT 1 FROM ${Users} WHERE ${Users.id} = ${id} FOR UPDATE NOWAIT`);
        expect(await locking.catch(isLockedElsewhere)).to.equal(true);
      });
    });

    it('USR-1 a session is stored as a hash with its duration, and replaces only the expired ones of its user', async () => {
      const s = alias(ConsoleSession);
      await withRollback(testStore.store, async (tx) => {
        await tx.change(sql`DELETE FROM ${s}`);
        await insertSession(tx, { secret: 'expired', userId: '1', lastsMs: 0 });
        await insertSession(tx, { secret: 'of another user', userId: '2', lastsMs: 0 });
        await insertSession(tx, { secret: 'abc', userId: '1', lastsMs: 90_000 });
        const rows = await tx.many(
          sql`SELECT ${pick(s, 'sessionDigest', 'createTime', 'expiresTime')} FROM ${s} ORDER BY ${s.userId}`,
        );
        expect(
          rows.map((row) => Date.parse(`${row.expiresTime}Z`) - Date.parse(`${row.createTime}Z`)),
        ).to.deep.equal([90_000, 0]);
        expect(rows[0]!.sessionDigest, 'SHA-256').to.match(/^ba7816bf/);
      });
    });

    it('USR-7 an attempt restarts the hour, and one that is too early gets the seconds to wait and is not counted', async () => {
      const { store } = testStore;
      const startMs = Date.now();
      await insertRow(store, WrongPasswords, {
        attempt_key: 'early',
        wrong_count: 6,
        update_time: new Date(startMs - 600_000),
      });
      await beginAttempt(store, 'early');
      await forgetAttempts(store, 'another key');
      const waitS = await beginAttempt(store, 'early');
      // The delay after the seventh wrong password is 10 s × 2².
      expect(waitS).to.be.within(40 - (Date.now() - startMs) / 1000, 40);
      const row = await store.one(
        sql`SELECT ${pick(WrongPasswords, 'wrongCount', 'updateTime')} FROM ${WrongPasswords}
             WHERE ${WrongPasswords.attemptKey} = 'early'`,
      );
      expect(row.wrongCount).to.equal(7);
      expect(Date.parse(`${row.updateTime}Z`)).to.be.above(startMs - 60_000);
      await forgetAttempts(store, 'early');
    });

    it('USR-7 wrong passwords are forgotten after an hour', async () => {
      const ago = (minutes: number) =>
        ({ update_time: new Date(Date.now() - minutes * 60_000) }) satisfies Columns<typeof WrongPasswords>;
      await expectCases(testStore.store, { attempt: {} }, (db) => forgetOldAttempts(db, 1), [
        [{ attempt: ago(58) }, 0],
        [{ attempt: [ago(61), { ...ago(61), attempt_key: 'b' }] }, 1],
      ]);
      for (const [minutes, mustWait] of [
        [58, true],
        [61, false],
      ] as const) {
        const name = `${minutes} minutes ago`;
        await insertRow(testStore.store, WrongPasswords, {
          attempt_key: name,
          wrong_count: 20,
          ...ago(minutes),
        });
        expect(await beginAttempt(testStore.store, name)).to.equal(null);
        expect((await beginAttempt(testStore.store, name)) !== null, name).to.equal(mustWait);
        await forgetAttempts(testStore.store, name);
      }
    });
  });
});
