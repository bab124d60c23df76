/** Payees from a file of their own and from a file of stations, and the decision on a whole import. */
import { expect } from 'chai';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { insertInto, pick, sql } from '../../src/store/statement.ts';
import { ImportRows } from '../support/database/tables.ts';
import { makeMapping, makePartner, makePropStation } from '../support/rows/factory.ts';
import { cardNo, givePayees, TEST_KEYS } from '../support/rows/payees.ts';
import { type PayeesWorld, startPayeesWorld } from './payees-set-up.ts';

const HEADINGS = '电站编号,户名,账号,开户行,联行号,收款起始账期';
const STATION_HEADINGS = '电站编号,户主姓名,项目公司,合作方,收款户名,银行卡号,开户行';

describe('payees: imports', () => {
  let world: PayeesWorld;
  let serial = 0;
  before(async () => {
    world = await startPayeesWorld();
  });
  after(() => world.stop());
  afterEach(() => {
    world.store.secretKeys = TEST_KEYS;
  });

  const newStations = async (count: number) => {
    const ids: string[] = [];
    while (ids.length < count) ids.push(await makePropStation(world.store, { household_name: '杨桂英' }));
    return ids;
  };
  const line = (id: string, { holder = '杨桂英', accountNo = cardNo(++serial), rest = ',' } = {}) =>
    `P${id},${holder},${accountNo},建设银行,${rest}`;
  const endsOf = async (importId: string) =>
    (await world.imports.rowsOf(importId)).map(
      (row: { code: string | null; outcome: string }) => row.code ?? row.outcome,
    );
  const listOf = async (importId: string, query = '') =>
    (await world.get(`/bank-accounts?importId=${importId}${query}`)).items;

  it('PYE-3 PYE-4 each row gets its receipt, and a repeated import adds no version', async () => {
    const [fresh, changed, sold, twice, ...wrong] = (await newStations(8)) as [
      string,
      string,
      string,
      string,
      ...string[],
    ];
    await givePayees(world.store, [changed]);
    await world.store.insert(
      insertInto(OwnerChange, { platformStationId: sold, fromMonth: '2026-06', formerName: '卖方' }),
    );
    const first = line(twice);
    const rows = [
      [line(fresh, { holder: '刘䶮𠮷\uF9B4（代）', rest: '105100000017,' }), 'CREATED'],
      [line(changed), 'CHANGED'],
      [line(sold), 'PAYEE_MONTH_NEEDED'],
      [line(sold, { rest: ',2026-05' }), 'CREATED'],
      [line(sold, { rest: ',2026-06' }), 'CREATED'],
      [first, 'CREATED'],
      [first, 'UNCHANGED'],
      [line(twice), 'REPEATED_IN_FILE'],
      [line(wrong[0]!, { accountNo: '6217991234567890000' }), 'DIGITS_LOST'],
      [line(wrong[1]!, { accountNo: '6.21799E+18' }), 'INVALID_FIELD'],
      [line(wrong[2]!, { rest: '105100000018,' }), 'INVALID_FIELD'],
      [line(wrong[3]!, { holder: '' }), 'INVALID_FIELD'],
      [line('0'), 'NO_SUCH_PLATFORM_STATION'],
    ] as const;
    const file = [HEADINGS, ...rows.map(([text]) => text)];
    const { id } = await world.imports.drain(await world.upload('li', 'payees', file));
    expect((await endsOf(id))[0], 'a remark in brackets').to.equal('UNEXPLAINED');
    await world.imports.checkAgain(id, { answers: { UNEXPLAINED: 'take' } });
    await world.imports.drain(await world.post('li', `/imports/${id}/start`));
    expect(await endsOf(id)).to.deep.equal(rows.map(([, end]) => end));
    expect((await listOf(id)).at(-1)).to.include({
      holder: '刘䶮𠮷\uF9B4（代）',
      bankCode: '105100000017',
      status: 'WAITING',
    });
    const stored = await world.store.many(
      sql`SELECT ${pick(ImportRows, 'requested', 'changes', 'message', 'messageZh')} FROM ${ImportRows}`,
    );
    expect(JSON.stringify(stored)).not.to.match(/621799\d{10}/);

    const again = await world.importFile('li', 'payees', file);
    expect([again.rows.CREATED, again.rows.CHANGED, await listOf(again.id)]).to.deep.equal([0, 0, []]);
  });

  it('PYE-4 a row can name its station by the partner’s number', async () => {
    const { partnerOrgId } = await makePartner(world.store);
    const mapped = await makeMapping(world.store, partnerOrgId);
    const unmapped = await makeMapping(world.store, partnerOrgId, { platform_station_id: null });
    const lines = [mapped.partnerStationNo, unmapped.partnerStationNo, ''].map(
      (no) => `${no},杨桂英,${cardNo(++serial)},建设银行`,
    );
    const { id } = await world.importFile('li', 'payees', ['合作方站号,户名,账号,开户行', ...lines]);
    expect(await endsOf(id)).to.deep.equal(['CREATED', 'FIELDS_MISSING', 'INVALID_FIELD']);
    expect((await listOf(id))[0].platformStationId).to.equal(mapped.platformStationId);
  });

  it('PYE-4 PYE-5 a row of stations is written with its payee or not at all, and its operator can withdraw it', async () => {
    const [east, west] = [await makePartner(world.store), await makePartner(world.store)];
    const [stored, soldLater, sameName] = (await newStations(3)) as [string, string, string];
    const number = cardNo(++serial);
    const file = [
      `${STATION_HEADINGS},生效月份,失效月份`,
      `N-1,何秀兰,临邑,${east.orgCode},何秀兰,${number},农业银行,2025-01,2025-12`,
      `N-1,何秀兰,临邑,${west.orgCode},何秀兰,${number},农业银行,2026-01,`,
      'N-2,王强,临邑,,,,,,',
      `N-3,王丽,临邑,,王丽,${cardNo(++serial)},,,`,
      `P${stored},,,,杨桂英,${cardNo(++serial)},农业银行,,`,
      `P${soldLater},,临邑,,杨桂英,${cardNo(++serial)},农业银行,,`,
      // The owner is still as written, so the row gets as far as its payee.
      `P${sameName},杨桂英,临邑,,杨桂英,${cardNo(++serial)},农业银行,,`,
    ];
    const { id } = await world.imports.drain(await world.upload('operator', 'stations', file));
    for (const platformStationId of [soldLater, sameName])
      await world.store.insert(
        insertInto(OwnerChange, { platformStationId, fromMonth: '2026-06', formerName: '卖方' }),
      );
    await world.imports.drain(await world.post('operator', `/imports/${id}/start`));
    expect(await endsOf(id)).to.deep.equal([
      'CREATED',
      'CREATED',
      'CREATED',
      'INVALID_FIELD',
      'CREATED',
      'CHANGED_MEANWHILE',
      'PAYEE_MONTH_NEEDED',
    ]);
    for (const refused of [soldLater, sameName])
      expect((await world.get(`/own-stations/${refused}`)).projectCompanyName).to.equal(null);
    expect((await listOf(id)).map((one: { warnings: string[] }) => one.warnings)).to.deep.equal([[], []]);
    expect((await world.importFile('operator', 'stations', file.slice(0, -1))).rows).to.include({
      CREATED: 0,
      CHANGED: 0,
      UNCHANGED: 4,
    });

    await world.decideImport('operator', id, 'reject');
    expect(await world.finishDecision(id)).to.include({ decision: 'REJECT', state: 'DONE', decided: 2 });
    expect(await listOf(id, '&status=REJECTED')).to.have.length(2);
  });

  it('PYE-2 PYE-4 the payee in a row that records a sale is the buyer’s, and the seller’s account is left out', async () => {
    const [sold, kept, wrong] = (await newStations(3)) as [string, string, string];
    const [sellers, same] = await givePayees(world.store, [sold, kept], { bankName: '建设银行' });
    const file = [
      '电站编号,户主姓名,变更起始账期,收款户名,收款账号,开户行,收款起始账期',
      `P${sold},李明,2026-06,李明,${cardNo(++serial)},建设银行,`,
      `P${kept},李明,2026-06,杨桂英,${same!.accountNo},建设银行,`,
      `P${wrong},李明,2026-06,李明,${cardNo(++serial)},建设银行,2026-05`,
    ];
    const { id, warnings } = await world.importFile('operator', 'stations', file);
    expect(await endsOf(id)).to.deep.equal(['CREATED', 'CHANGED', 'INVALID_FIELD']);
    expect(warnings.join()).to.contain('row 3');
    const [buyers, ...others] = await listOf(id);
    expect(buyers).to.deep.include({ householdName: '李明', fromMonth: '2026-06', warnings: ['CHANGED'] });
    expect([others, await world.inForceId(kept, '2026-06')]).to.deep.equal([[], null]);
    expect([await world.inForceId(sold, '2026-05'), await world.inForceId(sold, '2026-06')]).to.deep.equal([
      sellers!.id,
      buyers.id,
    ]);
    expect((await world.importFile('operator', 'stations', file)).rows).to.include({
      UNCHANGED: 2,
      REFUSED: 1,
    });
  });

  it('PYE-4 the template of stations has the columns of accounts, and may be used without accounts', async () => {
    const { rows } = await world.importFile('operator', 'stations', [STATION_HEADINGS, 'K-1,王强,临邑,,,,']);
    expect(rows.CREATED).to.equal(1);
  });

  it('PYE-4 a file of stations with only a card number imports its stations, and warns', async () => {
    const file = [
      '电站编号,户主姓名,项目公司,合作方,银行卡号',
      `C-1,王强,临邑,,${cardNo(1)}`,
      'C-2,王芳,临邑,,6.22848E+18',
    ];
    const { rows, warnings } = await world.importFile('operator', 'stations', file);
    expect(rows.CREATED).to.equal(2);
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.contain('No payees are entered');
  });

  it('PYE-5 PYE-7 neither uploader nor starter approves, singly or all at once', async () => {
    const { id } = await world.importFile(
      'li',
      'payees',
      [HEADINGS, line((await newStations(1))[0]!)],
      'wang',
    );
    const [version] = await listOf(id);
    for (const person of ['li', 'wang', 'admin-token'] as const) {
      expect((await world.decideImport(person, id, 'approve')).body.code, person).to.equal(
        'SECOND_PERSON_REQUIRED',
      );
      expect((await world.post(person, `/bank-accounts/${version.id}/approve`)).status, person).to.equal(403);
    }
    expect((await world.decideImport('operator', id, 'reject')).body.code).to.equal('ROLE_MISSING');
  });

  it('PYE-6 PYE-7 a whole import is approved as it was shown, with only the accepted warnings', async () => {
    const [plain, changed, other, shared, sharing, elsewhere] = (await newStations(6)) as string[];
    await givePayees(world.store, [changed!]);
    const [accountNo, ofPlain] = [cardNo(++serial), cardNo(++serial)];
    const { id } = await world.importFile('li', 'payees', [
      HEADINGS,
      line(plain!, { accountNo: ofPlain }),
      line(changed!),
      line(other!, { holder: '村委会' }),
      line(shared!, { accountNo }),
      line(sharing!, { accountNo, holder: '村委会' }),
    ]);
    const apart = await Promise.all(ACCOUNT_WARNINGS.map((warning) => listOf(id, `&warning=${warning}`)));
    expect(apart.map((items) => items.length)).to.deep.equal([1, 2, 2, 0, 0, 0, 0, 0]);

    const { shown } = await world.get(`/imports/${id}/payees`);
    await givePayees(world.store, [elsewhere!], { accountNo: ofPlain });
    expect((await world.decideImport('wang', id, 'approve', { shown })).body.code).to.equal(
      'PAYEES_CHANGED_SINCE_SHOWN',
    );
    expect((await world.decideImport('wang', id, 'approve')).body.code).to.equal('NOTHING_CHOSEN');

    const started = await world.decideImport('wang', id, 'approve', {
      acceptedWarnings: ['SHARED', 'CHANGED'],
    });
    expect(started.body.last).to.include({ state: 'RUNNING', versions: 5, decided: 0 });
    expect((await world.decideImport('zhao', id, 'reject')).body.code).to.equal('IMPORT_STILL_RUNNING');
    // An entry between the start and the step is not the version that was shown.
    const [later] = await givePayees(world.store, [changed!], { isWaiting: true });
    expect(await world.finishDecision(id)).to.include({ state: 'DONE', decided: 2, leftOut: 2 });
    expect((await world.get(`/bank-accounts?platformStationId=${changed}`)).items[0]).to.include({
      id: later!.id,
      status: 'WAITING',
    });

    await world.decideImport('zhao', id, 'approve', { acceptedWarnings: ACCOUNT_WARNINGS });
    expect(await world.finishDecision(id)).to.include({ startedBy: 'zhao', decided: 2, leftOut: 0 });
    expect((await world.get(`/imports/${id}/payees`)).waiting).to.equal(0);
  });
});
