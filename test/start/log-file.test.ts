/** The log in files. `test/deploy/full-disk.deploy.ts` has a real full disk. */
import { spawnSync } from 'node:child_process';
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { rotatingFile } from '../../src/telemetry/log/log-file.ts';

describe('the log in a file', () => {
  let folder: string;
  let file: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rooftally-log-'));
    file = join(folder, 'log');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('RUN-50 the newest five files are kept, also across restarts, and only their owner can read them', () => {
    for (const letter of 'abcdefghijklm') rotatingFile(file, 4).write(`${letter}\n`);
    const files = readdirSync(folder)
      .toSorted()
      .map((name) => join(folder, name));
    expect(files.map((one) => readFileSync(one, 'utf8'))).to.deep.equal([
      'm\n',
      'k\nl\n',
      'i\nj\n',
      'g\nh\n',
      'e\nf\n',
    ]);
    for (const one of files) expect(statSync(one).mode & 0o077).to.equal(0);
  });

  it('RUN-50 a line that cannot be written is dropped, and the next one begins on a new line', () => {
    const log = rotatingFile(file);
    mkdirSync(file);
    log.write('lost\n');
    rmSync(file, { recursive: true });
    writeFileSync(file, 'lo');
    log.write('a\n');
    log.write('b\n');
    expect(readFileSync(file, 'utf8')).to.equal('lo\na\nb\n');
  });

  it('RUN-50 a process survives if its output goes to a file that takes nothing', () => {
    writeFileSync(file, '');
    const script = `import { createLog } from '${import.meta.resolve('../../src/telemetry/log/log.ts')}';
      createLog({ level: 'info', worker: 'w' }).logger.info('a line');`;
    for (const flags of ['r', 'a']) {
      const output = openSync(file, flags);
      const { status, stderr } = spawnSync(process.execPath, ['-e', script], {
        stdio: ['ignore', output, 'pipe'],
      });
      closeSync(output);
      expect(status, String(stderr)).to.equal(0);
    }
    expect(JSON.parse(readFileSync(file, 'utf8'))).to.include({ msg: 'a line' });
  });
});
