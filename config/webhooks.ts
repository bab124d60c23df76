/**
 * Reads where messages for people are sent. Addresses and secrets of webhooks are credentials: anybody who has them can
 * write to the group chat. So error messages contain only the webhook's name.
 */
import { BlockList, isIP } from 'node:net';
import { z } from 'zod';
import type { WebhookKind } from '../src/domain/messages/webhook-kind.ts';

interface Receiver {
  readonly product: string;
  /** The form of an address of this product. */
  readonly form: string;
  /** Whether the address contains the robot's key where this product puts it. */
  readonly hasAccessKey: (url: URL) => boolean;
  /** Used to notice an address that was given with the wrong kind. Other hosts, such as proxies, are allowed. */
  readonly hosts: readonly string[];
}

const RECEIVERS: Readonly<Record<Exclude<WebhookKind, 'json'>, Receiver>> = {
  dingtalk: {
    product: 'DingTalk',
    form: 'https://oapi.dingtalk.com/robot/send?access_token=…',
    hasAccessKey: ({ searchParams }) => Boolean(searchParams.get('access_token')),
    hosts: ['oapi.dingtalk.com', 'api.dingtalk.com'],
  },
  wecom: {
    product: 'WeCom',
    form: 'https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=…',
    hasAccessKey: ({ searchParams }) => Boolean(searchParams.get('key')),
    hosts: ['qyapi.weixin.qq.com'],
  },
  feishu: {
    product: 'Feishu',
    form: 'https://open.feishu.cn/open-apis/bot/v2/hook/…',
    hasAccessKey: ({ pathname }) => /\/bot\/v2\/hook\/[^/]+$/.test(pathname),
    hosts: ['open.feishu.cn', 'open.larksuite.com'],
  },
};
const KINDS: readonly string[] = [...Object.keys(RECEIVERS), 'json'];

export interface WebhookAddress {
  readonly name: string;
  readonly kind: WebhookKind;
  readonly url: string;
}

/** `name=kind:address` */
const ENTRY = /^([a-z0-9][a-z0-9-]{0,31})=([a-z]+):(.+)$/;
const ENTRY_FORM_MESSAGE =
  'must look like finance=dingtalk:https://…, several with blanks or commas between them (a comma in an address is %2C)';

/** Reads `name=kind:address`, several with blanks or commas between them. */
export function webhookAddresses() {
  return z.string().transform((text, context) => {
    const faults: string[] = [];
    const webhooks = text
      .split(/[\s,]+/)
      .filter((entry) => entry !== '')
      .flatMap((entry) => {
        const [, name, kind, address] = ENTRY.exec(entry) ?? [];
        if (name === undefined || kind === undefined || address === undefined) {
          faults.push(ENTRY_FORM_MESSAGE);
          return [];
        }
        faults.push(...faultsOf(kind, address).map((fault) => `the webhook "${name}" ${fault}`));
        return [{ name, kind: kind as WebhookKind, url: address }];
      });
    const names = webhooks.map(({ name }) => name);
    const repeatedNames = names.filter((name, index) => names.indexOf(name) !== index);
    for (const name of repeatedNames)
      faults.push(`the name "${name}" occurs twice; give each webhook its own`);
    for (const message of new Set(faults)) context.addIssue({ code: 'custom', message });
    return faults.length > 0 ? z.NEVER : webhooks;
  });
}

