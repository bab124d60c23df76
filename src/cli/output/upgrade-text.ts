/** How far an upgrade is, as the last line of `rooftally status` (RUN-58). */
import { shanghaiTime } from '../../domain/month.ts';
import type { Text } from '../../domain/text.ts';
import type { Upgrade } from '../client/read-status.ts';

export function upgradeText({ state, release, olderReleases, waitsUntil }: Upgrade): Text {
  const older = olderReleases
    .filter(({ isRunning }) => isRunning || state === 'WAITING')
    .map((one) => one.release);
  switch (state) {
    case 'OLDER_RELEASE_RUNS':
      return {
        en: `Upgrade to ${release}: a process of ${older.join(' and ')} was running within the last 30 seconds. Stop all older processes.`,
        zh: `正在升级到 ${release}：最近 30 秒内仍有 ${older.join('、')} 版本的进程在运行。请停止所有旧版本的进程。`,
      };
    case 'WAITING':
      return {
        en: `Upgrade to ${release}: the last process of ${older.join(' and ')} is gone. The recalculation of the owners' accounts begins at ${shanghaiTime(waitsUntil!)} (Shanghai).`,
        zh: `正在升级到 ${release}：${older.join('、')} 版本的进程已全部停止。户主账目将于 ${shanghaiTime(waitsUntil!)}（上海时间）开始重新计算。`,
      };
    case 'RECALCULATING':
      return {
        en: `Only release ${release} is running. Some owners' accounts wait for the scheduler to recalculate them.`,
        zh: `只有 ${release} 版本在运行。部分户主账目正在等待调度进程重新计算。`,
      };
    case 'DONE':
      return {
        en: `Only release ${release} is running. The owners' accounts are up to date.`,
        zh: `只有 ${release} 版本在运行。户主账目均已是最新。`,
      };
  }
}
