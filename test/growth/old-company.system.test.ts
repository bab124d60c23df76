/**
 * Counts the rows that a month's work reads in a company's second and sixtieth month. The months between are paid with
 * one order. No scheduler runs, so the counts do not depend on time.
 */

import { expect } from 'chai';
import { writeJournal } from '../../src/actions/bank/write-journal.ts';
import { moveCutOffsTo } from '../../src/actions/ledger/jobs/move-cut-offs.ts';
import { addMonths, daysOf } from '../../src/domain/month.ts';
import { readCompleteness, readStatementsFrom } from '../../src/store/bank/statements.ts';
import { BankDay, BankStatementFile } from '../../src/store/entities/bank.ts';
import { FileImport } from '../../src/store/entities/import.ts';
import { removeOldImports } from '../../src/store/imports/old-imports.ts';
import { insertInto } from '../../src/store/statement.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { type MadeMapping, makeMapping } from '../support/rows/factory.ts';
import { ask, locksOf, openPayments, type Payments, submitAll } from '../support/worlds/payments.ts';
import { acceptPush, makeStagedPartner } from '../support/worlds/stages.ts';

const ROOFS = 8;
const BY_AGE_MAX = 1.2;
/** At submit, audit and list, the search for unusual rents reads 15 earlier months instead of one. */
const WINDOW_ROWS = 3 * 14;
/** Half of what one more reading of a roof's bills would cost. */
const OTHER_ROWS_MAX = 29;

const monthNo = (number: number) => addMonths('2020-12', number);

/** A deduction brings in the pre-rent check, and a proposal above its rent the audit of other months. */
const CASES = [
  { paymentBasis: 'RENT', preRent: '10.00', paid: '90.00' },
  { paymentBasis: 'PROPOSAL', preRent: '101.00', paid: '101.00' },
] as const;

describe('growth: rows read in the fifth year', function () {
  this.timeout(600_000);
  let world: Payments;
  beforeEach(async () => {
    world = await openPayments({ combineStages: true });
  });
  afterEach(() => world.close());

  for (const terms of CASES)
    it(`RUN-35 ACC-18 ACC-19 with the basis ${terms.paymentBasis}, month 60 reads little more than month 2`, async () => {
      const payMonths = await openCompany(world, terms);
      await payMonths(1, 1);
      const second = await payMonths(2, 2);
      await payMonths(3, 58);
      await payMonths(59, 59);
      const sixtieth = await payMonths(60, 60);
      expect(sixtieth).to.be.at.most(second * BY_AGE_MAX);
      // With few roofs, the fixed costs of a month would hide growth in the ratio.
      expect(sixtieth - second).to.be.at.most(WINDOW_ROWS + OTHER_ROWS_MAX);
      await assertNoFindings(world.store);
    });

  it('RUN-35 REC-3 RET-1 ten years of bank statements and imports are read no more than three', async () => {
    const { store } = world;
    const accountId = '1';
    const countAfter = async (first: number, last: number) => {
      const periods = Array.from({ length: last - first + 1 }, (_, at) => ({
        id: String(first + at),
        ...daysOf(addMonths('2009-12', first + at)),
      }));
      const even = { accountId, opening: '0.00', closing: '0.00', isPeriodStated: 1, isComplete: 1 } as const;
      const sums = { accountId, lineCount: 2, credits: '1.00', debits: '-1.00' };
      const ended = {
        partnerOrgId: '0',
        ignoredHeadings: '[]',
        createdBy: 'Lin',
        fileDigest: 'a'.repeat(64),
      };
      await store.change(
        insertInto(
          BankStatementFile,
          periods.map(({ id, ...period }) => ({ importId: id, ...period, ...even })),
        ),
      );
      await store.change(
        insertInto(
          BankDay,
          periods.map(({ lastDay }) => ({ day: lastDay, ...sums })),
        ),
      );
      await store.change(
        insertInto(
          FileImport,
          periods.map(({ id, lastDay }) => ({ id, startTime: lastDay, endTime: lastDay, ...ended })),
        ),
      );
      const before = await countRowsRead(store);
      await removeOldImports(store);
      expect([...(await readCompleteness(store, [accountId, '2']))]).to.deep.equal([[accountId, true]]);
      const { statements } = await readStatementsFrom(store, accountId, periods.at(-1)!.firstDay);
      expect(statements).to.have.length(2);
      return (await countRowsRead(store)) - before;
    };
    const third = await countAfter(1, 36);
    expect(await countAfter(37, 120)).to.be.at.most(third);
  });
});

