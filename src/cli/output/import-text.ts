/** The output of `rooftally import`. */

import type { RowOutcome } from '../../domain/imports/import.ts';
import { type ImportState, isBrokenOff } from '../../domain/imports/import-state.ts';
import { IMPORT_STATE_WORDS } from '../../domain/imports/import-words.ts';
import { CONSEQUENCE_WORDS, type Outlook } from '../../domain/imports/outlook.ts';
import type { Text } from '../../domain/text.ts';
import type { ShownGroup, ShownQuestion } from './import-questions.ts';
import { say } from './say.ts';
import { table } from './table.ts';

/** The parts of the API's answers that are shown. */
export interface ImportReport extends Partial<Omit<Outlook, 'mixUp' | 'failures' | 'warnings'>> {
  readonly id: string;
  readonly kind?: string;
  readonly state: ImportState;
  readonly checkNo: number;
  readonly progress: { readonly done: number; readonly total: number } | null;
  readonly refusal: { readonly message: string } | null;
  readonly columns: readonly {
    readonly heading: string;
    readonly name: string | null;
    readonly samples: readonly string[];
  }[];
  readonly questions: readonly ShownQuestion[];
  readonly review: {
    readonly groups: readonly ShownGroup[];
    readonly hasNewAnswers: boolean;
    readonly waiting: number;
    readonly stoppedStations: number;
  };
  readonly missingColumns: readonly string[];
  readonly notes: readonly string[];
  readonly paymentBasis?: string | null;
  readonly warnings?: readonly string[];
  readonly rows: Readonly<Record<RowOutcome, number>>;
  readonly leftOutRows?: number;
  readonly pendingRows: number;
  readonly amount: string | null;
  readonly refusals: readonly { readonly code: string }[];
  readonly sameFileAs: string | null;
  readonly pushId: string | null;
  readonly pushNo?: string | null;
}

export interface KindOfImport {
  readonly name: string;
  readonly columns: readonly { readonly name: string; readonly heading: string }[];
}

export interface ImportedRow {
  readonly sheet: string | null;
  readonly rowNo: number;
  readonly message: string | null;
}

/** @param isLive if not, the line changes only every ten percent, because each new line stays */
export function progressLine({ state, progress }: ImportReport, isLive: boolean): string {
  if (progress === null) return say({ en: 'Reading the file …', zh: '正在读取文件…' });
  const { done, total } = progress;
  const share = isLive ? `${done} / ${total}` : `${Math.floor((10 * done) / Math.max(1, total)) * 10} %`;
  return `${say(IMPORT_STATE_WORDS[state])}: ${share}`;
}

/** The warnings, then the columns that were read, and their meanings. */
export function readingLines(report: ImportReport, kind: KindOfImport): string[] {
  const { columns, notes, sameFileAs, warnings = [] } = report;
  const rows = columns.map(({ heading, name, samples }) => {
    const column = kind.columns.find((one) => one.name === name);
    const readAs =
      column === undefined ? say({ en: '(not read)', zh: '（未读取）' }) : `${column.heading} (${name})`;
    return [heading, readAs, samples[0]?.slice(0, 30) ?? ''];
  });
  const head = say({ en: 'heading,read as,first value', zh: '标题,读作,第一个值' }).split(',');
  const lines = [
    ...warnings,
    ...outlookLines(report),
    ...(rows.length === 0 ? [] : table(head, rows)),
    ...notes,
  ];
  const unused = kind.columns.filter((one) => !columns.some(({ name }) => name === one.name));
  const names = unused.map(({ name }) => name).join(', ');
  if (names !== '' && (report.missingColumns.length > 0 || columns.some(({ name }) => name === null)))
    lines.push(
      say({
        en: `To read a heading, add --column "heading=name" with one of: ${names}`,
        zh: `如需读取某个标题，请加 --column "标题=列名"，可用列名：${names}`,
      }),
    );
  if (sameFileAs !== null)
    lines.push(
      say({
        en: `The same file was already uploaded, as import ${sameFileAs}.`,
        zh: `同一文件此前已上传过（导入 ${sameFileAs}）。`,
      }),
    );
  return lines;
}

function outlookLines({ partners = [], months = [], consequences = [] }: ImportReport): string[] {
  const named = consequences.map((one) => ({ ...one, name: `! ${say(CONSEQUENCE_WORDS[one.name])}` }));
  return [...partners, ...months, ...named].map(
    ({ name, rows, amount }) =>
      say({ en: `${name}: ${rows} ${rows === 1 ? 'row' : 'rows'}`, zh: `${name}：${rows} 行` }) +
      (amount === null ? '' : ` ¥${amount}`),
  );
}

const OPTIONS_FOR_CODES: Readonly<Record<string, Text>> = {
  ALL_PAID_NOT_STATED: {
    en: 'If the bank has paid all rows, add --all-paid.',
    zh: '如银行已支付所有行，请加 --all-paid。',
  },
  BATCH_NOT_NAMED: {
    en: 'Name the batch with --order and --batch.',
    zh: '请用 --order 和 --batch 指定批次。',
  },
  RESULT_MAY_BE_OLD: {
    en: 'If these results belong to this order, add --confirm-results "reason".',
    zh: '如这些结果确属此付款单，请加 --confirm-results "原因"。',
  },
};

