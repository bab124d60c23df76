/** Decides whether two reports of a payment tell of the same movement of money (RES-2). */
import { dayOf } from '../../month.ts';
import type { BankResult } from './bank-result.ts';
import { isSameAmount, isSameTime } from './result-history.ts';

/** A spreadsheet drops the seconds when it saves a CSV file. */
const SAME_MINUTE_MS = 60_000;

/** The same row of the same file, or the same event. It is stored only once. */
export function isSameArrival(one: BankResult, other: BankResult): boolean {
  if (one.contentDigest !== null)
    return one.eventId === other.eventId && one.contentDigest === other.contentDigest;
  return isSameRow(one, other) && isSameContent(one, other) && one.time === other.time;
}

/** A row is read anew when a person has assigned its columns. So its unreadable report is the same movement. */
export function isSameMovement(one: BankResult, other: BankResult): boolean {
  if (one.outcome === 'UNCLEAR' || other.outcome === 'UNCLEAR')
    return isSameRow(one, other) || (one.outcome === other.outcome && hasSameId(one, other));
  // A report about another person must not vanish as the confirmation of a payment to the right one.
  if ((one.doubt === 'OTHER_PERSON') !== (other.doubt === 'OTHER_PERSON')) return false;
  // The share of another amount may equal the bill by chance.
  if ((one.doubt === 'OTHER_AMOUNT') !== (other.doubt === 'OTHER_AMOUNT')) return false;
  if (!isSameContent(one, other)) return false;
  return (
    hasSameId(one, other) || isSameRow(one, other) || (!areProvenTwo(one, other) && isSameMoment(one, other))
  );
}

/** Two ids of one kind of source, or two rows of one file. */
export function areProvenTwo(one: BankResult, other: BankResult): boolean {
  if (one.source === other.source && idOf(one) !== null && idOf(other) !== null)
    return !hasSameId(one, other);
  return one.fileDigest !== null && one.fileDigest === other.fileDigest && one.fileRow !== other.fileRow;
}

export function hasSameId(one: BankResult, other: BankResult): boolean {
  return one.source === other.source && idOf(one) !== null && idOf(one) === idOf(other);
}

function idOf({ source, serialNo, eventId }: BankResult): string | null {
  return source === null ? null : (serialNo ?? eventId);
}

export function isSameRow(one: BankResult, other: Pick<BankResult, 'fileDigest' | 'fileRow'>): boolean {
  return one.fileDigest !== null && one.fileDigest === other.fileDigest && one.fileRow === other.fileRow;
}

function isSameContent(one: BankResult, other: BankResult): boolean {
  if (one.outcome !== other.outcome) return false;
  if (one.outcome === 'REVERSED') return one.reversedEventId === other.reversedEventId;
  return one.outcome === 'FAILED' || isSameAmount(one.amount, other.amount);
}

/** Kinds of source have different clocks, so only their days are compared. A clerk's entry may be days late. */
function isSameMoment(one: BankResult, other: BankResult): boolean {
  if (one.time === null || other.time === null) return true;
  if (one.source !== other.source)
    return [one.source, other.source].includes('HAND') || isSameDay(one.time, other.time);
  const apartMs = Math.abs(Date.parse(one.time) - Date.parse(other.time));
  return apartMs < SAME_MINUTE_MS || isSameTime(one.time, other.time);
}

/** A missing time agrees with any. */
export function isSameDay(one: string | null, other: string | null): boolean {
  return one === null || other === null || dayOf(one) === dayOf(other);
}
