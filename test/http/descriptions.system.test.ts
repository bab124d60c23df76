/** The OpenAPI descriptions match the registered routes, for partners and for operators (ING-10). */

import { Validator } from '@seriousme/openapi-schema-validator';
import { expect } from 'chai';
import type { Router } from 'express';
import { Redis } from 'ioredis';
import { pino } from 'pino';
import { createApp } from '../../src/control/app.ts';
import { consoleOpenApiDocument, publicOpenApiDocument } from '../../src/control/openapi.ts';
import { createControlRouter } from '../../src/control/router.ts';
import { listen } from '../../src/http/server.ts';
import { sql } from '../../src/store/statement.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { findAnswer } from '../support/api/declared-routes.ts';
import { LIMITS } from '../support/api/partner-api.ts';
import { type ListableRouter, walkRoutes } from '../support/api/routes.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Audits, Pushes, Tasks } from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { type MadePartner, makePartner } from '../support/rows/factory.ts';
import { getStack } from '../support/run/servers.ts';

/** Pages for people, and the descriptions themselves. */
const NOT_API = /^\w+ (\/docs.*|\/openapi\.json|\/admin|\/admin\/(login|logout|board|openapi\.json).*)$/;

interface Described {
  readonly openapi: string;
  readonly paths: Record<
    string,
    Record<
      string,
      { operationId: string; parameters?: { in: string; name: string }[]; requestBody?: unknown }
    >
  >;
}

const REFUSED_WITHOUT_QUERY = { '/bank-files': 400, '/village-list/file': 400, '/transfer-trail/file': 404 };

