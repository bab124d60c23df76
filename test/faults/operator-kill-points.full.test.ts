/**
 * A real API process is killed right after the commit of a request, before it sends the response or wakes a worker.
 * If the request is repeated, its effect happens only once, and the scan finds the work.
 *
 * The tests share one partner with three pushed bills. The last four follow one payment, and must run in their order:
 * verify the bills, open a session (`sessionId`), submit it (`orderId`, `versionId`), and record the results.
 */
import { expect } from 'chai';
import { pick, type Statement, sql } from '../../src/store/statement.ts';
import { sendDecision } from '../support/api/approval.ts';
import { countRows } from '../support/checks/effects.ts';
import {
  Audits,
  Differences,
  Locks,
  PartnerBills,
  PaymentFacts,
  Versions,
} from '../support/database/tables.ts';
import { countTasks, UNFINISHED } from '../support/engine/tasks.ts';
import { untilApiKilledAt } from '../support/faults/killed-process.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import {
  type Answer,
  askControl,
  assertConsistent,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { MATCHING_AMOUNTS } from '../support/worlds/platform-bills.ts';

const MONTH = '2026-01';
const OTHER_MONTH = '2026-02';
const STATIONS = 3;
const DEADLINE_MS = 60_000;

describe('kill -9 of an API process after it executed a request', function () {
  this.timeout(180_000);
  let system: TestSystem;
  let roofs: Roofs;
  let partnerOrgId: string;
  let sessionId: string;
  let orderId: string;
  let versionId: string;

  before(async () => {
    system = await startTestSystem();
    roofs = await makeRoofs(system.store, { stations: STATIONS, months: [MONTH] });
    ({ partnerOrgId } = roofs.partner);
    const { key } = roofs.partner;
    await untilDone(system.url, key, (await push(system.url, key, roofs.pushOf())).body.pushId, DEADLINE_MS);
  });
  afterEach(() => assertConsistent(system.store));
  after(() => system.stop());

  const ask = <Method extends string, Path extends string>(
    method: Method,
    path: Path,
    body?: object,
    url = system.url,
  ) => askControl(url, method, path, body);

  /**
   * Sends the request to an API process that is killed after the commit, and repeats it at a healthy one. The full run
   * first sends it to a process that is killed before the commit.
   * @param point the name of the transaction, and its stage if it has one (see `test/support/faults/kill-point.ts`)
   * @param auditEntries how many entries the committed request must write
   * @returns the answer to the repeated request
   */
  const killAndRepeat = (point: string, path: string, body: object, auditEntries = 1) =>
    killAndResend(point, (url) => ask('POST', path, body, url), auditEntries);

  async function killAndResend(
    point: string,
    send: (url: string) => Promise<Answer>,
    auditEntries = 1,
  ): Promise<Answer> {
    if (FULL_RUN) await untilApiKilledAt(system, `${point} before commit`, send);
    const entriesBefore = await countAuditEntries();
    await untilApiKilledAt(system, `${point} committed`, send);
    expect(await countAuditEntries(), 'operations audited').to.equal(entriesBefore + auditEntries);
    return send(system.url);
  }

  const count = (from: Statement) => countRows(system.store, from);
  const countAuditEntries = () => count(Audits);

  const untilWorkEnds = () =>
    until('all tasks of the partner to end', DEADLINE_MS, async () =>
      (await countTasks(system.store, { partnerOrgId, status: UNFINISHED })) === 0 ? true : null,
    );

  it('DIF-4 DEC-15 our own bills are written once; a repeated request changes nothing, and the message is processed', async () => {
    const bills = roofs.stations.map(({ platformStationId }) => ({
      platformStationId,
      billYearMonth: OTHER_MONTH,
      ...MATCHING_AMOUNTS,
    }));
    const again = await killAndRepeat(
      'write platform bills income-diff',
      '/platform-bills',
      {
        partnerOrgId,
        bills,
      },
      // One audit entry for each bill.
      STATIONS,
    );
    expect(again.body).to.deep.include({ unchanged: STATIONS, taskCodes: [] });
    await untilWorkEnds();
    expect(
      await count(
        sql`${Differences}
          WHERE ${Differences.partnerOrgId} = ${partnerOrgId} AND ${Differences.status} = 'PLATFORM_ONLY'
            AND ${Differences.financialVersion} = 1`,
      ),
    ).to.equal(STATIONS);
  });

  it('ACC-14 a repeated request for a full refresh starts another refresh, and both end', async () => {
    const again = await killAndRepeat('request full refresh account-full', '/full-refreshes', {
      partnerOrgId,
    });
    expect(again.status).to.equal(202);
    await untilWorkEnds();
    expect(await countTasks(system.store, { partnerOrgId, stage: 'account-full' })).to.equal(2);
  });

  it('PAY-7 DEC-15 bills are verified once, and a repeated request writes nothing', async () => {
    const bills = await system.store.many(
      sql`SELECT ${PartnerBills.id.as('partnerBillId')}, ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`,
    );
    const verifications = bills.map((bill) => ({ ...bill, partnerQueryStatus: 'VERIFIED' }));
    const again = await killAndRepeat(
      'verify bills',
      '/verifications',
      { verifications },
      // One audit entry for each bill.
      STATIONS,
    );
    expect(again.body).to.deep.include({ verified: 0, unchanged: STATIONS });
    // The killed process has refreshed the accounts in the same transaction (ACC-17).
    expect(
      await count(sql`${PartnerBills}
        WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId} AND ${PartnerBills.paymentStatus} = 'PAYABLE'`),
    ).to.equal(STATIONS);
  });

  it('PAY-1 a selection whose response was lost is in the list and can be cancelled', async () => {
    const again = await killAndRepeat('open session', '/payment-sessions', { partnerOrgId, months: [MONTH] });
    sessionId = again.body.id;
    const { items } = (await ask('GET', `/payment-sessions?partnerOrgId=${partnerOrgId}`)).body;
    const lostSessions = items.filter(({ id }: { id: string }) => id !== sessionId);
    expect(lostSessions.map(({ status }: { status: string }) => status)).to.deep.equal(['SELECTING']);
    const cancelled = await killAndRepeat(
      'cancel session',
      `/payment-sessions/${lostSessions[0]!.id}/cancel`,
      {},
    );
    // The killed process has cancelled the session already. Only the state matters here, not whether the repetition is
    // accepted or refused.
    expect([200, 409]).to.include(cancelled.status);
    expect((await ask('GET', `/payment-sessions/${lostSessions[0]!.id}`)).body.status).to.equal('CANCELLED');
  });

  it('PAY-1 PAY-2 bills are selected and submitted once; a repeated submit is refused, and the first one continues', async () => {
    // A body without a filter selects all payable bills of the session.
    // The point has a stage, because the selection looks for work under way.
    const chosen = await killAndRepeat(
      'select bills bill-station',
      `/payment-sessions/${sessionId}/bills`,
      {},
    );
    expect(chosen.status).to.equal(200);
    const again = await killAndRepeat(
      'start submit payment-submit',
      `/payment-sessions/${sessionId}/submit`,
      {},
    );
    expect([again.status, again.body.code]).to.deep.equal([409, 'SESSION_NOT_OPEN']);
    const session = await until('the session to be published', DEADLINE_MS, async () => {
      const { body } = await ask('GET', `/payment-sessions/${sessionId}`);
      return body.status === 'PUBLISHED' ? body : null;
    });
    const versions = await system.store.many(
      sql`SELECT ${pick(Versions, 'id')}, ${Versions.paymentOrderId.as('orderId')} FROM ${Versions}
           WHERE ${Versions.sessionId} = ${session.id}`,
    );
    expect(versions).to.have.length(1);
    ({ id: versionId, orderId } = versions[0]!);
    await untilWorkEnds();
    expect(await count(Locks)).to.equal(STATIONS);
  });

  it('DEC-12 DEC-13 results of audit and bank are recorded once, and a repeated request gets the first response', async () => {
    const order = `/payment-orders/${orderId}`;
    const { factCount, reasons } = (await ask('GET', order as `/payment-orders/${string}`)).body.concerns!;
    const confirmed = { factCount, reasons: reasons.map(({ reason }) => reason) };
    const audit = { eventId: 'audit-1', paymentOrderVersionId: versionId, result: 'APPROVED', confirmed };
    const audited = await killAndResend('record audit result', (url) =>
      sendDecision({ store: system.store, url }, order, audit),
    );
    expect(audited.status).to.equal(200);
    const { items } = (await ask('GET', `${order}/bills`)).body;
    const results = items.map(({ orderBillId, amount }: { orderBillId: string; amount: string }) => ({
      eventId: `paid-${orderBillId}`,
      outcome: 'PAID',
      orderBillId,
      amount,
      paidTime: '2026-02-01T08:00:00Z',
    }));
    const paid = await killAndRepeat('record payment results lock-release', `${order}/payment-results`, {
      paymentOrderVersionId: versionId,
      results,
    });
    expect(paid.status).to.equal(200);
    await untilWorkEnds();
    expect(await count(PaymentFacts)).to.equal(STATIONS);
    expect(await count(sql`${Locks} WHERE ${Locks.releaseReason} = 'PAYMENT_SUCCESS'`)).to.equal(STATIONS);
  });
});
