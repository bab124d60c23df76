/**
 * Pays everything that is due for one partner: the preview, and the order that is made from it (PAY-22, PAY-23).
 * The order takes the usual way: a session is opened, all its bills are selected, and it is submitted.
 *
 * Protected by: the preview's fingerprint, and the counter of order numbers, which lets one new order begin at a time.
 */

import { createHash } from 'node:crypto';
import { compareIds } from '../../../domain/ids.ts';
import { OBSTACLE_CODES, readObstacles } from '../../../domain/obstacles/obstacles.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { countSnapshotsToCreate } from '../../../store/ledger/missing-snapshots.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { addUp } from '../../../store/payments/orders/order-companies.ts';
import {
  findNewestOrderId,
  listOrdersBeingSubmitted,
  listPayingCompanies,
  sumUnpaidBills,
} from '../../../store/payments/selection/due-bills.ts';
import { listPayableMonths } from '../../../store/payments/selection/payable-months.ts';
import { listOrders } from '../../../store/payments/session-and-order-lists.ts';
import type { Store } from '../../../store/store.ts';
import { createSnapshots } from '../../ledger/create-snapshots.ts';
import { noSuchPartner } from '../../ledger/refusals.ts';
import { expectTransfers } from '../lists/expect-transfers.ts';
import { submitSession } from '../orders/start-submit.ts';
import { voidOrder } from '../orders/void-order.ts';
import { refuse } from '../refusals.ts';
import { openSession } from './open-session.ts';
import { selectBills } from './select-bills.ts';

/** Gets the share of the work that is done. */
type Progress = (share: number) => void;

interface PreviewOptions {
  /** Counts the expected transfers and files, which reads each bill's payee. The fingerprint does not depend on it. */
  readonly withTransfers: boolean;
  readonly billsPerStatement?: number;
}

export async function previewDue(
  db: Db,
  partnerOrgId: string,
  report: Progress,
  { withTransfers, billsPerStatement }: PreviewOptions,
) {
  const partner = await findPartner(db, partnerOrgId);
  if (partner === null) throw noSuchPartner(partnerOrgId);
  // A submit that ends while the bills are read has changed them, so the submits are read first.
  const submittingOrderIds = await listOrdersBeingSubmitted(db, partnerOrgId);
  const groups = await sumUnpaidBills(
    db,
    partnerOrgId,
    report,
    withTransfers && Boolean(partner.paysToPayees),
    billsPerStatement,
  );
  const due = groups.filter(({ obstacles }) => obstacles === '');
  const byCompany = Map.groupBy(
    due.toSorted((a, b) => compareIds(a.companyId ?? '0', b.companyId ?? '0')),
    ({ companyId }) => companyId,
  );
  const known = await listPayingCompanies(
    db,
    [...byCompany.keys()].flatMap((id) => id ?? []),
  );
  const companies = [...byCompany].map(([projectCompanyId, own]) => {
    const {
      name = null,
      accountId,
      bankName,
      lastFour,
    } = known.find(({ id }) => id === projectCompanyId) ?? {};
    const payingAccount =
      partner.paysToPayees && accountId ? { id: accountId, bankName: bankName!, lastFour: lastFour! } : null;
    return { projectCompanyId, projectCompanyName: name, payingAccount, ...addUp(own) };
  });
  const leftOut = OBSTACLE_CODES.filter((code) => code !== 'LOCKED_BY_ORDER').flatMap((obstacle) => {
    const some = groups.filter(({ obstacles }) => readObstacles(obstacles)[0] === obstacle);
    return some.length === 0
      ? []
      : { obstacle, ...addUp(some.map(({ bills, outstanding }) => ({ bills, amount: outstanding }))) };
  });
  const checksums = [...byCompany.values()].map((own) =>
    String(own.reduce((total, { checksum }) => total + BigInt(checksum), 0n)),
  );
  const fingerprint = createHash('sha256')
    .update(JSON.stringify([checksums, companies]))
    .digest('hex');
  const months = [...new Set(due.map(({ month }) => month))];
  // A new template changes the files but not the payment, so the fingerprint leaves them out.
  const shown = [];
  for (const one of companies) {
    const payeeIds = byCompany.get(one.projectCompanyId)!.flatMap((group) => group.payeeIds);
    const account = withTransfers ? one.payingAccount : null;
    shown.push({ ...one, expected: account && (await expectTransfers(db, account.id, payeeIds)) });
  }
  return { ...addUp(due), months, companies: shown, leftOut, submittingOrderIds, fingerprint };
}

/**
 * @returns the id of the order; null while snapshots are being created
 * @throws RefusedError `DUE_CHANGED`, and the refusals of a submit
 */
export async function payDue(
  store: Store,
  partnerOrgId: string,
  fingerprint: string,
  { actor, creatorUserId }: Readonly<Record<'actor' | 'creatorUserId', string>>,
  report: Progress,
): Promise<string | null> {
  if ((await findPartner(store, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
  const newestOrderId = await findNewestOrderId(store, partnerOrgId);
  const months = await listPayableMonths(store, partnerOrgId, null);
  if (months.length === 0) throw dueChanged();
  if ((await countSnapshotsToCreate(store, partnerOrgId, months)) > 0) return null;
  if ((await createSnapshots(store, { partnerOrgId, months, source: 'PAYMENT_SESSION' })) > 0) return null;

  report(0);
  // A session holds nothing until it is submitted, so a refusal below needs no clean-up.
  const requested = { mode: 'NEW', partnerOrgId, months, creatorUserId, paymentOrderId: null } as const;
  const { sessionId } = await openSession(store, requested, actor);
  await selectBills(store, sessionId, { change: 'ADD', bills: { months, stationSelection: null } }, actor);
  // Selecting takes about as long as adding up.
  const due = await previewDue(store, partnerOrgId, (share) => report((1 + share) / 2), {
    withTransfers: false,
  });
  if (due.fingerprint !== fingerprint || due.submittingOrderIds.length > 0) throw dueChanged();
  const { paymentOrderId } = await submitSession(store, sessionId, actor, {
    expected: { billCount: due.bills, amount: due.amount },
    async checkOrder(tx, orderId) {
      if ((await findNewestOrderId(tx, partnerOrgId, orderId)) !== newestOrderId) throw dueChanged();
    },
  }).catch((error: unknown) => {
    const differs =
      error instanceof RefusedError && ['SELECTION_CHANGED', 'NOTHING_CHOSEN'].includes(error.code);
    throw differs ? dueChanged() : error;
  });
  await voidFailedOrders(store, partnerOrgId, actor);
  return paymentOrderId;
}

/** An order whose first submit has failed holds no bills, and the new order has those that can be paid. */
async function voidFailedOrders(store: Store, partnerOrgId: string, actor: string): Promise<void> {
  const filter = { partnerOrgId, status: 'OPEN', stationSelection: null, steps: ['SUBMIT'] } as const;
  const { items } = await listOrders(store, filter, { beforeId: null, limit: 20 });
  for (const { id, publishedId, lastVersionStatus } of items)
    if (publishedId === null && lastVersionStatus === 'BUILD_FAILED')
      // The new order exists already. An order that cannot be voided now stays in the inbox.
      await voidOrder(store, id, { actor, reason: null }).catch(() => {});
}

function dueChanged(): RefusedError {
  return refuse('DUE_CHANGED', {
    en: 'Not submitted: the bills have changed since the preview, or a colleague is paying them. Check the new preview.',
    zh: '未提交：预览之后账单有变化，或同事正在为这些账单付款。请查看新的预览。',
  });
}
