/** Exports a ledger, edits single cells and imports it. The next export must be exactly the edited table. */
import { read, utils } from '@e965/xlsx';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { LEDGER_HEADINGS } from '../../src/actions/stations/export-ledger.ts';
import { addDays, addMonths } from '../../src/domain/month.ts';
import { reason } from '../payments/audit/company-set-up.ts';
import { ago, monthly, NOW } from '../rent-plans/plans-set-up.ts';
import { importsOn } from '../support/api/imports.ts';
import { cardNo, TEST_KEYS } from '../support/rows/payees.ts';
import { assertProperty } from '../support/run/properties.ts';
import { ask, openPayments, type Payments } from '../support/worlds/payments.ts';
import { downloadLedger, ID_NUMBER, OTHER_ID_NUMBER, PHONE, saveAs } from './ledger-set-up.ts';

const byPanel = (panels: number, price: number, from?: string, to?: string) => ({
  ...monthly(price, from, to),
  unit: 'PANEL_YEAR',
  panels,
});
const yearly = (price: number, from?: string, to?: string) => ({ ...monthly(price, from, to), unit: 'YEAR' });

const PLANS = {
  none: [],
  plain: [byPanel(40, 36.5)],
  steps: [
    byPanel(40, 36, '2019-03-15', '2039-03-14'),
    byPanel(40, 30, '2039-03-15', '2049-03-14'),
    byPanel(40, 30, '2049-03-15'),
  ],
  addedPart: [byPanel(40, 36, '2019-01-01', '2023-05-31'), yearly(1940, '2023-06-01')],
  ended: [monthly(120, '2019-01-01', `${ago(1)}-10`)],
  changed: [byPanel(40, 36, '2019-01-01', `${NOW}-09`), byPanel(44, 38, `${NOW}-10`)],
  gap: [monthly(120, '2019-01-01', '2021-12-31'), yearly(1500, '2023-01-01', '9999-12-31')],
  freeYear: [yearly(0, '2019-01-01', '2019-12-31'), yearly(36, '2020-01-01')],
  partOfAFen: [byPanel(40, 35.125)],
};

type Column = keyof typeof LEDGER_HEADINGS;
type Value = string | number;
const COLUMNS = Object.keys(LEDGER_HEADINGS) as Column[];
const raised = (decimals: number) => (cell: Value) =>
  typeof cell === 'number' ? cell + 1 : (Number(cell) + 1).toFixed(decimals);
const longer = (cell: Value) => `${cell}新`;
const EDITS = {
  householdName: longer,
  phone: () => '19900005678',
  idNumber: () => OTHER_ID_NUMBER,
  village: longer,
  address: longer,
  contractNo: longer,
  panels: raised(0),
  panelPrice: raised(2),
  yearlyRent: raised(2),
  monthlyRent: raised(2),
  firstDay: (cell) => addDays(String(cell), 1),
  lastDay: (cell) => addDays(String(cell), -1),
  projectCompanyName: longer,
  activeFromMonth: (cell) => addMonths(String(cell), 1),
} satisfies Partial<Record<Column, (cell: Value) => Value>>;
const PRIVATE = ['phone', 'idNumber', 'address'];
/** The answers that say "the file is right". */
const CORRECTIONS = ['spelling', 'correct', 'take'];

const roof = fc.record({
  partners: fc.integer({ min: 0, max: 2 }),
  isSold: fc.boolean(),
  hasDefaultCompany: fc.constantFrom(true, true, false),
  note: fc.constantFrom(null, '=1+1', '已回购, "待核实"', '租金每年递增5%', '合计', '同上', '甲;-乙'),
});
const form = fc.record({
  format: fc.constantFrom('xlsx', 'csv'),
  lang: fc.constantFrom('zh', 'en'),
  masked: fc.constantFrom('false', 'true'),
});
const cases = fc.record({
  roofs: fc.tuple(...Object.keys(PLANS).map(() => roof)),
  edits: fc.tuple(...Object.keys(EDITS).map(() => fc.record({ form, pick: fc.nat(99) }))),
});
type Roof = typeof roof extends fc.Arbitrary<infer One> ? One : never;

