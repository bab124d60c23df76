/**
 * Checks the data of the console's page "Today": its numbers add up, and each is the length of the list that it links
 * to (CON-6, CON-9).
 */

import { expect } from 'chai';
import { LINKED_LISTS, listPath } from '../../../src/domain/overview/today.ts';
import type { BodyOf } from '../api/answer-types.ts';

type InboxLine = BodyOf<'GET', '/inbox'>['lines'][number];
interface Bills {
  readonly bills: number;
  readonly amount: string;
}
interface Link {
  readonly list: string;
  readonly filter: Readonly<Record<string, string>>;
}
interface Line {
  readonly month: string | null;
  readonly details: readonly object[];
}
/** Sends a GET request to the operators' API, and returns the body of the answer. */
type Get = (
  path: string,
) => Promise<{ readonly items: readonly object[]; readonly nextCursor: string | null }>;

/** The lists that these lines of the inbox count. Their pages have other names and filters. */
const COUNTED_IN: Readonly<Record<string, Link>> = {
  MAPPINGS_INCOMPLETE: { list: 'station-mappings', filter: { incomplete: 'true' } },
  SUBMITS_FAILED: { list: 'payment-sessions', filter: { status: 'SUBMIT_FAILED' } },
  SETTLEMENTS_PENDING: { list: 'overpayment-settlements', filter: { status: 'PENDING' } },
};

/** @returns the states that have bills, such as `BEING_PAID` */
export async function expectTodayMatchesLists(get: Get, month: string): Promise<string[]> {
  // biome-ignore lint/suspicious/noExplicitAny: the schema of the answer is checked elsewhere
  const today = (await get(`/today?month=${month}`)) as any;
  const lengthOf = async (list: string, filter: Readonly<Record<string, string>>) => {
    let length = 0;
    // The cursor is empty for the first page, and null after the last one.
    for (let cursor: string | null = ''; cursor !== null;) {
      const query = new URLSearchParams({ ...filter, limit: '200', ...(cursor === '' ? {} : { cursor }) });
      const page = await get(`/${list}?${query}`);
      length += page.items.length;
      cursor = page.nextCursor;
    }
    return length;
  };
  const expectListLength = async (what: string, count: number, { list, filter }: Link) =>
    expect(await lengthOf(list, filter), `${month} ${what} ${JSON.stringify(filter)}`).to.equal(count);

  expectSum(today.expected, [today.received, today.missing]);
  const byPartner = (name: 'expected' | 'received' | 'missing') =>
    today.partners.map((partner: Record<string, Bills>) => partner[name]);
  for (const name of ['expected', 'received', 'missing'] as const) expectSum(today[name], byPartner(name));
  await expectListLength('received', today.received.bills, {
    list: 'partner-bills',
    filter: { billYearMonth: month },
  });
  await expectListLength('missing', today.missing.bills, { list: 'missing-stations', filter: { month } });
  expectSum(today.expected, [...today.states, { bills: 0, amount: today.deducted }]);
  // The stored figures of other months may be behind their lists (CON-14).
  const areAllCurrent =
    today.uncountedMonths.length === 0 &&
    today.months.every(({ asOf }: { asOf: string }) => asOf === today.asOf);
  const ofAllMonths = areAllCurrent ? [today.blocked, { ...today.toPay, reasons: [] }] : [];
  const lines = today.inbox.filter((line: Line) => areAllCurrent || line.month === month);
  for (const group of [...today.states, ...ofAllMonths])
    for (const { bills, link } of [group, ...group.reasons]) await expectListLength('state', bills, link);
  for (const { code, count, page } of lines.flatMap((line: Line) => [line, ...line.details])) {
    const { pathname, searchParams } = new URL(page, 'http://console');
    const list = LINKED_LISTS.find((one) => listPath({ list: one, filter: {} }) === pathname);
    if (list) await expectListLength(code, count, { list, filter: Object.fromEntries(searchParams) });
    else if (code in COUNTED_IN) await expectListLength(code, count, COUNTED_IN[code]!);
  }
  for (const { partnerOrgId, received, missing, pushesWithExceptions } of today.partners) {
    const ofPartner = { month, partnerOrgId };
    const bills = { billYearMonth: month, partnerOrgId };
    const pushes = { ...ofPartner, needsAttention: 'true' };
    await expectListLength('received', received.bills, { list: 'partner-bills', filter: bills });
    await expectListLength('missing', missing.bills, { list: 'missing-stations', filter: ofPartner });
    await expectListLength('pushes', pushesWithExceptions, { list: 'pushes', filter: pushes });
  }
  return today.states.flatMap(({ state, bills }: Bills & { state: string }) => (bills > 0 ? state : []));
}

/** The states of Today that have bills or money, each as in `TO_PAY 2 220.00`. */
export function describeStates({
  states,
}: {
  readonly states: readonly (Bills & { readonly state: string })[];
}): string[] {
  return states
    .filter(({ bills, amount }) => bills > 0 || amount !== '0.00')
    .map(({ state, bills, amount }) => `${state} ${bills} ${amount}`);
}

/** The lines of an inbox, each followed by its details. */
export function withAllDetails(lines: readonly InboxLine[]): InboxLine['details'] {
  return lines.flatMap((line) => [line, ...line.details]);
}

function expectSum(whole: Bills, parts: readonly Bills[]): void {
  const cents = ({ amount }: Bills) => Math.round(Number(amount) * 100);
  const sum = (of: (part: Bills) => number) => parts.reduce((total, part) => total + of(part), 0);
  expect([sum(({ bills }) => bills), sum(cents)]).to.deep.equal([whole.bills, cents(whole)]);
}
