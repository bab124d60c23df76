/** Objects that every step of the demo's story needs. */
import type { LiveLines } from '../../src/cli/output/live-lines.ts';
import type { Say } from '../../src/cli/output/say.ts';
import type { World } from './world.ts';

export interface DemoContext {
  /** The running system with its example data. */
  readonly world: World;
  /** Progress lines that are redrawn in the terminal. */
  readonly lines: LiveLines;
  /** Prints a line in the user's language. */
  readonly say: Say;
}