describe('the OpenAPI descriptions', () => {
  let database: TestStore;
  let url: string;
  let close: () => Promise<void>;
  let routes: string[];
  let redis: Redis;
  let partner: MadePartner;
  /** The description of the partners' API, and then the console's, which has all routes of the operators' API. */
  const documents: Described[] = [];

  const get = (path: string) => fetch(url + path, { headers: { authorization: `Bearer ${ADMIN_TOKEN}` } });

  before(async () => {
    database = await openTestStore();
    partner = await makePartner(database.store);
    redis = new Redis(getStack().redisUrl);
    const admin = createControlRouter({
      engine: makeEngine(database.store).engine,
      adminToken: ADMIN_TOKEN,
      leases: { redis, prefix: 'described' },
      inspection: { rules: [], inspectByHand: async () => ({ runId: '1', results: [] }) },
    });
    const app = createApp({
      store: database.store,
      limits: LIMITS,
      signing: { secretKeys: [], windowMs: 1 },
      redis: { ping: async () => 'PONG' },
      log: pino({ level: 'silent' }),
      mounts: [{ path: '/admin', handler: admin }],
    });
    routes = walkRoutes((app as unknown as { router: Router & ListableRouter }).router).filter(
      (route) => !NOT_API.test(route),
    );
    const server = await listen(app, { host: '127.0.0.1', port: 0, requestTimeoutMs: 60_000 });
    url = server.url;
    close = () => server.close(0);
    documents.push((await (await get('/openapi.json')).json()) as Described);
    documents.push(JSON.parse(JSON.stringify(consoleOpenApiDocument())));
  });
  after(async () => {
    redis.disconnect();
    await close();
    await database.drop();
  });

  it('ING-10 all registered routes are described, and no others', () => {
    const described = documents.flatMap(({ paths }) =>
      Object.entries(paths).flatMap(([path, methods]) =>
        Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
      ),
    );
    expect(described.length).to.be.greaterThan(45);
    expect(new Set(described).size, 'each once').to.equal(described.length);
    // The limiter of pushes is registered under the same name as their handler.
    expect(described.sort()).to.deep.equal([...new Set(routes)].sort());
  });

  it('ING-10 all descriptions are valid OpenAPI 3.1, with a unique name for each operation', async () => {
    for (const document of [...documents, (await (await get('/admin/openapi.json')).json()) as Described]) {
      const { valid, errors } = await new Validator().validate({ ...document });
      expect([valid, document.openapi], JSON.stringify(errors)?.slice(0, 500)).to.deep.equal([true, '3.1.0']);
      const ids = Object.values(document.paths).flatMap((methods) =>
        Object.values(methods).map(({ operationId }) => operationId),
      );
      expect(new Set(ids).size).to.equal(ids.length);
    }
  });

  const pathOf = (path: string) => path.replaceAll(/\{\w+\}/g, '1');
  /** Calls a described route with the credentials of its API. Each path parameter is 1. */
  const askAs = (path: string, method: string, query: string, body = '{}') =>
    fetch(`${url}${pathOf(path)}?${query}`, {
      method: method.toUpperCase(),
      headers: {
        authorization: `Bearer ${path.startsWith('/admin') ? ADMIN_TOKEN : partner.key}`,
        'content-type': 'application/json',
        'idempotency-key': 'described',
      },
      ...(method === 'get' ? {} : { body }),
    });

  it('ING-10 the query parameters of each route are described; any other parameter is refused by name, without any effect', async () => {
    let compared = 0;
    for (const { paths } of documents) {
      for (const [path, methods] of Object.entries(paths).filter(([at]) => at.includes('/api/'))) {
        for (const [method, { parameters = [] }] of Object.entries(methods)) {
          const answer = await askAs(path, method, 'noSuchParameter=1');
          const problem = (await answer.json()) as { code: string; parameter: string; known: string[] };
          const { code, parameter } = problem;
          expect([answer.status, code, parameter], `${method} ${path}`).to.deep.equal([
            400,
            'MALFORMED_QUERY',
            'noSuchParameter',
          ]);
          const described = parameters.filter((one) => one.in === 'query').map(({ name }) => name);
          expect(described.sort(), `${method} ${path}`).to.deep.equal([...problem.known].sort());
          compared += 1;
        }
      }
    }
    expect(compared).to.be.greaterThan(45);
    for (const table of [Pushes, Audits, Tasks])
      expect(await database.store.many(sql`SELECT 1 FROM ${table}`), table.text).to.deep.equal([]);
  });

  it('ING-10 every command refuses invalid Unicode anywhere in its body, without any effect', async () => {
    let asked = 0;
    for (const [path, methods] of Object.entries(documents[1]!.paths)) {
      for (const [method, { requestBody }] of Object.entries(methods)) {
        // Skips routes without a JSON body, such as file uploads.
        if (!JSON.stringify(requestBody ?? null).includes('application/json')) continue;
        const at = path.replace('{name}', 'bill-station');
        // Each body has half of a surrogate pair. `pointer` is where the fault is reported; null is not checked.
        for (const [body, pointer] of [
          ['{"reason":"a \\ud83d tolerance"}', '/reason'],
          ['{"note":["b",{"c":"\\udc00"}]}', '/note/1/c'],
          ['{"\\ud800":1}', ''],
          ['"\\ud800"', null],
        ] as const) {
          const answer = await askAs(at, method, '', body);
          const { code, faults } = (await answer.json()) as { code: string; faults?: { pointer: string }[] };
          expect([answer.status, code.startsWith('MALFORMED')], `${method} ${path} ${body}`).to.deep.equal([
            400,
            true,
          ]);
          if (pointer !== null) expect(faults?.[0]?.pointer, `${method} ${path}`).to.equal(pointer);
        }
        asked += 1;
      }
    }
    expect(asked).to.be.greaterThan(20);
    for (const table of [Audits, Tasks])
      expect(await database.store.many(sql`SELECT 1 FROM ${table}`), table.text).to.deep.equal([]);
  });

  it('ING-10 the described bodies of commands are the schemas that validate them', async () => {
    const { paths } = documents[1]! as unknown as {
      paths: Record<
        string,
        Record<
          string,
          {
            requestBody: { content: Record<string, { schema: { properties: object; required?: string[] } }> };
          }
        >
      >;
    };
    const bodyOf = (path: string) =>
      paths[`/admin/api/v1${path}`]!.post!.requestBody.content['application/json']!.schema;
    expect(Object.keys(bodyOf('/lock-releases').properties)).to.include.members([
      'paymentOrderVersionId',
      'lockReleaseReason',
      'selection',
      'note',
    ]);
    expect(bodyOf('/tasks/{code}/cancel').required).to.deep.equal(['reason']);
    expect(bodyOf('/partners/{partnerOrgId}/credentials').properties)
      .to.have.nested.property('signing.enum')
      .that.deep.equals(['NONE', 'OPTIONAL', 'REQUIRED']);
  });

  it('CON-4 the responses of all routes without path parameters match their description', async () => {
    const paths = Object.entries(documents[1]!.paths).filter(
      ([path, { get: one }]) => one && !path.includes('{'),
    );
    for (const [path, operations] of paths) {
      const answer = await get(path.endsWith('/village-list') ? `${path}?village=none` : path);
      // These downloads have no JSON, and need their batches (TRF-12), village or transfer to be named.
      const refusal = Object.entries(REFUSED_WITHOUT_QUERY).find(([end]) => path.endsWith(end))?.[1];
      expect(answer.status, path).to.equal(refusal ?? 200);
      if (refusal !== undefined) continue;
      // These are only files, so their media type is compared.
      if (/\/(household-ledger|tax-list|card-form|reports\/.*\/file)$/.test(path)) {
        expect(JSON.stringify(operations), path).to.contain(
          `"${answer.headers.get('content-type')!.split(';')[0]}"`,
        );
        expect((await answer.arrayBuffer()).byteLength, path).to.be.greaterThan(0);
        continue;
      }
      // `findAnswer` returns the zod schema from which the route's response is described.
      const parsed = findAnswer('GET', path.replace('/admin/api/v1', ''))!.safeParse(await answer.json());
      expect(parsed.error?.issues, path).to.equal(undefined);
    }
    expect(paths.length).to.be.greaterThan(20);
  });

  it('CON-70 API clients get the description of the public operations', async () => {
    expect(await (await get('/admin/openapi.json')).text()).to.equal(JSON.stringify(publicOpenApiDocument()));
  });

  it('only operators can read the description of the operators’ API', async () => {
    expect((await fetch(`${url}/admin/openapi.json`)).status).to.equal(401);
    expect((await fetch(`${url}/openapi.json`)).status).to.equal(200);
  });

  it('ING-10 /docs loads everything from this server and works with the general content security policy', async () => {
    const page = await fetch(`${url}/docs`);
    const html = await page.text();
    expect(page.status).to.equal(200);
    expect(page.headers.get('content-security-policy')).to.equal(
      (await fetch(`${url}/healthz`)).headers.get('content-security-policy'),
    );
    expect(page.headers.get('content-security-policy')).to.contain("script-src 'self';");
    const sources = [...html.matchAll(/(?:src|href)="([^"]+)"/g)].map(([, source]) => source!);
    expect(sources).to.have.length.above(4);
    for (const source of sources) {
      expect(source, 'no other address').to.match(/^\/(?!\/)/);
      const answer = await fetch(url + source);
      expect(answer.status, source).to.equal(200);
      expect((await answer.arrayBuffer()).byteLength, source).to.be.greaterThan(100);
    }
    expect(html, 'no script in the page itself, which the policy would refuse').not.to.match(
      /<script>|<style>|\son\w+=/,
    );
    const start = await (await fetch(`${url}/docs/start.js`)).text();
    expect(start).to.contain("'/openapi.json'").and.contain('validatorUrl: null').and.not.contain('//');
    expect((await fetch(`${url}/docs/assets/package.json`)).status).to.equal(404);
  });
});
