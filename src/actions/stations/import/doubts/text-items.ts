/** Groups a file's unexplained texts into the items that a clerk answers, and recalls earlier answers (IMP-66). */

import { hasForm } from '../../../../domain/imports/cell-forms.ts';
import type { FoundText } from '../../../../domain/imports/cell-texts.ts';
import type { Doubt } from '../../../../domain/imports/doubt.ts';
import { STOP } from '../../../../domain/imports/open-questions.ts';
import type { Answers, QuestionItem } from '../../../../domain/imports/question.ts';
import { columnCodesOf, itemOf, valuesOf } from '../../../../domain/imports/question-items.ts';
import { inSteps } from '../../../../domain/in-steps.ts';
import { maskLongNumbers, maskPersonalNumbers } from '../../../../domain/masked.ts';
import { sha256Hex } from '../../../../domain/sha256.ts';
import type { Db } from '../../../../store/db.ts';
import { listTextAnswers } from '../../../../store/imports/text-answers.ts';
import type { RowTexts } from './unexplained-items.ts';

const STEP_SIZE = 1_000;
/** A remark beside more roofs is a habit of the ledger, and one item. A grave remark is asked roof by roof all the same. */
const ROOFS_ASKED_SINGLY_MAX = 20;
/** A word that this many roofs share is one of its column's categories, such as a colour, and no text about one roof. */
const CATEGORY_ROOFS_MIN = 3;
const THING_FORMS = ['label', 'person', 'place', 'code'] as const;
const HOUSEHOLDS_NAMED_MAX = 8;

export interface TextDoubt extends Pick<Doubt, 'textDigest'> {
  readonly row: RowTexts;
  readonly item: QuestionItem;
}

/** One text in one row. */
interface Mention {
  readonly row: RowTexts;
  readonly text: FoundText;
  /** Equal for equal texts under equal headings. */
  readonly plain: QuestionItem;
  readonly digest: string;
  readonly formerDigest: string | undefined;
}

/** The mentions with equal keys share an item. */
interface Grouped extends Mention, TextDoubt {
  readonly shows?: 'households' | 'values';
}

/**
 * @param scope an answer about a list of cards says nothing about a lease
 * @returns equal items are the same object
 */
export async function groupTexts(
  db: Db,
  rows: readonly RowTexts[],
  answers: Answers,
  { scope, rowCount }: { readonly scope: string; readonly rowCount: number },
): Promise<TextDoubt[]> {
  const digestOf = ({ code }: QuestionItem, { roof }: RowTexts) =>
    sha256Hex(JSON.stringify([scope, code, roof]));
  const plains = new Map<string, QuestionItem>();
  const mentions = rows.flatMap((row) =>
    row.texts.map((text): Mention => {
      const key = `${text.heading}\n${text.value}`;
      if (!plains.has(key)) plains.set(key, itemOf(text.heading, text.value));
      const plain = plains.get(key)!;
      const formerDigest = text.formerValue && digestOf(itemOf(text.heading, text.formerValue), row);
      return { row, text, plain, digest: digestOf(plain, row), formerDigest };
    }),
  );
  const roofCounts = new Map(
    [...Map.groupBy(mentions, ({ plain }) => plain.code)].map(([code, own]) => [
      code,
      new Set(own.map(({ row }) => row.roof)).size,
    ]),
  );
  const categoryDigestOf = ({ plain }: Mention) => sha256Hex(JSON.stringify([scope, plain.code]));
  const remembered = await recall(db, [
    ...mentions.flatMap(({ text, digest }) => (text.value === null || text.is === 'title' ? [] : digest)),
    ...mentions.flatMap(({ formerDigest }) => formerDigest ?? []),
    ...mentions.flatMap((one) => (one.text.is === 'word' ? categoryDigestOf(one) : [])),
  ]);
  const needsItem = ({ text, digest, plain }: Mention) => {
    if (text.mayBeName) return roofCounts.get(plain.code)! < CATEGORY_ROOFS_MIN;
    const earlier = remembered.get(digest) ?? answers[plain.code];
    return !text.isStoredNote || (Boolean(earlier) && earlier !== 'take' && earlier !== STOP);
  };
  const needed = mentions.filter(needsItem);
  const ofColumns = Map.groupBy(
    needed.filter(({ digest }) => !remembered.has(digest)),
    ({ text }) => text.heading,
  );
  const grouped = needed.map((one) => {
    const roofs = roofCounts.get(one.plain.code)!;
    const ofCategory = one.text.is === 'word' ? remembered.get(categoryDigestOf(one)) : undefined;
    const isCategory = ofCategory !== undefined || roofs >= CATEGORY_ROOFS_MIN;
    const own = remembered.get(one.digest) ?? remembered.get(one.formerDigest ?? '');
    const filled = ofColumns.get(one.text.heading)?.length ?? 0;
    return group(one, answers, {
      remembered: own ?? ofCategory,
      wordDigest: isCategory && own === undefined ? categoryDigestOf(one) : one.digest,
      isSingle: one.text.is === 'grave' || roofs <= ROOFS_ASKED_SINGLY_MAX,
      isSparse: filled <= Math.min(ROOFS_ASKED_SINGLY_MAX, Math.ceil(rowCount / 2)),
    });
  });
  const items = new Map(
    [...Map.groupBy(grouped, ({ item }) => item.code)].map(([code, own]) => [code, showItem(own)]),
  );
  return grouped.map(({ row, item, textDigest }) => ({ row, item: items.get(item.code)!, textDigest }));
}

