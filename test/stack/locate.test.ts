/**
 * Finds the programs of the database and of Redis: first in the PATH, then in unpacked packages. No real server is
 * started: `plant` puts a script into the searched folder that only prints a version line.
 */

import fs, {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { mock } from 'node:test';
import { expect } from 'chai';
import { condaSource } from '../../src/stack/conda-packages.ts';
import { startStack } from '../../src/stack/embedded-stack.ts';
import { type LocateRequest, locatePrograms, withAdministrationFolders } from '../../src/stack/locate.ts';
import { readOrMakePassword } from '../../src/stack/password.ts';
import { isSupported, parseVersion } from '../../src/stack/programs.ts';
import { tailOf } from '../../src/stack/server.ts';
import { getStack } from '../support/run/servers.ts';
import { smallStackOptions } from '../support/servers/small-stack.ts';

const VERSION_LINES: [line: string, means: object | null][] = [
  ['/usr/sbin/mysqld  Ver 9.7.4-2 for Linux on x86_64 ((Debian))', { flavour: 'mysql', version: '9.7.4' }],
  [
    'mysqld  Ver 8.4.3 for Linux on aarch64 (MySQL Community Server - GPL)',
    { flavour: 'mysql', version: '8.4.3' },
  ],
  [
    'mariadbd  Ver 10.11.14-MariaDB-0+deb12u2 for debian-linux-gnu on x86_64 (Debian 12)',
    { flavour: 'mariadb', version: '10.11.14' },
  ],
  [
    'Redis server v=8.0.6 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64',
    { flavour: 'redis', version: '8.0.6' },
  ],
  ['Valkey server v=8.1.1 sha=00000000:0 malloc=jemalloc-5.3.0', { flavour: 'valkey', version: '8.1.1' }],
  ['command not found', null],
];

describe('stack: finding the servers', () => {
  let folder: string;
  let bin: string;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-locate-'));
    bin = join(folder, 'bin');
    mkdirSync(bin);
  });

  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  for (const [line, means] of VERSION_LINES) {
    it(`the version is read from "${line}"`, () => expect(parseVersion(line)).to.deep.equal(means));
  }

  it('programs in the PATH are used', async () => {
    plant('mysqld', 'mysqld  Ver 9.1.0 for Linux on x86_64 (Source)');
    plant('valkey-server', 'Valkey server v=8.1.1 sha=0 malloc=libc');
    const found = await locatePrograms(request());
    expect(found.database).to.deep.include({ flavour: 'mysql', version: '9.1.0', origin: 'path' });
    expect(found.redis).to.deep.include({ flavour: 'valkey', version: '8.1.1', origin: 'path' });
    expect(found.database?.executable).to.equal(join(bin, 'mysqld'));
  });

  it('only the given folders are searched, to which a stack adds the machine’s sbin folders', async () => {
    const stat = mock.method(fs, 'statSync');
    syncBuiltinESMExports();
    await locatePrograms(request()).catch(String);
    const folders = new Set(stat.mock.calls.map((call) => dirname(String(call.arguments[0]))));
    stat.mock.restore();
    syncBuiltinESMExports();
    expect([...folders]).to.deep.equal([bin]);
    expect(withAdministrationFolders('/bin')).to.equal('/bin:/usr/local/sbin:/usr/sbin');
  });

  it('BAK-8 data is opened by its own series of MySQL, and by the next ones only on request', async () => {
    for (const [ofData, version, isUpgrade, isUsed] of [
      ['8.4', '8.4.9', false, true],
      ['8.4', '9.7.1', false, false],
      ['8.4', '9.7.1', true, true],
      ['8.4', '10.0.0', true, false],
      ['9.7', '10.0.0', true, true],
      ['9.7', '8.4.9', false, false],
      ['9.7', '8.4.9', true, false],
    ] as const) {
      plant('mysqld', `mysqld  Ver ${version} for Linux`);
      const wanted = request({
        flavour: 'mysql',
        series: { ofData, isUpgrade },
        needs: { database: true, redis: false },
      });
      const result = await locatePrograms(wanted).then(() => 'used', String);
      expect(result, `${ofData} on ${version}`).to.contain(
        isUsed ? 'used' : `The data is of MySQL ${ofData}`,
      );
    }
  });

  it('BAK-8 Redis keeps its data at a restart, and starts empty after another version', async () => {
    const options = smallStackOptions('', { folder, fresh: false, databaseUrl: getStack().databaseUrl });
    const restart = async () => (await startStack(options)).stop();
    const data = join(folder, 'redis/data');
    await restart();
    writeFileSync(join(data, 'kept'), '');
    await restart();
    expect(readdirSync(data)).to.include('kept');
    const marker = readdirSync(data).find((name) => name.startsWith('written-by-'))!;
    renameSync(join(data, marker), join(data, 'written-by-valkey-1.0.0'));
    await restart();
    expect(readdirSync(data)).not.to.include('kept');
  });

  it('each server is supported from its lowest version on, and versions are compared as numbers', () => {
    for (const [flavour, ...versions] of [
      ['mysql', '8.3.9', '8.4.0', '10.0.0'],
      ['mariadb', '10.10.9', '10.11.0', '11.0.0'],
      ['redis', '6.1.9', '6.2.0', '6.10.0'],
      ['valkey', '7.1.9', '7.2.0', '7.2.1'],
    ] as const)
      expect(
        versions.map((version) => isSupported({ flavour, version })),
        flavour,
      ).to.deep.equal([false, true, true]);
  });

  it('the end of a log is its last 15 lines', () => {
    const file = join(folder, 'server.log');
    expect(tailOf(file)).to.equal('(no log)');
    const lines = Array.from({ length: 16 }, (_, at) => `line ${at}`);
    writeFileSync(file, `${lines.join('\n')}\n`);
    expect(tailOf(file).split('\n')).to.deep.equal(lines.slice(1));
  });

  it('the password of a server is made once, and only its owner can read it', () => {
    const file = join(folder, 'password');
    expect(readOrMakePassword(file))
      .to.match(/^[0-9a-f]{36}$/)
      .and.to.equal(readOrMakePassword(file));
    expect(statSync(file).mode & 0o777).to.equal(0o600);
  });

  it('an unsupported version is skipped, and this is reported', async () => {
    plant('mysqld', 'mysqld  Ver 5.7.44 for Linux on x86_64 (Source)');
    plant('mariadbd', 'mariadbd  Ver 11.4.2-MariaDB for Linux on x86_64');
    plant('redis-server', 'Redis server v=7.4.0 sha=0');
    const said: string[] = [];
    const found = await locatePrograms(request({ log: (line) => said.push(line) }));
    expect(found.database).to.deep.include({ flavour: 'mariadb', version: '11.4.2' });
    expect(said.join()).to.include('MySQL 5.7.44 is older than 8.4.0');
  });

  it('if a type of database is requested, only this type is used', async () => {
    plant('mysqld', 'mysqld  Ver 9.1.0 for Linux on x86_64 (Source)');
    plant('mariadbd', 'mariadbd  Ver 11.4.2-MariaDB for Linux on x86_64');
    plant('redis-server', 'Redis server v=7.4.0 sha=0');
    const found = await locatePrograms(request({ flavour: 'mariadb' }));
    expect(found.database?.flavour).to.equal('mariadb');
  });

  it('nothing is searched for if addresses are configured', async () => {
    plant('redis-server', 'Redis server v=7.4.0 sha=0');
    const found = await locatePrograms(request({ needs: { database: false, redis: true } }));
    expect(found.database).to.equal(undefined);
    expect(found.redis?.version).to.equal('7.4.0');
  });

  it('if one source of packages fails, the next one is tried', async () => {
    plant('redis-server', 'Redis server v=7.4.0 sha=0');
    const said: string[] = [];
    const broken = (name: string) => ({
      name,
      label: name,
      suite: null,
      database: 'mysql' as const,
      packages: ['none'],
    });
    // Where a folder should be made there is a file: neither source can even begin.
    writeFileSync(join(folder, 'packages'), '');
    const refusal = await refusalOf(
      locatePrograms(
        request({ sources: [broken('first'), broken('second')], log: (line) => said.push(line) }),
      ),
    );
    expect(said.map((line) => line.split(':')[0])).to.deep.equal(['cannot use first', 'cannot use second']);
    expect(refusal).to.include('first').and.to.include('second');
  });

  it('if nothing is found, the error lists where it was searched and what to do', async () => {
    const refusal = await refusalOf(
      startStack({ purpose: 'test', root: folder, fresh: true, searchPath: '', sources: [] }),
    );
    expect(refusal).to.include('No MySQL and no Redis was found');
    expect(refusal).to.include('DATABASE_URL and REDIS_URL');
    expect(refusal).to.include('mysqld, mariadbd, redis-server, valkey-server');
    expect(refusal).to.include('docker compose up -d');
  });

  describe('a program that does not start', () => {
    /** MySQL makes its data folder, and then fails. The environment of conda-forge is the first source on every system. */
    function plantFailingServers(): void {
      for (const [path, version] of [
        ['bin/mysqld', 'Ver 8.4.1'],
        ['bin/redis-server', 'Redis server v=7.0.1'],
        // These hide the machine's own programs in /usr/sbin.
        ['bin/mariadbd', ''],
        ['bin/valkey-server', ''],
        ['packages/conda-forge/bin/mysqld', 'Ver 8.4.2'],
        ['packages/conda-forge/bin/redis-server', 'Redis server v=7.0.2'],
        ['packages/conda-forge/.complete', ''],
        // Empty folders count as unpacked, so nothing is downloaded.
        ['packages/debian-sid/empty', ''],
        ['packages/own-suite/empty', ''],
      ] as const) {
        const script = `#!/bin/sh
          case "$*" in
            *--version) echo '${version}';;
            *--initialize*) mkdir "$(printf '%s\\n' "$@" | sed -n s/^--datadir=//p)";;
            *) echo '${version} is denied'; exit 1;;
          esac`;
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), script, { mode: 0o755 });
      }
    }
    const start = (changes = {}) =>
      refusalOf(startStack({ purpose: 'start', root: folder, fresh: false, searchPath: bin, ...changes }));

    it('RUN-13 for a new data folder each source is tried, the message names each cause, and no data is left', async () => {
      plantFailingServers();
      const refusal = await start();
      expect(refusal).to.include('No MySQL and no Redis was found that starts here');
      for (const version of ['8.4.1', '8.4.2', '7.0.1', '7.0.2'])
        expect(refusal).to.include(`${version} is denied`);
      expect(existsSync(join(folder, 'start/mysql/data'))).to.equal(false);
    });

    it('RUN-13 a data folder on another file system is made there, and is no copy of the template', async () => {
      plantFailingServers();
      const real = fs.statSync;
      const stat = mock.method(fs, 'statSync', (path: string) =>
        path.endsWith('templates') ? { dev: -1 } : real(path),
      );
      syncBuiltinESMExports();
      const refusal = await start({ sources: [] });
      stat.mock.restore();
      syncBuiltinESMExports();
      expect(refusal).to.include('8.4.1 is denied');
      expect(readdirSync(join(folder, 'templates'))).to.deep.equal([]);
    });

    it('no package is tried if downloads are forbidden', async () => {
      plantFailingServers();
      expect(await start({ sources: [] }))
        .to.include('8.4.1 is denied')
        .and.not.to.include('8.4.2');
    });

    it('RUN-13 existing data stays; a downloaded server that fails on it ends the search with its log', async () => {
      plantFailingServers();
      mkdirSync(join(folder, 'start/mysql/data/rooftally'), { recursive: true });
      const logged: string[] = [];
      expect(await start({ log: (line: string) => logged.push(line) }))
        .to.match(/^MySQL ended while it started/)
        .and.to.include('8.4.2 is denied');
      expect(logged.join()).not.to.include('Debian');
      expect(existsSync(join(folder, 'start/mysql/data/rooftally'))).to.equal(true);
    });

    it('RUN-13 the next source gives only the server that has failed', async () => {
      plantFailingServers();
      const { database, redis } = await locatePrograms(
        request({
          sources: [condaSource('none')],
          start: async ({ version }) => {
            if (version === '8.4.1') throw new Error('denied');
          },
        }),
      );
      expect([database?.version, redis?.version]).to.deep.equal(['8.4.2', '7.0.1']);
    });
  });

  it('the error names only the server that is missing', async () => {
    for (const [database, name] of [
      [true, 'MariaDB'],
      [false, 'Redis'],
    ] as const) {
      const search = request({ searchPath: '', flavour: 'mariadb', needs: { database, redis: !database } });
      expect(await refusalOf(locatePrograms(search))).to.include(`No ${name} was found`);
    }
  });

  // A failed start must release the lock on its folder. The second start shows this by getting as far as the search.
  it('afterwards the folder is not locked', async () => {
    const options = {
      purpose: 'test',
      root: folder,
      fresh: true,
      searchPath: '',
      sources: [],
    } as const;
    await refusalOf(startStack(options));
    expect(await refusalOf(startStack(options))).to.include('No MySQL');
    expect(existsSync(join(folder, 'packages'))).to.equal(false);
  });

  function plant(name: string, says: string): void {
    writeFileSync(join(bin, name), `#!/bin/sh\necho '${says}'\n`);
    chmodSync(join(bin, name), 0o755);
  }

  function request(changes: Partial<LocateRequest> = {}): LocateRequest {
    return {
      searchPath: bin,
      packagesFolder: join(folder, 'packages'),
      sources: [],
      flavour: null,
      needs: { database: true, redis: true },
      log: () => {},
      ...changes,
    };
  }
});

async function refusalOf(work: Promise<unknown>): Promise<string> {
  const outcome = await work.then(
    () => null,
    (error: Error) => error.message,
  );
  if (outcome === null) throw new Error('it was not refused');
  return outcome;
}
