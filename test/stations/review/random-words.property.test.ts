/** Words that no list knows are put anywhere in a stored roof's row, and the file is imported without any answer. */

import { utils, write } from '@e965/xlsx';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { assertProperty } from '../../support/run/properties.ts';
import { FIRST_MONTH, type LedgerOffice, type LedgerRow, openLedgerOffice } from './ledger-office.ts';
import { beginPayable, OPEN, PAYABLE } from './payable-roofs.ts';

const CELLS: LedgerRow = {
  电站名称: '城关光伏电站',
  合作方站号: '',
  生效月份: FIRST_MONTH,
  收款户名: '',
  付款周期: '月付',
  到期日期: '',
  解约日期: '',
  租金已付至: '',
  联系电话: '19900001234',
  身份证号: '',
  县: '青禾县',
  乡镇: '城关镇',
  村: '东沟',
  地址: '槐树巷17号',
  合同编号: 'HT-1',
  备注: '',
  序号: '1',
  联系人: '本人',
  所属市: '青禾市',
  组件品牌: '隆基',
  装机容量: '22',
  并网日期: '2022-05-01',
  电表号: 'DB001',
};

const SYLLABLES = [...'作古仙游归西驾鹤撒手寰宇长眠辞别搬迁进城典当盘让兑换闹翻扯清楚押后再议老人屋顶钱款'];
const words = fc.oneof(
  fc.constantFrom('老人作古', '驾鹤西去', '盘给亲戚', '钱先搁着', 'passed on', 'gone for good'),
  fc.array(fc.constantFrom(...SYLLABLES), { minLength: 4, maxLength: 9 }).map((all) => all.join('')),
  fc.lorem({ maxCount: 3 }).map((text) => `${text} ipsum`),
);
const cases = fc.record({
  words,
  column: fc.nat(),
  how: fc.constantFrom('instead', 'after', 'before', 'in brackets', 'comment', 'new column'),
  heading: fc.constantFrom('走访', '其他', '情况', '颜色', '结果'),
  skipsRents: fc.nat(4).map((number) => number === 0),
});

describe('stations: random words in a ledger', () => {
  let office: LedgerOffice;
  before(async () => {
    office = await openLedgerOffice();
  });
  after(() => office.world.close());

  it('IMP-37 IMP-65 a roof with unknown words anywhere in its row is not paid before an answer', async function () {
    this.timeout(1_200_000);
    let books = await beginPayable(office, CELLS);
    for (const RENT_PLANS of ['take', 'skip']) {
      await office.imports.checkAgain((await books.check([books.one])).id, { answers: { RENT_PLANS } });
      expect(await books.obstacles(), 'without words').to.deep.equal([PAYABLE, PAYABLE]);
    }
    const size = {
      runs: { short: 120, full: 2_000 },
      runsMin: { short: 40, full: 400 },
      limitMs: { short: 40_000, full: 600_000 },
    };
    await assertProperty('random words in a row', size, cases, async (one) => {
      const { words, how } = one;
      const headings = Object.keys(books.one);
      // Without its number, the row is not this roof's.
      const at = how === 'instead' ? 1 + (one.column % (headings.length - 1)) : one.column % headings.length;
      const cells = Object.values(books.one);
      const cell = cells[at]!;
      const changed = {
        instead: words,
        after: `${cell} ${words}`,
        before: words + cell,
        'in brackets': `${cell}（${words}）`,
      };
      if (how === 'new column') {
        headings.push(one.heading);
        cells.push(words);
      } else if (how !== 'comment') cells[at] = changed[how];
      const sheet = utils.aoa_to_sheet([headings, cells, Object.values(books.other)]);
      if (how === 'comment') sheet[utils.encode_cell({ r: 1, c: at })].c = [{ a: '会计', t: words }];
      const file = write(utils.book_new(sheet), { type: 'buffer', bookType: 'xlsx' });

      const checked = await books.upload(file);
      if (one.skipsRents) await office.imports.checkAgain(checked.id, { answers: { RENT_PLANS: 'skip' } });
      const [before] = await books.obstacles();
      const ended = await books.start(checked);
      const [after] = await books.obstacles();
      const isCardWaiting = (await office.cardsOf(books.one.电站编号!)).some((card) =>
        card.endsWith('WAITING'),
      );
      if (ended.review.waiting > 0)
        await office.post('li', `/imports/${ended.id}/decline`, { reason: 'A test' });
      if (ended.rows.CREATED + ended.rows.CHANGED > 0) books = await beginPayable(office, CELLS);
      expect(before, `${headings[at]}: in the preview`).to.equal(OPEN);
      expect(after === OPEN || isCardWaiting, `${headings[at]}: after the import`).to.equal(true);
    });
  });
});
