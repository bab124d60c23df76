/**
 * Finds the doubts of a file's rows, and applies a person's answers (IMP-7). The kind gets a table without the rows that
 * are left out or refused with a question. Their receipts are put back between the kind's verdicts.
 */

import {
  type AnsweredDoubt,
  doubtsOfStrike,
  findAnswer,
  leftOutNote,
  refusalOfDoubts,
} from '../../domain/imports/doubt.ts';
import type { Continuation } from '../../domain/imports/import.ts';
import { stopsPayment } from '../../domain/imports/open-questions.ts';
import { joinSentences } from '../../domain/text.ts';
import { isFinalRefusal, RefusedError } from '../../errors/errors.ts';
import type { FileTable, Table, TableRow } from '../../files/table.ts';
import type { Store } from '../../store/store.ts';
import { AskedQuestions } from './asked-questions.ts';
import type {
  CheckedRow,
  DoubtedRow,
  DoubtFinder,
  ImportContext,
  ImportKind,
  PlacedDoubt,
  RowVerdict,
} from './import-kind.ts';
import { likelyCellsOf } from './review/roof-questions.ts';
import { rowKeyOf } from './review/waiting-rows.ts';

type Checked = CheckedRow<string, unknown>;
/** By the position of the row in the table. */
type Doubts = ReadonlyMap<number, readonly AnsweredDoubt[]>;

const RECEIPTS_AT_ONCE = 500;

export async function findDoubts(
  store: Store,
  kind: ImportKind,
  context: ImportContext,
  table: FileTable,
): Promise<DoubtedTable> {
  const finders = await Promise.all(
    [unclearHeadings, ...(kind.doubts ?? [])].map((open) =>
      open(store, context.partnerOrgId, table, context.statements.answers),
    ),
  );
  const asked = new AskedQuestions(store, context);
  const isWanted = await selectRows(table, context.continues);
  const doubts = new Map<number, AnsweredDoubt[]>();
  let position = 0;
  for await (const rows of table.rows()) {
    const found = await asked.answer(rows.map(doubtsOfStrike));
    // Shifted cells say nothing, and may have an account number in any column (SEC-2).
    const counts = rows.map((row) => isWanted(row) && row.faults.every(({ column }) => column !== null));
    for (const find of finders) {
      const raised = await find(rows.map((row, at) => withAnswers(row, found[at])));
      const answered = await asked.answer(raised.map((own, at) => (counts[at] ? own : [])));
      for (const [at, own] of answered.entries()) found[at]!.push(...own);
    }
    for (const [at, own] of found.entries()) {
      const row = rows[at]!;
      if (!isWanted(row)) doubts.set(position + at, [HANDLED_BEFORE]);
      else if (own.length > 0) {
        const skipped = own.find(isSkipped);
        const deciding =
          skipped === undefined
            ? own
            : [skipped, ...own.filter((one) => one.isAskedIfLeftOut && one !== skipped)];
        doubts.set(position + at, deciding);
        asked.count(deciding, row.rowNo);
      }
    }
    position += rows.length;
  }
  return new DoubtedTable(kind, table, doubts, asked);
}

/** Until a person has said what a heading means, no row can be read with certainty. */
const unclearHeadings: DoubtFinder = async (_store, _partnerOrgId, { layout }, answers) => {
  const open = (layout.questions ?? []).filter(
    (one) => one.isAboutHeading && findAnswer(one, answers) === null,
  );
  const finding = { en: 'The meaning of a column is not clear.', zh: '有一列的含义不明确。' };
  return async (rows) => rows.map(() => open.map((question) => ({ question, finding })));
};

const HANDLED_TEXT = { en: 'The earlier import has handled this row.', zh: '此行已在上一次导入中处理。' };
const HANDLED_BEFORE: AnsweredDoubt = {
  question: { code: 'LEFT_OUT', text: HANDLED_TEXT, options: [] },
  finding: HANDLED_TEXT,
  answer: 'skip',
};

/** A continued import takes all rows of the roofs that wait. Its other rows would overwrite later changes (IMP-33). */
async function selectRows(
  table: Table,
  continues: Continuation | undefined,
): Promise<(row: TableRow) => boolean> {
  if (continues === undefined) return () => true;
  const rowNos = new Set(continues.rowNos);
  const stationNos = new Set<string | null>();
  for await (const rows of table.rows())
    for (const row of rows) if (rowNos.has(row.rowNo)) stationNos.add(rowKeyOf(row));
  return (row) => stationNos.has(rowKeyOf(row));
}

const isSkipped = ({ answer }: AnsweredDoubt) => answer === 'skip';
const isOpen = ({ answer }: AnsweredDoubt) => answer === null;

/** A remark or an exempt question leaves no doubt about which roof the row means, and that it counts. */
const mayBeCompared = (doubts: readonly AnsweredDoubt[]) =>
  doubts.some(isOpen) &&
  !doubts.some((one) => isSkipped(one) || (isOpen(one) && one.item === undefined && stopsPayment(one)));

function withAnswers(row: TableRow, doubts: readonly AnsweredDoubt[] = []): DoubtedRow {
  if (doubts.length === 0) return row;
  let { cells } = row;
  for (const { answer, cellsOf } of doubts) {
    const replaced = cellsOf?.[answer ?? ''];
    if (replaced !== undefined) cells = { ...cells, ...replaced };
  }
  return { ...row, doubts, cells };
}

class DoubtedTable implements AsyncDisposable {
  /** The rows that the kind judges. */
  readonly table: Table;
  /** All rows, with their doubts. */
  readonly wholeTable: Table;
  readonly asked: AskedQuestions;
  readonly #kind: ImportKind;
  readonly #doubts: Doubts;
  readonly #withheld: ReadonlySet<number>;
  readonly #withheldRows: AsyncGenerator<TableRow>;
  #position = 0;

