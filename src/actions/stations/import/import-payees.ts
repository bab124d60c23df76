/** The import of payees for stations that exist. Each new version then waits for another person (PYE-4). */
import type { RowRefusal } from '../../../domain/imports/import.ts';
import type { AccountKind } from '../../../domain/payees/bank-account.ts';
import { fault, NO_STATION_NAMED } from '../../../domain/stations/naming-faults.ts';
import type { TableColumns, TableRow } from '../../../files/table.ts';
import type { Store } from '../../../store/store.ts';
import type { CheckedRow, ImportContext, RowVerdict, StepwiseKind } from '../../imports/import-kind.ts';
import { type Judged, judgeEntries } from '../../payees/enter-accounts.ts';
import {
  FAILURE_KEY_COLUMN,
  findOutdated,
  isUnfilled,
  writeUnlessOutdated,
} from '../../payees/new-card-rows.ts';
import {
  changesOfPayee,
  ownerIdOf,
  PAYEE_COLUMNS,
  PAYEE_HINTS,
  type PayeeRequest,
  PayeesInFile,
  type RowPayee,
  readPayee,
  requestOfPayee,
} from '../../payees/payee-rows.ts';
import { findMappings, findStations, type Named, type NamingCells, refusalOf } from '../find-named.ts';
import { readRow } from './mapping-rows.ts';
import { reviewPayeeRows } from './review/cards.ts';
import {
  COMPARED_HOUSEHOLD_COLUMN,
  COMPARED_HOUSEHOLD_HINT,
  NAMING_COLUMNS,
  OWN_STATION_NO_COLUMN,
} from './station-columns.ts';

const { holder, accountNo, bankName, ...optionalColumns } = PAYEE_COLUMNS;

/** Here the short headings can only mean the account. */
const COLUMNS = {
  platformStationNo: OWN_STATION_NO_COLUMN,
  holder: {
    ...holder,
    otherHeadings: [...holder.otherHeadings, '户名'],
    spareHeadings: ['姓名'],
    required: true,
  },
  accountNo: { ...accountNo, otherHeadings: [...accountNo.otherHeadings, '账号', '卡号'], required: true },
  bankName: { ...bankName, otherHeadings: [...bankName.otherHeadings, '银行', '行名'], required: true },
  ...optionalColumns,
  partnerName: NAMING_COLUMNS.partnerName,
  partnerStationNo: NAMING_COLUMNS.partnerStationNo,
  platformStationId: NAMING_COLUMNS.platformStationId,
  householdName: COMPARED_HOUSEHOLD_COLUMN,
  failureKey: FAILURE_KEY_COLUMN,
} as const satisfies TableColumns;

type Column = keyof typeof COLUMNS;
export type AccountRequest = PayeeRequest & { readonly subjectId: string };
type Entry = RowPayee & { readonly subjectId: string };

export const payeesKind: StepwiseKind<Column, AccountRequest> = {
  name: 'payees',
  role: 'clerk',
  needs: 'partner-or-column',
  needsReasonToChange: true,
  rowsPerStep: 500,
  columns: COLUMNS,
  hints: {
    ...PAYEE_HINTS,
    householdName: COMPARED_HOUSEHOLD_HINT,
    failureKey: {
      en: 'Only the export of failed transfers has this column. Leave it as it is.',
      zh: '仅失败转账的换卡表有此列，请勿改动。',
    },
    platformStationNo: {
      en: 'Give our number or the partner’s. The station must exist.',
      zh: '填写我方站号或合作方站号均可。电站必须已存在。',
    },
  },

  async *check(store, context, table) {
    const inFile = new PayeesInFile(store);
    for await (const rows of table.rows()) {
      const filled = new Set(rows.filter((row) => !isUnfilled(table.layout, row)));
      const checked = await checkRows(store, context, [...filled], inFile);
      yield rows.map((row) =>
        filled.has(row) ? checked.shift()! : { row, verdict: { outcome: 'UNCHANGED' } },
      );
    }
  },

  write: writeUnlessOutdated,
};

