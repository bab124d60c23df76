/**
 * A browser signs in at a real provider. Two API processes stand behind one address: the second gets the return from the
 * provider, and the first everything else.
 */

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { readConfig } from '../../config/config.ts';
import { usersCommand } from '../../src/cli/commands/users.ts';
import { type Running, startRooftally } from '../../src/main.ts';
import { LoginIdentity } from '../../src/store/entities/user.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { saveIdentity } from '../../src/store/users/identities.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { addUser, asClientOf, PASSWORD, sendFirstAccountForm } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { collectBrowserErrors, settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Audits, Users } from '../support/database/tables.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { makeSigningKey, startLoginProvider } from '../support/servers/login-provider.ts';
import { startReceiver } from '../support/servers/receivers.ts';
import { runCommand } from '../support/system/commands.ts';
import { ADMIN_TOKEN, askControlOrThrow, until } from '../support/system/rooftally.ts';

const ME = '/admin/api/v1/me';
const WAIT_MS = 90_000;

describe('the company login', function () {
  this.timeout(600_000);
  let database: TestStore;
  let provider: Awaited<ReturnType<typeof startLoginProvider>>;
  let processes: Running[] = [];
  /** If set, it gets all requests. */
  let restarted: Running | undefined;
  let url: string;
  let adminId: string;
  let log = '';
  /** These replace parameters of the browser's return from the provider. */
  let changedReturn: Record<string, string> = {};
  let lastReturn: URL;
  const prefix = `test-${randomBytes(6).toString('hex')}`;

  const balancer = createServer((request, response) => {
    const isReturn = request.url!.includes('/company/callback');
    const target = new URL((restarted ?? processes[isReturn ? 1 : 0]!).address + request.url);
    if (isReturn) {
      lastReturn = new URL(url + request.url);
      for (const [name, value] of Object.entries(changedReturn)) target.searchParams.set(name, value);
    }
    const options = { method: request.method, headers: request.headers, agent: false };
    const sent = forward(target, options, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
    );
    request.pipe(sent).on('error', () => response.destroy());
  });
  const servers = () => ({
    DATABASE_URL: database.databaseUrl,
    REDIS_URL: getStack().redisUrl,
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
  });
  const start = (settings: object = {}) =>
    startRooftally({
      config: readConfig({
        ...servers(),
        ROOFTALLY_REDIS_PREFIX: prefix,
        ROOFTALLY_PORT: '0',
        ROOFTALLY_DRAIN_MS: '0',
        ROOFTALLY_LOG_LEVEL: 'debug',
        ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
        ...provider.settings,
        ...settings,
      }),
      roles: 'ROOFTALLY_WEBHOOKS' in settings ? ['api', 'scheduler'] : ['api'],
      logTo: {
        write: (line: string) => {
          log += line;
        },
      },
    });

  before(async () => {
    await getBrowser();
    database = await openTestStore();
    await once(balancer.listen(0, '127.0.0.1'), 'listening');
    url = `http://127.0.0.1:${(balancer.address() as AddressInfo).port}`;
    provider = await startLoginProvider(url);
    processes = await Promise.all([start(), start()]);
  });
  beforeEach(async () => {
    for (const table of [Users, Audits, alias(LoginIdentity)])
      await database.store.change(sql`DELETE FROM ${table}`);
    adminId = await addUser(database.store, 'admin', ['admin']);
    [provider.quirks, changedReturn, log] = [{}, {}, ''];
  });
  afterEach(async () => {
    await closeContexts();
    await restarted?.stop();
    restarted = undefined;
  });
  after(async () => {
    balancer.close().closeAllConnections();
    provider.close();
    await Promise.all(processes.map((process) => process.stop()));
    await database.drop();
  });

  async function openWindow(locale = 'en-GB'): Promise<Page> {
    const context = await (await getBrowser()).newContext({ locale, baseURL: url, reducedMotion: 'reduce' });
    context.setDefaultTimeout(WAIT_MS);
    return context.newPage();
  }
  const begin = (page: Page, next = ME) => page.goto(`/admin/login/company?next=${encodeURIComponent(next)}`);
  const sees = (page: Page, name: string) => page.getByRole('heading', { name }).waitFor();
  const statusOf = async (page: Page) => (await page.request.get(ME)).status();
  const identities = async () => (await askControlOrThrow(url, 'GET', '/identities')).items;
  /** Only a person gives access (USR-23), so these requests have a token of the admin. */
  async function askAsAdmin(method: string, path: string, body: object) {
    const client = await asClientOf(database.store, adminId);
    return fetch(`${url}/admin/api/v1${path}`, { ...client, method, body: JSON.stringify(body) });
  }
  const codeOf = async (method: string, path: string, body: object) =>
    ((await (await askAsAdmin(method, path, body)).json()) as { code?: string }).code;
  const decide = async (path: string, body: object) =>
    expect((await askAsAdmin('POST', path, body)).status, path).to.equal(200);
  const sendPassword = (name: string, password = PASSWORD) =>
    fetch(`${url}/admin/login`, {
      method: 'POST',
      redirect: 'manual',
      body: new URLSearchParams({ name, password }),
    });

  async function typeAtProvider(page: Page, subject: string, name = ''): Promise<void> {
    await page.getByLabel('Subject').fill(subject);
    await page.getByLabel('Name').fill(name);
    await page.getByRole('button', { name: 'Sign in' }).click();
  }
  async function addWaiting(subject: string, issuer = `${provider.settings.ROOFTALLY_OIDC_ISSUER}/`) {
    return (await saveIdentity(database.store, { issuer, subject, name: null, email: null })).id;
  }
  /** A user "clerk" with a password and the subject "s-1", who has signed in at the provider. */
  async function signInClerk() {
    const userId = await addUser(database.store, 'clerk', ['clerk']);
    const id = await addWaiting('s-1');
    await decide(`/identities/${id}/bind`, { userName: 'clerk' });
    const page = await openWindow();
    await begin(page);
    await typeAtProvider(page, 's-1', 'clerk');
    await page.waitForURL(ME);
    return { page, userId, id };
  }

  it('SSO-2 SSO-3 a new person waits, and an admin rejects, admits, unbinds and binds in the console', async () => {
    const person = await openWindow('zh-CN');
    await person.goto('/console/account');
    expect(await findAccessibilityProblems(person)).to.deep.equal([]);
    await person.getByRole('link', { name: '使用企业账号登录' }).click();
    await typeAtProvider(person, 's-1', '出纳');
    await sees(person, '等待管理员开通');
    await person.getByText(`编号 ${(await identities())[0]!.id}`).waitFor();
    expect(await statusOf(person)).to.equal(401);

    await addUser(database.store, '会计', ['clerk']);
    const admin = await openWindow('zh-CN');
    const browserErrors = collectBrowserErrors(admin);
    await admin.goto('/console/users');
    await admin.getByText('使用密码登录').click();
    await signIn(admin, 'admin');
    const dialog = admin.getByRole('dialog');
    const decide = async (state: string, name: string, fill: () => Promise<void>) => {
      await admin.getByTitle(state).click();
      await admin.getByRole('button', { name }).click();
      await fill();
      await dialog.getByRole('button', { name }).click();
      await dialog.waitFor({ state: 'hidden' });
    };
    const giveReason = () => dialog.getByLabel('原因').fill('已核对');
    await admin.getByRole('cell', { name: '出纳' }).waitFor();
    await settle(admin);
    expect(await findAccessibilityProblems(admin)).to.deep.equal([]);
    await decide('待开通', '拒绝开通', giveReason);
    await person.reload();
    await sees(person, '管理员已拒绝开通');
    expect(await statusOf(person)).to.equal(401);

    await decide('已拒绝', '开通新用户', () => dialog.getByRole('checkbox', { name: /^财务/ }).check());
    await person.getByRole('link', { name: '重新检查' }).click();
    await sees(person, '我的账号');
    await person.getByText('企业登录').waitFor();
    expect(await person.getByRole('button', { name: '修改密码' }).count()).to.equal(0);
    expect(await (await person.request.get(ME)).json()).to.deep.include({
      name: '出纳',
      roles: ['viewer', 'clerk'],
    });
    // The open console would go to the sign-in page by itself.
    await person.goto(ME);

    await decide('已绑定', '解除绑定', giveReason);
    expect(await statusOf(person)).to.equal(401);
    await decide('待开通', '绑定已有用户', async () => {
      await dialog.getByRole('combobox').click();
      await admin.getByTitle('会计', { exact: true }).click();
      await giveReason();
    });
    await begin(person);
    await person.getByText('"name":"会计"').waitFor();
    const audit = await listAudit(database.store);
    expect(audit.map(({ actor, action }) => `${actor} ${action}`)).to.deep.equal([
      'admin SIGN_IN',
      'admin IDENTITY_REJECT',
      'admin USER_CREATE',
      'admin USER_BIND',
      '出纳 SIGN_IN',
      'admin USER_UNBIND',
      'admin USER_BIND',
      '会计 SIGN_IN',
    ]);
    expect(audit.at(-1)!.after).to.include({ subject: 's-1' });
    expect(browserErrors).to.deep.equal([]);
  });

  it('SSO-1 a wrong state, nonce, issuer, audience, time, signature or code gives no session, and the log has no secret', async () => {
    const { page } = await signInClerk();
    const used = lastReturn;
    const code = used.searchParams.get('code')!;
    const otherIssuer = `${provider.settings.ROOFTALLY_OIDC_ISSUER}/other`;
    await page.context().clearCookies({ name: /^rooftally/ });
    expect((await page.goto(used.href))!.status(), 'without an attempt').to.equal(400);
    for (const [quirks, parameters, status] of [
      [{}, { state: 'other' }, 400],
      [{}, { iss: otherIssuer }, 401],
      [{ claims: { nonce: 'other' } }, {}, 401],
      [{ claims: { nonce: undefined } }, {}, 401],
      [{ claims: { iss: otherIssuer } }, {}, 401],
      [{ claims: { aud: 'other' } }, {}, 401],
      [{ claims: { exp: 1 } }, {}, 401],
      [{ claims: { nbf: 9e9 } }, {}, 401],
      [{ metadata: { id_token_signing_alg_values_supported: ['ES256'] } }, {}, 401],
      [{ claims: { sub: 's'.repeat(256) } }, {}, 401],
      [{ claims: {}, signingKey: makeSigningKey() }, {}, 401],
      [{ metadata: { issuer: otherIssuer } }, {}, 503],
      [{}, { code }, 401],
    ] as const) {
      [provider.quirks, changedReturn] = [quirks, parameters];
      const answer = await begin(page);
      expect([answer!.status(), await statusOf(page)], JSON.stringify([quirks, parameters])).to.deep.equal([
        status,
        401,
      ]);
    }
    for (const cause of ['aud', 'invalid_grant', 'nbf', 'alg', 'JWT signature verification failed'])
      expect(log).to.contain(`failed (${cause})`);
    // Every ID token begins with "eyJhbGci".
    for (const secret of [code, provider.settings.ROOFTALLY_OIDC_CLIENT_SECRET, 'eyJhbGci'])
      expect(log).to.not.contain(secret);
  });

  it('SSO-1 a sign-in ends on our own pages, and a cancelled one is explained', async () => {
    const { page } = await signInClerk();
    for (const next of [
      provider.settings.ROOFTALLY_OIDC_ISSUER,
      url.replace('http:', ''),
      '/console/../docs',
    ]) {
      const answer = await page.request.get('/admin/login/company', { params: { next } });
      expect(answer.headers().refresh, next).to.equal('0; url=/console/');
    }
    await page.goto('/admin/login/company?other');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await sees(page, 'Single sign-on has failed');
  });

  it('SSO-1 a setting chooses the client authentication if the provider lists none', async () => {
    const { page } = await signInClerk();
    provider.quirks = { metadata: { token_endpoint_auth_methods_supported: undefined }, refusesBasic: true };
    await page.context().clearCookies({ name: /^rooftally/ });
    expect((await begin(page))!.status()).to.equal(401);
    restarted = await start({ ROOFTALLY_OIDC_CLIENT_AUTH: 'client_secret_post' });
    await begin(page);
    await page.waitForURL(ME);
  });

  it('SSO-2 only issuer and subject name a user, and the provider gives no roles', async () => {
    const { page, userId } = await signInClerk();
    provider.quirks = {
      claims: { name: 'admin', email: 'other@example.com', roles: ['admin'] },
      metadata: { token_endpoint_auth_methods_supported: ['client_secret_basic'] },
    };
    await page.context().clearCookies({ name: /^rooftally/ });
    await begin(page);
    await page
      .getByText(JSON.stringify({ name: 'clerk', roles: ['viewer', 'clerk'], duty: null, userId }))
      .waitFor();

    await page.context().clearCookies({ name: /^rooftally/ });
    const ofOtherIssuer = await addWaiting('s-2', 'https://former.example/');
    await decide(`/identities/${ofOtherIssuer}/bind`, { userName: 'clerk' });
    for (const [sub, name] of [
      ['s-2', 'clerk'],
      ['S-1', 'admin'],
      ['s-1 ', '<b>clerk</b>'],
    ] as const) {
      provider.quirks = { claims: { sub, name, email: 'other@example.com' } };
      await begin(page);
      await sees(page, 'Waiting for an admin');
      expect(await page.locator('.identity').textContent()).to.contain(name);
      expect(await statusOf(page), sub).to.equal(401);
    }
  });

  it('SSO-2 USR-3 USR-10 signing out and disabling end a session, and somebody else can sign in', async () => {
    const { page, userId } = await signInClerk();
    const cookies = await page.context().cookies();
    await page.request.post('/admin/logout');
    await page.context().addCookies(cookies);
    expect(await statusOf(page)).to.equal(401);
    await begin(page);
    await page.waitForURL(ME);
    await askControlOrThrow(url, 'PUT', `/users/${userId}`, { disabled: true });
    await begin(page);
    await sees(page, 'Your user is disabled');
    expect(await statusOf(page)).to.equal(401);
    await page.getByRole('link', { name: 'Sign in as somebody else' }).click();
    await typeAtProvider(page, 's-2');
    await sees(page, 'Waiting for an admin');
  });

  it('SSO-3 an identity has one user, and a user one identity, also with requests at the same time', async () => {
    const [one, same, other] = await Promise.all(['s-1', 's-1', 's-2'].map((subject) => addWaiting(subject)));
    expect(same).to.equal(one);
    const admit = (userName: string) => codeOf('POST', `/identities/${one}/admit`, { userName, roles: [] });
    expect(await admit('ADMIN')).to.equal('USER_EXISTS');
    expect(await Promise.all([admit('a'), admit('b')])).to.have.members([undefined, 'WRONG_IDENTITY_STATE']);
    const { userName } = (await identities()).find(({ id }) => id === one)!;
    expect(await codeOf('POST', `/identities/${other}/bind`, { userName })).to.equal('USER_ALREADY_BOUND');
    expect(await codeOf('POST', `/identities/${other}/unbind`, {})).to.equal('WRONG_IDENTITY_STATE');
    expect(await codeOf('POST', `/identities/${one}/reject`, {})).to.equal('WRONG_IDENTITY_STATE');
    expect(await codeOf('POST', '/identities/999999/reject', {})).to.equal('NO_SUCH_IDENTITY');
    expect((await sendPassword(userName!, '')).status).to.equal(401);
  });

  it('SSO-3 the command makes the same decisions', async () => {
    const id = await addWaiting('s-1');
    for (const [args, shown] of [
      ['identities', 'Waiting -'],
      [`reject ${id}`, 'Rejected -'],
      [`admit ${id} cashier --roles clerk`, 'Linked cashier'],
      [`unbind ${id}`, 'Waiting -'],
      [`bind ${id} admin`, 'Linked admin'],
    ])
      expect((await runCommand(usersCommand(), args, servers())).lines.at(-1)).to.contain(`${id} ${shown}`);
  });

  it('SSO-4 turning passwords off ends their sessions, and only those', async () => {
    const { page } = await signInClerk();
    const answers = [await sendPassword('clerk'), await sendPassword('admin')];
    restarted = await start({ ROOFTALLY_EMERGENCY_ADMIN: 'admin' });
    for (const answer of answers) {
      const headers = { cookie: answer.headers.getSetCookie()[0]!.split(';')[0]! };
      expect((await fetch(processes[0]!.address + ME, { headers })).status).to.equal(200);
      expect((await fetch(url + ME, { headers })).status).to.equal(401);
    }
    expect([await statusOf(page), (await sendPassword('clerk')).status]).to.deep.equal([200, 401]);
    const data = { currentPassword: PASSWORD, password: PASSWORD };
    const change = await page.request.post(`${ME}/password`, { data, headers: { origin: url } });
    expect((await change.json()).code).to.equal('PASSWORDS_OFF');
    const { items } = await askControlOrThrow(url, 'GET', '/users');
    expect(items.map((user) => user.signInMethods)).to.deep.equal([['PASSWORD'], ['COMPANY_LOGIN']]);

    await restarted.stop();
    restarted = await start({ ROOFTALLY_OIDC_ISSUER: `${provider.settings.ROOFTALLY_OIDC_ISSUER}/other` });
    expect(await statusOf(page), 'with another issuer').to.equal(401);
  });

  it('SSO-5 SSO-6 without the provider, a process starts, sessions go on, and the emergency admin is reported', async () => {
    const clerk = await signInClerk();
    const receiver = await startReceiver('json');
    try {
      provider.quirks = { downAt: '/' };
      restarted = await start({
        ROOFTALLY_EMERGENCY_ADMIN: 'Admin',
        ROOFTALLY_WEBHOOKS: `own=json:${receiver.webhook.url}`,
        ROOFTALLY_WEBHOOK_SECRETS: `own:${receiver.webhook.secret}`,
      });
      expect(await statusOf(clerk.page)).to.equal(200);
      expect((await sendPassword('admin', 'wrong')).status).to.equal(401);
      const page = await openWindow();
      await begin(page, '/console/users');
      await sees(page, 'Single sign-on is not available');
      await page.getByRole('link', { name: 'Back to the sign-in' }).click();
      await page.getByText('Emergency sign-in').click();
      await signIn(page, 'admin');
      await page.getByText(/Last emergency sign-in: .*\d/).waitFor();
      const { body } = await until('the message', WAIT_MS, async () => receiver.received[0] ?? null);
      expect(body.type).to.equal('user.emergency_sign_in');
      expect(body.data.text).to.contain('admin 用密码登录了 1 次');
      expect(body.data.signIns[0]).to.include({ user: 'admin', clientAddress: '127.0.0.1' });
      expect(log).to.contain('the emergency admin has signed in');
    } finally {
      await receiver.close();
    }
    provider.quirks = { downAt: '/token' };
    await begin(clerk.page);
    await sees(clerk.page, 'Single sign-on has failed');
    // UserInfo is not needed.
    provider.quirks = { downAt: '/me' };
    await clerk.page.reload();
    await clerk.page.waitForURL(ME);
  });

  it('SSO-6 the last admin with a password stays, and a wrong emergency admin is named', async () => {
    await decide(`/identities/${await addWaiting('s-1')}/admit`, {
      userName: 'second',
      roles: ['admin'],
    });
    expect(await codeOf('PUT', `/users/${adminId}`, { disabled: true })).to.equal('NO_ADMIN_LEFT');
    restarted = await start({ ROOFTALLY_EMERGENCY_ADMIN: 'second' });
    expect(log).to.contain('names no active admin with a password');
    expect((await askControlOrThrow(url, 'GET', '/company-login')).emergencyAdmin).to.include({
      isReady: false,
    });
  });

  it('SSO-6 USR-11 on an empty database, the provider makes no admin; the link makes the emergency admin, who stays', async () => {
    await database.store.change(sql`DELETE FROM ${Users}`);
    restarted = await start({ ROOFTALLY_EMERGENCY_ADMIN: 'rescue' });
    const page = await openWindow();
    await begin(page);
    await typeAtProvider(page, 'rescue', 'rescue');
    await sees(page, 'Waiting for an admin');
    const link = url + restarted.firstAccountPath;
    expect((await sendFirstAccountForm(link, { name: 'other', password: PASSWORD })).status).to.equal(422);
    expect((await sendFirstAccountForm(link, { name: 'rescue', password: PASSWORD })).status).to.equal(303);
    expect((await listAudit(database.store)).map(({ action }) => action)).to.include('EMERGENCY_SIGN_IN');
    const { id } = (await askControlOrThrow(url, 'GET', '/users')).items[0]!;
    adminId = await addUser(database.store, 'second', ['admin']);
    for (const change of [{ disabled: true }, { roles: ['clerk'] }])
      expect(await codeOf('PUT', `/users/${id}`, change)).to.equal('EMERGENCY_ADMIN');
  });

  it('SSO-1 RUN-3 incomplete or unsafe settings are refused', () => {
    const read = (settings: object) => () => readConfig({ ...servers(), ...settings });
    for (const name of Object.keys(provider.settings))
      expect(read({ ...provider.settings, [name]: '' })).to.throw(`needs ${name}`);
    expect(read({ ROOFTALLY_EMERGENCY_ADMIN: 'admin' })).to.throw('needs ROOFTALLY_OIDC_ISSUER');
    expect(read({ ...provider.settings, ROOFTALLY_EMERGENCY_ADMIN: 'a,b' })).to.throw('one user');
    for (const issuer of [
      'login.example',
      'http://login.example',
      'https://a:b@login.example',
      'https://login.example/.well-known/openid-configuration',
    ])
      expect(read({ ...provider.settings, ROOFTALLY_OIDC_ISSUER: issuer }), issuer).to.throw(
        'must look like',
      );
  });
});
