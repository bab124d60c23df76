/**
 * A bank reads the bank files themselves, and knows a payment's household and months only from its account and purpose.
 * It pays files twice, gives only dates, masks accounts, mixes orders, reverses rows, and sends overlapping files. All
 * rents are equal.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { sizeOf } from '../../support/run/full-run.ts';
import { assertProperty } from '../../support/run/properties.ts';
import {
  masked,
  type Order,
  openTreasury,
  QUARTER,
  type Row,
  type Transfer,
  type Treasury,
  today,
  transfersOf,
} from '../lists/transfers-set-up.ts';
import { sum } from './bank-model.ts';
import { Dice } from './dice.ts';

const RENT = 110;
const STEPS = 12;
const FATES = [['成功'], ['成功'], ['失败'], ['成功', '退票']];
const SIGNS: Readonly<Record<string, number>> = { 成功: 1, 退票: -1, PAID: 1, RETURNED: -1 };
let lastSerial = 0;

interface Batch {
  readonly order: Order;
  readonly batchNo: number;
  readonly transfers: readonly Transfer[];
}
type Movement = Row & { readonly batch: Batch; isReported: boolean };

function monthsOf({ purpose }: Transfer): string[] {
  const text = / (.*)月租金/.exec(purpose)![1]!;
  const [first, last = first] = text.split(/[-、]/).map(Number);
  return text.includes('、') ? [QUARTER[first! - 1]!, QUARTER[last! - 1]!] : QUARTER.slice(first! - 1, last);
}

async function play(office: Treasury, dice: Dice, hasReferences: boolean, story: string[]): Promise<void> {
  const company = await office.addCompany(3);
  await company.saveTemplate({ transfersMax: 2, format: dice.pick(['xls', 'xlsx', 'csv']) });
  const hasSerials = !dice.oneIn(3);
  const batches: Batch[] = [];
  const movements: Movement[] = [];
  const paidBy = (some: readonly Movement[], accountNo: string, month: string) =>
    sum(
      some.map((one) =>
        one.accountNo === accountNo && monthsOf(one).includes(month) ? RENT * (SIGNS[one.result!] ?? 0) : 0,
      ),
    );

  function execute(batch: Batch): void {
    for (const transfer of batch.transfers)
      for (const result of dice.pick(FATES)!)
        movements.push({
          ...transfer,
          batch,
          result,
          time: today(),
          serialNo: hasSerials ? `S${++lastSerial}` : '',
          isReported: false,
        });
  }

  async function order(): Promise<void> {
    const months = [...new Set((await company.selectable()).map((bill) => bill.billYearMonth))].filter(
      (_, at) => at === 0 || dice.oneIn(2),
    );
    if (months.length === 0) return;
    const made = await company.approveOrder(months.sort());
    await made.makeList();
    for (const { batchNo } of await made.batches()) {
      const batch = {
        order: made,
        batchNo,
        transfers: transfersOf((await made.download(`batchNo=${batchNo}`)).bytes),
      };
      story.push(`order ${made.id}, batch ${batchNo}: ${batch.transfers.map((one) => one.purpose)}`);
      const known = movements.filter(({ isReported }) => isReported);
      for (const transfer of batch.transfers) {
        expect(Number(transfer.amount)).to.equal(RENT * monthsOf(transfer).length);
        for (const month of monthsOf(transfer))
          expect(
            paidBy(known, transfer.accountNo, month),
            `${transfer.purpose} pays ${month} again`,
          ).to.be.at.most(0);
      }
      batches.push(batch);
      execute(batch);
    }
  }

  /** Without references, equal rents of one day can be told apart only by the order in which their file is uploaded. */
  async function report(): Promise<void> {
    const first = dice.pick(movements.filter((one) => !one.isReported)) ?? dice.pick(movements)!;
    const chosen = movements.filter(
      (one) => one === first || ((hasReferences || one.batch.order === first.batch.order) && dice.oneIn(2)),
    );
    if (dice.oneIn(2)) chosen.reverse();
    const remark = `租金 ${++lastSerial}`;
    const rows = chosen.map((one) => ({
      ...(dice.oneIn(2) ? masked(one) : one),
      purpose: hasReferences ? one.purpose : remark,
    }));
    story.push(`file: ${chosen.map((one) => `${one.serialNo} ${one.reference} ${one.result}`)}`);
    if (hasReferences) story.push(`${await office.upload(rows, dice.pick([...batches, null])?.order)}`);
    else
      for (const { order: own, batchNo } of new Set(chosen.map(({ batch }) => batch)))
        story.push(`${own.id}/${batchNo}: ${await office.upload(rows, own, { batchNo })}`);
    for (const one of chosen) one.isReported = true;
  }

  /** A failure has moved no money, so the clerk books only the others. */
  async function decide(): Promise<void> {
    const { FAILED = [], PAID = [] } = Object.groupBy(await office.waiting(), ({ outcome }) => outcome);
    story.push('decide');
    await office.decide(FAILED, 'DISMISS');
    await office.decide(PAID, 'BOOK');
  }

  const payTwice = () => (hasSerials ? execute(dice.pick(batches)!) : report());
  await order();
  for (let step = 0; step < STEPS; step++)
    await dice.pick([order, order, report, report, report, payTwice, decide])!();
  while (movements.some((one) => !one.isReported)) await report();

  const waiting = await office.waiting();
  story.push(
    ...waiting.map(
      (one) => `waits: ${one.serialNo} ${one.outcome} ${one.amount} ${one.billYearMonth} ${one.mismatch}`,
    ),
  );
  expect(waiting.filter(({ orderBillId }) => orderBillId === null)).to.have.length(0);
  const waitingFor = (station: string, month: string) =>
    sum(
      waiting.map((one) =>
        one.platformStationId === station && one.billYearMonth === month
          ? Number(one.amount) * (SIGNS[one.outcome] ?? 0)
          : 0,
      ),
    );
  const books = (await company.paid()).map((months, at) =>
    months.map((paid, no) => paid + waitingFor(company.stations[at]!, QUARTER[no]!)),
  );
  expect(books.join(' ')).to.equal(
    company.payees
      .map(({ accountNo }) => QUARTER.map((month) => paidBy(movements, accountNo, month)))
      .join(' '),
  );
  await office.expectSoundBooks();
}

describe('payments: a bank that reads the bank files', () => {
  let office: Treasury;
  before(async () => {
    office = await openTreasury();
  });
  after(() => office.world.close());

  for (const hasReferences of [true, false]) {
    const name = `results ${hasReferences ? 'with' : 'without'} references`;
    it(`BNK-1 BNK-2 ${name}: what the bank has paid is booked or waits, and is on no later list`, async function () {
      const limitMs = { short: 60_000, full: 600_000 };
      this.timeout(4 * sizeOf(limitMs));
      const size = {
        runs: { short: 2, full: 100 },
        runsMin: { short: 2, full: 20 },
        limitMs,
        unbiased: true,
      };
      await assertProperty(
        name,
        size,
        fc.noShrink(fc.iterator(fc.nat(), { minLength: Infinity })),
        async (numbers) => {
          const story: string[] = [];
          await office.decide(await office.waiting(), 'DISMISS');
          await play(office, new Dice(numbers), hasReferences, story).catch((cause) => {
            throw new Error(`${cause}\n${story.join('\n')}`, { cause });
          });
        },
      );
    });
  }
});
