/** A question about a household stops that household's money, and an answer covers only what the clerk saw. */

import { expect } from 'chai';
import { bindEarlierQuestions } from '../../../src/actions/imports/jobs/bind-earlier-questions.ts';
import type { ImportView } from '../../../src/api/imports/import-view.ts';
import { itemOf } from '../../../src/domain/imports/question-items.ts';
import { addMonths, daysOf } from '../../../src/domain/month.ts';
import type { Db } from '../../../src/store/db.ts';
import { FileImport } from '../../../src/store/entities/import.ts';
import { ImportDifference } from '../../../src/store/entities/import-difference.ts';
import { rememberAssignments } from '../../../src/store/imports/import-files.ts';
import { removeOldImports } from '../../../src/store/imports/old-imports.ts';
import { forgetTexts } from '../../../src/store/imports/text-answers.ts';
import { recordBooks, settleAllOf } from '../../../src/store/imports/waiting-differences.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import { plantQuestion } from '../../imports/planted-question.ts';
import { ADMIN_TOKEN } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { requestConversion, runConversion } from '../../support/engine/conversions.ts';
import { approvePublished, submitAll } from '../../support/worlds/payments.ts';
import {
  CORRECTED,
  csvOf,
  FIRST_MONTH,
  type LedgerOffice,
  type LedgerRow,
  openLedgerOffice,
  price,
  roofOf,
  THIS_MONTH,
} from './ledger-office.ts';
import { beginPayable, OPEN, openItemsOf, PAYABLE, STOPPED } from './payable-roofs.ts';

const upload = alias(FileImport);
const line = alias(ImportDifference);
const END = daysOf(addMonths(FIRST_MONTH, -1)).lastDay;

/** Release 0.6.0 wrote no `bindsQuestions` into an import's layout. */
const markAsCheckedByOldRelease = (db: Db, importId: string) =>
  db.change(
    sql`UPDATE ${upload} SET ${upload.layout} = JSON_REMOVE(${upload.layout}, '$.bindsQuestions') WHERE ${upload.id} = ${importId}`,
  );

