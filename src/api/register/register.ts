/** The details of one household: show, edit, reveal and erase them (REG-1, REG-5, REG-7). */

import { z } from 'zod';
import {
  editDetails,
  eraseDetails,
  getRegister,
  revealDetails,
} from '../../actions/register/change-register.ts';
import {
  byField,
  maskDetail,
  OWNER_FIELDS,
  PRIVATE_FIELDS,
  REGISTER_FIELDS,
  STATION_FIELDS,
} from '../../domain/register/fields.ts';
import { detailsOf, listPeople, type Register } from '../../domain/register/versions.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';
import { listMaskedRegisters } from '../../store/register/registers.ts';
import { listUploadsWithErased } from '../../store/register/uploads.ts';
import { id as givenId } from '../body-fields.ts';
import { id, instant, namedSchema, text } from '../fields.ts';
import { authorOf, reasonBody } from '../reason-body.ts';
import { type Answer, command, show } from '../route.ts';
import { notFound } from '../stations/stations.ts';

const householdRegister = namedSchema(
  'HouseholdRegister',
  z.strictObject({
    ...byField(STATION_FIELDS, () => text.nullable()),
    people: z
      .array(
        z.strictObject({
          ownerId: id,
          ownerName: text,
          isOwner: z.boolean().meta({
            description: 'False if the station’s history no longer has this name, as after a death.',
          }),
          ...byField(OWNER_FIELDS, () => text.nullable()),
        }),
      )
      .meta({ description: 'The present owner first.' }),
    hasPrivateValues: z
      .boolean()
      .meta({ description: 'Whether any private details are stored, including former values.' }),
    hasErased: z.boolean(),
  }),
);

function viewOf(register: Register, shown = maskDetail): Answer<typeof householdRegister> {
  const versions = [...register.versions, ...register.waiting];
  return {
    ...byField(STATION_FIELDS, (field) => shown(field, detailsOf(register)[field])),
    people: listPeople(register).map((person) => ({
      ...person,
      isOwner: register.owners.includes(person),
      ...byField(OWNER_FIELDS, (field) => shown(field, detailsOf(register, person)[field])),
    })),
    hasPrivateValues: versions.some(({ value }) => value !== null),
    hasErased: versions.some(({ isErased }) => isErased),
  };
}

const showRegister = show('GET /own-stations/{id}/register', {
  id: 'showRegister',
  summary: 'Show the details of a station and its owners; phone, ID number, address and note are masked',
  duties: ['platform'],
  ids: { id: notFound },
  answer: householdRegister,
  read: async ({ store }, { path }) => viewOf(await getRegister(store, path.id, listMaskedRegisters)),
});

const BY_CLERK = { role: 'clerk', ids: { id: notFound }, answer: householdRegister } as const;
const ownerBody = reasonBody.extend({
  owner: z
    .strictObject({ ownerId: z.union([z.literal('0'), givenId]), ownerName: z.string().max(200) })
    .optional()
    .meta({
      description: 'One of `people`, whose phone and ID number are meant. Default: the present owner.',
    }),
});

const edit = command('POST /own-stations/{id}/register', {
  ...BY_CLERK,
  id: 'editRegister',
  summary: 'Change the details of a station and one owner; omitted fields are kept, and null clears a field',
  duties: ['platform'],
  body: ownerBody.extend(byField(REGISTER_FIELDS, () => z.string().max(1000).nullish())),
  run: async ({ store }, { reason, owner, ...values }, call) =>
    viewOf(await editDetails(store, call.path.id, owner, values, authorOf(call, reason))),
});

const reveal = command('POST /own-stations/{id}/register/reveal', {
  ...BY_CLERK,
  id: 'revealRegister',
  summary: 'Show the details without masks; the audit log records it',
  body: reasonBody,
  async run({ store }, { reason }, call) {
    call.response.set('cache-control', 'no-store');
    return viewOf(await revealDetails(store, call.path.id, authorOf(call, reason)), (_, value) => value);
  },
});

const holdingUploads = namedSchema(
  'UploadsWithErasedDetails',
  z.strictObject({
    uploads: z
      .array(z.strictObject({ id, fileName: text.nullable(), createdBy: text, createTime: instant }))
      .meta({ description: 'The imports whose stored files may still hold an erased value, newest first.' }),
  }),
);

async function uploadsOf(db: Db, register: Register): Promise<Answer<typeof holdingUploads>> {
  const uploads = await listUploadsWithErased(db, register);
  return { uploads: uploads.map((one) => ({ ...one, createTime: isoInstant(one.createTime) })) };
}

const erase = command('POST /own-stations/{id}/register/erase', {
  ...BY_CLERK,
  id: 'eraseRegister',
  summary:
    'Erase private details with their former values permanently, and name the uploads that still hold them',
  needsReason: true,
  body: ownerBody.extend({
    fields: z
      .array(z.enum(PRIVATE_FIELDS))
      .min(1)
      .max(PRIVATE_FIELDS.length)
      .default([...OWNER_FIELDS]),
  }),
  answer: holdingUploads,
  run: async ({ store }, { reason, owner, fields }, call) =>
    uploadsOf(store, await eraseDetails(store, call.path.id, owner, fields, authorOf(call, reason))),
});

const showUploads = show('GET /own-stations/{id}/register/uploads', {
  id: 'showUploadsWithErased',
  summary: 'Name the uploads that still hold erased details of a household',
  ids: { id: notFound },
  answer: holdingUploads,
  read: async ({ store }, { path }) =>
    uploadsOf(store, await getRegister(store, path.id, listMaskedRegisters)),
});

export const REGISTER_ROUTES = [showRegister, edit, reveal, erase, showUploads] as const;
