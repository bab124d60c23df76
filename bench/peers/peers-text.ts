/** The result of `--peers` as tables for the terminal. */
import { table } from '../../src/cli/output/table.ts';
import { figure } from '../report.ts';
import type { Comparison, Speed } from './compare-engines.ts';
import type { PeersResult } from './peers.ts';
import type { Recovery } from './recovery.ts';
import type { Latency, SmallPushFigures } from './small-pushes.ts';

const seconds = (ms: number) => `${figure(ms / 1000, 1)} s`;
const milliseconds = (ms: number) => `${figure(ms, 1)} ms`;

export function peersText({ database, redis, engines, smallPushes, killedPush }: PeersResult): string[] {
  return [
    '',
    [database, redis, engines?.postgres].filter(Boolean).join('; '),
    ...(engines === null ? [] : ['', ...enginesText(engines)]),
    ...(smallPushes === null ? [] : ['', ...smallPushesText(smallPushes)]),
    ...(killedPush === null ? [] : ['', ...killedPushText(killedPush)]),
  ];
}

function enginesText({ size, contenders, idleRatio }: Comparison): string[] {
  const hasSpeed = contenders.some(({ speed }) => speed !== null);
  const head = [
    'engine',
    ...(hasSpeed ? ['tasks a second', 'idle, median', 'idle, p99', 'beside a backlog'] : []),
    'after a kill',
    'written twice',
    'after a freeze',
    'written twice',
    'documented recovery',
  ];
  const speedCells = ({ tasksPerSecond, idleMs, idleP99Ms, smallTenantMs }: Speed) => [
    figure(tasksPerSecond, 0),
    ...[idleMs, idleP99Ms, smallTenantMs].map(milliseconds),
  ];
  const recoveryCells = ({ recoveryMs, writtenTwice, wasLeader }: Recovery) => [
    `${recoveryMs === null ? `over ${size.recoveryWaitMs / 1000} s` : seconds(recoveryMs)}${wasLeader ? ' (leader)' : ''}`,
    String(writtenTwice ?? '?'),
  ];
  const rows = contenders.map(({ name, speed, afterKill, afterFreeze, defaultRecovery }) => [
    name,
    ...(speed === null ? [] : speedCells(speed)),
    ...[afterKill, afterFreeze].flatMap(recoveryCells),
    defaultRecovery,
  ]);
  return [
    ...table(head, rows),
    ...(idleRatio === null
      ? []
      : [`Rooftally's idle latency is ${figure(idleRatio, 2)} times that of transactional pg-boss.`]),
  ];
}

function smallPushesText({ pushes, requestToCommit, commitToCallback }: SmallPushFigures): string[] {
  const rowOf = (name: string, { medianMs, p95Ms }: Latency) => [
    name,
    milliseconds(medianMs),
    milliseconds(p95Ms),
  ];
  return table(
    [`${pushes} pushes of one bill`, 'median', 'p95'],
    [rowOf('request to last commit', requestToCommit), rowOf('last commit to callback', commitToCallback)],
  );
}

function killedPushText(push: NonNullable<PeersResult['killedPush']>): string[] {
  return table(
    [`push of ${figure(push.stations, 0)} stations`, 'time'],
    [
      ['undisturbed', seconds(push.undisturbedMs)],
      [`with ${push.lostTasks} tasks in a crash`, seconds(push.crashedMs)],
      ['lost by the crash', seconds(push.crashedMs - push.undisturbedMs)],
      ['kill until the first lost task runs again', seconds(push.waitMs)],
      ['kill until all lost tasks have succeeded', seconds(push.redoneMs)],
    ],
  );
}
