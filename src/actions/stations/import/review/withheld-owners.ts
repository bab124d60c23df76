/** Compares the owners of the rows that are held back or refused, so that a remark or a wrong cell hides no change of owner (IMP-33). */
import type { Doubt } from '../../../../domain/imports/doubt.ts';
import { UNEXPLAINED_CODE } from '../../../../domain/imports/presets.ts';
import { isNewNumber } from '../../../../domain/stations/review/cards.ts';
import { doubtOfOwner, identifyOwner } from '../../../../domain/stations/review/owners.ts';
import type { Text } from '../../../../domain/text.ts';
import { joinSentences } from '../../../../domain/text.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import type { DoubtedRow, DoubtFinder } from '../../../imports/import-kind.ts';
import { readPayee } from '../../../payees/payee-rows.ts';
import {
  type ComparedRow,
  findBookedRoofs,
  type KnownRow,
  type Review,
  readUnpaidRent,
  writtenCardOf,
} from './compared-row.ts';

const LEFT_OUT = {
  en: 'To record this change, go to the question about the row’s remark, and choose the answer that imports the row.',
  zh: '如需登记此变动，请把此行备注的回答改为照常导入。',
};

const REFUSED = {
  en: 'To record this change, correct the refused row and upload the file again.',
  zh: '如需登记此变动，请更正被拒绝的行后重新上传。',
};

/** It must be the kind's last finder. The review compares the other rows. */
export const ownersOfWithheldRows: DoubtFinder = async (store) => {
  const currentMonth = await readCurrentMonth(store);
  return async (rows: readonly DoubtedRow[]) => {
    const withheld = rows.filter((row) => isWithheld(row) && row.cells.changeFromMonth == null);
    const roofs = await findBookedRoofs(
      store,
      withheld.map(({ cells }) => cells),
    );
    const differing = withheld.flatMap((row, at) => {
      const [roof, name] = [roofs[at], row.cells.householdName];
      return roof && name && identifyOwner(roof, name) === 'OTHER' ? { row, roof, name } : [];
    });
    if (differing.length === 0) return [];
    const unpaidRentOf = await readUnpaidRent({ store, currentMonth }, differing);
    const doubts = new Map(
      differing.map(({ row, roof, name }) => {
        // The review must find the same difference, so that the answer still holds when the row is released.
        const { payee } = readPayee({ ...row, cells: { ...row.cells, holder: row.cells.holder ?? name } });
        const doubt = doubtOfOwner(roof, {
          newAccountNo:
            payee !== null && isNewNumber(roof, writtenCardOf(store, payee)) ? payee.accountNo : undefined,
          name,
          unpaid: unpaidRentOf(roof, roof.owners.slice(-1)),
          currentMonth,
        });
        return [row, [skippedIn(row) === undefined ? doubt : ofUnwrittenRow(doubt, LEFT_OUT)]];
      }),
    );
    return rows.map((row) => doubts.get(row) ?? []);
  };
};

/** The rows keep their own refusals. */
export async function reviewOwnersOfRefusedRows(review: Review, rows: readonly ComparedRow[]): Promise<void> {
  const differing = rows.filter(
    (one): one is KnownRow =>
      one.roof !== null && identifyOwner(one.roof, one.cells.householdName ?? null) === 'OTHER',
  );
  if (differing.length === 0) return;
  const unpaidRentOf = await readUnpaidRent(review, differing);
  await review.context.ask!(
    differing.map(({ row, roof, cells }) => {
      const doubt = doubtOfOwner(roof, {
        newAccountNo: undefined,
        name: cells.householdName!,
        unpaid: unpaidRentOf(roof, roof.owners.slice(-1)),
        currentMonth: review.currentMonth,
      });
      return { ...ofUnwrittenRow(doubt, REFUSED), rowNo: row.rowNo };
    }),
  );
}

const skippedIn = ({ doubts }: DoubtedRow) => doubts?.find(({ answer }) => answer === 'skip');

/** A row that is left out for another cause, such as a line through it, says nothing about its roof. */
function isWithheld(row: DoubtedRow): boolean {
  const skipped = skippedIn(row);
  if (skipped !== undefined) return skipped.question.code === UNEXPLAINED_CODE;
  return row.doubts?.some(({ answer }) => answer === null) ?? false;
}

/** Such a row writes nothing, so only "the file is out of date" can settle it. */
function ofUnwrittenRow(doubt: Doubt, advice: Text): Doubt {
  const unavailable = { isUnavailable: true };
  return {
    ...doubt,
    isAskedIfLeftOut: true,
    finding: joinSentences([doubt.finding, advice]),
    difference: {
      ...doubt.difference!,
      options: { spelling: unavailable, sale: unavailable, death: unavailable },
    },
  };
}
