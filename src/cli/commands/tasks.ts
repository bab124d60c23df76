/** `rooftally tasks …`: finds, shows, runs, stops, resumes and cancels tasks through the operators' API. */
import { Command, Option } from 'commander';
import { STAGES } from '../../domain/tasks/stage.ts';
import type { Text } from '../../domain/text.ts';
import type { ManualRunResult } from '../../engine/run-tasks.ts';
import type { ApiClient } from '../client/api-client.ts';
import { type AdminOptions, adminClient, withAdminOptions } from '../client/choose-client.ts';
import { readPartnerCodes } from '../client/read-partners.ts';
import { type JsonOptions, jsonOption } from '../output/json-option.ts';
import { print, printJson } from '../output/print.ts';
import { say } from '../output/say.ts';
import { type TaskItem, tasksText, withSingulars } from '../output/task-text.ts';

const TASKS_PATH = '/admin/api/v1/tasks';

export function tasksCommand(): Command {
  const command = new Command('tasks').description(
    say({
      en: 'List and control tasks. Uses the running Rooftally or demo unless --url is given',
      zh: '查看和控制任务。未指定 --url 时使用正在运行的 Rooftally 或演示环境',
    }),
  );
  addSubcommand(command, 'list', say({ en: 'list tasks, newest first', zh: '列出任务，最新的在前' }))
    .addOption(new Option('--stage <stage>').choices(STAGES))
    .option('--type <taskType>')
    .option('--status <status>', 'PENDING, RUNNING, SUCCESS, FAILED, CANCELLED')
    .option('--stopped', say({ en: 'only stopped tasks', zh: '只列出已停止的任务' }))
    .option('--partner-org-id <id>')
    .option('--business-key <key>')
    .option('--cursor <cursor>', say({ en: 'show the next page', zh: '显示下一页' }))
    .addOption(jsonOption())
    .action(list);
  addSubcommand(
    command,
    'show',
    say({ en: 'show the details of a task, always as JSON', zh: '显示任务详情（始终为 JSON）' }),
  )
    .argument('<taskCode>')
    .addOption(jsonOption())
    .action(show);
  addSubcommand(
    command,
    'run',
    say({
      en: 'run tasks now, regardless of due time and number of attempts',
      zh: '立即执行任务，不论到期时间和已尝试次数',
    }),
  )
    .argument('<stage>')
    .argument('[taskCodes...]', say({ en: 'default: all tasks that are due', zh: '默认：所有到期任务' }))
    .option('--business-key <key...>')
    .option('--max <count>', say({ en: 'maximum number of tasks', zh: '最多执行的任务数' }))
    .action(run);
  addSubcommand(
    command,
    'refresh',
    say({ en: 'refresh all accounts of a partner, up to a month', zh: '刷新合作方截至某账期的所有账户' }),
  )
    .argument('<partnerOrgId>')
    .option(
      '--cut-off <month>',
      say({
        en: 'last month, YYYY-MM (default: every month that can have a bill)',
        zh: '最后账期，YYYY-MM（默认：所有可能有账单的账期）',
      }),
    )
    .option('--reason <reason>', say({ en: 'reason for the audit log', zh: '原因（记入操作记录）' }))
    .action(refresh);
  for (const verb of ['stop', 'resume', 'cancel'] as const) {
    const subcommand = addSubcommand(command, verb, say(CONTROL_DESCRIPTIONS[verb])).argument('<taskCode>');
    if (verb === 'cancel')
      subcommand.requiredOption(
        '--reason <reason>',
        say({ en: 'reason for the audit log', zh: '原因（记入操作记录）' }),
      );
    subcommand.action((taskCode: string, options: AdminOptions & { reason?: string }) =>
      controlTask(verb, taskCode, options),
    );
  }
  return command;
}

const CONTROL_DESCRIPTIONS = {
  stop: {
    en: 'stop a task; a running task stops at its next step',
    zh: '停止任务；正在运行的任务在下一步停止',
  },
  resume: { en: 'resume a stopped task', zh: '恢复已停止的任务' },
  cancel: {
    en: 'cancel a task permanently; stop a running task first',
    zh: '永久撤销任务；正在运行的任务需先停止',
  },
};

const CONTROL_CONFIRMATIONS = {
  stop: (task: string) => ({ en: `stopped: ${task}`, zh: `已停止：${task}` }),
  resume: (task: string) => ({ en: `resumed: ${task}`, zh: `已恢复：${task}` }),
  cancel: (task: string) => ({ en: `cancelled: ${task}`, zh: `已撤销：${task}` }),
};

function addSubcommand(command: Command, name: string, description: string): Command {
  return withAdminOptions(command.command(name).description(description));
}

