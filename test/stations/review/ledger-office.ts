/** A company that keeps its ledger in a spreadsheet. The clerk li uploads it, and the clerk wang approves. */
import { expect } from 'chai';
import type { ImportView } from '../../../src/api/imports/import-view.ts';
import { addMonths, shanghaiMonth } from '../../../src/domain/month.ts';
import { ACCOUNT_WARNINGS } from '../../../src/domain/payees/bank-account.ts';
import { ADMIN_TOKEN, type Answer } from '../../support/api/control-plane.ts';
import { importsOn } from '../../support/api/imports.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { cardNo, TEST_KEYS } from '../../support/rows/payees.ts';
import { ask, openPayments } from '../../support/worlds/payments.ts';

/** The books begin with the first of these three months. */
export const THIS_MONTH = shanghaiMonth(Date.now());
export const [FIRST_MONTH, LAST_MONTH] = [addMonths(THIS_MONTH, -2), addMonths(THIS_MONTH, -1)];

export type LedgerRow = Record<string, string>;
/** By station number and question, such as `{ 'A1 OTHER_OWNER': 'death' }`. */
type RowAnswers = Record<string, string>;
type Person = 'li' | 'wang' | 'zhao';

let lastSerial = 0;
export const newCard = (): string => cardNo(++lastSerial);

/** It earns 120.00 a month. */
/** The answer that a file is the corrected version of an earlier upload. */
export const CORRECTED = { EARLIER_QUESTIONS: 'settle' };

export const roofOf = (stationNo: string, name: string, cells: LedgerRow = {}): LedgerRow => ({
  电站编号: stationNo,
  户主姓名: name,
  项目公司: '青禾光伏有限公司',
  起租日期: '2022-05-01',
  租期: '30',
  组件块数: '40',
  '单价(元/块/年)': '36',
  银行卡号: newCard(),
  开户行: '中国建设银行',
  ...cells,
});
export const price = (yuan: number): LedgerRow => ({ '单价(元/块/年)': String(yuan) });

export function csvOf(rows: readonly LedgerRow[]): string {
  const headings = [...new Set(rows.flatMap(Object.keys))];
  return [headings, ...rows.map((row) => headings.map((heading) => row[heading] ?? ''))].join('\n');
}

export type LedgerOffice = Awaited<ReturnType<typeof openLedgerOffice>>;

export async function openLedgerOffice() {
  const world = await openPayments({ combineStages: true });
  const { store, plane } = world;
  store.secretKeys = TEST_KEYS;
  const imports = importsOn(plane, world.engine);
  const sessions = new Map<string, RequestInit>();
  for (const name of ['li', 'wang', 'zhao'])
    sessions.set(name, {
      headers: signedInAs(ADMIN_TOKEN, await addUser(store, name, ['clerk', 'operator'])),
    });
  const get = async <Path extends string>(path: Path) => (await plane.ask('GET', path)).body;
  const tryPost = (person: Person, path: string, body: object = {}): Promise<Answer> =>
    plane.ask('POST', path, body, sessions.get(person));
  async function post(person: Person, path: string, body: object = {}): Promise<Answer> {
    const answer = await tryPost(person, path, body);
    expect(answer.status, answer.text).to.be.below(300);
    return answer;
  }

  const idOf = async (stationNo: string) =>
    (await get('/own-stations?limit=200')).items.find((one) => one.platformStationNo === stationNo)!
      .platformStationId;
  const pathOf = async (stationNo: string) => `/own-stations/${await idOf(stationNo)}` as const;
  const eventsOf = async (stationNo: string) =>
    (await get(`${await pathOf(stationNo)}/household-events`)).events;
  const differencesOf = async ({ id }: ImportView) =>
    (await get(`/imports/${id}/differences?limit=200`)).items;
  const approval = { acceptedWarnings: ACCOUNT_WARNINGS };
  async function approveCards() {
    for (const { id } of (await get('/bank-accounts?status=WAITING')).items)
      await post('wang', `/bank-accounts/${id}/approve`, approval);
  }

  /** Imports the first ledger of a new partner, and approves its cards. */
  async function begin(ledger: readonly LedgerRow[], terms: object = {}) {
    const orgCode = `P${++lastSerial}`;
    const { partnerOrgId } = await ask(world, '/partners', {
      orgCode,
      name: orgCode,
      paymentFlow: 'ENABLED',
      ...terms,
    });

    async function check(
      rows: readonly LedgerRow[],
      answers: RowAnswers = {},
      query = 'kind=stations&answers=review',
    ) {
      const upload = imports.upload(`${query}&partner=${partnerOrgId}`, csvOf(rows), sessions.get('li'));
      const checked = await imports.drain(await upload);
      if (Object.keys(answers).length === 0) return checked;
      const codes = new Map([
        ...checked.questions.map(({ code }) => [code, code] as const),
        ...(await differencesOf(checked)).map(
          (one) => [`${one.stationNo} ${one.question}`, one.code] as const,
        ),
      ]);
      expect([...codes.keys()]).to.include.members(Object.keys(answers));
      const given = Object.entries(answers).map(([name, answer]) => [codes.get(name), answer]);
      return imports.drain(
        await post('li', `/imports/${checked.id}/checks`, { answers: Object.fromEntries(given) }),
      );
    }
    async function start({ id }: ImportView, person: Person = 'li') {
      const ended = await imports.drain(await post(person, `/imports/${id}/start`, { reason: 'New ledger' }));
      await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
      await world.drain(partnerOrgId);
      return ended;
    }
    async function run(...asked: Parameters<typeof check>) {
      const ended = await start(await check(...asked));
      const refused = (await imports.rowsOf(ended.id)).filter(({ outcome }) => outcome === 'REFUSED');
      expect(refused.map(({ message }) => message)).to.deep.equal([]);
      return ended;
    }
    /** The ledger asks nothing and changes nothing. */
    async function expectSettled(...asked: Parameters<typeof check>) {
      const checked = await check(...asked);
      expect(checked.questions.filter(({ answer }) => answer === null)).to.deep.equal([]);
      expect(
        (await imports.rowsOf(checked.id)).filter(({ outcome }) => outcome !== 'UNCHANGED'),
      ).to.deep.equal([]);
    }
    const undo = async ({ id }: ImportView) =>
      start(await imports.drain(await post('li', `/imports/${id}/undo`)));

    await start(await imports.checkAgain((await check(ledger)).id, { billFromMonth: FIRST_MONTH }));
    await approveCards();
    return { partnerOrgId, check, start, run, expectSettled, undo };
  }

  return {
    world,
    imports,
    get,
    post,
    tryPost,
    begin,
    pathOf,
    eventsOf,
    differencesOf,
    approveCards,
    approveEvent: async (stationNo: string) =>
      post('wang', `/household-events/${(await eventsOf(stationNo))[0]!.id}/approve`, approval),
    endsOf: async ({ id }: ImportView) =>
      (await imports.rowsOf(id)).map(({ outcome, code }) => (outcome === 'REFUSED' ? code : outcome)),
    balancesOf: async (stationNo: string) =>
      (await get(`${await pathOf(stationNo)}/accounts`)).accounts.map(
        (one) => `${one.householdName} ${one.balance}`,
      ),
    /** Oldest first. */
    cardsOf: async (stationNo: string) =>
      (await get(`/bank-accounts?platformStationId=${await idOf(stationNo)}`)).items
        .map(({ holder, status }) => `${holder} ${status}`)
        .reverse(),
  };
}
