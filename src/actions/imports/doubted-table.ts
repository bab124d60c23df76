/**
 * Finds the doubts of a file's rows, and applies a person's answers (IMP-7). The kind gets a table without the rows that
 * are left out or refused with a question. Their receipts are put back between the kind's verdicts.
 */
import {
  type AnsweredDoubt,
  type AskedQuestion,
  doubtsOfStrike,
  joinTexts,
  leftOutNote,
  refusalOfDoubts,
} from '../../domain/imports/doubt.ts';
import type { Question } from '../../domain/imports/question.ts';
import type { Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { FileTable, Table, TableRow } from '../../files/table.ts';
import { listedRows } from '../../files/table-refusals.ts';
import type { Store } from '../../store/store.ts';
import { answered } from './answer-doubts.ts';
import type { CheckedRow, DoubtedRow, ImportContext, ImportKind, RowVerdict } from './import-kind.ts';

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
    (kind.doubts ?? []).map((open) => open(store, context.partnerOrgId, table, context.statements.answers)),
  );
  const doubts = new Map<number, AnsweredDoubt[]>();
  let position = 0;
  for await (const rows of table.rows()) {
    const found = rows.map((row) =>
      doubtsOfStrike(row).map((one) => answered(one, context.statements.answers)),
    );
    // Shifted cells say nothing, and may have an account number in any column (SEC-2).
    for (const find of finders)
      for (const [at, own] of (await find(rows.map((row, at) => withAnswers(row, found[at])))).entries())
        if (rows[at]!.faults.every(({ column }) => column !== null))
          found[at]!.push(...own.map((one) => answered(one, context.statements.answers)));
    for (const [at, own] of found.entries()) {
      const skipped = own.find(isSkipped);
      if (own.length > 0) doubts.set(position + at, skipped === undefined ? own : [skipped]);
    }
    position += rows.length;
  }
  return new DoubtedTable(kind, table, doubts);
}

const isSkipped = ({ answer }: AnsweredDoubt) => answer === 'skip';
const isOpen = ({ answer }: AnsweredDoubt) => answer === null;

function withAnswers(row: TableRow, doubts: readonly AnsweredDoubt[] = []): DoubtedRow {
  if (doubts.length === 0) return row;
  const replaced = doubts.map(({ answer, cellsOf }) => cellsOf?.[answer ?? '']);
  return { ...row, doubts, cells: Object.assign({}, row.cells, ...replaced) };
}

class DoubtedTable implements AsyncDisposable {
  /** The rows that the kind judges. */
  readonly table: Table;
  readonly #kind: ImportKind;
  readonly #doubts: Doubts;
  readonly #withheld: ReadonlySet<number>;
  readonly #withheldRows: AsyncGenerator<TableRow>;
  readonly #rowCounts = new Map<Question, number>();
  readonly #passedOver = new Map<Question, { readonly finding: Text; readonly rowNos: number[] }>();
  #position = 0;

  constructor(kind: ImportKind, whole: FileTable, doubts: Doubts) {
    const withheld = new Set<number>();
    for (const [position, own] of doubts) {
      this.#count(own.map(({ question }) => question));
      if (own.some(isSkipped) || (kind.unanswered !== 'keep' && own.some(isOpen))) withheld.add(position);
    }
    async function* select(areWithheld: boolean) {
      let start = 0;
      for await (const rows of whole.rows()) {
        const own = rows.flatMap((row, at) =>
          withheld.has(start + at) === areWithheld ? withAnswers(row, doubts.get(start + at)) : [],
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
    this.#kind = kind;
    this.#doubts = doubts;
    this.#withheld = withheld;
    this.#withheldRows = withheldRows();
  }

  /** The questions of the rows so far. */
  get questions(): AskedQuestion[] {
    return [...this.#rowCounts].map(([question, rows]) => ({ ...question, rows }));
  }

  /** One for each unanswered question whose rows so far are not refused (IMP-28). */
  get warnings(): Text[] {
    return [...this.#passedOver.values()].map(({ finding, rowNos }) => {
      const rows = listedRows(rowNos);
      return {
        en: `Check ${rows.en}, accepted despite an unanswered question. Row ${rowNos[0]}: ${finding.en}`,
        zh: `请核对${rows.zh}：相关问题尚未回答，按照常导入处理。第 ${rowNos[0]} 行：${finding.zh}`,
      };
    });
  }

  /** Yields a verdict for every row of the file. @throws RefusedError */
  async *check(store: Store, context: ImportContext): AsyncGenerator<Checked[]> {
    const open =
      this.#kind.unanswered === 'refuse-file' ? [...this.#doubts.values()].flat().find(isOpen) : undefined;
    if (open !== undefined)
      throw new RefusedError('invalid', open.refusalCode ?? open.question.code, open.question.text);
    if (this.table.rowCount === 0 && this.#withheld.size > 0) return yield* this.complete([]);
    for await (const checked of this.#kind.check(store, context, this.table)) yield* this.complete(checked);
  }

  /** Takes the kind's next verdicts, and adds those of the withheld rows before, between and after them. */
  async *complete(checked: readonly Checked[]): AsyncGenerator<Checked[]> {
    const group: Checked[] = [];
    for (let next = 0; next < checked.length || this.#withheld.has(this.#position); this.#position++) {
      const one = this.#withheld.has(this.#position) ? await this.#nextWithheld() : checked[next++]!;
      if (one.question !== undefined) this.#count([one.question]);
      if (one.verdict.outcome !== 'REFUSED') this.#notePassedOver(one.row);
      if (group.push(withWrittenName(one)) === RECEIPTS_AT_ONCE) yield group.splice(0);
    }
    if (group.length > 0) yield group;
  }

  async #nextWithheld(): Promise<Checked> {
    const { value: row } = await this.#withheldRows.next();
    return { row, verdict: verdictOfWithheld(row) };
  }

  #notePassedOver({ rowNo }: TableRow): void {
    for (const { question, finding, isPassedOver } of this.#doubts.get(this.#position) ?? []) {
      if (!isPassedOver) continue;
      const noted = this.#passedOver.get(question) ?? { finding, rowNos: [] };
      // The months of one row share its number.
      if (noted.rowNos.at(-1) !== rowNo) noted.rowNos.push(rowNo);
      this.#passedOver.set(question, noted);
    }
  }

  #count(questions: readonly Question[]): void {
    for (const one of new Set(questions)) this.#rowCounts.set(one, (this.#rowCounts.get(one) ?? 0) + 1);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#withheldRows.return(undefined);
  }
}

function verdictOfWithheld({ cells, faults, doubts = [] }: DoubtedRow): RowVerdict<never> {
  const refusal = refusalOfDoubts(doubts);
  if (refusal === null) return { outcome: 'UNCHANGED', note: leftOutNote(doubts[0]!) };
  const message = joinTexts([...faults, refusal].map((one) => one.message));
  return { outcome: 'REFUSED', refusal: { ...refusal, message }, amount: cells.rent ?? null };
}

/** With our name in the receipt, a shifted row would look right (IMP-10). */
function withWrittenName(checked: Checked): Checked {
  const { row, verdict } = checked;
  const { householdName } = row.cells;
  if (householdName == null || verdict.found?.householdName === undefined) return checked;
  return { ...checked, verdict: { ...verdict, found: { ...verdict.found, householdName } } };
}
