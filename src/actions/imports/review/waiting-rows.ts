/** Decides which differences and rows wait in the inbox: after a later upload's check, and after their import (IMP-33). */

import {
  ABSENT_ROW_NO,
  MISSING_ROOF,
  NOTHING_ASKED,
  shownFinding,
  WHOLE_ROW,
} from '../../../domain/imports/difference.ts';
import { answerOf } from '../../../domain/imports/doubt.ts';
import { REFUSAL_HEADING } from '../../../domain/imports/import-words.ts';
import { UNEXPLAINED_CODE } from '../../../domain/imports/presets.ts';
import { TITLE } from '../../../domain/imports/text-marks.ts';
import { REGISTER_FIELDS } from '../../../domain/register/fields.ts';
import { valueOfCell } from '../../../domain/register/judge-cell.ts';
import { isPriceName } from '../../../domain/rent-plans/lease-columns.ts';
import { TERM_FIELDS } from '../../../domain/stations/review/mapping-terms.ts';
import type { TableRow } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import { forgetExcusedRoofs, listExcusedRoofs } from '../../../store/imports/differences.ts';
import { findImport, type StoredImport } from '../../../store/imports/imports.ts';
import { listStoppedBy } from '../../../store/imports/open-questions.ts';
import {
  keepRefusedRows,
  listHandledRowKeys,
  listReplaceable,
  settleAnswered,
  settleDifferences,
} from '../../../store/imports/waiting-differences.ts';
import type { AskedQuestions } from '../asked-questions.ts';
import type { CheckedRow } from '../import-kind.ts';
import { rowKeyOf } from '../import-kind.ts';
import { traceContinued } from './continued-imports.ts';
import type { FileDifferences, NewDifference } from './file-differences.ts';
import type { RoofQuestions } from './roof-questions.ts';
import { questionOfDropped, SETTLE } from './stop-warnings.ts';

const OWN_COLUMNS = [
  'householdName',
  'projectCompanyName',
  'accountNo',
  'platformStationNo',
  'paidUntil',
  ...TERM_FIELDS,
  ...REGISTER_FIELDS,
];

type EarlierLine = Awaited<ReturnType<typeof listReplaceable>>[number];

interface Replacement {
  /** Takes the verdicts of the check, group by group. */
  see(checked: readonly CheckedRow<string, unknown>[]): void;
  /** Called after the last row. Asks whether the questions are obsolete that this file no longer raises. */
  ask(db: Db, asked: AskedQuestions, rows: RoofQuestions): Promise<void>;
  /**
   * Called once, after `ask`.
   * @returns the lines that keep the replaced questions' roofs stopped until this import ends. The caller stores them.
   */
  save(db: Db, found: FileDifferences, rows: RoofQuestions): Promise<NewDifference[]>;
}

