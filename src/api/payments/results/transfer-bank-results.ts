/** Shows all bank results of a transfer together, and records a clerk's decisions ("facts") about them (RES-4). */
import { z } from 'zod';
import { noSuchBankResult } from '../../../actions/payments/results/decide-bank-results.ts';
import { checkTransfer, decideTransfer } from '../../../actions/payments/results/decide-transfer.ts';
import type { Fact } from '../../../domain/payments/results/place-bank-results.ts';
import {
  BANK_RESULT_FACTS,
  BANK_RESULT_SOURCES,
  BANK_RESULT_STATUSES,
  MISMATCHES,
  RESULT_OUTCOMES,
} from '../../../domain/payments/results/unmatched-result.ts';
import type { Language } from '../../../domain/text.ts';
import type { Store } from '../../../store/store.ts';
import type { Operator } from '../../access/signed-in.ts';
import * as fields from '../../body-fields.ts';
import { id, instant, money, month, namedSchema, text } from '../../fields.ts';
import { reasonForAudit } from '../../reason-body.ts';
import { type Answer, command } from '../../route.ts';

const FACTS_MAX = 200;

const facts = z
  .array(
    z.strictObject({
      reportId: fields.id,
      says: z.enum(BANK_RESULT_FACTS).meta({
        description:
          'TRUE: the bank result is correct. FALSE: the bank did not do what the result says. REPEATS: it describes the same event as the result `repeatsId`. OPEN: not known yet.',
      }),
      repeatsId: fields.id.optional(),
    }),
  )
  .max(FACTS_MAX);

const bankResult = z.strictObject({
  id,
  outcome: z.enum(RESULT_OUTCOMES),
  amount: money
    .nullable()
    .meta({ description: 'The total for all months in the file row or event of this bank result.' }),
  resultTime: instant.nullable(),
  source: z.enum(BANK_RESULT_SOURCES).nullable(),
  serialNo: text.nullable(),
  bankReason: text.nullable(),
  mismatch: z.enum(MISMATCHES).nullable(),
  repeatOfId: id.nullable(),
  isConfirmed: z.boolean().meta({ description: 'A person has confirmed that the bank result is correct.' }),
  isOfTransfer: z
    .boolean()
    .meta({ description: 'False: the bank result belongs to another payment of the same month.' }),
  status: z.enum(BANK_RESULT_STATUSES),
  statusAfter: z.enum(BANK_RESULT_STATUSES),
});

const transfer = namedSchema(
  'TransferReports',
  z.strictObject({
    reports: z.array(bankResult),
    lines: z
      .array(
        z.strictObject({
          ...{ id, day: text, amount: money },
          ...{ counterparty: text.nullable(), remark: text.nullable() },
        }),
      )
      .meta({
        description: 'The lines of bank statements about the transfer or its batch. Money out is negative.',
      }),
    months: z.array(
      z.strictObject({
        ...{ billYearMonth: month, billAmount: money, paidAmount: money, paidAfter: money },
        isHeldAfter: z.boolean().meta({
          description: 'With the given facts, a bank result of this payment would still await a decision.',
        }),
      }),
    ),
    refusal: text.nullable().meta({ description: 'Why the facts would be refused.' }),
  }),
);

async function show(
  store: Store,
  stated: readonly Fact[],
  call: { readonly path: { readonly id: string }; readonly operator: Operator; readonly language: Language },
): Promise<Answer<typeof transfer>> {
  const { bankResults, lines, months, refusal } = await checkTransfer(
    store,
    call.path.id,
    stated,
    call.operator,
  );
  return {
    months,
    refusal: refusal?.[call.language] ?? null,
    reports: bankResults.map((one) => bankResult.strip().parse({ ...one, resultTime: one.time })),
    lines: lines.map(({ id, day, amount, counterparty, remark }) => ({
      id,
      day,
      amount,
      counterparty,
      remark,
    })),
  };
}

const checkRoute = command('POST /payment-reports/{id}/fact-checks', {
  id: 'checkReportFacts',
  summary:
    'Show the transfer of a bank result, and preview the books with the given facts; nothing is stored',
  role: 'clerk',
  ids: { id: noSuchBankResult },
  body: z.strictObject({ facts }),
  answer: transfer,
  run: ({ store }, body, call) => show(store, body.facts, call),
});

const stateRoute = command('POST /payment-reports/{id}/facts', {
  id: 'stateReportFacts',
  summary: 'State which bank results of a transfer are correct, incorrect or duplicates',
  role: 'clerk',
  ids: { id: noSuchBankResult },
  body: z.strictObject({ facts: facts.min(1), reason: reasonForAudit }),
  answer: transfer,
  async run({ store }, body, call) {
    await decideTransfer(store, call.path.id, body.facts, { reason: body.reason, requester: call.operator });
    return show(store, [], call);
  },
});

export const TRANSFER_BANK_RESULT_ROUTES = [checkRoute, stateRoute] as const;
