/**
 * A request may be refused before its whole body has arrived. `discardRestOfBody(ms)` then reads the rest for at most
 * this time, because the client could lose the response if the connection were closed at once.
 */
import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { PassThrough } from 'node:stream';
import { mock } from 'node:test';
import { expect } from 'chai';
import express, { type RequestHandler } from 'express';
import { discardRestOfBody } from '../../src/http/linger.ts';

const refuse: RequestHandler = (_request, response) => {
  response.status(401).end('no');
};
const refuseAfterTheFirstPiece: RequestHandler = (request, response) => {
  request.once('data', () => {
    request.pause();
    response.status(413).end('no');
  });
};

describe('a client that continues to send after the response', () => {
  for (const [what, handler] of [
    ['before its body', refuse],
    ['in the middle of its body', refuseAfterTheFirstPiece],
  ] as const) {
    it(`ING-10 ${what}: the client gets its response, and the connection is closed after a while`, async () => {
      const app = express();
      app.use(discardRestOfBody(50), handler);
      const server = app.listen(0, '127.0.0.1');
      await once(server, 'listening');
      const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
      let answer = '';
      socket.on('error', () => {});
      socket.on('data', (chunk) => {
        answer += chunk.toString('latin1');
      });
      socket.write('POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000000\r\n\r\n{');
      // The client keeps sending, so that the connection is not closed for being idle.
      const sender = setInterval(() => socket.write('x'.repeat(1_000)), 5);
      await new Promise((resolve) => socket.once('close', resolve));
      clearInterval(sender);
      server.close();
      expect(answer).to.match(/^HTTP\/1\.1 4(01|13) /);
    });
  }

  it('the rest of a body is read for ten seconds; a body that ends in time keeps its connection', () => {
    /** A request whose response was just sent. `complete` says whether its whole body had arrived by then. */
    const answered = (complete: boolean) => {
      const request = Object.assign(new PassThrough(), { complete });
      const response = new EventEmitter();
      discardRestOfBody()(request as never, response as never, () => {});
      response.emit('finish');
      return request;
    };
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      const [endless, ending, complete] = [answered(false), answered(false), answered(true)];
      mock.timers.tick(9_999);
      expect(endless).to.include({ readableFlowing: true, destroyed: false });
      expect(() => endless.emit('error', new Error('reset'))).not.to.throw();
      ending.emit('end');
      mock.timers.tick(1);
      expect([endless.destroyed, ending.destroyed, complete.destroyed]).to.deep.equal([true, false, false]);
    } finally {
      mock.timers.reset();
    }
  });
});
