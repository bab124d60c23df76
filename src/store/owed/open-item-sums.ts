/** Adds up the stored open items, for the page of balances and for the inbox. Each sum reads one index (BAL-1, BAL-4). */

import { BANDS, dueMonthsOf, type OpenItemSum } from '../../domain/owed/balances.ts';
import { BILLED_REASONS } from '../../domain/owed/bridge.ts';
import { REASONS_AFTER_DUE, REASONS_OF_RENT } from '../../domain/owed/owed-words.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { StoredOpenItem } from '../entities/owed.ts';
import { ProjectCompanyTable } from '../entities/partner.ts';
import { KeptCounts } from '../kept-counts.ts';
import { payingAccountIdOf } from '../payees/in-force.ts';
import {
  AS,
  alias,
  type Columns,
  is,
  joined,
  outerAlias,
  pick,
  picked,
  type Statement,
  sql,
  where,
} from '../statement.ts';

const company = alias(ProjectCompanyTable, 'c');
const paying = outerAlias(BankAccount, 'paying');
const openItem = alias(StoredOpenItem, 'part');
const summed = picked(StoredOpenItem, 'summed');

export interface OpenItemScope {
  readonly partnerOrgId: string | null;
  readonly projectCompanyId: string | null;
}

/** The same as `reasonIn`, for statements. */
export function shownReasonOf(of: Columns<'reason' | 'dueMonth'>, currentMonth: string): Statement {
  return sql`IF(${of.dueMonth} > ${currentMonth} AND ${is(of.reason, REASONS_AFTER_DUE)}, 'NOT_DUE', ${of.reason})`;
}

/** Conditions on the alias `openItem`. */
export function isInScope({ partnerOrgId, projectCompanyId }: OpenItemScope): (Statement | null)[] {
  return [
    partnerOrgId === null ? null : sql`${openItem.partnerOrgId} = ${partnerOrgId}`,
    projectCompanyId === null ? null : sql`${openItem.projectCompanyId} = ${projectCompanyId}`,
  ];
}

/**
 * `summed` groups in the order of the index, and needs no sorting. Partners and companies are then added up apart,
 * because their pairs can be thousands.
 */
export function sumOpenItems(db: Db, scope: OpenItemScope, currentMonth: string): Promise<OpenItemSum[]> {
  const cases = BANDS.map(
    (band) => sql`WHEN ${summed.dueMonth} >= ${dueMonthsOf(band, currentMonth).from} THEN ${band}`,
  );
  const figures = sql`CASE ${joined(cases, ' ')} END ${AS.text('band')}, SUM(${summed.amount}) ${AS.text('amount')}`;
  return db.many<OpenItemSum>(
    sql`WITH summed AS (
          SELECT ${pick(openItem, 'reason', 'partnerOrgId', 'projectCompanyId', 'dueMonth')}, SUM(${openItem.amount}) ${AS.text('amount')}
            FROM ${openItem.by('idx_owed_part_sums')} ${where(isInScope(scope))}
           GROUP BY ${openItem.reason}, ${openItem.partnerOrgId}, ${openItem.projectCompanyId}, ${openItem.dueMonth})
        SELECT ${shownReasonOf(summed, currentMonth)} ${AS.textOrNull('reason')}, ${summed.partnerOrgId} ${AS.text('id')}, ${figures},
               SUM(IF(${is(summed.reason, BILLED_REASONS)}, ${summed.amount}, 0)) ${AS.text('billed')}
          FROM summed GROUP BY 1, 2, 3
        UNION ALL SELECT NULL, ${summed.projectCompanyId}, ${figures}, 0
          FROM summed WHERE ${is(summed.reason, REASONS_OF_RENT)} GROUP BY 2, 3`,
  );
}

/** The rent that we owe, by the month that earned it. No index has this month, so the open items themselves are read. */
export function sumRentByMonth(db: Db, scope: OpenItemScope) {
  return db.many(
    sql`SELECT ${openItem.billYearMonth.as('month')}, SUM(${openItem.amount}) ${AS.text('amount')}
          FROM ${openItem.by('PRIMARY')} ${where([is(openItem.reason, REASONS_OF_RENT), ...isInScope(scope)])}
         GROUP BY 1 ORDER BY 1`,
  );
}

/** The companies with their paying accounts in force. The account's columns are null if there is none. */
export async function listPayingCompanies(db: Db, ids: readonly string[]) {
  if (ids.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(company, 'id', 'name')}, ${pick(paying, 'bankName', 'lastFour', 'status')}
          FROM ${company.by('PRIMARY')}
          LEFT JOIN ${paying.by('PRIMARY')} ON ${paying.id} = ${payingAccountIdOf(company.id)}
         WHERE ${company.id} IN (${ids})`,
  );
}

/** Every view of Today asks for the open work. So with more open items than this, a count answers for a while. */
export const WORK_IN_REQUEST_MAX = 2_000;
const WORK_KEPT_MS = 60_000;
const keptWork = new KeptCounts<OpenWork[]>();

export type OpenWork = Awaited<ReturnType<typeof countWork>>[number];

export async function sumOpenWork(db: Db, currentMonth: string) {
  const work = sql`${openItem.by('idx_owed_part_work')} WHERE ${openItem.workMonth} <= ${currentMonth}`;
  const beyond = await db.many(sql`SELECT 1 FROM ${work} LIMIT 1 OFFSET ${WORK_IN_REQUEST_MAX}`);
  return beyond.length === 0
    ? countWork(db, work)
    : keptWork.read(db, currentMonth, WORK_KEPT_MS, () => countWork(db, work));
}

function countWork(db: Db, work: Statement) {
  return db.many(
    sql`SELECT ${pick(openItem, 'reason')}, COUNT(DISTINCT ${openItem.platformStationId}, ${openItem.ownerId}) ${AS.text('owners')},
               COUNT(*) ${AS.text('parts')},               ABS(SUM(${openItem.amount})) ${AS.text('amount')}, MIN(${openItem.dueMonth}) ${AS.text('dueMonth')}
          FROM ${work} GROUP BY ${openItem.reason}`,
  );
}
