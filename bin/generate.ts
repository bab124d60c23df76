/**
 * `npm run generate`: writes every committed file that is made from the source. With `--check` it writes nothing, and
 * fails if one of them is out of date.
 */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { dashboards } from '../deploy/grafana/source/all.ts';
import { openApiDocument } from '../src/partner-api/openapi.ts';
import { CONTRACTS, CONTRACTS_FOLDER } from './generate/contracts.ts';
import { METRICS_PAGE, renderMetricsPage } from './generate/metrics-page.ts';
import { RESTORE_PAGE, renderRestorePage } from './generate/restore-page.ts';
import { renderSettingsPage, SETTINGS_PAGE } from './generate/settings-page.ts';
import { renderTablesPage, TABLES_PAGE } from './generate/tables-page.ts';
import { renderWordsPage, WORDS_PAGE } from './generate/words-page.ts';

const PROJECT_FOLDER = join(import.meta.dirname, '..');

const files: { readonly path: string; readonly text: string }[] = [
  ...Object.entries(CONTRACTS).map(([name, textOf]) => ({
    path: join(CONTRACTS_FOLDER, name),
    text: textOf(),
  })),
  ...Object.entries(dashboards).map(([name, dashboard]) => ({
    path: join(PROJECT_FOLDER, 'deploy/grafana/dashboards', `${name}.json`),
    text: `${JSON.stringify(dashboard, null, 2)}\n`,
  })),
  {
    path: join(PROJECT_FOLDER, 'docs/partners/openapi.json'),
    text: `${JSON.stringify(openApiDocument(), null, 2)}\n`,
  },
  { path: METRICS_PAGE, text: renderMetricsPage() },
  { path: RESTORE_PAGE, text: renderRestorePage() },
  { path: SETTINGS_PAGE, text: renderSettingsPage() },
  { path: TABLES_PAGE, text: await renderTablesPage() },
  { path: WORDS_PAGE, text: await renderWordsPage() },
];

for (const { path, text } of files) {
  if (existsSync(path) && readFileSync(path, 'utf8') === text) continue;
  const name = relative(PROJECT_FOLDER, path);
  if (process.argv.includes('--check')) {
    console.error(`${name} does not match its source: run npm run generate, and review the difference`);
    process.exitCode = 1;
  } else {
    writeFileSync(path, text);
    console.log(`wrote ${name}`);
  }
}
