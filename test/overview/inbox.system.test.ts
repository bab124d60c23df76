/** The inbox and Today's states, on a month with bills in every state. */

import { expect } from 'chai';
import { countDueMonths } from '../../src/actions/overview/jobs/count-months.ts';
import { SOURCES } from '../../src/api/overview/inbox/sources.ts';
import { OBSTACLE_CODES, OBSTACLES } from '../../src/domain/obstacles/obstacles.ts';
import { arrangeInbox, type FoundCase } from '../../src/domain/overview/inbox.ts';
import {
  STATION_MONTHS_IN_REQUEST_MAX,
  STATIONS_IN_REQUEST_MAX,
} from '../../src/domain/overview/month-counts.ts';
import { sameText } from '../../src/domain/text.ts';
import type { Engine } from '../../src/engine/engine.ts';
import { MonthCount } from '../../src/store/entities/month-count.ts';
import { BillLock } from '../../src/store/entities/payment.ts';
import { PaymentStop } from '../../src/store/entities/payment-stop.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { expectTodayMatchesLists } from '../support/checks/today.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Differences, PartnerBills, PushedRows, Pushes, PushMonths } from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { changeRow, type MadeMapping, makeMappings } from '../support/rows/factory.ts';
import { APRIL, JUNE, MAY, makeRefusedPush, makeVariedMonth } from '../support/rows/varied-month.ts';

const counts = alias(MonthCount);
const locks = alias(BillLock);

interface Entry {
  readonly code: string;
  readonly count: number;
  readonly amount: string | null;
}

const brief = ({ code, count, amount }: Entry) => `${code} ${count} ${amount ?? ''}`.trim();
const withDetails = (line: Entry & { readonly details: readonly Entry[] }) =>
  [line, ...line.details].map(brief).join(' > ');

