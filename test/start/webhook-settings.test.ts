/** Invalid settings for webhooks are refused with an explanation, and no error message repeats an address (MSG-4). */
import { expect } from 'chai';
import { readConfig, readMessageConfig } from '../../config/config.ts';
import { ConfigError } from '../../config/config-error.ts';

const SERVERS = { DATABASE_URL: 'mysql://db.example/rooftally', REDIS_URL: 'redis://redis.example' };
const DINGTALK = 'https://oapi.dingtalk.com/robot/send?access_token=secret-1';
const WECOM = 'https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=secret-2';
const FEISHU = 'https://open.feishu.cn/open-apis/bot/v2/hook/secret-3';
/** The shortest valid secret of a `json` webhook: `whsec_` and 24 bytes in base64. */
const SIGNING = `whsec_${Buffer.alloc(24, 7).toString('base64')}`;

function faultsOf(settings: Readonly<Record<string, string>>): string {
  try {
    readConfig({ ...SERVERS, ...settings });
    return '';
  } catch (error) {
    expect(error).to.be.instanceOf(ConfigError);
    expect((error as ConfigError).message).to.not.include('secret-');
    return (error as ConfigError).faults.join('\n');
  }
}

describe('settings of webhooks', () => {
  it('MSG-4 there can be several webhooks with type and secret, an address of the console, and a language', () => {
    const settings = {
      ROOFTALLY_WEBHOOKS: `finance=dingtalk:${DINGTALK}, ops=wecom:${WECOM}\nall=feishu:${FEISHU} own=json:http://hooks.internal:8080/in`,
      ROOFTALLY_WEBHOOK_SECRETS: `finance:SEC1,own:${SIGNING}`,
      ROOFTALLY_PUBLIC_URL: 'https://rooftally.example.com/',
      ROOFTALLY_WEBHOOK_LANGUAGE: 'en',
    };
    const { messages } = readConfig({ ...SERVERS, ...settings });
    expect(messages).to.deep.equal({
      webhooks: [
        { name: 'finance', kind: 'dingtalk', url: DINGTALK, secret: 'SEC1' },
        { name: 'ops', kind: 'wecom', url: WECOM, secret: null },
        { name: 'all', kind: 'feishu', url: FEISHU, secret: null },
        { name: 'own', kind: 'json', url: 'http://hooks.internal:8080/in', secret: SIGNING },
      ],
      publicUrl: 'https://rooftally.example.com',
      language: 'en',
      intervalMs: 60_000,
    });
    expect(readMessageConfig(settings), 'without the servers').to.deep.equal(messages);
  });

  const refused: [webhooks: string, fault: RegExp][] = [
    [DINGTALK, /must look like finance=dingtalk:https/],
    [`finance=slack:${DINGTALK}`, /"finance" has an unknown kind; use one of dingtalk, wecom, feishu, json/],
    [`finance=wecom:${DINGTALK}`, /"finance" has an address of DingTalk; write dingtalk:/],
    [`finance=json:${FEISHU}`, /"finance" has an address of Feishu; write feishu:/],
    ['finance=dingtalk:https://oapi.dingtalk.com/robot/send', /as DingTalk gives it, like .*access_token=…/],
    ['finance=wecom:https://qyapi.weixin.qq.com/cgi-bin/webhook/send', /as WeCom gives it, like .*key=…/],
    ['finance=feishu:https://open.feishu.cn/open-apis/bot/v2/hook/', /as Feishu gives it/],
    [`finance=dingtalk:${DINGTALK.replace('https', 'http')}`, /must begin with https/],
    ['finance=json:hooks.example.com/secret-4', /has no address; it must begin with https/],
    ['finance=json:https://user:secret-5@hooks.example.com/', /has a user name/],
    ['finance=json:https://hooks.example.com/#secret-6', /has a "#"/],
    ['finance=json:http://169.254.169.254/latest/secret-7', /at which no receiver can be/],
    ['finance=json:http://0.0.0.0/secret-8', /at which no receiver can be/],
    ['finance=json:http://[fe80::1]/secret-9', /at which no receiver can be/],
    ['finance=json:http://224.0.0.1/', /at which no receiver can be/],
    ['finance=json:http://[::]/', /at which no receiver can be/],
    ['finance=json:http://[ff02::1]/', /at which no receiver can be/],
    ['finance=json:ftp://hooks.example.com/', /has no address/],
    ['finance=json:https://user@hooks.example.com/', /has a user name/],
    ['finance=json:https://:secret-5@hooks.example.com/', /has a user name/],
    [`finance=json:${WECOM}`, /has an address of WeCom/],
    [`a=dingtalk:${DINGTALK} a=wecom:${WECOM}`, /the name "a" occurs twice/],
  ];
  for (const [webhooks, fault] of refused) {
    it(`MSG-4 webhooks are refused: ${webhooks.replace(/secret-\d/, '…')}`, () => {
      expect(faultsOf({ ROOFTALLY_WEBHOOKS: webhooks })).to.match(fault);
    });
  }

  it('MSG-4 secrets that no webhook uses, and an address of the console with a path, are refused', () => {
    const ROOFTALLY_WEBHOOKS = `ops=wecom:${WECOM} own=json:https://hooks.example.com`;
    const secrets = (text: string) => faultsOf({ ROOFTALLY_WEBHOOKS, ROOFTALLY_WEBHOOK_SECRETS: text });
    expect(secrets('ops:secret-1')).to.match(/"ops" has no effect, since WeCom has no signatures/);
    expect(secrets('other:secret-1')).to.match(/"other" has no webhook/);
    expect(secrets('own:secret-1')).to.match(/"own" must be whsec_/);
    expect(secrets('secret-1')).to.match(/must look like finance:SEC…/);
    expect(faultsOf({ ROOFTALLY_PUBLIC_URL: 'https://rooftally.example.com/console' })).to.match(
      /ROOFTALLY_PUBLIC_URL: must be the address of the server alone/,
    );
    expect(faultsOf({ ROOFTALLY_WEBHOOK_INTERVAL_MS: '100' })).to.match(/at least 5000: DingTalk and WeCom/);
    expect(secrets(`own:${SIGNING.slice(0, -1)}`), 'too short').to.match(/"own" must be whsec_/);
    expect(() => readMessageConfig({ ROOFTALLY_WEBHOOK_SECRETS: 'other:x' })).to.throw('has no webhook');
  });

  it('MSG-4 a chat service may be reached without TLS only on this machine', () => {
    const faultsAt = (host: string) => faultsOf({ ROOFTALLY_WEBHOOKS: `a=wecom:http://${host}/?key=k` });
    for (const host of ['localhost', '[::1]', '127.1.2.3']) expect(faultsAt(host), host).to.equal('');
    for (const host of ['10.127.0.1', '127.example.com'])
      expect(faultsAt(host), host).to.contain('must begin with https');
  });

  it('MSG-4 forbidden ranges of addresses are refused to their end, and each product is known by all its hosts', () => {
    // Forbidden are 0.0.0.0/8, 169.254.0.0/16, 224.0.0.0/3, ::, fe80::/10 and ff00::/8. The two host names belong to
    // chat services, so they do not fit the kind `json`.
    const faultsAt = (host: string) => faultsOf({ ROOFTALLY_WEBHOOKS: `a=json:https://${host}/` });
    for (const host of [
      '0.255.0.1',
      '255.255.255.255',
      '[febf::1]',
      '[ffff::1]',
      'api.dingtalk.com',
      'open.larksuite.com',
    ])
      expect(faultsAt(host), host).to.contain('has an address');
    for (const host of ['1.0.0.1', '169.255.0.1', '223.0.0.1', '[fec0::1]'])
      expect(faultsAt(host), host).to.equal('');
  });

  it('MSG-4 a name may have 32 characters, and a secret 64 bytes', () => {
    const faultsWith = (name: string, bytes: number) =>
      faultsOf({
        ROOFTALLY_WEBHOOKS: `${name}=json:https://hooks.example.com,`,
        ROOFTALLY_WEBHOOK_SECRETS: `${name}:whsec_${Buffer.alloc(bytes).toString('base64')},`,
      });
    expect(faultsWith('a'.repeat(32), 64)).to.equal('');
    expect(faultsWith('a'.repeat(33), 64)).to.contain('must look like');
    for (const bytes of [65, 66, 67]) expect(faultsWith('a', bytes)).to.contain('must be whsec_');
  });

  it('MSG-4 the interval may be five seconds, and the address of the console may have a port but no query', () => {
    for (const [valid, invalid] of [
      [{ ROOFTALLY_WEBHOOK_INTERVAL_MS: '5000' }, { ROOFTALLY_WEBHOOK_INTERVAL_MS: '4999' }],
      [{ ROOFTALLY_PUBLIC_URL: 'http://a.example:8080' }, { ROOFTALLY_PUBLIC_URL: 'ftp://a.example' }],
      [{ ROOFTALLY_PUBLIC_URL: 'https://a.example' }, { ROOFTALLY_PUBLIC_URL: 'https://a.example/?a' }],
    ] as const) {
      expect(faultsOf(valid)).to.equal('');
      expect(faultsOf(invalid), JSON.stringify(invalid)).to.not.equal('');
    }
  });
});
