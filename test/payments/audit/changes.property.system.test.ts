/** A clerk and a partner change whatever they can between two orders. The model knows only what the books said before. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { assertProperty } from '../../support/run/properties.ts';
import { monthOf } from '../../support/worlds/household.ts';
import type { Order } from './audit-set-up.ts';
import { type Company, type Desk, openDesk, reason } from './company-set-up.ts';

/** In both months, by station: rent, deduction and proposal. */
const BOOKS = { 1: [100, 0, 100], 2: [100, 30, 70], 3: [100, 0, 100] } as const;

const figures = fc.record({
  no: fc.constantFrom(1, 2),
  month: fc.constantFrom(8, 8, 8, 7),
  rent: fc.constantFrom(100, 100, 100.01, 80, 299),
  deduction: fc.constantFrom(0, 0, 30),
  proposal: fc.constantFrom(70, 100, 130, 299),
  term: fc.constantFrom(
    { tolerance: '9000.00' },
    { tolerance: '0.00' },
    { paysToPayees: false },
    { paysToPayees: true },
    { roundingAllowance: '10.00' },
    { autoVerifyUpTo: '9000.00', keepsVerdicts: true },
  ),
});
type Figures = typeof figures extends fc.Arbitrary<infer One> ? One : never;

/** The product may refuse any of them. */
function changesOf({ asLi }: Desk, company: Company, payees: readonly string[]) {
  const { files } = company;
  const imports: { id: string }[] = [];
  const attempt = async (path: string, body: object = {}) => {
    const { status, text } = await asLi.plane.ask('POST', path, { reason, ...body });
    expect(status, text).to.be.oneOf([200, 201, 404, 409]);
    await files.drain();
  };
  const load = (side: 'ours' | 'theirs') => async (one: Figures) =>
    void imports.push(await company[side](one.month, { [one.no]: [one.rent, one.deduction, one.proposal] }));
  const withdraw = (side: string) => async (one: Figures) => {
    const { partnerOrgId, platformStationId } = await company.mappingOf(one.no);
    await attempt('/bill-withdrawals', {
      side,
      partnerOrgId,
      platformStationId,
      billYearMonth: monthOf(one.month),
    });
  };
  const changeMapping = (body: object) => (one: Figures) =>
    attempt('/station-mappings', {
      partnerOrgId: files.partnerOrgId,
      partnerStationNo: `${files.code}${one.no}`,
      ...body,
    });
  const inTurn =
    (...steps: ((one: Figures) => Promise<unknown>)[]) =>
    async (one: Figures) => {
      for (const step of steps) await step(one);
    };
  return {
    ours: load('ours'),
    theirs: load('theirs'),
    both: inTurn(load('theirs'), load('ours')),
    anew: inTurn(withdraw('PARTNER'), withdraw('PLATFORM'), load('ours'), load('theirs')),
    withdrawOurs: withdraw('PLATFORM'),
    tolerated: inTurn(
      () => company.changeTerms({ tolerance: '9000.00' }),
      load('theirs'),
      () => company.changeTerms({ tolerance: '0.00' }),
    ),
    terms: (one: Figures) => company.changeTerms(one.term),
    rename: async (one: Figures) =>
      attempt(`/own-stations/${(await company.mappingOf(one.no)).platformStationId}/history`, {
        subject: 'OWNER',
        action: 'CORRECT',
        householdName: '别人',
      }),
    balance: changeMapping({ openingBalance: '200.00' }),
    card: (one: Figures) => company.givePayee(one.no, 'Zhao'),
    hold: (one: Figures) => attempt(`/bank-accounts/${payees[one.no - 1]}/hold`),
    async undo() {
      const last = imports.pop();
      const answer = last && (await asLi.plane.ask('POST', `/imports/${last.id}/undo`, {}));
      const preview = answer?.status === 202 ? await files.imports.drain(answer) : null;
      const started = preview && (await asLi.plane.ask('POST', `/imports/${preview.id}/start`, { reason }));
      if (started?.status === 202) await files.imports.drain(started);
      await files.drain();
    },
  };
}

const NAMES = 'ours theirs both both anew withdrawOurs tolerated terms terms rename balance card hold undo';
const cases = fc.record({
  paymentBasis: fc.constantFrom('RENT', 'PROPOSAL'),
  paysToPayees: fc.boolean(),
  steps: fc.array(fc.tuple(fc.constantFrom(...NAMES.split(' ')), figures), { minLength: 1, maxLength: 5 }),
});

describe('the audit after random changes', function () {
  this.timeout(3_600_000);
  let desk: Desk;
  before(async () => {
    desk = await openDesk();
  });
  after(() => desk.world.close());

  const recipientsOf = async (order: Order) =>
    new Map(
      (await order.bills()).map((one) => [one.platformStationId, [one.householdName, one.payee?.lastFour]]),
    );

  it('AUD-6 the auditor is shown each bill that pays more than our earlier books say, or pays elsewhere', () =>
    assertProperty(
      'changes between two orders',
      {
        runs: { short: 30, full: 400 },
        runsMin: { short: 8, full: 100 },
        limitMs: { short: 40_000, full: 600_000 },
        unbiased: true,
      },
      cases,
      async ({ steps, ...terms }) => {
        const company = await desk.addCompany(terms);
        const payees = await company.giveAccounts('Wang');
        await company.receive(7, BOOKS);
        const july = await company.submit(7);
        await company.pay(july);
        const before = await recipientsOf(july);
        await company.receive(8, BOOKS);
        const changes = changesOf(desk, company, payees);
        for (const [name, given] of steps) await changes[name as keyof typeof changes](given);

        const august = await company.submit(8);
        const now = await recipientsOf(august);
        const terms8 = (await august.concernsFor('Wang')).changedTerms.join();
        const held = (await desk.get('/bank-accounts?status=HELD&limit=200')).items;
        for (const bill of await august.billsFor('Wang')) {
          const no = Number(bill.partnerStationNo!.at(-1)) as keyof typeof BOOKS;
          const [[formerName, formerCard], [name, card]] = [before, now].map(
            (one) => one.get(bill.platformStationId)!,
          ) as [unknown[], unknown[]];
          const allowance = terms8.includes('rounding') ? 10 : 0;
          const doubts = {
            paysMore: Number(bill.amount) > BOOKS[no][2] + allowance,
            paysElsewhere: card && formerCard ? card !== formerCard : name !== formerName,
            passesOverHold: held.some((one) => one.platformStationId === bill.platformStationId),
          };
          if (Object.values(doubts).includes(true))
            expect(bill.concerns, `${bill.amount} for station ${no}: ${JSON.stringify(doubts)}`).to.not.be
              .empty;
          if (!card !== !formerCard) expect(terms8).to.contain('pays to payees');
          if (no === 3) expect(bill.concerns, 'the station that nobody has touched').to.be.empty;
        }
      },
    ));
});
