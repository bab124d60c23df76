/**
 * Verifies bills (DEC-8, DEC-25). Each request names the push that the clerk has looked at. Either all bills are
 * verified or none; a bulk verification leaves out bills that cannot be verified (BLK-1). The same transaction changes
 * bill and difference, and refreshes the account (ACC-17).
 *
 * A request contains the clerk's verdict, VERIFIED or UNQUALIFIED (`partnerQueryStatus`), and the push's number
 * (`acceptNo`).
 *
 * `verifyBills` refuses all bills if one has a *fault*. `verifyPossibleBills`, for bulk actions, leaves out each bill
 * with an *obstacle*: a fault, an earlier rejection, a number in an ignored field, the same verdict as before, or a new
 * push that is not written yet.
 */

import { comparedAmountsOf, suffixOf } from '../../domain/ledger/compared-amounts.ts';
import { DIFFERING_STATUSES } from '../../domain/ledger/difference.ts';
import { faultOfVerdict, type VerdictFault, type VerdictRequest } from '../../domain/ledger/verification.ts';
import { andOthers, type Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperations } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { listBillsWithNewReason } from '../../store/events/partner-reasons.ts';
import { DIFFERENCE_AMOUNTS } from '../../store/ledger/difference-of-bill.ts';
import { saveDifferingVerifications } from '../../store/ledger/differing-verifications.ts';
import {
  listBillsAwaitingPush,
  listBillsInOrders,
  listStationsOfBills,
  listVerifiableBills,
  type VerifiableBill,
} from '../../store/ledger/verifications.ts';
import type { Store } from '../../store/store.ts';
import { guardFromMonth, lockGuards } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { changesSide, listFaultsOfSides, writeSides } from './choose-sides.ts';
import { recordVerdicts } from './record-verdicts.ts';
import { requireAnswers, type Verdicts } from './verdict-questions.ts';
import { findWaitingFields } from './waiting-fields.ts';

export interface Verified {
  readonly verified: number;
  /** Bills that already had the requested verification. Nothing was written for them (DEC-15). */
  readonly unchanged: number;
  readonly taskCodes: readonly string[];
}

/**
 * @param verdicts each for a different bill
 * @throws RefusedError with a fault for each bill that has one, or with the questions that the request leaves open
 */
export async function verifyBills(store: Store, verdicts: Verdicts, actor: string): Promise<Verified> {
  const requests = verdicts.verifications;
  return store.transaction('verify bills', async (tx) => {
    const bills = await lockBills(tx, requests);
    refuseFaults(listFaults(requests, bills), bills);
    refuseFaults(await listRejectionsInOrders(tx, requests, bills), bills);
    refuseFaults(await listFaultsOfSides(tx, requests, bills), bills);
    const toVerify = requests.flatMap((requested) => {
      const bill = bills.get(requested.partnerBillId)!;
      return requested.partnerQueryStatus === 'VERIFIED' && !alreadyHasVerdict(bill, requested) ? bill : [];
    });
    await requireAnswers(tx, verdicts, toVerify);
    return verifyAndRecord(tx, requests, bills, actor);
  });
}

interface BillFault extends VerdictFault {
  readonly partnerBillId: string;
}

/**
 * Verifies those bills that can be verified, in the caller's transaction, and leaves out the others. A bill is also
 * left out if a new push of it was accepted, but is not written yet.
 * @param requests each for a different bill
 * @returns why bills were left out: a fault, or `ALREADY_GIVEN` if the bill already has this verification
 */
export async function verifyPossibleBills(
  tx: Transaction,
  requests: readonly VerdictRequest[],
  actor: string,
): Promise<ReadonlyMap<string, string>> {
  const bills = await lockBills(tx, requests);
  const obstacles = new Map(await findObstacles(tx, requests, bills));
  for (const partnerBillId of await listBillsAwaitingPush(tx, [...bills.values()]))
    obstacles.set(partnerBillId, 'PUSHED_AGAIN');
  const possible = requests.filter((requested) => !obstacles.has(requested.partnerBillId));
  await verifyAndRecord(tx, possible, bills, actor);
  return obstacles;
}

/** Returns, by bill, why it cannot be verified or need not be. */
export async function findObstacles(
  db: Db,
  requests: readonly VerdictRequest[],
  bills: BillsById,
): Promise<ReadonlyMap<string, string>> {
  const alreadyVerified = requests.filter((requested) => {
    const bill = bills.get(requested.partnerBillId);
    return bill !== undefined && bill.acceptNo === requested.acceptNo && alreadyHasVerdict(bill, requested);
  });
  // A bill that was rejected before is verified only on its own, unless our amount is paid (VER-11).
  const rejectedBefore = requests.filter(
    (requested) =>
      requested.partnerQueryStatus === 'VERIFIED' &&
      requested.side !== 'PLATFORM' &&
      bills.get(requested.partnerBillId)?.rejectedBy,
  );
  const waiting = await findWaitingFields(db, [...bills.values()]);
  // If a bill is in several lists, the last entry wins.
  return new Map([
    ...rejectedBefore.map((requested) => [requested.partnerBillId, 'REJECTED_BEFORE'] as const),
    ...[...waiting.keys()].map((partnerBillId) => [partnerBillId, 'IGNORED_FIELD'] as const),
    ...[...(await listFaultsOfSides(db, requests, bills)), ...listFaults(requests, bills)].map(
      (fault) => [fault.partnerBillId, fault.code] as const,
    ),
    ...alreadyVerified.map((requested) => [requested.partnerBillId, 'ALREADY_GIVEN'] as const),
  ]);
}

