/** Relative links in the Markdown files lead to files and headings that exist, and readers can reach every page. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { PAGES, readPage } from '../support/checks/pages.ts';

const proseOf = (file: string) => readFileSync(file, 'utf8').replace(/^ *```[\s\S]*?^ *```$/gm, '');

/** Returns the anchors that GitHub gives to the headings of a file. */
function anchorsOf(file: string): string[] {
  return [...proseOf(file).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function relativeLinksOf(file: string): string[] {
  const text = proseOf(file).replace(/`[^`\n]*`/g, '');
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, link]) => link!)
    .filter((link) => !/^\w+:/.test(link));
}

function leadsSomewhere(file: string, link: string): boolean {
  const [path, anchor] = decodeURI(link).split('#');
  const target = path === '' ? file : join(dirname(file), path!);
  if (!existsSync(target)) return false;
  return anchor === undefined || !target.endsWith('.md') || anchorsOf(target).includes(anchor);
}

/** Returns the pages that a reader can reach from the first one by following links. */
function reachableFrom(first: string): Set<string> {
  const reached = new Set([first]);
  for (const page of reached)
    for (const link of relativeLinksOf(join(PROJECT_FOLDER, page))) {
      const target = join(dirname(page), decodeURI(link).split('#')[0]!);
      // GitHub shows a folder's README below its files.
      const linked = [target, join(target, 'README.md')].find((path) => PAGES.includes(path));
      if (linked !== undefined) reached.add(linked);
    }
  return reached;
}

describe('links in the documents', () => {
  it('each relative link leads to a file, and its anchor to a heading', () => {
    const links = PAGES.flatMap((page) =>
      relativeLinksOf(join(PROJECT_FOLDER, page)).map((link) => ({ page, link })),
    );
    expect(links).to.not.be.empty;
    const broken = links.filter(({ page, link }) => !leadsSomewhere(join(PROJECT_FOLDER, page), link));
    expect(broken.map(({ page, link }) => `${page}: ${link}`)).to.deep.equal([]);
  });

  it('links lead from the README to every page under docs/', () => {
    const reached = reachableFrom('README.md');
    expect(PAGES.filter((page) => page.startsWith('docs/') && !reached.has(page))).to.deep.equal([]);
  });

  it('the index of the rules has each page once, with the prefixes of its rules', () => {
    const index = 'docs/development/rules/README.md';
    const listed = [...readPage(index).matchAll(/^\| \[.+?\]\((.+?)\) \| (.+?) \|/gm)].map(
      ([, name, prefixes]) => `${name}: ${prefixes!.split(', ').toSorted()}`,
    );
    const existing = PAGES.filter((page) => dirname(page) === dirname(index) && page !== index).map(
      (page) => {
        const prefixes = new Set(readPage(page).match(/(?<=^### )[A-Z]{3}(?=-\d+: )/gm));
        return `${basename(page)}: ${[...prefixes].toSorted()}`;
      },
    );
    expect(existing).to.not.be.empty;
    expect(listed.toSorted()).to.deep.equal(existing.toSorted());
  });

  it('a missing file and a missing heading are noticed', () => {
    const readme = join(PROJECT_FOLDER, 'README.md');
    expect(leadsSomewhere(readme, '#limits')).to.equal(true);
    expect(leadsSomewhere(readme, '#no-such-heading')).to.equal(false);
    expect(leadsSomewhere(readme, 'docs/no-such-page.md')).to.equal(false);
  });
});
