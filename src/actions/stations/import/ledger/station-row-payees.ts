/** The optional payee in a row of a file of stations. A row is written with its payee, or not at all (PYE-4). */
import { findAnswer, option, refusalOfDoubts } from '../../../../domain/imports/doubt.ts';
import { mayBeContradicted } from '../../../../domain/imports/presets.ts';
import type { Answers, Question } from '../../../../domain/imports/question.ts';
import { fault } from '../../../../domain/stations/naming-faults.ts';
import type { Text } from '../../../../domain/text.ts';
import type { FileColumn, Table, TableLayout, TableRow } from '../../../../files/table.ts';
import type { Store } from '../../../../store/store.ts';
import type { DoubtFinder, ImportContext } from '../../../imports/import-kind.ts';
import { type Judged, judgeEntries } from '../../../payees/enter-accounts.ts';
import {
  changesOfPayee,
  ownerIdOf,
  PAYEE_COLUMNS,
  PayeesInFile,
  type RowPayee,
  readPayee,
  requestOfPayee,
} from '../../../payees/payee-rows.ts';
import { findStations } from '../../find-named.ts';
import { readRow } from '../mapping-rows.ts';
import { type Checked, isOpen, mapRows, type Pass, type PassVerdict } from './pass.ts';
import { STATION_COLUMNS, type StationColumn, type StationRowRequest } from './station-rows.ts';

/** Many files of stations have a card number without holder or bank. They still import their stations. */
function hasPayees(columns: readonly FileColumn[]): boolean {
  return hasNumbers(columns) && missingIn(columns).length === 0;
}

const missingIn = (columns: readonly FileColumn[]) =>
  (['holder', 'bankName'] as const).filter((wanted) => !columns.some(({ name }) => name === wanted));

function hasNumbers(columns: readonly FileColumn[]): boolean {
  return columns.some(({ name, samples }) => name === 'accountNo' && samples.length > 0);
}

export function warningsOfPayees({ columns }: TableLayout): Text[] {
  if (!hasNumbers(columns) || !missingIn(columns).includes('bankName')) return [];
  const missing = missingIn(columns).map((name) => PAYEE_COLUMNS[name].heading);
  const advice = columns.some(({ name, samples }) => name === null && samples.length > 0)
    ? {
        en: 'If the file has this under another heading, assign that column. Otherwise complete the file.',
        zh: '如果文件中有，只是列名不同，请指定该列的含义；否则请补上。',
      }
    : { en: 'Complete the file and upload it again.', zh: '请补上后重新上传。' };
  const lacks = {
    en: `No payees are entered from this file: it lacks “${missing.map(({ en }) => en).join('” and “')}”. ${advice.en}`,
    zh: `此文件不会录入收款账户：缺少“${missing.map(({ zh }) => zh).join('”和“')}”列。${advice.zh}`,
  };
  return [lacks];
}

const OWNERS_HOLD_CARDS: Question = {
  code: 'OWNERS_HOLD_CARDS',
  text: {
    en: 'The file has bank cards without a cardholder’s name. Is the owner the cardholder in each case?',
    zh: '文件中有银行卡，但没有写持卡人。持卡人是户主本人吗？',
  },
  options: [
    option('take', 'Yes: enter them, for a second clerk to approve', '是，录入为收款账户，由另一位财务批准'),
    option('skip', 'No, or not all: do not enter them', '不是或不全是，不录入这些卡'),
  ],
  isRemembered: true,
};

const lacksHolder = ({ cells }: TableRow) => cells.accountNo !== null && cells.holder === null;

/** Null if the file has no cards to enter. */
function holdersQuestionOf({ columns }: TableLayout, answers: Answers | undefined): Question | null {
  if (!hasNumbers(columns) || missingIn(columns).includes('bankName')) return null;
  return { ...OWNERS_HOLD_CARDS, ...(!mayBeContradicted('holder', columns, answers) && { likely: 'take' }) };
}

/** Without an answer, a new card would be dropped, and the old one paid. A row's other doubts may settle it, and come first. */
export const unknownHolders: DoubtFinder = async (_store, _partnerOrgId, { layout }, answers) => {
  const question = holdersQuestionOf(layout, answers);
  if (question === null || findAnswer(question, answers) !== null) return async () => [];
  const finding = { en: 'The card has no holder.', zh: '此行的银行卡没有写持卡人。' };
  return async (rows) =>
    rows.map((row) =>
      lacksHolder(row) && refusalOfDoubts(row.doubts) === null ? [{ question, finding }] : [],
    );
};

/** Null unless the question is asked and answered. */
async function askAboutHolders({ statements, show }: ImportContext, table: Table<StationColumn>) {
  const question = holdersQuestionOf(table.layout, statements.answers);
  if (question === null) return null;
  for await (const rows of table.rows())
    if (rows.some(lacksHolder)) {
      show?.({ questions: [question] });
      return findAnswer(question, statements.answers);
    }
  return null;
}

