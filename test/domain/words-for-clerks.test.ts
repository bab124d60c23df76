/** Codes and values from partners and programs are shown to clerks in words, and can be found by them. */

import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { renderWordsPage, WORDS_PAGE } from '../../bin/generate/words-page.ts';
import { monthSpellings } from '../../src/domain/month.ts';
import { BILL_PARTS, billsOfPart } from '../../src/domain/overview/today.ts';
import { ORDER_STATES, orderStateOf } from '../../src/domain/payments/orders/payment-submit.ts';
import { fieldWord, refusalForClerks, withFieldWords } from '../../src/domain/pushes/pushed-field-words.ts';
import { needsErrorText } from '../../src/domain/pushes/reason-words.ts';
import { wordsIn } from '../../src/domain/words.ts';

describe('words for clerks', () => {
  it('messages about refused bills contain words instead of field names, but received values are not changed', () => {
    const zh = 'billYearMonth 应为账期月份，例如 "2026-05"。收到的值："rent"。';
    expect(withFieldWords(zh, 'zh')).to.equal('“账期”应为账期月份，例如 "2026-05"。收到的值："rent"。');
    const en = 'Send billYearMonth as a month. The bill at /stations/0/bills/3/preRent has no rent.';
    expect(withFieldWords(en, 'en')).to.equal(
      'Send “Month” as a month. The bill at /stations/0/bills/3/preRent has no rent.',
    );
  });

  it('months are recognised in the wrong forms that partners often send', () => {
    expect(monthSpellings('2026-09')).to.include.members([
      '2026-09',
      '2026/09',
      '202609',
      '2026年9月',
      '2026-9',
    ]);
    expect(monthSpellings('2026-09')).not.to.include('2026-10');
  });

  it('an order that was never published is not shown as open for payment, but with the state of its submit', () => {
    // `last` is the status of the newest version. The expected `ORDER_STATES` are, in this order: OPEN, SUBMITTING,
    // SUBMIT_FAILED, SUBMIT_CANCELLED, VOID.
    const state = (
      orderStatus: string,
      isPublished: boolean,
      last: Parameters<typeof orderStateOf>[0]['last'],
    ) => orderStateOf({ orderStatus, isPublished, last });
    expect([
      state('OPEN', true, 'BUILD_FAILED'),
      state('OPEN', false, 'BUILDING'),
      state('OPEN', false, 'BUILD_FAILED'),
      state('OPEN', false, 'CANCELLED'),
      state('VOID', true, 'PUBLISHED'),
    ]).to.deep.equal(ORDER_STATES);
  });

  it('CON-6 each bill is in only one part of the month’s total', () => {
    // A part selects bills by payment status, by whether an order has locked them (`inOrder`), and by whether their
    // payment has failed. No two parts may have the same condition.
    const seen = BILL_PARTS.flatMap((part) => {
      const { statuses, inOrder, failed } = billsOfPart(part);
      return statuses.map((status) => `${status} ${inOrder} ${failed}`);
    });
    expect(new Set(seen).size).to.equal(seen.length);
  });

  it('all words are those in test/words.md; after an intended change, run `npm run generate`', async () => {
    expect(await renderWordsPage()).to.equal(readFileSync(WORDS_PAGE, 'utf8'));
  });

  it('a table of words is given in the requested language', () => {
    const words = { YES: { en: 'yes', zh: '是' } };
    expect([wordsIn('en', words), wordsIn('zh', words)]).to.deep.equal([{ YES: 'yes' }, { YES: '是' }]);
  });

  it('a message is shown beside a reason only if it adds details', () => {
    const withDetails = [null, 'INVALID_FIELD', 'INTERNAL', 'UNKNOWN_CODE'];
    const selfExplaining = ['UNKNOWN_STATION', 'PAYMENT_LOCKED', 'NO_PLATFORM_STATION', 'CANCELLED'];
    expect([...withDetails, ...selfExplaining].filter(needsErrorText)).to.deep.equal(withDetails);
  });

  it('a pointer is shown as the word for its last field', () => {
    expect(fieldWord('/stations/0/bills/3/preRent', 'en')).to.equal('Pre-rent');
    expect(fieldWord('/lines/2/rent', 'zh')).to.equal('租金');
    expect(fieldWord('/stations/0/bills/3', 'en')).to.equal(null);
  });

  it('every whole field name in a stored message is replaced, in the reader’s language', () => {
    const stored = { message: 'Add rowId, preRent; not rowIds, xrowId, rowId/1.', messageZh: 'rent 有误' };
    expect(refusalForClerks('en', stored)).to.equal('Add “Row id”, “Pre-rent”; not rowIds, xrowId, rowId/1.');
    expect(refusalForClerks('zh', stored)).to.equal('“租金”有误');
    expect(refusalForClerks('zh', { message: null, messageZh: null })).to.equal(null);
  });
});
