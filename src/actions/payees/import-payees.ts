import type { TableColumns, TableRow } from '../../files/table.ts';
import type { Store } from '../../store/store.ts';
import type { CheckedRow, ImportContext, StepwiseKind } from '../imports/import-kind.ts';
import { findRequiredStationIds } from '../stations/find-named.ts';
import { readRow } from '../stations/import/mapping-rows.ts';
import { reviewPayeeRows } from '../stations/import/review/cards.ts';
import {
  COMPARED_HOUSEHOLD_COLUMN,
  COMPARED_HOUSEHOLD_HINT,
  NAMING_COLUMNS,
  OWN_STATION_NO_COLUMN,
} from '../stations/import/station-columns.ts';
import type { AccountRequest } from './account-rows.ts';
import { judgeAccountRows } from './account-rows.ts';
import { FAILURE_KEY_COLUMN, findOutdated, isUnfilled, writeUnlessOutdated } from './new-card-rows.ts';
import { PAYEE_COLUMNS, PAYEE_HINTS, PayeesInFile, readPayee } from './payee-rows.ts';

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
  const stations = await findRequiredStationIds(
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
