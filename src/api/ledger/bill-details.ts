/** The fields and exported columns with which people judge a partner's bill (VER-2 to VER-6). */

import { z } from 'zod';
import { readProposalChecks } from '../../actions/ledger/approve-proposals.ts';
import { comparedAmountsOf } from '../../domain/ledger/compared-amounts.ts';
import { BILL_DETAILS, listPushChanges, TRACKED_FIELDS } from '../../domain/ledger/push-changes.ts';
import { FIELD_WORDS } from '../../domain/pushes/pushed-field-words.ts';
import type { Db } from '../../store/db.ts';
import { readRejectionReasons } from '../../store/events/partner-reasons.ts';
import { type BillDetails, COMPARED } from '../../store/ledger/bills.ts';
import { readVerifiedDespite } from '../../store/ledger/differing-verifications.ts';
import { count, instant, money, namedSchema, text } from '../fields.ts';
import { amountColumn, column } from '../headings.ts';
import { comparesDeductions, differenceStatus, paymentBasis } from './fields.ts';
import { proposalCheck } from './proposal-checks.ts';

const differenceFields = {
  status: differenceStatus,
  partnerRent: money,
  platformRent: money.meta({ description: 'Our own rent; 0.00 if we have no bill.' }),
  diffSettlement: money,
  diffRent: money.meta({ description: 'The partner’s rent minus ours.' }),
  diffPreRent: money,
  diffFreeze: money,
  diffDeduction: money,
};

export const verifiedDespite = namedSchema(
  'VerifiedDespite',
  z
    .strictObject({
      ...differenceFields,
      verifiedBy: text.nullable().meta({
        description:
          'Who verified the bill. Null if this is unknown; the time and the reason are then unknown too.',
      }),
      verifiedTime: instant.nullable(),
      reason: text.nullable(),
    })
    .meta({ description: 'The bill was verified although it differs from our own, or we have none.' }),
).nullable();

export const VERIFIED_DESPITE_COLUMNS = [
  amountColumn('verifiedDespite.diffRent', 'Verified despite a difference of rent', '带差异核对的租金差异'),
  column('verifiedDespite.verifiedBy', 'Verified despite a difference by', '带差异核对人'),
  column('verifiedDespite.reason', 'Verified despite a difference because', '带差异核对原因'),
] as const;

export const billDetailFields = {
  reason: text.nullable().meta({
    description:
      'The value that the partner pushed. The other descriptive fields, such as `remark`, are also shown as pushed.',
  }),
  remark: text.nullable(),
  unitPrice: text.nullable().meta({ examples: ['0.350000'] }),
  shareRatio: text.nullable().meta({ examples: ['0.850000'] }),
  period: count.nullable(),
  sharingBlockCount: count.nullable(),
  settlementBatchNo: text.nullable(),
  isSupplement: z.boolean(),
  lastPushChanges: z
    .array(z.strictObject({ field: z.enum(TRACKED_FIELDS), before: text.nullable(), after: text.nullable() }))
    .nullable()
    .meta({
      description: 'The values that the last push has changed, as texts. Null: no earlier push is known.',
    }),
  comparison: namedSchema(
    'BillComparison',
    z
      .strictObject({
        ...differenceFields,
        partnerSettlement: money,
        partnerPreRent: money,
        partnerFreeze: money,
        partnerDeduction: money,
        platformSettlement: money,
        platformPreRent: money,
        platformFreeze: money,
        platformDeduction: money,
        shown: text.meta({
          description: 'Send it with a verification, to name the figures that were checked.',
        }),
      })
      .meta({
        description: 'The partner’s figures and ours. Null until the bill’s last push has been compared.',
      }),
  ).nullable(),
  paymentBasis,
  comparesDeductions,
  ourAmounts: z
    .strictObject({ rent: money, deduction: money.nullable(), freeze: money.nullable() })
    .nullable()
    .meta({
      description:
        'Set while a verdict has chosen our amount. For a figure that is null, the partner’s figure applies.',
    }),
  askedAgain: z.boolean().meta({
    description:
      'The bill is paid but needs a new verdict: the figures of the side that was not chosen for payment have changed, or a proposal’s deduction or frozen amount has changed.',
  }),
  enteredByUs: z.boolean().meta({
    description: 'A supplementary payment decision created the bill, because the partner had sent none.',
  }),
  raisedTo: money
    .nullable()
    .meta({ description: 'An approved upward adjustment: the bill’s amount due is at least this amount.' }),
  cutTo: money.nullable().meta({
    description:
      'An approved downward adjustment: the bill’s amount due is at most this amount, unless `raisedTo` is higher.',
  }),
  proposalCheck,
  verifiedDespite,
  partnerReason: text.nullable().meta({ description: 'The reason of a rejection, as the partner reads it.' }),
};

export const BILL_DETAIL_COLUMNS = [
  column('comparison.status', 'Comparison', '差异状态'),
  amountColumn('comparison.diffRent', 'Difference of rent', '租金差异'),
  ...VERIFIED_DESPITE_COLUMNS,
  // The file has a reason and a note of our own, too.
  column('reason', 'Partner’s reason', '合作方填写的原因'),
  column('remark', 'Partner’s remark', '合作方备注'),
  ...BILL_DETAILS.filter((name) => name !== 'reason' && name !== 'remark').map((name) =>
    column(name, FIELD_WORDS[name].en, FIELD_WORDS[name].zh),
  ),
  column('lastPushChanges', 'Changed by the last push', '最近一次报送的变更'),
  column('partnerReason', 'Explanation for the partner', '给合作方的说明'),
] as const;

/** Adds `billDetailFields` to a page of bills. */
export async function withBillDetails<
  Bill extends { readonly id: string; readonly partnerQueryStatus: string | null } & BillDetails &
    Parameters<typeof listPushChanges>[1],
>(db: Db, bills: readonly Bill[]) {
  const differing = bills.filter(({ comparedId, status }) => comparedId !== null && status !== 'MATCHED');
  const despite = await readVerifiedDespite(
    db,
    differing.map(({ id }) => id),
  );
  const rejected = bills.filter(({ partnerQueryStatus }) => partnerQueryStatus === 'UNQUALIFIED');
  const partnerReasons = await readRejectionReasons(
    db,
    rejected.map(({ id }) => id),
  );
  const checks = await readProposalChecks(
    db,
    bills.map(({ id, proposalResult }) => ({ id, proposalCheck: proposalResult })),
  );
  return bills.map((row) => {
    const {
      previousValues,
      comparedId,
      shown,
      isSupplement,
      proposalResult: _stored,
      comparesDeductions: _flag,
      ...others
    } = row;
    const entries = Object.entries(others);
    const isCompared = ([name]: [string, unknown]) => (COMPARED as readonly string[]).includes(name);
    const compared = Object.fromEntries(entries.filter(isCompared)) as Pick<BillDetails, Compared>;
    return {
      ...(Object.fromEntries(entries.filter((entry) => !isCompared(entry))) as Omit<typeof others, Compared>),
      isSupplement: isSupplement === 1,
      askedAgain: Number(row.askedAgain) === 1,
      enteredByUs: Number(row.enteredByUs) === 1,
      comparesDeductions: comparedAmountsOf(row).includes('deduction'),
      lastPushChanges: previousValues === null ? null : listPushChanges(previousValues, row),
      comparison: comparedId === null ? null : { ...compared, shown },
      proposalCheck: checks.get(row.id) ?? null,
      verifiedDespite: despite.get(row.id) ?? null,
      partnerReason: partnerReasons.get(row.id) ?? null,
    };
  });
}

type Compared = (typeof COMPARED)[number];
