/**
 * The backups of `rooftally start`: one before a migration, and one on each day (BAK-5). Today reads the files themselves,
 * so it also tells the truth after a restore, and when the disk with the backups was unplugged.
 */
import { readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import {
  isDailyDue,
  type NamedBackup,
  ownBackups,
  surplusBackups,
} from '../../domain/backups/backup-names.ts';
import type { BackupReporter, BackupStatus } from '../../domain/backups/backup-status.ts';
import type { Text } from '../../domain/text.ts';
import { Failure } from '../../errors/errors.ts';
import { listDoneMigrations, refuseUnfinishedRestore } from '../../store/backups/whole-database.ts';
import { listPendingMigrations } from '../../store/open-store.ts';
import { type DatabaseAddress, withStore } from '../database.ts';
import { errorInBothLanguages } from '../output/error-line.ts';
import { print, printError } from '../output/print.ts';
import { say } from '../output/say.ts';
import { UNFINISHED, type Watch } from './backup-file.ts';
import { makeBackup, ownerOf } from './make-backup.ts';

const CHECK_EVERY_MS = 15 * 60_000;
const HOUR_MS = 3_600_000;
/** This file exists from the backup before a migration until Rooftally has started. */
const UPGRADE_MARKER = 'upgrading';
/** A service manager repeats a start that fails, and a backup each time would fill the disk. */
const SAME_UPGRADE_MS = 12 * HOUR_MS;
/** As long as `startRooftally` waits for a given database that is still starting. */
const DATABASE_START = { retryForMs: 15_000 };

export interface BackupPlan {
  readonly database: DatabaseAddress;
  readonly dataFolder: string;
  readonly isEmbedded: boolean;
  readonly folder: string;
  readonly kept: number;
}

export class AutomaticBackups implements BackupReporter {
  readonly #plan: BackupPlan & { readonly owner: string };
  #failure: Text | null = null;

  constructor(plan: BackupPlan, owner = ownerOf(plan.dataFolder)) {
    this.#plan = { ...plan, owner };
  }

  /** @throws Failure, so that nothing is migrated without a backup */
  async backUpBeforeMigration(watch: Watch): Promise<void> {
    if (this.#plan.kept === 0 || !(await this.#needsMigration())) return;
    const marker = join(this.#plan.dataFolder, UPGRADE_MARKER);
    const begunMs = (await stat(marker).catch(() => null))?.mtimeMs ?? 0;
    if (Math.abs(Date.now() - begunMs) < SAME_UPGRADE_MS) return;
    try {
      await this.#removeUnfinished();
      const { file } = await makeBackup({ ...this.#plan, kind: 'before-upgrade' }, watch);
      print(
        say({ en: `The data from before the upgrade is in ${file}`, zh: `升级前的数据已备份到 ${file}` }),
      );
    } catch (error) {
      const reason = errorInBothLanguages(error);
      throw new Failure('BACKUP_FAILED', {
        en: `${reason.en}\nSo the data was not upgraded. Remove the cause, or make a backup in another way and start once with ROOFTALLY_BACKUPS_KEPT=0.`,
        zh: `${reason.zh}\n因此没有升级数据。请排除原因，或用其他方式备份后以 ROOFTALLY_BACKUPS_KEPT=0 启动一次。`,
      });
    }
    await writeFile(marker, '');
  }

  #needsMigration(): Promise<boolean> {
    return withStore(
      this.#plan.database,
      async (store) => {
        await refuseUnfinishedRestore(store);
        return (
          (await listDoneMigrations(store)).length > 0 && (await listPendingMigrations(store)).length > 0
        );
      },
      DATABASE_START,
    );
  }

  /** Call it when Rooftally has started. @returns a function that stops, and gives up a running backup */
  async runDaily(onFailure: (reason: Text) => void, everyMs = CHECK_EVERY_MS): Promise<() => Promise<void>> {
    await rm(join(this.#plan.dataFolder, UPGRADE_MARKER), { force: true });
    const stopping = new AbortController();
    const { signal } = stopping;
    const run = async () => {
      while (this.#plan.kept > 0 && !signal.aborted) {
        this.#failure = await this.backUpIfDue(signal).then(() => null, errorInBothLanguages);
        if (this.#failure !== null && !signal.aborted) onFailure(this.#failure);
        await pause(everyMs, undefined, { signal }).catch(() => {});
      }
    };
    const running = run();
    return () => {
      stopping.abort();
      return running;
    };
  }

  /** Old backups are deleted only after a new one was written and checked. @returns its file */
  async backUpIfDue(signal: AbortSignal): Promise<string | null> {
    if (this.#plan.kept === 0 || !isDailyDue(await this.#list(), new Date())) return null;
    await this.#removeUnfinished();
    const { file } = await makeBackup({ ...this.#plan, kind: 'daily' }, { signal });
    for (const { name } of surplusBackups(await this.#list(), this.#plan.kept))
      await rm(join(this.#plan.folder, name));
    return file;
  }

  /** A killed process leaves its file. That of a manual backup may still be growing. */
  async #removeUnfinished(): Promise<void> {
    for (const { name, kind } of await this.#list(UNFINISHED))
      if (kind !== 'manual') await rm(join(this.#plan.folder, name + UNFINISHED));
  }

  /** @param suffix lists the files that have it after a backup's name */
  async #list(suffix = ''): Promise<NamedBackup[]> {
    const files = await readdir(this.#plan.folder).catch(() => []);
    const names = files
      .filter((name) => name.endsWith(suffix))
      .map((name) => name.slice(0, name.length - suffix.length));
    return ownBackups(names, this.#plan.owner, new Date());
  }

  async readStatus(): Promise<BackupStatus> {
    const { folder, dataFolder, kept, isEmbedded } = this.#plan;
    const [latest = null] = await this.#list();
    const diskOf = async (path: string) => (await stat(path).catch(() => null))?.dev;
    return {
      folder,
      kept,
      latest: latest && {
        name: latest.name,
        time: latest.time.toISOString(),
        ageHours: Math.floor((Date.now() - latest.time.getTime()) / HOUR_MS),
      },
      failure: this.#failure,
      isOnSameDisk: isEmbedded && (await diskOf(folder)) === (await diskOf(dataFolder)),
    };
  }
}

export function printBackupFailure(reason: Text): void {
  printError(`rooftally: ${say(reason)}`);
}
