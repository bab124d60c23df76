/** The files of backups and restores, without a server. */
import { randomBytes } from 'node:crypto';
import {
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { mock } from 'node:test';
import { gzipSync } from 'node:zlib';
import { expect } from 'chai';
import { checkBackupFile, writeBackupFile } from '../../src/cli/backups/backup-file.ts';
import { settleRestore } from '../../src/cli/backups/restore-folder.ts';
import { backupName, isDailyDue, ownBackups } from '../../src/domain/backups/backup-names.ts';
import { locateClients } from '../../src/stack/client-programs.ts';
import { readDump } from '../../src/stack/dumps.ts';
import { writeProgram } from '../support/servers/shell.ts';
import { textOfBackup } from './commands.ts';

const MANIFEST = {
  release: '1.0.0',
  time: '2026-12-01T00:00:00.000Z',
  server: '8.4.2',
  migrations: [],
  keys: [],
};
const { signal } = new AbortController();

describe('backups: files', () => {
  let folder: string;
  let file: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-backup-'));
    file = join(folder, 'backup.sql.gz');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('BAK-2 a file that is cut, changed or of another kind is refused', async () => {
    const keys = [{ name: 'large', context: '', sealed: randomBytes(1_000_000).toString('base64') }];
    await writeBackupFile(file, { ...MANIFEST, keys }, Readable.from([Buffer.from('DO 1;')]), { signal });
    expect(await checkBackupFile(file, { signal })).to.deep.include({ ...MANIFEST, keys });
    expect(statSync(file).mode & 0o077, 'rights of others').to.equal(0);
    const whole = readFileSync(file);
    const cut = [0, 5, 5_000, whole.length - 1].map((length) => whole.subarray(0, length));
    const others = [gzipSync(textOfBackup(file).slice(0, -5)), gzipSync('DO 1;'), 'DO 1;'];
    for (const content of [...cut, whole.with(5_000, whole[5_000]! ^ 1), ...others]) {
      writeFileSync(file, content);
      expect(await checkBackupFile(file, { signal }).catch(String)).to.contain('incomplete, damaged');
    }
  });

  /** Scripts take the place of MySQL's clients. */
  function plantClients(version: string, script = '') {
    for (const name of ['mysql', 'mysqldump'])
      writeProgram(join(folder, 'bin'), name, `[ "$2" = --version ] && echo '${version}' && exit\n${script}`);
    return locateClients({
      flavour: 'mysql',
      searchPath: join(folder, 'bin'),
      root: folder,
      sources: [],
      log: () => {},
    });
  }

  async function backUpWith(script: string): Promise<void> {
    const clients = await plantClients('Ver 8.4.2', script);
    const dump = readDump(
      { clients, databaseUrl: 'mysql://me:se%23cret@127.0.0.1/books', databaseTls: null },
      signal,
    );
    await writeBackupFile(file, MANIFEST, dump, { signal });
  }

  it('BAK-1 a dump that fails halfway leaves no file', async () => {
    expect(await backUpWith('echo "DO 1;"; echo "Lost connection" >&2; exit 2').catch(String)).to.contain(
      'Lost connection',
    );
    expect(readdirSync(folder)).to.deep.equal(['bin']);
  });

  it('BAK-1 the password is on no command line', async () => {
    await backUpWith('echo "$@"; echo "$MYSQL_PWD"');
    const [, args, password] = textOfBackup(file).split('\n');
    expect(args).to.contain('--single-transaction').and.not.to.contain('cret');
    expect(password).to.equal('se#cret');
  });

  it("BAK-1 MariaDB's programs are not used for MySQL, although they have its names", async () => {
    expect(await plantClients('Ver 10.19 Distrib 10.11.18-MariaDB').catch(String)).to.contain(
      'Install the client package',
    );
  });

  it('BAK-4 after a crash between the last moves of a restore, the next command finishes them', async () => {
    const [restored, aside] = ['restored-20261201-080000', 'before-restore-20261201-080000'];
    const moves = [
      ...['mysql', 'redis', 'secret-key'].map((name) => [name, `${aside}/${name}`] as const),
      ...['secret-key', 'mysql'].map((name) => [`${restored}/${name}`, name] as const),
    ];
    for (let done = 0; done <= moves.length; done++) {
      const data = join(folder, String(done));
      const at = (path: string) => {
        mkdirSync(dirname(join(data, path)), { recursive: true });
        return join(data, path);
      };
      for (const name of ['mysql/data', 'redis/data', 'secret-key']) {
        writeFileSync(at(name), 'old');
        writeFileSync(at(`${restored}/${name}`), 'new');
      }
      for (const [from, to] of moves.slice(0, done)) renameSync(at(from), at(to));
      const log = mock.method(console, 'log', () => {});
      await settleRestore(data).finally(() => log.mock.restore());
      const files = globSync('**/{data,secret-key}', { cwd: data }).map(
        (name) => `${name} ${readFileSync(at(name))}`,
      );
      expect(files).to.have.members([
        'mysql/data new',
        'secret-key new',
        `${aside}/mysql/data old`,
        `${aside}/redis/data old`,
        `${aside}/secret-key old`,
      ]);
    }
  });

  it('BAK-5 the next backup is due at midnight in Shanghai', () => {
    const names = [backupName(new Date('2026-12-01T01:00:00Z'), 'daily', '0000000a')];
    const isDue = (now: string) => isDailyDue(ownBackups(names, '0000000a', new Date(now)), new Date(now));
    expect(['2026-12-01T15:59:59Z', '2026-12-01T16:00:00Z'].map(isDue)).to.deep.equal([false, true]);
  });
});
