/** A stored roof is not paid while its row in an open upload is refused, waits, or would change its payment. */

import { expect } from 'chai';
import type { ImportView } from '../../../src/api/imports/import-view.ts';
import { xlsxOf } from '../../files/write-files.ts';
import {
  CORRECTED,
  csvOf,
  FIRST_MONTH,
  LAST_MONTH,
  type LedgerOffice,
  type LedgerRow,
  newCard,
  openLedgerOffice,
  roofOf,
} from './ledger-office.ts';
import { beginPayable, OPEN, openItemsOf, PAYABLE, STOPPED } from './payable-roofs.ts';

describe('stations: a roof waits while its row does', () => {
  let office: LedgerOffice;
  before(async () => {
    office = await openLedgerOffice();
  });
  after(() => office.world.close());

  const begin = (cells?: LedgerRow) => beginPayable(office, cells);
  const answerItems = (checked: ImportView, answer: string) =>
    office.imports.checkAgain(checked.id, {
      answers: Object.fromEntries(openItemsOf(checked).map(({ code }) => [code, answer])),
    });
  const decline = ({ id }: ImportView) =>
    office.post('li', `/imports/${id}/decline`, { reason: 'Wrong file' });
  const inboxOf = async ({ id }: ImportView) =>
    (await office.get('/inbox')).lines
      .filter(({ code, page }) => code.startsWith('IMPORT_') && page === `/imports/${id}`)
      .map(({ count }) => count);

  for (const [story, cells] of Object.entries<LedgerRow>({
    'a death stands in unlisted words in a new column': { 走访: '老人作古' },
    'the same words stand in place of its village': { 村: '老人作古' },
    'they stand beside its phone number': { 联系电话: '19900001234 老人作古' },
    'they stand in a column that is known to be harmless': { 组件品牌: '老人作古' },
    'they stand beside its number': { 电站编号: '# 老人作古' },
    'its lease ends in a mistyped year': { 解约日期: '20266-10-08' },
    'its lease ends in a year with swapped digits': { 解约日期: '2062-10-08' },
    'its card is mistyped': { 银行卡号: '6217' },
  }))
    it(`IMP-65 a roof is not paid before or after the import, until it is declined, if ${story}`, async () => {
      const books = await begin({ 村: '东村' });
      const row = {
        ...books.one,
        ...cells,
        电站编号: (cells.电站编号 ?? '#').replace('#', books.one.电站编号!),
      };
      const checked = await books.check([row, books.other]);
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
      const ended = await books.start(checked);
      expect([ended.review.stoppedStations, await books.obstacles()]).to.deep.equal([1, [OPEN, PAYABLE]]);
      await decline(ended);
      expect([await books.obstacles(), await inboxOf(ended)]).to.deep.equal([[PAYABLE, PAYABLE], []]);
    });

  it('IMP-65 the old card is not paid while a ledger with the new one waits for an answer about another household', async () => {
    const books = await begin();
    const checked = await books.check([
      { ...books.one, 银行卡号: newCard() },
      { ...books.other, 户主姓名: '买家' },
    ]);
    expect([await books.obstacles(), await inboxOf(checked)]).to.deep.equal([[OPEN, OPEN], [2]]);
    const ended = await books.start(checked);
    expect([await books.obstacles(), await inboxOf(ended)]).to.deep.equal([[PAYABLE, OPEN], [1]]);
    expect((await office.cardsOf(books.one.电站编号!)).at(-1)).to.contain('WAITING');
  });

  for (const [kind, cells] of [
    ['payees', () => ({ 收款户名: '乔某', 银行卡号: newCard(), 开户行: '中国建设银行' })],
    ['rent-plans', () => ({ 起租日期: '2022-05-01', 到期日期: '20266-01-01', 月租金: '120' })],
    ['mappings', () => ({ 项目公司: '青禾光伏有限公司', 生效月份: '去年' })],
  ] as const)
    it(`IMP-65 a row in a file of ${kind} stops its roof too`, async () => {
      const books = await begin();
      const checked = await books.check(
        [{ 合作方站号: books.one.电站编号!, ...cells() }],
        {},
        `kind=${kind}`,
      );
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
      await decline(checked);
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    });

  it('IMP-65 neither new details, nor understood cells, nor a missing row stop a roof', async () => {
    const books = await begin({ 村: '东村' });
    const cells = {
      村: '西王庄村',
      联系电话: '19900001234（儿子）',
      合同编号: '鲁光租字2023第1号',
      组件品牌: '隆基',
    };
    const checked = await books.check([{ ...books.one, ...cells }]);
    expect([checked.rows.CHANGED, await books.obstacles()]).to.deep.equal([1, [PAYABLE, PAYABLE]]);
  });

  it('IMP-33 IMP-65 a refused row stays in the inbox until a later import settles it', async () => {
    const books = await begin();
    const wrong = [{ ...books.one, 银行卡号: '6217' }, books.other];
    const first = await books.start(await books.check(wrong));
    const second = await books.start(await books.check(wrong));
    expect([await inboxOf(first), await inboxOf(second)]).to.deep.equal([[], [1]]);
    const corrected = await books.check([books.one], CORRECTED);
    expect([corrected.review.hasNewAnswers, await books.obstacles()]).to.deep.equal([true, [OPEN, PAYABLE]]);
    await books.start(corrected);
    expect([await books.obstacles(), await inboxOf(second)]).to.deep.equal([[PAYABLE, PAYABLE], []]);
  });

  for (const [story, cells] of Object.entries<LedgerRow>({
    'equals the books': {},
    'has another phone number': { 联系电话: '19900004321' },
    'has another card': { 银行卡号: newCard() },
  }))
    it(`IMP-65 a later file that lacks a waiting death and ${story} frees the roof only by an answer`, async () => {
      const books = await begin({ 备注: '', 联系电话: '19900001234' });
      const first = await books.start(await books.check([{ ...books.one, 备注: '老人作古' }, books.other]));
      const rows = [{ ...books.one, ...cells }, books.other];
      const older = await books.check(rows);
      expect(older.questions.find(({ code }) => code === 'EARLIER_QUESTIONS')).to.include({
        rows: 1,
        answer: null,
      });
      await books.start(older);
      expect([await books.obstacles(), await inboxOf(first)]).to.deep.equal([[OPEN, PAYABLE], [1]]);

      const corrected = await books.check(rows, CORRECTED);
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
      await books.start(corrected);
      expect([await books.obstacles(), await inboxOf(first)]).to.deep.equal([[PAYABLE, PAYABLE], []]);
    });

  for (const [story, first, later] of [
    ['a death by another remark', { 备注: '户主已去世' }, { 备注: '南坡屋面' }],
    ['a mistyped end by another card', { 解约日期: '2062-10-08' }, { 银行卡号: newCard() }],
    ['an end by the remark beside it', { 备注: '南坡屋面', 解约日期: '2030-10-31' }, { 备注: '南坡屋面' }],
    ['a buyer by another name', { 户主姓名: '买家' }, { 户主姓名: '前任' }],
  ] as const)
    it(`IMP-65 a later file does not replace ${story}, whatever is answered about its own change`, async () => {
      const books = await begin({ 备注: '', 解约日期: '' });
      const waiting = await books.start(await books.check([{ ...books.one, ...first }, books.other]));
      const older = await books.check([{ ...books.one, ...later }, books.other]);
      const differences = (await office.differencesOf(older)).map(({ code }) => [code, 'outdated']);
      const answers = { UNEXPLAINED: 'take', ...Object.fromEntries(differences) };
      const ended = await books.start(await office.imports.checkAgain(older.id, { answers }));
      expect(ended.questions).to.containSubset([{ code: 'EARLIER_QUESTIONS', answer: null }]);
      expect([await books.obstacles(), await inboxOf(waiting)]).to.deep.equal([[OPEN, PAYABLE], [1]]);
    });

  it('IMP-65 next month’s file with the same remark and buyer takes over their questions', async () => {
    const books = await begin({ 备注: '' });
    const rows = [
      { ...books.one, 备注: '南坡屋面' },
      { ...books.other, 户主姓名: '买家' },
    ];
    const first = await books.start(await books.check(rows));
    const answers = { UNEXPLAINED: 'take', [`${books.prefix}2 OTHER_OWNER`]: 'outdated' };
    const next = await books.run(rows.toReversed(), answers);
    expect(next.questions.map(({ code }) => code)).not.to.include('EARLIER_QUESTIONS');
    expect([await books.obstacles(), await inboxOf(first)]).to.deep.equal([[PAYABLE, PAYABLE], []]);
  });

  it('IMP-70 a correction that waits or is left out keeps back the stored bill, until that is called right', async () => {
    const books = await begin();
    const corrected = [{ 合作方站号: books.one.电站编号!, 账期: FIRST_MONTH, 租金: '120', 备注: '本月减半' }];
    const checked = await books.check(corrected, {}, 'kind=bills');
    expect([checked.review.stoppedStations, await books.obstacles()]).to.deep.equal([1, [OPEN, PAYABLE]]);
    const ended = await books.start(await answerItems(checked, 'skip'));
    expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
    await decline(ended);
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);

    const again = await books.start(await books.check(corrected, {}, 'kind=bills'));
    expect(await books.obstacles(), 'the remark’s answer is remembered').to.deep.equal([OPEN, PAYABLE]);
    const continued = await office.imports.drain(
      await office.post('li', `/imports/${again.id}/continue`, {}),
    );
    await books.start(await office.imports.checkAgain(continued.id, { answers: { STORED_BILL: 'keep' } }));
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  it('IMP-65 a change on the household’s page does not free a row that was never written', async () => {
    const books = await begin();
    const ended = await books.start(
      await books.check([{ ...books.one, 户主姓名: '乔改', 银行卡号: newCard() }]),
    );
    await office.post('li', `${await office.pathOf(books.one.电站编号!)}/history`, {
      subject: 'OWNER',
      action: 'CORRECT',
      period: null,
      householdName: '乔改',
      reason: 'Spelling',
    });
    expect((await books.obstacles())[0]).to.contain(OPEN);
    expect(await inboxOf(ended)).to.deep.equal([1]);
  });

  it('IMP-65 a refused row does not hold the row with the same number on another sheet', async () => {
    const books = await begin();
    const sheetOf = (name: string, row: LedgerRow) => ({
      name,
      rows: [Object.keys(row), Object.values(row)],
    });
    const file = await xlsxOf([
      sheetOf('Sheet1', { ...books.one, 银行卡号: '6217' }),
      sheetOf('Sheet2', { ...books.other, 银行卡号: newCard() }),
    ]);
    await books.start(await books.upload(file));
    expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
  });

  it('IMP-65 one answer about a column frees all its roofs, which the list of households shows meanwhile', async () => {
    const books = await begin();
    const rows = [books.one, books.other].map((row) => ({
      ...row,
      支架颜色: '银色',
      联系电话: '19900001234',
    }));
    const listed = async () =>
      (await office.get(`/own-stations?only=STOPPED&partnerOrgId=${books.partnerOrgId}`)).items.map(
        ({ waitsForUpload }) => waitsForUpload,
      );
    const checked = await books.check(rows);
    expect([openItemsOf(checked).length, checked.review.stoppedStations]).to.deep.equal([1, 2]);
    expect([await inboxOf(checked), await listed()]).to.deep.equal([[2], [true, true]]);
    const ended = await books.start(await answerItems(checked, 'take'));
    expect([await books.obstacles(), await listed()]).to.deep.equal([[PAYABLE, PAYABLE], []]);
    await books.expectSettled(rows);

    const undo = await office.imports.drain(await office.post('li', `/imports/${ended.id}/undo`));
    expect(undo.warnings.join()).to.contain(
      `the questions about “${books.prefix}1”, “${books.prefix}2” again`,
    );
    await books.start(undo);
    expect(await books.obstacles()).to.deep.equal([OPEN, OPEN]);
  });

  it('IMP-65 a row that an answer leaves out waits until that answer is imported', async () => {
    const books = await begin();
    const asked = await books.upload(`本表仅供内部参考，另行通知\n${csvOf([books.one])}`);
    expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
    await answerItems(asked, 'skip');
    const answered = await office.imports.checkAgain(asked.id, { answers: { STILL_BILLED: 'skip' } });
    expect([answered.review.hasNewAnswers, await books.obstacles()]).to.deep.equal([true, [OPEN, PAYABLE]]);
    await books.start(answered);
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  for (const hasRow of [true, false])
    it(`IMP-68 a footnote with a roof’s number is that roof’s remark, ${hasRow ? 'beside' : 'without'} its row`, async () => {
      const books = await begin();
      const rows = hasRow ? [books.one, books.other] : [books.other];
      const file = `${csvOf(rows)}\n\n注：${books.one.电站编号}老人作古`;
      const checked = await books.upload(file);
      expect(openItemsOf(checked).map(({ households }) => households)).to.deep.equal([
        [{ stationNo: books.one.电站编号, householdName: books.one.户主姓名 }],
      ]);
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
      const ended = await books.start(checked);
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
      const continued = await office.imports.drain(await office.post('li', `/imports/${ended.id}/continue`));
      await books.start(await answerItems(continued, 'stop'));
      expect(await books.obstacles()).to.deep.equal([STOPPED, PAYABLE]);
      expect(openItemsOf(await books.upload(file))).to.deep.equal([]);
    });

  it('IMP-68 the download of refused rows has lost the footnote, and does not settle it', async () => {
    const books = await begin({ 户主姓名: '乔注', 银行卡号: newCard() });
    const file = `${csvOf([books.one, books.other])}\n\n注：${books.one.电站编号}老人作古`;
    const { id } = await books.start(await books.upload(file));
    const { text } = await office.world.plane.ask('GET', `/imports/${id}/refused-rows?format=csv&lang=zh`);
    await books.start(await answerItems(await books.upload(text), 'take'));
    expect(await books.obstacles()).to.deep.equal([OPEN, OPEN]);
  });

  it('IMP-66 the answer about a column is remembered although the first row with its word is refused', async () => {
    const rows = [1, 2, 3, 4].map((no) => roofOf(`COL-${no}`, `柯${no}`));
    const books = await office.begin(rows);
    const coloured = rows.map((row): LedgerRow => ({ ...row, 支架颜色: '银色' }));
    const checked = await books.check(coloured.with(0, { ...coloured[0]!, 户主姓名: '买家' }));
    await books.start(await answerItems(checked, 'take'));
    expect(openItemsOf(await books.check(coloured))).to.deep.equal([]);
  });

  it('IMP-37 our own export of stations stops no roof', async () => {
    const books = await begin();
    const path = `/own-stations?format=csv&lang=zh&partnerOrgId=${books.partnerOrgId}`;
    await office.imports.check('kind=stations', (await office.world.plane.ask('GET', path)).text);
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  it('IMP-68 a footnote that may mean further roofs also holds the other rows', async () => {
    const books = await begin();
    await books.upload(`${csvOf([books.one, books.other])}\n\n注：${books.one.电站编号}等两户另有约定`);
    expect(await books.obstacles()).to.deep.equal([OPEN, OPEN]);
  });

  it('IMP-67 a remark and its stop cover the other roof that is paid to the owner’s card', async () => {
    const books = await begin({ 户主姓名: '乔两', 银行卡号: newCard() });
    const checked = await books.check([{ ...books.one, 备注: '老人作古' }, books.other]);
    expect(await books.obstacles()).to.deep.equal([OPEN, OPEN]);
    const { questions } = await office.get(`${await office.pathOf(books.other.电站编号!)}/open-questions`);
    expect(questions[0]!.finding).to.contain(books.one.电站编号);
    expect(checked.warnings.join()).to.contain(`also have the roofs “${books.prefix}2”`);
    const answered = await answerItems(checked, 'stop');
    expect(answered.warnings.join()).to.contain(`“${books.prefix}1”, “${books.prefix}2”`);
    await books.start(answered);
    expect(await books.obstacles()).to.deep.equal([STOPPED, STOPPED]);
  });

  it('IMP-66 a remark is marked as updated only beside a name that the books lack', async () => {
    const books = await begin();
    const sold = {
      ...books.one,
      户主姓名: '乔买',
      银行卡号: newCard(),
      变更起始账期: LAST_MONTH,
      备注: '已过户',
    };
    const checked = await books.check([sold]);
    expect(openItemsOf(checked).map(({ value }) => value)).to.deep.equal([
      '已过户 (updated in the row: 户主姓名)',
    ]);
    await books.start(await answerItems(checked, 'take'));
    expect(openItemsOf(await books.check([sold]))).to.deep.equal([]);
    const died = await books.check([{ ...sold, 备注: '户主已去世' }]);
    expect(openItemsOf(died).map(({ value }) => value)).to.deep.equal(['户主已去世']);
  });
});
