/**
 * Writes files that describe the running demo: `.stack/demo/state.json` for the command line, and `.stack/demo/env`
 * with the same values for a shell, for the examples in README.md and docs/. Only their owner can read the files. They
 * are removed when the demo ends.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEMO_FOLDER, DEMO_STATE, type DemoState } from '../../src/cli/client/running-demo.ts';
import { EXAMPLE_USERS } from './example-users.ts';

const ENVIRONMENT_FILE = 'env';

export function writeDemoState(state: DemoState, folder = DEMO_FOLDER): void {
  removeDemoState(folder);
  mkdirSync(folder, { recursive: true });
  const ownerOnly = { mode: 0o600 };
  writeFileSync(join(folder, DEMO_STATE), `${JSON.stringify(state, null, 2)}\n`, ownerOnly);
  writeFileSync(join(folder, ENVIRONMENT_FILE), environmentOf(state), ownerOnly);
}

/** DEMO_KEY is the key of the example's first partner. */
function environmentOf({ url, adminToken, userPassword, partners }: DemoState): string {
  return [
    '# Of the demo that is running: its address, the key of a partner, the admin token for programs,',
    `# and the password of the users ${EXAMPLE_USERS.map(({ name }) => name).join(', ')}.`,
    `DEMO_URL='${url}'`,
    `DEMO_KEY='${partners[0]?.key}'`,
    `DEMO_TOKEN='${adminToken}'`,
    `DEMO_PASSWORD='${userPassword}'`,
    '',
  ].join('\n');
}

export function removeDemoState(folder = DEMO_FOLDER): void {
  for (const file of [DEMO_STATE, ENVIRONMENT_FILE]) rmSync(join(folder, file), { force: true });
}
