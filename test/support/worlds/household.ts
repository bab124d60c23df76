/** One station of a partner with terms of payment, and the errands of a clerk for it. Months are those of 2025. */

import { moveCutOffsTo } from '../../../src/actions/ledger/jobs/move-cut-offs.ts';
import { refreshAccounts } from '../../../src/actions/ledger/refresh-accounts.ts';
import { requestFullRefresh } from '../../../src/actions/ledger/request-full-refresh.ts';
import { recordEarlierPayments } from '../../../src/actions/payments/results/earlier-payments.ts';
import { addMonths } from '../../../src/domain/month.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { PartnerBill } from '../../../src/store/entities/income.ts';
import { PartnerTable } from '../../../src/store/entities/partner.ts';
import { listDifferencesOfBills } from '../../../src/store/ledger/difference-of-bill.ts';
import { alias, joined, sql } from '../../../src/store/statement.ts';
import { lockGuards, platformStationGuard } from '../../../src/store/tasks/guards.ts';
import { confirmingBills, confirmingFlow } from '../api/confirming.ts';
import { listAudit } from '../api/control-plane.ts';
import { countTasks } from '../engine/tasks.ts';
import { type MadeMapping, makeMapping } from '../rows/factory.ts';
import {
  approvePublished,
  ask,
  listPushedBills,
  locksOf,
  type OpenSubmit,
  type Payments,
  submitAll,
} from './payments.ts';
import { acceptPush, makeStagedPartner } from './stages.ts';

export const monthOf = (number: number) => addMonths('2024-12', number);

const STAGES = [
  'bill-station',
  'income-diff',
  'account-full',
  'payment-submit',
  'lock-release',
  'account-shard',
  'bill-snapshot',
] as const;

const WAITING = [TaskStatus.PENDING, TaskStatus.RUNNING];

export const paid = (amount: string) => ({ outcome: 'PAID', amount, paidTime: '2025-09-20T08:00:00.000Z' });

/** The partner's rent, its proposal, and its deduction. */
type Amounts = readonly [rent: number, preRent: number | null, deduction?: number];

export type Household = Awaited<ReturnType<typeof makeHousehold>>;

/**
 * Today is in September.
 * @param terms fields of `PUT /partners/{id}`
 * @param beside another partner's household, whose station of ours this one shares
 */
