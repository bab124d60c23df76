/**
 * A bank pays what the payment lists say, and answers late, twice and in the wrong order, while clerks and partners go
 * on working. `bank-model.ts` keeps the bank's own sums, and `bank-office.ts` does the errands. The test runs the
 * engine's turns itself, so a seed also decides which tasks are still open when a result arrives.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { rules } from '../../../src/actions/inspection/all.ts';
import { runRules } from '../../../src/actions/inspection/run-rules.ts';
import { ADMIN_TOKEN } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { noteFigure } from '../../support/run/figures.ts';
import { sizeOf } from '../../support/run/full-run.ts';
import { assertProperty } from '../../support/run/properties.ts';
import { HAS_FIXED_SEED } from '../../support/run/seed.ts';
import { openPayments, type Payments } from '../../support/worlds/payments.ts';
import { FATES, type Fate, fenOf, nameOf, sum } from './bank-model.ts';
import { type Browsers, idsOf, Office } from './bank-office.ts';
import { Dice } from './dice.ts';

const CASES = sizeOf({ short: 3, full: 100 });
const STEPS = 40;
/** The inspection reads the whole database, and shows a limited number of findings. */
const CASES_PER_DATABASE = 15;

/** Cases are added until each of these has happened. */
const KINDS = [
  ...Object.keys(FATES),
  ...['PAID', 'FAILED', 'RETURNED'].flatMap((outcome) => [`${outcome} by API`, `${outcome} by file`]),
  ...['repeat', 'overtaking', 'result after a withdrawal', 'booking', 'dismissal', 'reversal'],
  ...['order', 'exclusion', 'revision', 'void', 'release', 'withdrawal', 'wrong withdrawal'],
  ...['correction upwards', 'correction downwards', 'REFUNDED', 'OFFSET', 'WRITTEN_OFF'],
];

type Errand = (office: Office, dice: Dice) => Promise<void>;

const order: Errand = async (office, dice) => {
  const made = await office.submit(office.partners[dice.oneIn(4) ? 1 : 0]!, () => !dice.oneIn(3));
  if (made !== null && !dice.oneIn(5)) await office.send(made, () => dice.oneIn(8));
  if (!dice.oneIn(3)) await execute(office, dice);
};

const send: Errand = async (office, dice) => {
  const chosen = dice.pick(office.orders.slice(-3));
  if (chosen !== undefined) await office.send(chosen, () => dice.oneIn(8));
};

const execute: Errand = async (office, dice) => {
  const list = dice.pick(office.bank.lists.filter((one) => !one.isExecuted && !one.isWithdrawn));
  if (list !== undefined) office.execute(list, () => dice.pick(Object.keys(FATES)) as Fate);
};

/** Reports some results of one list, new ones and repeats, sometimes through both channels at once. */
const report: Errand = async (office, dice) => {
  const { movements } = office.bank;
  const first = dice.pick(movements.filter((one) => !one.isReported)) ?? dice.pick(movements);
  if (first === undefined) return;
  const further = movements.filter((one) => one !== first && one.line.list === first.line.list);
  const batch = dice.shuffle([first, ...(dice.oneIn(2) ? [] : further.filter(() => dice.oneIn(3)))]);
  const channels = dice.pick([['API'], ['API'], ['file'], ['file'], ['API', 'file']] as const)!;
  await Promise.all(channels.map((channel) => office.report(batch, channel, dice.oneIn(2))));
};

/** Tries to free the bills of an order, mostly after a statement that the bank has not paid. */
const change: Errand = async (office, dice) => {
  const chosen = dice.pick(office.orders.slice(-2));
  if (chosen === undefined) return;
  const list = office.bank.lists.findLast((one) => one.orderId === chosen.id);
  if (list !== undefined && !dice.oneIn(4)) await office.withdraw(list);
  const way = dice.pick(['revise', 'revise', 'void', 'release'] as const)!;
  if (way !== 'revise') return office[way](chosen);
  const revised = await office.submit(chosen.roofs, () => !dice.oneIn(4), chosen);
  if (revised !== null && dice.oneIn(2)) await office.send(revised, () => false);
};

/** Books some waiting results. A failure that has moved no money may also be dismissed. */
const decide: Errand = async (office, dice) => {
  const chosen = (await office.listWaiting()).filter(() => !dice.oneIn(3));
  const dismissed = chosen.filter((one) => one.outcome === 'FAILED' && dice.oneIn(2));
  await office.decide(idsOf(dismissed), 'DISMISS');
  await office.decide(idsOf(chosen.filter((one) => !dismissed.includes(one))), 'BOOK');
};

