/**
 * Matches lines of an account statement with the books (REC-4, REC-5). A line first finds what it is about. It is then
 * matched if both sides add up to the same amount, and otherwise gets the reason why it stays open.
 */
import { addDays } from '../month.ts';
import { isSameName } from '../payments/results/row-doubts.ts';
import type { LineIssue } from './bank-words.ts';
import {
  type Candidate,
  type Line,
  type Match,
  type Payment,
  REPORTED_ISSUES,
  type Rule,
  SEARCHED_DAYS,
  type Sum,
  total,
} from './candidate.ts';

/** A debit may follow its result by this many days, as over a holiday. A later one is another payment. */
const DEBIT_DELAY_DAYS = 9;
const BATCH_WORDS = /代发|代付|批量|过渡|内部户|清算|batch/i;
const RETURN_WORDS = /退票|退汇|退回|失败|冲正/;

export interface Matchables {
  /** By their keys. */
  readonly payments: ReadonlyMap<string, Payment>;
  readonly sums: ReadonlyMap<string, Sum>;
  /** All recent sums that lack results. */
  readonly awaited: readonly Sum[];
  readonly rules: readonly Rule[];
}

/** A line that is also in a match is matched, whatever its verdict says. */
export interface Verdict {
  readonly id: string;
  readonly issue: LineIssue | null;
  /** The key of the payment or sum that the line is about. */
  readonly subject: string | null;
  /** The sum against whose debit a failure's credit counts; otherwise the subject. */
  readonly countsFor: string | null;
  readonly ruleId: string | null;
}

/** @param lines debits before credits, each oldest first */
export function matchLines(
  lines: readonly Line[],
  given: Matchables,
): { verdicts: Verdict[]; matches: Match[] } {
  const books = structuredClone(given);
  const matches: Match[] = [];
  const verdicts = lines.map((line): Verdict => {
    const verdict = {
      id: line.id,
      issue: null,
      subject: null,
      countsFor: null,
      ruleId: null,
      ...judge(line, books, matches),
    };
    return line.isUndone && !REPORTED_ISSUES.includes(verdict.issue)
      ? { ...verdict, issue: 'UNDONE', ruleId: null }
      : verdict;
  });
  return { verdicts, matches };
}

function judge(line: Line, books: Matchables, matches: Match[]): Partial<Verdict> {
  const found = identify(line, books);
  if (typeof found === 'string') {
    const rule = books.rules.find(({ field, phrase }) => line[field]?.includes(phrase));
    return rule === undefined || found !== 'UNKNOWN' || mayBeOurs(line, books)
      ? { issue: found }
      : { ruleId: rule.id };
  }
  const doubt = 'holder' in found ? findDoubt(line, found) : null;
  if (doubt !== null) return { subject: found.key, issue: doubt };
  const target =
    (line.cents > 0n && findMatch(line, found) === undefined && debitedSumOf(found, books)) || found;
  const about = { subject: found.key, countsFor: target.key };
  const match = findMatch(line, target);
  if (match === undefined || mayBeOfLaterBatch(match, target, books)) {
    const issue = issueOf(line, found, books);
    target.lines.push(line);
    return { ...about, issue };
  }
  // An undone match still takes its payment. Otherwise a second debit would pass as the first.
  take(match, target, books);
  if (match.lines.some(({ isUndone }) => isUndone))
    return { ...about, issue: line.isUndone ? 'UNDONE' : 'DEBIT_OPEN' };
  matches.push(match);
  return about;
}

/** No rule hides a household's name, a return, or what may turn out to be a part of a batch once its results come. */
function mayBeOurs(line: Line, { payments, awaited }: Matchables): boolean {
  if ([...payments.values()].some((one) => isPersonOf(line, one))) return true;
  if (line.cents > 0n && RETURN_WORDS.test(line.remark ?? '')) return true;
  return awaited.some(
    (sum) => mayBeOfSum(line, sum) && sum.ordered <= line.cents && line.cents <= -sum.ordered,
  );
}

/** By the reference, else by the person, else as a sum. */
function identify(line: Line, books: Matchables): Candidate | LineIssue {
  const isDebit = line.cents < 0n;
  if (line.reference !== null) {
    const payment = books.payments.get(line.reference);
    if (payment === undefined) return isDebit ? 'OUTSIDE_ORDER' : 'RETURN_NOT_BOOKED';
    // The line of a whole batch may have the text of its first transfer.
    const sum = sumOf(payment, books);
    return line.cents !== payment.ordered && line.payees.length === 0 && sum?.debits.includes(line.cents)
      ? sum
      : payment;
  }
  const own = [...books.payments.values()].filter(
    (one) => isPersonOf(line, one) && one.isOfAccount && wasSentBefore(line, one),
  );
  const choose = isDebit ? chooseDebited : chooseCredited;
  const payment = choose(
    line,
    own.filter((one) => hasEntry(line, one) || one.ordered === (isDebit ? line.cents : -line.cents)),
    books,
  );
  if (payment !== undefined) return payment;
  if (line.payees.length > 0) return isDebit ? 'OUTSIDE_ORDER' : 'REFUND_NOT_BOOKED';
  return (
    choose(
      line,
      [...books.sums.values()].filter((one) => fitsSum(line, one)),
      books,
    ) ?? (isNamelessReturn(line, books) ? 'RETURN_NOT_BOOKED' : 'UNKNOWN')
  );
}

