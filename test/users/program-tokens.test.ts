/** Tokens for programs. `plane` has an admin token; `other` is a second process that has none. */
import { expect } from 'chai';
import { changeUser } from '../../src/actions/users/user-accounts.ts';
import { loadConsoleSecret } from '../../src/api/access/console-secret.ts';
import { PROGRAM_TOKEN_PREFIX } from '../../src/domain/users/program-token.ts';
import type { UserRole } from '../../src/domain/users/user-role.ts';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { ProgramToken } from '../../src/store/entities/user.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import { addUser, PASSWORD, signedInAs } from '../support/api/users.ts';
import type { TestStore } from '../support/database/database.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';

describe('control: program tokens', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let other: ControlPlane;
  let asLin: RequestInit;

  before(async () => {
    testStore = await openToyStore();
    const { engine } = makeEngine(testStore.store);
    plane = await startControlPlane({ engine });
    const consoleSecret = await loadConsoleSecret(testStore.store);
    other = await startControlPlane({ engine, adminToken: undefined, consoleSecret });
    asLin = { headers: signedInAs(ADMIN_TOKEN, await addUser(testStore.store, 'Lin', ['admin'])) };
  });
  after(async () => {
    for (const one of [plane, other]) await one.close();
    await testStore.drop();
  });

  const create = async (roles: UserRole[], creator = asLin) =>
    (await plane.ask('POST', '/program-tokens', { name: 'billing', roles }, creator)).body;
  const bearer = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });
  const showMe = (token: string) => other.ask('GET', '/me', undefined, bearer(token));

  it('USR-19 USR-12 a token has its roles and no others, and the audit names it with its creator', async () => {
    const { token } = await create(['operator']);
    expect((await showMe(token)).body).to.deep.include({
      name: 'Lin/billing',
      roles: ['viewer', 'operator'],
    });
    expect((await plane.ask('POST', '/users', {}, bearer(token))).body.code).to.equal('ROLE_MISSING');
    // A program needs no reason.
    expect((await plane.ask('POST', '/retention/pause', {}, bearer(token))).status).to.equal(200);
    const [created, paused] = (await listAudit(testStore.store)).slice(-2);
    expect(created).to.include({ actor: 'Lin', action: 'PROGRAM_TOKEN_CREATE', target: 'Lin/billing' });
    expect(paused).to.include({ actor: 'Lin/billing' });
    expect((await showMe(`${token}x`)).status).to.equal(401);
  });

  const createWith = async (rights: object) =>
    (await plane.ask('POST', '/program-tokens', { name: 'erp', ...rights }, asLin)).body;

  it('USR-24 a token has either roles or one duty', async () => {
    const { token } = await createWith({ duty: 'platform' });
    expect((await showMe(token)).body).to.deep.include({ name: 'Lin/erp', roles: [], duty: 'platform' });
    expect((await showMe((await create(['clerk'])).token)).body.duty).to.equal(null);
    for (const rights of [{}, { duty: 'platform', roles: ['clerk'] }, { duty: ['platform', 'approval'] }])
      expect((await createWith(rights)).code, JSON.stringify(rights)).to.equal('MALFORMED_BODY');
  });

  it('USR-26 a limited token is not made while an older release may run, and 0.7.0 would not accept it', async () => {
    const allowed = alias(AllowedRelease);
    await testStore.store.change(insertInto(AllowedRelease, { name: '0.7.0' }));
    try {
      expect((await createWith({ duty: 'treasury' })).code).to.equal('OLDER_RELEASE_RUNS');
      expect((await createWith({ roles: ['clerk'] })).state).to.equal('VALID');
    } finally {
      await testStore.store.change(sql`DELETE FROM ${allowed} WHERE ${allowed.name} = '0.7.0'`);
    }
    // That release looks a token up only if it has the usual prefix.
    const { token } = await createWith({ duty: 'treasury' });
    expect(token.startsWith(PROGRAM_TOKEN_PREFIX)).to.equal(false);
    expect((await showMe(token.replace(/^rooftally_[a-z]+_/, PROGRAM_TOKEN_PREFIX))).status).to.equal(401);
  });

  it('USR-19 a token is shown once, and is stored nowhere', async () => {
    const { token } = await create([]);
    const everything = [
      (await plane.ask('GET', '/program-tokens')).body,
      await testStore.store.many(sql`SELECT * FROM ${alias(ProgramToken)}`),
      await listAudit(testStore.store),
    ];
    expect(JSON.stringify(everything)).to.contain('billing').and.not.to.contain(token.slice(-20));
  });

  it('USR-19 a revoked token is refused at once in every process; another of the same name stays valid', async () => {
    const [old, next] = [await create([]), await create([])];
    const path = `/program-tokens/${old.id}/revoke` as const;
    expect((await showMe(old.token)).status).to.equal(200);
    expect((await plane.ask('POST', path, {}, asLin)).body.code).to.equal('REASON_REQUIRED');
    for (const reason of ['replaced', 'again'])
      expect((await plane.ask('POST', path, { reason }, asLin)).body.state).to.equal('REVOKED');
    expect((await listAudit(testStore.store)).at(-1)).to.include({
      action: 'PROGRAM_TOKEN_REVOKE',
      reason: 'replaced',
    });
    expect([(await showMe(old.token)).status, (await showMe(next.token)).status]).to.deep.equal([401, 200]);
    expect((await plane.ask('POST', '/program-tokens/999/revoke', {})).body.code).to.equal('NO_SUCH_TOKEN');
  });

  it('USR-19 a token works only while its creator is an active admin', async () => {
    const userId = await addUser(testStore.store, 'Wang', ['admin']);
    const { token } = await create(['admin'], { headers: signedInAs(ADMIN_TOKEN, userId) });
    for (const [change, state, status] of [
      [{ roles: ['clerk'] }, 'SUSPENDED', 401],
      [{ roles: ['admin'] }, 'VALID', 200],
      [{ disabled: true }, 'SUSPENDED', 401],
    ] as const) {
      await changeUser(testStore.store, userId, change, { actor: 'test', reason: null });
      expect((await plane.ask('GET', '/program-tokens')).body.items[0]!.state).to.equal(state);
      expect((await showMe(token)).status).to.equal(status);
    }
  });

  it('USR-19 only a signed-in user creates a token, with a plain name; a token has no password', async () => {
    const { token } = await create(['admin']);
    for (const sender of [token, ADMIN_TOKEN])
      expect((await create([], bearer(sender))).code).to.equal('NOT_A_USER');
    const passwords = { currentPassword: PASSWORD, password: `${PASSWORD}!` };
    expect((await plane.ask('POST', '/me/password', passwords, bearer(token))).body.code).to.equal(
      'NOT_A_USER',
    );
    for (const name of ['', 'a/b', '\u200b', 'x'.repeat(21)])
      expect((await plane.ask('POST', '/program-tokens', { name, roles: [] }, asLin)).status, name).to.equal(
        400,
      );
  });
});
