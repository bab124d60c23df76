/** The names of the engines in `--engines`, and what each needs. The command reads this without loading an engine. */

const NEEDS = {
  rooftally: [],
  bullmq: [],
  sidequest: ['packages'],
  'graphile-worker': ['packages', 'postgres'],
  'pg-boss': ['packages', 'postgres'],
  'pg-boss-transactional': ['packages', 'postgres'],
} satisfies Record<string, Need[]>;

/** `packages` are those of this folder's `package.json`. */
export type Need = 'packages' | 'postgres';
export type EngineKey = keyof typeof NEEDS;

export const ENGINE_KEYS = Object.keys(NEEDS) as EngineKey[];

export function needsOf(key: EngineKey): readonly Need[] {
  return NEEDS[key];
}
