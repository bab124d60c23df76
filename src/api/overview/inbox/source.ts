/** A source of the inbox, and the parts from which sources are made. */
import type { listBankMonths } from '../../../actions/bank/months.ts';
import type { WaitingOrder } from '../../../actions/payments/orders/next-errand.ts';
import type { Case, Source } from '../../../domain/overview/inbox.ts';
import type { CountedMonth } from '../../../domain/overview/month-counts.ts';
import type { Bills } from '../../../domain/overview/today.ts';
import { isAmong } from '../../../domain/payments/audit/approvers.ts';
import { sameText, type Text } from '../../../domain/text.ts';
import type { ShownImport } from '../../../store/imports/import-lists.ts';
import type { OpenWork } from '../../../store/owed/open-item-sums.ts';
import type { Store } from '../../../store/store.ts';

/** The data that all sources share. It is read once. */
export interface Known {
  readonly store: Store;
  readonly months: readonly CountedMonth[];
  readonly defaultMonth: string;
  readonly orders: readonly WaitingOrder[];
  readonly bankMonths: Awaited<ReturnType<typeof listBankMonths>>;
  readonly openWork: readonly OpenWork[];
  readonly imports: readonly ShownImport[];
  readonly nowMs: number;
}

export type InboxSource = Source & { read(known: Known): Promise<Case | Case[]> | Case[] };

export const NEWEST = { beforeId: null, limit: 20 };

export function caseOf({ bills, amount }: Bills, to: Case['to']): Case {
  return { count: bills, amount, to };
}

/** The words for "2 bills to pay": the noun, the rest, and all Chinese words after the number. */
export function counted(noun: string, rest: string, zh: string, plural = `${noun}s`): Source['words'] {
  return (count) => {
    const number = count.toLocaleString('en');
    return { en: `${number} ${count === 1 ? noun : plural} ${rest}`, zh: `${number} ${zh}` };
  };
}

export function subjectOf(...parts: readonly (Text | string | null)[]): Text {
  const texts = parts.flatMap((part) => (typeof part === 'string' ? sameText(part) : (part ?? [])));
  return { en: texts.map(({ en }) => en).join(' · '), zh: texts.map(({ zh }) => zh).join(' · ') };
}

/** The people who have entered every one of some requests, and so can approve none. */
export function namedInAll(requests: readonly (readonly string[])[]): string[] {
  return [...new Set(requests[0])].filter((name) => requests.every((names) => isAmong(names, name)));
}