describe('stations: the open questions of a ledger', () => {
  let office: LedgerOffice;
  before(async () => {
    office = await openLedgerOffice();
  });
  after(() => office.world.close());

  const begin = (cells?: LedgerRow) => beginPayable(office, cells);

  const checkAgain = async ({ id }: ImportView, body: object) =>
    office.imports.drain(await office.post('li', `/imports/${id}/checks`, body));
  async function answerItems(checked: ImportView, answer: string) {
    const items = openItemsOf(checked);
    return checkAgain(checked, { answers: Object.fromEntries(items.map(({ code }) => [code, answer])) });
  }

  for (const [story, cells] of Object.entries<LedgerRow>({
    'a remark says that the house is sold': { 备注: '房屋已出售' },
    'a remark says that the owner has died': { 备注: '户主去世' },
    'the contact column tells of a death': { 联系人: '户主已去世，联系其子' },
    'the lease has ended': { 解约日期: END },
    'the lease has ended, and an unknown column holds the row back': { 解约日期: END, 支架颜色: '银色' },
    'the rent is paid already': { 租金已付至: daysOf(THIS_MONTH).lastDay },
    'the ledger names a buyer': { 户主姓名: '买家' },
    'the price is lower': price(30),
    'an unknown column has the date of a death': { 去世时间: '2026-10-01' },
    'a new column has a sentence about it': { 走访结果: '家里人说钱的事还要再商量，下月再来' },
    'the card’s cell tells of a sale': { 银行卡号: '已过户' },
    'the bank’s cell asks not to pay': { 开户行: '中国建设银行（先别打款）' },
    'the lease’s end is no date': { 解约日期: '2026年7月底' },
    'the paid-until date is a word': { 租金已付至: '已付清' },
  }))
    it(`IMP-65 stops only that roof from the check on, until the file is declined, if ${story}`, async () => {
      const books = await begin();
      const checked = await books.check([{ ...books.one, ...cells }, books.other]);
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
      expect(checked.review!.stoppedStations).to.equal(1);
      const { questions } = await office.get(`${await office.pathOf(books.one.电站编号!)}/open-questions`);
      expect(questions.map(({ importId }) => importId)).to.deep.equal([checked.id]);
      expect(questions[0]!.finding).to.be.a('string');
      await office.post('li', `/imports/${checked.id}/decline`);
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    });

  it('IMP-65 every question about a row stops payment, also one that does not exist yet', async () => {
    const books = await begin();
    const stationId = (await office.pathOf(books.one.电站编号!)).split('/').at(-1)!;
    for (const code of ['OTHER_OWNER', 'FORMER_CARD', 'LEASE_RUNS_ON', 'PRICE_UNIT', 'OF_A_LATER_RELEASE']) {
      await plantQuestion(office.world.store, stationId, code);
      expect(await books.obstacles(), code).to.deep.equal([OPEN, PAYABLE]);
      await settleAllOf(office.world.store, '999999');
    }
  });

  it('CHG-16 CHG-17 IMP-33 a changed detail waits until it is compared again or edited, and its row until it is imported', async () => {
    const books = await begin({ 村: '东村' });
    const [stored, changed] = ['41999919600101001X', '419999198502020020'];
    const withId = (身份证号: string, cells: LedgerRow = {}) => ({ ...books.one, 身份证号, ...cells });
    const edit = async (row: LedgerRow, values: object) =>
      office.post('li', `${await office.pathOf(row.电站编号!)}/register`, values);
    await books.run([withId(stored)]);
    await edit(books.other, { village: '西村' });
    const { id } = await books.check([withId(changed), books.other]);
    async function questions(importId = id): Promise<string[]> {
      const ofRoofs = [books.one, books.other].map(
        async (row) => (await office.get(`${await office.pathOf(row.电站编号!)}/open-questions`)).questions,
      );
      return (await Promise.all(ofRoofs))
        .flat()
        .flatMap((one) => (one.importId === importId ? one.question : []));
    }
    expect(await books.obstacles()).to.deep.equal([OPEN, OPEN]);

    await books.check([withId('4.19999E+17')]);
    await books.run([withId('', price(39))], { [`${books.prefix}1 OTHER_TERMS`]: 'correct' });
    await edit(books.one, { phone: '19900001234' });
    await edit(books.other, { township: '城关镇' });
    expect(await questions()).to.deep.equal(['OTHER_ID_NUMBER', 'OTHER_DETAIL']);
    await books.check([withId(stored, price(39))], CORRECTED);
    await edit(books.other, { village: '东村' });
    expect(await questions()).to.deep.equal(['ROW_REFUSED']);

    const again = await books.check([withId(changed, price(39))]);
    expect(await questions(again.id)).to.deep.equal(['OTHER_ID_NUMBER']);
    await edit(books.one, { idNumber: changed });
    expect(await questions(again.id)).to.deep.equal(['ROW_REFUSED']);
    expect((await books.start(await checkAgain(again, {}))).review.stoppedStations).to.equal(0);
  });

  it('IMP-65 neither a changed rent plan, nor a failed check, nor retention ends the question', async () => {
    const books = await begin();
    const rows = [
      { ...books.one, 备注: '已过户' },
      { ...books.other, 解约日期: END },
    ];
    const checked = await books.check(rows);
    const answers = {
      [`${books.prefix}1 OTHER_TERMS`]: 'correct',
      [`${books.prefix}2 OTHER_TERMS`]: 'correct',
    };
    await books.run(
      [books.one, books.other].map((row) => ({ ...row, ...price(39) })),
      answers,
    );
    const waiting = async () => (await office.imports.show(checked.id)).review!.stoppedStations;
    expect(await waiting()).to.equal(2);
    expect((await checkAgain(checked, { columns: [{ heading: '电站编号', name: null }] })).state).to.equal(
      'REFUSED',
    );
    expect(await waiting()).to.equal(2);
    const { store } = office.world;
    await store.change(
      sql`UPDATE ${upload} SET ${upload.createTime} = NOW(3) - INTERVAL 100 DAY WHERE ${upload.id} = ${checked.id}`,
    );
    await removeOldImports(store);
    expect(await waiting()).to.equal(2);
    await checkAgain(checked, { columns: [{ heading: '电站编号', name: 'platformStationNo' }] });
    await office.post('li', `/imports/${checked.id}/decline`);
    await removeOldImports(store);
    expect((await office.world.plane.ask('GET', `/imports/${checked.id}`)).status).to.equal(404);
  });

  it('IMP-65 a later upload without the remark ends the question once it is confirmed, and its undo brings it back', async () => {
    const books = await begin();
    await books.check([{ ...books.one, 备注: '已过户' }, books.other]);
    await books.start(await books.check([books.one, books.other]));
    expect(await books.obstacles(), 'the file has no remarks').to.deep.equal([OPEN, PAYABLE]);
    const rows = [
      { ...books.one, 备注: '' },
      { ...books.other, 村: '东村' },
    ];
    const mistaken = await books.check(rows, CORRECTED);
    expect(mistaken.questions.map(({ text }) => text).join()).to.contain(
      `stopped the payments of “${books.prefix}1”`,
    );
    expect([mistaken.review!.hasNewAnswers, await books.obstacles()]).to.deep.equal([true, [OPEN, PAYABLE]]);
    await office.post('li', `/imports/${mistaken.id}/decline`);
    expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
    const ended = await books.start(await books.check(rows, CORRECTED));
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    await books.undo(ended);
    expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
  });

  it('IMP-65 an end is asked after its row’s remark, and both wait again after an undo', async () => {
    const books = await begin();
    const rows = [
      { ...books.one, 备注: '房子扒了', 解约日期: END },
      { ...books.other, 备注: '户主去世' },
    ];
    const checked = await answerItems(await books.check(rows), 'take');
    expect(await books.obstacles()).to.deep.equal([OPEN, OPEN]);
    const ended = await books.start(await checkAgain(checked, { answers: { LEASE_ENDS: 'take' } }));
    expect(ended.review).to.include({ waiting: 0, stoppedStations: 0 });
    await books.undo(ended);
    expect((await office.imports.show(ended.id)).review).to.include({ waiting: 2, stoppedStations: 2 });
  });

  const goOn = async ({ id }: ImportView) =>
    office.imports.drain(await office.post('li', `/imports/${id}/continue`));

  it('IMP-66 continuing an undone import asks its questions again', async () => {
    const books = await begin();
    const checked = await books.check([
      { ...books.one, 备注: '户主已故' },
      { ...books.other, 村: '东村' },
    ]);
    const ended = await books.start(await answerItems(checked, 'take'));
    await books.undo(ended);
    const continued = await goOn(ended);
    expect(openItemsOf(continued)).to.have.length(1);
    expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
    await books.start(await answerItems(continued, 'stop'));
    expect(await books.obstacles()).to.deep.equal([STOPPED, PAYABLE]);
  });

  for (const from of ['first', 'continued'] as const)
    it(`IMP-33 after the undo of a continued import, one answer is enough, given at the ${from} import`, async () => {
      const books = await begin();
      const rows = [
        { ...books.one, 备注: '门前修路', 村: '西村' },
        { ...books.other, 村: '东村' },
      ];
      const first = await books.start(await books.check(rows));
      const continued = await books.start(await answerItems(await goOn(first), 'take'));
      await books.undo(continued);
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
      await books.start(await answerItems(await goOn({ first, continued }[from]), 'take'));
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    });

  it('IMP-65 a declined question does not return when the upload that had replaced it is declined', async () => {
    const books = await begin();
    const rows = [{ ...books.one, 户主姓名: '买家' }, books.other];
    for (const { id } of [await books.check(rows), await books.check(rows)])
      await office.post('li', `/imports/${id}/decline`);
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
  });

  it('IMP-65 CHG-13 a month in an order is stopped if the ledger calls it paid, or once the lease has ended before it', async () => {
    const { world } = office;
    const books = await begin();
    await submitAll(world, { partnerOrgId: books.partnerOrgId, months: [FIRST_MONTH] });
    await world.drain(books.partnerOrgId);
    await books.check([{ ...books.one, 租金已付至: daysOf(FIRST_MONTH).lastDay }, books.other]);
    await books.run([{ ...books.other, 解约日期: END }], { [`${books.prefix}2 LEASE_ENDS`]: 'take' });
    expect(await books.obstacles()).to.deep.equal([`LOCKED_BY_ORDER,${OPEN}`, 'LOCKED_BY_ORDER,LEASE_ENDED']);
  });

  it('IMP-65 a text that fills a new column is one item', async () => {
    const rows = Array.from({ length: 24 }, (_, at) => roofOf(`F-${at}`, `丰${at}`));
    const books = await office.begin(rows);
    const checked = await books.check(
      rows.map((row) => ({ ...row, 售电方式: '全额上网', 运行情况: '发电良好' })),
    );
    expect([openItemsOf(checked).length, checked.review!.stoppedStations]).to.deep.equal([2, 24]);
  });

  it('IMP-65 the remaining questions of an ended import are declined with a reason, which is audited', async () => {
    const books = await begin();
    const ended = await books.start(await books.check([{ ...books.one, 备注: '已过户' }, books.other]));
    expect([ended.review!.waiting, await books.obstacles()]).to.deep.equal([1, [OPEN, PAYABLE]]);
    const path = `/imports/${ended.id}/decline`;
    expect((await office.tryPost('li', path)).body.code).to.equal('REASON_REQUIRED');
    await office.post('li', path, { reason: 'The remark was meant for another roof' });
    expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    const [entry] = (await office.get('/operations?action=IMPORT_QUESTIONS_DECLINE')).items;
    expect(entry).to.include({ actor: 'li', reason: 'The remark was meant for another roof' });
  });

  for (const answer of ['stop', 'skip'])
    it(`IMP-67 the answer ${answer} hands a stored roof over to the payment stop, once for that text`, async () => {
      const books = await begin();
      const rows = [{ ...books.one, 备注: '产权纠纷' }, books.other];
      const asked = await books.check(rows);
      expect(openItemsOf(asked)[0]!.households).to.deep.equal([
        { stationNo: books.one.电站编号, householdName: books.one.户主姓名 },
      ]);
      await answerItems(asked, answer);
      const answered = await checkAgain(asked, { answers: { STILL_BILLED: 'skip' } });
      expect(answered.warnings.join()).to.contain('This import stops the payments');
      expect([answered.review!.hasNewAnswers, await books.obstacles()]).to.deep.equal([
        true,
        [OPEN, PAYABLE],
      ]);
      await books.start(answered);
      expect(await books.obstacles()).to.deep.equal([STOPPED, PAYABLE]);
      const path = `${await office.pathOf(books.one.电站编号!)}/payment-stop`;
      await office.world.plane.ask('PUT', path, { stopped: false, reason: 'Settled' });
      await books.start(await checkAgain(await books.check(rows), { answers: { STILL_BILLED: 'skip' } }));
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
    });

  it('IMP-67 a new roof is imported with a stop, and its rent is in its account', async () => {
    const books = await begin();
    const stationNo = `${books.prefix}3`;
    await books.start(
      await answerItems(await books.check([roofOf(stationNo, '乔三', { 备注: '产权纠纷' })]), 'stop'),
    );
    const { items } = await office.get('/payment-stops');
    expect(items.find(({ platformStationNo }) => platformStationNo === stationNo)!.reason).to.contain(
      '备注: 纠纷',
    );
    expect(await office.balancesOf(stationNo)).to.deep.equal(['乔三 360.00']);
  });

  for (const [language, title, reason] of [
    ['zh', '标题或附注', '导入 # 时选择了止付：“备注: 纠纷”的内容未被理解，可能与租金或收款人有关。'],
    [
      'en',
      'Title or note',
      'Stopped by an answer to the import #: “备注: 纠纷” is not understood, and may concern the rent or the payee.',
    ],
  ] as const)
    it(`IMP-37 IMP-67 a question, its receipts and its stop have one language (${language})`, async () => {
      const { one, partnerOrgId } = await begin();
      const { imports, world } = office;
      const init = { headers: { authorization: `Bearer ${ADMIN_TOKEN}`, 'accept-language': language } };
      const file = `以下各户另有约定${language}\n${csvOf([{ ...one, 备注: '产权纠纷' }])}`;
      const checked = await imports.check(`kind=stations&answers=review&partner=${partnerOrgId}`, file);
      const path = `/imports/${checked.id}` as const;
      const { questions } = (await world.plane.ask('GET', path, undefined, init)).body;
      const { items: rows } = (await world.plane.ask('GET', `${path}/rows`, undefined, init)).body;
      const { text, items } = questions.find(({ code }) => code === 'UNEXPLAINED')!;
      expect(items!.map(({ heading }) => heading)).to.have.members([title, '备注']);
      for (const shown of [text, rows[0]!.message]) expect(shown).to.contain(`“${title}”`);

      const answers = openItemsOf(checked).map(({ code, households }) => [
        code,
        households[0] ? 'stop' : 'take',
      ]);
      await checkAgain(checked, { answers: Object.fromEntries(answers) });
      await imports.drain(await world.plane.ask('POST', `${path}/start`, { reason: 'Ledger' }, init));
      const stops = (await office.get('/payment-stops')).items;
      expect(stops.find(({ platformStationNo }) => platformStationNo === one.电站编号)!.reason).to.equal(
        reason.replace('#', checked.id),
      );
    });

  for (const [heading, text] of [
    ['备注', '已过户'],
    ['备注', '户主外出务工'],
    ['走访记录', '户主外出务工'],
  ] as const)
    it(`IMP-66 the answer about ${text} under ${heading} covers only its roof, and an undo forgets it`, async () => {
      const books = await begin();
      const first = [{ ...books.one, [heading]: text, 村: '东村' }, books.other];
      const ended = await books.start(await answerItems(await books.check(first), 'take'));
      await books.expectSettled(first);
      const second = await books.check([first[0]!, { ...books.other, [heading]: text }]);
      expect(
        openItemsOf(second).flatMap(({ households }) => households.map((one) => one.stationNo)),
      ).to.deep.equal([books.other.电站编号]);
      expect(await books.obstacles()).to.deep.equal([PAYABLE, OPEN]);
      await books.undo(ended);
      expect(openItemsOf(await books.check(first))).to.have.length(1);
    });

  it('IMP-66 a new column is one item that shows its values to a clerk alone, and its grave texts are asked singly', async () => {
    const books = await begin();
    const rows = ['银色', '银色', '银色', '黑色', '房子卖了'].map((cell, at) =>
      roofOf(`${books.prefix}N${at}`, `新${at}`, { 支架颜色: cell, 起租日期: `201${at}-05-01` }),
    );
    const checked = await books.check(rows);
    const headers = signedInAs(ADMIN_TOKEN, await addUser(office.world.store, 'qian', ['viewer']));
    const viewed = await office.world.plane.ask('GET', `/imports/${checked.id}`, undefined, { headers });
    expect(openItemsOf(viewed.body)[0]!.samples).to.deep.equal(['****', '****']);
    expect(openItemsOf(checked).map(({ value, samples }) => value ?? samples)).to.deep.equal([
      ['黑色', '银色'],
      '房子卖了',
    ]);
    await books.start(await answerItems(checked, 'take'));
    const withCategory = await books.check([
      ...rows,
      roofOf(`${books.prefix}N9`, '新九', { 支架颜色: '银色' }),
    ]);
    expect(openItemsOf(withCategory)).to.deep.equal([]);
  });

  it('IMP-66 an answer that release 0.6.0 remembered for all roofs stays valid, unless its text is grave', async () => {
    const books = await begin();
    const answers = Object.fromEntries(['二期', '已过户'].map((text) => [itemOf('备注', text).code, 'take']));
    await rememberAssignments(
      office.world.store,
      { kind: 'stations', partnerOrgId: books.partnerOrgId },
      answers,
    );
    await books.check([
      { ...books.one, 备注: '二期' },
      { ...books.other, 备注: '已过户' },
    ]);
    expect(await books.obstacles()).to.deep.equal([PAYABLE, OPEN]);
  });

  it('IMP-66 a grave note that release 0.6.0 has stored is asked about, because a clerk may not have seen it', async () => {
    const books = await begin();
    const rows = [
      { ...books.one, 备注: '已过户' },
      { ...books.other, 备注: '二期' },
    ];
    const { id } = await books.start(await answerItems(await books.check(rows), 'take'));
    const { store } = office.world;
    await forgetTexts(store, id);
    await books.expectSettled(rows);
    await markAsCheckedByOldRelease(store, id);
    await books.check(rows);
    expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
  });

  for (const isStarted of [false, true])
    it(`IMP-65 a row that waits at the upgrade from 0.6.0 in ${isStarted ? 'an ended import' : 'a preview'} stops payment`, async () => {
      const books = await begin();
      const checked = await books.check([{ ...books.one, 备注: '已过户' }, books.other]);
      if (isStarted) await books.start(checked);
      // Release 0.6.0 stored these lines at the import's end, without their stations.
      const { store } = office.world;
      const own = sql`${line.importId} = ${checked.id}`;
      await store.change(
        isStarted
          ? sql`UPDATE ${line} SET ${line.platformStationId} = NULL, ${line.shown} = NULL WHERE ${own}`
          : sql`DELETE FROM ${line} WHERE ${own}`,
      );
      await recordBooks(store, checked.id, 0);
      await markAsCheckedByOldRelease(store, checked.id);
      expect(await books.obstacles()).to.deep.equal([PAYABLE, PAYABLE]);
      await requestConversion(store, 'bind-earlier-questions');
      await runConversion(office.world.engine, bindEarlierQuestions());
      expect(await books.obstacles()).to.deep.equal([OPEN, PAYABLE]);
    });

  it('IMP-65 RUN-60 payment lists wait for the search for such remarks, which runs once', async () => {
    const { world } = office;
    const { store, engine } = world;
    async function checkAsOldRelease(books: Awaited<ReturnType<typeof begin>>): Promise<void> {
      const { id } = await books.check([{ ...books.one, 备注: '已过户' }, books.other]);
      await store.change(sql`DELETE FROM ${line} WHERE ${line.importId} = ${id}`);
      await markAsCheckedByOldRelease(store, id);
    }
    const books = await begin();
    const order = await submitAll(world, { partnerOrgId: books.partnerOrgId, months: [FIRST_MONTH] });
    await world.drain(books.partnerOrgId);
    await approvePublished(world, order);
    const makeList = () =>
      office.tryPost('li', `/payment-orders/${order.orderId}/payment-list`, {
        paymentOrderVersionId: order.versionId,
        language: 'en',
      });
    await checkAsOldRelease(books);
    await requestConversion(store, 'bind-earlier-questions');
    expect((await makeList()).body.code).to.equal('UPGRADE_UNFINISHED');
    expect((await office.get('/upgrade')).state).to.equal('RECALCULATING');

    await runConversion(engine, bindEarlierQuestions());
    expect(await books.obstacles()).to.deep.equal([`LOCKED_BY_ORDER,${OPEN}`, 'LOCKED_BY_ORDER']);
    expect((await makeList()).body).to.include({ billCount: 1, amount: '120.00' });

    const later = await begin();
    await checkAsOldRelease(later);
    await runConversion(engine, bindEarlierQuestions());
    expect(await later.obstacles(), 'a new scheduler does not search again').to.deep.equal([
      PAYABLE,
      PAYABLE,
    ]);
  });
});
