/** Calls every GET route of the operators' API on the example data. No request may cause a server error. */

import { expect } from 'chai';
import { Redis } from 'ioredis';
import { loadExample } from '../../examples/demo/load-example.ts';
import { rules } from '../../src/actions/inspection/all.ts';
import { inspect } from '../../src/actions/inspection/inspect.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { type ControlDependencies, createControlRouter } from '../../src/control/router.ts';
import { ItemState } from '../../src/domain/bulk/bulk-action.ts';
import { row, sql } from '../../src/store/statement.ts';
import { ADMIN_TOKEN, type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { exportedRoutes } from '../support/api/declared-routes.ts';
import { askEveryGet, type ListableRouter, walkRoutes } from '../support/api/routes.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { BulkActionItems, BulkActions, Pushes } from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { insertRow } from '../support/rows/factory.ts';
import { getStack } from '../support/run/servers.ts';

const PUSHES = sql`SELECT ${Pushes.pushId} id FROM ${Pushes}`;
/** Columns that may contain codes: users quote an error code to support, and choose organisation codes themselves. */
const CODE_COLUMNS: readonly string[] = ['errorCode', 'orgCode'];
/** Matches codes such as `NOT_VERIFIED` and `PAYABLE`, but not numbers of stations and orders, which have digits. */
const CODE = /^"?[A-Z]+(_[A-Z]+)+"?$|^"?[A-Z]{5,}"?$/;

describe('the operators’ API on the example data', () => {
  let database: TestStore;
  let redis: Redis;
  let plane: ControlPlane;
  let dependencies: ControlDependencies;
  before(async () => {
    database = await openTestStore();
    await loadExample(database.store);
    redis = new Redis(getStack().redisUrl);
    const inspectByHand = () => inspect(database.store, rules, { trigger: 'HAND' });
    await inspectByHand();
    dependencies = {
      engine: makeEngine(database.store).engine,
      adminToken: ADMIN_TOKEN,
      leases: { redis, prefix: 'example' },
      inspection: { rules, inspectByHand },
    };
    plane = await startControlPlane(dependencies);
    // A bulk action with the id 1, so that its list can be requested below.
    const action = { id: 1, kind: 'VERIFY', chosen_by: '{}', is_complete: 1, created_by: 'lin' };
    await insertRow(database.store, BulkActions, action);
    const item = {
      action_id: 1,
      item_no: 1,
      state: ItemState.LEFT_OUT,
      reason: 'PUSHED_AGAIN',
      difference_status: 'MISMATCHED',
    };
    await insertRow(database.store, BulkActionItems, { ...item, partner_org_id: 860101, amount: '1.00' });
  });
  after(async () => {
    await plane.close();
    redis.disconnect();
    await database.drop();
  });

  it('ING-10 CON-4 no GET request causes a server error, with any combination of parameters', async () => {
    const api = '/api/v1';
    const routes = walkRoutes(createControlRouter(dependencies) as unknown as ListableRouter)
      .filter((route) => route.includes(api))
      .map((route) => route.replace(api, ''));
    const answers = await askEveryGet(database.store, routes, (path) => plane.ask('GET', path));
    expect(answers.filter(({ status }) => status >= 500)).to.deep.equal([]);
    const successfulPaths = new Set(
      answers.filter(({ status }) => status === 200).map(({ path }) => path.split('?')[0]),
    );
    expect(successfulPaths.size).to.be.greaterThan(20);
  });

  it('CON-3 no exported list contains a code where a person expects words', async () => {
    let rowCount = 0;
    for (const [path, { columns }] of exportedRoutes(
      ROUTES.filter(({ needs }) => needs === undefined || needs in dependencies),
    )) {
      const isCode = (cell: string, at: number) =>
        CODE.test(cell) && !CODE_COLUMNS.includes(columns[at]!.field);
      const listPath = path.replace(/(payment-orders|payment-sessions|bulk-actions|imports)\/:id/, '$1/1');
      const pushes = listPath.includes(':pushId')
        ? await database.store.many(row<{ id: string }>(PUSHES))
        : [{ id: '' }];
      for (const { id } of pushes) {
        const { text } = await plane.ask('GET', `${listPath.replace(':pushId', id)}?format=csv&lang=zh`);
        // The first character is the byte order mark.
        const [headings, ...rows] = text.slice(1).trimEnd().split('\r\n');
        expect(headings, listPath).to.match(/\p{Script=Han}/u);
        const codes = rows.flatMap((row) => row.split(',').filter(isCode));
        expect(codes, listPath).to.deep.equal([]);
        rowCount += rows.length;
      }
    }
    expect(rowCount).to.be.greaterThan(100);
  });

  it('PAY-1 the example’s own selection, which has no months, can be read', async () => {
    const { status, body } = await plane.ask('GET', '/payment-sessions/1');
    expect([status, body.months, body.missingSnapshots]).to.deep.equal([200, [], 0]);
  });
});
