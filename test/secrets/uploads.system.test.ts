/** Uploaded files: their downloads by role, their storage, their removal, and the move to a new key. */

import { createSecretKey, randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { openTarget, sealTarget } from '../../src/actions/events/callback-target.ts';
import { rotateKey } from '../../src/actions/secrets/rotate-key.ts';
import type { UserRole } from '../../src/domain/users/user-role.ts';
import { fingerprintOf, openNumber } from '../../src/store/payees/account-numbers.ts';
import { openSecret, type SecretKey, sealSecret } from '../../src/store/secret-box.ts';
import { ACCOUNT_NUMBERS, CALLBACK_TARGETS, SIGNING_SECRETS } from '../../src/store/secrets/stored-texts.ts';
import type { Store } from '../../src/store/store.ts';
import { xlsxOf } from '../files/write-files.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import type { TestStore } from '../support/database/database.ts';
import { Callbacks, Credentials, ImportRows, Imports, PaymentFailures } from '../support/database/tables.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { changeRow, insertRow, makePartner } from '../support/rows/factory.ts';
import { cardNo } from '../support/rows/payees.ts';
import { findInDatabase, findNumbers, firstTexts } from './find-numbers.ts';
import { storeImportInClear } from './without-key.ts';

const keyNamed = (name: string): SecretKey => ({ name, key: createSecretKey(randomBytes(32)) });
const [OLD, NEW] = [keyNamed('old'), keyNamed('new')];
const CARD = cardNo(1);
const ID = '37142519650312567X';
const ADDRESS = '东街五号院西屋';
const PRIVATE = [CARD, ID, ADDRESS];

describe('secrets: uploaded files', () => {
  let testStore: TestStore;
  let store: Store;
  let plane: ControlPlane;
  let imports: ReturnType<typeof importsOn>;
  const users = new Map<UserRole, Record<string, string>>();

  beforeEach(async () => {
    testStore = await openToyStore();
    store = testStore.store;
    store.secretKeys = [OLD];
    const { engine } = makeEngine(store);
    plane = await startControlPlane({ engine });
    imports = importsOn(plane, engine);
    for (const role of ['viewer', 'clerk', 'operator', 'admin'] as const)
      users.set(role, signedInAs(ADMIN_TOKEN, await addUser(store, role, [role])));
  });
  afterEach(async () => {
    await plane.close();
    await testStore.drop();
  });

  async function get(role: UserRole, path: string) {
    const response = await fetch(`${plane.url}/admin/api/v1${path}`, { headers: users.get(role)! });
    const bytes = Buffer.from(await response.arrayBuffer());
    return { status: response.status, bytes, text: String(bytes) };
  }
  const post = (role: UserRole, path: string, body: object) =>
    plane.ask('POST', path, body, { headers: users.get(role)! });
  const auditOf = async (action: string) => (await listAudit(store)).filter((one) => one.action === action);

  async function expectNothingFor(role: UserRole, id: string): Promise<void> {
    for (const part of [
      '',
      '/rows',
      '/rows?format=xlsx',
      '/refused-rows',
      '/refused-rows?format=csv',
      '/file',
    ]) {
      const { status, bytes } = await get(role, `/imports/${id}${part}`);
      expect([status, await findNumbers(bytes, PRIVATE)], `${role} ${part}`).to.deep.equal([200, []]);
    }
  }

  const STATIONS = `站号,身份证号,住址,生效月份\nA-1,${ID},${ADDRESS},\nA-2,${ID},${ADDRESS},去年\n`;

  /** An earlier release has stored file, samples and rows in the clear. */
  async function importAsBefore(): Promise<string> {
    const { id, columns } = await imports.run('kind=stations', STATIONS);
    await storeImportInClear(store, id);
    const samples = ['A-1', ID, ADDRESS, '去年'];
    const layout = {
      format: 'csv',
      encoding: 'utf-8',
      missing: [],
      notes: [],
      columns: columns.map((column, at) => ({ ...column, samples: [samples[at]] })),
    };
    await changeRow(store, Imports, { id }, { is_masked: 0, layout: JSON.stringify(layout) });
    const row = {
      written: JSON.stringify(['A-2', ID, ADDRESS, '去年']),
      message: `It says “${ADDRESS}” and ${ID}.`,
    };
    await changeRow(store, ImportRows, { import_id: id, row_no: 3 }, row);
    return id;
  }

  it('SEC-2 SEC-3 only a clerk gets unread columns, the database has none of them, and each download is audited', async () => {
    const { id } = await imports.run('kind=stations', STATIONS);
    expect(await findInDatabase(store, PRIVATE)).to.deep.equal([]);
    expect((await get('viewer', `/imports/${id}/file`)).text).to.contain('A-1,****567X,****,\r\n');
    expect((await get('clerk', `/imports/${id}/file`)).text).to.equal(STATIONS);
    const refused = await get('clerk', `/imports/${id}/refused-rows?format=csv`);
    expect(refused.text).to.contain(`A-2,${ID},${ADDRESS},去年,3,`);
    const downloads = (await listAudit(store)).filter(({ action }) => action.endsWith('_DOWNLOAD'));
    expect(
      downloads.map(({ actor, action, target, after }) => [actor, action, target, after.isMasked]),
    ).to.deep.equal([
      ['viewer', 'IMPORT_FILE_DOWNLOAD', id, true],
      ['clerk', 'IMPORT_FILE_DOWNLOAD', id, false],
      ['clerk', 'IMPORT_REFUSED_DOWNLOAD', id, false],
    ]);
    for (const role of ['viewer', 'operator', 'admin'] as const) await expectNothingFor(role, id);
    expect((await get('clerk', `/imports/${id}`)).text)
      .to.contain(ADDRESS)
      .and.not.to.contain(ID);
  });

  it('SEC-3 IMP-5 a clerk corrects a refused payee in the download, and imports it', async () => {
    await imports.run('kind=stations', '站号,户主姓名\nA-1,程文斌\n');
    const { id } = await imports.check('kind=payees', `站号,户名,账号,开户行\nA-9,程文斌,${CARD},邮储银行\n`);
    await expectNothingFor('viewer', id);
    const { text } = await get('clerk', `/imports/${id}/refused-rows?format=csv`);
    expect((await imports.run('kind=payees', text.replace('A-9', 'A-1'))).rows.CREATED).to.equal(1);
    expect(await findInDatabase(store, PRIVATE)).to.deep.equal([]);
  });

  it('SEC-3 each refused row gets its own cells back, across groups, pages and pieces of the file', async () => {
    const numbers = Array.from({ length: 1_600 }, (_, at) => at);
    const lineOf = (at: number) => `B-${at},${'注'.repeat(120)}${at},${at % 3 === 0 ? '' : '去年'}`;
    const { id } = await imports.check(
      'kind=stations',
      ['站号,说明(不导入),生效月份', ...numbers.map(lineOf)].join('\n'),
    );
    store.secretKeys = [NEW, OLD];
    await rotateKey(store, () => {});
    store.secretKeys = [NEW];
    const [, ...lines] = (await get('clerk', `/imports/${id}/refused-rows?format=csv`)).text
      .trim()
      .split('\r\n');
    expect(lines.map((line) => line.split(',', 3).join())).to.deep.equal(
      numbers.filter((at) => at % 3 > 0).map(lineOf),
    );
  });

  it('SEC-2 SEC-3 no other part of a file gives a number away', async () => {
    const rows = [
      ['站号', '户主姓名'],
      ['A-1', '甲'],
    ];
    const hiddenRow = `<row r="3" hidden="1"><c r="A3"><v>7</v></c><c r="C3" t="inlineStr"><is><t>${CARD}</t></is></c></row>`;
    const files = {
      title: `付款账号：${CARD}\n站号,户主姓名\nA-1,甲\n`,
      note: `站号,户主姓名\nA-1,甲\n备注：请付至${CARD}\n`,
      'shifted row': `站号,户主姓名,身份证号,项目公司\nA-1,甲,x,一\nA-2,乙,丙,${ID},一\n`,
      'no headings': `A-1,${CARD}\nA-2,${ID}\n`,
      'unknown headings': `甲,乙\n${ADDRESS},${CARD}\n`,
      'stray quote': `站号,卡\nA-1,"${CARD}"x"\nA-2,"`,
      'no table': `%PDF-1.7 ${CARD}`,
      'sheet name': await xlsxOf([{ rows, name: CARD }, { rows: [rows[0]!, ['A-2', '乙']] }]),
      'unread sheet': await xlsxOf([{ rows }, { rows: [['卡'], [ADDRESS]] }]),
      'hidden sheet': await xlsxOf([{ rows }, { rows: [[CARD]], isHidden: true }]),
      'hidden row': await xlsxOf([{ rows, xml: hiddenRow }]),
    };
    for (const [name, file] of Object.entries(files)) {
      const { id } = await imports.check(`kind=stations&fileName=${CARD}.csv`, file);
      for (const part of ['', '/rows', '/refused-rows?format=csv', '/file']) {
        const { status, bytes } = await get('viewer', `/imports/${id}${part}`);
        expect([status, await findNumbers(bytes, PRIVATE)], `${name} ${part}`).to.deep.equal([200, []]);
      }
    }
    expect(await findInDatabase(store, PRIVATE)).to.deep.equal([]);
  });

  it('SEC-3 anybody gets the original of a file that has nothing private', async () => {
    const file = '2026年电站\n站号,户主姓名,空列\n0601000012345678,甲,\n';
    const { id } = await imports.check('kind=stations', file);
    expect((await get('viewer', `/imports/${id}/file`)).text).to.equal(file);
  });

  it('SEC-3 an operator cannot read the ID numbers in another person’s file as station numbers', async () => {
    const { id } = await imports.check('kind=stations', STATIONS);
    const assign = (heading: string) =>
      post('operator', `/imports/${id}/checks`, { columns: [{ heading, name: 'platformStationNo' }] });
    expect((await assign('身份证号')).body.code).to.equal('ROLE_MISSING');
    expect((await assign('站号')).status).to.equal(202);
  });

  it('SEC-2 SEC-6 an earlier release’s import is masked in answers, and opens until the command encrypts it', async () => {
    const id = await importAsBefore();
    await expectNothingFor('viewer', id);
    const failure = { bill_year_month: '2026-09', partner_bill_id: 1, order_bill_id: 1, payment_order_id: 1 };
    await insertRow(store, PaymentFailures, {
      ...failure,
      event_id: 'e-1',
      failed_time: '2026-10-01',
      reason: `${ID} 不符`,
    });
    expect(await findInDatabase(store, [ID])).to.include('import_file_piece.content');
    expect((await get('clerk', `/imports/${id}/file`)).text).to.equal(STATIONS);
    store.secretKeys = [NEW];
    expect(await rotateKey(store, () => {})).to.deep.equal({ isSettled: true, failures: [], freed: 0 });
    expect(await findInDatabase(store, PRIVATE)).to.deep.equal([]);
    expect((await get('clerk', `/imports/${id}/refused-rows?format=csv`)).text).to.contain(
      `A-2,${ID},${ADDRESS}`,
    );
  });

  it('SEC-4 only an admin removes a file; its values are gone, and what needs it says so', async () => {
    const older = await importAsBefore();
    const { id: checked } = await imports.check('kind=stations', STATIONS);
    const remove = (role: UserRole, id: string) =>
      post(role, `/imports/${id}/file/removal`, { reason: '含身份证号' });
    expect((await remove('clerk', older)).status).to.equal(403);
    for (const id of [older, older, checked])
      expect((await remove('admin', id)).body).to.include({ fileBytes: null, fileRemovedBy: 'admin' });
    expect(await auditOf('IMPORT_FILE_REMOVE')).to.have.length(2);
    expect(await findInDatabase(store, PRIVATE)).to.deep.equal([]);
    expect((await get('clerk', `/imports/${checked}`)).text).not.to.contain(ADDRESS);
    const answers = [
      await get('clerk', `/imports/${older}/file`),
      await get('viewer', `/imports/${older}/refused-rows`),
      await post('operator', `/imports/${checked}/checks`, {}),
      await post('operator', `/imports/${checked}/start`, { reason: '导入' }),
    ];
    for (const { status, text } of answers)
      expect([status, JSON.parse(text).code]).to.deep.equal([410, 'FILE_REMOVED']);
    expect(await imports.rowsOf(older)).to.have.length(2);
    const waiting = await imports.upload('kind=stations', STATIONS);
    expect((await remove('admin', waiting.body.id)).body.code).to.equal('FILE_IN_USE');
  });

  it('SEC-7 a missing or wrong key is named by downloads, by the check and by the command', async () => {
    const { id } = await imports.check('kind=stations', STATIONS);
    for (const keys of [[], [keyNamed('old')]]) {
      store.secretKeys = keys;
      for (const role of ['viewer', 'clerk'] as const) {
        const { status, text } = await get(role, `/imports/${id}/file`);
        expect([status, JSON.parse(text).code]).to.deep.equal([503, 'SECRET_KEY_MISSING']);
      }
      expect((await get('clerk', `/imports/${id}`)).status).to.equal(200);
      expect((await imports.checkAgain(id, {})).refusal?.message).to.match(/"old".*ROOFTALLY_SECRET_KEYS/);
    }
    store.secretKeys = [NEW];
    expect((await rotateKey(store, () => {})).failures[0]?.en).to.contain('"old"');
    store.secretKeys = [OLD];
    expect((await imports.checkAgain(id, {})).state).to.equal('CHECKED');
  });

  it('SEC-6 after an interrupted and a repeated run, nothing needs the old key', async () => {
    await imports.run('kind=stations', '站号,户主姓名\nA-1,甲\nA-2,乙\n');
    const payee = (stationNo: string) =>
      `站号,户名,账号,开户行,住址(不导入)\n${stationNo},甲,${CARD},邮储银行,${ADDRESS}\n`;
    const done = await imports.run('kind=payees', payee('A-1'));
    const waiting = await imports.check('kind=payees', payee('A-2'));
    const { partnerOrgId } = await makePartner(store);
    const keyHash = 'a'.repeat(64);
    const signingSecret = sealSecret([OLD], Buffer.from('secret'), keyHash);
    await insertRow(store, Credentials, {
      partner_org_id: partnerOrgId,
      key_hash: keyHash,
      label: 'a',
      signing_secret: signingSecret,
    });
    const target = { url: 'http://127.0.0.1/hook', secret: 'whsec_a' };
    // A release without a key has stored the second one.
    for (const [feedId, stored] of [
      ['1', sealTarget([OLD], '1', target)],
      ['2', JSON.stringify(target)],
    ] as const)
      await insertRow(store, Callbacks, {
        feed_id: feedId,
        origin: 'a',
        created_by: 'a',
        target: stored,
      });

    store.secretKeys = [NEW, OLD];
    const interrupted = await rotateKey(store, ({ part, done }) => {
      if (part === 'imports' && done === 2) throw new Error('interrupted');
    }).catch(String);
    expect(interrupted).to.contain('interrupted');
    expect(await rotateKey(store, () => {})).to.deep.equal({ isSettled: true, failures: [], freed: 0 });

    store.secretKeys = [NEW];
    expect(await findInDatabase(store, ['v1:old:', 'whsec_a', ...PRIVATE])).to.deep.equal([]);
    expect(await findInDatabase(store, [fingerprintOf(OLD, CARD)])).to.deep.equal([]);
    expect((await imports.start(waiting.id)).rows.CREATED).to.equal(1);
    expect((await get('clerk', `/imports/${done.id}/file`)).text).to.equal(payee('A-1'));
    expect((await get('clerk', `/imports/${done.id}`)).text).to.contain(ADDRESS);
    const accounts = await firstTexts(store, ACCOUNT_NUMBERS);
    expect(accounts.map(({ text }) => openNumber([NEW], text!))).to.deep.equal([CARD, CARD]);
    const signing = (await firstTexts(store, SIGNING_SECRETS)).at(-1)!;
    expect(String(openSecret([NEW], signing.text!, keyHash))).to.equal('secret');
    const callbacks = await firstTexts(store, CALLBACK_TARGETS);
    expect(callbacks.map(({ text, context }) => openTarget([NEW], context, text!))).to.deep.equal([
      target,
      target,
    ]);
  });
});
