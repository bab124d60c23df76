import { Link } from 'react-router';
import type { Holder } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { orderPath } from '../../links.ts';
import { useTexts } from '../../texts/language.ts';

/** The payment order that holds a bill now, who is responsible for it, and since when. */
export function HolderText({ heldBy }: { heldBy: Holder | null }) {
  const { payments } = useTexts();
  const formats = useFormats();
  if (heldBy === null) return '–';
  const { paymentOrderId, orderNo, creatorUserId, since } = heldBy;
  return (
    <div>
      <Link to={orderPath(paymentOrderId)}>{orderNo ?? paymentOrderId}</Link>
      <div className="soft">{payments.holder(creatorUserId ?? '–', formats.time(since))}</div>
    </div>
  );
}
