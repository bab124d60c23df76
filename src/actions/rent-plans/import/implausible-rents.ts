/** Asks about each rent that is far from the usual ones, and reads its row again in the answered unit (IMP-41). */

import { option, refusalOfDoubts } from '../../../domain/imports/doubt.ts';
import type { RowRefusal } from '../../../domain/imports/import.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { hasPhoneNumber } from '../../../domain/masked.ts';
import { moneyText } from '../../../domain/money.ts';
import type { Lease } from '../../../domain/rent-plans/lease.ts';
import { countPanels, type LeaseColumn } from '../../../domain/rent-plans/lease-columns.ts';
import type { RentUnit } from '../../../domain/rent-plans/lease-headings.ts';
import { isImplausible } from '../../../domain/rent-plans/plausible-rent.ts';
import { normalRows, type PlanRow, rowText, yearlyRentOf } from '../../../domain/rent-plans/rent-plan.ts';
import { fault } from '../../../domain/stations/naming-faults.ts';
import type { Roof } from '../../../domain/stations/roof.ts';
import type { TableRow } from '../../../files/table.ts';
import type { PlacedDoubt } from '../../imports/import-kind.ts';
import type { LedgerCheck } from '../../stations/import/ledger/ledger-rows.ts';
import type { LedgerRow } from '../../stations/import/ledger/read-roofs.ts';
import { roofOf } from '../../stations/import/ledger/read-roofs.ts';
import { numberOf } from './plan-warnings.ts';
import { findStoredPlans } from './stored-plans.ts';

type ReadLease = (row: TableRow, unit?: RentUnit) => Lease | RowRefusal;

const UNITS: Readonly<Record<string, RentUnit>> = {
  'panel-year': { per: 'panel', months: 12 },
  'panel-month': { per: 'panel', months: 1 },
  'roof-year': { per: 'roof', months: 12 },
  'roof-month': { per: 'roof', months: 1 },
};

const IMPLAUSIBLE_RENT: Question = {
  code: 'IMPLAUSIBLE_RENT',
  text: {
    en: 'Some rents are unusually low or high. What is the unit of the amount? If a number is mistyped, correct the file.',
    zh: '有的租金明显偏低或偏高。金额的单位是什么？如果是数字填错，请更正文件。',
  },
  options: [
    option('take', 'The rent is right as it is read', '租金无误，照常导入'),
    option('panel-year', 'Yuan per panel per year', '元/块/年'),
    option('panel-month', 'Yuan per panel per month', '元/块/月'),
    option('roof-year', 'Yuan per year for the whole roof', '元/户/年'),
    option('roof-month', 'Yuan per month for the whole roof', '元/户/月'),
  ],
  isRemembered: true,
};

const PHONE_AS_RENT = fault(
  'INVALID_FIELD',
  'The price or rent looks like a phone number. Move the number to its own column.',
  '单价或租金像是电话号码。请把号码填到对应的列。',
);

const textOf = ({ rows }: Lease) => normalRows(rows).map(rowText).join('; ');

/** A rent that the roof's stored plan has already is not asked about. */
export async function readPlausibleLeases(
  { store, context }: LedgerCheck,
  rows: readonly LedgerRow[],
  columns: readonly LeaseColumn[],
  read: ReadLease,
): Promise<Map<LedgerRow, Lease | RowRefusal>> {
  const leases = new Map(rows.map((row) => [row, read(row)]));
  // The question would show the number to everybody (CHG-15).
  for (const [row, lease] of leases)
    if ('rows' in lease && lease.rows.some(({ price }) => hasPhoneNumber(price)))
      leases.set(row, PHONE_AS_RENT);
  const counts = columns.filter(
    ({ name, cell }, at) => name === 'panels' && at === columns.findIndex((one) => one.cell === cell),
  );
  const suspects = [...leases].flatMap(([row, lease]) => {
    if ('code' in lease) return [];
    const { panels } = countPanels(row.cells, counts, columns, false);
    const odd = lease.rows.filter((one) => isImplausible(one, panels));
    return odd.length === 0 ? [] : { row, roof: roofOf(row), lease, odd };
  });
  const stored = await findStoredPlans(
    store,
    suspects.map(({ roof }) => roof),
    context.partnerOrgId,
  );
  const doubts = suspects.flatMap(({ row, roof, lease, odd }) => {
    const known = stored.get(roof)?.rows.map(yearlyRentOf) ?? [];
    const unknown = odd.find((one) => !known.some((rent) => rent.equals(yearlyRentOf(one))));
    return unknown === undefined ? [] : { row, doubt: doubtOf(row, roof, lease, unknown, read) };
  });
  if (doubts.length === 0) return leases;
  for (const [at, answered] of (await context.ask(doubts.map(({ doubt }) => doubt))).entries()) {
    const { row } = doubts[at]!;
    leases.set(row, refusalOfDoubts([answered]) ?? read(row, UNITS[answered.answer!]));
  }
  return leases;
}

function doubtOf(row: TableRow, roof: Roof, lease: Lease, odd: PlanRow, read: ReadLease): PlacedDoubt {
  const [stationNo, yearly] = [numberOf(roof), moneyText(yearlyRentOf(odd))];
  const options = Object.entries(UNITS).map(([value, unit]) => {
    const other = read(row, unit);
    const same = 'code' in other ? undefined : other.rows.find(({ lastDay }) => lastDay >= odd.firstDay);
    return [value, same ? { effect: moneyText(yearlyRentOf(same)) } : { isUnavailable: true }];
  });
  return {
    question: IMPLAUSIBLE_RENT,
    about: row,
    finding: {
      en: `The station “${stationNo}” would get ${yearly} yuan a year. Check the unit.`,
      zh: `电站“${stationNo}”的年租金将是 ${yearly} 元，请检查单位。`,
    },
    difference: {
      stationId: null,
      stationNo,
      householdName: roof.householdName,
      field: 'rentPlan',
      before: null,
      after: textOf(lease),
      effect: yearly,
      options: Object.fromEntries(options),
    },
  };
}
