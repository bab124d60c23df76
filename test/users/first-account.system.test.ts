/** Two API processes without an admin token share an empty database. */

import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { readConfig } from '../../config/config.ts';
import { createFirstUser, findFirstUserObstacle } from '../../src/actions/users/user-accounts.ts';
import { type Running, startRooftally } from '../../src/main.ts';
import { insertImport } from '../../src/store/imports/imports.ts';
import { pick, sql } from '../../src/store/statement.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { addUser, PASSWORD, sendFirstAccountForm } from '../support/api/users.ts';
import { openTestStore, type TestStore, withRollback } from '../support/database/database.ts';
import {
  ConsoleSessions,
  Credentials,
  Partners,
  ProjectCompanies,
  PropStations,
  Users,
} from '../support/database/tables.ts';
import { insertRow, makePartner } from '../support/rows/factory.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { until } from '../support/system/rooftally.ts';
import { serve, spawnRooftally, untilStarted } from '../support/system/served.ts';

describe('the first account', () => {
  let testStore: TestStore;
  let one: Running;
  let other: Running;
  let log = '';
  const prefix = `test-${randomBytes(6).toString('hex')}`;
  const environment = () => ({
    DATABASE_URL: testStore.databaseUrl,
    REDIS_URL: getStack().redisUrl,
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    ROOFTALLY_REDIS_PREFIX: prefix,
    ROOFTALLY_PORT: '0',
    ROOFTALLY_DRAIN_MS: '0',
  });
  const logTo = {
    write: (line: string) => {
      log += line;
    },
  };
  const startApi = () => startRooftally({ config: readConfig(environment()), roles: ['api'], logTo });
  /** The link that `one` has printed, at the address of this process. */
  const linkAt = ({ address }: Running) => address + one.firstAccountPath;
  const cookieOf = (answer: Response) => ({ cookie: answer.headers.getSetCookie()[0]!.split(';')[0]! });
  const userNames = async () =>
    (await testStore.store.many(sql`SELECT ${pick(Users, 'name')} FROM ${Users}`)).map(({ name }) => name);

  before(async () => {
    testStore = await openTestStore();
    [one, other] = await Promise.all([startApi(), startApi()]);
  });
  beforeEach(async () => {
    for (const table of [Users, ConsoleSessions]) await testStore.store.change(sql`DELETE FROM ${table}`);
  });
  after(async () => {
    await Promise.all([one.stop(), other.stop()]);
    await testStore.drop();
  });

  it('USR-11 `serve` prints the same link as every other process, at the public address and at any log level', async () => {
    const settings = { ROOFTALLY_PUBLIC_URL: 'https://rooftally.example' };
    const served = serve({ ...environment(), ...settings, ROOFTALLY_LOG_LEVEL: 'silent' }, 'api');
    try {
      const printed = async () => /https\S+(?=\n)/.exec(served.output())?.[0] ?? null;
      const link = await until('the link', 90_000, printed, async () => served.output());
      expect(link).to.equal(`https://rooftally.example${one.firstAccountPath}`);
      expect(other.firstAccountPath).to.equal(one.firstAccountPath);
    } finally {
      served.child.kill();
      await served.exited;
    }
  });

  it('USR-11 the link creates a user with all roles, who is signed in at every process; the audit records it', async () => {
    const answer = await sendFirstAccountForm(linkAt(other), { name: ' 王会计 ', password: PASSWORD });
    expect([answer.status, answer.headers.get('location')]).to.deep.equal([303, '/console/']);
    const me = await fetch(`${one.address}/admin/api/v1/me`, { headers: cookieOf(answer) });
    expect(await me.json()).to.deep.include({
      name: '王会计',
      roles: ['viewer', 'clerk', 'cashier', 'operator', 'admin'],
    });
    const audit = (await listAudit(testStore.store)).filter(({ actor }) => actor === '王会计');
    expect(audit.map(({ action }) => action)).to.deep.equal(['USER_CREATE', 'SIGN_IN']);
  });

  it('USR-11 of several uses at the same time, one wins', async () => {
    const answers = await Promise.all(
      [one, other, one, other].map((at, index) =>
        sendFirstAccountForm(linkAt(at), { name: `user ${index}`, password: PASSWORD }),
      ),
    );
    const statuses = answers.map(({ status }) => status);
    expect(statuses.toSorted()).to.deep.equal([303, 410, 410, 410]);
    expect(await userNames()).to.deep.equal([`user ${statuses.indexOf(303)}`]);
  });

  it('USR-11 once any user exists, the link is refused and no longer printed', async () => {
    await addUser(testStore.store, 'Li', ['admin']);
    expect((await fetch(linkAt(one))).status).to.equal(410);
    expect((await sendFirstAccountForm(linkAt(one), { name: 'Wu', password: PASSWORD })).status).to.equal(
      410,
    );
    expect(await userNames()).to.deep.equal(['Li']);
    const later = await startApi();
    await later.stop();
    expect(later.firstAccountPath).to.equal(null);
  });

  it('USR-11 a wrong link, a wrong entry and a form of another site create nobody, and the page says why', async () => {
    const link = linkAt(one);
    const fields = { name: 'Li', password: PASSWORD };
    for (const wrong of [link.slice(0, -1), link.split('?')[0]!]) {
      expect((await fetch(wrong)).status).to.equal(403);
      expect((await sendFirstAccountForm(wrong, fields)).status).to.equal(403);
    }
    for (const [change, headers, status, text] of [
      [{ passwordAgain: 'something else' }, {}, 422, 'not the same'],
      [{ password: 'short' }, { 'accept-language': 'zh-CN' }, 422, '密码为 10 至 200 个字符'],
      [{ name: '"><b>' }, {}, 422, 'value="&quot;&gt;&lt;b&gt;"'],
      [{}, { origin: 'http://elsewhere.example' }, 403, 'another site'],
    ] as const) {
      const answer = await sendFirstAccountForm(link, { ...fields, ...change }, headers);
      expect(answer.status, text).to.equal(status);
      expect(await answer.text()).to.contain(text);
    }
    expect(await userNames()).to.deep.equal([]);
  });

  it('USR-11 the code is neither in the log nor in `Referer`; the sign-in page says where the link is', async () => {
    const code = new URL(linkAt(one)).searchParams.get('code')!;
    log = '';
    const page = await fetch(linkAt(one), { headers: { 'accept-language': 'zh-CN' } });
    expect(await page.text()).to.contain('创建第一个账户');
    expect(page.headers.get('referrer-policy')).to.equal('strict-origin');
    await until('the request in the log', 10_000, async () => log.includes('/admin/first-account') || null);
    expect(log).not.to.contain(code);
    const signIn = await (await fetch(`${one.address}/console/`)).text();
    expect(signIn).to.contain('npm start').and.not.to.contain(code).and.not.to.contain('<input');
  });

  it('USR-12 without an admin token, people sign in, make changes and sign out', async () => {
    await addUser(testStore.store, 'Li', ['admin']);
    const post = (path: string, init: RequestInit) =>
      fetch(one.address + path, { method: 'POST', redirect: 'manual', ...init });
    const signedIn = await post('/admin/login', {
      body: new URLSearchParams({ name: 'Li', password: PASSWORD }),
    });
    const headers = { ...cookieOf(signedIn), origin: one.address, 'content-type': 'application/json' };
    const body = JSON.stringify({ name: 'Wu', password: PASSWORD, roles: ['clerk'] });
    expect((await post('/admin/api/v1/users', { headers, body })).status).to.equal(201);
    await post('/admin/logout', { headers });
    expect((await fetch(`${other.address}/admin/api/v1/me`, { headers })).status).to.equal(401);
  });

  it('USR-11 once there is business data, the link is refused and no longer printed, and a command creates the first user', async () => {
    await makePartner(testStore.store);
    const served = serve(environment(), 'api');
    try {
      const form = await sendFirstAccountForm(linkAt(one), { name: 'Wu', password: PASSWORD });
      for (const answer of [await fetch(linkAt(one)), form]) {
        expect(answer.status).to.equal(410);
        expect(await answer.text()).to.contain('rooftally users add');
      }
      expect(await createFirstUser(testStore.store, { name: 'Wu', password: PASSWORD })).to.equal(null);
      expect(await userNames()).to.deep.equal([]);
      await untilStarted(served);
      const advice = await until('the advice', 10_000, async () =>
        /rooftally (users add .*)\n/.exec(served.output()),
      );
      expect(served.output()).not.to.contain('first-account');
      const added = spawnRooftally(advice[1]!.replace('<name>', 'Wu').split(' '), environment(), PASSWORD);
      expect(await added.exited, added.output()).to.equal(0);
      expect(await userNames()).to.deep.equal(['Wu']);
    } finally {
      served.child.kill();
      await served.exited;
      for (const table of [Credentials, Partners]) await testStore.store.change(sql`DELETE FROM ${table}`);
    }
  });

  it('USR-11 a station, a project company or an uploaded file is business data too', async () => {
    const upload = {
      kind: 'stations',
      partnerOrgId: '0',
      paymentOrderId: null,
      fileName: null,
      createdBy: 'a',
      isAdminToken: 1,
    } as const;
    for (const make of [
      (tx: Transaction) => insertRow(tx, PropStations, { id: '1', station_no: 'A-1', name: '' }),
      (tx: Transaction) => insertRow(tx, ProjectCompanies, { id: '1', name: '示例公司' }),
      (tx: Transaction) => insertImport(tx, upload),
    ])
      await withRollback(testStore.store, async (tx) => {
        expect(await findFirstUserObstacle(tx)).to.equal(null);
        await make(tx);
        expect(await findFirstUserObstacle(tx)).to.equal('hasData');
      });
  });
});