/**
 * @returns the rows with the faults of their payees, because the pass of stations judges each row as if the earlier
 * ones were written
 */
export async function readPayees(
  store: Store,
  context: ImportContext,
  given: Table<StationColumn>,
): Promise<{ readonly table: Table<StationColumn>; readonly pass: Pass }> {
  const answer = await askAboutHolders(context, given);
  const table = mapRows(given, (row) => {
    if (answer === null || !lacksHolder(row)) return row;
    const cells = answer === 'take' ? { holder: row.cells.householdName } : { accountNo: null };
    return { ...row, cells: { ...row.cells, ...cells } };
  });
  if (answer !== 'take' && !hasPayees(table.layout.columns))
    return { table: mapRows(table, dropFaultsOfPayee), pass: async () => new Map() };
  const inFile = new PayeesInFile(store);
  return { table: mapRows(table, addFaultsOfPayee), pass: (rows) => judgePayees(store, rows, inFile) };
}

function dropFaultsOfPayee(row: TableRow<StationColumn>): TableRow<StationColumn> {
  return { ...row, faults: row.faults.filter(({ column }) => column === null || !(column in PAYEE_COLUMNS)) };
}

function addFaultsOfPayee(row: TableRow<StationColumn>): TableRow<StationColumn> {
  const added = readPayee(row).faults.map(({ message }) => ({ column: 'accountNo' as const, message }));
  return { ...row, faults: [...row.faults, ...added] };
}

/** The first month of the new owner, if the row records a sale. */
function buyersMonthOf({ verdict }: Checked): string | null {
  const change = 'request' in verdict ? verdict.request.change : undefined;
  return change?.householdName == null ? null : change.fromMonth;
}

async function judgePayees(
  store: Store,
  checked: readonly Checked[],
  inFile: PayeesInFile,
): Promise<Map<Checked, PassVerdict>> {
  const rows = checked.flatMap((one) => {
    const { payee } = readPayee(one.row);
    if (payee === null || !isOpen(one)) return [];
    const { cells } = readRow(STATION_COLUMNS, one.row);
    return { one, cells, payee: { ...payee, fromMonth: payee.fromMonth ?? buyersMonthOf(one) } };
  });
  // A row with an id may give its station another number.
  const stations = await findStations(
    store,
    rows.map(({ cells: { platformStationId, platformStationNo } }) =>
      platformStationId === null ? { platformStationNo } : { platformStationId },
    ),
  );
  const stored = rows.flatMap(({ one, payee }, at) => {
    const station = stations[at]!.found;
    return station === null ? [] : { one, ...payee, subjectId: station.id };
  });
  const judged = await judgeEntries(store, 'PAYEE', stored);
  const judgedOf = new Map(stored.map(({ one }, at) => [one, judged[at]!]));
  return new Map(
    rows.map(({ one, cells, payee }, at) => {
      const platformStationId = stations[at]!.found?.id ?? null;
      const named = { platformStationId, platformStationNo: cells.platformStationNo! };
      return [one, verdictOf(store, one, { named, payee }, judgedOf.get(one) ?? null, inFile)];
    }),
  );
}

/** @param asStored null if the station is new */
function verdictOf(
  store: Store,
  checked: Checked,
  { named, payee }: Pick<StationRowRequest, 'named'> & { readonly payee: RowPayee },
  asStored: Judged | null,
  inFile: PayeesInFile,
): PassVerdict {
  const buyersMonth = buyersMonthOf(checked);
  if (buyersMonth !== null && payee.fromMonth! < buyersMonth)
    return { outcome: 'REFUSED', refusal: BEFORE_THE_BUYER };
  // The sale is not stored yet, so the stored payee of that month is still the seller's.
  const judged = buyersMonth === null ? asStored : null;
  if (judged?.outcome === 'REFUSED') return judged;
  const owner = judged === null ? 'new' : ownerIdOf(judged);
  const claim = inFile.claim(
    checked.row.rowNo,
    `${named.platformStationId ?? `new ${named.platformStationNo}`}:${owner}`,
    payee,
  );
  if (typeof claim === 'object') return { outcome: 'REFUSED', refusal: claim };
  if (claim === 'SAME' || judged?.outcome === 'UNCHANGED') return { outcome: 'UNCHANGED' };
  return {
    outcome: judged?.outcome ?? 'CREATED',
    request: { named, payee: requestOfPayee(store, payee) },
    changes: changesOfPayee(payee, judged?.before.at(-1)),
  };
}

const BEFORE_THE_BUYER = fault(
  'INVALID_FIELD',
  'The payee in this row must belong to the row’s household, but “Payee from” is before that household’s first month. Empty the cell, and enter the seller’s account separately.',
  '此行的收款账户应属于此行的户主，但“收款起始账期”早于该户主的起始账期。请清空该单元格；原户主的账户请另行录入。',
);
