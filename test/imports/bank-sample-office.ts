/** The office of `bank-samples/`, whose data is invented: three households whose October is at the bank, and three without a payee. */
import { readFileSync } from 'node:fs';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { pick, sql } from '../../src/store/statement.ts';
import { today } from '../payments/lists/transfers-set-up.ts';
import { decideOrder } from '../support/api/approval.ts';
import { importsOn } from '../support/api/imports.ts';
import { ProjectCompanies } from '../support/database/tables.ts';
import { givePayees, givePayingAccounts, TEST_KEYS } from '../support/rows/payees.ts';
import { ask, listPushedBills, openPayments, submitAll, verify } from '../support/worlds/payments.ts';
import { makeStagedPartner } from '../support/worlds/stages.ts';

export const readBankSample = (path: string) =>
  readFileSync(new URL(`bank-samples/${path}`, import.meta.url));

const HOUSEHOLDS = [
  { station: 'LX001', holder: '葛春来', accountNo: '6217009900012300105', rent: '286.30' },
  { station: 'LX002', holder: '𠮷秀英', accountNo: '6221889900012300201', rent: '1140.00' },
  { station: 'LX003', holder: '阿不都·热合曼', accountNo: '6228489900012300309', rent: '73.55' },
];
const WITHOUT_PAYEE = [
  { station: 'LX101', holder: '贾　明' },
  { station: 'LX102', holder: '白' },
  { station: 'LX103', holder: '温玉梅' },
];

export type BankSampleOffice = Awaited<ReturnType<typeof openBankSampleOffice>>;

export async function openBankSampleOffice(households = HOUSEHOLDS) {
  const world = await openPayments();
  const { store, plane } = world;
  Object.assign(store, { secretKeys: TEST_KEYS });
  const imports = importsOn(plane, world.engine);
  const { partnerOrgId } = await makeStagedPartner(store, { pays_to_payees: 1 });
  const queryOf = (kind: string) => `kind=${kind}&partner=${partnerOrgId}`;
  const stations = [...households, ...WITHOUT_PAYEE].map(
    ({ station, holder }) => `${station},P-${station},${holder},柳溪阳光发电有限公司`,
  );
  await imports.run(queryOf('stations'), ['我方站号,合作方站号,户主姓名,项目公司', ...stations].join('\n'));
  const bills = [
    '合作方站号,账期,租金',
    ...households.map(({ station, rent }) => `P-${station},2026-10,${rent}`),
  ];
  for (const kind of ['own-bills', 'bills']) await imports.run(queryOf(kind), bills.join('\n'));
  await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
  const { items } = (await plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}`)).body;
  for (const { station, holder, accountNo } of households) {
    const bill = items.find((one) => one.partnerStationNo === `P-${station}`)!;
    await givePayees(store, [bill.platformStationId!], { holder, accountNo });
  }
  const companies = await store.many(sql`SELECT ${pick(ProjectCompanies, 'id')} FROM ${ProjectCompanies}`);
  const [paying] = await givePayingAccounts(
    store,
    companies.map(({ id }) => id),
  );
  await plane.ask('PUT', `/bank-accounts/${paying!.id}/template`, BANK_PRESETS.CCB);
  await verify(world, await listPushedBills(store, partnerOrgId));
  const { orderId, versionId } = await submitAll(world, { partnerOrgId, months: ['2026-10'] });
  await world.drain(partnerOrgId);
  const path = `/payment-orders/${orderId}` as const;
  const version = { paymentOrderVersionId: versionId };
  await decideOrder(world, path, { ...version, eventId: 'audit', result: 'APPROVED' });
  await ask(world, `${path}/payment-list`, version);
  await plane.ask('GET', `${path}/bank-files?batchNo=1`);
  const listed = (await plane.ask('GET', `${path}/bills`)).body.items;
  const references = households.map(
    ({ station }) => listed.find((one) => one.partnerStationNo === `P-${station}`)!.reference!,
  );

  /** In results, `RT000000000001` to `RT000000000003` stand for the references, and `2099-12-31` for today. */
  const filledIn = (file: string | Buffer) =>
    Buffer.from(
      Buffer.from(file)
        .toString('latin1')
        .replace(/RT0{11}([1-3])/g, (_, no) => references[no - 1]!)
        .replaceAll('2099-12-31', today()),
      'latin1',
    );
  const check = (kind: string, file: string | Buffer) =>
    kind === 'results'
      ? imports.check(`kind=results&order=${orderId}`, filledIn(file))
      : imports.check(queryOf(kind), file);
  return { world, imports, orderId, accountId: paying!.id, queryOf, filledIn, check };
}
