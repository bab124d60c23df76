import { expect } from 'chai';
import { countDueMonths } from '../../src/actions/overview/jobs/count-months.ts';
import { isCountDue, STATIONS_IN_REQUEST_MAX } from '../../src/domain/overview/month-counts.ts';
import { IncomeDifference } from '../../src/store/entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../../src/store/entities/income.ts';
import { MonthCount } from '../../src/store/entities/month-count.ts';
import { StationMappingTable } from '../../src/store/entities/partner.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { type ControlPlane, expectSameInPages, startControlPlane } from '../support/api/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import {
  Differences,
  Mappings,
  PartnerBills,
  ProjectCompanies,
  ProjectDifferences,
} from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { insertRow, insertRows, type MadeMapping } from '../support/rows/factory.ts';
import { APRIL, JUNE, MAY, makeVariedMonth } from '../support/rows/varied-month.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const counts = alias(MonthCount);
const difference = alias(IncomeDifference, 'd');
const mapping = alias(StationMappingTable, 'm');
/** It owns the stations "paid" and "partly" of partner 7. */
const COMPANY = '501';

describe('control: all months', () => {
  let test: TestStore;
  let plane: ControlPlane;
  let mappings: ReadonlyMap<string, MadeMapping>;
  before(async () => {
    test = await openTestStore({}, { isNew: true });
    const { store } = test;
    plane = await startControlPlane({ engine: makeEngine(store).engine });
    mappings = await makeVariedMonth(store);
    await insertRow(store, ProjectCompanies, { id: COMPANY, name: 'Hill company' });
    const stationIds = ['7/paid', '7/partly'].map((station) => mappings.get(station)!.platformStationId);
    await store.change(
      sql`UPDATE ${Mappings} SET ${Mappings.projectCompanyId} = ${COMPANY}, ${Mappings.projectCompanyName} = 'Hill company'
           WHERE ${Mappings.platformStationId} IN (${stationIds})`,
    );
    await store.change(
      sql`UPDATE ${Differences} SET ${Differences.projectCompanyId} = ${COMPANY}
           WHERE ${Differences.stationId} IN (${stationIds})`,
    );
    await store.change(
      sql`UPDATE ${bill} JOIN ${account} ON ${account.id} = ${bill.customerAccountId}
            JOIN ${mapping} ON ${mapping.partnerOrgId} = ${account.partnerOrgId}
             AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
            JOIN ${difference} ON ${difference.stationId} = ${mapping.platformStationId}
             AND ${difference.shareMonth} = ${bill.billYearMonth}
             SET ${difference.partnerBillId} = ${bill.id}, ${difference.paidAmount} = ${bill.paidAmount},
                 ${difference.currentPayable} = ${bill.currentPayable}`,
    );
    for (const [month, differences] of [
      [MAY, 2],
      [JUNE, 1],
      [APRIL, 0],
    ] as const)
      await insertRow(store, ProjectDifferences, {
        project_company_id: COMPANY,
        share_month: month,
        difference_count: differences,
      });
  });
  after(async () => {
    await plane.close();
    await test.drop();
  });

  const get = async <Path extends string>(path: Path) => (await plane.ask('GET', path)).body;
  const companyMonths = async () =>
    (await get(`/project-company-months?projectCompanyId=${COMPANY}`)).items.map(
      (one) => `${one.projectCompanyName} ${one.billYearMonth} ${one.currentPayable} ${one.paidAmount}`,
    );
  const COMPANY_MONTHS = [`Hill company ${JUNE} 80.00 0.00`, `Hill company ${MAY} 30.00 120.00`];

  async function expectListsOfCompany() {
    for (const list of ['partner-bills', 'differences']) {
      const stations = async (query: string) =>
        ((await get(`/${list}?projectCompanyId=${COMPANY}${query}`)).items as Record<string, unknown>[])
          .map((one) => `${one.billYearMonth} ${one.partnerStationNo} ${one.projectCompanyName}`)
          .sort();
      const ofMay = [`${MAY} paid Hill company`, `${MAY} partly Hill company`];
      expect(await stations(''), list).to.deep.equal([...ofMay, `${JUNE} paid Hill company`]);
      expect(await stations(`&billYearMonth=${MAY}&partnerOrgId=7`), list).to.deep.equal(ofMay);
      expect(await stations('&partnerOrgId=8'), list).to.deep.equal([]);
      await expectSameInPages(plane, `/${list}?projectCompanyId=${COMPANY}&`);
    }
  }

  it('CON-14 a failed payment stays in sight when the next month’s bills have arrived', async () => {
    const { month, otherMonths, months, inbox } = await get('/today');
    expect([month, ...otherMonths.map((one) => one.month)]).to.deep.equal([JUNE, MAY, APRIL]);
    const may = await get(`/today?month=${MAY}`);
    const ofMay = inbox.filter((line) => line.month === MAY);
    expect(ofMay.find(({ code }) => code === 'PAYMENTS_FAILED')).to.include({ count: 1, amount: '14.00' });
    expect(ofMay.map(({ code }) => code)).not.to.include('BILLS_MISMATCHED');
    expect(months.map((one) => one.month)).to.deep.equal([JUNE, MAY, APRIL]);
    expect(months[1]).to.deep.include({
      expected: may.expected,
      received: may.received,
      differing: { bills: 2, amount: '7.00' },
      paid: { bills: 1, amount: '120.00' },
    });
  });

  it('CON-15 a company’s months have its payable and paid amounts, and its lists only its stations', async () => {
    expect(await companyMonths()).to.deep.equal(COMPANY_MONTHS);
    await expectListsOfCompany();
    const { text } = await plane.ask('GET', `/partner-bills?projectCompanyId=${COMPANY}&format=csv&lang=en`);
    const [headings, ...rows] = text
      .trim()
      .split('\r\n')
      .map((line) => line.split(','));
    const fromEnd = headings!.indexOf('Project company') - headings!.length;
    expect(rows.map((cells) => cells.at(fromEnd))).to.deep.equal(Array(3).fill('Hill company'));
    const preview = async (choice: object) =>
      (await plane.ask('POST', '/bulk-verifications', { billYearMonth: MAY, ...choice })).body.total.items;
    expect([await preview({}), await preview({ projectCompanyId: COMPANY })]).to.deep.equal([13, 2]);
  });

  it('CON-3 the amounts of a missing bill are empty in a file, and 0.00 in JSON', async () => {
    const path = `/differences?platformStationId=${mappings.get('7/new')!.platformStationId}`;
    expect((await get(path)).items[0]).to.include({ platformBillId: null, platformPreRent: '0.00' });
    const { text } = await plane.ask('GET', `${path}&format=csv&lang=en`);
    const [headings, cells] = text.split('\r\n').map((line) => line.split(','));
    const cellOf = (heading: string) => cells![headings!.indexOf(heading)];
    expect(['Our rent', 'Our pre-rent', 'Partner’s pre-rent'].map(cellOf)).to.deep.equal(['', '', '0.00']);
  });

  it('CON-14 CON-15 with many stations, a request reads the stored counts, and these follow a change', async () => {
    const { store } = test;
    const withoutTimes = (answer: object) =>
      JSON.parse(JSON.stringify(answer, (name, value) => (name === 'asOf' ? 0 : value)));
    const counted = withoutTimes(await get('/today'));
    // The mappings have ended, so they change no figure.
    await insertRows(
      store,
      Mappings,
      Array.from({ length: STATIONS_IN_REQUEST_MAX }, (_, at) => ({
        partner_org_id: 7,
        partner_station_no: `old-${at}`,
        partner_station_id: '',
        platform_station_id: 7_000_000 + at,
        project_company_id: COMPANY,
        project_company_name: 'Hill company',
        active_from_month: '2020-01',
        active_to_month: '2020-12',
      })),
    );
    await store.change(
      sql`UPDATE ${ProjectDifferences} SET ${ProjectDifferences.differenceCount} = ${ProjectDifferences.differenceCount} * 20000`,
    );
    expect((await get('/today')).uncountedMonths).to.deep.equal([MAY, APRIL]);

    await countDueMonths(store);
    const before = await countRowsRead(store);
    expect(withoutTimes(await get('/today'))).to.deep.equal(counted);
    // Only the stations are counted, up to the limit.
    expect((await countRowsRead(store)) - before).to.be.below(2 * STATIONS_IN_REQUEST_MAX + 1_000);
    await expectListsOfCompany();

    await store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.rent} = 81 WHERE ${PartnerBills.billYearMonth} = ${JUNE}`,
    );
    await store.change(
      sql`UPDATE ${Differences} SET ${Differences.currentPayable} = 81 WHERE ${Differences.shareMonth} = ${JUNE}`,
    );
    expect((await get('/today')).received.amount).to.equal('80.00');
    expect(await companyMonths()).to.deep.equal(COMPANY_MONTHS);
    await store.change(sql`UPDATE ${counts} SET ${counts.countTime} = ${counts.countTime} - INTERVAL 1 HOUR`);
    await countDueMonths(store);
    expect((await get('/today')).received.amount).to.equal('81.00');
    expect((await companyMonths())[0]).to.equal(`Hill company ${JUNE} 81.00 0.00`);

    // Figures that release 0.3.0 has stored would show nothing to pay.
    const current = withoutTimes(await get('/today'));
    await store.change(
      sql`UPDATE ${counts} SET ${counts.figures} = JSON_REMOVE(${counts.figures}, '$.reasons')`,
    );
    expect((await get('/today')).uncountedMonths).to.deep.equal([MAY, APRIL]);
    await countDueMonths(store);
    expect(withoutTimes(await get('/today'))).to.deep.equal(current);
  });

  it('CON-14 a month is counted again after a pause that grows with its size, and hourly if nothing changes', () => {
    const isDue = (ageS: number, durationS: number, isRecent: boolean, quietS: number) =>
      isCountDue({ ageMs: ageS * 1_000, durationMs: durationS * 1_000 }, isRecent, quietS * 1_000);
    expect([isDue(9, 0, true, 0), isDue(10, 0, true, 0)]).to.deep.equal([false, true]);
    expect([isDue(59, 2, true, 0), isDue(60, 2, true, 0)]).to.deep.equal([false, true]);
    const isDueWhenIdle = (ageMs: number) => isCountDue({ ageMs, durationMs: 4_000 }, true, 0, true);
    expect([isDueWhenIdle(19_999), isDueWhenIdle(20_000)]).to.deep.equal([false, true]);
    expect([isDue(399, 2, false, 0), isDue(400, 2, false, 0)]).to.deep.equal([false, true]);
    expect([isDue(3_599, 2, true, 9_000), isDue(3_600, 2, true, 9_000)]).to.deep.equal([false, true]);
  });
});
