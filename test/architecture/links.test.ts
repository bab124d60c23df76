/** Relative links in the Markdown files lead to files and headings that exist. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { PAGES } from '../support/checks/pages.ts';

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

describe('links in the documents', () => {
  it('each relative link leads to a file, and its anchor to a heading', () => {
    const links = PAGES.flatMap((page) =>
      relativeLinksOf(join(PROJECT_FOLDER, page)).map((link) => ({ page, link })),
    );
    expect(links).to.not.be.empty;
    const broken = links.filter(({ page, link }) => !leadsSomewhere(join(PROJECT_FOLDER, page), link));
    expect(broken.map(({ page, link }) => `${page}: ${link}`)).to.deep.equal([]);
  });

  it('a missing file and a missing heading are noticed', () => {
    const readme = join(PROJECT_FOLDER, 'README.md');
    expect(leadsSomewhere(readme, '#limits')).to.equal(true);
    expect(leadsSomewhere(readme, '#no-such-heading')).to.equal(false);
    expect(leadsSomewhere(readme, 'docs/no-such-page.md')).to.equal(false);
  });
});