const mistake: Errand = async (office, dice) => {
  const line = dice.pick(office.bank.lines.slice(-4));
  if (line !== undefined) await office.enterMistake(line);
};

/** A month with a write-off is left alone, so that the model need not know when a write-off shrinks (OVP-5). */
const correct: Errand = async (office, dice) => {
  const month = dice.pick(office.bank.months.filter(({ writtenOff }) => writtenOff === 0));
  if (month !== undefined) await office.correct(month, dice.pick([4_001, 9_050, 15_099])!);
};

/** A partner moves rent from a paid month to the household's other one. Then the clerks settle overpayments in parts. */
const settle: Errand = async (office, dice) => {
  const { bank } = office;
  const paid = dice.pick(bank.months.filter((one) => bank.paidFor(one) > 0 && bank.isDoneWith(one)));
  if (paid !== undefined) {
    await office.work();
    const other = bank.otherMonthOf(paid);
    if (paid.writtenOff === 0) await office.correct(paid, Math.ceil(paid.worth / 2));
    if (other.writtenOff === 0) await office.correct(other, other.worth + 3_000);
  }
  for (const { overpaid, ...row } of await office.listOverpayments()) {
    const month = office.monthOf(row);
    const part = Math.floor(fenOf(overpaid) / 3);
    for (const kind of ['OFFSET', 'REFUNDED', 'WRITTEN_OFF'] as const) {
      const isPossible = part > 0 && (kind !== 'WRITTEN_OFF' || bank.isDoneWith(month));
      if (isPossible && !dice.oneIn(4)) await office.settle(month, kind, part);
    }
  }
};

const rest: Errand = async (office, dice) => {
  await reportAll(office, dice);
  await expectBalance(office);
};

const ERRANDS = { order, send, execute, report, change, decide, mistake, correct, settle, rest };
const WEIGHTS = {
  order: 5,
  send: 1,
  execute: 2,
  report: 12,
  change: 4,
  decide: 4,
  mistake: 2,
  correct: 2,
  settle: 3,
  rest: 1,
};

async function reportAll(office: Office, dice: Dice): Promise<void> {
  while (office.bank.movements.some((one) => !one.isReported)) await report(office, dice);
  await office.work();
}

/** BNK-1. A return without an amount stands for the whole payment. */
async function expectBalance(office: Office): Promise<void> {
  const waiting = await office.listWaiting();
  const moneyOf = ({ outcome, amount, billAmount }: (typeof waiting)[number]) =>
    (outcome === 'PAID' ? 1 : -1) * fenOf(amount ?? (outcome === 'RETURNED' ? billAmount! : '0'));
  for (const bill of await office.listBills()) {
    const month = office.monthOf(bill);
    const own = waiting.filter((one) => office.monthOf(one) === month);
    const shown = `${bill.paidAmount} booked, waiting: ${own.map((one) => `${one.outcome} ${one.amount}`)}`;
    expect(fenOf(bill.paidAmount) + sum(own.map(moneyOf)), `${nameOf(month)}: ${shown}`).to.equal(
      office.bank.paidFor(month),
    );
  }
}

/** BNK-3. The clerks free all bills, book all results, and pay the rest with one order for each partner. */
async function finish(office: Office, dice: Dice): Promise<void> {
  const { bank } = office;
  for (const list of bank.lists) if (!list.isWithdrawn) await office.withdraw(list);
  for (const one of office.orders)
    if ((await office.get(`/payment-orders/${one.id}`)).locks.held > 0) await office.release(one);
  await office.work();
  await office.decide(idsOf(await office.listWaiting()), 'BOOK');
  expect(await office.listWaiting(), 'results that cannot be booked').to.deep.equal([]);
  await office.work();
  await office.verifyAll();
  for (const roofs of office.partners) {
    const last = await office.submit(roofs, () => true);
    const list = last === null ? null : await office.send(last, () => false);
    if (list === null) continue;
    bank.execute(list, () => 'paid');
    await office.report(
      bank.movements.filter((one) => !one.isReported),
      'API',
      false,
    );
    await office.work();
  }
  await rest(office, dice);
  const short = bank.months.filter(
    (month) =>
      bank.paidFor(month) < month.worth &&
      !bank.ofSameRoof(month).some((other) => other !== month && bank.paidFor(other) > 0),
  );
  expect(short.map(nameOf), 'months that are not paid in full').to.deep.equal([]);
}

