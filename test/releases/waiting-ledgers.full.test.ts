/** The real code of 0.7.0, taken from the git history, checks ledgers. Today's code finishes them. */
import { rmSync } from 'node:fs';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { ADMIN_TOKEN } from '../support/system/rooftally.ts';
import { type Answer, type Ask, askUntil, clientOf } from './client.ts';
import { openOffice, reason } from './office.ts';
import { ADMIN_PATH, checkOut } from './releases.ts';
import { openSharedDatabase, type SharedDatabase } from './shared-database.ts';

const PASSWORD = 'a long enough password';
const JULY = '2026-07';
const PARTNER = 'KEBEI';
const ROOFS = ['PREVIEW-1', 'PREVIEW-2', 'ENDED-1', 'ENDED-2', 'PLAIN-1', 'CLEAN-1'];

/** Each roof has a verified bill. The three files are about different roofs, so that none replaces another. */
describe('releases: ledgers that wait in 0.7.0', function () {
  this.timeout(300_000);
  let checkout: string;
  let database: SharedDatabase;
  let client: ReturnType<typeof clientOf>;
  let ids: Record<'preview' | 'ended' | 'plain', string>;
  let stoppedBefore: string[];
  let stoppedAfter: string[];

  const ask: Ask = (...request) => client.ask(...request);
  const ledgerOf = (rows: Record<string, { name?: string; balance?: number; remark?: string }>) => [
    '电站编号,户主姓名,项目公司,合作方站号,生效月份,期初余额,备注',
    ...Object.entries(rows).map(
      ([roof, { name = `示例户${ROOFS.indexOf(roof)}`, balance = 0, remark = '' }]) =>
        `${roof},${name},示例公司,${roof},${JULY},${balance},${remark}`,
    ),
  ];
  const untilChecked = (id: string) => askUntil(ask, `/imports/${id}`, ({ state }) => state === 'CHECKED');
  async function upload(query: string, lines: string[]): Promise<string> {
    const { id } = await ask(`/imports?kind=stations&partner=${PARTNER}${query}`, lines.join('\n'));
    return (await untilChecked(id)).id;
  }
  async function check(id: string, answers: object = {}): Promise<Answer> {
    await ask(`/imports/${id}/checks`, { answers });
    return untilChecked(id);
  }
  async function start(id: string): Promise<Answer> {
    await ask(`/imports/${id}/start`, { reason });
    return askUntil(ask, `/imports/${id}`, ({ state }) => state === 'DONE');
  }
  const refusalOfStart = async (id: string): Promise<Answer> =>
    (await client.send(`${ADMIN_PATH}/imports/${id}/start`, { reason })).json();

  /** The roofs of this group whose bills wait for an answer. */
  const listStopped = async (group = ''): Promise<string[]> =>
    (await ask('/partner-bills')).items
      .filter(({ obstacles }: Answer) => obstacles.includes('OPEN_QUESTION'))
      .map(({ partnerStationNo }: Answer) => partnerStationNo)
      .filter((roof: string) => roof.startsWith(group))
      .sort();
  const balanceOf = async (roof: string): Promise<string> =>
    (await ask('/station-mappings')).items.find((one: Answer) => one.partnerStationNo === roof)
      .openingBalance;
  /** The codes under which the differences and remarks of an import are answered. */
  const listCodes = async (id: string): Promise<string[]> => [
    ...(await ask(`/imports/${id}/differences`)).items.map(({ code }: Answer) => code),
    ...(await ask(`/imports/${id}`)).questions.flatMap(({ items = [] }: Answer) =>
      items.map(({ code }: Answer) => code),
    ),
  ];
  const takeAll = (codes: string[]) => Object.fromEntries(codes.map((code) => [code, 'take']));

  async function serve(folder: string) {
    const served = await database.start(folder);
    client = clientOf({ url: served.url, adminToken: ADMIN_TOKEN, userPassword: PASSWORD });
    return served;
  }

  before(async () => {
    checkout = checkOut('9d65a533');
    database = await openSharedDatabase();
    const old = await serve(checkout);
    await ask('/users', { name: 'lin', password: PASSWORD, roles: ['admin', 'clerk'] });
    const { importFile, judge } = await openOffice(ask, PARTNER, { name: '克北光伏' });
    const unchanged = Object.fromEntries(ROOFS.map((roof) => [roof, {}]));
    await importFile(`kind=stations&partner=${PARTNER}`, ledgerOf(unchanged));
    const bills = ['合作方站号,账期,租金', ...ROOFS.map((roof) => `${roof},${JULY},100`)];
    for (const kind of ['own-bills', 'bills']) await importFile(`kind=${kind}&partner=${PARTNER}`, bills);
    await judge();

    const review = (group: string) =>
      upload(
        '&answers=review',
        ledgerOf({ [`${group}-1`]: { balance: 500 }, [`${group}-2`]: { remark: '已过户' }, 'CLEAN-1': {} }),
      );
    ids = {
      ended: (await start(await review('ENDED'))).id,
      preview: await review('PREVIEW'),
      plain: await upload('', ledgerOf({ 'PLAIN-1': { name: '示例买家' } })),
    };
    expect((await untilChecked(ids.plain)).rows).to.include({ CHANGED: 1, REFUSED: 0 });
    stoppedBefore = await listStopped();
    await old.stop();

    const allowed = alias(AllowedRelease);
    await database.store.change(sql`UPDATE ${allowed} SET ${allowed.seenTime} = NOW(3) - INTERVAL 11 MINUTE`);
    await serve(PROJECT_FOLDER);
    await askUntil(ask, '/upgrade', ({ state }) => state === 'DONE');
    stoppedAfter = await listStopped();
  });
  after(async () => {
    await database.close();
    rmSync(checkout, { recursive: true });
  });

  it('IMP-65 the same roofs are stopped after the upgrade', () => {
    expect(stoppedBefore).to.deep.equal(['ENDED-1', 'ENDED-2', 'PREVIEW-1', 'PREVIEW-2']);
    expect(stoppedAfter).to.deep.equal(stoppedBefore);
  });

  it('IMP-36 IMP-65 a preview is checked again with the codes that 0.7.0 has stored, and then finished', async () => {
    const { preview: id } = ids;
    expect(await ask(`/imports/${id}`)).to.include({ isCheckOutdated: true });
    expect(await refusalOfStart(id)).to.include({ status: 409, code: 'IMPORT_CHECK_OUTDATED' });
    const codes = await listCodes(id);
    expect(codes).to.have.length(2);
    const checked = await check(id, takeAll(codes));
    expect([checked.isCheckOutdated, checked.rows.REFUSED]).to.deep.equal([false, 0]);
    expect(await listStopped('PREVIEW')).to.deep.equal(['PREVIEW-1', 'PREVIEW-2']);

    await start(id);
    expect([await listStopped('PREVIEW'), await balanceOf('PREVIEW-1')]).to.deep.equal([[], '500.00']);
  });

  it('IMP-33 IMP-65 the waiting rows of an ended import are continued, and finished', async () => {
    const { ended } = ids;
    const codes = await listCodes(ended);
    expect(codes).to.have.length(2);
    const { id } = await untilChecked((await ask(`/imports/${ended}/continue`, {})).id);
    expect(await listCodes(id)).to.deep.equal(codes);
    await check(id, takeAll(codes));
    expect(await listStopped('ENDED')).to.deep.equal(['ENDED-1', 'ENDED-2']);

    await start(id);
    expect([await listStopped('ENDED'), await balanceOf('ENDED-1')]).to.deep.equal([[], '500.00']);
    expect((await ask(`/imports/${ended}`)).review).to.include({ waiting: 0, stoppedStations: 0 });
  });

  it('IMP-36 a preview that 0.7.0 has accepted without a review does not start, and a new check asks about the buyer', async () => {
    const { plain: id } = ids;
    expect(await refusalOfStart(id)).to.include({ status: 409, code: 'IMPORT_CHECK_OUTDATED' });
    expect((await check(id)).rows).to.include({ CHANGED: 0, REFUSED: 1 });
    expect((await ask(`/imports/${id}/rows`)).items[0].code).to.equal('OTHER_OWNER');
    expect(await listStopped('PLAIN')).to.deep.equal(['PLAIN-1']);
  });
});