/** The bank calls it a batch's return, and no result is still to come that could explain it. */
function isNamelessReturn(line: Line, { awaited }: Matchables): boolean {
  const text = `${line.counterparty} ${line.remark}`;
  return (
    line.cents > 0n &&
    RETURN_WORDS.test(text) &&
    BATCH_WORDS.test(text) &&
    !awaited.some((sum) => mayBeOfSum(line, sum))
  );
}

function isPersonOf({ payees, lastFour, counterparty }: Line, payment: Payment): boolean {
  if (payment.payeeId !== null && lastFour !== null) return payees.some(({ id }) => id === payment.payeeId);
  return (
    (counterparty !== null && counterparty === payment.holder) ||
    payees.some(({ subjectId }) => subjectId === payment.platformStationId)
  );
}

function wasSentBefore(line: Line, { sentDay, createTime }: Candidate): boolean {
  return sentDay <= line.day && createTime <= line.createTime;
}

/** A sum has no counterparty, or one of the bank's own accounts. A stranger's line may have its amount by chance. */
function mayBeOfSum(line: Line, sum: Sum): boolean {
  const text = `${line.counterparty} ${line.remark}`;
  const isOfBank =
    (line.counterparty ?? line.lastFour) === null || BATCH_WORDS.test(text) || RETURN_WORDS.test(text);
  const isSingleTransfer = sum.count === 1 && line.lastFour !== null;
  return (
    isOfBank &&
    !isSingleTransfer &&
    wasSentBefore(line, sum) &&
    line.day <= addDays(sum.sentDay, SEARCHED_DAYS)
  );
}

export function fitsSum(line: Line, sum: Sum): boolean {
  return (line.cents < 0n ? sum.debits : sum.credits).includes(line.cents) && mayBeOfSum(line, sum);
}

/** The candidates of a case, and the issue if there are several. */
type Case = readonly [fits: (one: Candidate) => boolean, several: LineIssue];

function firstCase(
  candidates: readonly Candidate[],
  cases: readonly Case[],
): Candidate | LineIssue | undefined {
  for (const [fits, several] of cases) {
    const [first, second] = candidates.filter(fits);
    if (first !== undefined) return second === undefined ? first : several;
  }
  return undefined;
}

/** Rents are often equal each month, so the state of a payment and the day of its result tell it from the last one. */
function chooseDebited(
  line: Line,
  candidates: readonly Candidate[],
  books: Matchables,
): Candidate | LineIssue | undefined {
  const isRecent = ({ resultDay }: Candidate) =>
    resultDay === null || line.day <= addDays(resultDay, DEBIT_DELAY_DAYS);
  const isFree = (one: Candidate) => !isDebited(one, books) && isRecent(one);
  const isPaid = (one: Candidate) =>
    one.entries.length > 0 && (isFree(one) || (isRecent(one) && hasEntry(line, one)));
  const several = candidates.some((one) => isFree(one) && !one.isAwaited && !hasEntry(line, one))
    ? 'SEVERAL_UNPAID'
    : 'SEVERAL';
  return firstCase(candidates, [
    [(one) => isPaid(one) && one.resultDay === line.day, several],
    [(one) => isPaid(one) || (isFree(one) && one.isAwaited), several],
    [isFree, several],
    [isRecent, 'SECOND_DEBIT'],
    // Weeks later, the usual rent to a payee is rather another month's.
    [(one) => isDebited(one, books) && line.payees.length === 0, 'SECOND_DEBIT'],
  ]);
}

function chooseCredited(
  line: Line,
  candidates: readonly Candidate[],
  books: Matchables,
): Candidate | LineIssue | undefined {
  return firstCase(candidates, [
    [(one) => hasEntry(line, one), 'SEVERAL'],
    [(one) => total(one.lines) < 0n || debitedSumOf(one, books) !== undefined, 'SEVERAL'],
    [(one) => 'isPaid' in one && one.isPaid, 'RETURN_NOT_BOOKED'],
  ]);
}

function hasEntry({ cents }: Line, { entries }: Candidate): boolean {
  return entries.some((one) => one.cents === cents);
}

