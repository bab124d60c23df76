/** Works out which bank results a line of a statement needs, and which stations they hold (REC-6). It writes nothing. */

import { LINE_ROW, type Line, SEARCHED_DAYS, SUM_KEY } from '../../domain/bank/candidate.ts';
import { toCents } from '../../domain/decimal-text.ts';
import { inSteps } from '../../domain/in-steps.ts';
import { maskedAccount } from '../../domain/masked.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { addDays, startOfDay } from '../../domain/month.ts';
import { findPurposeMonths, sharesOf } from '../../domain/payments/lists/transfer.ts';
import { newBankResult } from '../../domain/payments/results/bank-result.ts';
import { sha256Hex } from '../../domain/sha256.ts';
import type { Account } from '../../store/bank/accounts.ts';
import { listEntriesBy } from '../../store/bank/journal.ts';
import { listLinesBy, type StoredLine } from '../../store/bank/lines.ts';
import {
  findSentSums,
  listReferencesOfSum,
  listSentBills,
  listSumsSince,
  type SentBill,
  type SentSum,
} from '../../store/bank/sent-payments.ts';
import type { Db } from '../../store/db.ts';
import type { NewBankResult } from '../../store/payments/results/bank-results.ts';
import { subjectOf } from '../payments/results/take-bank-results.ts';

const STEP_SIZE = 500;

export type Wanted = NewBankResult & { readonly holds: readonly string[] };

export function digestOf({ id }: StoredLine): string {
  return sha256Hex(LINE_ROW + id);
}

/** @param bills those of the transfer that the line is about */
export async function bankResultsOfLine(
  db: Db,
  account: Account,
  line: StoredLine & Line,
  bills: readonly SentBill[] | undefined,
): Promise<Wanted[]> {
  if (SUM_KEY.test(line.subject ?? '')) return bankResultsOfSum(db, line);
  const stationIds = new Set(line.payees.map(({ subjectId }) => subjectId));
  if (line.issue === 'SEVERAL_UNPAID' && stationIds.size === 0)
    for (const sum of await listSumsSince(db, account, addDays(line.day, -SEARCHED_DAYS)))
      for (const { unpaid } of line.cents === -toCents(sum.amount) ? await listTransfersOf(db, sum) : [])
        for (const bill of unpaid) stationIds.add(bill.platformStationId);
  // A debit without a reference, or with a copied one, may be meant for any month of its payee.
  const isOfAnyMonth =
    line.cents < 0n &&
    (line.reference === null || line.issue === 'SECOND_DEBIT' || line.issue === 'OTHER_ACCOUNT');
  const holds = bills === undefined || isOfAnyMonth ? [...stationIds] : [];
  return bankResultsOf(line, bills, line.amount.replace('-', '')).map((one) => ({ ...one, holds }));
}

/** @param bills those of one transfer; none if the payment is unknown */
function bankResultsOf(
  line: StoredLine & Line,
  bills: readonly SentBill[] | undefined,
  moved: string,
): Wanted[] {
  const mismatch =
    line.issue === 'SECOND_DEBIT'
      ? 'SECOND_PAYMENT'
      : line.issue === 'OTHER_PAYEE'
        ? 'OTHER_PERSON'
        : 'IN_STATEMENT';
  const bankResult = {
    ...newBankResult({
      outcome: line.cents < 0n ? 'PAID' : 'RETURNED',
      source: 'BANK',
      amount: moved,
      time: startOfDay(line.day),
      serialNo: line.serialNo,
      holder: line.counterparty,
      accountLastFour: line.lastFour,
      fileRow: LINE_ROW + line.id,
      rowDigest: digestOf(line),
      doubt: 'IN_STATEMENT',
    }),
    ...({ status: 'OPEN', mismatch, repeatOfId: null, bookedEventId: null } as const),
  };
  if (bills === undefined) {
    const namedAs =
      line.reference ?? `${line.counterparty ?? ''} ${maskedAccount(line.lastFour ?? '')}`.trim();
    return [
      {
        ...bankResult,
        ...subjectOf(null, null),
        mismatch: 'UNKNOWN_BILL',
        namedAs,
        bankReason: line.reference && findPurposeMonths(line.reference, [line.remark]),
        holds: [],
      },
    ];
  }
  const shares = sharesOf(
    moved,
    bills.map((one) => one.amount),
  );
  return bills.flatMap((bill, at) =>
    toCents(shares[at]!) === 0n
      ? []
      : {
          ...bill,
          ...bankResult,
          amount: shares[at]!,
          wholeAmount: bills.length > 1 ? moved : null,
          holds: [],
        },
  );
}

