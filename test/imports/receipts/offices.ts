/** The partners, stations and orders that the sample files refer to, entered through the API. */
import { ACCOUNT_WARNINGS } from '../../../src/domain/payees/bank-account.ts';
import { type Answer, type Ask, askUntil } from '../../releases/client.ts';
import { openOffice, reason } from '../../releases/office.ts';

interface Books {
  readonly company: string;
  readonly payingAccountNo: string;
  readonly stations: readonly string[];
  /** They are on the payment list of an approved order. */
  readonly bills: readonly string[];
  readonly payees?: readonly string[];
}

const BOOKS: Readonly<Record<string, Books>> = {
  XY: {
    company: '瓦屿（齐河）新能源有限公司',
    payingAccountNo: '41050166000000004418',
    stations: [
      ...['WY-0001,程文斌,XY-101', 'WY-0002,胡桂英,XY-102', 'WY-0003,郑伟,XY-103', 'WY-0004,罗春梅,XY-104'],
      ...['000731,孟庆山,005201', 'XY-SHARED,示例户丙,SHARED-1'],
    ],
    bills: [
      'XY-101,2026-10,131.88',
      'XY-102,2026-10,172.14',
      'XY-103,2026-10,1086.07',
      'XY-104,2026-10,131.88',
    ],
  },
  LX: {
    company: '柳溪阳光发电有限公司',
    payingAccountNo: '41050199000000003162',
    stations: [
      ...['LX001,葛春来,P-LX001', 'LX002,𠮷秀英,P-LX002', 'LX003,阿不都·热合曼,P-LX003'],
      ...['LX101,贾　明,P-LX101', 'LX102,白,P-LX102', 'LX103,温玉梅,P-LX103'],
    ],
    bills: ['P-LX001,2026-10,286.30', 'P-LX002,2026-10,1140.00', 'P-LX003,2026-10,73.55'],
    payees: [
      'LX001,葛春来,6217009900012300105',
      'LX002,𠮷秀英,6221889900012300201',
      'LX003,阿不都·热合曼,6228489900012300309',
    ],
  },
  QG: {
    company: '白杨坡二期光伏发电有限公司',
    payingAccountNo: '990000371425000108',
    stations: ['QG-6,程文斌,QG371425-0006', 'QG-7,胡桂英,QG371522-0007', 'QG-SHARED,示例户丁,SHARED-1'],
    bills: [
      ...['QG371425-0006,2026-08,1234.50', 'QG371425-0006,2026-10,131.88'],
      ...['QG371522-0007,2026-08,40.00', 'QG371522-0007,2026-10,172.14'],
    ],
  },
};

export interface Office {
  readonly orderNo: string;
  readonly accountId: string;
  /** The payment references, in the order of the bills. */
  readonly references: readonly string[];
}

/** @returns by the partner's code */
export async function enterOffices(ask: Ask): Promise<Record<string, Office>> {
  const offices: Record<string, Office> = {};
  for (const [code, books] of Object.entries(BOOKS)) offices[code] = await enterOffice(ask, code, books);
  // An order locks its bills, so the samples of bills go to a partner with the same station numbers and no order.
  const { importFile } = await openOffice(ask, 'UNBILLED', { name: 'UNBILLED' });
  const stations = BOOKS.QG!.stations.map((station) => `U${station},${BOOKS.QG!.company}`);
  await importFile(
    'kind=stations&partner=UNBILLED',
    ['电站编号,户主姓名,合作方站号,项目公司', ...stations],
    () => ({
      answers: { ODD_NUMBER: 'take', NEW_NUMBER: 'second' },
    }),
  );
  return offices;
}

async function enterOffice(ask: Ask, code: string, books: Books): Promise<Office> {
  const { company, stations, bills, payees } = books;
  const office = await openOffice(ask, code, {
    name: code === 'XY' ? '向阳光伏' : code,
    paysToPayees: payees !== undefined,
  });
  const importFile = (kind: string, lines: string[]) =>
    office.importFile(`kind=${kind}&partner=${code}`, lines);
  await office.importFile(
    `kind=stations&partner=${code}`,
    [
      '电站编号,户主姓名,合作方站号,项目公司,生效月份',
      ...stations.map((station) => `${station},${company},2025-01`),
    ],
    () => ({ answers: { ODD_NUMBER: 'take' } }),
  );
  const accountId = await office.addPayingAccount(stations[0]!.split(',')[0]!, books.payingAccountNo);
  if (payees !== undefined) {
    await importFile('payees', ['电站编号,户名,账号,开户行', ...payees.map((payee) => `${payee},示例银行`)]);
    for (const { id } of (await ask('/bank-accounts?status=WAITING')).items)
      await ask(`/bank-accounts/${id}/approve`, { reason, acceptedWarnings: ACCOUNT_WARNINGS }, 'wang');
  }
  for (const kind of ['own-bills', 'bills']) await importFile(kind, ['合作方站号,账期,租金', ...bills]);
  await office.judge();
  const { path, orderNo, paymentOrderVersionId } = await office.orderDue();
  await ask(`${path}/payment-list`, { paymentOrderVersionId });
  const { items } = await askUntil(ask, `${path}/bills`, (page) =>
    page.items.every((one: Answer) => one.reference),
  );
  const references = bills.map(
    (bill) =>
      items.find((one: Answer) => bill.startsWith(`${one.partnerStationNo},${one.billYearMonth}`)).reference,
  );
  return { orderNo, accountId, references };
}