/** Returns the mistakes of one webhook. Each text continues the sentence 'the webhook "finance" …'. */
function faultsOf(kind: string, address: string): string[] {
  if (!KINDS.includes(kind)) return [`has an unknown kind; use one of ${KINDS.join(', ')}`];
  if (!URL.canParse(address) || !/^https?:\/\//.test(address))
    return ['has no address; it must begin with https://'];
  const url = new URL(address);
  return [...faultsOfAnyAddress(url, kind), ...faultsOfReceiver(url, kind as WebhookKind)];
}

/** Addresses that no receiver can have: "this network", link-local (such as cloud metadata), multicast and reserved. */
const FORBIDDEN_ADDRESSES = new BlockList();
FORBIDDEN_ADDRESSES.addSubnet('0.0.0.0', 8, 'ipv4');
FORBIDDEN_ADDRESSES.addSubnet('169.254.0.0', 16, 'ipv4');
FORBIDDEN_ADDRESSES.addSubnet('224.0.0.0', 3, 'ipv4');
FORBIDDEN_ADDRESSES.addAddress('::', 'ipv6');
FORBIDDEN_ADDRESSES.addSubnet('fe80::', 10, 'ipv6');
FORBIDDEN_ADDRESSES.addSubnet('ff00::', 8, 'ipv6');

function faultsOfAnyAddress(url: URL, kind: string): string[] {
  const faults: string[] = [];
  // In a URL, an IPv6 address stands in brackets.
  const host = url.hostname.replace(/^\[|\]$/g, '');
  if (isIP(host) && FORBIDDEN_ADDRESSES.check(host, isIP(host) === 4 ? 'ipv4' : 'ipv6'))
    faults.push('has an address at which no receiver can be');
  if (url.protocol === 'http:' && kind !== 'json' && !isLoopback(host))
    faults.push('must begin with https://, or others can read its key');
  if (url.username !== '' || url.password !== '')
    faults.push('has a user name in its address, which would not be sent; remove it');
  if (url.hash !== '')
    faults.push('has a "#" in its address, which would not be sent; remove what follows it');
  return faults;
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'));
}

function faultsOfReceiver(url: URL, kind: WebhookKind): string[] {
  for (const [other, { product, hosts }] of Object.entries(RECEIVERS))
    if (other !== kind && hosts.includes(url.hostname))
      return [`has an address of ${product}; write ${other}: in front of it`];
  if (kind === 'json' || RECEIVERS[kind].hasAccessKey(url)) return [];
  return [`must have an address as ${RECEIVERS[kind].product} gives it, like ${RECEIVERS[kind].form}`];
}

/** Reads `name:secret`, several with blanks or commas between them. */
export function webhookSecrets() {
  return z.string().transform((text, context) => {
    const entries = text
      .split(/[\s,]+/)
      .filter((entry) => entry !== '')
      .map((entry) => /^([a-z0-9-]+):(\S+)$/.exec(entry));
    if (entries.every((entry) => entry !== null))
      return new Map(entries.map(([, name, secret]) => [name!, secret!]));
    context.addIssue({
      code: 'custom',
      message:
        'must look like finance:SEC…, with the name of a webhook, several with blanks or commas between them',
    });
    return z.NEVER;
  });
}

/** Finds mistakes that only show when addresses and secrets are compared. */
export function secretFaults(
  webhooks: readonly WebhookAddress[],
  secrets: ReadonlyMap<string, string>,
): string[] {
  return [...secrets].flatMap(([name, secret]) => {
    const kind = webhooks.find((webhook) => webhook.name === name)?.kind;
    const fault = (text: string) => [`ROOFTALLY_WEBHOOK_SECRETS: the secret of "${name}" ${text}`];
    if (kind === undefined) return fault('has no webhook; ROOFTALLY_WEBHOOKS has none of this name');
    if (kind === 'wecom') return fault('has no effect, since WeCom has no signatures; remove it');
    // Without padding, 24 bytes are 32 characters of base64, and 64 bytes are 86.
    if (kind === 'json' && !/^whsec_[A-Za-z0-9+/]{32,86}={0,2}$/.test(secret))
      return fault('must be whsec_ and the base64 of 24 to 64 random bytes');
    return [];
  });
}

/** Reads the address at which people open the console: scheme, host and port. Links in messages begin with it. */
export function publicAddress() {
  return z.string().transform((text, context) => {
    const url = URL.canParse(text) ? new URL(text) : null;
    const isOrigin = url !== null && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`;
    if (isOrigin) return url.origin;
    context.addIssue({
      code: 'custom',
      message: 'must be the address of the server alone, like https://rooftally.example.com',
    });
    return z.NEVER;
  });
}

/** Reads networks such as `10.2.0.0/16`, several with blanks or commas between them. */
export function callbackNetworks() {
  const network = z.union([z.cidrv4(), z.cidrv6()]);
  return z
    .string()
    .transform((text) => text.split(/[\s,]+/).filter((entry) => entry !== ''))
    .refine(
      (entries) => entries.every((entry) => network.safeParse(entry).success),
      'must be networks like 10.2.0.0/16 or 127.0.0.1/32, with blanks or commas between them',
    );
}
