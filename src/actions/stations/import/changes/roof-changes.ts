/** Says what writing each row of a file of stations would change. The preview shows it, and the write gets the same request. */

import { lastFourOf } from '../../../../domain/masked.ts';
import type { WantedRoof } from '../../../../domain/stations/roof.ts';
import { payeeOf, requestOfPayee } from '../../../payees/payee-rows.ts';
import { sealCells } from '../../../register/sealed-cells.ts';
import { refusalOf } from '../../find-named.ts';
import type { ListChanges } from '../ledger/check-ledger.ts';
import type { LedgerCheck } from '../ledger/ledger-rows.ts';
import type { RoofSurvey } from '../ledger/survey-ledger.ts';
import type { StationRowRequest } from '../station-rows.ts';
import { changesOfEvent } from '../write/row-events.ts';
import { judgingCards } from './card-changes.ts';
import { judgingDetails } from './detail-changes.ts';
import type { JudgedRow, Part, PartVerdict } from './parts.ts';
import { judgeParts, needsJudging } from './parts.ts';
import { judgingRowPlans } from './plan-changes.ts';
import { judgingStations } from './station-changes.ts';

export function listRoofChanges(check: LedgerCheck, survey: RoofSurvey): ListChanges<StationRowRequest> {
  const details = judgingDetails(check);
  const parts = [
    refuseHeldBack,
    judgingStations(check, survey),
    judgingCards(check),
    details.part,
    judgingRowPlans(check),
    addingEvents(check),
  ];
  return {
    ofRows: (rows) =>
      judgeParts(
        parts,
        rows.map(({ wanted }) => wanted),
      ),
    warn: details.warn,
  };
}

const refuseHeldBack: Part = async (rows) =>
  new Map(
    rows.filter(needsJudging).flatMap((one): [JudgedRow, PartVerdict][] => {
      const { refusal, faults, cardFaults } = one.roof;
      if (refusal === undefined) return [];
      return [[one, { outcome: 'REFUSED', refusal: refusalOf([refusal, ...faults, ...cardFaults]) }]];
    }),
  );

/** Also adds the notes of the checks, and the owner whom they have seen. */
function addingEvents({ store }: LedgerCheck): Part {
  function verdictOf({
    event,
    note,
    seenOwner: seen,
    platformStationNo,
    householdName,
  }: WantedRoof): PartVerdict {
    const noted = note && { note };
    if (seen === undefined) return { outcome: 'UNCHANGED', ...noted };
    const named = { platformStationId: seen.platformStationId, platformStationNo: platformStationNo! };
    const request = { named, seenOwner: { ...seen, writtenName: householdName } };
    if (event === undefined) return { outcome: 'UNCHANGED', ...noted, request };
    const { happening, card, numbers } = event;
    const sealed = {
      happening,
      card: card && { ...requestOfPayee(store, payeeOf(card)), lastFour: lastFourOf(card.accountNo) },
      numbers: sealCells(store.secretKeys, numbers),
    };
    return {
      outcome: 'CHANGED',
      ...noted,
      request: { ...request, event: sealed },
      changes: changesOfEvent(sealed, seen),
    };
  }
  return async (rows) =>
    new Map(
      rows.flatMap((one) => ((one.roof.note ?? one.roof.seenOwner) ? [[one, verdictOf(one.roof)]] : [])),
    );
}
