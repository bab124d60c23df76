/**
 * Creates the API client of a command. Address and key come from the command's options. Missing ones are taken from the
 * demo that is running on this machine or, for the operators' API, from a running `rooftally start`.
 */
import { basename } from 'node:path';
import type { Command } from 'commander';
import { Failure } from '../../errors/errors.ts';
import { type DataOptions, dataOption } from '../data-folder.ts';
import { say } from '../output/say.ts';
import { ApiClient, ApiError } from './api-client.ts';
import { findRunning } from './find-running.ts';
import { readCredentialFile } from './request-signer.ts';
import { type DemoState, findDemoState } from './running-demo.ts';

export interface PartnerOptions {
  readonly url?: string;
  readonly key?: string;
  /** The organisation code of one of the demo's partners. */
  readonly partner?: string;
  /** A file with the key's id and signing secret. If it is given, every request is signed. */
  readonly sign?: string;
}

/** Adds the options of `PartnerOptions` to a command. */
export function withPartnerOptions(command: Command): Command {
  return withUrlOption(command)
    .option('--key <key>', say({ en: 'API key of the partner', zh: '合作方密钥' }))
    .option(
      '--sign <file>',
      say({
        en: 'sign every request with the key in this JSON file (the answer to its creation)',
        zh: '用此 JSON 文件（创建密钥时的返回内容）中的密钥为每个请求签名',
      }),
    )
    .option(
      '--partner <orgCode>',
      say({ en: 'partner of the running demo, instead of --key', zh: '演示环境中的合作方，可代替 --key' }),
    );
}

export interface AdminOptions extends DataOptions {
  readonly url?: string;
  readonly token?: string;
}

/** Adds the options of `AdminOptions` to a command. */
export function withAdminOptions(command: Command): Command {
  return withUrlOption(command)
    .option('--token <token>', say({ en: 'admin token', zh: '管理令牌' }))
    .addOption(dataOption());
}

function withUrlOption(command: Command): Command {
  return command.option('--url <url>', say({ en: 'address of the server', zh: '服务器地址' }));
}

/**
 * Uses the first key that exists: `--key`, the key in the file of `--sign`, or the key of a demo partner.
 * @param file the file to send. Without `--partner`, an example file is sent as the partner to which it belongs.
 */
export function partnerClient(options: PartnerOptions, file?: string): ApiClient {
  const credential = options.sign === undefined ? null : readCredentialFile(options.sign);
  const key = options.key ?? credential?.key;
  const signer = credential?.signer ?? null;
  if (options.url !== undefined && key !== undefined) return new ApiClient(options.url, key, signer);
  const demo = requireDemo();
  const url = options.url ?? demo.url;
  if (key !== undefined) return new ApiClient(url, key, signer);
  const orgCode = options.partner ?? (file === undefined ? undefined : demo.files[basename(file)]);
  const partner = demo.partners.find((candidate) => candidate.orgCode === orgCode);
  if (partner !== undefined) return new ApiClient(url, partner.key, signer);
  const known = demo.partners.map((candidate) => candidate.orgCode).join(', ');
  throw new Failure('WHOSE', {
    en: `Name the partner with --key, or with --partner and one of the demo's partners: ${known}`,
    zh: `请用 --key 指定合作方，或用 --partner 指定演示环境中的合作方：${known}`,
  });
}

/**
 * Returns a client that can read this push. If the options name no partner, each partner of the demo is tried, because
 * the API shows a push only to its sender (ING-1).
 */
export async function clientForPush(options: PartnerOptions, pushId: string): Promise<ApiClient> {
  if (isPartnerNamed(options)) return partnerClient(options);
  for (const client of clientsOfDemo(options)) if (await hasPush(client, pushId)) return client;
  throw new Failure('NOT_FOUND', {
    en: `No partner of the demo has a push with the id ${pushId}`,
    zh: `演示环境的合作方没有编号为 ${pushId} 的报送`,
  });
}

export interface PushNames {
  readonly pushId: string;
  readonly pushNo?: string | undefined;
}

/** Takes the number of one of a partner's latest 200 pushes, or any push's id. */
export async function findNamedPush(
  options: PartnerOptions,
  name: string,
): Promise<PushNames & { readonly client: ApiClient }> {
  for (const client of isPartnerNamed(options) ? [partnerClient(options)] : clientsOfDemo(options)) {
    const { items } = await client.get<{ items: ListedPush[] }>('/api/v1/pushes?limit=200');
    const push = items.find(({ pushId, pushNo }) => pushId === name || pushNo === name);
    if (push !== undefined) return { ...push, client };
  }
  return { client: await clientForPush(options, name), pushId: name };
}

/** Finds the latest push of the named partner, or of all partners of the demo if none is named. */
export async function findLatestPush(
  options: PartnerOptions,
): Promise<PushNames & { readonly client: ApiClient }> {
  const clients = isPartnerNamed(options) ? [partnerClient(options)] : clientsOfDemo(options);
  const found = await Promise.all(
    clients.map(async (client) => {
      const { items } = await client.get<{ items: ListedPush[] }>('/api/v1/pushes?limit=1');
      return items.map((push) => ({ ...push, client }));
    }),
  );
  const [latest] = found.flat().sort((a, b) => Date.parse(b.acceptedAt) - Date.parse(a.acceptedAt));
  if (latest === undefined)
    throw new Failure('NOT_FOUND', { en: 'There are no pushes yet', zh: '还没有报送' });
  return latest;
}

interface ListedPush extends PushNames {
  readonly acceptedAt: string;
}

function isPartnerNamed({ key, partner, sign }: PartnerOptions): boolean {
  return [key, partner, sign].some((given) => given !== undefined);
}

function clientsOfDemo({ url }: PartnerOptions): ApiClient[] {
  const demo = requireDemo();
  return demo.partners.map(({ key }) => new ApiClient(url ?? demo.url, key));
}

export function adminClient(options: AdminOptions): ApiClient {
  if (options.url !== undefined && options.token !== undefined)
    return new ApiClient(options.url, options.token);
  const running = findRunning(options);
  if (running === null)
    throw new Failure('WHERE', {
      en: 'No running Rooftally was found. Start it with rooftally start or rooftally demo, name its folder with --data, or use --url, --token',
      zh: '没有找到正在运行的 Rooftally。请用 rooftally start 或 rooftally demo 启动，用 --data 指定其数据目录，或使用 --url, --token',
    });
  const token = options.token ?? running.adminToken;
  if (token === null)
    throw new Failure('NO_ADMIN_TOKEN', {
      en: 'This command needs an admin token, and Rooftally runs without one. Set ROOFTALLY_ADMIN_TOKEN to a secret of at least 16 characters, and start Rooftally again.',
      zh: '此命令需要管理令牌，而 Rooftally 启动时没有设置。请将 ROOFTALLY_ADMIN_TOKEN 设为至少 16 个字符的密钥，然后重新启动 Rooftally。',
    });
  return new ApiClient(options.url ?? running.url, token);
}

function requireDemo(): DemoState {
  const demo = findDemoState();
  if (demo !== null) return demo;
  throw new Failure('WHERE', {
    en: 'No demo is running. Start it with rooftally demo, or use --url, --key',
    zh: '演示环境没有运行。请用 rooftally demo 启动，或使用 --url, --key',
  });
}

async function hasPush(client: ApiClient, pushId: string): Promise<boolean> {
  try {
    await client.get(`/api/v1/pushes/${encodeURIComponent(pushId)}`);
    return true;
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return false;
    throw error;
  }
}
