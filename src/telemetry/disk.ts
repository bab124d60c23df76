/** Measures the free space of a disk. */
import { statfsSync } from 'node:fs';
import { type DiskSpace, diskSpaceOf } from '../domain/disk-space.ts';

/** Null if no disk is watched, or if its space is unknown. */
export type DiskReader = () => DiskSpace | null;

export function findDiskSpace(folder: string): DiskSpace | null {
  try {
    const { blocks, bavail, bsize } = statfsSync(folder);
    // Some network file systems report no size at all.
    return blocks === 0 ? null : diskSpaceOf(bavail * bsize);
  } catch {
    return null;
  }
}
