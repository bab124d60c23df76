/**
 * The folder in which `rooftally start` keeps a company's data. It is outside `.stack`, whose contents the demo, the
 * tests and the benchmark delete. While Rooftally runs, a state file in it tells other commands the addresses.
 */

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { Option } from 'commander';
import type { Config } from '../../config/config.ts';
import { givenDataHome } from '../../config/data-home.ts';
import { readKeyLines } from '../../config/key-sources.ts';
import type { GeneratedKey } from '../domain/backups/backup-status.ts';
import { isAlive } from '../stack/process-table.ts';
import { checkOf } from '../store/secret-box.ts';
import { chooseDataFolderOfClone } from './default-data-folder.ts';
import { PROJECT_FOLDER, WORK_FOLDER } from './folders.ts';
import { findNewestKey, newKey, writeKeyFile } from './key-file.ts';
import { say } from './output/say.ts';

export const DEFAULT_DATA_FOLDER =
  WORK_FOLDER === PROJECT_FOLDER
    ? chooseDataFolderOfClone(PROJECT_FOLDER, {
        platform: process.platform,
        home: homedir(),
        dataHome: givenDataHome(),
      })
    : join(WORK_FOLDER, 'data');
export const START_STATE = 'state.json';
const OWNER_ONLY = { mode: 0o600 };

export interface DataOptions {
  readonly data?: string;
}

/** The option of `DataOptions`. */
export function dataOption(): Option {
  return new Option(
    '--data <folder>',
    say({
      en: `data folder of "rooftally start" (default: ${DEFAULT_DATA_FOLDER})`,
      zh: `“rooftally start”的数据目录（默认：${DEFAULT_DATA_FOLDER}）`,
    }),
  );
}

export function dataFolderOf({ data }: DataOptions): string {
  return data === undefined ? DEFAULT_DATA_FOLDER : resolve(data);
}

export interface StartState extends Pick<Config, 'databaseUrl' | 'databaseTls'> {
  readonly pid: number;
  /** The address for commands on this machine. */
  readonly url: string;
  /** The address for people. The demo has only `url`. */
  readonly browserUrl?: string;
  readonly adminToken: string | null;
  /** The demo has none. */
  readonly backupFolder?: string;
  /** See `keyCheckOf`. The demo has none. */
  readonly keyCheck?: string | null;
}

/** @returns null if nothing runs on this folder; a file that a killed process left behind is ignored. */
export function findStartState(folder: string): StartState | null {
  try {
    const state = JSON.parse(readFileSync(join(folder, START_STATE), 'utf8')) as StartState;
    return isAlive(state.pid) ? state : null;
  } catch {
    return null;
  }
}

export function writeStartState(folder: string, state: StartState): void {
  writeFileSync(join(folder, START_STATE), `${JSON.stringify(state, null, 2)}\n`, OWNER_ONLY);
}

export function removeStartState(folder: string): void {
  rmSync(join(folder, START_STATE), { force: true });
}

/** Tells whether two processes encrypt with the same key, and says nothing about the key. Null without one. */
export function keyCheckOf([first]: Config['signing']['secretKeys']): string | null {
  return first === undefined ? null : checkOf(first);
}

/** It has one key on each line. The first one encrypts. */
export function secretKeyFile(folder: string): string {
  return join(folder, 'secret-key');
}

export function hasFolderSecretKey(folder: string): boolean {
  return existsSync(secretKeyFile(folder));
}

/**
 * The value of `ROOFTALLY_SECRET_KEYS` for the folder's database: the given keys, then those of the folder, of which
 * the first is generated here. So secrets that they have encrypted stay readable when the variable is set later.
 */
export function withFolderSecretKey(folder: string, given: string | undefined): string {
  if (!hasFolderSecretKey(folder)) writeFolderKeys(folder, [newFolderKey()]);
  const own = readFolderKeys(folder).filter((key) => !given?.includes(key));
  return [...(given === undefined ? [] : [given]), ...own].join(',');
}

/** Puts a new key before those of the folder. @returns its name */
export function addFolderSecretKey(folder: string): string {
  writeFolderKeys(folder, [newFolderKey(), ...readFolderKeys(folder)]);
  return findGeneratedKey(folder)!.name;
}

/** The newest key of the folder. */
export function findGeneratedKey(folder: string): GeneratedKey | null {
  return findNewestKey(secretKeyFile(folder));
}

export function newFolderKey(): string {
  return newKey('folder');
}

function readFolderKeys(folder: string): string[] {
  return readKeyLines(secretKeyFile(folder));
}

export function writeFolderKeys(folder: string, keys: readonly string[]): void {
  writeKeyFile(secretKeyFile(folder), keys);
}
