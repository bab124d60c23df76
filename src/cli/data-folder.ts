/**
 * The folder in which `rooftally start` keeps a company's data. It is outside `.stack`, whose contents the demo, the
 * tests and the benchmark delete. While Rooftally runs, a state file in it tells other commands the addresses.
 */
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Option } from 'commander';
import type { Config } from '../../config/config.ts';
import { isAlive } from '../stack/process-table.ts';
import { WORK_FOLDER } from './folders.ts';
import { say } from './output/say.ts';

export const DEFAULT_DATA_FOLDER = join(WORK_FOLDER, 'data');
export const START_STATE = 'state.json';
const OWNER_ONLY = { mode: 0o600 };
const SECRET_KEY_NAME = 'data-folder';
const SECRET_KEY_BYTES = 32;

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
  readonly url: string;
  readonly adminToken: string | null;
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

/**
 * The value of `ROOFTALLY_SECRET_KEYS` for the folder's database: the given keys, then a key that is generated once and
 * kept in the folder. So secrets that this key has encrypted stay readable when the variable is set later.
 */
export function withFolderSecretKey(folder: string, given: string | undefined): string {
  const file = join(folder, 'secret-key');
  if (!existsSync(file)) {
    const key = `${SECRET_KEY_NAME}:${randomBytes(SECRET_KEY_BYTES).toString('base64')}\n`;
    writeFileSync(file, key, { ...OWNER_ONLY, flush: true });
  }
  const own = readFileSync(file, 'utf8').trim();
  if (given === undefined) return own;
  return given.includes(own) ? given : `${given},${own}`;
}
