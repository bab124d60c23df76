// Runs apt in a separate folder, so that any user may run it and the machine's own apt is not affected. This apt has
// its own configuration and an empty list of installed packages. So it downloads all dependencies of a package, even
// the C library. It never installs anything.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { countBytes, type DownloaderOptions, runDownloader } from './downloader.ts';
import { type OperatingSystem, readOperatingSystem } from './operating-system.ts';
import { StackError } from './stack-error.ts';

const ERROR_LINES_MAX = 6;

/** A mirror, one of its suites (a release such as `bookworm`), and components of that suite (such as `main`). */
export interface Repository {
  uri: string;
  suite: string;
  components: readonly string[];
}

export interface PrivateApt {
  /** Number and size of the packages that an installation would download if nothing were installed yet. */
  listDownloads(packages: readonly string[]): Promise<{ count: number; bytes: number }>;
  /** Downloads the packages and returns their folder. `onPackage` is called when the download of a package begins. */
  download(packages: readonly string[], onPackage: () => void): Promise<string>;
}

/**
 * Returns an apt that has read the index of the distribution's mirror. Other makers' sources have the release's name
 * too. The mirror is the first whose index has the distribution's signature.
 * @param suite default: the release of this machine
 */
export async function openMirror(folder: string, suite: string | null = null): Promise<PrivateApt> {
  const lists = join(folder, 'machine-lists');
  mkdirSync(join(lists, 'partial'), { recursive: true });
  // With --print-uris, apt only prints the addresses that it would download.
  const uris = await run('apt-get', ['-o', `Dir::State::Lists=${lists}`, '--print-uris', 'update']);
  const causes: string[] = [];
  for (const own of listPossibleMirrors(uris, readOperatingSystem())) {
    try {
      return await openRepository(folder, suite === null ? own : { ...own, suite, components: ['main'] });
    } catch (error) {
      causes.push((error as Error).message);
    }
  }
  throw new StackError(causes.join('; ') || 'apt on this machine names no mirror of its own suite');
}

/**
 * The likeliest comes first: a distribution's mirror also has the suite of its updates.
 * @param printedUris lines such as `'http://mirror/debian/dists/bookworm/main/binary-amd64/Packages.xz' …`
 */
export function listPossibleMirrors(
  printedUris: string,
  { codename, family }: OperatingSystem,
): Repository[] {
  const lines = printedUris.matchAll(/^'([^']+?)\/dists\/([^/']+)\/main\/binary-[^/']+\//gm);
  const named = [...lines].map(([, uri, suite]) => ({ uri: uri!, suite: suite! }));
  const urisOf = (suite: string) => named.filter((one) => one.suite === suite).map(({ uri }) => uri);
  // Ubuntu has MariaDB and Redis in `universe`, which the machine may not have switched on.
  const components = family.includes('ubuntu') ? ['main', 'universe'] : ['main'];
  const mirrors = [codename, 'stable', 'testing', 'unstable', 'sid'].flatMap((suite) =>
    [...new Set(urisOf(suite))].map((uri) => ({ uri, suite, components })),
  );
  const hasUpdates = ({ uri, suite }: Repository) => urisOf(`${suite}-updates`).includes(uri);
  return mirrors.toSorted((one, other) => Number(hasUpdates(other)) - Number(hasUpdates(one)));
}

