/**
 * Runs the image with Bubblewrap as a container runtime would: as process 1, as another user than root, without
 * capabilities, and on a read-only root. The network is the machine's, so each container listens on a loopback address
 * of its own instead of on all addresses.
 */
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { until } from '../support/system/rooftally.ts';
import type { Image } from './image.ts';

const START_DEADLINE_MS = 180_000;
const INFO_DESCRIPTOR = 3;
const NETWORK = `127.${randomInt(1, 255)}.${randomInt(1, 255)}`;
let lastHost = 0;

export interface ContainerOptions {
  /** Default: the image's entry point. */
  readonly command?: readonly string[];
  readonly args: readonly string[];
  /** As in Compose, null also unsets a variable of the image. */
  readonly environment: Readonly<Record<string, string | null>>;
  /** Default: the image's user. */
  readonly user?: { readonly uid: number; readonly gid: number };
  /** A mount without a folder is empty and writable; the others are read-only, unless they say otherwise. */
  readonly mounts: readonly { readonly path: string; readonly folder?: string; readonly isWritable?: true }[];
}

export interface Container {
  readonly host: string;
  /** The id under which this machine knows the container's process 1. */
  readonly pid: number;
  /** Standard output and standard error so far. */
  output(): string;
  readonly exited: Promise<number | null>;
  /** Waits until a GET of this port and path is answered with 200. */
  untilAnswers(port: number, path: string): Promise<void>;
  /** Returns the exit code. */
  stop(signal: NodeJS.Signals): Promise<number | null>;
}

export async function startContainer(image: Image, options: ContainerOptions): Promise<Container> {
  lastHost += 1;
  const host = `${NETWORK}.${lastHost}`;
  const ofImage = Object.fromEntries(image.config.Env.map((line) => line.split(/=(.*)/s, 2)));
  const env = Object.fromEntries(
    Object.entries<string | null>({ ...ofImage, ...options.environment }).flatMap(([name, value]) =>
      value === null ? [] : [[name, value]],
    ),
  );
  if (env.ROOFTALLY_HOST !== '0.0.0.0') throw new Error('The container would not be reachable from outside');
  const child = spawn(image.bwrap, argumentsOf(image, options), {
    env: { ...env, ROOFTALLY_HOST: host },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout!, child.stderr!])
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      output += chunk;
    });
  const exited = once(child, 'close').then(([code]) => code as number | null);
  const info = await text(child.stdio[INFO_DESCRIPTOR] as Readable);
  if (info === '') throw new Error(`Bubblewrap ended with ${await exited}: ${output}`);
  const pid: number = JSON.parse(info)['child-pid'];
  return {
    host,
    pid,
    exited,
    output: () => output,
    untilAnswers: async (port, path) => {
      const poll = async () => {
        if (child.exitCode !== null) throw new Error(`The container ended: ${output}`);
        return (await fetch(`http://${host}:${port}${path}`).catch(() => null))?.ok || null;
      };
      await until(`an answer at ${path}`, START_DEADLINE_MS, poll, async () => output, 500);
    },
    stop: (signal) => {
      if (child.exitCode === null) process.kill(pid, signal);
      return exited;
    },
  };
}

function argumentsOf(
  image: Image,
  { command, args, mounts, user = userOf(image) }: ContainerOptions,
): string[] {
  // A container runtime creates the mount points too.
  for (const { path } of mounts) mkdirSync(join(image.root, path), { recursive: true });
  return [
    ...['--ro-bind', image.root, '/', '--dev', '/dev', '--proc', '/proc', '--chdir', image.config.WorkingDir],
    ...['--unshare-pid', '--as-pid-1', '--die-with-parent', '--info-fd', String(INFO_DESCRIPTOR)],
    ...mounts.flatMap(({ path, folder, isWritable }) =>
      folder === undefined
        ? ['--perms', '0777', '--tmpfs', path]
        : [isWritable ? '--bind' : '--ro-bind', folder, path],
    ),
    // Bubblewrap's own --uid only renames root, who would still own all files.
    ...['setpriv', `--reuid=${user.uid}`, `--regid=${user.gid}`, '--clear-groups', '--pdeathsig=keep'],
    ...['--no-new-privs', '--inh-caps=-all', '--bounding-set=-all'],
    ...(command ?? image.config.Entrypoint),
    ...args,
  ];
}

function userOf({ root, config }: Image): { uid: number; gid: number } {
  const users = readFileSync(join(root, 'etc/passwd'), 'utf8');
  const [, uid, gid] = new RegExp(`^${config.User || 'root'}:x:(\\d+):(\\d+)`, 'm').exec(users)!;
  return { uid: Number(uid), gid: Number(gid) };
}
