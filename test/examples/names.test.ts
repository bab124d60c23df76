/** The commands, flags, variables and npm scripts that the pages name exist, in blocks and in running text. */

import { expect } from 'chai';
import type { Command } from 'commander';
import { environmentSchema } from '../../config/settings.ts';
import { buildProgram, COMMAND_NAMES } from '../../src/cli/program.ts';
import { blocksOf, PAGES, readPage } from '../support/checks/pages.ts';

/** The pages in `test/` are made from the tests. */
const WRITTEN_PAGES = PAGES.filter((page) => !page.startsWith('test/'));
const { scripts: SCRIPTS, version: VERSION } = JSON.parse(readPage('package.json'));
/** These are no settings of the server. Each is read by the named file. */
const OTHER_VARIABLES: Readonly<Record<string, string>> = {
  ROOFTALLY_TEST_DATABASE: 'test/support/run/server-search.ts',
  ROOFTALLY_TEST_SCREENSHOTS: 'test/console/company/team.ts',
  ROOFTALLY_TEST_FIGURES: 'test/support/run/figures.ts',
  ROOFTALLY_TEST_SEED: 'test/support/run/seed.ts',
};
/** The ways to call `rooftally`, with the arguments up to the end of the shell's command. */
const CALL =
  /(?:^|npx |-- node )(?:rooftally|src\/cli\/main\.ts) ([^#|<\n]*(?:<\w+>[^#|<\n]*)*)|(?:bin\/rooftally\.mjs|npm run rooftally --) ([^#|\n]*)|npm (?:run )?((?:start|demo|bench) -- [^#|\n]*)/gm;

/** Returns the blocks, and each piece of code in the running text. */
function codeOf(page: string): string[] {
  const prose = readPage(page).replace(/^ *```[\s\S]*?^ *```$/gm, '');
  const inline = [...prose.matchAll(/`([^`\n]+)`/g)].map(([, code]) => code!);
  return [...blocksOf(page).map(({ text }) => text.replaceAll('\\\n', '')), ...inline];
}

function unknownNamesIn(code: string, program: Command): string[] {
  const calls = [...code.matchAll(CALL)].map(([, ...forms]) => forms.find((form) => form !== undefined)!);
  const scripts = [...code.matchAll(/npm run (?:-s )?([\w:-]+)/g)].map(([, name]) => name!);
  const variables = code.match(/ROOFTALLY_[A-Z_]*[A-Z]\b/g) ?? [];
  return [
    ...calls.flatMap((call) => unknownWordsOf(call, program)),
    ...scripts.filter((name) => !(name in SCRIPTS)),
    ...variables.filter((name) => !(name in environmentSchema.shape) && !isOtherVariable(name)),
  ];
}

function isOtherVariable(name: string): boolean {
  return name in OTHER_VARIABLES && readPage(OTHER_VARIABLES[name]!).includes(name);
}

function unknownWordsOf(call: string, program: Command): string[] {
  const words = call.match(/[^\s[\]]+/g) ?? [];
  const path = [program];
  for (const word of words) {
    const { commands } = path.at(-1)!;
    if (commands.length === 0 || /^[-<]/.test(word)) break;
    const command = commands.find((one) => one.name() === word);
    if (command === undefined) return [word];
    path.push(command);
  }
  const flags = ['--help', ...path.flatMap(({ options }) => options.map(({ long }) => long))];
  return words.filter((word) => /^--\w/.test(word) && !flags.includes(word.split('=')[0]));
}

describe('the names in the documents', () => {
  let program: Command;
  before(async () => {
    program = await buildProgram(...COMMAND_NAMES);
  });

  it('each command, flag, variable and npm script exists', () => {
    const unknown = WRITTEN_PAGES.flatMap((page) =>
      codeOf(page).flatMap((code) => unknownNamesIn(code, program).map((name) => `${page}: ${name}`)),
    );
    expect(unknown).to.deep.equal([]);
  });

  it('the commands install the package and the image of this version', () => {
    const named = WRITTEN_PAGES.flatMap((page) =>
      blocksOf(page).flatMap(({ text }) =>
        [...text.matchAll(/rooftally(?:-|:|, tag: )(\d+\.\d+\.\d+(?:-dev)?)/g)].map(([, version]) => ({
          page,
          version,
        })),
      ),
    );
    expect(named).to.not.be.empty;
    expect(named.filter(({ version }) => version !== VERSION)).to.deep.equal([]);
  });

  it('a wrong name is noticed in each way of calling', () => {
    for (const [code, wrong] of [
      ['npx rooftally users rename li', 'rename'],
      ['rooftally import <kind> <file> [--force]', '--force'],
      ['A=1 node bin/rooftally.mjs serve --roles all', '--roles'],
      ['kubectl exec api -- node src/cli/main.ts check', 'check'],
      ['npm run bench -- --fast', '--fast'],
      ['npm start -- --folder x', '--folder'],
      ['npm run test:slow', 'test:slow'],
      ['ROOFTALLY_PROT=1', 'ROOFTALLY_PROT'],
    ] as const)
      expect(unknownNamesIn(code, program), code).to.deep.equal([wrong]);
  });
});
