/**
 * Stores the rows and questions of a check with their roofs, so that they stop payment from the check on (IMP-65), and
 * the answers about texts, which the end of the import remembers (IMP-66).
 */

import { createHmac } from 'node:crypto';
import {
  ABSENT_ROW_NO,
  ANSWERED_TEXT,
  MISSING_ROOF,
  NOTHING_ASKED,
  shownFinding,
  WHOLE_ROW,
} from '../../../domain/imports/difference.ts';
import type { AnsweredDoubt } from '../../../domain/imports/doubt.ts';
import {
  changesPayment,
  ROW_CHANGES,
  ROW_REFUSED,
  STOPPING_ANSWERS,
} from '../../../domain/imports/open-questions.ts';
import { maskCardNumbers } from '../../../domain/masked.ts';
import type { Text } from '../../../domain/text.ts';
import { joinSentences } from '../../../domain/text.ts';
import type { Db } from '../../../store/db.ts';
import { insertDifferences, type StoredDifference } from '../../../store/imports/differences.ts';
import type { NewImportRow } from '../../../store/imports/import-rows.ts';
import type { StoredImport } from '../../../store/imports/imports.ts';
import { firstKeyOf } from '../../../store/secret-box.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { listOtherRoofsOfOwners } from '../../household-events/other-roofs.ts';
import { findStationIds } from '../../stations/find-named.ts';
import type { AskedDoubt } from '../asked-questions.ts';
import type { CheckedRow, RowNames, RowPlace } from '../import-kind.ts';
import { rowKeyOf } from '../import-kind.ts';
import { contextOf } from '../import-table.ts';
import { type NewDifference, storedStationNo } from './file-differences.ts';
import { findRoofsOfLines, findRoofsOfRows } from './roofs-of-rows.ts';
import { warningOfOtherRoofs, warningOfStops } from './stop-warnings.ts';

const CHANGES_PAYMENT: Text = {
  en: 'The file changes this household’s owner, card, company or rent, and is not imported yet.',
  zh: '文件中该户的户主、银行卡、项目公司或租金有变动，尚未确认导入。',
};

type Place = Pick<
  NewDifference,
  'code' | 'rowNo' | 'platformStationId' | 'stationNo' | 'isRemembered' | 'valueDigest'
>;

export class RoofQuestions {
  readonly #stored: StoredImport;
  #lineNo: number;
  readonly #textDigests = new Set<string>();
  readonly #toStop = new Set<string>();
  readonly #otherRoofNos = new Set<string>();
  /** By roof and row: whether one of its lines has no answer, so that the import's end leaves it waiting. */
  readonly #isOpen = new Map<string, boolean>();
  readonly #rowKeys = new Set<string>();
  /** By the key of a row: the sentences of its doubts, answered or not, and of its refusal. */
  readonly #sentences = new Map<string, Set<string>>();
  readonly #rowDigests = new Set<string | null>();
  readonly #questionsOfFile = new Set<string>();

  /** @param afterLineNo the import's last line from earlier checks */
  constructor(stored: StoredImport, afterLineNo: number) {
    this.#stored = stored;
    this.#lineNo = afterLineNo;
  }

