/** Data and functions that the payment scenes share. */
import { say } from '../../src/cli/output/say.ts';
import type { DemoContext } from './demo-context.ts';
import { type Submitted, showOrder } from './payment-api.ts';
import type { SceneBill, SceneBills } from './payment-bills.ts';

export interface Scene extends Pick<DemoContext, 'say'> {
  readonly world: Pick<DemoContext['world'], 'admin'>;
  readonly partnerOrgId: string;
  readonly bills: SceneBills;
}

export async function showVersion({ world }: Scene, { orderId, versionId }: Submitted) {
  const { versions } = await showOrder(world.admin, orderId);
  return versions.find(({ paymentOrderVersionId }) => paymentOrderVersionId === versionId);
}

/** The part of a request for a selection session that names the bills. All bills are of the same month. */
export function requestFor(partnerOrgId: string, bills: readonly SceneBill[]) {
  return {
    partnerOrgId,
    months: [bills[0]!.billYearMonth],
    partnerBillIds: bills.map((bill) => bill.partnerBillId),
  };
}

export function roofs(bills: readonly SceneBill[]): string {
  const ids = bills.map((bill) => bill.platformStationId).join(', ');
  return say({ en: `roofs ${ids}`, zh: `屋顶 ${ids}` });
}
