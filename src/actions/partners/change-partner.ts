/**
 * Pauses a partner or changes its settings. Fields that are not given keep their values.
 *
 * A cap is the partner's number of slots at a stage. If it is lowered, workers in the surplus slots finish their work
 * in progress (ENG-5).
 *
 * The payment flow says whether we pay the partner's bills. A new flow changes what is payable, so a refresh of all
 * accounts is requested in the same transaction (DIF-6). Resetting the flow to undecided (null) requests no refresh;
 * the next decision does. A new basis, cycle or rounding allowance requests such a refresh too (AMT-2, AMT-3, AMT-11).
 */

import {
  type BasisChange,
  basisTermsOf,
  isPaidAhead,
  type PaymentBasis,
  type PaymentCycle,
  withBasisChange,
} from '../../domain/ledger/payment-terms.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import type { Engine } from '../../engine/engine.ts';
import { ensureSlots } from '../../engine/ensure-slots.ts';
import { wakeDueWork } from '../../engine/wake-due-work.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { Partner } from '../../store/entities/partner.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { recheckPlansOfPartner } from '../../store/rent-plans/rent-plans.ts';
import { changePause } from '../../store/tasks/pauses.ts';
import type { Transaction } from '../../store/transaction.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { requestFullRefresh } from '../ledger/request-full-refresh.ts';
import { planBasisChange, type WantedBasis } from './change-basis.ts';
import { requireConfirmedFlow, type SeenFlowChange } from './confirm-flow-change.ts';

/** Null resets a cap to the stage's default. */
type GivenCaps = Readonly<Partial<Record<StageName, number | null>>>;

export interface PartnerChange extends Omit<WantedBasis, 'paymentBasis'>, SeenFlowChange {
  readonly paymentBasis?: PaymentBasis | undefined;
  readonly paymentCycle?: PaymentCycle | null | undefined;
  readonly roundingAllowance?: string | undefined;
  readonly paused?: boolean | undefined;
  readonly caps?: GivenCaps | undefined;
  readonly paymentFlow?: Partner['paymentFlow'] | undefined;
  readonly tolerance?: string | undefined;
  readonly keepsVerdicts?: boolean | undefined;
  readonly comparesDeductions?: boolean | undefined;
  readonly paysToPayees?: boolean | undefined;
  readonly autoVerifyUpTo?: string | null | undefined;
  readonly actor: string;
  readonly reason: string | null;
}

/** @throws RefusedError if there is no such partner, or if a new flow or basis is not confirmed */
export async function changePartner(
  engine: Engine,
  partnerOrgId: string,
  change: PartnerChange,
): Promise<void> {
  // Planning reads all the partner's bills. Its pushes must not wait for that, so the row is not locked yet.
  const basis = await planIfNew(engine.store, partnerOrgId, change);
  await checkFlowIfNew(engine.store, partnerOrgId, change);
  await engine.store.transaction('change partner', (tx) => apply(tx, partnerOrgId, change, basis));
  if (change.paused === false) await wakeDueWork(engine, (slot) => slot.partnerOrgId === partnerOrgId);
}

/** Null if the basis stays. So a program may send the present basis with each change. */
async function planIfNew(db: Db, partnerOrgId: string, change: PartnerChange): Promise<BasisChange | null> {
  const { paymentBasis, paymentBasisFrom } = change;
  const partner = paymentBasis === undefined ? null : await findPartner(db, partnerOrgId);
  if (paymentBasis === undefined || partner === null) return null;
  const now = basisTermsOf(partner.basisChanges);
  const isSame =
    paymentBasis === now.paymentBasis && (paymentBasisFrom ?? now.paymentBasisFrom) === now.paymentBasisFrom;
  return isSame ? null : planBasisChange(db, partnerOrgId, { ...change, paymentBasis });
}

