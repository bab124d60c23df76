/**
 * Writes files that describe the running demo: `.stack/demo/state.json` for the command line, and `.stack/demo/env`
 * with the same values for a shell, for the examples in README.md and docs/. Only their owner can read the files. They
 * are removed when the demo ends.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { DEMO_FOLDER, DEMO_STATE, type DemoState } from '../../src/cli/client/running-demo.ts';
import { shanghaiMonth } from '../../src/domain/month.ts';
import { EXAMPLE_USERS } from './example-users.ts';

const ENVIRONMENT_FILE = 'env';

/** A file of bills that a visitor can push. */
export interface BillsToPush {
  readonly orgCode: string;
  readonly name: string;
  readonly text: string;
}

/** @param bills of the first two partners */
export function writeDemoState(given: DemoState, bills: readonly BillsToPush[], folder = DEMO_FOLDER): void {
  const owners = Object.fromEntries(bills.map(({ name, orgCode }) => [name, orgCode]));
  const state = { ...given, files: { ...given.files, ...owners } };
  removeDemoState(folder);
  mkdirSync(folder, { recursive: true });
  const ownerOnly = { mode: 0o600 };
  writeFileSync(join(folder, DEMO_STATE), `${JSON.stringify(state, null, 2)}\n`, ownerOnly);
  for (const { name, text } of bills) writeFileSync(join(folder, name), text);
  // Like the path of the file itself, they begin with `.stack/demo`.
  const paths = bills.map(({ name }) => relative(join(folder, '..', '..'), join(folder, name)));
  writeFileSync(join(folder, ENVIRONMENT_FILE), environmentOf(state, paths), ownerOnly);
}

/** DEMO_KEY is the key of the example's first partner. */
function environmentOf(
  { url, adminToken, userPassword, partners }: DemoState,
  paths: readonly string[],
): string {
  return [
    '# Of the demo that is running: its address, the key of a partner, the admin token for programs,',
    `# and the password of the users ${EXAMPLE_USERS.map(({ name }) => name).join(', ')}.`,
    `DEMO_URL='${url}'`,
    `DEMO_KEY='${partners[0]?.key}'`,
    `DEMO_TOKEN='${adminToken}'`,
    `DEMO_PASSWORD='${userPassword}'`,
    '# Files of bills that fit the scene: of that partner, and of another.',
    `DEMO_BILLS='${paths[0]}'`,
    `DEMO_OTHER_BILLS='${paths[1]}'`,
    '# The current month. Its rent is not due yet, so a push for it changes no paid bill.',
    `DEMO_MONTH='${shanghaiMonth(Date.now())}'`,
    '',
  ].join('\n');
}

export function removeDemoState(folder = DEMO_FOLDER): void {
  for (const file of [DEMO_STATE, ENVIRONMENT_FILE]) rmSync(join(folder, file), { force: true });
}
