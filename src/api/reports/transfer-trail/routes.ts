/** Finds a transfer by our reference or a bank's serial number, and shows or exports its trail (TRL-1 to TRL-8). */
import { z } from 'zod';
import { shanghaiTime } from '../../../domain/month.ts';
import { BATCH_TRANSFERS_MAX } from '../../../domain/payments/lists/bank-template.ts';
import {
  FACT_WORDS,
  type FactName,
  KNOWN_WORDS,
  type Known,
  SECTION_WORDS,
} from '../../../domain/reports/transfer-trail/facts.ts';
import { readSearch } from '../../../domain/reports/transfer-trail/search.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { readClock } from '../../../store/clock.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listMatchingTransfers } from '../../../store/reports/transfer-trail/search.ts';
import type { Store } from '../../../store/store.ts';
import { id, instant, money, month, namedSchema, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { download, show } from '../../route.ts';
import { FILE_FILTERS, sendReportFile } from '../report-file.ts';
import { readTrail } from './read-trail.ts';

const search = filter.text(
  'A payment reference, or the serial number or voucher number (凭证号) of a bank result or of a bank statement line.',
);

const trailFact = namedSchema(
  'TrailFact',
  z.strictObject({
    name: z.enum(Object.keys(FACT_WORDS) as [FactName]),
    known: z.enum(Object.keys(KNOWN_WORDS) as [Known]).meta({
      description:
        'THEN: recorded at the time. TODAY: known only as of today. NOT_RECORDED: no record has it.',
    }),
    month: month.nullable(),
    text: text.meta({ description: 'Details for people, in the language of the request. May be empty.' }),
    amount: money.nullable(),
    actor: text.nullable(),
    time: instant.nullable().meta({ description: 'When Rooftally recorded it.' }),
  }),
);

export const trailMatch = namedSchema(
  'TrailMatch',
  z.strictObject({
    reference: text,
    householdName: text.nullable(),
    platformStationNo: text.nullable(),
    purpose: text.nullable(),
    amount: money,
    hasFailed: z.boolean().meta({ description: 'A failure or a return is booked for it.' }),
  }),
);

async function findTrail(store: Store, typed: string | null) {
  const found = await listMatchingTransfers(store, readSearch(typed ?? ''), BATCH_TRANSFERS_MAX);
  const isUnique = found.matches.length === 1 && !found.hasMore;
  const madeTime = isoInstant((await readClock(store)).now);
  return { madeTime, ...found, trail: isUnique ? await readTrail(store, found.matches[0]!.reference) : null };
}

const showTrail = show('GET /reports/transfer-trail', {
  id: 'showTransferTrail',
  summary: 'Find a transfer, and show its records from the rent plan to the sign-off',
  filters: { search },
  answer: namedSchema(
    'TransferTrail',
    z.strictObject({
      madeTime: instant,
      matches: z.array(trailMatch).meta({ description: 'The transfers that fit the search.' }),
      hasMore: z.boolean().meta({ description: 'True: further transfers may fit.' }),
      trail: z
        .strictObject({
          reference: text,
          paymentOrderId: id,
          platformStationId: id,
          facts: z.array(trailFact),
        })
        .nullable()
        .meta({ description: 'Null unless exactly one transfer fits.' }),
    }),
  ),
  async read({ store }, { language }, query) {
    const { trail, ...found } = await findTrail(store, query.search);
    return {
      ...found,
      trail: trail && { ...trail, facts: trail.facts.map((one) => ({ ...one, text: one.text[language] })) },
    };
  },
});

const AMOUNT: Text = { en: 'Amount', zh: '金额' };
const TIME: Text = { en: 'Time', zh: '时间' };
const HEADINGS: readonly Text[] = [
  { en: 'Section', zh: '部分' },
  { en: 'Item', zh: '项目' },
  { en: 'Month', zh: '月份' },
  { en: 'Details', zh: '内容' },
  AMOUNT,
  { en: 'Person', zh: '操作人' },
  TIME,
  { en: 'Source', zh: '依据' },
];

const exportTrail = download('GET /reports/transfer-trail/file', {
  id: 'exportTransferTrail',
  summary: 'Download the records of one transfer as a table',
  filters: { search, ...FILE_FILTERS },
  async send({ store }, call, query) {
    const { trail, madeTime } = await findTrail(store, query.search);
    if (trail === null)
      throw new RefusedError('not-found', 'NO_SUCH_TRANSFER', {
        en: 'The search must fit exactly one transfer. Search by its payment reference.',
        zh: '查询条件须恰好对应一笔转账。请按付款参考号查询。',
      });
    await sendReportFile(call, query, {
      name: { en: `transfer-trail-${trail.reference}`, zh: `付款追溯-${trail.reference}` },
      month: null,
      madeTime,
      headings: HEADINGS,
      amounts: [AMOUNT],
      dates: [TIME],
      notes: [],
      rowsIn: (language) =>
        trail.facts.map(({ name, month, text, amount, actor, time, known }) => [
          ...[SECTION_WORDS[FACT_WORDS[name].section][language], FACT_WORDS[name][language], month],
          ...[text[language], amount, actor, time && shanghaiTime(time), KNOWN_WORDS[known][language]],
        ]),
    });
  },
});

export const TRANSFER_TRAIL_ROUTES = [showTrail, exportTrail] as const;
