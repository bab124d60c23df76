/**
 * Recalls the columns, result codes and answers about unread columns that were taught for a paying bank's result files
 * with the same headings (IMP-52, IMP-73). They take precedence over the partner's choices, which are all that earlier
 * releases stored.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ImportChoices } from '../../../domain/imports/import.ts';
import type { Answers } from '../../../domain/imports/question.ts';
import { answersAboutItems } from '../../../domain/imports/question-items.ts';
import { answersAboutWords, withoutRecalledWords } from '../../../domain/imports/unknown-words.ts';
import { bankOf, shortNameOf } from '../../../domain/payees/banks.ts';
import { findPossibleReferences } from '../../../domain/payments/lists/payment-reference.ts';
import { sha256Hex } from '../../../domain/sha256.ts';
import type { Table } from '../../../files/table.ts';
import type { Db } from '../../../store/db.ts';
import {
  isOfBankLayout,
  listAssignments,
  listOwnersOfHeading,
  ownerOfBankLayout,
} from '../../../store/imports/import-files.ts';
import type { StoredImport } from '../../../store/imports/imports.ts';
import { listBatches } from '../../../store/payments/lists/batches.ts';
import { listPayingBranches } from '../../../store/payments/results/batches-of-results.ts';
import { layoutKeyOf } from '../recognise-kind.ts';

type Recalled = Pick<ImportChoices, 'bankLayout' | 'remembered' | 'statements'>;

/** @returns null if the import's choices stay as they are */
export async function recallBankLayout(db: Db, stored: StoredImport, table: Table): Promise<Recalled | null> {
  const { kind, choices } = stored;
  if (kind !== 'results' || choices === null) return null;
  const bank = await findPayingBank(db, stored, table);
  if (bank === null) return null;
  const headings = table.layout.columns.map(({ heading }) => heading);
  const bankLayout = sha256Hex(`${bank} ${layoutKeyOf(headings)}`).slice(0, 16);
  const isKnown = bankLayout === choices.bankLayout;
  const own = withoutRecalled(choices);
  // An item that this import has answered stays its own, so that its preview is the same after another file's start.
  const ofBank = Object.entries(await listAssignments(db, ownerOfBankLayout(bankLayout))).filter(
    ([code]) => !(code in answersAboutItems(own)),
  );
  const remembered = {
    ...(isKnown ? choices.remembered : await listOfPartner(db, stored)),
    ...Object.fromEntries(ofBank),
  };
  if (isKnown && isDeepStrictEqual(remembered, choices.remembered)) return null;
  const answers = { ...answersAboutWords(remembered), ...answersAboutItems(remembered), ...own };
  return { bankLayout, remembered, statements: { ...choices.statements, answers } };
}

/** The answers of an import, without those that it only took over from earlier files. */
function withoutRecalled(choices: ImportChoices): Answers {
  const recalled = answersAboutItems(choices.remembered);
  return Object.fromEntries(
    Object.entries(withoutRecalledWords(choices)).filter(([code, answer]) => recalled[code] !== answer),
  );
}

/** By the references in the first rows, or else by the named batch or order. Null unless there is exactly one bank. */
async function findPayingBank(
  db: Db,
  { paymentOrderId, choices }: StoredImport,
  table: Table,
): Promise<string | null> {
  const texts = table.layout.columns.flatMap(({ samples }) => samples);
  for await (const rows of table.rows()) {
    texts.push(...rows.map(({ written }) => written.join('|')));
    break;
  }
  let branches = await listPayingBranches(db, texts.flatMap(findPossibleReferences));
  if (branches.length === 0 && paymentOrderId !== null) {
    const named = choices?.statements.batchNo;
    branches = (await listBatches(db, paymentOrderId)).filter(
      ({ batchNo }) => batchNo === (named ?? batchNo),
    );
  }
  const [bank = null, second] = new Set(branches.map((branch) => shortNameOf(bankOf(branch))));
  return second === undefined ? bank : null;
}

/** Without the codes that were taught for a particular bank, because another bank may use them differently. */
async function listOfPartner(db: Db, stored: StoredImport): Promise<ImportChoices['remembered']> {
  const remembered = { ...(await listAssignments(db, stored)) };
  for (const code of Object.keys(answersAboutWords(remembered)))
    if ((await listOwnersOfHeading(db, code)).some(isOfBankLayout)) delete remembered[code];
  return remembered;
}
