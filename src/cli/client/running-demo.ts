/**
 * Finds the demo that is running, so that `rooftally push …` in a second terminal needs neither address nor key. The
 * demo writes them into a state file, together with its process id.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isAlive } from '../../stack/process-table.ts';
import { STACK_FOLDER } from '../folders.ts';

export const DEMO_FOLDER = join(STACK_FOLDER, 'demo');
export const DEMO_STATE = 'state.json';

export interface DemoState {
  readonly pid: number;
  readonly url: string;
  readonly databaseUrl: string;
  /** The settings for an added worker. */
  readonly settings: Readonly<Record<string, string>>;
  readonly adminToken: string;
  /** The password of all example users. */
  readonly userPassword: string;
  readonly partners: readonly { readonly orgCode: string; readonly key: string }[];
  /** The `orgCode` of the partner to which each example file belongs, by file name. */
  readonly files: Readonly<Record<string, string>>;
}

/** @returns null if no demo is running; a file that a killed demo left behind is ignored. */
export function findDemoState(): DemoState | null {
  try {
    const state = JSON.parse(readFileSync(join(DEMO_FOLDER, DEMO_STATE), 'utf8')) as DemoState;
    return isAlive(state.pid) ? state : null;
  } catch {
    return null;
  }
}
