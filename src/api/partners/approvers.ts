/** The named approvers of a partner (AUD-4). */

import { z } from 'zod';
import { noSuchPartner } from '../../actions/ledger/refusals.ts';
import { nameApprovers } from '../../actions/payments/audit/named-approvers.ts';
import { APPROVERS_MAX } from '../../domain/payments/audit/approvers.ts';
import { userNameKey } from '../../domain/users/user-name.ts';
import { findPartner } from '../../store/partners/partners.ts';
import { listApprovers } from '../../store/payments/audit/audits.ts';
import { requirePerson } from '../access/require-person.ts';
import * as fields from '../body-fields.ts';
import { namedSchema, text } from '../fields.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { command, show } from '../route.ts';
import { message } from '../schema-texts.ts';

const approvers = namedSchema(
  'Approvers',
  z.strictObject({
    approvers: z.array(text).meta({
      description: 'Each of these people must approve an order. Empty: any second clerk may approve it.',
    }),
  }),
);

const showRoute = show('GET /partners/{partnerOrgId}/approvers', {
  id: 'showApprovers',
  summary: 'Show who must approve the orders of a partner',
  ids: { partnerOrgId: noSuchPartner },
  answer: approvers,
  async read({ store }, { path: { partnerOrgId } }) {
    if ((await findPartner(store, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
    return { approvers: await listApprovers(store, partnerOrgId) };
  },
});

const nameRoute = command('PUT /partners/{partnerOrgId}/approvers', {
  id: 'nameApprovers',
  summary: 'Name the approvers of a partner, also for its waiting orders',
  role: 'admin',
  publicIn: 'other',
  ids: { partnerOrgId: noSuchPartner },
  body: z.strictObject({
    approvers: z
      .array(fields.userId)
      .max(APPROVERS_MAX)
      .refine(
        (names) => new Set(names.map(userNameKey)).size === names.length,
        message({ en: 'must name each person only once', zh: '审核人不能重复' }),
      ),
    reason: reasonForAudit,
  }),
  answer: approvers,
  async run({ store }, body, call) {
    requirePerson(call.operator);
    await nameApprovers(store, call.path.partnerOrgId, body.approvers, authorOf(call, body.reason));
    return { approvers: await listApprovers(store, call.path.partnerOrgId) };
  },
});

export const APPROVER_ROUTES = [showRoute, nameRoute] as const;
