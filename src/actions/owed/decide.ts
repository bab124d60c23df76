/**
 * A clerk asks for decisions about owners' accounts, or to undo one. Nothing counts until a second person has approved
 * it; only letting an open item wait counts at once (OWE-6). The approval plans the decision again from the present books.
 *
 * Protected by: the guards of the platform stations.
 */

import { isDeepStrictEqual } from 'node:util';
import { inSteps } from '../../domain/in-steps.ts';
import { addMonths } from '../../domain/month.ts';
import { calculateAccounts } from '../../domain/owed/accounts.ts';
import {
  type DecisionRequest,
  OTHER_WAITS,
  type Plan,
  planDecision,
  planUndoing,
  type Refusal,
} from '../../domain/owed/plan-decision.ts';
import { listSettledMonths, type RoofBooks } from '../../domain/owed/roof-books.ts';
import { findUnaccepted, type Warning, type WarningCode } from '../../domain/owed/warning-words.ts';
import { listDecisionWarnings } from '../../domain/owed/warnings.ts';
import { SETTLEMENT_STATUS_WORDS } from '../../domain/payments/overpayments/overpayment-words.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import {
  decideIfPending,
  insertDecision,
  listDecisions,
  listDecisionsAt,
  markUndoneIfApproved,
  type NewDecision,
  type StoredDecision,
  writeDecidedWorth,
} from '../../store/owed/decisions.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { readAccountsState } from '../../store/owed/stale-stations.ts';
import type { Store } from '../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { afterDecision, beforeDecision } from '../ledger/after-change.ts';
import { refuseSamePerson } from '../users/second-person.ts';
import { planEnteredBills, planWithdrawal } from './enter-bills.ts';

const WAIT_MONTHS_MAX = 24;
/** A decision calculates its station several times, and pushes wait for the guards meanwhile. */
const STATIONS_PER_TRANSACTION = 20;

export interface AccountRequest extends DecisionRequest {
  readonly platformStationId: string;
  readonly reason: string;
}

export interface Approver {
  readonly name: string;
}

/** Each of many decisions is made or refused by itself. */
export type Outcome = { readonly decision: StoredDecision } | { readonly refusal: Refusal };

/** A request that already waits is kept once. @returns in the same order @throws RefusedError `ACCOUNTS_FILLING` */
export function requestDecisions(
  store: Store,
  requests: readonly AccountRequest[],
  actor: string,
): Promise<Outcome[]> {
  return inTransactions(store, 'request decisions', requests, async (tx, some) => {
    await requireFilled(tx);
    const known = await readRoofs(
      tx,
      some.map((one) => one.platformStationId),
    );
    await lockStations(
      tx,
      some.filter((one) => known.has(one.platformStationId)),
    );
    const outcomes: Outcome[] = [];
    for (const request of some) outcomes.push(await requestDecision(tx, request, actor));
    return outcomes;
  });
}

async function inTransactions<Item>(
  store: Store,
  name: 'request decisions' | 'decide on accounts',
  items: readonly Item[],
  work: (tx: Transaction, some: readonly Item[]) => Promise<Outcome[]>,
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const some of inSteps(items, STATIONS_PER_TRANSACTION))
    outcomes.push(...(await store.transaction(name, (tx) => work(tx, some))));
  return outcomes;
}

/** The caller holds the station's guard, and has called `requireFilled`. */
export async function requestDecision(
  tx: Transaction,
  request: AccountRequest,
  actor: string,
): Promise<Outcome> {
  const { platformStationId, month, ...asked } = request;
  const roof = await readRoof(tx, platformStationId);
  const account = roof && calculateAccounts(roof).accounts.find(({ ownerId }) => ownerId === request.ownerId);
  if (!roof || !account) return { refusal: NO_SUCH_ACCOUNT };
  const currentMonth = await readCurrentMonth(tx);
  const { kind, untilMonth: until } = request;
  if (until !== null && (until <= currentMonth || until > addMonths(currentMonth, WAIT_MONTHS_MAX)))
    return { refusal: UNTIL_MONTH_OUT_OF_RANGE };
  const plan = planDecision(roof, request, currentMonth);
  if ('code' in plan) return { refusal: plan };
  // The approval must cut the same bill, even if an older one asks for too much by then.
  const billYearMonth = kind === 'CUT' || kind === 'DIVIDE' ? plan.bills[0]!.month : month;
  const { householdName } = account;
  const terms = { ...asked, ...plan, platformStationId, billYearMonth, householdName };
  return saveRequest(tx, { ...terms, undoesDecisionId: null, requestedBy: actor });
}