function sumOf(one: Candidate, { sums }: Matchables): Sum | undefined {
  return 'sumKey' in one ? sums.get(one.sumKey ?? '') : undefined;
}

function isDebited(one: Candidate, books: Matchables): boolean {
  return one.isProven || total(one.lines) < 0n || total(sumOf(one, books)?.lines ?? []) < 0n;
}

/** The sum whose open debit contains this unpaid payment. */
function debitedSumOf(one: Candidate, books: Matchables): Sum | undefined {
  const sum = sumOf(one, books);
  return 'isPaid' in one && !one.isPaid && one.lines.length === 0 && total(sum?.lines ?? []) < 0n
    ? sum
    : undefined;
}

/** Money that comes back often names an account of the bank itself, so only debits are compared. */
function findDoubt(
  { cents, lastFour, counterparty, reference, payeeId, payees }: Line,
  payment: Payment,
): LineIssue | null {
  if (!payment.isOfAccount) return 'OTHER_ACCOUNT';
  if (cents > 0n) return null;
  const isPayee = payeeId !== '0' && payees.some(({ id }) => id === payment.payeeId);
  if (payeeId !== null && payment.payeeId !== null && !isPayee) return 'OTHER_PAYEE';
  if (reference === null) return null;
  const isOtherNumber = lastFour !== null && payment.lastFour !== null && lastFour !== payment.lastFour;
  const isOtherName =
    counterparty !== null && payment.holder !== null && !isSameName(counterparty, payment.holder);
  return isOtherNumber || isOtherName ? 'OTHER_PAYEE' : null;
}

/** A debit and the credit of its failure match each other, without any entry. */
function findMatch(line: Line, { entries, lines, isAwaited }: Candidate): Match | undefined {
  const { out = [], back = [] } = Object.groupBy(entries, ({ cents }) => (cents < 0n ? 'out' : 'back'));
  const ofBooks = [...entries.map((one) => [one]), out, back, ...(isAwaited ? [] : [[]])];
  // A second debit must not keep the first one from being matched.
  const firstRound = lines.filter(({ cents }, at) => at === 0 || cents > 0n);
  const ofBank = isAwaited
    ? [[line]]
    : [[], lines, firstRound, lines.slice(-1)].map((some) => [...some, line]);
  return ofBank
    .flatMap((some) => ofBooks.map((own) => ({ lines: some, entries: own })))
    .find((one) => total(one.lines) === total(one.entries));
}

/**
 * A debit and a credit that only cancel each other do not prove that they are about this sum. A debit of 110 may be the
 * successes of a later batch of 220, whose results are still missing. So the match waits for these results.
 */
function mayBeOfLaterBatch({ lines, entries }: Match, target: Candidate, { awaited }: Matchables): boolean {
  return (
    'count' in target &&
    total(entries) === 0n &&
    awaited.some(
      ({ sentDay, ordered }) =>
        target.sentDay < sentDay &&
        lines.some(({ day, cents }) => sentDay <= day && ordered <= cents && cents < 0n),
    )
  );
}

/** A payment's entries are also a part of its sum's, and must be matched only once. */
function take(match: Match, target: Candidate, books: Matchables): void {
  const paid = total(target.entries.filter((one) => one.kind === 'PAID' && match.entries.includes(one)));
  target.lines = target.lines.filter((one) => !match.lines.includes(one));
  target.entries = target.entries.filter((one) => !match.entries.includes(one));
  if (paid === 0n) return;
  target.isProven = true;
  const sum = sumOf(target, books);
  if (sum !== undefined)
    Object.assign(sum, {
      isProven: true,
      entries: sum.entries.map((one) => ({ ...one, cents: one.cents - paid })),
    });
  if ('count' in target)
    for (const one of books.payments.values())
      if (one.sumKey === target.key)
        Object.assign(one, {
          isProven: one.isProven || one.entries.some(({ kind }) => kind === 'PAID'),
          entries: one.entries.filter(({ kind }) => kind !== 'PAID'),
        });
}

function issueOf({ cents }: Line, one: Candidate, books: Matchables): LineIssue {
  if (cents > 0n) {
    if ('isPaid' in one && one.isPaid) return 'RETURN_NOT_BOOKED';
    return one.isAwaited ? 'RESULT_MISSING' : 'DEBIT_OPEN';
  }
  if ('holder' in one && cents !== one.ordered) return 'OTHER_AMOUNT';
  if (isDebited(one, books)) return 'SECOND_DEBIT';
  const hasFailures = 'credits' in one && cents === one.ordered && one.credits.some((credit) => credit > 0n);
  return one.isAwaited && !hasFailures ? 'RESULT_MISSING' : 'NOT_BOOKED';
}
