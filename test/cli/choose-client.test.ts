/**
 * How a command chooses its server and key. A running demo keeps its address, keys and process id in a state file,
 * which `withDemoState` simulates. The option `sign` names a file with a key and its signing secret.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { mock } from 'node:test';
import { expect } from 'chai';
import { ApiClient } from '../../src/cli/client/api-client.ts';
import {
  adminClient,
  clientForPush,
  findLatestPush,
  partnerClient,
} from '../../src/cli/client/choose-client.ts';
import { DEFAULT_DATA_FOLDER } from '../../src/cli/data-folder.ts';
import { withDemoState } from '../support/system/commands.ts';

const DEMO = {
  url: 'http://demo',
  adminToken: 'demo-token',
  partners: ['A', 'B', 'C'].map((orgCode) => ({ orgCode, key: `key-${orgCode}` })),
  // The partner who sends each example file.
  files: { 'b.json': 'B' },
};
/** Above the highest process id of Linux and macOS. */
const UNUSED_PID = 2 ** 30;

describe('the server and the key of a command', () => {
  const url = 'http://given';
  let folder: string;
  let credentialFile: string;
  /** Answers all requests in place of a server. */
  let answer: (key: string, request: Request) => Response;
  beforeEach(() => {
    mock.method(globalThis, 'fetch', async (address: string, init: RequestInit) => {
      const request = new Request(address, init);
      return answer(request.headers.get('authorization')!.replace('Bearer ', ''), request);
    });
    folder = mkdtempSync(join(tmpdir(), 'rooftally-'));
    credentialFile = join(folder, 'credential.json');
    writeFileSync(credentialFile, JSON.stringify({ id: '1', key: 'file-key', signingSecret: 'AAAA' }));
  });
  afterEach(() => {
    mock.reset();
    rmSync(folder, { recursive: true });
  });

  /** Returns the host and the key of the client's requests, and whether they are signed. */
  function identify(client: ApiClient): Promise<string> {
    answer = (key, request) =>
      Response.json(
        `${new URL(request.url).host} ${key}${request.headers.has('signature') ? ' signed' : ''}`,
      );
    return client.get('/');
  }

  it('options come first, and the running demo supplies the rest', () =>
    withDemoState(DEMO, async () => {
      for (const [client, expected] of [
        [partnerClient({}, 'folder/b.json'), 'demo key-B'],
        [partnerClient({ partner: 'C' }, 'b.json'), 'demo key-C'],
        [partnerClient({ url, partner: 'C' }), 'given key-C'],
        [partnerClient({ key: 'k', partner: 'C' }), 'demo k'],
        [partnerClient({ sign: credentialFile }), 'demo file-key signed'],
        [partnerClient({ url, key: 'k', sign: credentialFile }), 'given k signed'],
        [await clientForPush({ partner: 'C' }, '7'), 'demo key-C'],
        [await clientForPush({ sign: credentialFile }, '7'), 'demo file-key signed'],
        [adminClient({}), 'demo demo-token'],
        [adminClient({ url }), 'given demo-token'],
        [adminClient({ token: 't' }), 'demo t'],
      ] as const)
        expect(await identify(client)).to.equal(expected);
      expect(() => partnerClient({}, 'other.json')).to.throw(/partners: A, B, C$/);
    }));

  it('RUN-11 a running `npm start` supplies its address and admin token, and the token goes to no other address', async () => {
    const started = { url: 'http://company', adminToken: 'company-token' };
    const alone = async () => {
      expect(await identify(adminClient({}))).to.equal('company company-token');
      expect(() => adminClient({ url })).to.throw(/--url, --token$/);
    };
    await withDemoState(null, alone, started);
    const besideTheDemo = async () => {
      expect(() => adminClient({})).to.throw(/^Both Rooftally .* and the demo .* are running/);
      expect(await identify(adminClient({ data: DEFAULT_DATA_FOLDER }))).to.equal('company company-token');
      expect(await identify(adminClient({ url: 'http://company/' }))).to.equal('company company-token');
      expect(await identify(adminClient({ url: DEMO.url }))).to.equal('demo demo-token');
    };
    await withDemoState(DEMO, besideTheDemo, started);
  });

  it('an unreadable state file and that of a demo that has ended are ignored', async () => {
    for (const state of [null, { ...DEMO, pid: UNUSED_PID }])
      await withDemoState(state, () => {
        expect(() => adminClient({ url })).to.throw(/^No running Rooftally.*--url, --token$/);
        expect(() => partnerClient({ key: 'k' })).to.throw(/^No demo is running.*--url, --key$/);
      });
  });

  it('the sender of a push is found by asking as each partner; only 404 means that it is another one', () =>
    withDemoState(DEMO, async () => {
      const findIfBGets = (status: number) => {
        answer = (key) => Response.json({}, { status: key === 'key-B' ? status : 404 });
        return clientForPush({ url }, '7').then(identify, (error) => error.code);
      };
      expect(await findIfBGets(200)).to.equal('given key-B');
      expect(await findIfBGets(404)).to.equal('NOT_FOUND');
      expect(await findIfBGets(503)).to.equal('HTTP_503');
    }));

  it('the latest push is that of the named partner, or the latest of all', () =>
    withDemoState(DEMO, async () => {
      const years: Record<string, string> = { 'key-A': '2025', 'key-B': '2026', 'key-C': '2024' };
      answer = (key) =>
        Response.json({ items: key in years ? [{ pushId: key, acceptedAt: years[key] }] : [] });
      expect(await findLatestPush({ partner: 'C' })).to.include({ pushId: 'key-C' });
      expect(await findLatestPush({ key: 'new' }).catch(String)).to.include('no pushes yet');
      const { client, pushId } = await findLatestPush({});
      expect([pushId, await identify(client)]).to.deep.equal(['key-B', 'demo key-B']);
    }));

  it('a credential file without an id, without an object or without JSON is refused', () => {
    for (const [content, message] of [
      ['{"signingSecret":"AAAA"}', 'has no "id"'],
      ['null', 'has no "id"'],
      ['{', 'not a readable JSON file'],
    ] as const) {
      writeFileSync(credentialFile, content);
      expect(() => partnerClient({ url, sign: credentialFile })).to.throw(message);
    }
  });

  it('an error shows the title and detail of a problem, or the first 200 characters of any other answer', async () => {
    for (const [body, shown] of [
      ['{"title":"T","detail":"D"}', 'T: D'],
      ['x'.repeat(201), 'x'.repeat(200)],
      ['', '(no reason given)'],
    ]) {
      answer = () => new Response(body, { status: 500 });
      expect(await new ApiClient(url, 'k').post('/a').catch((error) => error.message)).to.equal(
        `POST /a failed with 500 ${shown}`,
      );
    }
  });

  it('a proxy’s 502 or 504 after a change means that no answer came', async () => {
    for (const status of [502, 504]) {
      answer = () => new Response('<h1>Gateway</h1>', { status });
      expect(await new ApiClient(url, 'k').post('/a').catch((error) => error.message)).to.match(
        /^Rooftally did not respond.*may still have been completed/,
      );
    }
  });
});
