/** The reason that a person gives for a change, and the body of commands that take only a reason. */

import { z } from 'zod';
import { maskPersonalNumbers } from '../domain/masked.ts';
import { REASON_LENGTH_MAX } from '../domain/text-lengths.ts';
import type { Operator } from './access/signed-in.ts';
import { visibleText } from './body-fields.ts';

/** Every viewer can read the audit, and a person may quote a card or phone number (SEC-5). */
export const reasonForAudit = visibleText(REASON_LENGTH_MAX)
  .overwrite(maskPersonalNumbers)
  .meta({ description: 'The reason, which is kept in the audit log.' });

export const reasonBody = z.strictObject({ reason: reasonForAudit.optional() });

/** Who makes a change and why, as the audit records it. */
export function authorOf({ operator }: { readonly operator: Operator }, reason?: string) {
  return { actor: operator.name, reason: reason ?? null };
}