/** @throws RefusedError `NO_SUCH_DECISION`, `DECISION_NOT_APPROVED`, `ORDER_RELIES`, `LATER_DECISION` */
export function requestUndoing(
  store: Store,
  id: string,
  reason: string,
  actor: string,
): Promise<StoredDecision> {
  return store.transaction('request undoing of decision', async (tx) => {
    const [original] = await lockDecisions(tx, [id]);
    if (original === undefined) throw noSuchDecision(id);
    const { id: _, status: __, createTime: ___, decidedBy, decidedTime, decisionReason, ...terms } = original;
    const request = { ...terms, undoesDecisionId: id, reason, requestedBy: actor };
    const withdrawal = await planWithdrawal(tx, original, { actor, reason });
    const plan = 'code' in withdrawal ? withdrawal : await planAgain(tx, request);
    const outcome = 'code' in plan ? { refusal: plan } : await saveRequest(tx, { ...request, ...plan });
    if ('refusal' in outcome)
      throw new RefusedError('conflict', outcome.refusal.code, outcome.refusal.message);
    return outcome.decision;
  });
}

const SAME_REQUEST = [
  'ownerId',
  'kind',
  'amount',
  'partReason',
  'billYearMonth',
  'untilMonth',
  'undoesDecisionId',
] as const;

async function saveRequest(tx: Transaction, terms: NewDecision): Promise<Outcome> {
  const standing = await listDecisionsAt(tx, [terms.platformStationId], ['PENDING', 'APPROVED']);
  const pending = standing.filter(({ status }) => status === 'PENDING');
  // Letting open items wait is approved at once, and a later wait replaces an earlier one.
  const lastWait = standing.findLast(({ kind, ownerId }) => kind === 'WAIT' && ownerId === terms.ownerId);
  const same = [pending, lastWait && isDeepStrictEqual(lastWait.parts, terms.parts) ? lastWait : []]
    .flat()
    .find((one) => SAME_REQUEST.every((name) => one[name] === terms[name]));
  if (same !== undefined) return { decision: same };
  // Otherwise the second of two requests for the same rent could be approved for rent that came up later.
  if (terms.kind !== 'WAIT' && pending.some(({ ownerId }) => ownerId === terms.ownerId))
    return { refusal: OTHER_WAITS };
  const id = await insertDecision(tx, terms);
  const action = terms.undoesDecisionId === null ? 'OWNER_DECISION_ASK' : 'OWNER_DECISION_UNDO';
  const decision = await audit(tx, id, action, terms.requestedBy, terms.reason);
  return terms.kind === 'WAIT' ? applyDecision(tx, decision, terms.requestedBy, null) : { decision };
}

/** @returns in the order of the ids @throws RefusedError `WARNINGS_NOT_ACCEPTED`; then nothing was approved */
export async function approveDecisions(
  store: Store,
  ids: readonly string[],
  reason: string | null,
  approver: Approver,
  accepted: readonly WarningCode[] = [],
): Promise<Outcome[]> {
  const refuseApprover = (decision: StoredDecision) =>
    refuseSamePerson('OWNER_DECISION', [decision.requestedBy], approver);
  const approvable = (await listDecisions(store, ids)).filter((one) => refuseApprover(one) === null);
  const unaccepted = await refuseUnaccepted(store, approvable, accepted);
  if (unaccepted !== null) throw unaccepted;
  return decideEach(store, 'APPROVED', ids, async (tx, decision) => {
    // A warning may have come up before the guard was taken.
    const refused = refuseApprover(decision) ?? (await refuseUnaccepted(tx, [decision], accepted));
    if (refused !== null) return { refusal: { code: refused.code, message: refused.detail } };
    return applyDecision(tx, decision, approver.name, reason);
  });
}

