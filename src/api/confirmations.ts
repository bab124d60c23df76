/**
 * Marks the request fields with which a caller confirms something (CNF-1). The mark shows in the OpenAPI document, and
 * `test/api/confirmations.system.test.ts` demands a scenario for each marked field.
 */
import type { z } from 'zod';

/** The keyword of a marked field's JSON schema. Its value lists the codes of the refusals that the field answers. */
export const CONFIRMS = 'x-confirms';

/**
 * @param codes of the refusals that the action builds with `unconfirmed`
 * @param description default: the schema's own
 */
export function confirms<Schema extends z.ZodType>(
  codes: readonly string[],
  schema: Schema,
  description = schema.description,
): Schema {
  const named = codes.map((code) => `\`${code}\``).join(' or ');
  return schema.meta({
    description: `${description} A request that needs this confirmation and lacks it gets 409 ${named}, with \`toConfirm\`.`,
    [CONFIRMS]: codes,
  });
}
