/** The help, the answer to a typing error, and the packages that a command loads. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'chai';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { COMMAND_NAMES } from '../../src/cli/program.ts';

/** Writes the address of each loaded module to file descriptor 3. */
const LIST_MODULES = `data:text/javascript,import { registerHooks } from 'node:module'; import { writeSync } from 'node:fs';
  registerHooks({ load(url, context, next) { writeSync(3, url + ' '); return next(url, context); } });`;

function rooftally(args: string, LANG = 'en') {
  const { status, stdout, stderr, output } = spawnSync(
    process.execPath,
    ['--import', LIST_MODULES, join(PROJECT_FOLDER, 'src/cli/main.ts'), ...args.split(' ')],
    { env: { LANG }, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe', 'pipe'] },
  );
  return { status, stdout, stderr, packages: [...new Set(output[3]!.match(/(?<=node_modules\/)[^/]+/g))] };
}

describe('the command line as a whole', () => {
  it('--help lists each command in a group, and loads no package of the server', () => {
    const { stdout, packages } = rooftally('--help');
    expect(stdout.match(/(?<=^ {2})[a-z][\w-]+/gm)).to.deep.equal([...COMMAND_NAMES, 'help']);
    expect(stdout).to.match(/^Control the cluster:\n {2}status /m);
    expect(packages).to.deep.equal(['commander']);
  });

  it('"help status" shows its options, and the command loads neither the database nor the settings', () => {
    const { stdout, packages } = rooftally('help status');
    expect(stdout).to.contain('--token');
    expect(packages).to.have.members(['commander', 'structured-headers']);
  });

  for (const [args, language, line] of [
    ['stauts', 'en', "error: unknown command 'stauts' (Did you mean status?)"],
    ['tasks list --staus', 'zh_CN', "错误：未知选项 '--staus'（是否想输入 --status？）"],
    ['help pasue', 'en', "error: unknown command 'pasue' (Did you mean pause?)"],
    [
      'demo add-wroker',
      'en',
      "error: unknown command 'add-wroker' (Did you mean one of add-worker, kill-worker, fail-submit?)",
    ],
    ['push nope.csv', 'en', 'rooftally: No such file: nope.csv'],
    ['push', 'zh_CN', "错误：缺少参数 'file'"],
  ] as const)
    it(`the mistake in "${args}" is answered with one line`, () => {
      expect(rooftally(args, language)).to.include({ status: 1, stdout: '', stderr: `${line}\n` });
    });
});
