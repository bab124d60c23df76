/**
 * The names of backup files, such as `rooftally-20261227-000100-daily-1a2b3c4d.sql.gz`, and the decisions that need only
 * the names (BAK-5). The last part tells the data folders apart whose backups are in one folder.
 */
import { shanghaiTime } from '../month.ts';

export type BackupKind = 'daily' | 'manual' | 'before-upgrade' | 'before-restore';

export interface NamedBackup {
  readonly name: string;
  readonly kind: BackupKind;
  readonly time: Date;
}

const NAME = /^rooftally-(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)-([a-z-]+)-([0-9a-f]{8})\.sql\.gz$/;

/** `20261227-000100`, in Shanghai. */
export function stampOf(time: Date): string {
  return shanghaiTime(time.toISOString())
    .replace(/\D/g, '')
    .replace(/^(\d{8})(\d{6}).*/, '$1-$2');
}

export function backupName(time: Date, kind: BackupKind, owner: string): string {
  return `rooftally-${stampOf(time)}-${kind}-${owner}.sql.gz`;
}

/** Newest first. A name from the future is left out: after a wrong clock, it would pass as the latest one for years. */
export function ownBackups(names: readonly string[], owner: string, now: Date): NamedBackup[] {
  return names
    .toSorted()
    .reverse()
    .flatMap((name) => {
      const [, year, month, day, hour, minute, second, kind, itsOwner] = NAME.exec(name) ?? [];
      const time = new Date(`${year}-${month}-${day}T${hour}:${minute}:${second}+08:00`);
      return itsOwner === owner && time <= now ? [{ name, kind: kind as BackupKind, time }] : [];
    });
}

export function isDailyDue(backups: readonly NamedBackup[], now: Date): boolean {
  const dayOf = (time: Date) => stampOf(time).split('-')[0];
  return !backups.some(({ kind, time }) => kind === 'daily' && dayOf(time) === dayOf(now));
}

/** Only daily backups are ever deleted, and never the newest one. */
export function surplusBackups(backups: readonly NamedBackup[], kept: number): NamedBackup[] {
  return backups.filter(({ kind }) => kind === 'daily').slice(Math.max(1, kept));
}
