import { mock } from 'node:test';
import { expect } from 'chai';
import { tokensCommand } from '../../src/cli/commands/tokens.ts';
import { listAudit } from '../support/api/control-plane.ts';
import { runCommand } from '../support/system/commands.ts';
import { askControlOrThrow, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';

describe('rooftally tokens', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem({ roles: ['api'] });
    mock.method(console, 'error', () => {});
  });
  after(async () => {
    mock.restoreAll();
    await system.stop();
  });

  const tokens = async (args: string) => (await runCommand(tokensCommand(), args, system.environment)).lines;
  const me = (token: string) =>
    fetch(`${system.url}/admin/api/v1/me`, { headers: { authorization: `Bearer ${token}` } });

  it('USR-22 USR-19 a token is created without any user, is listed without its secret, and ends when it is revoked', async () => {
    const [token, ...rest] = await tokens('create approver --reason approvals');
    expect(rest, 'a script captures the output').to.deep.equal([]);
    expect(await (await me(token!)).json()).to.deep.include({
      name: 'token:approver',
      roles: ['viewer', 'clerk'],
    });

    const listed = (await tokens('list --json')).join('');
    const [{ id }] = JSON.parse(listed).items;
    expect(listed).not.to.contain(token);
    expect((await tokens('list'))[1]).to.contain(`${id} token:approver viewer, clerk`);
    const { items } = await askControlOrThrow(system.url, 'GET', '/program-tokens');
    expect(items[0]).to.include({ actor: 'token:approver', createdBy: null, state: 'VALID' });

    await tokens(`revoke ${id}`);
    expect((await me(token!)).status).to.equal(401);
    expect(
      (await listAudit(system.store)).map((one) => [one.actor, one.action, one.target, one.reason]),
    ).to.deep.equal([
      ['command-line', 'PROGRAM_TOKEN_CREATE', 'token:approver', 'approvals'],
      ['command-line', 'PROGRAM_TOKEN_REVOKE', 'token:approver', null],
    ]);
  });

  it('USR-24 a token is limited to a duty, which the lists and the audit log show', async () => {
    const [token] = await tokens('create funds --duty treasury');
    expect(await (await me(token!)).json()).to.deep.include({
      name: 'token:funds',
      roles: [],
      duty: 'treasury',
    });
    expect((await tokens('list'))[1]).to.match(/token:funds +treasury/);
    expect(JSON.parse((await tokens('list --json')).join('')).items[0]).to.include({ duty: 'treasury' });
    const { items } = await askControlOrThrow(system.url, 'GET', '/program-tokens');
    expect(items[0]).to.include({ duty: 'treasury' });
    expect((await listAudit(system.store)).at(-1)!.after).to.deep.equal({ duty: 'treasury' });
  });

  it('USR-22 a name that could pass for a person’s token, an unknown role and an unknown number are refused', async () => {
    for (const [args, cause] of [
      ['create li/billing', 'must have 1 to 20 letters'],
      ['create erp --roles boss', 'The roles are'],
      ['create erp --duty clerk', 'platform, approval, treasury'],
      ['create erp --duty platform --roles admin', 'cannot be used with'],
      ['revoke approver', 'tokens list'],
      ['revoke 999', 'There is no API token 999'],
    ])
      expect(await tokens(args!).catch((error) => error.message), args).to.contain(cause);
  });
});