async function checkRows(
  store: Store,
  context: ImportContext,
  tableRows: readonly TableRow<Column>[],
  inFile: PayeesInFile,
): Promise<CheckedRow<Column, AccountRequest>[]> {
  const read = tableRows.map((row) => readRow(COLUMNS, row));
  const stations = await findStationIds(
    store,
    context.partnerOrgId,
    read.map(({ cells }) => cells),
  );
  const rows = read.map(({ row, faults }, at) => {
    const { payee, faults: ofPayee } = readPayee(row);
    const { found: subjectId, faults: ofStation } = stations[at]!;
    return { row, faults: [...faults, ...ofStation, ...ofPayee], payee, subjectId };
  });
  const exported = rows.filter(({ faults, payee }) => faults.length === 0 && payee?.failureKey !== undefined);
  const outdated = await findOutdated(
    store,
    exported.map(({ payee, subjectId }) => ({ ...payee!, subjectId: subjectId! })),
  );
  for (const [at, refusal] of outdated.entries()) if (refusal !== null) exported[at]!.faults.push(refusal);
  const withheld = await reviewPayeeRows(
    store,
    context,
    rows.filter(({ faults }) => faults.length === 0),
  );
  const judged = await judgeAccountRows(
    store,
    'PAYEE',
    rows.filter(({ row }) => !withheld.has(row)),
    inFile,
  );
  return rows.map(({ row }) => ({ row, verdict: withheld.get(row) ?? judged.shift()!.verdict }));
}

/** @param read a row without faults has its account and its subject */
export async function judgeAccountRows<Name extends string>(
  store: Store,
  kind: AccountKind,
  read: readonly {
    row: TableRow<Name>;
    faults: RowRefusal[];
    payee: RowPayee | null;
    subjectId?: string | null | undefined;
  }[],
  inFile: PayeesInFile,
): Promise<CheckedRow<Name, AccountRequest>[]> {
  const rows = read.map(({ row, faults, payee, subjectId }) => ({
    row,
    faults,
    entry: faults.length > 0 ? null : { ...payee!, subjectId: subjectId! },
  }));
  const entries = rows.flatMap(({ entry }) => entry ?? []);
  const judged = await judgeEntries(store, kind, entries);
  const judgedOf = new Map(entries.map((entry, at) => [entry, judged[at]!]));
  return rows.map(({ row, faults, entry }) => ({
    row,
    verdict:
      entry === null
        ? refused(refusalOf(faults))
        : verdictOf(store, row.rowNo, entry, judgedOf.get(entry)!, inFile),
  }));
}

function verdictOf(
  store: Store,
  rowNo: number,
  entry: Entry,
  judged: Judged,
  inFile: PayeesInFile,
): RowVerdict<AccountRequest> {
  if (judged.outcome === 'REFUSED') return judged;
  const claim = inFile.claim(rowNo, `${entry.subjectId}:${ownerIdOf(judged)}`, entry);
  if (typeof claim === 'object') return refused(claim);
  const isHeld = judged.outcome === 'UNCHANGED' ? judged.inForce.status === 'HELD' : judged.hasHeldNumber;
  if (entry.failureKey !== undefined && isHeld) return refused(CARD_ON_HOLD);
  if (claim === 'SAME' || judged.outcome === 'UNCHANGED') return { outcome: 'UNCHANGED' };
  return {
    outcome: judged.outcome,
    request: { ...requestOfPayee(store, entry), subjectId: entry.subjectId },
    changes: changesOfPayee(entry, judged.before.at(-1)),
  };
}

function refused(refusal: RowRefusal): RowVerdict<AccountRequest> {
  return { outcome: 'REFUSED', refusal };
}

/** A station needs no mapping, unless the row names it by a partner's number. */
export async function findStationIds(
  store: Store,
  partnerOrgId: string | null,
  rows: readonly NamingCells[],
): Promise<Named<string>[]> {
  const stations = await findStations(store, rows);
  const byPartner = rows.filter(({ partnerStationNo }) => partnerStationNo != null);
  const mappings = await findMappings(store, partnerOrgId, byPartner);
  const mappingOf = new Map(byPartner.map((row, at) => [row, mappings[at]!]));
  return rows.map((row, at) => {
    const mapping = mappingOf.get(row);
    const { found: station, faults } = stations[at]!;
    if (mapping !== undefined && mapping.faults.length > 0) return { found: null, faults: mapping.faults };
    const found = station?.id ?? mapping?.found?.platformStationId ?? null;
    if (found !== null || faults.length > 0) return { found, faults };
    return { found, faults: [mapping === undefined ? NO_STATION_NAMED : OUR_STATION_UNCLEAR] };
  });
}

const CARD_ON_HOLD = fault(
  'CARD_ON_HOLD',
  'This is the card that is on hold. Enter another card. If this card works again, lift its hold on the household’s page.',
  '此卡就是已止付的那张卡。请填写其他银行卡；如该卡已恢复正常，请在农户页面解除止付。',
);

const OUR_STATION_UNCLEAR = fault(
  'FIELDS_MISSING',
  'The partner’s station number matches none or several of our stations. Give our station number, or the partner.',
  '该合作方站号未对应我方电站，或对应多个。请填写我方站号或合作方。',
);
