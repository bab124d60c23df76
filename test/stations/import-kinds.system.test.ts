/** The imports of stations and of our own bills, also when the data changes between the check and the writing. */
import { expect } from 'chai';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import type { TestStore } from '../support/database/database.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';
import { makeBillLock, makePropStation } from '../support/rows/factory.ts';

describe('stations: kinds of import', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let imports: ReturnType<typeof importsOn>;
  const partners = { EAST: '', WEST: '' };

  before(async () => {
    testStore = await openToyStore();
    const { engine } = makeEngine(testStore.store);
    plane = await startControlPlane({ engine });
    imports = importsOn(plane, engine);
    for (const orgCode of ['EAST', 'WEST'] as const)
      partners[orgCode] = (
        await plane.ask('POST', '/partners', { orgCode, name: `${orgCode}能源` })
      ).body.partnerOrgId;
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  interface Choices {
    readonly partner?: string;
    readonly answers?: Record<string, string>;
  }
  /** `codes` has the code of each row's refusal, or else its outcome. `write` returns the same after the import. */
  async function check(kind: string, lines: readonly string[], { partner, answers }: Choices = {}) {
    const { id } = await imports.check(
      `kind=${kind}${partner ? `&partner=${partner}` : ''}`,
      lines.join('\n'),
    );
    if (answers) await imports.checkAgain(id, { answers });
    const rows = await imports.rowsOf(id);
    const codesOf = (all: typeof rows) => all.map(({ outcome, code }) => code ?? outcome);
    return {
      codes: codesOf(rows),
      amounts: rows.map(({ amount }) => amount),
      changes: rows.map(({ changes }) => changes),
      messages: rows.map(({ message }) => message),
      async write() {
        await imports.start(id, { reason: 'First month' });
        return codesOf(await imports.rowsOf(id));
      },
    };
  }
  /** Checks and writes a file. The writing must do what the check has shown. */
  const run: typeof check = async (...file) => {
    const checked = await check(...file);
    expect(await checked.write()).to.deep.equal(checked.codes);
    return checked;
  };
  const items = async (path: string) => (await plane.ask('GET', path)).body.items;
  const stations = (search: string) => items(`/own-stations?search=${search}`);
  const FULL = '电站编号,户主,项目公司,合作方,合作方站号,生效月份,失效月份';

  it('STN-5 a file without partners creates stations and each company once; its download can be corrected and uploaded', async () => {
    const file = ['站号,户主姓名,项目公司', 'A-1,杨桂英,Alpha', 'A-2,于玉芬,Alpha', 'A-3,高凤英,'];
    const first = await run('stations', file);
    expect(first.codes).to.deep.equal(['CREATED', 'CREATED', 'CREATED']);
    expect(first.changes.map((changes) => changes!.newProjectCompany)).to.deep.equal([
      [null, 'Alpha'],
      undefined,
      undefined,
    ]);
    expect(await items('/project-companies?search=Alpha')).to.have.length(1);
    expect((await check('stations', file)).codes).to.deep.equal(['UNCHANGED', 'UNCHANGED', 'UNCHANGED']);

    const { text } = await plane.ask('GET', '/own-stations?search=A-&format=csv&lang=zh');
    const corrected = await run('stations', [
      text.replace('A-2,', 'A-20,').replace('杨桂英,Alpha', ',Alpha Two'),
    ]);
    expect(corrected.changes).to.deep.equal([
      null,
      { platformStationNo: ['A-2', 'A-20'] },
      { newProjectCompany: [null, 'Alpha Two'], projectCompanyName: ['Alpha', 'Alpha Two'] },
    ]);
    expect((await stations('A-1'))[0]).to.include({
      householdName: '杨桂英',
      projectCompanyName: 'Alpha Two',
    });
  });

  it('STN-5 one file brings stations with their mappings, also a change of the partner', async () => {
    const file = [
      FULL,
      'B-1,林金锁,Beta,EAST,E-1,2026-01,2026-05',
      'B-1,林金锁,,WEST能源,W-1,2026-06,',
      'B-2,周美玲,Beta,EAST,,,',
    ];
    expect((await run('stations', file)).codes).to.deep.equal(['CREATED', 'CREATED', 'CREATED']);
    expect((await stations('B-2'))[0].mappings[0]).to.include({
      partnerStationNo: 'B-2',
      activeFromMonth: '2010-01',
    });
    expect((await items('/station-mappings?partnerStationNo=W-1'))[0]).to.include({
      platformStationNo: 'B-1',
      projectCompanyName: 'Beta',
    });
    expect((await check('stations', file)).codes).to.deep.equal(['UNCHANGED', 'UNCHANGED', 'UNCHANGED']);
    const takeover = await run(
      'stations',
      [FULL, 'B-2,,,EAST,,,2026-07', 'B-2,,Beta West,WEST,W-2,2026-08,'],
      { answers: { OTHER_LAST_MONTH: 'take' } },
    );
    expect(takeover.codes).to.deep.equal(['CHANGED', 'CREATED']);
    expect((await stations('B-2'))[0]).to.include({ projectCompanyName: 'Beta' });
  });

  it('STN-5 STN-4 a refused row names all its faults and writes nothing', async () => {
    const twins = [
      await makePropStation(testStore.store, { station_no: 'TWIN' }),
      await makePropStation(testStore.store, { station_no: 'TWIN' }),
    ];
    const { codes, messages } = await run('stations', [
      `${FULL},平台电站编号`,
      'C-1,,Gamma,EAST,E-C1,2026-01,,',
      'C-1,,Never,WEST,W-C1,2026-03,,',
      'C-1,,Never,EAST,E-C9,2026-01,,',
      'C-2,,Never,EAST,E-C1,2026-01,,',
      'C-3,,Never,,E-C3,,,',
      'C-4,,,EAST,E-C4,,,',
      `TWIN,${'名'.repeat(65)},Never,NORTH,,yesterday,,`,
      `TWIN,何秀兰,,,,,,${twins[1]}`,
      'C-5,,,,,,,77001',
      'C-6,,,,,,,77001',
    ]);
    expect(codes).to.deep.equal([
      'CREATED',
      'MAPPING_OVERLAP',
      'REPEATED_IN_FILE',
      'REPEATED_IN_FILE',
      'FIELDS_MISSING',
      'FIELDS_MISSING',
      'INVALID_FIELD',
      'CHANGED',
      'CREATED',
      'REPEATED_IN_FILE',
    ]);
    expect(messages[1]).to.contain('our station C-1:');
    for (const part of ['must be a month', 'at most 64', 'NORTH', 'ambiguous', twins[0]!])
      expect(messages[6]).to.contain(part);
    expect(await stations('C-')).to.have.length(2);
    expect(await items('/project-companies?search=Never')).to.deep.equal([]);
  });

  it('STN-5 a row that is refused only when it is written leaves neither its station nor its company', async () => {
    const checked = await check(
      'stations',
      [FULL, 'D-1,,Delta Lost,,E-D1,,', 'D-2,,Delta,,E-D2,,', 'D-3,,Delta,,E-D3,,'],
      { partner: partners.EAST },
    );
    await run('stations', [FULL, 'D-8,,Delta,EAST,E-D1,,', 'D-3,高凤英,,,,,']);
    expect(await checked.write()).to.deep.equal(['CHANGED_MEANWHILE', 'CREATED', 'STATION_NO_TAKEN']);
    expect(await stations('D-1')).to.deep.equal([]);
    expect(await items('/project-companies?search=Delta')).to.have.length(1);
  });

  it('CON-42 STN-3 a mapping takes the company of its station, and a station that an earlier row gives up', async () => {
    await run('stations', ['站号,项目公司', 'M-1,Mu', 'M-2,Mu', 'M-3,Mu']);
    const map = async (...lines: string[]) =>
      (await run('mappings', ['合作方站号,平台站号,生效月份', ...lines], { partner: partners.EAST })).codes;
    expect(await map('E-M1,M-1,2026-01', 'E-M2,M-2,2026-01')).to.deep.equal(['CREATED', 'CREATED']);
    expect(await map('E-M2,M-3,', 'E-M1,M-2,')).to.deep.equal(['CHANGED', 'CHANGED']);
    expect((await items('/station-mappings?partnerStationNo=E-M1'))[0]).to.include({
      platformStationNo: 'M-2',
      projectCompanyName: 'Mu',
    });
  });

  it('STN-2 STN-5 STN-6 stations without any id get our bills and a partner’s bill that carries an id', async () => {
    const numbers = Array.from({ length: 120 }, (_, at) => `Z-${at}`);
    const file = (headings: string, cells: string) =>
      [headings, ...numbers.map((no) => `${no},${cells}`)].join('\n');
    for (const [query, headings, cells] of [
      ['kind=stations&partner=WEST', '电站编码,项目公司', 'Zeta'],
      ['kind=own-bills', '电站编码,账期,租金', '2026-01,12.5'],
      ['kind=bills&partner=WEST', '合作方站号,合作方电站编号,账期,租金', 'ANY,2026-01,12.5'],
    ] as const) {
      const { state, rows } = await imports.run(query, file(headings, cells));
      expect([state, rows], query).to.deep.equal([
        'DONE',
        { CREATED: 120, CHANGED: 0, UNCHANGED: 0, REFUSED: 0 },
      ]);
    }
    expect(await items('/project-companies?search=Zeta')).to.have.length(1);
  });

  it('STN-6 STN-4 a bill names its station by either number, and the month decides the partner', async () => {
    await run('stations', [
      `${FULL},重叠原因`,
      'F-1,,Phi,EAST,E-F1,2026-01,2026-05,',
      'F-1,,Phi,WEST,W-F1,2026-05,,Handover',
      'F-2,,Phi,,,,,',
    ]);
    const { codes, amounts, messages } = await run('own-bills', [
      '站号,合作方站号,合作方,账期,租金',
      'F-1,,,2026-04,10',
      ',W-F1,,2026年6月,"1,020.5"',
      'F-1,,,2026-05,1',
      'F-1,,WEST,2026-05,2',
      ',E-F1,,2026-04,3',
      'F-1,,,2025-12,4',
      'F-1,,EAST,2026-06,5',
      'F-2,,,2026-04,6',
      'F-2,E-F1,,2026-03,7',
      'F-9,,,2999-01,-8',
    ]);
    expect(codes).to.deep.equal([
      'CREATED',
      'CREATED',
      'PARTNER_NOT_UNIQUE',
      'CREATED',
      'REPEATED_IN_FILE',
      'MONTH_NOT_MAPPED',
      'MONTH_NOT_MAPPED',
      'STATION_NOT_MAPPED',
      'STATIONS_DISAGREE',
      'NO_SUCH_PLATFORM_STATION',
    ]);
    expect(amounts.slice(0, 2)).to.deep.equal(['10.00', '1020.50']);
    expect(messages[2]).to.contain('EAST能源').and.to.contain('WEST能源');
    expect(messages[9]).to.contain('negative').and.to.contain('future');
    const rents = async (partnerOrgId: string) =>
      (await items(`/platform-bills?partnerOrgId=${partnerOrgId}&monthFrom=2026-04`)).map(
        ({ rent }: { rent: string }) => rent,
      );
    expect(await rents(partners.WEST)).to.have.members(['1020.50', '2.00']);
    expect(await rents(partners.EAST)).to.deep.equal(['10.00']);
  });

  it('STN-6 a missing column keeps an amount, an empty cell removes it; locked bills and later changes are not overwritten', async () => {
    await run('stations', [FULL, 'G-1,,Chi,EAST,,,', 'G-2,,Chi,EAST,,,', 'G-3,,Chi,EAST,,,']);
    const bills = (headings: string, ...rows: string[]) => [
      `站号,账期,${headings}`,
      ...rows.map((row, at) => `G-${at + 1},2026-02,${row}`),
    ];
    await run('own-bills', bills('租金,冻结金额', '10,1', '20,2', '30,3'));
    expect((await run('own-bills', bills('租金', '10', '21'))).changes).to.deep.equal([
      null,
      { rent: ['20.00', '21.00'] },
    ]);

    const checked = await check('own-bills', bills('租金,冻结金额', '10,', '22,2', '33,3'));
    expect(checked.changes[0]).to.deep.equal({ freezeAmount: ['1.00', null] });
    await run('own-bills', bills('租金', '10', '25'));
    const [{ platformStationId }] = await stations('G-3');
    await makeBillLock(testStore.store, { partnerOrgId: partners.EAST, platformStationId, month: '2026-02' });
    expect(await checked.write()).to.deep.equal(['CHANGED', 'CHANGED_MEANWHILE', 'PAYMENT_LOCKED']);
    const stored = await items('/platform-bills?billYearMonth=2026-02');
    expect(stored.map((bill: Record<string, string>) => [bill.rent, bill.freezeAmount])).to.have.deep.members(
      [
        ['10.00', null],
        ['25.00', '2.00'],
        ['30.00', '3.00'],
      ],
    );
  });
});
