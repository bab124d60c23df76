/** Warns everybody that the server's disk is nearly full, because an admin may rarely sign in. */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { describeDiskSpace, diskSpaceOf } from '../../../src/domain/disk-space.ts';
import { showDiskOptions } from '../api/client.ts';
import { useLanguage } from '../texts/language.ts';

const REFRESH_MS = 60_000;

export function DiskNotice() {
  const { language } = useLanguage();
  const { data } = useQuery({ ...showDiskOptions(), refetchInterval: REFRESH_MS });
  if (!data?.isLow || data.freeBytes === null) return null;
  return <Alert type="warning" showIcon title={describeDiskSpace(diskSpaceOf(data.freeBytes))[language]} />;
}
