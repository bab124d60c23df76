import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { runOnFullDisk } from '../support/faults/small-files.ts';
import { legacyOf, xlsxOf } from './write-files.ts';

describe('files: a full temporary folder', () => {
  it('RUN-5 FIL-9 the file is not blamed, whether its copy, its thread or its process meets the error', async () => {
    const rows = [['站号'], ...Array.from({ length: 1_000 }, (_, at) => [`${at}-${'S'.repeat(100)}`])];
    const files = {
      'a.csv': rows.join('\n'),
      'a.xlsx': await xlsxOf([{ rows }]),
      'a.xls': legacyOf('biff8', [{ rows }]),
    };
    await using folder = await mkdtempDisposable(join(tmpdir(), 'rooftally-full-'));
    for (const [name, content] of Object.entries(files)) await writeFile(join(folder.path, name), content);
    const paths = Object.keys(files).map((name) => join(folder.path, name));
    const printed = await runOnFullDisk(join(import.meta.dirname, 'read-on-full-disk.ts'), ...paths);
    expect(printed).to.equal('STORAGE_UNAVAILABLE 5 EFBIG\n'.repeat(6));
  });
});
