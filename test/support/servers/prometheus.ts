/** Prometheus and promtool for tests: from the PATH, or unpacked into `.stack`. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import type { Server } from '../../../src/stack/server.ts';
import { ADMIN_TOKEN, until } from '../system/rooftally.ts';
import { findPrometheus, type PrometheusPrograms, startPrometheus } from './prometheus-server.ts';

const PROJECT_FOLDER = resolve(import.meta.dirname, '../../..');
export const RULES_FILE = join(PROJECT_FOLDER, 'deploy/prometheus/alerts.yml');
const log = (line: string) => console.log(`  ${line}`);
const DEADLINE_MS = 60_000;

let cachedPrograms: Promise<PrometheusPrograms> | null = null;

/** The first call may take a minute, because the package is downloaded. */
export function programs(): Promise<PrometheusPrograms> {
  cachedPrograms ??= findPrometheus({
    root: join(PROJECT_FOLDER, '.stack'),
    searchPath: process.env.PATH ?? '',
    log,
  });
  return cachedPrograms;
}

/** @throws Error with the whole output if the exit code is not 0 */
export async function promtool(...args: readonly string[]): Promise<string> {
  const { executable, leadingArgs } = (await programs()).promtool;
  try {
    const { stdout } = await promisify(execFile)(executable, [...leadingArgs, ...args]);
    return stdout;
  } catch (error) {
    const { stdout, stderr } = error as { stdout: string; stderr: string };
    throw new Error(`promtool ${args.join(' ')}\n${stdout}${stderr}`);
  }
}

export interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface TestPrometheus {
  readonly server: Server;
  query(expression: string): Promise<Sample[]>;
  /** Scrapes these processes from now on. Resolves when each was scraped once. */
  scrape(addresses: readonly string[]): Promise<void>;
  /** Returns the labels of each alert that fires, including its name. */
  firing(): Promise<Readonly<Record<string, string>>[]>;
}

export interface ScrapeOptions {
  /** Used for the name of its data folder. */
  readonly name: string;
  /** Addresses of the processes that are scraped. */
  readonly addresses: readonly string[];
  readonly rules?: string;
  /** Interval and time limit of scrapes in seconds. Default 2: a process waits one second for a MySQL that is down. */
  readonly everyS?: number;
}

/** Resolves when each process was scraped once. */
export async function startTestPrometheus(options: ScrapeOptions): Promise<TestPrometheus> {
  const { prometheus } = await programs();
  const stackFolder = join(PROJECT_FOLDER, '.stack');
  const targetsFile = join(stackFolder, `prometheus-${options.name}-targets.json`);
  const writeTargets = (addresses: readonly string[]) =>
    writeFileSync(
      targetsFile,
      JSON.stringify([{ targets: addresses.map((address) => new URL(address).host) }]),
    );
  writeTargets(options.addresses);
  const interval = `${options.everyS ?? 2}s`;
  const configuration = {
    global: { scrape_interval: interval, scrape_timeout: interval, evaluation_interval: '1s' },
    ...(options.rules === undefined ? {} : { rule_files: [options.rules] }),
    scrape_configs: [
      {
        job_name: 'rooftally',
        authorization: { credentials: ADMIN_TOKEN },
        file_sd_configs: [{ files: [targetsFile], refresh_interval: '1s' }],
      },
    ],
  };
  const { server, url } = await startPrometheus({
    program: prometheus,
    folder: join(stackFolder, `prometheus-${options.name}`),
    // Every JSON document is also valid YAML.
    configuration: JSON.stringify(configuration),
    log,
  });
  const query = async (expression: string): Promise<Sample[]> => {
    const answer = await fetch(`${url}/api/v1/query`, {
      method: 'POST',
      body: new URLSearchParams({ query: expression }),
    });
    const { status, error, data } = (await answer.json()) as QueryAnswer;
    if (status !== 'success') throw new Error(`${expression}: ${error}`);
    return data.result.map(({ metric, value }) => ({ metric, value: Number(value[1]) }));
  };
  const untilScraped = async (addresses: readonly string[]) => {
    const hosts = addresses.map((address) => new URL(address).host).toSorted();
    await until('Prometheus to scrape these processes', DEADLINE_MS, async () => {
      const scraped = (await query('up')).map(({ metric }) => metric.instance).toSorted();
      return scraped.join() === hosts.join() ? true : null;
    });
  };
  await untilScraped(options.addresses);
  return {
    server,
    query,
    scrape: async (addresses) => {
      writeTargets(addresses);
      await untilScraped(addresses);
    },
    firing: async () =>
      (await query('ALERTS{alertstate="firing"}')).map(({ metric }) => {
        const { __name__, alertstate, ...labels } = metric;
        return labels;
      }),
  };
}

interface QueryAnswer {
  readonly status: string;
  readonly error?: string;
  readonly data: {
    readonly result: readonly {
      readonly metric: Readonly<Record<string, string>>;
      readonly value: readonly [number, string];
    }[];
  };
}
