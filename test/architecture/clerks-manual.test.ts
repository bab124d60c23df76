/** The clerks' manual has the same pages in both languages. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';

const FOLDER = join(PROJECT_FOLDER, 'docs/clerks');

const listPages = (pattern: string) => globSync(pattern, { cwd: FOLDER });
const listEnglishPages = (pattern: string) => listPages(pattern).filter((page) => !page.includes('.zh-CN.'));
const read = (page: string) => readFileSync(join(FOLDER, page), 'utf8');

describe("the clerks' manual", () => {
  it('CON-16 each page has a name of its own, a Chinese version, and a line in both lists of contents', () => {
    const pages = listEnglishPages('**/*.md');
    const chinesePages = pages.map((page) => page.replace(/\.md$/, '.zh-CN.md'));
    expect(listPages('**/*.zh-CN.md')).to.have.members(chinesePages);
    expect(new Set(pages.map((page) => basename(page))).size).to.equal(pages.length);
    const contents = read('README.md') + read('README.zh-CN.md');
    expect([...pages, ...chinesePages].filter((page) => !contents.includes(`](${page})`))).to.deep.equal([]);
  });
});
