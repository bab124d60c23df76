/** A receiver of callbacks on loopback. It verifies requests with the `standardwebhooks` package, as a partner would. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';
import type { FeedEvent } from '../../src/domain/events/event.ts';
import type { ServerCertificate } from '../support/servers/certificates.ts';

export const LOOPBACK = '127.0.0.1/32';
/** A part of the address that must not be shown anywhere. */
export const PATH_KEY = 'key-in-the-path';

export interface CallbackReceiver {
  readonly port: number;
  readonly url: string;
  secret: string;
  /** The verified and accepted events, in the order of their arrival. */
  readonly received: FeedEvent[];
  connections: number;
  /** If it returns true, it has handled the request, and the event is not accepted. */
  intercept: ((response: ServerResponse, event: FeedEvent) => boolean) | null;
  close(): Promise<void>;
}

export async function startCallbackReceiver(tls?: ServerCertificate): Promise<CallbackReceiver> {
  const answer: RequestListener = async (request, response) => {
    let event: FeedEvent;
    try {
      const headers = request.headers as Record<string, string>;
      event = new Webhook(receiver.secret).verify(await text(request), headers) as FeedEvent;
      if (event.id !== headers['webhook-id']) throw new Error('the ids differ');
    } catch {
      return void response.writeHead(401).end();
    }
    if (receiver.intercept?.(response, event)) return;
    receiver.received.push(event);
    response.writeHead(204).end();
  };
  const server = tls
    ? createTlsServer({ cert: readFileSync(tls.certFile), key: readFileSync(tls.keyFile) }, answer)
    : createServer(answer);
  server.on('connection', () => receiver.connections++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const receiver: CallbackReceiver = {
    port,
    url: `${tls ? 'https' : 'http'}://127.0.0.1:${port}/hooks/${PATH_KEY}`,
    secret: `whsec_${Buffer.alloc(32, 7).toString('base64')}`,
    received: [],
    connections: 0,
    intercept: null,
    close: async () => {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
  return receiver;
}

export function refusing(status: number, headers = {}): (response: ServerResponse) => true {
  return (response) => {
    response.writeHead(status, headers).end('a text of the receiver');
    return true;
  };
}
