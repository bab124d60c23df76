/**
 * Reads everything that decides whether our own bills can be changed, and refuses changes that cannot be made (DEC-4,
 * DEC-15).
 */

import {
  faultOfPlatformBill,
  type PlatformBillAmounts,
  type PlatformBillFacts,
  type PlatformBillFault,
  type PlatformBillFaultCode,
  type PlatformBillRequest,
} from '../../domain/ledger/platform-bill.ts';
import { andOthers, type Text } from '../../domain/text.ts';
import { assert, RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { listPlatformAccounts } from '../../store/ledger/difference-inputs.ts';
import {
  listNamedStations,
  listStoredPlatformBills,
  type NamedStation,
  type StoredPlatformBill,
} from '../../store/ledger/platform-bills.ts';
import { listCycles } from '../../store/partners/payment-terms.ts';
import type { NewEntry } from '../../store/payments/audit/standings.ts';
import { listLocksOf } from '../../store/payments/locks/bill-locks.ts';

/** The requested change of one bill, with its JSON pointer in the request body. */
export type RequestWithPointer = PlatformBillRequest & {
  readonly pointer: string;
  /** For a bill that follows an earlier change of its plan: the audit counts it as entered then (PLN-7). */
  readonly enteredBy?: Pick<NewEntry, 'actor' | 'note' | 'createTime'> | undefined;
};

export interface PlatformBillCommand {
  readonly partnerOrgId: string;
  /** Each station and month occurs only once. */
  readonly requests: readonly RequestWithPointer[];
  readonly actor: string;
  readonly reason?: string | null;
  readonly traceId: string;
}

type StationMonth = Pick<PlatformBillRequest, 'platformStationId' | 'billYearMonth'>;

export interface PlatformBillState {
  readonly stations: ReadonlyMap<string, NamedStation>;
  /** Account ids by platform station id. */
  readonly accounts: ReadonlyMap<string, string>;
  /** Everything that decides whether this change is allowed, and what it would do. */
  factsOf(requested: StationMonth): PlatformBillFacts;
  /** The stored bill of this station and month, even if it is marked as deleted. */
  billOf(requested: StationMonth): StoredPlatformBill | null;
}

export async function readPlatformBillState(
  db: Db,
  command: { readonly partnerOrgId: string; readonly requests: readonly StationMonth[] },
  currentMonth: string,
): Promise<PlatformBillState> {
  const { partnerOrgId, requests } = command;
  const stationIds = [...new Set(requests.map((requested) => requested.platformStationId))];
  const stations = await listNamedStations(db, partnerOrgId, stationIds);
  const accounts = await listPlatformAccounts(db, partnerOrgId, stationIds);
  const bills = await listStoredPlatformBills(
    db,
    accounts.map((account) => account.accountId),
    [...new Set(requests.map((requested) => requested.billYearMonth))],
  );
  const locks = await listLocksOf(
    db,
    requests.map((requested) => ({
      platformStationId: requested.platformStationId,
      month: requested.billYearMonth,
    })),
  );
  const ahead = requests.filter(({ billYearMonth }) => billYearMonth > currentMonth);
  const cycles = await listCycles(
    db,
    partnerOrgId,
    ahead.map(({ platformStationId }) => platformStationId),
  );
  const accountOf = new Map(accounts.map((account) => [account.platformStationId, account.accountId]));
  const accountsByStation = Map.groupBy(accounts, (account) => account.platformStationId);
  const billOf = new Map(bills.map((bill) => [`${bill.customerAccountId}/${bill.billYearMonth}`, bill]));
  const locked = new Map(locks.map((lock) => [`${lock.platformStationId}/${lock.month}`, lock.locked]));
  const findBill = (requested: StationMonth) =>
    billOf.get(`${accountOf.get(requested.platformStationId)}/${requested.billYearMonth}`) ?? null;
  return {
    stations,
    accounts: accountOf,
    billOf: findBill,
    factsOf: (requested) => {
      const bill = findBill(requested);
      // A missing answer must never count as "not locked" (DEC-4).
      const isLocked = locked.get(keyOf(requested));
      assert(isLocked !== undefined, `no answer whether ${keyOf(requested)} is locked`);
      return {
        currentMonth,
        paymentCycle: cycles.get(requested.platformStationId) ?? null,
        stationExists: stations.has(requested.platformStationId),
        stationMapped: (stations.get(requested.platformStationId)?.partnerStationNo ?? null) !== null,
        accountCount: accountsByStation.get(requested.platformStationId)?.length ?? 0,
        locked: isLocked,
        bill:
          bill === null
            ? null
            : { deleted: bill.deleted === 1, amounts: amountsOf(bill), fromPlan: bill.fromPlan === 1 },
      };
    },
  };
}

/** If a request has several faults, the first kind in this list decides the error code. */
const PRECEDENCE = ['not-found', 'invalid', 'conflict'] as const;

/**
 * Refuses the whole request if one of its changes cannot be made. The error lists all faults.
 * @throws RefusedError
 */
export function refuseFaults(requests: readonly RequestWithPointer[], state: PlatformBillState): void {
  const faults = requests.flatMap((requested) => {
    const fault = faultOfPlatformBill(requested, state.factsOf(requested));
    return fault === null ? [] : [{ ...fault, requested }];
  });
  const first = PRECEDENCE.flatMap((kind) => faults.find((fault) => fault.kind === kind) ?? [])[0];
  if (first === undefined) return;
  // The text names one fault, and says how many others there are. 处 is the Chinese counting word for them.
  const others = andOthers(faults.length, 1, '处');
  const text = FAULT_TEXTS[first.code];
  const detail = {
    en: `Nothing was saved: ${text.en} (${first.requested.pointer}${others.en}).`,
    zh: `未保存任何数据：${text.zh}（${first.requested.pointer}${others.zh}）。`,
  };
  throw new RefusedError(first.kind, first.code, detail, { faults: faults.map(faultView) });
}

export const FAULT_TEXTS: Readonly<Record<PlatformBillFaultCode, Text>> = {
  MONTH_IN_FUTURE: {
    en: 'the month is in the future; use the current month in Shanghai or an earlier one',
    zh: '账期不能晚于当前月份（上海时间）',
  },
  NO_SUCH_PLATFORM_STATION: { en: 'we have no such station', zh: '我方电站不存在' },
  STATION_NOT_MAPPED: {
    en: 'no station of this partner is mapped to our station; complete the mapping first',
    zh: '该合作方没有电站关联到此我方电站，请先建立站号对照',
  },
  DUPLICATE_ACCOUNT: {
    en: 'there is more than one account of this partner and station; keep only one',
    zh: '该合作方和电站有多个账户，请只保留一个',
  },
  NO_SUCH_BILL: { en: 'there is no bill to delete', zh: '没有可删除的账单' },
  PAYMENT_LOCKED: {
    en:
      'the bill of this month is in a payment order; if the order has not gone to the bank, void the order ' +
      'and try again; otherwise wait for the bank’s result',
    zh: '该账期的账单已在付款单中；付款单尚未交给银行的，请作废付款单后重试，否则请等待银行结果',
  },
};

function faultView({ requested, code }: PlatformBillFault & { readonly requested: RequestWithPointer }) {
  const { pointer, platformStationId, billYearMonth } = requested;
  return { pointer, code, message: FAULT_TEXTS[code], platformStationId, billYearMonth };
}

export function amountsOf(bill: PlatformBillAmounts): PlatformBillAmounts {
  const { settlementAmount, rent, preRent, freezeAmount, deductionAmount } = bill;
  return { settlementAmount, rent, preRent, freezeAmount, deductionAmount };
}

export function keyOf(where: StationMonth): string {
  return `${where.platformStationId}/${where.billYearMonth}`;
}
