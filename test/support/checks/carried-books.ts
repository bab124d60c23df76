/** Compares the check of proposals from carried sums with the one from all months (ACC-19). */
import { expect } from 'chai';
import { checkStations } from '../../../src/actions/ledger/check-stations.ts';
import type { Db } from '../../../src/store/db.ts';
import { findPartnerTerms } from '../../../src/store/ledger/difference-inputs.ts';

/** @returns the number of bills that the carried sums stand for */
export async function expectSameJudgements(
  db: Db,
  partnerOrgId: string,
  stationIds: readonly string[],
): Promise<number> {
  const terms = await findPartnerTerms(db, partnerOrgId);
  const all = await checkStations(db, terms, stationIds, 'all months');
  const open = await checkStations(db, terms, stationIds, 'open months');
  for (const [id, { judgement, platformStationId, month }] of all)
    expect(open.get(id)?.judgement ?? null, `${platformStationId} ${month}`).to.deep.equal(judgement);
  return all.size - open.size;
}
