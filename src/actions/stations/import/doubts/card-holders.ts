/** Decides whether the cards in a file of stations are read, and asks whose they are if the file does not say (PYE-4). */

import { findAnswer, option } from '../../../../domain/imports/doubt.ts';
import { mayBeContradicted } from '../../../../domain/imports/presets.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import type { BookedRoof } from '../../../../domain/stations/review/booked-roof.ts';
import { isCardInForce } from '../../../../domain/stations/review/cards.ts';
import type { Roof } from '../../../../domain/stations/roof.ts';
import { NO_CARD } from '../../../../domain/stations/roof.ts';
import type { Text } from '../../../../domain/text.ts';
import type { FileColumn, TableLayout } from '../../../../files/table.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import { askAboutFile } from '../../../imports/import-kind.ts';
import { isOpen } from '../../../imports/screen-rows.ts';
import { PAYEE_COLUMNS } from '../../../payees/payee-rows.ts';
import { readForRows } from '../../find-named.ts';
import type { LedgerCheck, LedgerDoubts } from '../ledger/ledger-rows.ts';
import { roofOf } from '../ledger/read-roofs.ts';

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

/** Many files of stations have a card number without a bank. They still import their stations. */
export const hasCards = ({ columns }: TableLayout): boolean =>
  hasNumbers(columns) && !missingIn(columns).includes('bankName');

const lacksHolder = ({ holder, card, cardFaults }: Roof): boolean =>
  holder === null && (card !== null || cardFaults.length > 0);

function questionOf({ table, context }: LedgerCheck): Question {
  const isContradicted = mayBeContradicted('holder', table.layout.columns, context.statements.answers);
  return isContradicted ? OWNERS_HOLD_CARDS : { ...OWNERS_HOLD_CARDS, likely: 'take' };
}

/** Without an answer, a new card would be dropped, and the old one paid. A row's other doubts may settle it, and come first. */
export const unknownHolders: LedgerDoubts = async (check) => {
  const question = questionOf(check);
  if (findAnswer(question, check.context.statements.answers) !== null) return async () => [];
  const finding = { en: 'The card has no holder.', zh: '此行的银行卡没有写持卡人。' };
  return async (rows) => {
    const lacking = rows.filter((row) => lacksHolder(roofOf(row)) && !row.doubts?.some(isOpen));
    const roofs = lacking.map((row) => roofOf(row));
    const booked = await readForRows(check.store, roofs, listBookedRoofs);
    const isStored = ({ card }: Roof, roof: BookedRoof | undefined) =>
      card && roof && isCardInForce(roof, card);
    const doubtful = new Set(lacking.filter((_, at) => !isStored(roofs[at]!, booked[at])));
    return rows.map((row) => (doubtful.has(row) ? [{ question, finding }] : []));
  };
};

/** Leaves out the cards without a holder, unless the answer is that they are their owners'. Without an answer, they are stored already. */
export async function withAnsweredHolders(
  check: LedgerCheck,
  roofs: readonly Roof[],
): Promise<readonly Roof[]> {
  if (!roofs.some(lacksHolder)) return roofs;
  const question = questionOf(check);
  const isAnswered = findAnswer(question, check.context.statements.answers) !== null;
  if (isAnswered && (await askAboutFile(check.context, question)) === 'take') return roofs;
  return roofs.map((roof) => (lacksHolder(roof) ? { ...roof, ...NO_CARD } : roof));
}
