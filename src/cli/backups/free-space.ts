/** A backup or a restore stops before the disk is full, because MySQL would crash or wait for ever on it. */
import { statfs } from 'node:fs/promises';
import { Failure } from '../../errors/errors.ts';
import { spaceOfFileSystem } from '../../telemetry/disk.ts';

const RESERVE_BYTES = 256 * 1024 * 1024;

/** @throws Failure `DISK_FULL` */
export async function requireSpace(folder: string, bytes = 0): Promise<void> {
  const space = spaceOfFileSystem(await statfs(folder));
  if (space === null || space.freeBytes >= RESERVE_BYTES + bytes) return;
  const megabytes = Math.ceil((RESERVE_BYTES + bytes) / 1024 / 1024);
  throw new Failure('DISK_FULL', {
    en: `The disk of ${folder} has less than ${megabytes} MB free; free some space on it.`,
    zh: `${folder} 所在磁盘的可用空间不足 ${megabytes} MB，请清理出空间。`,
  });
}
