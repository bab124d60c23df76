/**
 * The database loses its latest data: a backup is restored, or an outdated replica takes over. Ids that partners,
 * clerks and the bank have received since then are never assigned again.
 */

import { expect } from 'chai';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { pick, sql } from '../../src/store/statement.ts';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { approveSubmitted } from '../support/api/approval.ts';
import { resumeWithTwoUsers } from '../support/api/payment-hold.ts';
import { PartnerBills } from '../support/database/tables.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { type Backup, copyDataFolder, dumpDatabase, listIds } from '../support/servers/backups.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import {
  askControl,
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const INSTANCE = 'backups';
const MONTH = '2026-01';
const DEADLINE_MS = 60_000;

describe('ids after the database has lost data', function () {
  this.timeout(180_000);
  let stack: Stack | null = null;
  let system: TestSystem;
  afterEach(async () => {
    await system.stop();
    await stack?.stop();
    if (stack !== null) removeSmallStack(INSTANCE);
    stack = null;
  });

  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);

  /** The ids that others know after a partner's bill was pushed, verified and ordered for payment. */
  interface OrderedPayment {
    readonly pushId: string;
    readonly acceptNo: string;
    readonly partnerBillId: string;
    readonly order: { readonly id: string; readonly orderNo: string };
    /** The body with which the bank would report the payment. */
    readonly results: object;
  }

  async function orderPayment(
    { partner }: Roofs,
    stations: ReturnType<Roofs['pushOf']>,
  ): Promise<OrderedPayment> {
    const { partnerOrgId, key } = partner;
    const { pushId } = (await push(system.url, key, stations)).body;
    await untilDone(system.url, key, pushId, DEADLINE_MS);
    const bill = await system.store.one(
      sql`SELECT ${PartnerBills.id.as('partnerBillId')}, ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`,
    );
    await ask('POST', '/verifications', { verifications: [{ ...bill, partnerQueryStatus: 'VERIFIED' }] });
    await until('the bill to be payable', DEADLINE_MS, async () => {
      const { items } = await ask('GET', `/snapshots?partnerOrgId=${partnerOrgId}&paymentStatus=PAYABLE`);
      return items.length === 1 ? true : null;
    });
    const session = await ask('POST', '/payment-sessions', { partnerOrgId, months: [MONTH] });
    // A body without a filter selects all payable bills of the session.
    await ask('POST', `/payment-sessions/${session.id}/bills`, {});
    const submit = await ask('POST', `/payment-sessions/${session.id}/submit`, {});
    await until('the order to be published', DEADLINE_MS, async () =>
      (await ask('GET', `/payment-sessions/${session.id}`)).status === 'PUBLISHED' ? true : null,
    );
    const order = await ask('GET', `/payment-orders/${submit.paymentOrderId}`);
    await approveSubmitted(system, submit);
    const { items } = await ask('GET', `/payment-orders/${order.id}/bills`);
    const { orderBillId, amount } = items[0]!;
    const result = { outcome: 'PAID', orderBillId, amount, paidTime: '2026-02-01T08:00:00Z' };
    return {
      pushId,
      ...bill,
      order,
      results: {
        paymentOrderVersionId: submit.paymentOrderVersionId,
        results: [{ eventId: `paid-${partnerOrgId}-${orderBillId}`, ...result }],
      },
    };
  }

  const sendResults = ({ order, results }: OrderedPayment) =>
    askControl(system.url, 'POST', `/payment-orders/${order.id}/payment-results`, results);

  /**
   * The payment of one household is lost, and another one is ordered afterwards. Their ids must not be mixed up.
   * `backup` makes the backup, and returns the function that restores it.
   */
  async function proveNothingIsAssignedAgain(
    backup: () => Promise<Backup['restore']>,
    holdCause: string | null = 'LOADED_DUMP',
  ): Promise<void> {
    const lostRoofs = await makeRoofs(system.store, { stations: 1, months: [MONTH] });
    const otherRoofs = await makeRoofs(system.store, { stations: 1, months: [MONTH] });
    const restore = await backup();
    const idsInBackup = await listIds(system.store);
    const lost = await orderPayment(lostRoofs, lostRoofs.pushOf());
    const idsBeforeRestore = await listIds(system.store);

    await restore();
    const { body } = await until('the database to answer', DEADLINE_MS, async () => {
      const answer = await askControl(system.url, 'GET', '/payment-hold');
      return answer.status === 200 ? answer : null;
    });
    expect(body.hold?.cause ?? null).to.equal(holdCause);
    if (holdCause !== null) await resumeWithTwoUsers(system.store);
    const other = await orderPayment(otherRoofs, otherRoofs.pushOf());
    const assignedTwice = [...(await listIds(system.store))].filter(
      (id) => idsBeforeRestore.has(id) && !idsInBackup.has(id),
    );
    expect(assignedTwice).to.deep.equal([]);
    expect(other.order.orderNo).to.not.equal(lost.order.orderNo);

    const key = { authorization: `Bearer ${lostRoofs.partner.key}` };
    const response = await fetch(`${system.url}/api/v1/pushes/${lost.pushId}`, { headers: key });
    expect(response.status, 'a push that was lost').to.equal(404);
    expect((await sendResults(lost)).status, "the bank's result for a lost order").to.equal(404);
    expect((await sendResults(other)).status).to.equal(200);

    const again = await push(system.url, lostRoofs.partner.key, lostRoofs.pushOf());
    await untilDone(system.url, lostRoofs.partner.key, again.body.pushId, DEADLINE_MS);
    const bill = await system.store.one<{ acceptNo: string }>(
      sql`SELECT ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${lostRoofs.partner.partnerOrgId}`,
    );
    expect(BigInt(bill.acceptNo) > BigInt(lost.acceptNo), 'later in the order of its pushes').to.equal(true);
  }

  it('IDS-1 HLD-2 a dump is imported while Rooftally is running: no id is assigned again', async () => {
    system = await startTestSystem();
    await proveNothingIsAssignedAgain(async () => (await dumpDatabase(system.store)).restore);
  });

  it('IDS-1 HLD-2 a dump is restored while Rooftally is stopped: no id is assigned again', async () => {
    system = await startTestSystem();
    await proveNothingIsAssignedAgain(async () => {
      const dump = await dumpDatabase(system.store);
      return () => system.restart(dump.restore);
    });
  });

  if (FULL_RUN)
    it('IDS-1 HLD-2 an outdated replica takes over while Rooftally is running: no id is assigned again', async () => {
      stack = await startSmallStack(INSTANCE);
      system = await startTestSystem({ stack });
      await proveNothingIsAssignedAgain(async () => (await copyDataFolder(stack!)).restoreAsReplica, null);
    });
});
