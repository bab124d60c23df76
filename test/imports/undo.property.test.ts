/** Random files are imported into books with paid, verified, rejected and open bills, and undone. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { assertNoFindings } from '../support/checks/verify.ts';
import { assertProperty } from '../support/run/properties.ts';
import { HAS_FIXED_SEED } from '../support/run/seed.ts';
import { openPayments, type Payments, verify } from '../support/worlds/payments.ts';
import { AUGUST, OCTOBER, openOffice, SEPTEMBER } from './office.ts';

const row = fc.record({
  no: fc.integer({ min: 1, max: 4 }),
  month: fc.constantFrom('2024-07', AUGUST, SEPTEMBER, OCTOBER),
  rent: fc.constantFrom('100', '100', '60.50', '140', '0'),
  preRent: fc.constantFrom('', '100', '30', '400'),
  deduction: fc.constantFrom('', '', '20'),
  variant: fc.integer({ min: 1, max: 3 }),
});
type Row = typeof row extends fc.Arbitrary<infer Value> ? Value : never;

const BILL_FILE = [
  '合作方站号,账期,租金,preRent,deductionAmount,数据版本',
  (one: Row) => `#${one.no},${one.month},${one.rent},${one.preRent},${one.deduction},${one.variant}`,
] as const;
const FILES = {
  bills: BILL_FILE,
  'own-bills': BILL_FILE,
  'earlier-payments': ['合作方站号,账期,已付金额', (one: Row) => `#${one.no},${one.month},${one.rent}`],
  stations: [
    '电站编号,户主姓名,项目公司,合作方站号,变更起始账期',
    (one: Row) =>
      `W#${one.no},户主${one.variant},#${one.deduction}公司,#${one.no},${one.preRent.length === 3 ? one.month : ''}`,
  ],
  mappings: [
    '合作方站号,新站号,openingBalance',
    (one: Row) => `#${one.no},${one.variant === 1 ? `#N${one.no},` : `,${one.rent}`}`,
  ],
} as const;
const ANSWERS = { OTHER_OWNER: 'spelling', OTHER_COMPANY: 'correct', OTHER_OPENING_BALANCE: 'take' };

const rows = fc.uniqueArray(row, {
  minLength: 3,
  maxLength: 9,
  selector: ({ no, month }) => `${no} ${month}`,
});
const terms = fc.record({
  paymentBasis: fc.constantFrom('RENT', 'PROPOSAL'),
  versioned: fc.boolean(),
  keepsVerdicts: fc.boolean(),
  autoVerifyUpTo: fc.constantFrom(null, '120.00'),
});

describe('the undo of random files', function () {
  this.timeout(600_000);
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  it('UND-1 UND-3 UND-4 payable amounts, verdicts and statement balances are as before', async () => {
    const size = {
      runs: { short: 4, full: 80 },
      runsMin: { short: 2, full: 20 },
      limitMs: { short: 10_000, full: 240_000 },
      unbiased: true,
    };
    const files = fc.record({
      bills: rows,
      'own-bills': rows,
      'earlier-payments': rows,
      stations: rows,
      mappings: rows,
    });
    await assertProperty(
      'five imports and their undos',
      size,
      fc.noShrink(fc.record({ terms, files })),
      async (given) => {
        const office = await openOffice(world, given.terms);
        const usual = [AUGUST, SEPTEMBER].flatMap((month) =>
          [1, 2, 3].map((no) => `#${no},${month},100,100,${no === 1 ? '10' : ''},2`),
        );
        for (const kind of ['own-bills', 'bills']) await office.run(kind, BILL_FILE[0], ...usual);
        const [verified, rejected] = await office.billsOf(SEPTEMBER);
        await verify(world, [...(await office.billsOf(AUGUST)), verified!]);
        await verify(world, [rejected!], 'UNQUALIFIED');
        await office.pay(AUGUST);
        const before = await office.books();
        let undoneRows = 0;
        for (const [kind, [headings, lineOf]] of Object.entries(FILES)) {
          const imported = await office.runAnswering(
            ANSWERS,
            kind,
            headings,
            ...given.files[kind as keyof typeof FILES].map(lineOf),
          );
          if (imported.undo === 'POSSIBLE') undoneRows += (await office.undo(imported)).rows.CHANGED;
          expect(await office.books(), kind).to.deep.equal(before);
        }
        if (HAS_FIXED_SEED) expect(undoneRows).to.be.above(0);
      },
    );
    await assertNoFindings(world.store);
  });
});
