import { expect } from 'chai';
import { jsonStations } from '../../src/partner-api/push/json-station-source.ts';
import { ndjsonStations } from '../../src/partner-api/push/ndjson-station-source.ts';
import { eventsOf, problemOf } from '../support/api/source-events.ts';

describe('the exact limits of a body', () => {
  const fields = (count: number) => Array.from({ length: count }, (_, at) => `"f${at}":1`).join();
  const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);
  const STATION = '{"bills":[]}';

  // `source` parses one format. `bodyOf(n)` builds a body with exactly n levels, fields or bytes. Where it uses n - 1,
  // the remaining one is the outer object, the field `stations`, or the line feed.
  for (const [what, max, source, bodyOf, status] of [
    ['levels in JSON', 32, jsonStations, (n: number) => `{"stations":[],"a":${nested(n - 1)}}`, 400],
    ['levels in a line', 32, ndjsonStations, (n: number) => `{"bills":[],"a":${nested(n - 1)}}`, 400],
    ['fields of a push', 200, jsonStations, (n: number) => `{"stations":[],${fields(n - 1)}}`, 400],
    ['fields of a bill', 200, ndjsonStations, (n: number) => `{"bills":[{${fields(n)}}]}`, 400],
    [
      'bytes in a line',
      2 ** 20,
      ndjsonStations,
      (n: number) => `${STATION}\n${STATION.padEnd(n - 1)}\n`,
      413,
    ],
    [
      'bytes in the last line',
      2 ** 20,
      ndjsonStations,
      (n: number) => `${STATION.padEnd(70_000)}\n${STATION.padEnd(n)}`,
      413,
    ],
  ] as const)
    it(`ING-7 ${max} ${what} are read, and one more is refused`, async () => {
      expect(await eventsOf(source, bodyOf(max))).not.to.have.length(0);
      expect((await problemOf(eventsOf(source, bodyOf(max + 1)))).status).to.equal(status);
    });

  it('ING-7 the limit of one value does not apply to several values together', async () => {
    // One value may have 1 MiB. The two expected events are the top-level fields `a` and `b`.
    const value = 'x'.repeat(700_000);
    expect(await eventsOf(jsonStations, JSON.stringify({ stations: [], a: value, b: value }))).to.have.length(
      2,
    );
  });
});
