/**
 * Matches the lines of an account statement with the payment journal (REC-4, REC-5). It writes nothing.
 *
 * For each line, it first finds the subject: one payment, or a sum such as a batch. The line is matched if the bank's
 * side and the journal's side of that subject add up to the same amount. Otherwise the line stays open, and gets an
 * issue that says why. The examples are in yuan, and money out is negative.
 *
 * | the books say                 | the statement has | outcome                                 |
 * |-------------------------------|-------------------|-----------------------------------------|
 * | 110 paid                      | -110              | matched                                 |
 * | 110 paid                      | -110, -110        | one is matched, one is a `SECOND_DEBIT` |
 * | 110 failed                    | -110, +110        | the two lines match each other          |
 * | 110 failed                    | -110              | `NOT_BOOKED`                            |
 * | a batch: 110 paid, 110 failed | -220, +110        | both lines match the payment of 110     |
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

/** The bank may debit a payment this many days after its result, as over a holiday. A later debit is another payment. */
export const DEBIT_DELAY_DAYS = 9;
const BATCH_WORDS = /代发|代付|批量|过渡|内部户|清算|batch/i;
const RETURN_WORDS = /退票|退汇|退回|失败|冲正/;

/** Everything in the books that the lines may be about. */
export interface Matchables {
  /** Both maps have the key of the payment or sum as their key. */
  readonly payments: ReadonlyMap<string, Payment>;
  readonly sums: ReadonlyMap<string, Sum>;
  /** All recent sums that are at the bank and still lack results, also those that fit no line. */
  readonly awaited: readonly Sum[];
  readonly rules: readonly Rule[];
}

/** The outcome for one line. A later line may complete a match with it; then the match counts, and not the issue. */
export interface Verdict {
  readonly id: string;
  readonly issue: LineIssue | null;
  /** The key of the payment or sum that the line is about. */
  readonly subject: string | null;
  /** Usually the subject. For the credit of a failed transfer that was debited with its batch, the key of the batch. */
  readonly countsFor: string | null;
  /** The rule that marks the line as other business, such as a fee. */
  readonly ruleId: string | null;
}

/** @param lines by `turnOf`, and in each turn oldest first */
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

/** Adds the line's match to `matches`, and changes `books` so that the following lines see the outcome. */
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
  // A match that a person has undone is not made again, but still uses up its payment. Otherwise, of two debits of 110
  // for one payment, the second would be matched in place of the first.
  take(match, target, books);
  if (wasUndone(match)) return { ...about, issue: line.isUndone ? 'UNDONE' : 'DEBIT_OPEN' };
  matches.push(match);
  return about;
}

const wasUndone = ({ lines }: Match): boolean => lines.some(({ isUndone }) => isUndone);

/**
 * Whether the line may be a household's money, which no rule may mark as other business (REC-7). That is so if it names
 * a household, is called a return, or is at most the amount of a batch without results. While a batch of 220 lacks its
 * results, a debit of 110 may be its successes, but a debit of 220.01 cannot be.
 */
function mayBeOurs(line: Line, { payments, awaited }: Matchables): boolean {
  if ([...payments.values()].some((one) => isPersonOf(line, one))) return true;
  if (line.cents > 0n && RETURN_WORDS.test(line.remark ?? '')) return true;
  return awaited.some(
    (sum) => mayBeOfSum(line, sum) && sum.ordered <= line.cents && line.cents <= -sum.ordered,
  );
}

/** Finds the line's subject by its reference, else by its payee and amount, else as a sum. Else returns the issue. */
function identify(line: Line, books: Matchables): Candidate | LineIssue {
  const isDebit = line.cents < 0n;
  if (line.reference !== null) {
    const payment = books.payments.get(line.reference);
    if (payment === undefined) return isDebit ? 'OUTSIDE_ORDER' : 'RETURN_NOT_BOOKED';
    // Some banks copy the text of the first transfer to the line of the whole batch: -220 has the reference of a 110.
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
    own.filter(
      (one) =>
        hasEntry(line, one) ||
        (one.sumKey === null && total(one.entries) === line.cents) ||
        one.ordered === (isDebit ? line.cents : -line.cents),
    ),
    books,
  );
  if (payment !== undefined) return payment;
  if (line.payees.length > 0) return isDebit ? 'OUTSIDE_ORDER' : 'REFUND_NOT_BOOKED';
  // A failed transfer is often paid by hand to a new card, which the books do not know yet.
  const failed = [...books.payments.values()].filter(
    (one) =>
      one.isOfAccount &&
      one.holder === line.counterparty &&
      one.ordered === line.cents &&
      !one.isPaid &&
      !one.isAwaited &&
      wasSentBefore(line, one),
  );
  return (
    firstCase(failed, [[() => line.counterparty !== null && line.lastFour !== null, 'SEVERAL_UNPAID']]) ??
    choose(
      line,
      [...books.sums.values()].filter((one) => fitsSum(line, one)),
      books,
    ) ??
    (isNamelessReturn(line, books) ? 'RETURN_NOT_BOOKED' : 'UNKNOWN')
  );
}

/** A credit that the bank calls the return of a batch (代发退回), while no batch lacks results that could explain it. */
function isNamelessReturn(line: Line, { awaited }: Matchables): boolean {
  const text = `${line.counterparty} ${line.remark}`;
  return (
    line.cents > 0n &&
    RETURN_WORDS.test(text) &&
    BATCH_WORDS.test(text) &&
    !awaited.some((sum) => mayBeOfSum(line, sum))
  );
}

