/** The sums and lists of what we owe. The first tests plant stored parts; the last ones get them from bills. */
import { expect } from 'chai';
import { requestDecisions } from '../../src/actions/owed/decide.ts';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { totalOf } from '../../src/domain/owed/balances.ts';
import type { OwedReason } from '../../src/domain/owed/owed-words.ts';
import { unproposedRentSchema } from '../../src/partner-api/list-unproposed-rent.ts';
import { OwedStation, OwedWalk, StoredOpenItem } from '../../src/store/entities/owed.ts';
import { sumOpenWork, WORK_IN_REQUEST_MAX } from '../../src/store/owed/open-item-sums.ts';
import { insertInto } from '../../src/store/statement.ts';
import { expectSameInPages } from '../support/api/control-plane.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { withRollback } from '../support/database/database.ts';
import { ProjectCompanies } from '../support/database/tables.ts';
import {
  insertRows,
  type MadeMapping,
  makeCredential,
  makeMappings,
  makePartner,
} from '../support/rows/factory.ts';
import { givePayingAccounts } from '../support/rows/payees.ts';
import { makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { ask, openPayments, type Payments } from '../support/worlds/payments.ts';

const NOW = shanghaiMonth(Date.now());
const ago = (months: number) => addMonths(NOW, -months);

let world: Payments;
const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
const listOwners = async (query: string) => (await get(`/owner-balances?${query}`)).items;
const listLines = async () => (await get('/inbox')).lines.filter(({ code }) => code.startsWith('OWNER'));

describe('what we owe: the lists of stored open items', () => {
  let api: PartnerApi;
  let sun: Awaited<ReturnType<typeof makePartner>>;
  let moon: typeof sun;
  let stations: MadeMapping[];

  /** The amounts are powers of two, so that a sum shows which parts it has. */
  const OPEN_ITEMS: [
    station: number,
    reason: OwedReason,
    amount: number,
    monthsSinceDue: number,
    more?: object,
  ][] = [
    [0, 'NOT_PROPOSED', 1, 12, { workMonth: ago(12) }],
    [0, 'NOT_PROPOSED', 2, 11, { workMonth: NOW }],
    [0, 'FROZEN', 4, 6, { workMonth: ago(-1) }],
    [0, 'NO_BILL', 8, 5, { ownerId: '10' }],
    [0, 'PAID_TOO_MUCH', -16, 3, { ownerId: '9', workMonth: ago(3) }],
    [1, 'TO_PAY', 32, 3, { projectCompanyId: '2' }],
    [1, 'BLOCKED', 64, 2],
    [1, 'TO_CHECK', 128, 1],
    [1, 'NOT_PROPOSED', 256, 0],
    [1, 'NOT_PROPOSED', 512, -1],
    [1, 'IN_ORDER', 1024, -2],
    [1, 'ADVANCE', -2048, 0, { workMonth: NOW }],
    [2, 'BILL_OVERPAID', -4096, 1, { workMonth: '0000-01' }],
    [2, 'ROUNDING', 0.25, 1],
    [3, 'NOT_PROPOSED', 8192, 1, { workMonth: ago(1) }],
  ];
  const rowOf = (
    [station, reason, amount, monthsSinceDue, more]: (typeof OPEN_ITEMS)[number],
    partNo: number,
  ) => ({
    platformStationId: stations[station]!.platformStationId!,
    partNo,
    ownerId: '0',
    partnerOrgId: (station === 3 ? moon : sun).partnerOrgId,
    projectCompanyId: '1',
    billYearMonth: ago(monthsSinceDue + 1),
    dueMonth: ago(monthsSinceDue),
    workMonth: null,
    reason,
    amount: amount.toFixed(2),
    ...more,
  });

  before(async () => {
    world = await openPayments();
    const { store } = world;
    api = await startPartnerApi(store);
    [sun, moon] = [await makePartner(store), await makePartner(store)];
    stations = [
      ...(await makeMappings(store, sun.partnerOrgId, 3)),
      ...(await makeMappings(store, moon.partnerOrgId, 1)),
    ];
    await insertRows(store, ProjectCompanies, [
      { id: 1, name: 'East' },
      { id: 2, name: 'West' },
    ]);
    await givePayingAccounts(store, ['1']);
    await store.change(insertInto(StoredOpenItem, OPEN_ITEMS.map(rowOf)));
    const owners = JSON.stringify([{ ownerId: '9', householdName: '买方', lastPayment: null }]);
    await store.change(
      insertInto(OwedStation, {
        platformStationId: stations[0]!.platformStationId!,
        owners,
        partsDigest: '',
      }),
    );
  });
  after(async () => {
    await api.close();
    await world.close();
  });

  it('BAL-1 one figure has all rent that we owe, and neither debts nor advances nor rounding', async () => {
    const sums = await get('/owner-balance-sums');
    expect(sums).to.deep.include({
      owed: '10223.00',
      dueNow: '8687.00',
      dueNextMonth: '512.00',
      dueLater: '1024.00',
      unasked: '8463.00',
      ownersOwe: '-4112.00',
    });
    expect(sums.byReason).to.include({
      NOT_DUE: '512.00',
      IN_ORDER: '1024.00',
      ADVANCE: '-2048.00',
      ROUNDING: '0.25',
    });
    expect(sums.byAge.map(({ amount }) => Number(amount))).to.deep.equal([256, 8384, 40, 6, 1]);
    expect(sums.byPartner.map(({ owed }) => owed)).to.deep.equal(['8192.00', '2031.00']);
    const [east, west] = sums.byPayingAccount;
    expect(east!.account).to.include({ status: 'APPROVED' });
    expect(east!.account!.accountNo).not.to.match(/\d{5}/);
    expect(west).to.include({ projectCompanyName: 'West', account: null, dueNow: '32.00' });
  });

  it('BAL-1 BAL-2 BAL-5 the owners of each figure add up to it, also within a partner or a company', async () => {
    for (const scope of ['', `partnerOrgId=${sun.partnerOrgId}`, 'projectCompanyId=1']) {
      const sums = await get(`/owner-balance-sums?${scope}`);
      const figures = [
        ['direction=WE_OWE', sums.owed],
        ['direction=OWNERS_OWE', sums.ownersOwe],
        ['due=NOW', sums.dueNow],
        ['due=NEXT_MONTH', sums.dueNextMonth],
        ['due=LATER', sums.dueLater],
        ['unasked=true', sums.unasked],
        ...Object.entries(sums.byReason).map(([reason, amount]) => [`reason=${reason}`, amount]),
        ...sums.byAge.map(({ age, amount }) => [`age=${age}`, amount]),
      ];
      for (const [query, amount] of figures)
        expect(totalOf(await listOwners(`${scope}&${query}`)), `${scope}&${query}`).to.equal(amount);
    }
  });

  it('BAL-2 an owner has the whole balance, and the oldest of the open items that fit', async () => {
    const ofStation = `platformStationId=${stations[1]!.platformStationId}`;
    expect((await listOwners(ofStation))[0]).to.include({
      balance: '2016.00',
      amount: '2016.00',
      reason: 'TO_PAY',
    });
    expect((await listOwners(`${ofStation}&age=MONTHS_1_2`))[0]).to.deep.include({
      balance: '2016.00',
      amount: '192.00',
      byReason: { TO_CHECK: '128.00', BLOCKED: '64.00' },
      oldestMonth: ago(3),
      dueMonth: ago(2),
      reason: 'BLOCKED',
    });
  });

  it('BAL-2 an owner whose sale was taken back keeps its name, also in the export', async () => {
    expect((await listOwners('reason=PAID_TOO_MUCH'))[0]).to.include({
      householdName: '买方',
      isFormerOwner: true,
    });
    const { text } = await world.plane.ask('GET', '/owner-balances?reason=PAID_TOO_MUCH&format=csv&lang=en');
    expect(text).to.match(/买方.*Yes,-16\.00,-16\.00.*Paid too much.*,-16\.00/);
  });

  it('BAL-2 the export ends with the project company and the day of the figures', async () => {
    const [owner] = await listOwners('reason=PAID_TOO_MUCH');
    expect(owner!.projectCompanyNames).to.have.length(1);
    expect(owner!.asOfDay.slice(0, 7)).to.equal(ago(0));
    const { text } = await world.plane.ask('GET', '/owner-balances?reason=PAID_TOO_MUCH&format=csv&lang=en');
    expect(
      text
        .trim()
        .split('\r\n')
        .map((line) => line.split(',').slice(-2)),
    ).to.deep.equal([
      ['Project company', 'As of'],
      [owner!.projectCompanyNames[0], owner!.asOfDay],
    ]);
  });

  it('BAL-2 a page may end between the owners of a station, and stations can be pasted', async () => {
    expect((await listOwners('')).map(({ ownerId }) => ownerId)).to.deep.equal([
      '0',
      '9',
      '10',
      '0',
      '0',
      '0',
    ]);
    for (const query of ['', 'unasked=true&'])
      await expectSameInPages(world.plane, `/owner-balances?${query}`);
    for (const cursor of ['1', '1.x', '1.2.3'])
      expect((await world.plane.ask('GET', `/owner-balances?cursor=${cursor}`)).status).to.equal(400);
    const { stationSelection } = (
      await world.plane.ask('POST', '/station-selections', { text: stations[3]!.platformStationId })
    ).body;
    expect(totalOf(await listOwners(`stationSelection=${stationSelection}`))).to.equal('8192.00');
  });

  it('BAL-4 INB-1 the inbox has a line for each reason of open work, but none for overpaid bills', async () => {
    const lines = await listLines();
    expect(lines.map(({ code, count, amount }) => `${code} ${count} ${amount}`)).to.deep.equal([
      'OWNERS_NOT_PROPOSED 2 8195.00',
      'OWNERS_PAID_TOO_MUCH 1 16.00',
      'OWNERS_ADVANCE 1 2048.00',
    ]);
    expect(Date.parse(lines[0]!.since!)).to.equal(Date.parse(`${ago(12)}-01T00:00+08:00`));
    for (const { page, count, amount } of lines) {
      const owners = await listOwners(page.split('?')[1]!);
      expect([owners.length, totalOf(owners).replace('-', '')]).to.deep.equal([count, amount]);
    }
  });

  it('BAL-4 little open work is counted for each request, and much of it only once in a while', () =>
    withRollback(world.store, async (tx) => {
      let partNo = OPEN_ITEMS.length;
      const sumWith = async (length: number) => {
        const rows = Array.from({ length }, () => rowOf([2, 'FROZEN', 1, 0, { workMonth: NOW }], partNo++));
        await tx.change(insertInto(StoredOpenItem, rows));
        return Number((await sumOpenWork(tx, NOW)).find(({ reason }) => reason === 'FROZEN')!.amount);
      };
      expect([await sumWith(1), await sumWith(1)]).to.deep.equal([1, 2]);
      const many = await sumWith(WORK_IN_REQUEST_MAX);
      expect([many, await sumWith(1)]).to.deep.equal([WORK_IN_REQUEST_MAX + 2, many]);
    }));

  it('BAL-6 a partner reads its own due rent that no bill asks for, and a clerk reads the same', async () => {
    const client = api.as({ key: await makeCredential(world.store, sun.partnerOrgId) });
    const pageOf = async (query: string) =>
      unproposedRentSchema.parse((await client.get(`/api/v1/unproposed-rent?${query}`)).body);
    const first = await pageOf('limit=1');
    const second = await pageOf(`limit=1&cursor=${encodeURIComponent(first.nextCursor!)}`);
    expect(first.items[0]!.months.map(({ reason }) => reason)).to.deep.equal([
      'NOT_PROPOSED',
      'NOT_PROPOSED',
      'FROZEN',
      'NO_BILL',
    ]);
    const months = [{ billYearMonth: ago(1), dueMonth: NOW, reason: 'NOT_PROPOSED', amount: '256.00' }];
    expect(second).to.deep.equal({
      isComplete: true,
      items: [{ partnerStationNo: stations[1]!.partnerStationNo, amount: '256.00', months }],
      nextCursor: null,
    });
    expect(await get(`/partners/${sun.partnerOrgId}/unproposed-rent`)).to.deep.equal({
      stations: [...first.items, ...second.items],
      more: false,
    });
    expect((await world.plane.ask('GET', '/partners/999999/unproposed-rent')).status).to.equal(404);
  });

  it('BAL-3 all answers say that the accounts are being filled', async () => {
    await world.store.change(insertInto(OwedWalk, { cause: 'UPGRADE', subjectId: sun.partnerOrgId }));
    for (const path of ['/owner-balance-sums', '/owner-balances'])
      expect(await get(path)).to.include({ isFilling: true, isBehind: true });
    const client = api.as({ key: await makeCredential(world.store, sun.partnerOrgId) });
    expect((await client.get('/api/v1/unproposed-rent')).body).to.include({ isComplete: false });
  });
});

describe('what we owe: from bills to the lists', () => {
  before(async () => {
    world = await openPayments({ combineStages: true });
  });
  after(() => world.close());

  it('BAL-2 BAL-3 after a late sale, seller and buyer are listed under their own names', async () => {
    const home = await makeHousehold(world, { paymentBasis: 'PROPOSAL' });
    const changeOwner = (body: object) =>
      ask(world, `/own-stations/${home.mapping.platformStationId}/history`, {
        subject: 'OWNER',
        action: 'NEW',
        reason: 'Contract',
        ...body,
      });
    await changeOwner({ fromMonth: monthOf(2), householdName: '卖方' });
    await home.receive({ 7: [100, 0], 8: [100, 0], 9: [100, 300] });
    await home.report(await home.order(9), paid('300.00'));
    await changeOwner({ fromMonth: monthOf(8), householdName: '买方' });
    await home.drain();
    const scope = `partnerOrgId=${home.partnerOrgId}`;
    expect(await get(`/owner-balance-sums?${scope}`)).to.include({ isFilling: false, isBehind: true });
    await renewAllStale(world.store);
    expect(await get(`/owner-balance-sums?${scope}`)).to.include({
      isBehind: false,
      owed: '200.00',
      ownersOwe: '-200.00',
    });
    const [seller, buyer] = await listOwners(scope);
    expect(seller).to.deep.include({
      householdName: '卖方',
      isFormerOwner: true,
      balance: '-200.00',
      lastPayment: { time: paid('').paidTime, amount: '300.00' },
    });
    expect(buyer).to.include({
      householdName: '买方',
      isFormerOwner: false,
      balance: '200.00',
      lastPayment: null,
    });
    expect((await listLines()).map(({ code }) => code)).to.include('OWNERS_PAID_TO_OTHER_OWNER');
  });

  it('BAL-4 INB-1 decisions wait in the inbox, but not for the person who has asked for all of them', async () => {
    const exceptAfterRequestOf = async (clerk: string) => {
      const home = await makeHousehold(world, { paymentBasis: 'PROPOSAL' });
      await home.receive({ 7: [100, 0] });
      const platformStationId = home.mapping.platformStationId!;
      const terms = {
        kind: 'GIVEN_UP',
        amount: null,
        partReason: null,
        month: null,
        untilMonth: null,
      } as const;
      await requestDecisions(
        world.store,
        [{ ...terms, platformStationId, ownerId: '0', reason: 'Waived' }],
        clerk,
      );
      return (await listLines()).find(({ page }) => page === '/owner-decisions?status=PENDING');
    };
    expect(await exceptAfterRequestOf('Lin')).to.deep.include({ count: 1, except: ['Lin'] });
    expect(await exceptAfterRequestOf('Wu')).to.deep.include({ count: 2, except: [] });
  });
});