/** @returns a function that takes some months from the cut-off to the journal, and gives the rows read for each roof */
async function openCompany(world: Payments, { paymentBasis, preRent, paid }: (typeof CASES)[number]) {
  const { store, stages } = world;
  const { partnerOrgId } = await makeStagedPartner(store);
  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  const mappings: MadeMapping[] = [];
  while (mappings.length < ROOFS)
    mappings.push(
      await makeMapping(store, partnerOrgId, { active_from_month: monthNo(1), opening_balance: '660.00' }),
    );
  await world.plane.ask('PUT', `/partners/${partnerOrgId}`, { reason: 'Contract', paymentBasis });
  await world.turn('account-full', partnerOrgId);

  async function receive(months: readonly string[]): Promise<void> {
    if (paymentBasis === 'PROPOSAL') {
      await moveCutOffsTo(store, partnerOrgId, months.at(-1)!);
      await world.turn('account-full', partnerOrgId);
    }
    const [rent, deductionAmount] = ['100.00', '10.00'];
    const ours = mappings.flatMap(({ platformStationId }) =>
      months.map((billYearMonth) => ({ platformStationId, billYearMonth, rent, preRent, deductionAmount })),
    );
    await ask(world, '/platform-bills', { partnerOrgId, bills: ours });
    await stages.turnsUpTo('bill-snapshot', partnerOrgId);
    const bills = months.map((month) => ({
      bill_year_month: month,
      rent,
      pre_rent: preRent,
      deduction_amount: deductionAmount,
    }));
    await acceptPush(
      store,
      partnerOrgId,
      mappings.map((mapping) => ({ mapping, bills })),
    );
    await stages.turnsUpTo('bill-snapshot', partnerOrgId);
  }

  return async (first: number, last: number): Promise<number> => {
    const months = Array.from({ length: last - first + 1 }, (_, at) => monthNo(first + at));
    let rows = 0;
    const counted = async <Result>(work: () => Promise<Result>) => {
      const [earlier, before] = [await countRowsRead(store), await countRowsRead(store)];
      const result = await work();
      // Counting reads rows too.
      rows += (await countRowsRead(store)) - before - (before - earlier);
      return result;
    };
    await counted(() => receive(months));
    // Like the console, the requests confirm at once what a person has been shown.
    const verifications: object[] = [];
    for (const month of months)
      for (const { id, acceptNo, comparison } of (
        await get(`/partner-bills?partnerOrgId=${partnerOrgId}&billYearMonth=${month}`)
      ).items)
        verifications.push({
          partnerBillId: id,
          acceptNo,
          partnerQueryStatus: 'VERIFIED',
          reason: 'Seen',
          shown: comparison!.shown,
        });
    const { orderId, versionId: paymentOrderVersionId } = await counted(async () => {
      await confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent));
      const submit = await submitAll(world, { partnerOrgId, months });
      await world.turn('payment-submit', partnerOrgId);
      return submit;
    });
    const results = (await locksOf(store, orderId)).map(({ orderBillId }) => ({
      eventId: `paid-${orderBillId}`,
      outcome: 'PAID',
      orderBillId,
      amount: paid,
      paidTime: `${monthNo(last + 1)}-10T08:00:00.000Z`,
    }));
    expect(results).to.have.length(ROOFS * months.length);
    const path = `/payment-orders/${orderId}` as const;
    const { factCount, reasons } = (await get(path)).concerns!;
    await counted(async () => {
      await decideOrder(world, path, {
        paymentOrderVersionId,
        eventId: `audit-${orderId}`,
        result: 'APPROVED',
        confirmed: { factCount, reasons: reasons.map(({ reason }) => reason) },
      });
      await ask(world, `${path}/payment-list`, { paymentOrderVersionId });
      await ask(world, `${path}/payment-results`, { paymentOrderVersionId, results });
      await writeJournal(store, []);
    });
    await world.drain(partnerOrgId);
    return rows / ROOFS;
  };
}
