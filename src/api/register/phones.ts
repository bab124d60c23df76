/** The phone numbers for the approval of new cards (REG-8). */
import { z } from 'zod';
import { noSuchEvent } from '../../actions/household-events/refusals.ts';
import {
  type OwnerPhone,
  revealCardPhones,
  revealEventPhones,
} from '../../actions/register/reveal-phones.ts';
import { APPROVED_TOGETHER_MAX } from '../../domain/payees/bank-account.ts';
import { DETAIL_SOURCES } from '../../domain/register/versions.ts';
import { isoInstant } from '../../store/instant.ts';
import { id as givenId } from '../body-fields.ts';
import { id, instant, namedSchema, text } from '../fields.ts';
import { authorOf, reasonBody } from '../reason-body.ts';
import { type Answer, type Call, command } from '../route.ts';

const change = z.strictObject({
  before: text.nullable().meta({ description: 'An erased number is masked.' }),
  formerName: text.nullable().meta({ description: 'Set if `before` was stored under another name.' }),
  after: text.nullable(),
  source: z.enum(DETAIL_SOURCES),
  importId: id.nullable(),
  enteredBy: text,
  createTime: instant,
});

const ownerPhone = namedSchema(
  'OwnerPhone',
  z.strictObject({
    accountId: id.nullable(),
    platformStationId: id,
    platformStationNo: text,
    householdName: text,
    phone: text.nullable(),
    isChanged: z.boolean().meta({
      description:
        'Whether the phone number has changed. A first phone number that comes with a first card does not count as a change.',
    }),
    changes: z.array(change).meta({
      description: 'The changes of the phone number since the owner’s last approved card, oldest first.',
    }),
  }),
);
const ownerPhones = namedSchema('OwnerPhones', z.strictObject({ phones: z.array(ownerPhone) }));

function answer(
  { response }: Pick<Call, 'response'>,
  phones: readonly OwnerPhone[],
): Answer<typeof ownerPhones> {
  response.set('cache-control', 'no-store');
  return {
    phones: phones.map(({ changes, ...phone }) => ({
      ...phone,
      changes: changes.map((one) => ({ ...one, createTime: isoInstant(one.createTime) })),
    })),
  };
}

const ofCards = command('POST /payee-phone-reveals', {
  id: 'revealPayeePhones',
  summary: 'Show the phone numbers of the owners of payees, with their changes; the audit log records it',
  role: 'clerk',
  body: reasonBody.extend({
    accountIds: z.array(givenId).max(APPROVED_TOGETHER_MAX).default([]),
    importId: givenId.optional().meta({
      description:
        'Also includes all payees of this import that are awaiting approval and have a changed phone number.',
    }),
  }),
  answer: ownerPhones,
  run: async ({ store }, { accountIds, importId, reason }, call) =>
    answer(call, await revealCardPhones(store, accountIds, importId, authorOf(call, reason))),
});

const ofEvent = command('POST /household-events/{id}/phone-reveals', {
  id: 'revealEventPhones',
  summary:
    'Show the phone numbers of the people of a household event, with their changes; the audit log records it',
  role: 'clerk',
  ids: { id: noSuchEvent },
  body: reasonBody,
  answer: ownerPhones,
  run: async ({ store }, { reason }, call) =>
    answer(call, await revealEventPhones(store, call.path.id, authorOf(call, reason))),
});

export const PHONE_ROUTES = [ofCards, ofEvent] as const;
