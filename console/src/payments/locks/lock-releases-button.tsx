/** For operators: a button beside a released bill lock that answers "Who released this lock, and why?". */
import { useQuery } from '@tanstack/react-query';
import { Button, Popover } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { type BillLockRelease, listLockReleasesOptions } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { orderHistoryPath } from '../../links.ts';
import { Loaded } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';

/** Names the lock: by a bill of a payment order, or by a platform station and a month. */
type Lock =
  { readonly orderBillId: string } | { readonly platformStationId: string; readonly billYearMonth: string };

export function LockReleasesButton({ lock }: { lock: Lock }) {
  const { audit: words } = useTexts();
  const [open, setOpen] = useState(false);
  if (!useHasRole('operator')) return null;
  return (
    <Popover
      open={open}
      onOpenChange={setOpen}
      trigger="click"
      title={words.releaseQuestion}
      content={<Releases lock={lock} />}
      destroyOnHidden
    >
      <Button type="link" size="small" aria-expanded={open}>
        {'orderBillId' in lock ? words.releaseQuestion : words.releaseEarlier}
      </Button>
    </Popover>
  );
}

function Releases({ lock }: { lock: Lock }) {
  const { audit: words } = useTexts();
  const query = useQuery(listLockReleasesOptions({ query: lock }));
  return (
    <div role="status" style={{ maxWidth: 380 }}>
      <Loaded query={query}>
        {({ items }) =>
          items.length === 0
            ? words.notReleased
            : items.map((release) => <Release key={release.lockId} release={release} />)
        }
      </Loaded>
    </div>
  );
}

/** If the release is `automatic`, a task has requested it, and `releasedBy` is the person who started the submit. */
function Release({ release }: { release: BillLockRelease }) {
  const { audit: words, releaseReason } = useTexts();
  const formats = useFormats();
  const { releasedBy, releaseTime, automatic, note, orderNo, paymentOrderId } = release;
  const time = releaseTime === null ? '–' : formats.time(releaseTime);
  const who = releasedBy === null ? null : words.actorName(releasedBy);
  return (
    <div className="note">
      <div>
        {who === null
          ? words.releasedUnknown(time)
          : automatic
            ? words.releasedAfterSubmit(who, time)
            : words.releasedBy(who, time)}
      </div>
      {release.releaseReason === null ? null : (
        <div>{words.releaseReason(releaseReason(release.releaseReason))}</div>
      )}
      {note === null ? null : <div>{words.releaseNote(note)}</div>}
      <Link to={orderHistoryPath(paymentOrderId)}>
        {words.orderHistory} ({orderNo ?? paymentOrderId})
      </Link>
    </div>
  );
}
