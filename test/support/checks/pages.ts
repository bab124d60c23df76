/** The Markdown pages of the project, and their code blocks. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT_FOLDER } from '../../../src/cli/folders.ts';

export const PAGES = globSync(['*.md', 'console/*.md', 'bench/*.md', '{deploy,docs,examples,test}/**/*.md'], {
  cwd: PROJECT_FOLDER,
}).toSorted();

export interface Block {
  readonly page: string;
  /** Empty if the block names none. */
  readonly language: string;
  readonly text: string;
}

export function readPage(page: string): string {
  return readFileSync(join(PROJECT_FOLDER, page), 'utf8');
}

/** Blocks in a list are returned without the list's indentation. */
export function blocksOf(page: string): Block[] {
  return [...readPage(page).matchAll(/^( *)```(.*)\n([\s\S]*?)^ *```$/gm)].map(
    ([, indent, language, text]) => ({
      page,
      language: language!,
      text: text!.replace(new RegExp(`^${indent}`, 'gm'), ''),
    }),
  );
}

/**
 * Returns the page's only block that contains `part`.
 * @param replacements for the placeholders and example addresses; each must occur in the block
 */
export function getBlock(
  page: string,
  part: string,
  replacements: Readonly<Record<string, string>> = {},
): string {
  const found = blocksOf(page).filter(({ text }) => text.includes(part));
  if (found.length !== 1) throw new Error(`${page} has ${found.length} blocks with "${part}"`);
  return Object.entries(replacements).reduce((text, [shown, real]) => {
    if (!text.includes(shown)) throw new Error(`"${shown}" is not in this block of ${page}:\n${text}`);
    return text.replaceAll(shown, () => real);
  }, found[0]!.text);
}