export async function makeHousehold(
  world: Payments,
  terms: object,
  beside?: { readonly mapping: MadeMapping },
) {
  const { store, plane } = world;
  const { partnerOrgId } = await makeStagedPartner(store);
  const shared = beside && {
    platform_station_id: beside.mapping.platformStationId,
    overlap_reason: 'Hand-over',
  };
  const mapping = await makeMapping(store, partnerOrgId, { active_from_month: monthOf(1), ...shared });
  const platformStationId = mapping.platformStationId!;
  let lastEvent = 0;

  async function drain(): Promise<void> {
    await world.drain(partnerOrgId, STAGES);
    if ((await countTasks(store, { partnerOrgId, stage: [...STAGES], status: WAITING })) > 0)
      throw new Error('The partner’s tasks do not end');
  }
  const drained = async <Result>(work: Promise<Result>) => {
    const result = await work;
    await drain();
    return result;
  };
  const bills = async () =>
    (await plane.ask('GET', `/partner-bills?partnerOrgId=${partnerOrgId}`)).body.items.toReversed();
  const bill = async (month: number) => (await bills()).find((one) => one.billYearMonth === monthOf(month))!;
  const changeTerms = (body: object) =>
    confirmingFlow({ reason: 'Contract', ...body }, (sent) =>
      plane.ask('PUT', `/partners/${partnerOrgId}`, sent),
    );

  async function judge(
    months: readonly number[],
    partnerQueryStatus = 'VERIFIED',
    side?: string,
  ): Promise<void> {
    const verifications = (await listPushedBills(store, partnerOrgId))
      .filter(({ billYearMonth }) => months.map(monthOf).includes(billYearMonth))
      .map(({ partnerBillId, acceptNo }) => ({
        partnerBillId,
        acceptNo,
        partnerQueryStatus,
        side,
        reason: 'Seen',
      }));
    await drained(confirmingBills({ verifications }, (sent) => ask(world, '/verifications', sent)));
  }

  /** Pushes the partner's bills, by the number of their month, and leaves them unverified. */
  async function push(byMonth: Record<number, Amounts>): Promise<void> {
    const rows = Object.entries(byMonth).map(([month, [rent, preRent, deduction]]) => ({
      bill_year_month: monthOf(Number(month)),
      rent: rent.toFixed(2),
      pre_rent: preRent?.toFixed(2) ?? null,
      deduction_amount: deduction?.toFixed(2) ?? null,
    }));
    await drained(acceptPush(store, partnerOrgId, [{ mapping, bills: rows }]));
  }

  async function setOurRents(
    byMonth: Record<number, number>,
    deductions: Record<number, number> = {},
  ): Promise<void> {
    const ours = Object.entries(byMonth).map(([month, rent]) => ({
      platformStationId,
      billYearMonth: monthOf(Number(month)),
      rent: rent.toFixed(2),
      deductionAmount: deductions[Number(month)]?.toFixed(2),
    }));
    await drained(ask(world, '/platform-bills', { partnerOrgId, bills: ours }));
  }

  if (Object.keys(terms).length > 0) {
    await changeTerms(terms);
    await drained(moveCutOffsTo(store, partnerOrgId, monthOf(9)));
  }
  return {
    partnerOrgId,
    mapping,
    drain,
    bill,
    judge,
    push,
    setOurRents,
    changeTerms,
    /** As a change that has raced with a submit, or that an earlier release has made: the API refuses it (FLW-1). */
    handOverDespiteOrders: () =>
      store.transaction('hand over the payments', async (tx) => {
        const partner = alias(PartnerTable);
        await tx.change(
          sql`UPDATE ${partner} SET ${partner.paymentFlow} = 'DISABLED' WHERE ${partner.partnerOrgId} = ${partnerOrgId}`,
        );
        await requestFullRefresh(tx, { partnerOrgId, cutOffMonth: null, actor: 'Lin', reason: 'Contract' });
      }),
    /** Both sides have these rents, and the bills are verified. */
    async receive(byMonth: Record<number, Amounts>): Promise<void> {
      await setOurRents(Object.fromEntries(Object.entries(byMonth).map(([month, [rent]]) => [month, rent])));
      await push(byMonth);
      await judge(Object.keys(byMonth).map(Number));
    },
    /** Oldest first: the payable amount, or else the status. */
    states: async () =>
      (await bills()).map((one) =>
        one.currentPayable === '0.00' ? one.paymentStatus : Number(one.currentPayable),
      ),
    /** Writes columns of a bill directly, and refreshes it. */
    async overwrite(
      month: number,
      values: { raisedTo?: string | null; cutTo?: string | null; comparesDeductions?: number },
    ) {
      const { id } = await bill(month);
      const stored = alias(PartnerBill);
      const assignments = Object.entries(values).map(
        ([name, value]) => sql`${stored[name as keyof typeof values]} = ${value}`,
      );
      const work = store.transaction('overwrite a bill', async (tx) => {
        await lockGuards(tx, [{ key: platformStationGuard(platformStationId) }]);
        await tx.change(sql`UPDATE ${stored} SET ${joined(assignments, ', ')} WHERE ${stored.id} = ${id}`);
        const months = [{ platformStationId, billYearMonth: monthOf(month) }];
        await refreshAccounts(
          tx,
          'TEST',
          partnerOrgId,
          await listDifferencesOfBills(tx, partnerOrgId, months),
        );
      });
      await drained(work);
    },
    /** Records an earlier payment, made on the last day of 2025. @param name the person whom its row names */
    payEarlier(month: number, amount: string, name: string | null = null) {
      const payment = {
        ...{
          partnerOrgId,
          platformStationId,
          partnerStationNo: mapping.partnerStationNo,
          billYearMonth: monthOf(month),
        },
        ...{
          amount,
          paidTime: '2025-12-31T08:00:00.000Z',
          remark: null,
          paidTo: name === null ? null : { name, lastFour: null },
        },
      };
      const origin = { importId: '0', actor: 'Lin' };
      return drained(
        store.transaction('record a payment', (tx) => recordEarlierPayments(tx, [payment], origin)),
      );
    },
    beginMonth: (month: number) => drained(moveCutOffsTo(store, partnerOrgId, monthOf(month))),
    async approve(month: number, body: object = {}) {
      const { id: partnerBillId, proposalCheck } = await bill(month);
      const request = {
        bills: [{ partnerBillId, excess: proposalCheck?.excess ?? '0' }],
        reason: 'Agreed',
        ...body,
      };
      return drained(ask(world, '/proposal-approvals', request));
    },
    order: (...months: number[]) => drained(submitAll(world, { partnerOrgId, months: months.map(monthOf) })),
    /** Approves the order if that is still to be done, and reports a result for its first bill. */
    async report({ orderId, versionId }: OpenSubmit, result: object) {
      await approvePublished(world, { orderId, versionId });
      const { orderBillId } = (await locksOf(store, orderId))[0]!;
      const results = [{ eventId: `result-${orderId}-${++lastEvent}`, orderBillId, ...result }];
      return drained(
        plane.ask('POST', `/payment-orders/${orderId}/payment-results`, {
          paymentOrderVersionId: versionId,
          results,
        }),
      );
    },
  };
}

/** Newest first. */
export async function listOperations({ store }: Payments, action: string, target: string) {
  return (await listAudit(store)).filter((one) => one.action === action && one.target === target).reverse();
}
