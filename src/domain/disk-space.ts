/** When the disk of the embedded database counts as nearly full or full, and what people are told (RUN-51). */
import type { Text } from './text.ts';

export const DISK_STATES = ['OK', 'LOW', 'FULL'] as const;

export interface DiskSpace {
  readonly state: (typeof DISK_STATES)[number];
  readonly freeBytes: number;
}

/** The alert `RooftallyDiskLow` has the same limit. */
const LOW_BYTES = 2_000_000_000;
/** MySQL hangs or crashes when a write fails, so this much is left for the work that is already accepted. */
const FULL_BYTES = 200_000_000;

export function diskSpaceOf(freeBytes: number): DiskSpace {
  if (freeBytes < FULL_BYTES) return { state: 'FULL', freeBytes };
  return { state: freeBytes < LOW_BYTES ? 'LOW' : 'OK', freeBytes };
}

export function describeDiskSpace({ state, freeBytes }: DiskSpace): Text {
  const [free, least] = [freeBytes, FULL_BYTES].map((bytes) => `${Math.floor(bytes / 1_000_000)} MB`);
  return {
    OK: { en: "The server's disk has enough space again.", zh: '服务器磁盘空间已恢复充足。' },
    LOW: {
      en: `The server's disk has only ${free} left. Free some space on it soon: below ${least}, Rooftally cannot be used.`,
      zh: `服务器磁盘仅剩 ${free}。请尽快清理磁盘：低于 ${least} 时 Rooftally 将暂停服务。`,
    },
    FULL: {
      en: "The server's disk is full. Rooftally continues by itself when space has been freed.",
      zh: '服务器磁盘已满。清理出空间后，Rooftally 会自动恢复。',
    },
  }[state];
}
