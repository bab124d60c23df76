/**
 * Asks about the rows that may not count as they stand, such as a row that is struck through (IMP-7). The kind judges
 * only the rows that are ready. The receipts of the others are put back between its verdicts.
 */
import type { AnsweredDoubt, Doubt } from '../../domain/imports/doubt.ts';
import { doubtsOfStrike, findAnswer, leftOutNote, refusalOfDoubts } from '../../domain/imports/doubt.ts';
import type { Continuation } from '../../domain/imports/import.ts';
import type { Answers } from '../../domain/imports/question.ts';
import { joinSentences } from '../../domain/text.ts';
import type { Table, TableLayout, TableRow } from '../../files/table.ts';
import type { CheckContext, CheckedRow, RowPlace, RowVerdict } from './import-kind.ts';
import { rowKeyOf } from './import-kind.ts';

export type DoubtedRow<Name extends string = string> = TableRow<Name> & {
  readonly doubts?: readonly AnsweredDoubt[];
};

/** Gets the groups of a file's rows in their order, with the doubts so far. It gives the doubts of each row, or an empty list. */
export type FindDoubts<Row = DoubtedRow> = (rows: readonly Row[]) => Promise<Doubt[][]>;

export interface Rows<Row> {
  readonly rowCount: number;
  rows(): AsyncIterable<readonly Row[]>;
}

export interface ScreenOptions<Row> {
  /** The kind gets the rows with an unanswered question too, because it must keep them for a person. */
  readonly keepsUnanswered?: boolean;
  readonly placeOf?: (row: Row) => RowPlace;
}

type Checked = CheckedRow<string, unknown>;
type Doubts = readonly AnsweredDoubt[];

const RECEIPTS_AT_ONCE = 500;

export async function screenRows<Row extends DoubtedRow>(
  context: CheckContext,
  table: Rows<Row> & Pick<Table, 'layout'>,
  finders: readonly FindDoubts<Row>[],
  { keepsUnanswered = false, placeOf = (row) => row }: ScreenOptions<Row> = {},
): Promise<ScreenedRows<Row>> {
  const isWanted = await selectRows(table, context.continues);
  const ofHeadings = doubtsOfHeadings(table.layout, context.statements.answers);
  const doubts = new Map<number, Doubts>();
  let start = 0;
  for await (const rows of table.rows()) {
    const found = await answerEach(context, rows.map(doubtsOfStrike));
    // Shifted cells say nothing, and may have an account number in any column (SEC-2).
    const counts = rows.map((row) => isWanted(row) && row.faults.every(({ column }) => column !== null));
    for (const find of [async () => rows.map(() => ofHeadings), ...finders]) {
      const raised = await find(rows.map((row, at) => withDoubts(row, found[at])));
      const answered = await answerEach(
        context,
        raised.map((own, at) => (counts[at] ? own : [])),
      );
      for (const [at, own] of answered.entries()) found[at]!.push(...own);
    }
    const asked = rows.flatMap((row, at) => {
      const own = isWanted(row) ? decidingAmong(found[at]!) : [HANDLED_BEFORE];
      if (own.length > 0) doubts.set(start + at, own);
      if (own.length === 0 || own[0] === HANDLED_BEFORE) return [];
      const about = { ...placeOf(withDoubts(row, own)), values: row.cells };
      return own.map((one) => ({ ...one, about }));
    });
    await context.ask(asked);
    start += rows.length;
  }
  return new ScreenedRows(
    table,
    doubts,
    (own) => own.some(isSkipped) || (!keepsUnanswered && own.some(isOpen)),
  );
}

async function answerEach(
  context: CheckContext,
  rows: readonly (readonly Doubt[])[],
): Promise<AnsweredDoubt[][]> {
  const answered = (await context.findAnswers(rows.flat())).values();
  return rows.map((own) => own.map(() => answered.next().value!));
}

/** A row that an answer leaves out raises no other question. */
function decidingAmong(doubts: Doubts): Doubts {
  const skipped = doubts.find(isSkipped);
  return skipped === undefined
    ? doubts
    : [skipped, ...doubts.filter((one) => one.isAskedIfLeftOut && one !== skipped)];
}

/** Until a person has said what a heading means, no row can be read with certainty. */
function doubtsOfHeadings({ questions = [] }: TableLayout, answers: Answers | undefined): Doubt[] {
  const finding = { en: 'The meaning of a column is not clear.', zh: '有一列的含义不明确。' };
  return questions.flatMap((question) =>
    question.isAboutHeading && findAnswer(question, answers) === null ? { question, finding } : [],
  );
}