async function openRepository(folder: string, repository: Repository): Promise<PrivateApt> {
  const inFolder = (name: string) => join(folder, name);
  for (const name of ['lists/partial', 'archives/partial', 'log'])
    mkdirSync(inFolder(name), { recursive: true });
  writeFileSync(inFolder('status'), '');
  writeFileSync(inFolder('sources.list'), sourceLine(repository));
  writeFileSync(inFolder('apt.conf'), await configurationFor(folder));

  await runApt(folder, ['update']);
  return {
    listDownloads: async (packages) => {
      const uris = await runApt(folder, ['--print-uris', '--download-only', 'install', ...packages]);
      // Each line has the form: 'address' file-name size checksum
      const sizes = [...uris.matchAll(/^'[^']+' \S+ (\d+) /gm)].map((match) => Number(match[1]));
      return { count: sizes.length, bytes: sizes.reduce((sum, size) => sum + size, 0) };
    },
    download: async (packages, onPackage) => {
      await runApt(folder, ['--download-only', 'install', ...packages], (line) => {
        if (line.startsWith('Get:')) onPackage();
      });
      return inFolder('archives');
    },
  };
}

/** Returns a line of `sources.list`, such as `deb [signed-by=…] http://mirror/debian sid main`. */
function sourceLine(repository: Repository): string {
  const keyring = readOperatingSystem()
    .family.flatMap((id) => ['pgp', 'gpg'].map((end) => `/usr/share/keyrings/${id}-archive-keyring.${end}`))
    .find((file) => existsSync(file));
  const options = keyring ? ` [signed-by=${keyring}]` : '';
  return `deb${options} ${repository.uri} ${repository.suite} ${repository.components.join(' ')}\n`;
}

/** Keeps only the machine's settings for mirrors. Others, such as hooks, could change the machine. */
async function configurationFor(folder: string): Promise<string> {
  const machineSettings = await run('apt-config', ['dump', '--format', '%F "%v";%n', 'Acquire']);
  const network = machineSettings
    .split('\n')
    .filter((line) => /^Acquire::(http|https|ftp|Force|Check)/.test(line));
  const architecture = (await run('dpkg', ['--print-architecture'])).trim();
  const nowhere = '/dev/null';
  const settings: Record<string, string> = {
    'Dir::State::Lists': join(folder, 'lists'),
    'Dir::State::status': join(folder, 'status'),
    'Dir::Cache': folder,
    'Dir::Cache::archives': join(folder, 'archives'),
    'Dir::Log': join(folder, 'log'),
    'Dir::Etc::main': nowhere,
    'Dir::Etc::parts': nowhere,
    'Dir::Etc::sourcelist': join(folder, 'sources.list'),
    'Dir::Etc::sourceparts': nowhere,
    'Dir::Etc::preferences': nowhere,
    'Dir::Etc::preferencesparts': nowhere,
    'APT::Architecture': architecture,
    'APT::Architectures::': architecture,
    'APT::Install-Recommends': 'false',
    'APT::Get::Assume-Yes': 'true',
    'Acquire::Languages': 'none',
    'Acquire::PDiffs': 'false',
    'Acquire::Retries': '3',
    // Otherwise a mirror that cannot be reached would be treated like an empty one.
    'APT::Update::Error-Mode': 'any',
    // As root, apt would let another user download, who has no right to write in our folder.
    ...(process.getuid?.() === 0 ? { 'APT::Sandbox::User': 'root' } : {}),
  };
  return [...network, ...Object.entries(settings).map(([name, value]) => `${name} "${value}";`), ''].join(
    '\n',
  );
}

/** A slow download goes on as long as bytes arrive. */
function runApt(folder: string, args: readonly string[], onLine?: (line: string) => void): Promise<string> {
  let bytes = countBytes(folder);
  // Without a download, apt only calculates, which takes long on a busy machine.
  let isDownloading = !args.includes('--print-uris');
  return run('apt-get', args, {
    variables: { APT_CONFIG: join(folder, 'apt.conf'), LC_ALL: 'C' },
    onLine: (line) => {
      if (line.startsWith('Fetched ')) isDownloading = false;
      onLine?.(line);
    },
    isProgressing: () => {
      const before = bytes;
      bytes = countBytes(folder);
      return bytes !== before || !isDownloading;
    },
  });
}

async function run(command: string, args: readonly string[], options?: DownloaderOptions): Promise<string> {
  try {
    return await runDownloader(command, args, options);
  } catch (cause) {
    // The warnings of apt begin with "W:".
    const lines = (cause as Error).message
      .split('\n')
      .filter((line) => line.trim() !== '' && !line.startsWith('W:'));
    const step = args.find((arg) => arg === 'update' || arg === 'install') ?? '';
    throw new StackError(`${command} ${step}: ${lines.slice(0, ERROR_LINES_MAX).join(' · ')}`, { cause });
  }
}
