// A company's platform, approval system and treasury pay their first rent through a new Rooftally.
// docs/operations/own-systems.md explains each call, and sets up the installation and these variables.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { Api, until } from './api.mjs';
import { ApprovalSystem } from './approval.mjs';
import { isSigned, OrderInbox } from './events.mjs';
import { Platform } from './platform.mjs';
import {
  askApprover,
  Bank,
  MONTHS,
  PARTNER_ID,
  pushPartnerBills,
  ROOFS,
  SALE,
  unreliableFetch,
} from './stand-ins.mjs';
import { Treasury } from './treasury.mjs';

const VARIABLES = [
  'URL',
  'PLATFORM_TOKEN',
  'APPROVAL_TOKEN',
  'TREASURY_TOKEN',
  'PARTNER_KEY',
  'CALLBACK_SECRET',
];
const { env } = process;
const missing = VARIABLES.filter((name) => !env[name]);
if (missing.length > 0) stop(`Set ${missing.join(', ')}, as docs/operations/own-systems.md shows.`);

const connect = (token) => new Api(env.URL, token, unreliableFetch);
const bank = new Bank();
const platform = new Platform(connect(env.PLATFORM_TOKEN), PARTNER_ID);
const approval = new ApprovalSystem(connect(env.APPROVAL_TOKEN), askApprover);
const treasury = new Treasury(connect(env.TREASURY_TOKEN), bank);

// The stand-in approves everything that waits, so it must not meet real data.
if ((await connect(env.PLATFORM_TOKEN).get('/own-stations?limit=1')).items.length > 0)
  stop('This installation has stations. The example needs a new one.');

// In a company, each system has its own callback and its own inbox.
const inbox = new OrderInbox();
const bankEvents = [];
const receiver = createServer(async (request, response) => {
  const body = await buffer(request).catch(() => null);
  if (body === null || !isSigned(env.CALLBACK_SECRET, request.headers, body))
    return response.writeHead(401).end();
  const event = JSON.parse(body);
  const isNew = inbox.add(event);
  if (event.data.step === 'BANK') {
    bankEvents.push(event.id);
    console.log(`Event: the order can be paid (${isNew ? 'new' : 'repeated, and ignored'})`);
    // The first response is lost, so Rooftally sends this event again after five seconds.
    if (bankEvents.length === 1) return response.destroy();
  }
  response.writeHead(204).end();
});
await once(receiver.listen(Number(env.CALLBACK_PORT ?? 9090), '127.0.0.1'), 'listening');

// 1. Stations, payees and our bills.
const stationOf = ({ id, card }) => ({
  platformStationId: id,
  platformStationNo: `PS${id}`,
  householdName: card.holder,
  projectCompanyId: '72',
  mappings: [{ partnerOrgId: PARTNER_ID, partnerStationNo: `XY-${id}`, activeFromMonth: MONTHS[0] }],
});
await platform.sendStations(ROOFS.map(stationOf));
for (const { id, card } of ROOFS) await platform.sendPayee(id, card, MONTHS[0]);
await approval.reviewAccounts();
await platform.sendBills(
  ROOFS.flatMap(({ id, rent }) =>
    MONTHS.map((billYearMonth) => ({ platformStationId: id, billYearMonth, rent })),
  ),
);

// 2. The changeover: the first month is paid already.
const paid = ROOFS.map(({ id, rent }) => `PS${id},${MONTHS[0]},${rent},${MONTHS[1]}-05`);
await platform.sendEarlierPayments(['Our station number,Bill month,Paid amount,Paid at', ...paid].join('\n'));

// 3. A house is sold. After the approval, the platform's stations have the buyer's name.
await platform.reportSale(ROOFS[1].id, SALE);
await approval.reviewHouseholdEvents();
await platform.sendStations(ROOFS.with(1, { ...ROOFS[1], card: SALE.card }).map(stationOf));

// 4. The partner's bills arrive, and become an order.
await pushPartnerBills(env.URL, env.PARTNER_KEY);
await platform.verifyMatchingBills();
await platform.submitDueBills();

// 5. Events lead the order through its approval to the bank.
await until('the repeated event', async () => {
  const hasRepeat = bankEvents.length > 1;
  await inbox.handleChanges(async (order) => {
    await approval.onOrderChanged(order);
    await treasury.onOrderChanged(order);
  });
  return hasRepeat;
});

// 6. The bank's results. Workers then release the bills that were not paid.
for (const result of bank.results) await treasury.report(result);
const { amount, leftOut } = await platform.readDue();
console.log(`Payable again: ${amount}`);
for (const { obstacle, amount } of leftOut) console.log(`Not payable yet: ${amount} (${obstacle})`);
receiver.close().closeAllConnections();

function stop(why) {
  console.error(why);
  process.exit(1);
}
