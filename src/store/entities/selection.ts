/**
 * Selection sessions, in which a clerk chooses the bills of a payment order (DEC-10, DEC-11). `payment.ts` explains the
 * classes of `…Table` definitions.
 */

import { p } from '@mikro-orm/core';
import {
  isClosedOut,
  type SessionMode,
  type SessionStatus,
  takesSelection,
} from '../../domain/payments/orders/payment-submit.ts';
import { assert } from '../../errors/errors.ts';
import { createdAt, flag, id, instant, month, stateVersion, text } from './columns.ts';
import { defineTable } from './define-table.ts';
import type { PaymentOrderVersion } from './payment.ts';

/** A clerk's selection of bills for an order, until it is submitted. `SessionStatus` lists its states (DEC-10). */
export const SelectionSessionTable = defineTable({
  name: 'SelectionSession',
  tableName: 'selection_session',
  uniques: [
    { name: 'uk_session_revise_key', properties: ['activeReviseKey'] },
    { name: 'uk_session_scope_key', properties: ['activeScopeKey'] },
  ],
  indexes: [
    { name: 'idx_session_partner', properties: ['partnerOrgId', 'id'] },
    { name: 'idx_session_invalidated', properties: ['status', 'invalidatedFlag', 'id'] },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    /** NEW or REVISE (PAY-1). */
    mode: text(8).$type<SessionMode>(),
    status: text(24).$type<SessionStatus>(),
    /** Null in a NEW session until its first submit. */
    targetPaymentOrderId: id().strictNullable(),
    creatorUserId: text(64),
    months: p.json<readonly string[]>(),
    /** Only bills of these project companies can be selected. Null: of all (PAY-19). */
    projectCompanyIds: p.json<readonly string[]>().nullable(),
    /** The version of the current or last submit. */
    activeSubmitId: id().strictNullable(),
    /**
     * Both keys are unique and are set only in an open REVISE session. So an order is revised by one session at a time.
     */
    activeReviseKey: text(80).strictNullable(),
    activeScopeKey: text(120).strictNullable(),
    /** 1: a lock release has ended the session's submit, and the session cannot be submitted again. */
    invalidatedFlag: flag(),
    invalidatedReason: text(64).strictNullable(),
    failurePhase: text(80).strictNullable(),
    failureReason: text(1000).strictNullable(),
    stateVersion: stateVersion(),
    workerId: text(80).strictNullable(),
    /** The time of the last activity. */
    heartbeatTime: instant().strictNullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});

export class SelectionSession extends SelectionSessionTable.class {
  declare lockedTime: Date;

  /** Only an open selection can be submitted (PAY-2). */
  startSubmit(version: PaymentOrderVersion): void {
    const isOpen = takesSelection(this.status) && this.invalidatedFlag === 0;
    assert(isOpen, `session ${this.id} takes no submit: it is ${this.status}`);
    this.status = 'SUBMITTING';
    this.targetPaymentOrderId = version.paymentOrderId;
    this.activeSubmitId = version.id;
    this.failurePhase = null;
    this.failureReason = null;
    this.heartbeatTime = this.lockedTime;
  }

  /** Called when the submit of this version reaches its next step. */
  move(version: PaymentOrderVersion, from: SessionStatus, to: SessionStatus): void {
    this.requireSubmit(version, [from]);
    this.status = to;
    if (to === 'PUBLISHED') this.clearReviseKeys();
    this.heartbeatTime = this.lockedTime;
  }

  /** `activeSubmitId` stays, until the release of the bill locks clears it (LCK-19) or the next submit replaces it. */
  failSubmit(version: PaymentOrderVersion, phase: string, reason: string): void {
    this.requireSubmit(version, ['SUBMITTING', 'PUBLISHING']);
    this.status = 'SUBMIT_FAILED';
    this.failurePhase = phase.slice(0, 80);
    this.failureReason = reason.slice(0, 1000);
    this.heartbeatTime = this.lockedTime;
  }

  /** A session can be cancelled until its version is published (PAY-7, SES-1). */
  cancel(): void {
    const isOpen =
      takesSelection(this.status) || this.status === 'SUBMITTING' || this.status === 'PUBLISHING';
    assert(isOpen, `session ${this.id} cannot be cancelled: it is ${this.status}`);
    this.status = 'CANCELLED';
    this.clearReviseKeys();
    this.heartbeatTime = this.lockedTime;
  }

  /** Called when bills were selected or removed. */
  changeSelection(): void {
    this.heartbeatTime = this.lockedTime;
  }

  /**
   * Cancels a session whose failed submit was cleared by `detachSubmit` ("closed out", SES-1).
   * @returns false if it was not, or if the session's `stateVersion` is no longer `seenVersion`
   */
  cancelIfClosedOut(seenVersion: number): boolean {
    if (this.stateVersion !== seenVersion || !isClosedOut(this)) return false;
    this.cancel();
    return true;
  }

  /** Whether the submit of this version is the one that failed. */
  hasFailedSubmitOf(version: PaymentOrderVersion): boolean {
    return this.status === 'SUBMIT_FAILED' && this.activeSubmitId === version.id;
  }

  /** Clears the failed submit (LCK-19). Status and revise key stay until the session is cancelled (SES-1). */
  detachSubmit(reason: string, phase: string): void {
    this.activeSubmitId = null;
    this.invalidate(reason, phase);
  }

  /**
   * Called when a lock release finds that the submit was published (LCK-20). `activeSubmitId` and the keys stay.
   * @param isPublished the submit's version is the order's published one, so the session's status catches up
   */
  markPublishIncident(reason: string, phase: string, isPublished: boolean): void {
    const looksUnpublished =
      this.status === 'SUBMITTING' || this.status === 'SUBMIT_FAILED' || this.status === 'PUBLISHING';
    if (isPublished && looksUnpublished) this.status = 'PUBLISHED_LOCK_SYNCING';
    this.invalidate(reason, phase);
    this.heartbeatTime = this.lockedTime;
  }

  private invalidate(reason: string, phase: string): void {
    this.invalidatedFlag = 1;
    this.invalidatedReason = reason;
    this.failurePhase = phase;
  }

  private requireSubmit(version: PaymentOrderVersion, statuses: readonly SessionStatus[]): void {
    const isCurrentSubmit = this.activeSubmitId === version.id && statuses.includes(this.status);
    assert(
      isCurrentSubmit,
      `session ${this.id} is ${this.status}, and not at the submit of version ${version.id}`,
    );
  }

  /** Afterwards, the order can be revised in another session. */
  private clearReviseKeys(): void {
    this.activeReviseKey = null;
    this.activeScopeKey = null;
  }
}
SelectionSessionTable.setClass(SelectionSession);

/** A selected bill: one month of a platform station. `named`: it was selected by itself, not by a filter (DEC-11). */
export const SelectionSessionBill = defineTable({
  name: 'SelectionSessionBill',
  tableName: 'selection_session_bill',
  indexes: [
    { name: 'idx_session_bill_station', properties: ['platformStationId'] },
    { name: 'idx_session_bill_partner_bill', properties: ['sessionId', 'partnerBillId'] },
  ],
  properties: {
    sessionId: id().primary(),
    platformStationId: id().primary(),
    billYearMonth: month().primary(),
    partnerBillId: id(),
    named: flag(),
    /** Why a submit left the bill out. Null while the bill is selected. */
    dropReason: text(40).nullable(),
  },
});