async function checkFlowIfNew(db: Db, partnerOrgId: string, change: PartnerChange): Promise<void> {
  const { paymentFlow } = change;
  if (paymentFlow === undefined) return;
  const partner = await findPartner(db, partnerOrgId);
  if (partner !== null && partner.paymentFlow !== paymentFlow)
    await requireConfirmedFlow(db, partnerOrgId, paymentFlow, change);
}

async function apply(
  tx: Transaction,
  partnerOrgId: string,
  change: PartnerChange,
  basis: BasisChange | null,
): Promise<void> {
  const partner = await tx.lock(Partner, partnerOrgId);
  if (partner === null) throw noSuchPartner(partnerOrgId);
  const before = settingsOf(partner);
  if (change.caps !== undefined) partner.changeCaps(mergeCaps(before.caps, change.caps));
  if (change.paymentFlow !== undefined) partner.paymentFlow = change.paymentFlow;
  if (change.tolerance !== undefined) partner.tolerance = change.tolerance;
  if (change.keepsVerdicts !== undefined) partner.keepsVerdicts = change.keepsVerdicts ? 1 : 0;
  if (change.comparesDeductions !== undefined) partner.comparesDeductions = Number(change.comparesDeductions);
  if (change.paysToPayees !== undefined) partner.paysToPayees = change.paysToPayees ? 1 : 0;
  if (change.autoVerifyUpTo !== undefined) partner.autoVerifyUpTo = change.autoVerifyUpTo;
  if (change.roundingAllowance !== undefined) partner.roundingAllowance = change.roundingAllowance;
  const { actor, reason, paymentCycle = partner.paymentCycle } = change;
  const changesTerms = basis !== null || paymentCycle !== partner.paymentCycle;
  if (changesTerms) {
    const bases = basis === null ? partner.basisChanges : withBasisChange(partner.basisChanges, basis);
    const currentMonth = shanghaiMonth(await readMonthTimeMs(tx));
    partner.changeTerms(bases, paymentCycle, currentMonth);
    if (isPaidAhead(paymentCycle)) await recheckPlansOfPartner(tx, partnerOrgId, currentMonth);
  }
  if (change.paused !== undefined) changePause(partner, { paused: change.paused, actor, reason });
  const after = settingsOf(partner);
  if (change.caps !== undefined) await ensureSlots(tx, partnerOrgId, after.caps);
  await recordOperation(tx, { actor, action: 'PARTNER_CHANGE', target: partnerOrgId, before, after, reason });
  const changesFlow = after.paymentFlow !== before.paymentFlow;
  const changesAllowance = after.roundingAllowance !== before.roundingAllowance;
  if (after.paymentFlow === null || !(changesFlow || changesTerms || changesAllowance)) return;
  const cause = changesFlow
    ? `The payment flow is ${after.paymentFlow}, it was ${before.paymentFlow ?? 'not decided'}`
    : 'The terms of payment have changed';
  await requestFullRefresh(tx, { partnerOrgId, cutOffMonth: null, actor, reason: cause });
}

/** Stages that are not given keep their caps. */
export function mergeCaps(before: Partial<Record<StageName, number>>, given: GivenCaps) {
  const merged: Partial<Record<StageName, number>> = { ...before };
  for (const [stage, cap] of Object.entries(given) as [StageName, number | null][]) {
    if (cap === null) delete merged[stage];
    else merged[stage] = cap;
  }
  return merged;
}

/** The settings as the audit stores them. */
function settingsOf(partner: Partner) {
  const { paused, caps, paymentFlow, tolerance, keepsVerdicts, autoVerifyUpTo, paymentCycle } = partner;
  return {
    paused: paused === 1,
    caps: caps ?? {},
    paymentFlow,
    tolerance,
    keepsVerdicts: keepsVerdicts === 1,
    autoVerifyUpTo,
    ...basisTermsOf(partner.basisChanges),
    paymentCycle,
    roundingAllowance: partner.roundingAllowance,
    comparesDeductions: partner.comparesDeductions === 1,
    paysToPayees: partner.paysToPayees === 1,
  };
}
