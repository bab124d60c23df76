/** The fields of `GET /today` that only programs read: the received bills in parts, and what needs attention. */
import { z } from 'zod';
import type { FoundCase } from '../../domain/overview/inbox.ts';
import type { CountedMonth } from '../../domain/overview/month-counts.ts';
import { partOf } from '../../domain/overview/month-states.ts';
import {
  ATTENTION_CODES,
  type AttentionCode,
  type Bills,
  billsLink,
  type Link,
  link,
  NO_BILLS,
  RECEIVED_PARTS,
  type ReceivedPart,
} from '../../domain/overview/today.ts';
import { billsAndAmount, count, money } from '../fields.ts';
import { listLink } from '../overview/list-link.ts';
import type { Answer } from '../route.ts';

/** `amount` is null for things that have none, such as failed tasks. */
export const attentionItem = z.strictObject({
  code: z.enum(ATTENTION_CODES),
  count,
  amount: money.nullable(),
  link: listLink,
});

export const releasedFields = {
  parts: z
    .array(
      z.strictObject({ code: z.enum(RECEIVED_PARTS), ...billsAndAmount.shape, link: listLink.nullable() }),
    )
    .meta({
      deprecated: true,
      description:
        'Use `states`. The received rent by state. Each bill is counted once, but its rent may be split, for example into paid and payable.',
    }),
  attention: z.array(attentionItem).meta({
    deprecated: true,
    description: 'Use `inbox`. What needs attention. Items with a count of zero are left out.',
  }),
};

export function releasedOf(shown: CountedMonth, cases: readonly FoundCase[]) {
  return {
    parts: shown.figures.parts.map((part) => ({ ...part, link: linkOfPart(part.code, shown.month) })),
    attention: mostUrgentFirst([...attentionOf(shown), ...attentionWithoutMonth(cases)]),
  };
}

const linkOfPart = (code: ReceivedPart, month: string): Link =>
  code === 'PROCESSING' ? link('pushes', { month }) : billsLink(month, { part: code });

type AttentionItem = Answer<typeof attentionItem>;

/** Leaves out the items with a count of zero. */
function mostUrgentFirst(items: readonly AttentionItem[]): AttentionItem[] {
  return ATTENTION_CODES.flatMap((code) => items.filter((item) => item.code === code && item.count > 0));
}

/** A paid bill may differ for ever, and the bills of a month that has not ended are not due. */
export function openWorkOf(counted: CountedMonth, currentMonth: string): AttentionItem[] {
  const isOpen = ({ code }: AttentionItem) =>
    code !== 'BILLS_MISMATCHED' && (code !== 'MISSING_STATIONS' || counted.month < currentMonth);
  return mostUrgentFirst(attentionOf(counted).filter(isOpen));
}

function attentionOf({ month, figures }: CountedMonth): AttentionItem[] {
  const item = (code: AttentionCode, { bills, amount }: Bills, link: Link) => ({
    code,
    count: bills,
    amount,
    link,
  });
  const itemOfPart = (code: AttentionCode, part: ReceivedPart) =>
    item(code, partOf(figures, part), linkOfPart(part, month));
  // The bills of a partner that pays by itself get no verdict, so their differences would otherwise never be shown.
  const hasBillsWithoutVerdict =
    partOf(figures, 'NOT_VERIFIED').bills + partOf(figures, 'NOT_PAID_BY_US').bills > 0;
  return [
    itemOfPart('PAYMENTS_FAILED', 'PAYMENT_FAILED'),
    item('MISSING_STATIONS', figures.missing, link('missing-stations', { month })),
    {
      code: 'PUSHES_WITH_EXCEPTIONS',
      count: figures.pushesWithExceptions,
      amount: figures.failed.amount,
      link: link('pushes', { month, needsAttention: 'true' }),
    },
    item(
      'BILLS_MISMATCHED',
      hasBillsWithoutVerdict ? figures.mismatched : NO_BILLS,
      link('differences', { billYearMonth: month, status: 'MISMATCHED' }),
    ),
    itemOfPart('BILLS_NOT_VERIFIED', 'NOT_VERIFIED'),
    item('VERIFICATIONS_LOST', figures.pushedAgain, billsLink(month, { lostVerification: 'PUSHED_AGAIN' })),
    itemOfPart('BILLS_UNQUALIFIED', 'UNQUALIFIED'),
    {
      code: 'BILLS_WITHOUT_PROPOSAL',
      count: figures.withoutProposal ?? 0,
      amount: null,
      link: billsLink(month, { paymentStatus: 'NO_PROPOSAL' }),
    },
    item('BILLS_HELD', figures.held, billsLink(month, { paymentStatus: 'PRE_RENT_FAILED' })),
    item(
      'BILLS_LACK_ACCOUNT',
      figures.lackingAccount ?? NO_BILLS,
      billsLink(month, { lacksAccount: 'true' }),
    ),
    itemOfPart('BILLS_PAYABLE', 'PAYABLE'),
    itemOfPart('BILLS_IN_PAYMENT', 'IN_PAYMENT'),
  ];
}

/** The inbox's sources without a month give these items. `mostUrgentFirst` leaves out their other codes. */
function attentionWithoutMonth(cases: readonly FoundCase[]): AttentionItem[] {
  return cases.flatMap(({ code, month, count, amount = null, to }) =>
    month === undefined && typeof to !== 'string'
      ? { code: code as AttentionCode, count, amount, link: to }
      : [],
  );
}
