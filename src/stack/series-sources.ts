// Finds the sources of a MySQL that can open or upgrade existing data (BAK-8).
//
// A source's usual folder keeps the version of its first download, which other data may need. So each further version
// gets a folder of its own, named `<source>-mysql-<suffix>`.

import { existsSync, readdirSync } from 'node:fs';
import { CONDA_SERIES, condaSource } from './conda-packages.ts';
import { DEBIAN_SID } from './debian-packages.ts';
import { isDownloaded } from './locate.ts';
import { REQUIRED_STEP, type WantedSeries } from './mysql-series.ts';
import { compareVersions } from './programs.ts';
import type { ServerSource } from './server-sources.ts';

/** @param usual the sources that suit this machine @returns finished downloads first, so that a start needs no network */
export function sourcesForSeries(
  usual: readonly ServerSource[],
  series: WantedSeries,
  packagesFolder: string,
): ServerSource[] {
  const downloaded = [...usual, ...listFurtherVersions(packagesFolder)].filter((source) =>
    isDownloaded(source, packagesFolder),
  );
  const missing = usual
    .map((source) => {
      if ('installer' in source) return condaSourceFor(source.installer, series);
      // Debian sid offers only its current version, which may be newer on any day.
      const mayBeOutdated = series.isUpgrade && source.database === 'mysql' && downloaded.includes(source);
      return mayBeOutdated ? inOwnFolder(source, new Date().toISOString().slice(0, 10)) : source;
    })
    .filter((source) => !isDownloaded(source, packagesFolder));
  return [...downloaded, ...missing];
}

function condaSourceFor(installer: string, { ofData, isUpgrade }: WantedSeries): ServerSource {
  if (isUpgrade && compareVersions(ofData, REQUIRED_STEP) >= 0) {
    const [major, minor] = ofData.split('.');
    return inOwnFolder(condaSource(installer, `>=${major}.${Number(minor) + 1}`), `after-${ofData}`);
  }
  const wanted = isUpgrade ? REQUIRED_STEP : ofData;
  const source = condaSource(installer, `=${wanted}`);
  return wanted === CONDA_SERIES ? source : inOwnFolder(source, wanted);
}

function inOwnFolder(source: ServerSource, suffix: string): ServerSource {
  return { ...source, name: `${source.name}-mysql-${suffix}` };
}

/** A finished download no longer needs its installer. Locks and unfinished folders do not end with a digit. */
function listFurtherVersions(packagesFolder: string): ServerSource[] {
  const names = existsSync(packagesFolder) ? readdirSync(packagesFolder) : [];
  return [condaSource('micromamba'), DEBIAN_SID].flatMap((source) =>
    names
      .filter((name) => name.startsWith(`${source.name}-mysql-`) && /\d$/.test(name))
      .map((name) => ({ ...source, name })),
  );
}
