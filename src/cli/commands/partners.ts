/** `rooftally partners …`: lists and creates partners, gives them API keys, and limits their concurrency. */
import { Argument, Command, InvalidArgumentError, Option } from 'commander';
import { route } from '../../../queues/route.ts';
import { CAP_MAX, PAYMENT_FLOWS } from '../../domain/partners/partner.ts';
import { STAGES, type StageName } from '../../domain/tasks/stage.ts';
import { Failure } from '../../errors/errors.ts';
import type { ApiClient } from '../client/api-client.ts';
import { type AdminOptions, adminClient, withAdminOptions } from '../client/choose-client.ts';
import { getPartner, PARTNERS_PATH, type PartnerItem, readPartners } from '../client/read-partners.ts';
import { errorLine } from '../output/error-line.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { print, printJson } from '../output/print.ts';
import { say } from '../output/say.ts';
import { table } from '../output/table.ts';

type Options = AdminOptions & JsonOptions;
type Limit = number | 'default';

export function partnersCommand(): Command {
  const command = new Command('partners').description(
    say({
      en: 'Manage partners. Uses the running Rooftally or demo unless --url is given',
      zh: '管理合作方。未指定 --url 时使用正在运行的 Rooftally 或演示环境',
    }),
  );
  const partnerHint = say({ en: 'its code or id', zh: '机构代码或编号' });
  const flowHint = say({
    en: 'whether we pay its households; until this is decided, its bills wait',
    zh: '是否由我方向其农户付款；未确定前，其账单等待处理',
  });
  command
    .command('list')
    .description(say({ en: 'list the partners and their limits', zh: '列出合作方及其并发上限' }))
    .action(list);
  command
    .command('add')
    .description(say({ en: 'create a partner with an API key', zh: '创建合作方及其 API 密钥' }))
    .argument('<code>')
    .argument('<name>')
    .addOption(new Option('--payment-flow <flow>', flowHint).choices(PAYMENT_FLOWS))
    .option(
      '--pays-to-payees',
      say({
        en: 'pay only to approved payees; bank files need this',
        zh: '只向已批准的收款账户付款；生成银行文件需要此项',
      }),
    )
    .action(add);
  command
    .command('add-key')
    .description(say({ en: 'create another API key', zh: '再创建一个 API 密钥' }))
    .argument('<partner>', partnerHint)
    .action(async (codeOrId: string, options: Options) => {
      const client = adminClient(options);
      await addKey(client, await getPartner(client, codeOrId), options);
    });
  command
    .command('limit')
    .description(
      say({ en: "set a partner's concurrency at a stage", zh: '设置合作方在某处理阶段的并发上限' }),
    )
    .argument('<partner>', partnerHint)
    .addArgument(new Argument('<stage>').choices(STAGES))
    .argument('<slots>', say(LIMIT_HINT), parseLimit)
    .option('--reason <reason>', say({ en: 'reason for the audit log', zh: '原因（记入操作记录）' }))
    .action(limit);
  for (const subcommand of command.commands) withAdminOptions(subcommand).addOption(jsonOption());
  return command;
}

async function list(options: Options): Promise<void> {
  const items = await readPartners(adminClient(options));
  if (options.json) printJson({ items });
  else printPartners(items);
}

interface AddOptions extends Options {
  readonly paymentFlow?: string;
  readonly paysToPayees?: boolean;
}

async function add(orgCode: string, name: string, options: AddOptions): Promise<void> {
  const client = adminClient(options);
  const { paymentFlow, paysToPayees } = options;
  const partner = await client.post<PartnerItem>(PARTNERS_PATH, { orgCode, name, paymentFlow, paysToPayees });
  await addKey(client, partner, options).catch((error: unknown) => {
    const why = errorLine(error);
    throw new Failure('NO_KEY', {
      en: `The partner was created, but its key was not (${why}). Run: rooftally partners add-key ${orgCode}`,
      zh: `合作方已创建，但密钥创建失败（${why}）。请运行：rooftally partners add-key ${orgCode}`,
    });
  });
  if (paymentFlow === undefined && !options.json)
    print(
      say({
        en: 'Its bills will wait until you decide in the console whether we pay its households.',
        zh: '请在控制台确定是否由我方付款；在此之前，其账单会等待处理。',
      }),
    );
}

async function addKey(client: ApiClient, partner: PartnerItem, { json }: JsonOptions): Promise<void> {
  const { key } = await client.post<{ key: string }>(`${PARTNERS_PATH}/${partner.partnerOrgId}/credentials`);
  if (json) return printJson({ ...partner, key });
  printPartners([partner]);
  print(say({ en: `API key, shown only now: ${key}`, zh: `API 密钥（仅显示这一次）：${key}` }));
}

const LIMIT_HINT = {
  en: `A number from 1 to ${CAP_MAX}, or "default".`,
  zh: `应为 1 至 ${CAP_MAX} 的整数，或 default。`,
};

function parseLimit(text: string): Limit {
  if (text === 'default') return text;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= CAP_MAX) return Number(text);
  throw new InvalidArgumentError(say(LIMIT_HINT));
}

async function limit(
  codeOrId: string,
  stage: StageName,
  slots: Limit,
  options: Options & { readonly reason?: string },
): Promise<void> {
  const client = adminClient(options);
  const { partnerOrgId } = await getPartner(client, codeOrId);
  const partner = await client.put<PartnerItem>(`${PARTNERS_PATH}/${partnerOrgId}`, {
    caps: { [stage]: slots === 'default' ? null : slots },
    reason: options.reason,
  });
  if (options.json) printJson(partner);
  else printPartners([partner]);
}

/** Names only the limits that differ from their stage's default. */
function printPartners(partners: readonly PartnerItem[]): void {
  const head = say({ en: 'id,code,name,state,limits', zh: '编号,机构代码,名称,状态,并发上限' });
  const rows = partners.map(({ partnerOrgId, orgCode, name, paused, caps }) => {
    const limits = route
      .filter(({ stage, capDefault }) => (caps[stage] ?? capDefault) !== capDefault)
      .map(({ stage }) => `${stage} ${caps[stage]}`);
    const state = say(paused ? { en: 'paused', zh: '已暂停' } : { en: 'active', zh: '正常' });
    return [partnerOrgId, orgCode, name, state, limits.join(', ') || say({ en: 'default', zh: '默认' })];
  });
  for (const line of table(head.split(','), rows)) print(line);
}
