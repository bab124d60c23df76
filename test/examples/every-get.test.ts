/** Calls every GET route of the operators' API on the example data. No request may cause a server error. */
import { expect } from 'chai';
import { Redis } from 'ioredis';
import { loadExample } from '../../examples/demo/load-example.ts';
import { type ControlDependencies, createControlRouter } from '../../src/control/router.ts';
import type { ListRoute } from '../../src/control/serve-list.ts';
import { ItemState } from '../../src/domain/bulk-action.ts';
import { rules } from '../../src/invariants/all.ts';
import { inspect } from '../../src/invariants/inspect.ts';
import { ADMIN_TOKEN, type ControlPlane, startControlPlane } from '../support/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database.ts';
import { makeEngine } from '../support/engine.ts';
import { insertRow } from '../support/factory.ts';
import { askEveryGet, listHandlers, type Walked, walkRoutes } from '../support/routes.ts';
import { BulkActionItems, BulkActions, Pushes } from '../support/tables.ts';

const PUSHES = `SELECT ${Pushes.pushId} id FROM ${Pushes}`;
/** People quote the one when they ask for help, and have given the other themselves. */
const STAY_CODES: readonly string[] = ['errorCode', 'orgCode'];
/** `NOT_VERIFIED`, `PAYABLE`; numbers of stations and orders have digits. */
const CODE = /^"?[A-Z]+(_[A-Z]+)+"?$|^"?[A-Z]{5,}"?$/;

describe('the operators’ API on the example data', () => {
  let test: TestStore;
  let redis: Redis;
  let plane: ControlPlane;
  let needs: ControlDependencies;
  before(async () => {
    test = await openTestStore();
    await loadExample(test.store);
    redis = new Redis(process.env.REDIS_URL!);
    const inspectByHand = () => inspect(test.store, rules, { trigger: 'HAND' });
    await inspectByHand();
    needs = {
      engine: makeEngine(test.store).engine,
      adminToken: ADMIN_TOKEN,
      leases: { redis, prefix: 'example' },
      inspection: { rules, inspectByHand },
    };
    plane = await startControlPlane(needs);
    const action = { id: 1, kind: 'VERIFY', chosen_by: '{}', is_complete: 1, created_by: 'lin' };
    await insertRow(test.store, BulkActions, action);
    const item = {
      action_id: 1,
      item_no: 1,
      state: ItemState.LEFT_OUT,
      reason: 'PUSHED_AGAIN',
      difference_status: 'MISMATCHED',
    };
    await insertRow(test.store, BulkActionItems, { ...item, partner_org_id: 860101, amount: '1.00' });
  });
  after(async () => {
    await plane.close();
    redis.disconnect();
    await test.drop();
  });

  it('ING-10 CON-4 no GET request causes a server error, with any combination of parameters', async () => {
    const api = '/api/v1';
    const routes = walkRoutes(createControlRouter(needs) as unknown as Walked)
      .filter((route) => route.includes(api))
      .map((route) => route.replace(api, ''));
    const answers = await askEveryGet(test.store, routes, (path) => plane.ask('GET', path));
    expect(answers.filter(({ status }) => status >= 500)).to.deep.equal([]);
    const well = new Set(
      answers.filter(({ status }) => status === 200).map(({ path }) => path.split('?')[0]),
    );
    expect(well.size).to.be.greaterThan(20);
  });

  it('CON-3 no exported list contains a code where a person expects words', async () => {
    const lists = listHandlers(createControlRouter(needs)).filter(([, handler]) => 'list' in handler);
    let cells = 0;
    for (const [path, handler] of lists) {
      const { columns } = (handler as ListRoute).list;
      const isCode = (cell: string, at: number) => CODE.test(cell) && !STAY_CODES.includes(columns[at]!);
      const one = path
        .replace('/api/v1', '')
        .replace(/(payment-orders|payment-sessions|bulk-actions|station-mapping-imports)\/:id/, '$1/1');
      const pushes = one.includes(':pushId') ? await test.store.many<{ id: string }>(PUSHES) : [{ id: '' }];
      for (const { id } of pushes) {
        const { text } = await plane.ask('GET', `${one.replace(':pushId', id)}?format=csv&lang=zh`);
        const [headings, ...rows] = text.slice(1).trimEnd().split('\r\n');
        expect(headings, one).to.match(/\p{Script=Han}/u);
        const codes = rows.flatMap((row) => row.split(',').filter(isCode));
        expect(codes, one).to.deep.equal([]);
        cells += rows.length;
      }
    }
    expect(cells).to.be.greaterThan(100);
  });

  it('PAY-1 the example’s own selection, which has no months, can be read', async () => {
    const { status, body } = await plane.ask('GET', '/payment-sessions/1');
    expect([status, body.months, body.missingSnapshots]).to.deep.equal([200, [], 0]);
  });
});
