/** The register's private values: masks, audit, erasure and keys. */

import { createSecretKey, randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { giveUpKeys } from '../../src/actions/secrets/give-up-keys.ts';
import { rotateKey } from '../../src/actions/secrets/rotate-key.ts';
import { listRequests } from '../../src/store/imports/import-secrets.ts';
import { listRegisters, listStationsWithNumber } from '../../src/store/register/registers.ts';
import { findInDatabase } from '../secrets/find-numbers.ts';
import { storeAddressesAndNotesInClear, storeImportInClear } from '../secrets/without-key.ts';
import { TEST_KEYS } from '../support/rows/payees.ts';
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

const NEW_KEY = { name: 'newer', key: createSecretKey(randomBytes(32)) };

describe('register: private values', () => {
  let world: RegisterWorld;
  beforeEach(async () => {
    world = await startRegisterWorld();
  });
  afterEach(() => world?.stop());
  const rotate = async () =>
    expect(await rotateKey(world.store, () => {})).to.deep.include({ isSettled: true, failures: [] });

  it('REG-5 no table has a private value, a viewer gets masks, and each reveal is audited', async () => {
    const house = await world.makeHouse();
    const { id } = await house.upload({ 联系电话: NEW_PHONE, 地址: `${ADDRESS}后院`, 备注: `${NOTE}再进` });
    await world.previewUndo(id);
    await house.check({ 联系电话: THIRD_PHONE, 村: PHONE });
    await house.check({ 户主姓名: '孙,庆梅' });
    await house.edit({ idNumber: NEW_ID, reason: `已致电 ${PHONE}` });
    expect(
      await findInDatabase(world.store, [PHONE, NEW_PHONE, THIRD_PHONE, ID, NEW_ID, ADDRESS, NOTE]),
    ).to.deep.equal([]);

    expect(await world.get(`${house.path}/register`)).to.nested.include({
      address: '****',
      note: '****',
      'people[0].phone': '****2222',
      'people[0].idNumber': '****3633',
    });
    for (const path of [
      ...['', '/reveal', '/erase'].map((end) => `${house.path}/register${end}`),
      '/payee-phone-reveals',
    ])
      for (const person of ['viewer', 'operator'] as const)
        expect((await world.post(person, path)).status, path).to.equal(403);
    await house.reveal();
    expect((await world.get('/operations')).items[0]).to.include({
      action: 'REGISTER_REVEAL',
      actor: 'li',
      target: house.id,
    });
  });

  it('REG-7 an erasure covers former values and spellings, names the uploads, and outlasts an undo and the next upload', async () => {
    const house = await world.makeHouse();
    const other = await world.makeHouse({ 户主姓名: '黄志生', 身份证号: NEW_ID });
    const uploads = [
      house.imported,
      await house.upload(),
      await house.upload({ 联系电话: NEW_PHONE }),
      await house.check(),
      await house.check({ 联系电话: '', 身份证号: '', 地址: '', 备注: '', 机主号码: PHONE }),
    ];
    await house.changeOwner({ action: 'CORRECT', householdName: '孙庆美' });
    const answer = await house.erase({ fields: ['phone', 'idNumber', 'address', 'note'] });
    expect(answer.uploads.map(({ id }: { id: string }) => id)).to.have.members(uploads.map(({ id }) => id));
    for (const { id } of uploads) await world.send('admin-token', `/imports/${id}/file/removal`);
    expect(await world.get(`${house.path}/register/uploads`)).to.deep.equal({ uploads: [] });
    const [unwritten] = await listRequests(world.store, uploads[3]!.id, { afterRowNo: 0, limit: 1 });
    expect(unwritten).to.have.deep.nested.property('requested.details.privateCells', {});

    await world.undo(uploads[2]!.id);
    expect((await house.upload({ 户主姓名: '孙庆美' })).warnings.join()).to.contain('was erased');
    const { versions } = (await listRegisters(world.store, [house.id])).get(house.id)!;
    expect(versions.flatMap(({ value }) => value ?? [])).to.deep.equal([]);
    expect(await listStationsWithNumber(world.store, PHONE)).to.deep.equal([other.id]);
  });

  it('REG-5 values, the search and a waiting preview survive a key rotation', async () => {
    const house = await world.makeHouse();
    const preview = await house.check({ 联系电话: NEW_PHONE });
    world.store.secretKeys = [NEW_KEY, ...TEST_KEYS];
    expect(await listStationsWithNumber(world.store, ID)).to.deep.equal([house.id]);
    await rotate();
    world.store.secretKeys = [NEW_KEY];
    await world.imports.start(preview.id);
    expect(await listStationsWithNumber(world.store, ID)).to.deep.equal([house.id]);
    expect(await listStationsWithNumber(world.store, PHONE)).to.deep.equal([]);
    expect(await house.people()).to.deep.equal([`孙庆梅 ${NEW_PHONE} ${ID}`]);
  });

  it('REG-9 values of a lost key are empty until the ledger is imported again or the key is found', async () => {
    const [house, other] = [await world.makeHouse(), await world.makeHouse()];
    const before = await house.reveal();
    world.store.secretKeys = [NEW_KEY];
    expect(await world.get(`${house.path}/register`), 'SEC-7').to.nested.include({
      'people[0].phone': '****1111',
    });
    await giveUpKeys(world.store, null);
    expect(await house.people()).to.deep.equal(['孙庆梅']);
    await house.upload();
    expect(await house.reveal()).to.deep.equal(before);
    world.store.secretKeys = [NEW_KEY, ...TEST_KEYS];
    await rotate();
    expect(await other.reveal()).to.deep.equal(before);
  });

  it('REG-9 SEC-12 an address that was stored without a key opens, and the command encrypts it, also in a waiting preview', async () => {
    const house = await world.makeHouse();
    const moved = '杨柳巷三号院';
    const preview = await house.check({ 地址: moved });
    await storeAddressesAndNotesInClear(world.store);
    await storeImportInClear(world.store, preview.id);
    expect(await findInDatabase(world.store, [moved])).to.include('mapping_import_row.requested');
    expect(await findInDatabase(world.store, [ADDRESS])).not.to.deep.equal([]);
    expect(await house.reveal()).to.include({ address: ADDRESS, note: NOTE });
    await rotate();
    expect(await findInDatabase(world.store, [ADDRESS, NOTE, moved])).to.deep.equal([]);
    expect((await house.reveal()).address).to.equal(ADDRESS);
    await world.imports.start(preview.id);
    expect((await house.reveal()).address).to.equal(moved);
  });
});
