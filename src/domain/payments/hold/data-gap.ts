/** The downloads that the question about a data gap and its answers name (HLD-10). */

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

/** A user or token that downloaded within so many days before a gap may have downloaded in it too. Some rent is paid once a year. */
export const RECENT_DOWNLOAD_DAYS = 400;
