/** Backups between the versions of MySQL, with each source of client programs, and on a full disk. */
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { locateClients } from '../../src/stack/client-programs.ts';
import { condaSource } from '../../src/stack/conda-packages.ts';
import { findSeriesOfData } from '../../src/stack/mysql-series.ts';
import { fileIn, runExpecting, textOfBackup } from '../backups/commands.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { ADMIN_TOKEN, askControlOrThrow } from '../support/system/rooftally.ts';
import { type StartedRooftally, startAsCompany } from '../support/system/started-rooftally.ts';
import { payFirstMonth } from './first-month.ts';
import { DEPLOY_FOLDER, log, run } from './programs.ts';
import { mariadb, mysql, type Servers, startServers } from './servers.ts';

const FOLDER = join(DEPLOY_FOLDER, 'backups');

/** The tables of bills and of uploaded files, as a backup has their rows. */
const rowsIn = (file: string) => textOfBackup(file).match(/^INSERT INTO `\w*(_bill|_piece)`[\s\S]*?;$/gm);

describe('backups on other servers', () => {
  let started: StartedRooftally | undefined;
  let servers: Servers | undefined;
  beforeEach(() => {
    rmSync(FOLDER, { recursive: true, force: true });
    mkdirSync(FOLDER, { recursive: true });
  });
  afterEach(async () => {
    await started?.stop();
    await servers?.stop();
    [started, servers] = [undefined, undefined];
    rmSync(FOLDER, { recursive: true });
  });

  it('BAK-3 BAK-8 a paid month moves from MySQL 9.7 to 8.4 and back, and data of 8.4 is upgraded only on request', async () => {
    const clients = await locateClients({
      flavour: 'mysql',
      searchPath: '',
      root: DEPLOY_FOLDER,
      sources: [condaSource('micromamba')],
      log,
    });
    const folders = [await mysql('8.4'), clients.dump].map(({ executable }) => dirname(executable));
    const on97 = { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN, ROOFTALLY_PORT: '0' };
    const on84 = { ...on97, PATH: [...folders, process.env.PATH].join(':') };
    const [first, second] = [join(FOLDER, 'first'), join(FOLDER, 'second')];
    const backUp = async (data: string, environment = on97) =>
      fileIn(await runExpecting(0, ['backup', '--data', data], environment));
    started = await startAsCompany({ dataFolder: first, environment: on97 });
    await payFirstMonth(started.url, first);
    await started.stop();
    // MySQL 8.4 is first on the PATH, but cannot open this data.
    await backUp(first, on84);
    let file = await backUp(first);
    const rows = rowsIn(file);
    expect(rows).to.have.length.above(2);

    for (const [dataFolder, environment, series] of [
      [second, on84, '8.4'],
      [first, on97, '9.7'],
    ] as const) {
      expect(textOfBackup(file)).not.to.contain(`"server":"${series}`);
      await runExpecting(
        0,
        ['restore', file, '--data', dataFolder, '--key-file', join(first, 'secret-key')],
        environment,
      );
      expect(findSeriesOfData(join(dataFolder, 'mysql'))).to.equal(series);
      started = await startAsCompany({ dataFolder, environment });
      await runExpecting(0, ['verify', '--data', dataFolder]);
      file = await backUp(dataFolder, environment);
      expect(rowsIn(file)).to.deep.equal(rows);
      await started.stop();
    }
    rmSync(first, { recursive: true });

    // Without micromamba, MySQL 8.4 cannot be downloaded.
    const refused = await runExpecting(1, ['start', '--data', second], { ...on97, PATH: FOLDER });
    expect(refused).to.contain('The data is of MySQL 8.4');
    started = await startAsCompany({ dataFolder: second, environment: on84, flags: ['--upgrade-mysql'] });
    expect(findSeriesOfData(join(second, 'mysql'))).to.equal('9.7');
    expect(readdirSync(join(second, 'mysql')).join()).to.contain('data-8.4-');
    expect(rowsIn(await backUp(second))).to.deep.equal(rows);
  });

  for (const [name, find] of [
    ['MySQL 8.4', () => mysql('8.4')],
    ['MariaDB', mariadb],
  ] as const)
    it(`BAK-1 BAK-3 ordinary rights are enough on ${name}, and a full disk leaves no file`, async () => {
      servers = await startServers(await find());
      const keys = { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING, ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN };
      const environment = { ...servers.addresses, ...keys, ROOFTALLY_BACKUP_DIR: FOLDER };
      started = await startAsCompany({ environment });
      await payFirstMonth(started.url, environment);
      await started.stop();
      const file = fileIn(await runExpecting(0, ['backup'], environment));

      await runExpecting(0, ['restore', file], environment);
      expect(rowsIn(fileIn(await runExpecting(0, ['backup'], environment)))).to.deep.equal(rowsIn(file));
      await expectRefusalsOnFullDisk(file, environment);
      await servers.stop();
      servers = undefined;

      const dataFolder = join(FOLDER, 'data');
      await runExpecting(0, ['restore', file, '--data', dataFolder], keys);
      started = await startAsCompany({ dataFolder, environment: keys });
      await runExpecting(0, ['verify', '--data', dataFolder]);
      expect((await askControlOrThrow(started.url, 'GET', '/payment-hold')).hold).to.include({
        cause: 'RESTORE',
      });
    });
});

async function expectRefusalsOnFullDisk(
  file: string,
  environment: Readonly<Record<string, string>>,
): Promise<void> {
  const disk = join(FOLDER, 'disk');
  mkdirSync(disk);
  await run('mount', ['-t', 'tmpfs', '-o', 'size=230m', 'tmpfs', disk]);
  try {
    expect(await runExpecting(1, ['backup', '--to', disk], environment)).to.contain('free some space');
    expect(readdirSync(disk)).to.deep.equal([]);
    expect(await runExpecting(1, ['restore', file, '--data', disk, '--without-keys'])).to.contain(
      'free some space',
    );
  } finally {
    await run('umount', ['--lazy', disk]);
  }
}
