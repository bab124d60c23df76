/** The two usual responses to differing bills, for the Today page (VER-30, VER-31). */
import { PreviewVerificationButton } from '../bulk/bulk-buttons.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { useTexts } from '../texts/language.ts';

/** Without paid bills, which our amount could turn into overpayments. */
const WAITING = {
  comparison: 'MISMATCHED',
  verification: 'NOT_VERIFIED',
  paymentStatus: 'NOT_VERIFIED',
} as const;

export function DifferenceActions() {
  const { verifying, differences } = useTexts();
  return (
    <>
      <PreviewVerificationButton
        type="link"
        size="small"
        choice={{ ...WAITING, side: 'PLATFORM' }}
        label={verifying.allBySide.PLATFORM}
      />
      <LinkButton type="link" size="small" to="/partner-differences">
        {differences.forPartners.title}
      </LinkButton>
    </>
  );
}
