/**
 * The one answer to "can this bill be paid?": every reason why a new order would not take a bill (OBS-1). Gates refuse
 * by this table, and pages explain by it. A bill can have several obstacles; the first in the table gives its state.
 */
import type { PaymentStatus } from '../ledger/payment-status.ts';
import type { Actor } from '../overview/month-outcome-codes.ts';
import type { Text } from '../text.ts';
import type { Words } from '../words.ts';
import type { BillState } from './bill-state.ts';

export interface Obstacle {
  /**
   * The condition. `status`: `project` has stored this code as the bill's payment status. `inOrder`: an order has locked
   * the bill. Any other is the name of a look-up in `src/store/obstacles/look-ups.ts`, which is made for payable bills.
   */
  readonly when: string;
  readonly state: Exclude<BillState, 'NO_BILL' | 'TO_PAY'>;
  readonly words: Text;
  /** Who must act. A partner is shown only its own obstacles. */
  readonly actor: Actor;
  readonly cure?: Cure;
  /** The download of a bank file warns if this has arisen for one of its bills. */
  readonly warnsDownload?: true;
  /** An offset pays nothing out, so it need not wait for this. */
  readonly allowsOffset?: true;
}

export interface Cure {
  readonly words: Text;
  /** The console's address for many bills. Without it, the cure is in the bill's row in the list of bills. */
  readonly page?: string;
  /** For one bill, the cure is this tab of its household's page. */
  readonly tab?: 'months' | 'payees';
}

const STATUS = { when: 'status', warnsDownload: true } as const;
const BLOCKS = { state: 'BLOCKED', actor: 'CLERK', warnsDownload: true } as const;
const ACCOUNT = { ...BLOCKS, when: 'accounts', allowsOffset: true } as const;
const REVIEW = { en: 'Review', zh: '去批准' };
const CHANGE_OR_FREE = { en: 'Change the account or allow payments again', zh: '变更或解除止付' };

const TABLE = {
  PAID: { ...STATUS, state: 'DONE', actor: 'NOBODY', words: { en: 'Paid', zh: '已付' } },
  LOCKED_BY_ORDER: {
    when: 'inOrder',
    state: 'BEING_PAID',
    actor: 'NOBODY',
    words: { en: 'In another payment order', zh: '已在其他付款单中' },
  },
  SETTLED: {
    ...STATUS,
    state: 'DONE',
    actor: 'NOBODY',
    words: { en: 'Nothing to pay', zh: '无应付金额' },
  },
  NOT_APPLICABLE: {
    ...STATUS,
    state: 'DONE',
    actor: 'NOBODY',
    words: { en: 'The partner pays the household directly', zh: '合作方自行付款' },
  },
  NOT_VERIFIED: {
    ...STATUS,
    state: 'TO_CHECK',
    actor: 'CLERK',
    words: { en: 'Not verified', zh: '未核对' },
    cure: { words: { en: 'Verify', zh: '去核对' } },
  },
  UNQUALIFIED: {
    ...STATUS,
    state: 'BLOCKED',
    actor: 'PARTNER',
    words: { en: 'Rejected', zh: '核对不合格' },
  },
  NO_PROPOSAL: {
    ...STATUS,
    state: 'BLOCKED',
    actor: 'PARTNER',
    words: { en: 'The partner’s bill does not say how much to pay', zh: '合作方未填写拟付租金' },
  },
  PRE_RENT_NOT_CHECKED: {
    when: 'status',
    state: 'BLOCKED',
    actor: 'NOBODY',
    words: { en: 'The payable amount is not calculated yet', zh: '等待计算可付金额' },
  },
  PRE_RENT_FAILED: {
    ...STATUS,
    state: 'BLOCKED',
    actor: 'CLERK',
    words: { en: 'Held for approval', zh: '待批准' },
    cure: { words: REVIEW },
  },
  NOT_DUE: { ...STATUS, state: 'NOT_DUE', actor: 'NOBODY', words: { en: 'Not due', zh: '未到付款期' } },
  MONTH_IN_OTHER_ORDER: {
    when: 'inOrderOfOther',
    state: 'BLOCKED',
    actor: 'NOBODY',
    words: {
      en: 'This month is being paid with another partner’s bill',
      zh: '该账期正按另一合作方的账单付款',
    },
  },
  PAYMENT_STOPPED: {
    ...BLOCKS,
    when: 'stop',
    allowsOffset: true,
    words: { en: 'The station’s payments are stopped', zh: '该电站已止付' },
    cure: { words: { en: 'See the stop', zh: '查看止付' }, page: '/households?only=STOPPED', tab: 'months' },
  },
  OPEN_QUESTION: {
    ...BLOCKS,
    when: 'openQuestion',
    words: {
      en: 'An uploaded ledger has an open question about this household',
      zh: '上传的台账中有关于该户的问题待确认',
    },
    cure: { words: { en: 'See the question', zh: '查看问题' }, page: '/imports', tab: 'months' },
  },
  LEASE_ENDED: {
    ...BLOCKS,
    when: 'afterLease',
    // Our bill is withdrawn as soon as the month has left its order.
    actor: 'NOBODY',
    words: { en: 'The lease has ended before this month', zh: '租约已在该账期之前终止' },
  },
  MONTH_NOT_MAPPED: {
    ...BLOCKS,
    when: 'outsideMapping',
    actor: 'OPERATOR',
    words: { en: 'The station is not mapped to this partner in this month', zh: '该账期电站不属于此合作方' },
    cure: { words: { en: 'Check the mapping', zh: '检查站号对照' }, page: '/households' },
  },
  UNMATCHED_RESULT: {
    ...BLOCKS,
    when: 'openBankResult',
    words: { en: 'An unmatched bank result needs a decision', zh: '有不符的银行结果待处理' },
    cure: { words: { en: 'Decide the result', zh: '去处理' }, page: '/unmatched-results?status=OPEN' },
  },
  MONTH_PAID_TO_OTHER_PARTNER: {
    ...BLOCKS,
    when: 'paidToOther',
    words: { en: 'This month was paid to another partner', zh: '该账期已付给另一合作方' },
    cure: { words: REVIEW, page: '/double-payment-approvals' },
  },
  NO_PAYEE: {
    ...ACCOUNT,
    words: { en: 'No payee', zh: '没有收款账户' },
    cure: {
      words: { en: 'Enter a payee', zh: '录入收款账户' },
      page: '/imports/new?kind=payees',
      tab: 'payees',
    },
  },
  PAYEE_WAITING: {
    ...ACCOUNT,
    words: { en: 'The payee is awaiting approval', zh: '收款账户待批准' },
    cure: { words: REVIEW, page: '/bank-accounts?kind=PAYEE&status=WAITING', tab: 'payees' },
  },
  PAYEE_HELD: {
    ...ACCOUNT,
    words: { en: 'The payee is on hold', zh: '收款账户已止付' },
    cure: { words: CHANGE_OR_FREE, page: '/bank-accounts?kind=PAYEE&status=HELD', tab: 'payees' },
  },
  NO_PAYING_ACCOUNT: {
    ...ACCOUNT,
    words: { en: 'The project company has no paying account', zh: '项目公司没有付款账户' },
    cure: { words: { en: 'Enter a paying account', zh: '录入付款账户' }, page: '/project-companies' },
  },
  PAYING_ACCOUNT_WAITING: {
    ...ACCOUNT,
    words: { en: 'The paying account is awaiting approval', zh: '付款账户待批准' },
    cure: { words: REVIEW, page: '/bank-accounts?kind=PAYING&status=WAITING' },
  },
  PAYING_ACCOUNT_HELD: {
    ...ACCOUNT,
    words: { en: 'The paying account is on hold', zh: '付款账户已止付' },
    cure: { words: CHANGE_OR_FREE, page: '/bank-accounts?kind=PAYING&status=HELD' },
  },
  // It ends by itself, so it comes last: a person can remove the other obstacles meanwhile.
  WORK_UNDER_WAY: {
    when: 'underWay',
    state: 'BLOCKED',
    actor: 'NOBODY',
    allowsOffset: true,
    words: { en: 'The bill is being updated', zh: '账单正在更新' },
  },
} as const satisfies Record<string, Obstacle> &
  Record<Exclude<PaymentStatus, 'PAYABLE' | 'PARTIALLY_PAID'>, Obstacle>;

