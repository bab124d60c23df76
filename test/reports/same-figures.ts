/** Compares the figures of all pages with the domain's calculation from a roof's whole books (RPT-11). */
import { mock } from 'node:test';
import { expect } from 'chai';
import { isPayableStatus } from '../../src/domain/ledger/payment-status.ts';
import { outstandingOf } from '../../src/domain/ledger/worth.ts';
import { type Amount, amount, moneyText, sumOf } from '../../src/domain/money.ts';
import { shanghaiMonth } from '../../src/domain/month.ts';
import { lastExpectedMonthOf } from '../../src/domain/overview/late-bills.ts';
import { calculateAccounts, type OpenItem, reasonIn } from '../../src/domain/owed/accounts.ts';
import { type OwedReason, REASONS_OF_RENT } from '../../src/domain/owed/owed-words.ts';
import { listEarnings } from '../../src/domain/owed/rents.ts';
import {
  billOf,
  bookedCompanyOf,
  mappingOf,
  ourBillOf,
  type RoofBooks,
} from '../../src/domain/owed/roof-books.ts';
import { listRoofEntries } from '../../src/domain/reports/accounting-entries.ts';
import { dueNowOf } from '../../src/domain/reports/cash-figures.ts';
import { isActive } from '../../src/domain/stations/mapping-period.ts';
import { readRoofs } from '../../src/store/owed/roofs.ts';
import { type Office, openOffice } from '../owed/decisions-set-up.ts';
import { monthOf } from '../support/worlds/household.ts';
import { type History, PlayedRoof, type StepKind, VILLAGE } from './random-history.ts';

const TODAY = monthOf(11);

type Entry = readonly [key: string, amount: Amount | string];

/** By payment: the company that a month without bills had when the payment was imported. No bill keeps it (RPT-6). */
type ImportedUnder = Map<string, string>;

const total = (amounts: readonly Amount[]): Amount => sumOf(amounts.map(moneyText));

/** Has only the sums that are not 0. */
function sumByKey(entries: readonly Entry[]): Record<string, string> {
  return Object.fromEntries(
    [...Map.groupBy(entries, ([key]) => key)]
      .map(([key, same]) => [key, moneyText(same.reduce((sum, [, one]) => sum.plus(one), amount(null)))])
      .filter(([, sum]) => Number(sum) !== 0),
  );
}

function expectSame(what: string, shown: readonly Entry[], calculated: readonly Entry[]): void {
  expect(sumByKey(shown), what).to.deep.equal(sumByKey(calculated));
}

const listRentOwed = (books: RoofBooks): OpenItem[] =>
  calculateAccounts(books)
    .accounts.flatMap(({ openItems }) => openItems)
    .filter(({ reason }) => REASONS_OF_RENT.some((one) => one === reason));

const isDue = ({ dueMonth }: OpenItem) => dueMonth <= TODAY;

/** Each history has a database of its own, because the reports cover all stations. @returns the steps that were taken */
export async function playAndCompare(history: History): Promise<StepKind[]> {
  const office = await openOffice();
  try {
    const roof = new PlayedRoof(office, history);
    const taken: StepKind[] = [];
    await roof.begin();
    const importedUnder: ImportedUnder = new Map();
    await assertSameFigures(office, roof.stationId, importedUnder);
    for (const step of history.steps) {
      if (!(await roof.take(step))) continue;
      taken.push(step.kind);
      await assertSameFigures(office, roof.stationId, importedUnder);
      await compareWaitingMoney(office, roof);
      await compareDecisions(office, roof);
    }
    return taken;
  } finally {
    await office.world.close();
  }
}

