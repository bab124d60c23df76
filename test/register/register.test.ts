/** The household register through the operators' API: import, edit, changes of owner, undo and card approval. */

import { expect } from 'chai';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { readDetail } from '../../src/domain/register/read-detail.ts';
import { xlsxOf } from '../files/write-files.ts';
import { cardNo } from '../support/rows/payees.ts';
import {
  ADDRESS,
  ID,
  NEW_ID,
  NEW_PHONE,
  NOTE,
  PHONE,
  type RegisterWorld,
  startRegisterWorld,
  THIRD_PHONE,
} from './register-set-up.ts';

const FIRST = `孙庆梅 ${PHONE} ${ID}`;

describe('register: households', () => {
  let world: RegisterWorld;
  before(async () => {
    world = await startRegisterWorld();
  });
  after(() => world?.stop());

  it('REG-1 a ledger brings all details; a repeat and empty cells change nothing, and one cell changes one detail', async () => {
    const house = await world.makeHouse();
    expect(await house.reveal()).to.include({
      county: '青禾县',
      township: '城关镇',
      village: '东沟村',
      contractNo: 'HT-1',
      address: ADDRESS,
      note: NOTE,
    });
    expect(await house.people()).to.deep.equal([FIRST]);
    for (const cells of [{}, { 联系电话: '无', 村: '', 身份证号: '****6749', 地址: '****' }]) {
      const { rows, warnings } = await house.check(cells);
      expect([rows.UNCHANGED, warnings]).to.deep.equal([1, []]);
    }
    const { id, rows } = await house.upload({ 联系电话: NEW_PHONE });
    expect(rows.CHANGED).to.equal(1);
    expect((await world.imports.rowsOf(id))[0]!.changes).to.deep.equal({ phone: ['****1111', '****2222'] });
  });

  it('REG-1 a clerk edits and empties details; a wrong value or a stale owner changes nothing', async () => {
    const house = await world.makeHouse();
    await house.edit({ village: '西沟村', note: null, idNumber: '' });
    const refused = async (body: object) =>
      (await world.post('li', `${house.path}/register`, { village: '南村', ...body })).body.code;
    expect(await refused({ phone: '123' })).to.equal('INVALID_FIELD');
    expect(await refused({ owner: { ownerId: '0', ownerName: '黄志生' } })).to.equal('OWNER_CHANGED');
    expect(await house.reveal()).to.include({ village: '西沟村', note: null, address: ADDRESS });
    expect(await house.people()).to.deep.equal([`孙庆梅 ${PHONE}`]);
    expect((await world.post('li', '/own-stations/999/register', { village: '南村' })).status).to.equal(404);
  });

  it('REG-3 malformed values are reported, and the rest of their row is written', async () => {
    const house = await world.makeHouse({
      联系电话: PHONE.slice(1),
      身份证号: '9.90101E+17',
      手机: PHONE,
    });
    expect(house.imported.warnings.join())
      .to.contain('row 2')
      .and.contain('neither a mobile number')
      .and.contain('rounded by Excel');
    expect((await world.imports.rowsOf(house.imported.id))[0]).to.include({
      outcome: 'CREATED',
      code: 'DETAILS_LEFT_OUT',
    });
    expect([await house.people(), (await house.reveal()).village]).to.deep.equal([['孙庆梅'], '东沟村']);
  });

  it('REG-3 a valid ID number that ends in 000 is taken from a text cell, but not from a number or a rounded column', async () => {
    const endings = Array.from({ length: 90 }, (_, at) => `99010119${at + 10}10166000`);
    const [valid, invalid] = ['value', 'fault'].map((kind) =>
      endings.find((one) => kind in readDetail('idNumber', one)),
    ) as [string, string];
    const codesOf = async (name: string, ...cells: (string | number)[]) => {
      const rows = [...cells, ID, ID, NEW_ID].map((cell, at) => [`${name}-${at}`, cell]);
      const { id } = await world.imports.run(
        'kind=stations&answers=review',
        await xlsxOf([{ rows: [['电站编号', '身份证号'], ...rows] }]),
      );
      return (await world.imports.rowsOf(id)).slice(0, cells.length).map(({ code }) => code);
    };
    expect(await codesOf('A', valid, Number(valid))).to.deep.equal([null, 'DETAILS_LEFT_OUT']);
    expect(await codesOf('B', valid, invalid)).to.deep.equal(['DETAILS_LEFT_OUT', 'DETAILS_LEFT_OUT']);
  });

  it('REG-3 a long contract number is taken unless Excel has rounded it', async () => {
    const storedOf = async (name: string, ...cells: (string | number)[]) => {
      const { id } = await world.imports.run(
        'kind=stations&answers=review',
        await xlsxOf([
          { rows: [['电站编号', '合同编号'], ...cells.map((cell, at) => [`${name}-${at}`, cell])] },
        ]),
      );
      return (await world.imports.rowsOf(id)).map(({ code }) => code === null);
    };
    const [whole, round] = ['2024050100010011', '2024050100010010'];
    expect(await storedOf('C', round, Number(round), 202405010001, whole, whole)).to.deep.equal([
      true,
      false,
      true,
      true,
      true,
    ]);
    expect(await storedOf('D', round, round)).to.deep.equal([false, false]);
  });

  it('REG-15 REG-16 a credit code and the first of two phone numbers are stored, and found', async () => {
    const house = await world.makeHouse({
      身份证号: '91350100M000100Y43',
      联系电话: '14000001234（儿子）/19900005678',
    });
    expect([house.imported.warnings, await house.people()]).to.deep.equal([
      [],
      ['孙庆梅 14000001234 91350100M000100Y43'],
    ]);
    for (const text of ['91350100m000100y43', '140 0000 1234']) {
      const { items } = (await world.plane.ask('POST', '/own-station-searches', { text })).body;
      expect(
        items.map((one: { platformStationId: string }) => one.platformStationId),
        text,
      ).to.deep.equal([house.id]);
    }
  });

  it('REG-3 a formula in a ledger replaces no detail, and the preview names the cause', async () => {
    const house = await world.makeHouse();
    const checked = await house.upload({ 合同编号: '=VLOOKUP(A2;B:C;2;0)', 村: "'=B2" });
    expect(checked.warnings.filter((warning) => warning.includes('has a formula'))).to.have.length(2);
    expect(await house.reveal()).to.include({ contractNo: 'HT-1', village: '东沟村' });
  });

  it('REG-16 further phone numbers join the note once, and no receipt shows them', async () => {
    const 联系电话 = '19900001111 19900005678，0531-88886666';
    const house = await world.makeHouse({ 联系电话 });
    const noted = `${NOTE}; 其他电话 / Other phone: 19900005678 053188886666`;
    expect((await house.reveal()).note).to.equal(noted);
    expect(JSON.stringify(await world.imports.rowsOf(house.imported.id))).to.not.include('19900005678');
    for (const 备注 of [NOTE, '', noted])
      expect((await house.check({ 联系电话, 备注 })).rows, 备注).to.include({ UNCHANGED: 1 });
    await house.edit({ note: '只收现金' });
    await house.upload({ 联系电话: '19900001111/19900007777', 备注: '' });
    expect((await house.reveal()).note).to.equal('只收现金; 其他电话 / Other phone: 19900007777');
    await house.edit({ phone: '19900002222、19900008888', note: '' });
    expect((await house.reveal()).note).to.equal('其他电话 / Other phone: 19900008888');
  });

  for (const cell of ['9.90101E+17', '990101198410166000', '990101********6749'])
    it(`CHG-3 a corrected name beside the unreadable ID number ${cell} needs a second clerk`, async () => {
      const house = await world.makeHouse();
      await house.upload({ 户主姓名: '黄志生', 身份证号: cell }, { OTHER_OWNER: 'spelling' });
      expect(await house.people()).to.deep.equal([FIRST]);
      const { events } = await world.get(`${house.path}/household-events`);
      expect(events).to.containSubset([{ status: 'WAITING', happening: { kind: 'NAME_CORRECTED' } }]);
    });

  it('REG-3 a person can assign an unknown heading to a column of the register', async () => {
    const house = await world.makeHouse({ 联系电话: '', 身份证号: '' });
    const { id } = await house.check({ 联系电话: '', 身份证号: '', 机主号码: NEW_PHONE });
    await world.imports.checkAgain(id, { columns: [{ heading: '机主号码', name: 'phone' }] });
    await world.imports.start(id);
    expect(await house.people()).to.deep.equal([`孙庆梅 ${NEW_PHONE}`]);
  });

  it('REG-2 a buyer gets the row’s new numbers, but not the seller’s that were left in it', async () => {
    const house = await world.makeHouse();
    const { id, warnings } = await house.upload({
      户主姓名: '黄志生',
      变更起始账期: '2026-05',
      身份证号: NEW_ID,
    });
    expect(warnings.join()).to.contain('another owner');
    expect(await house.people()).to.deep.equal([`黄志生 ${NEW_ID}`, FIRST]);
    await world.undo(id);
    expect(await house.people()).to.deep.equal([FIRST, '黄志生']);
  });

  it('REG-2 an heir does not get the numbers, although the ownership period continues', async () => {
    const house = await world.makeHouse();
    const { body } = await world.send('li', `${house.path}/household-events`, {
      happening: { kind: 'DIED', newOwner: '孙小梅' },
    });
    await world.send('wang', `/household-events/${body.id}/approve`);
    expect(await house.people()).to.deep.equal(['孙小梅', FIRST]);
    expect((await house.reveal()).address).to.equal(ADDRESS);
  });

  for (const [answer, decision, people] of [
    ['sale:2026-05', 'approve', [`黄志生 ${NEW_PHONE}`, FIRST]],
    ['death', 'approve', [`黄志生 ${NEW_PHONE}`, FIRST]],
    ['death', 'reject', [FIRST]],
  ] as const)
    it(`REG-2 REG-8 the numbers of a reviewed row wait with its event: ${answer}, ${decision}`, async () => {
      const house = await world.makeHouse();
      const { warnings } = await house.upload(
        { 户主姓名: '黄志生', 联系电话: NEW_PHONE },
        { OTHER_OWNER: answer },
      );
      expect(warnings.join()).to.contain('“ID number” is stored for another owner');
      expect((await house.people())[0]).to.equal(FIRST);
      const [{ id }] = (await world.get(`${house.path}/household-events`)).events;
      const { phones } = (await world.send('wang', `/household-events/${id}/phone-reveals`)).body;
      expect(phones.map(({ phone }: { phone: string }) => phone)).to.deep.equal([PHONE, NEW_PHONE]);
      await world.send('wang', `/household-events/${id}/${decision}`);
      expect(await house.people()).to.deep.equal(people);
    });

  it('REG-2 REG-6 a spelling correction in a reviewed ledger keeps the numbers, and can be undone', async () => {
    const house = await world.makeHouse();
    const { id, warnings } = await house.upload(
      { 户主姓名: '孙青美', 联系电话: NEW_PHONE },
      { OTHER_OWNER: 'spelling' },
    );
    expect([warnings, await house.people()]).to.deep.equal([[], [`孙青美 ${NEW_PHONE} ${ID}`]]);
    await world.undo(id);
    expect(await house.people()).to.deep.equal([FIRST]);
  });

  it('REG-2 a name that is typed over has no numbers, and the seller has them again once the sale is recorded', async () => {
    const house = await world.makeHouse();
    await house.changeOwner({ action: 'CORRECT', householdName: '黄志生' });
    expect(await house.people()).to.deep.equal(['黄志生', FIRST]);
    await house.changeOwner({
      action: 'NEW',
      fromMonth: '2026-05',
      householdName: '黄志生',
      formerName: '孙庆梅',
    });
    await house.edit({ phone: NEW_PHONE });
    expect(await house.people()).to.deep.equal([`黄志生 ${NEW_PHONE}`, FIRST]);
    await house.changeOwner({ action: 'TAKE_BACK', period: '2026-05' });
    expect((await house.people())[0]).to.equal(FIRST);
  });

  it('REG-2 a corrected spelling keeps the numbers, and a correction to another name does not', async () => {
    const house = await world.makeHouse();
    await house.changeOwner({ action: 'CORRECT', householdName: '孙庆美' });
    expect(await house.people()).to.deep.equal([`孙庆美 ${PHONE} ${ID}`]);
    await house.changeOwner({ action: 'CORRECT', householdName: '黄志生' });
    expect((await house.people())[0]).to.equal('黄志生');
  });

  it('REG-4 neither an old ledger nor an old preview replaces the number that a clerk has entered', async () => {
    const house = await world.makeHouse();
    const preview = await house.check({ 联系电话: THIRD_PHONE });
    await house.edit({ phone: NEW_PHONE });
    expect((await house.upload()).warnings.join()).to.contain('a clerk has replaced');
    await world.imports.start(preview.id);
    expect((await world.imports.rowsOf(preview.id))[0]!.message).to.contain('changed since the check');
    expect(await house.people()).to.deep.equal([`孙庆梅 ${NEW_PHONE} ${ID}`]);
  });

  it('REG-6 imports are undone newest first, and a new station is withdrawn with its details', async () => {
    const house = await world.makeHouse();
    const before = await house.reveal();
    const second = await house.upload({ 联系电话: NEW_PHONE, 村: '西沟村', 地址: '河边' });
    const third = await house.upload({ 联系电话: THIRD_PHONE, 村: '西沟村', 地址: '河边' });
    expect((await world.previewUndo(second.id)).rows.REFUSED).to.equal(1);
    await world.undo(third.id);
    await world.undo(second.id);
    expect(await house.reveal()).to.deep.equal(before);
    await world.undo(house.imported.id);
    const noDetails = { 联系电话: '', 身份证号: '', 村: '', 地址: '', 备注: '' };
    const again = await world.makeHouse({ 我方电站ID: house.id, ...noDetails });
    expect(await again.reveal()).to.include({ village: null, hasPrivateValues: false });
  });

  it('REG-8 the approver of a card, an import or an event sees each change since the last approved card', async () => {
    const house = await world.makeHouse();
    const card = (serial: number) => ({ holder: '孙庆梅', accountNo: cardNo(serial), bankName: '农业银行' });
    const shown = async (path: string, body: object = {}) => {
      const [{ phone, isChanged, changes }] = (await world.send('wang', path, body)).body.phones;
      return [
        phone,
        isChanged,
        ...changes.map((one: Record<string, string>) => `${one.before} ${one.after} ${one.enteredBy}`),
      ];
    };
    const { id } = (await world.send('li', `${house.path}/payees`, card(1))).body;
    expect((await shown('/payee-phone-reveals', { accountIds: [id] })).slice(0, 2)).to.deep.equal([
      PHONE,
      false,
    ]);
    await world.send('wang', `/bank-accounts/${id}/approve`, { acceptedWarnings: ACCOUNT_WARNINGS });
    await house.edit({ phone: NEW_PHONE });
    await house.changeOwner({ action: 'CORRECT', householdName: '孙庆美' });
    await world.send('zhao', `${house.path}/register`, { phone: THIRD_PHONE });
    const expected = [THIRD_PHONE, true, `${PHONE} ${NEW_PHONE} li`, `${NEW_PHONE} ${THIRD_PHONE} zhao`];

    const imported = await house.upload({
      户主姓名: '孙庆美',
      收款户名: '孙庆美',
      收款账号: cardNo(2),
      开户行: '农业银行',
    });
    expect(await shown('/payee-phone-reveals', { importId: imported.id })).to.deep.equal(expected);
    const event = await world.send('li', `${house.path}/household-events`, {
      happening: { kind: 'CARD_CLOSED' },
      card: card(3),
    });
    const ofEvent = `/household-events/${event.body.id}/phone-reveals`;
    expect(await shown(ofEvent)).to.deep.equal(expected);
    await house.erase();
    expect(await shown(ofEvent)).to.deep.equal([
      null,
      true,
      '****1111 ****2222 li',
      '****2222 ****3333 zhao',
      '****3333 null li',
    ]);
  });
});
