/** Decides what an answer to the question about a data gap means (HLD-10). */

export const DOWNLOAD_KINDS = ['PAYMENT_LIST', 'BANK_FILE'] as const;

export interface LastDownload {
  readonly kind: (typeof DOWNLOAD_KINDS)[number];
  readonly paymentOrderId: string;
  readonly orderNo: string;
  /** Null for a bank file. */
  readonly paymentOrderVersionId: string | null;
  /** Null for a payment list. */
  readonly batchNo: number | null;
  readonly amount: string;
  readonly downloadedBy: string;
  readonly time: string;
}

/** A bank file, or a payment list, which may be the part of one project company. */
export type ReceivedFile =
  | { readonly paymentOrderId: string; readonly batchNo: number }
  | { readonly paymentOrderVersionId: string; readonly projectCompanyId?: string | undefined };

/**
 * Whether an API client's last file, whose download Rooftally knows, shows that no download was lost. If somebody else
 * has downloaded a later file, the client cannot know what else that person has got. Its own later downloads do not
 * matter: parallel responses arrive in any order.
 *
 * @param received null if the client has never received a file
 */
export function speaksForAll(
  received: ReceivedFile | null,
  client: string,
  last: LastDownload | null,
): boolean {
  if (last === null) return true;
  if (received === null) return false;
  if (last.downloadedBy === client) return true;
  return 'batchNo' in received
    ? received.paymentOrderId === last.paymentOrderId && received.batchNo === last.batchNo
    : received.paymentOrderVersionId === last.paymentOrderVersionId;
}
