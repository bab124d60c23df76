/**
 * Masks the private values of an uploaded file (SEC-2). Masking a masked value changes nothing.
 *
 * | cell | masked |
 * |---|---|
 * | of a column of accounts or personal details, or of an unread column | the whole value |
 * | a text of a shifted row, to the right of such a column | the whole value |
 * | any other cell of a shifted row | long numbers |
 * | a place or contract number | card, ID and mobile numbers; in a doubtful or shifted row, the whole value |
 * | in a doubtful row beside personal details: a mobile number, or words under a date or an amount | the whole value |
 * | a text in a file with accounts, or from a bank | long numbers |
 * | any other text | card and ID numbers |
 * | any text in a file about payments | also phone numbers |
 * | a code or number of a doubtful row, in a file with private columns | card and ID numbers; beside accounts, also 15 digits or more |
 */

import {
  hasPhoneNumber,
  maskCardNumbers,
  maskedValue,
  maskLongNumbers,
  maskNumbers,
  maskPersonalNumbers,
  maskPhoneNumbers,
  plainDigits,
} from '../masked.ts';
import { classOfColumn } from './harmless-words.ts';
import type { ShownChanges } from './import.ts';
import { isUnnamed } from './text-marks.ts';

interface KindColumn {
  readonly kind: string;
  readonly isSecret?: boolean;
  readonly isPrivate?: boolean;
  readonly isReadByKind?: boolean;
  readonly quotesAccounts?: boolean;
}

export interface SampledColumn {
  readonly heading: string;
  /** Null: the column is not read. */
  readonly name: string | null;
  readonly samples: readonly string[];
  readonly years?: string;
}

/** `shifted`: the cells are not under their headings. `doubtful`: they may not be, as in any refused row. */
export type RowTrust = 'sound' | 'doubtful' | 'shifted';

/** The parts of a receipt that repeat the file. */
export interface RowTexts {
  readonly cells: Readonly<Record<string, string | null>> | null;
  readonly written: readonly (string | null)[] | null;
  readonly amount: string | null;
  readonly changes: ShownChanges | null;
  readonly message: string | null;
  readonly messageZh: string | null;
}

/** Longer than station numbers and bank codes usually are. */
const ACCOUNT_DIGITS = 15;
/** A message may quote a word as short as 退票 or 处理中 from an unread column, because the word is its reason. */
const QUOTED_WORD = /^[\p{Script=Han}]{1,4}$|^[a-z]{1,10}$/iu;
/** Three Chinese characters in a row that are no part of a date or a unit. */
const PROSE = /(?:(?![元块片户年月日每])\p{Script=Han}){3}/u;

export class FileMask {
  /** Whether an unread column, or a column of accounts or personal details, has values. */
  readonly hasPrivateColumns: boolean;
  /** Whether a column of accounts is read. */
  readonly hasAccounts: boolean;
  /** Whether the requests of its rows may have encrypted values. */
  readonly hasSealedCells: boolean;
  readonly #ofKind: Readonly<Record<string, KindColumn>>;
  readonly #columns: readonly SampledColumn[];
  readonly #firstPrivate: number;
  readonly #hasDetails: boolean;
  readonly #isAboutPayments: boolean;

  constructor(ofKind: Readonly<Record<string, KindColumn>>, columns: readonly SampledColumn[]) {
    this.#ofKind = ofKind;
    this.#columns = columns;
    this.#hasDetails = columns.some(({ name }) => ofKind[name ?? '']?.isPrivate);
    this.#isAboutPayments = Object.values(ofKind).some(({ quotesAccounts }) => quotesAccounts);
    this.#firstPrivate = columns.findIndex(
      ({ name, samples }) => samples.length > 0 && this.#isPrivate(name),
    );
    this.hasPrivateColumns = this.#firstPrivate !== -1;
    this.hasAccounts = columns.some(({ name }) => ofKind[name ?? '']?.isSecret);
    this.hasSealedCells = columns.some(({ name }) => name !== null && this.#isPrivate(name));
  }

  maskWritten(written: readonly (string | null)[], trust: RowTrust): (string | null)[] {
    return written.map(
      (cell, at) => cell && this.#maskCell(cell, this.#columns[at]?.name ?? null, trust, at),
    );
  }