/** If both sides have an account, only the account counts, because two households may have the same name. */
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

/**
 * The line of a sum has no counterparty, or has one of the bank's words for batches and returns. So 220 to a supplier
 * is not taken for a batch of 220.
 */
export function mayBeBatchLine(line: Pick<Line, 'counterparty' | 'lastFour' | 'remark'>): boolean {
  const text = `${line.counterparty} ${line.remark}`;
  return (line.counterparty ?? line.lastFour) === null || BATCH_WORDS.test(text) || RETURN_WORDS.test(text);
}

function mayBeOfSum(line: Line, sum: Sum): boolean {
  const isSingleTransfer = sum.count === 1 && line.lastFour !== null;
  return (
    mayBeBatchLine(line) &&
    !isSingleTransfer &&
    wasSentBefore(line, sum) &&
    line.day <= addDays(sum.sentDay, SEARCHED_DAYS)
  );
}

export function fitsSum(line: Line, sum: Sum): boolean {
  return (line.cents < 0n ? sum.debits : sum.credits).includes(line.cents) && mayBeOfSum(line, sum);
}

/** One step of a choice: which candidates it accepts, and the line's issue if it accepts more than one. */
type Case = readonly [fits: (one: Candidate) => boolean, several: LineIssue];

/** The first step that accepts any candidate decides. */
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

/**
 * Chooses among payments or sums of the debit's amount, because a household often gets the same rent each month. Of two
 * rents of 110, a debit takes the one with a result of its own day, then one that is paid or awaited, then one that has
 * failed. If all were debited already, it is a second debit.
 */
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
    // Weeks after its result, another 110 to a payee is probably another month's rent, paid outside any order. A line
    // without a payee's account still counts as a second debit.
    [(one) => isDebited(one, books) && line.payees.length === 0, 'SECOND_DEBIT'],
  ]);
}

/** A credit takes a booked return of its amount, then a payment whose debit is open, then any payment that is paid. */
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

/** Whether a statement has shown its debit already, matched or open, alone or as a part of its sum. */
function isDebited(one: Candidate, books: Matchables): boolean {
  return one.isProven || total(one.lines) < 0n || total(sumOf(one, books)?.lines ?? []) < 0n;
}

/**
 * Finds the sum whose open debit includes this unpaid payment. If a batch was debited with 220 and a transfer of 110 has
 * failed, the credit of 110 counts against the 220, even if it names the transfer.
 */
function debitedSumOf(one: Candidate, books: Matchables): Sum | undefined {
  const sum = sumOf(one, books);
  return 'isPaid' in one && !one.isPaid && one.lines.length === 0 && total(sum?.lines ?? []) < 0n
    ? sum
    : undefined;
}

/**
 * Checks that the line has the paying account and the payee of its payment. The payee is compared only for debits,
 * because money that comes back often names an account of the bank itself.
 */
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

/**
 * Looks for open lines and journal entries of the subject that have the same total, and include this line. The journal's
 * side may be empty: -110 and +110 of a failed transfer match each other. While a result is missing, a line can only be
 * matched alone and with entries, because the result may still book a payment and its return.
 */
function findMatch(line: Line, { entries, lines, isAwaited }: Candidate): Match | undefined {
  const { out = [], back = [] } = Object.groupBy(entries, ({ cents }) => (cents < 0n ? 'out' : 'back'));
  const ofBooks = [...entries.map((one) => [one]), out, back, ...(isAwaited ? [] : [[]])];
  // The first debit with the credits. Of -220, -220 and +110, the second -220 must not keep the others from matching.
  const firstRound = lines.filter(({ cents }, at) => at === 0 || cents > 0n);
  // An undone match of an earlier page still uses up its payment.
  const [undone, equal] = [lines.filter(({ isUndone }) => isUndone), entries].map(
    (some) => some.filter(({ cents }) => cents === line.cents).length,
  );
  if (equal! > 0 && undone! >= equal!) return undefined;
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

/**
 * Removes the matched lines and entries from the books. A payment is there twice, alone and as a part of its sum, and
 * is removed from both. After a transfer of 110 is matched, only 110 of its batch of 220 are left. After the batch is
 * matched, a further debit of the transfer is a second debit.
 */
function take(match: Match, target: Candidate, books: Matchables): void {
  const paid = total(target.entries.filter((one) => one.kind === 'PAID' && match.entries.includes(one)));
  target.lines = target.lines.filter((one) => !match.lines.includes(one));
  target.entries = target.entries.filter((one) => !match.entries.includes(one));
  if (paid === 0n) return;
  target.isProven = true;
  const sum = sumOf(target, books);
  if (sum !== undefined) {
    // A sum's entry is stored as all its open payments. After an undone match, these are more than what is left of it.
    const left = wasUndone(match) ? [] : sum.entries.map((one) => ({ ...one, cents: one.cents - paid }));
    Object.assign(sum, { isProven: true, entries: left.filter(({ cents }) => cents !== 0n) });
  }
  if ('count' in target)
    for (const one of books.payments.values())
      if (one.sumKey === target.key)
        Object.assign(one, {
          isProven: one.isProven || one.entries.some(({ kind }) => kind === 'PAID'),
          entries: one.entries.filter(({ kind }) => kind !== 'PAID'),
        });
}

/** Why a line stays open although its subject is known. */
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
