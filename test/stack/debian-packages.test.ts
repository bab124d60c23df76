/** Downloading and unpacking packages. Shell scripts stand in for apt and dpkg, so no network is needed. */
import fs, {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { mock } from 'node:test';
import { expect } from 'chai';
import {
  DEBIAN_SID,
  MACHINE_SUITE,
  OWN_SUITE,
  type PackageSet,
  unpackPackages,
} from '../../src/stack/debian-packages.ts';
import { locatePrograms } from '../../src/stack/locate.ts';
import { mysqlArguments } from '../../src/stack/mysql-arguments.ts';
import { copyTemplate, prepareTemplate } from '../../src/stack/mysql-template.ts';
import { parseOperatingSystem } from '../../src/stack/operating-system.ts';
import type { DatabaseProgram } from '../../src/stack/programs.ts';
import { findBrowser, NoBrowserError } from '../support/browser/find-browser.ts';
import { findPrometheus } from '../support/servers/prometheus-server.ts';
import { controlSeconds } from './control-seconds.ts';

const LIBRARIES = 'usr/lib/x86_64-linux-gnu';
const LOADER = `${LIBRARIES}/ld-linux-x86-64.so.2`;

describe('stack: programs from packages', () => {
  const { env } = process;
  let folder: string;
  let logged: string[];
  const log = (line: string) => void logged.push(line);
  const pathOf = (name: string) => join(folder, name);
  const read = (name: string) => readFileSync(pathOf(name), 'utf8');
  const list = (name: string) => readdirSync(pathOf(name)).sort();

  function writeScript(name: string, script = ''): string {
    mkdirSync(dirname(pathOf(name)), { recursive: true });
    writeFileSync(pathOf(name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    return pathOf(name);
  }

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-packages-'));
    logged = [];
    process.env = { PATH: `${folder}/bin:/usr/bin:/bin` };
    writeScript('bin/dpkg', 'echo riscv64');
    writeScript(
      'bin/apt-config',
      `echo 'Acquire::http::Proxy "proxy";'; echo 'Acquire::cdrom::mount "/media";'`,
    );
    // Each package contains a file with its own name, two programs and documents.
    writeScript(
      'bin/dpkg-deb',
      `cd "$3" && mkdir -p usr/bin usr/share/doc usr/share/mysql &&
      touch "$(basename "$2")" usr/bin/redis-check-rdb usr/bin/perl`,
    );
    writeScript(
      // The call in WAITING_CALL waits until the file `waiting` is deleted.
      // The call in FAILING_CALL fails. `update` copies apt's settings into the test's folder. Installing a and b
      // downloads five packages of 9.92 MB each.
      'bin/apt-get',
      `own=$(dirname "$APT_CONFIG")
      echo "$http_proxy,$https_proxy,$no_proxy" > '${folder}/proxies'
      [ "$*" != "$WAITING_CALL" ] || { : > '${folder}/waiting'; while [ -e '${folder}/waiting' ]; do sleep 0.02; done; }
      case "$*" in
        "$FAILING_CALL") printf 'W: warning\\n\\n1\\n2\\n3\\n4\\n5\\n6\\n7\\n' >&2; exit 100;;
        *"--print-uris update") for host in $OTHER_SOURCE mirror; do echo "'http://$host/dists/stable/main/binary-all/P'"; done;;
        update) grep -q //mirror "$own/sources.list" || { echo E: not signed >&2; exit 100; }
          cp "$APT_CONFIG" "$own/sources.list" "$own/status" '${folder}';;
        "--print-uris --download-only install a b") for name in a aa b c d; do echo "'http://x' $name 9920000 MD5"; done;;
        "--download-only install a b") echo Reading; echo Building
          for name in a aa b c d; do echo Get:; : > "$own/archives/$name"_1.deb; done;;
        *) exit 1;;
      esac`,
    );
  });
  afterEach(() => {
    process.env = env;
    mock.reset();
    syncBuiltinESMExports();
    rmSync(folder, { recursive: true });
  });

  describe('downloads', () => {
    const unpack = (changes: Partial<PackageSet> = {}) =>
      unpackPackages(
        { name: 'set', label: 'A and B', suite: MACHINE_SUITE, packages: ['a', 'b'], ...changes },
        folder,
        log,
      );

    it('two callers share one download; documents, unused programs and the rest of a crashed attempt are removed', async () => {
      writeScript('set.unfinished/root/left-over');
      expect(await Promise.all([unpack(), unpack()])).to.deep.equal([pathOf('set'), pathOf('set')]);
      expect(logged).to.deep.equal([
        `waiting for process ${process.pid}, which is unpacking A and B`,
        "searching this machine's package mirror for A and B",
        'downloading 5 packages, 50 MB',
        // Progress is logged at each quarter, which the first of five packages does not reach.
        ...[2, 3, 4, 5].map((done) => `downloading: ${done} of 5 packages`),
        'unpacking 5 packages',
      ]);
      expect(list('set')).to.deep.equal(['a_1.deb', 'aa_1.deb', 'b_1.deb', 'c_1.deb', 'd_1.deb', 'usr']);
      expect(list('set/usr/share')).to.deep.equal(['mysql']);
      // Both are the same program. The package has only the first name, so the second is added as a link.
      expect(list('set/usr/bin')).to.deep.equal(['redis-check-rdb', 'redis-server']);
      expect(readlinkSync(pathOf('set/usr/bin/redis-server'))).to.equal('redis-check-rdb');
      expect(existsSync(pathOf('set.unfinished'))).to.equal(false);
      expect(read('sources.list')).to.match(/^deb .*http:\/\/mirror stable main( universe)?\n$/);
    });

    it('another suite comes from the same mirror, and only the requested packages are unpacked', async () => {
      await unpack({ suite: 'sid', unpackOnly: ['a', 'c'] });
      expect(read('sources.list')).to.match(/ http:\/\/mirror sid main\n$/);
      expect(list('set')).to.deep.equal(['a_1.deb', 'c_1.deb', 'usr']);
    });

    it('RUN-13 another maker’s source that looks like the mirror is passed over', async () => {
      process.env.OTHER_SOURCE = 'maker';
      await unpack();
      expect(read('sources.list')).to.contain(' http://mirror stable ');
    });

    it('apt uses the proxy of the machine, but none of its folders, hooks or installed packages, and asks nothing', async () => {
      await unpack({ unpackOnly: [] });
      const settings = Object.fromEntries(
        [...read('apt.conf').matchAll(/^(\S+) "(.*)";$/gm)].map(([, name, value]) => [name, value]),
      );
      for (const name of [
        'State::Lists',
        'State::status',
        'Cache',
        'Cache::archives',
        'Log',
        'Etc::sourcelist',
      ])
        expect(settings[`Dir::${name}`], name).to.include(folder);
      for (const name of ['main', 'parts', 'sourceparts', 'preferences', 'preferencesparts'])
        expect(settings[`Dir::Etc::${name}`], name).to.equal('/dev/null');
      expect(settings)
        .to.include({
          'Acquire::http::Proxy': 'proxy',
          'APT::Architecture': 'riscv64',
          'APT::Install-Recommends': 'false',
          'APT::Get::Assume-Yes': 'true',
          'APT::Update::Error-Mode': 'any',
        })
        .and.not.have.property('Acquire::cdrom::mount');
      expect(read('status')).to.equal('');
    });

    it('RUN-13 apt gets upper-case proxy variables, unless a lower-case one is set', async () => {
      Object.assign(process.env, {
        HTTP_PROXY: 'upper',
        HTTPS_PROXY: 'upper',
        https_proxy: 'lower',
        NO_PROXY: 'a, b',
      });
      await unpack();
      expect(read('proxies')).to.equal('upper,lower,a, b\n');
    });

    const isWaiting = () => existsSync(pathOf('waiting'));

    for (const call of ['update', '--download-only install a b'])
      it(`RUN-13 a mirror that is silent during "${call}" is given up within 30 seconds`, async () => {
        process.env.WAITING_CALL = call;
        const passSeconds = controlSeconds();
        const result = unpack().catch(String);
        await passSeconds(isWaiting, 30);
        expect(await result).to.contain('no response from the mirror');
      });

    it('RUN-13 a slow download goes on as long as bytes arrive', async () => {
      process.env.WAITING_CALL = '--download-only install a b';
      const passSeconds = controlSeconds();
      const result = unpack().catch(String);
      for (const received of ['a', 'ab', 'abc']) {
        await passSeconds(isWaiting, 20);
        writeFileSync(pathOf('set.unfinished/apt/archives/partial/a'), received);
      }
      rmSync(pathOf('waiting'));
      expect(await result).to.equal(pathOf('set'));
    });

    it('if apt fails, its first six errors are shown without warnings, and the packages do not count as unpacked', async () => {
      for (const [call, step] of [
        ['update', 'update'],
        ['--download-only install a b', 'install'],
      ]) {
        process.env.FAILING_CALL = call;
        expect(await unpack().catch(String)).to.equal(`StackError: apt-get ${step}: 1 · 2 · 3 · 4 · 5 · 6`);
        expect(existsSync(pathOf('set'))).to.equal(false);
      }
      writeScript('bin/apt-get');
      expect(await unpack().catch(String)).to.include('names no mirror');
    });
  });

  /** Creates unpacked packages whose programs print the given texts. */
  function writeUnpacked(name: string, programs: Record<string, string>): void {
    // An unpacked program is called as `<loader> --library-path <libraries> <program>`.
    writeScript(`packages/${name}/${LOADER}`, 'exec "$3"');
    for (const [program, text] of Object.entries(programs))
      writeScript(`packages/${name}/usr/bin/${program}`, `echo '${text}'`);
  }

  it('MySQL is preferred to MariaDB, unless MariaDB is requested or MySQL is too old or does not run', async () => {
    const redis = { 'redis-server': 'Redis server v=7.0.1' };
    writeUnpacked('own-suite', { ...redis, mariadbd: 'Ver 11.4.2-MariaDB' });
    for (const [mysqld, flavour, expected] of [
      ['Ver 9.1.0', null, 'mysql 9.1.0'],
      ['Ver 9.1.0', 'mariadb', 'mariadb 11.4.2'],
      ['Ver 8.0.0', null, 'mariadb 11.4.2'],
      ['', null, 'mariadb 11.4.2'],
    ] as const) {
      writeUnpacked('debian-sid', { ...redis, mysqld });
      const needs = { database: true, redis: true };
      const found = await locatePrograms({
        searchPath: '',
        packagesFolder: pathOf('packages'),
        sources: [DEBIAN_SID, OWN_SUITE],
        flavour,
        needs,
        log,
      });
      expect(`${found.database?.flavour} ${found.database?.version}`).to.equal(expected);
      expect(found.database?.origin).to.equal('unpacked');
      expect(found.redis).to.include({ flavour: 'redis', version: '7.0.1', origin: 'unpacked' });
    }
  });

  it('an installed database is kept if only Redis must come from packages, and no further source is tried', async () => {
    writeScript('bin/mysqld', 'echo Ver 8.4.1');
    writeUnpacked('debian-sid', { mysqld: 'Ver 9.1.0', 'redis-server': 'Redis server v=7.0.1' });
    const needs = { database: true, redis: true };
    const { database } = await locatePrograms({
      searchPath: pathOf('bin'),
      packagesFolder: pathOf('packages'),
      sources: [DEBIAN_SID, OWN_SUITE],
      flavour: null,
      needs,
      log,
    });
    expect(database).to.include({ version: '8.4.1', installation: null });
    expect(list('packages')).to.deep.equal(['debian-sid']);
  });

  it('RUN-13 an installed MySQL with data still gets its Redis from the packages of MariaDB', async () => {
    writeScript('bin/mysqld', 'echo Ver 8.4.1');
    writeUnpacked('own-suite', { 'redis-server': 'Redis server v=7.0.1' });
    const { redis } = await locatePrograms({
      searchPath: pathOf('bin'),
      packagesFolder: pathOf('packages'),
      sources: [OWN_SUITE],
      flavour: 'mysql',
      needs: { database: true, redis: true },
      log,
    });
    expect(redis).to.include({ version: '7.0.1', origin: 'unpacked' });
  });

  it('an installed Prometheus is used only together with an executable promtool', async () => {
    const find = () =>
      findPrometheus({ root: folder, searchPath: `${folder}/bin:${folder}/second:${folder}/third`, log });
    const installed = writeScript('bin/prometheus');
    writeScript('second/prometheus');
    writeFileSync(pathOf('bin/promtool'), 'not executable');
    mkdirSync(pathOf('second/promtool'));
    writeUnpacked('prometheus', { prometheus: '' });
    expect(await find().catch(String)).to.include('there is no promtool');
    writeUnpacked('prometheus', { promtool: '' });
    for (const [name, { leadingArgs }] of Object.entries(await find()))
      expect(leadingArgs.at(-1)).to.equal(pathOf(`packages/prometheus/usr/bin/${name}`));
    const promtool = writeScript('third/promtool');
    expect(await find()).to.deep.equal({
      prometheus: { executable: installed, leadingArgs: [] },
      promtool: { executable: promtool, leadingArgs: [] },
    });
  });

  describe('the browser', () => {
    const find = (osRelease = 'ID=debian', platform: NodeJS.Platform = 'linux', more = {}) =>
      findBrowser({
        root: folder,
        environment: { PATH: pathOf('bin'), ...more },
        log,
        system: parseOperatingSystem(platform, osRelease),
      });
    beforeEach(() => {
      writeUnpacked('chromium', {});
      writeUnpacked('chinese-font', {});
      // The folder `fonts` stands in for the fonts of the machine.
      for (const name of ['existsSync', 'readdirSync'] as const) {
        const real = fs[name];
        mock.method(fs, name, (path: string, ...rest: unknown[]) =>
          Reflect.apply(real, fs, [path === '/usr/share/fonts' ? pathOf('fonts') : path, ...rest]),
        );
      }
      syncBuiltinESMExports();
    });

    it('an unpacked Chromium gets the libraries of the machine before its own, and the unpacked font', async () => {
      const root = pathOf('packages/chromium');
      expect(await find()).to.deep.equal({
        executablePath: `${root}/usr/lib/chromium/chromium-headless-shell`,
        env: {
          PATH: pathOf('bin'),
          LD_LIBRARY_PATH: `/${LIBRARIES}:${root}/${LIBRARIES}:${root}/${LIBRARIES}/pulseaudio`,
          FONTCONFIG_FILE: pathOf('browser/fonts.conf'),
        },
      });
      expect(read('browser/fonts.conf')).to.include(
        `<dir>${folder}/packages/chinese-font/usr/share/fonts</dir>`,
      );
    });

    it('an installed browser is preferred, and Chromium is preferred to Chrome', async () => {
      for (const name of ['microsoft-edge', 'google-chrome', 'chromium-browser', 'chromium']) {
        const installed = writeScript(`bin/${name}`);
        const browser = await find();
        expect(browser.executablePath).to.equal(installed);
        expect(browser.env).to.have.keys('PATH', 'FONTCONFIG_FILE');
      }
    });

    it('a Mac’s application is taken, and no font is fetched for it', async () => {
      const edge = writeScript('Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge');
      rmSync(pathOf('packages'), { recursive: true });
      const { executablePath, env } = await find('', 'darwin', { HOME: folder });
      // On a real Mac, the machine's own application comes first.
      expect(executablePath === edge || executablePath.startsWith('/Applications/')).to.equal(true);
      expect(env).to.have.keys('PATH', 'HOME');
      expect(logged).to.deep.equal([]);
    });

    it('Ubuntu’s snap and its stand-in are no browser, and other systems fetch none', async () => {
      writeScript('bin/chromium', 'echo Chromium 140.0 snap');
      writeScript('bin/chromium-browser', 'exit 1');
      for (const osRelease of ['ID=ubuntu\nID_LIKE=debian', 'ID=rocky'])
        expect(await find(osRelease).catch((error) => error)).to.be.instanceOf(NoBrowserError);
    });

    it('if apt fails, an installed browser goes without the font, and a missing one names the cause', async () => {
      rmSync(pathOf('packages'), { recursive: true });
      process.env.FAILING_CALL = 'update';
      const missing = await find().catch((error) => error);
      expect(missing)
        .to.be.instanceOf(NoBrowserError)
        .and.to.match(/apt-get update/);
      writeScript('bin/google-chrome');
      expect((await find()).env).to.have.keys('PATH');
    });

    it('a font is added only if the machine has no Chinese one', async () => {
      for (const [font, isAdded] of [
        ['NotoSerifCJK.ttc', false],
        ['NotoSansSC.otf', false],
        ['wqy-zenhei.ttc', false],
        ['SourceHanSans.otf', false],
        ['DejaVuSans.ttf', true],
        ['NotoSansCherokee.ttf', true],
      ] as const) {
        const file = writeScript(`fonts/truetype/${font}`);
        expect('FONTCONFIG_FILE' in (await find()).env, font).to.equal(isAdded);
        rmSync(file);
      }
    });
  });

  describe('the template of a data folder', () => {
    /** A server that runs the script in its data folder. */
    const programOf = (flavour: DatabaseProgram['flavour'], script = ''): DatabaseProgram => ({
      flavour,
      version: '1.2.3',
      executable: writeScript(
        'server',
        `data=$(printf '%s\\n' "$@" | sed -n s/^--datadir=//p)
        mkdir -p "$data" && cd "$data" || exit
        ${script}`,
      ),
      leadingArgs: ['first'],
      installation: { baseFolder: '/base', shareFolder: pathOf('share'), pluginFolder: '/plugins' },
    });
    const prepare = (program: DatabaseProgram) => prepareTemplate(program, folder, log);

    it('it is made once for a version, without the identity of the server or files of failed attempts', async () => {
      expect(
        await prepare(programOf('mysql', 'touch half; echo disk full >&2; exit 1')).catch(String),
      ).to.equal('StackError: MySQL 1.2.3 could not make a data folder:\ndisk full');
      const program = programOf('mysql', 'touch auto.cnf tables; echo "$@" >> ../calls');
      const [template] = await Promise.all([prepare(program), prepare(program)]);
      expect(template).to.equal(pathOf('mysql-1.2.3'));
      expect(read('calls')).to.match(/^first .* --initialize-insecure\n$/);
      writeScript('data.unfinished/half');
      copyTemplate(template, pathOf('data'));
      expect(list('data')).to.deep.equal(['tables']);
    });

    for (const prefix of ['mariadb', 'mysql'])
      it(`MariaDB gets its SQL files in order, if their names begin with ${prefix}`, async () => {
        const program = programOf('mariadb', 'cat > ../input; echo "$@" > ../calls');
        expect(await prepare(program).catch(String)).to.include(`${prefix}_system_tables.sql`);
        const names = [
          `${prefix}_system_tables`,
          `${prefix}_performance_tables`,
          `${prefix}_system_tables_data`,
          'maria_add_gis_sp_bootstrap',
          `${prefix}_sys_schema`,
        ];
        mkdirSync(pathOf('share'));
        for (const name of names) writeFileSync(pathOf(`share/${name}.sql`), name);
        await prepare(program);
        expect(read('input'))
          .to.match(/^CREATE DATABASE mysql;\nUSE mysql;/)
          .and.include(names.join('\n'));
        expect(read('calls')).to.include(' --bootstrap ');
      });

    it('only an unpacked server is told its folders, and only root asks to run as root', () => {
      const program = programOf('mysql');
      let userId = 0;
      mock.method(process as { getuid(): number }, 'getuid', () => userId);
      expect(mysqlArguments({ ...program, installation: null }, '/data')).to.deep.equal([
        'first',
        '--no-defaults',
        '--user=root',
        '--datadir=/data',
      ]);
      userId = 1_000;
      expect(mysqlArguments(program, '/data').slice(2, -1)).to.have.members([
        '--basedir=/base',
        `--lc-messages-dir=${folder}/share`,
        `--character-sets-dir=${folder}/share/charsets`,
        '--plugin-dir=/plugins',
        '--secure-file-priv=',
      ]);
    });
  });
});
