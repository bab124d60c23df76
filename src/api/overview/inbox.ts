/** The inbox. `GET /today` has the same lines, so that the console's start page counts each month once. */
import { z } from 'zod';
import { listBankMonths } from '../../actions/bank/months.ts';
import { readMonths } from '../../actions/overview/read-months.ts';
import { listWaitingOrders } from '../../actions/payments/orders/next-errand.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { arrangeInbox, type FoundCase, INBOX_ACTORS } from '../../domain/overview/inbox.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { listImports } from '../../store/imports/import-lists.ts';
import { findDefaultMonth } from '../../store/ledger/default-month.ts';
import { sumOpenWork } from '../../store/owed/open-item-sums.ts';
import { count, instant, money, month, namedSchema, text } from '../fields.ts';
import { show } from '../route.ts';
import { type Known, NEWEST } from './inbox/source.ts';
import { SOURCES } from './inbox/sources.ts';

const words = z.strictObject({ en: text, zh: text });
const page = text.meta({ description: 'An address under /console.' });

const entry = z.strictObject({
  code: text.meta({ description: 'The kind of case; for bills, often an obstacle. New codes may be added.' }),
  words,
  subject: words.nullable(),
  count,
  amount: money.nullable(),
  month: month.nullable(),
  since: instant.nullable(),
  actor: z.enum(INBOX_ACTORS),
  people: z.array(text).meta({
    description:
      'The people who may act. Empty: anybody of the kind named in `actor` who is not listed in `except`.',
  }),
  except: z.array(text),
  isYours: z.boolean(),
  page,
  cure: z.strictObject({ words, page }).nullable().meta({
    description: 'The action that resolves the case, and its page. Null: the case is resolved on `page`.',
  }),
});

export const inboxLines = z
  .array(
    namedSchema(
      'InboxLine',
      entry.extend({
        details: z.array(entry).meta({
          description:
            'Further facts about the items of this line. The details may overlap, so do not add them up.',
        }),
      }),
    ),
  )
  .meta({ description: 'Everything that waits for a person, in all months, oldest first.' });

export const inboxCauses = z
  .array(entry.pick({ code: true, words: true, count: true, amount: true }))
  .meta({ description: 'The total for each code that has several monthly lines in `inbox`.' });

export const uncountedMonths = z.array(month).meta({
  description:
    'These months are being counted for the first time. Figures that span other months do not include them yet.',
});

export const showInbox = show('GET /inbox', {
  id: 'showInbox',
  summary: 'Show everything that waits for a person',
  publicIn: 'other',
  takesLong: true,
  answer: namedSchema('Inbox', z.strictObject({ lines: inboxLines, uncountedMonths })),
  async read({ store }, { operator }) {
    const defaultMonth = await findDefaultMonth(store);
    const { all: months, uncounted } = await readMonths(store, defaultMonth, defaultMonth);
    const [nowMs, bankMonths] = [await readMonthTimeMs(store), await listBankMonths(store)];
    const cases = await readCases({ store, months, defaultMonth, nowMs, bankMonths });
    return { lines: arrangeInbox(cases, operator), uncountedMonths: uncounted };
  },
});

export async function readCases(given: Omit<Known, 'orders' | 'openWork' | 'imports'>): Promise<FoundCase[]> {
  const openWork = await sumOpenWork(given.store, shanghaiMonth(given.nowMs));
  const { items: imports } = await listImports(given.store, { kind: null, partnerOrgId: null }, NEWEST);
  const known = { ...given, openWork, imports, orders: await listWaitingOrders(given.store) };
  const cases = [];
  for (const source of SOURCES)
    for (const one of [await source.read(known)].flat()) cases.push({ ...source, ...one });
  return cases;
}