export function refusedLines({ id, rows, refusals }: ImportReport, shown: readonly ImportedRow[]): string[] {
  const lines = shown.map(({ sheet, rowNo, message }) => {
    const place = sheet === null ? '' : `${sheet} `;
    return say({ en: `${place}row ${rowNo}: ${message}`, zh: `${place}第 ${rowNo} 行：${message}` });
  });
  const more = rows.REFUSED - shown.length;
  if (more > 0)
    lines.push(
      say({
        en: `${more} more. Download all refused rows at /console/imports/${id}`,
        zh: `另有 ${more} 行。可在 /console/imports/${id} 下载全部被拒绝的行`,
      }),
    );
  const hints = refusals.flatMap(({ code }) => OPTIONS_FOR_CODES[code] ?? []);
  return [...lines, ...hints.map((hint) => say(hint))];
}

const NOTHING = { en: 'There is nothing to import.', zh: '没有需要导入的行。' };
const ONLY_ANSWERS = {
  en: 'Nothing was changed. To save the answers, add --yes.',
  zh: '尚未作任何更改。如需保存这些回答，请加 --yes。',
};

export function resultLines(report: ImportReport): string[] {
  const { id, state, refusal, amount, pushId, pushNo, pendingRows } = report;
  const word = say(IMPORT_STATE_WORDS[state]);
  const title = say({ en: `${word} (import ${id}): `, zh: `${word}（导入 ${id}）：` });
  if (refusal !== null) return [title + refusal.message];
  const { CREATED, CHANGED, UNCHANGED, REFUSED } = report.rows;
  const { leftOutRows = 0 } = report;
  const leftOut =
    leftOutRows === 0
      ? { en: '', zh: '' }
      : { en: `, ${leftOutRows} left out`, zh: `，不导入 ${leftOutRows}` };
  const isAsking = report.review.waiting > 0 || report.questions.some(({ answer }) => answer === null);
  const refused =
    isAsking && REFUSED > 0
      ? { en: 'refused or not answered', zh: '拒绝或待回答' }
      : { en: 'refused', zh: '拒绝' };
  const counts = say({
    en: `${CREATED} new, ${CHANGED} changed, ${UNCHANGED - leftOutRows} unchanged, ${REFUSED} ${refused.en}${leftOut.en}`,
    zh: `新建 ${CREATED}，更改 ${CHANGED}，不变 ${UNCHANGED - leftOutRows}，${refused.zh} ${REFUSED}${leftOut.zh}`,
  });
  const money =
    amount === null ? '' : say({ en: `; new and changed: ¥${amount}`, zh: `；新建和更改的金额 ¥${amount}` });
  const lines = [title + counts + money];
  if (pushId !== null)
    lines.push(
      say({ en: `The bills are now push ${pushNo ?? pushId}.`, zh: `账单已成为报送 ${pushNo ?? pushId}。` }),
    );
  if (state === 'DONE' && CREATED + CHANGED > 0 && hasPayees(report))
    lines.push(
      say({
        en: `New accounts count only after another clerk has approved them, at /console/imports/${id}`,
        zh: `新的账户须由另一位财务在 /console/imports/${id} 批准后才生效`,
      }),
    );
  const { waiting, stoppedStations: stopped } = report.review;
  if (waiting > 0)
    lines.push(
      say(
        report.questions.some(({ answer }) => answer === null)
          ? {
              en: `Waiting for an answer: ${waiting}. Run the command again with --answer, or answer at /console/imports/${id}`,
              zh: `${waiting} 项等待回答。请加 --answer 重新运行命令，或在 /console/imports/${id} 回答`,
            }
          : {
              en: `Waiting for a correction: ${waiting}. Import the corrected rows, or decline them at /console/imports/${id}`,
              zh: `${waiting} 项等待更正。请更正后重新导入，或在 /console/imports/${id} 放弃这些行`,
            },
      ),
    );
  if (waiting > 0 && stopped > 0)
    lines.push(
      say({
        en: `Stations that are not paid until then: ${stopped}.`,
        zh: `在此之前，${stopped} 个电站暂停付款。`,
      }),
    );
  if (state === 'CHECKED')
    lines.push(
      pendingRows > 0
        ? say({
            en: 'Nothing was changed. To import the rows, add --yes.',
            zh: '尚未作任何更改。如需导入，请加 --yes。',
          })
        : say(report.review.hasNewAnswers ? ONLY_ANSWERS : NOTHING),
    );
  if (isBrokenOff({ state }))
    lines.push(
      say({
        en: `${pendingRows} rows are not imported yet. An operator can resume the task: rooftally tasks list`,
        zh: `还有 ${pendingRows} 行未导入。运维人员可恢复该任务：rooftally tasks list`,
      }),
    );
  return lines;
}

function hasPayees({ kind, columns }: ImportReport): boolean {
  const hasNumbers = columns.some(({ name, samples }) => name === 'accountNo' && samples.length > 0);
  return hasNumbers && ['payees', 'stations', 'paying-accounts'].includes(kind ?? '');
}
