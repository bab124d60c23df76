/** Checks whether a selection session may revise (change the bills of) an existing payment order (LCK-29). */

export interface ReviseSession {
  readonly mode: string;
  /** The order that the session was opened to revise. */
  readonly targetPaymentOrderId: string | null;
  readonly creatorUserId: string;
}

/** A revision is invalid unless its session belongs to this order and was opened by the order's creator. */
export function isInvalidRevise(submit: {
  readonly session: ReviseSession | null;
  readonly paymentOrderId: string;
  readonly orderCreateUserId: string;
}): boolean {
  const { session } = submit;
  return !(
    session !== null &&
    session.mode === 'REVISE' &&
    session.targetPaymentOrderId === submit.paymentOrderId &&
    session.creatorUserId === submit.orderCreateUserId
  );
}
