/**
 * Stories that the demo lacks, and a later release must open. `record.ts` enters them through the release's own API. Each
 * roof's rent is 100 a month.
 */
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { type Answer, type Ask, askUntil } from './client.ts';
import { openOffice, reason } from './office.ts';

/** Our numbers of the four roofs. The partner uses the same. */
export const ROOFS = { sold: 'KS-SOLD', raised: 'KS-RAISED', overpaid: 'KS-OVERPAID', planned: 'KS-PLANNED' };
export const STORIES_PARTNER = 'KESHAN';

/** The roofs of a partner with the basis `PROPOSAL`, in the dumps from 0.5.0 on. */
export const PROPOSAL_ROOFS = {
  /** Both sides deduct 30 in July, and the proposal of 70 is paid. */
  deducted: 'KD-DEDUCTED',
  /** July is paid, and then resent with a deduction of 90. August proposes 10, and is verified automatically. */
  resent: 'KD-RESENT',
  /** July has a deduction of 90, proposes 10, and is rejected. August proposes 100, and is paid. */
  rejected: 'KD-REJECTED',
  /** July proposes 0, and August's 100 is paid. "Pay it" waits for its approval. */
  requested: 'KD-REQUESTED',
  /** The same, but "Pay it" is approved. The raise is in no order yet. */
  approved: 'KD-APPROVED',
  /** The same, and September's proposal of 100 has arrived since. In 0.5.0, the raise lapses. */
  lapsed: 'KD-LAPSED',
};
export const PROPOSAL_PARTNER = 'KEDONG';
export const LEDGER_PARTNER = 'KEXI';

/** The household register of the roof `planned`, in the dumps from 0.6.0 on. Only the village is not encrypted. */
export const DETAILS = { village: '示例克山村', address: '示例巷一号', phone: '19900001111' };

const [JULY, AUGUST, SEPTEMBER] = ['2026-07', '2026-08', '2026-09'];
export const STORIES_COMPANY = '示例县克山新能源有限公司';
const ACCOUNT_NO = '990000371425000108';

export async function enterStories(ask: Ask): Promise<void> {
  await enterRentStories(ask);
  await enterProposalStories(ask);
  await enterLedger(ask);
}

/** A sale, a raise, an overpaid bill, a rent plan, a household's details, and a bank statement. */
async function enterRentStories(ask: Ask): Promise<void> {
  const office = await openOffice(ask, STORIES_PARTNER, { name: '克山光伏' });
  const { partnerOrgId, importFile, idOf, judge } = office;
  const importOurs = (rows: string[]) => importFile('kind=own-bills', ['电站编号,账期,租金', ...rows]);
  const importTheirs = (rows: string[]) =>
    importFile(`kind=bills&partner=${STORIES_PARTNER}`, ['合作方站号,账期,租金', ...rows]);
  const bothMonths = (...roofs: string[]) =>
    roofs.flatMap((roof) => [`${roof},${JULY},100`, `${roof},${AUGUST},100`]);

  await importFile(`kind=stations&partner=${STORIES_PARTNER}`, [
    '电站编号,户主姓名,项目公司,合作方站号,生效月份',
    ...Object.values(ROOFS).map(
      (roof, at) => `${roof},示例户${'甲乙丙丁'[at]},${STORIES_COMPANY},${roof},${JULY}`,
    ),
  ]);
  const lease = { firstDay: `${JULY}-01`, lastDay: `${AUGUST}-31`, unit: 'YEAR', price: '1200' };
  await ask(
    `/own-stations/${await idOf(ROOFS.planned)}/rent-plan`,
    { rows: [lease], billFromMonth: JULY, reason },
    'lin',
  );
  await askUntil(ask, `/platform-bills?partnerOrgId=${partnerOrgId}`, ({ items }) => items.length === 2);
  await ask(`/own-stations/${await idOf(ROOFS.planned)}/register`, { ...DETAILS, reason }, 'lin');
  await importOurs(bothMonths(ROOFS.sold, ROOFS.raised, ROOFS.overpaid));
  await importTheirs([
    ...bothMonths(ROOFS.sold, ROOFS.overpaid, ROOFS.planned),
    `${ROOFS.raised},${JULY},130`,
    `${ROOFS.raised},${AUGUST},100`,
  ]);
  await judge();

  // July is rejected, so "pay it" raises August to 200.
  await office.raise(ROOFS.raised);

  const accountId = await office.addPayingAccount(ROOFS.raised, ACCOUNT_NO);
  const orderNo = await office.payDue();
  await importFile(`kind=bank-lines&account=${accountId}`, [
    '账号,交易时间,转入金额,转出金额,余额,摘要',
    `${ACCOUNT_NO},2026-09-01 09:00:00,1000.00,,1000.00,注资`,
    `${ACCOUNT_NO},2026-09-10 10:00:00,,800.00,200.00,${orderNo}`,
  ]);

  // Both are learnt after the payment.
  const happening = { kind: 'SOLD', newOwner: '示例户戊', fromMonth: AUGUST, paidToSeller: 'LATER' };
  const sale = await ask(
    `/own-stations/${await idOf(ROOFS.sold)}/household-events`,
    { happening, reason },
    'lin',
  );
  const { shown } = await ask(`/household-events/${sale.id}/previews`, {}, 'wang');
  await ask(`/household-events/${sale.id}/approve`, { shown, acceptedWarnings: ACCOUNT_WARNINGS }, 'wang');
  await importOurs([`${ROOFS.overpaid},${JULY},60`]);
  await importTheirs([`${ROOFS.overpaid},${JULY},60`]);
  await judge();
}

