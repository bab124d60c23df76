/**
 * Approves payment orders for tests that are about something else: as a second party, who confirms whatever concerns the
 * order has. A test of concerns names them itself.
 */
import { sha256Hex } from '../../../src/domain/sha256.ts';
import { PROGRAM_TOKEN_PREFIX } from '../../../src/domain/users/program-token.ts';
import type { Db } from '../../../src/store/db.ts';
import { findOrder } from '../../../src/store/payments/orders/payment-orders.ts';
import { findProgramTokenByDigest, insertProgramToken } from '../../../src/store/users/program-tokens.ts';
import { until } from '../system/rooftally.ts';
import type { UnknownBody } from './answer-types.ts';
import type { ControlPlane } from './control-plane.ts';

/** The name under which the approvals are recorded. */
export const APPROVER = 'token:approver';
const TOKEN = `${PROGRAM_TOKEN_PREFIX}approver-of-the-tests`;

type Api = { readonly store: Db } & ({ readonly plane: ControlPlane } | { readonly url: string });
interface Reply {
  readonly status: number;
  readonly body: UnknownBody;
}

/** Creates the approver's token if the database lacks it. It belongs to no person. @returns the headers of a request */
export async function asApprover(db: Db) {
  const tokenDigest = sha256Hex(TOKEN);
  if ((await findProgramTokenByDigest(db, tokenDigest)) === null)
    await insertProgramToken(db, {
      name: 'approver',
      roles: ['viewer', 'clerk'],
      duty: null,
      userId: null,
      tokenDigest,
    }).catch(async (error) => {
      // Two approvals may begin at the same time.
      if ((await findProgramTokenByDigest(db, tokenDigest)) === null) throw error;
    });
  return { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' };
}

/** Repeats an approval that was refused for its concerns, and confirms them. A body with `confirmed` is sent once. */
export async function confirmingConcerns<Answer extends Reply>(
  body: object,
  send: (body: object) => Promise<Answer>,
): Promise<Answer> {
  const answer = await send(body);
  const isAsked = answer.body?.code === 'CONCERNS_CHANGED' && !('confirmed' in body);
  return isAsked ? send({ ...body, ...answer.body.toConfirm }) : answer;
}

/** Sends an approval or a rejection. @param order such as `/payment-orders/1` */
export async function sendDecision(api: Api, order: string, decision: object): Promise<Reply> {
  const [path, headers] = [`${order}/audit-results`, await asApprover(api.store)];
  return confirmingConcerns<Reply>(decision, async (body) => {
    if ('plane' in api) return api.plane.ask('POST', path, body, { headers });
    const init = { method: 'POST', headers, body: JSON.stringify(body) };
    const response = await fetch(`${api.url}/admin/api/v1${path}`, init);
    return { status: response.status, body: await response.json() };
  });
}

/** Like `sendDecision`, but throws unless it succeeds. @returns the answer's body */
export async function decideOrder(api: Api, order: string, decision: object): Promise<UnknownBody> {
  const { status, body } = await sendDecision(api, order, decision);
  if (status >= 300) throw new Error(`${order}/audit-results: ${status} ${JSON.stringify(body)}`);
  return body;
}

/** Waits until the workers have prepared a submitted order for its approval, and approves it. */
export async function approveSubmitted(
  api: Api,
  { paymentOrderId, paymentOrderVersionId }: Record<'paymentOrderId' | 'paymentOrderVersionId', string>,
): Promise<void> {
  const approval = {
    eventId: `approved-${paymentOrderVersionId}`,
    paymentOrderVersionId,
    result: 'APPROVED',
  };
  await until(
    'the order to await its approval',
    60_000,
    async () => (await findOrder(api.store, paymentOrderId))?.auditStatus === 'PENDING' || null,
  );
  await decideOrder(api, `/payment-orders/${paymentOrderId}`, approval);
}