  get warnings(): Text[] {
    return [
      ...(this.#otherRoofNos.size === 0 ? [] : [warningOfOtherRoofs([...this.#otherRoofNos])]),
      ...(this.#toStop.size === 0 ? [] : [warningOfStops([...this.#toStop])]),
    ];
  }

  /** Whether a row waits only for the start, which may then have nothing else to do. */
  get awaitsStart(): boolean {
    return this.#isOpen.values().some((isOpen) => !isOpen);
  }

  /** Whether a row with this key stops its roof. */
  has(rowKey: string): boolean {
    return this.#rowKeys.has(rowKey);
  }

  /** Whether this file says everything about its row that an earlier upload's line has said. */
  repeats(earlier: Pick<NewDifference, 'stationNo' | 'question' | 'shown' | 'valueDigest'>): boolean {
    const { stationNo, question, shown, valueDigest } = earlier;
    // A row that waits for an answer may also have a new card or end, of which its line says nothing.
    if (valueDigest !== null && !this.#rowDigests.has(valueDigest)) return false;
    if (question === ROW_CHANGES) return this.has(stationNo);
    if (this.#questionsOfFile.has(question)) return true;
    const sentences = [...(this.#sentences.get(stationNo) ?? [])].sort((a, b) => b.length - a.length);
    const rest = sentences.reduce((text, one) => text?.replaceAll(one, ''), shown?.finding.en);
    return rest?.trim() === '';
  }

  #note(rowKey: string, ...texts: readonly Text[]): void {
    const sentences = this.#sentences.getOrInsertComputed(rowKey, () => new Set());
    for (const { en } of texts) sentences.add(maskCardNumbers(en));
  }

  /** The lines for the doubts that are no differences. A remark also counts for its owner's other roofs. */
  async linesOfDoubts(db: Store, asked: readonly AskedDoubt[]): Promise<NewDifference[]> {
    const places = new Set(asked.flatMap(({ about }) => (typeof about === 'object' ? about : [])));
    const digests = new Map([...places].map((row) => [row, digestOf(db, row)]));
    for (const digest of digests.values()) this.#rowDigests.add(digest);
    for (const { about, question, finding } of asked)
      if (typeof about === 'object') this.#note(keyOfRow(about.cells), finding, question.text);
      else if (about === 'file') this.#questionsOfFile.add(question.code);
    const stored = asked.filter((one) => typeof one.about === 'object' && waits(one));
    const rows = [...Map.groupBy(stored, ({ about }) => about as RowPlace)];
    const names = rows.map(([{ cells, likely = cells }]) => likely);
    const ids = await findStationIds(db, contextOf(this.#stored).partnerOrgId, names);
    const otherRoofs = await listOtherRoofsOfOwners(
      db,
      rows.flatMap(([, doubts], at) => (doubts.some(isRemark) && ids[at]) || []),
    );
    return rows.flatMap(([row, doubts], at) => {
      const place = { ...placeOf(row.rowNo, row.cells, ids[at]!), valueDigest: digests.get(row)! };
      const remarks = doubts.filter(isRemark).map((one) => ofOtherRoof(one, place.stationNo));
      const others = otherRoofs.get(ids[at] ?? '') ?? [];
      for (const { otherNo } of others) this.#otherRoofNos.add(otherNo);
      if (others.length > 0) this.#note(place.stationNo, alsoOwns(place.stationNo));
      return [
        ...this.#linesOfRoof(place, place.stationNo, doubts),
        ...others.flatMap(({ otherId, otherNo }) =>
          this.#linesOfRoof({ ...place, platformStationId: otherId }, otherNo, remarks),
        ),
      ];
    });
  }

  #linesOfRoof(place: Place, stationNo: string, doubts: readonly AnsweredDoubt[]): NewDifference[] {
    const waiting = place.platformStationId === null ? [] : doubts;
    return [
      ...[...Map.groupBy(waiting, ({ question }) => question.code)].map(([question, own]) =>
        this.#lineOfRow(
          place,
          question,
          own,
          own.some(({ answer }) => answer === null) ? null : own[0]!.answer,
        ),
      ),
      ...doubts.filter(hasNewAnswer).flatMap((one) => this.#lineOfText(place, stationNo, one)),
    ];
  }

  /** The lines for the rows that are refused or would change a payment, unless their doubts have stopped their roofs. */
  async linesOfVerdicts(
    db: Db,
    checked: readonly CheckedRow<string, unknown>[],
    receipts: readonly NewImportRow[],
  ): Promise<NewDifference[]> {
    const rows = checked.flatMap(({ row }, at) => {
      const receipt = receipts[at]!;
      const stops = receipt.outcome === 'REFUSED' || changesPayment(receipt.changes);
      return stops && row.rowNo !== ABSENT_ROW_NO ? { ...row, receipt } : [];
    });
    const ids = await findRoofsOfRows(
      db,
      this.#stored,
      rows.map(({ cells, receipt }) => ({ cells, outcome: receipt.outcome })),
    );
    return rows.flatMap(({ rowNo, receipt: { cells, outcome, refusal } }, at) =>
      ids[at]!.flatMap((id) => {
        const place = placeOf(rowNo, cells, id);
        const isOpen = this.#isOpen.get(keyOf(place));
        if (outcome === 'REFUSED')
          return isOpen ? [] : this.#lineOfRow(place, ROW_REFUSED, [{ finding: refusal!.message }], null);
        return isOpen !== undefined
          ? []
          : this.#lineOfRow(place, ROW_CHANGES, [{ finding: CHANGES_PAYMENT }], NOTHING_ASKED);
      }),
    );
  }

  #lineOfRow(place: Place, question: string, found: Findings, answer: string | null): NewDifference {
    this.#isOpen.set(keyOf(place), answer === null || this.#isOpen.get(keyOf(place)) === true);
    this.#rowKeys.add(place.stationNo);
    this.#note(place.stationNo, ...found.map(({ finding }) => finding));
    return { ...place, question, field: WHOLE_ROW, shown: shownOf(found), answer };
  }

  #lineOfText(place: Place, stationNo: string, one: AnsweredDoubt): NewDifference[] {
    const { question, textDigest, answer } = one;
    // A new roof whose row is left out has no payments to stop.
    const exists = place.platformStationId !== null || answer !== 'skip';
    const stops = exists && isRemark(one) && STOPPING_ANSWERS.includes(answer!);
    const key = stops ? `${textDigest} ${stationNo}` : textDigest!;
    if (this.#textDigests.has(key)) return [];
    this.#textDigests.add(key);
    if (stops) this.#toStop.add(stationNo);
    const shown = stops ? shownOf([one]) : null;
    // An answer about a column is remembered even if the first row with this word is refused.
    const rowNo = isRemark(one) ? place.rowNo : ABSENT_ROW_NO;
    return [
      {
        ...place,
        rowNo,
        question: question.code,
        field: ANSWERED_TEXT,
        valueDigest: textDigest!,
        shown,
        answer,
      },
    ];
  }

  /** Some questions are asked before the row's station is known, so it is looked up here. */
  async save(tx: Transaction, lines: readonly NewDifference[]): Promise<void> {
    const mayStop = lines.filter(({ field }) => field !== ANSWERED_TEXT && field !== MISSING_ROOF);
    const unbound = mayStop.filter(({ platformStationId }) => platformStationId === null);
    const ids = await findRoofsOfLines(tx, this.#stored, unbound);
    const found = new Map(unbound.map((line, at) => [line, ids[at]!]));
    const idOf = (line: NewDifference) => line.platformStationId ?? found.get(line) ?? null;
    await lockGuards(
      tx,
      mayStop.flatMap((line) => (idOf(line) === null ? [] : { key: platformStationGuard(idOf(line)!) })),
    );
    await insertDifferences(
      tx,
      this.#stored.id,
      lines.map((line) => ({ ...line, platformStationId: idOf(line), lineNo: ++this.#lineNo })),
    );
  }
}

function placeOf(rowNo: number, cells: RowNames, platformStationId: string | null): Place {
  return {
    code: null,
    rowNo,
    platformStationId,
    stationNo: keyOfRow(cells),
    isRemembered: 0,
    valueDigest: null,
  };
}

/** With a key, because a row has card and ID numbers. */
function digestOf({ secretKeys }: Store, { values }: RowPlace): string | null {
  if (values === undefined) return null;
  const filled = Object.entries(values).filter(([, value]) => value !== null);
  return createHmac('sha256', firstKeyOf(secretKeys).key).update(JSON.stringify(filled.sort())).digest('hex');
}

const keyOfRow = (cells: RowNames): string => storedStationNo(rowKeyOf(cells) ?? '');

const keyOf = ({ platformStationId, rowNo, stationNo }: Place): string =>
  `${platformStationId} ${rowNo} ${stationNo}`;

const isRemark = ({ item }: AnsweredDoubt): boolean => item?.households !== undefined;

const alsoOwns = (stationNo: string): Text => ({
  en: `The owner also has the roof ${stationNo}.`,
  zh: `该户主还有电站 ${stationNo}。`,
});

function ofOtherRoof(one: AnsweredDoubt, stationNo: string): AnsweredDoubt {
  return { ...one, finding: joinSentences([alsoOwns(stationNo), one.finding]) };
}

/** An answer about a text, or one that leaves the row out, counts once it is imported. */
function waits(one: AnsweredDoubt): boolean {
  const { difference, answer, item } = one;
  return !difference && (answer === null || hasNewAnswer(one) || (answer === 'skip' && !item?.remembered));
}

function hasNewAnswer({ textDigest, answer, item }: AnsweredDoubt): boolean {
  return textDigest !== undefined && answer !== null && answer !== item?.remembered;
}

type Findings = readonly { readonly finding: Text }[];

function shownOf(doubts: Findings): StoredDifference['shown'] {
  const { en, zh } = joinSentences(doubts.map(({ finding }) => finding));
  return shownFinding({ en: maskCardNumbers(en), zh: maskCardNumbers(zh) });
}
