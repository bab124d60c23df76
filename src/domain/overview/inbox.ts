/** The one list of everything that waits for a person: each case once, oldest first (INB-1, INB-2). */
import { moneyText, sumOf } from '../money.ts';
import { daysOf } from '../month.ts';
import { isErrandOf } from '../payments/orders/order-step.ts';
import type { Text } from '../text.ts';
import { type Link, listPath } from './today.ts';

/** A role, or the partner. */
export const INBOX_ACTORS = ['CLERK', 'OPERATOR', 'ADMIN', 'PARTNER'] as const;

export interface Source {
  readonly code: string;
  readonly words: (count: number) => Text;
  readonly actor: (typeof INBOX_ACTORS)[number];
  readonly isForCashier?: boolean;
  /** Codes of sources that count the same things. A case is a detail of the first that has one line for its month. */
  readonly within?: readonly string[];
  /** Only if the cure is not on the page that shows the case. */
  readonly cure?: { readonly words: Text; readonly page: string };
}

/** One finding of a source. It may override the source's fields. With a count of zero, it is left out. */
export interface Case extends Partial<Pick<Source, 'actor' | 'within' | 'cure'>> {
  readonly count: number;
  readonly amount?: string | null;
  readonly month?: string;
  readonly since?: string | null;
  /** Names a single thing, such as an order. */
  readonly subject?: Text;
  /** As in `NextErrand`. */
  readonly people?: readonly string[];
  readonly except?: readonly string[];
  /** A list, or the address of a page in the console. */
  readonly to: Link | string;
}

export type FoundCase = Source & Case;

interface Reader {
  readonly name: string;
  readonly roles: readonly string[];
}

export function arrangeInbox(found: readonly FoundCase[], reader: Reader) {
  const cases = found.filter(({ count }) => count > 0);
  const parentOf = ({ within = [], month }: FoundCase) =>
    within
      .map((code) => cases.filter((one) => one.code === code && (one.month ?? month) === month))
      .find(({ length }) => length === 1)?.[0];
  // A detail has no details of its own.
  const lineOf = (one: FoundCase): FoundCase => (parentOf(one) ? lineOf(parentOf(one)!) : one);
  return [...Map.groupBy(cases, lineOf)]
    .sort(([one], [other]) => startOf(one).localeCompare(startOf(other)))
    .map(([line, all]) => ({
      ...entryOf(line, reader),
      // The people who are excluded from a line are excluded from its details too.
      details: all
        .filter((one) => one !== line)
        .map((one) => entryOf({ except: line.except ?? [], ...one }, reader)),
    }));
}

/** One cause is one line for people, however many months it has (INB-2). */
export function sumCauses(found: readonly FoundCase[], lines: ReturnType<typeof arrangeInbox>) {
  const ofMonths = lines.filter(({ month }) => month !== null);
  return [...Map.groupBy(ofMonths, ({ code }) => code)]
    .filter(([, own]) => own.length > 1)
    .map(([code, own]) => {
      const count = own.reduce((sum, line) => sum + line.count, 0);
      const amounts = own.flatMap(({ amount }) => amount ?? []);
      const words = found.find((one) => one.code === code)!.words(count);
      return { code, words, count, amount: amounts.length === 0 ? null : moneyText(sumOf(amounts)) };
    });
}

/** The work of a month begins at its end. A case of unknown age comes last. */
function startOf({ since, month }: Case): string {
  return since ?? (month === undefined ? '9999' : daysOf(month).lastDay);
}

function entryOf(one: FoundCase, { name, roles }: Reader) {
  const { code, count, actor, to, people = [], except = [] } = one;
  const hasRole =
    roles.includes(actor.toLowerCase()) || (one.isForCashier === true && roles.includes('cashier'));
  return {
    code,
    words: one.words(count),
    subject: one.subject ?? null,
    count,
    amount: one.amount ?? null,
    month: one.month ?? null,
    since: one.since ?? null,
    actor,
    people,
    except,
    isYours: hasRole && isErrandOf({ people, except }, name),
    page: typeof to === 'string' ? to : listPath(to),
    cure: one.cure ?? null,
  };
}
