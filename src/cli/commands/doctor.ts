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
import { listPendingMigrations } from '../../store/open-store.ts';
import { readIsolationLevel } from '../../store/schema-check.ts';
import { AS, sql } from '../../store/statement.ts';
import { RELEASE } from '../../telemetry/release.ts';
import { type DatabaseAddress, withStore } from '../database.ts';
import { reportFailed, reportPassed } from '../output/check-result.ts';
import { errorLine } from '../output/error-line.ts';
import { say } from '../output/say.ts';

const NODE_MAJOR_MIN = 24;

export function doctorCommand(): Command {
  return new Command('doctor')
    .description(
      say({
        en: 'Check this machine, the configuration and the configured servers',
        zh: '检查本机、配置和所配置的服务器',
      }),
    )
    .action(runChecks);
}

async function runChecks(): Promise<void> {
  await check('Node', nodeVersion);
  const config = await check(say({ en: 'configuration', zh: '配置' }), readConfig, () =>
    say({ en: 'complete', zh: '完整' }),
  );
  if (config === null) return;
  await check(say({ en: 'database', zh: '数据库' }), () => databaseVersion(config));
  await check(say({ en: 'schema', zh: '数据库结构' }), () => schemaState(config));
  await check(
    say({ en: 'release', zh: '版本' }),
    () => withStore(config, requireAllowedRelease),
    () => RELEASE,
  );
  await check(
    say({ en: 'keys', zh: '密钥' }),
    () => withStore(config, (store) => requireKeysOfData(store, config.signing.secretKeys)),
    () => say({ en: 'none is missing', zh: '齐全' }),
  );
  await check('Redis', () => redisState(config));
}

/**
 * Prints the result of `probe`, or the error that it throws.
 * @returns the result, or null after an error
 */
async function check<T>(
  name: string,
  probe: () => T | Promise<T>,
  describe: (result: T) => string = String,
): Promise<T | null> {
  try {
    const result = await probe();
    reportPassed(name, describe(result));
    return result;
  } catch (error) {
    // A line break within a result would be printed as an escape.
    const faults = error instanceof ConfigError ? error.faults : [errorLine(error)];
    for (const fault of faults) reportFailed(name, hideCredentials(fault));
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

/** @throws Failure `SCHEMA_BEHIND` */
export async function schemaState(config: DatabaseAddress): Promise<string> {
  const pending = await withStore(config, listPendingMigrations);
  if (pending.length === 0) return say({ en: 'up to date', zh: '已是最新' });
  throw new Failure('SCHEMA_BEHIND', {
    en: `${pending.join(', ')} not applied yet. Run: rooftally migrate`,
    zh: `${pending.join('、')} 尚未执行，请运行：rooftally migrate`,
  });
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
