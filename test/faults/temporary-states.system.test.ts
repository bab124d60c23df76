/**
 * Temporary states of the platform: a database that is read-only, full, or has too many connections, and a spool
 * folder that cannot be written. Every request is answered with 503 and Retry-After, nothing is written partially,
 * and the same request succeeds afterwards. The test has its own server, because it changes the settings.
 */

import { expect } from 'chai';
import { consoleOpenApiDocument } from '../../src/control/openapi.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { plain } from '../support/database/plain-sql.ts';
import { eventually } from '../support/engine/engine.ts';
import {
  fillTableSpace,
  SMALL_TABLE_SPACE,
  whileFullOfConnections,
  whileSet,
} from '../support/faults/server-faults.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { ADMIN_TOKEN, askControl, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';

const INSTANCE = 'temporary';
const MONTH = '2026-01';

type ApiRequest = readonly [method: string, path: string, body?: object];

describe('temporary states of the platform', () => {
  let stack: Stack;
  let system: TestSystem;
  let roofs: Roofs;

  before(async () => {
    stack = await startSmallStack(INSTANCE, {
      redisUrl: getStack().redisUrl,
      mysqlOptions: SMALL_TABLE_SPACE,
    });
    system = await startTestSystem({ roles: ['api'], stack });
    roofs = await makeRoofs(system.store, { stations: 2, months: [MONTH] });
  });
  after(async () => {
    await system.stop();
    await stack.stop();
    removeSmallStack(INSTANCE);
  });

  let lastKeyNo = 0;
  const sendPush = (idempotencyKey = `temporary-${++lastKeyNo}`) =>
    fetch(`${system.url}/api/v1/pushes`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${roofs.partner.key}`,
        'content-type': 'application/json',
        'idempotency-key': idempotencyKey,
      },
      body: JSON.stringify({ stations: roofs.pushOf() }),
    });
  const send = (method: string, path: string, body?: object) =>
    fetch(system.url + path, {
      method,
      headers: {
        authorization: `Bearer ${path.startsWith('/admin') ? ADMIN_TOKEN : roofs.partner.key}`,
        'content-type': 'application/json',
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  const expectUnavailable = async (answer: Response, what: string, code = 'DATABASE_UNAVAILABLE') => {
    const body = (await answer.json()) as { code: string };
    expect([answer.status, body.code], `${what}: ${JSON.stringify(body)}`).to.deep.equal([503, code]);
    expect(Number(answer.headers.get('retry-after')), what).to.be.greaterThan(0);
  };

  /** Returns the number of rows of each table, except `filler`, with which `fillTableSpace` uses up the space. */
  async function countAll(): Promise<Record<string, string>> {
    const tables = await system.store.many(
      sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
           WHERE table_schema = DATABASE() AND table_name <> 'filler'`,
    );
    const counts: Record<string, string> = {};
    for (const { name } of tables)
      counts[name] = (await system.store.one<{ n: string }>(plain(`SELECT COUNT(*) n FROM \`${name}\``))).n;
    return counts;
  }

  /** One command for each way in which operators change something. */
  const commands = (): ApiRequest[] => {
    const { partnerOrgId } = roofs.partner;
    const [station] = roofs.stations;
    const bill = { platformStationId: station!.platformStationId, billYearMonth: MONTH, rent: '99.00' };
    return [
      ['POST', '/tasks/run', { stage: 'bill-station', taskCode: 'x' }],
      ['POST', '/stages/bill-station/pause', {}],
      ['POST', '/partners', { partnerOrgId: '990', orgCode: 'P990', name: 'Partner 990' }],
      ['PUT', `/partners/${partnerOrgId}`, { tolerance: '0.05' }],
      ['POST', `/partners/${partnerOrgId}/credentials`, { label: 'second' }],
      [
        'POST',
        '/station-mappings',
        {
          partnerOrgId,
          partnerStationNo: 'NEW-1',
          partnerStationId: 'new-1',
          projectCompanyId: '1',
          projectCompanyName: 'Company',
          activeFromMonth: MONTH,
        },
      ],
      ['POST', '/platform-bills', { partnerOrgId, bills: [bill] }],
      ['POST', '/snapshots', { partnerOrgId, months: [MONTH], mode: 'CREATE' }],
      ['POST', '/full-refreshes', { partnerOrgId, cutOffMonth: MONTH }],
      ['POST', '/payment-sessions', { partnerOrgId, months: [MONTH], creatorUserId: 'u1' }],
      ['POST', '/inspections', {}],
      ['POST', '/retention/pause', {}],
    ];
  };

  it('RUN-5 RUN-7 read-only: reads are answered; pushes, commands and signing in get 503, and nothing is written', async () => {
    const before = await countAll();
    await whileSet(system.store, 'super_read_only', 'ON', async () => {
      await expectUnavailable(await sendPush('read-only'), 'a push');
      expect((await send('GET', '/api/v1/pushes')).status).to.equal(200);
      expect((await send('GET', '/admin/api/v1/partners')).status).to.equal(200);
      for (const [method, path, body] of commands())
        await expectUnavailable(await send(method, `/admin/api/v1${path}`, body), `${method} ${path}`);
      const form = new URLSearchParams({ token: ADMIN_TOKEN });
      const signIn = await fetch(`${system.url}/admin/login`, { method: 'POST', body: form });
      await expectUnavailable(signIn, 'the sign-in');
      const ready = await fetch(`${system.url}/readyz`);
      expect([ready.status, await ready.json()]).to.deep.equal([
        503,
        { status: 'not ready', checks: { database: 'not writable', spool: 'ok', redis: 'ok' } },
      ]);
    });
    // `super_read_only` also switches `read_only` on, but not off again.
    await system.store.change(sql`SET GLOBAL read_only = OFF`);
    expect(await countAll()).to.deep.equal(before);
    expect((await sendPush('read-only')).status).to.equal(202);
    expect((await fetch(`${system.url}/readyz`)).status).to.equal(200);
  });

  it('RUN-5 full: a push that does not fit leaves nothing behind, and is accepted when there is space', async () => {
    const freeSpace = await fillTableSpace(system.store);
    const before = await countAll();
    try {
      // The room that is left in the tables' last pages is taken by pushes that still fit.
      const refused = await eventually('a push not to fit', async () => {
        const idempotencyKey = `full-${++lastKeyNo}`;
        const answer = await sendPush(idempotencyKey);
        if (answer.status === 202) {
          Object.assign(before, await countAll());
          return null;
        }
        return { idempotencyKey, answer };
      });
      await expectUnavailable(refused.answer, 'a push');
      expect(await countAll()).to.deep.equal(before);
      await freeSpace();
      expect((await sendPush(refused.idempotencyKey)).status).to.equal(202);
    } finally {
      await system.store.change(sql`DROP TABLE IF EXISTS filler`);
    }
  });

  it('RUN-5 too many connections: every route of both APIs gets 503, and works again afterwards', async () => {
    const routes: ApiRequest[] = [
      ['GET', '/api/v1/pushes'],
      ['GET', '/api/v1/pushes/1'],
      ['GET', '/api/v1/pushes/1/bills'],
      ['GET', `/api/v1/completeness?month=${MONTH}`],
      // Without bills, the warnings need no database.
      ...describedGets().map(
        (path): ApiRequest => ['GET', path.replace(/verification-warnings$/, '$&?partnerBillIds=1')],
      ),
      ...commands().map(([method, path, body]): ApiRequest => [method, `/admin/api/v1${path}`, body ?? {}]),
    ];
    expect(routes.length).to.be.greaterThan(35);
    await whileFullOfConnections(system.store, await system.database.openAnother(), async () => {
      for (const [method, path, body] of routes)
        await expectUnavailable(await send(method, path, body), `${method} ${path}`);
      await expectUnavailable(await sendPush('connections'), 'a push');
    });
    expect((await sendPush('connections')).status).to.equal(202);
  });

  /**
   * The described GET routes of operators, except those that do not read the database: `/late-answers`,
   * `/import-kinds`, `/disk`, `/backup-status` outside `start`, `/demo` outside the demo, `/company-login` without an emergency admin, and
   * `/me` for the admin token.
   */
  function describedGets(): string[] {
    const document = consoleOpenApiDocument() as {
      paths: Record<string, object>;
    };
    return Object.entries(document.paths)
      .filter(
        ([path, methods]) =>
          'get' in methods &&
          !/\/(me|company-login|disk|backup-status|demo)$|\/(import-kinds|late-answers)/.test(path),
      )
      .map(([path]) =>
        path
          .replaceAll(/\{\w+\}/g, '1')
          .replace(/v1\/bank-files$/, '$&?batches=1-1')
          .replace(/village-list(\/file)?$/, '$&?village=1'),
      );
  }

  it('RUN-5 RUN-7 a missing spool folder: 503 and not ready, and nothing is written', async () => {
    const other = await startTestSystem({
      roles: ['api'],
      stack,
      environment: { ROOFTALLY_SPOOL_DIR: '/nowhere/to/be/found' },
    });
    try {
      const { partner, pushOf } = await makeRoofs(other.store, { stations: 1, months: [MONTH] });
      const answer = await fetch(`${other.url}/api/v1/pushes`, {
        method: 'POST',
        headers: {
          authorization: `Bearer ${partner.key}`,
          'content-type': 'application/json',
          'idempotency-key': 'x',
        },
        body: JSON.stringify({ stations: pushOf() }),
      });
      await expectUnavailable(answer, 'a push', 'STORAGE_UNAVAILABLE');
      const ready = await fetch(`${other.url}/readyz`);
      expect([ready.status, await ready.json()]).to.deep.equal([
        503,
        { status: 'not ready', checks: { database: 'ok', spool: 'not writable', redis: 'ok' } },
      ]);
      expect(
        (await askControl(other.url, 'GET', '/stages')).status,
        'a request that needs no spool',
      ).to.equal(200);
    } finally {
      await other.stop();
    }
  });
});