async function assertSameFigures(
  office: Office,
  stationId: string,
  importedUnder: ImportedUnder,
): Promise<void> {
  const books = (await readRoofs(office.world.store, [stationId], { withObstacles: true })).get(stationId)!;
  const presentMonth = shanghaiMonth(Date.now());
  noteImports(books, importedUnder);
  const netPaid = await compareAccountingSummary(office, books, presentMonth, importedUnder);
  // If the clocks of the process and the database disagree, the earlier one gives the current month.
  const clock = mock.method(Date, 'now', () => Date.parse(`${TODAY}-15T00:00Z`));
  try {
    await compareWhatWeOwe(office, books);
    await compareForecast(office, books);
    await compareToday(office, books);
  } finally {
    clock.mock.restore();
    // Node keeps each recorded call, and with its stack the whole office. Some hundred histories would fill the heap.
    clock.mock.resetCalls();
  }
  await compareVillageList(office, books, { presentMonth, netPaid });
}

async function compareWhatWeOwe(office: Office, books: RoofBooks): Promise<void> {
  const sums = await office.get('/owner-balance-sums?withMonths=true');
  const owed = listRentOwed(books);
  expectSame(
    'What we owe, by company',
    sums.byPayingAccount.flatMap((one): Entry[] => [
      [`${one.projectCompanyId} owed`, one.owed],
      [`${one.projectCompanyId} due`, one.dueNow],
    ]),
    [
      ...owed.map((one): Entry => [`${one.payingCompanyId} owed`, one.amount]),
      ...owed.filter(isDue).map((one): Entry => [`${one.payingCompanyId} due`, one.amount]),
    ],
  );
  expectSame(
    'What we owe, by reason and month',
    [
      ...(Object.entries(sums.byReason) as Entry[]),
      ...sums.byMonth!.map((one): Entry => [one.month, one.amount]),
    ],
    [
      ...calculateAccounts(books).accounts.flatMap(({ openItems }) =>
        openItems.map((one): Entry => [reasonIn(one, TODAY), one.amount]),
      ),
      ...owed.map((one): Entry => [one.month, one.amount]),
    ],
  );
}

/** The table of RPT-1. Money at the bank counts with `toPay` here. No roof has a plan. */
const REASONS_OF_COLUMN: Readonly<
  Record<'toPay' | 'blocked' | 'unbilled' | 'future', readonly OwedReason[]>
> = {
  toPay: ['TO_PAY', 'TO_CHECK', 'IN_ORDER'],
  blocked: ['BLOCKED', 'FROZEN', 'PAID_TO_OTHER_OWNER'],
  unbilled: ['NO_BILL', 'NOT_PROPOSED'],
  future: ['NOT_DUE'],
};

async function compareForecast(office: Office, books: RoofBooks): Promise<void> {
  const companies = (await office.get('/reports/cash-forecast')).accounts.flatMap((one) => one.companies);
  const owed = listRentOwed(books);
  const columns = Object.keys(REASONS_OF_COLUMN) as (keyof typeof REASONS_OF_COLUMN)[];
  const reasonOf = (one: OpenItem) =>
    one.reason === 'PAID_TO_OTHER_OWNER' && !isDue(one) ? 'NOT_DUE' : reasonIn(one, TODAY);
  expectSame(
    'the forecast, by company and column',
    companies.flatMap((one) => [
      ...columns.map((column): Entry => [`${one.projectCompanyId} ${column}`, one[column]]),
      [`${one.projectCompanyId} toPay`, one.atBank] as const,
    ]),
    owed.map((one): Entry => {
      const column = columns.find((name) => REASONS_OF_COLUMN[name].includes(reasonOf(one)));
      return [`${one.payingCompanyId} ${column}`, one.amount];
    }),
  );
  expectSame(
    'the forecast’s due rent, by company',
    companies.map((one) => [one.projectCompanyId, dueNowOf(one)]),
    owed.filter(isDue).map((one) => [one.payingCompanyId, one.amount]),
  );
}

