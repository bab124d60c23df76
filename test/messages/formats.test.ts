/**
 * The format, signature, limits and responses of each receiver, tested with servers that check messages like the real
 * ones (MSG-2).
 *
 * DingTalk, WeCom and Feishu are chat services; `json` is a plain webhook for programs. A delivery ends as `delivered`,
 * `refused` (it has not arrived), `limited` (rate limit) or `unclear` (it may have arrived).
 *
 * The third argument of `composeMessage` is how many pushes or checks it names. A "check" is a rule of the inspection;
 * `found` counts its findings, and `fresh` the new ones.
 */

import { mock } from 'node:test';
import { expect } from 'chai';
import { rules } from '../../src/actions/inspection/all.ts';
import { composeMessage, type Wording } from '../../src/actions/messages/compose.ts';
import { contentOf } from '../../src/actions/messages/data.ts';
import { deliver, deliverTest } from '../../src/actions/messages/deliver.ts';
import { FORMATS } from '../../src/actions/messages/formats.ts';
import type { News, PushNews } from '../../src/actions/messages/news.ts';
import type { WebhookKind } from '../../src/domain/messages/webhook-kind.ts';
import { answering, type Receiver, startReceiver } from '../support/servers/receivers.ts';

const ZH: Wording = { language: 'zh', publicUrl: 'https://rooftally.example.com' };
const EN: Wording = { ...ZH, language: 'en' };

const pushNews = (parts: Partial<PushNews> = {}): PushNews => ({
  kind: 'PUSH',
  pushId: '1002',
  partnerOrgId: '7',
  partnerName: '青耕',
  bills: 1_200,
  exceptions: 12,
  amount: '9876.50',
  ...parts,
});
const batchOf = (...news: News[]) => ({ id: 'rooftally-1', news, repeated: false });

