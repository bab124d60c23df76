/**
 * Rooftally over plain HTTP with a host name of the local network. Browsers then send no `Sec-Fetch-Site`, which they
 * only send over HTTPS and to localhost, and send the `Origin` that the page's `Referrer-Policy` allows.
 */
import { once } from 'node:events';
import { type IncomingHttpHeaders, type IncomingMessage, request } from 'node:http';
import { expect } from 'chai';
import { ADMIN_TOKEN, startTestSystem, type TestSystem } from '../support/system/rooftally.ts';

const HOST = 'rooftally.example:8080';

interface Answer {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
}

describe('plain HTTP with another host name than localhost', () => {
  let system: TestSystem;
  before(async () => {
    system = await startTestSystem({ roles: ['api'] });
  });
  after(() => system.stop());

  /** Uses `node:http`, because `fetch` does not allow another `Host` header. */
  async function ask(
    path: string,
    headers: Readonly<Record<string, string>> = {},
    form?: string,
  ): Promise<Answer> {
    const asking = request(system.url + path, {
      method: form === undefined ? 'GET' : 'POST',
      headers: { host: HOST, ...headers },
    });
    if (form !== undefined) asking.setHeader('content-type', 'application/x-www-form-urlencoded');
    asking.end(form);
    const [answer] = (await once(asking, 'response')) as [IncomingMessage];
    answer.resume();
    await once(answer, 'end');
    return { status: answer.statusCode, headers: answer.headers };
  }
  const signIn = (headers: Readonly<Record<string, string>>) =>
    ask('/admin/login', headers, `token=${ADMIN_TOKEN}`);

  it('RUN-8 the pages allow the browser to send the origin of a form, and load nothing over HTTPS', async () => {
    for (const path of ['/docs', '/admin/login', '/admin/board']) {
      const { headers } = await ask(path);
      expect(headers['referrer-policy'], path).to.equal('same-origin');
      expect(headers['content-security-policy'], path).to.not.contain('upgrade-insecure-requests');
      expect(headers, path).to.not.have.property('strict-transport-security');
    }
  });

  it('RUN-8 signing in from our own page works, and so do changes in this session', async () => {
    const { status, headers } = await signIn({ origin: `http://${HOST}` });
    expect(status).to.equal(303);
    const [cookie] = headers['set-cookie']!;
    expect(cookie)
      .to.match(/HttpOnly/)
      .and.to.match(/SameSite=Strict/)
      .and.to.not.match(/Secure/);
    const session = { cookie: cookie!.split(';', 1)[0]!, origin: `http://${HOST}` };
    const pause = '/admin/api/v1/stages/bill-station/pause';
    const changed = await ask(pause, session, '{"reason":"test"}');
    expect(changed.status).to.equal(200);
    expect((await ask(pause, { ...session, origin: 'http://rooftally.example:9999' }, '{}')).status).to.equal(
      403,
    );
  });

  for (const [what, origin] of Object.entries({
    'another host': 'http://other.example:8080',
    'another port of this host': 'http://rooftally.example:9999',
    'this host without its port': 'http://rooftally.example',
    'a page without an origin': 'null',
    // Without a scheme, this text is not a valid origin.
    'no origin at all': 'rooftally.example:8080',
  })) {
    it(`RUN-8 signing in from ${what} is refused`, async () => {
      const { status, headers } = await signIn({ origin });
      expect([status, headers['set-cookie']]).to.deep.equal([403, undefined]);
    });
  }

  it('RUN-8 signing in from another host of the same domain is refused', async () => {
    const { status, headers } = await signIn({
      origin: `http://other.${HOST}`,
      'sec-fetch-site': 'same-site',
    });
    expect([status, headers['set-cookie']]).to.deep.equal([403, undefined]);
  });

  it('RUN-8 behind a proxy, the host name of the browser’s request is used, and HTTPS makes the cookie secure', async () => {
    const proxied = {
      host: 'rooftally.internal:8080',
      'x-forwarded-host': 'pay.example',
      'x-forwarded-proto': 'https',
    };
    const { status, headers } = await signIn({ ...proxied, origin: 'https://pay.example' });
    expect(status).to.equal(303);
    expect(headers['set-cookie']![0]).to.match(/; Secure/);
    expect(headers['strict-transport-security']).to.match(/^max-age=\d+/);
    expect((await signIn({ ...proxied, origin: 'https://other.example' })).status).to.equal(403);
    const withPort = { host: 'pay.example:443', origin: 'https://pay.example' };
    expect((await signIn(withPort)).status, 'a port that browsers leave out').to.equal(303);
  });
});
