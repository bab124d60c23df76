/** The import machine, through the operators' API, mostly with the kind `stations`. */

import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { importActor } from '../../actors/import.ts';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { withRegisterColumns } from '../../src/actions/register/register-columns.ts';
import { IMPORT_KINDS } from '../../src/domain/imports/import.ts';
import { checkTaskOf, runTaskOf } from '../../src/domain/imports/import-state.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import type { StageHandler } from '../../src/engine/stage-handler.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { FencedOutError } from '../../src/errors/errors.ts';
import { readTable } from '../../src/files/read-table.ts';
import { removeOldImports } from '../../src/store/imports/old-imports.ts';
import { upsertPartnerAccounts } from '../../src/store/ledger/partner-accounts.ts';
import { upsertPartnerBills } from '../../src/store/ledger/partner-bills.ts';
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
import { ImportRows, Imports, Slots } from '../support/database/tables.ts';
import { makeEngine, openToyStore, type TestEngine } from '../support/engine/engine.ts';
import { getTask } from '../support/engine/tasks.ts';
import {
  changeRow,
  insertNumberedRow,
  insertRow,
  makeMapping,
  makePartner,
} from '../support/rows/factory.ts';
import { until } from '../support/system/rooftally.ts';

const SLOT = { stage: 'import', partnerOrgId: '0', slotNo: 1 } as const;

