/** The first step of every npm script, in an empty project on Node 20. A shell script stands in for npm. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';

const AS_NODE_20 = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '20.0.0' })`;
const NPM = `#!/bin/sh
  echo "$1" >> calls
  mkdir -p node_modules/.bin
  [ "$npm_config_ignore_scripts" = true ] || ln -s '${process.execPath}' node_modules/.bin/node`;

describe('stack: installing the packages', () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-installation-'));
    cpSync(join(import.meta.dirname, '../../bin'), join(folder, 'bin'), { recursive: true });
    mkdirSync(join(folder, 'path'));
    writeFileSync(join(folder, 'path/npm'), NPM, { mode: 0o755 });
    writeFileSync(join(folder, 'package-lock.json'), '{}');
    writeFileSync(join(folder, 'bin/run-tests.mjs'), 'console.log("started")');
  });
  after(() => rmSync(folder, { recursive: true }));

  const start = (ignoresScripts: boolean) =>
    spawnSync(process.execPath, ['--import', AS_NODE_20, join(folder, 'bin/bootstrap.mjs'), 'test'], {
      encoding: 'utf8',
      env: { PATH: `${folder}/path:/usr/bin:/bin`, npm_config_ignore_scripts: String(ignoresScripts) },
    });

  it('an installation with ignore-scripts gives advice, and is completed once that setting is gone', () => {
    const refused = start(true);
    expect(refused.status).to.equal(1);
    expect(refused.stderr).to.contain('npm rebuild node --ignore-scripts=false');
    expect(start(false).stdout).to.contain('started');
    expect(start(false).stdout).to.equal('started\n');
    expect(readFileSync(join(folder, 'calls'), 'utf8')).to.equal('ci\nrebuild\n');
  });
});
