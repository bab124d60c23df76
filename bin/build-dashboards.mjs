// Writes Grafana's dashboards from their source in deploy/grafana/source. With --check it writes nothing, and the
// exit code tells whether the dashboards are up to date.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dashboards } from '../deploy/grafana/source/all.ts';
import { PROJECT_FOLDER } from './launch.mjs';

const FOLDER = join(PROJECT_FOLDER, 'deploy', 'grafana', 'dashboards');

function readIfExists(file) {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return null;
  }
}

const stale = Object.entries(dashboards)
  .map(([name, dashboard]) => ({
    file: join(FOLDER, `${name}.json`),
    text: `${JSON.stringify(dashboard, null, 2)}\n`,
  }))
  .filter(({ file, text }) => readIfExists(file) !== text);

if (process.argv.includes('--check')) {
  for (const { file } of stale) console.error(`${file} does not match its source: run npm run dashboards`);
  process.exitCode = stale.length > 0 ? 1 : 0;
} else {
  mkdirSync(FOLDER, { recursive: true });
  for (const { file, text } of stale) writeFileSync(file, text);
  console.log(`${stale.length} of ${Object.keys(dashboards).length} dashboards written`);
}
