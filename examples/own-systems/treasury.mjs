// The company's treasury: pays the list of an approved order once, and reports the bank's results.

const fenOf = (amount) => BigInt(amount.replace('.', ''));

export class Treasury {
  #api;
  #bank;
  /** By reference. A real treasury keeps this in its database, with the reference as a unique key. */
  #transfers = new Map();
  #paidVersionIds = new Set();

  constructor(api, bank) {
    this.#api = api;
    this.#bank = bank;
  }

  async onOrderChanged({ paymentOrderId, paymentOrderVersionId, step }) {
    if (step !== 'BANK' || this.#paidVersionIds.has(paymentOrderVersionId)) return;
    await this.#api.post(`/payment-orders/${paymentOrderId}/payment-list`, { paymentOrderVersionId });
    const list = await this.#downloadList(paymentOrderId);
    for (const payment of list.items) {
      if (this.#transfers.has(payment.reference)) continue;
      // Stored first: after a crash, the treasury asks the bank about this reference instead of paying it again.
      this.#transfers.set(payment.reference, { paymentOrderId, versionId: list.paymentOrderVersionId });
      await this.#bank.transfer(payment);
    }
    this.#paidVersionIds.add(paymentOrderVersionId);
  }

  /** `result` has the fields of its outcome, with the bank's own times, so that a repeated report is the same. */
  async report(result) {
    const { paymentOrderId, versionId } = this.#transfers.get(result.reference);
    const { results } = await this.#api.post(`/payment-orders/${paymentOrderId}/payment-results`, {
      paymentOrderVersionId: versionId,
      results: [{ eventId: `${result.reference}-${result.outcome}`, ...result }],
    });
    const [answer] = results;
    if ((answer.bills ?? [answer]).some(({ waits }) => waits))
      console.warn(`A clerk must decide about the result of ${result.reference}`);
  }

  async #downloadList(paymentOrderId) {
    const path = `/payment-orders/${paymentOrderId}/payment-list/payments`;
    const list = await this.#api.get(path).catch((error) => {
      // Only this system has had the list, and it knows which references it has paid.
      if (error.problem?.code === 'MAY_BE_AT_BANK' && error.problem.isOwnRepeat)
        return this.#api.get(`${path}?again=true`);
      throw error;
    });
    const items = [...list.items];
    for (let { nextCursor } = list; nextCursor !== null;) {
      const page = await this.#api.get(`${path}?cursor=${encodeURIComponent(nextCursor)}`);
      items.push(...page.items);
      nextCursor = page.nextCursor;
    }
    const sum = items.reduce((total, { amount }) => total + fenOf(amount), 0n);
    if (list.accountNumbers !== 'WHOLE' || items.length !== list.paymentCount || sum !== fenOf(list.amount))
      throw new Error(`The list of order ${list.orderNo} is incomplete, and was not paid`);
    return { ...list, items };
  }
}
