/** The demo's environment: servers, schema, example data, and all roles in this process. `stop` ends all of it. */

import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import {
  givenSecretKeys,
  givenServers,
  type LocalSettings,
  listLocalSettings,
  readLocalConfig,
} from '../../config/local-config.ts';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { ApiClient } from '../../src/cli/client/api-client.ts';
import { withFolderSecretKey } from '../../src/cli/data-folder.ts';
import { requireUsableFolder } from '../../src/cli/folder-owner.ts';
import { STACK_FOLDER } from '../../src/cli/folders.ts';
import type { Say } from '../../src/cli/output/say.ts';
import { startRooftally } from '../../src/main.ts';
import type { StartOptions } from '../../src/process/options.ts';
import { type Stack, startStack } from '../../src/stack/embedded-stack.ts';
import { claimInstallation } from '../../src/store/installation/claim-installation.ts';
import { closeStore, migrate, openStore } from '../../src/store/open-store.ts';
import type { Store } from '../../src/store/store.ts';
import { prepareExampleUsers } from './example-users.ts';
import { readExpectation } from './expectation.ts';
import { type LoadedExample, loadExample } from './load-example.ts';
import { EXAMPLES_FOLDER, type PartnerSeed } from './seeds.ts';
import { type BillsToPush, removeDemoState, writeDemoState } from './state-file.ts';

interface Loaded {
  readonly partners: readonly Pick<PartnerSeed, 'orgCode' | 'demoKey'>[];
}

/** The data of a demo. */
export interface Scene<Example extends Loaded> {
  /** Distinguishes its embedded servers from those of the other scene. */
  readonly instance?: string;
  readonly readOffers?: StartOptions['readDemoOffers'];
  /** Runs before the migrations. @param servers the settings for another process */
  begin?(store: Store, servers: LocalSettings['overrides'], say: Say): Promise<void>;
  /** Fills the database, unless an earlier run has done so. */
  load(store: Store, say: Say): Promise<Example>;
  listBillsToPush(store: Store): Promise<BillsToPush[]>;
}

export const CLUSTER_SCENE: Scene<LoadedExample> = {
  async load(store, say) {
    const example = await loadExample(store);
    say({
      en: `example data: ${example.stationCount} stations, ${example.platformBillCount} of our own bills`,
      zh: `示例数据：${example.stationCount} 个电站，${example.platformBillCount} 张我方账单`,
    });
    return example;
  },
  listBillsToPush: async () =>
    readExpectation()
      .pushes.slice(0, 2)
      .map(({ orgCode, file: name }) => ({
        orgCode,
        name,
        text: readFileSync(join(EXAMPLES_FOLDER, 'pushes', name), 'utf8'),
      })),
};

export interface World<Example = LoadedExample> {
  readonly url: string;
  readonly adminToken: string;
  /** Password of all example users. */
  readonly userPassword: string;
  /** A client of the operators' API. */
  readonly admin: ApiClient;
  readonly store: Store;
  readonly example: Example;
  stop(): Promise<void>;
}

export interface WorldOptions {
  /** Start without data. */
  readonly fresh: boolean;
  readonly say: Say;
}

const STORE_POOL_MAX = 4;
const DEFAULT_PORT = 8080;