async function compareToday(office: Office, books: RoofBooks): Promise<void> {
  const { months, inbox, toPay } = await office.get(`/today?month=${monthOf(10)}`);
  const charted = months.map(({ month }) => month);
  expectSame(
    'Today’s earned rent',
    months.map(({ month, earned }) => [month, earned]),
    calculateAccounts(books)
      .rents.filter(({ kind, month }) => kind !== 'GIVEN_BACK' && charted.includes(month))
      .map((one) => [one.month, one.amount]),
  );
  const payable = books.bills.filter(
    (bill) => isPayableStatus(bill.paymentStatus) && !bill.isBlocked && !bill.isInOrder,
  );
  expect(toPay.amount, 'Today’s amount to pay').to.equal(moneyText(total(payable.map(outstandingOf))));

  // A missing bill is late even if its month was waived or paid otherwise, so Today may count more bills, never fewer.
  const shownByDefault = (await office.get('/today')).inbox;
  const lateIn = (lines: typeof inbox, month: string) =>
    lines.find((one) => one.code === 'BILLS_LATE' && one.month === month);
  const isExpected = (partnerOrgId: string, month: string) => {
    const mapping = mappingOf(books, partnerOrgId)!;
    return isActive(mapping, month) && month <= lastExpectedMonthOf(mapping.cycle, TODAY);
  };
  for (const { reason, partnerOrgId, month, amount: owed } of listRentOwed(books)) {
    if (reason !== 'NO_BILL' || !isExpected(partnerOrgId, month)) continue;
    const missing = books.mappings.filter(
      (one) => isExpected(one.partnerOrgId, month) && billOf(books, { ...one, month }) === undefined,
    );
    const late = lateIn(shownByDefault, month);
    expect(late?.count, `Today’s late bills of ${month}`).to.equal(missing.length);
    expect(Number(late!.amount), `Today’s late rent of ${month}`).to.be.at.least(Number(owed));
  }
}

/** INB-4, INB-7, RPT-2 */
async function compareWaitingMoney(office: Office, roof: PlayedRoof): Promise<void> {
  const { steps, inbox, toPay } = await office.get('/today');
  // A result that is not booked counts in the results step, and the history's record does not follow it.
  if (inbox.some(({ code }) => code === 'RESULTS_UNMATCHED')) return;
  const sumIn = (state: Parameters<PlayedRoof['amountsIn']>[0]) => sumOf(roof.amountsIn(state));
  const submitted = sumOf(await roof.readSubmittedAmounts());
  expectSame(
    'Today’s steps',
    steps.flatMap(({ step, state, amount: sum }): Entry[] =>
      state === 'OPEN' && ['ORDER', 'AUDIT', 'BANK', 'RESULTS'].includes(step) ? [[step, sum!]] : [],
    ),
    Object.entries({ ORDER: toPay.amount, AUDIT: submitted, BANK: sumIn('due'), RESULTS: sumIn('sent') }),
  );
  expectSame(
    'the inbox’s orders',
    inbox.filter(({ code }) => code.startsWith('ORDER_')).map((one) => [one.code, one.amount ?? '0']),
    Object.entries({
      ORDER_AUDIT: submitted,
      ORDER_DOWNLOAD_FILES: sumIn('due'),
      ORDER_RECORD_RESULTS: sumIn('sent'),
      ORDER_CONFIRM_WITHDRAWAL: sumIn('withdrawn'),
    }),
  );
  // The forecast has only rent that is owed, and a transfer may pay more.
  const { atBank } = (await office.get('/reports/cash-forecast')).total;
  expect(Number(atBank), 'the forecast’s money at the bank').to.be.at.most(sumIn('sent').toNumber());
}

/** OWE-6 */
async function compareDecisions(office: Office, roof: PlayedRoof): Promise<void> {
  const { items } = await office.get('/owner-decisions');
  expectSame(
    'the decisions in force',
    items.map((one) => ['in force', one.amountInForce]),
    [['in force', sumOf(roof.decidedAmounts)]],
  );
}

