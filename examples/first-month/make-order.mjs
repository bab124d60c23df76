// The steps between the imports, through the operators' API: verify a partner's month, submit it as a payment order,
// and approve the order. Prints the order's number. It stops if a bill differs from ours, because a person must decide.
//
//   node make-order.mjs <address> <partner's code> <month>        with ROOFTALLY_ADMIN_TOKEN set

import { setTimeout as pause } from 'node:timers/promises';

const [address, orgCode, month] = process.argv.slice(2);
const DEADLINE_MS = 600_000;

async function ask(path, body) {
  const response = await fetch(`${address}/admin/api/v1${path}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers: { authorization: `Bearer ${process.env.ROOFTALLY_ADMIN_TOKEN}` },
    body: JSON.stringify(body),
  });
  const answer = await response.json();
  return response.ok ? answer : stop(`${path}: ${answer.detail}`);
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
const session = await ask('/payment-sessions', { partnerOrgId, months: [month], creatorUserId: 'example' });
await until(`/payment-sessions/${session.id}`, ({ missingSnapshots }) => missingSnapshots === 0);
await ask(`/payment-sessions/${session.id}/bills`, { months: [month] });
const { paymentOrderId, paymentOrderVersionId } = await ask(`/payment-sessions/${session.id}/submit`, {});

// 3. Approve the order. In the console, a second clerk does this.
const order = await until(
  `/payment-orders/${paymentOrderId}`,
  ({ auditStatus }) => auditStatus === 'PENDING',
);
const approval = { eventId: `approval-${paymentOrderVersionId}`, paymentOrderVersionId, result: 'APPROVED' };
await ask(`/payment-orders/${paymentOrderId}/audit-results`, approval);
console.log(order.orderNo);