describe('stations: export, edit and import of the ledger', function () {
  this.timeout(20 * 60_000);
  let world: Payments;
  let imports: ReturnType<typeof importsOn>;
  let count = 0;
  before(async () => {
    world = await openPayments({ combineStages: true });
    world.store.secretKeys = TEST_KEYS;
    imports = importsOn(world.plane, world.engine);
  });
  after(() => world.close());

  /** @returns their township */
  async function addRoofs(roofs: readonly Roof[]): Promise<string> {
    const township = `T${++count}`;
    const partnerIds = [];
    for (const name of [`${township}A`, `${township}B`])
      partnerIds.push((await ask(world, '/partners', { orgCode: name, name })).partnerOrgId);
    const { projectCompanyId } = await ask(world, '/project-companies', {
      projectCompanyName: `${township}光伏有限公司`,
    });
    for (const [at, rows] of Object.values(PLANS).entries()) {
      const { partners, isSold, hasDefaultCompany, note } = roofs[at]!;
      const no = `00${count}0${at}`;
      const { platformStationId } = await ask(world, '/own-stations', {
        platformStationNo: no,
        householdName: `户主${no}`,
      });
      const path = `/own-stations/${platformStationId}`;
      const months = [
        { activeFromMonth: '2025-01', paymentCycle: 'LAST_QUARTER' },
        { activeFromMonth: '2020-01', activeToMonth: '2024-12' },
      ];
      for (const [nth, partnerOrgId] of partnerIds.slice(0, partners).entries())
        await ask(world, '/station-mappings', {
          partnerOrgId,
          partnerStationNo: `P${no}`,
          platformStationId,
          projectCompanyId,
          ...months[nth],
        });
      await world.plane.ask('PUT', path, { projectCompanyId: hasDefaultCompany ? projectCompanyId : null });
      await ask(world, `${path}/rent-plan`, { rows });
      await ask(world, `${path}/payees`, {
        holder: '持卡人',
        accountNo: cardNo(Number(no)),
        bankName: '中国邮政储蓄银行',
        fromMonth: '2020-01',
      });
      if (isSold)
        await imports.run('kind=stations', `电站编号,户主姓名,变更起始账期\n${no},买方${no},${NOW}`);
      await ask(world, `${path}/register`, {
        phone: PHONE,
        idNumber: ID_NUMBER,
        township,
        village: '东村',
        address: '东街1号',
        contractNo: '007',
        note,
        reason,
      });
    }
    return township;
  }

  const check = (file: Buffer) => imports.check('kind=stations&answers=review', file);
  const openIn = ({ questions }: Awaited<ReturnType<typeof check>>) =>
    questions.filter(({ answer }) => answer === null);

  async function expectUnchanged(file: Buffer): Promise<void> {
    const checked = await check(file);
    expect(checked.state, JSON.stringify(checked)).to.equal('CHECKED');
    const rows = await imports.rowsOf(checked.id);
    const changed = rows.filter(({ outcome, code }) => outcome !== 'UNCHANGED' || code !== null);
    expect(JSON.stringify([...openIn(checked), ...changed])).to.equal('[]');
  }

  async function importAsCorrection(file: Buffer): Promise<string> {
    let checked = await check(file);
    const answers: Record<string, string | undefined> = {};
    // An unusual rent has two questions: first whether it is meant, and then since when it applies.
    for (const _ of [1, 2]) {
      const { items } = (await world.plane.ask('GET', `/imports/${checked.id}/differences`)).body;
      expect(new Set(items.map(({ stationNo }) => stationNo)).size).to.be.at.most(1);
      const asked = (items.length > 0 ? items : openIn(checked)).filter(({ code }) => !(code in answers));
      if (asked.length === 0) break;
      for (const { code, options } of asked)
        answers[code] = options.find(({ value }) => CORRECTIONS.includes(value))?.value;
      checked = await imports.checkAgain(checked.id, { answers });
    }
    const touched = (await imports.rowsOf(checked.id)).filter(({ outcome }) => outcome !== 'UNCHANGED');
    const story = JSON.stringify({ answers, touched });
    expect(touched.length > 0 && touched.every(({ outcome }) => outcome !== 'REFUSED'), story).to.equal(true);
    await imports.start(checked.id, { reason });
    return story;
  }

  it('REG-11 an unchanged export changes and asks nothing, and an edited cell changes only its value', async () => {
    const size = {
      runs: { short: 1, full: 25 },
      runsMin: { short: 1, full: 5 },
      limitMs: { short: 20_000, full: 300_000 },
      unbiased: true,
    };
    await assertProperty('round trips of the ledger', size, fc.noShrink(cases), async ({ roofs, edits }) => {
      const township = await addRoofs(roofs);
      for (const [at, [column, edit]] of Object.entries(EDITS).entries()) {
        const { form, pick } = edits[at]!;
        // The edited cells are saved without their formats, so the days must be text.
        const query = {
          ...form,
          township,
          dateCells: 'false',
          ...(PRIVATE.includes(column) && { masked: 'false' }),
        };
        const { bytes, cells } = await downloadLedger(world.plane, query);
        await expectUnchanged(bytes);
        const position = COLUMNS.indexOf(column as Column);
        const filled = cells
          .slice(1)
          .filter((row) => !['', '长期', 'No end'].includes(String(row[position])));
        const row = filled[pick % filled.length];
        if (row === undefined) continue;
        row[position] = edit(row[position]!);
        const story = await importAsCorrection(await saveAs(form.format, cells));
        const after = await downloadLedger(world.plane, query);
        expect(after.cells.map(String), `${column} ${story}`).to.deep.equal(cells.map(String));
      }
    });
  });

  it('REG-11 an export with date cells changes and asks nothing', async () => {
    const roof = { partners: 2, isSold: false, hasDefaultCompany: true, note: null };
    const township = await addRoofs(Object.keys(PLANS).map(() => roof));
    for (const lang of ['zh', 'en']) {
      const { bytes, cells } = await downloadLedger(world.plane, { township, lang });
      // A workbook stores 15 March 2019 and 14 March 2039 as these numbers.
      const periods = cells.map((row) => [row[COLUMNS.indexOf('firstDay')], row[COLUMNS.indexOf('lastDay')]]);
      expect(periods).to.deep.include([43_539, 50_843]);
      await expectUnchanged(bytes);
    }
  });

  it('REG-11 the columns of identifiers, and their cells, have the format Text', async () => {
    const lines = ['电站编号,户主姓名,乡镇,联系电话,合同编号', `TEXT1,苗秋兰,TEXT,${PHONE},007`];
    await imports.run('kind=stations&answers=review', lines.join('\n'));
    const { bytes, cells } = await downloadLedger(world.plane, { township: 'TEXT', lang: 'zh' });
    const sheet = Object.values(read(bytes, { cellNF: true, cellStyles: true }).Sheets)[0]!;
    const headingsWhere = (isText: (at: number) => boolean) => cells[0]!.filter((_, at) => isText(at));
    const ofCells = headingsWhere((at) => sheet[utils.encode_cell({ r: 1, c: at })]?.z === '@');
    expect(ofCells).to.have.members(['我方站号', '联系电话', '合同编号', '我方电站ID']);
    const styles = sheet['!cols'] as ({ style?: string } | undefined)[];
    expect(headingsWhere((at) => styles[at]?.style === styles[0]!.style)).to.have.members([
      ...ofCells,
      '身份证号',
      '合作方站号',
    ]);
  });

  for (const [what, ...lines] of [
    ['no leases', '电站编号,户主姓名,乡镇', '#1,苗秋兰,#'],
    [
      'parts with steps',
      '电站编号,户主姓名,乡镇,安装方式,起租日期,租期,组件块数,前10年单价,后15年单价',
      '#1,苗秋兰,#,南坡,2022-05-01,25,30,36,30',
      '#1,苗秋兰,#,阳光房,2022-05-01,25,12,25,20',
    ],
  ])
    it(`REG-11 the export of an imported ledger with ${what} changes nothing, also without presets`, async () => {
      const township = `L${++count}X`;
      await imports.run('kind=stations&answers=review', lines.join('\n').replaceAll('#', township));
      for (const lang of ['en', 'zh']) {
        const { bytes, cells } = await downloadLedger(world.plane, { township, lang });
        expect(cells).to.have.length(lines.length);
        await expectUnchanged(bytes);
        expect((await imports.check('kind=stations', bytes)).rows.UNCHANGED).to.equal(lines.length - 1);
      }
    });
});
