/**
 * `rooftally doctor`: checks Node, the configuration, the database, its migrations, release and keys, and Redis, and
 * prints a line for each check. If a check fails, the exit code is 1. The servers are checked only if the
 * configuration is valid.
 */

import { Command } from 'commander';
import { type Config, readConfig } from '../../../config/config.ts';
import { ConfigError } from '../../../config/config-error.ts';
import { requireKeysOfData } from '../../actions/secrets/key-samples.ts';
import { checkRedis, openRedis } from '../../engine/leases/redis.ts';
import { hideCredentials } from '../../errors/error-text.ts';
import { Failure } from '../../errors/errors.ts';
import { requireAllowedRelease } from '../../store/installation/releases.ts';
import { readIsolationLevel } from '../../store/schema-check.ts';
import { AS, sql } from '../../store/statement.ts';
import { RELEASE } from '../../telemetry/release.ts';
import { type DatabaseAddress, requireCurrentSchema, withStore } from '../database.ts';
import { reportFailed, reportPassed } from '../output/check-result.ts';
import { errorLine } from '../output/error-line.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { printJson } from '../output/print.ts';
import { say } from '../output/say.ts';

const NODE_MAJOR_MIN = 26;

const CHECK_NAMES = {
  node: { en: 'Node', zh: 'Node' },
  configuration: { en: 'configuration', zh: '配置' },
  database: { en: 'database', zh: '数据库' },
  schema: { en: 'schema', zh: '数据库结构' },
  release: { en: 'release', zh: '版本' },
  keys: { en: 'keys', zh: '密钥' },
  redis: { en: 'Redis', zh: 'Redis' },
};

interface CheckResult {
  readonly check: keyof typeof CHECK_NAMES;
  readonly ok: boolean;
  readonly detail: string;
}

export function doctorCommand(): Command {
  return new Command('doctor')
    .description(
      say({
        en: 'Check this machine, the configuration and the configured servers',
        zh: '检查本机、配置和所配置的服务器',
      }),
    )
    .addOption(jsonOption())
    .action(async ({ json }: JsonOptions) => {
      const checks: CheckResult[] = [];
      for await (const result of runChecks()) {
        checks.push(result);
        if (!json) (result.ok ? reportPassed : reportFailed)(say(CHECK_NAMES[result.check]), result.detail);
      }
      const ok = checks.every((result) => result.ok);
      if (json) printJson({ ok, checks });
      if (!ok) process.exitCode = 1;
    });
}

async function* runChecks(): AsyncGenerator<CheckResult> {
  yield* runCheck('node', nodeVersion);
  const config = yield* runCheck('configuration', readConfig, () => say({ en: 'complete', zh: '完整' }));
  if (config === null) return;
  yield* runCheck('database', () => databaseVersion(config));
  yield* runCheck('schema', () => schemaState(config));
  yield* runCheck(
    'release',
    () => withStore(config, requireAllowedRelease),
    () => RELEASE,
  );
  yield* runCheck(
    'keys',
    () => withStore(config, (store) => requireKeysOfData(store, config.signing.secretKeys)),
    () => say({ en: 'none is missing', zh: '齐全' }),
  );
  yield* runCheck('redis', () => redisState(config));
}

/**
 * Yields the result of `probe`, or each fault that it throws.
 * @returns the result, or null after an error
 */
async function* runCheck<T>(
  check: CheckResult['check'],
  probe: () => T | Promise<T>,
  describe: (result: T) => string = String,
): AsyncGenerator<CheckResult, T | null> {
  try {
    const result = await probe();
    yield { check, ok: true, detail: describe(result) };
    return result;
  } catch (error) {
    // A line break within a result would be printed as an escape.
    const faults = error instanceof ConfigError ? error.faults : [errorLine(error)];
    for (const fault of faults) yield { check, ok: false, detail: hideCredentials(fault) };
    return null;
  }
}

function nodeVersion(): string {
  if (Number(process.versions.node.split('.')[0]) >= NODE_MAJOR_MIN) return process.version;
  throw new Failure('NODE_TOO_OLD', {
    en: `${process.version} is too old. Install Node ${NODE_MAJOR_MIN} or later`,
    zh: `${process.version} 版本过低，请安装 Node ${NODE_MAJOR_MIN} 或更高版本`,
  });
}

function databaseVersion(config: Config): Promise<string> {
  return withStore(config, async (store) => {
    const { version } = await store.one(sql`SELECT VERSION() ${AS.text('version')}`);
    return `${version}, ${await readIsolationLevel(store)}`;
  });
}

async function schemaState(config: DatabaseAddress): Promise<string> {
  await withStore(config, requireCurrentSchema);
  return say({ en: 'up to date', zh: '已是最新' });
}

async function redisState(config: Config): Promise<string> {
  // Connection errors are ignored here, because `checkRedis` reports them.
  const redis = openRedis(config, () => {});
  try {
    return await checkRedis(redis);
  } finally {
    redis.disconnect();
  }
}
