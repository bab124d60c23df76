/** A company with the stations 1 to 3, whose clerk Lin enters their rent plans through the API. */

import { expect } from 'chai';
import { followDuePlans } from '../../src/actions/rent-plans/jobs/write-planned-bills.ts';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import type { PlannedMonth } from '../../src/domain/rent-plans/planned-month.ts';
import { type Desk, reason } from '../payments/audit/company-set-up.ts';
import { confirmingPlan } from '../support/api/confirming.ts';

export const NOW = shanghaiMonth(Date.now());
export const ago = (months: number) => addMonths(NOW, -months);

export const monthly = (price: number, firstDay = '2019-01-01', lastDay = '2059-12-31') => ({
  ...{ firstDay, lastDay, unit: 'MONTH', price: String(price) },
});

export async function addPlanner(desk: Desk, terms: object = {}) {
  const company = await desk.addCompany(terms);
  const { files } = company;
  const idOf = async (no: number) => (await company.mappingOf(no)).platformStationId!;
  const id = await idOf(1);
  const bills = async (stationId = id) =>
    (
      await desk.get(
        `/platform-bills?partnerOrgId=${files.partnerOrgId}&platformStationId=${stationId}&limit=200`,
      )
    ).items.toReversed();
  return {
    ...company,
    ...{ id, idOf, bills },
    /** Oldest first. */
    rents: async () => (await bills()).map((bill) => `${bill.billYearMonth} ${bill.rent}`),
    preview: async (body: object) =>
      (await desk.asLi.plane.ask('POST', `/own-stations/${id}/rent-plan-previews`, body)).body,
    async plan(rows: readonly object[], billFromMonth?: string, { stationId = id, who = 'Lin' } = {}) {
      const answer = await confirmingPlan(
        {
          rows,
          billFromMonth,
          reason,
        },
        (sent) => desk.send(who, 'POST', `/own-stations/${stationId}/rent-plan`, sent),
      );
      expect(answer.status, answer.text).to.equal(200);
      await files.drain();
      return answer.body as { outcome: string; addedRent: string; months: PlannedMonth[] };
    },
    async runJob(month = NOW) {
      await followDuePlans(desk.world.store, month);
      await files.drain();
    },
  };
}
