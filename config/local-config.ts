/** Reads the environment for commands that start their own MySQL and Redis, unless an address for them is given. */
import { type Config, readConfig, readKeyTexts, settingsIn } from './config.ts';
import { environmentSchema } from './settings.ts';

/** The addresses of servers that exist already. If one is undefined, the command starts this server itself. */
export interface GivenServers {
  readonly databaseUrl: string | undefined;
  readonly redisUrl: string | undefined;
  /** The folders in which programs are searched, as in `PATH`. */
  readonly searchPath: string | undefined;
}

export function givenServers(): GivenServers {
  return {
    databaseUrl: process.env.DATABASE_URL || undefined,
    redisUrl: process.env.REDIS_URL || undefined,
    searchPath: process.env.PATH,
  };
}

/** All configured keys, as one value of `ROOFTALLY_SECRET_KEYS`. @throws ConfigError */
export function givenSecretKeys(): string | undefined {
  return readKeyTexts().join(',') || undefined;
}

/** Settings by their names in the environment. `overrides` replace the environment, which replaces `defaults`. */
export interface LocalSettings {
  readonly defaults: Readonly<Record<string, string>>;
  readonly overrides: Readonly<Record<string, string>>;
}

/** @throws ConfigError */
export function readLocalConfig(settings: LocalSettings): Config {
  return readConfig(merge(settings));
}

/** The same settings for another process, without the environment's other variables. */
export function listLocalSettings(settings: LocalSettings): Record<string, string> {
  return Object.fromEntries(
    Object.entries(merge(settings)).filter(([name]) => name in environmentSchema.shape),
  );
}

function merge({ defaults, overrides }: LocalSettings): Record<string, string> {
  return { ...defaults, ...settingsIn(process.env), ...overrides };
}
