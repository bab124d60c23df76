/**
 * Watches the embedded servers of `rooftally start` and their disk. MySQL often crashes on a full disk; it is started
 * again when there is space (RUN-51). If a server ends for another reason, the process fails, and a service manager can
 * start it again.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { type DiskSpace, describeDiskSpace } from '../domain/disk-space.ts';
import { Failure } from '../errors/errors.ts';
import type { Stack } from '../stack/embedded-stack.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import { findDiskSpace } from '../telemetry/disk.ts';
import { printError } from './output/print.ts';
import { say } from './output/say.ts';

const CHECK_EVERY_MS = 1_000;
/** A server that ends this soon after the disk was full has ended because of it. MySQL repeats a write after a minute. */
const AFTER_FULL_DISK_MS = 120_000;

/** Returns when `stopped` is aborted. @throws Failure if a server has ended for good */
export async function watchServers(stack: Stack | null, folder: string, stopped: AbortSignal): Promise<void> {
  // A given server has no log file here, and never a process id.
  const servers = stack === null ? [] : [stack.mysql, stack.redis].filter(({ logFile }) => logFile !== '');
  let reported: DiskSpace['state'] = 'OK';
  let fullAtMs = Number.NEGATIVE_INFINITY;
  while (!stopped.aborted) {
    const space = servers.length === 0 ? null : findDiskSpace(folder);
    if (space !== null && space.state !== reported) {
      printError(`rooftally: ${folder}: ${say(describeDiskSpace(space))}`);
      reported = space.state;
    }
    const ended = servers.find(({ pid }) => pid === null);
    if (space?.state === 'FULL') fullAtMs = monotonicMs();
    else if (ended !== undefined) {
      if (monotonicMs() - fullAtMs > AFTER_FULL_DISK_MS)
        throw serverEnded(ended === stack?.mysql ? 'MySQL' : 'Redis', ended.logFile);
      // The next round sees a failed start. Its reason is in the server's log.
      await ended.start().catch(() => undefined);
    }
    await pause(CHECK_EVERY_MS, undefined, { ref: false });
  }
}

/** On a full disk, a start would fail halfway, with an error that does not name the cause. */
export function requireDiskSpace(folder: string): void {
  if (findDiskSpace(folder)?.state !== 'FULL') return;
  throw new Failure('DISK_FULL', {
    en: `The disk of ${folder} is full; free some space on it, then start Rooftally again.`,
    zh: `${folder} 所在的磁盘已满；请清理出空间后重新启动 Rooftally。`,
  });
}

function serverEnded(name: string, logFile: string): Failure {
  return new Failure('SERVER_ENDED', {
    en: `${name} has ended unexpectedly, so Rooftally has stopped; see ${logFile}, then start it again.`,
    zh: `${name} 意外退出，Rooftally 因此停止；请查看 ${logFile}，然后重新启动。`,
  });
}
