/** The measured process: a server with all roles. It tells its parent its address, and on request what it has used. */
import { readConfig } from '../config/config.ts';
import { startRooftally } from '../src/main.ts';

/** These jobs run rarely and read much, so they would fall into one step or another by chance. */
export const RARE_JOBS = [
  'inspect',
  'ask-pre-rent-checks',
  'remove-old-rows',
  'read the month in yuan',
  'count-months',
];

export interface Usage {
  readonly processorMs: number;
  readonly peakMemoryMb: number;
}

if (import.meta.main) {
  process.on('disconnect', () => process.exit());
  const { address } = await startRooftally({
    config: readConfig(),
    roles: ['api', 'worker', 'scheduler'],
    skippedJobs: RARE_JOBS,
    logTo: process.stderr,
  });
  process.on('message', () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    const usage: Usage = { processorMs: (userCPUTime + systemCPUTime) / 1000, peakMemoryMb: maxRSS / 1024 };
    process.send!(usage);
  });
  process.send!(address);
}
