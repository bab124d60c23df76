/** Which numbers and cells are masked, without a database. */
import { expect } from 'chai';
import { FileMask, type RowTexts, type RowTrust } from '../../src/domain/imports/file-mask.ts';
import { maskCardNumbers, maskedValue, maskLongNumbers } from '../../src/domain/masked.ts';
import { cutBankReason } from '../../src/domain/payments/results/payment-result.ts';
import { showRaw } from '../../src/domain/pushes/raw-value.ts';

const CARD = '6217990000123451234';
const ID = '37142519650312567X';

describe('secrets: masks', () => {
  for (const [text, asLong, asCard = asLong] of [
    [`卡号${CARD}已销户`, '卡号****1234已销户'],
    ['card 6217 9900 0012 3451 234 closed', 'card ****1234 closed'],
    ['6217-9900-0012-1234', '****1234'],
    ['６２１７９９００００１２１２３４', '****1234'],
    [`${CARD} 2026-10`, '****1234 2026-10'],
    [`${CARD} ${CARD}`, '****1234 ****1234'],
    [`${CARD}.xlsx`, '****1234.xlsx'],
    [`身份证 ${ID}`, '身份证 ****567X'],
    ['371425 19650312 567X', '****567X'],
    ['存折 60123456789012', '存折 ****9012', '存折 60123456789012'],
    ['0601000012345678', '****5678', '0601000012345678'],
    ...['2026-10-31 14:30', '20261031143000', '123456789012.50', '0.30000000000000004', 'RT7K2M9QX4B1ZD'].map(
      (kept) => [kept, kept],
    ),
  ] as [string, string, string?][])
    it(`SEC-5 the text ${text} is shown as ${asLong}`, () => {
      expect([maskLongNumbers(text), maskCardNumbers(text)]).to.deep.equal([asLong, asCard]);
      expect(maskLongNumbers(asLong)).to.equal(asLong);
    });

  it('SEC-5 a bank’s reason is masked before it is cut, and so is a value that a push’s receipt quotes', () => {
    expect(cutBankReason(`${'退'.repeat(240)}${CARD}`)).to.equal(`${'退'.repeat(240)}****1234`);
    expect(showRaw(CARD).en).to.equal('"****1234"');
  });

  it('SEC-5 a bank’s reason loses its phone numbers, also in a receipt, but keeps amounts, times and references', () => {
    const reason = '预留手机19900001234不符，请致电0999-5550123或（010）62345678';
    const masked = '预留手机****1234不符，请致电****0123或****5678';
    const results = new FileMask({ reason: { kind: 'text', quotesAccounts: true } }, [
      { heading: '失败原因', name: 'reason', samples: [reason] },
    ]);
    expect([cutBankReason(reason), ...results.maskWritten([reason], 'sound')]).to.deep.equal([
      masked,
      masked,
    ]);
    for (const kept of [
      masked,
      '19900001234.50',
      '2026-10-31 14:30',
      '20261031143000',
      'RT19900001234',
      '95580',
    ])
      expect(cutBankReason(kept)).to.equal(kept);
  });

  it('REG-7 a credit code keeps its mask in a receipt, by which an erasure finds the upload', () => {
    expect(['91350100M000100Y43', '****0Y43'].map(maskedValue)).to.deep.equal(['****0Y43', '****0Y43']);
  });

  it('SEC-1 a whole value shows at most the last four digits of a number', () => {
    const values = [CARD, '****1234', '齐河县 12 号', '1234', '6.21799E+18', '1965-03-12'];
    expect(values.map(maskedValue)).to.deep.equal(['****1234', '****1234', '****', '****', '****', '****']);
  });

  const ofKind = { no: { kind: 'code' }, account: { kind: 'code', isSecret: true }, bank: { kind: 'text' } };
  const mask = new FileMask(
    ofKind,
    ['no', null, 'account', 'bank'].map((name) => ({ heading: name ?? '住址', name, samples: ['x'] })),
  );
  const maskRow = (written: string[], trust: RowTrust, message: string | null = null): RowTexts => {
    const [no, , account, bank] = written as [string, string, string, string];
    const row = { written, cells: { no, account, bank }, amount: null, message, messageZh: message };
    const masked = mask.maskRow({ ...row, changes: { account: [null, account] } }, trust);
    expect(mask.maskRow(masked, trust)).to.deep.equal(masked);
    return masked;
  };

  it('SEC-2 accounts and unread cells are masked in cells and changes, and a long station number is not', () => {
    expect(maskRow(['0601000012345678', '东街 5 号', CARD, '邮储银行'], 'sound')).to.deep.include({
      written: ['0601000012345678', '****', '****1234', '邮储银行'],
      cells: { no: '0601000012345678', account: '****1234', bank: '邮储银行' },
      changes: { account: [null, '****1234'] },
    });
  });

  it('SEC-2 REG-5 a phone number or an address that has slipped under a date or an amount is masked', () => {
    const kinds = {
      day: { kind: 'text' },
      rent: { kind: 'amount' },
      address: { kind: 'text', isPrivate: true },
    };
    const ofLedger = new FileMask(
      kinds,
      Object.keys(kinds).map((name) => ({ heading: name, name, samples: ['x'] })),
    );
    expect(ofLedger.maskWritten(['13955559995', '槐花巷8号', null], 'doubtful')).to.deep.equal([
      '****9995',
      '****',
      null,
    ]);
    const ordinary = ['2024年1月1日', '40元每块每年', null];
    expect(ofLedger.maskWritten(ordinary, 'doubtful')).to.deep.equal(ordinary);
  });

  it('SEC-2 a value in the wrong column is masked, also in the message that quotes it', () => {
    expect(maskRow([CARD, '东街 5 号', '邮储银行', 'x'], 'doubtful', `No station ${CARD}.`)).to.deep.include({
      written: ['****1234', '****', '****', 'x'],
      message: 'No station ****1234.',
    });
    expect(maskRow(['A-1', '东街', '5 号', '12345678'], 'shifted').cells).to.deep.equal({
      no: 'A-1',
      account: '****',
      bank: '****5678',
    });
  });

  it('SEC-2 a message keeps the word that it is about, but no other text of an unread cell', () => {
    const messageOf = (cell: string) =>
      maskRow(['A-1', cell, CARD, 'x'], 'doubtful', `“A-1” says “${cell}”.`).message;
    expect(['退票', '退票：程文斌户名不符'].map(messageOf)).to.deep.equal([
      '“A-1” says “退票”.',
      '“A-1” says “****”.',
    ]);
  });
});
