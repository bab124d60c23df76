/**
 * Previews, starts, stops and resumes the verification of many bills (BLK-1, BLK-2) and the retry of failed work
 * (BLK-4). A preview stores the action and its items: the bills or tasks that match the filters in the body.
 */

import { z } from 'zod';
import {
  addToPreview,
  beginPreview,
  cannotContinue,
  createPreview,
  endPreview,
} from '../../actions/bulk/create-preview.ts';
import { findFailedWork } from '../../actions/bulk/find-failed-work.ts';
import type { PreviewAnswers } from '../../actions/bulk/preview-questions.ts';
import { findBillsToVerify, readPageToVerify } from '../../actions/bulk/preview-verification.ts';
import { resumeBulkAction } from '../../actions/bulk/resume-action.ts';
import { noSuchAction, startBulkAction } from '../../actions/bulk/start-action.ts';
import { type BulkActionKind, bulkActionTaskCode, INCLUSIONS } from '../../domain/bulk/bulk-action.ts';
import { isId } from '../../domain/ids.ts';
import { SIDES } from '../../domain/ledger/difference.ts';
import { EXCESS_MEANINGS } from '../../domain/ledger/large-excess.ts';
import type { Engine } from '../../engine/engine.ts';
import { stopTask } from '../../engine/steer-task.ts';
import { RefusedError } from '../../errors/errors.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import { findBulkAction, findChoice } from '../../store/bulk/bulk-actions.ts';
import type { Db } from '../../store/db.ts';
import { findStation } from '../../store/overview/station-months.ts';
import { confirms } from '../confirmations.ts';
import * as fields from '../fields.ts';
import { type Filters, type FilterValues, filter } from '../filters.ts';
import { billCursor, billFilter, billPage, partnerBillFilters } from '../ledger/bill-filter.ts';
import { noSuchStation } from '../overview/station-months.ts';
import { acceptedOwnerWarnings } from '../owed/warnings.ts';
import { reasonBody, reasonForAudit } from '../reason-body.ts';
import { ROUTED_STAGES, requireStationList } from '../refusals.ts';
import { type Call, command } from '../route.ts';
import { message } from '../schema-texts.ts';
import { bulkAction, viewAction } from './bulk-actions.ts';

const FAILED_WORK_FILTERS = {
  partnerOrgId: filter.partnerOrgId,
  pushId: filter.id('Only the failed work of this push.'),
  stationId: filter.id('Only bills of this station; see `stationId` in lists.'),
  reason: filter.text('Only work that failed for this reason, for example NO_PLATFORM_STATION.'),
  stage: filter.oneOf(
    ROUTED_STAGES as [(typeof ROUTED_STAGES)[number]],
    'Only work that failed at this stage.',
  ),
};
const ON_ACTION = { ids: { id: noSuchAction }, answer: bulkAction };

/** About a second of work. */
const STEP_BILLS_MAX = 5_000;
const stepLimit = z
  .int()
  .min(1)
  .max(STEP_BILLS_MAX)
  .optional()
  .meta({ description: 'How many bills this request reads. Default: the maximum.' });

const VERIFICATION_CHOICES = {
  ...partnerBillFilters,
  side: filter.oneOf(
    SIDES,
    'Whose amount is paid: the partner’s, or ours (PLATFORM). If omitted, each bill keeps its current choice.',
  ),
  rejectedBefore: filter.oneOf(
    INCLUSIONS,
    'With the side PLATFORM, bills that were rejected before are left out, unless this is INCLUDE.',
  ),
  oursHigher: filter.oneOf(
    INCLUSIONS,
    'With the side PLATFORM, bills for which our rent or amount is higher than the partner’s are left out, unless this is INCLUDE.',
  ),
  largeExcess: filter.oneOf(
    EXCESS_MEANINGS,
    'For bills whose rent exceeds ours by at least half, OTHER_MONTHS pays our amount, whatever `side` says. If it is omitted, the start asks.',
  ),
};

