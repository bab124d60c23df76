/** Single cases of the monthly statement. `makePayableRoofs` gives bills with a rent of 120.00 and a deduction of 10.00. */
import { expect } from 'chai';
import { statementNotBills } from '../../src/actions/inspection/checks/statement-not-bills.ts';
import { runRules } from '../../src/actions/inspection/run-rules.ts';
import { startFullRefresh } from '../../src/actions/ledger/request-full-refresh.ts';
import { bookBillsAtEnd } from '../../src/actions/statements/book-bills.ts';
import { renameCompany } from '../../src/actions/stations/change-companies.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { statementBillsSchema, statementSchema } from '../../src/partner-api/get-statement.ts';
import { StatementEntry, StatementPeriod } from '../../src/store/entities/monthly-statement.ts';
import { ProjectCompanyTable } from '../../src/store/entities/partner.ts';
import { alias, pick, type Statement, sql } from '../../src/store/statement.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { Differences, PartnerBills } from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { signal, untilWaiting } from '../support/engine/engine.ts';
import { changeRow, insertRows, makeCredential } from '../support/rows/factory.ts';
import { payEarlier, reverseEarlier } from '../support/worlds/earlier-payments.ts';
import {
  ask,
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
  payAll,
  verify,
} from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';

const entries = alias(StatementEntry);

