import { expect } from 'chai';
import { addMonths, daysOf } from '../../../src/domain/month.ts';
import { inLongForm } from '../../../src/domain/register/id-numbers.ts';
import {
  CORRECTED,
  csvOf,
  LAST_MONTH,
  type LedgerOffice,
  type LedgerRow,
  newCard,
  openLedgerOffice,
  price,
  roofOf,
  THIS_MONTH,
} from './ledger-office.ts';

const SALE = `sale:${THIS_MONTH}`;
const END = daysOf(LAST_MONTH).lastDay;
const [ID_NUMBER, OTHER_ID_NUMBER] = ['41999919600101001X', '419999198502020020'];
const NUMBERS = { 联系电话: '13800000001', 身份证号: ID_NUMBER };

let lastSerial = 100;
/** One ID number for two names would be a question (CHG-16). */
function newNumbers(): typeof NUMBERS {
  return { ...NUMBERS, 身份证号: inLongForm(`419999600101${++lastSerial}`) };
}

describe('stations: the answers of a ledger’s review', () => {
  let office: LedgerOffice;
  before(async () => {
    office = await openLedgerOffice();
  });
  after(() => office.world.close());

  async function peopleOf(stationNo: string): Promise<string[]> {
    const { body } = await office.post('li', `${await office.pathOf(stationNo)}/register/reveal`);
    return body.people.map((one: Record<string, string>) => `${one.ownerName} ${one.phone} ${one.idNumber}`);
  }

  async function report(stationNo: string, happening: object): Promise<void> {
    await office.post('li', `${await office.pathOf(stationNo)}/household-events`, {
      happening,
      reason: 'Papers seen',
    });
  }

  it('CHG-1 writes nothing of a row with one open question, and writes the other rows', async () => {
    const row = roofOf('A1', '安一');
    const books = await office.begin([row]);
    const edited = [{ ...row, 户主姓名: '安买', ...price(39) }, roofOf('A2', '安二')];
    const ended = await books.start(await books.check(edited, { 'A1 OTHER_TERMS': 'correct' }));
    expect(await office.endsOf(ended)).to.deep.equal(['OTHER_OWNER', 'CREATED']);
    expect(await office.balancesOf('A1')).to.deep.equal(['安一 360.00']);
  });

  it('CHG-6 ends a mapping only after an answer', async () => {
    const rows = [roofOf('AE1', '艾一'), roofOf('AE2', '艾二')];
    const books = await office.begin(rows);
    const ended = rows.map((row) => ({ ...row, 止租月份: LAST_MONTH }));
    expect(await office.endsOf(await books.check(ended))).to.deep.equal([
      'OTHER_LAST_MONTH',
      'OTHER_LAST_MONTH',
    ]);
    const done = await books.run(ended, {
      'AE1 OTHER_LAST_MONTH': 'take',
      'AE2 OTHER_LAST_MONTH': 'outdated',
    });
    expect(await office.endsOf(done)).to.deep.equal(['CHANGED', 'UNCHANGED']);
    await books.expectSettled(ended);
  });

  it('CHG-12 changes a first month, a payment cycle or an opening balance only after an answer', async () => {
    const terms = { 生效月份: '2024-01', 付款周期: 'LAST_MONTH', 期初余额: '10' };
    const rows = [roofOf('AF1', '敖一'), roofOf('AF2', '敖二')].map((row) => ({ ...row, ...terms }));
    const books = await office.begin(rows);
    await books.expectSettled(rows);
    for (const [code, cell] of [
      ['OTHER_FIRST_MONTH', { 生效月份: '2024-03' }],
      ['OTHER_CYCLE', { 付款周期: 'LAST_YEAR' }],
      ['OTHER_OPENING_BALANCE', { 期初余额: '500' }],
    ] as const) {
      for (const row of rows) Object.assign(row, cell);
      expect(await office.endsOf(await books.check(rows))).to.deep.equal([code, code]);
      const done = await books.run(rows, { [`AF1 ${code}`]: 'take', [`AF2 ${code}`]: 'outdated' });
      expect(await office.endsOf(done)).to.deep.equal(['CHANGED', 'UNCHANGED']);
    }
    await books.expectSettled(rows);
  });

  for (const [prefix, query] of [
    ['B', 'kind=stations'],
    ['BL', 'kind=stations&answers=likely'],
  ] as const)
    it(`CHG-1 an upload with ${query} writes neither a buyer, nor a new number, nor an end unasked`, async () => {
      const rows = [1, 2, 3, 4].map((no) =>
        roofOf(`${prefix}${no}`, `${prefix}白${no}`, { 收款户名: `${prefix}白${no}` }),
      );
      const books = await office.begin(rows);
      const edited = [{ ...rows[0], 户主姓名: '白买' }, { ...rows[1], 电站编号: `${prefix}9` }, rows[2]!];
      const { id } = await books.check(edited, {}, query);
      const ended = await books.start(
        await office.imports.checkAgain(id, { answers: { RENT_PLANS: 'take' } }),
      );
      expect(await office.endsOf(ended)).to.deep.equal(['OTHER_OWNER', 'NEW_NUMBER', 'UNCHANGED']);
      expect(
        (await office.differencesOf(ended)).map((one) => `${one.stationNo} ${one.question}`),
      ).to.have.members([`${prefix}1 OTHER_OWNER`, `${prefix}2 NEW_NUMBER`, `${prefix}4 ROOF_MISSING`]);
      expect(await office.balancesOf(`${prefix}1`)).to.deep.equal([`${prefix}白1 360.00`]);
      expect((await office.get(`/own-stations?search=${prefix}9`)).items).to.deep.equal([]);
      const list = await books.check([{ 电站编号: `${prefix}3`, 退租日期: END }], {}, query);
      expect(await office.endsOf(list)).to.deep.equal(['LEASE_ENDS']);
      const unread = await office.imports.checkAgain(list.id, { answers: { RENT_PLANS: 'skip' } });
      expect(await office.endsOf(unread)).to.deep.equal(['LEASE_ENDS']);
    });

  it('CHG-2 gives the buyer card, phone and ID only when a clerk approves who had no part in the import', async () => {
    const row = roofOf('C1', '曹卖', NUMBERS);
    const books = await office.begin([row]);
    const sold = [
      {
        ...row,
        户主姓名: '崔买',
        银行卡号: newCard(),
        联系电话: '13800000002',
        身份证号: OTHER_ID_NUMBER,
        收款起始账期: LAST_MONTH,
      },
    ];
    await books.start(await books.check(sold, { 'C1 OTHER_OWNER': SALE }), 'zhao');
    await books.expectSettled(sold);
    const seller = `曹卖 13800000001 ${ID_NUMBER}`;
    expect([await peopleOf('C1'), await office.cardsOf('C1')]).to.deep.equal([
      [seller, '崔买 null null'],
      ['曹卖 APPROVED'],
    ]);
    const [event] = await office.eventsOf('C1');
    for (const person of ['li', 'zhao'] as const)
      expect((await office.tryPost(person, `/household-events/${event!.id}/approve`)).body.code).to.equal(
        'SECOND_PERSON_REQUIRED',
      );
    await office.approveEvent('C1');
    expect(await peopleOf('C1')).to.deep.equal([`崔买 13800000002 ${OTHER_ID_NUMBER}`, seller]);
    expect(await office.cardsOf('C1')).to.deep.equal(['曹卖 APPROVED', '崔买 APPROVED']);
    await books.expectSettled(sold);
  });

  it('CHG-2 does not let an old ledger undo a sale or a death that was recorded in Rooftally', async () => {
    const rows = [roofOf('D1', '丁卖', newNumbers()), roofOf('D2', '杜故')];
    const books = await office.begin(rows);
    await report('D1', { kind: 'SOLD', newOwner: '邓买', fromMonth: THIS_MONTH });
    await report('D2', { kind: 'DIED', newOwner: '杜继' });
    await books.expectSettled(rows);
    for (const stationNo of ['D1', 'D2']) await office.approveEvent(stationNo);
    const shown = await office.differencesOf(await books.check(rows));
    expect(shown.map(({ options }) => options.map(({ value }) => value).join())).to.deep.equal([
      'sale,outdated',
      'sale,outdated',
    ]);
    await books.run(rows, { 'D1 OTHER_OWNER': 'outdated', 'D2 OTHER_OWNER': 'outdated' });
    await books.expectSettled(rows);
    expect(await office.balancesOf('D1')).to.deep.equal(['丁卖 240.00', '邓买 120.00']);
    expect(await peopleOf('D1')).to.include('邓买 null null');
  });

  it('CHG-3 lets a second clerk approve a correction that also changes the card or the ID number', async () => {
    const rows = [
      roofOf('E1', '鄂一', newNumbers()),
      roofOf('E2', '鄂二', newNumbers()),
      roofOf('E3', '鄂三', newNumbers()),
    ];
    const books = await office.begin(rows);
    const edited = [
      { ...rows[0], 户主姓名: '鄂壹', 银行卡号: newCard() },
      { ...rows[1], 户主姓名: '鄂贰', 身份证号: newNumbers().身份证号 },
      { ...rows[2], 户主姓名: '额叁' },
    ];
    await books.run(edited, {
      'E1 OTHER_OWNER': 'spelling',
      'E2 OTHER_OWNER': 'spelling',
      'E3 OTHER_OWNER': 'spelling',
    });
    const owners = async () =>
      (await Promise.all(['E1', 'E2', 'E3'].map(peopleOf))).map(([present]) => present);
    const named = ({ 户主姓名, 身份证号 }: LedgerRow) => `${户主姓名} 13800000001 ${身份证号}`;
    expect(await owners()).to.deep.equal([rows[0]!, rows[1]!, edited[2]!].map(named));
    const stops = (await office.get('/payment-stops')).items.map((one) => one.platformStationNo);
    expect(stops).to.include.members(['E1', 'E2']).and.not.include('E3');
    for (const stationNo of ['E1', 'E2']) await office.approveEvent(stationNo);
    expect(await owners()).to.deep.equal(edited.map(named));
    expect(await office.cardsOf('E1')).to.deep.equal(['鄂一 REPLACED', '鄂壹 APPROVED']);
    await books.expectSettled(edited);
  });

  for (const [stationNo, answer, status] of [
    ['F1', SALE, 'APPROVED'],
    ['F2', 'death', 'HELD'],
  ] as const)
    it(`CHG-4 gives the new owner nothing of the former owner that was left in the row (${answer.split(':')[0]})`, async () => {
      const name = `方${stationNo}`;
      const row = roofOf(stationNo, name, newNumbers());
      const books = await office.begin([row]);
      const edited = { ...row, 户主姓名: '范新' };
      const { warnings } = await books.run([edited], { [`${stationNo} OTHER_OWNER`]: answer });
      expect(warnings.join()).to.include('The card is a former owner’s');
      await office.approveEvent(stationNo);
      await books.expectSettled([edited]);
      expect(await office.cardsOf(stationNo)).to.deep.equal([`${name} ${status}`]);
      expect(await peopleOf(stationNo)).to.include('范新 null null');
      await books.run([{ ...edited, 银行卡号: newCard() }]);
      expect((await office.cardsOf(stationNo))[1]).to.equal('范新 WAITING');
    });

  it('CHG-2 files one event for a roof with two rows, and one for each roof of an owner who has died', async () => {
    const first = roofOf('G1', '高故', { 租期: '20' });
    const rows = [
      first,
      { ...first, 起租日期: '2042-05-01', 租期: '5', ...price(30) },
      { ...first, 电站编号: 'G2' },
    ];
    const books = await office.begin(rows);
    const heir = { 户主姓名: '高继', 银行卡号: newCard() };
    const edited = rows.map((row) => ({ ...row, ...heir }));
    await books.run(edited, { 'G1 OTHER_OWNER': 'death', 'G2 OTHER_OWNER': 'death' });
    await books.expectSettled(edited);
    for (const stationNo of ['G1', 'G2']) {
      await office.approveEvent(stationNo);
      expect(await office.cardsOf(stationNo)).to.deep.equal(['高故 REPLACED', '高继 APPROVED']);
    }
    const renumbered = edited.map((row, at) => ({ ...row, ...(at < 2 && { 电站编号: 'G9' }) }));
    await books.run(renumbered, { 'G1 NEW_NUMBER': 'renumber' });
    await books.expectSettled(renumbered);
  });

  it('CHG-5 asks the same about a file of rent plans', async () => {
    const books = await office.begin([roofOf('H1', '何一')]);
    const query = 'kind=rent-plans&answers=review';
    const plans = [{ 电站编号: 'H1', 起租日期: '2022-05-01', 租期: '30', 年租金: '1800' }];
    expect(await office.endsOf(await books.check(plans, {}, query))).to.deep.equal(['OTHER_TERMS']);
    await books.run(plans, { 'H1 OTHER_TERMS': `from:${THIS_MONTH}-01` }, query);
    expect(await office.balancesOf('H1')).to.deep.equal(['何一 390.00']);
    expect(await office.endsOf(await books.check(plans, {}, query))).to.deep.equal(['UNCHANGED']);
  });

  it('CHG-6 ends leases from a short list only when told to, and lets no old ledger revive them', async () => {
    const rows = [1, 2, 3, 4].map((no) => roofOf(`J${no}`, `金${no}`));
    const books = await office.begin(rows);
    const list = Object.entries({ J1: END, J2: END, J3: '2020-01-01', J4: '2026-13-45', J5: END }).map(
      ([stationNo, day]) => ({ 电站编号: stationNo, 解约日期: day }),
    );
    const ended = await books.start(await books.check(list, { 'J1 LEASE_ENDS': 'take' }));
    expect(await office.endsOf(ended)).to.deep.equal([
      'CHANGED',
      'LEASE_ENDS',
      'PLAN_ENDS_BEFORE_START',
      'INVALID_FIELD',
      'NO_SUCH_PLATFORM_STATION',
    ]);
    expect(ended.review!.stoppedStations).to.equal(3);
    await books.expectSettled(list.slice(0, 1));
    await books.run(rows, { 'J1 LEASE_RUNS_ON': 'outdated' });
    await books.expectSettled(rows);
    expect([await office.balancesOf('J1'), await office.balancesOf('J2')]).to.deep.equal([
      ['金1 240.00'],
      ['金2 360.00'],
    ]);
  });

  it('CHG-7 corrects the company of the mapping from a file without partners, and offers no correction that undoes a move', async () => {
    const row = roofOf('K1', '孔一');
    const books = await office.begin([row]);
    const corrected = [{ ...row, 项目公司: '东山公司' }];
    const { id } = await office.imports.check('kind=stations&answers=review', csvOf(corrected));
    await books.start(await office.imports.checkAgain(id, { answers: { OTHER_COMPANY: 'correct' } }));
    await books.expectSettled(corrected);
    await books.run([{ ...row, 项目公司: '西河公司' }], { 'K1 OTHER_COMPANY': `from:${THIS_MONTH}` });
    const [shown] = await office.differencesOf(await books.check(corrected));
    expect(shown).to.include({ before: '西河公司', after: '东山公司' });
    expect(shown!.options.map(({ value }) => value)).to.deep.equal(['from', 'outdated']);
    await books.run(corrected, { 'K1 OTHER_COMPANY': 'outdated' });
    await books.expectSettled(corrected);
  });

  it('CHG-8 enters a replaced card again only when told to, also from a file of payees', async () => {
    const row = roofOf('L1', '林一');
    const books = await office.begin([row]);
    const query = 'kind=payees&answers=review';
    const payees = [{ 电站编号: 'L1', 收款户名: '林一', 收款账号: newCard(), 开户行: '中国农业银行' }];
    await books.run(payees, {}, query);
    expect(await office.endsOf(await books.check([row]))).to.deep.equal(['FORMER_CARD']);
    await office.approveCards();
    await books.run([row], { 'L1 FORMER_CARD': 'take' });
    await books.expectSettled([row]);
    expect(await office.endsOf(await books.check(payees, {}, query))).to.deep.equal(['FORMER_CARD']);
    await books.run(payees, { 'L1 FORMER_CARD': 'outdated' }, query);
    expect(await office.cardsOf('L1')).to.deep.equal(['林一 REPLACED', '林一 APPROVED', '林一 WAITING']);
  });

  it('CHG-9 adds a second roof when told to, and keeps the stored number if the file is out of date', async () => {
    const rows = [roofOf('M1', '马一'), roofOf('M2', '马二')];
    const books = await office.begin(rows);
    const edited = [
      { ...rows[0], 电站编号: 'M8' },
      { ...rows[1], 电站编号: 'M9' },
    ];
    const { id } = await books.check(edited, { 'M1 NEW_NUMBER': 'second', 'M2 NEW_NUMBER': 'outdated' });
    // The first roof is then missing from the ledger.
    const ended = await books.start(
      await office.imports.checkAgain(id, { answers: { ROOF_MISSING: 'outdated' } }),
    );
    expect(await office.endsOf(ended)).to.deep.equal(['CREATED', 'UNCHANGED']);
    await books.expectSettled(edited);
    expect([await office.balancesOf('M1'), await office.balancesOf('M8')]).to.deep.equal([
      ['马一 360.00'],
      ['马一 360.00'],
    ]);
    // With both numbers in the file, it is a second roof.
    await books.run([...rows, edited[0]!, { ...rows[1], 电站编号: 'M7' }]);
  });

  it('CHG-9 finds the roof by its card or ID number if the name or the start is edited too', async () => {
    const rows = [
      roofOf('S1', '宋长一'),
      roofOf('S2', '苏长二'),
      roofOf('S3', '石长三', { ...newNumbers(), 银行卡号: '' }),
    ];
    const books = await office.begin(rows);
    const shown = await office.differencesOf(
      await books.check([
        { ...rows[0], 电站编号: 'S7', 户主姓名: '宋长壹' },
        { ...rows[1], 电站编号: 'S8', 起租日期: '2022-06-01' },
        { ...rows[2], 电站编号: 'S9', 户主姓名: '石长叁' },
      ]),
    );
    expect(
      shown.flatMap((one) => (one.question === 'NEW_NUMBER' ? `${one.before} ${one.after}` : [])),
    ).to.have.members(['S1 S7', 'S2 S8', 'S3 S9']);
  });

  it('CHG-8 asks about a replaced card beside a corrected name', async () => {
    const row = roofOf('T1', '唐三');
    const books = await office.begin([row]);
    await books.run([{ ...row, 银行卡号: newCard() }]);
    await office.approveCards();
    const edited = [{ ...row, 户主姓名: '唐叁' }];
    const spelling = { 'T1 OTHER_OWNER': 'spelling' };
    expect(await office.endsOf(await books.check(edited, spelling))).to.deep.equal(['FORMER_CARD']);
    await books.run(edited, { ...spelling, 'T1 FORMER_CARD': 'outdated' });
    await books.expectSettled(edited);
    expect([await office.eventsOf('T1'), await office.cardsOf('T1')]).to.deep.equal([
      [],
      ['唐三 REPLACED', '唐三 APPROVED'],
    ]);
  });

  it('CHG-4 asks again, and then warns, if a new card stands beside an outdated name', async () => {
    const row = roofOf('U1', '尤三');
    const books = await office.begin([row]);
    const outdated = { 'U1 OTHER_OWNER': 'outdated' };
    await books.run([{ ...row, 户主姓名: '尤叁' }], outdated);
    const edited = [{ ...row, 户主姓名: '尤叁', 银行卡号: newCard() }];
    expect(await office.endsOf(await books.check(edited))).to.deep.equal(['OTHER_OWNER']);
    expect((await books.run(edited, outdated)).warnings.join()).to.include('The new card is not entered');
  });

  it('CHG-2 refuses a sale in two rows with advice, and lets the roof wait', async () => {
    const row = roofOf('V1', '万卖');
    const books = await office.begin([row]);
    const checked = await books.check([
      { ...row, 解约日期: END },
      roofOf('V1', '文买', { 起租日期: `${THIS_MONTH}-01` }),
    ]);
    expect(checked.review.stoppedStations).to.equal(1);
    expect(await office.endsOf(checked)).to.deep.equal(['REPEATED_IN_FILE', 'REPEATED_IN_FILE']);
    expect((await office.imports.rowsOf(checked.id))[0]!.message).to.include('type the new owner over');
  });

  it('CHG-10 asks about a missing roof only once, also if its lease ends next month', async () => {
    const rows = [1, 2, 3, 4, 5, 6].map((no) => roofOf(`N${no}`, `牛${no}`));
    const books = await office.begin(rows);
    const end = `end:${daysOf(addMonths(THIS_MONTH, 1)).lastDay}`;
    await books.run(rows.slice(2), { 'N1 ROOF_MISSING': end, 'N2 ROOF_MISSING': 'outdated' });
    await books.expectSettled(rows.slice(2));
  });

  it('CHG-11 refuses the rows whose owner, event or plan has changed since the check', async () => {
    const rows = [1, 2, 3, 4, 5].map((no) => roofOf(`P${no}`, `潘${no}`));
    const books = await office.begin(rows);
    const edits = [
      { 户主姓名: '彭买' },
      { 银行卡号: newCard() },
      { 户主姓名: '庞买' },
      price(39),
      { 户主姓名: '裴买' },
    ];
    const checked = await books.check(
      rows.map((row, at) => Object.assign({ ...row }, edits[at])),
      { 'P1 OTHER_OWNER': SALE, 'P3 OTHER_OWNER': SALE, 'P4 OTHER_TERMS': 'correct', 'P5 OTHER_OWNER': SALE },
    );
    for (const stationNo of ['P1', 'P2', 'P3']) await report(stationNo, { kind: 'DIED', newOwner: '潘继' });
    for (const stationNo of ['P1', 'P2']) await office.approveEvent(stationNo);
    await books.run([{ 电站编号: 'P4', 解约日期: END }], { 'P4 LEASE_ENDS': 'take' });
    expect(await office.endsOf(await books.start(checked))).to.deep.equal([
      'CHANGED_MEANWHILE',
      'CHANGED_MEANWHILE',
      'HOUSEHOLD_EVENT_WAITING',
      'CHANGED_MEANWHILE',
      'CHANGED',
    ]);
    expect(await office.eventsOf('P5')).to.have.length(1);
  });

  it('CHG-11 undoes every answer except an approved event, and then asks again', async () => {
    const rows = [1, 2, 3, 4].map((no) => roofOf(`Q${no}`, `秦${no}`));
    const books = await office.begin(rows);
    const edited = [
      { ...rows[0], 户主姓名: '齐买', ...price(39) },
      { ...rows[1], 户主姓名: '乔买' },
      { ...rows[2], 电站编号: 'Q9', 项目公司: '北坡公司' },
    ];
    const answers = {
      'Q1 OTHER_OWNER': SALE,
      'Q1 OTHER_TERMS': `from:${THIS_MONTH}-01`,
      'Q3 NEW_NUMBER': 'renumber',
      'Q3 OTHER_COMPANY': `from:${THIS_MONTH}`,
      'Q4 ROOF_MISSING': `end:${END}`,
    };
    const ended = await books.run(edited, { ...answers, 'Q2 OTHER_OWNER': SALE });
    await office.approveEvent('Q2');
    expect((await office.endsOf(await books.undo(ended))).filter((end) => end !== 'CHANGED')).to.deep.equal([
      'EVENT_APPROVED',
    ]);
    expect((await office.eventsOf('Q1'))[0]!.status).to.equal('REJECTED');
    await books.expectSettled(rows.with(1, edited[1]!), CORRECTED);
    const shown = await office.differencesOf(await books.check(edited));
    expect(shown.map((one) => `${one.stationNo} ${one.question}`)).to.have.members(Object.keys(answers));
  });
});
