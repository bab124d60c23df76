/** The reports of the company in `company.ts`, against its own calculation. It is 10 April 2026 unless a test moves on. */
import { expect } from 'chai';
import { readSheet } from 'read-excel-file/node';
import type { BenchServer } from '../../bench/server.ts';
import type { AdminClient } from '../../examples/errands/client.ts';
import type { AccountingSummary } from '../../src/actions/reports/read-accounting-summary.ts';
import type { CashForecastReport } from '../../src/actions/reports/read-cash-forecast.ts';
import type { VillageLine } from '../../src/domain/reports/village-lines.ts';
import { startBenchServer } from '../growth/bench-server.ts';
import {
  BUYER,
  type Company,
  cardOfRoof,
  companyOf,
  dayOf,
  differenceOf,
  dueMonthOf,
  EAST,
  fenOf,
  monthOf,
  NORTH,
  ODD_NAME,
  PHONE,
  ROOFS,
  type Roof,
  range,
  rentOf,
  roofOf,
  setUpCompany,
  sum,
  WEST,
  yuan,
} from './company.ts';
import { testReportPages } from './report-pages.ts';

const COMPANIES = [EAST, WEST, NORTH];
const VILLAGE = new URLSearchParams({ village: '柳树村', township: '北镇' });
const RETURNED = rentOf(roofOf('RETURN'), 2);

/** Adds up a figure over the months that we pay and that belong to the company. */
const sumOver = (company: string, months: readonly number[], fenIn: (roof: Roof, month: number) => number) =>
  sum(
    ROOFS.filter(({ partner }) => partner !== 'paysItself').flatMap((roof) =>
      months.filter((month) => companyOf(roof, month) === company).map((month) => fenIn(roof, month)),
    ),
  );
const dueIn = (company: string, due: number) =>
  sumOver(company, range(1, due), (roof, month) =>
    dueMonthOf(roof, month) === due ? rentOf(roof, month) + differenceOf(roof, month) : 0,
  );

