/**
 * The MySQL and Redis that Rooftally starts itself (the "stack"). The tests share one extra stack and depend on their
 * order: later ones use the data of earlier ones, or begin with stopped servers.
 */

import { globSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MikroORM } from '@mikro-orm/mysql';
import { expect } from 'chai';
import { Redis } from 'ioredis';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { findCommandLine, isAlive } from '../../src/stack/process-table.ts';
import { readRedisVersion } from '../../src/stack/redis-version.ts';
import { eventually } from '../support/engine/engine.ts';
import { getStack } from '../support/run/servers.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';

const INSTANCE = 'embedded';

describe('stack: a private stack', () => {
  let stack: Stack;
  let pids: number[];
  const logged: string[] = [];

  before(async () => {
    stack = await startSmallStack(INSTANCE, { durable: true, log: (line) => logged.push(line) });
    pids = [stack.mysql.pid, stack.redis.pid].filter((pid) => pid !== null);
  });

  after(async () => {
    await stack.stop();
    removeSmallStack(INSTANCE);
  });

  it('it runs beside the stack of the tests, with its own processes, ports and addresses', () => {
    const other = getStack();
    expect(pids).to.have.length(2);
    for (const { pid, port } of [other.mysql, other.redis]) {
      expect(pids).not.to.include(pid);
      expect([stack.mysql.port, stack.redis.port]).not.to.include(port);
    }
    expect(stack.databaseUrl).not.to.equal(other.databaseUrl);
  });

  it('it shows which versions are running and where they came from', () => {
    expect(stack.databaseVersion).to.match(/^(MySQL|MariaDB) \d+\.\d+\.\d+$/);
    expect(stack.redisVersion).to.match(/^(Redis|Valkey) \d+\.\d+\.\d+$/);
    // The programs were installed on the machine, or unpacked from downloaded packages.
    expect(stack.origin).to.be.oneOf(['path', 'unpacked']);
  });

  it('commits are durable, there is a binary log, and no server can be reached from other machines', async () => {
    const [settings] = await query(
      stack,
      `SELECT @@log_bin logBin, @@sync_binlog syncBinlog, @@innodb_flush_log_at_trx_commit flush,
        @@global.time_zone timeZone, @@binlog_format logFormat, @@collation_server serverCollation,
        @@bind_address bindAddress, @@max_connections connections, DEFAULT_COLLATION_NAME collation
        FROM information_schema.schemata WHERE schema_name = 'rooftally'`,
    );
    expect(settings).to.deep.equal({
      logBin: 1,
      syncBinlog: 1,
      flush: 1,
      timeZone: '+00:00',
      logFormat: 'ROW',
      serverCollation: 'utf8mb4_bin',
      bindAddress: '127.0.0.1',
      connections: 300,
      collation: 'utf8mb4_bin',
    });
  });

  it('IDS-1 the database of `start` has no performance schema, but a binary log and its start time', async () => {
    const folder = join(stack.folder!, 'start');
    const own = await startSmallStack(INSTANCE, { purpose: 'start', folder, redisUrl: stack.redisUrl });
    const rows = await query(
      own,
      `SELECT @@performance_schema statistics, @@log_bin logBin
         FROM /*!80000 performance_schema.global_status *//*M! information_schema.global_status */
        WHERE variable_name = 'Uptime'`,
    ).finally(() => own.stop());
    expect(rows).to.deep.equal([{ statistics: 0, logBin: 1 }]);
  });

  it('RUN-13 the database makes no socket file, which some file systems cannot have', () => {
    const entries = readdirSync(stack.folder!, { recursive: true, withFileTypes: true });
    expect(entries.filter((entry) => entry.isSocket())).to.deep.equal([]);
  });

  it('Redis evicts nothing and writes its changes to a log file', async () => {
    const settings = await withRedis(stack, async (redis) =>
      redis.config('GET', 'maxmemory-policy', 'appendonly', 'appendfsync', 'save', 'bind'),
    );
    expect(Object.fromEntries(pairs(settings as string[]))).to.deep.equal({
      'maxmemory-policy': 'noeviction',
      appendonly: 'yes',
      appendfsync: 'everysec',
      save: '',
      bind: '127.0.0.1',
    });
  });

  it('settings of the caller override the defaults', async () => {
    // `startSmallStack` asks for a buffer pool of 64 MB.
    const [row] = await query(stack, 'SELECT @@innodb_buffer_pool_size < 512 * 1024 * 1024 isSmaller');
    expect(row).to.deep.equal({ isSmaller: 1 });
  });

  it('other users cannot read the folders of the servers or the files with their passwords', () => {
    const paths = globSync(['{mysql,mariadb,redis}', '*/start.sql', '*/redis.conf'], { cwd: stack.folder! });
    expect(paths.map((path) => statSync(join(stack.folder!, path)).mode & 0o077)).to.deep.equal([0, 0, 0, 0]);
  });

  it('the command line of each server names its folder, by which a later run recognises it', () => {
    for (const { pid } of [stack.mysql, stack.redis]) expect(findCommandLine(pid!)).to.include(stack.folder);
  });

  it('all servers require the password', async () => {
    const url = new URL(stack.databaseUrl);
    url.password = '';
    const refusal = await query({ databaseUrl: url.href }, 'SELECT 1').catch((error: Error) => error.message);
    expect(refusal).to.include('Access denied');
    const ping = readRedisVersion({ url: `redis://127.0.0.1:${stack.redis.port}`, timeoutMs: 10_000 });
    expect(await ping.catch((error: Error) => error.message)).to.include('NOAUTH');
  });

  it('a second start with the same data is refused, and the error names the process that uses it', async () => {
    const refusal = await startSmallStack(INSTANCE).catch((error: Error) => error.message);
    expect(refusal).to.include(`process ${process.pid} already runs the servers in ${stack.folder}`);
  });

  it('a server that dies after its restart is reported, and the restart itself is not', async () => {
    const reports = () => logged.filter((line) => line.includes('ended unexpectedly'));
    await stack.redis.restart();
    expect(reports()).to.deep.equal([]);
    process.kill(stack.redis.pid!, 'SIGKILL');
    await eventually('the end of Redis', () => stack.redis.pid === null);
    await stack.redis.start();
    expect(reports()).to.have.length(1);
  });

  it('after a restart and after kill -9 it has the same port and data', async () => {
    await query(stack, 'CREATE TABLE kept (id INT PRIMARY KEY)');
    const ports = [stack.mysql.port, stack.redis.port];
    await stack.mysql.restart();
    await query(stack, 'INSERT INTO kept VALUES (1)');
    await stack.mysql.kill();
    expect(stack.mysql.pid).to.equal(null);
    await stack.mysql.start();
    await withRedis(stack, (redis) => redis.set('kept', '1'));
    await stack.redis.restart();
    expect(await query(stack, 'SELECT id FROM kept')).to.deep.equal([{ id: 1 }]);
    expect(await withRedis(stack, (redis) => redis.get('kept'))).to.equal('1');
    expect([stack.mysql.port, stack.redis.port]).to.deep.equal(ports);
    expect(isAlive(pids[0] as number)).to.equal(false);
  });

  it('the data is kept between two starts', async () => {
    await stack.stop();
    stack = await startSmallStack(INSTANCE, { fresh: false });
    expect(await query(stack, 'SELECT id FROM kept')).to.deep.equal([{ id: 1 }]);
    expect(await withRedis(stack, (redis) => redis.get('kept'))).to.equal('1');
  });

  it('no process is left after it has stopped', async () => {
    const running = [stack.mysql.pid, stack.redis.pid] as number[];
    expect(running.map(isAlive)).to.deep.equal([true, true]);
    await stack.stop();
    expect(running.map(isAlive)).to.deep.equal([false, false]);
  });

  it('a fresh start has no data, whatever the folder contains', async () => {
    // An old pid file whose process id now belongs to another program, here the test. The start must not kill it.
    writeFileSync(join(stack.folder as string, 'redis', 'redis.pid'), String(process.pid));
    stack = await startSmallStack(INSTANCE, { fresh: true });
    expect(await query(stack, 'SHOW TABLES')).to.deep.equal([]);
    expect(await withRedis(stack, (redis) => redis.dbsize())).to.equal(0);
  });

  it('if addresses are configured, no server is started, and the configured ones keep running', async () => {
    const { databaseUrl, redisUrl } = stack;
    const given = await startSmallStack('given', { databaseUrl, redisUrl });
    expect(given).to.deep.include({ databaseUrl, redisUrl, origin: 'given', folder: null });
    expect(given).to.deep.include({
      databaseVersion: stack.databaseVersion,
      redisVersion: stack.redisVersion,
    });
    const refusal = await given.mysql.stop().catch((error: Error) => error.message);
    expect(refusal).to.include('not ours');
    await given.stop();
    expect(await query(stack, 'SELECT 1 one')).to.deep.equal([{ one: 1 }]);
  });

  it('if no server answers at an address, the error shows it without its password', async () => {
    await stack.redis.stop();
    const { databaseUrl, redisUrl } = stack;
    const refusal = await startSmallStack('given', { databaseUrl, redisUrl }).catch(
      (error: Error) => error.message,
    );
    expect(refusal)
      .to.include(`REDIS_URL (127.0.0.1:${stack.redis.port})`)
      .and.not.to.include(new URL(redisUrl).password);
    await stack.redis.start();
  });

  it('if a server does not start, the end of its log is shown', async () => {
    // For a new folder, every source of servers would be downloaded and tried.
    await stack.stop();
    const options = { fresh: false, mysqlOptions: { datadir: '/nowhere/at/all' } };
    const refusal = await startSmallStack(INSTANCE, options).catch((error: Error) => error.message);
    expect(refusal).to.include('ended while it started').and.to.include('/nowhere/at/all');
  });
});

async function query(stack: Pick<Stack, 'databaseUrl'>, statement: string): Promise<object[]> {
  const orm = await MikroORM.init({
    clientUrl: stack.databaseUrl,
    entities: [],
    discovery: { warnWhenNoEntities: false },
  });
  try {
    const rows: object[] = await orm.em.getConnection().execute(statement);
    return Array.isArray(rows) ? rows.map((row) => ({ ...row })) : [];
  } finally {
    await orm.close(true);
  }
}

async function withRedis<T>(stack: Stack, ask: (redis: Redis) => Promise<T>): Promise<T> {
  const redis = new Redis(stack.redisUrl, { maxRetriesPerRequest: 1, retryStrategy: null as never });
  try {
    return await ask(redis);
  } finally {
    redis.disconnect();
  }
}

function pairs(list: string[]): [string, string][] {
  return list.flatMap((name, index) =>
    index % 2 === 0 ? [[name, list[index + 1] ?? ''] as [string, string]] : [],
  );
}
