/**
 * Imports many station mappings from a file: a worker checks and imports it, and each row gets a receipt.
 *
 * Each test has a new partner. `checkFile` has CSV lines checked, `start` confirms the import, `runWorker` takes one turn,
 * and `carryOut` starts an import and runs it to its end. `makeMapping` creates a mapping that is active since
 * 2010-01; a platform station has the number `P<id>` by default.
 */

import { expect } from 'chai';
import { importActor } from '../../actors/import.ts';
import { startImport } from '../../src/actions/imports/request-import.ts';
import { type PlannedMapping, readMappingFacts } from '../../src/actions/stations/read-mapping-facts.ts';
import { mappingImportTaskCode, stateOfImport } from '../../src/domain/imports/import-state.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { stationTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import type { StageHandler } from '../../src/engine/stage-handler.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import type { Db } from '../../src/store/db.ts';
import { sql } from '../../src/store/statement.ts';
import { findTaskByCode } from '../../src/store/tasks/tasks.ts';
import { failNewTask, markManuallyDue } from '../../src/store/tasks/waiting-tasks.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import { exportedRoutes } from '../support/api/declared-routes.ts';
import { importsOn } from '../support/api/imports.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import type { TestStore } from '../support/database/database.ts';
import { expectCases, type Row, type Variant } from '../support/database/row-cases.ts';
import { Audits, Imports, Mappings, PropStations } from '../support/database/tables.ts';
import { makeEngine, openToyStore, type TestEngine } from '../support/engine/engine.ts';
import { getTask, removeTasks } from '../support/engine/tasks.ts';
import {
  changeRow,
  insertNumberedRow,
  insertRows,
  makeMapping,
  makePartner,
  makePropStation,
} from '../support/rows/factory.ts';
import { sizeOf } from '../support/run/full-run.ts';

/**
 * The columns of the lines below: the partner's station number, the partner's station id, our station number, the
 * project company's name, its id, the first month, the last month.
 */
const HEADINGS = '合作方电站编码,合作方电站编号,我方电站编码,项目公司,项目公司编号,生效月份,失效月份';

