/** Reading, joining and removing account statements. */
import { expect } from 'chai';
import { bankLinesTwice } from '../../src/actions/inspection/checks/bank-lines-twice.ts';
import { listLinesBy } from '../../src/store/bank/lines.ts';
import { insertBankLines, insertBankStatement, listBankStatements } from '../../src/store/bank/statements.ts';
import { codeOf, openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { yuanOf } from '../payments/results/bank-model.ts';
import { APRIL, type Books, debitOf, FEE, openBooks } from './bank-set-up.ts';
import { type Bank, LAYOUTS, type Moved, OPENING, statementFile, withBalances } from './statement-files.ts';

const on = (day: number, fen = -150): Moved => ({ ...FEE, day: `2026-04-${day}`, fen });
const LINES = withBalances([on(10, 5_000), on(11), on(11), on(15, -700), on(20)]);
const closingBalance = LINES.at(-1)!.balance;

describe('bank: the import of statements', () => {
  let office: Treasury;
  let books: Books;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    books = await openBooks(office, 1);
  });

  for (const bank of Object.keys(LAYOUTS) as Bank[])
    it(`REC-1 REC-2 ${bank}: overlapping files in either order of rows add no line twice, and equal lines stay two`, async () => {
      await books.importFile(
        LINES.slice(0, 2),
        { ...APRIL, lastDay: '2026-04-11', closingBalance: LINES[1]!.balance },
        bank,
      );
      const { rows, refusal } = await books.importFile(
        LINES.slice(1).reverse(),
        { ...APRIL, firstDay: '2026-04-11', closingBalance },
        bank,
      );
      expect(rows.CREATED, refusal?.message).to.equal(3);
      const { figures, gaps } = await books.month();
      expect(figures).to.include({
        opening: yuanOf(OPENING),
        credits: '50.00',
        debits: '-11.50',
        closing: closingBalance,
      });
      expect(gaps).to.deep.equal([]);
      expect(new Set((await books.lines()).map((one) => one.counterparty))).to.have.keys(FEE.name!);
    });

  it('REC-1 a file that cannot be the whole statement is refused, and stores nothing', async () => {
    const ended = [
      await books.importFile(LINES.toSpliced(3, 1)),
      await books.importFile(LINES, APRIL, 'ICBC'),
      await books.importFile(LINES, { firstDay: '2026-04-11' }),
      await books.importFile(LINES, { closingBalance: '1' }),
      await books.importFile(LINES, { account: '99999999' }),
      await books.importFile(statementFile('CCB', LINES, '11001234567890')),
      await books.importFile(LINES.with(4, { ...LINES[4]!, out: '1.5O' })),
      await books.importFile(LINES.with(4, { ...LINES[4]!, balance: '1.005' })),
      await books.importFile('交易日期,金额\n2026-04-10,5.00'),
    ];
    expect(ended.map(({ refusal }) => refusal?.code)).to.deep.equal([
      'BALANCE_BROKEN',
      'PERIOD_NOT_STATED',
      'WRONG_PERIOD',
      'OTHER_BALANCE',
      'ACCOUNT_NOT_NAMED',
      'OTHER_ACCOUNT',
      'LINE_UNREADABLE',
      'LINE_UNREADABLE',
      'DIRECTION_NOT_READ',
    ]);
    expect(await books.lines('')).to.deep.equal([]);
  });

  it('REC-2 the same days in another layout, and the rest of a day, are joined', async () => {
    await books.importFile(LINES.slice(0, 2), { account: books.company.paying.accountNo.slice(-4) });
    expect((await books.importFile(LINES.slice(0, 2), {}, 'ABC')).rows).to.include({
      CREATED: 0,
      UNCHANGED: 2,
    });
    await books.importFile(LINES.slice(2), {});
    expect((await books.month()).figures).to.include({ closing: closingBalance, gaps: '0.00' });
  });

  it('REC-2 a file that disagrees with the stored lines is refused with the day and the difference', async () => {
    await books.importFile(LINES);
    const refusals = [
      await books.importFile(LINES.toSpliced(3, 1), { ...APRIL, closingBalance }, 'ICBC'),
      await books.importFile(withBalances([...LINES, on(22, -900)])),
      await books.importFile(LINES, { ...APRIL, closingBalance: yuanOf(OPENING) }, 'ICBC'),
    ].map(({ refusal }) => `${refusal?.code} ${/\d{4}-.*\d\.\d\d/.exec(refusal!.message)}`);
    expect(refusals).to.deep.equal([
      'STATEMENTS_DISAGREE 2026-04-15: this file differs by 7.00',
      'STATEMENTS_DISAGREE 2026-04-22: this file differs by -9.00',
      'STATEMENTS_DISAGREE 2026-04-30: this file differs by -38.50',
    ]);
  });

  it('REC-2 of two previews that share days, only the first is written', async () => {
    const { imports } = office;
    const file = statementFile('CCB', LINES, books.company.paying.accountNo);
    const [one, other] = [
      await imports.check('kind=bank-lines', file),
      await imports.check('kind=bank-lines', file),
    ];
    await imports.start(one.id);
    expect((await imports.start(other.id)).refusals).to.deep.equal([{ code: 'STATEMENTS_CHANGED', rows: 5 }]);
    expect(await books.lines('')).to.have.length(5);
  });

  for (const isEven of [false, true])
    it(`REC-2 REC-9 INV-1 doubles of an earlier release ${isEven ? 'that add up to nothing' : 'prevent the sign-off,'} are found and removed`, async () => {
      const { store } = office.world;
      const { first } = await books.send();
      await books.answer([first]);
      const movements = [{ ...on(10, 33_000), accountNo: '41050199000000008800' }, debitOf(first)].slice(
        isEven ? 0 : 1,
      );
      const posted = withBalances(movements);
      await books.importFile(posted, { ...APRIL, closingBalance: posted.at(-1)!.balance });
      const [stored] = await listBankStatements(store, [books.accountId]);
      const second = { ...stored!, importId: `9${stored!.importId}000` };
      await insertBankStatement(store, second);
      const copies = (await listLinesBy(store, 'importId', [stored!.importId])).map(
        ({ id, day, amount, balance, counterparty, lastFour, payeeId, remark, reference }) => ({
          ...{ day, amount, balance, counterparty, lastFour, payeeId, remark, reference },
          ...{ lineKey: id, serialNo: null },
        }),
      );
      await insertBankLines(store, second, copies);
      await books.work();
      const found = async () => (await bankLinesTwice.find(store)).rows.map(({ targetId }) => targetId);
      expect(await found()).to.deep.equal([`${books.accountId}/2026-04`]);
      expect(await office.waiting()).to.have.length(3);
      expect(await books.signOff({ reason: 'seen' })).to.equal(isEven ? 200 : 'STATEMENTS_DISAGREE');

      const { id, refusal, doubles } = await books.importFile(
        posted,
        { ...APRIL, closingBalance: posted.at(-1)!.balance },
        'ABC',
      );
      expect([refusal?.code, doubles?.count]).to.deep.equal(['LINES_STORED_TWICE', posted.length]);
      const remove = async () => codeOf(await office.post('Lin', `/bank-statements/${id}/doubles-removal`));
      expect([await remove(), await remove()]).to.deep.equal([200, 'LINES_CHANGED']);
      await books.work();
      const { state, differences, figures } = await books.month();
      expect([state, differences, figures.closing]).to.deep.equal([
        isEven ? 'REOPENED' : 'OPEN',
        [],
        posted.at(-1)!.balance,
      ]);
      expect([await found(), await office.waiting(), await books.open()]).to.deep.equal([
        [],
        [],
        isEven ? ['UNKNOWN 330.00'] : [],
      ]);
      expect(await office.imports.checkAgain(id, {})).to.include({ state: 'CHECKED', doubles: null });
    });

  it('REC-1 a day whose balances fit both orders of rows needs its closing balance', async () => {
    const lines = withBalances([on(10, 500), on(10, -500)]).reverse();
    expect((await books.importFile(lines)).refusal?.code).to.equal('ORDER_UNCLEAR');
    await books.importFile(lines, { closingBalance: yuanOf(OPENING) });
    expect((await books.month()).figures.opening).to.equal(yuanOf(OPENING));
  });

  for (const [how, isReversed, goesOn] of [
    ['', false, false],
    [', the later file first', true, false],
    [', also if the later file has further days', false, true],
    [', the later file with further days first', true, true],
  ] as const)
    it(`REC-2 an account’s first day in two files keeps an equal debit of each${how}`, async () => {
      const head = '交易时间,收入金额,支出金额,账户余额,对方账号,对方户名,交易用途';
      const files = [
        ['2026-04-10,,100.00,900.00,6222020000001234,张三,2月租金'],
        [
          '2026-04-10,,50.00,850.00,6222020000005678,李四,租金',
          '2026-04-10,,100.00,750.00,6222020000001234,张三,3月租金',
          ...(goesOn ? ['2026-04-13,,7.00,743.00,6222020000009012,王五,租金'] : []),
        ],
      ];
      for (const rows of isReversed ? files.toReversed() : files)
        await books.importFile([head, ...rows].join('\n'), {});
      expect((await books.month()).figures).to.include({
        opening: '1000.00',
        debits: goesOn ? '-257.00' : '-250.00',
      });
    });

  it('REC-2 a line that looks like a stored one is another if the balances say so', async () => {
    for (const line of LINES.slice(1, 3))
      await books.importFile(
        [line],
        { firstDay: line.day, lastDay: line.day, closingBalance: line.balance },
        'ICBC',
      );
    expect((await books.month()).figures).to.include({ debits: '-3.00', gaps: '0.00' });
  });

  it('REC-3 gaps are named and prevent the sign-off, until files or their periods cover them', async () => {
    await books.importFile(LINES.slice(0, 3), {});
    await books.importFile(LINES.slice(4), {});
    expect((await books.month()).gaps.map((gap) => Object.values(gap).join(' '))).to.deep.equal([
      '2026-04-01 2026-04-09 0.00',
      '2026-04-12 2026-04-19 -7.00',
      '2026-04-21 2026-04-30 0.00',
    ]);
    expect(await books.signOff()).to.equal('STATEMENT_MISSING');
    await books.importFile(LINES.slice(3, 4), {});
    await books.importFile(LINES);
    expect((await books.month()).gaps).to.deep.equal([]);
  });

  it('REC-1 SEC-2 lines and receipts have only the last digits of accounts', async () => {
    const { accountNo } = books.company.payees[0]!;
    const { id } = await books.statement([
      { ...FEE, fen: 1, accountNo, name: `户 ${accountNo}`, text: `卡 ${accountNo}` },
    ]);
    const shown = JSON.stringify([
      await books.lines(),
      await office.imports.rowsOf(id),
      await office.imports.show(id),
    ]);
    for (const secret of [accountNo, books.company.paying.accountNo]) expect(shown).not.to.include(secret);
  });

  it('REC-7 a wrong file is removed with its matches and bank results, after the files that share its days', async () => {
    const { first } = await books.send();
    await books.answer([first]);
    const twice = [debitOf(first), debitOf(first)];
    const [older, newer] = [await books.statement(twice, {}), await books.statement([...twice, FEE])];
    const codes = [];
    for (const { id } of [older, newer, older])
      codes.push(codeOf(await office.post('Lin', `/bank-statements/${id}/removal`)));
    expect(codes).to.deep.equal(['STATEMENT_OVERLAPPED', 200, 200]);
    expect([await books.open(), await office.waiting(), (await books.month()).state]).to.deep.equal([
      ['PAID 330.00'],
      [],
      'NO_STATEMENT',
    ]);
  });
});
