/** The schema of all that is known about one month of a station. */

import { z } from 'zod';
import { OUTCOME_CODES } from '../../domain/overview/month-outcome-codes.ts';
import { ENTRY_KINDS } from '../../domain/overview/passbook.ts';
import { PLACE_NAMES } from '../../domain/pushes/place.ts';
import { RECEIPT_KINDS } from '../../domain/pushes/receipt.ts';
import { count, id, instant, money, month, namedSchema, note, stageName, text } from '../fields.ts';
import {
  amounts,
  differenceStatus,
  lockStatus,
  orderFields,
  paymentBasis,
  paymentStatus,
  verdictMarks,
  verification,
} from '../ledger/fields.ts';
import { proposalCheck } from '../ledger/proposal-checks.ts';
import { billState, stateFields } from '../ledger/state-fields.ts';
import { earlierPayment } from '../payments/results/earlier-payments.ts';
import { actor } from '../pushes/pushes.ts';
import { billPlan } from '../rent-plans/plan-of-bill.ts';

/** The console chooses a sentence by `code` and fills in the `parameters`: "120.00 was paid on 12 November". */
const outcome = namedSchema(
  'MonthOutcome',
  z
    .strictObject({
      code: z.enum(OUTCOME_CODES),
      actor,
      parameters: z
        .strictObject({
          partnerName: text.optional(),
          amount: money.optional().meta({
            description:
              'The amount that the bank paid, without refunds and offsets; or else the payable or the pushed amount.',
          }),
          /** The amount that is still payable after a partial payment. */
          remaining: money.optional(),
          at: instant.optional().meta({
            description: 'When the bill was paid, refused, pushed, or locked, or when its payment failed.',
          }),
          orderNo: text.optional(),
          orderCreatorUserId: text.optional(),
          paymentOrderId: id.optional(),
          pushId: id.optional(),
          reason: text.optional().meta({ description: 'A code, or the reason that a person wrote.' }),
          pointer: text.optional().meta({ description: 'The refused field, as a JSON pointer.' }),
          message: text.optional(),
          differenceStatus: differenceStatus.optional(),
          difference: money.optional(),
          stage: stageName.optional(),
          month: month.optional().meta({
            description: 'The last month that was sent. With NOT_EXPECTED: the last month of the lease.',
          }),
        })
        .meta({ description: 'Values for the sentence; which are present depends on the code.' }),
    })
    .meta({
      description: 'One sentence about the month, and who must act next.',
      examples: [
        { code: 'PAID', actor: 'NOBODY', parameters: { amount: '120.00', at: '2026-11-12T02:30:00.000Z' } },
      ],
    }),
);

/** A push that contained a bill for this station and month. */
const monthPush = namedSchema(
  'StationMonthPush',
  z.strictObject({
    pushId: id,
    pushNo: id,
    rowNo: count,
    acceptedAt: instant,
    receipt: z.enum(RECEIPT_KINDS),
    rent: money,
    place: z.enum(PLACE_NAMES),
    /** For a refused bill: the code, the JSON pointer to the field, and the explanation. */
    reason: text.nullable(),
    pointer: text.nullable(),
    message: text.nullable(),
    isCurrent: z.boolean().meta({ description: 'Whether the bill carries this push’s amounts.' }),
  }),
);

const passbookEntry = namedSchema(
  'PassbookEntry',
  z.strictObject({
    kind: z.enum(ENTRY_KINDS).meta({
      description:
        'OPENING_DEBT, DEDUCTED and OFFSET: the rent is settled by a negative opening balance, another month’s deduction, or an overpayment, respectively. SETTLED: it was paid to another owner, and the owners settled it between themselves. PAID_TO_OTHER_OWNER and all values listed after it: the amount is still owed.',
    }),
    amount: money,
    billMonth: month
      .nullable()
      .meta({ description: 'The month of the bill that paid, deducted or requests this amount.' }),
    obstacles: stateFields.obstacles.meta({
      description: 'The obstacles of the bill that requests this amount.',
    }),
    payeeName: text.nullable().meta({ description: 'The payee name that was saved with the payment.' }),
    sent: z
      .strictObject({
        time: instant.nullable().meta({
          description: 'The time of the last transfer. A payment made before Rooftally may have no time.',
        }),
        lastFour: text.nullable().meta({
          description:
            'The last four digits of the payee’s account. Null if no payee was saved with the order.',
        }),
        amount: money.meta({
          description: 'The full amount of the transfers, which may also have paid other months.',
        }),
        transfers: count,
      })
      .nullable(),
  }),
);

