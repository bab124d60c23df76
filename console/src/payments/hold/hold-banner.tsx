/** Says above every page that payments are on hold (HLD-3). */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { useMatch } from 'react-router';
import { showPaymentHoldOptions } from '../../api/client.ts';
import { LinkButton } from '../../parts/link-button.tsx';
import { useTexts } from '../../texts/language.ts';

const RELOAD_MS = 60_000;

export function HoldBanner() {
  const { paymentHold: words } = useTexts();
  const hold = useQuery({ ...showPaymentHoldOptions(), refetchInterval: RELOAD_MS }).data?.hold;
  const isOnItsPage = useMatch('/payment-hold') !== null;
  if (hold == null || isOnItsPage) return null;
  return (
    <Alert
      type="warning"
      showIcon
      style={{ maxWidth: 1320, margin: '0 auto 14px' }}
      title={`${words.onHold} · ${words.causes[hold.cause]}`}
      action={
        <LinkButton to="/payment-hold" size="small">
          {words.whatToDo}
        </LinkButton>
      }
    />
  );
}
