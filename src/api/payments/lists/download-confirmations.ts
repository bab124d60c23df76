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
      'Download although the file has bills that must not be paid now. Take it from the refusal’s `toConfirm`. It names each reason with the number and a digest of its bills: PAYMENT_STOPPED:3:9f2c41d7b05e.',
    ),
  ),
};

export function confirmationOf({
  again,
  despite,
}: FilterValues<typeof DOWNLOAD_CONFIRMATIONS>): DownloadConfirmation {
  return { isAgain: again === true, despite: despite?.split(',') ?? [] };
}
