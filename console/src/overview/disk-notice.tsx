/** Warns everybody that the server's disk is nearly full, because an admin may rarely sign in. */
import { useQuery } from '@tanstack/react-query';
import { describeDiskSpace, diskSpaceOf } from '../../../src/domain/disk-space.ts';
import { showDiskOptions } from '../api/client.ts';
import { ClosableNotice } from '../parts/closable-notice.tsx';
import { nowInShanghai } from '../shanghai-time.ts';
import { useLanguage } from '../texts/language.ts';

const REFRESH_MS = 60_000;

export function DiskNotice() {
  const { language } = useLanguage();
  const { data } = useQuery({ ...showDiskOptions(), refetchInterval: REFRESH_MS });
  if (!data?.isLow || data.freeBytes === null) return null;
  // A closed notice comes back when the free space has halved, and on the next day.
  const cause = `${Math.floor(Math.log2(data.freeBytes))} ${nowInShanghai().format('YYYY-MM-DD')}`;
  const title = describeDiskSpace(diskSpaceOf(data.freeBytes))[language];
  return <ClosableNotice name="disk" cause={cause} type="warning" title={title} />;
}
