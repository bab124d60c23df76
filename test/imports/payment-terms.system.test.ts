/** A partner's terms of payment in files and pushes: the headings of `preRent`, a mapping's terms, and months ahead. */

import { expect } from 'chai';
import { readingLines } from '../../src/cli/output/import-text.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { importsOn } from '../support/api/imports.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { makeCredential, makeMapping, makePropStation } from '../support/rows/factory.ts';
import {
  ask,
  listPushedBills,
  openPayments,
  type Payments,
  payAll,
  verify,
} from '../support/worlds/payments.ts';
import { CHAIN } from '../support/worlds/stages.ts';

describe('terms of payment in files and pushes', () => {
  let world: Payments;
  let api: PartnerApi;
  let imports: ReturnType<typeof importsOn>;
  let partnerCount = 0;

  before(async () => {
    world = await openPayments();
    api = await startPartnerApi(world.store);
    imports = importsOn(world.plane, world.engine);
  });
  after(async () => {
    await api.close();
    await world.close();
  });

  /** A partner with the station S1. */
  async function makeRoof(terms: object, mappingColumns: { platform_station_id?: null } = {}) {
    const orgCode = `P${++partnerCount}`;
    const { partnerOrgId } = await ask(world, '/partners', {
      orgCode,
      name: orgCode,
      paymentFlow: 'ENABLED',
      ...terms,
    });
    const client = api.as({ key: await makeCredential(world.store, partnerOrgId) });
    const { platformStationId } = await makeMapping(world.store, partnerOrgId, {
      partner_station_no: 'S1',
      ...mappingColumns,
    });
    const query = (kind: string) => `kind=${kind}&partner=${partnerOrgId}`;
    const drain = () => world.drain(partnerOrgId, [...CHAIN, 'account-full']);
    const bills = async () => {
      await drain();
      const { body } = await world.plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}`);
      return body.items.toSorted((a, b) => a.billYearMonth.localeCompare(b.billYearMonth));
    };
    return {
      partnerOrgId,
      platformStationId,
      client,
      query,
      bills,
      statuses: async () => (await bills()).map(({ paymentStatus }) => paymentStatus),
      proposals: async () => (await bills()).map(({ preRent }) => preRent),
      verifyAll: async () => {
        await drain();
        await verify(world, await listPushedBills(world.store, partnerOrgId));
      },
      pushTable: (table: string, query = '') =>
        client.push(table, { query, headers: { 'content-type': 'text/csv' } }),
      change: async (body: object) => {
        const { status, text } = await world.plane.ask('PUT', `/partners/${partnerOrgId}`, {
          reason: 'Contract',
          ...body,
        });
        expect(status, text).to.equal(200);
      },
      save: (body: object) =>
        world.plane.ask('POST', '/station-mappings', { partnerOrgId, partnerStationNo: 'S1', ...body }),
      mapping: async () =>
        (await world.plane.ask('GET', `/station-mappings?partnerOrgId=${partnerOrgId}&partnerStationNo=S1`))
          .body.items[0]!,
    };
  }

  /** Each row is a month of S1 with the rent 100, and a cell under `heading`. */
  const tableOf = (heading: string, cells: Record<string, string>) =>
    [
      `合作方站号,账期,租金,${heading}`,
      ...Object.entries(cells).map(([month, cell]) => `S1,${month},100,${cell}`),
    ].join('\n');
  const lastColumnOf = ({ columns }: { columns: readonly { name: string | null }[] }) => columns.at(-1)!.name;
  const outcomesOf = async (id: string) =>
    (await imports.rowsOf(id)).map(({ code, outcome }) => code ?? outcome);
  const PROPOSAL = { paymentBasis: 'PROPOSAL' };
  const QUARTER = { '2026-01': '0', '2026-02': '', '2026-03': '300' };

  describe('headings', () => {
    it('AMT-9 with PROPOSAL, 拟付租金 and 拟付金额 are read, and 预付租金 only once a person assigns it', async () => {
      const roof = await makeRoof(PROPOSAL);
      for (const heading of ['拟付租金', '拟付金额（元）', 'Proposal', 'preRent']) {
        const checked = await imports.check(roof.query('bills'), tableOf(heading, QUARTER));
        expect([lastColumnOf(checked), checked.warnings], heading).to.deep.equal(['preRent', []]);
      }
      const advance = await imports.check(roof.query('bills'), tableOf('预付租金', QUARTER));
      expect(lastColumnOf(advance)).to.equal(null);
      expect(advance.warnings[0]).to.contain('cannot be paid').and.contain('预付租金');
      const assigned = await imports.checkAgain(advance.id, {
        columns: [{ heading: '预付租金', name: 'preRent' }],
      });
      expect(assigned.warnings).to.deep.equal([]);
      await imports.start(advance.id);
      expect(await roof.proposals()).to.deep.equal(['0.00', null, '300.00']);
      expect(lastColumnOf(await imports.check(roof.query('bills'), tableOf('预付租金', QUARTER)))).to.equal(
        'preRent',
      );
    });

    it('AMT-9 with RENT, a proposal stays unread, and the first line warns and names the term', async () => {
      const roof = await makeRoof({});
      const checked = await imports.check(roof.query('bills'), tableOf('拟付租金', QUARTER));
      expect(lastColumnOf(checked)).to.equal(null);
      expect(readingLines(checked, { name: 'bills', columns: [] })[0])
        .to.contain('The rent will be paid')
        .and.contain('payment basis')
        .and.contain('upload the file again');
      const assigned = await imports.checkAgain(checked.id, {
        columns: [{ heading: '拟付租金', name: 'preRent' }],
      });
      expect(assigned.warnings).to.deep.equal(checked.warnings);
      const advance = await imports.check(roof.query('bills'), tableOf('预付租金', QUARTER));
      expect([lastColumnOf(advance), advance.warnings]).to.deep.equal(['preRent', []]);
    });

    it('AMT-9 neither a remembered heading nor a preview turns an advance into a proposal', async () => {
      const roof = await makeRoof({});
      const file = tableOf('垫付', { '2026-01': '1200' });
      const { id } = await imports.check(roof.query('bills'), file);
      await imports.checkAgain(id, { columns: [{ heading: '垫付', name: 'preRent' }] });
      const started = await world.plane.ask('POST', `/imports/${id}/start`, {});
      await roof.change(PROPOSAL);
      await imports.drain(started);
      expect(await outcomesOf(id)).to.deep.equal(['INVALID_FIELD']);
      expect(lastColumnOf(await imports.check(roof.query('bills'), file))).to.equal(null);
    });

    it('AMT-9 a file that was checked before a change of the basis must be uploaded again', async () => {
      const roof = await makeRoof({});
      const file = tableOf('拟付租金', QUARTER);
      const waiting = [
        await imports.check(roof.query('bills'), file),
        await imports.check(roof.query('own-bills'), file),
      ];
      await roof.change(PROPOSAL);
      for (const { id } of waiting) {
        for (const request of ['start', 'checks']) {
          const { status, body, text } = await world.plane.ask('POST', `/imports/${id}/${request}`, {});
          expect([status, body.code], request).to.deep.equal([409, 'BASIS_CHANGED']);
          expect(text).to.contain('Upload the file again');
        }
        expect(await imports.show(id)).to.include({ state: 'CHECKED', startedBy: null });
      }
      expect(await roof.bills()).to.deep.equal([]);

      const { id } = await imports.check(roof.query('bills'), file);
      await roof.change({ paymentCycle: 'LAST_MONTH' });
      await imports.start(id);
      expect(await roof.proposals()).to.deep.equal(['0.00', null, '300.00']);
    });

    it('AMT-9 a file is read by the basis of its newest month, and a row of the other basis needs a heading that fits', async () => {
      const roof = await makeRoof({});
      await roof.change({ ...PROPOSAL, paymentBasisFrom: '2026-03' });
      const mixed = await imports.check(roof.query('bills'), tableOf('拟付租金', QUARTER));
      expect(await outcomesOf(mixed.id)).to.deep.equal(['INVALID_FIELD', 'CREATED', 'CREATED']);
      const neutral = await imports.check(roof.query('bills'), tableOf('preRent', QUARTER));
      expect(neutral.rows.CREATED).to.equal(3);
      const pushed = await roof.pushTable(tableOf('拟付租金', QUARTER));
      expect(pushed.body.receipts.map(({ pointer }) => pointer)).to.deep.equal([
        '/lines/2/preRent',
        null,
        null,
      ]);
      expect((await roof.pushTable(tableOf('预付租金', { '2026-01': '50' }))).status).to.equal(202);
      expect(await roof.proposals()).to.deep.equal(['50.00', null, '300.00']);
    });

    it('AMT-9 a pushed table is refused if its heading belongs to the other basis', async () => {
      const [proposing, renting] = [await makeRoof(PROPOSAL), await makeRoof({})];
      for (const query of ['', '?strict=false'])
        expect((await proposing.pushTable(tableOf('预付租金', QUARTER), query)).status).to.equal(400);
      const { status, text } = await renting.pushTable(tableOf('拟付租金', QUARTER));
      expect(status).to.equal(400);
      expect(text).to.contain('paymentBasis');
      // A partner's program that sends such a column beside its rent must keep working.
      expect((await renting.pushTable(tableOf('拟付租金', QUARTER), '?strict=false')).status).to.equal(202);
    });

    it('AMT-9 templates and our own bills use the word of the basis', async () => {
      for (const kind of ['bills', 'own-bills']) {
        const template = async (query: string) =>
          (await world.plane.ask('GET', `/import-kinds/${kind}/template?format=csv&lang=zh${query}`)).text;
        expect(await template(''))
          .to.contain('预付租金')
          .and.not.contain('拟付');
        expect(await template('&paymentBasis=PROPOSAL'))
          .to.contain('拟付租金')
          .and.not.contain('预付');
      }
      const roof = await makeRoof(PROPOSAL);
      expect(
        lastColumnOf(await imports.check(roof.query('own-bills'), tableOf('拟付租金', QUARTER))),
      ).to.equal('preRent');
      expect(lastColumnOf(await imports.check('kind=own-bills', tableOf('拟付租金', QUARTER)))).to.equal(
        null,
      );
    });
  });

  describe('a partner with proposals', () => {
    const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;

    it('AMT-1 a verified bill without a proposal is open work, and no list gives it a proposal of 0.00', async () => {
      const roof = await makeRoof(PROPOSAL);
      const table = tableOf('拟付租金', { '2025-03': '0', '2025-04': '' });
      await imports.start((await imports.check(roof.query('bills'), table)).id);
      const bills = await roof.bills();
      const filter = { partnerOrgId: roof.partnerOrgId };
      const { id } = await ask(world, '/bulk-verifications', {
        ...filter,
        monthFrom: '2025-03',
        monthTo: '2025-04',
      });
      const verdict = { partnerQueryStatus: 'VERIFIED', reason: 'We have no bills yet' };
      const verifications = bills.map(({ id, acceptNo }) => ({ partnerBillId: id, acceptNo, ...verdict }));
      await confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent));
      expect(await roof.statuses()).to.deep.equal(['SETTLED', 'NO_PROPOSAL']);
      const linesIn = async (month: string) =>
        (await get('/inbox')).lines.filter((line) => line.code === 'NO_PROPOSAL' && line.month === month);
      expect((await linesIn('2025-04')).map(({ count, page }) => [count, page])).to.deep.equal([
        [1, '/bills?billYearMonth=2025-04&obstacle=NO_PROPOSAL'],
      ]);
      expect(await linesIn('2025-03')).to.deep.equal([]);
      const differences = await get(`/differences?partnerOrgId=${roof.partnerOrgId}`);
      for (const { items } of [differences, await get(`/bulk-actions/${id}/items`)])
        expect(items.map((one) => `${one.billYearMonth} ${one.lacksProposal}`)).to.have.members([
          '2025-03 false',
          '2025-04 true',
        ]);
    });

    it('AMT-9 an import adds up the proposals of the rows that it takes, and no advances', async () => {
      const roof = await makeRoof({});
      const table = tableOf('preRent', {
        '2026-01': '7',
        '2026-02': '20.5',
        '2026-03': '300',
        '2026-13': '9',
      });
      expect((await imports.check(roof.query('bills'), table)).proposedAmount).to.equal(null);
      await roof.change({ ...PROPOSAL, paymentBasisFrom: '2026-02' });
      const checked = await imports.check(roof.query('bills'), table);
      expect(checked).to.include({ amount: '300.00', proposedAmount: '320.50' });
      await imports.start(checked.id);
      expect((await imports.show(checked.id)).proposedAmount).to.equal('320.50');
    });

    it('AMT-9 a refused proposal is not called an advance', async () => {
      for (const [terms, word] of [
        [PROPOSAL, '“Proposal”'],
        [{}, '“Pre-rent”'],
      ] as const) {
        const roof = await makeRoof(terms);
        const table = tableOf('preRent', { '2026-01': '-5', '2026-02': '5' });
        const { pushId } = (await roof.pushTable(table)).body;
        const { items } = await get(`/missing-stations?month=2026-01&partnerOrgId=${roof.partnerOrgId}`);
        const { months } = await get(`/stations/${items[0]!.stationId}/months?to=2026-01`);
        const messages = [
          (await imports.rowsOf((await imports.check(roof.query('bills'), table)).id))[0]!.message,
          (await get(`/pushes/${pushId}/bills`)).items[0]!.message,
          items[0]!.refusedPush!.message,
          months[0]!.pushes[0]!.message,
        ];
        for (const message of messages) expect(message).to.contain(word);
      }
    });
  });

  describe('the terms of a mapping', () => {
    /** Our rent is 100, and the verified proposal 150. */
    async function makeHeldRoof() {
      const roof = await makeRoof(PROPOSAL);
      await imports.run(roof.query('own-bills'), tableOf('备注', { '2026-01': '' }));
      await roof.pushTable(tableOf('拟付租金', { '2026-01': '150' }));
      await roof.verifyAll();
      return roof;
    }

    it('AMT-8 an opening balance needs a reason, is audited, and frees or holds a bill at once', async () => {
      const roof = await makeHeldRoof();
      expect((await roof.save({ openingBalance: '50' })).body.code).to.equal('REASON_NEEDED');
      expect((await roof.save({ openingBalance: '1.005', reason: 'Old books' })).status).to.equal(400);
      expect((await roof.save({ openingBalance: '-0' })).status).to.equal(200);
      await roof.save({ openingBalance: 50, reason: 'Old books' });
      expect(await roof.statuses()).to.deep.equal(['PAYABLE']);
      await roof.save({ openingBalance: '-0.01', seenOpeningBalance: '50', reason: 'Corrected' });
      expect(await roof.statuses()).to.deep.equal(['PRE_RENT_FAILED']);
      const { body } = await world.plane.ask('GET', '/operations?action=STATION_MAPPING_CHANGE');
      expect(body.items[0]).to.nested.include({
        'before.openingBalance': '50.00',
        'after.openingBalance': '-0.01',
        reason: 'Corrected',
      });
    });

    it('AMT-8 a change that has not seen an approval’s excess is refused, and other changes keep it', async () => {
      const roof = await makeHeldRoof();
      const { id } = await imports.check(roof.query('mappings'), '合作方站号,期初余额\nS1,10');
      await imports.checkAgain(id, { answers: { OTHER_OPENING_BALANCE: 'take' } });
      const bills = (await listPushedBills(world.store, roof.partnerOrgId)).map(({ partnerBillId }) => ({
        partnerBillId,
        excess: '50.00',
      }));
      await ask(world, '/proposal-approvals', { bills, keepsExcess: true, reason: 'Agreed' });
      await imports.start(id);
      expect(await outcomesOf(id)).to.deep.equal(['CHANGED_MEANWHILE']);
      const stale = await roof.save({ openingBalance: '10', seenOpeningBalance: '0', reason: 'Old books' });
      expect(stale.body.code).to.equal('CHANGED_MEANWHILE');
      expect(
        (await roof.save({ paymentCycle: 'LAST_MONTH', reason: 'Contract' })).body.openingBalance,
      ).to.equal('50.00');
    });

    it('AMT-8 the first cycle of a mapping applies at once, although its partner has none', async () => {
      const roof = await makeRoof({});
      const file = tableOf('备注', { [shanghaiMonth(Date.now())]: '' });
      await imports.run(roof.query('own-bills'), file);
      await roof.pushTable(file);
      await roof.verifyAll();
      expect((await roof.save({ paymentCycle: 'LAST_YEAR' })).body.code).to.equal('REASON_NEEDED');
      await roof.save({ paymentCycle: 'LAST_YEAR', reason: 'Contract' });
      expect(await roof.statuses()).to.deep.equal(['NOT_DUE']);
      await roof.save({ paymentCycle: null, reason: 'Contract' });
      expect(await roof.statuses()).to.deep.equal(['PAYABLE']);
    });

    it('AMT-8 in a file, an empty cell or an absent column keeps a term, and an export can be uploaded again', async () => {
      const roof = await makeRoof(PROPOSAL);
      /** The questions about these changes must be asked, and no others. */
      const run = async (kind: string, file: string, changes: readonly string[] = []) => {
        const { id, review } = await imports.check(roof.query(kind), file);
        expect(
          review.groups.map(({ code }) => code),
          file,
        ).to.have.members(changes);
        await imports.checkAgain(id, { answers: Object.fromEntries(changes.map((code) => [code, 'take'])) });
        await imports.start(id, { reason: 'Contract' });
        const { paymentCycle, openingBalance } = await roof.mapping();
        return [...(await outcomesOf(id)), paymentCycle, openingBalance];
      };
      const both = ['OTHER_CYCLE', 'OTHER_OPENING_BALANCE'];
      const cells = (text: string, changes?: readonly string[]) =>
        run('mappings', `合作方站号,付款周期,期初余额\nS1,${text}`, changes);
      const kept = ['LAST_QUARTER', '-1200.50'];
      expect(await cells('季初支付上季度,"-1,200.5"', both)).to.deep.equal(['CHANGED', ...kept]);
      expect(await cells(',')).to.deep.equal(['UNCHANGED', ...kept]);
      expect(await cells('季付,')).to.deep.equal(['INVALID_FIELD', ...kept]);
      expect(await run('mappings', '合作方站号,失效月份\nS1,2040-01', ['OTHER_LAST_MONTH'])).to.deep.equal([
        'CHANGED',
        ...kept,
      ]);
      for (const lang of ['zh', 'en']) {
        const { text } = await world.plane.ask(
          'GET',
          `/station-mappings?partnerOrgId=${roof.partnerOrgId}&format=csv&lang=${lang}`,
        );
        expect(await run('mappings', text)).to.deep.equal(['UNCHANGED', ...kept]);
      }
      const { platformStationNo } = await roof.mapping();
      expect(
        await run('stations', `平台站号,付款周期,期初余额\n${platformStationNo},half_year,7`, both),
      ).to.deep.equal(['CHANGED', 'HALF_YEAR', '7.00']);
      expect(await cells('同合作方,0', both)).to.deep.equal(['CHANGED', null, '0.00']);
    });

    it('AMT-8 bills that have waited for their platform station are checked with the opening balance', async () => {
      const roof = await makeRoof(PROPOSAL, { platform_station_id: null });
      const file = tableOf('拟付租金', { '2026-01': '150', '2026-02': '150' });
      await roof.pushTable(file);
      await roof.bills();
      const platformStationId = await makePropStation(world.store);
      expect(
        (await roof.save({ platformStationId, openingBalance: '60', reason: 'Old books' })).status,
      ).to.equal(200);
      const { body } = await world.plane.ask(
        'GET',
        `/station-mappings/${(await roof.mapping()).id}/waiting-bills`,
      );
      await ask(world, '/tasks/run', { stage: 'income-diff', taskCodes: body.taskCodes });
      await imports.run(roof.query('own-bills'), file);
      await roof.verifyAll();
      expect(await roof.statuses()).to.deep.equal(['PAYABLE', 'PRE_RENT_FAILED']);
    });
  });

  describe('months ahead', () => {
    const realNow = Date.now;
    const first = `${Number(shanghaiMonth(realNow()).slice(0, 4)) - 1}-07`;
    const [second, third, beyond] = [1, 2, 3].map((count) => addMonths(first, count)) as [
      string,
      string,
      string,
    ];
    const months = { [first]: '300', [second]: '0', [third]: '0', [beyond]: '0' };
    const AHEAD = { ...PROPOSAL, paymentCycle: 'QUARTER_AHEAD' };

    // If the clocks disagree, the earlier one gives the current month.
    beforeEach(() => {
      const behindMs = realNow() - Date.parse(`${first}-15`);
      Date.now = () => realNow() - behindMs;
    });
    afterEach(() => {
      Date.now = realNow;
    });

    it('AMT-3 DEC-2 on every path, the cycle of the mapping, or else the partner’s, says how far bills may reach', async () => {
      const cases = [
        [AHEAD, null, 3],
        [{}, 'QUARTER_AHEAD', 3],
        [AHEAD, 'LAST_MONTH', 1],
        [{}, null, 1],
      ] as const;
      for (const [terms, paymentCycle, count] of cases) {
        const roof = await makeRoof(terms);
        await roof.save({ paymentCycle, reason: 'Contract' });
        const bills = Object.keys(months).map((billYearMonth) => ({ billYearMonth, rent: '100' }));
        const expected = (code: string, other: string | null) =>
          bills.map((_, at) => (at < count ? other : code));
        const file = tableOf('preRent', months);
        for (const { body } of [
          await roof.client.push(
            { stations: [{ partnerStationNo: 'S1', bills }] },
            { query: '?dryRun=true' },
          ),
          await roof.pushTable(file, '?dryRun=true'),
        ]) {
          expect(body.receipts.map(({ reason }) => reason)).to.deep.equal(expected('INVALID_FIELD', null));
          expect(body.receipts[3]!.message).to.contain(`to ${count === 3 ? third : first}`);
        }
        const check = async (kind: string, table: string) =>
          outcomesOf((await imports.check(roof.query(kind), table)).id);
        expect(await check('bills', file)).to.deep.equal(expected('INVALID_FIELD', 'CREATED'));
        expect(await check('own-bills', file)).to.deep.equal(expected('MONTH_IN_FUTURE', 'CREATED'));
        expect(
          await check('earlier-payments', file.replace('租金', '已付金额').replace(/,[^,\n]*$/gm, '')),
        ).to.deep.equal(expected('INVALID_FIELD', 'CREATED'));
        const { partnerOrgId, platformStationId } = roof;
        const codes: unknown[] = [];
        for (const bill of bills)
          codes.push(
            (
              await world.plane.ask('POST', '/platform-bills', {
                partnerOrgId,
                bills: [{ ...bill, platformStationId }],
              })
            ).body.code ?? null,
          );
        expect(codes).to.deep.equal(expected('MONTH_IN_FUTURE', null));
      }
    });

    it('AMT-3 months ahead are shown, refreshed and paid like any other', async () => {
      const roof = await makeRoof({ paymentCycle: 'QUARTER_AHEAD' });
      const { partnerOrgId, platformStationId } = roof;
      const file = tableOf('备注', { [first]: '', [second]: '', [third]: '' });
      await imports.run(roof.query('own-bills'), file);
      await imports.run(roof.query('bills'), file);
      await roof.verifyAll();
      expect(await roof.statuses()).to.deep.equal(['PAYABLE', 'PAYABLE', 'PAYABLE']);
      const { body: page } = await world.plane.ask('GET', `/stations/${(await roof.mapping()).id}/months`);
      expect([page.lastMonth, page.months[0]!.month]).to.deep.equal([third, third]);
      const { body: today } = await world.plane.ask('GET', `/today?month=${third}`);
      expect(today.received.bills).to.equal(1);

      await roof.change({ paymentCycle: null });
      expect(await roof.statuses()).to.deep.equal(['PAYABLE', 'NOT_DUE', 'NOT_DUE']);
      await ask(world, '/platform-bills', {
        partnerOrgId,
        deletions: [{ platformStationId, billYearMonth: third }],
      });
      await roof.change({ paymentCycle: 'QUARTER_AHEAD' });
      await roof.bills();
      await payAll(world, { partnerOrgId, months: [first, second] }, '100.00');
      expect(await roof.statuses()).to.deep.equal(['PAID', 'PAID', 'NOT_VERIFIED']);
      await assertNoFindings(world.store);
    });
  });
});
