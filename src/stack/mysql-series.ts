// Keeps data on the series of MySQL that wrote it, such as 8.4 (BAK-8). A later series upgrades the data without
// asking, and the earlier one then refuses it.

import { cpSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { compareVersions } from './programs.ts';
import type { StackText } from './stack-error.ts';

/** Later series open no data from before this one. */
export const REQUIRED_STEP = '9.7';

export interface WantedSeries {
  readonly ofData: string;
  /** Accept only a later series that can upgrade the data. */
  readonly isUpgrade: boolean;
}

export function seriesOf(version: string): string {
  return version.split('.').slice(0, 2).join('.');
}

/** @param serverFolder contains MySQL's `data` @returns null if there is no data, or if it does not say */
export function findSeriesOfData(serverFolder: string): string | null {
  try {
    const history = JSON.parse(readFileSync(join(serverFolder, 'data/mysql_upgrade_history'), 'utf8'));
    return seriesOf(history.upgrade_history.at(-1).version);
  } catch {
    return null;
  }
}

export function fitsSeries(version: string, { ofData, isUpgrade }: WantedSeries): boolean {
  const series = seriesOf(version);
  if (!isUpgrade) return series === ofData;
  const skipsStep = compareVersions(ofData, REQUIRED_STEP) < 0 && compareVersions(series, REQUIRED_STEP) > 0;
  return compareVersions(series, ofData) > 0 && !skipsStep;
}

/** An upgrade cannot be undone, and no backup can be made first if the earlier server is gone. */
export function copyBeforeUpgrade(serverFolder: string, version: string): void {
  const series = findSeriesOfData(serverFolder);
  if (series === null || series === seriesOf(version)) return;
  const copy = join(serverFolder, `data-${series}-${Date.now()}`);
  const unfinished = join(serverFolder, 'copy.unfinished');
  const removeUnfinished = () => rmSync(unfinished, { recursive: true, force: true });
  try {
    removeUnfinished();
    cpSync(join(serverFolder, 'data'), unfinished, {
      recursive: true,
      filter: (file) => !file.endsWith('.sock'),
    });
    renameSync(unfinished, copy);
  } finally {
    removeUnfinished();
  }
}

export function seriesMissingText({ ofData, isUpgrade }: WantedSeries): StackText {
  if (isUpgrade)
    return {
      en: `The data is of MySQL ${ofData}, and no later MySQL was found that can upgrade it. Put one on the PATH, or start without --upgrade-mysql.`,
      zh: `数据属于 MySQL ${ofData}，没有找到能升级它的更高版本。请将更高版本加入 PATH，或去掉 --upgrade-mysql 后启动。`,
    };
  return {
    en: `The data is of MySQL ${ofData}, which was not found; nothing was changed. Put MySQL ${ofData} on the PATH, or load the latest backup with "rooftally restore", or let a later MySQL upgrade the data with "rooftally start --upgrade-mysql".`,
    zh: `数据属于 MySQL ${ofData}，但没有找到该版本；未做任何更改。请将 MySQL ${ofData} 加入 PATH，或用“rooftally restore”恢复最新的备份，或用“rooftally start --upgrade-mysql”让更高版本升级数据。`,
  };
}