describe('imports: the machine', () => {
  let testStore: TestStore;
  let worker: TestEngine;
  let plane: ControlPlane;
  let imports: ReturnType<typeof importsOn>;

  before(async () => {
    testStore = await openToyStore();
    worker = makeEngine(testStore.store);
    plane = await startControlPlane({ engine: worker.engine });
    imports = importsOn(plane, worker.engine);
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  const download = async (path: string) => {
    const headers = { authorization: `Bearer ${ADMIN_TOKEN}` };
    const response = await fetch(`${plane.url}/admin/api/v1${path}`, { headers });
    expect(response.status, path).to.equal(200);
    return Buffer.from(await response.arrayBuffer());
  };
  const countImports = async () => (await plane.ask('GET', '/imports?limit=200')).body.items.length;
  const takeTurnWith = (workLong: NonNullable<StageHandler['workLong']>, engine = worker.engine) =>
    takeTurn(engine, { ...importActor('import'), workLong }, SLOT, { contended: false });

  it('IMP-1 the file is kept byte for byte, and a second upload names the first', async () => {
    // The notes make the file larger than one stored piece.
    const rows = Array.from({ length: 600 }, (_, at) => `KEPT-${at},${'注'.repeat(330)}`);
    const file = Buffer.from(['站号,说明', ...rows].join('\r\n'));
    const first = await imports.check(`kind=stations&fileName=${encodeURIComponent('电站"\r\n.csv')}`, file);
    expect(first).to.include({ state: 'CHECKED', fileBytes: file.length, sameFileAs: null });
    expect((await download(`/imports/${first.id}/file`)).equals(file)).to.equal(true);
    expect((await imports.check('kind=stations', file)).sameFileAs).to.equal(first.id);
  });

  it('IMP-1 an upload without a file, kind, partner or order leaves no import', async () => {
    const before = await countImports();
    for (const [query, file, code] of [
      ['kind=stations', '', 'NO_FILE'],
      ['kind=bills', 'a', 'PARTNER_NOT_NAMED'],
      ['kind=bills&partner=NOBODY', 'a', 'NO_SUCH_PARTNER'],
      ['kind=stations&order=1', 'a', 'ORDER_NOT_WANTED'],
    ] as const)
      expect((await imports.upload(query, file)).body.code).to.equal(code);
    expect((await imports.upload('', 'a')).status).to.equal(400);
    expect(await countImports()).to.equal(before);
  });

  it('IMP-1 USR-4 operators import stations and mappings, and clerks the other kinds', async () => {
    const { id } = await imports.check('kind=stations', '站号\nROLE-1');
    for (const role of ['clerk', 'operator'] as const) {
      const headers = signedInAs(ADMIN_TOKEN, await addUser(testStore.store, role, [role]));
      const refused = [];
      for (const kind of IMPORT_KINDS)
        if ((await imports.upload(`kind=${kind}`, '', { headers })).body.code === 'ROLE_MISSING')
          refused.push(kind);
      expect(refused).to.deep.equal(role === 'clerk' ? IMPORT_KINDS.slice(0, 2) : IMPORT_KINDS.slice(2));
      if (role === 'clerk')
        for (const step of ['checks', 'start'])
          expect((await plane.ask('POST', `/imports/${id}/${step}`, {}, { headers })).status).to.equal(403);
    }
  });

  it('IMP-2 IMP-4 only the start changes data; it is done once, and audited', async () => {
    const file = '站号,户主姓名\nONCE-1,甲\nONCE-2,乙\n,丙\n';
    const checked = await imports.check('kind=stations&fileName=a.csv', file);
    expect(checked.rows).to.deep.equal({ CREATED: 2, CHANGED: 0, UNCHANGED: 0, REFUSED: 1 });
    expect((await imports.check('kind=stations', file)).rows.CREATED).to.equal(2);
    await plane.ask('POST', `/imports/${checked.id}/start`, {});
    expect(await imports.start(checked.id)).to.deep.include({
      state: 'DONE',
      rows: checked.rows,
      pendingRows: 0,
    });
    expect((await imports.check('kind=stations', file)).rows).to.include({ CREATED: 0, UNCHANGED: 2 });
    const audited = (await listAudit(testStore.store)).filter(({ action }) => action === 'IMPORT_START');
    expect(audited.filter(({ target }) => target === checked.id).map(({ after }) => after)).to.deep.equal([
      { importKind: 'stations', fileName: 'a.csv' },
    ]);
    expect((await plane.ask('POST', `/imports/${checked.id}/checks`, {})).body.code).to.equal(
      'STARTED_ALREADY',
    );
  });

  it('IMP-2 a refused file, a running check and a replaced check cannot be started', async () => {
    const codeOfStart = async (id: string, body = {}) =>
      (await plane.ask('POST', `/imports/${id}/start`, body)).body.code;
    const refused = await imports.check('kind=stations', Buffer.from([0x89, 0x50, 0, 0, 1]));
    expect([refused.state, refused.refusal?.code]).to.deep.equal(['REFUSED', 'UNREADABLE_FILE']);
    expect(await codeOfStart(refused.id)).to.equal('IMPORT_NOT_CHECKED');
    const { id } = (await imports.upload('kind=stations', '站号\nLATE-1')).body;
    expect(await codeOfStart(id)).to.equal('IMPORT_NOT_CHECKED');
    expect((await imports.checkAgain(id, {})).checkNo).to.equal(2);
    expect(await codeOfStart(id, { checkNo: 1 })).to.equal('IMPORT_CHECKED_AGAIN');
    expect((await imports.start(id, { checkNo: 2 })).rows.CREATED).to.equal(1);
  });

  it('IMP-3 IMP-4 an assigned heading is remembered for its partner, and the bills become one push', async () => {
    const [own, other] = [await makePartner(testStore.store), await makePartner(testStore.store)];
    await makeMapping(testStore.store, own.partnerOrgId, { partner_station_no: 'S-1' });
    const file = (month: string) => `合作方站号,账期,本月到手\nS-1,${month},12.50\nS-2,${month},1\n`;
    const ofOwn = `kind=bills&partner=${own.partnerOrgId}`;
    const first = await imports.check(ofOwn, file('2026-01'));
    expect(first).to.deep.include({ state: 'REFUSED', missingColumns: ['rent'] });
    expect(first.columns[2]).to.deep.equal({ heading: '本月到手', name: null, samples: ['12.50', '1'] });
    const assign = (id: string, name: string | null) =>
      imports.checkAgain(id, { columns: [{ heading: '本月到手', name }] });
    expect(await assign(first.id, 'rent')).to.include({ state: 'CHECKED', amount: '12.50' });
    const done = await imports.start(first.id);
    expect(done).to.deep.include({ state: 'DONE', pendingRows: 0, amount: '12.50' });
    expect((await plane.ask('GET', `/pushes/${done.pushId}`)).status).to.equal(200);

    const second = await imports.check(ofOwn, file('2026-02'));
    expect(second.state).to.equal('CHECKED');
    const both = await imports.check(ofOwn, '合作方站号,账期,本月到手,租金\nS-1,2026-03,10.00,12.50\n');
    expect(both.refusal?.code).to.equal('HEADING_TWICE');
    expect((await imports.check(`kind=bills&partner=${other.partnerOrgId}`, file('2026-02'))).state).to.equal(
      'REFUSED',
    );
    expect((await assign(second.id, null)).state).to.equal('REFUSED');
    expect(await imports.rowsOf(second.id)).to.deep.equal([]);
    const unknown = await plane.ask('POST', `/imports/${second.id}/checks`, {
      columns: [{ heading: 'a', name: 'b' }],
    });
    expect(unknown.body.code).to.equal('NO_SUCH_COLUMN');
  });

  it('ING-13 a start does not write a bill that its check has shown as refused', async () => {
    const { partnerOrgId } = await makePartner(testStore.store);
    await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-1' });
    const query = `kind=bills&partner=${partnerOrgId}`;
    const file = '合作方站号,账期,租金\nS-1,2026-01,10\nS-2,2026-01,9000\n';
    const { id, amount } = await imports.check(query, file);
    expect(amount).to.equal('10.00');
    await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-2' });
    const { refusal, pushId } = await imports.start(id);
    expect([refusal?.code, pushId]).to.deep.equal(['CHANGED_MEANWHILE', null]);
    expect(await imports.run(query, file)).to.include({ state: 'DONE', amount: '9010.00' });
  });

  it('ING-13 a start does not replace a bill that has arrived since its check', async () => {
    const { partnerOrgId } = await makePartner(testStore.store);
    await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-1' });
    const query = `kind=bills&partner=${partnerOrgId}`;
    const file = (rent: string) => `合作方站号,账期,租金\nS-1,2026-01,${rent}\n`;
    const [stale, same] = [await imports.check(query, file('100')), await imports.check(query, file('10'))];
    const { pushId } = await imports.run(query, file('10'));
    const ranges = [{ pushId: pushId!, firstRowNo: 1, lastRowNo: 1 }];
    await upsertPartnerAccounts(testStore.store, ranges);
    await upsertPartnerBills(testStore.store, ranges);
    expect((await imports.start(stale.id)).refusal?.code).to.equal('CHANGED_MEANWHILE');
    expect((await imports.start(same.id)).state).to.equal('DONE');
    expect((await imports.run(query, file('100'))).rows.CHANGED).to.equal(1);
  });

  it('PAY-13 a row that says that its payment failed, is not made yet or was reversed records nothing', async () => {
    const { partnerOrgId } = await makePartner(testStore.store);
    await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-1' });
    const ends = ['成功,', '失败,', '未付,', '已冲销,', ',退票：户名不符', ',上月退票重发'];
    const lines = ends.map((end, at) => `S-1,2026-0${at + 1},10,${end}`);
    const file = ['合作方站号,账期,付款金额,交易状态,备注', ...lines].join('\n');
    const { id } = await imports.check(`kind=earlier-payments&partner=${partnerOrgId}`, file);
    const codes = async () => (await imports.rowsOf(id)).map(({ code }) => code);
    expect(await codes()).to.deep.equal([null, ...Array(5).fill('RESULT_UNCLEAR')]);
    await imports.checkAgain(id, { answers: { UNEXPLAINED: 'take' } });
    expect(await codes()).to.deep.equal([null, ...Array(4).fill('RESULT_UNCLEAR'), null]);
  });

  it('IMP-5 the refused rows keep the cents that a format hides, and a doubtful amount stays refused', async () => {
    const { partnerOrgId } = await makePartner(testStore.store);
    const query = `kind=bills&partner=${partnerOrgId}`;
    const headings = ['合作方站号', '账期', '租金'];
    const rows = [
      headings,
      ['S-1', '2026-01', { number: 131.88, format: '0' }],
      ['S-1', '2026-02', 200],
      ['S-1', '2026-03', null],
    ];
    const inOtherUnit = [['单位：万元'], headings, ['S-1', '2026-04', 0.02]];
    const file = await xlsxOf([{ rows, merges: ['C3:C4'] }, { rows: inOtherUnit }]);
    const { id } = await imports.check(query, file);
    await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-1' });
    const again = await imports.check(query, await download(`/imports/${id}/refused-rows`));
    expect([again.amount, again.rows.REFUSED]).to.deep.equal(['131.88', 3]);
  });

  it('IMP-5 the refused rows come with their own headings and reasons, and can be corrected and uploaded', async () => {
    const { id } = await imports.run('kind=stations', '站号,户主姓名,生效月份\nFIX-1,甲,\nFIX-2,=1+1,去年\n');
    for (const format of ['csv', 'xlsx']) {
      const again = await imports.check(
        'kind=stations',
        await download(`/imports/${id}/refused-rows?format=${format}`),
      );
      expect(again.rows).to.deep.equal({ CREATED: 0, CHANGED: 0, UNCHANGED: 0, REFUSED: 1 });
    }
    const text = String(await download(`/imports/${id}/refused-rows?format=csv&lang=zh`));
    expect(text)
      .to.contain('站号,户主姓名,生效月份,原文件行号,导入被拒原因')
      .and.to.contain('FIX-2,"\t=1+1",去年,3,');
    expect((await imports.run('kind=stations', text.replace('去年', ''))).rows).to.include({
      CREATED: 1,
      REFUSED: 0,
    });
  });

  it('IMP-5 an amount that its comma has split is still refused when the download is uploaded unchanged', async () => {
    const { partnerOrgId } = await makePartner(testStore.store);
    await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-1' });
    const query = `kind=bills&partner=${partnerOrgId}`;
    const { id } = await imports.check(
      query,
      '合作方站号,账期,租金\nS-1,2026-01,2,086.07\nS-1,2026-02,1.00\n',
    );
    const again = await imports.check(query, await download(`/imports/${id}/refused-rows`));
    expect(again.rows).to.include({ CREATED: 0, REFUSED: 1 });
  });

  it('IMP-5 every heading of every template is recognised, in both languages', async () => {
    for (const kind of IMPORT_KINDS)
      for (const language of ['en', 'zh']) {
        const template = await download(`/import-kinds/${kind}/template?format=csv&lang=${language}`);
        // Only the export of failed transfers has this column (PYE-21).
        const names = Object.keys(KINDS[kind].columns).filter((name) => name !== 'failureKey');
        const bytes = Buffer.concat([template, Buffer.from(names.map(() => '1').join())]);
        await using table = await readTable({ bytes }, KINDS[kind].columns);
        const { layout } = kind === 'stations' ? withRegisterColumns(table, {}) : table;
        expect(
          layout.columns.map(({ name }) => name),
          `${kind} ${language}`,
        ).to.deep.equal(names);
      }
  });

  it('ENG-21 a check that is interrupted by a shutdown costs no attempt, and begins again', async () => {
    const { id } = (await imports.upload('kind=stations', '站号\nSTOP-1\nSTOP-2')).body;
    const stopping = new AbortController();
    await takeTurnWith(
      (task, run) =>
        importActor('import').workLong!(task, {
          ...run,
          transaction: async (name, work) => {
            const result = await run.transaction(name, work);
            if ((await imports.rowsOf(id)).length > 0) stopping.abort();
            return result;
          },
        }),
      { ...worker.engine, stopping: stopping.signal },
    );
    const task = await getTask(testStore.store, { taskCode: checkTaskOf(id, 1).taskCode });
    expect(task).to.include({ status: TaskStatus.PENDING, retryCount: 0 });
    expect((await imports.show(id)).state).to.equal('CHECKING');
    await takeTurnWith(importActor('import').workLong!);
    expect((await imports.show(id)).rows.CREATED).to.equal(2);
  });

  describe('a temporary folder that cannot be written', () => {
    async function withoutFolder<T>(work: () => Promise<T>): Promise<T> {
      const before = tmpdir();
      process.env.TMPDIR = join(before, 'nowhere', 'to-be-found');
      return work().finally(() => {
        process.env.TMPDIR = before;
      });
    }
    async function expectToWait(taskCode: string) {
      await withoutFolder(() => imports.turn(1));
      const task = await getTask(testStore.store, { taskCode });
      expect(task).to.include({
        status: TaskStatus.PENDING,
        retryCount: 0,
        errorCode: 'STORAGE_UNAVAILABLE',
      });
      expect(task.errorMessage).to.match(/temporary folder.*ENOENT/);
      expect(task.errorValues, 'for the text in Chinese').to.include({ key: 'STORAGE_UNAVAILABLE' });
    }

    it('ENG-13 a check and a push wait without a counted attempt, and go on afterwards', async () => {
      const { partnerOrgId } = await makePartner(testStore.store);
      await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-1' });
      const file = '合作方站号,账期,租金\nS-1,2026-01,12.50';
      const uploaded = await imports.upload(`kind=bills&partner=${partnerOrgId}`, file);
      const { id } = uploaded.body;
      await expectToWait(checkTaskOf(id, 1).taskCode);
      expect((await imports.drain(uploaded)).state).to.equal('CHECKED');
      const started = await plane.ask('POST', `/imports/${id}/start`, {});
      await expectToWait(runTaskOf(id, 'bills').taskCode);
      expect(await imports.drain(started)).to.include({ state: 'DONE', amount: '12.50' });
    });

    it('RUN-5 recognising a file is answered with 503', async () => {
      const recognise = () => plane.ask('POST', '/import-recognitions', undefined, { body: '站号\nFULL-1' });
      const { status, body } = await withoutFolder(recognise);
      expect([status, body.code]).to.deep.equal([503, 'STORAGE_UNAVAILABLE']);
      expect((await recognise()).status).to.equal(200);
    });
  });

  describe('large files', () => {
    // The blank lines make a file large, and cost its check nothing.
    const large = (file: string) => file + '\n'.repeat(256 * 1024);
    const upload = async (query: string, file: string) => (await imports.upload(query, file)).body.id;
    const statesOf = (...ids: string[]) => Promise.all(ids.map(async (id) => (await imports.show(id)).state));

    it('ENG-29 the last slot checks a small file before earlier large ones, and wakes the other slots for these', async () => {
      const ids = [];
      for (const file of [large('站号\nBIG-1'), large('站号\nBIG-2'), '站号\nSMALL-1'])
        ids.push(await upload('kind=stations', file));
      worker.wake.slots.length = 0;
      expect(await imports.turn(3)).to.equal('IDLE');
      expect(await statesOf(...ids)).to.deep.equal(['CHECKING', 'CHECKING', 'CHECKED']);
      expect(worker.wake.slots).to.include.members(['import/0/1', 'import/0/2']);
      while ((await imports.turn(2)) === 'MORE');
      expect(await statesOf(...ids)).to.deep.equal(['CHECKED', 'CHECKED', 'CHECKED']);
    });

    it('ENG-29 a single slot checks large files too', async () => {
      testStore.store.sharedSlots = { import: 1 };
      const id = await upload('kind=stations', large('站号\nBIG-3')).finally(() => {
        testStore.store.sharedSlots = {};
      });
      await imports.turn(1);
      expect(await statesOf(id)).to.deep.equal(['CHECKED']);
    });

    it('ENG-29 the last slot writes a large file in steps, but makes no large push and checks no large undo', async () => {
      const { partnerOrgId } = await makePartner(testStore.store);
      await makeMapping(testStore.store, partnerOrgId, { partner_station_no: 'S-1' });
      const bills = await imports.check(
        `kind=bills&partner=${partnerOrgId}`,
        large('合作方站号,账期,租金\nS-1,2026-01,12.50'),
      );
      const stations = await imports.check('kind=stations', large('站号\nBIG-4'));
      for (const { id } of [bills, stations]) await plane.ask('POST', `/imports/${id}/start`, {});
      while ((await imports.turn(3)) === 'MORE');
      const undo = (await plane.ask('POST', `/imports/${stations.id}/undo`, {})).body;
      await imports.turn(3);
      expect(await statesOf(bills.id, stations.id, undo.id)).to.deep.equal(['RUNNING', 'DONE', 'CHECKING']);
      await imports.runTasks();
      expect(await statesOf(bills.id, undo.id)).to.deep.equal(['DONE', 'CHECKED']);
    });
  });

  it('ENG-21 ENG-9 long work extends its lease, and writes nothing once the slot is lost', async () => {
    const { store } = testStore;
    const uploaded = await imports.upload('kind=stations', '站号\nLEASE-1');
    const slotKey = { stage: 'import', partner_org_id: 0, slot_no: 1 };
    const leaseEnd = async () =>
      (await plane.ask('GET', '/slots?stage=import&held=true')).body.items[0]!.leaseEnd;
    let lost: unknown;
    const outcome = await takeTurnWith(
      async (_task, run) => {
        const first = await leaseEnd();
        await until('the lease to be extended', 30_000, async () => (await leaseEnd())! > first! || null);
        await changeRow(store, Slots, slotKey, { lease_end: '2020-01-01' });
        lost = await run.transaction('write', async () => 'written').catch((error) => error);
      },
      { ...worker.engine, limits: { ...worker.engine.limits, slotLeaseMs: 5_000 } },
    );
    expect([outcome, lost instanceof FencedOutError]).to.deep.equal(['FENCED', true]);
    expect((await imports.drain(uploaded)).state).to.equal('CHECKED');
  });

  it('IMP-36 an import that an earlier release has checked without keeping its file opens, but cannot be started', async () => {
    const { store } = testStore;
    const { partnerOrgId } = await makePartner(store);
    // Only the columns of that release.
    const head = { partner_org_id: partnerOrgId, is_complete: 1, ignored_headings: '[]', created_by: 'Li' };
    const id = await insertNumberedRow(store, Imports, head);
    const company = { projectCompanyId: '77', projectCompanyName: 'Sunny project' };
    const requested = {
      partnerStationNo: 'A',
      partnerStationId: 'SID',
      ...company,
      activeFromMonth: '2026-01',
      seenTime: null,
    };
    const row = { import_id: id, partner_station_no: 'A' };
    await insertRow(store, ImportRows, {
      ...row,
      row_no: 2,
      outcome: 'CREATED',
      requested: JSON.stringify(requested),
    });
    await insertRow(store, ImportRows, { ...row, row_no: 3, outcome: 'REFUSED', code: 'REPEATED_IN_FILE' });
    const rows = { CREATED: 1, CHANGED: 0, UNCHANGED: 0, REFUSED: 1 };
    expect(await imports.show(id)).to.deep.include({
      kind: 'mappings',
      state: 'CHECKED',
      rows,
      fileBytes: null,
    });
    expect((await plane.ask('POST', `/imports/${id}/start`, {})).body.code).to.equal('IMPORT_CHECK_OUTDATED');
    expect(
      (await plane.ask('GET', `/station-mappings?partnerOrgId=${partnerOrgId}`)).body.items,
    ).to.deep.equal([]);
  });

  it('RET-1 IMP-1 after 90 days an import that was started keeps its file and totals, and another one is removed', async () => {
    const done = await imports.run('kind=stations', '站号\nOLD-1');
    const checked = await imports.check('kind=stations', '站号\nOLD-2');
    await changeRow(testStore.store, Imports, { id: done.id }, { start_time: '2020-01-01' });
    await changeRow(testStore.store, Imports, { id: checked.id }, { create_time: '2020-01-01' });
    await removeOldImports(testStore.store);
    expect((await plane.ask('GET', `/imports/${checked.id}`)).status).to.equal(404);
    expect([(await imports.show(done.id)).rows, await imports.rowsOf(done.id)]).to.deep.equal([
      done.rows,
      [],
    ]);
    expect(String(await download(`/imports/${done.id}/file`))).to.equal('站号\nOLD-1');
  });
});
