/** The questions of an import, unanswered and answered, in the office of `sample-office.ts`. */
import { expect } from 'chai';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { cardNo, givePayingAccounts } from '../support/rows/payees.ts';
import { ask } from '../support/worlds/payments.ts';
import { openSampleOffice, readSample, type SampleOffice } from './sample-office.ts';

const COMPANY = '瓦屿（齐河）新能源有限公司';

/** A table in HTML whose last row is struck through. */
function withStruckRow(...lines: string[]): string {
  const rows = lines.map((line, at) =>
    line
      .split(',')
      .map((cell) => `<td>${at === lines.length - 1 ? `<s>${cell}</s>` : cell}</td>`)
      .join(''),
  );
  return `<html><table><tr>${rows.join('</tr><tr>')}</tr></table></html>`;
}

describe('imports: questions', () => {
  let office: SampleOffice;
  before(async () => {
    office = await openSampleOffice();
  });
  after(() => office.world.close());

  const check = (kind: string, ...lines: string[]) => office.check(kind, lines.join('\n'));
  const answer = ({ id }: ImportView, answers: object) => office.imports.checkAgain(id, { answers });
  const start = ({ id }: ImportView) => office.imports.start(id);
  const rowsOf = ({ id }: ImportView) => office.imports.rowsOf(id);
  const endsOf = async (one: ImportView) =>
    (await rowsOf(one)).map(({ code, outcome }) => code ?? outcome).join(' ');
  const asked = ({ questions }: ImportView) =>
    questions.map(({ code, rows, answer }) => `${code} ${rows} ${answer}`).join();
  const namesOf = ({ columns }: ImportView) => columns.map(({ name }) => name);
  const countOpenBankResults = async () =>
    (await office.world.plane.ask('GET', '/payment-reports?status=OPEN')).body.items.length;

  it('IMP-7 one answer covers all its rows, can be changed, and is audited; a push leaves the rows out', async () => {
    const one = await check(
      'bills',
      '站号,户主,账期,租金',
      'XY-101,郑伟,2026-05,1',
      'XY-102,胡桂英,2026-05,2',
      'XY-103,程文斌,2026-05,3',
    );
    expect([asked(one), one.refusedAmount]).to.deep.equal(['OTHER_HOUSEHOLD 2 null', '4.00']);
    expect((await answer(one, { OTHER_HOUSEHOLD: 'take' })).rows.CREATED).to.equal(3);
    expect((await answer(one, { OTHER_HOUSEHOLD: 'yes' })).rows.REFUSED).to.equal(2);
    await answer(one, { OTHER_HOUSEHOLD: 'skip' });
    expect(asked(await answer(one, { STRUCK_THROUGH: 'take' }))).to.equal('OTHER_HOUSEHOLD 2 skip');
    const done = await start(one);
    expect(await endsOf(done)).to.equal('LEFT_OUT CREATED LEFT_OUT');
    expect([done.leftOutRows, done.rows.UNCHANGED]).to.deep.equal([2, 2]);
    const audited = async (action: 'IMPORT_START' | 'PARTNER_BILLS_IMPORT', target: string) =>
      (await office.world.plane.ask('GET', `/operations?action=${action}&target=${target}`)).body.items[0]!
        .after;
    expect(await audited('IMPORT_START', one.id)).to.deep.include({ answers: { OTHER_HOUSEHOLD: 'skip' } });
    expect(await audited('PARTNER_BILLS_IMPORT', office.partnerOrgId)).to.include({
      billCount: 1,
      rent: '2.00',
    });
    const none = await start(await check('bills', '站号,户主,账期,租金', 'XY-101,郑伟,2026-05,1'));
    expect([none.state, none.pushId, none.rows.REFUSED]).to.deep.equal(['DONE', null, 1]);
  });

  const FILES = {
    mappings: ['合作方站号,户主,合作方电站编号', 'XY-101,程文斌,P-101'],
    'own-bills': ['我方站号,户主,账期,租金', 'WY-0001,程文斌,2026-06,1'],
    bills: ['合作方站号,户主,账期,租金', 'XY-101,程文斌,2026-06,1'],
    'earlier-payments': ['合作方站号,户主,账期,已付金额', 'XY-101,程文斌,2026-06,1'],
    results: ['合作方站号,户主,账期,金额,付款结果', 'XY-101,程文斌,2026-10,131.88,成功'],
    payees: ['站号,户主,户名,账号,开户行', `WY-0001,程文斌,程小明,${cardNo(1)},农业银行`],
  };
  const expectQuestion = async (one: ImportView, code: string) => {
    const kept = Number(one.kind === 'results' || one.kind === 'earlier-payments');
    expect([asked(one), one.rows.REFUSED, one.keptRows]).to.deep.equal([`${code} 1 null`, 1, kept]);
    expect(await endsOf(await answer(one, { [code]: 'take' }))).to.be.oneOf(['CREATED', 'CHANGED']);
  };

  for (const [kind, lines] of Object.entries(FILES))
    it(`IMP-10 ${kind}: another household is asked about, and its receipt has the file’s name`, async () => {
      expect(asked(await check(kind, ...lines))).to.equal('');
      const one = await check(kind, lines.join('\n').replace('程文斌', '郑伟'));
      await expectQuestion(one, 'OTHER_HOUSEHOLD');
      expect((await rowsOf(one))[0]!.values.householdName).to.equal('郑伟');
    });

  for (const [kind, lines] of Object.entries({ ...FILES, stations: ['站号,项目公司', `N-1,${COMPANY}`] }))
    it(`IMP-7 ${kind}: a row that is struck through is asked about`, async () => {
      const one = await check(kind, withStruckRow(...lines));
      await expectQuestion(one, 'STRUCK_THROUGH');
      expect(await endsOf(await answer(one, { STRUCK_THROUGH: 'skip' }))).to.equal('LEFT_OUT');
    });

  it('IMP-7 an account statement with a struck line is refused whole until it is answered', async () => {
    const { items } = (await office.world.plane.ask('GET', '/own-stations')).body;
    const [account] = await givePayingAccounts(office.world.store, [items[0]!.projectCompanyId!]);
    const file = withStruckRow('交易日期,支出金额,收入金额,余额', '2026-03-01,1,0,9', '2026-03-02,2,0,7');
    const one = await office.imports.check(`kind=bank-lines&account=${account!.id}`, file);
    expect([one.state, asked(one)]).to.deep.equal(['REFUSED', 'STRUCK_THROUGH 1 null']);
    expect(await endsOf(await answer(one, { STRUCK_THROUGH: 'take' }))).to.equal('CREATED CREATED');
  });

  it('IMP-10 the name is that of the month’s owner; spaces, stars and additions do not matter', async () => {
    await start(await check('stations', '站号,户主,变更起始账期', '000731,孟小军,2026-03'));
    const rows = ['孟庆山（已故）', '孟小军', '孟庆山', '孟 小 军', '孟*军'].map(
      (name, at) => `000731,${name},2026-0${at + 1},1`,
    );
    expect(await endsOf(await check('own-bills', '站号,户主,账期,租金', ...rows))).to.equal(
      'CREATED OTHER_HOUSEHOLD OTHER_HOUSEHOLD CREATED CREATED',
    );
  });

  it('IMP-8 an unanswered earlier payment waits as a report, which the same file with an answer books', async () => {
    const upload = () =>
      office.check('earlier-payments', readSample('earlier-payments/paid-column-says-no.csv'));
    expect(await endsOf(await answer(await upload(), { NOT_PAID: 'skip' }))).to.equal('CREATED LEFT_OUT');
    const before = await countOpenBankResults();
    await start(await upload());
    expect(await countOpenBankResults()).to.equal(before + 1);
    expect(await endsOf(await start(await answer(await upload(), { NOT_PAID: 'take' })))).to.equal(
      'UNCHANGED CREATED',
    );
    expect(await countOpenBankResults()).to.equal(before);
  });

  it('IMP-8 an earlier payment is not booked beside its return', async () => {
    const one = await check(
      'earlier-payments',
      '合作方站号,账期,付款金额,借贷',
      'XY-101,2025-03,1,借',
      'XY-101,2025-03,1,贷',
    );
    expect(await endsOf(await answer(one, { CAME_BACK: 'returned' }))).to.equal('DUPLICATE_IN_FILE LEFT_OUT');
  });

  it('IMP-8 a credit row becomes the return of its payment', async () => {
    const one = await office.check('results', readSample('results/credit-row-of-return.csv'));
    const rows = await rowsOf(await answer(one, { CAME_BACK: 'returned', BEFORE_ORDER: 'take' }));
    expect(rows.map(({ values }) => values.paymentResult)).to.deep.equal(['PAID', 'PAID', 'RETURNED']);
  });

  it('IMP-8 a return in a remark is no repeat of the booked payment', async () => {
    const upload = (remark: string) =>
      check('results', '附言,金额,交易状态,备注', `RT000000000004,131.88,成功,${remark}`);
    await start(await upload(''));
    const before = await countOpenBankResults();
    await start(await upload('户名不符已退票'));
    expect(await countOpenBankResults()).to.equal(before + 1);
    expect(
      await endsOf(await start(await answer(await upload('户名不符已退票'), { CAME_BACK: 'returned' }))),
    ).to.equal('CREATED');
    expect(await countOpenBankResults()).to.equal(before);
  });

  it('IMP-8 IMP-5 the reason in a download of refused rows is no mark', async () => {
    const { id } = await check(
      'earlier-payments',
      '合作方站号,账期,付款金额,备注',
      'XY-101,2025-04,1,销户退票',
    );
    const { text } = await office.world.plane.ask('GET', `/imports/${id}/refused-rows?format=csv`);
    expect(await endsOf(await check('earlier-payments', text.replace('销户退票', '')))).to.equal('CREATED');
  });

  it('IMP-8 IMP-5 downloaded rows stay in doubt if they were struck through or on a sheet of unpaid rows', async () => {
    for (const name of ['row-struck-through', 'sheet-of-unpaid']) {
      const one = await office.check('earlier-payments', readSample(`earlier-payments/${name}.xlsx`));
      const { text } = await office.world.plane.ask('GET', `/imports/${one.id}/refused-rows?format=csv`);
      expect(asked(await check('earlier-payments', text)))
        .to.equal(asked(one))
        .and.to.contain('1 null');
    }
  });

  it('IMP-11 a similar number is asked about in small and large files, whether stored or in an earlier row', async () => {
    for (const length of [0, 600]) {
      const rows = [
        '731,5201',
        'wy-1,XY-101',
        'A-07,B-1',
        ...Array.from({ length }, (_, at) => `C-${at},C-${at}`),
        'a-7,B-2',
        'A-70,ｘｙ-102',
      ];
      const one = await check(
        'stations',
        '站号,合作方站号,项目公司',
        ...rows.map((row) => `${row},${COMPANY}`),
      );
      expect([asked(one), one.rows.CREATED]).to.deep.equal(['SIMILAR_NUMBER 4 null', length + 1]);
      expect(await endsOf(await answer(one, { SIMILAR_NUMBER: 'same' }))).to.match(
        /^UNCHANGED UNCHANGED CREATED/,
      );
      expect(await endsOf(await answer(one, { SIMILAR_NUMBER: 'take' }))).to.match(/^CREATED/);
      await office.world.plane.ask('POST', `/imports/${one.id}/decline`, {});
    }
    expect(
      await endsOf(await check('mappings', '合作方站号,新站号', '5201,', 'XY-101,XY-0101', 'XY-102,xy-103')),
    ).to.match(/^SIMILAR_NUMBER (?!SIMILAR)\w+ SIMILAR_NUMBER$/);
  });

  it('IMP-11 a similar company is asked about, and a single station with a similar number gets a warning', async () => {
    const one = await check(
      'stations',
      '站号,项目公司',
      'D-1,瓦屿 【齐河】新能源有限公司',
      'D-2,晴耕（一）',
      'D-3,晴耕(一)',
    );
    expect(await endsOf(one)).to.equal('SIMILAR_COMPANY CREATED SIMILAR_COMPANY');
    const rows = await rowsOf(await answer(one, { SIMILAR_COMPANY: 'same' }));
    expect(rows.map(({ values }) => values.projectCompanyName)).to.deep.equal([
      COMPANY,
      '晴耕（一）',
      '晴耕（一）',
    ]);
    for (const path of ['/own-station-checks', '/own-stations'] as const)
      expect(String((await ask(office.world, path, { platformStationNo: 'wy-04' })).warnings)).to.contain(
        'WY-0004',
      );
  });

  it('IMP-12 a heading is read by the headings beside it', async () => {
    expect(namesOf(await check('mappings', '电站编号,合作方站号', 'WY-0001,XY-101'))[0]).to.equal(
      'platformStationNo',
    );
    for (const [kind, name] of Object.entries({
      stations: 'holder',
      results: 'holder',
      'own-bills': null,
      bills: null,
    })) {
      const one = await check(
        kind,
        '户名,户主姓名,电站编号,合作方站号,账期,租金',
        '程小明,程文斌,WY-0001,XY-101,2026-06,1',
      );
      expect([one.state, ...namesOf(one).slice(0, 2)], kind).to.deep.equal([
        'CHECKED',
        name,
        'householdName',
      ]);
    }
  });

  it('IMP-12 合作方电站编号 alone makes its rows wait until a person says what it means', async () => {
    const one = await check('stations', '电站编号,合作方电站编号,项目公司', `E-1,XY-900,${COMPANY}`);
    expect([asked(one), await endsOf(one)]).to.deep.equal([
      'PARTNER_NUMBER_HEADING 1 null',
      'PARTNER_NUMBER_HEADING',
    ]);
    for (const [meaning, name] of [
      ['number', 'partnerStationNo'],
      ['id', 'partnerStationId'],
    ]) {
      const answered = await answer(one, { PARTNER_NUMBER_HEADING: meaning });
      expect([namesOf(answered)[1], answered.warnings, answered.rows.CREATED]).to.deep.equal([name, [], 1]);
    }
  });
});
