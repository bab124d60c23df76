/** Reads the bank statement lines that are about one transfer or about its whole batch (TRL-6). */
import type { Db } from '../../db.ts';
import { BankLine, JournalLine } from '../../entities/bank.ts';
import { alias, pick, type RowOf, type Statement, sql } from '../../statement.ts';

const entry = alias(JournalLine, 'j');
const line = alias(BankLine, 'l');

/** A batch may have a credit without a name for each of its failed transfers. Debits come first. */
const LINES_MAX = 20;

const LINE = sql`${pick(line, 'id', 'accountId', 'day', 'amount', 'serialNo', 'counterparty', 'lastFour', 'remark')},
  ${pick(line, 'state', 'issue', 'subject', 'decidedBy', 'reason', 'createTime')}`;
export type StatementLine = RowOf<typeof LINE>;

/** Oldest first. @param sumKey of the transfer's batch */
export async function listStatementLines(
  db: Db,
  reference: string,
  sumKey: string,
): Promise<StatementLine[]> {
  const entries = await db.many(
    sql`SELECT ${pick(entry, 'matchId')} FROM ${entry.by('idx_journal_reference')}
         WHERE ${entry.reference} = ${reference} AND ${entry.matchId} > 0`,
  );
  const listWhere = (indexed: Statement, condition: Statement) =>
    db.many(
      sql`SELECT ${LINE} FROM ${indexed} WHERE ${condition} ORDER BY ${line.amount}, ${line.id} LIMIT ${LINES_MAX}`,
    );
  // The match of a batch also has the credits of other households' failed transfers.
  const isOwn = sql`${line.subject} IN (${[reference, sumKey]})`;
  const matched = await listWhere(
    line.by('idx_bank_line_match'),
    sql`${line.matchId} IN (${entries.map(({ matchId }) => matchId)})
        AND (${isOwn} OR ${line.subject} IS NULL OR ${line.decidedBy} IS NOT NULL)`,
  );
  // Money of a failed or unanswered transfer has no journal line. A line that a clerk has decided is about something else.
  const assumed = await listWhere(
    line.by('idx_bank_line_counts'),
    sql`${line.countsFor} IN (${[reference, sumKey]}) AND ${isOwn} AND ${line.decidedBy} IS NULL`,
  );
  const distinct = new Map([...matched, ...assumed].map((one) => [one.id, one]));
  return [...distinct.values()].sort((one, other) => one.day.localeCompare(other.day));
}
