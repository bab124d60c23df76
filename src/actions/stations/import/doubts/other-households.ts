/** Finds the rows whose household is not the station's owner in their month (IMP-10). */

import { monthsOfPeriod } from '../../../../domain/bill-period.ts';
import { type Doubt, OTHER_HOUSEHOLD } from '../../../../domain/imports/doubt.ts';
import { maskLongNumbers } from '../../../../domain/masked.ts';
import { isSameName } from '../../../../domain/payments/results/row-doubts.ts';
import { changeAfter } from '../../../../domain/stations/periods.ts';
import type { Db } from '../../../../store/db.ts';
import { listOwnerChanges } from '../../../../store/stations/periods.ts';
import type { DoubtFinder } from '../../../imports/screened-kind.ts';
import type { NamingCells } from '../../find-named.ts';
import { findMappings, findStations } from '../../find-named.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';
import { roofOf } from '../ledger/read-roofs.ts';

export const otherHouseholds: DoubtFinder = async (store, partnerOrgId) => (rows) =>
  compareNames(
    store,
    partnerOrgId,
    rows.map(({ cells }) => cells),
  );

/** For a ledger that changes no owner. */
export const otherOwners: LedgerDoubts =
  async ({ store, context }) =>
  (rows) =>
    compareNames(
      store,
      context.partnerOrgId,
      rows.map((row) => ({ ...roofOf(row), payeeFromMonth: row.cells.payeeFromMonth })),
    );

type NamedRow = NamingCells & {
  readonly householdName?: string | null;
  readonly payeeFromMonth?: string | null | undefined;
};

async function compareNames(
  db: Db,
  partnerOrgId: string | null,
  rows: readonly NamedRow[],
): Promise<Doubt[][]> {
  if (rows.every(({ householdName }) => householdName == null)) return [];
  const mappings = (await findMappings(db, partnerOrgId, rows)).map(({ found }) => found);
  // A station may have no mapping yet, or another name than its mapping.
  const stations = await findStations(
    db,
    rows.map((cells, at) => {
      const mapping = mappings[at];
      if (mapping == null) return cells;
      return mapping.householdName === cells.householdName
        ? {}
        : { platformStationId: mapping.platformStationId };
    }),
  );
  const ids = stations.map(({ found }, at) => found?.id ?? mappings[at]?.platformStationId);
  const sales = await listOwnerChanges(db, [...new Set(ids.filter((id) => id != null))]);
  return rows.map(({ householdName: written, billYearMonth, payeeFromMonth }, at) => {
    const month = billYearMonth ?? payeeFromMonth;
    const changes = sales.get(ids[at] ?? '') ?? [];
    // A row for several months may name the owner of any of them.
    const nextSales = month == null ? [null] : monthsOfPeriod(month).map((one) => changeAfter(changes, one));
    const present = [mappings[at]?.householdName, stations[at]!.found?.householdName];
    const former = month == null ? changes.map(({ formerName }) => formerName) : [];
    const ours = nextSales
      .flatMap((sale) => (sale === null ? [...present, ...former] : [sale.formerName]))
      .filter(isName);
    if (!isName(written) || ours.length === 0 || ours.some((name) => isSameHousehold(written, name)))
      return [];
    return [otherHousehold(shown(written), shown(ours[0]!))];
  });
}

function isName(text: string | null | undefined): text is string {
  return text != null && /\p{L}/u.test(text);
}

/** `程文斌（已故）` and `程文斌、李秀英` name 程文斌. */
function isSameHousehold(written: string, ours: string): boolean {
  const namesIn = (text: string) =>
    text
      .normalize('NFKC')
      .replace(/\([^()]*\)/g, '')
      .split(/[、/]/u)
      .filter(isName);
  return (
    written === ours || namesIn(written).some((one) => namesIn(ours).some((other) => isSameName(one, other)))
  );
}

const shown = (name: string) => maskLongNumbers(name).slice(0, 64).toWellFormed();

function otherHousehold(written: string, ours: string): Doubt {
  return {
    question: OTHER_HOUSEHOLD,
    finding: {
      en: `The row names “${written}”, but the station’s household is “${ours}”.`,
      zh: `此行的户主是“${written}”，而该电站的户主是“${ours}”。`,
    },
  };
}