describe('control: imports of station mappings', () => {
  let testStore: TestStore;
  let worker: TestEngine;
  let plane: ControlPlane;
  let partnerOrgId: string;

  before(async () => {
    testStore = await openToyStore();
    worker = makeEngine(testStore.store);
    plane = await startControlPlane({ engine: worker.engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    await testStore.store.change(sql`DELETE FROM ${Audits}`);
    ({ partnerOrgId } = await makePartner(testStore.store));
  });

  const checkFile = (lines: readonly string[], headings = HEADINGS) =>
    importsOn(plane, worker.engine).check(
      `kind=mappings&partner=${partnerOrgId}`,
      [headings, ...lines].join('\n'),
    );
  const rowsOf = async (id: string) => (await plane.ask('GET', `/imports/${id}/rows`)).body.items;
  /** For each row, the code of its refusal, or else its outcome. */
  const outcomesOf = async (id: string) =>
    (await rowsOf(id)).map((row: { outcome: string; code: string | null }) => row.code ?? row.outcome);
  const start = (id: string) => plane.ask('POST', `/imports/${id}/start`, { reason: 'Takeover' });
  /** Imports run in the slots of partner '0', which stands for work without a partner. */
  const runWorker = (actor = importActor('mapping-import')) =>
    takeTurn(
      worker.engine,
      actor,
      { stage: 'mapping-import', partnerOrgId: '0', slotNo: 1 },
      { contended: false },
    );
  /** The partner's mappings, newest first. */
  const mappings = async () =>
    (await plane.ask('GET', `/station-mappings?partnerOrgId=${partnerOrgId}&limit=200`)).body.items;
  const carryOut = async (id: string) => {
    expect((await start(id)).status).to.equal(202);
    for (;;) {
      await runWorker();
      const { body } = await plane.ask('GET', `/imports/${id}`);
      if (body.state === 'DONE') return body;
      expect(body.state).to.equal('RUNNING');
    }
  };

  it('CON-42 the check shows the effect of each row and changes nothing', async () => {
    const { store } = testStore;
    const other = await makePartner(store);
    const shared = await makePropStation(store, { station_no: 'ROOF-SHARED' });
    await makeMapping(store, other.partnerOrgId, { platform_station_id: shared });
    for (const station_no of ['ROOF-1', 'ROOF-2', 'ROOF-3']) await makePropStation(store, { station_no });
    const open = await makeMapping(store, partnerOrgId, {
      platform_station_id: null,
      partner_station_no: 'OPEN',
    });
    const before = await mappings();
    const checked = await checkFile([
      `NEW,SID-NEW,ROOF-1,Sunny project,77,2026-01,`,
      `OPEN,${open.partnerStationId},ROOF-2,,,,`,
      `OPEN,${open.partnerStationId},ROOF-3,,,,`,
      `SHORT,,ROOF-3,,,2026-01,`,
      `MISSING,SID,NO-SUCH-ROOF,Sunny project,77,2026-01,`,
      `SHARED,SID,ROOF-SHARED,Sunny project,77,2026-01,`,
      `ENDED,SID,,Sunny project,77,2026-05,2026-01`,
      `MONTH,SID,,Sunny project,77,yesterday,`,
      `COMPANY,SID,,Nobody knows it,,2026-01,`,
    ]);
    expect(checked.state, checked.refusal?.message).to.equal('CHECKED');
    expect(checked.rows).to.deep.equal({ CREATED: 1, CHANGED: 1, UNCHANGED: 0, REFUSED: 7 });
    expect(await outcomesOf(checked.id)).to.deep.equal([
      'CREATED',
      'CHANGED',
      'REPEATED_IN_FILE',
      'FIELDS_MISSING',
      'NO_SUCH_PLATFORM_STATION',
      'MAPPING_OVERLAP',
      'END_BEFORE_BEGINNING',
      'INVALID_FIELD',
      'UNKNOWN_COMPANY',
    ]);
    const rows = await rowsOf(checked.id);
    expect(rows[1]).to.deep.include({ rowNo: 3, changes: { platformStationNo: [null, 'ROOF-2'] } });
    for (const row of rows.slice(2)) expect(row.message, row.code!).to.match(/\w/);
    expect(await mappings()).to.deep.equal(before);
    expect(await listAudit(store)).to.deep.equal([]);
  });

  it('CON-42 a receipt names the wrong columns by their headings, in the requested language', async () => {
    const checked = await checkFile([
      'A,,,Sunny project,77,,',
      'B,SID,,Sunny project,x,2026-01,',
      `${'C'.repeat(65)},SID,,,,,`,
      ',SID,,,,2026-01,',
    ]);
    const rows = await rowsOf(checked.id);
    expect(await outcomesOf(checked.id)).to.deep.equal(['FIELDS_MISSING', ...Array(3).fill('INVALID_FIELD')]);
    expect(rows[2]!.partnerStationNo).to.equal('C'.repeat(64));
    expect(rows[3]!.message).to.equal('“合作方电站编码” must not be empty.');
    for (const [language, fault] of [
      ['en', 'must be a positive'],
      ['zh', '正整数'],
    ] as const) {
      const [missing, invalid] = (await plane.ask('GET', `/imports/${checked.id}/rows?lang=${language}`)).body
        .items;
      const { columns } = new Map(exportedRoutes()).get('/station-mappings')!;
      const headingOf = (name: string) => columns.find(({ field }) => field === name)!.heading[language];
      expect(missing!.message).to.contain(headingOf('activeFromMonth'));
      expect(invalid!.message).to.contain(headingOf('projectCompanyId')).and.to.contain(fault);
    }
  });

  it('CON-42 DEC-28 CON-21 a row may name its partner by code, write months as a spreadsheet does, and allow an overlap', async () => {
    const { store } = testStore;
    const { platformStationId } = await makeMapping(store, (await makePartner(store)).partnerOrgId);
    const { orgCode } = (await plane.ask('GET', `/partners/${partnerOrgId}`)).body;
    const checked = await checkFile(
      [`A,SID,P${platformStationId},Sunny project,77,2026/1,2026/3,${orgCode},${'r'.repeat(256)},1`],
      `${HEADINGS},partnerName,overlapReason,序号`,
    );
    expect(checked).to.deep.include({
      ignoredHeadings: ['序号'],
      createdBy: 'admin-token',
      startTime: null,
    });
    await changeRow(store, Imports, { id: checked.id }, { create_time: '2036-01-01' });
    const done = await carryOut(checked.id);
    expect(done.createTime).to.equal('2036-01-01T00:00:00.000Z');
    expect(done.startTime).to.be.a('string').and.not.to.equal(done.createTime);
    expect((await rowsOf(checked.id))[0]).to.include({ outcome: 'CREATED', isDone: true });
    expect((await mappings())[0]).to.include({
      activeFromMonth: '2026-01',
      activeToMonth: '2026-03',
      // The reason is cut to 255 characters.
      overlapReason: 'r'.repeat(255),
    });
  });

  it('CON-42 a name that several companies have cannot change the company of a mapping', async () => {
    for (const [partner_station_no, project_company_id, project_company_name] of [
      ['A', 511, 'Former'],
      ['B', 512, 'Namesake'],
      ['C', 513, 'Namesake'],
      ['D', 511, 'Former'],
    ] as const)
      await makeMapping(testStore.store, partnerOrgId, {
        partner_station_no,
        project_company_id,
        project_company_name,
      });
    const checked = await checkFile([
      'A,,,Namesake,,,',
      'B,,,Namesake,,,',
      'C,NEW-ID,,Namesake,,,',
      'D,,,Namesake,512,,',
    ]);
    await importsOn(plane, worker.engine).checkAgain(checked.id, { answers: { OTHER_COMPANY: 'correct' } });
    expect(await outcomesOf(checked.id)).to.deep.equal([
      'COMPANY_NOT_UNIQUE',
      'UNCHANGED',
      'CHANGED',
      'CHANGED',
    ]);
  });

  it('CON-42 a company is found by its name and our station by its number, but only if there is exactly one', async () => {
    const { store } = testStore;
    for (const [project_company_id, project_company_name] of [
      [501, 'Single'],
      [502, 'Twin'],
      [503, 'Twin'],
    ] as const)
      await makeMapping(store, partnerOrgId, { project_company_id, project_company_name });
    for (const station_no of ['TWIN', 'TWIN']) await makePropStation(store, { station_no });
    const checked = await checkFile([
      'A,SID-A,,Single,,2026-01,',
      'B,SID-B,,Twin,,2026-01,',
      'C,SID-C,TWIN,Single,,2026-01,',
    ]);
    // Two companies are called "Twin", so row B gets no company id, which a new mapping needs.
    expect(await outcomesOf(checked.id)).to.deep.equal(['CREATED', 'FIELDS_MISSING', 'STATION_NOT_UNIQUE']);
    expect((await rowsOf(checked.id))[0]!.changes!.projectCompanyId).to.deep.equal([null, '501']);
  });

  it('RET-1 an upload needs a partner that exists, and removes old imports', async () => {
    const unknown = await plane.ask('POST', '/imports?kind=mappings&partner=999', 'partnerStationNo\nA');
    expect(unknown.body.code).to.equal('NO_SUCH_PARTNER');
    const old = await insertNumberedRow(testStore.store, Imports, {
      partner_org_id: partnerOrgId,
      is_complete: 1,
      ignored_headings: '[]',
      created_by: 'Li',
      create_time: '2020-01-01',
    });
    await checkFile(['A,,,,,,']);
    expect((await plane.ask('GET', `/imports/${old}`)).body).to.include({
      status: 404,
      code: 'NO_SUCH_IMPORT',
    });
  });

  it('the rows of an unknown import are not found, also as a file', async () => {
    for (const query of ['', '?format=csv']) {
      const { status, body } = await plane.ask('GET', `/imports/999999/rows${query}`);
      expect([status, body.code]).to.deep.equal([404, 'NO_SUCH_IMPORT']);
    }
  });

  it('CON-42 a row that names another partner is refused', async () => {
    const other = await makePartner(testStore.store);
    const checked = await checkFile(
      [partnerOrgId, other.partnerOrgId, ''].map(
        (named, at) => `S${at},SID${at},,Sunny project,77,2026-01,,${named}`,
      ),
      `${HEADINGS},partnerName`,
    );
    expect(await outcomesOf(checked.id)).to.deep.equal(['CREATED', 'OTHER_PARTNER', 'CREATED']);
  });

  it('CON-42 a row without a platform station is not a duplicate of another row, whatever station numbers exist', async () => {
    // The station's number is also the row number of B in the file.
    await makePropStation(testStore.store, { station_no: '3' });
    const checked = await checkFile([
      'A,SID-A,3,Sunny project,77,2026-01,',
      'B,SID-B,,Sunny project,77,2026-01,',
    ]);
    expect(await outcomesOf(checked.id)).to.deep.equal(['CREATED', 'CREATED']);
  });

  it('CON-42 CON-4 the import makes exactly the shown changes, with audit and reason; importing the same file again changes nothing', async function () {
    this.timeout(sizeOf({ short: 60_000, full: 600_000 }));
    const { store } = testStore;
    const count = sizeOf({ short: 230, full: 20_000 });
    await insertRows(
      store,
      PropStations,
      Array.from({ length: count }, (_, at) => ({
        id: `${partnerOrgId}${100_000 + at}`,
        station_no: `F-${partnerOrgId}-${at + 1}`,
        name: 'Roof',
      })),
    );
    const lines = Array.from(
      { length: count },
      (_, at) => `S-${at + 1},SID-${at + 1},F-${partnerOrgId}-${at + 1},Sunny project,77,2026-01,`,
    );
    const first = await checkFile(lines);
    const done = await carryOut(first.id);
    expect(done.rows).to.deep.equal({ CREATED: count, CHANGED: 0, UNCHANGED: 0, REFUSED: 0 });
    expect(done.pendingRows).to.equal(0);
    const made = await mappings();
    expect(made[0]).to.include({
      partnerStationNo: `S-${count}`,
      projectCompanyId: '77',
      activeFromMonth: '2026-01',
    });
    const audited = await listAudit(store);
    expect(audited.filter(({ action }) => action === 'STATION_MAPPING_CREATE')).to.have.length(count);
    expect(audited.at(-1)).to.include({ actor: 'admin-token', reason: 'Takeover' });
    const again = await checkFile(lines);
    expect(again.rows).to.deep.equal({ CREATED: 0, CHANGED: 0, UNCHANGED: count, REFUSED: 0 });
    await carryOut(again.id);
    expect(await mappings()).to.deep.equal(made);
  });

  it('CON-42 one transaction imports 100 rows and stores the last one as its progress', async () => {
    const { store } = testStore;
    const lines = Array.from(
      { length: 101 },
      (_, index) => `S-${index},SID-${index},,Sunny project,77,2026-01,`,
    );
    const { id } = await checkFile(lines);
    await start(id);
    const steps: unknown[] = [];
    const actor = importActor('mapping-import');
    const watched: StageHandler = {
      ...actor,
      async work(tx, tasks, slot) {
        const results = await actor.work(tx, tasks, slot);
        const task = (await findTaskByCode(tx, mappingImportTaskCode(id)))!;
        if (results.has(task.id)) steps.push([results.get(task.id), task.result]);
        return results;
      },
    };
    while ((await findTaskByCode(store, mappingImportTaskCode(id)))!.status === TaskStatus.PENDING)
      await runWorker(watched);
    // Row 1 of the file has the headings.
    expect(steps).to.deep.equal([
      [{ kind: 'continues' }, { rowNo: 101 }],
      [{ kind: 'continues' }, { rowNo: 102 }],
      [{ kind: 'succeeded', finalResult: 'FULL_SUCCESS' }, { rowNo: 102 }],
    ]);
  });

  it('CON-42 a mapping that was changed after the check is left out', async () => {
    const { store } = testStore;
    await makePropStation(store, { station_no: `M-${partnerOrgId}` });
    await makeMapping(store, partnerOrgId, { partner_station_no: 'S-1', platform_station_id: null });
    const checked = await checkFile([`S-1,,M-${partnerOrgId},,,,`]);
    await plane.ask('POST', '/station-mappings', {
      partnerOrgId,
      partnerStationNo: 'S-1',
      activeFromMonth: '2026-02',
    });
    await carryOut(checked.id);
    expect(await outcomesOf(checked.id)).to.deep.equal(['CHANGED_MEANWHILE']);
    expect((await mappings())[0]).to.include({ platformStationId: null, activeFromMonth: '2026-02' });
  });

  it('CON-42 a changed row is imported as shown; refused rows, other imports and mappings created since the check are left out', async () => {
    const { store } = testStore;
    const roof = await makePropStation(store);
    await makeMapping(store, partnerOrgId, { partner_station_no: 'OLD', platform_station_id: null });
    const notStarted = await checkFile(['OTHER,SID-1,,Sunny project,77,2026-01,']);
    const checked = await checkFile([
      `OLD,,P${roof},,,2026-02,2026-09`,
      `TWICE,SID-2,P${roof},Sunny project,77,2026-01,`,
      'NEW,SID-3,,Sunny project,77,2026-01,',
    ]);
    expect((await rowsOf(checked.id))[0]!.changes).to.deep.equal({
      platformStationNo: [null, `P${roof}`],
      activeFromMonth: ['2010-01', '2026-02'],
      activeToMonth: [null, '2026-09'],
    });
    const created = await makeMapping(store, partnerOrgId, { partner_station_no: 'NEW' });
    await carryOut(checked.id);
    expect(await outcomesOf(checked.id)).to.deep.equal(['CHANGED', 'REPEATED_IN_FILE', 'CHANGED_MEANWHILE']);
    const [kept, changed, ...others] = await mappings();
    expect(kept).to.include(created);
    expect(changed).to.include({
      platformStationId: roof,
      activeFromMonth: '2026-02',
      activeToMonth: '2026-09',
    });
    expect(others).to.deep.equal([]);
    expect((await rowsOf(notStarted.id))[0]).to.include({ outcome: 'CREATED', isDone: false });
  });

  it('CON-42 CON-21 an exported list can be imported without changes', async () => {
    const { store } = testStore;
    await makeMapping(store, partnerOrgId);
    await makeMapping(store, partnerOrgId, { platform_station_id: null, active_to_month: '2026-03' });
    const file = await plane.ask('GET', `/station-mappings?partnerOrgId=${partnerOrgId}&format=csv`);
    const checked = await checkFile(
      [file.text.split(/\r?\n/).slice(1).join('\n')],
      file.text.split(/\r?\n/)[0]!,
    );
    expect(checked.rows).to.deep.equal({ CREATED: 0, CHANGED: 0, UNCHANGED: 2, REFUSED: 0 });
  });

  it('CON-42 a person starts an import only with a reason; it starts only once, even if it is requested twice', async () => {
    const checked = await checkFile([`S-1,SID-1,,Sunny project,77,2026-01,`]);
    const headers = signedInAs(ADMIN_TOKEN, await addUser(testStore.store, 'Lin', ['operator']));
    for (const without of [{}, { reason: ' ' }])
      expect((await plane.ask('POST', `/imports/${checked.id}/start`, without, { headers })).status).to.equal(
        400,
      );
    expect([(await start(checked.id)).status, (await start(checked.id)).status]).to.deep.equal([202, 202]);
    const other = await plane.ask('POST', `/imports/${checked.id}/start`, {
      reason: 'Another',
    });
    expect([other.status, other.body.code]).to.deep.equal([409, 'STARTED_ALREADY']);
    await runWorker();
    expect(await mappings()).to.have.length(1);
  });

  it('CON-42 a failed import is shown as running as soon as its task is run manually', async () => {
    const { store } = testStore;
    const { id } = await checkFile(['S-1,SID-1,,Sunny project,77,2026-01,']);
    const readState = async () => (await plane.ask('GET', `/imports/${id}`)).body.state;
    await start(id);
    const task = (await findTaskByCode(store, mappingImportTaskCode(id)))!;
    await failNewTask(store, task.id, { code: 'UNEXPECTED', text: sameText('No attempts are left') });
    expect(await readState()).to.equal('FAILED');
    await markManuallyDue(store, [task.id]);
    expect(await readState()).to.equal('RUNNING');
    await runWorker();
    expect(await readState()).to.equal('DONE');
  });

  it('CON-42 an import is running while its task has attempts left, and stopped if its task is stopped or cancelled', () => {
    // `hasGivenUp` means that no automatic retry is left. The import has failed only if its task is FAILED as well.
    const task = { status: TaskStatus.RUNNING, activation: Activation.ACTIVE, hasGivenUp: false };
    for (const [change, state] of [
      [{ status: TaskStatus.FAILED }, 'RUNNING'],
      [{ hasGivenUp: true }, 'RUNNING'],
      [{ status: TaskStatus.CANCELLED }, 'STOPPED'],
      [{ activation: Activation.STOPPED }, 'STOPPED'],
    ] as const)
      expect(
        stateOfImport(
          { isChecked: true, isStarted: true, isEnded: false, isRefused: false },
          { ...task, ...change },
        ),
      ).to.equal(state);
  });

  it('CON-42 USR-8 an import runs in the name of who started it, and another person cannot start it again', async () => {
    const { id } = await checkFile(['S-1,SID-1,,Sunny project,77,2026-01,']);
    await startImport(testStore.store, {
      importId: id,
      importer: { name: 'Li' },
      reason: 'Takeover',
    });
    expect((await start(id)).body.code).to.equal('STARTED_ALREADY');
    await runWorker();
    const [started, created] = await listAudit(testStore.store);
    expect(started).to.include({
      action: 'STATION_MAPPING_IMPORT',
      target: partnerOrgId,
      actor: 'Li',
      reason: 'Takeover',
    });
    expect(created).to.include({ action: 'STATION_MAPPING_CREATE', actor: 'Li' });
  });

  // A trigger lets row B fail with a MySQL error: 1366 is an invalid value, 1290 a read-only server. A row that is not
  // saved yet keeps the outcome of the check.
  for (const [behaviour, errno, outcomes, saved] of [
    [
      'a row that cannot be saved is left out, and the others are imported',
      1366,
      ['CREATED', 'INTERNAL', 'CREATED'],
      2,
    ],
    ['while the database is read-only, no row is left out', 1290, ['CREATED', 'CREATED', 'CREATED'], 0],
  ] as const)
    it(`CON-42 ${behaviour}`, async () => {
      const { store } = testStore;
      const { id } = await checkFile(
        ['A', 'B', 'C'].map((no) => `${no},SID-${no},,Sunny project,77,2026-01,`),
      );
      await start(id);
      await store.change(
        sql`CREATE TRIGGER break_one BEFORE INSERT ON ${Mappings} FOR EACH ROW
           IF NEW.${Mappings.partnerStationNo} = 'B' THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = ${errno}; END IF`,
      );
      await runWorker().finally(() => store.change(sql`DROP TRIGGER break_one`));
      expect(await outcomesOf(id)).to.deep.equal(outcomes);
      expect(await mappings()).to.have.length(saved);
      await removeTasks(store, { taskCode: mappingImportTaskCode(id) });
    });

  it('CON-42 DEC-23 a platform station that one row takes or gives up is taken or free for the next rows', async () => {
    const { store } = testStore;
    const [old, next] = [await makePropStation(store), await makePropStation(store)];
    await makeMapping(store, partnerOrgId, { partner_station_no: 'A', platform_station_id: old });
    const plan = (partnerStationNo: string, platformStationId: string | null) =>
      ({ before: null, after: { partnerStationNo, platformStationId } }) as PlannedMapping;
    const plans = [plan('A', old), plan('B', old), plan('B', next), plan('B', null)];
    const facts = await readMappingFacts(store, partnerOrgId, plans);
    // For each plan, the other station of the partner that has its platform station, or null.
    const owners = () => plans.map((one) => facts.of(one).takenBy);
    expect(owners()).to.deep.equal([null, 'A', null, null]);
    facts.recordChange(plan('A', old).after, plan('A', next).after);
    facts.recordChange(null, plan('C', null).after);
    expect(owners()).to.deep.equal([null, null, 'A', null]);
  });

  it('CON-42 ENG-1 starting creates one task without partner and push, and one audit entry; an unknown import is not found', async () => {
    const { store } = testStore;
    const { id } = await checkFile(['S-1,SID-1,,Sunny project,77,2026-01,']);
    await start(id);
    await start(id);
    const taskCode = mappingImportTaskCode(id);
    expect(await getTask(store, { taskCode })).to.include({
      businessKey: taskCode,
      partnerOrgId: '0',
      pushId: '0',
      maxRetryCount: 8,
    });
    expect((await listAudit(store)).map(({ before, after }) => [before, after])).to.deep.equal([
      [null, { importId: id }],
    ]);
    await runWorker();
    const unknown = await start('999999');
    expect([unknown.status, unknown.body.code]).to.deep.equal([404, 'NO_SUCH_IMPORT']);
  });

  it('DEC-23 a change is judged with our bills of the old platform station, and with all months that are being processed', async () => {
    const before = {
      partnerStationNo: 'A/1',
      platformStationId: '1',
      activeFromMonth: '2026-01',
      activeToMonth: null,
    };
    const plan = {
      before,
      after: { ...before, platformStationId: '2', activeToMonth: '2026-08' },
    } as PlannedMapping;
    const read = async (db: Db) => {
      const facts = (await readMappingFacts(db, '1', [plan])).of(plan);
      return [facts.hasPlatformBills, facts.monthsInProgress.toSorted()];
    };
    const rowNos = [1, 2];
    const inProgress = {
      push: {},
      task: {
        push_id: 1,
        task_code: stationTaskCode('1', 'A/1'),
        task_data: JSON.stringify({ pushId: '1', firstRowNo: 1, lastRowNo: 2 }),
      },
      sent: rowNos.map(
        (no): Row<'sent'> => ({
          row_no: no,
          receipt_index: no,
          partner_station_no: 'A/1',
          bill_year_month: `2026-1${no}`,
        }),
      ),
      place: rowNos.map((no): Row<'place'> => ({ row_no: no, place: Place.STATION_PENDING })),
    } satisfies Variant;
    // Each case has the rows to insert and the result of `read`. Our bill is on platform station 1 by default.
    await expectCases(testStore.store, {}, read, [
      [{ ownAccount: {}, ownBill: {} }, [true, []]],
      [{ ownAccount: { small_station_id: 2 }, ownBill: { small_station_id: 2 } }, [false, []]],
      [inProgress, [false, ['2026-11', '2026-12']]],
    ]);
  });
});
