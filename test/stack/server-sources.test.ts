/** The choice of packages on systems that the tests do not run on. `micromamba` is a script that records its call. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { expect } from 'chai';
import { condaSource } from '../../src/stack/conda-packages.ts';
import { DEBIAN_SID } from '../../src/stack/debian-packages.ts';
import { type LocateRequest, listSources, locatePrograms } from '../../src/stack/locate.ts';
import { parseOperatingSystem } from '../../src/stack/operating-system.ts';
import { pollUntil } from '../../src/stack/poll.ts';
import { sourcesForSeries } from '../../src/stack/series-sources.ts';
import { chooseSources } from '../../src/stack/server-sources.ts';
import type { StackError } from '../../src/stack/stack-error.ts';
import { controlSeconds } from './control-seconds.ts';

const linux = (...lines: string[]) => parseOperatingSystem('linux', `${lines.join('\n')}\n`);
const ubuntu = (version: string, codename: string) =>
  linux(
    `VERSION_ID="${version}"`,
    `VERSION_CODENAME=${codename}`,
    'ID=ubuntu',
    'ID_LIKE=debian',
    `UBUNTU_CODENAME=${codename}`,
  );

const SYSTEMS = {
  'Debian 11': linux('VERSION_ID="11"', 'VERSION_CODENAME=bullseye', 'ID=debian'),
  'Debian 12': linux('VERSION_ID="12"', 'VERSION_CODENAME=bookworm', 'ID=debian'),
  'Ubuntu 22.04': ubuntu('22.04', 'jammy'),
  'Ubuntu 24.04': ubuntu('24.04', 'noble'),
  'Ubuntu 26.04': ubuntu('26.04', 'resolute'),
  'Linux Mint 21': linux(
    'ID=linuxmint',
    'ID_LIKE="ubuntu debian"',
    'VERSION_CODENAME=virginia',
    'UBUNTU_CODENAME=jammy',
  ),
  'Rocky Linux 9': linux('ID="rocky"', 'ID_LIKE="rhel centos fedora"', 'VERSION_ID="9.4"'),
  Alpine: linux('ID=alpine', 'VERSION_ID=3.21.0'),
  macOS: parseOperatingSystem('darwin', ''),
  Windows: parseOperatingSystem('win32', ''),
};

describe('stack: sources of the servers', () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-sources-'));
  });
  afterEach(() => {
    mock.reset();
    rmSync(folder, { recursive: true });
  });

  const locate = (changes: Partial<LocateRequest>) =>
    locatePrograms({
      searchPath: '',
      packagesFolder: folder,
      sources: [],
      flavour: null,
      needs: { database: true, redis: true },
      log: () => {},
      ...changes,
    });

  for (const [name, without, withMicromamba] of [
    ['Debian 11', 'debian-sid', 'debian-sid conda-forge'],
    ['Debian 12', 'debian-sid own-suite', 'debian-sid conda-forge own-suite'],
    ['Ubuntu 22.04', '', 'conda-forge'],
    ['Ubuntu 24.04', 'own-suite', 'conda-forge own-suite'],
    ['Ubuntu 26.04', 'own-suite', 'conda-forge own-suite'],
    ['Linux Mint 21', '', 'conda-forge'],
    ['Rocky Linux 9', '', 'conda-forge'],
    ['Alpine', '', ''],
    ['macOS', '', 'conda-forge'],
    ['Windows', '', ''],
  ] as const)
    it(`RUN-13 ${name} tries ${without || 'nothing'}, and with micromamba ${withMicromamba || 'nothing'}`, () => {
      const namesWith = (installer: string | null) =>
        chooseSources({ system: SYSTEMS[name], installer, hasCondaEnvironment: false })
          .map((source) => source.name)
          .join(' ');
      expect([namesWith(null), namesWith('/bin/micromamba')]).to.deep.equal([without, withMicromamba]);
    });

  for (const [name, advice, uselessAdvice] of [
    ['Ubuntu 22.04', 'micromamba', 'brew'],
    ['macOS', 'brew install micromamba', 'apk'],
    ['Alpine', 'apk add mariadb redis', 'micromamba'],
    ['Windows', 'wsl --install', 'micromamba'],
  ] as const)
    it(`RUN-13 on ${name} without servers, one message in both languages advises "${advice}"`, async () => {
      const { text } = (await locate({ system: SYSTEMS[name] }).catch((error) => error)) as StackError;
      for (const message of [text.en, text.zh]) {
        expect(message.split('\n')[1]).to.contain(advice);
        expect(message).to.contain('DATABASE_URL').and.not.to.contain(uselessAdvice);
      }
      expect(text.zh).to.contain('没有找到 MySQL 和 Redis');
    });

  /** The script makes an environment with two programs, and then runs `lastLine`. */
  function plantMicromamba(lastLine = '', { name = 'micromamba', channels = ['defaults'] } = {}) {
    const script = `#!/bin/sh
      case "$1 $2" in
        'config ${name === 'conda' ? '--show' : 'list'}') exec echo '${JSON.stringify({ channels })}';;
        config*) exit 2;;
      esac
      echo "$@" >> '${folder}/calls'
      mkdir -p "$4/bin" && cd "$4/bin" || exit
      printf '#!/bin/sh\\necho Ver 8.4.2' > mysqld
      printf '#!/bin/sh\\necho Redis server v=8.0.1' > redis-server
      chmod +x mysqld redis-server
      ${lastLine}`;
    writeFileSync(join(folder, name), script, { mode: 0o755 });
    return { sources: [condaSource(join(folder, name))] };
  }

  it('RUN-13 the servers of conda-forge are downloaded once, and stay the first source even without micromamba', async () => {
    const conda = plantMicromamba();
    const [found] = await Promise.all([locate(conda), locate(conda)]);
    const prefix = join(folder, 'conda-forge');
    expect(found.database).to.include({ executable: `${prefix}/bin/mysqld`, version: '8.4.2' });
    expect(found.redis).to.include({ executable: `${prefix}/bin/redis-server`, version: '8.0.1' });
    expect(readFileSync(join(folder, 'calls'), 'utf8')).to.equal(
      `create --yes --prefix ${prefix} --override-channels --channel conda-forge mysql-server=8.4 redis-server>=7\n`,
    );
    rmSync(join(folder, 'micromamba'));
    expect(await locate({ sources: listSources('', folder) })).to.deep.equal(found);
  });

  for (const [ofData, isUpgrade, asked, given] of [
    ['9.7', false, '=9.7', '9.7'],
    ['8.4', true, '=9.7', '9.7'],
    ['9.7', true, '>=9.8', '26.7'],
  ] as const)
    it(`BAK-8 to ${isUpgrade ? 'upgrade' : 'open'} data of ${ofData}, conda is asked for ${asked}, and later starts find both versions`, async () => {
      await locate(plantMicromamba());
      const { sources } = plantMicromamba(`printf '#!/bin/sh\\necho Ver ${given}.1' > mysqld`);
      const versionFor = async (series: { ofData: string; isUpgrade: boolean }) =>
        (await locate({ series, sources: sourcesForSeries(sources, series, folder) })).database?.version;
      expect(await versionFor({ ofData, isUpgrade })).to.equal(`${given}.1`);
      expect(readFileSync(join(folder, 'calls'), 'utf8')).to.contain(` mysql-server${asked} `);
      rmSync(join(folder, 'micromamba'));
      expect(await versionFor({ ofData: given, isUpgrade: false })).to.equal(`${given}.1`);
      expect(await versionFor({ ofData: '8.4', isUpgrade: false })).to.equal('8.4.2');
    });

  it('BAK-8 only an upgrade downloads from Debian sid again, after it has tried the finished downloads', () => {
    const namesFor = (isUpgrade: boolean) =>
      sourcesForSeries([DEBIAN_SID], { ofData: '8.4', isUpgrade }, folder).map(({ name }) => name);
    expect(namesFor(true)).to.deep.equal(['debian-sid']);
    const finished = ['debian-sid', 'debian-sid-mysql-2020-01-01'];
    for (const name of [...finished, 'debian-sid-mysql-2020-01-02.unfinished']) mkdirSync(join(folder, name));
    expect(namesFor(false)).to.deep.equal(finished);
    expect(namesFor(true).join()).to.match(new RegExp(`^${finished},debian-sid-mysql-[\\d-]+$`));
  });

  for (const name of ['micromamba', 'mamba', 'conda'])
    it(`RUN-13 ${name} is found on the PATH, and downloads from the mirror among the user’s channels`, async () => {
      const mirror = 'https://mirror.example/cloud/conda-forge/';
      plantMicromamba('', { name, channels: ['https://mirror.example/pkgs/main/', mirror] });
      const sources = listSources(folder, folder).filter((source) => 'installer' in source);
      expect((await locate({ sources })).database?.version).to.equal('8.4.2');
      expect(readFileSync(join(folder, 'calls'), 'utf8')).to.contain(
        `--override-channels --channel ${mirror} `,
      );
    });

  it('RUN-13 while the installer works, its latest line is shown with the seconds', async () => {
    const conda = plantMicromamba(
      `printf '\\033[32mLinking\\033[0m   mysql\\r--\\n'; until [ -e ../../seen ]; do sleep 0.02; done`,
    );
    const clock = mock.method(globalThis, 'setInterval');
    const logged: string[] = [];
    const located = locate({ ...conda, log: (line) => logged.push(line) });
    try {
      await pollUntil(
        async () => {
          clock.mock.calls[0]?.arguments[0]?.();
          return /^micromamba, \d+ s: Linking mysql$/.exec(logged.at(-1) ?? '');
        },
        { everyMs: 10, timeoutMs: 30_000, timeoutText: () => logged.join() },
      );
    } finally {
      clock.mock.restore();
      writeFileSync(join(folder, 'seen'), '');
      await located;
    }
  });

  for (const [what, bytes, seconds, outcome] of [
    ['is stopped within 30 seconds if its mirror is silent', 0, 30, 'no response from the mirror'],
    ['may take minutes once its mirror has responded', 10_000, 300, '8.4.2'],
  ] as const)
    it(`RUN-13 micromamba ${what}`, async () => {
      const waiting = join(folder, 'waiting');
      const conda =
        plantMicromamba(`mkdir "$CONDA_PKGS_DIRS"; printf '%${bytes}s' '' > "$CONDA_PKGS_DIRS/index"
        : > '${waiting}'; while [ -e '${waiting}' ]; do sleep 0.02; done`);
      const passSeconds = controlSeconds();
      const result = locate(conda).then(({ database }) => database?.version, String);
      await passSeconds(() => existsSync(waiting), seconds);
      rmSync(waiting);
      expect(await result).to.contain(outcome);
      expect(existsSync(join(folder, 'conda-forge.cache'))).to.equal(false);
    });

  it('RUN-13 an installer that is gone is named with the others that would serve', async () => {
    expect(await locate({ sources: [condaSource(join(folder, 'gone'))] }).catch(String)).to.contain(
      'none of micromamba, mamba, conda is on the PATH',
    );
  });

  it('RUN-13 if micromamba fails, its error is shown, and the next start begins again', async () => {
    const failing = plantMicromamba('touch half; echo no network >&2; exit 1');
    expect(await locate(failing).catch(String))
      .to.contain('micromamba create: no network')
      .and.not.to.contain('put micromamba');
    expect((await locate(plantMicromamba())).database?.version).to.equal('8.4.2');
    expect(existsSync(join(folder, 'conda-forge/bin/half'))).to.equal(false);
  });
});
