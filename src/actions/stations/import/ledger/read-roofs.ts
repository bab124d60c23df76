/** Turns each row of a ledger into a typed roof. An answer selects a change of the roof, and leaves the cells alone. */

import type { AnsweredDoubt, Doubt } from '../../../../domain/imports/doubt.ts';
import { dayOf } from '../../../../domain/month.ts';
import { byField, REGISTER_FIELDS } from '../../../../domain/register/fields.ts';
import { NO_END, readEnd, readPaidDay, readRange } from '../../../../domain/rent-plans/lease.ts';
import type { Roof, RoofChange, RoofField } from '../../../../domain/stations/roof.ts';
import { ROOF_FIELDS } from '../../../../domain/stations/roof.ts';
import { keepingRows } from '../../../../files/kept-rows.ts';
import type { FileTable, RowFault, Table, TableColumns, TableRow } from '../../../../files/table.ts';
import { fingerprintOf } from '../../../../store/payees/account-numbers.ts';
import type { SecretKey } from '../../../../store/secret-box.ts';
import type { Store } from '../../../../store/store.ts';
import type { DoubtedRow, Rows } from '../../../imports/screen-rows.ts';
import { PAYEE_COLUMNS, readPayee } from '../../../payees/payee-rows.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';
import { cellFaultsOf } from '../../find-named.ts';
import { NO_CYCLE, readCycle } from '../mapping-rows.ts';
import { readRow } from '../read-row.ts';

export type LedgerRow = DoubtedRow & {
  /** As the file has it, before any answer. */
  readonly read: Roof;
};

/** A doubt about how a row is read. Each answer may select a change of its roof. */
export type RoofDoubt = Doubt & { readonly changes?: Readonly<Record<string, RoofChange>> };

export interface RoofColumns {
  readonly columns: TableColumns;
  /** Without this, the columns of a card are ignored, and so are their faults. */
  readonly readsCards: boolean;
}

const CYCLE_WORD = /[月季年]|month|quarter|year|annual/i;
const NONE = [] as const;

export function withRoofs(
  store: Store,
  table: FileTable,
  kind: RoofColumns,
): Rows<LedgerRow> & Pick<Table, 'layout'> {
  const hasLeases = (table.layout as LeaseLayout).leaseColumns !== undefined;
  async function* rows() {
    for await (const group of table.rows())
      yield group.map((row) => ({ ...row, read: readRoof(store.secretKeys, row, kind, hasLeases) }));
  }
  return keepingRows({ layout: table.layout, rowCount: table.rowCount, rows });
}

export function readRoof(
  keys: readonly SecretKey[],
  row: TableRow,
  { columns, readsCards }: RoofColumns,
  hasLeases = false,
): Roof {
  const isOfCard = ({ column }: RowFault) => column !== null && column in PAYEE_COLUMNS;
  const { cells, faults } = readRow(columns, { ...row, faults: row.faults.filter((one) => !isOfCard(one)) });
  const cycleWord = cells.paymentCycle ?? null;
  const paymentCycle = cycleWord === null ? null : readCycle(cycleWord);
  if (cycleWord !== null && paymentCycle === null && !CYCLE_WORD.test(cycleWord)) faults.push(NO_CYCLE);
  const { payee, faults: ofCard } = readsCards ? readCard(row) : { payee: null, faults: NONE };
  const isWrong = (field: string) => row.cells[field] != null && cells[field] === null;
  const roof = {} as Record<RoofField, string | null>;
  for (const field of ROOF_FIELDS) roof[field] = cells[field] ?? null;
  return Object.assign(roof, {
    sheet: row.sheet,
    rowNo: row.rowNo,
    paymentCycle,
    cycleWord,
    card: payee && {
      ...payee,
      fingerprints: keys.map((key) => fingerprintOf(key, payee.accountNo)),
      isHolderAssumed: cells.holder === null,
    },
    details: byField(REGISTER_FIELDS, (field) => cells[field]),
    leaseStart: cells.firstDay ? dayOf(cells.firstDay) : (readRange(cells.term ?? '')?.firstDay ?? null),
    leaseEnd: readLeaseEnd(cells, hasLeases),
    paidUntil: cells.paidUntil == null ? null : { day: readPaidDay(cells.paidUntil) },
    faults: faults.length === 0 ? NONE : faults,
    cardFaults: ofCard,
    wrongColumns:
      faults.length === 0
        ? NONE
        : [...row.faults.flatMap(({ column }) => column ?? []), ...ROOF_FIELDS.filter(isWrong)],
    isShifted: row.faults.some(({ column }) => column === null),
  });

  /** Without a holder, the card is read as the owner's. A question then says whether it counts. */
  function readCard({ cells: written }: TableRow) {
    const holder = written.holder ?? written.householdName ?? null;
    const read = readPayee({ faults: row.faults, cells: { ...written, holder } });
    const all = [...cellFaultsOf({ ...row, faults: row.faults.filter(isOfCard) }), ...read.faults];
    return { payee: read.payee, faults: all.length === 0 ? NONE : all };
  }
}

/** In a file with leases, "Lease to" belongs to a row's rent, and ends no stored plan by itself. */
function readLeaseEnd({ endedOn, lastDay }: TableRow['cells'], hasLeases: boolean): Roof['leaseEnd'] {
  const day = readEnd(endedOn ?? '');
  if (day !== NO_END) return { day, isEarly: true };
  return lastDay == null || hasLeases ? null : { day: dayOf(lastDay), isEarly: false };
}

/** The row's roof, with the changes that the answers about its reading select. */
export const roofOf = (row: LedgerRow): Roof => withAnswers(row, '');

/** While a similar number is in doubt, the row stops the stored roof that it resembles. */
export const likelyRoofOf = (row: LedgerRow): Roof => withAnswers(row, 'same');

/** @param fallback counts for an open doubt */
function withAnswers({ read, doubts }: LedgerRow, fallback: string): Roof {
  if (doubts === undefined) return read;
  const changes = doubts.flatMap(
    (one: RoofDoubt & AnsweredDoubt) => one.changes?.[one.answer ?? fallback] ?? [],
  );
  return changes.length === 0 ? read : Object.assign({}, read, ...changes);
}

/** The row for its receipt, which shows the values that are imported in place of those that were written. */
export function shownRow(row: LedgerRow, wanted: Roof): TableRow {
  const { read } = row;
  if (wanted === read) return row;
  const cells = { ...row.cells };
  for (const field of [...ROOF_FIELDS, 'paymentCycle'] as const)
    if (wanted[field] !== read[field]) cells[field] = wanted[field];
  for (const field of REGISTER_FIELDS)
    if (wanted.details[field] !== read.details[field]) cells[field] = wanted.details[field] ?? null;
  if (wanted.card === null && (read.card !== null || wanted.cardFaults !== read.cardFaults))
    cells.accountNo = null;
  if (wanted.card !== null && wanted.card !== read.card) cells.payeeFromMonth = wanted.card.fromMonth;
  return { ...row, cells };
}
