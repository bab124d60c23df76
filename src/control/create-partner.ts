/** POST /admin/api/v1/partners: creates a partner with its slots at every stage. API keys are created separately. */

import type { RequestHandler } from 'express';
import { z } from 'zod';
import { PARTNER_NAME_LENGTH_MAX } from '../domain/text-lengths.ts';
import { Problem } from '../http/problem.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { hitsUniqueKey } from '../store/duplicate-key.ts';
import { Partner } from '../store/entities/partner.ts';
import { findPartner } from '../store/partners/partners.ts';
import { recordOperation } from '../store/people/operation-audit.ts';
import type { Engine } from '../tasks/engine.ts';
import { ensureSlots } from '../tasks/ensure-slots.ts';
import { operatorName } from './authenticate.ts';
import * as fields from './partner-fields.ts';
import { partnerView } from './partner-view.ts';
import { readBody } from './read-body.ts';
import { IS_BLANK, message } from './schema-texts.ts';

export const newPartnerBody = z.strictObject({
  partnerOrgId: fields.partnerOrgId,
  orgCode: z
    .string()
    .regex(
      /^[A-Za-z0-9_-]{1,32}$/,
      message({ en: 'must be 1 to 32 letters, digits, _ or -', zh: '必须是 1 至 32 个字母、数字、_ 或 -' }),
    ),
  name: z.string().trim().min(1, IS_BLANK).max(PARTNER_NAME_LENGTH_MAX),
  /** Whether we pay the partner's bills. Undecided (null) by default, so that nothing is paid by mistake (DIF-6). */
  paymentFlow: fields.paymentFlow.default(null),
  /** True if each pushed bill must have a `dataVersion`. */
  versioned: z.boolean().default(false),
  tolerance: fields.tolerance.default('0.00'),
  /** The number of slots, by stage. Stages that are left out have their default. */
  caps: fields.caps.default({}),
});

export function createPartner(engine: Engine): RequestHandler {
  return async (request, response) => {
    const { caps, ...given } = readBody(request, newPartnerBody);
    const partner = { ...given, caps: fields.mergeCaps({}, caps) };
    await engine.store.transaction('create partner', async (tx) => {
      const isTaken = await hitsUniqueKey(async () => {
        const created = await tx.add(Partner, { ...given, versioned: given.versioned ? 1 : 0 });
        created.changeCaps(partner.caps);
      });
      if (isTaken) throw partnerExists(partner);
      await ensureSlots(tx, partner.partnerOrgId, partner.caps);
      const operation = { action: 'PARTNER_CREATE' as const, target: partner.partnerOrgId, reason: null };
      await recordOperation(tx, {
        ...operation,
        actor: operatorName(request),
        before: null,
        after: partner,
      });
    });
    const created = await findPartner(engine.store, partner.partnerOrgId);
    if (created === null) throw noSuchPartner(partner.partnerOrgId);
    response.status(201).json(partnerView(created));
  };
}

function partnerExists({ partnerOrgId, orgCode }: Pick<Partner, 'partnerOrgId' | 'orgCode'>): Problem {
  const detail = {
    en: `A partner with the id ${partnerOrgId} or the organisation code ${orgCode} already exists.`,
    zh: `编号为 ${partnerOrgId} 或机构代码为 ${orgCode} 的合作方已存在。`,
  };
  return new Problem(409, 'PARTNER_EXISTS', detail);
}
