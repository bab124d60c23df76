/**
 * Sends one event to one callback, in the format that messages to programs have. A failure is a result, and is not
 * thrown.
 *
 * People outside the company choose these addresses, so the request is guarded (EVT-6). It uses `node:http`, because
 * `fetch` does not let its caller check the address that it connects to. It follows no redirect, uses no proxy, and
 * reads nothing but the status and `Retry-After` of the response.
 */
import { lookup, Resolver, TIMEOUT } from 'node:dns/promises';
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { isIP, type LookupFunction } from 'node:net';
import { isAllowedAddress, namesForbiddenAddress } from '../../domain/events/address.ts';
import { receiverPauseMs } from '../../domain/events/delivery.ts';
import { Failure } from '../../errors/errors.ts';
import type { StoredCallback } from '../../store/events/callbacks.ts';
import type { SecretKey } from '../../store/secret-box.ts';
import { FORMATS, type Request, standardRequest } from '../messages/formats.ts';
import { openTarget } from './callback-target.ts';

/** Standard Webhooks recommends 15 to 30 seconds. */
const SEND_TIMEOUT_MS = 15_000;
/** Longer than sending takes, so that there is time to store the result. */
export const CALLBACK_LEASE_MS = 2 * SEND_TIMEOUT_MS;
const NAME_SERVER_WAIT_MS = 2_000;

export interface CallbackSettings {
  readonly secretKeys: readonly SecretKey[];
  /** The private and loopback networks to which callbacks may connect. */
  readonly networks: readonly string[];
  /** Returns the IP addresses of a host name. Default: the system's resolver. */
  readonly resolve?: (host: string) => Promise<readonly string[]>;
}

export interface CallbackResult {
  readonly isDelivered: boolean;
  /** `HTTP 503`, or the code of an error. An error's message could contain the address or a text of the receiver. */
  readonly answer: string;
}

export async function postCallback(
  { feedId, target }: Pick<StoredCallback, 'feedId' | 'target'>,
  event: { readonly id: string },
  settings: CallbackSettings,
): Promise<CallbackResult & { readonly pauseMs: number }> {
  const signal = AbortSignal.timeout(SEND_TIMEOUT_MS);
  try {
    const request = standardRequest(
      event.id,
      event,
      openTarget(settings.secretKeys, feedId, target),
      Date.now(),
    );
    const { status, retryAfter } = await postGuarded(request, settings, signal);
    const { outcome, answer } = FORMATS.json.judge(status, '');
    const isDelivered = outcome === 'delivered';
    return {
      isDelivered,
      answer,
      pauseMs: isDelivered ? 0 : receiverPauseMs(status, retryAfter, Date.now()),
    };
  } catch (error) {
    const { code } = error as { readonly code?: unknown };
    const answer = typeof code === 'string' && /^\w{1,64}$/.test(code) ? code : 'NO_RESPONSE';
    return { isDelivered: false, answer: signal.aborted ? 'TIMEOUT' : answer, pauseMs: 0 };
  }
}

async function postGuarded(
  { url, headers, body }: Request,
  settings: CallbackSettings,
  signal: AbortSignal,
): Promise<{ readonly status: number; readonly retryAfter: string | undefined }> {
  const address = new URL(url);
  // Node calls `lookup` only for a host name.
  if (namesForbiddenAddress(address, settings.networks)) throw addressNotAllowed();
  const send = address.protocol === 'https:' ? httpsRequest : httpRequest;
  // Without an agent, each request has a new connection, whose address is checked.
  const request = send(address, {
    method: 'POST',
    headers: { ...headers, 'User-Agent': 'Rooftally' },
    agent: false,
    lookup: checkedLookup(settings),
    signal,
  });
  // An error after the response has begun changes nothing.
  request.on('error', () => {});
  // Node closes the connection without an error if the response switches protocols.
  const closed = once(request, 'close').then(() => Promise.reject(new Error('closed without a response')));
  try {
    const [response] = (await Promise.race([once(request.end(body), 'response'), closed])) as [
      IncomingMessage,
    ];
    return { status: response.statusCode!, retryAfter: response.headers['retry-after'] };
  } finally {
    request.destroy();
  }
}

/** The socket connects to exactly the addresses that were checked, so a second look-up cannot give it another one. */
function checkedLookup({ networks, resolve = resolveBySystem }: CallbackSettings): LookupFunction {
  return (host, { all }, done) => {
    resolve(host).then(
      (addresses) => {
        const [first] = addresses;
        if (first === undefined || !addresses.every((address) => isAllowedAddress(address, networks)))
          return done(addressNotAllowed(), []);
        if (!all) return done(null, first, isIP(first));
        done(
          null,
          addresses.map((address) => ({ address, family: isIP(address) })),
        );
      },
      (error) => done(error, []),
    );
  };
}

/**
 * The system's look-up cannot be cancelled, and the whole process has two threads for it. So it begins only after the
 * name server has answered a query that needs no thread (EVT-5).
 */
export async function resolveBySystem(
  host: string,
  probe = new Resolver({ timeout: NAME_SERVER_WAIT_MS, tries: 2 }),
): Promise<string[]> {
  if (host !== 'localhost')
    await probe.resolve4(host).catch((error) => {
      // After any other error, the name may still be in the hosts file or under a search domain.
      if (error.code === TIMEOUT) throw error;
    });
  return (await lookup(host, { all: true })).map(({ address }) => address);
}

function addressNotAllowed(): Failure {
  return new Failure('ADDRESS_NOT_ALLOWED', 'ROOFTALLY_CALLBACK_NETWORKS does not allow the address');
}
