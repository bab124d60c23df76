/** Asks one question about all unread columns, remarks and titles that are not known to be harmless (IMP-37). */

import { endWordOf } from '../../../../domain/imports/cell-texts.ts';
import { ABSENT_ROW_NO } from '../../../../domain/imports/difference.ts';
import { type Doubt, option } from '../../../../domain/imports/doubt.ts';
import { STOP } from '../../../../domain/imports/open-questions.ts';
import { UNEXPLAINED_CODE } from '../../../../domain/imports/presets.ts';
import type { Answers, Question, QuestionItem } from '../../../../domain/imports/question.ts';
import { findItemAnswer } from '../../../../domain/imports/question-items.ts';
import { findGraveWord } from '../../../../domain/imports/remarks.ts';
import { SHOWN_IN, showMarks, TITLE } from '../../../../domain/imports/text-marks.ts';
import { maskCardNumbers } from '../../../../domain/masked.ts';
import { NO_CARD, placeOf } from '../../../../domain/stations/roof.ts';
import type { Language } from '../../../../domain/text.ts';
import type { FileTable, TableRow } from '../../../../files/table.ts';
import { quotedFirst, shortened } from '../../../../files/table-refusals.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import type { Store } from '../../../../store/store.ts';
import type { CheckContext } from '../../../imports/import-kind.ts';
import type { FindDoubts } from '../../../imports/screen-rows.ts';
import type { DoubtFinder } from '../../../imports/screened-kind.ts';
import type { LeaseLayout } from '../../../rent-plans/import/lease-table.ts';
import { findStoredPlans } from '../../../rent-plans/import/stored-plans.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';
import type { RoofDoubt } from '../ledger/read-roofs.ts';
import { groupTexts, type TextDoubt } from './text-items.ts';
import type { RowTexts } from './unexplained-items.ts';
import { findingTexts } from './unexplained-items.ts';

const OPTIONS = [
  option('take', 'No, or the row already has the change: import', '不影响，或本行已相应修改：照常导入'),
  {
    ...option(
      STOP,
      'Yes: import the row, and stop the station’s payments',
      '有影响：导入本行，并对该电站止付',
    ),
    needsHouseholds: true as const,
  },
  option('skip', 'Yes, and the row lacks the change: leave it out', '有影响且本行尚未修改：不导入'),
];
const WITHOUT_CARD = option(
  'without-card',
  'Only the card: import the rows without it',
  '只影响银行卡：导入这些行，但不录入卡',
);

const roofOf = ({ cells, sheet, rowNo }: TableRow) =>
  cells.platformStationNo ?? cells.platformStationId ?? cells.partnerStationNo ?? `${sheet}/${rowNo}`;

export const unexplainedTexts: LedgerDoubts = ({ store, context, table }, { texts }) =>
  askingAboutTexts(store, table, texts, context.statements.answers, context.ask);

/** For a file that has no survey of its own. */
export const unexplainedCells: DoubtFinder = async (store, partnerOrgId, table, answers) => {
  const finder = await findingTexts(store, partnerOrgId, table);
  const texts: RowTexts[] = [];
  for await (const rows of table.rows()) texts.push(...(await finder.ofRows(rows)));
  return askingAboutTexts(store, table, texts, answers);
};

/** @param ask for the roofs that have no row */
async function askingAboutTexts(
  store: Store,
  table: FileTable,
  texts: readonly RowTexts[],
  answers: Answers = {},
  ask?: CheckContext['ask'],
): Promise<FindDoubts> {
  const { columns, leaseColumns } = table.layout as LeaseLayout;
  const grouped = await groupTexts(store, texts, answers, {
    scope: leaseColumns === undefined ? 'list' : 'ledger',
    rowCount: table.rowCount,
  });
  if (grouped.length === 0) return async () => [];
  const items = [...new Set(grouped.map(({ item }) => item))];
  const ofRows = Map.groupBy(grouped, ({ row }) => row.place);
  const hasCards = leaseColumns !== undefined && columns.some(({ name }) => name === 'accountNo');
  const question = questionOf(items, answers, hasCards);
  const doubts = new Map(items.map((item) => [item, doubtOf(question, item)]));
  const doubtOfText = ({ item, textDigest }: TextDoubt) => ({ ...doubts.get(item)!, textDigest });
  await ask?.(
    (ofRows.get(null) ?? []).map((text) => ({
      ...doubtOfText(text),
      about: { rowNo: ABSENT_ROW_NO, cells: { platformStationNo: text.row.stationNo } },
    })),
  );
  const textsOf = (row: TableRow) => ofRows.get(placeOf(row)) ?? [];
  const isLeftOut = (row: TableRow) =>
    textsOf(row).some(({ item }) => findItemAnswer(question, item, answers) === 'skip');
  const skips = items.some((item) => findItemAnswer(question, item, answers) === 'skip');
  const billed = skips ? await findBilledRoofs(store, table, isLeftOut) : new Set<string>();
  const stillBilled = askAboutBilled([...billed]);
  return async (rows) =>
    rows.map((row) => [
      ...textsOf(row).map(doubtOfText),
      ...(billed.has(roofOf(row)) ? [doubtOfBilled(stillBilled, row)] : []),
    ]);
}

