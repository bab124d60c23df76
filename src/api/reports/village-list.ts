/** A village's payment list. Every user may read it; only clerks export or print it, which is audited (RPT-7 to RPT-9). */
import { z } from 'zod';
import {
  auditStateOf,
  readVillagePage,
  recordVillagePrint,
  requireOneVillage,
  type VillageScope,
} from '../../actions/reports/read-village-list.ts';
import { TOTAL } from '../../domain/reports/report-rows.ts';
import {
  leftOutText,
  monthsText,
  PERIOD_BASIS_WORDS,
  placeText,
  sumVillageLines,
  VILLAGE_HEADINGS,
  VILLAGE_LINE_WORDS,
  villageNotes,
  villageTitle,
} from '../../domain/reports/village-lines.ts';
import { safeName } from '../../files/write/names.ts';
import { malformed } from '../../http/query.ts';
import { readCurrentMonth } from '../../store/clock.ts';
import type { Db } from '../../store/db.ts';
import { sendAuditedTable } from '../audited-export.ts';
import { codesOf, day } from '../bank/fields.ts';
import { billMonth } from '../body-fields.ts';
import { count, id, money, month, namedSchema, text } from '../fields.ts';
import { type FilterValues, filter } from '../filters.ts';
import { command, download, show } from '../route.ts';
import { FILE_FILTERS, listNoteTexts, madeTime } from './report-file.ts';

/** As long as its column. */
const NAME_LENGTH_MAX = 64;

const BASES = codesOf(PERIOD_BASIS_WORDS);

const SCOPE = {
  village: filter.text('Required: the village’s exact name, as GET /household-places gives it.'),
  township: filter.text('Needed if villages of several townships have this name.'),
  county: filter.text('Needed if villages of several counties have this name.'),
  by: filter.oneOf(
    BASES,
    'Whether the period has the payments’ dates, or the months of their rent. Default: PAYMENT_DATE.',
  ),
  monthFrom: filter.month('The first month of the period. Default: January of the year of `monthTo`.'),
  monthTo: filter.month('The last month of the period. Default: the current month.'),
};

const place = z.strictObject({ county: text.nullable(), township: text.nullable() });
const scopeFields = { village: text, ...place.shape, by: z.enum(BASES), monthFrom: month, monthTo: month };

const showVillageList = show('GET /reports/village-list', {
  id: 'showVillageList',
  summary: 'List who was paid in a village and a period, and what is unpaid; for up to 100 roofs at a time',
  filters: { ...SCOPE, after: filter.id('The `nextAfter` of the previous response.') },
  answer: namedSchema(
    'VillageList',
    z.strictObject({
      madeTime,
      ...scopeFields,
      choices: z.array(place).meta({
        description:
          'Empty unless the request fits several villages. Then `lines` is empty; ask for one of these.',
      }),
      roofs: count.meta({ description: 'The roofs of the whole list.' }),
      roofsLeftOut: count.meta({
        description: 'Roofs with this village name whose register lacks the requested township or county.',
      }),
      lines: z.array(
        z.strictObject({
          platformStationId: id,
          platformStationNo: text,
          householdName: text.nullable(),
          kind: z.enum(codesOf(VILLAGE_LINE_WORDS)),
          recipient: text.nullable().meta({ description: 'The account holder. Null if none was recorded.' }),
          lastFour: text.nullable(),
          months: z.array(month).meta({ description: 'The months whose rent was paid, or is unpaid.' }),
          hasOpeningBalance: z
            .boolean()
            .meta({ description: 'The amount also has rent from before Rooftally.' }),
          day: day.nullable(),
          paid: money.nullable().meta({ description: 'Negative: the money came back.' }),
          unpaid: money
            .nullable()
            .meta({ description: 'The rent up to `monthTo` that is due and unpaid today.' }),
        }),
      ),
      nextAfter: id.nullable().meta({ description: 'Null after the last roof.' }),
    }),
  ),
  async read({ store }, _call, query) {
    const scope = await readScope(store, query);
    const { items, nextCursor, ...page } = await readVillagePage(store, scope, query.after);
    return { ...scope, ...page, lines: items, nextAfter: nextCursor };
  },
});

const exportVillageList = download('GET /reports/village-list/file', {
  id: 'exportVillageList',
  summary: 'Export a village’s payment list; the export is recorded in the audit log',
  role: 'clerk',
  filters: { ...SCOPE, ...FILE_FILTERS },
  async send({ store }, call, query) {
    const scope = await readScope(store, query);
    await requireOneVillage(store, scope);
    const ending = `${safeName(placeText(scope), NAME_LENGTH_MAX)}-${scope.monthFrom}-${scope.monthTo}`;
    let total = sumVillageLines([]);
    await sendAuditedTable(
      store,
      call,
      { ...query, stationSelection: null },
      {
        name: { en: `village-payments-${ending}`, zh: `村租金发放表-${ending}` },
        headings: VILLAGE_HEADINGS,
        amounts: ['paid', 'unpaid'],
        dates: ['day'],
        audit: { action: 'VILLAGE_LIST_EXPORT', target: scope.village, after: auditStateOf(scope) },
        async read(cursor, language) {
          const { items, nextCursor, roofsLeftOut, ...page } = await readVillagePage(store, scope, cursor);
          total = sumVillageLines([total, ...items]);
          const rows = items.map((line) => ({
            ...line,
            kind: VILLAGE_LINE_WORDS[line.kind][language],
            months: monthsText(line, language),
          }));
          if (nextCursor !== null) return { items: rows, nextCursor };
          const notes = [
            villageTitle(scope),
            ...(roofsLeftOut > 0 ? [leftOutText(roofsLeftOut)] : []),
            ...villageNotes(scope),
          ];
          const below = listNoteTexts(page.madeTime, notes, language).map((note) => ({
            platformStationNo: note,
          }));
          return { items: [...rows, { platformStationNo: TOTAL[language], ...total }, ...below], nextCursor };
        },
      },
    );
  },
});

const name = z.string().max(NAME_LENGTH_MAX);

const printVillageList = command('POST /reports/village-list/prints', {
  id: 'recordVillageListPrint',
  summary: 'Record in the audit log that a village’s payment list is printed',
  role: 'clerk',
  body: z.strictObject({
    village: name,
    township: name.nullable().default(null),
    county: name.nullable().default(null),
    by: z.enum(BASES).nullable().default(null),
    monthFrom: billMonth,
    monthTo: billMonth,
  }),
  answer: namedSchema('VillageListPrint', z.strictObject(scopeFields)),
  async run({ store }, body, { operator }) {
    const scope = await readScope(store, body);
    await recordVillagePrint(store, scope, operator.name);
    return scope;
  },
});

export const VILLAGE_LIST_ROUTES = [showVillageList, exportVillageList, printVillageList] as const;

async function readScope(db: Db, given: FilterValues<typeof SCOPE>): Promise<VillageScope> {
  const { village, township, county } = given;
  if (village === null) throw malformed('village', { en: 'as the name of a village', zh: '村名' });
  const monthTo = given.monthTo ?? (await readCurrentMonth(db));
  const monthFrom = given.monthFrom ?? `${monthTo.slice(0, 4)}-01`;
  if (monthFrom > monthTo)
    throw malformed('monthFrom', { en: `as a month up to ${monthTo}`, zh: `不晚于 ${monthTo} 的月份` });
  return { village, township, county, by: given.by ?? 'PAYMENT_DATE', monthFrom, monthTo };
}