describe('the inbox', () => {
  let test: TestStore;
  let engine: Engine;
  let plane: ControlPlane;
  let mappings: ReadonlyMap<string, MadeMapping>;
  beforeEach(async () => {
    test = await openTestStore();
    ({ engine } = makeEngine(test.store));
    plane = await startControlPlane({ engine });
    mappings = await makeVariedMonth(test.store);
  });
  afterEach(async () => {
    await plane.close();
    await test.drop();
  });

  const get = async <Path extends string>(path: Path) => (await plane.ask('GET', path)).body;
  const linesOf = async (month: string | null) =>
    (await get('/inbox')).lines.filter((line) => line.month === month).map(withDetails);
  const stop = (station: string) => {
    const platformStationId = mappings.get(station)!.platformStationId!;
    return test.store.change(
      insertInto(PaymentStop, { platformStationId, reason: 'Heirs', stoppedBy: 'Lin' }),
    );
  };

  it('INB-1 INB-2 each bill is in one line, and what else is known of it is a detail', async () => {
    expect(await linesOf(MAY)).to.deep.equal([
      'PAYMENTS_FAILED 1 14.00',
      'BILLS_TO_PAY 2 70.00',
      'NOT_VERIFIED 3 52.00 > BILLS_MISMATCHED 2 7.00 > VERIFICATIONS_LOST 1 16.00',
      'UNQUALIFIED 1 18.00',
      'BILLS_LATE 3 131.00',
      'PUSHES_WITH_EXCEPTIONS 1 71.00',
    ]);
    await expectTodayMatchesLists(get, MAY);
  });

  it('INB-10 a push leaves the inbox when a later push has written all its refused bills, in each of its months', async () => {
    const shown = async () => [
      (await get('/inbox')).lines.find(({ code }) => code === 'PUSHES_WITH_EXCEPTIONS')?.count ?? 0,
      (await get('/pushes?needsAttention=true')).items.length,
    ];
    const ofPush = (pushId: string) => ({ push_id: pushId });
    // The refused bill of 7/payable is replaced already, and that of 8/silent is not.
    expect(await shown()).to.deep.equal([1, 1]);
    // The stored bill of April is from the push number 2, so it does not replace a row of the third.
    const pushId = await makeRefusedPush(test.store, '8', 'silent', 5);
    await changeRow(test.store, Pushes, ofPush(pushId), { accept_no: 3 });
    for (const table of [PushMonths, PushedRows])
      await changeRow(test.store, table, ofPush(pushId), { bill_year_month: APRIL });
    expect(await shown()).to.deep.equal([2, 2]);
    await test.store.change(sql`UPDATE ${PartnerBills} SET ${PartnerBills.acceptNo} = 4`);
    expect(await shown()).to.deep.equal([1, 1]);
    await test.store.change(sql`UPDATE ${Pushes} SET ${Pushes.retiredAt} = NOW(3)`);
    expect(await shown()).to.deep.equal([0, 0]);
  });

  it('INB-2 a differing bill that has its verdict is no detail of the bills to verify', async () => {
    const { store } = test;
    const judge = (verdict: string) =>
      store.change(
        sql`UPDATE ${Differences} SET ${Differences.partnerQueryStatus} = ${verdict} WHERE ${Differences.diffRent} = 3`,
      );
    await judge('VERIFIED');
    expect((await linesOf(MAY)).join()).to.include('BILLS_MISMATCHED 1 4.00');
    await judge('NOT_VERIFIED');
  });

  it('INB-2 differing bills that are more than the bills to verify have a line of their own', async () => {
    await test.store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.paymentStatus} = 'PAID' WHERE ${PartnerBills.rent} IN (15, 21)`,
    );
    expect(await linesOf(MAY)).to.include.members([
      'NOT_VERIFIED 1 16.00 > VERIFICATIONS_LOST 1 16.00',
      'BILLS_MISMATCHED 2 7.00',
    ]);
  });

  it('INB-2 the lines of one cause in several months have a sum', async () => {
    const { causes } = await get('/today');
    expect(causes.map(({ words }) => words.en)).to.have.members([
      '4 bills to check',
      '33 bills missing',
      '2 bills whose payment failed',
    ]);
    expect(causes.map(brief)).to.include('PAYMENTS_FAILED 2 94.00');
  });

  it('CON-9 the totals of a list of bills are those of the line and of the month that lead to it', async () => {
    const { inbox, months } = await get('/today');
    const lines = inbox.filter(({ page }) => page.startsWith('/bills?'));
    expect(lines.length).to.be.greaterThan(3);
    for (const { page, count, amount } of lines)
      expect(await get(`/partner-bill-totals?${page.split('?')[1]}`), page).to.include({
        bills: count,
        unpaid: amount,
        isComplete: true,
      });
    for (const { month, billed, paid } of months)
      expect(await get(`/partner-bill-totals?billYearMonth=${month}`), month).to.include({
        bills: billed.bills,
        rent: billed.amount,
        paid: paid.amount,
      });
  });

  it('INB-7 an older month is marked after a change, and is counted again without the long pause', async () => {
    const { store } = test;
    await makeMappings(store, '8', STATION_MONTHS_IN_REQUEST_MAX / 2);
    await store.change(sql`DELETE FROM ${locks} WHERE ${locks.billYearMonth} = ${APRIL}`);
    const shown = async () => {
      const { toPay, steps, recountingMonths } = await get('/today');
      expect(steps[2]!.amount).to.equal(toPay.amount);
      return [toPay.amount, ...recountingMonths];
    };
    await countDueMonths(store);
    expect(await shown()).to.deep.equal(['224.00']);

    await store.change(
      sql`UPDATE ${counts} SET ${counts.durationMs} = 4000, ${counts.countTime} = NOW(3) - INTERVAL 30 SECOND`,
    );
    await plane.ask('PUT', `/own-stations/${mappings.get('7/silent')!.platformStationId}/payment-stop`, {
      stopped: true,
      reason: 'Heirs',
    });
    expect(await shown()).to.deep.equal(['224.00', MAY, APRIL]);
    await countDueMonths(store);
    expect(await shown()).to.deep.equal(['164.00']);
  });

  it('INB-7 a large company’s whole quarter is counted again without the long pause', async () => {
    const { store } = test;
    await makeMappings(store, '8', STATIONS_IN_REQUEST_MAX + 1);
    await countDueMonths(store);
    await store.change(
      sql`UPDATE ${counts} SET ${counts.durationMs} = 4000, ${counts.countTime} = NOW(3) - INTERVAL 30 SECOND`,
    );
    await plane.ask('PUT', `/own-stations/${mappings.get('7/silent')!.platformStationId}/payment-stop`, {
      stopped: true,
      reason: 'Heirs',
    });
    expect((await get('/today')).recountingMonths, 'April has no bill to pay').to.include(APRIL);
    await countDueMonths(store);
    expect((await get('/today')).recountingMonths).to.not.include(APRIL);
  });

  it('DEM-2 outside the demo, no files are offered', async () => {
    expect(await get('/demo')).to.deep.equal({ isDemo: false, offers: null });
  });

  it('INB-1 the oldest line is first, and Today has the same lines in every month', async () => {
    const { lines } = await get('/inbox');
    expect([...new Set(lines.map(({ month }) => month))].filter(Boolean)).to.deep.equal([APRIL, MAY, JUNE]);
    for (const month of [APRIL, JUNE])
      expect((await get(`/today?month=${month}`)).inbox).to.deep.equal(lines);
  });

  it('INB-2 CON-6 a stop takes its bills out of "to pay", and a failed payment among them stays in sight', async () => {
    expect((await get('/today')).toPay).to.include({ bills: 4, amount: '164.00' });
    await stop('7/failed');
    await stop('7/paid');
    expect(await linesOf(null)).to.include.members([
      'PAYMENT_STOPS 2 > PAYMENT_STOPPED 2 94.00',
      'TRANSFERS_FAILED 2 94.00',
    ]);
    expect((await linesOf(MAY)).join()).not.to.match(/FAIL|STOP/);
    const { toPay, blocked } = await get('/today');
    expect(toPay).to.include({ bills: 2, amount: '70.00' });
    expect(blocked.reasons.map(({ obstacle, amount }) => `${obstacle} ${amount}`)).to.deep.equal([
      'UNQUALIFIED 18.00',
      'PRE_RENT_NOT_CHECKED 23.00',
      'PAYMENT_STOPPED 94.00',
    ]);
    await expectTodayMatchesLists(get, MAY);
  });

  it('CON-6 the month is divided into the seven states and what is deducted', async () => {
    const { states, deducted } = await get(`/today?month=${MAY}`);
    expect(states.map(({ state, bills, amount }) => `${state} ${bills} ${amount}`)).to.deep.equal([
      'NO_BILL 3 131.00',
      'TO_CHECK 3 52.00',
      'BLOCKED 2 41.00',
      'NOT_DUE 0 0.00',
      'TO_PAY 3 84.00',
      'BEING_PAID 2 23.00',
      'DONE 3 339.00',
    ]);
    expect(deducted).to.equal('8.00');
  });

  it('INB-1 a checked file waits until a later one replaces it, or it is imported', async () => {
    const imports = importsOn(plane, engine);
    const check = async () => (await imports.check('kind=stations', '电站编码,户主\nP-1,杨桂英')).id;
    const waiting = async () =>
      (await get('/inbox')).lines.filter(({ code }) => code === 'IMPORT_UNCONFIRMED').map(({ page }) => page);
    await check();
    const id = await check();
    expect(await waiting()).to.deep.equal([`/imports/${id}`]);
    await imports.start(id);
    expect(await waiting()).to.deep.equal([]);
  });

  it('INB-1 a stopped import waits beside a later file, and Today does not say that work goes on', async () => {
    const imports = importsOn(plane, engine);
    const check = async () => (await imports.check('kind=stations', '电站编码,户主\nP-1,杨桂英')).id;
    const stopped = await check();
    await plane.ask('POST', `/imports/${stopped}/start`, {});
    expect((await get('/today')).isWorking).to.equal(true);
    await plane.ask('POST', `/imports/${stopped}/stop`, {});
    const later = await check();
    expect((await get('/today')).isWorking).to.equal(false);
    const { lines } = await get('/inbox');
    expect(
      lines.flatMap(({ code, page }) => (code.startsWith('IMPORT_') ? `${code} ${page}` : [])),
    ).to.have.members([`IMPORT_UNFINISHED /imports/${stopped}`, `IMPORT_UNCONFIRMED /imports/${later}`]);
  });
});

describe('the order and the owners of the inbox’s lines', () => {
  const found = (code: string, fields: Partial<FoundCase> = {}): FoundCase => {
    return { code, words: () => sameText(code), actor: 'CLERK', count: 1, to: '/', ...fields };
  };
  const arrange = (...cases: FoundCase[]) => arrangeInbox(cases, { name: 'Lin', roles: ['viewer', 'clerk'] });

  it('INB-1 a month waits since its last day, and a case of unknown age is last', () => {
    const lines = arrange(
      found('unknown'),
      found('June', { since: '2026-06-01T00:00:00.000Z' }),
      found('none', { count: 0 }),
      found('end of May', { month: MAY }),
      found('middle of May', { since: '2026-05-15T00:00:00.000Z' }),
    );
    expect(lines.map(({ code }) => code)).to.deep.equal(['middle of May', 'end of May', 'June', 'unknown']);
  });

  it('INB-2 a detail joins the line of its month, and stands alone without one', () => {
    const lines = arrange(
      found('detail', { month: MAY, within: ['line'] }),
      found('detail', { month: JUNE, within: ['line'] }),
      found('line', { month: MAY }),
      found('line', { month: JUNE, count: 0 }),
    );
    expect(lines.map(withDetails)).to.deep.equal(['line 1 > detail 1', 'detail 1']);
  });

  for (const [fields, isYours] of [
    [{}, true],
    [{ actor: 'OPERATOR' }, false],
    [{ actor: 'PARTNER' }, false],
    [{ people: ['LIN', 'Wang'] }, true],
    [{ people: ['Wang'] }, false],
    [{ except: ['lin'] }, false],
  ] as const)
    it(`INB-1 ${JSON.stringify(fields)} is ${isYours ? '' : 'not '}for the clerk Lin`, () => {
      expect(arrange(found('case', fields))[0]).to.include({ isYours });
    });

  it('INB-1 each obstacle with an actor is a source, and details name sources that exist', () => {
    const codes = SOURCES.map(({ code }) => code);
    expect(new Set(codes).size).to.equal(codes.length);
    expect(codes).to.include.members(OBSTACLE_CODES.filter((code) => OBSTACLES[code].actor !== 'NOBODY'));
    expect(codes).to.include.members(SOURCES.flatMap(({ within = [] }) => within));
  });
});
