/**
 * POST /admin/api/v1/platform-bills: creates, changes and deletes our own bills for the stations of a partner. Either
 * all changes of a request are made or none (DIF-4, DEC-7, DEC-15).
 *
 * Each change carries its JSON pointer in the body, such as `/bills/3`, so that a refusal can name it. A deletion is a
 * change whose `amounts` are null.
 */

import type { RequestHandler } from 'express';
import { z } from 'zod';
import { AMOUNT_PATTERN, toDecimals } from '../domain/decimal-text.ts';
import { isId } from '../domain/ids.ts';
import { FIRST_BILL_MONTH, isMonth } from '../domain/month.ts';
import { traceIdOf } from '../http/trace.ts';
import type { RequestWithPointer } from '../ledger/platform-bill-state.ts';
import { writePlatformBills } from '../ledger/write-platform-bills.ts';
import type { Engine } from '../tasks/engine.ts';
import { operatorName } from './authenticate.ts';
import * as fields from './body-fields.ts';
import { readBody } from './read-body.ts';
import { AMOUNT_NEEDED, message } from './schema-texts.ts';

/** Bills in one request. One task of the stage `income-diff` can compare the same number. */
const BILLS_MAX = 500;

const BILLS_NEEDED = message({
  en: `must name 1 to ${BILLS_MAX} bills, in bills and deletions together`,
  zh: `bills 与 deletions 合计必须为 1 至 ${BILLS_MAX} 笔账单`,
});

/** Zod's `message` is English only. `params` carries both languages to `readBody`. */
function duplicateIssue(pointer: string) {
  const text = { en: `has the same station and month as ${pointer}`, zh: `与 ${pointer} 的电站和账期重复` };
  return { message: text.en, params: text };
}

const stationMonth = {
  platformStationId: fields.id,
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
    partnerOrgId: fields.id,
    bills: z.array(bill).default([]),
    deletions: z.array(z.strictObject(stationMonth)).default([]),
  })
  .superRefine((body, context) => {
    const count = body.bills.length + body.deletions.length;
    if (count === 0 || count > BILLS_MAX) {
      context.addIssue({ code: 'custom', message: BILLS_NEEDED });
      return;
    }
    const firstPointerByKey = new Map<string, string>();
    for (const { pointer, platformStationId, billYearMonth } of entriesWithPointers(body)) {
      // This check also runs when a field has failed its own check, so the id may be malformed.
      if (!isId(platformStationId)) continue;
      const key = `${BigInt(platformStationId)}/${billYearMonth}`;
      const path = pointer.slice(1).split('/');
      if (firstPointerByKey.has(key))
        context.addIssue({ code: 'custom', path, ...duplicateIssue(firstPointerByKey.get(key)!) });
      else firstPointerByKey.set(key, pointer);
    }
  });

export function changePlatformBillsRoute({ store }: Engine): RequestHandler {
  return async (request, response) => {
    const body = readBody(request, platformBillsBody);
    const { bills, deletions, partnerOrgId } = body;
    const requests: RequestWithPointer[] = [
      ...bills.map(({ platformStationId, billYearMonth, ...amounts }, index) => ({
        pointer: `/bills/${index}`,
        platformStationId: withoutLeadingZeros(platformStationId),
        billYearMonth,
        amounts,
      })),
      ...deletions.map(({ platformStationId, billYearMonth }, index) => ({
        pointer: `/deletions/${index}`,
        platformStationId: withoutLeadingZeros(platformStationId),
        billYearMonth,
        amounts: null,
      })),
    ];
    const command = {
      partnerOrgId: withoutLeadingZeros(partnerOrgId),
      requests,
      actor: operatorName(request),
      traceId: traceIdOf(request),
    };
    response.json(await writePlatformBills(store, command));
  };
}

interface StationMonth {
  readonly platformStationId: string;
  readonly billYearMonth: string;
}

function entriesWithPointers(body: {
  readonly bills: readonly StationMonth[];
  readonly deletions: readonly StationMonth[];
}) {
  const withPointers = (list: 'bills' | 'deletions') =>
    body[list].map((one, index) => ({ ...one, pointer: `/${list}/${index}` }));
  return [...withPointers('bills'), ...withPointers('deletions')];
}

/** `007` is the id 7. */
function withoutLeadingZeros(id: string): string {
  return String(BigInt(id));
}