async function recall(db: Db, digests: readonly string[]): Promise<Map<string, string>> {
  const answers = new Map<string, string>();
  for (const step of inSteps([...new Set(digests)], STEP_SIZE))
    for (const [digest, answer] of await listTextAnswers(db, step)) answers.set(digest, answer);
  return answers;
}

interface Known {
  readonly remembered: string | undefined;
  /** Under which an answer about the text's whole column is remembered for this text. */
  readonly wordDigest: string;
  readonly isSingle: boolean;
  /** Few rows have a new text in this column, so each says something about its roof. */
  readonly isSparse: boolean;
}

/** The first case that fits decides. */
function group(
  one: Mention,
  answers: Answers,
  { remembered, wordDigest, isSingle, isSparse }: Known,
): Grouped {
  const { row, text, plain } = one;
  const wholeColumn = itemOf(text.heading);
  const column = columnCodesOf(text.heading);
  const isOfColumn = text.is === 'figure' || text.is === 'word';
  const codeOf = (...parts: readonly (string | null | undefined)[]) =>
    `TEXT_${sha256Hex(JSON.stringify(parts)).slice(0, 20).toUpperCase()}`;

  if (text.is === 'title') return { ...one, item: plain };
  // Release 0.6.0 remembered answers for all roofs, under these codes.
  if (text.is !== 'grave' && remembered === undefined) {
    if (answers[plain.code]) return { ...one, item: plain };
    if (isOfColumn && answers[wholeColumn.code]) return { ...one, item: wholeColumn };
  }
  const asked = { ...wholeColumn, code: column.asked, rememberedAs: column.known };
  if (text.is === 'figure')
    return { ...one, item: answers[column.known] ? { ...wholeColumn, code: column.known } : asked };
  const ofWord = { ...one, textDigest: wordDigest, shows: 'values' } as const;
  if (text.is === 'word' && remembered !== undefined && remembered !== STOP) {
    const code = codeOf(wholeColumn.code, remembered);
    return { ...ofWord, item: { ...wholeColumn, code, rememberedAs: null, remembered } };
  }
  // Beside a stored roof, a sentence is a remark, and so is any new word in a known or nearly empty column.
  const isRemark =
    row.isStored && (Boolean(answers[column.known]) || isSparse || !namesThing(text.value ?? ''));
  if (text.is === 'word' && remembered === undefined && !isRemark) return { ...ofWord, item: asked };
  const code = codeOf(plain.code, isSingle ? row.roof : null, remembered);
  const item = {
    ...plain,
    code,
    rememberedAs: null,
    remembered,
    ...(text.is === 'grave' && { isGrave: true }),
  };
  return { ...one, textDigest: one.digest, shows: 'households', item };
}

const namesThing = (cell: string): boolean => THING_FORMS.some((form) => hasForm(form, cell));

function showItem(mentions: readonly Grouped[]): QuestionItem {
  const { item, shows } = mentions.find((one) => one.shows !== undefined) ?? mentions[0]!;
  if (shows === 'values') return { ...item, ...valuesOf(mentions.flatMap(({ plain }) => plain.value ?? [])) };
  if (shows === undefined) return item;
  const roofs = new Map(mentions.flatMap(({ row }) => (row.stationNo === null ? [] : [[row.roof, row]])));
  const households = [...roofs.values()]
    .slice(0, HOUSEHOLDS_NAMED_MAX)
    .map(({ stationNo, householdName }) => ({
      stationNo: maskLongNumbers(stationNo!),
      householdName: householdName && maskPersonalNumbers(householdName),
    }));
  return { ...item, households };
}
