/** A partner's file with one row for a quarter, from the upload to the payment. Our rent is 100 a month from July. */
import { expect } from 'chai';
import { sql } from '../../src/store/statement.ts';
import { type Office, openOffice, QUARTERLY } from '../owed/decisions-set-up.ts';
import { importsOn } from '../support/api/imports.ts';
import { Partners } from '../support/database/tables.ts';

const HEADINGS = '电站编号,结算期间,租金金额';
const quarter = (rent: number) => `${HEADINGS}\nROOF,2025年第三季度,${rent}`;
const SPLIT = { answers: { SPLIT_PERIOD: 'split' } };

describe('importing a bill for several months', () => {
  let office: Office;
  let imports: ReturnType<typeof importsOn>;
  before(async () => {
    office = await openOffice();
    imports = importsOn(office.world.plane, office.world.engine);
  });
  after(() => office.world.close());
  afterEach(() => office.inspect());

  async function addRoof(terms: object = {}, hasOurBills = true) {
    const home = await office.addHome(terms);
    if (hasOurBills) await home.setOurRents({ 7: 100, 8: 100, 9: 100 });
    const upload = (file: string) =>
      imports.check(
        `kind=bills&partner=${home.partnerOrgId}`,
        file.replaceAll('ROOF', home.mapping.partnerStationNo),
      );
    const preview = async (file: string) => imports.checkAgain((await upload(file)).id, SPLIT);
    return {
      ...home,
      upload,
      preview,
      /** @returns for each row, its code or else its outcome */
      async run(file: string) {
        const { id, rows } = await preview(file);
        if (rows.CREATED + rows.CHANGED > 0) expect((await imports.start(id)).state).to.equal('DONE');
        await office.drain();
        return (await imports.rowsOf(id)).map(({ code, outcome }) => code ?? outcome);
      },
      async rents() {
        const { items } = await office.get(`/partner-bills?partnerOrgId=${home.partnerOrgId}`);
        return items.toReversed().map(({ rent }) => Number(rent));
      },
    };
  }

  it('IMP-60 IMP-63 an import asks, shows the split, and can be undone', async () => {
    const roof = await addRoof();
    const plain = await roof.upload(quarter(325).replace('结算期间', '账期'));
    expect(plain.refusals).to.deep.equal([{ code: 'SPLIT_PERIOD', rows: 1 }]);
    expect((await imports.checkAgain(plain.id, SPLIT)).rows.CREATED).to.equal(1);

    const asking = await roof.upload(quarter(325));
    expect(asking.refusals).to.deep.equal([{ code: 'SPLIT_PERIOD', rows: 1 }]);
    const { id, months } = await imports.checkAgain(asking.id, SPLIT);
    expect(months.map(({ amount }) => amount)).to.deep.equal(['108.33', '108.33', '108.34']);
    expect((await imports.rowsOf(id))[0]).to.deep.include({
      amount: '325.00',
      changes: { '2025-07': [null, '108.33'], '2025-08': [null, '108.33'], '2025-09': [null, '108.34'] },
    });
    await imports.start(id);
    await office.drain();
    expect(await roof.rents()).to.deep.equal([108.33, 108.33, 108.34]);
    const undo = await imports.drain(await office.world.plane.ask('POST', `/imports/${id}/undo`, {}));
    await imports.start(undo.id, { reason: 'Wrong file' });
    expect(await roof.rents()).to.deep.equal([]);
  });

  it('IMP-62 the same file changes nothing, and a correction is taken until a month is ordered', async () => {
    const roof = await addRoof();
    await roof.push({ 7: [100, null] });
    expect(await roof.run(quarter(330))).to.deep.equal(['CHANGED']);
    expect(await roof.run(quarter(300))).to.deep.equal(['CHANGED']);
    await roof.setOurRents({ 9: 40 });
    await roof.judge([7, 8, 9]);
    expect(await roof.run(quarter(300))).to.deep.equal(['PERIOD_IS_BILLED']);
    const sameAndCorrected = async () => [
      ...(await roof.run(quarter(300))),
      ...(await roof.run(quarter(240))),
    ];
    const order = await roof.order(7);
    expect(await sameAndCorrected()).to.deep.equal(['PERIOD_IS_BILLED', 'PERIOD_IS_IN_ORDER']);
    await roof.confirm(order);
    expect(await sameAndCorrected()).to.deep.equal(['PERIOD_IS_BILLED', 'PERIOD_IS_PAID']);
    expect(await roof.states()).to.deep.equal(['PAID', 100, 100]);
  });

  it('IMP-62 a row is refused whole if one of its months has a bill with a higher version', async () => {
    const roof = await addRoof();
    await office.world.store.change(
      sql`UPDATE ${Partners} SET ${Partners.versioned} = 1 WHERE ${Partners.partnerOrgId} = ${roof.partnerOrgId}`,
    );
    const headings = '电站编号,账期,租金金额,版本';
    expect(await roof.run(`${headings}\nROOF,2025-08,90,5`)).to.deep.equal(['CREATED']);
    expect(await roof.run(`${headings}\nROOF,2025Q3,300,4`)).to.deep.equal(['PERIOD_HAS_NEWER_BILL']);
    expect(await roof.rents()).to.deep.equal([90]);
  });

  it('IMP-63 nothing is imported if the split has changed since the preview', async () => {
    const roof = await addRoof();
    const { id } = await roof.preview(quarter(300));
    await roof.setOurRents({ 7: 50 });
    expect((await imports.start(id)).refusal?.code).to.equal('CHANGED_MEANWHILE');
    expect(await roof.rents()).to.deep.equal([]);
  });

  it('IMP-62 IMP-63 each row keeps its receipt among monthly, overlapping and faulty rows', async () => {
    const roof = await addRoof();
    const rows = [
      'ROOF,2025Q1,300',
      'ROOF,2025-02,7',
      'nowhere,2025Q3,1',
      'ROOF,2025Q3,300',
      'ROOF,2025Q2,x',
      'ROOF,2025-10,9',
    ];
    expect(await roof.run([HEADINGS, ...rows].join('\n'))).to.deep.equal([
      'PERIOD_OVERLAPS',
      'CREATED',
      'UNKNOWN_STATION',
      'CREATED',
      'INVALID_FIELD',
      'CREATED',
    ]);
    expect(await roof.rents()).to.deep.equal([7, 100, 100, 100, 9]);
  });

  it('IMP-63 no month of a row is written if the push would refuse one of them', async () => {
    const roof = await addRoof();
    const { partnerOrgId, mapping } = roof;
    const renumbering = `partnerStationNo,newStationNo,changeFromMonth\n${mapping.partnerStationNo},NEW-1,2025-09`;
    expect((await imports.run(`kind=mappings&partner=${partnerOrgId}`, renumbering)).rows.CHANGED).to.equal(
      1,
    );
    expect(await roof.run(`${quarter(300)}\nROOF,2025-06,5`)).to.deep.equal(['UNKNOWN_STATION', 'CREATED']);
    expect(await roof.rents()).to.deep.equal([5]);
  });

  it('IMP-61 IMP-62 a year is split over the lease, but not if the lease began before our books', async () => {
    const leasedFrom = async (firstDay: string) => {
      const roof = await addRoof({}, false);
      await roof.changeMapping({ activeFromMonth: '2025-09' });
      const rows = [{ firstDay, lastDay: '2025-11-15', unit: 'MONTH', price: '100' }];
      const plan = { rows, billFromMonth: '2025-09', reason: 'Contract' };
      const saved = await office.world.plane.ask(
        'POST',
        `/own-stations/${roof.platformStationId}/rent-plan`,
        plan,
      );
      expect(saved.status, saved.text).to.equal(200);
      return [await roof.run(`${HEADINGS}\nROOF,2025年度,200`), await roof.rents()];
    };
    expect(await leasedFrom('2025-09-16')).to.deep.equal([['CREATED'], [50, 100, 50]]);
    expect(await leasedFrom('2025-08-01')).to.deep.equal([['PERIOD_LACKS_OUR_BILL'], []]);
  });

  it('IMP-60 IMP-61 a quarter in the title is split across a sale, and each owner is paid their months', async () => {
    const roof = await addRoof();
    await roof.sell(8);
    const naming = (name: string) => `2025年第三季度租金账单\n电站编号,户主,租金\nROOF,${name},300`;
    expect(await roof.run(naming('别人'))).to.deep.equal(['OTHER_HOUSEHOLD']);
    expect(await roof.run(naming('买方'))).to.deep.equal(['CREATED']);
    await roof.judge([7, 8, 9]);
    await roof.pay();
    expect(await roof.received()).to.deep.equal([100, 200]);
  });

  it('IMP-61 a proposal is paid with the last month', async () => {
    const roof = await addRoof(QUARTERLY);
    expect(await roof.run(`${HEADINGS},拟付租金\nROOF,2025Q3,300,280`)).to.deep.equal(['PERIOD_PROPOSAL']);
    await roof.judge([7, 8, 9]);
    expect(await roof.states()).to.deep.equal(['SETTLED', 'SETTLED', 280]);
  });
});
