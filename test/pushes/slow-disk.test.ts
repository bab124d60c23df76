/** A body is complete when its last byte is in the spool file, not when it was received (ING-7). */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect } from 'chai';
import type { Request } from 'express';
import { SpoolFile } from '../../src/actions/pushes/accept/spool-file.ts';
import { receiveBody } from '../../src/partner-api/push/receive-body.ts';
import { LIMITS } from '../support/api/partner-api.ts';

/** How many turns of the event loop a write takes. The stream has emitted `end` long before. */
const WRITE_TURNS = 20;
const BODY = '{"stations":[]}';

describe('receiving a body onto a slow disk', () => {
  const { append } = SpoolFile.prototype;
  let server: Server;
  let url: string;
  let received: Promise<string>;

  before(async () => {
    server = createServer((request, response) => {
      received = receiveWhole(request).finally(() => response.end());
      received.catch(() => {});
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterEach(() => {
    SpoolFile.prototype.append = append;
  });
  after(() => server.close());

  /** Starts to read when all of the body has come, as a busy process does. */
  async function receiveWhole(request: IncomingMessage): Promise<string> {
    while (!request.complete) await nextTurn();
    await using spool = await receiveBody(request as Request, 'identity', LIMITS);
    return (await spool.read(0, spool.sizeBytes)).toString();
  }

  async function receive(): Promise<string> {
    await fetch(url, { method: 'POST', body: BODY });
    return received;
  }

  async function waitForDisk(): Promise<void> {
    for (let turn = 0; turn < WRITE_TURNS; turn++) await nextTurn();
  }

  it('ING-7 a push is not read before its last bytes are written', async () => {
    SpoolFile.prototype.append = async function (bytes) {
      await waitForDisk();
      await append.call(this, bytes);
    };
    expect(await receive()).to.equal(BODY);
  });

  it('ING-7 a push whose last bytes cannot be written is refused', async () => {
    SpoolFile.prototype.append = async () => {
      await waitForDisk();
      throw new Error('no space left');
    };
    const failure = await receive().catch((error: Error) => error);
    expect(failure).to.be.instanceOf(Error).and.have.property('message', 'no space left');
  });
});