/** If a step fails, the steps before it are undone. */
export async function bringUpWorld<Example extends Loaded>(
  scene: Scene<Example>,
  options: WorldOptions,
): Promise<World<Example>> {
  const undo: (() => Promise<void>)[] = [];
  const stop = async () => {
    for (const step of undo.splice(0).reverse()) await step();
  };
  try {
    return { ...(await buildWorld(scene, options, undo)), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function buildWorld<Example extends Loaded>(
  scene: Scene<Example>,
  { fresh, say }: WorldOptions,
  undo: (() => Promise<void>)[],
): Promise<Omit<World<Example>, 'stop'>> {
  requireUsableFolder(STACK_FOLDER);
  const stack = await startStack({
    ...givenServers(),
    purpose: 'demo',
    ...(scene.instance === undefined ? {} : { instance: scene.instance }),
    fresh,
    root: STACK_FOLDER,
    log: (en, zh = en) => say({ en, zh }),
  });
  undo.push(() => stack.stop());
  say({
    en: `${stack.databaseVersion} and ${stack.redisVersion} are running`,
    zh: `${stack.databaseVersion} 和 ${stack.redisVersion} 已启动`,
  });
  const servers = settingsOf(stack);
  const settings = await demoSettings(servers);
  const config = readLocalConfig(settings);
  const store = await openStore(mikroOrmOptions({ ...config, poolMax: STORE_POOL_MAX }));
  undo.push(() => closeStore(store));
  store.secretKeys = config.signing.secretKeys;
  await scene.begin?.(store, servers, say);
  const migrations = await migrate(store);
  if (migrations.length > 0)
    say({
      en: `database schema: ${migrations.length} migration(s) applied`,
      zh: `数据库结构：已执行 ${migrations.length} 个迁移`,
    });
  // Gives an empty database its installation number. Throws if the database has data and another number.
  await claimInstallation(store, config.installation);
  const example = await scene.load(store, say);
  const userPassword = await prepareExampleUsers(store);
  const running = await startRooftally({
    config,
    roles: ['api', 'worker', 'scheduler'],
    readDemoOffers: scene.readOffers,
  });
  undo.push(() => running.stop());
  const world = {
    url: running.address,
    adminToken: config.http.adminToken!,
    userPassword,
    store,
    example,
  };
  writeState(
    { ...world, databaseUrl: config.databaseUrl, settings: listLocalSettings(settings) },
    await scene.listBillsToPush(store),
  );
  undo.push(async () => removeDemoState());
  return { ...world, admin: new ApiClient(world.url, world.adminToken) };
}

function settingsOf({ databaseUrl, redisUrl }: Stack): LocalSettings['overrides'] {
  // The key of the account numbers stays when `--fresh` empties the servers, because a given database keeps its data.
  mkdirSync(STACK_FOLDER, { recursive: true });
  const keys = withFolderSecretKey(STACK_FOLDER, givenSecretKeys());
  return { DATABASE_URL: databaseUrl, REDIS_URL: redisUrl, ROOFTALLY_SECRET_KEYS: keys };
}

/** Defaults for the demo: few log messages, a free port, and a new admin token. Environment variables override them. */
async function demoSettings(servers: LocalSettings['overrides']): Promise<LocalSettings> {
  return {
    defaults: {
      ROOFTALLY_LOG_LEVEL: 'warn',
      ROOFTALLY_DRAIN_MS: '0',
      // With port 0, the operating system chooses a free one.
      ROOFTALLY_PORT: (await isFree(DEFAULT_PORT)) ? String(DEFAULT_PORT) : '0',
      ROOFTALLY_ADMIN_TOKEN: `demo-admin-${randomBytes(9).toString('base64url')}`,
    },
    overrides: servers,
  };
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer()
      .once('error', () => resolve(false))
      .once('listening', () => probe.close(() => resolve(true)))
      .listen(port, '127.0.0.1');
  });
}

/** Writes address and keys into a file, so that commands in a second terminal can find this demo. */
function writeState(
  world: Pick<World<Loaded>, 'url' | 'adminToken' | 'userPassword' | 'example'> & {
    readonly databaseUrl: string;
    readonly settings: Readonly<Record<string, string>>;
  },
  bills: readonly BillsToPush[],
): void {
  writeDemoState(
    {
      pid: process.pid,
      url: world.url,
      databaseUrl: world.databaseUrl,
      settings: world.settings,
      adminToken: world.adminToken,
      userPassword: world.userPassword,
      partners: world.example.partners.map(({ orgCode, demoKey }) => ({ orgCode, key: demoKey })),
      files: Object.fromEntries(readExpectation().pushes.map(({ file, orgCode }) => [file, orgCode])),
    },
    bills,
  );
}
