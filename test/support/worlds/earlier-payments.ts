/** Records and reverses earlier payments without a file. */
import { recordEarlierPayments } from '../../../src/actions/payments/results/earlier-payments.ts';
import { ask, type Payments, type PushedBill } from './payments.ts';

type Month = Pick<PushedBill, 'partnerStationNo' | 'platformStationId' | 'billYearMonth'>;

export async function payEarlier(
  world: Payments,
  partnerOrgId: string,
  months: readonly Month[],
  amount: string,
): Promise<void> {
  const payments = months.map((month) => ({ ...month, partnerOrgId, amount, paidTime: null, remark: null }));
  await world.store.transaction('test', (tx) =>
    recordEarlierPayments(tx, payments, { importId: '1', actor: 'Lin' }),
  );
  await world.drain(partnerOrgId);
}

/** Reverses all earlier payments of the partner. */
export async function reverseEarlier(world: Payments, partnerOrgId: string): Promise<void> {
  const { body } = await world.plane.ask('GET', `/earlier-payments?partnerOrgId=${partnerOrgId}`);
  for (const { id } of body.items) await ask(world, `/earlier-payments/${id}/reverse`, { reason: 'Wrong' });
  await world.drain(partnerOrgId);
}