const previewVerification = command('POST /bulk-verifications', {
  id: 'previewBulkVerification',
  summary:
    'Preview the verification of many bills: save the list of bills that match a filter, without changing them',
  role: 'clerk',
  duties: ['platform'],
  status: 201,
  body: filterBodySchema(VERIFICATION_CHOICES),
  answer: bulkAction,
  async run({ store }, chosenBy, { operator, language }) {
    const bills = findBillsToVerify(store, await billsOf(store, chosenBy));
    const id = await createPreview(store, { kind: 'VERIFY', chosenBy, createdBy: operator.name }, bills);
    return viewAction(store, id, language);
  },
});

const previewInSteps = command('POST /bulk-verifications/steps', {
  id: 'previewBulkVerificationInSteps',
  summary:
    'Preview the verification of a large month in short requests: begin with filters, then pass each cursor',
  role: 'clerk',
  publicIn: 'other',
  body: z.union([
    z.strictObject({ chosenBy: filterBodySchema(VERIFICATION_CHOICES), limit: stepLimit }),
    z.strictObject({ cursor: z.string().max(100), limit: stepLimit }),
  ]),
  answer: fields.namedSchema(
    'PreviewStep',
    z.strictObject({
      id: fields.id,
      items: fields.count.meta({ description: 'The bills that are listed so far.' }),
      nextCursor: z.string().nullable().meta({ description: 'Null: the preview is complete.' }),
    }),
  ),
  async run({ store }, body, { operator }) {
    const { chosenBy, begun, after } =
      'cursor' in body
        ? await readStepCursor(store, body.cursor, operator.name)
        : { chosenBy: body.chosenBy, begun: null, after: null };
    const page = { after, limit: body.limit ?? STEP_BILLS_MAX };
    const { items, next } = await readPageToVerify(store, await billsOf(store, chosenBy), page);
    const before =
      begun ?? (await beginPreview(store, { kind: 'VERIFY', chosenBy, createdBy: operator.name }));
    const preview = await addToPreview(store, before, items);
    if (next === null) await endPreview(store, preview);
    return { ...preview, nextCursor: next && `${preview.id}/${preview.items}/${billCursor(next)}` };
  },
});

const startVerification = command('POST /bulk-verifications/{id}/start', {
  id: 'startBulkVerification',
  summary:
    'Verify the bills of a preview in the background, with one reason for all; matching bills need none',
  role: 'clerk',
  duties: ['platform'],
  status: 202,
  takesLong: true,
  body: reasonBody.extend({
    largeExcess: confirms(
      ['LARGE_EXCESS'],
      z.literal('EXTRA_RENT').optional(),
      'If the preview has no `largeExcess`: rents that exceed ours by at least half include no other months. For the other answer, make a new preview.',
    ),
    acceptedWarnings: acceptedOwnerWarnings,
  }),
  ...starting('VERIFY'),
});

const stopVerification = command('POST /bulk-verifications/{id}/stop', {
  id: 'stopBulkVerification',
  summary: 'Stop a bulk verification; bills that are verified stay verified',
  role: 'clerk',
  ...steering('VERIFY', stopTask),
});

const resumeVerification = command('POST /bulk-verifications/{id}/resume', {
  id: 'resumeBulkVerification',
  summary: 'Resume a bulk verification where it stopped',
  role: 'clerk',
  ...steering('VERIFY', resumeBulkAction),
});

const previewRetry = command('POST /bulk-retries', {
  id: 'previewBulkRetry',
  summary: 'Preview the retry of failed work, selected by push, partner, station or reason',
  role: 'operator',
  publicIn: 'control-plane',
  status: 201,
  body: filterBodySchema(FAILED_WORK_FILTERS),
  answer: bulkAction,
  async run({ store }, chosenBy, { operator, language }) {
    const { stationId, ...given } = toFilterValues(FAILED_WORK_FILTERS, chosenBy);
    const station = stationId === null ? null : await findStation(store, stationId);
    if (stationId !== null && station === null) throw noSuchStation(stationId);
    const work = findFailedWork(store, { ...given, station });
    const id = await createPreview(store, { kind: 'RETRY', chosenBy, createdBy: operator.name }, work);
    return viewAction(store, id, language);
  },
});

const startRetry = command('POST /bulk-retries/{id}/start', {
  id: 'startBulkRetry',
  summary: 'Retry the items of a preview, with one reason for all',
  role: 'operator',
  publicIn: 'control-plane',
  status: 202,
  body: z.strictObject({ reason: reasonForAudit }),
  ...starting('RETRY'),
});

