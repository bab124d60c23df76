/** Lets the bank refuse all transfers of a small company and of a large one, and counts the rows that the work list reads. */
import { expect } from 'chai';
import { openTreasury, type Treasury, transfersOf } from '../payments/lists/transfers-set-up.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { noteFigure } from '../support/run/figures.ts';

const SMALL = 40;
const LARGE = 240;
const PAGE = 10;
const BY_SIZE_MAX = 1.2;

describe('growth: rows read for failed transfers', function () {
  this.timeout(300_000);
  let office: Treasury;
  before(async () => {
    office = await openTreasury({ isNew: true, combineStages: true });
  });
  after(() => office.world.close());

  /** @returns the rows read for the first page, and for each roof in all pages */
  async function measure(roofs: number): Promise<Record<'first' | 'perRoof', number>> {
    const company = await office.addCompany(roofs);
    await company.saveTemplate();
    const order = await company.approveOrder();
    await order.makeList();
    const transfers = transfersOf((await order.download()).bytes);
    await office.upload(transfers.map((one) => ({ ...one, result: '失败' })));
    await company.drain();
    const reads: number[] = [];
    const listed: string[] = [];
    for (let cursor: string | null = ''; cursor !== null;) {
      const query: string = `partnerOrgId=${company.partnerOrgId}&limit=${PAGE}${cursor && `&cursor=${cursor}`}`;
      const before = await countRowsRead(office.world.store);
      const { items, nextCursor } = await office.get(`/failed-transfers?${query}`);
      reads.push((await countRowsRead(office.world.store)) - before);
      listed.push(...items.map((one) => `${one.platformStationId} ${one.amount}`));
      cursor = nextCursor;
    }
    expect(listed).to.have.members(company.stations.map((id) => `${id} 330.00`));
    noteFigure(`rows read for the pages of ${roofs} failed transfers`, reads.join(', '));
    return { first: reads[0]!, perRoof: reads.reduce((sum, rows) => sum + rows) / roofs };
  }

  it('RUN-35 PYE-20 a page reads no more in a longer list', async () => {
    const [small, large] = [await measure(SMALL), await measure(LARGE)];
    expect(large.first).to.be.at.most(small.first * BY_SIZE_MAX);
    expect(large.perRoof).to.be.at.most(small.perRoof * BY_SIZE_MAX);
  });
});