describe('reports: a company’s months', function () {
  this.timeout(300_000);
  let server: BenchServer;
  let company: Company;
  let api: AdminClient;

  const forecast = () => api.get<CashForecastReport>('/reports/cash-forecast');
  const rowsOf = ({ accounts }: CashForecastReport) =>
    new Map(accounts.flatMap(({ companies }) => companies.map((one) => [one.projectCompanyName, one])));
  const summary = (month: number) =>
    api.get<AccountingSummary>(`/reports/accounting-summary?month=${monthOf(month)}`);
  const sheetOf = async (client: AdminClient, path: string) => readSheet(await client.bytes('GET', path));
  const statusOf = (request: Promise<unknown>) =>
    request.then(
      () => 200,
      (error: Error) => Number(/: (\d{3}) /.exec(error.message)![1]),
    );

  before(async () => {
    server = await startBenchServer();
    ({ api } = server);
    company = await setUpCompany(server);
    for (const month of [1, 2]) {
      await company.goTo(month + 1);
      await company.receiveBills(month);
      await company.book(await company.download(await company.order()));
    }
    await company.sellAndMove();
    await company.goTo(4, 2);
    await company.book([company.moved.findLast((one) => one.账号 === cardOfRoof('RETURN'))!], '退票');
    await company.goTo(4);
  });
  after(() => server?.[Symbol.asyncDispose]());

  it('RPT-1 RPT-3 RPT-4 the forecast has the due rent of “What we owe”, and each company’s next twelve months', async () => {
    const report = await forecast();
    const owed = await api.get<{ dueNow: string }>('/owner-balance-sums');
    expect([report.isBehind, report.total.neededNow]).to.deep.equal([false, owed.dueNow]);
    for (const name of COMPANIES) {
      const returned = name === WEST ? RETURNED : 0;
      const { neededNow, byMonth } = rowsOf(report).get(name)!;
      expect([neededNow, byMonth], name).to.deep.equal([
        yuan(dueIn(name, 4) + returned),
        range(5, 16).map((month) => yuan(dueIn(name, month))),
      ]);
    }
    expect(report.accounts.map(({ account, neededNow }) => [account!.accountNo, neededNow])).to.deep.equal([
      ['****2222', yuan(dueIn(WEST, 4) + dueIn(NORTH, 4) + RETURNED)],
      ['****1111', yuan(dueIn(EAST, 4))],
    ]);
    expect(
      report.gaps.map(({ cause, roofs, examples }) => [cause, roofs, examples[0]!.stationNo]),
    ).to.deep.equal([['NO_PLAN', 1, 'NOPLAN']]);
  });

  it('RPT-5 RPT-6 March has its rent before any bill, and the return stands in April, by the bank’s date', async () => {
    for (const month of [2, 3, 4]) {
      const { companies, isBehind, isMonthOver } = await summary(month);
      expect([isBehind, isMonthOver]).to.deep.equal([false, month < 4]);
      for (const name of COMPANIES) {
        const expected = (months: number[]) => {
          const [ourRent, differences] = [sumOver(name, months, rentOf), sumOver(name, months, differenceOf)];
          const payments = sum(months.filter((one) => one < 4).map((one) => dueIn(name, one)));
          const returns = name === WEST && months.includes(4) ? RETURNED : 0;
          const figures = {
            ourRent,
            differences,
            netRent: ourRent + differences,
            payments,
            returns,
            netPaid: payments - returns,
          };
          return Object.fromEntries(Object.entries(figures).map(([figure, fen]) => [figure, yuan(fen)]));
        };
        const row = companies.find((one) => one.projectCompanyName === name)!;
        expect(row.ofMonth, `${name} ${month}`).to.include(expected([month]));
        expect(row.yearToDate, `${name} up to ${month}`).to.include(expected(range(1, month)));
      }
    }
  });

  it('RPT-7 the village’s list has each transfer with its recipient, the return, and each owner’s unpaid rent', async () => {
    const text = await api.text('GET', `/reports/village-list?${VILLAGE}&monthFrom=2026-03`);
    const { lines }: { lines: VillageLine[] } = JSON.parse(text);
    const paid = (no: string, kind = 'PAYMENT', day = dayOf(3, 10), sign = 1) => {
      const roof = roofOf(no);
      const fen = sign * (rentOf(roof, 2) + differenceOf(roof, 2));
      return [no, roof.owner, kind, roof.owner, cardOfRoof(no).slice(-4), monthOf(2), day, yuan(fen)];
    };
    const unpaid = (no: string, months: number[], owner = roofOf(no).owner) => {
      const fen = sum(months.map((month) => rentOf(roofOf(no), month)));
      return [no, owner, 'UNPAID', null, null, months.map(monthOf).join(), null, yuan(fen)];
    };
    expect(
      lines.map((one) => [
        ...[one.platformStationNo, one.householdName, one.kind, one.recipient, one.lastFour],
        ...[one.months.join(), one.day, one.paid ?? one.unpaid],
      ]),
    ).to.deep.equal([
      ...[paid('STEP'), unpaid('STEP', [3]), paid('SOLD'), unpaid('SOLD', [3], BUYER.name)],
      ...[paid('MOVED'), unpaid('MOVED', [3])],
      ...[paid('RETURN'), paid('RETURN', 'RETURN', dayOf(4, 2), -1), unpaid('RETURN', [2, 3])],
      ...[paid('ENDING'), unpaid('ENDING', [3]), unpaid('QUARTER', [1, 2, 3])],
      ['ITSELF', roofOf('ITSELF').owner, 'BY_PARTNER', null, null, '', null, null],
    ]);
    expect(text).to.not.include(PHONE).and.not.include('Agreed by phone');
  });

  it('RPT-8 RPT-9 only a clerk exports or prints the list of exactly one village, which is audited', async () => {
    const [lin, chen] = [await company.signIn('lin'), await company.signIn('chen')];
    const print = { village: '柳树村', township: '北镇', monthFrom: '2026-01', monthTo: '2026-04' };
    const file = '/reports/village-list/file';
    const requests = [
      () => chen.get(`/reports/village-list?${VILLAGE}`),
      () => chen.bytes('GET', `${file}?${VILLAGE}`),
      () => chen.post('/reports/village-list/prints', print),
      () => lin.bytes('GET', `${file}?village=柳树村`),
      () => lin.post('/reports/village-list/prints', { ...print, village: '无此村' }),
      () => lin.bytes('GET', `${file}?${VILLAGE}&monthFrom=2026-05`),
      () => lin.bytes('GET', `${file}?${VILLAGE}`),
      () => lin.post('/reports/village-list/prints', print),
    ];
    const statuses = [];
    for (const request of requests) statuses.push(await statusOf(request()));
    expect(statuses).to.deep.equal([200, 403, 403, 422, 404, 400, 200, 200]);
    const { items } = await api.get<{ items: Record<string, string>[] }>('/operations?target=柳树村');
    expect(items.map(({ actor, action }) => `${actor} ${action}`)).to.deep.equal([
      'lin VILLAGE_LIST_PRINT',
      'lin VILLAGE_LIST_EXPORT',
    ]);
  });

  it('RPT-10 each export has the figures as numbers, people’s text as text, and the time at which it was made', async () => {
    const lin = await company.signIn('lin');
    const sheets = {
      forecast: await sheetOf(lin, '/reports/cash-forecast/file?lang=zh'),
      summary: await sheetOf(lin, '/reports/accounting-summary/file?lang=zh'),
      village: await sheetOf(lin, `/reports/village-list/file?${VILLAGE}&lang=zh`),
    };
    const totalOf = (rows: typeof sheets.village, heading: string) =>
      rows.find(([first]) => first === '合计')![rows[0]!.indexOf(heading)];
    const inYuan = (fenIn: (name: string) => number) => sum(COMPANIES.map(fenIn)) / 100;
    expect(totalOf(sheets.forecast, '2026-07')).to.equal(inYuan((name) => dueIn(name, 7)));
    expect(totalOf(sheets.summary, '我方租金（本月）')).to.equal(
      inYuan((name) => sumOver(name, [3], rentOf)),
    );
    expect(totalOf(sheets.village, '已付金额')).to.equal(sum(company.moved.map(({ fen }) => fen)) / 100);
    expect(sheets.village.flat())
      .to.include(ODD_NAME)
      .and.deep.include(new Date(dayOf(4, 2)));
    const withTexts = await sheetOf(lin, `/reports/village-list/file?${VILLAGE}&dateCells=false`);
    expect(withTexts.flat()).to.include(dayOf(4, 2));
    for (const rows of Object.values(sheets)) expect(rows.flat().join()).to.include('制表时间：2026-04-10');
  });

  testReportPages(() => company);

  it('RPT-2 RPT-3 with correct bills, the payments of April and of four more months equal the forecast to the fen', async () => {
    const report = await forecast();
    await company.receiveBills(3);
    const orders = await company.order();
    expect((await forecast()).total).to.include({ toPay: report.total.neededNow, atBank: '0.00' });
    const sent = await company.download(orders);
    expect((await forecast()).total).to.include({ neededNow: '0.00', atBank: report.total.neededNow });
    await company.book(sent);
    for (const month of range(5, 8)) {
      await company.goTo(month);
      await company.receiveBills(month - 1);
      await company.book(await company.download(await company.order()));
    }
    for (const month of range(4, 8)) {
      const foreseen = COMPANIES.map((name) => {
        const { neededNow, byMonth } = rowsOf(report).get(name)!;
        return month === 4 ? neededNow : byMonth[month - 5]!;
      });
      const { companies } = await summary(month);
      const paid = COMPANIES.map(
        (name) => companies.find((one) => one.projectCompanyName === name)!.ofMonth.payments,
      );
      const debits = company.moved.filter(({ day }) => day === dayOf(month, 10));
      expect([paid, sum(debits.map(({ fen }) => fen))], monthOf(month)).to.deep.equal([
        foreseen,
        sum(foreseen.map(fenOf)),
      ]);
    }
  });
});
