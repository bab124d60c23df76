/** A file of station mappings is compared with the books, as a ledger is. */

import { expect } from 'chai';
import { listPushedBills, verify } from '../../support/worlds/payments.ts';
import {
  csvOf,
  FIRST_MONTH,
  type LedgerOffice,
  type LedgerRow,
  openLedgerOffice,
  roofOf,
  THIS_MONTH,
} from './ledger-office.ts';

const MAPPINGS = 'kind=mappings';
const [OPEN, PAYABLE] = ['OPEN_QUESTION', ''];
const [COMPANY, OTHER_COMPANY] = ['青禾光伏有限公司', '东山光伏有限公司'];
const TERMS = { 生效月份: '2024-01', 失效月份: '2045-12', 付款周期: 'LAST_MONTH', 期初余额: '10' };
const STORED = {
  activeFromMonth: '2024-01',
  activeToMonth: '2045-12',
  paymentCycle: 'LAST_MONTH',
  openingBalance: '10.00',
  projectCompanyName: COMPANY,
};

describe('stations: a file of mappings that differs from the books', () => {
  let office: LedgerOffice;
  let count = 0;
  before(async () => {
    office = await openLedgerOffice();
    await office.begin([roofOf('M0', '孟零', { 项目公司: OTHER_COMPANY })]);
  });
  after(() => office.world.close());

  for (const lang of ['zh', 'en'])
    it(`IMP-37 the exported list of a station with a name asks nothing (${lang})`, async () => {
      const { partnerOrgId } = await office.begin([
        roofOf(`M-${lang}`, `孟${lang}`, { ...TERMS, 电站名称: '东街屋顶电站' }),
      ]);
      const { text } = await office.world.plane.ask(
        'GET',
        `/station-mappings?partnerOrgId=${partnerOrgId}&format=csv&lang=${lang}`,
      );
      expect(text).to.contain('东街屋顶电站');
      const { questions, rows } = await office.imports.check(`${MAPPINGS}&partner=${partnerOrgId}`, text);
      expect([questions, rows.UNCHANGED]).to.deep.equal([[], 1]);
    });

  /** Two roofs, each with a verified bill that could be paid. `one` and `other` repeat their mappings. */
  async function begin() {
    const { world, imports } = office;
    const numbers = [`M${++count}-1`, `M${count}-2`];
    const books = await office.begin(numbers.map((number) => roofOf(number, `孟${number}`, TERMS)));
    const { partnerOrgId } = books;
    const bills = numbers.map((number) => ({ 合作方站号: number, 账期: FIRST_MONTH, 租金: '120' }));
    await imports.run(`kind=bills&partner=${partnerOrgId}`, csvOf(bills));
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await verify(world, await listPushedBills(world.store, partnerOrgId));
    const inOrder = <Item extends { partnerStationNo: string | null }>({ items }: { items: Item[] }) =>
      numbers.map((number) => items.find(({ partnerStationNo }) => partnerStationNo === number)!);
    const [one, other] = numbers.map((number) => ({ 合作方站号: number, 项目公司: COMPANY, ...TERMS }));
    return {
      ...books,
      one: one!,
      other: other!,
      obstacles: async () =>
        inOrder(await office.get(`/partner-bills?partnerOrgId=${partnerOrgId}`)).map(({ obstacles }) =>
          obstacles.filter((code) => code !== 'NO_PAYING_ACCOUNT').join(),
        ),
      mappings: async () => inOrder(await office.get(`/station-mappings?partnerOrgId=${partnerOrgId}`)),
      companiesOfBills: async () =>
        inOrder(await office.get(`/partner-bills?partnerOrgId=${partnerOrgId}`)).map(
          ({ projectCompanyName }) => projectCompanyName,
        ),
    };
  }

  it('CHG-1 asks nothing about a file that equals the books', async () => {
    const books = await begin();
    const checked = await books.check([books.one, books.other], {}, MAPPINGS);
    expect([checked.questions, await office.endsOf(checked)]).to.deep.equal([[], ['UNCHANGED', 'UNCHANGED']]);
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  const CHANGES: readonly (readonly [string, string, LedgerRow, string, object])[] = [
    ['CHG-12', 'OTHER_CYCLE', { 付款周期: 'THIS_QUARTER' }, 'take', { paymentCycle: 'THIS_QUARTER' }],
    ['CHG-12', 'OTHER_OPENING_BALANCE', { 期初余额: '500' }, 'take', { openingBalance: '500.00' }],
    ['CHG-12', 'OTHER_FIRST_MONTH', { 生效月份: '2024-03' }, 'take', { activeFromMonth: '2024-03' }],
    ['CHG-6', 'OTHER_LAST_MONTH', { 失效月份: '2040-06' }, 'take', { activeToMonth: '2040-06' }],
    ['CHG-7', 'OTHER_COMPANY', { 项目公司: OTHER_COMPANY }, 'correct', { projectCompanyName: OTHER_COMPANY }],
  ];
  for (const [rule, code, cells, answer, written] of CHANGES) {
    it(`${rule} IMP-65 ${code} stops only its roof, also after the import, until the answer is written`, async () => {
      const books = await begin();
      const checked = await books.check([{ ...books.one, ...cells }, books.other], {}, MAPPINGS);
      expect(await office.endsOf(checked)).to.deep.equal([code, 'UNCHANGED']);
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);

      const ended = await books.start(checked);
      expect(ended.review).to.include({ waiting: 1, stoppedStations: 1 });
      expect((await books.mappings())[0]).to.include(STORED);
      const continued = await office.imports.drain(await office.post('li', `/imports/${ended.id}/continue`));
      const answered = await office.imports.checkAgain(continued.id, { answers: { [code]: answer } });
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);

      await books.start(answered);
      expect((await books.mappings())[0]).to.include({ ...STORED, ...written });
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    });

    it(`${rule} IMP-31 each roof gets its own answer to ${code}, and an outdated value is not asked about again`, async () => {
      const books = await begin();
      const rows = [books.one, books.other].map((row) => ({ ...row, ...cells }));
      const answers = {
        [`${books.one.合作方站号} ${code}`]: answer,
        [`${books.other.合作方站号} ${code}`]: 'outdated',
      };
      const ended = await books.run(rows, answers, MAPPINGS);
      expect(await office.endsOf(ended)).to.deep.equal(['CHANGED', 'UNCHANGED']);
      const [changed, kept] = await books.mappings();
      expect(changed).to.include({ ...STORED, ...written });
      expect(kept).to.include(STORED);
      expect(await office.endsOf(await books.check(rows, {}, MAPPINGS))).to.deep.equal([
        'UNCHANGED',
        'UNCHANGED',
      ]);
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    });
  }

  it('CHG-7 a move leaves the earlier months with the former company, and a correction does not', async () => {
    const books = await begin();
    const rows = [books.one, books.other].map((row) => ({ ...row, 项目公司: OTHER_COMPANY }));
    const answers = {
      [`${books.one.合作方站号} OTHER_COMPANY`]: `from:${THIS_MONTH}`,
      [`${books.other.合作方站号} OTHER_COMPANY`]: 'correct',
    };
    await books.run(rows, answers, MAPPINGS);
    for (const mapping of await books.mappings())
      expect(mapping).to.include({ ...STORED, projectCompanyName: OTHER_COMPANY });
    expect(await books.companiesOfBills()).to.deep.equal([COMPANY, OTHER_COMPANY]);
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  for (const query of [MAPPINGS, 'kind=stations'])
    it(`CHG-7 CHG-12 with ${query}, a row with several differences waits for all answers, and then gets each of them`, async () => {
      const books = await begin();
      const stationNo = books.one.合作方站号;
      const changes = { 项目公司: OTHER_COMPANY, 期初余额: '500', 付款周期: 'THIS_QUARTER' };
      const rows = [{ 电站编号: stationNo, ...books.one, ...changes }];
      const some = {
        [`${stationNo} OTHER_COMPANY`]: `from:${THIS_MONTH}`,
        [`${stationNo} OTHER_OPENING_BALANCE`]: 'take',
      };
      expect(await office.endsOf(await books.check(rows, some, query))).to.deep.equal(['OTHER_CYCLE']);
      await books.run(rows, { ...some, [`${stationNo} OTHER_CYCLE`]: 'outdated' }, query);
      expect((await books.mappings())[0]).to.include({
        ...STORED,
        projectCompanyName: OTHER_COMPANY,
        openingBalance: '500.00',
      });
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    });
});