export type BillsById = ReadonlyMap<string, VerifiableBill>;

/** Locks the guards of the bills' stations, and then reads the bills. */
async function lockBills(tx: Transaction, requests: readonly VerdictRequest[]): Promise<BillsById> {
  const ids = requests.map((requested) => requested.partnerBillId);
  const months = await listStationsOfBills(tx, ids);
  await lockGuards(
    tx,
    months.map((one) => guardFromMonth(one.platformStationId, one.billYearMonth)),
  );
  return new Map((await listVerifiableBills(tx, ids)).map((bill) => [bill.partnerBillId, bill]));
}

async function verifyAndRecord(
  tx: Transaction,
  requests: readonly VerdictRequest[],
  bills: BillsById,
  actor: string,
): Promise<Verified> {
  const withNewReason = await listBillsWithNewReason(tx, requests);
  const changed = requests.filter(
    (requested) =>
      withNewReason.has(requested.partnerBillId) ||
      !alreadyHasVerdict(bills.get(requested.partnerBillId)!, requested),
  );
  await writeSides(tx, changed, bills);
  const taskCodes = await writeVerifications(tx, changed, bills, withNewReason);
  await saveDifferingVerifications(
    tx,
    actor,
    changed.filter((requested) => isDespiteDifference(requested, bills.get(requested.partnerBillId)!)),
  );
  const operations = changed.map((requested) =>
    operationOf(requested, bills.get(requested.partnerBillId)!, actor),
  );
  await recordOperations(tx, operations);
  return { verified: changed.length, unchanged: requests.length - changed.length, taskCodes };
}

function listFaults(requests: readonly VerdictRequest[], bills: BillsById): readonly BillFault[] {
  return requests.flatMap((requested) => {
    const fault = faultOfVerdict(requested, stateOf(bills.get(requested.partnerBillId)));
    return fault === null ? [] : [{ ...fault, partnerBillId: requested.partnerBillId }];
  });
}

/** An order would pay its bill although it is rejected. The audit or a revision takes it out of the order (VER-18). */
async function listRejectionsInOrders(
  tx: Transaction,
  requests: readonly VerdictRequest[],
  bills: BillsById,
): Promise<readonly BillFault[]> {
  const rejections = requests.filter(
    (requested) =>
      requested.partnerQueryStatus === 'UNQUALIFIED' &&
      !alreadyHasVerdict(bills.get(requested.partnerBillId)!, requested),
  );
  const inOrders = await listBillsInOrders(
    tx,
    rejections.map((requested) => requested.partnerBillId),
  );
  return inOrders.map((partnerBillId) => ({ kind: 'conflict', code: 'PAYMENT_LOCKED', partnerBillId }));
}

/** If a request has several faults, the first kind in this list decides the error code. */
const PRECEDENCE = ['not-found', 'conflict', 'invalid'] as const;

function refuseFaults(faults: readonly BillFault[], bills: BillsById): void {
  const first = PRECEDENCE.flatMap((kind) => faults.find((fault) => fault.kind === kind) ?? [])[0];
  if (first === undefined) return;
  // The text names one bill, and says how many others have a fault. 笔 is the Chinese counting word for bills.
  const others = andOthers(faults.length, 1, '笔');
  const text = FAULT_TEXTS[first.code]!;
  const name = nameOf(first.partnerBillId, bills.get(first.partnerBillId));
  const detail = {
    en: `Nothing was verified: ${text.en} (${name.en}${others.en}).`,
    zh: `未核对任何账单：${text.zh}（${name.zh}${others.zh}）。`,
  };
  const members = { faults: faults.map(({ partnerBillId, code }) => ({ partnerBillId, code })) };
  throw new RefusedError(first.kind, first.code, detail, members);
}

function nameOf(id: string, bill: VerifiableBill | undefined): Text {
  if (bill === undefined) return { en: `bill ${id}`, zh: `账单 ${id}` };
  const { partnerStationNo, billYearMonth } = bill;
  return {
    en: `the ${billYearMonth} bill of station ${partnerStationNo}`,
    zh: `电站 ${partnerStationNo} 的 ${billYearMonth} 账单`,
  };
}

