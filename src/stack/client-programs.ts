// Finds the programs that dump and load a database: on the PATH, or else in the client package of a source of servers.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import which from 'which';
import { download, type LocateRequest, listSources } from './locate.ts';
import { type DatabaseFlavour, type Invocation, SERVER_ENVIRONMENT } from './programs.ts';
import type { ServerSource } from './server-sources.ts';
import { StackError } from './stack-error.ts';

const COMMANDS = {
  mysql: { dump: 'mysqldump', load: 'mysql' },
  mariadb: { dump: 'mariadb-dump', load: 'mariadb' },
} as const;

export interface Clients {
  readonly flavour: DatabaseFlavour;
  readonly dump: Invocation;
  readonly load: Invocation;
  /** Unpacked programs do not find their plugins, of which `mysql_native_password` is one since MySQL 9. */
  readonly pluginFolder?: string;
}

export interface ClientRequest extends Pick<LocateRequest, 'searchPath' | 'log'> {
  readonly flavour: DatabaseFlavour;
  /** Folder of the whole stack. */
  readonly root: string;
  /** Default: those that suit this machine. */
  readonly sources?: readonly ServerSource[];
}

export async function locateClients({
  flavour,
  searchPath,
  root,
  sources,
  log,
}: ClientRequest): Promise<Clients> {
  const installed = await findWorking(flavour, (command) => {
    const executable = which.sync(command, { path: searchPath, nothrow: true });
    return executable === null ? null : { executable, leadingArgs: [] };
  });
  if (installed !== null) return installed;
  const packagesFolder = join(root, 'packages');
  let rejections = '';
  for (const source of sources ?? listSources(searchPath, packagesFolder)) {
    if (source.database !== flavour) continue;
    try {
      const { find, installation } = await download(clientsOf(source), { packagesFolder, log });
      const downloaded = await findWorking(flavour, find);
      if (downloaded !== null)
        return flavour === 'mysql' ? { ...downloaded, pluginFolder: installation.pluginFolder } : downloaded;
    } catch (error) {
      rejections += `\n${(error as Error).message}`;
    }
  }
  const { dump, load } = COMMANDS[flavour];
  throw new StackError({
    en: `Backups need the programs ${dump} and ${load}, which were not found and could not be downloaded. Install the client package of the database, so that both are on the PATH.${rejections}`,
    zh: `备份需要 ${dump} 和 ${load} 程序，但没有找到，也无法下载。请安装数据库的客户端软件包，并将二者加入 PATH。${rejections}`,
  });
}

function clientsOf(source: ServerSource): ServerSource {
  const label = "the database's client programs";
  if ('installer' in source)
    return { ...source, label, name: `${source.name}-client`, packages: ['mysql-client=8.4'] };
  const packages = [source.database === 'mysql' ? 'mysql-client-core' : 'mariadb-client'];
  return { ...source, label, name: `${source.database}-client`, packages };
}

async function findWorking(
  flavour: DatabaseFlavour,
  find: (command: string) => Invocation | null,
): Promise<Clients | null> {
  const [dump, load] = [find(COMMANDS[flavour].dump), find(COMMANDS[flavour].load)];
  if (dump === null || load === null) return null;
  const flavours = await Promise.all([dump, load].map(askFlavour));
  return flavours.every((found) => found === flavour) ? { flavour, dump, load } : null;
}

/** On many systems, `mysqldump` is MariaDB's, whose dumps MySQL refuses. Those of MySQL 5 say "Distrib". */
async function askFlavour({ executable, leadingArgs }: Invocation): Promise<DatabaseFlavour | null> {
  const args = [...leadingArgs, '--no-defaults', '--version'];
  try {
    const { stdout } = await promisify(execFile)(executable, args, { env: SERVER_ENVIRONMENT });
    if (stdout.includes('-MariaDB')) return 'mariadb';
    return stdout.includes('Distrib') ? null : 'mysql';
  } catch {
    return null;
  }
}
