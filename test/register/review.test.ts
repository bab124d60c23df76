/** The questions of a review about ID numbers, edited details and namesakes, through the operators' API. */
import { expect } from 'chai';
import { readDetail } from '../../src/domain/register/read-detail.ts';
import { StationDetail } from '../../src/store/entities/register.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { listStationsNamed } from '../../src/store/stations/named.ts';
import { NEW_PHONE, type RegisterWorld, startRegisterWorld } from './register-set-up.ts';

type Cells = Readonly<Record<string, string>>;

describe('register: the review of details', () => {
  let world: RegisterWorld;
  let serial = 100;
  before(async () => {
    world = await startRegisterWorld();
  });
  after(() => world?.stop());

  function newIdNumber(): string {
    const read = readDetail('idNumber', `990101700101${++serial}`);
    return 'value' in read ? read.value : expect.fail('no ID number');
  }
  function newRow() {
    const 身份证号 = newIdNumber();
    const 户主姓名 = `苗${String.fromCodePoint(0x5170 + serial).repeat(2)}`;
    return { 电站编号: `R-${serial}`, 户主姓名, 联系电话: `19900000${serial}`, 身份证号, 村: '东村' };
  }

  /** Each question is given as its code, its station and its field. */
  async function check(rows: readonly Cells[], answers: Cells = {}) {
    const file = [Object.keys(rows[0]!), ...rows.map(Object.values)].join('\n');
    let checked = await world.imports.check('kind=stations&answers=review', file);
    const listOpen = async () =>
      (await world.get(`/imports/${checked.id}/differences`)).items.filter(
        (one: Cells) => one.answer === null,
      );
    const asked: string[] = [];
    const given: Record<string, string> = {};
    for (let open = await listOpen(); open.length > 0; open = await listOpen()) {
      for (const { code, question, stationNo, field } of open) {
        asked.push(`${question} ${stationNo} ${field}`);
        const answer = answers[stationNo] ?? answers[question];
        if (answer !== undefined) given[code] = answer;
      }
      if (open.some(({ code }: Cells) => !(code! in given))) break;
      checked = await world.imports.checkAgain(checked.id, { answers: given });
    }
    return { ...checked, asked };
  }
  async function upload(rows: readonly Cells[], answers: Cells = {}): Promise<string[]> {
    const { id, asked } = await check(rows, answers);
    await world.imports.start(id, { reason: 'The new ledger' });
    return asked;
  }
  const idOf = async (row: Cells) => (await listStationsNamed(world.store, [row.电站编号!], []))[0]!.id;
  const pathOf = async (row: Cells) => `/own-stations/${await idOf(row)}`;
  const edit = async (row: Cells, values: object) =>
    world.send('li', `${await pathOf(row)}/register`, values);
  async function detailsOf(row: Cells) {
    const { body } = await world.send('li', `${await pathOf(row)}/register/reveal`);
    return { ...body, ...body.people[0] };
  }

  it('CHG-16 a changed ID number is a question without the whole numbers, and a new phone number is none', async () => {
    const row = newRow();
    expect([await upload([row]), await upload([{ ...row, 联系电话: NEW_PHONE }])]).to.deep.equal([[], []]);
    const changed = { ...row, 联系电话: NEW_PHONE, 身份证号: newIdNumber() };
    const { id, rows, asked } = await check([changed]);
    expect([rows.REFUSED, asked]).to.deep.equal([1, [`OTHER_ID_NUMBER ${row.电站编号} idNumber`]]);
    expect(JSON.stringify(await world.get(`/imports/${id}/differences`)))
      .to.contain(`****${changed.身份证号.slice(-4)}`)
      .and.not.contain('99010119700101');

    await upload([changed], { OTHER_ID_NUMBER: 'outdated' });
    expect((await check([changed])).asked).to.deep.equal([]);
    expect((await detailsOf(row)).idNumber).to.equal(row.身份证号);
    const corrected = { ...changed, 身份证号: newIdNumber() };
    await upload([corrected], { OTHER_ID_NUMBER: 'take' });
    expect(await detailsOf(row)).to.include({ idNumber: corrected.身份证号, phone: NEW_PHONE });
  });

  it('CHG-16 numbers that slid down a row are asked about, and left out together with the phone numbers', async () => {
    const rows = [newRow(), newRow(), newRow()];
    await upload(rows);
    const slid = rows.map((row, at) => {
      const { 联系电话, 身份证号 } = rows[at - 1] ?? row;
      return { ...row, 联系电话, 身份证号 };
    });
    expect(await upload(slid, { ID_NUMBER_OF_OTHER: 'outdated' })).to.deep.equal(
      rows.slice(1).map(({ 电站编号 }) => `ID_NUMBER_OF_OTHER ${电站编号} idNumber`),
    );
    for (const row of rows)
      expect(await detailsOf(row)).to.include({ phone: row.联系电话, idNumber: row.身份证号 });
  });

  it('CHG-16 one ID number for two new names is asked about once, and one owner may have two roofs', async () => {
    const first = newRow();
    const second = { ...newRow(), 身份证号: first.身份证号 };
    const answers = { [first.电站编号]: 'take', [second.电站编号]: 'outdated' };
    expect(await upload([first, second], answers)).to.have.length(2);
    expect([(await detailsOf(first)).idNumber, (await detailsOf(second)).idNumber]).to.deep.equal([
      first.身份证号,
      null,
    ]);
    expect((await check([first, second])).asked).to.deep.equal([]);
    const twice = newRow();
    expect((await check([twice, { ...twice, 电站编号: 'R-TWICE' }])).asked).to.deep.equal([]);
  });

  it('CHG-16 a list without names is compared by the stored names', async () => {
    const rows = [newRow(), newRow()];
    await upload(rows.map(({ 电站编号, 户主姓名 }) => ({ 电站编号, 户主姓名 })));
    const { asked } = await check(rows.map(({ 电站编号 }) => ({ 电站编号, 身份证号: rows[0]!.身份证号 })));
    expect(asked).to.deep.equal(rows.map(({ 电站编号 }) => `ID_NUMBER_OF_OTHER ${电站编号} idNumber`));
  });

  it('CHG-16 an heir does not get a neighbour’s ID number unasked', async () => {
    const [row, neighbour] = [newRow(), newRow()];
    await upload([row, neighbour]);
    const inherited = { ...row, 户主姓名: '黄志生', 联系电话: NEW_PHONE, 身份证号: neighbour.身份证号 };
    expect(
      await upload([inherited], { OTHER_OWNER: 'death', ID_NUMBER_OF_OTHER: 'outdated' }),
    ).to.have.length(2);
    const [{ id }] = (await world.get(`${await pathOf(row)}/household-events`)).events;
    await world.send('wang', `/household-events/${id}/approve`);
    expect(await detailsOf(row)).to.include({ ownerName: '黄志生', idNumber: null });
  });

  it('CHG-11 an ID number that another import has stored since the check is not replaced', async () => {
    const row = newRow();
    await upload([{ ...row, 身份证号: '' }]);
    const earlier = await check([{ ...row, 身份证号: newIdNumber() }]);
    await upload([row]);
    await world.imports.start(earlier.id);
    expect((await detailsOf(row)).idNumber).to.equal(row.身份证号);
  });

  for (const village of ['西村', null])
    it(`CHG-17 a ledger asks before it replaces the village ${village} that a clerk has entered`, async () => {
      const row = newRow();
      expect([await upload([{ ...row, 村: '南村' }]), await upload([row])]).to.deep.equal([[], []]);
      await edit(row, { village });
      const question = [`OTHER_DETAIL ${row.电站编号} village`];
      expect(await upload([row], { OTHER_DETAIL: 'outdated' })).to.deep.equal(question);
      expect([(await check([row])).asked, (await detailsOf(row)).village]).to.deep.equal([[], village]);
      expect(await upload([{ ...row, 村: '北村' }], { OTHER_DETAIL: 'take' })).to.deep.equal(question);
      expect((await detailsOf(row)).village).to.equal('北村');
    });

  it('CHG-17 a phone number that a clerk has entered is asked about, although the ledger’s was never stored', async () => {
    const row = newRow();
    await upload([{ ...row, 联系电话: '' }]);
    await edit(row, { phone: NEW_PHONE });
    expect((await check([row])).asked).to.deep.equal([`OTHER_DETAIL ${row.电站编号} phone`]);
  });

  it('CHG-17 a place of release 0.6.0 counts as edited', async () => {
    const row = newRow();
    await upload([row]);
    const place = alias(StationDetail);
    await world.store.change(
      sql`UPDATE ${place} SET ${place.editedFields} = NULL WHERE ${place.platformStationId} = ${await idOf(row)}`,
    );
    expect(await upload([{ ...row, 乡镇: '城关镇' }])).to.deep.equal([]);
    expect((await check([{ ...row, 村: '西村' }])).asked).to.deep.equal([
      `OTHER_DETAIL ${row.电站编号} village`,
    ]);
  });

  it('REG-4 an old preview does not replace the village that a clerk has entered', async () => {
    const row = newRow();
    await upload([row]);
    const { id } = await check([{ ...row, 村: '南村' }]);
    await edit(row, { village: '西村' });
    await world.imports.start(id);
    expect((await detailsOf(row)).village).to.equal('西村');
  });

  it('CHG-17 the rows of an owner who is out of date bring no details', async () => {
    const row = newRow();
    await upload([row]);
    const before = await detailsOf(row);
    const other = { ...newRow(), 电站编号: row.电站编号, 村: '西村', 地址: '河边', 合同编号: 'HT-9' };
    const { rows } = await check([other, { ...other, 户主姓名: '' }], { OTHER_OWNER: 'outdated' });
    expect(rows.CHANGED).to.equal(0);
    await upload([other], { OTHER_OWNER: 'outdated' });
    expect(await detailsOf(row)).to.deep.equal(before);
  });

  for (const [what, differing, isAsked] of [
    ['ID number, phone and village', ['身份证号', '联系电话', '村'], false],
    ['ID number', ['身份证号'], false],
    ['phone and village', ['联系电话', '村'], false],
    ['village', ['村'], true],
    ['phone', ['联系电话'], true],
  ] as const)
    it(`CHG-9 a namesake with the same lease and another ${what} is ${isAsked ? '' : 'not '}asked about`, async () => {
      const lease = { 起租日期: '2023-01-01', 租期: '20', 年租金: '1080' };
      const [row, other] = [newRow(), { ...newRow(), 村: '西村' }];
      await upload([{ ...row, ...lease }]);
      const { 电站编号 } = other;
      const details = Object.fromEntries(differing.map((heading) => [heading, other[heading]]));
      const { asked } = await check([{ 电站编号, 户主姓名: row.户主姓名, ...details, ...lease }]);
      expect(asked).to.deep.equal(isAsked ? [`NEW_NUMBER ${row.电站编号} platformStationNo`] : []);
    });

  it('CHG-9 a namesake with the stored phone number is asked about, whatever else differs', async () => {
    const [row, lease] = [newRow(), { 起租日期: '2023-01-01', 租期: '20', 年租金: '1080' }];
    await upload([{ ...row, ...lease }]);
    const { asked } = await check([
      { ...newRow(), 户主姓名: row.户主姓名, 联系电话: row.联系电话, 村: '西村', ...lease },
    ]);
    expect(asked).to.include(`NEW_NUMBER ${row.电站编号} platformStationNo`);
  });
});
