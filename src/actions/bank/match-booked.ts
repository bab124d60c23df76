/** A person who books a line's bank result, or the bank result that it repeats, has said what the line is (REC-6). */
import { type Match, total } from '../../domain/bank/candidate.ts';
import { compareIds } from '../../domain/ids.ts';
import { listEntriesBy, type StoredEntry } from '../../store/bank/journal.ts';
import { movementOf, type StoredLine } from '../../store/bank/lines.ts';
import { saveMatches } from '../../store/bank/matches.ts';
import type { Db } from '../../store/db.ts';
import {
  listBankResultsBy,
  listBankResultsOfMonths,
  type StoredBankResult,
} from '../../store/payments/results/bank-results.ts';
import type { Transaction } from '../../store/transaction.ts';
import { digestOf } from './bank-results-of-line.ts';
import { entryFrom } from './read-books.ts';

export async function matchBookedBankResults(tx: Transaction, all: StoredLine[]): Promise<void> {
  const lines = all.filter(({ issue }) => issue !== 'UNDONE');
  const booked = Map.groupBy(
    await listEntriesBy(
      tx,
      'bankLineId',
      lines.map(({ id }) => id),
      'open',
    ),
    (one) => one.bankLineId,
  );
  const assigned = await findAssigned(tx, lines);
  const matches: Match[] = [];
  for (const line of lines) {
    const first = assigned.get(digestOf(line));
    const own = booked.get(line.id) ?? (first ? await listEntriesOfAssigned(tx, first) : []);
    const match = { lines: [movementOf(line)], entries: own.map(entryFrom) };
    const isTaken = matches.some(({ entries }) => entries.some(({ id }) => id === own[0]?.id));
    if (!isTaken && total(match.lines) === total(match.entries)) matches.push(match);
  }
  await saveMatches(tx, all[0]!.accountId, matches);
}

/** A line's bank result may repeat a result that a person has given months (RES-12). @returns the bank result of the first month */
async function findAssigned(
  db: Db,
  lines: readonly StoredLine[],
): Promise<Map<string | null, StoredBankResult>> {
  const follow = async (bankResults: readonly (readonly [string | null, StoredBankResult])[]) => {
    const found = await listBankResultsBy(
      db,
      'id',
      bankResults.flatMap(([, { repeatOfId }]) => repeatOfId ?? []),
    );
    return bankResults.flatMap(([digest, { repeatOfId }]) =>
      found.flatMap((one) =>
        one.id === repeatOfId && one.mismatch === 'ASSIGNED' ? [[digest, one] as const] : [],
      ),
    );
  };
  const own = await listBankResultsBy(db, 'rowDigest', lines.map(digestOf));
  return new Map(await follow(await follow(own.map((one) => [one.rowDigest, one]))));
}

/** The months of one result have its origin, and follow the first. */
async function listEntriesOfAssigned(db: Db, first: StoredBankResult): Promise<StoredEntry[]> {
  const platformStationId = first.platformStationId!;
  const open = (await listEntriesBy(db, 'platformStationId', [platformStationId], 'open')).filter(
    ({ amount, bankLineId }) => bankLineId === null && amount.startsWith('-') !== (first.outcome === 'PAID'),
  );
  const asked = open.flatMap(({ months }) =>
    months.split(' ').map((billYearMonth) => ({ platformStationId, billYearMonth })),
  );
  const originOf = (one: StoredBankResult) =>
    [one.mismatch, one.fileDigest, one.fileRow, one.time, one.wholeAmount].join();
  const months = (await listBankResultsOfMonths(db, asked))
    .filter(
      (one) =>
        one.status === 'BOOKED' && originOf(one) === originOf(first) && compareIds(one.id, first.id) >= 0,
    )
    .map(({ billYearMonth }) => billYearMonth);
  return open.filter((one) => one.months.split(' ').every((month) => months.includes(month)));
}