/** The roofs whose rows are all left out, although their stored lease goes on. A remembered answer must not hide them. */
async function findBilledRoofs(store: Store, table: FileTable, isLeftOut: (row: TableRow) => boolean) {
  const [billed, imported] = [new Set<string>(), new Set<string>()];
  const currentMonth = await readCurrentMonth(store);
  for await (const rows of table.rows()) {
    // A list of cards says nothing about the rent.
    const leftOut = rows.filter(
      (row) => isLeftOut(row) && ('firstDay' in row.cells || 'activeFromMonth' in row.cells),
    );
    for (const row of rows) if (!isLeftOut(row)) imported.add(roofOf(row));
    const plans = await findStoredPlans(
      store,
      leftOut.map(({ cells }) => cells),
    );
    for (const row of leftOut)
      if ((plans.get(row.cells)?.rows.at(-1)?.lastDay.slice(0, 7) ?? '') > currentMonth)
        billed.add(roofOf(row));
  }
  return new Set([...billed].filter((roof) => !imported.has(roof)));
}

/** A value may be private, so only a known word of it is quoted (SEC-2). */
function nameOf({ heading, value }: QuestionItem, language: Language): string {
  const text = value?.split(SHOWN_IN)[0] ?? '';
  const word = endWordOf('', text) ?? findGraveWord(text);
  const name = shortened(showMarks(heading, language));
  return word === undefined ? name : `${name}: ${word}`;
}

function questionOf(items: readonly QuestionItem[], answers: Answers, hasCards: boolean): Question {
  const open = items.filter(({ code, remembered }) => !(answers[code] ?? remembered));
  const namesIn = (language: Language) => [
    ...new Set((open.length > 0 ? open : items).map((item) => nameOf(item, language))),
  ];
  const [{ en }, { zh }] = [quotedFirst(namesIn('en')), quotedFirst(namesIn('zh'))];
  return {
    code: UNEXPLAINED_CODE,
    text: {
      en: `Rooftally does not understand ${en}. If a column has a price, a date of the lease or a cardholder, assign it. Otherwise: does it change the rent, or who is paid? The answers are remembered.`,
      zh: `系统无法理解${zh}的内容。如果某一列是单价、租约日期或持卡人，请指定该列的含义。否则请问：它影响租金或收款人吗？以后导入时会沿用这些回答。`,
    },
    options: hasCards ? [...OPTIONS, WITHOUT_CARD] : OPTIONS,
    headings: [...new Set(items.map(({ heading }) => heading))].filter((heading) => heading !== TITLE),
  };
}

function doubtOf(question: Question, item: QuestionItem): RoofDoubt {
  return {
    question,
    item,
    finding: {
      en: `“${nameOf(item, 'en')}” is not understood, and may concern the rent or the payee.`,
      zh: `“${nameOf(item, 'zh')}”的内容未被理解，可能与租金或收款人有关。`,
    },
    changes: { [WITHOUT_CARD.value]: NO_CARD },
  };
}

function askAboutBilled(stationNos: readonly string[]): Question {
  const { en, zh } = quotedFirst(stationNos, maskCardNumbers);
  return {
    code: 'STILL_BILLED',
    text: {
      en:
        `The rent of ${en} continues to accrue, ` +
        'although the rows are left out. To stop it, add the last day under ' +
        '“Ended on”, or end the lease on the household’s page.',
      zh: `电站${zh}的行虽不导入，其租金仍会照常生成。如需停止，请在“解约日期”列填写计租的最后一天，或在农户页面办理解约。`,
    },
    options: [option('skip', 'Leave the rows out, and let the rent go on', '不导入这些行，租金照常生成')],
  };
}

function doubtOfBilled(question: Question, row: TableRow): Doubt {
  const stationNo = maskCardNumbers(roofOf(row));
  return {
    question,
    isAskedIfLeftOut: true,
    finding: { en: `The station “${stationNo}” is still billed.`, zh: `电站“${stationNo}”仍在计租。` },
  };
}
