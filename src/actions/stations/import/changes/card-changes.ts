import { fault } from '../../../../domain/stations/naming-faults.ts';
import type { Store } from '../../../../store/store.ts';
import { type Judged, judgeEntries } from '../../../payees/enter-accounts.ts';
import {
  changesOfPayee,
  ownerIdOf,
  PayeesInFile,
  payeeOf,
  type RowPayee,
  requestOfPayee,
} from '../../../payees/payee-rows.ts';
import { findStations } from '../../find-named.ts';
import type { LedgerCheck } from '../ledger/ledger-rows.ts';
import type { StationRowRequest } from '../station-rows.ts';
import { type JudgedRow, needsJudging, type Part, type PartVerdict } from './parts.ts';

/** The first month of the new owner, if the row records a sale. */
function buyersMonthOf({ verdict }: JudgedRow): string | null {
  const change = 'request' in verdict ? verdict.request.change : undefined;
  return change?.householdName == null ? null : change.fromMonth;
}

export function judgingCards({ store }: LedgerCheck): Part {
  const inFile = new PayeesInFile(store);
  return (rows) => judgeCards(store, rows, inFile);
}

async function judgeCards(
  store: Store,
  all: readonly JudgedRow[],
  inFile: PayeesInFile,
): Promise<Map<JudgedRow, PartVerdict>> {
  const rows = all.flatMap((one) => {
    const { card } = one.roof;
    if (card === null || !needsJudging(one)) return [];
    return {
      one,
      roof: one.roof,
      payee: { ...payeeOf(card), fromMonth: card.fromMonth ?? buyersMonthOf(one) },
    };
  });
  if (rows.length === 0) return new Map();
  // A row with an id may give its station another number.
  const stations = await findStations(
    store,
    rows.map(({ roof: { platformStationId, platformStationNo } }) =>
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
    rows.map(({ one, roof, payee }, at) => {
      const platformStationId = stations[at]!.found?.id ?? null;
      const named = { platformStationId, platformStationNo: roof.platformStationNo! };
      return [one, verdictOf(store, one, { named, payee }, judgedOf.get(one) ?? null, inFile)];
    }),
  );
}

/** @param asStored null if the station is new */
function verdictOf(
  store: Store,
  checked: JudgedRow,
  { named, payee }: Pick<StationRowRequest, 'named'> & { readonly payee: RowPayee },
  asStored: Judged | null,
  inFile: PayeesInFile,
): PartVerdict {
  const buyersMonth = buyersMonthOf(checked);
  if (buyersMonth !== null && payee.fromMonth! < buyersMonth)
    return { outcome: 'REFUSED', refusal: BEFORE_THE_BUYER };
  // The sale is not stored yet, so the stored payee of that month is still the seller's.
  const judged = buyersMonth === null ? asStored : null;
  if (judged?.outcome === 'REFUSED') return judged;
  const owner = judged === null ? 'new' : ownerIdOf(judged);
  const claim = inFile.claim(
    checked.roof.rowNo,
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