async function enterProposalStories(ask: Ask): Promise<void> {
  const terms = { name: '克东光伏', paymentBasis: 'PROPOSAL', autoVerifyUpTo: '1000' };
  const office = await openOffice(ask, PROPOSAL_PARTNER, terms);
  const importFile = (kind: string, lines: string[]) =>
    office.importFile(`kind=${kind}&partner=${PROPOSAL_PARTNER}`, lines);
  const importOurs = (rows: string[]) => importFile('own-bills', ['电站编号,账期,租金,抵扣金额', ...rows]);
  const importTheirs = (rows: string[]) =>
    importFile('bills', ['合作方站号,账期,租金,抵扣金额,拟付租金', ...rows]);
  const { deducted, resent, rejected, requested, approved, lapsed } = PROPOSAL_ROOFS;
  const forgotten = [requested, approved, lapsed];

  await importFile('stations', [
    '电站编号,户主姓名,项目公司,合作方站号,生效月份',
    ...Object.values(PROPOSAL_ROOFS).map(
      (roof, at) => `${roof},示例户${'子丑寅卯辰巳'[at]},示例县克东新能源有限公司,${roof},${JULY}`,
    ),
  ]);
  await importOurs([
    `${deducted},${JULY},100,30`,
    ...[resent, rejected, ...forgotten].flatMap((roof) => [
      `${roof},${JULY},100,0`,
      `${roof},${AUGUST},100,0`,
    ]),
  ]);
  await importTheirs([
    `${deducted},${JULY},100,30,70`,
    `${resent},${JULY},100,0,100`,
    `${rejected},${JULY},100,90,10`,
    ...forgotten.map((roof) => `${roof},${JULY},100,0,0`),
    ...[rejected, ...forgotten].map((roof) => `${roof},${AUGUST},100,0,100`),
  ]);
  await office.judge();
  await office.payDue();

  await office.requestRaise(requested);
  await office.raise(approved);
  await office.raise(lapsed);
  await importOurs([`${lapsed},${SEPTEMBER},100,0`]);
  await importTheirs([
    `${resent},${JULY},100,90,100`,
    `${resent},${AUGUST},100,0,10`,
    `${lapsed},${SEPTEMBER},100,0,100`,
  ]);
}

/** A ledger whose prices and payment cycle need a clerk's answers. The lease is in its seventh year, at 20 × 60. */
export const ledgerOf = (roof: string, owner: string): string[] => [
  '电站编号,户主姓名,项目公司,起租日期,到期日期,块数,一档单价,二档单价,付款周期',
  `${roof},${owner},示例县克西新能源有限公司,2020-01-01,2026-09-30,20,75,60,季付`,
];

/** The answer about 季付 is not the likely one, so that a later import shows whether it is remembered. */
async function enterLedger(ask: Ask): Promise<void> {
  const { partnerOrgId, importFile } = await openOffice(ask, LEDGER_PARTNER, { name: '克西光伏' });
  await importFile(
    `kind=stations&partner=${LEDGER_PARTNER}&answers=likely`,
    ledgerOf('KX-001', '示例户午'),
    ({ questions }) => ({
      columns: [
        { heading: '一档单价', name: 'panelPrice', years: '1-5' },
        { heading: '二档单价', name: 'panelPrice', years: '6-' },
      ],
      answers: {
        RENT_PLANS: 'take',
        [questions.find(({ code }: Answer) => code.startsWith('WORD_')).code]: 'THIS_QUARTER',
      },
      billFromMonth: JULY,
    }),
  );
  await askUntil(ask, `/platform-bills?partnerOrgId=${partnerOrgId}`, ({ items }) => items.length === 3);
}
