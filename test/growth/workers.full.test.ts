/** The benchmark with separate workers. Its speed-ups depend on the machine, so only the benchmark itself shows them. */
import { copyFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { measureScaling } from '../../bench/scaling.ts';
import { prepareReport, scalingReportOf } from '../../bench/write-report.ts';
import { getStack } from '../support/run/servers.ts';

describe('the benchmark with several workers', function () {
  this.timeout(600_000);

  it('pays a simulated month with separate processes, checks its method, and writes its table into the manual', async () => {
    // Other systems do not tell the processor time of a thread.
    const stretch = process.platform === 'linux' ? 2 : 1;
    const { databaseUrl, redisUrl } = getStack();
    const options = {
      databaseUrl,
      redisUrl,
      workers: [2],
      stretch,
      roofs: 20,
      partners: 2,
      months: 1,
      log: () => {},
    };
    const result = await measureScaling(options);
    const { timings } = result.runs[0]!;
    expect(timings.map(({ name }) => name)).to.include.members(['our own bills', 'check the bills', 'push']);

    const twiceAsFast = timings.map((one) => ({ ...one, tookMs: one.tookMs / 2 }));
    const runs = [...result.runs, { workers: 4, timings: twiceAsFast }];
    await using cleanups = new AsyncDisposableStack();
    const folder = await mkdtemp(join(tmpdir(), 'rooftally-bench-'));
    cleanups.defer(() => rm(folder, { recursive: true }));
    const file = join(folder, 'performance.md');
    await copyFile('docs/performance.md', file);
    await (await prepareReport(file, ' with workers'))(
      scalingReportOf({ ...result, stretch: 2, runs }, 'MySQL'),
    );
    const text = await readFile(file, 'utf8');
    expect(text).to.include('| 20 roofs of 2 partners, simulated | seconds with 2 | speed-up with 4 |');
    for (const name of ['whole month', 'plain upserts', 'upserts behind one lock'])
      expect(text).to.match(new RegExp(`\\| ${name} \\| [\\d.]+ \\| 2\\.0 \\|`));
  });
});
