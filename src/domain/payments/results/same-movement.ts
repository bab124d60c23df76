/** Decides whether two bank results of a payment report the same transaction (RES-2). */
import { dayOf } from '../../month.ts';
import type { BankResult } from './bank-result.ts';
import { isSameAmount, isSameTime } from './result-history.ts';

/** Times within a minute count as equal, because a spreadsheet drops the seconds when it saves a CSV file. */
const SAME_MINUTE_MS = 60_000;

/** Whether both are the same row of the same file, or the same API event. Such a result is stored only once. */
export function isSameArrival(one: BankResult, other: BankResult): boolean {
  if (one.contentDigest !== null)
    return one.eventId === other.eventId && one.contentDigest === other.contentDigest;
  return isSameRow(one, other) && isSameContent(one, other) && one.time === other.time;
}

/**
 * Whether both results report the same transaction. An unreadable result matches a later reading of the same file row,
 * as after a person has corrected the column assignment.
 */
export function isSameMovement(one: BankResult, other: BankResult): boolean {
  if (one.outcome === 'UNCLEAR' || other.outcome === 'UNCLEAR')
    return isSameRow(one, other) || (one.outcome === other.outcome && hasSameId(one, other));
  // A result that names another person must not be hidden as the duplicate of a payment to the right person.
  if ((one.doubt === 'OTHER_PERSON') !== (other.doubt === 'OTHER_PERSON')) return false;
  // If a wrong total was divided among a transfer's bills, one share may equal its bill by chance. It must not count as
  // the duplicate of a correct result.
  if ((one.doubt === 'OTHER_AMOUNT') !== (other.doubt === 'OTHER_AMOUNT')) return false;
  if (!isSameContent(one, other)) return false;
  return (
    hasSameId(one, other) || isSameRow(one, other) || (!areProvenTwo(one, other) && isSameMoment(one, other))
  );
}

/**
 * Whether the results are certainly two transactions: they have different ids from the same type of source, or are two
 * rows of one file.
 */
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

/**
 * Different types of source have different clocks, so only their days are compared. A manual entry matches any time,
 * because a clerk may enter it days later.
 */
function isSameMoment(one: BankResult, other: BankResult): boolean {
  if (one.time === null || other.time === null) return true;
  if (one.source !== other.source)
    return [one.source, other.source].includes('HAND') || isSameDay(one.time, other.time);
  const apartMs = Math.abs(Date.parse(one.time) - Date.parse(other.time));
  return apartMs < SAME_MINUTE_MS || isSameTime(one.time, other.time);
}

/** A missing time counts as the same day as any time. */
export function isSameDay(one: string | null, other: string | null): boolean {
  return one === null || other === null || dayOf(one) === dayOf(other);
}
