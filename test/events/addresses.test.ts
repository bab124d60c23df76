/**
 * The guards of callbacks (EVT-6). Other addresses than that of this file's receiver are given only to pure functions.
 * Every request, and every answer of the resolver, names the receiver, so a broken guard reaches nothing else.
 */

import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { expect } from 'chai';
import { callbackNetworks } from '../../config/webhooks.ts';
import { sealTarget } from '../../src/actions/events/callback-target.ts';
import {
  type CallbackSettings,
  postCallback,
  resolveBySystem,
} from '../../src/actions/events/post-callback.ts';
import { isAllowedAddress, namesForbiddenAddress } from '../../src/domain/events/address.ts';
import { receiverPauseMs, retryDelayMs } from '../../src/domain/events/delivery.ts';
import { TEST_KEYS } from '../support/rows/payees.ts';
import { makeAuthority } from '../support/servers/certificates.ts';
import { type CallbackReceiver, LOOPBACK, refusing, startCallbackReceiver } from './receiver.ts';

describe('events: decisions about callbacks', () => {
  const PUBLIC = ['93.184.216.34', '2606:4700::1', '::ffff:93.184.216.34'];
  const INTERNAL = ['10.2.3.4', '172.16.0.1', '192.168.1.1', '127.0.0.1', '100.64.0.1', '::1', 'fd00::1'];
  const MAPPED = ['::ffff:10.2.3.4', '::ffff:7f00:1'];
  const NEVER = [
    ...[
      '0.0.0.0',
      '169.254.1.1',
      '224.0.0.1',
      '255.255.255.255',
      '240.0.0.1',
      '::',
      'fe80::1',
      'fec0::1',
      'ff02::1',
    ],
    // IPv4 inside IPv6: mapped, compatible, translated, NAT64 (two prefixes), 6to4 and Teredo.
    ...['::ffff:169.254.1.1', '::a02:304', '::ffff:0:a02:304', '64:ff9b::a02:304', '64:ff9b:1::a02:304'],
    // The metadata services of Alibaba Cloud and AWS, which lie in internal ranges.
    ...['100.100.100.200', '::ffff:6464:64c8', 'fd00:ec2::254', 'FD00:0EC2:0::254'],
    ...['2002:a02:304::', '2001:0:a02:304::', 'nonsense', ''],
  ];
  const allowedWith = (networks: readonly string[]) =>
    [...PUBLIC, ...INTERNAL, ...MAPPED, ...NEVER].filter((address) => isAllowedAddress(address, networks));

  it('EVT-6 internal addresses need a network in the settings, and some can never be allowed', () => {
    expect(allowedWith([])).to.deep.equal(PUBLIC);
    expect(allowedWith(['10.2.0.0/16', '::1/128'])).to.deep.equal([
      ...PUBLIC,
      '10.2.3.4',
      '::1',
      '::ffff:10.2.3.4',
    ]);
    expect(allowedWith(['0.0.0.0/0', '::/0'])).to.deep.equal([...PUBLIC, ...INTERNAL, ...MAPPED]);
  });

  it('EVT-6 an address in a URL is recognised in every spelling', () => {
    const hosts = [
      '127.0.0.1',
      '127.1',
      '2130706433',
      '0x7f.0.0.1',
      '0177.0.0.1',
      '127.0.0.1.',
      '[::ffff:127.0.0.1]',
    ];
    for (const host of hosts) {
      expect(namesForbiddenAddress(new URL(`http://${host}/`), []), host).to.equal(true);
      expect(namesForbiddenAddress(new URL(`http://${host}/`), [LOOPBACK]), host).to.equal(false);
    }
    expect(namesForbiddenAddress(new URL('https://erp.example.com/'), [])).to.equal(false);
  });

  it('EVT-6 the setting takes only networks', () => {
    expect(callbackNetworks().parse('10.2.0.0/16, fd00::/8')).to.deep.equal(['10.2.0.0/16', 'fd00::/8']);
    for (const wrong of ['10.2.0.1', '10.2.0.0/33', 'erp.example.com', 'true'])
      expect(callbackNetworks().safeParse(wrong).success, wrong).to.equal(false);
  });

  it('EVT-5 the delay doubles from five seconds to an hour, and the last attempt is after three days', () => {
    const seconds = [0];
    for (let delayMs = retryDelayMs(0); delayMs !== null; delayMs = retryDelayMs(seconds.at(-1)! * 1_000))
      seconds.push(seconds.at(-1)! + delayMs / 1_000);
    expect(seconds.slice(0, 5)).to.deep.equal([0, 5, 10, 20, 40]);
    expect(seconds.at(-1)! - seconds.at(-2)!).to.equal(3_600);
    expect(seconds.at(-1)! / 3_600).to.be.within(72, 73);
  });

  it('EVT-5 a random part of up to a fifth spreads the retries, also the hourly ones', () => {
    expect([retryDelayMs(0, 0.5), retryDelayMs(0, 1), retryDelayMs(86_400_000, 1)]).to.deep.equal([
      5_500, 6_000, 4_320_000,
    ]);
  });

  it('EVT-5 an overloaded receiver gets a pause: as long as it asks for, up to an hour', () => {
    const nowMs = Date.parse('2027-01-01T00:00:00Z');
    for (const [status, retryAfter, seconds] of [
      [429, undefined, 30],
      [502, undefined, 30],
      [504, 'soon', 30],
      [429, '-1', 30],
      [500, undefined, 0],
      [503, '120', 120],
      [429, '2', 2],
      [429, '9'.repeat(400), 3_600],
      [503, 'Fri, 01 Jan 2027 00:05:00 GMT', 300],
      [503, 'Thu, 31 Dec 2026 00:00:00 GMT', 0],
    ] as const)
      expect(receiverPauseMs(status, retryAfter, nowMs), `${status} ${retryAfter}`).to.equal(seconds * 1_000);
  });
});

