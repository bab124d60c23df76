/**
 * The reader turns a JSON body into events: `bill`, `station`, and `top` for a field beside "stations". `step` is the
 * index of a station in the body, or of a bill in its station; `stationStep` is that of the bill's station. `fields`
 * is null if a bill is not an object.
 */
import { expect } from 'chai';
import { JsonNumber, NestedValue, RepeatedValue } from '../../src/domain/pushes/raw-value.ts';
import { jsonStations } from '../../src/partner-api/push/json-station-source.ts';
import { problemOf, eventsOf as readEvents } from '../support/api/source-events.ts';

const eventsOf = (body: string | Uint8Array, pieceBytes?: number) =>
  readEvents(jsonStations, body, pieceBytes === undefined ? {} : { pieceBytes });

describe('a JSON push as a stream', () => {
  it('ING-7 bills are read in the order of the request, followed by their station; totals can be anywhere', async () => {
    const events = await eventsOf(
      '{"totalCount":2,"stations":[{"bills":[{"rent":1.50},{"rent":"2"}],"partnerStationNo":"A"},{"partnerStationNo":"B","bills":[]}],"totalAmount":"3.5"}',
    );
    expect(events).to.deep.equal([
      { kind: 'top', name: 'totalCount', value: new JsonNumber('2') },
      {
        kind: 'bill',
        fields: new Map([['rent', new JsonNumber('1.50')]]),
        stationStep: 0,
        step: 0,
      },
      { kind: 'bill', fields: new Map([['rent', '2']]), stationStep: 0, step: 1 },
      {
        kind: 'station',
        fields: new Map([['partnerStationNo', 'A']]),
        step: 0,
      },
      {
        kind: 'station',
        fields: new Map([['partnerStationNo', 'B']]),
        step: 1,
      },
      { kind: 'top', name: 'totalAmount', value: '3.5' },
    ]);
  });

  it('DEC-17 numbers are kept as they were written', async () => {
    const [bill] = await eventsOf(
      '{"stations":[{"bills":[{"a":1e2,"b":-0,"c":100.0,"d":0.1000000000000000055}]}]}',
    );
    const { fields } = bill as unknown as { fields: ReadonlyMap<string, JsonNumber> };
    const texts = [...fields.values()].map((value) => value.text);
    expect(texts).to.deep.equal(['1e2', '-0', '100.0', '0.1000000000000000055']);
  });

  it('ING-3 nested, repeated and invalid values are reported and not stored', async () => {
    const [first, second, third, station] = await eventsOf(
      '{"stations":[{"bills":[{"rent":{"a":[1,{"rent":9}]},"remark":[[]],"reason":"x","reason":"y"},7,[{"rent":1}]],"owner":{"bills":[1]}}]}',
    );
    expect((first as { fields: unknown }).fields).to.deep.equal(
      new Map<string, unknown>([
        ['rent', new NestedValue('object')],
        ['remark', new NestedValue('array')],
        ['reason', new RepeatedValue()],
      ]),
    );
    expect([second, third].map((event) => (event as { fields: unknown }).fields)).to.deep.equal([null, null]);
    expect((station as { fields: unknown }).fields).to.deep.equal(
      new Map([['owner', new NestedValue('object')]]),
    );
  });

  it('ING-7 the result does not depend on how the body is split into pieces', async () => {
    const text =
      '{"stations":[{"partnerStationNo":"电站😀\\u7535\\"","bills":[{"rent":12345.67,"isSupplement":true,"remark":null}]}]}';
    const whole = await eventsOf(text);
    for (let pieceBytes = 1; pieceBytes <= Buffer.byteLength(text); pieceBytes++)
      expect(await eventsOf(text, pieceBytes), `pieces of ${pieceBytes} bytes`).to.deep.equal(whole);
  });

  it('ING-10 a byte order mark is accepted', async () => {
    expect(await eventsOf('\ufeff{"stations":[]}')).to.deep.equal([]);
  });

  const malformed: [what: string, body: string | Uint8Array, says: RegExp][] = [
    ['nothing', '', /ends too early/],
    ['blanks', '  \n', /ends too early/],
    ['cut off', '{"stations":[{"bills":[{"rent":1', /ends too early/],
    ['cut off in a string', '{"stations":[{"bills":[{"rent":"1', /ends too early/],
    ['more after the end', '{"stations":[]}{}', /unexpected/],
    ['a comma too many', '{"stations":[],}', /well-formed/],
    ['a single quote', "{'stations':[]}", /well-formed/],
    ['a comment', '{/* */"stations":[]}', /well-formed/],
    ['NaN', '{"stations":[{"bills":[{"rent":NaN}]}]}', /well-formed/],
    ['a leading zero', '{"stations":[{"bills":[{"rent":007}]}]}', /well-formed/],
    ['a control character in a string', '{"stations":[{"bills":[{"rent":"1\n"}]}]}', /well-formed/],
    ['a wrong escape', '{"stations":[{"bills":[{"rent":"\\x31 34567"}]}]}', /well-formed/],
    ['a wrong bracket', '{"stations":[}', /well-formed/],
    ['another encoding', Buffer.from('{"stations":[]}', 'utf16le'), /well-formed/],
    ['no UTF-8', Buffer.from([0x7b, 0x22, 0xff, 0x22, 0x3a, 0x31, 0x7d]), /not UTF-8/],
    ['UTF-8 that stops in a character', Buffer.from([0x7b, 0x22, 0xe7, 0x94]), /not UTF-8|too early/],
    ['an array', '[]', /it is an array/],
    ['a number', '12', /single value/],
    ['null', 'null', /single value/],
    ['no stations', '{}', /no "stations"/],
    ['stations that are a number', '{"stations":0}', /\/stations: it is a single value/],
    ['stations that are an object', '{"stations":{}}', /\/stations: it is an object/],
    ['stations twice', '{"stations":[],"stations":[]}', /\/stations: it appears twice in the body/],
    ['a station that is a text', '{"stations":["A"]}', /\/stations\/0: it is a single value/],
    ['a station that is an array', '{"stations":[{"bills":[]},[]]}', /\/stations\/1: it is an array/],
    [
      'a station without bills',
      '{"stations":[{"partnerStationNo":"A"}]}',
      /\/stations\/0: the station has no "bills"/,
    ],
    ['bills that are a text', '{"stations":[{"bills":""}]}', /\/stations\/0\/bills: it is a single value/],
    ['bills and null', '{"stations":[{"bills":[],"bills":null}]}', /\/stations\/0\/bills: it appears twice/],
    ['a station that is a reference', '{"stations":[{"$ref":"$.x"}]}', /\/stations\/0\. .*"\$ref"/],
    [
      'bills that are a reference',
      '{"stations":[{"bills":{"$ref":"$.x"}}]}',
      /\/stations\/0\/bills\. .*"\$ref"/,
    ],
    ['bills that are an object', '{"stations":[{"bills":{}}]}', /\/stations\/0\/bills: it is an object/],
    [
      'bills twice',
      '{"stations":[{"bills":[],"bills":[]}]}',
      /\/stations\/0\/bills: it appears twice in the station/,
    ],
    ['depth without end', `{"x":${'['.repeat(100_000)}`, /deeper than 32/],
    [
      'an object of thousands of fields',
      `{"stations":[{"bills":[{${Array.from({ length: 5000 }, (_, at) => `"f${at}":1`)}}]}]}`,
      /more than 200 fields/,
    ],
  ];
  for (const [what, body, says] of malformed) {
    it(`ING-10 ${what}: 400 with the reason`, async () => {
      const problem = await problemOf(eventsOf(body));
      expect([problem.status, problem.code]).to.deep.equal([400, 'MALFORMED_BODY']);
      expect(problem.detail.en).to.match(says);
    });
  }

  it('ING-7 an endless value is not read into memory', async () => {
    const problem = await problemOf(
      eventsOf(`{"stations":[{"bills":[{"remark":"${'x'.repeat(3_000_000)}"}]}]}`),
    );
    expect([problem.status, problem.members.limit]).to.deep.equal([
      413,
      { name: 'tokenBytesMax', value: 1024 * 1024 },
    ]);
  });

  it('a push, a station and a bill may each have 200 fields, but not 201', async () => {
    const fields = (count: number) => Array.from({ length: count }, (_, at) => `"f${at}":1`).join();
    // "stations" counts as a field of the push, but "bills" does not count as a field of its station.
    for (const [bodyWith, pointer] of [
      [(count: number) => `{"stations":[],${fields(count - 1)}}`, ''],
      [(count: number) => `{"stations":[{"bills":[],${fields(count)}}]}`, '/stations/0'],
      [(count: number) => `{"stations":[{"bills":[{${fields(count)}}]}]}`, '/stations/0'],
    ] as const) {
      await eventsOf(bodyWith(200));
      expect((await problemOf(eventsOf(bodyWith(201)))).members).to.deep.equal({ pointer });
    }
  });

  it('JSON may be 32 levels deep, but not 33', async () => {
    const nested = (depth: number) => `{"stations":[],"x":${'['.repeat(depth - 1)}${']'.repeat(depth - 1)}}`;
    expect(await eventsOf(nested(32))).to.have.length(1);
    expect((await problemOf(eventsOf(nested(33)))).detail.en).to.contain('deeper than 32');
  });

  it('fields beside the stations keep their type; nested and repeated ones are marked', async () => {
    const events = await eventsOf('{"a":true,"b":false,"c":null,"d":{"stations":[1]},"a":1,"stations":[]}');
    const [yes, no, empty, nested, repeated] = events.map((event) => 'value' in event && event.value);
    expect([yes, no, empty, nested]).to.deep.equal([true, false, null, new NestedValue('object')]);
    expect(repeated).to.be.instanceOf(RepeatedValue);
  });

  it('each station needs its own bills, which are counted from 0', async () => {
    const events = await eventsOf('{"stations":[{"bills":[{}]},{"bills":[7,{}]}]}');
    const bills = events.filter((event) => event.kind === 'bill');
    expect(bills.map((bill) => jsonStations.pointers.bill(bill.stationStep, bill.step))).to.deep.equal([
      '/stations/0/bills/0',
      '/stations/1/bills/0',
      '/stations/1/bills/1',
    ]);
    const problem = await problemOf(eventsOf('{"stations":[{"bills":[]},{}]}'));
    expect(problem.members).to.deep.equal({ pointer: '/stations/1' });
    expect((await problemOf(eventsOf('{"totalCount":0}'))).detail.en).to.contain(
      'the body: it has no "stations"',
    );
  });
});