/** An upload replaces an earlier difference if it differs there too, or if it has that value and agrees with the books. */
export async function replacingEarlier(db: Db, stored: StoredImport): Promise<Replacement> {
  const earlier = await listEarlier(db, stored);
  const byStationNo = Map.groupBy(earlier, ({ stationNo }) => stationNo);
  const isContinued = stored.choices?.continues !== undefined;
  const excused = stored.kind === 'stations' && !isContinued ? await listExcusedRoofs(db) : [];
  const excusedIds = new Map(excused.map(({ id, stationNo }) => [stationNo, id]));
  /** With the number of the row that covers the line. */
  const covered = new Map<EarlierLine, number>();
  const kept = new Set<EarlierLine>();
  const returnedIds: string[] = [];
  const isStopping = (one: EarlierLine, found: FileDifferences) =>
    one.platformStationId !== null &&
    one.field !== MISSING_ROOF &&
    Number(one.isWaiting) === 1 &&
    !found.isKnownOutdated(one.valueDigest);
  const isReplaced = (one: EarlierLine, found: FileDifferences, rows: RoofQuestions) =>
    !kept.has(one) &&
    (covered.has(one) ||
      (one.field === WHOLE_ROW ? rows.has(one.stationNo) : found.has(one)) ||
      // The same file has been searched for its missing roofs again.
      (one.field === MISSING_ROOF && isContinued));
  return {
    see(checked) {
      for (const { row, verdict } of checked) {
        const stationNo = rowKeyOf(row.cells);
        if (stationNo === null || row.rowNo === ABSENT_ROW_NO) continue;
        if (excusedIds.has(stationNo)) returnedIds.push(excusedIds.get(stationNo)!);
        for (const one of byStationNo.get(stationNo) ?? [])
          if (covers(one, { row, verdict })) covered.set(one, row.rowNo);
      }
    },
    async ask(db, asked, rows) {
      const withUnreadEnds = await listImportsWithUnreadEnds(db, stored.id, [...covered.keys()]);
      for (const one of covered.keys())
        if (one.field === 'lastDay' && withUnreadEnds.has(one.importId)) covered.delete(one);
      // These files come from an earlier upload, so they are not older than it.
      if (isContinued || isDownloadOfRefused(await headingsOf(db, stored.id))) return;
      const { differences: found } = asked;
      const dropped = earlier.filter(
        (one) =>
          isReplaced(one, found, rows) &&
          isStopping(one, found) &&
          one.fileDigest !== stored.fileDigest &&
          !(one.field === WHOLE_ROW ? rows.repeats(one) : found.hasValue(one.valueDigest)),
      );
      const rowNos = new Map(dropped.map((one) => [one.stationNo, covered.get(one) ?? one.rowNo]));
      const question = questionOfDropped([...rowNos.keys()]);
      const [first] = await asked.ask(
        [...rowNos.values()].map((rowNo) => ({
          question,
          finding: question.text,
          about: { rowNo, cells: {} },
        })),
      );
      if (first?.answer !== SETTLE) for (const one of dropped) kept.add(one);
    },
    async save(tx, found, rows) {
      const replaced = earlier.filter((one) => isReplaced(one, found, rows));
      await settleDifferences(tx, stored.id, replaced);
      await forgetExcusedRoofs(tx, returnedIds);
      const stopping = [...covered].filter(([one]) => isStopping(one, found) && !kept.has(one));
      const stopped = new Set(stopping.length === 0 ? [] : await listStoppedBy(tx, stored.id));
      return stopping.flatMap(([{ platformStationId, stationNo, question }, rowNo]) => {
        if (stopped.has(platformStationId!)) return [];
        stopped.add(platformStationId!);
        return { ...UNTIL_CONFIRMED, platformStationId, stationNo, question, rowNo };
      });
    },
  };
}

async function headingsOf(db: Db, importId: string): Promise<string[]> {
  return (await findImport(db, importId))?.layout?.columns.map(({ heading }) => heading) ?? [];
}

const isDownloadOfRefused = (headings: readonly string[]): boolean =>
  Object.values<string>(REFUSAL_HEADING).some((heading) => headings.includes(heading));

/** A preview lets no money out, because its upload may still be declined. */
const UNTIL_CONFIRMED = {
  code: null,
  field: WHOLE_ROW,
  valueDigest: null,
  answer: NOTHING_ASKED,
  isRemembered: 0,
  shown: shownFinding({
    en: 'An earlier upload had a question about this household. This file no longer has that change.',
    zh: '先前上传的文件中有关于该户的问题，此文件中已没有该变动。',
  }),
};

/** A file without the column "Ended on" does not take back an end date that an earlier file had there. */
async function listImportsWithUnreadEnds(
  db: Db,
  laterId: string,
  earlier: readonly { readonly importId: string }[],
): Promise<Set<string>> {
  const hasEnds = async (id: string) =>
    (await findImport(db, id))?.layout?.columns.some(({ name }) => name === 'endedOn');
  const ids = new Set<string>();
  if (earlier.length === 0 || (await hasEnds(laterId))) return ids;
  for (const id of new Set(earlier.map(({ importId }) => importId))) if (await hasEnds(id)) ids.add(id);
  return ids;
}

function covers(
  { field, platformStationId }: EarlierLine,
  { row: { cells }, verdict }: CheckedRow<string, unknown>,
): boolean {
  // A list of phone numbers does not say that a lease goes on.
  if (field === MISSING_ROOF) return statesField(cells, field);
  // A row of no stored roof that has something to write waits until the later import has ended.
  if (field === WHOLE_ROW) return platformStationId !== null || verdict.outcome === 'UNCHANGED';
  if (verdict.outcome === 'REFUSED' || verdict.note?.code === 'LEFT_OUT') return false;
  return statesField(cells, field);
}