interface ListOptions extends AdminOptions, JsonOptions {
  readonly stage?: string;
  readonly type?: string;
  readonly status?: string;
  readonly stopped?: true;
  readonly partnerOrgId?: string;
  readonly businessKey?: string;
  readonly cursor?: string;
}

async function list(options: ListOptions): Promise<void> {
  const { stage, type, status, partnerOrgId, businessKey, cursor } = options;
  const filters = Object.entries({ stage, type, status, partnerOrgId, businessKey, cursor });
  const query = new URLSearchParams();
  for (const [name, value] of filters) if (value !== undefined) query.set(name, value);
  if (options.stopped) query.set('stopped', 'true');
  const client = adminClient(options);
  const page = await client.get<{ items: TaskItem[]; nextCursor: string | null }>(`${TASKS_PATH}?${query}`);
  if (options.json) return printJson(page);
  for (const line of tasksText(page.items, await readPartnerCodes(client))) print(line);
  if (page.nextCursor !== null)
    print(say({ en: `more: --cursor ${page.nextCursor}`, zh: `下一页：--cursor ${page.nextCursor}` }));
}

async function show(taskCode: string, options: AdminOptions): Promise<void> {
  const task = await adminClient(options).get(`${TASKS_PATH}/${encodeURIComponent(taskCode)}`);
  printJson(task);
}

interface RunOptions extends AdminOptions {
  readonly businessKey?: readonly string[];
  readonly max?: string;
}

async function run(stage: string, taskCodes: readonly string[], options: RunOptions): Promise<void> {
  const reply = await runTasks(adminClient(options), {
    stage,
    ...(options.max === undefined ? {} : { maxTaskCount: Number(options.max) }),
    ...(taskCodes.length === 0 ? {} : { taskCodes }),
    ...(options.businessKey === undefined ? {} : { businessKeys: options.businessKey }),
  });
  const { selected, succeeded, failed, skipped, cancelled, items } = reply;
  for (const { taskCode, outcome, reason } of items) {
    const word = OUTCOME_WORDS[outcome];
    const message = withSingulars(reason ?? '');
    print(`${taskCode}  ${word === undefined ? outcome : say(word)}  ${message}`.trimEnd());
  }
  const counts = say({
    en: `${succeeded} succeeded, ${failed} failed, ${skipped} skipped, ${cancelled} cancelled`,
    zh: `成功 ${succeeded}，失败 ${failed}，跳过 ${skipped}，撤销 ${cancelled}`,
  });
  print(say({ en: `${selected} selected: ${counts}`, zh: `选中 ${selected} 个任务：${counts}` }));
  if (failed > 0) process.exitCode = 1;
}

/** The English words are the API's codes, because scripts search the output for them. */
const OUTCOME_WORDS: Readonly<Record<string, Text>> = {
  SUCCEEDED: { en: 'SUCCEEDED', zh: '成功' },
  FAILED: { en: 'FAILED', zh: '失败' },
  SKIPPED: { en: 'SKIPPED', zh: '跳过' },
  CANCELLED: { en: 'CANCELLED', zh: '已撤销' },
  STILL_WAITING: { en: 'STILL_WAITING', zh: '仍在等待' },
};

interface RefreshOptions extends AdminOptions {
  readonly cutOff?: string;
  readonly reason?: string;
}

async function refresh(partnerOrgId: string, options: RefreshOptions): Promise<void> {
  const { cutOff, reason } = options;
  const accepted = await adminClient(options).post<{
    taskCode: string;
    cutOffMonth: string;
    /** The codes of earlier refresh tasks that the new one replaces. */
    replaced: readonly string[];
  }>('/admin/api/v1/full-refreshes', { partnerOrgId, cutOffMonth: cutOff, reason });
  for (const code of accepted.replaced) print(say({ en: `replaced: ${code}`, zh: `已替换：${code}` }));
  print(
    say({
      en: `refresh up to ${accepted.cutOffMonth}: ${accepted.taskCode}`,
      zh: `刷新截至 ${accepted.cutOffMonth}：${accepted.taskCode}`,
    }),
  );
}

export interface TaskRunRequest {
  readonly stage: string;
  readonly maxTaskCount?: number;
  readonly taskCodes?: readonly string[];
  readonly businessKeys?: readonly string[];
}

export function runTasks(client: ApiClient, request: TaskRunRequest): Promise<ManualRunResult> {
  return client.post<ManualRunResult>(`${TASKS_PATH}/run`, request);
}

async function controlTask(
  verb: keyof typeof CONTROL_CONFIRMATIONS,
  taskCode: string,
  options: AdminOptions & { reason?: string },
) {
  const body = options.reason === undefined ? {} : { reason: options.reason };
  await adminClient(options).post(`${TASKS_PATH}/${encodeURIComponent(taskCode)}/${verb}`, body);
  print(say(CONTROL_CONFIRMATIONS[verb](taskCode)));
}
