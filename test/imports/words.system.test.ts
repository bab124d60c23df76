/** Words, titles and columns that decide what the rows of a file mean. */
import { expect } from 'chai';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { type BankSampleOffice, openBankSampleOffice, readBankSample } from './bank-sample-office.ts';

const ROWS = ['RT000000000001,286.30', 'RT000000000002,1140.00', 'RT000000000003,73.55'];
const resultsOf = (words: readonly string[], more = '') =>
  [`附言,金额,交易状态${more}`, ...words.map((word, at) => `${ROWS[at % 3]},${word}`)].join('\n');

describe('imports: words, titles and unread columns', () => {
  let office: BankSampleOffice;
  before(async () => {
    office = await openBankSampleOffice();
  });
  after(() => office.world.close());

  const sample = (path: string) => office.check(path.split('/')[0]!, readBankSample(path));
  const again = ({ id }: ImportView, choices: object) => office.imports.checkAgain(id, choices);
  const answer = (one: ImportView, ...values: string[]) =>
    again(one, { answers: Object.fromEntries(values.map((value, at) => [one.questions[at]!.code, value])) });
  /** For each row, the value that is taken, or else the code of its refusal. */
  const ends = async ({ id }: ImportView, column = 'paymentResult') =>
    (await office.imports.rowsOf(id)).map(({ outcome, code, values }) =>
      outcome === 'CREATED' ? values[column] : code,
    );

  it('IMP-15 a word of the bank is one question, and its answer is remembered until it is taken back', async () => {
    const first = await sample('results/word-of-the-bank.txt');
    expect(first.questions.map(({ rows }) => rows)).to.deep.equal([3]);
    expect(first.questions[0]!.text).to.contain('指令被拒绝授权');
    expect(await ends(first)).to.deep.equal(Array(3).fill('RESULT_UNKNOWN'));
    expect(await ends(await answer(first, 'failed'), 'failureReason')).to.deep.equal(
      Array(3).fill('指令被拒绝授权'),
    );
    expect((await sample('results/word-of-the-bank.txt')).questions[0]!.answer).to.equal('failed');
    // The bank's answers are kept by its headings (IMP-52).
    await answer(await office.check('results', resultsOf(['指令被拒绝授权'])), 'failed');
    const file = resultsOf(['成功', '指令 被拒绝授权']);
    const later = await office.check('results', file);
    expect(later.questions[0]!.answer).to.equal('failed');
    expect(await ends(later)).to.deep.equal(['PAID', 'FAILED']);
    await answer(later, '');
    expect(await ends(await office.check('results', file))).to.deep.equal(['PAID', 'RESULT_UNKNOWN']);
  });

  it('IMP-15 each code has its question, and is asked again under other headings', async () => {
    const first = await office.check('results', resultsOf(['0', '1', 'P']));
    expect(await ends(await answer(first, 'paid', 'failed', 'pending'))).to.deep.equal([
      'PAID',
      'FAILED',
      'RESULT_PENDING',
    ]);
    expect(await ends(await office.check('results', resultsOf(['1', '0'])))).to.deep.equal([
      'FAILED',
      'PAID',
    ]);
    expect(await ends(await office.check('results', resultsOf(['0,1'], ',序号')))).to.deep.equal([
      'RESULT_UNKNOWN',
    ]);
  });

  it('IMP-15 IMP-8 a word that means "paid" does not outweigh a return in the remark', async () => {
    const first = await office.check('results', resultsOf(['办结,已退票'], ',备注'));
    expect(await ends(await answer(first, 'paid'))).to.deep.equal(['RESULT_UNCLEAR']);
  });

  it('IMP-15 SEC-2 a column of other values gives few questions, and no whole number', async () => {
    const numbers = Array.from({ length: 40 }, (_, at) => `621700990001230${1000 + at}`);
    const { questions, rows } = await office.check('results', resultsOf(numbers));
    expect([questions.length, questions.at(-1)!.code, rows.CREATED]).to.deep.equal([31, 'TOO_MANY_WORDS', 0]);
    expect(JSON.stringify(questions)).not.to.contain('621700990001230');
  });

  it('IMP-70 an earlier payment with an unknown state does not count as paid', async () => {
    const rows = ['已发', '挂账', 'F'].map((word, at) => `P-LX00${at + 1},2026-04,100,${word}`);
    const first = await office.check(
      'earlier-payments',
      ['合作方站号,月份,发放金额,发放状态', ...rows].join('\n'),
    );
    expect(await ends(first, 'amount')).to.deep.equal(['100.00', 'RESULT_UNCLEAR', 'RESULT_UNCLEAR']);
    const [pending, coded] = first.questions[0]!.items!.map(({ code }) => code!);
    const answers = { [pending!]: 'skip', [coded!]: 'take' };
    expect(await ends(await again(first, { answers }), 'amount')).to.deep.equal([
      '100.00',
      'LEFT_OUT',
      '100.00',
    ]);
  });

  it('FIL-14 a file without headings is assigned by letters, which are not remembered', async () => {
    const first = await sample('results/no-headings.txt');
    expect(first.refusal!.message).to.contain('without headings');
    expect(first.columns[2]).to.deep.equal({
      heading: '(C)',
      name: null,
      samples: ['葛春来', '𠮷秀英', '阿不都·热合曼'],
    });
    const names = { B: 'payeeAccountNo', D: 'amount', G: 'paymentResult', H: 'failureReason' };
    const columns = Object.entries(names).map(([letter, name]) => ({ heading: `(${letter})`, name }));
    expect(await ends(await again(first, { columns }))).to.deep.equal(['PAID', 'FAILED', 'PAID']);
    expect((await sample('results/no-headings.txt')).state).to.equal('REFUSED');
  });

  it('IMP-8 rows under the title of the failures are not paid, whatever is stated about the file', async () => {
    const stated = await again(await sample('results/failures-under-their-title.csv'), { allPaid: true });
    expect(await ends(stated)).to.deep.equal(['PAID', 'PAID', 'RESULT_UNCLEAR']);
    expect((await ends(await answer(stated, 'returned')))[2]).to.be.oneOf(['FAILED', 'RETURNED']);
  });

  it('IMP-8 the title of a later sheet or list marks its rows, and no others', async () => {
    expect(await ends(await sample('earlier-payments/title-says-not-paid.xlsx'), 'amount')).to.deep.equal([
      '251.10',
      'RESULT_UNCLEAR',
    ]);
    const row = (station: number, month = '2026-04') => `P-LX00${station},${month},100`;
    for (const title of [
      '未发放名单',
      '2026年4月退票名单',
      '失败明细（共2笔，金额200.00）',
      '失败明细,,',
      '二、退票',
      ',【失败明细】,',
    ]) {
      const lines = [
        '租金发放表',
        '合作方站号,月份,发放金额',
        row(1),
        title,
        row(2),
        '租金发放表',
        '东王村',
        row(3),
        '5月发放名单',
        row(1, '2026-05'),
      ];
      const found = await ends(await office.check('earlier-payments', lines.join('\n')), 'amount');
      expect(found, title).to.deep.equal(['100.00', 'RESULT_UNCLEAR', 'RESULT_UNCLEAR', '100.00']);
    }
    const byMonth = [
      '2026年4月退票名单',
      '合作方站号,发放金额',
      'P-LX001,100',
      '2026年5月已发放名单',
      'P-LX001,100',
      '2026年6月未发放名单',
      'P-LX001,100',
    ];
    expect(
      await ends(await office.check('earlier-payments', byMonth.join('\n')), 'billYearMonth'),
    ).to.deep.equal(['RESULT_UNCLEAR', '2026-05', 'RESULT_UNCLEAR']);
  });

  it('FIL-4 a row that numbers the columns is no station', async () => {
    const shown = await sample('stations/columns-are-numbered.csv');
    expect(await ends(shown, 'platformStationNo')).to.deep.equal(['LX201']);
    expect(shown.notes.join()).to.contain('row 2');
  });

  it('TRF-8 a name with a lost character or another dot fits beside its account and amount', async () => {
    const stated = await again(await sample('results/rare-character-as-question-mark.csv'), { batchNo: 1 });
    expect(await ends(stated)).to.deep.equal(['PAID', 'PAID', 'PAID']);
    const rows = [
      '6221889900012300201,?秀兰,1140.00',
      '6221889900012300201,?秀英,114.00',
      '6228489900012300309,阿不都・热合曼,73.55',
    ];
    const file = ['账号,户名,金额,状态,交易日期', ...rows.map((row) => `${row},成功,2099-12-31`)].join('\n');
    expect(await ends(await office.check('results', file))).to.deep.equal([
      'NO_SUCH_TRANSFER',
      'NO_SUCH_TRANSFER',
      'PAID',
    ]);
  });

  it('IMP-16 a refusal names the needed column that is not read', async () => {
    for (const [kind, file, needed, unread] of [
      ['results', '账号,客户,金额,状态\n6217009900012300105,葛春来,286.30,成功', 'Payee', '客户'],
      ['earlier-payments', '户号,月份,发放金额\nLX001,2026-04,100', 'Our station number', '户号'],
    ]) {
      const [row] = await office.imports.rowsOf((await office.check(kind!, file!)).id);
      expect(row!.message).to.contain(`No column is read as “${needed}”`).and.contain(unread);
    }
  });

  it('IMP-16 起租月份 is the first month, and another heading of a start gets a warning', async () => {
    const fileOf = (heading: string) => `站号,项目公司,${heading}\nLX301,柳溪阳光发电有限公司,2025年3月`;
    expect(await ends(await office.check('stations', fileOf('起租月份')), 'activeFromMonth')).to.deep.equal([
      '2025-03',
    ]);
    expect((await office.check('stations', fileOf('合同起算月'))).warnings.join())
      .to.contain('“合同起算月”')
      .and.contain('2010-01');
  });

  it('IMP-11 a number is similar in every mix of capital and small letters', async () => {
    const stored = ['LxA-01', 'QingGengWest-7'];
    await office.imports.run('kind=stations', ['站号', ...stored].join('\n'));
    for (const stationNo of stored)
      expect(await ends(await office.check('stations', `站号\n${stationNo.toUpperCase()}`))).to.deep.equal([
        'SIMILAR_NUMBER',
      ]);
  });

  it('PYE-6 a payee that the bank is likely to refuse has a warning, and keeps its name', async () => {
    const otherBank =
      '站号,收款户名,收款账号,开户行,联行号\nLX001,葛春来,6217009900012300105,中国建设银行柳溪支行,102100099996';
    for (const [file, holder, warning] of [
      [readBankSample('payees/name-padded-to-three.xlsx'), '贾　明', 'DOUBTFUL_NAME'],
      [readBankSample('payees/private-use-character.xlsx'), '白\uE863', 'DOUBTFUL_NAME'],
      [readBankSample('payees/phone-number-as-account.csv'), '温玉梅', 'DOUBTFUL_NUMBER'],
      [otherBank, '葛春来', 'OTHER_BANK'],
    ] as const) {
      const { id } = await office.imports.run(office.queryOf('payees'), file);
      const { items } = (await office.world.plane.ask('GET', `/bank-accounts?importId=${id}`)).body;
      expect(items.map((one) => one.holder)).to.deep.equal([holder]);
      expect(items[0]!.warnings).to.contain(warning);
    }
  });
});