function noteImports(books: RoofBooks, importedUnder: ImportedUnder): void {
  for (const one of books.payments)
    if (!importedUnder.has(one.id) && billOf(books, one) === undefined && ourBillOf(books, one) === undefined)
      importedUnder.set(one.id, bookedCompanyOf(books, one));
}

/** By company: the payments, less the refunds that have changed only an owner's account. */
function listMoneyMoved(books: RoofBooks, importedUnder: ImportedUnder): Entry[] {
  const paid = books.payments.filter(({ state }) => state === 'PAID');
  const refunded = books.decisions.flatMap(({ kind, parts: openItems }) =>
    kind === 'REFUNDED' ? openItems : [],
  );
  return [
    ...paid.map(
      (one): Entry => [
        one.projectCompanyId ?? importedUnder.get(one.id) ?? bookedCompanyOf(books, one),
        one.amount,
      ],
    ),
    ...refunded.map((one): Entry => [bookedCompanyOf(books, one), amount(one.amount).negated()]),
  ];
}

const RENT_FIGURES = ['ourRent', 'differences', 'deductions', 'waivers', 'writeOffs'] as const;

/** Refunds count on the day of their approval, and so in the present year. @returns the net amount paid */
async function compareAccountingSummary(
  office: Office,
  books: RoofBooks,
  presentMonth: string,
  importedUnder: ImportedUnder,
): Promise<string> {
  const [{ companies, total: all }, later] = [
    await office.get(`/reports/accounting-summary?month=${monthOf(12)}`),
    await office.get(`/reports/accounting-summary?month=${presentMonth}`),
  ];
  expectSame(
    'the accounting summary, by company',
    companies.flatMap((one): Entry[] => [
      ...RENT_FIGURES.map((name): Entry => [`${one.projectCompanyId} ${name}`, one.yearToDate[name]]),
      // The accounts do not know which differences await a verdict (VER-22).
      [`${one.projectCompanyId} differences`, one.yearToDate.undecided],
    ]),
    listRoofEntries(books, true).map((one) => [`${one.projectCompanyId} ${one.figure}`, one.amount]),
  );
  expectSame(
    'the net amount paid, by company',
    [...companies, ...later.companies].map((one) => [one.projectCompanyId, one.yearToDate.netPaid]),
    listMoneyMoved(books, importedUnder),
  );
  const netPaid = sumOf([all.yearToDate.netPaid, later.total.yearToDate.netPaid]);
  const { rents, debts } = listEarnings(books);
  const opening = total(rents.filter(({ kind }) => kind === 'OPENING').map((one) => one.amount)).minus(
    total(debts.filter(({ id }) => id.startsWith('opening')).map((one) => one.amount)),
  );
  expect(
    moneyText(sumOf([all.yearToDate.netRent, all.yearToDate.writeOffs]).plus(opening).minus(netPaid)),
    'opening balance + net rent + write-offs − net paid',
  ).to.equal(moneyText(sumOf(calculateAccounts(books).accounts.map(({ balance }) => balance))));
  return moneyText(netPaid);
}

async function compareVillageList(
  office: Office,
  books: RoofBooks,
  { presentMonth, netPaid }: Record<'presentMonth' | 'netPaid', string>,
): Promise<void> {
  const period = `monthFrom=${monthOf(1)}&monthTo=${presentMonth}`;
  const { lines } = await office.get(`/reports/village-list?village=${VILLAGE}&${period}`);
  const nameOf = new Map(calculateAccounts(books).accounts.map((one) => [one.ownerId, one.householdName]));
  expectSame(
    'the village list',
    lines.flatMap((one): Entry[] => [
      [`unpaid to ${one.householdName}`, one.unpaid ?? '0.00'],
      ['paid', one.paid ?? '0.00'],
    ]),
    [
      ...listRentOwed(books)
        .filter(({ dueMonth }) => dueMonth <= presentMonth)
        .map((one): Entry => [`unpaid to ${nameOf.get(one.ownerId)}`, one.amount]),
      ['paid', netPaid],
    ],
  );
}
