/**
 * Builds the Dockerfile with Buildah, which needs neither a Docker engine nor a registry of images. `node:26-slim` is
 * replaced by an image with the same layout: Debian's libraries, this Node and this npm, and the user "node".
 */
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import which from 'which';
import { openMirror } from '../../src/stack/private-apt.ts';
import { DEPLOY_FOLDER, fromCondaForge, log, PACKAGES_FOLDER, run } from './programs.ts';

const BASE_IMAGE = 'docker.io/library/node:26-slim';
/** util-linux has `setpriv`, with which `container.ts` changes the user. apt fetches MySQL's client. */
const BASE_PACKAGES = [
  'base-files',
  'dash',
  'coreutils',
  'libstdc++6',
  'libatomic1',
  'util-linux',
  'apt',
  'debian-archive-keyring',
];
const BASE_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const FOLDER = join(DEPLOY_FOLDER, 'image');

export interface Image {
  /** The folder with the image's files. */
  readonly root: string;
  /** The path of Bubblewrap, which runs containers. */
  readonly bwrap: string;
  readonly config: {
    readonly User: string;
    readonly Env: readonly string[];
    readonly Entrypoint: readonly string[];
    readonly WorkingDir: string;
    readonly Healthcheck: { readonly Test: readonly string[] };
  };
}

let built: Promise<Image> | undefined;

/** Builds the image once for all tests. */
export function getImage(): Promise<Image> {
  built ??= buildImage();
  return built;
}

async function buildImage(): Promise<Image> {
  if (process.getuid?.() !== 0) throw new Error('Only root can build the image and start it as another user');
  const tools = await fromCondaForge('buildah=1.43', 'netavark', 'bubblewrap');
  const base = await prepareBase();
  rmSync(FOLDER, { recursive: true, force: true });
  mkdirSync(FOLDER, { recursive: true });
  const settings = [
    `containers.seccomp_profile = "${tools}/share/containers/seccomp.json"`,
    // Buildah looks for netavark even if it makes no network.
    `engine.helper_binaries_dir = ["${tools}/lib/podman"]`,
    `network.network_config_dir = "${FOLDER}/networks"`,
  ];
  const env = { PATH: process.env.PATH, HOME: FOLDER, CONTAINERS_CONF: join(FOLDER, 'containers.conf') };
  writeFileSync(env.CONTAINERS_CONF, settings.join('\n'));
  const storage = ['--storage-driver=vfs', `--root=${FOLDER}/storage`, `--runroot=${FOLDER}/run`];
  const policy = `--signature-policy=${tools}/etc/containers/policy.json`;
  const buildah = async (...args: string[]) =>
    (await run(join(tools, 'bin/buildah'), [...storage, ...args], { env })).stdout.trim();

  log('building the image');
  const scratch = await buildah('from', policy, 'scratch');
  cpSync(base, await buildah('mount', scratch), { recursive: true, verbatimSymlinks: true });
  await buildah('config', `--env=PATH=${BASE_PATH}`, scratch);
  await buildah('commit', policy, '--rm', '--format=docker', scratch, BASE_IMAGE);
  const options = ['--pull=never', '--format=docker', '--isolation=chroot', '--network=host'];
  // By default, Buildah asks for higher limits than many machines allow.
  const limits = ['--ulimit=nofile=8192:8192', '--ulimit=nproc=8192:8192'];
  await buildah(
    'build',
    policy,
    ...options,
    ...limits,
    ...(await npmVolumes()),
    ...aptVolumes(),
    '--tag=rooftally',
    '.',
  );

  const { Docker } = JSON.parse(await buildah('inspect', '--type=image', 'rooftally'));
  const root = await buildah('mount', await buildah('from', policy, '--pull=never', 'rooftally'));
  return { root, bwrap: join(tools, 'bin/bwrap'), config: Docker.config };
}

/** Lets npm in the build use this machine's registry, certificate authorities and cache. None of it enters the image. */
async function npmVolumes(): Promise<string[]> {
  const setting = async (name: string) => (await run('npm', ['config', 'get', name])).stdout.trim();
  const folder = join(FOLDER, 'npm');
  mkdirSync(folder);
  const lines = [`registry=${await setting('registry')}`, 'prefer-offline=true'];
  const authorities = await setting('cafile');
  if (existsSync(authorities)) {
    cpSync(authorities, join(folder, 'ca.pem'), { dereference: true });
    lines.push('cafile=/usr/local/etc/ca.pem');
  }
  writeFileSync(join(folder, 'npmrc'), lines.join('\n'));
  return [`--volume=${folder}:/usr/local/etc:ro`, `--volume=${await setting('cache')}:/root/.npm`];
}

/** The same for apt. */
function aptVolumes(): string[] {
  return ['/etc/apt', '/etc/ssl/certs'].filter(existsSync).map((folder) => `--volume=${folder}:${folder}:ro`);
}

/** @returns the folder with the files of the base image */
async function prepareBase(): Promise<string> {
  const finished = join(PACKAGES_FOLDER, `base-node-${process.version}-${BASE_PACKAGES.length}`);
  if (existsSync(finished)) return finished;
  log('downloading the packages of the base image');
  const work = `${finished}.unfinished`;
  const root = join(work, 'root');
  rmSync(work, { recursive: true, force: true });
  mkdirSync(root, { recursive: true });
  const apt = await openMirror(join(work, 'apt'));
  for (const file of globSync(`${await apt.download(BASE_PACKAGES, () => {})}/*.deb`))
    await run('dpkg-deb', ['--extract', file, root]);

  const npm = resolve(realpathSync(which.sync('npm')), '../..');
  cpSync(process.execPath, join(root, 'usr/local/bin/node'));
  cpSync(npm, join(root, 'usr/local/lib/node_modules/npm'), { recursive: true, dereference: true });
  symlinkSync('../lib/node_modules/npm/bin/npm-cli.js', join(root, 'usr/local/bin/npm'));
  writeFileSync(
    join(root, 'etc/passwd'),
    'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n',
  );
  writeFileSync(join(root, 'etc/group'), 'root:x:0:\nnode:x:1000:\n');
  renameSync(root, finished);
  rmSync(work, { recursive: true });
  return finished;
}
