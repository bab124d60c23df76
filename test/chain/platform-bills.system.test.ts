/**
 * Our own bills in the complete system: written through HTTP, then compared, refreshed and shown by real workers
 * (DIF-4).
 *
 * `makeRoofs` creates a partner with stations, our own bills and snapshots. `pushOf()` has a bill for each station and
 * month, with the same amounts as ours: a rent of 120.00 and a deduction of 10.00. `MATCHING_AMOUNTS` are these amounts
 * too. `send` changes our bills, which creates a "message" (a comparison task).
 */

import { expect } from 'chai';
import { Redis } from 'ioredis';
import { rules } from '../../src/actions/inspection/all.ts';
import { runRules } from '../../src/actions/inspection/run-rules.ts';
import { writePlatformBills } from '../../src/actions/ledger/write-platform-bills.ts';
import { BillSnapshot, IncomeDifference } from '../../src/store/entities/difference.ts';
import { AS, alias, pick, sql } from '../../src/store/statement.ts';
import { Store } from '../../src/store/store.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { PartnerBills, Partners } from '../support/database/tables.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { countTasks, UNFINISHED } from '../support/engine/tasks.ts';
import { makeBillLock, makeSnapshot, releaseBillLock } from '../support/rows/factory.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import {
  askControl,
  assertConsistent,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import { listLedgerFaults, MATCHING_AMOUNTS } from '../support/worlds/platform-bills.ts';

const differences = alias(IncomeDifference, 'd');
const snapshots = alias(BillSnapshot, 's');

const MONTH = '2026-01';
const NEW_MONTH = '2026-02';
const DEADLINE_MS = 30_000;

