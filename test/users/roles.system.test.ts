/** Calls every route of the control plane with every role, and compares the answers with the declared roles (USR-4). */

import { createBullBoard } from '@bull-board/api';
import { ExpressAdapter } from '@bull-board/express';
import { expect } from 'chai';
import type { RequestHandler } from 'express';
import express from 'express';
import { Redis } from 'ioredis';
import { pino } from 'pino';
import { z } from 'zod';
import { PROGRAM, setOperator } from '../../src/api/access/authenticate.ts';
import { type Context, command } from '../../src/api/route.ts';
import { apiRouter, createControlRouter } from '../../src/control/router.ts';
import { USER_ROLES, type UserRole } from '../../src/domain/users/user-role.ts';
import { answerErrors } from '../../src/http/answer-errors.ts';
import { listen } from '../../src/http/server.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import { rolesOfRoutes } from '../support/api/declared-routes.ts';
import { type ListableRouter, walkRoutes } from '../support/api/routes.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import type { TestStore } from '../support/database/database.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { getStack } from '../support/run/servers.ts';

/** Pages for everybody, or for every signed-in user. Bull Board has its own test below. */
const PAGES = ['GET /', 'GET /login', 'POST /login', 'GET /logout', 'POST /logout', 'GET /openapi.json'];

