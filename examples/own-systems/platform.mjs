// The company's platform: keeps stations, payees and our bills in step, reports sales, verifies bills and submits orders.

import { until } from './api.mjs';

const ITEMS_MAX = 500;

function* chunksOf(items) {
  for (let start = 0; start < items.length; start += ITEMS_MAX) yield items.slice(start, start + ITEMS_MAX);
}

export class Platform {
  #api;
  #partnerOrgId;

  constructor(api, partnerOrgId) {
    this.#api = api;
    this.#partnerOrgId = partnerOrgId;
  }

  async sendStations(all) {
    for (const stations of chunksOf(all)) await this.#api.post('/own-station-syncs', { stations });
  }

  /** `fromMonth` is a month of the owner to whom the card belongs. */
  async sendPayee(stationId, card, fromMonth) {
    await this.#api.post(`/own-stations/${stationId}/payees`, { ...card, fromMonth });
  }

  async sendBills(all) {
    for (const bills of chunksOf(all))
      await this.#api.post('/platform-bills', { partnerOrgId: this.#partnerOrgId, bills });
  }

  async sendEarlierPayments(csv) {
    const query = `kind=earlier-payments&partner=${this.#partnerOrgId}&fileName=paid.csv`;
    const { id } = await this.#api.post(`/imports?${query}`, csv);
    await this.#awaitImport(id, 'CHECKED');
    await this.#api.post(`/imports/${id}/start`);
    await this.#awaitImport(id, 'DONE');
  }

  async #awaitImport(id, expectedState) {
    const { state, rows } = await until(`import ${id}`, async () => {
      const found = await this.#api.get(`/imports/${id}`);
      return !['CHECKING', 'RUNNING'].includes(found.state) && found;
    });
    if (state !== expectedState || rows.REFUSED > 0) throw new Error(`A person must look at import ${id}`);
  }

  /** Stops the station's payments until the approval system has approved the sale. */
  async reportSale(stationId, { fromMonth, card, reason }) {
    const happening = { kind: 'SOLD', newOwner: card.holder, fromMonth };
    await this.#api.post(`/own-stations/${stationId}/household-events`, { happening, card, reason });
  }

  /** Bills that differ from ours are left to a clerk. */
  async verifyMatchingBills() {
    await this.#awaitWorkers();
    const filter = { partnerOrgId: this.#partnerOrgId, verification: 'NOT_VERIFIED', comparison: 'MATCHED' };
    for (const bills of chunksOf(await this.#api.list('/partner-bills', filter))) {
      const verifications = bills.map(({ id, acceptNo }) => ({
        partnerBillId: id,
        acceptNo,
        partnerQueryStatus: 'VERIFIED',
      }));
      await this.#api.post('/verifications', { verifications });
    }
  }

  async readDue() {
    await this.#awaitWorkers();
    return this.#api.get(`/partners/${this.#partnerOrgId}/due-payment`);
  }

  /** Submits until nothing is due. A bill is in one order at most, so a repeated request orders nothing twice. */
  async submitDueBills() {
    await until('the submit', async () => {
      const { bills, submittingOrderIds, fingerprint } = await this.readDue();
      if (submittingOrderIds.length > 0) return false;
      if (bills === 0) return true;
      try {
        const started = await this.#api.post(`/partners/${this.#partnerOrgId}/due-payment`, { fingerprint });
        return started.paymentOrderId !== null;
      } catch (error) {
        if (error.problem?.code === 'DUE_CHANGED') return false;
        throw error;
      }
    });
  }

  /** Workers compare the bills and update the payable amounts in the background. */
  #awaitWorkers() {
    return until('the workers', async () => {
      const { items } = await this.#api.get(`/pushes?partnerOrgId=${this.#partnerOrgId}`);
      const { partners } = await this.#api.get('/workload');
      return (
        items.every(({ state }) => state !== 'IN_PROGRESS') &&
        partners.every(({ partnerOrgId }) => partnerOrgId !== this.#partnerOrgId)
      );
    });
  }
}
