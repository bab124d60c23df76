/** The audit of an order, as its page and its bills show it (AUD-1 to AUD-4, USR-15). */

import { z } from 'zod';
import { findAuditorConcerns } from '../../../actions/payments/audit/auditor-account.ts';
import { describeChanges } from '../../../domain/audit/operation-changes.ts';
import { isAmong } from '../../../domain/payments/audit/approvers.ts';
import { CONCERN_REASONS, reasonsFor, type TermChange } from '../../../domain/payments/audit/concern.ts';
import { CONCERN_WORDS, describeConcern } from '../../../domain/payments/audit/concern-words.ts';
import { ORDER_ERRANDS } from '../../../domain/payments/orders/order-step.ts';
import { AUDIT_DECISIONS } from '../../../domain/payments/orders/payment-submit.ts';
import type { Language } from '../../../domain/text.ts';
import { userOf } from '../../../domain/users/user-name.ts';
import type { Answer } from '../../../http/route-parts.ts';
import {
  ACCOUNT_CHANGE_DAYS,
  ACCOUNT_CHANGES,
  listChangesBySubmitters,
} from '../../../store/audit/account-access.ts';
import { findLastOperation } from '../../../store/audit/operation-audit.ts';
import type { Db } from '../../../store/db.ts';
import { isoInstant } from '../../../store/instant.ts';
import { listApprovers, listAudits, type StoredAudit } from '../../../store/payments/audit/audits.ts';
import { findConcernFigures, listConcerns } from '../../../store/payments/audit/concerns.ts';
import { listSubmitters, listSubmittingActors } from '../../../store/payments/orders/payment-orders.ts';
import type { ListedOrder } from '../../../store/payments/session-and-order-lists.ts';
import type { Store } from '../../../store/store.ts';
import { count, id, instant, money, namedSchema, text } from '../../fields.ts';

export const concernReason = namedSchema(
  'ConcernReason',
  z.enum(CONCERN_REASONS).meta({
    description: CONCERN_REASONS.map((reason) => `- \`${reason}\`: ${CONCERN_WORDS[reason].en}`).join('\n'),
  }),
);
const concernSums = z.array(
  namedSchema('ConcernSum', z.strictObject({ reason: concernReason, bills: count, amount: money })),
);

export const nextErrand = namedSchema(
  'NextErrand',
  z.strictObject({
    errand: z.enum(ORDER_ERRANDS),
    people: z.array(text).meta({
      description: 'The people who can take the next step. Empty: any clerk who is not in `except`.',
    }),
    except: z.array(text),
  }),
);

export const auditFields = {
  submittedBy: z.array(text).meta({
    description: 'Who submitted the published versions. These people cannot approve or reject the order.',
  }),
  audited: z
    .strictObject({ actor: text, reason: text.nullable(), time: instant })
    .nullable()
    .meta({ description: 'Who approved or rejected the published version; null: nobody yet.' }),
  auditorAccountChanges: z
    .array(z.strictObject({ change: z.enum(ACCOUNT_CHANGES), actor: text, time: instant }))
    .meta({
      description: `A submitter created the approver’s user, reset its password or bound an identity to it, in the ${ACCOUNT_CHANGE_DAYS} days before the approval decision, directly or through another user.`,
    }),
  concerns: z
    .strictObject({
      factCount: count,
      reasons: concernSums.meta({
        description:
          'The concerns by reason, as of the submit or the last approval decision. They are the concerns that apply to the caller, or to the person who has decided.',
      }),
      changedTerms: z
        .array(text)
        .meta({ description: 'The changes behind the concern PARTNER_TERMS_CHANGED.' }),
      leftOff: concernSums.meta({
        description: 'Concerns that arose after the approval, and kept their bills off the payment list.',
      }),
      provenUnpaid: z.strictObject({ bills: count, untilDay: z.iso.date() }).nullable().meta({
        description:
          'The bills that lack the concern MAY_BE_PAID because the bank statements prove that their earlier payment failed, and the day up to which all of them are proven. Null: there are none.',
      }),
    })
    .nullable()
    .meta({
      description: 'The facts that the approver should review. Null: they have not been collected yet.',
    }),
  approvers: z.array(text).meta({ description: 'The partner’s named approvers now.' }),
  audits: z
    .array(
      z.strictObject({
        actor: text,
        result: z.enum(AUDIT_DECISIONS),
        reasons: concernSums,
        excluded: z.array(z.strictObject({ orderBillId: id, reason: text })),
        time: instant,
      }),
    )
    .meta({
      description:
        'Each approval or rejection of the published version, with the concerns at that time. Oldest first.',
    }),
};

