/** A partner's everyday work, done through the API of any release. */
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { until } from '../support/system/rooftally.ts';
import { type Answer, type Ask, askUntil, DEADLINE_MS } from './client.ts';

export const reason = 'As agreed';

export async function openOffice(ask: Ask, orgCode: string, terms: object) {
  const { partnerOrgId } = await ask('/partners', { orgCode, paymentFlow: 'ENABLED', ...terms });

  async function settle(): Promise<void> {
    await askUntil(ask, `/pushes?partnerOrgId=${partnerOrgId}`, ({ items }) =>
      items.every(({ state }: Answer) => state !== 'IN_PROGRESS'),
    );
    await askUntil(ask, '/workload', ({ partners }) =>
      partners.every((one: Answer) => one.partnerOrgId !== partnerOrgId),
    );
  }

  /** @param choose gives the body of a second check */
  async function importFile(query: string, lines: string[], choose?: (checked: Answer) => object) {
    const path = `/imports/${(await ask(`/imports?${query}`, lines.join('\n'))).id}`;
    const untilChecked = () => askUntil(ask, path, ({ state }) => state !== 'CHECKING');
    if (choose) await ask(`${path}/checks`, choose(await untilChecked()));
    const { refusal, refusals } = await untilChecked();
    if (refusal || refusals.length > 0) throw new Error(`${query}: ${JSON.stringify(refusal ?? refusals)}`);
    await ask(`${path}/start`, { reason });
    await askUntil(ask, path, ({ state }) => state === 'DONE');
    await settle();
  }

  const idOf = async (roof: string): Promise<string> =>
    (await ask(`/own-stations?search=${roof}`)).items[0].platformStationId;

  /** Verifies the matching bills, and rejects the others. */
  async function judge(): Promise<void> {
    const { items } = await ask(`/differences?partnerOrgId=${partnerOrgId}`);
    const verifications = items
      .filter((one: Answer) => one.partnerQueryStatus === 'NOT_VERIFIED')
      .map(({ partnerBillId, acceptNo, status }: Answer) => ({
        ...{ partnerBillId, acceptNo, reason },
        partnerQueryStatus: status === 'MATCHED' ? 'VERIFIED' : 'UNQUALIFIED',
      }));
    await ask('/verifications', { verifications }, 'lin');
    await settle();
  }

  /** Requests "Pay it". @returns the id of the decision */
  async function requestRaise(roof: string): Promise<string> {
    const platformStationId = await idOf(roof);
    const [{ ownerId }] = (await ask(`/own-stations/${platformStationId}/accounts`)).accounts;
    const request = { kind: 'PAY', reason, accounts: [{ platformStationId, ownerId }] };
    return (await ask('/owner-decisions', request, 'lin')).items[0].decision.id;
  }

  async function raise(roof: string): Promise<void> {
    await ask('/owner-decisions/approve', { ids: [await requestRaise(roof)] }, 'wang');
    await settle();
  }

  /** Gives the project company of this roof an approved account. @returns the id of the account */
  async function addPayingAccount(roof: string, accountNo: string): Promise<string> {
    const { projectCompanyId, projectCompanyName } = await ask(`/own-stations/${await idOf(roof)}`);
    const account = { holder: projectCompanyName, accountNo, bankName: '示例农村商业银行' };
    const { id } = await ask(`/project-companies/${projectCompanyId}/paying-accounts`, account, 'lin');
    await ask(`/bank-accounts/${id}/approve`, { reason, acceptedWarnings: ACCOUNT_WARNINGS }, 'wang');
    return id;
  }

  /** Submits everything that is due, and approves the order. */
  async function orderDue() {
    const due = `/partners/${partnerOrgId}/due-payment`;
    // The first request only prepares the selection.
    const paymentOrderId = await until('the order', DEADLINE_MS, async () => {
      const { fingerprint } = await ask(due);
      return (await ask(due, { fingerprint }, 'lin')).paymentOrderId;
    });
    const path = `/payment-orders/${paymentOrderId}`;
    const { orderNo, versions } = await askUntil(ask, path, ({ auditStatus }) => auditStatus === 'PENDING');
    const [{ paymentOrderVersionId }] = versions;
    const approval = { eventId: `stories-${orderNo}`, paymentOrderVersionId, result: 'APPROVED', reason };
    const { concerns } = await ask(path, undefined, 'wang');
    const confirmed = {
      factCount: concerns.factCount,
      reasons: concerns.reasons.map((one: Answer) => one.reason),
    };
    await ask(`${path}/audit-results`, { ...approval, confirmed }, 'wang');
    return { path, orderNo, paymentOrderVersionId };
  }

  /** @returns the number of the order */
  async function payDue(): Promise<string> {
    const { path, orderNo, paymentOrderVersionId } = await orderDue();
    const results = (await ask(`${path}/bills`)).items.map(({ orderBillId, amount }: Answer) => ({
      ...{ eventId: `stories-${orderBillId}`, orderBillId, amount },
      ...{ outcome: 'PAID', paidTime: '2026-09-10T02:00:00Z' },
    }));
    await ask(`${path}/payment-results`, { paymentOrderVersionId, results });
    await settle();
    return orderNo;
  }

  return { partnerOrgId, importFile, idOf, judge, requestRaise, raise, addPayingAccount, orderDue, payDue };
}
