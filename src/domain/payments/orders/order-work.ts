/** Divides an order that has its payment list among the steps in which its transfers wait (INB-4). */
import { moneyText, sumOf } from '../../money.ts';
import type { NextErrand, OrderErrand } from './order-step.ts';

/** One file for the bank. */
export interface FileSum {
  /** Of the transfers without a result. */
  readonly amount: string;
  readonly isDownloaded: boolean;
  readonly isWithdrawn: boolean;
}

export interface OrderWork extends NextErrand {
  readonly amount: string | null;
}

/** An order that waits for one of these has a payment list that is finished and not withdrawn. */
export const ERRANDS_OF_FILES: readonly OrderErrand[] = [
  'CONFIRM_WITHDRAWAL',
  'DOWNLOAD_FILES',
  'RECORD_RESULTS',
];

/** @returns the order's next errand, and each other errand for which money waits */
export function divideOrder(next: NextErrand, files: readonly FileSum[]): OrderWork[] {
  const errandOf = ({ isWithdrawn, isDownloaded }: FileSum): OrderErrand => {
    if (isWithdrawn) return 'CONFIRM_WITHDRAWAL';
    // An order that waits only for results may have reached the bank without a download.
    return isDownloaded || next.errand === 'RECORD_RESULTS' ? 'RECORD_RESULTS' : 'DOWNLOAD_FILES';
  };
  return ERRANDS_OF_FILES.flatMap((errand) => {
    const sum = sumOf(files.filter((file) => errandOf(file) === errand).map((file) => file.amount));
    if (errand === next.errand) return { ...next, amount: moneyText(sum) };
    return sum.isZero() ? [] : { errand, people: [], except: [], amount: moneyText(sum) };
  });
}
