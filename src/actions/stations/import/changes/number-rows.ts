/**
 * Changes of the partner's number in the import of mappings (NUM-2). In a row with the month of a change, the number is
 * new from that month. Without it, the row corrects a mistake.
 */

import type { RowRefusal, ShownChanges } from '../../../../domain/imports/import.ts';
import type { MappingRefusal } from '../../../../domain/stations/judge-mapping.ts';
import { fault, repeatedStation } from '../../../../domain/stations/naming-faults.ts';
import type { WantedRoof } from '../../../../domain/stations/roof.ts';
import { faultsOf } from '../../../../domain/stations/roof.ts';
import type { NumberRequest } from '../../../../domain/stations/station-numbers.ts';
import type { TableColumn } from '../../../../files/table.ts';
import type { Db } from '../../../../store/db.ts';
import type { Transaction } from '../../../../store/transaction.ts';
import type { RowEnd, RowVerdict } from '../../../imports/import-kind.ts';
import type { Author } from '../../change-companies.ts';
import { judgeNumbers, lockNumbers, type NumberOutcome, writeNumbers } from '../../change-numbers.ts';
import type { FirstRows } from '../mapping-rows.ts';

export const NEW_NUMBER_COLUMN = {
  kind: 'code',
  heading: { en: 'New station number', zh: '新站号' },
  otherHeadings: ['新合作方站号', '合作方新站号'],
} as const satisfies TableColumn;

export interface NumberRow {
  readonly number: NumberRequest;
}

export interface MappingFile {
  readonly partnerOrgId: string;
  readonly firstRows: FirstRows;
}

/** @param judgeMappings judges all rows without their changes of number */
export async function judgeNumberRows<Request>(
  db: Db,
  { partnerOrgId, firstRows }: MappingFile,
  roofs: readonly WantedRoof[],
  judgeMappings: (roofs: readonly WantedRoof[]) => Promise<RowVerdict<Request>[]>,
): Promise<RowVerdict<Request | NumberRow>[]> {
  const requested = roofs.flatMap((roof) => {
    const { partnerStationNo, newStationNo, changeFromMonth: fromMonth, refusal } = roof;
    if (partnerStationNo === null || newStationNo === null || refusal || faultsOf(roof).length > 0) return [];
    return { roof, request: { partnerStationNo, newStationNo, fromMonth } };
  });
  const judged = await judgeNumbers(
    db,
    partnerOrgId,
    requested.map(({ request }) => request),
  );
  const outcomes = new Map(requested.map(({ roof }, at) => [roof, judged[at]!]));
  const verdicts = await judgeMappings(
    roofs.map((roof) => {
      if (!outcomes.has(roof)) return roof;
      // If the file is imported again, the mapping has the new number already.
      const partnerStationNo =
        outcomes.get(roof)!.kind === 'UNCHANGED' ? roof.newStationNo : roof.partnerStationNo;
      return { ...roof, partnerStationNo, changeFromMonth: null };
    }),
  );
  return roofs.map((roof, at) => {
    const [outcome, verdict] = [outcomes.get(roof), verdicts[at]!];
    const claim = (stationNo: string) => firstRows.claim(roof.rowNo, [`partner ${stationNo}`]);
    return outcome === undefined ? verdict : verdictOf(outcome, verdict, claim);
  });
}

/** @param claim returns an earlier row that has the number */
function verdictOf<Request>(
  outcome: NumberOutcome,
  ofMapping: RowVerdict<Request>,
  claim: (stationNo: string) => number | null,
): RowVerdict<Request | NumberRow> {
  const refuse = (refusal: RowRefusal) => ({ outcome: 'REFUSED', refusal }) as const;
  if (outcome.kind === 'REFUSED') return refuse(faultOf(outcome.refusal));
  if (ofMapping.outcome === 'REFUSED') return ofMapping;
  if (ofMapping.outcome !== 'UNCHANGED') return refuse(RENUMBERS_AND_CORRECTS);
  if (outcome.kind === 'UNCHANGED') return ofMapping;
  const { request, preview } = outcome;
  const earlier = claim(request.newStationNo);
  if (earlier !== null) return refuse(repeatedStation(earlier));
  const changes: ShownChanges = {
    partnerStationNo: [request.partnerStationNo, request.newStationNo],
    ...(request.fromMonth !== null && { changeFromMonth: [null, request.fromMonth] }),
    ...(preview.unpaidMonths.length > 0 && { movedMonths: [null, preview.unpaidMonths.join(', ')] }),
    ...(preview.keptMonths.length > 0 && { keptMonths: [null, preview.keptMonths.join(', ')] }),
  };
  return { outcome: 'CHANGED', request: { number: request }, changes };
}

const RENUMBERS_AND_CORRECTS = fault(
  'RENUMBERS_AND_CORRECTS',
  'A row with “New station number” can change only the number. Import its other changes separately.',
  '填写了“新站号”的行只能更改站号。其他更改请另行导入。',
);

function faultOf({ code, fault: { en, zh }, remedy }: MappingRefusal): RowRefusal {
  return fault(code, `${en} ${remedy.en}`, zh + remedy.zh);
}

/**
 * It must write first in its transaction.
 * @param others the other rows of the transaction, whose guards are locked in the same order (ENG-17)
 * @returns in the order of `rows`
 */
export async function writeNumberRows(
  tx: Transaction,
  partnerOrgId: string,
  rows: readonly NumberRow[],
  others: readonly {
    readonly partnerStationNo?: string;
    readonly platformStationId?: string | null | undefined;
  }[],
  author: Author,
): Promise<RowEnd[]> {
  if (rows.length === 0) return [];
  const requests = rows.map((row) => row.number);
  // A refused row leaves no guard of a number that no station has, which the inspection would report.
  const expected = await judgeNumbers(tx, partnerOrgId, requests);
  const allowed = requests.filter((_, at) => expected[at]!.kind === 'CHANGED');
  await lockNumbers(
    tx,
    partnerOrgId,
    [
      ...allowed.flatMap((request) => [request.partnerStationNo, request.newStationNo]),
      ...others.flatMap((row) => row.partnerStationNo ?? []),
    ],
    others.flatMap((row) => row.platformStationId ?? []),
  );
  const final = await judgeNumbers(tx, partnerOrgId, allowed);
  await writeNumbers(tx, partnerOrgId, final, author);
  return expected
    .map((outcome) => (outcome.kind === 'CHANGED' ? final.shift()! : outcome))
    .map((outcome) =>
      outcome.kind === 'REFUSED'
        ? { outcome: 'REFUSED', refusal: faultOf(outcome.refusal) }
        : { outcome: outcome.kind },
    );
}
