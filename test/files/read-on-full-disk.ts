/** The program of `full-disk.test.ts`. It reads each named file from its path and from memory, and prints the errors. */
import { readFile } from 'node:fs/promises';
import { readTable } from '../../src/files/read-table.ts';

for (const path of process.argv.slice(2))
  for (const source of [{ path }, { bytes: await readFile(path) }])
    await readTable(source, { no: { kind: 'text', heading: { en: 'Number', zh: '站号' } } }).catch(
      ({ code, headers, cause }) => console.log(code, headers?.['Retry-After'], cause?.code),
    );