describe('monthly statements', () => {
  let world: Payments;
  let api: PartnerApi;
  const thisMonth = shanghaiMonth(Date.now());
  const lastMonth = addMonths(thisMonth, -1);
  /** Bills that arrive in the last month. Nothing reads a statement before the first test, so that month stays open. */
  let early: PayableRoofs;
  const inLastMonth = <T>(work: () => Promise<T>) =>
    withProcessClock(Date.parse(`${thisMonth}-01T00:00:00+08:00`) - 600_000 - Date.now(), work);

  before(async () => {
    world = await openPayments();
    api = await startPartnerApi(world.store);
    await world.store.change(sql`DELETE FROM ${alias(StatementPeriod)}`);
    early = await inLastMonth(() => makePayableRoofs(world, { verified: false }));
  });
  after(async () => {
    await api.close();
    await world.close();
  });

  /** The lines that are not 0. */
  async function linesOf({ partnerOrgId }: PayableRoofs, month = thisMonth) {
    const { body } = await world.plane.ask(
      'GET',
      `/statement-lines?partnerOrgId=${partnerOrgId}&month=${month}`,
    );
    return Object.fromEntries(
      body.items.flatMap(({ figure, amount }) => (amount === '0.00' ? [] : [[figure, amount]])),
    );
  }
  async function pushAgain({ partnerOrgId, mappings }: PayableRoofs, rent: string): Promise<void> {
    await acceptPush(world.store, partnerOrgId, [
      { mapping: mappings[0]!, bills: [bill(JANUARY, { rent })] },
    ]);
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
  }
  const findings = async () => (await runRules(world.store, [statementNotBills]))[0]!;

  it('STM-5 a booking that commits after midnight is in the old month before anybody sees that month', async () => {
    const { partnerBillId } = early.bills[0]!;
    const lines = signal<Promise<object>>();
    const other = await world.stages.testStore.openAnother();
    await other.transaction('test', async (tx) => {
      await changeRow(tx, PartnerBills, { id: partnerBillId }, { partner_query_status: 'VERIFIED' });
      const { id } = await tx.one(
        sql`SELECT ${pick(Differences, 'id')} FROM ${Differences} WHERE ${Differences.partnerBillId} = ${partnerBillId}`,
      );
      bookBillsAtEnd(tx, [id]);
      await inLastMonth(() => tx.finish());
      lines.give(linesOf(early, lastMonth));
      await untilWaiting(world.store);
    });
    const closed = { rent: '120.00', deductions: '10.00', closing: '110.00', unverified: '120.00' };
    expect(await lines.given).to.deep.equal(closed);

    // A process whose clock is still in the closed month books into the open one.
    await inLastMonth(() => verify(world, [early.bills[1]!]));
    expect(await linesOf(early, lastMonth)).to.deep.equal(closed);
    expect(await linesOf(early)).to.deep.equal({
      opening: '110.00',
      rent: '120.00',
      deductions: '10.00',
      closing: '220.00',
    });
  });

  it('STM-5 a past month keeps the name that its project company had at its end', async () => {
    const { partnerOrgId } = early;
    const { body } = await world.plane.ask('GET', `/statement-bills?partnerOrgId=${partnerOrgId}`);
    const { projectCompanyId } = body.items[0]!;
    await insertRows(world.store, alias(ProjectCompanyTable), [{ id: projectCompanyId, name: 'First name' }]);
    const filesOf = (month: string) =>
      Promise.all(
        ['/statements?by=PROJECT_COMPANY&', '/statement-lines?', '/statement-bills?'].map(async (list) => {
          const path = `${list}month=${month}&projectCompanyId=${projectCompanyId}&format=csv`;
          return (await world.plane.ask('GET', path)).text;
        }),
      );
    const closed = await filesOf(lastMonth);
    for (const name of ['Second name', 'Third name'])
      await renameCompany(world.store, { id: projectCompanyId, name }, { actor: 'Lin', reason: null });
    expect(await filesOf(lastMonth)).to.deep.equal(closed);
    for (const file of closed) expect(file).to.include('First name');
    for (const file of await filesOf(thisMonth)) expect(file).to.include('Third name');
  });

  it('STM-5 a statement’s file says whether its month is closed', async () => {
    for (const list of ['statements', 'statement-lines']) {
      const fileOf = async (month: string) =>
        (await world.plane.ask('GET', `/${list}?month=${month}&format=csv&lang=zh`)).text;
      expect(await fileOf(lastMonth), list)
        .to.include('入账月份,已结账,')
        .and.include(',是,');
      expect(await fileOf(thisMonth), list)
        .to.include(',否,')
        .and.not.include(',是,');
    }
  });

  it('STM-7 a month that does not begin with the end of the month before is found', async () => {
    const changeOpening = (by: Statement) =>
      world.store.change(sql`UPDATE ${entries} SET ${entries.opening} = ${entries.opening} + ${by},
        ${entries.corrections} = ${entries.closing} - ${entries.opening} WHERE ${entries.opening} IS NOT NULL`);
    expect(await findings()).to.include({ outcome: 'OK' });
    await changeOpening(sql`0.01`);
    expect((await findings()).findings.map(({ detail }) => Number(detail.brokenMonths))).to.deep.equal([1]);
    await changeOpening(sql`-0.01`);
  });

  it('STM-3 a bill that loses its verification counts only as far as it is paid', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1 });
    const first = { rent: '120.00', deductions: '10.00' };
    await pushAgain(roofs, '120.00');
    expect(await linesOf(roofs)).to.deep.equal({ ...first, corrections: '-110.00', unverified: '120.00' });

    const paid = await makePayableRoofs(world, { stations: 1 });
    await payAll(world, paid);
    await pushAgain(paid, '120.00');
    expect(await linesOf(paid)).to.deep.equal({ ...first, paid: '110.00' });
    await pushAgain(paid, '150.00');
    expect(await linesOf(paid)).to.deep.equal({ ...first, paid: '110.00', unverified: '30.00' });
    expect(await findings()).to.include({ outcome: 'OK' });
  });

  it('STM-3 the part that an earlier payment has left open is rent at the first verification', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1, verified: false });
    await payEarlier(world, roofs.partnerOrgId, roofs.bills, '60.00');
    const first = { deductions: '10.00', earlierPayments: '60.00' };
    expect(await linesOf(roofs)).to.deep.equal({ ...first, rent: '70.00', unverified: '50.00' });
    await verify(world, roofs.bills);
    expect(await linesOf(roofs)).to.deep.equal({ ...first, rent: '120.00', closing: '50.00' });
    await pushAgain(roofs, '130.00');
    expect(await linesOf(roofs)).to.include({ rent: '120.00', corrections: '-50.00' });
  });

  it('STM-3 rent that a reversed earlier payment had made count leaves as a correction', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1, verified: false });
    await payEarlier(world, roofs.partnerOrgId, roofs.bills, '60.00');
    await reverseEarlier(world, roofs.partnerOrgId);
    expect(await linesOf(roofs)).to.deep.equal({
      rent: '70.00',
      deductions: '10.00',
      corrections: '-60.00',
      unverified: '120.00',
    });
    await verify(world, roofs.bills);
    expect(await linesOf(roofs)).to.deep.equal({ rent: '120.00', deductions: '10.00', closing: '110.00' });
  });

  it('STM-3 a deduction counts up to the rent, and nothing is owed to a partner that pays its households itself', async () => {
    const covered = await makePayableRoofs(world, { stations: 1, bill: { deduction_amount: '130.00' } });
    expect(await linesOf(covered)).to.deep.equal({ rent: '120.00', deductions: '120.00' });
    const own = await makePayableRoofs(world, { verified: false, partner: { payment_flow: 'DISABLED' } });
    expect(await linesOf(own)).to.deep.equal({});
    expect(await findings()).to.include({ outcome: 'OK' });
  });

  it('STM-6 STM-7 a bill that an older process has left unbooked is found, and a full refresh books it', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1 });
    const { partnerOrgId } = roofs;
    await world.store.change(sql`DELETE FROM ${entries} WHERE ${entries.partnerOrgId} = ${partnerOrgId}`);
    const found = (await findings()).findings;
    expect(found).to.have.length(1);
    expect(found[0]!.detail).to.include({ partnerOrgId, owedByStatement: '0.00', owedByBill: '110.00' });
    await startFullRefresh(world.store, { partnerOrgId, cutOffMonth: null, actor: 'Lin', reason: 'Upgrade' });
    await world.stages.turn('account-full', partnerOrgId);
    expect(await linesOf(roofs)).to.include({ closing: '110.00' });
    expect(await findings()).to.include({ outcome: 'OK' });
  });

  it('STM-6 STM-7 so is a rejection, and a bill that such a process has taken from push to payment', async () => {
    const rejected = await makePayableRoofs(world, { stations: 1, verified: false });
    const id = rejected.bills[0]!.partnerBillId;
    await changeRow(world.store, PartnerBills, { id }, { partner_query_status: 'UNQUALIFIED' });
    const paid = await makePayableRoofs(world, { stations: 1 });
    await payAll(world, paid);
    await world.store.change(
      sql`DELETE FROM ${entries} WHERE ${entries.partnerOrgId} = ${paid.partnerOrgId}`,
    );
    const partners = [rejected.partnerOrgId, paid.partnerOrgId];
    expect((await findings()).findings.map(({ detail }) => detail.partnerOrgId)).to.deep.equal(partners);
    for (const partnerOrgId of partners) {
      await startFullRefresh(world.store, {
        partnerOrgId,
        cutOffMonth: null,
        actor: 'Lin',
        reason: 'Upgrade',
      });
      await world.stages.turn('account-full', partnerOrgId);
    }
    expect(await linesOf(rejected)).to.deep.equal({ rejected: '120.00' });
    expect(await linesOf(paid)).to.deep.equal({ rent: '120.00', deductions: '10.00', paid: '110.00' });
    expect(await findings()).to.include({ outcome: 'OK' });
  });

  it('STM-8 a partner sees its own figures and bills, and nothing of ours', async () => {
    const roofs = await makePayableRoofs(world, { months: [JANUARY, FEBRUARY], stations: 1 });
    const partner = api.as({ key: await makeCredential(world.store, roofs.partnerOrgId) });
    const statement = statementSchema.parse((await partner.get('/api/v1/statement')).body);
    expect(statement).to.include({ month: thisMonth, isFinal: false, rent: '240.00', closing: '220.00' });

    const pageOf = async (query: string) =>
      statementBillsSchema.parse((await partner.get(`/api/v1/statement/bills?${query}`)).body);
    const first = await pageOf('figure=rent&limit=1');
    const second = await pageOf(`figure=rent&cursor=${first.nextCursor}`);
    expect([...first.items, ...second.items].map((one) => one.billYearMonth)).to.deep.equal([
      JANUARY,
      FEBRUARY,
    ]);
    // The cursor names a partner, but only says where the own bills continue.
    expect((await pageOf('cursor=0-0-0')).items).to.have.length(2);
    expect((await pageOf('figure=paid')).items).to.deep.equal([]);

    for (const [query, status] of [
      ['?month=2026-13', 400],
      [`?partnerOrgId=${early.partnerOrgId}`, 400],
      ['/bills?figure=notes', 400],
      ['/bills?cursor=1-2', 400],
      ['?month=2020-01', 404],
      [`?month=${addMonths(thisMonth, 1)}`, 404],
    ] as const)
      expect((await partner.get(`/api/v1/statement${query}`)).status, query).to.equal(status);
  });

  it('STM-1 the file has a line for each figure, and bills can be chosen by station', async () => {
    const roofs = await makePayableRoofs(world);
    const path = `/statement-lines?partnerOrgId=${roofs.partnerOrgId}&format=csv&lang=zh`;
    const { text } = await world.plane.ask('GET', path);
    expect(text).to.include('加：租金,240.00').and.include('期末应付,220.00');
    const { partnerStationNo } = roofs.mappings[1]!;
    const { stationSelection } = await ask(world, '/station-selections', { text: partnerStationNo });
    const { body } = await world.plane.ask('GET', `/statement-bills?stationSelection=${stationSelection}`);
    expect(body.items.map((one) => one.partnerStationNo)).to.deep.equal([partnerStationNo]);
  });
});
