/** The reading of statements that both APIs share. A read first closes the months that are over (STM-5). */
import { isId } from '../../domain/ids.ts';
import type { EntryKey } from '../../store/statements/entries.ts';
import { listStatementBills, type StatementBillFilter } from '../../store/statements/statement-lists.ts';
import type { Store } from '../../store/store.ts';
import { closePastMonths, type StatementMonths } from './close-months.ts';

export interface StatementMonth extends StatementMonths {
  readonly month: string;
  readonly isFinal: boolean;
  /** False for a month before the first statement, or in the future. */
  readonly hasStatement: boolean;
}

/** @param asked null: the current month */
export async function openStatementMonth(store: Store, asked: string | null): Promise<StatementMonth> {
  const months = await closePastMonths(store);
  const month = asked ?? months.currentMonth;
  const hasStatement = month >= months.firstMonth && month <= months.currentMonth;
  return { ...months, month, isFinal: month < months.currentMonth, hasStatement };
}

/** @returns null if the text is no `nextCursor` of `readBillPage` */
export function parseBillCursor(cursor: string): EntryKey | null {
  const [partnerOrgId = '', projectCompanyId = '', diffId = '', ...more] = cursor.split('-');
  const isKey = more.length === 0 && [partnerOrgId, projectCompanyId, diffId].every(isId);
  return isKey ? { partnerOrgId, projectCompanyId, diffId } : null;
}

export async function readBillPage(
  store: Store,
  filter: StatementBillFilter,
  { after, limit }: { readonly after: EntryKey | null; readonly limit: number },
) {
  const rows = await listStatementBills(store, filter, { after, limit: limit + 1 });
  const last = rows.length > limit ? rows[limit - 1]! : null;
  return {
    items: rows.slice(0, limit).map(({ diffId: _diffId, ...bill }) => bill),
    nextCursor: last && `${last.partnerOrgId}-${last.projectCompanyId}-${last.diffId}`,
  };
}
