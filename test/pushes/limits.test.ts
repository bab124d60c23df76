/** The exact limits of the parts that read a push. */
import { Readable } from 'node:stream';
import { expect } from 'chai';
import { lineBlocks } from '../../src/actions/pushes/accept/line-blocks.ts';
import { PushLimits } from '../../src/actions/pushes/accept/push-limits.ts';
import { JsonLineReader, JsonTokenReader } from '../../src/partner-api/push/json-tokens.ts';
import { LIMITS } from '../support/api/partner-api.ts';

describe('limits of reading a push', () => {
  it('ING-7 a station counts once, one without a number does not count, and the entries have a limit of their own', () => {
    const limits = new PushLimits({ ...LIMITS, rowsMax: 3, stationsMax: 2 });
    // Each call is an entry. A push may have `rowsMax` + `stationsMax` = 5 entries, so the sixth is refused.
    for (const stationNo of ['A', 'B', null, 'A', 'B']) limits.countStation(stationNo);
    expect(() => limits.countStation('A'))
      .to.throw()
      .with.property('kind', 'too-large');
  });

  it('ING-7 ING-10 JSON and NDJSON may be nested 32 levels deep, but not 33', () => {
    const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);
    for (const read of [
      (text: string) => new JsonTokenReader().read(Buffer.from(text)),
      (text: string) => new JsonLineReader().read(text, 1),
    ]) {
      expect(() => read(nested(32))).to.not.throw();
      expect(() => read(nested(33)))
        .to.throw()
        .with.property('kind', 'malformed');
    }
  });

  it('ING-7 each line may have exactly 1 MiB, with or without a line feed', async () => {
    // One byte below the limit. A line feed counts as a byte of its line.
    const almost = 'x'.repeat(1024 * 1024 - 1);
    const read = (...pieces: string[]) =>
      Readable.from(lineBlocks(Readable.from(pieces.map((piece) => Buffer.from(piece)))))
        .toArray()
        .then(
          () => 'read',
          (problem) => problem.code,
        );
    expect(await read(almost, '\n', `${almost}\n${almost}\n`, almost, 'x')).to.equal('read');
    expect(await read(almost, 'x\n')).to.equal('LINE_TOO_LARGE');
    expect(await read(almost, 'xx')).to.equal('LINE_TOO_LARGE');
  });
});