/** By the decision's id. Only a decision that waits, and undoes no other, has warnings (OWE-18). */
export async function readDecisionWarnings(
  db: Db,
  decisions: readonly StoredDecision[],
): Promise<Map<string, Warning[]>> {
  const waiting = decisions.filter((one) => one.status === 'PENDING' && one.undoesDecisionId === null);
  const roofs = await readRoofs(
    db,
    waiting.map((one) => one.platformStationId),
  );
  return new Map(
    waiting.map((one) => {
      const roof = roofs.get(one.platformStationId);
      return [one.id, roof === undefined ? [] : listDecisionWarnings(roof, one)];
    }),
  );
}

async function refuseUnaccepted(
  db: Db,
  decisions: readonly StoredDecision[],
  accepted: readonly WarningCode[],
): Promise<RefusedError | null> {
  const warned = [...(await readDecisionWarnings(db, decisions))].filter(([, some]) => some.length > 0);
  const warnings = warned.flatMap(([, some]) => some);
  const unaccepted = findUnaccepted(warnings, accepted);
  const warnedIds = warned.map(([id]) => id);
  return (
    unaccepted && unconfirmed('WARNINGS_NOT_ACCEPTED', unaccepted.text, unaccepted.answer, { warnedIds })
  );
}

/** The person who asked may reject a request too, to withdraw it. */
export function rejectDecisions(store: Store, ids: readonly string[], reason: string, actor: string) {
  return decideEach(store, 'REJECTED', ids, async (tx, { id, parts, bills }) => {
    await decideIfPending(tx, id, {
      status: 'REJECTED',
      decidedBy: actor,
      decisionReason: reason,
      parts,
      bills,
    });
    return { decision: await audit(tx, id, 'OWNER_DECISION_REJECT', actor, reason) };
  });
}

/** Repeating a verdict changes nothing. @returns in the order of the ids */
function decideEach(
  store: Store,
  status: 'APPROVED' | 'REJECTED',
  ids: readonly string[],
  decide: (tx: Transaction, decision: StoredDecision) => Promise<Outcome>,
): Promise<Outcome[]> {
  return inTransactions(store, 'decide on accounts', ids, async (tx, some) => {
    const outcomes = new Map<string, Outcome>();
    for (const decision of await lockDecisions(tx, some)) {
      const earlier = decision.status === status ? { decision } : { refusal: alreadyDecided(decision) };
      outcomes.set(decision.id, decision.status === 'PENDING' ? await decide(tx, decision) : earlier);
    }
    return some.map(
      (id) =>
        outcomes.get(id) ?? { refusal: { code: 'NO_SUCH_DECISION', message: noSuchDecision(id).detail } },
    );
  });
}

/** Approves a waiting decision. The caller holds the station's guard, and has checked that the approver is another person. */
export async function applyDecision(
  tx: Transaction,
  decision: StoredDecision,
  decidedBy: string,
  decisionReason: string | null,
): Promise<Outcome> {
  const { id, platformStationId, undoesDecisionId } = decision;
  if (decision.kind !== 'WAIT') await beforeDecision(tx, decision);
  const plan = await planAgain(tx, decision);
  if ('code' in plan) return { refusal: plan };
  await using pushes = new AsyncDisposableStack();
  const writes =
    undoesDecisionId === null
      ? await planEnteredBills(tx, { ...decision, ...plan }, pushes)
      : await planWithdrawal(
          tx,
          { ...decision, id: undoesDecisionId },
          { actor: decidedBy, reason: decision.reason },
        );
  if ('code' in writes) return { refusal: writes };
  for (const write of writes) await write();
  await decideIfPending(tx, id, {
    parts: plan.parts,
    bills: plan.bills,
    status: 'APPROVED',
    decidedBy,
    decisionReason,
  });
  if (undoesDecisionId !== null) await markUndoneIfApproved(tx, undoesDecisionId);
  for (const bill of plan.bills) await writeDecidedWorth(tx, bill);
  await afterDecision(
    tx,
    [decision],
    [...plan.bills, ...listSettledMonths({ ...decision, ...plan })].map(({ partnerOrgId, month }) => ({
      partnerOrgId,
      platformStationId,
      billYearMonth: month,
    })),
  );
  if (decision.kind === 'WAIT') return { decision: (await listDecisions(tx, [id]))[0]! };
  return { decision: await audit(tx, id, 'OWNER_DECISION_APPROVE', decidedBy, decisionReason) };
}

