/** Runs `rooftally start` as a company does: with its own MySQL and Redis, on a temporary data folder and a free port. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findStartState } from '../../../src/cli/data-folder.ts';
import { until } from './rooftally.ts';
import { type Served, spawnRooftally } from './served.ts';

/** Includes building the console, if it is not up to date. */
export const START_DEADLINE_MS = 300_000;

export interface StartOptions {
  /** Such as `ROOFTALLY_ADMIN_TOKEN` or `LANG`. The process inherits no settings of the test run. */
  readonly environment?: Readonly<Record<string, string>>;
  /** A data folder that the test removes itself. Default: a new one, which `stop` removes. */
  readonly dataFolder?: string;
  readonly flags?: readonly string[];
}

export interface StartedRooftally extends Served {
  readonly url: string;
  /** The link that the command has printed; null if there is a user. */
  readonly firstAccountLink: string | null;
  /** Other commands find this Rooftally with `--data <dataFolder>`. */
  readonly dataFolder: string;
  /** For checks at the end of a test. */
  readonly databaseUrl: string;
  /** Presses Ctrl-C, and resolves to the exit code. */
  stop(): Promise<number | null>;
}

export async function startAsCompany(options: StartOptions = {}): Promise<StartedRooftally> {
  const dataFolder = options.dataFolder ?? mkdtempSync(join(tmpdir(), 'rooftally-start-'));
  const environment = { ROOFTALLY_PORT: '0', ...options.environment };
  const served = spawnRooftally(['start', '--data', dataFolder, ...(options.flags ?? [])], environment);
  const stop = async () => {
    served.child.kill('SIGINT');
    const code = await served.exited;
    if (options.dataFolder === undefined) rmSync(dataFolder, { recursive: true, force: true });
    return code;
  };
  try {
    await untilWelcome(served);
  } catch (error) {
    await stop();
    throw error;
  }
  const { url, databaseUrl } = findStartState(dataFolder)!;
  const firstAccountLink = /http\S+\/first-account\S+/.exec(served.output())?.[0] ?? null;
  return { ...served, url, firstAccountLink, dataFolder, databaseUrl, stop };
}

/** The last line of the welcome names Ctrl-C, in both languages. */
export function untilWelcome(served: Served): Promise<true> {
  return until(
    'Rooftally to start',
    START_DEADLINE_MS,
    async () => {
      if (served.child.exitCode !== null) throw new Error(`it ended: ${served.output()}`);
      return served.output().includes('Ctrl-C') || null;
    },
    async () => served.output(),
  );
}
