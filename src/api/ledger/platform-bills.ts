/**
 * Lists, creates, changes and deletes our own bills for the stations of a partner. Either all changes of a request are
 * made or none (DIF-4, DEC-7, DEC-15).
 *
 * Each change carries its JSON pointer in the body, such as `/bills/3`, so that a refusal can name it. A deletion is a
 * change whose `amounts` are null.
 */

import { z } from 'zod';
import { keyOf, type RequestWithPointer } from '../../actions/ledger/platform-bill-state.ts';
import { writePlatformBills } from '../../actions/ledger/write-platform-bills.ts';
import { findStations } from '../../actions/stations/find-named.ts';
import { AMOUNT_PATTERN, toDecimals } from '../../domain/decimal-text.ts';
import { PLATFORM_BILL_OUTCOMES } from '../../domain/ledger/platform-bill.ts';
import { FIRST_BILL_MONTH, isMonth } from '../../domain/month.ts';
import { STATION_NO_LENGTH_MAX } from '../../domain/stations/station.ts';
import { andOthers } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import { traceIdOf } from '../../http/trace.ts';
import type { Db } from '../../store/db.ts';
import { isoTimes } from '../../store/instant.ts';
import { listPlatformBills } from '../../store/ledger/bills.ts';
import { withHolder } from '../../store/ledger/holders.ts';
import { withNotes } from '../../store/lists/names.ts';
import { listPlans } from '../../store/rent-plans/rent-plans.ts';
import * as fields from '../body-fields.ts';
import { count, holder, id, month, namedSchema, noteFields, stationFields, text, times } from '../fields.ts';
import { filter } from '../filters.ts';
import { column, LAST_NOTE, STATION } from '../headings.ts';
import { malformedBody } from '../read-body.ts';
import { reasonForAudit } from '../reason-body.ts';
import { billPlan, planOfBill } from '../rent-plans/plan-of-bill.ts';
import { command, list } from '../route.ts';
import { AMOUNT_NEEDED, message } from '../schema-texts.ts';
import { plainId, shortText } from '../stations/fields.ts';
import { billCursor, billFilter, billFilters, billPage } from './bill-filter.ts';
import { AMOUNT_COLUMNS, amounts, PAYMENT, paymentFields } from './fields.ts';

export const listPlatformBillsRoute = list('GET /platform-bills', {
  id: 'listPlatformBills',
  summary: 'List our own bills, newest month first',
  duties: ['platform'],
  filters: {
    ...billFilters,
    projectCompanyId: filter.projectCompanyId,
    deleted: filter.oneOf(['none', 'all'], 'all: include deleted bills.'),
  },
  item: namedSchema(
    'PlatformBill',
    z.strictObject({
      id,
      ...stationFields,
      projectCompanyId: id.nullable(),
      projectCompanyName: text.nullable(),
      platformAccountId: id,
      billYearMonth: month,
      ...amounts,
      ...paymentFields,
      deleted: z.boolean(),
      plan: billPlan,
      ...noteFields,
      heldBy: holder,
      ...times,
    }),
  ),
  pageName: 'PlatformBills',
  file: {
    name: { en: 'platform-bills', zh: '我方账单' },
    columns: [
      'billYearMonth',
      ...STATION,
      ...AMOUNT_COLUMNS,
      ...PAYMENT,
      column('deleted', 'Deleted', '已删除'),
      ...LAST_NOTE,
      'projectCompanyName',
    ],
  },
  async read({ store }, { deleted, ...given }, page, { language }) {
    const wanted = { ...billFilter(given), deletedToo: deleted === 'all' };
    const { rows, next } = await listPlatformBills(store, wanted, billPage(page));
    const plans = await listPlans(
      store,
      rows.map((row) => row.platformStationId),
    );
    const items = rows.map(({ fromPlan, ...row }) => ({
      ...withHolder(withNotes(row)),
      deleted: row.deleted === 1,
      plan:
        row.deleted === 1
          ? null
          : planOfBill(plans.get(row.platformStationId), { ...row, fromPlan }, language),
      ...isoTimes(row),
    }));
    return { items, nextCursor: billCursor(next) };
  },
});

/** Bills in one request. One task of the stage `income-diff` can compare the same number. */
const BILLS_MAX = 500;

const BILLS_NEEDED = message({
  en: `must name 1 to ${BILLS_MAX} bills, in bills and deletions together`,
  zh: `bills 与 deletions 合计必须为 1 至 ${BILLS_MAX} 笔账单`,
});

const STATION_NEEDED = {
  path: ['platformStationId'],
  message: message({
    en: 'is required, unless platformStationNo is given',
    zh: '必填，除非已提供 platformStationNo',
  }),
};
const namesStation = (entry: {
  readonly platformStationId?: unknown;
  readonly platformStationNo?: unknown;
}) => (entry.platformStationId ?? entry.platformStationNo) !== undefined;