describe('events: the request of a callback', () => {
  let receiver: CallbackReceiver;
  beforeEach(async () => {
    receiver = await startCallbackReceiver();
  });
  afterEach(() => receiver.close());

  async function post(host: string, settings: Omit<CallbackSettings, 'secretKeys'>): Promise<string> {
    const target = sealTarget(TEST_KEYS, '1', {
      url: receiver.url.replace('127.0.0.1', host),
      secret: receiver.secret,
    });
    return (await postCallback({ feedId: '1', target }, { id: '5' }, { secretKeys: TEST_KEYS, ...settings }))
      .answer;
  }

  it('EVT-6 no connection is opened to an address that is not allowed, given directly or by a name', async () => {
    for (const host of ['127.0.0.1', '[::ffff:127.0.0.1]'])
      expect(await post(host, { networks: [] }), host).to.equal('ADDRESS_NOT_ALLOWED');
    for (const address of ['127.0.0.1', '::ffff:127.0.0.1'])
      expect(await post('localhost', { networks: ['::1/128'], resolve: async () => [address] })).to.equal(
        'ADDRESS_NOT_ALLOWED',
      );
    expect(receiver.connections).to.equal(0);
  });

  it('EVT-6 each request resolves the name once, and is checked although the one before was allowed', async () => {
    let lookups = 0;
    const resolve = async () => {
      lookups++;
      return ['127.0.0.1'];
    };
    expect(await post('localhost', { networks: [LOOPBACK], resolve })).to.equal('HTTP 204');
    expect(await post('localhost', { networks: [], resolve })).to.equal('ADDRESS_NOT_ALLOWED');
    expect({ lookups, connections: receiver.connections }).to.deep.equal({ lookups: 2, connections: 1 });
  });

  it('EVT-6 over HTTPS, nothing is sent unless a trusted authority has signed a certificate for the name', async () => {
    const authority = makeAuthority();
    const trusted = getCACertificates();
    const settings = { networks: [LOOPBACK], resolve: async () => ['127.0.0.1'] };
    try {
      await receiver.close();
      receiver = await startCallbackReceiver(authority.sign('receiver', { dns: ['localhost'] }));
      expect(await post('localhost', settings)).to.equal('UNABLE_TO_VERIFY_LEAF_SIGNATURE');
      setDefaultCACertificates([readFileSync(authority.caFile, 'utf8')]);
      expect(await post('127.0.0.1', settings)).to.equal('ERR_TLS_CERT_ALTNAME_INVALID');
      expect(await post('localhost', { ...settings, networks: [] })).to.equal('ADDRESS_NOT_ALLOWED');
      expect(await post('localhost', settings)).to.equal('HTTP 204');
      expect(receiver.received).to.deep.equal([{ id: '5' }]);
    } finally {
      setDefaultCACertificates(trusted);
      authority.remove();
    }
  });

  it('EVT-4 a request has a User-Agent, without which some firewalls refuse it', async () => {
    receiver.intercept = (response) =>
      response.req.headers['user-agent'] !== 'Rooftally' && refusing(403)(response);
    expect(await post('127.0.0.1', { networks: [LOOPBACK] })).to.equal('HTTP 204');
  });

  it('EVT-5 a silent name server takes none of the threads that other look-ups need', async () => {
    const silent = createSocket('udp4').bind(0, '127.0.0.1');
    await once(silent, 'listening');
    const probe = new Resolver({ timeout: 20, tries: 1 });
    probe.setServers([`127.0.0.1:${silent.address().port}`]);
    // If the system were asked, it would return this address without a query.
    const outcome = await resolveBySystem('127.0.0.1', probe).catch((error) => error.code);
    silent.close();
    expect(outcome).to.equal('ETIMEOUT');
  });

  it('EVT-6 a redirect is not followed, and only the status or the code of an error is kept', async () => {
    const networks = [LOOPBACK];
    receiver.intercept = refusing(307, { location: receiver.url });
    expect(await post('127.0.0.1', { networks })).to.equal('HTTP 307');
    expect(receiver.connections).to.equal(1);
    // This body never ends.
    receiver.intercept = (response) => response.writeHead(200).write('…') || true;
    expect(await post('127.0.0.1', { networks })).to.equal('HTTP 200');
    receiver.intercept = refusing(101, { connection: 'upgrade', upgrade: 'other' });
    expect(await post('127.0.0.1', { networks })).to.match(/^(NO_RESPONSE|ECONNRESET)$/);
    const unknown = Object.assign(new Error('localhost is unknown'), { code: 'ENOTFOUND' });
    expect(await post('localhost', { networks, resolve: () => Promise.reject(unknown) })).to.equal(
      'ENOTFOUND',
    );
  });
});
