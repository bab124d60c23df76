/**
 * Stores the questions of a check with their roofs, so that they stop payment from the check on (IMP-65), and the
 * answers about texts, which the end of the import remembers (IMP-66).
 */

import { ANSWERED_TEXT, shownFinding, WHOLE_ROW } from '../../../domain/imports/difference.ts';
import type { AnsweredDoubt } from '../../../domain/imports/doubt.ts';
import { isExempt, STOPPING_ANSWERS, stopsPayment } from '../../../domain/imports/open-questions.ts';
import { maskCardNumbers } from '../../../domain/masked.ts';
import type { Text } from '../../../domain/text.ts';
import { joinSentences } from '../../../domain/text.ts';
import { quoted } from '../../../files/table-refusals.ts';
import type { Db } from '../../../store/db.ts';
import { insertDifferences, type StoredDifference } from '../../../store/imports/differences.ts';
import type { StoredImport } from '../../../store/imports/imports.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { findStationIds, type NamingCells } from '../../stations/find-named.ts';
import type { AskedDoubt } from '../asked-questions.ts';
import type { RowPlace } from '../import-kind.ts';
import { rowKeyOf } from '../import-kind.ts';
import { contextOf } from '../import-table.ts';
import { type NewDifference, storedStationNo } from './file-differences.ts';

const NAMED_MAX = 8;

/** A line has one number for its station: ours, or in a file that lacks it, the partner's. */
export async function findRoofsOfLines(
  db: Db,
  stored: StoredImport,
  lines: readonly Pick<StoredDifference, 'stationNo'>[],
): Promise<(string | null)[]> {
  const find = (cellsOf: (stationNo: string) => NamingCells) =>
    findStationIds(
      db,
      contextOf(stored).partnerOrgId,
      lines.map(({ stationNo }) => cellsOf(stationNo)),
    );
  const ours = await find((platformStationNo) => ({ platformStationNo }));
  if (stored.kind === 'stations' || !ours.includes(null)) return ours;
  const partners = await find((partnerStationNo) => ({ partnerStationNo }));
  return ours.map((id, at) => id ?? partners[at]!);
}

export class RoofQuestions {
  readonly #stored: StoredImport;
  #lineNo: number;
  readonly #textDigests = new Set<string>();
  readonly #toStop = new Set<string>();

  /** @param afterLineNo the import's last line from earlier checks */
  constructor(stored: StoredImport, afterLineNo: number) {
    this.#stored = stored;
    this.#lineNo = afterLineNo;
  }

  get warnings(): Text[] {
    if (this.#toStop.size === 0) return [];
    const { size } = this.#toStop;
    const { en, zh } = quoted([...this.#toStop].slice(0, NAMED_MAX).map(maskCardNumbers));
    return [
      {
        en: `This import stops the payments of ${en}${size > NAMED_MAX ? ` and more (${size} stations)` : ''}. The rent stays owed. Lift a stop on the household’s page.`,
        zh: `此导入对电站${zh}${size > NAMED_MAX ? `等 ${size} 个` : ''}止付，租金仍照常计入应付。可在农户页面解除止付。`,
      },
    ];
  }

  /** The lines for the doubts that are no differences. */
  async linesOf(db: Db, asked: readonly AskedDoubt[]): Promise<NewDifference[]> {
    const stored = asked.filter((one) => typeof one.about === 'object' && (waits(one) || hasNewAnswer(one)));
    const rows = [...Map.groupBy(stored, ({ about }) => about as RowPlace)];
    const names = rows.map(([{ cells, likely = cells }]) => likely);
    const ids = await findStationIds(db, contextOf(this.#stored).partnerOrgId, names);
    return rows.flatMap(([row, doubts], at) => {
      const place = {
        code: null,
        rowNo: row.rowNo,
        platformStationId: ids[at]!,
        stationNo: storedStationNo(rowKeyOf(row.cells) ?? ''),
        isRemembered: 0,
      };
      const waiting = place.platformStationId === null ? [] : doubts.filter(waits);
      return [
        ...[...Map.groupBy(waiting, ({ question }) => question.code)].map(([question, own]) => ({
          ...place,
          question,
          field: WHOLE_ROW,
          valueDigest: null,
          shown: shownOf(own),
          answer: own.some(({ answer }) => answer === null) ? null : own[0]!.answer,
        })),
        ...doubts.filter(hasNewAnswer).flatMap((one) => this.#lineOfText(place, one)),
      ];
    });
  }

  #lineOfText(place: Omit<NewDifference, keyof ReturnType<typeof textFields>>, one: AnsweredDoubt) {
    if (this.#textDigests.has(one.textDigest!)) return [];
    this.#textDigests.add(one.textDigest!);
    // A new roof whose row is left out has no payments to stop.
    const exists = place.platformStationId !== null || one.answer !== 'skip';
    const stops = exists && one.item?.households !== undefined && STOPPING_ANSWERS.includes(one.answer!);
    if (stops) this.#toStop.add(place.stationNo);
    return [{ ...place, ...textFields(one, stops) }];
  }

  /** Some questions are asked before the row's station is known, so it is looked up here. */
  async save(tx: Transaction, lines: readonly NewDifference[]): Promise<void> {
    const mayStop = lines.filter(({ question, field }) => field !== ANSWERED_TEXT && !isExempt(question));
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

/** An answer about a remark counts once it is confirmed, because only then is the row written or the stop set. */
function waits(one: AnsweredDoubt): boolean {
  return !one.difference && stopsPayment(one) && (one.answer === null || hasNewAnswer(one));
}

function hasNewAnswer({ textDigest, answer, item }: AnsweredDoubt): boolean {
  return textDigest !== undefined && answer !== null && answer !== item?.remembered;
}

function textFields(one: AnsweredDoubt, stops: boolean) {
  const { question, textDigest, answer } = one;
  const shown = stops ? shownOf([one]) : null;
  return { question: question.code, field: ANSWERED_TEXT, valueDigest: textDigest!, shown, answer };
}

function shownOf(doubts: readonly { readonly finding: Text }[]): StoredDifference['shown'] {
  const { en, zh } = joinSentences(doubts.map(({ finding }) => finding));
  return shownFinding({ en: maskCardNumbers(en), zh: maskCardNumbers(zh) });
}
