/**
 * A small partner with work for every role: bills to verify, a push with a failed task, an incomplete mapping, a
 * selection, a payment order, a bill that needs an approval, and previews of a bulk action and an import.
 */
import { expect } from 'chai';
import type { Store } from '../../../src/store/store.ts';
import { DEFAULT_USER } from '../browser/console-world.ts';
import type { Locks } from '../database/tables.ts';
import { type Columns, makeMapping, makePartner } from '../rows/factory.ts';
import {
  finishPublishedBatches,
  makeBillWithLock,
  makeEvent,
  makeFact,
  makeSubmit,
} from '../rows/payment-factory.ts';
import { makeRoofs } from '../rows/roofs.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  billOf,
  push,
  type TestSystem,
  until,
  untilDone,
} from '../system/rooftally.ts';

const MONTH = '2026-10';
const DEADLINE_MS = 30_000;

/** The ids have the names of the parameters in the console's routes. */
export type OpenWork = Readonly<
  Record<'partnerOrgId' | 'pushId' | 'stationId' | 'orderId' | 'sessionId' | 'actionId' | 'importId', string>
>;

export async function makeOpenWork(system: TestSystem): Promise<OpenWork> {
  const { store, url } = system;
  const roofs = await makeRoofs(store, { stations: 2, months: [MONTH] });
  const { partnerOrgId, key } = roofs.partner;
  const { partnerStationNo, partnerStationId } = await makeMapping(store, partnerOrgId, {
    platform_station_id: null,
  });
  // This station has no platform station, so its comparison becomes the failed task of the push.
  const unmapped = { partnerStationNo, partnerStationId, bills: [billOf(MONTH)] };
  const { pushId } = (await push(url, key, [...roofs.pushOf(), unmapped])).body;
  await untilDone(url, key, pushId);
  await holdBackBill(system, partnerOrgId);
  await importEarlierPayment(system);
  const order = await makePublishedOrder(store, partnerOrgId);
  await makeBillWithLock(store, order, { lock: { lock_status: 'ACTIVE' } });
  const mappings = await askControlOrThrow(
    url,
    'GET',
    `/station-mappings?partnerOrgId=${partnerOrgId}&incomplete=true`,
  );
  const selection = { partnerOrgId, months: [MONTH], creatorUserId: DEFAULT_USER };
  return {
    partnerOrgId,
    pushId,
    stationId: mappings.items[0]!.id,
    orderId: order.orderId,
    sessionId: (await askControlOrThrow(url, 'POST', '/payment-sessions', selection)).id,
    actionId: (await askControlOrThrow(url, 'POST', '/bulk-verifications', { partnerOrgId })).id,
    importId: await uploadMappings(url, partnerOrgId),
  };
}

/** Creates a bill that needs an approval: it is verified, but its month was already paid to another partner. */
async function holdBackBill({ store, url }: TestSystem, partnerOrgId: string): Promise<void> {
  const list = async (name: string) =>
    (await askControlOrThrow(url, 'GET', `/${name}?partnerOrgId=${partnerOrgId}`)).items;
  const [{ partnerBillId, acceptNo, platformStationId }] = await list('differences');
  const other = await makePartner(store);
  const station = { platform_station_id: platformStationId } satisfies Columns<typeof Locks>;
  await makeMapping(store, other.partnerOrgId, { ...station, active_to_month: '2026-09' });
  const order = await makePublishedOrder(store, other.partnerOrgId);
  const { orderBillId } = await makeBillWithLock(store, order, {
    bill: { ...station, bill_year_month: MONTH },
    lock: { lock_status: 'ACTIVE' },
  });
  // Records that 100.00 were paid for the other partner's bill.
  await makeFact(store, orderBillId, await makeEvent(store, order, 'PAYMENT_RESULT', {}), '100.00');
  const verifications = [{ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', reason: null }];
  await askControlOrThrow(url, 'POST', '/verifications', { verifications });
  await until(
    'the bill to be held back',
    DEADLINE_MS,
    async () => (await list('held-back-bills'))[0] ?? null,
  );
}

async function makePublishedOrder(store: Store, partnerOrgId: string) {
  const submit = await makeSubmit(store, {
    order: { partner_org_id: partnerOrgId, current_publish_version: '1' },
    session: { partner_org_id: partnerOrgId, status: 'PUBLISHED' },
    version: { version_build_status: 'PUBLISHED' },
  });
  await finishPublishedBatches(store, submit.orderId);
  return submit;
}

/** A payment that a clerk can reverse. It has a partner of its own, so it changes no other bill. */
async function importEarlierPayment({ store, url }: TestSystem): Promise<void> {
  const roofs = await makeRoofs(store, { stations: 1, months: [MONTH] });
  const importId = await checkFile(url, `kind=earlier-payments&partner=${roofs.partner.partnerOrgId}`, [
    'partnerStationNo,billYearMonth,amount',
    `${roofs.pushOf()[0]!.partnerStationNo},${MONTH},10.00`,
  ]);
  await askControlOrThrow(url, 'POST', `/imports/${importId}/start`, {});
  await untilState(url, importId, 'DONE');
}

/** @returns the id of the import */
function uploadMappings(url: string, partnerOrgId: string): Promise<string> {
  return checkFile(url, `kind=mappings&partner=${partnerOrgId}`, [
    'partnerStationNo,partnerStationId,platformStationNo,projectCompanyId,projectCompanyName,activeFromMonth',
    'S-1,SID-1,,77,Sunny project,2026-01',
  ]);
}

/** @returns the id of the import */
async function checkFile(url: string, query: string, lines: readonly string[]): Promise<string> {
  const response = await fetch(`${url}/admin/api/v1/imports?${query}`, {
    method: 'POST',
    headers: { authorization: `Bearer ${ADMIN_TOKEN}`, 'content-type': 'text/csv' },
    body: lines.join('\n'),
  });
  const text = await response.text();
  expect(response.ok, text).to.equal(true);
  const { id } = JSON.parse(text);
  await untilState(url, id, 'CHECKED');
  return id;
}

async function untilState(url: string, importId: string, state: string): Promise<void> {
  await until(
    `the import to be ${state}`,
    DEADLINE_MS,
    async () => (await askControlOrThrow(url, 'GET', `/imports/${importId}`)).state === state || null,
  );
}
