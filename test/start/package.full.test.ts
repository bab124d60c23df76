/** The files of the npm package, and its launcher. `package-install.full.test.ts` really installs it, in the full run. */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { chooseWorkFolder, PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { COMMAND_NAMES } from '../../src/cli/program.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';

const run = promisify(execFile);
const manifest = JSON.parse(readFileSync(join(PROJECT_FOLDER, 'package.json'), 'utf8'));

describe('the npm package', function () {
  this.timeout(180_000);
  let folder: string;
  let launcher: string;
  let files: string[];

  // Copies the package's files to where npm would put them, and links its dependencies.
  before(async () => {
    const { stdout } = await run('npm', ['pack', '--dry-run', '--json'], { cwd: PROJECT_FOLDER });
    // The build of the console may print a line first.
    const [packed] = Object.values<{ files: { path: string }[] }>(
      JSON.parse(stdout.slice(stdout.search(/^[[{]$/m))),
    );
    files = packed!.files.map(({ path }) => path);
    folder = mkdtempSync(join(tmpdir(), 'rooftally-package-'));
    const installed = join(folder, 'node_modules/rooftally');
    for (const file of files) cpSync(join(PROJECT_FOLDER, file), join(installed, file));
    for (const name of Object.keys(manifest.dependencies)) {
      mkdirSync(join(folder, 'node_modules', name, '..'), { recursive: true });
      symlinkSync(join(PROJECT_FOLDER, 'node_modules', name), join(folder, 'node_modules', name));
    }
    launcher = join(installed, manifest.bin.rooftally);
  });
  after(() => rmSync(folder, { recursive: true }));

  const node = (args: readonly string[], environment: object = {}) =>
    run(process.execPath, args, { cwd: folder, env: { ...BARE_ENVIRONMENT, ...environment } });

  it('RUN-12 it has the built console, the examples and the files that are no modules, but no tests', () => {
    expect(files).to.include.members([
      'console/dist/index.html',
      'examples/expected.json',
      'src/stack/guard.sh',
      'LICENSE',
    ]);
    expect(files.filter((file) => file.endsWith('.lua'))).to.not.be.empty;
    expect(
      files.filter((file) => /^(test|bench|data|\.stack|console\/src)\/|\.test\./.test(file)),
    ).to.deep.equal([]);
  });

  it('RUN-12 below node_modules all commands load, without a warning, and --version prints the version', async () => {
    const { stdout, stderr } = await node([launcher, '--help']);
    expect(stdout)
      .to.match(/^ {2}demo /m)
      .and.not.to.match(/^ {2}bench /m);
    expect(stderr).to.equal('');
    for (const name of COMMAND_NAMES)
      expect((await node([launcher, 'help', name])).stderr, name).to.equal('');
    expect((await node([launcher, '--version'])).stdout).to.equal(`${manifest.version}\n`);
    expect(readdirSync(folder)).to.deep.equal(['node_modules']);
  });

  it('RUN-12 a Node that is older than "engines" says is refused in one sentence', async () => {
    const oldest = manifest.engines.node.replace('>=', '');
    const refusalOf = (version: string, environment?: object) => {
      const pretend = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${version}'})`;
      return node(['--import', pretend, launcher, '--help'], environment).catch((error) => error);
    };
    for (const version of ['25.9.0', '24.21.0', '12.22.9'])
      expect(await refusalOf(version)).to.include({
        code: 1,
        stderr: `rooftally: Node ${oldest} or later is needed, but this is Node ${version}.\n`,
      });
    expect((await refusalOf('20.1.0', { LANG: 'zh_CN.UTF-8' })).stderr).to.contain(`需要 Node ${oldest}`);
  });

  it('RUN-12 the package keeps its data in the current folder, never in node_modules; a clone keeps it itself', () => {
    const installed = '/opt/node_modules/rooftally';
    expect(chooseWorkFolder(installed, () => '/srv/books')).to.equal('/srv/books');
    expect(chooseWorkFolder(installed, () => `${installed}/examples`)).to.equal('/opt');
    expect(chooseWorkFolder('/home/li/rooftally', () => '/srv/books')).to.equal('/home/li/rooftally');
  });
});