interface SentTransfer extends Pick<SentBill, 'reference' | 'amount'> {
  readonly bills: readonly SentBill[];
  readonly isFailed: boolean;
  /** The bills that are neither paid nor wait for the bank's result. */
  readonly unpaid: readonly SentBill[];
}

async function listTransfersOf(db: Db, sum: SentSum): Promise<SentTransfer[]> {
  const transfers: SentTransfer[] = [];
  for (const references of inSteps(await listReferencesOfSum(db, sum), STEP_SIZE)) {
    const entries = Map.groupBy(
      await listEntriesBy(db, 'reference', references, 'all'),
      (one) => one.reference,
    );
    for (const [reference, bills] of Map.groupBy(
      await listSentBills(db, references),
      (one) => one.reference,
    )) {
      const entriesOf = ({ billYearMonth }: SentBill) =>
        (entries.get(reference) ?? []).filter(({ months }) => months.includes(billYearMonth));
      const isPaid = (bill: SentBill) =>
        entriesOf(bill).some(({ kind, matchId }) => kind === 'PAID' && matchId !== '0');
      const isEnded = (bill: SentBill) =>
        bill.failedTime !== null || entriesOf(bill).length > 0 || Number(sum.isAtBank) === 0;
      transfers.push({
        reference,
        bills,
        isFailed: !bills.some(isPaid) && bills[0]!.failedTime !== null,
        unpaid: bills.filter((bill) => !isPaid(bill) && isEnded(bill)),
        amount: moneyText(sumOf(bills.map((one) => one.amount))),
      });
    }
  }
  return transfers;
}

/** The transfers that the debit contains, and that have not come back. Unless it is a second debit, only the unpaid ones. */
async function bankResultsOfSum(db: Db, line: StoredLine & Line): Promise<Wanted[]> {
  const key = line.subject!;
  const sum = (await findSentSums(db, [key])).get(key)!;
  const credits = (await listLinesBy(db, 'countsFor', [key])).filter(
    (one) => one.state === 'OPEN' && toCents(one.amount) > 0n,
  );
  const named = new Set(credits.map(({ subject }) => subject));
  const transfers = (await listTransfersOf(db, sum)).filter(({ reference }) => !named.has(reference));
  const [failed, nameless] = [
    transfers.filter(({ isFailed }) => isFailed),
    credits.filter(({ subject }) => subject === key),
  ];
  const areAllBack =
    line.cents !== -toCents(sum.amount) ||
    sumOf(nameless.map((one) => one.amount)).equals(sumOf(failed.map((one) => one.amount)));
  const [failedBy, namelessBy] = [
    Map.groupBy(failed, (one) => one.amount),
    Map.groupBy(nameless, (one) => one.amount),
  ];
  // Of two equal failures with one credit, either may have been paid, so both wait for a clerk.
  const isBack = ({ isFailed, amount }: SentTransfer) =>
    isFailed && (areAllBack || failedBy.get(amount)!.length <= (namelessBy.get(amount)?.length ?? 0));
  return transfers
    .filter((one) => !isBack(one))
    .flatMap(({ bills, unpaid, amount }) =>
      bankResultsOf({ ...line, counterparty: null, lastFour: null }, bills, amount).filter(
        (one) =>
          line.issue === 'SECOND_DEBIT' || unpaid.some(({ orderBillId }) => orderBillId === one.orderBillId),
      ),
    );
}