  constructor(kind: ImportKind, whole: FileTable, doubts: Doubts, asked: AskedQuestions) {
    const withheld = new Set<number>();
    for (const [position, own] of doubts) {
      if (own.some(isSkipped) || (kind.unanswered !== 'keep' && own.some(isOpen))) withheld.add(position);
    }
    async function* select(areWithheld?: boolean) {
      let start = 0;
      for await (const rows of whole.rows()) {
        const own = rows.flatMap((row, at) =>
          areWithheld === undefined || withheld.has(start + at) === areWithheld
            ? withAnswers(row, doubts.get(start + at))
            : [],
        );
        start += rows.length;
        if (own.length > 0) yield own;
      }
    }
    async function* withheldRows() {
      for await (const rows of select(true)) yield* rows;
    }
    this.table =
      doubts.size === 0
        ? whole
        : { ...whole, rowCount: whole.rowCount - withheld.size, rows: () => select(false) };
    this.wholeTable = { ...whole, rows: () => select() };
    this.asked = asked;
    this.#kind = kind;
    this.#doubts = doubts;
    this.#withheld = withheld;
    this.#withheldRows = withheldRows();
  }

  /** Yields a verdict for every row of the file. @throws RefusedError */
  async *check(store: Store, context: ImportContext): AsyncGenerator<Checked[]> {
    const open =
      this.#kind.unanswered === 'refuse-file' ? [...this.#doubts.values()].flat().find(isOpen) : undefined;
    if (open !== undefined)
      throw new RefusedError('invalid', open.refusalCode ?? open.question.code, open.question.text);
    if (this.table.rowCount === 0 && this.#withheld.size > 0) {
      yield* this.complete([]);
      // A roof that is missing from the file may still wait for its answer.
      if (context.continues === undefined) return;
    }
    for await (const checked of this.#kind.check(store, context, this.table)) yield* this.complete(checked);
  }

  get hasDoubts(): boolean {
    return this.#doubts.size > 0;
  }

  /**
   * Lets the kind compare the rows that wait for a remark or an exempt question with the books, and drops their verdicts.
   * So an unknown column does not hide the end of a lease, and all questions come in one round (IMP-65).
   */
  async compareWaitingRows(store: Store, context: ImportContext): Promise<void> {
    const whole = this.wholeTable;
    const rowCount = [...this.#doubts.values()].filter(mayBeCompared).length;
    if (rowCount === 0) return;
    async function* select(which: 'compared' | 'all') {
      for await (const all of whole.rows() as AsyncIterable<readonly DoubtedRow[]>) {
        const own = all.flatMap((row) => {
          if (mayBeCompared(row.doubts ?? [])) return { ...row, cells: likelyCellsOf(row), doubts: [] };
          return which === 'all' ? row : [];
        });
        if (own.length > 0) yield own;
      }
    }
    const table = { ...whole, rowCount, rows: () => select('compared') };
    const wholeTable = { ...whole, rows: () => select('all') };
    const ask = async (doubts: readonly PlacedDoubt[]) => {
      const stopping = doubts.filter((one) => one.difference?.stationId != null && stopsPayment(one));
      const answers = new Map((await this.asked.ask(stopping)).map((one, at) => [stopping[at], one]));
      return doubts.map((one) => answers.get(one) ?? { ...one, answer: null });
    };
    try {
      for await (const _ of this.#kind.check(store, { ...context, ask, show: () => {}, wholeTable }, table));
    } catch (error) {
      // The check of these rows says so once their questions are answered.
      if (!isFinalRefusal(error)) throw error;
    }
  }

  /** Takes the kind's next verdicts, and adds those of the withheld rows before, between and after them. */
  async *complete(checked: readonly Checked[]): AsyncGenerator<Checked[]> {
    const group: Checked[] = [];
    for (let next = 0; next < checked.length || this.#withheld.has(this.#position); this.#position++) {
      const one = this.#withheld.has(this.#position) ? await this.#nextWithheld() : checked[next++]!;
      if (one.question !== undefined) this.asked.countQuestion(one.question);
      if (group.push(withWrittenName(one)) === RECEIPTS_AT_ONCE) yield group.splice(0);
    }
    if (group.length > 0) yield group;
  }

  async #nextWithheld(): Promise<Checked> {
    const { value: row } = await this.#withheldRows.next();
    return { row, verdict: verdictOfWithheld(row) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#withheldRows.return(undefined);
  }
}

function verdictOfWithheld({ cells, faults, doubts = [] }: DoubtedRow): RowVerdict<never> {
  if (doubts[0] === HANDLED_BEFORE)
    return { outcome: 'UNCHANGED', note: { code: 'LEFT_OUT', message: HANDLED_TEXT } };
  const refusal = refusalOfDoubts(doubts);
  if (refusal === null) return { outcome: 'UNCHANGED', note: leftOutNote(doubts[0]!) };
  const message = joinSentences([...faults, refusal].map((one) => one.message));
  return { outcome: 'REFUSED', refusal: { ...refusal, message }, amount: cells.rent ?? null };
}

/** With our name in the receipt, a shifted row would look right (IMP-10). */
function withWrittenName(checked: Checked): Checked {
  const { row, verdict } = checked;
  const { householdName } = row.cells;
  if (householdName == null || verdict.found?.householdName === undefined) return checked;
  return { ...checked, verdict: { ...verdict, found: { ...verdict.found, householdName } } };
}
