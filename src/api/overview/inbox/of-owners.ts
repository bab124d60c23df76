/** The inbox's sources about the owners' accounts: open work, and decisions that wait for approval (BAL-4). */

import { earlierMonth, shanghaiMonth } from '../../../domain/month.ts';
import { OWED_REASON_WORDS } from '../../../domain/owed/owed-words.ts';
import { countAskedVerdicts } from '../../../store/ledger/chosen-sides.ts';
import { countPendingDecisions, listRequestersOfDecisions } from '../../../store/overview/waiting.ts';
import { counted, type InboxSource, namedInAll } from './source.ts';

/** BILL_OVERPAID is open work too, but the line of overpayments has it. */
const REASONS_OF_WORK = [
  'PAID_TO_OTHER_OWNER',
  'NOT_PROPOSED',
  'NO_BILL',
  'FROZEN',
  'PAID_TOO_MUCH',
  'ADVANCE',
] as const;

export const OWNER_SOURCES: readonly InboxSource[] = [
  ...REASONS_OF_WORK.map((reason): InboxSource => {
    const { en, zh } = OWED_REASON_WORDS[reason];
    return {
      code: `OWNERS_${reason}`,
      actor: 'CLERK',
      words: counted('owner’s account', `– ${en}`, `位户主的账目未结清：${zh}`, 'owners’ accounts'),
      read: ({ openWork, nowMs }) =>
        openWork
          .filter((work) => work.reason === reason)
          .map(({ owners, amount, dueMonth }) => ({
            count: Number(owners),
            amount,
            // Rent that was paid ahead to another owner is open work before it is due.
            since: new Date(`${earlierMonth(dueMonth, shanghaiMonth(nowMs))}-01T00:00+08:00`).toISOString(),
            to: `/owner-balances?reason=${reason}&openWork=true`,
          })),
    };
  }),
  {
    code: 'PAID_BILLS_CHANGED',
    actor: 'CLERK',
    words: counted('paid bill', 'with changed amounts to check', '笔已付账单的金额有变，待核对'),
    read: async ({ store }) => ({ count: await countAskedVerdicts(store), to: '/bills?askedAgain=true' }),
  },
  {
    code: 'OWNER_DECISIONS_PENDING',
    actor: 'CLERK',
    words: counted('decision', 'about owners’ accounts to approve', '项户主账目处理待批准'),
    read: async ({ store }) => ({
      ...(await countPendingDecisions(store)),
      except: namedInAll((await listRequestersOfDecisions(store)).map((name) => [name])),
      to: '/owner-decisions?status=PENDING',
    }),
  },
];
