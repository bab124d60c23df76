/** Finds the published version of the payment order for which a result file is uploaded. */

import type { RowRefusal } from '../../../domain/imports/import.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../../../store/db.ts';
import { hasPaymentList } from '../../../store/payments/lists/sent-orders.ts';
import { findOrder, listVersions } from '../../../store/payments/orders/payment-orders.ts';
import { getPublishedTime } from '../../../store/payments/results/result-files.ts';
import { refuseUnapproved } from '../orders/second-person.ts';
import { noSuchOrder, refuse } from '../refusals.ts';

export interface PublishedOrder {
  readonly paymentOrderId: string;
  readonly orderNo: string;
  readonly partnerOrgId: string;
  readonly versionId: string;
  /** The versions that were published before, newest first. */
  readonly earlierVersionIds: readonly string[];
  /** ISO 8601. */
  readonly publishedTime: string;
  /**
   * Set if this version is not approved. Its rows are then refused with this reason, and only rows of earlier versions
   * are accepted.
   */
  readonly auditRefusal: RowRefusal | null;
}

/** @throws RefusedError `NO_SUCH_ORDER`, `ORDER_NOT_PUBLISHED`, `AUDIT_NOT_APPROVED` */
export async function getPublishedOrder(db: Db, paymentOrderId: string): Promise<PublishedOrder> {
  const order = await findOrder(db, paymentOrderId);
  if (order === null) throw noSuchOrder(paymentOrderId);
  const versions = await listVersions(db, paymentOrderId);
  const version = versions.find((one) => isCurrentVersion(order, one));
  if (version === undefined)
    throw refuse('ORDER_NOT_PUBLISHED', {
      en: `Payment order ${order.orderNo} is not published, so nothing of it can have been paid.`,
      zh: `付款单 ${order.orderNo} 尚未发布，不可能已有付款。`,
    });
  const { id, orderNo, partnerOrgId } = order;
  const publishedTime = await getPublishedTime(db, version.id);
  const earlierVersionIds = versions
    .filter((one) => one !== version && one.versionBuildStatus === 'PUBLISHED')
    .map((one) => one.id)
    .reverse();
  // The bank may have paid the withdrawn list of an earlier version. Those results must not wait for the approval of
  // this version, which may never come.
  const unapproved = refuseUnapproved(order);
  if (unapproved !== null && !(await hasPaymentList(db, earlierVersionIds))) throw unapproved;
  return {
    paymentOrderId: id,
    orderNo,
    partnerOrgId,
    versionId: version.id,
    earlierVersionIds,
    publishedTime,
    auditRefusal: unapproved && { code: unapproved.code, message: unapproved.detail },
  };
}
