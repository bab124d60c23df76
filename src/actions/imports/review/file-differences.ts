/** Finds the answers to the differences of one check, and collects them for the table of changes (IMP-29). */

import { createHmac } from 'node:crypto';
import {
  ABSENT_ROW_NO,
  choiceText,
  type Difference,
  effectOfChoice,
  OUT_OF_DATE,
  readChoice,
} from '../../../domain/imports/difference.ts';
import type { AnsweredDoubt, AskedQuestion, Doubt } from '../../../domain/imports/doubt.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { itemCodeOf } from '../../../domain/imports/question-items.ts';
import { maskCardNumbers, maskPersonalNumbers } from '../../../domain/masked.ts';
import { amount, moneyText } from '../../../domain/money.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import { sameText, type Text } from '../../../domain/text.ts';
import { listOutdatedDigests, type StoredDifference } from '../../../store/imports/differences.ts';
import { firstKeyOf } from '../../../store/secret-box.ts';
import type { Store } from '../../../store/store.ts';
import type { ImportContext } from '../import-kind.ts';

const STATION_NO_LENGTH_MAX = 64;

/** It gets its line's number when it is stored. */
export type NewDifference = Omit<StoredDifference, 'lineNo'>;

export const storedStationNo = (stationNo: string): string =>
  stationNo.slice(0, STATION_NO_LENGTH_MAX).toWellFormed();

export class FileDifferences {
  readonly #store: Store;
  readonly #context: ImportContext;
  readonly #outdated = new Set<string>();
  readonly #codes = new Set<string>();
  readonly #subjects = new Set<string>();
  readonly #valueDigests = new Set<string | null>();
  readonly #questions = new Map<string, AskedQuestion>();
  /** The differences that are not stored yet. The caller removes those that it stores. */
  readonly unsaved: NewDifference[] = [];

  constructor(store: Store, context: ImportContext) {
    this.#store = store;
    this.#context = context;
  }

  get questions(): AskedQuestion[] {
    return [...this.#questions.values()];
  }

  /** Whether the file differs in this field of this roof. */
  has(subject: Subject): boolean {
    return [subject, { ...subject, platformStationId: null }].some((one) => this.#subjects.has(keyOf(one)));
  }

  /** Whether the file differs with the same value, in the same field of the same roof. */
  hasValue(valueDigest: string | null): boolean {
    return this.#valueDigests.has(valueDigest);
  }

  /** Whether the file has the same value, which a confirmed import has called out of date. */
  isKnownOutdated(valueDigest: string | null): boolean {
    return valueDigest !== null && this.#outdated.has(valueDigest);
  }

  /** Reads the remembered answers. Call it before `answer`. */
  async recall(differences: readonly Difference[]): Promise<void> {
    const fields = differences.map(({ field }) => field);
    const stationIds = differences.flatMap(({ stationId }) => stationId ?? []);
    for (const digest of await listOutdatedDigests(this.#store, fields, stationIds))
      this.#outdated.add(digest);
  }

  answer(doubt: Doubt, difference: Difference): AnsweredDoubt {
    return { ...doubt, answer: null, ...this.#decide(doubt.question, difference).choice };
  }

  /** A difference that several rows of a roof share is listed once. */
  add({ question, finding }: Doubt, difference: Difference, rowNo: number | null): void {
    const { code, valueDigest, choice, isRemembered } = this.#decide(question, difference);
    if (this.#codes.has(code)) return;
    this.#codes.add(code);
    const { stationId, stationNo, householdName, field, before, after, options = {} } = difference;
    const effect = effectOfChoice(difference, choice);
    // People type card and ID numbers into any cell, and phone numbers beside a name (SEC-2).
    const mask = field === 'householdName' ? maskPersonalNumbers : maskCardNumbers;
    const line = {
      code,
      question: question.code,
      rowNo: rowNo ?? ABSENT_ROW_NO,
      platformStationId: stationId,
      stationNo: storedStationNo(stationNo),
      field,
      valueDigest,
      shown: {
        householdName: householdName && maskCardNumbers(householdName),
        before: before === null ? null : masked(before, mask),
        after: after === null ? null : masked(after, mask),
        finding: masked(finding, mask),
        effect,
        options,
      },
      answer: choice && choiceText(choice),
      isRemembered: Number(isRemembered),
    };
    this.unsaved.push(line);
    this.#subjects.add(keyOf(line));
    this.#valueDigests.add(valueDigest);
    const { rows = 0, openRows = 0, differences: sums } = this.#questions.get(question.code) ?? {};
    const total = sums?.effect ?? null;
    this.#questions.set(question.code, {
      ...question,
      rows: rows + 1,
      openRows: openRows + Number(choice === null),
      differences: {
        remembered: (sums?.remembered ?? 0) + line.isRemembered,
        effect: effect === null || isRemembered ? total : moneyText(amount(total).plus(effect)),
      },
    });
  }

  /** The row's own answer comes first, then a remembered one, and then the answer to the whole question. */
  #decide(question: Question, difference: Difference) {
    const { fileDigest, statements } = this.#context;
    // Such an answer may be given before the station has an id.
    const valueDigest = this.#digestOf(
      question.isRemembered ? { ...difference, stationId: null } : difference,
    );
    // With both values in the code, an answer cannot pass to another row or value in a later check.
    const identity = JSON.stringify([fileDigest, question.code, difference.before, valueDigest]);
    const code = `ROW_${sha256Hex(identity).slice(0, 20).toUpperCase()}`;
    const read = (text: string | undefined) => readChoice(question, text, difference.options);
    const own = read(statements.answers?.[code]);
    const earlier = this.#outdated.has(valueDigest)
      ? OUT_OF_DATE.value
      : statements.answers?.[itemCodeOf(valueDigest)];
    const remembered = own === null ? read(earlier) : null;
    const ofAll = question.isRowByRow ? null : read(statements.answers?.[question.code]);
    return { code, valueDigest, choice: own ?? remembered ?? ofAll, isRemembered: remembered !== null };
  }

  #digestOf({ stationId, stationNo, field, after, exactValue }: Difference): string {
    const value = JSON.stringify(['difference', stationId ?? stationNo, field, after, exactValue]);
    if (exactValue === undefined) return sha256Hex(value);
    return createHmac('sha256', firstKeyOf(this.#store.secretKeys).key).update(value).digest('hex');
  }
}

type Subject = Pick<StoredDifference, 'platformStationId' | 'stationNo' | 'field'>;

function keyOf({ platformStationId, stationNo, field }: Subject): string {
  return `${field} ${platformStationId ?? `no. ${stationNo}`}`;
}

function masked(value: Text | string, mask: (text: string) => string): Text {
  const { en, zh } = typeof value === 'string' ? sameText(value) : value;
  return { en: mask(en), zh: mask(zh) };
}
