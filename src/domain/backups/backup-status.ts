/** The status of the backups and the key of `rooftally start`, for admins (BAK-6, BAK-7). */
import type { Text } from '../text.ts';

/** A day, and time for the next backup to finish. */
export const BACKUP_AGE_MAX_HOURS = 26;

export interface BackupStatus {
  readonly folder: string;
  /** 0 if automatic backups are off. */
  readonly kept: number;
  readonly latest: { readonly name: string; readonly time: string; readonly ageHours: number } | null;
  /** Why the last attempt has failed. */
  readonly failure: Text | null;
  readonly isOnSameDisk: boolean;
}

export interface GeneratedKey {
  readonly name: string;
  /** Differs between keys of the same name, and says nothing about the key. */
  readonly id: string;
  readonly file: string;
}

export interface BackupReporter {
  readStatus(): Promise<BackupStatus>;
}
