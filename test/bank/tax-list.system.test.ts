/** The list for tax of one month, beside that of its year. */
import { expect } from 'chai';
import { openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { fenOf, sum } from '../payments/results/bank-model.ts';
import { openRoof, rentUpTo } from '../reports/transfer-trail-set-up.ts';
import { cellsOfCsv } from '../stations/ledger-set-up.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';
import { openBooks } from './bank-set-up.ts';

const PATH = '/payment-journal/tax-list?format=csv&lang=en';
const OF_HOLDER = [
  'Our station number',
  'Owner',
  'Owner’s ID number',
  'Lines',
  'Amount',
  'Journal is up to date',
];

describe('bank: the tax list of a month', function () {
  this.timeout(60_000);
  let office: Treasury;
  before(async () => {
    office = await openTreasury({ combineStages: true });
  });
  after(() => office.world.close());

  async function listOf(query: string) {
    const { bytes } = await office.download(`${PATH}&${query}`, 'Lin');
    const [headings, ...rows] = cellsOfCsv(bytes);
    const column = (heading: string) => rows.map((row) => row[headings!.indexOf(heading)]!);
    return { headings: headings!, column, fen: column('Amount').map(fenOf) };
  }

  it('REG-14 a payment counts in the month of the bank’s date in Shanghai, and a return in its own, so twelve months add up to the year', async () => {
    const books = await openBooks(office, 3);
    const { all } = await books.send();
    await books.answer([all[0]!], '成功', '2026-04-30 23:59:59');
    await books.answer([all[1]!], '成功', '2026-05-01 00:00:00');
    await books.answer([all[2]!], '成功', '2026-04-10');
    await books.answer([all[2]!], '退票', '2026-06-01 07:30:00');

    const company = `projectCompanyId=${books.company.id}`;
    const months = [];
    for (let month = 1; month <= 12; month++)
      months.push(await listOf(`${company}&paidMonth=2026-${String(month).padStart(2, '0')}`));
    expect(months.map(({ fen }) => fen)).to.deep.equal([
      ...[[], [], [], [33_000, 33_000], [33_000], [-33_000]],
      ...[[], [], [], [], [], []],
    ]);
    const year = await listOf(`${company}&month=2026-05`);
    expect(year.fen).to.have.members([33_000, 33_000, 0]);
    for (const [at, station] of year.column('Our station number').entries()) {
      const own = months.flatMap(({ column, fen }) =>
        fen.filter((_, row) => column('Our station number')[row] === station),
      );
      expect(sum(own), station).to.equal(year.fen[at]);
    }
    const [period, holder, ...rest] = year.headings;
    expect([period, ...rest]).to.deep.equal(['Year', ...OF_HOLDER]);
    expect(months[3]!.headings).to.deep.equal(['Month of payment', 'Project company', holder, ...OF_HOLDER]);
    expect(months[3]!.column('Month of payment')).to.deep.equal(['2026-04', '2026-04']);
  });

  it('REG-14 an owner whom two companies paid in a month has a row for each, and one row in the year', async () => {
    const roof = await openRoof(office);
    const next = await openBooks(office, 1);
    await ask(office.world, `/own-stations/${roof.stationId}/history`, {
      ...{ action: 'NEW', subject: 'COMPANY', reason: 'Contract' },
      fromMonth: monthOf(7),
      projectCompanyId: next.company.id,
    });
    await next.answer([await roof.send(9, next)]);
    await roof.drain();
    await next.work();

    const paid = [6, 9].map((month) => Math.round(rentUpTo(month) * 100));
    const april = await listOf('holder=张三&paidMonth=2026-04');
    expect(april.fen).to.deep.equal(paid);
    expect(april.column('Project company')).to.deep.equal(
      [roof.books, next].map(({ company }) => `晴耕/${company.id}`),
    );
    expect((await listOf(`paidMonth=2026-04&projectCompanyId=${next.company.id}`)).fen).to.deep.equal([
      paid[1],
    ]);
    expect((await listOf('holder=张三&month=2026-04')).fen).to.deep.equal([sum(paid)]);
  });

  it('REG-14 the list of a month is only for a clerk, is audited, and is not combined with the year’s parameter', async () => {
    const codes = [];
    for (const [query, who] of [
      ['2024-02', 'Chen'],
      ['2024-02&month=2024-02', 'Lin'],
      ['2024-13', 'Lin'],
    ] as const)
      codes.push((await office.download(`${PATH}&paidMonth=${query}`, who)).code);
    expect(codes).to.deep.equal(['ROLE_MISSING', 'MALFORMED_QUERY', 'MALFORMED_QUERY']);
    expect((await office.download('/payment-journal/tax-list?paidMonth=2024-02')).name).to.equal(
      '月度报税清单-2024-02.xlsx',
    );
    const { items } = await office.get('/operations?target=2024-02');
    expect(items.map(({ actor, action }) => `${actor} ${action}`)).to.deep.equal([
      'Lin MONTH_TAX_LIST_EXPORT',
    ]);
  });
});