describe('messages: formats', () => {
  const receivers: Receiver[] = [];
  const start = async (kind: WebhookKind) => {
    const receiver = await startReceiver(kind);
    receivers.push(receiver);
    return receiver;
  };
  afterEach(async () => {
    await Promise.all(receivers.splice(0).map((receiver) => receiver.close()));
  });

  for (const kind of ['dingtalk', 'wecom', 'feishu', 'json'] as const) {
    describe(kind, () => {
      it('MSG-2 a signed message in Chinese and in English, with counts, amounts and a link, is accepted', async () => {
        const { webhook, received } = await start(kind);
        for (const wording of [ZH, EN]) {
          const result = await deliver(webhook, batchOf(pushNews()), wording);
          expect(result.outcome, result.answer).to.equal('delivered');
        }
        const [zh, en] = received.map(({ text }) => text);
        expect(zh).to.include(
          '合作方「青耕」的报送 1002 已处理完：1,200 条账单中有 12 条异常，涉及租金 9,876.50 元。',
        );
        expect(en).to.include(
          'Push 1002 of 青耕 has ended: 12 of 1,200 bills have exceptions, 9,876.50 yuan of rent.',
        );
        if (kind !== 'json') expect(zh).to.include('https://rooftally.example.com/console/pushes/1002');
      });

      it('MSG-2 MSG-4 the test message is accepted, and one with a wrong signature is refused', async () => {
        const { webhook, received } = await start(kind);
        expect((await deliverTest(webhook, ZH)).outcome).to.equal('delivered');
        expect(received[0]!.text).to.include('Rooftally');
        // WeCom has no signatures.
        if (webhook.secret === null) return;
        const secret = `${webhook.secret.slice(0, -2)}AA`;
        const result = await deliverTest({ ...webhook, secret }, ZH);
        expect(result.outcome).to.equal('refused');
        expect(result.answer).to.match(
          /HTTP (200, (errcode 310000: sign not match|code 19021: sign match fail)|401)/,
        );
      });

      it('MSG-2 500 pushes with long names fit into one message within the size limit', async () => {
        const { webhook, received } = await start(kind);
        const pushes = Array.from({ length: 500 }, (_, at) =>
          pushNews({ pushId: String(10 ** 15 + at), partnerName: `${'很长的名字'.repeat(20)}${at}` }),
        );
        const { outcome, answer } = await deliver(webhook, batchOf(...pushes), ZH);
        expect(outcome, answer).to.equal('delivered');
        // 500 pushes, with 500 × 12 exceptions and 500 × 9,876.50 yuan; "and 49x more pushes".
        expect(received[0]!.text)
          .to.include('500 次报送有异常')
          .and.to.include('共 6,000 条账单异常，涉及租金 4,938,250.00 元。')
          .and.to.match(/另有 49\d 次报送/);
      });
    });
  }

  it('MSG-2 MSG-1 refusals in a response with status 200, rate limits and unclear responses are distinguished', async () => {
    // A chat service reports its result as a code in the body, where 0 is success. Without such a code, a status of 2xx
    // or 5xx from it is unclear.
    const cases: [kind: WebhookKind, status: number, content: object | string, outcome: string][] = [
      ['dingtalk', 200, { errcode: 310000, errmsg: 'keywords not in content' }, 'refused'],
      ['dingtalk', 200, { errcode: -1, errmsg: 'busy' }, 'refused'],
      ['dingtalk', 200, { errcode: 130101, errmsg: 'send too fast' }, 'limited'],
      ['dingtalk', 200, { errcode: 410100, errmsg: 'send too fast' }, 'limited'],
      ['dingtalk', 200, { errcode: 660026, errmsg: 'too many messages' }, 'limited'],
      ['dingtalk', 200, { errcode: 90030, errmsg: 'over the limit' }, 'limited'],
      ['feishu', 429, { code: 99991400, msg: 'frequency limit' }, 'limited'],
      ['wecom', 200, { errcode: 45009, errmsg: 'api freq out of limit' }, 'limited'],
      ['feishu', 200, { code: 11232, msg: 'frequency limited' }, 'limited'],
      ['feishu', 200, { code: 19024, msg: 'Key Words Not Found' }, 'refused'],
      ['wecom', 200, '<html>Sign in to this network</html>', 'unclear'],
      ['wecom', 502, 'Bad Gateway', 'unclear'],
      ['feishu', 200, { code: 11233, msg: 'frequency limited' }, 'limited'],
      ['wecom', 500, { errcode: 0 }, 'refused'],
      ['json', 300, '', 'refused'],
      ['json', 204, '', 'delivered'],
      ['json', 302, '', 'refused'],
      ['json', 429, '', 'limited'],
      ['json', 500, '', 'unclear'],
    ];
    for (const [kind, status, content, outcome] of cases) {
      const receiver = await start(kind);
      receiver.customHandler = answering(status, content);
      const result = await deliver(receiver.webhook, batchOf(pushNews()), ZH);
      expect(result.outcome, `${kind} ${status} ${JSON.stringify(content)}`).to.equal(outcome);
    }
  });

  it('MSG-2 RUN-1 if a response repeats the key of the address, it is stored without the key', async () => {
    const { webhook } = await start('dingtalk');
    const url = webhook.url.replace(/access_token=.*/, 'access_token=another-key-1');
    const { outcome, answer } = await deliver({ ...webhook, url }, batchOf(pushNews()), ZH);
    expect([outcome, answer]).to.deep.equal(['refused', 'HTTP 200, errcode 300005: token is not exist: …']);
  });

  it('MSG-2 MSG-1 if a receiver does not exist, nothing counts as sent', async () => {
    const receiver = await startReceiver('wecom');
    await receiver.close();
    const result = await deliver(receiver.webhook, batchOf(pushNews()), ZH);
    expect(result).to.deep.equal({
      outcome: 'refused',
      answer: 'no answer (ECONNREFUSED)',
      hasResponded: false,
    });
  });

  it('MSG-3 no message contains the rent of a single bill, or a sum from which it follows', async () => {
    const { webhook, received } = await start('json');
    const single = pushNews({ pushId: '1', exceptions: 1, amount: '135.95' });
    await deliver(webhook, batchOf(single), ZH);
    await deliver(webhook, batchOf(single, pushNews({ amount: '1000.00' })), ZH);
    expect(JSON.stringify(received.map(({ body }) => body)))
      .to.not.include('135.95')
      .and.to.not.include('1,135.95');
    expect(received[1]!.body.data.pushes.map(({ amount }: { amount: unknown }) => amount)).to.deep.equal([
      null,
      '1000.00',
    ]);
  });

  it('MSG-2 the name of a partner cannot create a link, a mention or a tag', async () => {
    const { webhook, received } = await start('wecom');
    await deliver(webhook, batchOf(pushNews({ partnerName: '<@all>[x](http://evil.example)\n# y' })), ZH);
    expect(received[0]!.text).to.not.match(/<@|\[x\]|\n# /);
  });

  it('MSG-2 if there are many pushes or checks, a message names some and counts the others', () => {
    const pushes = Array.from({ length: 5 }, (_, at) => pushNews({ pushId: String(at + 1) }));
    const ofPushes = composeMessage(pushes, EN, 3).lines.map(({ text }) => text);
    // 5 × 12 bills, and 5 × 9,876.50 yuan.
    expect(ofPushes[0]).to.equal('60 bills have exceptions in total, 49,382.50 yuan of rent.');
    expect(ofPushes.slice(1)).to.have.length(4);
    expect(ofPushes.at(-1)).to.equal('and 2 more pushes');
    const checks = rules.map(({ code }) => ({ code, found: 1, fresh: 1, broken: false }));
    const ofChecks = composeMessage([{ kind: 'FINDINGS', rules: checks }], EN, 3).lines;
    expect(ofChecks[3]!.text).to.equal(`and ${rules.length - 3} more checks`);
  });

  it('MSG-2 a message names the ten pushes with the most exceptions, or fewer if its bytes would exceed the limit', async () => {
    const pushes = Array.from({ length: 12 }, (_, at) =>
      pushNews({ pushId: String(at), exceptions: at + 2, partnerName: '名'.repeat(41) }),
    );
    const { lines } = composeMessage(pushes, EN);
    expect(lines[1]!.text).to.equal(`${'名'.repeat(39)}…, push 11: 13 of 1,200 bills`);
    expect(lines.at(-1)!.text).to.equal('and 2 more pushes');
    const { webhook, received } = await start('wecom');
    // With such long links, ten pushes exceed the 4,096 bytes that WeCom allows.
    await deliver(webhook, batchOf(...pushes), { ...ZH, publicUrl: `https://${'a'.repeat(200)}.example` });
    expect(Buffer.byteLength(JSON.stringify(received[0]!.body))).to.be.within(3_600, 4_096);
    expect([FORMATS.dingtalk.bytesMax, FORMATS.feishu.bytesMax]).to.deep.equal([20_000, 20_000]);
  });

  it('MSG-2 MSG-3 the data for programs has the counts, and nothing else that the event contains', () => {
    const { kind: _kind, ...push } = pushNews({ exceptions: 2 });
    expect(contentOf([Object.assign(pushNews(push), { householdName: '杨桂英' })])).to.deep.equal({
      type: 'push.exceptions',
      data: { pushes: [push] },
    });
    expect(
      contentOf([{ kind: 'FINDINGS', rules: [{ code: 'OVERPAID', found: 3, fresh: 1, broken: false }] }]),
    ).to.deep.equal({
      type: 'inspection.findings',
      data: { rules: [{ code: 'OVERPAID', findings: 3, newFindings: 1, broken: false }] },
    });
  });

  it('MSG-3 the English text leaves out the rent of a single bill, too', () => {
    const single = pushNews({ pushId: '1', exceptions: 1, amount: '135.95' });
    for (const news of [[single], [pushNews({ amount: '1000.00' }), single]])
      expect(JSON.stringify(composeMessage(news, EN))).to.not.include('135.95');
  });

  it('MSG-1 findings of several inspections give one line for each rule, with a text for every rule', async () => {
    const allChecks = rules.map(({ code }) => ({ code, found: 1, fresh: 1, broken: false }));
    for (const wording of [ZH, EN]) {
      const { lines } = composeMessage([{ kind: 'FINDINGS', rules: allChecks }], wording, allChecks.length);
      // A line begins with its rule's name. Each rule must have its own, which is not just its code.
      const named = lines.slice(0, allChecks.length).map(({ text }) => text.split(/[:：]/)[0]);
      expect(new Set(named)).to.have.property('size', rules.length);
      expect(named.filter((name) => !name || rules.some(({ code }) => code === name))).to.deep.equal([]);
    }
    const { webhook, received } = await start('feishu');
    const overpaid = { code: 'OVERPAID', broken: false };
    await deliver(
      webhook,
      batchOf(
        { kind: 'FINDINGS', rules: [{ ...overpaid, found: 2, fresh: 2 }] },
        {
          kind: 'FINDINGS',
          rules: [
            { ...overpaid, found: 3, fresh: 1 },
            { code: 'TASK_STUCK', found: 0, fresh: 1, broken: true },
          ],
        },
      ),
      ZH,
    );
    // The title; "Overpaid bills: 3 (3 new)", the latest count with 2 + 1 new ones; "Stuck tasks: this check failed".
    expect(received[0]!.text.split('\n').slice(0, 3)).to.deep.equal([
      'Rooftally：巡检有新发现',
      '账单多付：3 处（新增 3 处）',
      '任务卡住：检查未能执行',
    ]);
    expect(received[0]!.text).to.include('https://rooftally.example.com/console/findings');
  });

  it('MSG-1 a message counts as not sent only if no connection was made', async () => {
    const { webhook } = await start('json');
    const beforeSending = [
      'ENOTFOUND',
      'EAI_AGAIN',
      'EHOSTUNREACH',
      'ENETUNREACH',
      'UND_ERR_CONNECT_TIMEOUT',
      'CERT_HAS_EXPIRED',
      'DEPTH_ZERO_SELF_SIGNED_CERT',
      'SELF_SIGNED_CERT_IN_CHAIN',
      'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
      'ERR_TLS_CERT_ALTNAME_INVALID',
    ];
    for (const code of [...beforeSending, 'ECONNRESET', 'ETIMEDOUT', 'UND_ERR_SOCKET']) {
      mock.method(globalThis, 'fetch', () => Promise.reject(new Error('fetch failed', { cause: { code } })));
      const { outcome } = await deliverTest(webhook, EN).finally(() => mock.reset());
      expect(outcome, code).to.equal(beforeSending.includes(code) ? 'refused' : 'unclear');
    }
  });

  it('MSG-2 RUN-1 a response is stored as one line of up to 300 characters, without the secret and the key in the path', async () => {
    mock.method(globalThis, 'fetch', async () =>
      Response.json({ code: 1, msg: `path-key\npath-key a-secret ${'x'.repeat(300)}` }),
    );
    const webhook = {
      name: 'a',
      kind: 'feishu',
      url: 'https://a.example/hook/path-key',
      secret: 'a-secret',
    } as const;
    const { answer } = await deliverTest(webhook, EN).finally(() => mock.reset());
    expect(answer).to.equal('HTTP 200, code 1: … … … '.padEnd(300, 'x'));
  });

  it('MSG-1 a push that ended twice is reported once, with its latest figures', () => {
    const partnerName = 'n'.repeat(40);
    const news = [pushNews(), pushNews({ partnerName, exceptions: 1 })];
    expect(composeMessage(news, { ...EN, publicUrl: null }).lines).to.deep.equal([
      { text: `Push 1002 of ${partnerName} has ended: 1 of 1,200 bills have exceptions.`, url: null },
    ]);
    expect(contentOf(news).data.pushes).to.have.length(1);
  });

  it('MSG-2 a complete list does not mention further entries', () => {
    expect(composeMessage([pushNews(), pushNews({ pushId: '1' })], EN, 2).lines).to.have.length(3);
    const news: News = { kind: 'FINDINGS', rules: [{ code: 'X', found: 3, fresh: 1, broken: false }] };
    expect(composeMessage([news], { ...EN, publicUrl: null }, 1).lines).to.deep.equal([
      { text: 'X: 3 (1 new)', url: null },
    ]);
  });

  it('MSG-3 the sum of two single bills is shown, but not if they are two reports of one push', () => {
    const single = (pushId: string) => pushNews({ pushId, exceptions: 1, amount: '135.95' });
    expect(composeMessage([single('1'), single('2')], EN).lines[0]!.text).to.include('271.90 yuan');
    const repeated = [single('1'), single('1')];
    expect(JSON.stringify(composeMessage(repeated, EN))).to.not.include('yuan');
    expect(contentOf(repeated).data.pushes).to.have.length(1);
  });

  it('MSG-2 names lose all markup and keep 40 characters; without an address of the console there are no links', () => {
    const pushes = ['a<b>c[d]e@f`g\nh', 'n'.repeat(40)].map((partnerName, at) =>
      pushNews({ pushId: String(at), partnerName }),
    );
    for (const language of ['en', 'zh'] as const) {
      const { lines } = composeMessage(pushes, { language, publicUrl: null });
      expect(lines.slice(1).map(({ text, url }) => [text.split(/[,，]/)[0], url])).to.deep.equal([
        ['a b c d e f g h', null],
        ['n'.repeat(40), null],
      ]);
    }
  });

  it('MSG-2 a redirect is not followed', async () => {
    const [first, second] = [await start('json'), await start('json')];
    first.customHandler = (_request, response) =>
      void response.writeHead(307, { location: second.webhook.url }).end();
    expect([(await deliverTest(first.webhook, EN)).outcome, second.requestCount]).to.deep.equal([
      'refused',
      0,
    ]);
  });

  it('MSG-2 each format has the title, all lines and the link, in the language of the message', () => {
    const message = {
      title: 'T',
      lines: [
        { text: 'a', url: null },
        { text: 'b', url: 'U' },
      ],
    };
    for (const [language, open, locale] of [
      ['en', 'Open', 'en_us'],
      ['zh', '查看', 'zh_cn'],
    ] as const) {
      const bodyOf = (kind: WebhookKind) => {
        const outgoing = { id: '1', message, language, type: 'test', data: { more: 1 } };
        const { url, body } = FORMATS[kind].write(
          outgoing,
          { name: 'n', kind, url: 'unsigned', secret: null },
          1_000,
        );
        expect(url).to.equal('unsigned');
        return JSON.parse(body);
      };
      expect(bodyOf('dingtalk').markdown).to.deep.equal({
        title: 'T',
        text: `#### T\n\na\n\nb [${open}](U)`,
      });
      expect(bodyOf('wecom').markdown).to.deep.equal({ content: `**T**\na\nb [${open}](U)` });
      const content = [
        [{ tag: 'text', text: 'a' }],
        [
          { tag: 'text', text: 'b' },
          { tag: 'a', text: ` ${open}`, href: 'U' },
        ],
      ];
      expect(bodyOf('feishu')).to.deep.equal({
        msg_type: 'post',
        content: { post: { [locale]: { title: 'T', content } } },
      });
      expect(bodyOf('json')).to.deep.equal({
        type: 'test',
        timestamp: '1970-01-01T00:00:01.000Z',
        data: { title: 'T', text: 'a\nb', more: 1 },
      });
    }
  });

  it('MSG-2 the lines of a list have their own figures and links', () => {
    expect(
      composeMessage([pushNews(), pushNews({ pushId: '1', exceptions: 2 })], ZH, 1).lines.slice(1),
    ).to.deep.equal([
      { text: '青耕，报送 1002：1,200 条账单中 12 条异常', url: `${ZH.publicUrl}/console/pushes/1002` },
      { text: '另有 1 次报送', url: `${ZH.publicUrl}/console/pushes` },
    ]);
    const checks = ['X', 'Y'].map((code) => ({ code, found: 3, fresh: 2, broken: code === 'Y' }));
    const news: News[] = [{ kind: 'FINDINGS', rules: checks }];
    expect(
      composeMessage(news, ZH, 1)
        .lines.slice(0, 2)
        .map(({ text }) => text),
    ).to.deep.equal(['X：3 处（新增 2 处）', '另有 1 项检查']);
    expect(contentOf(news).data).to.nested.include({ 'rules[1].broken': true });
  });

  it('MSG-1 a receiver has ten seconds, and only 64 KiB of its response are read', async () => {
    const webhook = { name: 'a', kind: 'json', url: 'https://a.example', secret: null } as const;
    let kibibytes = 0;
    function* endless() {
      while (++kibibytes < 1_000) yield new Uint8Array(1_024);
    }
    const timeout = mock.method(AbortSignal, 'timeout');
    const fetched = mock.method(globalThis, 'fetch', async () => ({ status: 200, body: endless() }));
    try {
      expect(await deliverTest(webhook, EN)).to.deep.equal({
        outcome: 'delivered',
        answer: 'HTTP 200',
        hasResponded: true,
      });
      expect([kibibytes, timeout.mock.calls[0]!.arguments[0]]).to.deep.equal([64, 10_000]);
      fetched.mock.mockImplementation(() => Promise.reject(new DOMException('', 'TimeoutError')));
      expect(await deliverTest(webhook, EN)).to.deep.equal({
        outcome: 'unclear',
        answer: 'no answer within 10 s',
        hasResponded: false,
      });
    } finally {
      mock.reset();
    }
  });
});
