/** Search, filters and the exports with personal details, through the API. */
import { expect } from 'chai';
import { writeJournal } from '../../src/actions/bank/write-journal.ts';
import { type Company, type Desk, openDesk } from '../payments/audit/company-set-up.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { cardNo } from '../support/rows/payees.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';
import { cellsOfCsv, ID_NUMBER, OTHER_ID_NUMBER, PHONE } from './ledger-set-up.ts';

describe('stations: finding and exporting households', () => {
  const CARD = cardNo(9001);
  let desk: Desk;
  let company: Company;
  let viewer: RequestInit;
  const enter = async (own: Company, no: number, details: object) =>
    own.change('POST', `/own-stations/${(await own.mappingOf(no)).platformStationId}/register`, details);
  const audited = async (action: string) => (await desk.get(`/operations?action=${action}`)).items;
  const endsOf = (found: readonly { platformStationNo: string | null }[]) =>
    found.map((one) => one.platformStationNo!.at(-1)).join();

  before(async () => {
    desk = await openDesk();
    viewer = { headers: signedInAs(ADMIN_TOKEN, await addUser(desk.world.store, 'Vera', ['viewer'])) };
    company = await desk.addCompany();
    await company.files.runAnswering(
      { OTHER_OWNER: 'spelling' },
      'stations',
      '电站编号,户主姓名',
      'W#1,阿依古丽·买买提',
      'W#2,王　芳',
      'W#3,Ma Xiu Lan',
    );
    await ask(desk.world, '/own-stations', { platformStationNo: 'ALONE4', householdName: '独孤 明' });
    await ask(desk.world, '/own-stations', { platformStationNo: 'ALONE5', householdName: '尉迟兰（一组）' });
    await enter(company, 1, {
      phone: PHONE,
      idNumber: ID_NUMBER,
      township: '杏花镇',
      village: '东村',
      address: '东街1号',
    });
    await enter(company, 2, { township: '杏花镇', village: '西村' });
    await enter(company, 3, { township: '柳林镇', village: '东村' });
    await company.givePayee(2, 'Wang', { holder: '贺小军', accountNo: CARD });
  });
  after(() => desk.world.close());

  it('REG-12 both searches find whole numbers, cardholders, and names with any spaces, dots and brackets', async () => {
    const textsByStation = {
      1: [
        PHONE,
        '+86 199-0000-1234',
        `电话${PHONE}`,
        ID_NUMBER.toLowerCase(),
        '阿依古丽买买提',
        '阿依古丽.买买提',
        '阿依古丽买',
      ],
      2: [CARD, CARD.replace(/\d{4}/g, '$& '), '贺小军', '贺 小军', '王芳'],
      3: ['maxiulan', 'MA.XIULAN'],
      4: ['独孤明', 'ALONE4'],
      5: ['尉迟兰(一组)', '尉迟兰（一组）', '尉迟兰 (一组)', '尉迟兰一组', '尉迟兰'],
      '': [PHONE.slice(0, -1), CARD.slice(-8), '王芬', '%', '..'],
    };
    for (const [expected, texts] of Object.entries(textsByStation))
      for (const text of texts) {
        const { stations, unmappedStations = [] } = await ask(desk.world, '/search', { text });
        const { items } = await ask(desk.world, '/own-station-searches', { text });
        expect([endsOf([...stations, ...unmappedStations]), endsOf(items)], text).to.deep.equal([
          expected,
          expected,
        ]);
        for (const secret of [PHONE, ID_NUMBER, CARD])
          expect(JSON.stringify([stations, items])).not.to.contain(secret);
      }
    expect((await desk.get(`/own-stations?search=${PHONE}`)).items).to.deep.equal([]);
  });

  it('REG-13 households are filtered by township and village', async () => {
    const listed = async (query: string) =>
      (await desk.get(`/own-stations?${query}`)).items.map((one) => `${one.township}${one.village}`);
    expect(await listed('township=杏花镇')).to.have.members(['杏花镇东村', '杏花镇西村']);
    expect(await listed('village=东村')).to.have.members(['杏花镇东村', '柳林镇东村']);
    expect(await listed('township=柳林镇&village=西村')).to.deep.equal([]);
    expect(
      endsOf((await ask(desk.world, '/own-station-searches', { text: 'W', village: '西村' })).items),
    ).to.equal('2');
    expect(await desk.get('/household-places?township=柳林镇')).to.deep.equal({
      townships: ['柳林镇', '杏花镇'],
      villages: ['东村'],
    });
  });

  it('REG-10 the ledger is whole for a clerk, masked for a viewer, and audited for both', async () => {
    const path = '/household-ledger?format=csv&township=杏花镇&masked=false';
    const whole = (await desk.send('Lin', 'GET', path)).text;
    const masked = (await desk.world.plane.ask('GET', path, undefined, viewer)).text;
    const entries = await audited('LEDGER_EXPORT');
    for (const secret of [PHONE, ID_NUMBER, '东街1号']) {
      expect(whole).to.contain(secret);
      expect(masked + JSON.stringify(entries)).not.to.contain(secret);
    }
    expect(masked).to.contain('阿依古丽·买买提,****1234');
    expect(whole)
      .to.contain(`贺小军 ****${CARD.slice(-4)}`)
      .and.not.contain(CARD)
      .and.not.contain('柳林镇');
    expect(entries).to.containSubset([
      { actor: 'Vera', after: { isMasked: true } },
      { actor: 'Lin', after: { isMasked: false } },
    ]);
  });

  it('REG-14 the tax list gives a seller and a buyer their own ID numbers, only for a clerk, and is audited', async () => {
    const own = await desk.addCompany();
    const sellersId = '990101196501010011';
    await enter(own, 1, { idNumber: sellersId });
    await own.receive(7, { 1: [100] });
    await own.pay(await own.submit(7));
    await own.files.run('stations', '电站编号,户主姓名,变更起始账期', `W#1,买方,${monthOf(8)}`);
    await enter(own, 1, { idNumber: OTHER_ID_NUMBER });
    await own.receive(8, { 1: [90] });
    await own.pay(await own.submit(8));
    await writeJournal(desk.world.store, []);
    const path = '/payment-journal/tax-list?format=csv&month=2025-09';
    const [, ...rows] = cellsOfCsv((await desk.send('Lin', 'GET', path)).text);
    expect(rows.map((row) => row.slice(3, 7))).to.have.deep.members([
      ['户主1', sellersId, '1', '100.00'],
      ['买方', OTHER_ID_NUMBER, '1', '90.00'],
    ]);
    expect((await desk.world.plane.ask('GET', path, undefined, viewer)).status).to.equal(403);
    expect((await audited('TAX_LIST_EXPORT')).map(({ actor, target }) => [actor, target])).to.deep.equal([
      ['Lin', '2025'],
    ]);
  });
});
