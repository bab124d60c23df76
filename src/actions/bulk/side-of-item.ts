/** Whose amount a bulk verification pays for one of its bills (VER-20, VER-33). */
import type { Side } from '../../domain/ledger/difference.ts';
import { type ExcessMeaning, hasLargeExcess } from '../../domain/ledger/large-excess.ts';
import type { VerifiableBill } from '../../store/ledger/verifications.ts';

export interface SideChoice {
  readonly side?: Side | undefined;
  readonly largeExcess?: ExcessMeaning | null | undefined;
}

/** A bill that was rejected before stays left out, because the clerk was not asked about it (VER-11). */
export function sideOfItem({ side, largeExcess }: SideChoice, bill?: VerifiableBill): Side | undefined {
  const includesOtherMonths =
    largeExcess === 'OTHER_MONTHS' && bill?.rejectedBy === null && hasLargeExcess(bill);
  return includesOtherMonths ? 'PLATFORM' : side;
}
