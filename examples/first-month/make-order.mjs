// The steps between the imports, through the operators' API: verify a partner's month, submit it as a payment order,
// and approve the order as a second party. Prints the order's number. It stops if a bill differs from ours, or if the
// order has a concern, because a person must decide.
//
//   node make-order.mjs <address> <partner's code> <month> [<file for the payment list>]
//
// SUBMITTER_TOKEN and APPROVER_TOKEN must be set to two tokens from `rooftally tokens create`.

import { writeFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';

const [address, orgCode, month, listFile] = process.argv.slice(2);
const { SUBMITTER_TOKEN, APPROVER_TOKEN } = process.env;
const DEADLINE_MS = 600_000;
if (!SUBMITTER_TOKEN || !APPROVER_TOKEN)
  stop('Set SUBMITTER_TOKEN and APPROVER_TOKEN; `rooftally tokens create` makes them');

async function send(path, body, token = SUBMITTER_TOKEN) {
  const response = await fetch(`${address}/admin/api/v1${path}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers: { authorization: `Bearer ${token}` },
    body: JSON.stringify(body),
  });
  return response.ok ? response : stop(`${path}: ${(await response.json()).detail}`);
}

async function ask(path, body, token) {
  return (await send(path, body, token)).json();
}

async function until(path, isReached) {
  for (const endMs = Date.now() + DEADLINE_MS; Date.now() < endMs; await pause(200)) {
    const answer = await ask(path);
    if (isReached(answer)) return answer;
  }
  stop(`${path} did not reach the expected state`);
}

function stop(why) {
  console.error(why);
  process.exit(1);
}

const partners = await ask(`/partners?search=${encodeURIComponent(orgCode)}`);
const { partnerOrgId } =
  partners.items.find((partner) => partner.orgCode === orgCode) ?? stop(`There is no partner ${orgCode}`);
const ofMonth = `partnerOrgId=${partnerOrgId}&billYearMonth=${month}`;

/** Workers compare the bills and update what is payable in the background. */
const untilWorkIsDone = () =>
  until('/workload', ({ partners }) => !partners.some((one) => one.partnerOrgId === partnerOrgId));

// 1. Verify the month's bills, if all of them match ours.
await until(`/pushes?partnerOrgId=${partnerOrgId}`, ({ items }) =>
  items.every(({ state }) => state !== 'IN_PROGRESS'),
);
await untilWorkIsDone();
const preview = await ask('/bulk-verifications', {
  partnerOrgId,
  billYearMonth: month,
  verification: 'NOT_VERIFIED',
});
if (preview.differing.items > 0)
  stop(`${preview.differing.items} bills differ from ours: see /differences?${ofMonth}`);
await ask(`/bulk-verifications/${preview.id}/start`, { reason: 'All bills match ours' });
await until(`/bulk-actions/${preview.id}`, ({ state }) => state === 'DONE');
await untilWorkIsDone();

// 2. Select what is payable, and submit it.
const session = await ask('/payment-sessions', { partnerOrgId, months: [month] });
await until(`/payment-sessions/${session.id}`, ({ missingSnapshots }) => missingSnapshots === 0);
await ask(`/payment-sessions/${session.id}/bills`, { months: [month] });
const { paymentOrderId, paymentOrderVersionId } = await ask(`/payment-sessions/${session.id}/submit`, {});

// 3. Approve the order with the other token. This script expects no concern, so it sends no `confirmed`.
const order = await until(
  `/payment-orders/${paymentOrderId}`,
  ({ auditStatus }) => auditStatus === 'PENDING',
);
const approval = { eventId: `approval-${paymentOrderVersionId}`, paymentOrderVersionId, result: 'APPROVED' };
await ask(`/payment-orders/${paymentOrderId}/audit-results`, approval, APPROVER_TOKEN);

// 4. Make the payment list, and download it once. Rooftally checks each bill again at both steps.
if (listFile !== undefined) {
  const path = `/payment-orders/${paymentOrderId}/payment-list`;
  await ask(path, { paymentOrderVersionId });
  await writeFile(listFile, (await send(`${path}?format=csv`)).body);
}
console.log(order.orderNo);
