/** The temporary file of a request body. A full disk is simulated with the system's limit on the size of files. */
import { type FileHandle, open } from 'node:fs/promises';
import { mock } from 'node:test';
import { expect } from 'chai';
import { SpoolFile } from '../../src/actions/pushes/accept/spool-file.ts';
import { isSpoolWritable } from '../../src/partner-api/push/check-spool.ts';
import { runOnFullDisk } from '../support/faults/small-files.ts';

/** Runs in a child process: appends up to 1 MB in the system's temporary folder, and prints the first error. */
const PROGRAM = `
  const { SpoolFile } = await import(${JSON.stringify(new URL('../../src/actions/pushes/accept/spool-file.ts', import.meta.url).href)});
  await using file = await SpoolFile.open(undefined);
  for (let piece = 0; piece < 100; piece++) {
    await file.append(Buffer.alloc(10_000)).catch((problem) => {
      const { kind, code, headers, cause } = problem;
      console.log(JSON.stringify([kind, code, headers, cause.code]));
      process.exit();
    });
  }`;

describe('the temporary file of a body', () => {
  afterEach(() => mock.reset());

  it('RUN-5 if it cannot be written, the response is 503 with Retry-After, and the cause is logged', async () => {
    expect(JSON.parse(await runOnFullDisk('--input-type=module', '--eval', PROGRAM))).to.deep.equal([
      'unavailable',
      'STORAGE_UNAVAILABLE',
      { 'Retry-After': '5' },
      'EFBIG',
    ]);
  });

  it('bytes are read as they were appended, also if the system transfers only a few at a time', async () => {
    // Any open file gives access to the prototype of `FileHandle`. Its `read` and `write` are replaced below, so that
    // they transfer at most two bytes and record the file's permissions.
    await using handle = await open(import.meta.filename);
    await using file = await SpoolFile.open(undefined);
    const methods = Object.getPrototypeOf(handle);
    const modes = new Set<number>();
    for (const name of ['read', 'write']) {
      const transfer = methods[name];
      mock.method(
        methods,
        name,
        async function (this: FileHandle, bytes: Buffer, from: number, length: number, position: number) {
          modes.add((await this.stat()).mode & 0o777);
          return transfer.call(this, bytes, from, Math.min(length, 2), position);
        },
      );
    }
    for (const text of ['abcde', 'fgh']) await file.append(Buffer.from(text));
    const chunks: string[] = [];
    for (const size of [5, 4]) for await (const chunk of file.chunks(size)) chunks.push(String(chunk));
    expect(chunks).to.deep.equal(['abcde', 'fgh', 'abcd', 'efgh']);
    expect(String(await file.read(3, 3))).to.equal('def');
    expect([...modes], 'only the owner may read the file').to.deep.equal([0o600]);
  });

  it('RUN-5 reading too far or after closing is an error of the program, not an unavailable disk', async () => {
    const file = await SpoolFile.open(undefined);
    expect(await file.read(0, 1).catch(String)).to.contain('shorter');
    await file[Symbol.asyncDispose]();
    expect(await file.read(0, 1).catch((error) => error.code)).to.equal('EBADF');
    expect(await SpoolFile.open('\0').catch((error) => error.code)).to.equal('ERR_INVALID_ARG_VALUE');
  });

  it('RUN-7 a folder counts as writable only if 64 KB can be written, and the file is closed again', async () => {
    const append = mock.method(SpoolFile.prototype, 'append');
    expect(await isSpoolWritable(undefined)).to.equal(true);
    // The file on which `isSpoolWritable` has called `append`. EBADF shows that it is closed.
    const probe = append.mock.calls[0]!.this as SpoolFile;
    expect(probe.sizeBytes).to.equal(65_536);
    expect(await probe.read(0, 1).catch((error) => error.code)).to.equal('EBADF');
    expect(await isSpoolWritable(import.meta.filename), 'not a folder').to.equal(false);
    append.mock.mockImplementation(() => Promise.reject(new Error('The disk is full')));
    expect(await isSpoolWritable(undefined)).to.equal(false);
  });
});
