/** A compressed body is decompressed completely or refused; no part of it is ignored. */
import { gzipSync } from 'node:zlib';
import { expect } from 'chai';
import { SpoolFile } from '../../src/actions/pushes/accept/spool-file.ts';
import { bodySink } from '../../src/partner-api/push/body-sink.ts';
import { problemOf } from '../support/api/source-events.ts';

const BYTES_MAX = 100_000;
/** Only `bytesMax` matters here. */
const limits = {
  rowsMax: 1,
  stationsMax: 1,
  bytesMax: BYTES_MAX,
  receiveTimeoutMs: 1,
  ratePerMinute: 1,
  identityDays: 1,
  spoolDir: undefined,
};
// A gzip body may consist of several "members", one after the other; `gzipSync` makes one. A member begins with a
// header of 10 bytes (the first is 0x1f), and ends with a checksum and the length, 4 bytes each.
const ONE = gzipSync('one\n');
const TWO = gzipSync('two\n');
const EMPTY = gzipSync('');
const zeros = (count: number) => Buffer.alloc(count);

/** The network can split a body anywhere. */
const CUTS: Readonly<Record<string, (parts: readonly Buffer[]) => readonly Buffer[]>> = {
  'in one piece': (parts) => [Buffer.concat(parts)],
  'part by part': (parts) => parts,
  'byte by byte': (parts) => [...Buffer.concat(parts)].map((byte) => Buffer.of(byte)),
};

async function unzipped(pieces: readonly Buffer[]): Promise<string> {
  await using spool = await SpoolFile.open(undefined);
  using sink = bodySink('gzip', spool, limits);
  for (const piece of pieces) await sink.write(piece);
  await sink.end();
  return (await spool.read(0, spool.sizeBytes)).toString();
}

describe('a compressed body', () => {
  const whole: [what: string, parts: Buffer[], text: string][] = [
    ['one member', [ONE], 'one\n'],
    ['several members', [ONE, TWO, ONE], 'one\ntwo\none\n'],
    ['empty members among others', [EMPTY, ONE, EMPTY, TWO, EMPTY], 'one\ntwo\n'],
    ['only an empty member', [EMPTY], ''],
  ];
  for (const [what, parts, text] of whole) {
    it(`ING-7 ${what}: the whole body is decompressed`, async () => {
      for (const [how, cut] of Object.entries(CUTS)) expect(await unzipped(cut(parts)), how).to.equal(text);
    });
  }

  const refused: [what: string, parts: Buffer[]][] = [
    ['a zero byte between two members', [ONE, zeros(1), TWO]],
    ['many zero bytes between two members', [ONE, zeros(1_000), TWO]],
    ['zero bytes behind the last member', [ONE, zeros(512)]],
    ['other bytes behind the last member', [ONE, Buffer.from('two\n')]],
    ['a single byte behind the last member', [ONE, Buffer.of(0x1f)]],
    ['a first member that is cut off', [ONE.subarray(0, -1)]],
    ['a second member that is cut off', [ONE, TWO.subarray(0, -8)]],
    ['a second member with only its header', [ONE, TWO.subarray(0, 10)]],
    ['a wrong check sum', [ONE.subarray(0, -8), zeros(4), ONE.subarray(-4), TWO]],
    ['no byte at all', []],
  ];
  for (const [what, parts] of refused) {
    it(`ING-7 ${what}: the body is refused, and no part of it is ignored`, async () => {
      for (const [how, cut] of Object.entries(CUTS)) {
        const problem = await problemOf(unzipped(cut(parts)));
        expect([problem.status, problem.code], how).to.deep.equal([400, 'MALFORMED_ENCODING']);
      }
    });
  }

  it('ING-7 a small body that expands to a large one is refused at the limit, in one gzip member or in many', async () => {
    const bomb = gzipSync(zeros(50 * BYTES_MAX));
    const members = Array<Buffer>(20).fill(gzipSync(zeros(BYTES_MAX / 10)));
    for (const parts of [[bomb], members]) {
      const problem = await problemOf(unzipped(parts));
      expect([problem.status, problem.code]).to.deep.equal([413, 'BODY_TOO_LARGE']);
    }
  });
});