async function planAgain(
  tx: Transaction,
  decision: NewDecision,
): Promise<Pick<Plan, 'parts' | 'bills'> | Refusal> {
  const roof = await readRoof(tx, decision.platformStationId);
  if (roof === undefined) return NO_SUCH_ACCOUNT;
  if (decision.undoesDecisionId === null)
    return planDecision(roof, { ...decision, month: decision.billYearMonth }, await readCurrentMonth(tx));
  const [original] = await listDecisions(tx, [decision.undoesDecisionId]);
  if (original!.status !== 'APPROVED' || original!.undoesDecisionId !== null) return NOT_APPROVED;
  const bills = planUndoing(roof, original!);
  return 'code' in bills ? bills : { parts: original!.parts, bills };
}

/** @throws RefusedError `ACCOUNTS_FILLING` */
export async function requireFilled(tx: Transaction): Promise<void> {
  if (!(await readAccountsState(tx)).isFilling) return;
  throw new RefusedError('conflict', 'ACCOUNTS_FILLING', {
    en: 'The owners’ accounts are still being calculated after the upgrade. Decide when that has ended.',
    zh: '升级后的户主账目仍在计算中，请在计算完成后再处理。',
  });
}

async function readRoof(tx: Transaction, platformStationId: string): Promise<RoofBooks | undefined> {
  return (await readRoofs(tx, [platformStationId])).get(platformStationId);
}

function lockStations(tx: Transaction, of: readonly { readonly platformStationId: string }[]): Promise<void> {
  return lockGuards(
    tx,
    of.map(({ platformStationId }) => ({ key: platformStationGuard(platformStationId) })),
  );
}

async function lockDecisions(tx: Transaction, ids: readonly string[]): Promise<StoredDecision[]> {
  await lockStations(tx, await listDecisions(tx, ids));
  return listDecisions(tx, ids);
}

async function audit(
  tx: Transaction,
  id: string,
  action: `OWNER_DECISION_${'ASK' | 'UNDO' | 'APPROVE' | 'REJECT'}`,
  actor: string,
  reason: string | null,
): Promise<StoredDecision> {
  const decision = (await listDecisions(tx, [id]))[0]!;
  const { platformStationId: target, kind: decidedAs, amount, untilMonth, undoesDecisionId } = decision;
  const after = {
    decisionId: id,
    decidedAs,
    amount,
    ...(untilMonth !== null && { untilMonth }),
    ...(undoesDecisionId !== null && { undoing: true }),
  };
  await recordOperation(tx, { actor, action, target, before: null, after, reason });
  return decision;
}

export function noSuchDecision(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_DECISION', {
    en: `There is no decision ${id.slice(0, 40)}.`,
    zh: `处理 ${id.slice(0, 40)} 不存在。`,
  });
}

function alreadyDecided({ status }: StoredDecision): Refusal {
  const { en, zh } = SETTLEMENT_STATUS_WORDS[status];
  const message = { en: `This decision is already ${en.toLowerCase()}.`, zh: `此项处理${zh}，不能再操作。` };
  return { code: 'ALREADY_DECIDED', message };
}

const NO_SUCH_ACCOUNT: Refusal = {
  code: 'NO_SUCH_ACCOUNT',
  message: { en: 'This owner has no account at this station.', zh: '该电站没有此户主的账目。' },
};
const UNTIL_MONTH_OUT_OF_RANGE: Refusal = {
  code: 'UNTIL_MONTH_OUT_OF_RANGE',
  message: {
    en: `Choose a future month, at most ${WAIT_MONTHS_MAX} months ahead.`,
    zh: `请选择本月之后、${WAIT_MONTHS_MAX} 个月以内的月份。`,
  },
};
const NOT_APPROVED: Refusal = {
  code: 'DECISION_NOT_APPROVED',
  message: {
    en: 'Only an approved decision can be undone, and only once.',
    zh: '只有已批准的处理可以撤销，且只能撤销一次。',
  },
};
