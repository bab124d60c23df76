// Reports which code the tests have run: a table by layer, and c8's pages in coverage/.

import { readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { launch, PROJECT_FOLDER } from '../launch.mjs';

const FOLDER = join(PROJECT_FOLDER, 'coverage');
const MEASURES = ['lines', 'branches', 'functions'];

/** Each Node process that starts after this call writes its counts when it ends. */
export function startCoverage() {
  rmSync(FOLDER, { recursive: true, force: true });
  process.env.NODE_V8_COVERAGE = join(FOLDER, 'tmp');
  // The counts of cached code are less exact.
  process.env.NODE_DISABLE_COMPILE_CACHE = '1';
}

/** @returns the exit code */
export async function reportCoverage() {
  delete process.env.NODE_V8_COVERAGE;
  const files = ['--all', '--include={actors,config,queues,src}/**/*.ts', '--merge-async'];
  const reporters = ['--reporter=lcov', '--reporter=json-summary'];
  const code = await launch('c8', ['report', ...files, ...reporters], { folder: PROJECT_FOLDER });
  if (code !== 0) return code;
  const { total, ...byFile } = JSON.parse(readFileSync(join(FOLDER, 'coverage-summary.json'), 'utf8'));
  const layers = [...Map.groupBy(Object.keys(byFile), layerOf)];
  const rows = layers.map(([layer, names]) => [layer, percentsOf(names.map((name) => byFile[name]))]);
  console.log('\nCoverage in percent. Each line of code is shown in coverage/lcov-report/index.html.');
  console.table({ ...Object.fromEntries(rows), all: percentsOf([total]) });
  return 0;
}

function layerOf(file) {
  return /^(src\/)?[^/]+/.exec(relative(PROJECT_FOLDER, file))[0];
}

function percentsOf(summaries) {
  const sum = (measure, count) => summaries.reduce((total, summary) => total + summary[measure][count], 0);
  const percent = (measure) => (100 * sum(measure, 'covered')) / (sum(measure, 'total') || 1);
  return Object.fromEntries(MEASURES.map((measure) => [measure, Number(percent(measure).toFixed(1))]));
}
