/** The check of proposals, and the approval of bills that it stops (AMT-4, AMT-5). */
import { z } from 'zod';
import { approveProposals } from '../../actions/ledger/approve-proposals.ts';
import { PROPOSAL_RESULTS } from '../../domain/ledger/proposal-check.ts';
import * as fields from '../body-fields.ts';
import { count, id, money, month, namedSchema, text } from '../fields.ts';
import { command } from '../route.ts';
import { AMOUNT_NEEDED } from '../schema-texts.ts';

const APPROVALS_MAX = 200;

export const proposalCheck = namedSchema(
  'ProposalCheck',
  z
    .strictObject({
      result: z.enum(PROPOSAL_RESULTS),
      rest: money.meta({
        description: 'The bill’s outstanding amount: its amount due less its paid amount.',
      }),
      fromMonth: month.nullable().meta({
        description:
          'The sums begin with this month, in which owner or project company changed. Null: with the first month.',
      }),
      upToMonth: month
        .nullable()
        .meta({ description: 'The last month of `ourRent`. Null: no month is due.' }),
      opening: money,
      ourRent: money,
      deductions: money,
      paid: money,
      claimed: money.meta({
        description:
          'The outstanding amounts of the station’s other bills that take priority over this bill.',
      }),
      available: money.meta({ description: 'opening + ourRent − deductions − paid − claimed' }),
      excess: money.meta({
        description:
          'The part of the outstanding amount (`rest`) that exceeds the rent available by our books, even once the bill is due.',
      }),
      early: money.meta({
        description:
          'The part of the outstanding amount (`rest`) that is not due yet. An approval pays it early.',
      }),
      crossesPeriods: z.boolean().meta({
        description: 'The bill asks for rent of another owner or project company. It cannot be approved.',
      }),
      dueMonth: month.nullable().meta({
        description:
          'The month in which `early` becomes due. Null if there is no early amount, or if the due month depends on our own bill, which is still missing.',
      }),
    })
    .meta({
      description:
        'The proposal check with the current books. Set only for a bill that is held, not due or approved.',
    }),
).nullable();

export const approveProposalsRoute = command('POST /proposal-approvals', {
  id: 'approveProposals',
  summary: 'Approve bills that the proposal check holds, or that are not due',
  role: 'clerk',
  body: z.strictObject({
    bills: z
      .array(
        z.strictObject({
          partnerBillId: fields.id,
          excess: z
            .string()
            .regex(/^\d{1,28}(\.\d{1,2})?$/, AMOUNT_NEEDED)
            .meta({
              description:
                'The `proposalCheck.excess` that was shown. If it has changed, the bill is left out.',
            }),
        }),
      )
      .min(1)
      .max(APPROVALS_MAX),
    keepsExcess: z.boolean().default(false).meta({
      description:
        'The household keeps the excess: it is added to the opening balance. Otherwise the excess reduces the amount available for later months.',
    }),
    reason: fields.reason,
  }),
  answer: namedSchema(
    'ApprovedProposals',
    z.strictObject({
      approved: count,
      leftOut: z.array(z.strictObject({ partnerBillId: id, code: text, message: text })),
    }),
  ),
  async run({ store }, body, { operator, language }) {
    const leftOut = await approveProposals(store, { ...body, actor: operator.name });
    return {
      approved: new Set(body.bills.map(({ partnerBillId }) => partnerBillId)).size - leftOut.length,
      leftOut: leftOut.map((one) => ({ ...one, message: one.message[language] })),
    };
  },
});
