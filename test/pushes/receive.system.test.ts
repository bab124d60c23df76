/**
 * Requests that are too large, too slow or interrupted (ING-7), and invalid input of any kind (ING-10).
 *
 * The server has small limits (see `before`). Tests use `api.as(partner).push` where an ordinary client is enough, and
 * `exchange` for raw bytes. `expectAlive` shows that the server still accepts a valid push afterwards.
 */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { mock } from 'node:test';
import { gzipSync } from 'node:zlib';
import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { SpoolFile } from '../../src/actions/pushes/accept/spool-file.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { type PartnerApi, startPartnerApi, stationOf } from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Pushes } from '../support/database/tables.ts';
import { eventually, randomName } from '../support/engine/engine.ts';
import { type MadePartner, makeCredential, makeMapping, makePartner } from '../support/rows/factory.ts';

describe('receiving a push', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let stationNo: string;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store, {
      limits: {
        rowsMax: 5,
        stationsMax: 3,
        bytesMax: 100_000,
        receiveTimeoutMs: 500,
        ratePerMinute: 1_000,
      },
    });
    partner = await makePartner(database.store);
    stationNo = (await makeMapping(database.store, partner.partnerOrgId)).partnerStationNo;
  });
  after(async () => {
    await api.close();
    await database.drop();
  });

  const validBody = () => ({ stations: [stationOf(stationNo, ['2026-05'])] });
  const expectAlive = async () => expect((await api.as(partner).push(validBody())).status).to.equal(202);

  /** Opens a TCP connection, so that a test controls each byte. Reads until it closes or the answer matches `whole`. */
  async function exchange(
    write: (socket: Socket) => void,
    // By default: the headers, a JSON body, and possibly the final chunk.
    whole = /\r\n\r\n[\s\S]*[}\]]\s*(\r\n0\r\n\r\n)?$/,
  ): Promise<string> {
    const url = new URL(api.url);
    const socket = connect(Number(url.port), url.hostname);
    socket.setNoDelay(true);
    let answer = '';
    socket.on('data', (chunk) => {
      answer += chunk.toString('latin1');
      if (whole.test(answer)) socket.destroy();
    });
    socket.on('error', () => {});
    const closed = new Promise((resolve) => socket.once('close', resolve));
    await once(socket, 'connect');
    write(socket);
    await closed;
    return answer;
  }

  const head = (more: string) =>
    `POST /api/v1/pushes HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer ${partner.key}\r\nContent-Type: application/json\r\n${more}`;

  it('ING-7 if the announced length of a body is too large, the response is 413 with the limit, without reading the body', async () => {
    const answer = await exchange((socket) => {
      socket.write(head('Idempotency-Key: big\r\nContent-Length: 100001\r\n\r\n{'));
    });
    expect(answer).to.match(/^HTTP\/1\.1 413 /);
    expect(answer)
      .to.contain('"code":"BODY_TOO_LARGE"')
      .and.contain('"limit":{"name":"bytesMax","value":100000}');
  });

  it('ING-7 a push that reaches every limit exactly is accepted, compressed or not; one more byte is refused', async () => {
    const stations = [
      stationOf(stationNo, ['2026-01', '2026-02']),
      ...['X', 'Y', stationNo].map((one) => stationOf(one, ['2026-03'])),
    ];
    const body = JSON.stringify({ stations }).padEnd(100_000);
    const compressed = (text: string) =>
      api.as(partner).push(gzipSync(text), { headers: { 'content-encoding': 'gzip' } });
    expect((await api.as(partner).push(body)).status).to.equal(202);
    expect((await compressed(body)).status).to.equal(202);
    expect((await compressed(`${body} `)).status).to.equal(413);
  });

  it('ING-7 if a body becomes too large while it is read, the response is 413, and the sender can read it', async () => {
    const pieces = async function* () {
      for (let at = 0; at < 200; at++) yield Buffer.alloc(10_000, ' ');
    };
    const answer = await api.ask('/api/v1/pushes', {
      method: 'POST',
      headers: {
        authorization: `Bearer ${partner.key}`,
        'content-type': 'application/json',
        'idempotency-key': 'big',
      },
      body: ReadableStream.from(pieces()),
      duplex: 'half',
    } as RequestInit);
    expect([answer.status, answer.body.code]).to.deep.equal([413, 'BODY_TOO_LARGE']);
    await expectAlive();
  });

  it('ING-7 if the sender continues after the refusal, the rest is read, and its next request is answered', async () => {
    const answer = await exchange((socket) => {
      const blanks = ' '.repeat(2_000_000);
      socket.write(head(`Idempotency-Key: big\r\nTransfer-Encoding: chunked\r\n\r\n`));
      for (let at = 0; at < 5; at++) socket.write(`${blanks.length.toString(16)}\r\n${blanks}\r\n`);
      socket.end('0\r\n\r\nGET /healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n');
    }, /HTTP\/1\.1 413 [\s\S]*HTTP\/1\.1 200 [\s\S]*}$/);
    expect(answer).to.match(/^HTTP\/1\.1 413 [\s\S]*HTTP\/1\.1 200 OK/);
  });

  it('ING-7 if the sender is too slow, the response is 408 with the limit, and the server continues', async () => {
    const answer = await exchange((socket) => {
      socket.write(head('Idempotency-Key: slow\r\nContent-Length: 1000\r\n\r\n{"stations":['));
    });
    expect(answer).to.match(/^HTTP\/1\.1 408 /);
    expect(answer).to.contain('"limit":{"name":"receiveTimeoutMs","value":500}');
    await expectAlive();
  });

  it('ING-7 if the sender closes the connection, the server continues', async () => {
    await exchange((socket) => {
      socket.write(head('Idempotency-Key: broken\r\nContent-Length: 1000\r\n\r\n{"stations":['), () =>
        socket.destroy(),
      );
    });
    await expectAlive();
  });

  // These tests have their own server, with a single database connection and enough time for a body. Each begins when
  // it has received a valid push that lacks only the last announced byte.
  describe('while a body is incomplete', () => {
    let singleConnection: Store;
    let ownApi: PartnerApi;
    let sender: Socket;
    let spool: SpoolFile;

    before(async () => {
      singleConnection = await openStore(mikroOrmOptions({ databaseUrl: database.databaseUrl, poolMax: 1 }));
      ownApi = await startPartnerApi(singleConnection);
    });
    after(async () => {
      await ownApi.close();
      await closeStore(singleConnection);
    });
    beforeEach(async () => {
      const append = mock.method(SpoolFile.prototype, 'append');
      const url = new URL(ownApi.url);
      const body = JSON.stringify(validBody());
      const length = Buffer.byteLength(body) + 1;
      sender = connect(Number(url.port), url.hostname);
      sender.write(
        head(`Idempotency-Key: ${randomName('slow')}\r\nContent-Length: ${length}\r\n\r\n${body}`),
      );
      const firstWrite = await eventually('the body to reach the spool file', () => append.mock.calls[0]);
      spool = firstWrite.this as SpoolFile;
    });
    afterEach(() => {
      sender.destroy();
      mock.restoreAll();
    });

    it('ING-7 the slow sender holds no database connection, so another push can use the only one', async () => {
      expect((await ownApi.as(partner).push(validBody())).status).to.equal(202);
      sender.write(' ');
      const [answer] = await once(sender, 'data');
      expect(String(answer)).to.match(/^HTTP\/1\.1 202 /);
    });

    it('ING-7 if the sender disconnects, its spool file is closed, and no push is stored', async () => {
      const countPushes = () => database.store.one(sql`SELECT COUNT(*) pushes FROM ${Pushes}`);
      const pushesBefore = await countPushes();
      const resultsBefore = ownApi.results.length;
      sender.destroy();
      await eventually('the request to end', () => ownApi.results.length > resultsBefore);
      expect(await spool.read(0, 1).catch((error) => error.code)).to.equal('EBADF');
      expect(await countPushes()).to.deep.equal(pushesBefore);
    });
  });

  it('ING-7 one row or station above the limit is answered with 413 and the limit', async () => {
    const months = ['2026-01', '2026-02', '2026-03', '2026-04', '2026-05', '2026-06'];
    const rows = await api.as(partner).push({ stations: [stationOf(stationNo, months)] });
    expect([rows.status, rows.body.limit]).to.deep.equal([413, { name: 'rowsMax', value: 5 }]);
    expect(
      (await api.as(partner).push({ stations: [stationOf(stationNo, months.slice(1))] })).status,
    ).to.equal(202);
    const stations = ['a', 'b', 'c', 'd'].map((name) => stationOf(name, []));
    const many = await api.as(partner).push({ stations });
    expect([many.status, many.body.limit]).to.deep.equal([413, { name: 'stationsMax', value: 3 }]);
    // A push may have `rowsMax` + `stationsMax` = 8 entries.
    const same = Array.from({ length: 8 }, () => stationOf('a', []));
    expect(
      (await api.as(partner).push({ stations: same })).status,
      'entries of one station are one station',
    ).to.equal(202);
    const endless = Array.from({ length: 9 }, () => ({ bills: [] }));
    expect((await api.as(partner).push({ stations: endless })).status, 'but not without end').to.equal(413);
  });

  const refused: [what: string, headers: Record<string, string>, status: number, code: string][] = [
    ['no media type', { 'content-type': '' }, 415, 'UNSUPPORTED_MEDIA_TYPE'],
    ['another media type', { 'content-type': 'text/html' }, 415, 'UNSUPPORTED_MEDIA_TYPE'],
    ['a media type like __proto__', { 'content-type': '__proto__' }, 415, 'UNSUPPORTED_MEDIA_TYPE'],
    ['another media type', { 'content-type': 'application/xml' }, 415, 'UNSUPPORTED_MEDIA_TYPE'],
    ['an encoding that is not read', { 'content-encoding': 'br' }, 415, 'UNSUPPORTED_ENCODING'],
    ['an encoding over another', { 'content-encoding': 'gzip, gzip' }, 415, 'UNSUPPORTED_ENCODING'],
    ['an encoding like __proto__', { 'content-encoding': '__proto__' }, 415, 'UNSUPPORTED_ENCODING'],
    ['a charset that is not read', { 'content-type': 'text/csv; charset=big5' }, 415, 'UNSUPPORTED_CHARSET'],
  ];
  for (const type of ['application/json', 'application/x-ndjson', 'text/csv']) {
    const named = [
      'charset=gbk',
      'charset="gbk"',
      'charset = "gbk"',
      "charset='gbk'",
      'CharSet\t=\tGBK ',
      'charset="g\\bk"',
      'charset=utf-8;charset=gbk',
      'charset=gbk; charset=utf-8',
      'header="a;b"; charset=gbk',
      'header=present ; charset="utf-16"',
      ';; charset =gbk',
      'charset=',
      'charset',
    ];
    // Tables can be in GBK and UTF-16, so another charset stands in for those. Two that differ are refused, too.
    const inTable = (one: string) => (one.includes('utf-8') ? one : one.replace(/bk|utf-16/i, 'reek'));
    for (const parameters of type === 'text/csv' ? named.map(inTable) : named) {
      const headers = { 'content-type': `${type}; ${parameters}` };
      refused.push([`${type}; ${parameters}`, headers, 415, 'UNSUPPORTED_CHARSET']);
    }
    for (const parameters of ['charset="gbk', '=gbk', 'charset=g"bk"', 'header=a b; charset=gbk'])
      refused.push([
        `${type}; ${parameters}`,
        { 'content-type': `${type}; ${parameters}` },
        415,
        'UNSUPPORTED_MEDIA_TYPE',
      ]);
  }
  for (const [what, headers, status, code] of refused) {
    it(`ING-10 ${what}: ${status}`, async () => {
      const answer = await api.as(partner).push(validBody(), { headers });
      expect([answer.status, answer.body.code]).to.deep.equal([status, code]);
    });
  }

  it('ING-10 the response lists the supported types and encodings, in the text and in headers', async () => {
    const type = await api.as(partner).push(validBody(), { headers: { 'content-type': 'text/plain' } });
    expect(type.body.detail).to.contain('application/json, application/x-ndjson, text/csv');
    expect(type.headers.get('accept')).to.equal(
      'application/json, application/x-ndjson, text/csv, text/tab-separated-values, ' +
        'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet, application/vnd.ms-excel',
    );
    const encoding = await api.as(partner).push(validBody(), { headers: { 'content-encoding': 'deflate' } });
    expect(encoding.body.detail).to.contain('Use gzip');
    expect(encoding.headers.get('accept-encoding')).to.equal('gzip, identity');
  });

  for (const type of [
    'Application/JSON; charset=UTF-8',
    'application/json ;CHARSET="utf-8"',
    'application/json; charset = "Utf8" ; q="a\\";charset=gbk"',
    'application/json;; profile=x;',
  ]) {
    it(`ING-10 ${type} is accepted as application/json in UTF-8`, async () => {
      const answer = await api.as(partner).push(validBody(), { headers: { 'content-type': type } });
      expect(answer.status).to.equal(202);
    });
  }

  it('ING-7 a body in many small pieces is read like one piece', async () => {
    const text = JSON.stringify(validBody());
    const answer = await exchange((socket) => {
      socket.write(head('Idempotency-Key: pieces\r\nTransfer-Encoding: chunked\r\n\r\n'));
      for (const byte of Buffer.from(text)) socket.write(`1\r\n${String.fromCharCode(byte)}\r\n`);
      socket.write('0\r\n\r\n');
    });
    expect(answer).to.match(/^HTTP\/1\.1 202 /);
  });

  const pushCompressed = (body: Uint8Array, encoding = 'gzip') =>
    api.as(partner).push(body, { headers: { 'content-encoding': encoding } });
  /** Compresses each text into a gzip member of its own. */
  const zip = (...texts: string[]) => Buffer.concat(texts.map((text) => gzipSync(text)));

  it('ING-7 a compressed body is read correctly, also if it consists of several gzip members', async () => {
    const text = JSON.stringify(validBody());
    expect((await pushCompressed(zip(text))).status).to.equal(202);
    expect((await pushCompressed(zip(text), 'X-GZIP')).status).to.equal(202);
    expect((await pushCompressed(zip(text.slice(0, 9), '', text.slice(9)))).status).to.equal(202);
    const answer = await exchange((socket) => {
      const more =
        'Content-Encoding: gzip\r\nIdempotency-Key: zip-in-pieces\r\nTransfer-Encoding: chunked\r\n\r\n';
      socket.write(head(more));
      // One HTTP chunk for each byte: "1\r\n", the byte, "\r\n".
      for (const byte of zip(text)) socket.write(Buffer.from([0x31, 0x0d, 0x0a, byte, 0x0d, 0x0a]));
      socket.write('0\r\n\r\n');
    });
    expect(answer).to.match(/^HTTP\/1\.1 202 /);
  });

  it('ING-7 decompression ends at the size limit, which the response names', async () => {
    const bomb = zip(' '.repeat(10_000_000));
    expect(bomb.length).to.be.lessThan(100_000);
    const answer = await pushCompressed(bomb);
    expect([answer.status, answer.body.code, answer.body.limit]).to.deep.equal([
      413,
      'BODY_TOO_LARGE',
      { name: 'bytesMax', value: 100_000 },
    ]);
    expect(
      (await pushCompressed(zip(JSON.stringify(validBody()).padEnd(100_000)))).status,
      'up to the limit',
    ).to.equal(202);
    expect((await pushCompressed(zip(JSON.stringify(validBody()).padEnd(100_001)))).status).to.equal(413);
  });

  it('ING-7 an endless series of empty gzip members is refused at a limit, too', async () => {
    // An empty member has 20 bytes, so 200,000 bytes are sent. `bytesMax` also limits the compressed size.
    const nothing = zip(...Array.from({ length: 1_000 }, () => ''));
    const pieces = async function* () {
      for (let at = 0; at < 10; at++) yield nothing;
    };
    const answer = await api.ask('/api/v1/pushes', {
      method: 'POST',
      headers: {
        authorization: `Bearer ${partner.key}`,
        'content-type': 'application/json',
        'content-encoding': 'gzip',
        'idempotency-key': 'nothing',
      },
      body: ReadableStream.from(pieces()),
      duplex: 'half',
    } as RequestInit);
    expect([answer.status, answer.body.code]).to.deep.equal([413, 'BODY_TOO_LARGE']);
    await expectAlive();
  });

  const notWhole: [what: string, body: () => Uint8Array][] = [
    ['nothing', () => new Uint8Array()],
    ['no gzip', () => Buffer.from(JSON.stringify(validBody()))],
    ['cut off in its head', () => zip(JSON.stringify(validBody())).subarray(0, 5)],
    ['cut off', () => zip(JSON.stringify(validBody())).subarray(0, -20)],
    ['cut off in its check sum', () => zip(JSON.stringify(validBody())).subarray(0, -3)],
    ['a wrong check sum', () => withFlippedBit(zip(JSON.stringify(validBody())), -6)],
    ['a wrong bit', () => withFlippedBit(zip(JSON.stringify(validBody())), 15)],
    [
      'a zero byte and another zip after its end',
      () => Buffer.concat([zip(JSON.stringify(validBody())), Buffer.alloc(1), zip(' ')]),
    ],
    ['more after its end', () => Buffer.concat([zip(JSON.stringify(validBody())), Buffer.from('more')])],
    [
      'much more after its end, which comes in many pieces',
      () => Buffer.concat([zip(JSON.stringify(validBody())), Buffer.alloc(99_000, 'more')]),
    ],
  ];
  for (const [what, body] of notWhole) {
    it(`ING-10 a compressed body is refused if it is incomplete or followed by other data: ${what}: 400, and nothing is stored`, async () => {
      const listPushes = () =>
        database.store.many(sql`SELECT ${Pushes.pushId} FROM ${Pushes} ORDER BY ${Pushes.pushId}`);
      const before = await listPushes();
      const answer = await pushCompressed(body());
      expect([answer.status, answer.body.code]).to.deep.equal([400, 'MALFORMED_ENCODING']);
      expect(await listPushes()).to.deep.equal(before);
      await expectAlive();
    });
  }

  function withFlippedBit(bytes: Buffer, at: number): Buffer {
    const copy = Buffer.from(bytes);
    const index = at < 0 ? copy.length + at : at;
    copy[index] = copy[index]! ^ 0x10;
    return copy;
  }

  it('ING-10 too many pushes: 429 with Retry-After, only for this partner', async () => {
    const few = await startPartnerApi(database.store, { limits: { ratePerMinute: 2 } });
    const other = await makePartner(database.store);
    const statuses = [];
    for (let at = 0; at < 3; at++) statuses.push(await few.as(partner).push({ stations: [] }));
    expect(statuses.map((answer) => answer.status)).to.deep.equal([202, 202, 429]);
    expect(statuses[2]!.body).to.include({ status: 429, code: 'RATE_LIMITED' });
    expect(statuses[2]!.headers.get('ratelimit-policy')).to.match(/\bw=60\b/);
    const secondKey = { key: await makeCredential(database.store, partner.partnerOrgId) };
    expect((await few.as(secondKey).push({ stations: [] })).status).to.equal(429);
    expect(Number(statuses[2]!.headers.get('retry-after'))).to.be.within(1, 60);
    expect((await few.as(other).push({ stations: [] })).status).to.equal(202);
    expect((await few.as(partner).get('/api/v1/pushes')).status).to.equal(200);
    await few.close();
  });

  it('ING-10 of 33 pushes of a partner at the same time, exactly one is refused', async () => {
    // A partner may have 32 pushes in progress at once.
    const allArrived = Promise.withResolvers<void>();
    let arrived = 0;
    const arrive = () => {
      if (++arrived === 33) allArrived.resolve();
      return allArrived.promise;
    };
    // A push has arrived when it waits in the lock check, or when it was refused.
    const waiting = await startPartnerApi(database.store, { lockCheck: () => arrive().then(() => []) });
    const answers = await Promise.all(
      Array.from({ length: 33 }, () => waiting.as(partner).push(validBody()).finally(arrive)),
    );
    await waiting.close();
    expect(answers.filter(({ status }) => status === 429).map(({ body }) => body.code)).to.deep.equal([
      'TOO_MANY_AT_ONCE',
    ]);
  });

  const garbage: [what: string, bytes: string][] = [
    ['no HTTP', 'hello\r\n\r\n'],
    ['a TLS greeting', '\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03'],
    [
      'two lengths',
      'POST /api/v1/pushes HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n',
    ],
    ['a wrong chunk', 'POST /api/v1/pushes HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n'],
    ['headers without end', `GET / HTTP/1.1\r\nX: ${'x'.repeat(100_000)}\r\n\r\n`],
    [
      'a path that cannot be decoded',
      'GET /api/v1/pushes/%E0%A4%A HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n',
    ],
    ['a path that climbs', 'GET /api/v1/../../etc/passwd HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n'],
    ['a NUL in the path', 'GET /api/v1/pushes/%00 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n'],
    ['an upgrade', 'GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade, close\r\nUpgrade: websocket\r\n\r\n'],
    ['nothing', ''],
  ];
  for (const [what, bytes] of garbage) {
    it(`ING-10 the server continues after ${what}`, async () => {
      const answer = await exchange((socket) => socket.end(bytes, 'latin1'));
      expect(answer).to.match(/^(HTTP\/1\.1 4\d\d |$)/);
      await expectAlive();
    });
  }

  it('ING-10 the server continues after a client closes the connection while it reads the response', async () => {
    await Promise.all(
      Array.from({ length: 20 }, (_, at) =>
        exchange((socket) => {
          const body = JSON.stringify(validBody());
          socket.write(
            `${head(`Idempotency-Key: gone-${at}\r\nContent-Length: ${body.length}\r\n\r\n`)}${body}`,
            () => socket.destroy(),
          );
        }),
      ),
    );
    await expectAlive();
  });
});