describe('our own bills in the complete system', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem();
  });
  after(() => system.stop());
  afterEach(() => assertConsistent(system.store));

  const ask = <Method extends string, Path extends string>(method: Method, path: Path, body?: object) =>
    askControl(system.url, method, path, body);

  const billKeyOf = (roofs: Roofs, index: number, billYearMonth: string) => ({
    platformStationId: roofs.stations[index]!.platformStationId!,
    billYearMonth,
  });
  const send = (roofs: Roofs, body: object) =>
    ask('POST', '/platform-bills', { partnerOrgId: roofs.partner.partnerOrgId, ...body });

  /** This cannot return too early: each task is committed together with the change that requires it. */
  const untilTasksEnded = ({ partner }: Roofs) =>
    until('all tasks of the partner to end', DEADLINE_MS, async () => {
      const open = { partnerOrgId: partner.partnerOrgId, status: UNFINISHED };
      return (await countTasks(system.store, open)) === 0 ? true : null;
    });

  /**
   * Waits for all tasks, and checks the differences against the bills of both sides.
   * @returns a line for each difference: station index, month, status and payment status; after "shown", our rent and
   * the payment status in the snapshot
   */
  async function readFinalState(roofs: Roofs): Promise<string[]> {
    const { partnerOrgId } = roofs.partner;
    await untilTasksEnded(roofs);
    expect(await listLedgerFaults(system.store, partnerOrgId)).to.deep.equal([]);
    const rows = await system.store.many(
      sql`SELECT ${differences.stationId.as('station')}, ${differences.shareMonth.as('month')},
                 ${pick(differences, 'status')}, ${differences.paymentStatus.as('payment')},
                 CONCAT(${snapshots.platformRent}, ' ', ${snapshots.paymentStatus}) ${AS.text('shown')}
            FROM ${differences}
            JOIN ${snapshots}
              ON ${snapshots.partnerOrgId} = ${differences.partnerOrgId}
             AND ${snapshots.platformStationId} = ${differences.stationId}
             AND ${snapshots.billYearMonth} = ${differences.shareMonth}
           WHERE ${differences.partnerOrgId} = ${partnerOrgId}
           ORDER BY ${differences.stationId}, ${differences.shareMonth}`,
    );
    return rows.map((row) => {
      const index = roofs.stations.findIndex((one) => one.platformStationId === row.station);
      return `${index} ${row.month} ${row.status} ${row.payment}, shown ${row.shown}`;
    });
  }

  async function makeVerifiedRoofs(stations: number): Promise<Roofs> {
    const roofs = await makeRoofs(system.store, { stations, months: [MONTH] });
    const { pushId } = (await push(system.url, roofs.partner.key, roofs.pushOf())).body;
    await untilDone(system.url, roofs.partner.key, pushId);
    const bills = await system.store.many(
      sql`SELECT ${PartnerBills.id} partnerBillId, ${pick(PartnerBills, 'acceptNo')} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${roofs.partner.partnerOrgId}`,
    );
    const verifications = bills.map((one) => ({ ...one, partnerQueryStatus: 'VERIFIED' }));
    expect(
      (await confirmingBills({ verifications }, (sent) => ask('POST', '/verifications', sent))).status,
    ).to.equal(200);
    // Without its station index, each line is the same.
    expect(new Set((await readFinalState(roofs)).map((text) => text.slice(2)))).to.deep.equal(
      new Set([`${MONTH} MATCHED PAYABLE, shown 120.00 PAYABLE`]),
    );
    return roofs;
  }

  it('DIF-4 DEC-7 DEC-25 after a change the difference is MISMATCHED and not verified, after deletion PARTNER_ONLY; other bills stay payable; then it is MATCHED again', async () => {
    const roofs = await makeVerifiedRoofs(2);
    const neighbour = `1 ${MONTH} MATCHED PAYABLE, shown 120.00 PAYABLE`;
    const changed = await send(roofs, {
      bills: [{ ...billKeyOf(roofs, 0, MONTH), ...MATCHING_AMOUNTS, rent: '119.00' }],
    });
    expect(changed.body).to.include({ changed: 1, verdictsReset: 1 });
    expect(await readFinalState(roofs)).to.deep.equal([
      `0 ${MONTH} MISMATCHED NOT_VERIFIED, shown 119.00 NOT_VERIFIED`,
      neighbour,
    ]);
    await send(roofs, { deletions: [billKeyOf(roofs, 0, MONTH)] });
    expect(await readFinalState(roofs)).to.deep.equal([
      `0 ${MONTH} PARTNER_ONLY NOT_VERIFIED, shown 0.00 NOT_VERIFIED`,
      neighbour,
    ]);
    await send(roofs, { bills: [{ ...billKeyOf(roofs, 0, MONTH), ...MATCHING_AMOUNTS }] });
    expect(await readFinalState(roofs)).to.deep.equal([
      `0 ${MONTH} MATCHED NOT_VERIFIED, shown 120.00 NOT_VERIFIED`,
      neighbour,
    ]);
    const again = await send(roofs, { bills: [{ ...billKeyOf(roofs, 0, MONTH), ...MATCHING_AMOUNTS }] });
    expect(again.body).to.deep.include({ unchanged: 1, taskCodes: [] });
  });

  it('DIF-4 DIF-7 a new bill of ours is PLATFORM_ONLY; when the partner pushes its bill, the same row becomes MATCHED', async () => {
    const roofs = await makeRoofs(system.store, { stations: 1, months: [MONTH] });
    const { partnerOrgId, key } = roofs.partner;
    const { platformStationId } = billKeyOf(roofs, 0, NEW_MONTH);
    await makeSnapshot(system.store, { partnerOrgId, platformStationId, month: NEW_MONTH });
    await send(roofs, { bills: [{ ...billKeyOf(roofs, 0, NEW_MONTH), ...MATCHING_AMOUNTS }] });
    expect(await readFinalState(roofs)).to.deep.equal([
      `0 ${NEW_MONTH} PLATFORM_ONLY NOT_VERIFIED, shown 120.00 NOT_VERIFIED`,
    ]);
    const { items } = (await ask('GET', `/differences?partnerOrgId=${partnerOrgId}`)).body;
    const stations = roofs.pushOf().map((station) => ({
      ...station,
      bills: station.bills.map((one) => ({ ...one, billYearMonth: NEW_MONTH })),
    }));
    const { pushId } = (await push(system.url, key, stations)).body;
    await untilDone(system.url, key, pushId);
    expect(await placesOf(system.store, pushId)).to.deep.equal({ CURRENT: 1 });
    expect(await readFinalState(roofs)).to.deep.equal([
      `0 ${NEW_MONTH} MATCHED NOT_VERIFIED, shown 120.00 NOT_VERIFIED`,
    ]);
    const after = (await ask('GET', `/differences?partnerOrgId=${partnerOrgId}`)).body.items;
    expect(after).to.have.length(1);
    expect(after[0]).to.include({
      id: items[0]!.id,
      status: 'MATCHED',
      financialVersion: items[0]!.financialVersion + 1,
    });
  });

  it('INV-1 LEDGER_SIDES, PLATFORM_BILL_GIVEN_UP: if an operator cancelled messages, the outdated differences are found', async () => {
    const roofs = await makeVerifiedRoofs(1);
    await setStagePaused(system.store, 'income-diff', true, 'test');
    const written = [
      { ...billKeyOf(roofs, 0, MONTH), ...MATCHING_AMOUNTS, rent: '119.00' },
      { ...billKeyOf(roofs, 0, NEW_MONTH), ...MATCHING_AMOUNTS },
    ];
    const { taskCodes } = (await send(roofs, { bills: written })).body;
    await assertNoFindings(system.store);
    for (const code of taskCodes) {
      const path = `/tasks/${encodeURIComponent(code)}/cancel`;
      expect((await ask('POST', path, { reason: 'not wanted' })).status).to.equal(200);
    }
    const found = (await runRules(system.store, rules)).filter(({ outcome }) => outcome !== 'OK');
    expect(found.map(({ code, findingCount }) => `${code} ${findingCount}`)).to.deep.equal([
      'LEDGER_SIDES 1',
      'PLATFORM_BILL_GIVEN_UP 1',
      // The change has reset the verdict, but the cancelled task would have led to the new payment status.
      'PROJECTION_NOT_FACTS 1',
      'STATEMENT_NOT_BILLS 1',
    ]);
    await setStagePaused(system.store, 'income-diff', false, 'test');
    // A further change of both bills has them compared again, which solves the findings.
    await send(roofs, { bills: written.map((one) => ({ ...one, rent: '118.00' })) });
    // The inspection also finds nothing while the work is in progress, so wait for its end.
    await untilTasksEnded(roofs);
    await assertNoFindings(system.store);
    const { items } = (await ask('GET', `/differences?partnerOrgId=${roofs.partner.partnerOrgId}`)).body;
    expect(items.map((item: { status: string }) => item.status)).to.deep.equal([
      'PLATFORM_ONLY',
      'MISMATCHED',
    ]);
  });

  it('DEC-4 a request for a month that is being paid is refused, and nothing of it is written', async () => {
    const roofs = await makeVerifiedRoofs(2);
    const before = await readFinalState(roofs);
    const { platformStationId } = billKeyOf(roofs, 1, MONTH);
    const lock = await makeBillLock(system.store, { platformStationId, month: MONTH });
    const body = {
      bills: [billKeyOf(roofs, 0, MONTH), billKeyOf(roofs, 1, MONTH)].map((where) => ({
        ...where,
        rent: '1.00',
      })),
    };
    const refused = await send(roofs, body);
    expect([refused.status, refused.body.code, refused.body.faults![0]!.pointer]).to.deep.equal([
      409,
      'PAYMENT_LOCKED',
      '/bills/1',
    ]);
    expect(await readFinalState(roofs)).to.deep.equal(before);
    await releaseBillLock(system.store, lock);
    expect((await send(roofs, body)).status).to.equal(200);
    expect((await readFinalState(roofs)).map((text) => text.split(' ')[2])).to.deep.equal([
      'MISMATCHED',
      'MISMATCHED',
    ]);
  });

  it('ENG-7 DIF-17 if a process crashes between commit and wake-up, nothing is lost, because the scan finds the message', async () => {
    const roofs = await makeRoofs(system.store, { stations: 1, months: [MONTH] });
    // A new `Store` wakes no worker after a commit, like a process that has died there.
    await writePlatformBills(new Store(system.store.orm), {
      partnerOrgId: roofs.partner.partnerOrgId,
      actor: 'test',
      traceId: '',
      requests: [
        {
          pointer: '/bills/0',
          ...billKeyOf(roofs, 0, MONTH),
          amounts: { ...MATCHING_AMOUNTS, rent: '1.00' },
        },
      ],
    });
    expect(await readFinalState(roofs)).to.deep.equal([
      `0 ${MONTH} PLATFORM_ONLY NOT_VERIFIED, shown 1.00 NOT_VERIFIED`,
    ]);
  });

  it('DIF-6 DIF-17 a failed message is retried from the database, even if Redis was emptied', async () => {
    const roofs = await makeRoofs(system.store, {
      stations: 1,
      months: [MONTH],
      partner: { payment_flow: null },
    });
    const { partnerOrgId } = roofs.partner;
    const sent = await send(roofs, {
      bills: [{ ...billKeyOf(roofs, 0, MONTH), ...MATCHING_AMOUNTS, rent: '2.00' }],
    });
    const [code] = sent.body.taskCodes;
    await until('the message to fail', DEADLINE_MS, async () => {
      const task = (await ask('GET', `/tasks/${encodeURIComponent(code!)}`)).body;
      return task.status === 'FAILED' ? true : null;
    });
    // The pause prevents the retry until Redis is empty and the cause is solved.
    await setStagePaused(system.store, 'income-diff', true, 'test');
    await emptyRedis();
    await system.store.change(
      sql`UPDATE ${Partners} SET ${Partners.paymentFlow} = 'ENABLED' WHERE ${Partners.partnerOrgId} = ${partnerOrgId}`,
    );
    await setStagePaused(system.store, 'income-diff', false, 'test');
    expect(await readFinalState(roofs)).to.deep.equal([
      `0 ${MONTH} PLATFORM_ONLY NOT_VERIFIED, shown 2.00 NOT_VERIFIED`,
    ]);
  });

  /** Deletes only the keys of this system, not those of other tests. */
  async function emptyRedis(): Promise<void> {
    const redis = new Redis(getStack().redisUrl);
    const keys = await redis.keys(`*${system.environment.ROOFTALLY_REDIS_PREFIX}*`);
    expect(keys).to.not.be.empty;
    await redis.del(...keys);
    redis.disconnect();
  }
});
