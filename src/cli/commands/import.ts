/** `rooftally import`: checks a file through the operators' API and, with `--yes`, imports it (IMP-6). */
import { openAsBlob } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Argument, Command } from 'commander';
import { IMPORT_KINDS } from '../../domain/imports/import.ts';
import { pollPauseMs } from '../../domain/polling.ts';
import { Failure } from '../../errors/errors.ts';
import { type ApiClient, ApiError } from '../client/api-client.ts';
import { type AdminOptions, adminClient, withAdminOptions } from '../client/choose-client.ts';
import { abortOnInterruption } from '../interruption.ts';
import { differenceLines, questionLines, type ShownDifference } from '../output/import-questions.ts';
import {
  type ImportedRow,
  type ImportReport,
  type KindOfImport,
  progressLine,
  readingLines,
  refusedLines,
  resultLines,
} from '../output/import-text.ts';
import { LiveLines } from '../output/live-lines.ts';
import { print } from '../output/print.ts';
import { say } from '../output/say.ts';

const API = '/admin/api/v1';
const LONGEST_PAUSE_MS = 250;
/** An import survives a restart of the server, so the command waits for it. */
const OUTAGE_MAX_MS = 120_000;
const SHOWN_MAX = 50;

interface ImportOptions extends AdminOptions {
  readonly partner?: string;
  readonly order?: string;
  readonly yes?: boolean;
  readonly reason?: string;
  readonly column?: readonly string[];
  readonly answer?: readonly string[];
  readonly allPaid?: boolean;
  readonly confirmResults?: string;
  readonly batch?: string;
  readonly account?: string;
  readonly from?: string;
  readonly to?: string;
  readonly closingBalance?: string;
  readonly firstMonth?: string;
}

export function importCommand(): Command {
  return withAdminOptions(new Command('import'))
    .description(
      say({
        en: 'Check a spreadsheet and, with --yes, import it. Exits with 1 if a row is refused or waits for an answer',
        zh: '检查表格文件；加 --yes 则导入。有行被拒绝或等待回答时退出码为 1',
      }),
    )
    .addArgument(
      new Argument('<kind>', say({ en: 'what the file contains', zh: '文件内容' })).choices(IMPORT_KINDS),
    )
    .argument('<file>', 'XLSX, XLS, CSV, TSV')
    .option('--partner <code>', say({ en: 'the partner to which the file belongs', zh: '文件所属的合作方' }))
    .option('--order <number>', say({ en: 'for results: the payment order', zh: '银行结果所属的付款单' }))
    .option(
      '--yes',
      say({
        en: 'import the rows that are not refused and need no answer',
        zh: '导入未被拒绝、也无须回答问题的行',
      }),
    )
    .option('--reason <reason>', say({ en: 'reason for the audit log', zh: '原因（记入操作记录）' }))
    .option(
      '--column <heading=name>',
      say({
        en: 'read a heading as this column, or without a name not at all; it is remembered',
        zh: '将某个标题读作该列；等号后留空则不读取。此设置会被记住',
      }),
      (value: string, before: readonly string[] = []) => [...before, value],
    )
    .option(
      '--answer <code=value>',
      say({
        en: 'answer a question of the check, or one of its rows or texts; the check prints the codes',
        zh: '回答检查提出的问题，或其中的某一行、某段文字；检查结果会列出代码',
      }),
      (value: string, before: readonly string[] = []) => [...before, value],
    )
    .option(
      '--all-paid',
      say({
        en: 'the bank’s file has no result column, and all rows are paid',
        zh: '银行文件没有结果列，且所有行均已付款',
      }),
    )
    .option(
      '--confirm-results <reason>',
      say({
        en: 'the results belong to this order, although its bills had results before',
        zh: '确认结果属于此付款单（其账单此前已有付款结果）',
      }),
    )
    .option(
      '--batch <number>',
      say({ en: 'the batch that rows without a reference answer', zh: '没有付款参考号的行所对应的批次' }),
    )
    .option(
      '--account <id>',
      say({
        en: 'for bank-lines: the paying account, or its last four digits',
        zh: '银行流水所属的付款账户：编号或账号后四位',
      }),
    )
    .option('--from <day>', say({ en: 'the first day of the statement', zh: '流水的起始日期' }))
    .option('--to <day>', say({ en: 'the last day of the statement', zh: '流水的截止日期' }))
    .option(
      '--closing-balance <amount>',
      say({ en: 'for a statement without balances', zh: '期末余额，用于没有余额列的流水' }),
    )
    .option(
      '--first-month <month>',
      say({
        en: 'for rent plans: the first month to bill; default: last month',
        zh: '租金计划的首个出账账期，默认为上个月',
      }),
    )
    .action(importFile);
}

