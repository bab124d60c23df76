/** The kind of import `earlier-payments`: each row is the total that was paid for one month of a station (PAY-13). */

import { leftOutNote, refusalOfDoubts } from '../../../domain/imports/doubt.ts';
import type { RowRefusal } from '../../../domain/imports/import.ts';
import { consequencesOfBill } from '../../../domain/imports/outlook.ts';
import { maskBankText, maskLongNumbers } from '../../../domain/masked.ts';
import { fileRowOf } from '../../../domain/payments/results/bank-result.ts';
import {
  EARLIER_MISMATCHES,
  faultsOfValues,
  monthInSeveralRows,
  type NewEarlierPayment,
  withoutOurStation,
} from '../../../domain/payments/results/earlier-payment.ts';
import { asKept } from '../../../domain/payments/results/result-refusals.ts';
import { isActive } from '../../../domain/stations/mapping-period.ts';
import { monthNotMapped } from '../../../domain/stations/naming-faults.ts';
import type { Table, TableColumns, TableRow } from '../../../files/table.ts';
import { readMonthTimeMs } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { cycleOf, type NamedMapping } from '../../../store/stations/named.ts';
import type { CheckedRow, StepwiseKind } from '../../imports/import-kind.ts';
import type { DoubtedRow } from '../../imports/screen-rows.ts';
import { BILL_COLUMNS } from '../../ledger/bill-columns.ts';
import { addConsequences } from '../../ledger/row-consequences.ts';
import { cellFaultsOf, findMappings, type Named, refusalOf } from '../../stations/find-named.ts';
import { COMPARED_HOUSEHOLD_HINT, NAMING_COLUMNS } from '../../stations/import/station-columns.ts';
import { judgeEarlierPayments, recordEarlierPayments } from './earlier-payments.ts';
import { keepEarlierPayments, undoEarlierPayments } from './undo-earlier-payments.ts';

const COLUMNS = {
  partnerName: NAMING_COLUMNS.partnerName,
  partnerStationNo: NAMING_COLUMNS.partnerStationNo,
  platformStationNo: NAMING_COLUMNS.platformStationNo,
  householdName: NAMING_COLUMNS.householdName,
  billYearMonth: BILL_COLUMNS.billYearMonth,
  // The headings 金额 (amount) and 租金 (rent) are not listed, because they may mean the amount due. A person must assign
  // such a column.
  amount: {
    kind: 'amount',
    heading: { en: 'Paid amount', zh: '已付金额' },
    otherHeadings: [
      ...['付款金额', '实付金额', '支付金额', '已支付金额', '已付款金额', '实发金额', '发放金额'],
      ...['已付租金', '实付租金', '实发租金', '已付', '实付', 'Paid', 'Amount paid', 'Payment amount'],
    ],
    required: true,
  },
  paidTime: {
    kind: 'time',
    heading: { en: 'Paid at', zh: '付款时间' },
    otherHeadings: [
      ...['付款日期', '支付时间', '支付日期', '发放日期', '发放时间', '交易日期', '交易时间'],
      ...['Paid on', 'Paid date', 'Payment date', 'Payment time'],
    ],
  },
  remark: {
    kind: 'text',
    quotesAccounts: true,
    heading: { en: 'Remark', zh: '备注' },
    otherHeadings: ['摘要', 'Remarks', 'Note'],
  },
  platformStationId: NAMING_COLUMNS.platformStationId,
} as const satisfies TableColumns;
type Name = keyof typeof COLUMNS;

export const earlierPaymentsKind: StepwiseKind<Name, NewEarlierPayment> = {
  name: 'earlier-payments',
  role: 'clerk',
  needs: 'partner-or-column',
  columns: COLUMNS,
  hints: {
    partnerName: {
      en: 'The partner’s code or name. Not needed if the partner is chosen with the file.',
      zh: '合作方的机构代码或名称。上传时已选择合作方则可不填。',
    },
    partnerStationNo: {
      en: 'Give the partner’s station number or ours.',
      zh: '合作方站号和我方站号填写其一即可。',
    },
    householdName: COMPARED_HOUSEHOLD_HINT,
    amount: {
      en: 'The total that was paid for the month. If it is less than the bill, the outstanding amount stays payable.',
      zh: '该账期已付的总额。少于账单金额时，其余部分仍可付款。',
    },
    platformStationId: {
      en: 'Only needed if several of our stations have the same number.',
      zh: '仅在我方多个电站站号相同时需要。',
    },
  },

  async *check(store, { partnerOrgId }, table) {
    const nowMs = await readMonthTimeMs(store);
    const rowCounts = await countRowsByMonth(store, partnerOrgId, table);
    for await (const rows of table.rows()) {
      const mappings = await findMappingsOf(store, partnerOrgId, rows);
      const read = rows.map((row, at) => readRow(row, mappings[at]!, { nowMs, rowCounts }));
      yield await addConsequences(store, await checkRows(store, read), ({ amount }, bill) =>
        consequencesOfBill(null, bill.pushed, bill.paymentBasis, amount, bill),
      );
    }
  },

  undo: undoEarlierPayments,

  write: async (tx, { importId, importer, fileDigest }, payments) =>
    keepEarlierPayments(
      tx,
      importId,
      payments,
      await recordEarlierPayments(tx, payments, { importId, fileDigest, actor: importer.name }),
    ),
};