const FAULT_TEXTS: Readonly<Record<VerdictFault['code'], Text>> = {
  NO_SUCH_BILL: { en: 'there is no such bill', zh: '账单不存在' },
  PUSHED_AGAIN: {
    en: 'the bill was pushed again in the meantime; check the new figures',
    zh: '账单已重新报送，请检查新的数据',
  },
  NO_DIFFERENCE: {
    en: 'the bill has not been compared with our bill yet; try again later',
    zh: '账单尚未进入差异台账，请稍后再试',
  },
  PAYMENT_NOT_ENABLED: { en: 'we do not pay the bills of this partner', zh: '该合作方不参与付款流程' },
  DIFFERENCE_BEHIND: {
    en: 'the difference is being updated; try again later',
    zh: '差异正在更新，请稍后再试',
  },
  CHANGED_SINCE: {
    en: 'the verification or our own bill has changed in the meantime; check the bill again',
    zh: '核对状态或我方账单已变更，请重新核对',
  },
  PAYMENT_LOCKED: {
    en: 'the bill is in a payment order; to stop its payment, have the approver exclude it, or revise or void the order',
    zh: '账单已在付款单中；如不应付款，请由审核人判为不合格，或修改、作废付款单',
  },
  NO_BILL_OF_OURS: {
    en: 'our amount cannot be paid, because we have no bill for this month',
    zh: '该账期没有我方账单，不能按我方金额付款',
  },
  OUR_RENT_COUNTS_ANYWAY: {
    en:
      'this partner’s payment basis is “Proposal”, so our rent already ' +
      'applies; verify the bill without choosing an amount',
    zh: '该合作方按拟付租金付款，本就以我方租金为准，无需选择金额',
  },
  REASON_NEEDED: {
    en: 'a reason is required unless both bills are present and match',
    zh: '仅当双方账单齐全且一致时可不填原因，请填写原因',
  },
};

/**
 * The data from which `faultOfVerdict` decides; null if there is no such bill. `platformChangeDue`: our own bill has
 * changed and is not compared yet. `shown` tells whether the bill is still as the clerk has seen it.
 */
function stateOf(bill: VerifiableBill | undefined) {
  if (bill === undefined) return null;
  const { acceptNo, paymentFlow, diffId } = bill;
  const difference =
    diffId === null
      ? null
      : {
          acceptNo: bill.diffAcceptNo!,
          status: bill.diffStatus!,
          bothSidesReady: bill.bothSidesReady === 1,
        };
  const platformChangeDue = Number(bill.platformChangeDue) === 1;
  return { acceptNo, paymentFlow, difference, platformChangeDue, shown: bill.shown };
}

function alreadyHasVerdict(bill: VerifiableBill, requested: VerdictRequest): boolean {
  if (bill.partnerQueryStatus !== requested.partnerQueryStatus || changesSide(requested, bill)) return false;
  return requested.partnerQueryStatus === 'VERIFIED' || bill.unqualifiedReason === requested.reason;
}

async function writeVerifications(
  tx: Transaction,
  requests: readonly VerdictRequest[],
  bills: BillsById,
  withNewReason: ReadonlySet<string>,
): Promise<string[]> {
  const verdicts = requests.map((requested) => {
    const bill = bills.get(requested.partnerBillId)!;
    return {
      ...requested,
      partnerOrgId: bill.partnerOrgId,
      diffId: bill.diffId!,
      stationId: bill.platformStationId!,
      shareMonth: bill.billYearMonth,
      isKnownToPartner:
        bill.partnerQueryStatus === requested.partnerQueryStatus &&
        !withNewReason.has(requested.partnerBillId),
    };
  });
  return recordVerdicts(tx, 'VERIFICATION', verdicts);
}

function isDespiteDifference(requested: VerdictRequest, bill: VerifiableBill): boolean {
  return requested.partnerQueryStatus === 'VERIFIED' && DIFFERING_STATUSES.includes(bill.diffStatus!);
}

/** The difference for the audit's entry (VER-3). Amounts that are zero or not compared (AMT-1) are left out. */
function differenceOf(bill: VerifiableBill) {
  const compared =
    bill.paymentBasis === 'RENT'
      ? DIFFERENCE_AMOUNTS
      : comparedAmountsOf(bill).map((name) => `diff${suffixOf(name)}` as const);
  const amounts = compared.filter((name) => bill[name] !== '0.00').map((name) => [name, bill[name]]);
  return { verifiedDespite: bill.diffStatus, ...Object.fromEntries(amounts) };
}

function operationOf(requested: VerdictRequest, bill: VerifiableBill, actor: string) {
  const { partnerQueryStatus, unqualifiedReason } = bill;
  return {
    actor,
    action: 'BILL_VERIFICATION' as const,
    target: requested.partnerBillId,
    before: { partnerQueryStatus, unqualifiedReason },
    after: {
      partnerQueryStatus: requested.partnerQueryStatus,
      acceptNo: requested.acceptNo,
      partnerReason: requested.partnerReason,
      chosenSide: requested.side,
      ...(isDespiteDifference(requested, bill) ? differenceOf(bill) : {}),
    },
    reason: requested.reason,
  };
}
