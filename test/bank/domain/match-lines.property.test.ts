/** The promises of the matching for any statement, for that of an honest bank, and for one with a single fault. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { REPORTED_ISSUES, total } from '../../../src/domain/bank/candidate.ts';
import { type Matchables, matchLines } from '../../../src/domain/bank/match-lines.ts';
import { addDays } from '../../../src/domain/month.ts';
import { assertPromise } from '../../support/run/promises.ts';
import {
  Account,
  creditOf,
  debitOf,
  nameless,
  PAY_DAY,
  type Posting,
  type Transfer,
  yuan,
} from './account.ts';

const HOUSEHOLDS = ['A', 'B', 'C'];
const NO_ACCOUNT = { lastFour: null, payeeId: null, payees: [] };
/** How much a bank's line says about its transfer. */
const SHOWN = {
  everything: {},
  reference: { ...NO_ACCOUNT, counterparty: null },
  account: { reference: null },
  'masked account': { reference: null, payeeId: null },
  name: { ...NO_ACCOUNT, reference: null },
} satisfies Record<string, Partial<Posting>>;
const anyShown = fc.constantFrom(...(Object.keys(SHOWN) as (keyof typeof SHOWN)[]));
const rarely = fc.constantFrom(false, false, false, false, false, false, false, true);
const rentsOf = (transfers: readonly { readonly rent: number }[]) =>
  Object.fromEntries(transfers.map(({ rent }, at) => [HOUSEHOLDS[at]!, rent]));

describe('bank: matching any statement', () => {
  /** Few amounts and days, so that many lines fit several payments. */
  const anyDay = fc.constantFrom(PAY_DAY, PAY_DAY, '2026-04-12', '2026-04-28');
  const cases = fc.record({
    batches: fc.array(
      fc.record({
        transfers: fc.array(
          fc.record({
            rent: fc.constantFrom(110, 110, 220, 70.5),
            result: fc.constantFrom('paid', 'paid', 'paid', 'failed', 'failed', 'returned', 'missing'),
          }),
          { minLength: 1, maxLength: 3 },
        ),
        resultDay: anyDay,
        isWithdrawn: rarely,
        lacksPayees: rarely,
      }),
      { minLength: 1, maxLength: 3 },
    ),
    lines: fc.array(
      fc.record({
        about: fc.nat(8),
        kind: fc.constantFrom(
          'debit',
          'debit',
          'debit',
          'credit',
          'credit',
          'whole',
          'whole',
          'successes',
          'failure',
          'other amount',
          'fee',
        ),
        shown: anyShown,
        day: anyDay,
        isUndone: rarely,
      }),
      { minLength: 2, maxLength: 8 },
    ),
    rule: fc.constantFrom('手续费', '代发', '租金'),
  });
  type Case = typeof cases extends fc.Arbitrary<infer One> ? One : never;

  function accountOf({ batches, lines, rule }: Case): Account {
    const account = new Account();
    account.addRule(rule);
    for (const { transfers, resultDay, isWithdrawn, lacksPayees } of batches) {
      const sent = account.send(rentsOf(transfers), { isAtBank: !isWithdrawn, hasPayees: !lacksPayees });
      for (const [at, one] of sent.entries()) account.answer(one, transfers[at]!.result, resultDay);
    }
    for (const { about, kind, shown, day, isUndone } of lines) {
      const transfer = account.transfers[about % account.transfers.length]!;
      const batch = account.transfers.filter((one) => one.batch === transfer.batch);
      const posting = {
        debit: () => debitOf(transfer, SHOWN[shown]),
        credit: () => creditOf(transfer, SHOWN[shown]),
        whole: () => nameless(-total(batch)),
        successes: () => nameless(-total(batch.filter((one) => one === transfer || one.result !== 'failed'))),
        failure: () => nameless(transfer.cents, { remark: '代发退回' }),
        'other amount': () => debitOf(transfer, { ...SHOWN[shown], cents: -transfer.cents - 1n }),
        fee: () => nameless(yuan(-1.5), { counterparty: '银行收费', remark: '手续费' }),
      }[kind]();
      account.post({ ...posting, day, isUndone });
    }
    return account;
  }

  const kindsOf = (account: Account) => [
    ...account.openLines().map(account.issueOf),
    account.lines.some(account.isMarked) && 'marked',
    account.matches.length > 0 && 'match',
    account.matches.some(({ lines }) => lines.length > 1) && 'match of several lines',
    account.matches.some(({ entries }) => entries.length > 1) && 'match of several payments',
  ];

  it('REC-4 REC-5 REC-7 matches add up and share nothing, open lines say why, and rules hide no household’s money', async () => {
    const percentsMin = {
      ...{ match: 33, 'match of several lines': 6, 'match of several payments': 6, marked: 6 },
      ...{ SECOND_DEBIT: 25, NOT_BOOKED: 16, RETURN_NOT_BOOKED: 20, SEVERAL: 2, UNDONE: 14 },
    };
    await assertPromise('matches of any statement', { runs: 2_000, cases, percentsMin }, (one) => {
      const account = accountOf(one);
      account.reconcile();
      // The scheduler judges the open lines again.
      account.reconcile();
      for (const { lines, entries } of account.matches) expect(total(lines)).to.equal(total(entries));
      const ids = account.matches.flatMap(({ lines, entries }) => [...lines, ...entries].map(({ id }) => id));
      expect(new Set(ids).size, `matched twice among ${ids}`).to.equal(ids.length);
      expect(account.openLines().map(account.issueOf), 'issues').not.to.include(null);
      for (const line of account.lines) {
        if (line.isUndone) expect(account.openLines(), 'an undone line stays open').to.include(line);
        if (account.isMarked(line)) expect([line.reference, ...line.payees], 'marked').to.deep.equal([null]);
      }
      return kindsOf(account);
    });
  });

  it('REC-4 neither the order of the payments nor the size of a page changes the outcome', async () => {
    const reversed = ({ payments, sums, awaited, rules }: Matchables): Matchables => ({
      payments: new Map([...payments].reverse()),
      sums: new Map([...sums].reverse()),
      awaited: awaited.toReversed(),
      rules,
    });
    // A stored line does not say that its undone match has used up a payment, so that is known only within a page.
    const withoutUndone = cases.map((one) => ({
      ...one,
      lines: one.lines.map((line) => ({ ...line, isUndone: false })),
    }));
    const percentsMin = { match: 35, 'match of several payments': 7, SEVERAL: 1.5 };
    await assertPromise(
      'order and pages of a statement',
      { runs: 1_000, cases: withoutUndone, percentsMin },
      (one) => {
        const [usual, other] = [accountOf(one), accountOf(one)];
        usual.reconcile();
        other.reconcile(1, reversed);
        expect(other.openItems()).to.deep.equal(usual.openItems());
        return kindsOf(usual);
      },
    );
  });

  it('REC-4 matching leaves its input as it was', () => {
    const account = new Account();
    const [transfer] = account.send({ A: 110 }) as [Transfer];
    account.answer(transfer, 'paid');
    account.post(debitOf(transfer), debitOf(transfer));
    const given = account.read();
    expect(matchLines(account.lines, given).matches).to.have.length(1);
    expect(given).to.deep.equal(account.read());
  });
});