const stopRetry = command('POST /bulk-retries/{id}/stop', {
  id: 'stopBulkRetry',
  summary: 'Stop a bulk retry; tasks that were already retried continue',
  role: 'operator',
  publicIn: 'control-plane',
  ...steering('RETRY', stopTask),
});

const resumeRetry = command('POST /bulk-retries/{id}/resume', {
  id: 'resumeBulkRetry',
  summary: 'Resume a bulk retry where it stopped',
  role: 'operator',
  publicIn: 'control-plane',
  ...steering('RETRY', resumeBulkAction),
});

export const BULK_COMMAND_ROUTES = [
  previewVerification,
  previewInSteps,
  startVerification,
  stopVerification,
  resumeVerification,
  previewRetry,
  startRetry,
  stopRetry,
  resumeRetry,
] as const;

async function billsOf(db: Db, chosenBy: object) {
  const given = toFilterValues(VERIFICATION_CHOICES, chosenBy);
  if (given.stationSelection !== null) await requireStationList(db, given.stationSelection);
  return { ...billFilter(given), side: given.side ?? undefined };
}

/** The filters come from the stored preview, because they decide whether it may start without a reason (VER-1). */
async function readStepCursor(db: Db, cursor: string, user: string) {
  const [, id = '', items = '', ofBills = ''] = /^(\d+)\/(\d{1,6})\/(.+)$/.exec(cursor) ?? [];
  if (!isId(id)) throw malformed('cursor', AS_RETURNED);
  const { after } = billPage({ cursor: ofBills, limit: STEP_BILLS_MAX });
  const chosenBy = await findChoice(db, id, 'VERIFY', user);
  if (chosenBy === null) throw cannotContinue();
  return { chosenBy, begun: { id, items: Number(items) }, after };
}

function starting(kind: BulkActionKind) {
  return {
    ...ON_ACTION,
    async run(
      { store }: Engine,
      { reason = null, ...answers }: PreviewAnswers & { reason?: string | null | undefined },
      { path, operator, language }: Call<'/{id}'>,
    ) {
      await startBulkAction(store, { actionId: path.id, kind, actor: operator.name, reason, ...answers });
      return viewAction(store, path.id, language);
    },
  };
}

/** Stops or resumes the task of a bulk action, like any other task. */
function steering(kind: BulkActionKind, change: typeof stopTask) {
  return {
    ...ON_ACTION,
    async run(engine: Engine, _body: unknown, { path, operator, language, response }: Call<'/{id}'>) {
      if ((await findBulkAction(engine.store, path.id))?.kind !== kind) throw noSuchAction(path.id);
      const outcome = await change(engine, { taskCode: bulkActionTaskCode(path.id), actor: operator.name });
      // The action exists, so it is its task that was not found.
      if (outcome.kind === 'not-found')
        throw new RefusedError('conflict', 'NOT_STARTED', {
          en: 'This bulk action was not started yet.',
          zh: '此批量操作尚未启动。',
        });
      if (outcome.kind === 'refused') throw new RefusedError('conflict', 'TASK_STATE', outcome.reason);
      // A worker is running the task, and will stop at its next step.
      if (outcome.kind === 'requested') response.status(202);
      return viewAction(engine.store, path.id, language);
    },
  };
}

/** A request body whose members are the filters of a list. At least one must be given. */
function filterBodySchema<Spec extends Filters>(spec: Spec) {
  const members = Object.entries(spec).map(([name, schema]) => [name, schema.optional()]);
  return z
    .strictObject(Object.fromEntries(members) as { [Name in keyof Spec]: z.ZodOptional<Spec[Name]> })
    .refine(
      (given) => Object.values(given).some((value) => value !== undefined),
      message({ en: 'must have at least one filter', zh: '至少需要一个筛选条件' }),
    );
}

/** Sets filters that were not given to null, as lists do. */
function toFilterValues<Spec extends Filters>(spec: Spec, filters: object): FilterValues<Spec> {
  const value = filters as Record<string, unknown>;
  return Object.fromEntries(
    Object.keys(spec).map((name) => [name, value[name] ?? null]),
  ) as FilterValues<Spec>;
}
