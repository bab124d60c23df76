/** Each setting has its own path in the configuration, such as `http.port`, and the program reads each path. */

import { randomBytes } from 'node:crypto';
import { hostname } from 'node:os';
import { expect } from 'chai';
import { type Config, readConfig } from '../../config/config.ts';
import { nearestName } from '../../config/nearest-name.ts';
import { routeOf } from '../../queues/route.ts';
import { startRooftally } from '../../src/main.ts';
import { openTestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { push, untilDone } from '../support/system/rooftally.ts';

const SERVERS = {
  DATABASE_URL: 'mysql://db.example/rooftally',
  REDIS_URL: 'redis+sentinel://redis.example:26379/main',
};

/**
 * Every value differs from the default and from the others, so that a mix-up of two settings is noticed. `text` is the
 * content of the variable. `value` is the parsed result, if this is not the same text or number.
 */
const SETTINGS: readonly [path: string, name: string, text: string, value?: unknown][] = [
  ['accounts.timeLimitMs', 'ROOFTALLY_ACCOUNT_TIME_LIMIT_MS', '300001'],
  ['callbackNetworks', 'ROOFTALLY_CALLBACK_NETWORKS', '10.2.0.0/16', ['10.2.0.0/16']],
  ['databasePoolMax', 'ROOFTALLY_DATABASE_POOL', '33'],
  ['databaseUrl', 'DATABASE_URL', 'mysql://other.example/rooftally'],
  ['drainMs', 'ROOFTALLY_DRAIN_MS', '5001'],
  ['hasLosslessReplication', 'ROOFTALLY_LOSSLESS_REPLICATION', 'true', true],
  ['http.adminToken', 'ROOFTALLY_ADMIN_TOKEN', 'a-token-of-20-characters'],
  ['http.host', 'ROOFTALLY_HOST', '0.0.0.0'],
  ['http.metricsPort', 'ROOFTALLY_METRICS_PORT', '9464'],
  ['http.port', 'ROOFTALLY_PORT', '8081'],
  ['http.trustProxy', 'ROOFTALLY_TRUST_PROXY', '2'],
  ['ingest.bytesMax', 'ROOFTALLY_PUSH_BYTES_MAX', '1000001'],
  ['ingest.identityDays', 'ROOFTALLY_IDENTITY_DAYS', '91'],
  ['ingest.ratePerMinute', 'ROOFTALLY_PUSH_RATE_PER_MINUTE', '601'],
  ['ingest.receiveTimeoutMs', 'ROOFTALLY_PUSH_RECEIVE_TIMEOUT_MS', '120001'],
  ['ingest.rowsMax', 'ROOFTALLY_PUSH_ROWS_MAX', '100001'],
  ['ingest.spoolDir', 'ROOFTALLY_SPOOL_DIR', '/spool'],
  ['ingest.stationsMax', 'ROOFTALLY_PUSH_STATIONS_MAX', '20001'],
  ['installation', 'ROOFTALLY_INSTALLATION', '999'],
  ['leases.stationLeaseMs', 'ROOFTALLY_STATION_LEASE_MS', '20001'],
  ['logLevel', 'ROOFTALLY_LOG_LEVEL', 'warn'],
  ['messages.intervalMs', 'ROOFTALLY_WEBHOOK_INTERVAL_MS', '60001'],
  ['redisPrefix', 'ROOFTALLY_REDIS_PREFIX', 'other', '{other}'],
  ['redisSentinelPassword', 'ROOFTALLY_REDIS_SENTINEL_PASSWORD', 'secret'],
  ['redisUrl', 'REDIS_URL', 'redis+sentinel://other.example:26379/main'],
  ['retention.auditDays', 'ROOFTALLY_RETENTION_AUDIT_DAYS', '1096'],
  ['retention.enabled', 'ROOFTALLY_RETENTION_ENABLED', 'false', false],
  ['retention.everyMs', 'ROOFTALLY_RETENTION_INTERVAL_MS', '600001'],
  ['retention.graceDays', 'ROOFTALLY_RETENTION_GRACE_DAYS', '31'],
  ['retention.pauseMs', 'ROOFTALLY_RETENTION_PAUSE_MS', '21'],
  ['retention.pieceRows', 'ROOFTALLY_RETENTION_PIECE_ROWS', '501'],
  ['scheduler.figuresIntervalMs', 'ROOFTALLY_FIGURES_INTERVAL_MS', '5002'],
  ['scheduler.inspectIntervalMs', 'ROOFTALLY_INSPECT_INTERVAL_MS', '600002'],
  ['scheduler.leaderLeaseMs', 'ROOFTALLY_LEADER_LEASE_MS', '5003'],
  ['scheduler.scanIntervalMs', 'ROOFTALLY_SCAN_INTERVAL_MS', '1001'],
  ['shutdownTimeoutMs', 'ROOFTALLY_SHUTDOWN_TIMEOUT_MS', '20002'],
  ['signing.windowMs', 'ROOFTALLY_SIGNATURE_WINDOW_MS', '300002'],
  ['tasks.actorConcurrency', 'ROOFTALLY_ACTOR_CONCURRENCY', '7'],
  ['tasks.combineStages', 'ROOFTALLY_COMBINE_STAGES', '0', false],
  ['tasks.importSlots', 'ROOFTALLY_IMPORT_SLOTS', '8'],
  ['tasks.bulkSlots', 'ROOFTALLY_BULK_SLOTS', '7'],
  ['presenceLock', 'ROOFTALLY_PRESENCE_LOCK', 'false', false],
  ['tasks.jobLockMs', 'ROOFTALLY_JOB_LOCK_MS', '5004'],
  ['tasks.sliceContendedMs', 'ROOFTALLY_SLICE_CONTENDED_MS', '61'],
  ['tasks.sliceMs', 'ROOFTALLY_SLICE_MS', '201'],
  ['tasks.slotLeaseMs', 'ROOFTALLY_SLOT_LEASE_MS', '30001'],
  ['tasks.wakeEnabled', 'ROOFTALLY_WAKE_ENABLED', 'false', false],
  ['tasks.wakeShare', 'ROOFTALLY_WAKE_SHARE', '0.5'],
  ['workerName', 'ROOFTALLY_WORKER_NAME', 'worker-1'],
];
/** These have tests of their own: TLS, keys for signing secrets, messages, traces, company login and warnings. */
const TESTED_ELSEWHERE = [
  'http.tls',
  'warnings',
  'databaseTls',
  'redisCa',
  'signing.secretKeys',
  'tracing',
  'companyLogin',
  'messages.language',
  'messages.publicUrl',
  'messages.webhooks',
];

/** Only signed requests and stages with many waiting turns need these. */
const READ_WHEN_NEEDED = ['signing.windowMs', 'tasks.sliceContendedMs'];

/** Whether the value is a group of settings, such as `http`. */
const isGroup = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Returns the config in a form that reports which of its paths are read. */
function withReadTracking(config: object, onRead: (path: string) => void, prefix = ''): object {
  const properties = Object.entries(config).map(([name, value]) => {
    const path = prefix + name;
    const get = () => {
      if (isGroup(value)) return withReadTracking(value, onRead, `${path}.`);
      onRead(path);
      return value;
    };
    return [name, { enumerable: true, get }];
  });
  return Object.defineProperties({}, Object.fromEntries(properties));
}

/** Returns all values with their paths. */
function flatten(config: object, prefix = ''): [string, unknown][] {
  return Object.entries(config).flatMap(([name, value]) =>
    isGroup(value)
      ? flatten(value, `${prefix}${name}.`)
      : [[prefix + name, value] satisfies [string, unknown]],
  );
}

describe('settings', () => {
  it('RUN-3 each setting changes only the value that belongs to it', () => {
    const before = new Map(flatten(readConfig(SERVERS)));
    const given = Object.fromEntries(SETTINGS.map(([, name, text]) => [name, text]));
    const after = new Map(flatten(readConfig({ ...SERVERS, ...given })));
    expect([...after.keys()].sort()).to.deep.equal(
      [...SETTINGS.map(([path]) => path), ...TESTED_ELSEWHERE].sort(),
    );
    for (const [path, name, text, value = text] of SETTINGS) {
      expect(before.get(path), `${name}: the default`).to.not.equal(after.get(path));
      const found = after.get(path);
      expect(typeof found === 'number' ? String(found) : found, name).to.deep.equal(value);
    }
  });

  it('RUN-3 a value at the limit of its setting is accepted, and the next one is refused', () => {
    for (const [name, atLimit, beyond] of [
      ['ADMIN_TOKEN', 'x'.repeat(16), 'x'.repeat(15)],
      ['WORKER_NAME', 'x'.repeat(60), 'x'.repeat(61)],
      ['PORT', 65_535, 65_536],
      ['PORT', 0, -1],
      ['METRICS_PORT', 65_535, 65_536],
      ['METRICS_PORT', 0, -1],
      ['SLOT_LEASE_MS', 5_000, 4_999],
      ['LEADER_LEASE_MS', 1, 0],
      ['RETENTION_PIECE_ROWS', 1, 0],
      ['RETENTION_PAUSE_MS', 0, -1],
      ['DRAIN_MS', 0, -1],
      ['WAKE_SHARE', 0, -0.01],
      ['TRUST_PROXY', 9, 10],
      ['TRUST_PROXY', '::1/128', '::1/129'],
      ['TRUST_PROXY', '10.0.0.0/1', '10.0.0.0/0'],
      ['TRUST_PROXY', 'linklocal,uniquelocal', 'linklocal,other'],
      ['REDIS_PREFIX', 'a-1', 'a}1'],
      // Must differ from ROOFTALLY_PORT, whose default is 8080.
      ['METRICS_PORT', 8_081, 8_080],
      ['DATABASE_POOL', 2, 1],
      ['ACTOR_CONCURRENCY', 1, 0],
      ['IMPORT_SLOTS', 64, 65],
      ['BULK_SLOTS', 64, 65],
      ['STATION_LEASE_MS', 1_000, 999],
      // Must not exceed ROOFTALLY_SLICE_MS, whose default is 200.
      ['SLICE_CONTENDED_MS', 200, 201],
      ['RETENTION_GRACE_DAYS', 1, 0],
      ['RETENTION_AUDIT_DAYS', 90, 89],
      ['RETENTION_PIECE_ROWS', 5_000, 5_001],
      ['RETENTION_PAUSE_MS', 60_000, 60_001],
      ['DRAIN_MS', 600_000, 600_001],
      ['WAKE_SHARE', 1, 1.01],
      ['TRUST_PROXY', '10.0.0.1/32', '10.0.0.1/33'],
    ] as const) {
      const read = (value: string | number) => () =>
        readConfig({ ...SERVERS, [`ROOFTALLY_${name}`]: String(value) });
      expect(read(atLimit), name).to.not.throw();
      expect(read(beyond), name).to.throw(`ROOFTALLY_${name}`);
    }
  });

  it('RUN-3 no count, duration or port may be negative or have a fraction', () => {
    for (const [, name, text] of SETTINGS.filter(([, , example]) => /^\d+$/.test(example)))
      for (const wrong of ['-1', `${Number(text) - 1}.5`])
        expect(() => readConfig({ ...SERVERS, [name]: wrong }), `${name}=${wrong}`).to.throw(name);
  });

  it('RUN-3 a misspelt name of a port is not mistaken for a variable of Kubernetes', () => {
    // Kubernetes sets variables such as `ROOFTALLY_API_PORT=tcp://…` for its services, and these are ignored.
    expect(() => readConfig({ ...SERVERS, ROOFTALLY_METRIC_PORT: '9464' })).to.throw(
      'did you mean ROOFTALLY_METRICS_PORT?',
    );
  });

  it('RUN-3 both ports may be 0, names without our prefix are ignored, and the result is frozen', () => {
    const config = readConfig({
      ...SERVERS,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_METRICS_PORT: '0',
      MY_ROOFTALLY_X: '1',
    });
    for (const part of [config, config.http, config.messages.webhooks]) expect(part).to.be.frozen;
  });

  it('RUN-3 a flag is true, false, 1 or 0; an empty one has its default', () => {
    const read = (text: string) => readConfig({ ...SERVERS, ROOFTALLY_WAKE_ENABLED: text }).tasks.wakeEnabled;
    expect(['true', '1', '', 'false', '0'].map(read)).to.deep.equal([true, true, true, false, false]);
    expect(() => read('yes')).to.throw('ROOFTALLY_WAKE_ENABLED');
  });

  it('RUN-3 by default, a process listens only on its own machine and has these limits', () => {
    expect(readConfig(SERVERS)).to.nested.include({
      'http.host': '127.0.0.1',
      'http.port': 8080,
      logLevel: 'info',
      installation: 0,
      redisPrefix: '{rooftally}',
      databasePoolMax: 32,
      'tasks.jobLockMs': 5_000,
      'tasks.actorConcurrency': 6,
      'tasks.importSlots': routeOf('import').capDefault,
      'tasks.bulkSlots': routeOf('bulk-action').capDefault,
      'scheduler.leaderLeaseMs': 5_000,
      'retention.everyMs': 600_000,
      'retention.pauseMs': 20,
      'messages.language': 'zh',
      'messages.publicUrl': null,
      'signing.windowMs': 300_000,
      workerName: `${hostname().slice(0, 40)}:${process.pid}`,
    });
  });

  it('RUN-3 for an unknown setting, the nearest name is suggested if at most four characters differ', () => {
    const suggested = ['ABCDEFGH', 'ABCD', 'ABCDxxxx', 'xxxxABCDEFGH', 'ABC'].map((name) =>
      nearestName(name, ['ABCDEFGHI', 'ABCDEFGH']),
    );
    expect(suggested).to.deep.equal([...Array(4).fill('ABCDEFGH'), null]);
  });

  it('RUN-3 a setting with KICK in place of WAKE is refused, and the message has the right name', () => {
    for (const end of ['ENABLED', 'SHARE'])
      expect(() => readConfig({ ...SERVERS, [`ROOFTALLY_KICK_${end}`]: '0' })).to.throw(
        `ROOFTALLY_KICK_${end} is not known; did you mean ROOFTALLY_WAKE_${end}?`,
      );
  });

  it('ING-2 ING-7 ING-10 ACC-3 the limits of pushes have the documented defaults, and each follows its setting', () => {
    const defaults = {
      'ingest.identityDays': 90,
      'ingest.rowsMax': 200_000,
      'ingest.stationsMax': 200_000,
      'ingest.bytesMax': 256 * 2 ** 20,
      'ingest.receiveTimeoutMs': 120_000,
      'ingest.ratePerMinute': 600,
      'accounts.timeLimitMs': 300_000,
    };
    for (const [path, name, text] of SETTINGS.filter(([one]) => one in defaults)) {
      const config = Object.fromEntries(flatten(readConfig({ ...SERVERS, [name]: text })));
      expect(config).to.include({ ...defaults, [path]: Number(text) });
    }
  });

  it('RUN-3 IDS-2 an installation has a number from 0 to 999', () => {
    expect(() => readConfig({ ...SERVERS, ROOFTALLY_INSTALLATION: '1000' })).to.throw(
      'ROOFTALLY_INSTALLATION',
    );
    expect(() => readConfig({ ...SERVERS, ROOFTALLY_INSTALLATION: '-1' })).to.throw('ROOFTALLY_INSTALLATION');
    for (const number of [0, 999])
      expect(readConfig({ ...SERVERS, ROOFTALLY_INSTALLATION: String(number) }).installation).to.equal(
        number,
      );
  });

  it('ENG-12 RUN-3 the lease of a slot cannot be shorter than five seconds', () => {
    const withLease = (ms: string) => () => readConfig({ ...SERVERS, ROOFTALLY_SLOT_LEASE_MS: ms });
    expect(withLease('4999')).to.throw('must be at least 5000');
    expect(withLease('5000')).to.not.throw();
  });

  describe('without other settings', () => {
    /** Checks the default at each path, and that the setting of this path changes it. */
    function expectDefaults(defaults: Readonly<Record<string, unknown>>): void {
      expect(readConfig(SERVERS)).to.nested.include(defaults);
      for (const [path, name, text, value = Number(text)] of SETTINGS)
        if (path in defaults)
          expect(readConfig({ ...SERVERS, [name]: text })).to.nested.include({ [path]: value });
    }

    it('ENG-5 the lease of a slot lasts 30 seconds', () => {
      expectDefaults({ 'tasks.slotLeaseMs': 30_000 });
    });

    it('ENG-6 a turn lasts 200 ms, or 60 while others wait', () => {
      expectDefaults({ 'tasks.sliceMs': 200, 'tasks.sliceContendedMs': 60 });
    });

    it('ENG-7 new work wakes its stage, and the scan runs every second', () => {
      expectDefaults({ 'tasks.wakeEnabled': true, 'tasks.wakeShare': 1, 'scheduler.scanIntervalMs': 1_000 });
    });

    it('ENG-18 the lease of a station lasts 20 seconds', () => {
      expectDefaults({ 'leases.stationLeaseMs': 20_000 });
    });

    it('ENG-20 stages are combined', () => {
      expectDefaults({ 'tasks.combineStages': true });
    });

    it('INV-1 the inspection runs every ten minutes', () => {
      expectDefaults({ 'scheduler.inspectIntervalMs': 600_000 });
    });

    it('RET-1 pushes are kept for 90 and 30 more days, and the audit has no limit', () => {
      expectDefaults({
        'retention.enabled': true,
        'ingest.identityDays': 90,
        'retention.graceDays': 30,
        'retention.auditDays': null,
        'retention.pieceRows': 500,
      });
    });

    it('RUN-7 a process that stops keeps serving for five seconds', () => {
      expectDefaults({ drainMs: 5_000, shutdownTimeoutMs: 20_000 });
    });

    it('MSG-2 a receiver gets one message a minute', () => {
      expectDefaults({ 'messages.intervalMs': 60_000 });
    });

    it('MON-3 figures are read every five seconds', () => {
      expectDefaults({ 'scheduler.figuresIntervalMs': 5_000 });
    });
  });

  it('RUN-3 a program that starts and processes a push reads every value of its configuration', async () => {
    const testStore = await openTestStore();
    try {
      const config = readConfig({
        DATABASE_URL: testStore.databaseUrl,
        REDIS_URL: getStack().redisUrl,
        ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
        ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
        ROOFTALLY_PORT: '0',
        ROOFTALLY_DRAIN_MS: '0',
        ROOFTALLY_LOG_LEVEL: 'silent',
      });
      const read = new Set<string>();
      const running = await startRooftally({
        config: withReadTracking(config, (path) => read.add(path)) as Config,
        roles: ['api', 'worker', 'scheduler'],
      });
      try {
        const roofs = await makeRoofs(testStore.store, { stations: 1, months: ['2026-01'] });
        const { pushId } = (await push(running.address, roofs.partner.key, roofs.pushOf())).body;
        await untilDone(running.address, roofs.partner.key, pushId);
      } finally {
        await running.stop();
      }
      for (const path of READ_WHEN_NEEDED) read.add(path);
      expect([...read].sort()).to.deep.equal(
        flatten(config)
          .map(([path]) => path)
          .sort(),
      );
    } finally {
      await testStore.drop();
    }
  });
});
