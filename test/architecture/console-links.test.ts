/** The addresses of the console's pages are plain texts, so the type check does not notice a link to no page. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { LINKED_LISTS, listPath } from '../../src/domain/overview/today.ts';

/** A text in the source that begins like an address. */
const IN_CODE = /['"`](\/[a-z][^'"`?#\s]*)/g;
/** An address below `/console`, but no path of a file in the folder of that name. */
const WITH_BASE = /(?:(?<![.\w])|:\d+)\/console(\/[a-z][\w/${}<>-]*)(?![\w/-]*\.\w)/g;
const OF_SERVER = [
  'src/api/overview/inbox/*.ts',
  'src/api/**/inbox-source*.ts',
  'src/actions/messages/*.ts',
  'src/domain/{obstacles,overview}/*.ts',
];
/** The server's own addresses, and the ends of API paths. */
const NO_PAGE = /^\/(admin\/|(days|holders|due-payment)$)/;

const read = (file: string): string => readFileSync(join(PROJECT_FOLDER, file), 'utf8');

function listLinks(patterns: string[], link: RegExp): { file: string; path: string }[] {
  return globSync(patterns, { cwd: PROJECT_FOLDER, exclude: ['console/src/api/generated'] }).flatMap((file) =>
    [...read(file).matchAll(link)].map(([, path]) => ({ file, path: path! })),
  );
}

describe('architecture: links to the console', () => {
  const pages = [...read('console/src/routes.tsx').matchAll(/path: '([^']+)',\s+lazy/g)].map(
    ([, path]) => new RegExp(`^/${path!.replace(/:\w+/g, '[^/]+').replace('/*', '(/.*)?')}$`),
  );
  const isPage = (path: string): boolean => pages.some((page) => page.test(path));

  for (const [where, patterns, link] of [
    ['the console', ['console/src/**/*.{ts,tsx}'], IN_CODE],
    ['the inbox and the messages', OF_SERVER, IN_CODE],
    [
      'the commands and the manual',
      ['{src,examples}/**/*.ts', '{docs,examples}/**/*.md', 'README*.md'],
      WITH_BASE,
    ],
  ] as const)
    it(`CON-64 each link of ${where} leads to a page`, () => {
      const links = listLinks([...patterns], link).filter(({ path }) => !NO_PAGE.test(path));
      expect(links).to.have.length.above(5);
      expect(links.filter(({ path }) => !isPage(path))).to.deep.equal([]);
    });

  it('CON-64 each list that a number links to has a page', () => {
    expect(LINKED_LISTS.filter((list) => !isPage(listPath({ list, filter: {} })))).to.deep.equal([]);
  });
});