const HANDLED_TEXT = { en: 'The earlier import has handled this row.', zh: '此行已在上一次导入中处理。' };
const HANDLED_BEFORE: AnsweredDoubt = {
  question: { code: 'LEFT_OUT', text: HANDLED_TEXT, options: [] },
  finding: HANDLED_TEXT,
  answer: 'skip',
};

/** A continued import takes all rows of the roofs that wait. Its other rows would overwrite later changes (IMP-33). */
async function selectRows(
  table: Rows<TableRow>,
  continues: Continuation | undefined,
): Promise<(row: TableRow) => boolean> {
  if (continues === undefined) return () => true;
  const rowNos = new Set(continues.rowNos);
  const keys = new Set<string | null>();
  for await (const rows of table.rows())
    for (const { rowNo, cells } of rows) if (rowNos.has(rowNo)) keys.add(rowKeyOf(cells));
  return ({ cells }) => keys.has(rowKeyOf(cells));
}

export const isSkipped = ({ answer }: AnsweredDoubt): boolean => answer === 'skip';
export const isOpen = ({ answer }: AnsweredDoubt): boolean => answer === null;

function withDoubts<Row extends DoubtedRow>(row: Row, doubts: Doubts = []): Row {
  if (doubts.length === 0) return row;
  const words = doubts
    .map(({ answer, cellsOf }) => cellsOf?.[answer ?? ''])
    .filter((cells) => cells !== undefined);
  return { ...row, doubts, cells: words.length === 0 ? row.cells : Object.assign({}, row.cells, ...words) };
}

export class ScreenedRows<Row extends DoubtedRow> {
  /** The rows that the kind judges. */
  readonly ready: Rows<Row>;
  /** By the position of the row in the table. Rows without a doubt have no entry. */
  readonly doubts: ReadonlyMap<number, Doubts>;
  readonly #table: Rows<Row>;
  readonly #isWithheld: (doubts: Doubts) => boolean;
  readonly #withheld: AsyncGenerator<Row>;
  #position = 0;

  constructor(
    table: Rows<Row>,
    doubts: ReadonlyMap<number, Doubts>,
    isWithheld: (doubts: Doubts) => boolean,
  ) {
    this.#table = table;
    this.doubts = doubts;
    this.#isWithheld = isWithheld;
    this.ready = doubts.size === 0 ? table : this.select((own) => !isWithheld(own));
    const withheld = this.select(isWithheld);
    this.#withheld = (async function* () {
      for await (const rows of withheld.rows()) yield* rows;
    })();
  }

  /** Every row is left out, or waits for an answer. */
  get isAllWithheld(): boolean {
    return this.ready.rowCount === 0 && this.#table.rowCount > 0;
  }

  select(isMeant: (doubts: Doubts) => boolean): Rows<Row> {
    const [table, doubts] = [this.#table, this.doubts];
    const rowCount =
      [...doubts.values()].filter(isMeant).length + (isMeant([]) ? table.rowCount - doubts.size : 0);
    async function* rows() {
      let start = 0;
      for await (const group of rowCount === 0 ? [] : table.rows()) {
        const own = group.flatMap((row, at) => {
          const ofRow = doubts.get(start + at) ?? [];
          return isMeant(ofRow) ? [withDoubts(row, ofRow)] : [];
        });
        start += group.length;
        if (own.length > 0) yield own;
      }
    }
    return { rowCount, rows };
  }

  /** Takes the kind's next verdicts, and adds those of the withheld rows before, between and after them. */
  async *complete<Request>(
    checked: readonly CheckedRow<string, Request>[],
  ): AsyncGenerator<CheckedRow<string, Request>[]> {
    const isWithheld = () => this.#isWithheld(this.doubts.get(this.#position) ?? []);
    const group: CheckedRow<string, Request>[] = [];
    for (let next = 0; next < checked.length || isWithheld(); this.#position++) {
      const row = isWithheld() ? (await this.#withheld.next()).value : undefined;
      const one = row === undefined ? checked[next++]! : { row, verdict: verdictOfWithheld(row) };
      if (group.push(withWrittenName(one)) === RECEIPTS_AT_ONCE) yield group.splice(0);
    }
    if (group.length > 0) yield group;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#withheld.return(undefined);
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
function withWrittenName<One extends Checked>(checked: One): One {
  const { row, verdict } = checked;
  const { householdName } = row.cells;
  if (householdName == null || verdict.found?.householdName === undefined) return checked;
  return { ...checked, verdict: { ...verdict, found: { ...verdict.found, householdName } } };
}
