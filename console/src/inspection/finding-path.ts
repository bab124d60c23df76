/** Finds the page on which a user can act on a finding of the inspection. Returns null if there is no such page. */
import type { FindingReference } from '../../../src/domain/inspection/inspection.ts';
import type { Findings } from '../api/client.ts';
import { orderPath, pushPath, reconciliationPath } from '../links.ts';

type Finding = Pick<Findings['items'][number], 'targetType' | 'targetId' | 'detail'>;

/** The details of a finding depend on its rule. The most specific thing that they name decides. */
export function findingPath({ targetType, targetId, detail }: Finding): string | null {
  const value = (name: FindingReference) => {
    const found = detail[name];
    return found === null || found === undefined ? null : String(found);
  };
  const taskCode = targetType === 'TASK' ? targetId : value('taskCode');
  const pushId = targetType === 'PUSH' ? targetId : value('pushId');
  const paymentOrderId = value('paymentOrderId');
  const partnerOrgId = value('partnerOrgId');
  const month = value('billYearMonth');
  if ('overpaid' in detail) return `/owner-balances?reason=BILL_OVERPAID&partnerOrgId=${partnerOrgId}`;
  if (targetType === 'BANK_MONTH')
    return reconciliationPath({ accountId: targetId.split('/')[0]!, month: targetId.slice(-7) });
  if (targetType === 'SLOT') return '/operations';
  if (targetType === 'STATION_MAPPING') return `/households?partnerOrgId=${partnerOrgId}`;
  // The id of a pushed row is `pushId/rowNo`.
  if (targetType === 'PUSHED_ROW') return pushPath(targetId.split('/', 1)[0]!);
  if (paymentOrderId !== null) return orderPath(paymentOrderId);
  if (targetType === 'EARLIER_PAYMENT')
    return `/earlier-payments?partnerOrgId=${partnerOrgId}&billYearMonth=${month}`;
  if (taskCode !== null) return `/tasks?code=${encodeURIComponent(taskCode)}`;
  if (pushId !== null) return pushPath(pushId);
  if (month === null) return partnerOrgId === null ? null : `/bills?partnerOrgId=${partnerOrgId}`;
  const ofPartner = partnerOrgId === null ? '' : `&partnerOrgId=${partnerOrgId}`;
  return `/differences?billYearMonth=${month}${ofPartner}`;
}
