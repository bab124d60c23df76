/**
 * Lines that change while a person watches: a terminal rewrites them in place, other outputs get each new line once.
 */

import { createLogUpdate } from 'log-update';
import { escapeControls } from './print.ts';

/** The output, such as `process.stdout`. */
export interface Screen {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
  write(text: string): unknown;
}

/** A terminal that does not know its size reports 0. */
const SIZE_DEFAULT = { columns: 100, rows: 24 };

export class LiveLines {
  readonly #screen: Screen;
  readonly #update: ReturnType<typeof createLogUpdate>;
  #shown: readonly string[] = [];

  constructor(screen: Screen) {
    this.#screen = screen;
    const sized = {
      write: (text: string) => screen.write(text),
      get columns() {
        return screen.columns || SIZE_DEFAULT.columns;
      },
      get rows() {
        return screen.rows || SIZE_DEFAULT.rows;
      },
    };
    this.#update = createLogUpdate(sized as NodeJS.WriteStream, { showCursor: true });
  }

  /** Whether the output is a terminal, on which lines can be rewritten. */
  get isLive(): boolean {
    return this.#screen.isTTY === true;
  }

  /** The last column stays free, because some terminals wrap a line that fills it. */
  get width(): number {
    return (this.#screen.columns || SIZE_DEFAULT.columns) - 1;
  }

  /** On a terminal, the lines replace those shown before. Elsewhere, only new lines are written. */
  show(given: readonly string[]): void {
    const lines = given.map(escapeControls);
    if (!this.isLive) {
      for (const line of lines) if (!this.#shown.includes(line)) this.#screen.write(`${line}\n`);
    } else if (lines.length === 0) this.#update.clear();
    else this.#update(`${lines.join('\n')}\n`);
    this.#shown = lines;
  }

  /** Keeps the lines that are shown. On a terminal, the next lines appear below them. */
  keep(): void {
    if (!this.isLive || this.#shown.length === 0) return;
    // Live lines are cut to the terminal's height. Kept lines are written whole.
    this.#update.persist(`${this.#shown.join('\n')}\n`);
    this.#shown = [];
  }
}
