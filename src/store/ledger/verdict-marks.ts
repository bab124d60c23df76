/**
 * Adds to the rows of a list what a clerk must know about a bill beside its verdict: an earlier rejection, an automatic
 * verification, and the approval of a held bill. A list selects `verdictMarkColumns` and passes each row
 * to `withVerdictMarks`.
 */
import type { ApprovedFigures, ProposalApproval } from '../../domain/ledger/earned-sums.ts';
import type { Rejecter } from '../../domain/ledger/verification.ts';
import { PartnerBill } from '../entities/income.ts';
import { isoInstant } from '../instant.ts';
import { alias, type Picked, pick } from '../statement.ts';

const bills = alias(PartnerBill);

const NAMES = [
  'verifiedByRule',
  'rejectedBy',
  'rejectedTime',
  'rejectedReason',
  'preRentApprovedBy',
  'preRentApprovedTime',
  'preRentApprovedReason',
  'proposalApproval',
] as const;
type MarkColumns = Picked<typeof bills, (typeof NAMES)[number]>;

export function verdictMarkColumns(bill: typeof bills) {
  return pick(bill, ...NAMES);
}

export interface VerdictMarks {
  readonly verifiedByRule: boolean;
  readonly rejectedBefore: {
    readonly by: Rejecter;
    readonly at: string;
    readonly reason: string | null;
  } | null;
  readonly preRentApproval: { readonly by: string; readonly at: string; readonly reason: string } | null;
  readonly proposalApproval: Omit<ProposalApproval, keyof ApprovedFigures | 'kept' | 'isEnded'> | null;
}

export function withVerdictMarks<Row extends MarkColumns & { readonly paymentStatus: string }>(
  row: Row,
): Omit<Row, keyof MarkColumns> & VerdictMarks {
  const { verifiedByRule, rejectedBy, rejectedTime, rejectedReason, ...withApproval } = row;
  const { preRentApprovedBy, preRentApprovedTime, preRentApprovedReason, proposalApproval, ...rest } =
    withApproval;
  // A bill that is held again has an approval that no longer covers the station's totals (VER-16).
  const isApproved = preRentApprovedBy !== null && row.paymentStatus !== 'PRE_RENT_FAILED';
  return {
    ...(rest as Omit<Row, keyof MarkColumns>),
    verifiedByRule: verifiedByRule === 1,
    rejectedBefore:
      rejectedBy === null ? null : { by: rejectedBy, at: isoInstant(rejectedTime!), reason: rejectedReason },
    preRentApproval: isApproved
      ? { by: preRentApprovedBy, at: isoInstant(preRentApprovedTime!), reason: preRentApprovedReason! }
      : null,
    proposalApproval: shownApprovalOf(proposalApproval),
  };
}

export function shownApprovalOf(
  stored: ProposalApproval | null | undefined,
): VerdictMarks['proposalApproval'] {
  return stored && !stored.isEnded ? withoutFigures(stored) : null;
}

export function withoutFigures({ by, at, reason, excess, keepsExcess }: ProposalApproval) {
  return { by, at, reason, excess, keepsExcess };
}
