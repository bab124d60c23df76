/** The office of `samples/expected.json`: a partner, five stations, and four bills on the list of an approved order. */
import { readFileSync } from 'node:fs';
import { decideOrder } from '../support/api/approval.ts';
import { importsOn } from '../support/api/imports.ts';
import { TEST_KEYS } from '../support/rows/payees.ts';
import { ask, listPushedBills, openPayments, submitAll, verify } from '../support/worlds/payments.ts';
import { makeStagedPartner } from '../support/worlds/stages.ts';

export const readSample = (path: string) => readFileSync(new URL(`samples/${path}`, import.meta.url));

type Values = Record<string, string>;
export type SampleOffice = Awaited<ReturnType<typeof openSampleOffice>>;

const csvOf = (rows: Values[]) => [Object.keys(rows[0]!), ...rows.map(Object.values)].join('\n');

export async function openSampleOffice() {
  const before: { stations: Values[]; bills: Values[] } = JSON.parse(
    readSample('expected.json').toString(),
  ).before;
  const world = await openPayments();
  Object.assign(world.store, { secretKeys: TEST_KEYS });
  const imports = importsOn(world.plane, world.engine);
  const { partnerOrgId } = await makeStagedPartner(world.store);
  const queryOf = (kind: string) => `kind=${kind}&partner=${partnerOrgId}`;
  await imports.run(queryOf('stations'), csvOf(before.stations));
  for (const kind of ['own-bills', 'bills']) await imports.run(queryOf(kind), csvOf(before.bills));
  await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
  await verify(world, await listPushedBills(world.store, partnerOrgId));
  const { orderId, versionId } = await submitAll(world, { partnerOrgId, months: ['2026-10'] });
  await world.drain(partnerOrgId);
  const version = { paymentOrderVersionId: versionId };
  await decideOrder(world, `/payment-orders/${orderId}`, {
    ...version,
    eventId: 'audit',
    result: 'APPROVED',
  });
  await ask(world, `/payment-orders/${orderId}/payment-list`, version);
  const { items } = (await world.plane.ask('GET', `/payment-orders/${orderId}/bills`)).body;
  const referenceOf = (standIn: string) => {
    const { partnerStationNo } = before.bills.find(({ reference }) => reference === standIn)!;
    return items.find((bill) => bill.partnerStationNo === partnerStationNo)!.reference!;
  };
  /** In results, `RT000000000001` to `RT000000000004` stand for the references of the list. */
  const check = (kind: string, file: string | Buffer) => {
    if (kind !== 'results') return imports.check(queryOf(kind), file);
    const bytes = Buffer.from(file)
      .toString('latin1')
      .replace(/RT0{11}[1-4]/g, referenceOf);
    return imports.check(`kind=results&order=${orderId}`, Buffer.from(bytes, 'latin1'));
  };
  return { world, imports, partnerOrgId, orderId, check };
}