function findMappingsOf(db: Db, partnerOrgId: string | null, rows: readonly TableRow<Name>[]) {
  return findMappings(
    db,
    partnerOrgId,
    rows.map((row) => row.cells),
  );
}

/**
 * Counts the rows of each station and month in a first pass, so that the first of two rows for a month can be refused
 * too.
 */
async function countRowsByMonth(
  db: Db,
  partnerOrgId: string | null,
  table: Table<Name>,
): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  for await (const rows of table.rows())
    for (const [at, { found }] of (await findMappingsOf(db, partnerOrgId, rows)).entries()) {
      const { billYearMonth } = rows[at]!.cells;
      if (found?.platformStationId == null || billYearMonth === null) continue;
      const key = monthKey(found.platformStationId, billYearMonth);
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  return counts;
}

function monthKey(platformStationId: string, month: string): string {
  return `${platformStationId}/${month}`;
}

interface ReadRow {
  readonly row: DoubtedRow<Name>;
  readonly mapping: NamedMapping | null;
  /** Null if the row lacks a value that a payment needs. Then it has a fault. */
  readonly payment: NewEarlierPayment | null;
  readonly faults: readonly RowRefusal[];
}

interface FileState {
  readonly nowMs: number;
  readonly rowCounts: ReadonlyMap<string, number>;
}

function readRow(
  row: DoubtedRow<Name>,
  { found: mapping, faults: namingFaults }: Named<NamedMapping>,
  { nowMs, rowCounts }: FileState,
): ReadRow {
  const { billYearMonth, amount, paidTime, remark, householdName } = row.cells;
  const faults = [
    ...cellFaultsOf(row),
    ...faultsOfValues(row.cells, nowMs, cycleOf(mapping)),
    ...namingFaults,
  ];
  const incomplete = { row, mapping, payment: null, faults };
  if (mapping === null) return incomplete;
  const { partnerOrgId, partnerStationNo, platformStationId } = mapping;
  if (platformStationId === null) faults.push(withoutOurStation(partnerStationNo));
  if (billYearMonth === null) return incomplete;
  if (!isActive(mapping, billYearMonth))
    faults.push(monthNotMapped(partnerStationNo, billYearMonth, [mapping]));
  if (platformStationId === null) return incomplete;
  const rowCount = rowCounts.get(monthKey(platformStationId, billYearMonth)) ?? 1;
  if (amount === null && rowCount > 1) faults.push(monthInSeveralRows(billYearMonth, rowCount));
  if (amount === null) return incomplete;
  const doubt = refusalOfDoubts(row.doubts);
  const payment = {
    partnerOrgId,
    partnerStationNo,
    platformStationId,
    billYearMonth,
    amount,
    paidTime,
    remark: remark && maskBankText(remark),
    paidTo:
      householdName === null
        ? null
        : { name: maskLongNumbers(householdName).slice(0, 120).toWellFormed(), lastFour: null },
    fileRow: fileRowOf(row),
    ...(doubt && { doubt }),
    ...(rowCount > 1 ? { rowsOfMonth: rowCount } : {}),
  };
  return { row, mapping, payment, faults };
}

/** Rows with faults are judged too, so that their refusal also says if the month is locked or already paid. */
async function checkRows(db: Db, rows: readonly ReadRow[]): Promise<CheckedRow<Name, NewEarlierPayment>[]> {
  const payments = rows.flatMap(({ payment }) => payment ?? []);
  const verdicts = await judgeEarlierPayments(db, payments);
  const verdictOf = new Map(payments.map((payment, at) => [payment, verdicts[at]!]));
  return rows.map(({ row, mapping, payment, faults }) => {
    // If the uploader has answered that this row's money came back, the row is not recorded. It still counts among the
    // file's rows for its station and month. So a second row for that month is refused, because it may be the very
    // payment that came back.
    const returned = row.doubts?.find(({ answer }) => answer === 'returned');
    if (returned !== undefined)
      return { row, verdict: { outcome: 'UNCHANGED', note: leftOutNote(returned) } };
    const judged = payment === null ? null : verdictOf.get(payment)!;
    const allFaults = judged?.outcome === 'REFUSED' ? [...faults, judged.refusal] : faults;
    const shown = { amount: row.cells.amount, found: namesOf(mapping) };
    if (judged?.outcome === 'REFUSED' && faults.length === 0 && judged.refusal.code in EARLIER_MISMATCHES)
      return {
        row,
        verdict: { outcome: 'REFUSED', refusal: asKept(judged.refusal), request: payment!, ...shown },
      };
    if (payment === null || allFaults.length > 0)
      return { row, verdict: { outcome: 'REFUSED', refusal: refusalOf(allFaults), ...shown } };
    return judged?.outcome === 'UNCHANGED'
      ? { row, verdict: { outcome: 'UNCHANGED', ...shown } }
      : { row, verdict: { outcome: 'CREATED', request: payment, ...shown } };
  });
}

function namesOf(mapping: NamedMapping | null): Readonly<Record<string, string | null>> {
  if (mapping === null) return {};
  const { partnerName, partnerStationNo, platformStationNo, householdName } = mapping;
  return { partnerName, partnerStationNo, platformStationNo, householdName };
}
