/** Entering and changing a plan through the API, and the job that writes its bills. */

import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { followDuePlans } from '../../src/actions/rent-plans/jobs/write-planned-bills.ts';
import { daysOf } from '../../src/domain/month.ts';
import { codeOf } from '../payments/audit/audit-set-up.ts';
import { type Desk, openDesk } from '../payments/audit/company-set-up.ts';
import { plain } from '../support/database/plain-sql.ts';
import { listOperations } from '../support/worlds/household.ts';
import { addPlanner, ago, monthly, NOW } from './plans-set-up.ts';

describe('rent plans: entering, and the job', () => {
  let desk: Desk;
  before(async () => {
    desk = await openDesk();
  });
  after(() => desk.world.close());

  it('PLN-4 PLN-2 a lease of 2019 is billed from last month, and the preview shows what an earlier month creates', async () => {
    const { id, plan, preview, bills, rents } = await addPlanner(desk);
    const rows = [{ ...monthly(35), unit: 'PANEL_YEAR', panels: 62 }];
    expect(await desk.get(`/own-stations/${id}/rent-plan`)).to.deep.equal({
      rows: [],
      billFromMonth: ago(1),
    });
    expect(await preview({ rows, billFromMonth: ago(9) })).to.include({
      outcome: 'CREATED',
      addedRent: '1808.30',
    });
    expect(await rents()).to.deep.equal([]);

    expect(await plan(rows)).to.include({ addedRent: '361.66' });
    expect(await rents()).to.deep.equal([`${ago(1)} 180.83`, `${NOW} 180.83`]);
    expect((await bills())[0]!.plan).to.deep.equal({
      ...{ fromPlan: true, rent: '180.83', difference: '0.00' },
      calculation: '62 panels × 35 CNY per year ÷ 12 = 180.83',
    });
    expect(await plan([{ ...rows[0], price: '35.00' }])).to.include({ outcome: 'UNCHANGED' });
  });

  it('PLN-1 PLN-5 overlapping rows are refused, and so is a change without a reason', async () => {
    const { id, rents } = await addPlanner(desk);
    const send = async (rows: object[], stationId = id) =>
      codeOf(await desk.send('Lin', 'POST', `/own-stations/${stationId}/rent-plan`, { rows }));
    expect([
      await send([monthly(100), monthly(120, '2059-12-31')]),
      await send([monthly(100, '2025-02-29')]),
      await send([monthly(-1)]),
      await send([monthly(100)], '999'),
      await send([monthly(100)]),
      await send([monthly(120)]),
      await send([]),
    ]).to.deep.equal([
      ...['PLAN_ROWS_OVERLAP', 'MALFORMED_BODY', 'MALFORMED_BODY', 'NO_SUCH_PLATFORM_STATION'],
      ...[200, 'REASON_REQUIRED', 'REASON_REQUIRED'],
    ]);
    expect(await rents()).to.deep.equal([`${ago(1)} 100.00`, `${NOW} 100.00`]);
    expect(await listOperations(desk.world, 'PLATFORM_STATION_PLAN', id)).to.have.length(1);
  });

  it('PLN-3 after an outage two jobs at once write each missing month once, up to the plan’s end', async () => {
    const { id, files, plan, runJob, rents } = await addPlanner(desk);
    await plan(
      [
        monthly(100, '2019-01-01', daysOf(ago(-1)).lastDay),
        monthly(120, `${ago(-2)}-01`, daysOf(ago(-3)).lastDay),
      ],
      NOW,
    );
    await runJob();
    expect(await rents()).to.deep.equal([`${NOW} 100.00`]);
    await Promise.all([1, 2].map(() => followDuePlans(desk.world.store, ago(-2))));
    await runJob(ago(-5));
    expect(await rents()).to.deep.equal([
      `${NOW} 100.00`,
      `${ago(-1)} 100.00`,
      `${ago(-2)} 120.00`,
      `${ago(-3)} 120.00`,
    ]);
    const target = `${files.partnerOrgId}:${id}:${ago(-2)}`;
    expect(await listOperations(desk.world, 'PLATFORM_BILL_CREATED', target)).to.have.length(1);
  });

  it('PLN-5 a plan that ends earlier, begins later or is removed takes back its bills, and may write them again', async () => {
    const { plan, rents } = await addPlanner(desk);
    await plan([monthly(100)], ago(3));
    expect(await plan([monthly(100, '2019-01-01', daysOf(ago(1)).lastDay)], ago(2))).to.include({
      addedRent: '-200.00',
    });
    expect(await rents()).to.deep.equal([`${ago(2)} 100.00`, `${ago(1)} 100.00`]);
    expect(await plan([])).to.include({ outcome: 'REMOVED' });
    expect(await rents()).to.deep.equal([]);
    await plan([monthly(90)]);
    expect(await rents()).to.deep.equal([`${ago(1)} 90.00`, `${NOW} 90.00`]);
  });

  it('PLN-10 a plan from a stale tab or without a version is refused, and a repeated request is not', async () => {
    const { id, rents } = await addPlanner(desk);
    const path = `/own-stations/${id}/rent-plan` as const;
    const save = async (price: number, basedOn?: object) =>
      codeOf(await desk.send('Lin', 'POST', path, { rows: [monthly(price)], basedOn, reason: 'Amended' }));
    for (const price of [100, 120]) {
      const opened = await desk.get(path);
      expect([await save(price, opened), await save(price, opened), await save(90, opened)]).to.deep.equal([
        200,
        200,
        'CHANGED_MEANWHILE',
      ]);
      expect(await rents()).to.include(`${NOW} ${price}.00`);
    }
    expect([await save(90), await save(120)]).to.deep.equal(['PLAN_NOT_SEEN', 200]);
    expect(await rents()).to.include(`${NOW} 120.00`);
  });

  it('PLN-9 PLN-3 only the edited row of our exported bills leaves its plan', async () => {
    const { id, plan, bills, files, change } = await addPlanner(desk);
    const { partnerOrgId, imports } = files;
    await plan([monthly(100)], ago(3));
    await change('POST', '/platform-bills', {
      partnerOrgId,
      deletions: [{ platformStationId: id, billYearMonth: ago(3) }],
    });
    await files.run('stations', '电站编号,户主姓名,变更起始账期', `W#1,买方,${NOW}`);
    const download = async (query: string) =>
      (await desk.send('Lin', 'GET', `/platform-bills?partnerOrgId=${partnerOrgId}&format=csv&${query}`))
        .text;
    const upload = async (file: string) => {
      const checked = await imports.check('kind=own-bills', file);
      expect(checked.questions).to.deep.equal([]);
      return { ...checked, outcomes: (await imports.rowsOf(checked.id)).map(({ outcome }) => outcome) };
    };
    for (const lang of ['en', 'zh'])
      expect((await upload(await download(`deleted=all&lang=${lang}`))).outcomes).to.deep.equal(
        Array(4).fill('UNCHANGED'),
      );
    const file = await download('lang=zh');
    await files.start(await upload(file.replace('100.00', '90.00')));
    expect((await bills()).map((bill) => `${bill.rent} ${bill.plan!.fromPlan}`)).to.deep.equal([
      '100.00 true',
      '100.00 true',
      '90.00 false',
    ]);
    const manual = readFileSync(new URL('../../docs/operations/releases/0.6.0.md', import.meta.url), 'utf8');
    const detached = await desk.world.store.many(plain(/```sql\n([^`]+from_plan[^`]+)```/.exec(manual)![1]!));
    expect(JSON.stringify(detached)).to.include(`"${NOW}"`).and.include('"90.00"');
  });

  it('PLN-9 an export from before a change of the plan restores its bills only after a question', async () => {
    const { plan, files } = await addPlanner(desk);
    const { partnerOrgId, imports } = files;
    await plan([monthly(100)]);
    const { text } = await desk.send('Lin', 'GET', `/platform-bills?partnerOrgId=${partnerOrgId}&format=csv`);
    await plan([monthly(120, `${NOW}-01`)]);
    const checked = await imports.check('kind=own-bills&answers=review', text);
    expect(await files.codesOf(checked)).to.deep.equal(['EXPORT_MAY_BE_OLD', 'EXPORT_MAY_BE_OLD']);
    const rowsAfter = async (answer: string) =>
      (await imports.checkAgain(checked.id, { answers: { EXPORT_MAY_BE_OLD: answer } })).rows;
    expect(await rowsAfter('skip')).to.include({ UNCHANGED: 2 });
    expect(await rowsAfter('take')).to.include({ CHANGED: 1, CREATED: 1 });
  });

  it('PLN-9 an old export reverses the edit or deletion of a bill only after a question', async () => {
    const { id, plan, files, change } = await addPlanner(desk);
    const { partnerOrgId, imports } = files;
    await plan([monthly(100)], ago(2));
    const { text } = await desk.send('Lin', 'GET', `/platform-bills?partnerOrgId=${partnerOrgId}&format=csv`);
    await files.start(await imports.check('kind=own-bills&answers=review', text.replace('100.00', '60.00')));
    await change('POST', '/platform-bills', {
      partnerOrgId,
      deletions: [{ platformStationId: id, billYearMonth: ago(1) }],
    });
    const checked = await imports.check('kind=own-bills&answers=review', text);
    expect(await files.codesOf(checked)).to.deep.equal(['EXPORT_MAY_BE_OLD', 'EXPORT_MAY_BE_OLD', null]);
  });
});