describe('bank: matching the statement of an honest bank', () => {
  const FORMS = ['singles', 'singles with failures', 'whole sum', 'sum of successes'] as const;
  /** Each household has the same rent every month. A month is one batch, and is paid 30 days after the last. */
  const bank = fc.record({
    rents: fc.array(fc.record({ rent: fc.constantFrom(110, 110, 220, 70.5) }), {
      minLength: 2,
      maxLength: 3,
    }),
    months: fc
      .array(
        fc.record({
          results: fc.array(fc.constantFrom('paid', 'paid', 'paid', 'failed', 'returned'), {
            minLength: 3,
            maxLength: 3,
          }),
          debitDelayDays: fc.constantFrom(0, 0, 1, 9),
        }),
        { minLength: 1, maxLength: 3 },
      )
      // A batch without a success has no day of results. Between two of these with equal sums, a person chooses.
      .filter(
        (months) => months.filter(({ results: [a, b] }) => a === 'failed' && b === 'failed').length < 2,
      ),
    form: fc.constantFrom(...FORMS),
    shown: anyShown,
  });
  type Bank = typeof bank extends fc.Arbitrary<infer One> ? One : never;

  /** @returns for each month: the bank's lines, and the booking of its results */
  function pay(account: Account, { rents, months, form, shown }: Bank) {
    return months.map(({ results, debitDelayDays }, monthNo) => {
      const resultDay = addDays(PAY_DAY, 30 * monthNo);
      const day = addDays(resultDay, debitDelayDays);
      const transfers = account.send(rentsOf(rents), { sentDay: resultDay });
      const creditsFailures = form === 'singles with failures' || form === 'whole sum';
      const debited = transfers.filter((_, at) => creditsFailures || results[at] !== 'failed');
      const credited = debited.filter((one) => results[transfers.indexOf(one)] !== 'paid');
      const debits = form.startsWith('singles')
        ? debited.map((one) => debitOf(one, { ...SHOWN[shown], day }))
        : [nameless(-total(debited), { day })].filter(({ cents }) => cents !== 0n);
      return {
        transfers,
        day,
        debits,
        lines: [...debits, ...credited.map((one) => creditOf(one, { ...SHOWN[shown], day }))],
        answer: () => {
          for (const [at, one] of transfers.entries()) account.answer(one, results[at]!, resultDay);
        },
      };
    });
  }

  it('REC-4 REC-5 every line and payment is matched, whether the statement or the results come first', async () => {
    const cases = fc.record({ bank, isStatementFirst: fc.boolean() });
    const percentsMin = {
      ...Object.fromEntries(FORMS.map((form) => [form, 15])),
      failed: 28,
      returned: 28,
      'equal rents without a reference': 20,
    };
    await assertPromise(
      'statements of an honest bank',
      { runs: 1_500, cases, percentsMin },
      ({ bank, isStatementFirst }) => {
        const account = new Account();
        for (const { lines, answer } of pay(account, bank)) {
          account.post(...lines);
          if (isStatementFirst) account.reconcile();
          answer();
          account.reconcile();
        }
        expect(account.openItems()).to.deep.equal([]);
        return [
          bank.form,
          ...account.transfers.map(({ result }) => result),
          bank.months.length > 1 &&
            account.lines.every(({ reference }) => reference === null) &&
            'equal rents without a reference',
        ];
      },
    );
  });

  it('REC-6 REC-7 an extra or changed line stays open to the fen and is reported, whatever the rules', async () => {
    const FAULTS = [
      'second debit',
      'unreported return',
      'outside any order',
      'one fen more',
      'other card',
    ] as const;
    const cases = fc.record({ bank, fault: fc.constantFrom(...FAULTS), monthNo: fc.nat(2), at: fc.nat(2) });
    const percentsMin = {
      'second debit': 11,
      'unreported return': 5,
      'outside any order': 9,
      'one fen more': 1.5,
      'other card': 1.5,
    };
    await assertPromise(
      'statements with one fault',
      { runs: 1_500, cases, percentsMin },
      ({ bank, fault, monthNo, at }) => {
        const account = new Account();
        for (const phrase of ['代发', '租金']) account.addRule(phrase);
        const months = pay(account, bank);
        for (const { answer } of months) answer();
        const { transfers, debits, day } = months[monthNo % months.length]!;
        const transfer = transfers[at % transfers.length]!;
        const debit = debits[at % debits.length];
        const isChange = fault === 'one fen more' || fault === 'other card';
        if (debit === undefined || (isChange && debit.reference === null)) return [];
        if (fault === 'unreported return' && transfer.result !== 'paid') return [];
        const planted = {
          'second debit': debit,
          'unreported return': creditOf(transfer, { ...SHOWN[bank.shown], day }),
          'outside any order': debitOf(transfer, { reference: null, cents: yuan(-77), day }),
          'one fen more': { ...debit, cents: debit.cents - 1n },
          'other card': { ...debit, lastFour: '9999', payeeId: '0', payees: [] },
        }[fault];
        account.post(
          ...months.flatMap(({ lines }) => lines).filter((one) => !isChange || one !== debit),
          planted,
        );
        account.reconcile();

        const open = account.openLines();
        expect(total(open) - total(account.openJournal()), 'the difference').to.equal(
          planted.cents - (isChange ? debit.cents : 0n),
        );
        const reported = open.filter((one) => REPORTED_ISSUES.includes(account.issueOf(one)));
        expect(
          reported.map(({ cents }) => cents),
          `${account.openItems()}`,
        ).to.include(planted.cents);
        return [fault];
      },
    );
  });

  it('REC-4 REC-8 the payments of a batch that the bank has never paid stay open, and no others', async () => {
    const cases = fc.record({ bank, monthNo: fc.nat(2) });
    const percentsMin = { 'equal rents of other months': 30 };
    await assertPromise(
      'statements without a batch',
      { runs: 500, cases, percentsMin },
      ({ bank, monthNo }) => {
        const account = new Account();
        const months = pay(account, bank);
        const unpaid = months[monthNo % months.length]!;
        for (const month of months) if (month !== unpaid) month.answer();
        for (const transfer of unpaid.transfers) account.answer(transfer, 'paid', unpaid.day);
        account.post(...months.flatMap((month) => (month === unpaid ? [] : month.lines)));
        account.reconcile();
        const open = account.journal.filter(({ of }) => unpaid.transfers.includes(of));
        expect([account.openLines(), account.openJournal()]).to.deep.equal([[], open]);
        return [months.length > 1 && 'equal rents of other months'];
      },
    );
  });
});
