/** The first step of every npm script, in an empty project. A shell script stands in for npm. */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';

const AS_NODE_24 = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.21.0' })`;
const NPM = `#!/bin/sh
  echo "$1" >> calls
  mkdir -p node_modules`;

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

  const start = (...nodeArgs: string[]) =>
    spawnSync(process.execPath, [...nodeArgs, join(folder, 'bin/bootstrap.mjs'), 'test'], {
      encoding: 'utf8',
      env: { PATH: `${folder}/path:/usr/bin:/bin` },
    });

  it('an older Node is refused before anything is installed', () => {
    const refused = start('--import', AS_NODE_24);
    expect(refused.status).to.equal(1);
    expect(refused.stderr).to.contain('Node 26 or later is needed, but this is Node 24.21.0.');
    expect(existsSync(join(folder, 'calls'))).to.equal(false);
  });

  it('the first command installs the packages, and the second does not', () => {
    expect(start().stdout).to.contain('started');
    expect(start().stdout).to.equal('started\n');
    expect(readFileSync(join(folder, 'calls'), 'utf8')).to.equal('ci\n');
  });
});
