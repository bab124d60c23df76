/** From an empty database: a ledger is imported, a month is paid, and the edited ledger comes again. */
import { expect } from 'chai';
import { sumOf } from '../../../src/domain/money.ts';
import { daysOf } from '../../../src/domain/month.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { givePayingAccounts } from '../../support/rows/payees.ts';
import { ask, listPushedBills, submitAll, verify } from '../../support/worlds/payments.ts';
import {
  csvOf,
  FIRST_MONTH,
  LAST_MONTH,
  type LedgerOffice,
  type LedgerRow,
  newCard,
  openLedgerOffice,
  price,
  roofOf,
  THIS_MONTH,
} from './ledger-office.ts';

const OTHER_COMPANY = { 项目公司: '南岭光伏有限公司' };
const NAMES = '赵春 钱夏 孙秋 李冬 周东 吴南 郑西 王北 冯金 陈木 褚水 卫火 蒋土'.split(' ');

describe('stations: the ledger of the next month', () => {
  let office: LedgerOffice;
  before(async () => {
    office = await openLedgerOffice();
  });
  after(() => office.world.close());

  /** The partner bills what our books say. @returns the approved order */
  async function order(partnerOrgId: string, months: string[]): Promise<string> {
    const { world, imports, get } = office;
    const bills = (await get('/platform-bills?limit=200')).items
      .filter(({ billYearMonth }) => months.includes(billYearMonth))
      .map((one) => ({ 合作方站号: one.partnerStationNo!, 账期: one.billYearMonth, 租金: one.rent }));
    await imports.run(`kind=bills&partner=${partnerOrgId}`, csvOf(bills));
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    const pushed = await listPushedBills(world.store, partnerOrgId);
    await verify(
      world,
      pushed.filter(({ billYearMonth }) => months.includes(billYearMonth)),
    );
    const { orderId, versionId: paymentOrderVersionId } = await submitAll(world, { partnerOrgId, months });
    await world.drain(partnerOrgId);
    const path = `/payment-orders/${orderId}` as const;
    await decideOrder(world, path, {
      paymentOrderVersionId,
      eventId: orderId,
      result: 'APPROVED',
    });
    await ask(world, `${path}/payment-list`, { paymentOrderVersionId });
    return orderId;
  }

  it('CHG-1 gives every person the right amount after mixed edits, and then asks nothing more', async () => {
    const { world, imports, get } = office;
    const ledger = NAMES.map((name, at) => roofOf(`R${at}`, name, at === 0 ? OTHER_COMPANY : {}));
    const books = await office.begin(ledger, { paysToPayees: true });
    const companies = (await get('/project-companies')).items;
    await givePayingAccounts(
      world.store,
      companies.map((one) => one.projectCompanyId),
    );
    const orderId = await order(books.partnerOrgId, [FIRST_MONTH]);
    const results = ledger.map((row) => ({
      合作方站号: row.电站编号!,
      账期: FIRST_MONTH,
      金额: '120',
      付款结果: '成功',
    }));
    await imports.run(`kind=results&order=${orderId}`, csvOf(results));
    await world.drain(books.partnerOrgId);
    await books.expectSettled(ledger);

    const replacement = { holder: '王北', accountNo: newCard(), bankName: '中国农业银行' };
    await office.post('li', `${await office.pathOf('R7')}/payees`, { ...replacement, reason: 'Lost' });
    await office.approveCards();
    const edits: Record<string, LedgerRow> = {
      R1: { 户主姓名: '沈买', 银行卡号: newCard() },
      R2: { 户主姓名: '孙继', 银行卡号: newCard() },
      R3: { 户主姓名: '李东', ...OTHER_COMPANY },
      R4: price(39),
      R5: { 组件块数: '50' },
      R6: { 户主姓名: '韩买', 银行卡号: newCard(), ...price(42), ...OTHER_COMPANY },
      R8: { 电站编号: 'N8', ...price(30) },
      R9: { 解约日期: daysOf(LAST_MONTH).lastDay },
      R11: { 户主姓名: '杨错', 银行卡号: newCard(), ...price(99) },
      R12: OTHER_COMPANY,
    };
    const edited = [...ledger, roofOf('R13', '朱新', { 起租日期: `${THIS_MONTH}-01` })]
      .filter((row) => row.电站编号 !== 'R10')
      .map((row) => ({ ...row, ...edits[row.电站编号!] }));
    // The effect in yuan, and the answer.
    const review = Object.entries({
      'R1 OTHER_OWNER': ['240.00', `sale:${THIS_MONTH}`],
      'R2 OTHER_OWNER': ['240.00', 'death'],
      'R3 OTHER_OWNER': ['240.00', 'spelling'],
      'R3 OTHER_COMPANY': ['240.00', `from:${THIS_MONTH}`],
      'R4 OTHER_TERMS': ['30.00', 'correct'],
      'R5 OTHER_TERMS': ['90.00', `from:${THIS_MONTH}-01`],
      'R6 OTHER_OWNER': ['240.00', `sale:${THIS_MONTH}`],
      'R6 OTHER_TERMS': ['60.00', `from:${THIS_MONTH}-01`],
      'R6 OTHER_COMPANY': ['240.00', `from:${THIS_MONTH}`],
      'R7 FORMER_CARD': ['240.00', 'outdated'],
      'R8 NEW_NUMBER': ['360.00', 'renumber'],
      'R8 OTHER_TERMS': ['-60.00', `from:${LAST_MONTH}-01`],
      'R9 LEASE_ENDS': ['-120.00', 'take'],
      'R10 ROOF_MISSING': ['120.00', `end:${daysOf(FIRST_MONTH).lastDay}`],
      'R11 OTHER_OWNER': ['240.00', 'outdated'],
      'R11 OTHER_TERMS': ['630.00', 'outdated'],
      'R12 OTHER_COMPANY': ['240.00', 'correct'],
    } as const);
    const shown = await office.differencesOf(await books.check(edited));
    expect(shown.map((one) => `${one.stationNo} ${one.question} ${one.effect}`)).to.have.members(
      review.map(([name, [effect]]) => `${name} ${effect}`),
    );

    await books.run(edited, Object.fromEntries(review.map(([name, [, answer]]) => [name, answer])));
    await books.expectSettled(edited);
    for (const stationNo of ['R1', 'R2', 'R6']) await office.approveEvent(stationNo);
    await office.approveCards();
    await world.drain(books.partnerOrgId);
    await books.expectSettled(edited);

    const balances = [];
    for (const stationNo of [...edited.map((row) => row.电站编号!), 'R10'])
      balances.push(`${stationNo}: ${(await office.balancesOf(stationNo)).join(', ')}`);
    expect(balances).to.deep.equal([
      'R0: 赵春 240.00',
      'R1: 钱夏 120.00, 沈买 120.00',
      'R2: 孙继 240.00',
      'R3: 李东 240.00',
      // The paid month keeps the partner's 120.00 until a clerk gives its verdict again (OWE-1).
      'R4: 周东 260.00',
      'R5: 吴南 270.00',
      'R6: 郑西 120.00, 韩买 140.00',
      'R7: 王北 240.00',
      'N8: 冯金 200.00',
      'R9: 陈木 120.00',
      'R11: 卫火 240.00',
      'R12: 蒋土 240.00',
      'R13: 朱新 120.00',
      'R10: 褚水 0.00',
    ]);

    const next = await order(books.partnerOrgId, [LAST_MONTH, THIS_MONTH]);
    const { text } = await world.plane.ask('GET', `/payment-orders/${next}/payment-list?format=csv`);
    const lines = text
      .split('\n')
      .filter((line) => line.startsWith('RT'))
      .map((line) => line.replace(/["\t]/g, '').split(','));
    const cards = new Map([...ledger, ...edited].map((row) => [row.户主姓名, row.银行卡号])).set(
      '王北',
      replacement.accountNo,
    );
    const transfers = lines.map(([, company, owner, , , , yuan, holder, accountNo]) => {
      expect([holder, accountNo]).to.deep.equal([owner, cards.get(owner)]);
      return { payment: `${company!.slice(0, 2)} ${owner}`, yuan };
    });
    const sums = [...Map.groupBy(transfers, ({ payment }) => payment)].map(
      ([payment, own]) => `${payment} ${sumOf(own.map(({ yuan }) => yuan))}`,
    );
    expect(sums).to.have.members([
      ...['南岭 赵春 240', '南岭 李东 120', '南岭 韩买 140', '南岭 蒋土 240'],
      ...[
        '青禾 钱夏 120',
        '青禾 沈买 120',
        '青禾 孙继 240',
        '青禾 李东 120',
        '青禾 周东 260',
        '青禾 吴南 270',
      ],
      ...[
        '青禾 郑西 120',
        '青禾 王北 240',
        '青禾 冯金 200',
        '青禾 陈木 120',
        '青禾 卫火 240',
        '青禾 朱新 120',
      ],
    ]);
  });
});