export type ObstacleCode = keyof typeof TABLE;
export type LookUpName = Exclude<(typeof TABLE)[ObstacleCode]['when'], 'status' | 'inOrder'>;

export const OBSTACLES: Readonly<Record<ObstacleCode, Obstacle>> = TABLE;
export const OBSTACLE_CODES = Object.keys(TABLE) as [ObstacleCode, ...ObstacleCode[]];
export const OBSTACLE_WORDS = Object.fromEntries(
  OBSTACLE_CODES.map((code) => [code, TABLE[code].words]),
) as Words<ObstacleCode>;

export const PARTNER_OBSTACLES = OBSTACLE_CODES.filter((code) => TABLE[code].actor === 'PARTNER');

export function isLookedUp(code: ObstacleCode): boolean {
  return !['status', 'inOrder'].includes(TABLE[code].when);
}

/** @param found codes with commas between them, as statements return them */
export function readObstacles(found: string): ObstacleCode[] {
  return found === '' ? [] : (found.split(',') as ObstacleCode[]);
}

/** @param first the first obstacle of a bill, if it has any */
export function stateOf(first: ObstacleCode | null | undefined): BillState {
  return first == null ? 'TO_PAY' : TABLE[first].state;
}

/** The first obstacles of the bills that these filters ask for. Null stands for a bill without any. */
export function firstObstaclesOf(filter: {
  readonly state?: BillState | null;
  readonly obstacle?: ObstacleCode | null;
}): (ObstacleCode | null)[] {
  return [null, ...OBSTACLE_CODES].filter(
    (code) => (filter.obstacle ?? code) === code && (filter.state ?? stateOf(code)) === stateOf(code),
  );
}

/** The fields `state` and `obstacles` of a bill in the API. */
export function stateFieldsOf(found: string): { state: BillState; obstacles: ObstacleCode[] } {
  const obstacles = readObstacles(found);
  return { state: stateOf(obstacles[0]), obstacles };
}
