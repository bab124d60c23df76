/** Reads the file that its argument names, and prints what that costs. A process of its own has nothing else in memory. */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { readTable } from '../../src/files/read-table.ts';
import { COLUMNS } from './read-files.ts';

const before = process.memoryUsage.rss();
let peak = before;
const sampler = setInterval(() => {
  peak = Math.max(peak, process.memoryUsage.rss());
}, 20);
const delays = monitorEventLoopDelay();
delays.enable();
const usage = process.cpuUsage();
await using table = await readTable({ path: process.argv[2]! }, COLUMNS);
let rowCount = 0;
for await (const group of table.rows()) rowCount += group.length;
clearInterval(sampler);
const { user, system } = process.cpuUsage(usage);
console.log(
  JSON.stringify({
    rowCount,
    extraMb: Math.round((peak - before) / 1e6),
    processorMs: Math.round((user + system) / 1e3),
    longestDelayMs: Math.round(delays.max / 1e6),
  }),
);
