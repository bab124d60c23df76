/** Makes docs/operations/settings.md from `config/settings.ts`. */
import { join } from 'node:path';
import type { z } from 'zod';
import { SETTING_GROUPS } from '../../config/settings.ts';

export const SETTINGS_PAGE = join(import.meta.dirname, '../../docs/operations/settings.md');

const INTRODUCTION = `<!-- Made by "npm run generate" from config/settings.ts. -->
# Settings

Settings are environment variables. An empty one counts as not set. Names that end in \`_MS\` are milliseconds; a switch is \`true\`, \`false\`, \`1\` or \`0\`.

A process does not start if a value is wrong or a name that begins with \`ROOFTALLY_\` is unknown; one message lists all mistakes. A lease above 60000 (it counts as 60000) and \`?charset=utf8mb4\` in \`DATABASE_URL\` only give a warning.
`;

const PUSH_LIMITS = '../partners/push.md#limits';
/** Partners must know these defaults, so only their pages have the figures. */
export const DEFAULTS_ELSEWHERE: Readonly<Record<string, string>> = {
  ROOFTALLY_PUSH_ROWS_MAX: PUSH_LIMITS,
  ROOFTALLY_PUSH_STATIONS_MAX: PUSH_LIMITS,
  ROOFTALLY_PUSH_BYTES_MAX: PUSH_LIMITS,
  ROOFTALLY_PUSH_RECEIVE_TIMEOUT_MS: PUSH_LIMITS,
  ROOFTALLY_PUSH_RATE_PER_MINUTE: PUSH_LIMITS,
  ROOFTALLY_IDENTITY_DAYS: PUSH_LIMITS,
  ROOFTALLY_SIGNATURE_WINDOW_MS: '../partners/signatures.md',
};

export function renderSettingsPage(): string {
  const sections = Object.entries(SETTING_GROUPS).map(([title, settings]) => {
    const rows = Object.entries(settings).map(
      ([name, schema]) => `| \`${name}\` | ${defaultOf(name, schema)} | ${schema.description} |\n`,
    );
    return `## ${title}\n\n| variable | default | meaning |\n|---|---|---|\n${rows.join('')}`;
  });
  return [INTRODUCTION, ...sections].join('\n');
}

function defaultOf(name: string, schema: z.ZodType): string {
  if (name in DEFAULTS_ELSEWHERE) return `[partners' limit](${DEFAULTS_ELSEWHERE[name]})`;
  const { success, data } = schema.safeParse(undefined);
  if (!success) return 'required';
  return data === undefined ? '–' : `\`${data}\``;
}
