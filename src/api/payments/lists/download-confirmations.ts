/** The query parameters that confirm the download of a payment list, a batch or a ZIP (TRF-3, OBS-4). */

import type { DownloadConfirmation } from '../../../actions/payments/lists/confirm-download.ts';
import { confirms } from '../../confirmations.ts';
import { type FilterValues, filter } from '../../filters.ts';

export const DOWNLOAD_CONFIRMATIONS = {
  again: confirms(
    ['MAY_BE_AT_BANK'],
    filter.flag('True: download although the bank may have the file already.'),
  ),
  despite: confirms(
    ['PAYMENT_STOPPED', 'BILLS_BLOCKED'],
    filter.text(
      'Download although the file has bills that must not be paid now. Names each reason with its number of bills, as the refusal’s `toConfirm` does: PAYMENT_STOPPED:3,ABOVE_PLAN:1.',
    ),
  ),
};

export function confirmationOf({
  again,
  despite,
}: FilterValues<typeof DOWNLOAD_CONFIRMATIONS>): DownloadConfirmation {
  return { isAgain: again === true, despite: despite?.split(',') ?? [] };
}
