/** Shows the progress of a backup or a restore, and lets Ctrl-C end it in order. */

import { grouped } from '../../domain/decimal-text.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import { abortOnInterruption } from '../interruption.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';
import type { Watch } from './backup-file.ts';

const LINE_EVERY_MS = 5_000;
const STEPS = {
  write: { en: 'Writing the backup…', zh: '正在写入备份…' },
  check: { en: 'Checking the backup…', zh: '正在校验备份…' },
  load: { en: 'Loading the backup…', zh: '正在载入备份…' },
};

export function watchInTerminal(): Watch {
  const interruption = abortOnInterruption();
  let shown = { step: '', atMs: 0 };
  return {
    signal: interruption.signal,
    onProgress(step, bytes, total) {
      if (step === shown.step && monotonicMs() - shown.atMs < LINE_EVERY_MS) return;
      const figure =
        total === undefined
          ? `${grouped(Math.round(bytes / 1e6))} MB`
          : `${Math.floor((100 * bytes) / total)}%`;
      print(step === shown.step ? `  ${figure}` : say(STEPS[step]));
      shown = { step, atMs: monotonicMs() };
    },
  };
}
