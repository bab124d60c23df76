/** Pays the quarter of a small company and of a large one with one order and one result file, and counts the rows that the database reads. */
import { CFB } from '@e965/xlsx';
import { expect } from 'chai';
import {
  openTreasury,
  QUARTER,
  resultFile,
  type Treasury,
  transfersOf,
} from '../payments/lists/transfers-set-up.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { noteFigure } from '../support/run/figures.ts';
import { sizeOf } from '../support/run/full-run.ts';
import { ask } from '../support/worlds/payments.ts';

const SMALL = 100;
/** A step of the import then has more bills than one release takes. The full size has 200,000 bills. */
const LARGE = sizeOf({ short: 400, full: 66_666 });
const TIMEOUT_MS = sizeOf({ short: 600_000, full: 5_400_000 });
const BY_SIZE_MAX = 1.2;

describe('growth: rows read for transfers', function () {
  this.timeout(TIMEOUT_MS);
  let office: Treasury;
  before(async () => {
    office = await openTreasury({ isNew: true, combineStages: true, sliceMs: TIMEOUT_MS });
  });
  after(() => office.world.close());

  /** @returns rows read for each bill, by step */
  async function measure(roofs: number): Promise<Record<string, number>> {
    const { world, imports } = office;
    const bills = roofs * QUARTER.length;
    const reads: Record<string, number> = {};
    const count = async <Result>(name: string, work: () => Promise<Result>): Promise<Result> => {
      const before = await countRowsRead(world.store);
      const result = await work();
      reads[name] = ((await countRowsRead(world.store)) - before) / bills;
      return result;
    };
    const company = await office.addCompany(roofs);
    await company.saveTemplate();
    const order = await company.approveOrder();
    await count('list', async () => {
      while (
        (await ask(world, `${order.path}/payment-list`, { ...order.version, billsMax: 10_000 })).status ===
        'UNFINISHED'
      );
    });
    const zip = CFB.read((await count('bank files', () => order.download(''))).bytes, { type: 'buffer' });
    const files: { name: string; content: Buffer }[] = zip.FileIndex;
    const transfers = files.flatMap(({ name, content }) =>
      name.endsWith('.xls') ? transfersOf(Buffer.from(content)) : [],
    );
    expect(transfers.length).to.equal(roofs);
    const { id } = await count('check', () => imports.check('kind=results', resultFile(transfers)));
    await count('results', () => imports.start(id));
    expect((await office.get(order.path)).paidAmount).to.equal(`${bills * 110}.00`);
    noteFigure(
      `rows read for each of ${bills} bills in transfers`,
      Object.entries(reads)
        .map(([name, rows]) => `${name} ${rows.toFixed(1)}`)
        .join(', '),
    );
    return reads;
  }

  it('RUN-35 TRF-2 TRF-7 list, bank files and results read no more for each bill in a larger order', async () => {
    const [small, large] = [await measure(SMALL), await measure(LARGE)];
    for (const [name, rows] of Object.entries(large))
      expect(rows, name).to.be.at.most(small[name]! * BY_SIZE_MAX);
  });
});
