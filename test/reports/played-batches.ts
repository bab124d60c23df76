/** The batches of a random history, with the test's own record of where each one is. */
import { expect } from 'chai';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { listBillsOfBatch } from '../../src/store/payments/lists/batches.ts';
import type { Home, Office } from '../owed/decisions-set-up.ts';
import { givePayees, givePayingAccounts } from '../support/rows/payees.ts';
import { approvePublished, ask, type OpenSubmit } from '../support/worlds/payments.ts';

export interface PlayedBatch {
  readonly order: OpenSubmit;
  readonly batchNo: number;
  readonly bills: readonly Record<'orderBillId' | 'amount', string>[];
  state: 'due' | 'sent' | 'withdrawn' | 'released' | 'answered';
}

export class PlayedBatches {
  readonly #office: Office;
  readonly #all: PlayedBatch[] = [];
  /** The owners and project companies that have a bank account. */
  readonly #equipped = new Set<string>();

  constructor(office: Office) {
    this.#office = office;
  }

  list(...states: PlayedBatch['state'][]): PlayedBatch[] {
    return this.#all.filter(({ state }) => states.includes(state));
  }

  /** Gives every owner and project company a bank account. A batch then has one transfer. */
  async equip({ platformStationId, changeTerms }: Home): Promise<void> {
    const { store, plane } = this.#office.world;
    const isNew = (key: string) => !this.#equipped.has(key) && this.#equipped.add(key);
    const { owners, periods } = await this.#office.get(`/own-stations/${platformStationId}/overview`);
    for (const { ownerId, fromMonth, householdName } of owners)
      if (isNew(`owner ${ownerId}`))
        await givePayees(store, [platformStationId], {
          holder: householdName!,
          ...(fromMonth && { fromMonth }),
        });
    for (const { projectCompanyId } of periods) {
      if (!isNew(`company ${projectCompanyId}`)) continue;
      const [account] = await givePayingAccounts(store, [projectCompanyId], { bankName: '建行城东支行' });
      await plane.ask('PUT', `/bank-accounts/${account!.id}/template`, {
        ...BANK_PRESETS.CCB,
        transfersMax: 1,
      });
    }
    await changeTerms({ paysToPayees: true });
  }

  /** Approves the order and makes its payment list. Two bits of `choice` say how far each batch then gets. */
  async make(order: OpenSubmit, choice: number): Promise<void> {
    const { world } = this.#office;
    const path = `/payment-orders/${order.orderId}` as const;
    await approvePublished(world, order);
    await ask(world, `${path}/payment-list`, { paymentOrderVersionId: order.versionId });
    for (const { batchNo } of (await this.#office.get(`${path}/batches`)).batches) {
      const bills = await listBillsOfBatch(world.store, { paymentOrderId: order.orderId, batchNo });
      const batch: PlayedBatch = { order, batchNo, bills, state: 'due' };
      this.#all.push(batch);
      for (let left = (choice >> (2 * (batchNo - 1))) & 3; left > 0; left--) await this.advance(batch);
    }
  }

  /** Downloads the batch, withdraws it, or releases its bills. */
  async advance(batch: PlayedBatch): Promise<void> {
    const { order, batchNo, state } = batch;
    const path = `/payment-orders/${order.orderId}`;
    if (state === 'due') {
      // A change of the roof may keep the file back (OBS-4). It is then withdrawn without a download.
      const { status } = await this.#office.world.plane.ask('GET', `${path}/bank-files?batchNo=${batchNo}`);
      if (status === 200) {
        batch.state = 'sent';
        return;
      }
    }
    const [who, change, next] =
      state === 'withdrawn'
        ? (['Wang', 'release', 'released'] as const)
        : (['Lin', 'withdraw', 'withdrawn'] as const);
    const { status, text } = await this.#office.post(who, `${path}/batches/${batchNo}/${change}`);
    expect(status, text).to.be.below(300);
    batch.state = next;
  }
}
