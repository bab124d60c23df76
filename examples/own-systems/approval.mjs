// The company's approval system: approves bank accounts, sales and payment orders.

export class ApprovalSystem {
  #api;
  #askApprover;

  /** `askApprover(subject, warnings)` stands for the company's own workflow. It resolves to true for an approval. */
  constructor(api, askApprover) {
    this.#api = api;
    this.#askApprover = askApprover;
  }

  /** An account that has got another warning meanwhile keeps waiting, and the next review has it again. */
  async reviewAccounts() {
    for (const { id, holder, warnings } of await this.#api.list('/bank-accounts', { status: 'WAITING' }))
      if (await this.#askApprover(`the account of ${holder}`, warnings))
        await this.#api.post('/bank-account-approvals', { versions: [{ id, acceptedWarnings: warnings }] });
  }

  async reviewHouseholdEvents() {
    const waiting = await this.#api.list('/household-events', { status: 'WAITING' });
    for (const { id, happening, ownerName } of waiting) {
      const { warnings, shown } = await this.#api.post(`/household-events/${id}/previews`);
      if (await this.#askApprover(`the event ${happening.kind} of ${ownerName}`, warnings))
        await this.#api.post(`/household-events/${id}/approve`, { acceptedWarnings: warnings, shown });
    }
  }

  async onOrderChanged({ paymentOrderId, paymentOrderVersionId, step }) {
    if (step !== 'AUDIT') return;
    const path = `/payment-orders/${paymentOrderId}`;
    for (;;) {
      const { orderNo, amount, step: now, concerns } = await this.#api.get(path);
      if (now !== 'AUDIT') return;
      const reasons = concerns.reasons.map(({ reason }) => reason);
      if (!(await this.#askApprover(`order ${orderNo} of ${amount}`, reasons))) return;
      try {
        await this.#api.post(`${path}/audit-results`, {
          eventId: `approval-${paymentOrderVersionId}`,
          paymentOrderVersionId,
          result: 'APPROVED',
          confirmed: { factCount: concerns.factCount, reasons },
        });
        return;
      } catch (error) {
        // A concern has arisen since the order was read, so the approver is asked again.
        if (error.problem?.code !== 'CONCERNS_CHANGED') throw error;
      }
    }
  }
}