/** Earlier cases have left findings of the expected kinds. The partners' shared roof is an overlap on purpose. */
async function expectFindings({ store }: Payments, { bank }: Office): Promise<void> {
  const found: string[] = [];
  for (const { code, outcome, error, findings } of await runRules(store, rules)) {
    expect(outcome, `${code}: ${error}`).not.to.equal('BROKEN');
    for (const { targetId, detail } of code === 'MAPPINGS_OVERLAP' ? [] : findings) {
      if (code === 'OVERPAID') {
        const month = bank.months.find((one) => one.partnerBillId === targetId);
        if (month !== undefined) found.push(`${nameOf(month)} overpaid by ${fenOf(String(detail.overpaid))}`);
      } else if (code === 'MONTH_PAID_TWICE') {
        const isNamed = (one: (typeof bank.months)[number]) =>
          one.platformStationId === detail.platformStationId && one.billYearMonth === detail.billYearMonth;
        found.push(...bank.months.filter(isNamed).map((month) => `${nameOf(month)} paid twice`));
      } else found.push(`${code} ${targetId} ${JSON.stringify(detail)}`);
    }
  }
  expect(found).to.have.members(
    bank.months.flatMap((month) => [
      ...(bank.overpaidFor(month) > 0 ? [`${nameOf(month)} overpaid by ${bank.overpaidFor(month)}`] : []),
      ...(bank.isPaidThroughTwoPartners(month) ? [`${nameOf(month)} paid twice`] : []),
    ]),
  );
}

const errandName = fc.oneof(
  ...Object.entries(WEIGHTS).map(([name, weight]) => ({
    weight,
    arbitrary: fc.constant(name as keyof typeof ERRANDS),
  })),
);
/** A case takes seconds, so it is not shrunk. The message of a failure tells its story instead. */
const cases = fc.noShrink(
  fc.record({
    steps: fc.array(errandName, { minLength: STEPS, maxLength: STEPS }),
    numbers: fc.iterator(fc.nat(), { minLength: Infinity }),
  }),
);

describe('payments: the bank and the books', () => {
  let world: Payments | undefined;
  let browsers: Browsers;
  after(() => world?.close());

  async function openDatabase(): Promise<void> {
    await world?.close();
    world = await openPayments();
    const { store } = world;
    const signIn = async (name: string) =>
      signedInAs(ADMIN_TOKEN, await addUser(store, name, ['clerk', 'operator']));
    browsers = { Lin: await signIn('Lin'), Wang: await signIn('Wang') };
  }

  async function play(office: Office, steps: readonly (keyof typeof ERRANDS)[], dice: Dice): Promise<void> {
    for (const name of ['order', ...steps] as const) {
      await ERRANDS[name](office, dice);
      if (dice.oneIn(2)) await office.work();
    }
    await rest(office, dice);
  }

  it('BNK-1 BNK-2 BNK-3 what the bank has paid is booked or waits for a person, and no list pays a month twice', async function () {
    const limitMs = { short: 240_000, full: 1_500_000 };
    this.timeout(4 * sizeOf(limitMs));
    const counts = new Map(KINDS.map((kind) => [kind, 0]));
    const missing = () => KINDS.filter((kind) => counts.get(kind) === 0);
    let played = 0;
    // The short run skips its remaining cases once every kind has happened, so the time limit must not end it before.
    const size = {
      runs: { short: 40, full: CASES },
      runsMin: { short: 40, full: 60 },
      limitMs,
      unbiased: true,
    };
    await assertProperty('the bank and the books', size, cases, async ({ steps, numbers }) => {
      if (played >= CASES && missing().length === 0) return;
      if (played++ % CASES_PER_DATABASE === 0) await openDatabase();
      const office = await Office.open(world!, browsers);
      const dice = new Dice(numbers);
      try {
        await play(office, steps, dice);
        for (const { kind } of office.story) if (counts.has(kind)) counts.set(kind, counts.get(kind)! + 1);
        await finish(office, dice);
        await expectFindings(world!, office);
      } catch (cause) {
        const story = office.story.map(({ kind, detail }) => `${kind} ${detail}`).join('\n');
        throw new Error(`${cause}\n${story}`, { cause });
      }
    });
    noteFigure(`events in ${played} cases of the bank`, [...counts].map((one) => one.join(' ')).join(', '));
    if (HAS_FIXED_SEED) expect(missing(), 'kinds of events that never happened').to.deep.equal([]);
  });
});