const passbook = z.strictObject({
  householdName: text.nullable().meta({ description: 'The month’s owner, whoever was paid.' }),
  opening: money.meta({
    description: 'The opening balance. It is shown in the month before the first month.',
  }),
  rent: money.meta({
    description: 'The month’s rent, including any approved excess that the household keeps.',
  }),
  deduction: money,
  frozen: money,
  partnerReason: text.nullable().meta({ description: 'The field `reason` of the partner’s bill.' }),
  billedDays: z
    .strictObject({ days: count, of: count })
    .nullable()
    .meta({ description: 'Set if our bill is from a rent plan that covers only a part of the month.' }),
  ourAmount: z
    .strictObject({ billed: money, reason: text.nullable() })
    .nullable()
    .meta({ description: 'Set if a verdict pays our amount: the partner’s rent, and the verdict’s reason.' }),
  dueMonth: month,
  entries: z
    .array(passbookEntry)
    .meta({ description: 'A breakdown of the month’s rent less its deduction.' }),
});

/** A part that does not exist is null. */
export const stationMonth = namedSchema(
  'StationMonth',
  z.strictObject({
    month,
    expected: z.boolean().meta({ description: 'Whether the station’s mapping is active in the month.' }),
    householdName: text
      .nullable()
      .meta({ description: 'The name under which the month is paid or in an order, or else its owner.' }),
    paymentBasis,
    outcome,
    passbook: passbook.nullable().meta({
      description:
        'The month’s rent and how it is paid, through any bill. The other fields describe the month’s own bill. Null if no rent of this partner counts for the month, or if the partner pays the household itself and no transfer of ours is under way or has failed.',
    }),
    transferred: money.meta({
      description: 'The payments less returns and reversals, without `settlements`.',
    }),
    undecided: money.nullable().meta({
      description:
        'Set while a paid RENT bill awaits a new verdict: how much more the other side’s amount would pay. Negative: less.',
    }),
    pushes: z.array(monthPush).meta({ description: 'Newest first.' }),
    partnerBill: z.strictObject({ id, ...amounts, paymentBasis, pushId: id, acceptNo: id }).nullable(),
    proposalCheck,
    proposalApproval: verdictMarks.proposalApproval,
    platformBill: z.strictObject({ id, ...amounts, plan: billPlan }).nullable(),
    difference: z.strictObject({ id, status: differenceStatus, diffRent: money }).nullable(),
    verification: z.strictObject({ status: verification, reason: text.nullable() }).nullable(),
    payable: z.strictObject({ status: paymentStatus, paidAmount: money, currentPayable: money }).nullable(),
    lock: z
      .strictObject({
        status: lockStatus,
        ...orderFields,
        orderBillId: id.nullable(),
        sessionId: id,
        since: instant,
      })
      .nullable()
      .meta({
        description: 'While the lock exists, the bill cannot be pushed again or be paid by another order.',
      }),
    payments: z.array(
      z.strictObject({
        /** The id with which the payment result was reported. */
        eventId: text,
        amount: money.meta({ description: 'Negative: a payment was reversed.' }),
        reversedEventId: text.nullable().meta({ description: 'The payment that this entry reverses.' }),
        paidTime: instant,
        paymentOrderId: id,
        paymentOrderVersionId: id,
        orderBillId: id,
        payeeId: id.nullable().meta({ description: 'The payee version that was saved with the order.' }),
        orderNo: text.nullable(),
      }),
    ),
    earlierPayments: z.array(earlierPayment).meta({ description: 'Newest first, including reversed ones.' }),
    settlements: z
      .array(
        z.strictObject({
          id,
          kind: z.enum(['REFUNDED', 'OFFSET']),
          amount: money,
          billYearMonth: month.meta({ description: 'The overpaid month.' }),
          offsetMonth: month.nullable(),
        }),
      )
      .meta({ description: 'The refunds and offsets in force that change this month’s paid amount.' }),
    failedPayments: z
      .array(
        z.strictObject({
          eventId: text,
          orderBillId: id,
          reason: text.nullable().meta({ description: 'The reason that the bank gave.' }),
          failedTime: instant,
          isReturn: z.boolean().meta({ description: 'The money left the bank and came back.' }),
          paymentOrderId: id,
          orderNo: text.nullable(),
          isLast: z.boolean().meta({ description: 'No payment of the bill was recorded since.' }),
        }),
      )
      .meta({ description: 'Newest first.' }),
    notes: z.array(note).meta({ description: 'Newest first.' }),
    ...stateFields,
    state: billState.nullable().meta({ description: 'Null: there is no bill, and none is expected.' }),
  }),
);
