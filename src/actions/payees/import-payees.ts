import { leftOutNote } from '../../domain/imports/doubt.ts';
import { PAYEE_CHECKS } from '../../domain/stations/review/checks.ts';
import type { TableColumns, TableRow } from '../../files/table.ts';
import type { RowVerdict, StepwiseKind } from '../imports/import-kind.ts';
import { findRequiredStationIds } from '../stations/find-named.ts';
import { otherOwners } from '../stations/import/doubts/other-households.ts';
import { unexplainedTexts } from '../stations/import/doubts/unexplained-cells.ts';
import type { Ledger } from '../stations/import/ledger/check-ledger.ts';
import { checkLedger } from '../stations/import/ledger/check-ledger.ts';
import type { DecidedRow, LedgerCheck, LedgerDoubts } from '../stations/import/ledger/ledger-rows.ts';
import {
  COMPARED_HOUSEHOLD_COLUMN,
  COMPARED_HOUSEHOLD_HINT,
  NAMING_COLUMNS,
  OWN_STATION_NO_COLUMN,
} from '../stations/import/station-columns.ts';
import type { AccountRequest } from './account-rows.ts';
import { judgeAccountRows } from './account-rows.ts';
import { FAILURE_KEY_COLUMN, findOutdated, isUnfilled, writeUnlessOutdated } from './new-card-rows.ts';
import { PAYEE_COLUMNS, PAYEE_HINTS, PayeesInFile, payeeOf } from './payee-rows.ts';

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
const LEDGER: Ledger<AccountRequest> = {
  columns: COLUMNS,
  readsCards: () => true,
  doubts: [unexplainedTexts, otherOwners].map(exceptUnfilled),
  findStationIds: async ({ store, context }, roofs) =>
    (await findRequiredStationIds(store, context.partnerOrgId, roofs)).map(({ found }) => found),
  checks: PAYEE_CHECKS,
  async listChanges(check) {
    const inFile = new PayeesInFile(check.store);
    return { ofRows: (rows) => judgeRows(check, rows, inFile) };
  },
};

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

  check: (store, context, table) => checkLedger(store, context, table, LEDGER),
  write: writeUnlessOutdated,
};

/** A row that changes nothing raises no question. */
function exceptUnfilled(open: LedgerDoubts): LedgerDoubts {
  return async (check, survey) => {
    const find = await open(check, survey);
    return async (rows) =>
      (await find(rows)).map((own, at) => (isUnfilled(check.table.layout, rows[at]!) ? [] : own));
  };
}

async function judgeRows(
  { store, context, table }: LedgerCheck,
  all: readonly DecidedRow[],
  inFile: PayeesInFile,
): Promise<RowVerdict<AccountRequest>[]> {
  const filled = all.filter((row) => !isUnfilled(table.layout, row));
  const stations = await findRequiredStationIds(
    store,
    context.partnerOrgId,
    filled.map(({ wanted }) => wanted),
  );
  const rows = filled.map((row, at) => {
    const { faults, cardFaults } = row.wanted;
    const { found: subjectId, faults: ofStation } = stations[at]!;
    // The written card, because an export that is out of date is refused whatever the answer about its card.
    const payee = row.read.card && payeeOf(row.read.card);
    return { row, faults: [...faults, ...ofStation, ...cardFaults], payee, subjectId };
  });
  const exported = rows.filter(({ faults, payee }) => faults.length === 0 && payee?.failureKey !== undefined);
  const outdated = await findOutdated(
    store,
    exported.map(({ payee, subjectId }) => ({ ...payee!, subjectId: subjectId! })),
  );
  for (const [at, refusal] of outdated.entries()) if (refusal !== null) exported[at]!.faults.push(refusal);

  const verdicts = new Map<TableRow, RowVerdict<AccountRequest>>();
  for (const { row } of rows.filter(({ faults }) => faults.length === 0)) {
    const { refusal, cardDoubt } = row.wanted;
    if (refusal !== undefined) verdicts.set(row, { outcome: 'REFUSED', refusal });
    else if (cardDoubt !== undefined)
      verdicts.set(row, { outcome: 'UNCHANGED', note: leftOutNote(cardDoubt) });
  }
  const judged = await judgeAccountRows(
    store,
    'PAYEE',
    rows.filter(({ row }) => !verdicts.has(row)),
    inFile,
  );
  for (const { row, verdict } of judged) verdicts.set(row, verdict);
  return all.map((row) => verdicts.get(row) ?? { outcome: 'UNCHANGED' });
}