export async function showAudit(
  db: Store,
  order: ListedOrder,
  reader: string,
  language: Language,
): Promise<Answer<z.ZodObject<typeof auditFields>>> {
  const { id, publishedId, auditStatus } = order;
  const submittedBy = await listSubmitters(db, id);
  const isDecided = auditStatus === 'APPROVED' || auditStatus === 'REJECTED';
  const last = isDecided ? await findLastOperation(db, { action: 'PAYMENT_AUDIT_RESULT', target: id }) : null;
  const audited = last && { ...last, time: isoInstant(last.time) };
  const audits = publishedId === null ? [] : await listAudits(db, publishedId);
  const figures = publishedId === null ? null : await findConcernFigures(db, publishedId);
  const ofAuditors = audits.flatMap(({ reasons }) =>
    reasons.filter(({ reason }) => reason === 'AUDITOR_ACCOUNT' || reason === 'NOT_PROVED_BY_BANK'),
  );
  if (auditStatus === 'PENDING' && !isAmong(submittedBy, reader))
    ofAuditors.push(
      ...(await findAuditorConcerns(db, { id, bills: order.billCount!, amount: order.amount! }, reader))
        .reasons,
    );
  const changes =
    audited &&
    (await listChangesBySubmitters(db, await listSubmittingActors(db, id), audited.actor, audited.time));
  return {
    submittedBy,
    audited,
    auditorAccountChanges: (changes ?? []).map(({ id: _, ...change }) => change),
    concerns: figures && {
      factCount: figures.factCount,
      reasons: [
        ...reasonsFor(figures, auditorOf(order, audits, reader)),
        ...new Map(ofAuditors.map((one) => [one.reason, one])).values(),
      ],
      changedTerms: (figures.terms ?? []).map((one) => describeTerm(one, language)),
      leftOff: figures.leftOff,
      provenUnpaid: figures.proof ?? null,
    },
    approvers: await listApprovers(db, order.partnerOrgId),
    audits: audits.map(({ actor, result, reasons, exclusions, createTime }) => ({
      actor,
      result,
      reasons,
      excluded: exclusions.map(({ orderBillId, reason }) => ({ orderBillId, reason })),
      time: isoInstant(createTime),
    })),
  };
}

/** Whose concerns are shown: the reader's while the audit is open, and then those of who has decided it (AUD-7). */
export function auditorOf(
  { auditStatus }: { auditStatus: string | null },
  audits: readonly StoredAudit[],
  reader: string,
) {
  return userOf(auditStatus === 'PENDING' ? reader : (audits.at(-1)?.actor ?? reader));
}

function describeTerm({ term, was, now }: TermChange, language: Language): string {
  const plain = { money: String, count: String, month: String, time: String };
  const [one] = describeChanges({ before: { [term]: was }, after: { [term]: now } }, language, plain);
  return `${one!.field}: ${one!.before} → ${one!.after}`;
}

export const concernFields = {
  concerns: z.array(z.strictObject({ reason: concernReason, text, afterAudit: z.boolean() })),
  concernsText: text.meta({ description: 'All concerns in one line, for exports.' }),
};

export async function readConcernFields(
  db: Db,
  orderBillIds: readonly string[],
  language: Language,
  auditor: string | null,
  filteredBy: string | null,
): Promise<(orderBillId: string) => Answer<z.ZodObject<typeof concernFields>>> {
  const isOfOrder = (reason: string) =>
    reason === 'OUR_BILLS_LATE' || (reason === 'CYCLE_SET' && filteredBy !== reason);
  const shown = (await listConcerns(db, orderBillIds)).filter(
    ({ reason, settledFor, isLate }) =>
      isLate === 1 || (!isOfOrder(reason) && (settledFor === null || settledFor !== auditor)),
  );
  const byBill = Map.groupBy(shown, (one) => one.orderBillId);
  return (orderBillId) => {
    const found = byBill.get(orderBillId) ?? [];
    const concerns = found.map((one) => ({
      reason: one.reason,
      text: describeConcern(one, language),
      afterAudit: one.isLate === 1,
    }));
    return {
      concerns,
      concernsText: concerns
        .map(({ reason, text }) => `${CONCERN_WORDS[reason][language]}: ${text}`)
        .join('; '),
    };
  };
}