const stationMonth = {
  platformStationId: fields.id.optional(),
  platformStationNo: shortText(STATION_NO_LENGTH_MAX)
    .optional()
    .meta({ description: 'Our station number, as an alternative to the station’s id.' }),
  billYearMonth: z.string().refine(
    (text) => isMonth(text) && text >= FIRST_BILL_MONTH,
    message({
      en: 'must be a month from 2010-01 on, YYYY-MM',
      zh: '必须是 2010-01 及以后的账期月份，格式为 YYYY-MM',
    }),
  ),
};
const amount = z
  .string(
    message({
      en: 'must be an amount as a string, such as "120.00"',
      zh: '必须是字符串形式的金额，例如 "120.00"',
    }),
  )
  .refine((text) => AMOUNT_PATTERN.test(text), AMOUNT_NEEDED)
  .transform((text) => toDecimals(text, 2));
/** An amount that is left out becomes null. The new bill replaces the earlier one completely. */
const optionalAmount = amount.nullable().default(null);

const bill = z.strictObject({
  ...stationMonth,
  settlementAmount: optionalAmount,
  rent: amount,
  preRent: optionalAmount,
  freezeAmount: optionalAmount,
  deductionAmount: optionalAmount,
});

export const platformBillsBody = z
  .strictObject({
    partnerOrgId: plainId,
    bills: z.array(bill.refine(namesStation, STATION_NEEDED)).default([]),
    deletions: z.array(z.strictObject(stationMonth).refine(namesStation, STATION_NEEDED)).default([]),
    reason: reasonForAudit.optional(),
  })
  .refine(
    ({ bills, deletions }) =>
      bills.length + deletions.length > 0 && bills.length + deletions.length <= BILLS_MAX,
    BILLS_NEEDED,
  );

export const changePlatformBillsRoute = command('POST /platform-bills', {
  id: 'changePlatformBills',
  summary: 'Create, change or delete our own bills',
  role: 'clerk',
  duties: ['platform'],
  needsReason: true,
  body: platformBillsBody,
  answer: namedSchema(
    'WrittenPlatformBills',
    z.strictObject({
      created: count,
      changed: count,
      deleted: count,
      unchanged: count,
      /** How many of the partner's bills lost their verification by this change. */
      verdictsReset: count,
      /** The tasks that compare the changed bills. */
      taskCodes: z.array(text),
      bills: z.array(
        z.strictObject({
          /** The JSON pointer to the bill in the request. */
          pointer: text,
          outcome: z.enum(PLATFORM_BILL_OUTCOMES),
          billId: id.nullable(),
        }),
      ),
    }),
  ),
  async run({ store }, { bills, deletions, partnerOrgId, reason = null }, { operator, request }) {
    const requests = await withStationIds(store, [
      ...bills.map(({ platformStationId, platformStationNo, billYearMonth, ...amounts }, index) => ({
        pointer: `/bills/${index}`,
        platformStationId,
        platformStationNo,
        billYearMonth,
        amounts,
      })),
      ...deletions.map((deletion, index) => ({ ...deletion, pointer: `/deletions/${index}`, amounts: null })),
    ]);
    refuseRepeated(requests);
    return writePlatformBills(store, {
      partnerOrgId,
      requests,
      actor: operator.name,
      reason,
      traceId: traceIdOf(request),
    });
  },
});

type Entry = Omit<RequestWithPointer, 'platformStationId'> & {
  readonly platformStationId?: string | undefined;
  readonly platformStationNo?: string | undefined;
};

/** @throws RefusedError with a fault for each number that names no station, or several */
async function withStationIds(db: Db, entries: readonly Entry[]): Promise<RequestWithPointer[]> {
  // `007` is the id 7.
  const idOf = ({ platformStationId: given }: Entry) => (given === undefined ? null : String(BigInt(given)));
  const stations = await findStations(
    db,
    entries.map((entry) =>
      entry.platformStationNo === undefined
        ? {}
        : { platformStationNo: entry.platformStationNo, platformStationId: idOf(entry) },
    ),
  );
  const faults = entries.flatMap(({ pointer, platformStationNo, billYearMonth }, at) =>
    stations[at]!.faults.map((fault) => ({ pointer, ...fault, platformStationNo, billYearMonth })),
  );
  const [first] = faults;
  if (first !== undefined) {
    const others = andOthers(faults.length, 1, '处');
    const detail = {
      en: `Nothing was saved (${first.pointer}${others.en}). ${first.message.en}`,
      zh: `未保存任何数据（${first.pointer}${others.zh}）。${first.message.zh}`,
    };
    throw new RefusedError('invalid', first.code, detail, { faults });
  }
  return entries.map((entry, at) => {
    const { pointer, billYearMonth, amounts } = entry;
    return {
      pointer,
      billYearMonth,
      amounts,
      platformStationId: idOf(entry) ?? stations[at]!.found!.id,
    };
  });
}

/** @throws RefusedError 400 if a station and month occur twice */
function refuseRepeated(requests: readonly RequestWithPointer[]): void {
  const faults = [...Map.groupBy(requests, keyOf).values()].flatMap(([first, ...repeated]) =>
    repeated.map(({ pointer }) => ({
      pointer,
      message: {
        en: `has the same station and month as ${first!.pointer}`,
        zh: `与 ${first!.pointer} 的电站和账期重复`,
      },
    })),
  );
  if (faults.length > 0) throw malformedBody(faults);
}
