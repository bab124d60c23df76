/** Text from outside cannot control the terminal. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { LiveLines } from '../../src/cli/output/live-lines.ts';
import { escapeControls } from '../../src/cli/output/print.ts';

describe('cli: control characters', () => {
  it('USR-18 control characters are shown as escapes, and other text is unchanged', () => {
    const text = '户主\u001b[2J\r\n\u009b\u202e 𠮷';
    expect(escapeControls(text)).to.equal(String.raw`户主\u001b[2J\u000d\u000a\u009b\u202e 𠮷`);
    expect(JSON.parse(escapeControls(JSON.stringify(text)))).to.equal(text);
    const written: string[] = [];
    new LiveLines({ write: (line) => written.push(line) }).show(['a\u0007']);
    expect(written).to.deep.equal(['a\\u0007\n']);
  });

  it('USR-18 no command prints without escaping', () => {
    const folder = join(import.meta.dirname, '../../src/cli');
    const printing = globSync('**/*.ts', { cwd: folder }).filter((name) =>
      /console\.\w+\(|stdout\.write/.test(readFileSync(join(folder, name), 'utf8')),
    );
    expect(printing).to.deep.equal([join('output', 'print.ts')]);
  });
});