async function importFile(kind: string, path: string, options: ImportOptions): Promise<void> {
  const choices = choicesOf(options);
  const client = adminClient(options);
  // A mere check must reach its decline, also after Ctrl-C or in a pipe into `head`.
  using interruption = options.yes === true ? null : abortOnInterruption();
  if (!process.stdout.listeners('error').includes(ignoreClosedPipe))
    process.stdout.on('error', ignoreClosedPipe);
  const { id } = await upload(client, kind, path, options);
  try {
    if (choices !== null) await client.post(`${API}/imports/${id}/checks`, choices);
    let report = await follow(client, id, interruption?.signal);
    const ofBasis = report.paymentBasis === 'PROPOSAL' ? '?paymentBasis=PROPOSAL' : '';
    const { items: kinds } = await client.get<{ items: KindOfImport[] }>(`${API}/import-kinds${ofBasis}`);
    printLines(readingLines(report, kinds.find(({ name }) => name === kind)!));
    if (options.yes === true && report.state === 'CHECKED' && hasWork(report)) {
      await client.post(`${API}/imports/${id}/start`, { reason: options.reason, checkNo: report.checkNo });
      report = await follow(client, id);
    }
    await printResult(client, report);
    const isClean =
      report.rows.REFUSED === 0 &&
      report.questions.every(({ answer, rows }) => answer !== null || rows === null);
    if (!isClean || !['CHECKED', 'DONE'].includes(report.state)) process.exitCode = 1;
  } finally {
    // The questions of a preview stop payments, and a mere check must not.
    if (options.yes !== true) await client.post(`${API}/imports/${id}/decline`);
  }
}

function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
}

const hasOpenDifferences = ({ review }: ImportReport): boolean =>
  review.groups.some((one) => one.unanswered > 0);

/** Only a started import remembers answers, and keeps all its waiting rows in the inbox. */
function hasWork(report: ImportReport): boolean {
  const waits = report.rows.REFUSED > 0 && report.questions.some(({ answer }) => answer === null);
  const { hasNewAnswers, stoppedStations } = report.review;
  return report.pendingRows + stoppedStations > 0 || hasNewAnswers || waits || hasOpenDifferences(report);
}

async function printResult(client: ApiClient, report: ImportReport): Promise<void> {
  const list = async <Item>(path: string) =>
    (await client.get<{ items: Item[] }>(`${API}/imports/${report.id}/${path}&limit=${SHOWN_MAX}`)).items;
  if (report.rows.REFUSED > 0)
    printLines(refusedLines(report, await list<ImportedRow>('rows?outcome=REFUSED')));
  for (const question of report.questions) {
    const group = report.review.groups.find(({ code }) => code === question.code);
    if (group === undefined) printLines(questionLines(question));
    else
      printLines(
        differenceLines(report.id, group, await list<ShownDifference>(`differences?question=${group.code}`)),
      );
  }
  printLines(resultLines(report));
}

function choicesOf(options: ImportOptions): object | null {
  const {
    column = [],
    allPaid,
    confirmResults,
    batch,
    account,
    from,
    to,
    closingBalance,
    firstMonth,
  } = options;
  const isStated = account ?? from ?? to ?? closingBalance;
  const bankStatement = isStated && { account, firstDay: from, lastDay: to, closingBalance };
  const answers = options.answer && Object.fromEntries(options.answer.map(readAnswer));
  if (
    column.length === 0 &&
    (answers ?? allPaid ?? confirmResults ?? batch ?? firstMonth ?? isStated) === undefined
  )
    return null;
  const columns = column.map((given) => {
    const at = given.lastIndexOf('=');
    if (at > 0) return { heading: given.slice(0, at), name: given.slice(at + 1) || null };
    throw new Failure('USAGE', {
      en: 'Write --column as heading=name, for example --column "Due=rent"',
      zh: '--column 的格式为 标题=列名，例如 --column "应付=rent"',
    });
  });
  return {
    columns,
    answers,
    allPaid,
    bankStatement,
    billFromMonth: firstMonth,
    resultsConfirmedBecause: confirmResults,
    batchNo: batch && Number(batch),
  };
}

function readAnswer(given: string): [string, string] {
  const at = given.indexOf('=');
  if (at > 0) return [given.slice(0, at).toUpperCase(), given.slice(at + 1)];
  throw new Failure('USAGE', {
    en: 'Write --answer as code=value, for example --answer NOT_PAID=skip',
    zh: '--answer 的格式为 问题代码=回答，例如 --answer NOT_PAID=skip',
  });
}

async function upload(
  client: ApiClient,
  kind: string,
  path: string,
  options: ImportOptions,
): Promise<ImportReport> {
  if ((await stat(path).catch(() => null))?.isFile() !== true)
    throw new Failure('NO_FILE', { en: `There is no file ${path}`, zh: `文件 ${path} 不存在` });
  const query = new URLSearchParams({ kind, fileName: basename(path) });
  if (options.partner !== undefined) query.set('partner', options.partner);
  if (options.order !== undefined) query.set('order', options.order);
  const headers = { 'content-type': 'application/octet-stream' };
  return (await client.send<ImportReport>(`${API}/imports?${query}`, await openAsBlob(path), headers)).body;
}

/** Shows the progress until the import waits for a person or has ended. */
async function follow(client: ApiClient, id: string, signal?: AbortSignal): Promise<ImportReport> {
  const screen = new LiveLines(process.stdout);
  let answeredMs = performance.now();
  for (let round = 0; ; await pause(pollPauseMs(round++, LONGEST_PAUSE_MS))) {
    signal?.throwIfAborted();
    const report = await client.get<ImportReport>(`${API}/imports/${id}`).catch((error) => {
      const isOutage = !(error instanceof ApiError) || error.status >= 500;
      if (!isOutage || performance.now() - answeredMs > OUTAGE_MAX_MS) throw error;
      return null;
    });
    if (report === null) continue;
    answeredMs = performance.now();
    const isBusy = report.state === 'CHECKING' || report.state === 'RUNNING';
    screen.show(isBusy ? [progressLine(report, screen.isLive)] : []);
    if (!isBusy) return report;
  }
}

function printLines(lines: readonly string[]): void {
  for (const line of lines) print(line);
}
