/** Says so if a row is refused for a value that may stand in a column that was not read (IMP-16). */
import {
  ACCOUNT_MISMATCHES,
  ALL_PAID_NOT_STATED,
  BILL_NOT_NAMED,
  SHEETS_WITHOUT_RESULT,
} from '../../domain/payments/results/result-refusals.ts';
import { NO_STATION_NAMED } from '../../domain/stations/naming-faults.ts';
import { joinSentences } from '../../domain/text.ts';
import type { TableColumns, TableLayout } from '../../files/table.ts';
import { quoted } from '../../files/table-refusals.ts';
import type { NewImportRow } from '../../store/imports/import-rows.ts';

const STATION = ['platformStationNo', 'partnerStationNo', 'platformStationId'];
/** Each refusal, and the columns of which one must be read to avoid it. */
const NEEDS = [
  [NO_STATION_NAMED, STATION],
  [BILL_NOT_NAMED, ['reference', 'orderBillId', 'payeeAccountNo', ...STATION]],
  [BILL_NOT_NAMED, ['billYearMonth', 'reference', 'orderBillId', 'payeeAccountNo']],
  [ACCOUNT_MISMATCHES.NO_SUCH_TRANSFER, ['payeeAccountNo']],
  [ACCOUNT_MISMATCHES.NO_SUCH_TRANSFER, ['holder', 'householdName']],
  [ALL_PAID_NOT_STATED, ['paymentResult']],
  [SHEETS_WITHOUT_RESULT, ['paymentResult']],
] as const;

export function namingUnreadColumns(
  ofKind: TableColumns,
  { columns }: TableLayout,
): (row: NewImportRow) => NewImportRow {
  const unread = columns.filter(({ name, samples }) => name === null && samples.length > 0);
  const unmet = NEEDS.filter(
    ([, names]) => unread.length > 0 && !columns.some(({ name }) => names.some((one) => one === name)),
  );
  const others = quoted(unread.slice(0, 10).map(({ heading }) => heading));
  return (row) => {
    const [, names] = unmet.find(([{ message }]) => row.refusal?.message.en.includes(message.en)) ?? [];
    if (names === undefined) return row;
    const needed = quoted([ofKind[names.find((name) => name in ofKind)!]!.heading]);
    const advice = {
      en: `No column is read as ${needed.en}. If one of the unread columns has it (${others.en}), assign that column.`,
      zh: `没有任何一列被读作${needed.zh}。如果它在未读取的列中（${others.zh}），请指定该列的含义。`,
    };
    return { ...row, refusal: { ...row.refusal!, message: joinSentences([advice, row.refusal!.message]) } };
  };
}