describe('control: roles', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let redis: Redis;
  let routes: string[];
  const ids = new Map<UserRole, string>();

  before(async () => {
    testStore = await openToyStore();
    redis = new Redis(getStack().redisUrl);
    const needs = {
      engine: makeEngine(testStore.store).engine,
      adminToken: ADMIN_TOKEN,
      boardQueues: [],
      leases: { redis, prefix: 'roles' },
      inspection: { rules: [], inspectByHand: async () => ({ runId: '1', results: [] }) },
    };
    routes = walkRoutes(createControlRouter(needs) as unknown as ListableRouter);
    plane = await startControlPlane(needs);
    for (const role of USER_ROLES) ids.set(role, await addUser(testStore.store, `the ${role}`, [role]));
  });
  after(async () => {
    await plane.close();
    redis.disconnect();
    await testStore.drop();
  });

  it('USR-4 every registered route has a role', () => {
    const table = rolesOfRoutes();
    const missing = routes.filter((route) => !table.has(route.replace('/api/v1', '')));
    expect(missing.filter((route) => !route.includes(' /board'))).to.have.members(PAGES);
    expect(new Set([...table.values()].flat())).to.deep.equal(new Set(USER_ROLES));
  });

  it('USR-4 each operation needs the role that is responsible for its subject', () => {
    // The first line that fits decides.
    const subjects: readonly [RegExp, ...UserRole[]][] = [
      [/\/bank-files$|^POST .*\/payment-list$/, 'clerk', 'cashier'],
      [/^POST \/import(s|s\/\{id\}\/(checks|decline)|-recognitions)$/, 'clerk', 'operator', 'cashier'],
      [/\/(bank-template-checks|payment-stop|tax-list)$/, 'clerk'],
      [/^POST .*\/due-payment$/, 'clerk'],
      [/ \/reports\/village-list\/(file|prints)$/, 'clerk'],
      [/^GET | \/(me|search|own-station-searches|station-selections)\b/, 'viewer'],
      [/ \/data-gap\/answers/, 'clerk', 'cashier'],
      [/ \/payment-hold\/explanations/, 'clerk'],
      [/ \/payment-hold\b/, 'admin'],
      [/ \/(backup-status|sign-off-rule)\b/, 'admin'],
      [/\/field-answers$/, 'clerk'],
      [/ \/(unknown-payments|final-reasons)\b/, 'clerk'],
      [/\/(owner-decisions|household-event)/, 'clerk'],
      [
        / \/(notes|overpayment-|earlier-payments|proposal-approvals|unmatched-results|partner-bills|platform-bills|bill-withdrawals|snapshots|(bulk-)?verifications|(double-)?payment-)/,
        'clerk',
      ],
      [/ \/(bank-accounts\/.*|imports\/.*\/payees)\/reject$/, 'clerk', 'operator'],
      [/\/rent-plan\b/, 'clerk'],
      [/\/(register|payee-phone-reveals)\b/, 'clerk'],
      [/\/(bank-accounts|bank-account-approvals|payees|paying-accounts)\b/, 'clerk'],
      [/ \/(reconciliation|bank-lines|bank-rules|bank-statements)\b/, 'clerk'],
      [/ \/(tasks|jobs|stages|inspections|retention|lock-releases|full-refreshes|bulk-retries)/, 'operator'],
      [/ \/(own-stations|own-station-(checks|syncs)|station-numbers|project-companies)/, 'operator'],
      [/station-mapping| \/partners\/.*\/(pause|resume)$/, 'operator'],
      [/ \/identities\b/, 'admin'],
      [/ \/(users|partners|program-tokens|callback)/, 'admin'],
      [/^POST \/imports\/.*\/file\/removal$/, 'admin'],
      [/^POST \/imports/, 'clerk', 'operator'],
    ];
    for (const [route, roles] of rolesOfRoutes())
      expect(roles, route).to.deep.equal(subjects.find(([pattern]) => pattern.test(route))?.slice(1));
  });

  it('USR-4 each operation is refused without its role and allowed with it', async () => {
    for (const [route, needed] of rolesOfRoutes()) {
      const [method, template] = route.split(' ') as [string, string];
      // These exports are audited, so they get a format that they do not accept.
      const query = /\/(household-ledger|tax-list|card-form)$/.test(template) ? '?format=none' : '';
      const path = `/admin/api/v1${template.replaceAll(/\{\w+\}/g, '0')}${query}`;
      for (const [role, userId] of ids) {
        const headers = { ...signedInAs(ADMIN_TOKEN, userId), 'content-type': 'application/json' };
        // No command accepts this body, so a request with the right role changes nothing either.
        const body = method === 'GET' ? {} : { body: '[]' };
        const answer = await plane.askBare(path, { method, headers, ...body });
        const isAllowed = needed.includes('viewer') || needed.includes(role);
        if (isAllowed) expect(answer.body?.code, `${role}: ${route}`).not.to.equal('ROLE_MISSING');
        else
          expect(answer.body, `${role}: ${route}`).to.include({
            status: 403,
            code: 'ROLE_MISSING',
            role: needed[0],
          });
      }
    }
    expect(await listAudit(testStore.store)).to.deep.equal([]);
  });

  it('USR-4 an admin cannot pause or resume a partner by changing its terms', async () => {
    const headers = signedInAs(ADMIN_TOKEN, ids.get('admin')!);
    const change = async (body: object) => (await plane.ask('PUT', '/partners/99', body, { headers })).body;
    for (const paused of [true, false])
      expect(await change({ paused, reason: 'agreed' })).to.include({
        code: 'ROLE_MISSING',
        role: 'operator',
      });
    // Partner 99 does not exist, so this answer shows that the request has passed the check of the role.
    expect((await change({ tolerance: '1', reason: 'agreed' })).code).to.equal('NO_SUCH_PARTNER');
  });

  it('USR-4 the role is checked before the body is read, and is named in both languages', async () => {
    for (const [path, names] of [
      ['/notes', { en: '"clerk"', zh: '“财务”' }],
      ['/tasks/run/', { en: '"operator"', zh: '“运维”' }],
      ['/users', { en: '"admin"', zh: '“管理员”' }],
    ] as const)
      for (const [language, name] of Object.entries(names)) {
        const headers = { ...signedInAs(ADMIN_TOKEN, ids.get('viewer')!), 'accept-language': language };
        expect((await plane.ask('POST', path, '{', { headers })).body.detail).to.contain(name);
      }
  });

  it('USR-4 only the check of the most exact route runs, and a route without a role cannot be used', async () => {
    const named = (address: `POST /${string}`, role: UserRole) =>
      command(address, { id: '', summary: '', role, answer: z.string(), run: async () => address });
    const api = apiRouter([named('POST /a/{id}', 'admin'), named('POST /a/b', 'clerk')], {} as Context);
    const asClerk: RequestHandler = (request, _response, next) => {
      setOperator(request, { ...PROGRAM, roles: ['clerk'] });
      next();
    };
    const app = express().use(asClerk, api, answerErrors(pino({ enabled: false })));
    const server = await listen(app, { host: '127.0.0.1', port: 0, requestTimeoutMs: 60_000 });
    const ask = async (method: string, path: string, body = '{}') =>
      (await fetch(server.url + path, { method, body })).json();
    try {
      expect(await ask('POST', '/a/b')).to.equal('POST /a/b');
      expect(await ask('POST', '/a/B')).to.include({ code: 'ROLE_MISSING', role: 'admin' });
      for (const [method, path] of [
        ['POST', '/c'],
        ['PUT', '/a/b'],
        ['OPTIONS', '/a/b'],
      ] as const)
        expect(await ask(method, path, '{'), method).to.include({ code: 'NO_SUCH_ROUTE' });
    } finally {
      await server.close(0);
    }
  });

  it('USR-4 CON-61 without the role operator, nothing can be changed in Bull Board, by any route', async () => {
    const adapter = new ExpressAdapter();
    createBullBoard({ queues: [], serverAdapter: adapter });
    const changes = walkRoutes(adapter.getRouter().router as ListableRouter).filter(
      (route) => !route.startsWith('GET'),
    );
    expect(changes.length).to.be.greaterThan(10);
    for (const route of changes) {
      const [method, template] = route.split(' ') as [string, string];
      const path = template.replace('{queueName}', 'bill-station').replaceAll(/\{\w+\}/g, '1');
      for (const role of ['viewer', 'clerk', 'cashier', 'admin'] as const) {
        const headers = { ...signedInAs(ADMIN_TOKEN, ids.get(role)!), 'content-type': 'application/json' };
        const answer = await plane.askBare(`/admin/board${path}`, { method, headers, body: '{}' });
        expect(answer.status, `${role}: ${route}`).to.be.oneOf([403, 405]);
      }
    }
    expect(await listAudit(testStore.store)).to.deep.equal([]);
  });
});
