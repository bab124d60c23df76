/** Requests to a server on loopback that has a certificate for `HOST_NAME`. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { type RequestOptions, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { PASSWORD } from './users.ts';

export const HOST_NAME = 'rooftally.example.com';

export function httpsClient(port: number, caFile: string) {
  const host = `${HOST_NAME}:${port}`;
  const connection = {
    host: '127.0.0.1',
    port,
    servername: HOST_NAME,
    ca: readFileSync(caFile),
    agent: false,
  };
  const ask = async (path: string, options: RequestOptions = {}, body = '') => {
    const headers = { host, origin: `https://${host}`, ...options.headers };
    const sent = request({ ...connection, ...options, path, headers }).end(body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    return { status: response.statusCode, headers: response.headers, body: await text(response) };
  };
  /** @returns the header that sets the session's cookie */
  const createFirstAccount = async (link: string) => {
    const { pathname, searchParams } = new URL(link);
    const form = new URLSearchParams({
      ...Object.fromEntries(searchParams),
      name: 'admin',
      password: PASSWORD,
      passwordAgain: PASSWORD,
    });
    const headers = { 'content-type': 'application/x-www-form-urlencoded' };
    return (await ask(pathname, { method: 'POST', headers }, String(form))).headers['set-cookie']?.[0];
  };
  return { ask, createFirstAccount };
}