  /** A clerk sees the samples of an unread column, in order to assign it, but no whole account number. */
  maskSamples(reader: 'clerk' | 'anybody'): SampledColumn[] {
    return this.#columns.map(({ heading, name, samples, years }, at) => ({
      heading: maskLongNumbers(heading),
      name,
      ...(years && { years }),
      samples: samples.map((sample) =>
        reader === 'clerk' && (name === null || (this.#ofKind[name]?.isReadByKind && !this.#isPrivate(name)))
          ? maskUnreadSample(heading, sample)
          : this.#maskCell(this.hasPrivateColumns ? maskLongNumbers(sample) : sample, name, 'doubtful', at),
      ),
    }));
  }

  maskRow(row: RowTexts, trust: RowTrust): RowTexts {
    const maskNamed = (name: string, value: string | null, given: RowTrust) =>
      value &&
      this.#maskCell(
        value,
        name,
        given,
        this.#columns.findIndex((one) => one.name === name),
      );
    const written = row.written && this.maskWritten(row.written, trust);
    const hidden =
      row.message === null
        ? []
        : (row.written ?? []).flatMap((cell, at) => (cell && cell !== written![at] ? cell : []));
    const isAccount = trust !== 'sound' && row.amount !== null && this.#isAccountAsAmount(row.amount);
    const cells = Object.entries(row.cells ?? {}).map(([name, value]) => [
      name,
      isAccount && value === row.amount ? null : maskNamed(name, value, trust),
    ]);
    const changes = Object.entries(row.changes ?? {}).map(([name, values]) => [
      name,
      values.map((value) => maskNamed(name, value, 'sound')),
    ]);
    return {
      cells: row.cells && Object.fromEntries(cells),
      written,
      amount: isAccount ? null : row.amount,
      changes: row.changes && Object.fromEntries(changes),
      message: row.message && maskQuotes(row.message, hidden, written ?? []),
      messageZh: row.messageZh && maskQuotes(row.messageZh, hidden, written ?? []),
    };
  }

  /** For a row that an earlier release has stored, whose faults are not known. A shift leaves a cell without a heading. */
  trustOfStored({ outcome, written }: Pick<RowTexts, 'written'> & { readonly outcome: string }): RowTrust {
    if (outcome !== 'REFUSED') return 'sound';
    const isBeyond = ({ heading }: SampledColumn, at: number) => isUnnamed(heading) && written?.[at];
    return this.#columns.some(isBeyond) ? 'shifted' : 'doubtful';
  }

  #isPrivate(name: string | null): boolean {
    return name === null || this.#ofKind[name]?.isSecret === true || this.#ofKind[name]?.isPrivate === true;
  }

  #isAccountAsAmount(amount: string): boolean {
    const whole = amount.slice(0, -'.00'.length);
    return this.hasPrivateColumns && maskCardNumbers(whole) !== whole;
  }

  #maskCell(value: string, name: string | null, trust: RowTrust, position: number): string {
    const masked = this.#maskByColumn(value, name, trust, position);
    const mayBeReason = trust === 'shifted' || this.#ofKind[name ?? '']?.kind === 'text';
    return this.#isAboutPayments && mayBeReason ? maskPhoneNumbers(masked) : masked;
  }

  #maskByColumn(value: string, name: string | null, trust: RowTrust, position: number): string {
    if (this.#isPrivate(name)) return maskedValue(value);
    const column = this.#ofKind[name!];
    const isText = column?.kind === 'text';
    // An address or a note may have slipped into its neighbour.
    if (column?.isReadByKind) return trust === 'sound' ? maskPersonalNumbers(value) : maskedValue(value);
    if (this.#hasDetails && trust !== 'sound' && column?.kind !== 'code') {
      if (!isText && PROSE.test(value)) return maskedValue(value);
      if (hasPhoneNumber(value) || maskPersonalNumbers(value) !== maskCardNumbers(value))
        return maskedValue(value);
    }
    if (trust === 'shifted')
      return isText && this.hasPrivateColumns && position > this.#firstPrivate
        ? maskedValue(value)
        : maskLongNumbers(this.#hasDetails ? maskPersonalNumbers(value) : value);
    if (isText)
      return this.hasAccounts || column.quotesAccounts ? maskLongNumbers(value) : maskCardNumbers(value);
    if (trust === 'sound' || !this.hasPrivateColumns)
      return column?.quotesAccounts ? maskCardNumbers(value) : value;
    return this.hasAccounts
      ? maskNumbers(value, (digits) => digits.length >= ACCOUNT_DIGITS)
      : maskCardNumbers(value);
  }
}

/** Our exports have phone numbers in columns that are marked as not imported, and that nobody needs to assign (REG-5). */
function maskUnreadSample(heading: string, sample: string): string {
  return classOfColumn(heading) === 'ignored' && /\d{7}/.test(plainDigits(sample))
    ? maskedValue(sample)
    : maskLongNumbers(sample);
}

/** A message may quote a cell in part, or without its spaces. @param hidden the cells that are masked, as written */
function maskQuotes(message: string, hidden: readonly string[], shown: readonly (string | null)[]): string {
  if (hidden.length === 0) return message;
  const [hiddenTexts, shownTexts] = [hidden, shown].map((cells) =>
    cells.map((cell) => plainDigits(cell ?? '')),
  );
  const isHidden = (text: string) =>
    hiddenTexts!.some((cell) => cell.includes(text)) && !shownTexts!.some((cell) => cell.includes(text));
  const withoutCells = message.replace(/“([^”]+)”/g, (quote, text: string) =>
    !QUOTED_WORD.test(text) && isHidden(plainDigits(text.replace(/…$/, '')))
      ? `“${maskedValue(text)}”`
      : quote,
  );
  return maskNumbers(withoutCells, isHidden).replace(/\d{8,}/g, (digits) =>
    isHidden(digits) ? maskedValue(digits) : digits,
  );
}
