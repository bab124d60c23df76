import { UNEXPLAINED_CODE } from '../../../../domain/imports/presets.ts';
import { doubtOfName, ofLeftOutRow } from '../../../../domain/stations/review/owner-checks.ts';
import { identifyOwner } from '../../../../domain/stations/review/owners.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import type { DoubtedRow } from '../../../imports/screen-rows.ts';
import { readForRows } from '../../find-named.ts';
import { readMoney } from '../compare/read-books.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';
import { roofOf } from '../ledger/read-roofs.ts';

/**
 * A new owner often comes with a remark, so both are asked in one round, and a row that is left out hides no owner. It
 * must be the kind's last finder. `checkOwner` finds the same difference, so the answer holds once the row is ready.
 */
export const ownersOfWithheldRows: LedgerDoubts =
  async ({ store, currentMonth }) =>
  async (rows) => {
    const withheld = rows.filter((row) => isWithheld(row) && row.read.changeFromMonth === null);
    const written = withheld.map((row) => roofOf(row));
    const roofs = await readForRows(store, written, listBookedRoofs);
    const differing = withheld.flatMap((row, at) => {
      const roof = roofs[at];
      return roof && identifyOwner(roof, written[at]!.householdName) === 'OTHER'
        ? { row, roof, written: written[at]! }
        : [];
    });
    const moneyOf = await readMoney(
      store,
      differing.map(({ roof }) => roof),
    );
    const doubts = new Map(
      differing.map(({ row, roof, written }) => {
        const doubt = doubtOfName(roof, written, moneyOf(roof), currentMonth);
        return [row, [skippedIn(row) === undefined ? doubt : ofLeftOutRow(doubt)]];
      }),
    );
    return rows.map((row) => doubts.get(row) ?? []);
  };

const skippedIn = ({ doubts }: DoubtedRow) => doubts?.find(({ answer }) => answer === 'skip');

/** A row that is left out for another cause, such as a line through it, says nothing about its roof. */
function isWithheld(row: DoubtedRow): boolean {
  const skipped = skippedIn(row);
  if (skipped !== undefined) return skipped.question.code === UNEXPLAINED_CODE;
  return row.doubts?.some(({ answer }) => answer === null) ?? false;
}