/** A lease is compared with the books only if its row has a price. */
export function statesField(cells: TableRow['cells'], field: string): boolean {
  // An unreadable ID number does not agree with the books.
  if (field === 'idNumber') return valueOfCell(field, cells[field]) !== null;
  if (OWN_COLUMNS.includes(field)) return cells[field] != null;
  // The cell of a price step has its column's position after its name.
  return Object.entries(cells).some(
    ([cell, value]) => value !== null && isPriceName(cell.replace(/\d+$/, '')),
  );
}

/** In the transaction that ends an import. */
export async function keepUnanswered(db: Db, stored: StoredImport): Promise<void> {
  const { id, kind, layout } = stored;
  await settleAnswered(db, id);
  // Doubtful payments are kept as open bank results instead (IMP-7).
  if (kind === 'results' || kind === 'earlier-payments') return;
  await keepRowsOfOpenQuestions(db, stored);
  // The check has decided about the rows of stored roofs.
  const earlier = (await listEarlier(db, stored)).filter(
    ({ field, platformStationId }) => field === WHOLE_ROW && platformStationId === null,
  );
  if (earlier.length === 0) return;
  const listed = (layout?.questions ?? []).flatMap(({ code, differences }) => (differences ? code : []));
  const handled = await listHandledRowKeys(db, id, [...openRefusalCodesOf(stored), ...listed]);
  await settleDifferences(
    db,
    id,
    earlier.filter(({ stationNo }) => handled.has(stationNo)),
  );
}

/** Lets the refused rows wait whose questions are no differences. */
export function keepRowsOfOpenQuestions(db: Db, stored: StoredImport): Promise<void> {
  return keepRefusedRows(db, stored.id, openRefusalCodesOf(stored));
}

function openRefusalCodesOf({ layout, choices }: StoredImport): string[] {
  return (layout?.questions ?? [])
    .filter((one) => !one.differences && answerOf(one, choices?.statements.answers) === null)
    .map((one) => one.refusalCode ?? one.code);
}

async function listEarlier(db: Db, stored: StoredImport): Promise<EarlierLine[]> {
  const all = await listReplaceable(db, stored);
  const continues = stored.choices?.continues;
  if (continues !== undefined) {
    // A continued file is older than the uploads after it, so it replaces only the import that it continues. After an
    // undo, the same rows also wait in the other imports of that upload.
    const uploadOf = async (id: string) => (await traceContinued(db, id)).at(-1);
    const upload = await uploadOf(continues.importId);
    const relatedIds = new Set<string>();
    for (const id of new Set(all.map(({ importId }) => importId)))
      if ((await uploadOf(id)) === upload) relatedIds.add(id);
    const rowNos = new Set(continues.rowNos);
    return all.filter(
      ({ importId, rowNo }) =>
        importId === continues.importId || (relatedIds.has(importId) && rowNos.has(rowNo)),
    );
  }
  // Any column may have raised the question about a whole row, so a file with fewer columns does not settle it. Nor
  // does a download of refused rows settle a question about a title, because it has lost the titles.
  const own = await headingsOf(db, stored.id);
  const isDownload = isDownloadOfRefused(own);
  const [coveredIds, withTitles] = [new Set<string>(), new Set<string>()];
  for (const id of new Set(all.flatMap(({ field, importId }) => (field === WHOLE_ROW ? importId : [])))) {
    const { columns = [], questions = [] } = (await findImport(db, id))?.layout ?? {};
    if (columns.every(({ heading }) => own.includes(heading))) coveredIds.add(id);
    if (questions.some(({ items }) => items?.some(({ heading }) => heading === TITLE))) withTitles.add(id);
  }
  const isLost = ({ importId, question, platformStationId }: EarlierLine) =>
    isDownload && withTitles.has(importId) && question === UNEXPLAINED_CODE && platformStationId !== null;
  return all.filter((one) => one.field !== WHOLE_ROW || (coveredIds.has(one.importId) && !isLost(one)));
}
