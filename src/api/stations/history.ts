/** The owners and project companies of one of our stations over time, and their changes (HIS-1, HIS-2). */

import { z } from 'zod';
import { previewHistory, saveHistory } from '../../actions/stations/change-history.ts';
import { payeesToHold } from '../../actions/stations/money-of-owners.ts';
import type { HistoryPlan, HistoryRequest } from '../../actions/stations/plan-history.ts';
import {
  HISTORY_ACTIONS,
  HISTORY_SUBJECTS,
  MONTH_STATES,
  type PeriodEdit,
} from '../../domain/stations/edit-periods.ts';
import { HOUSEHOLD_NAME_LENGTH_MAX } from '../../domain/stations/station.ts';
import { listHistories } from '../../store/stations/history.ts';
import { listCompanyNames } from '../../store/stations/station-lists.ts';
import { checkRole } from '../access/require-role.ts';
import * as fields from '../body-fields.ts';
import { id, money, month, namedSchema, text } from '../fields.ts';
import { reasonForAudit } from '../reason-body.ts';
import { type Answer, command, show } from '../route.ts';
import { message } from '../schema-texts.ts';
import { plainId } from './fields.ts';
import { notFound } from './stations.ts';

const fromMonth = month.nullable().meta({ description: 'Null for the first period.' });

const showHistory = show('GET /own-stations/{id}/history', {
  id: 'showStationHistory',
  summary: 'Show the owners and project companies of one of our stations, oldest first',
  duties: ['platform'],
  ids: { id: notFound },
  answer: namedSchema(
    'StationHistory',
    z.strictObject({
      platformStationNo: text,
      owners: z.array(z.strictObject({ fromMonth, householdName: text.nullable() })),
      mappings: z.array(
        z.strictObject({
          partnerOrgId: id,
          partnerName: text,
          companies: z.array(z.strictObject({ fromMonth, projectCompanyId: id, projectCompanyName: text })),
        }),
      ),
    }),
  ),
  async read({ store }, { path }) {
    const [history] = (await listHistories(store, [path.id])).values();
    if (history === undefined) throw notFound(path.id);
    const { station, owners, mappings } = history;
    const names = await listCompanyNames(
      store,
      mappings.flatMap(({ companies }) => companies.map(({ value }) => value!)),
    );
    return {
      platformStationNo: station.stationNo,
      owners: owners.map(({ fromMonth, value }) => ({ fromMonth, householdName: value })),
      mappings: mappings.map(({ partnerOrgId, partnerName, projectCompanyName, companies }) => ({
        partnerOrgId,
        partnerName,
        companies: companies.map(({ fromMonth, value }) => ({
          fromMonth,
          projectCompanyId: value!,
          projectCompanyName: names.get(value!) ?? projectCompanyName,
        })),
      })),
    };
  },
});

const name = fields.visibleText(HOUSEHOLD_NAME_LENGTH_MAX);

const editFields = z.strictObject({
  subject: z.enum(HISTORY_SUBJECTS),
  action: z.enum(HISTORY_ACTIONS).meta({
    description:
      'NEW begins a period. CORRECT changes a period’s value or first month. TAKE_BACK removes a period.',
  }),
  period: fields.billMonth.nullable().optional().meta({
    description:
      'The first month of the period to correct or remove. Null: the first period. Omitted: the last period.',
  }),
  fromMonth: fields.billMonth
    .optional()
    .meta({ description: 'The first month of the new or corrected period.' }),
  householdName: name.optional(),
  formerName: name
    .optional()
    .meta({ description: 'With NEW: the name of the former owner, if lists show another.' }),
  projectCompanyId: plainId.optional(),
  partnerOrgId: plainId
    .optional()
    .meta({ description: 'With COMPANY: only this partner’s mapping. Default: all.' }),
});
type EditFields = z.output<typeof editFields>;
type Field = keyof EditFields;

const IS_REQUIRED = message({ en: 'is required for this action', zh: '此操作必须填写' });
const IS_UNUSED = message({ en: 'does not belong to this subject and action', zh: '不适用于此对象和操作' });

function checkFields(body: EditFields, context: z.RefinementCtx): void {
  const isOwner = body.subject === 'OWNER';
  const value: Field = isOwner ? 'householdName' : 'projectCompanyId';
  const forms: Record<EditFields['action'], Record<'required' | 'optional', Field[]>> = {
    NEW: { required: ['fromMonth', value], optional: isOwner ? ['formerName'] : [] },
    CORRECT: {
      required: body.fromMonth === undefined ? [value] : [],
      optional: ['period', 'fromMonth', value],
    },
    TAKE_BACK: { required: ['period'], optional: [] },
  };
  const { required, optional } = forms[body.action];
  const allowed = ['subject', 'action', ...required, ...optional, ...(isOwner ? [] : ['partnerOrgId'])];
  for (const field of Object.keys(editFields.shape) as Field[]) {
    if (required.includes(field) && body[field] == null)
      context.addIssue({ code: 'custom', path: [field], message: IS_REQUIRED });
    if (!allowed.includes(field) && body[field] !== undefined)
      context.addIssue({ code: 'custom', path: [field], message: IS_UNUSED });
  }
}

const payees = z.array(z.strictObject({ holder: text, lastFour: text }));

export const historyChange = namedSchema(
  'StationHistoryChange',
  z.strictObject({
    isChanged: z.boolean().meta({ description: 'False: the history already contains this change.' }),
    stoppedPayees: payees.meta({
      description:
        'Payee accounts that were entered for a former owner but are in the name of a later owner. They get the warning LATER_OWNER, and approved accounts are put on hold.',
    }),
    unclearPayees: payees.meta({
      description: 'Payees that belong to no owner after the change. They must be entered again.',
    }),
    months: z.array(
      z.strictObject({
        partnerOrgId: id,
        partnerName: text,
        billYearMonth: month,
        rent: money,
        state: z.enum(MONTH_STATES).meta({
          description:
            'Only UNPAID months move. The outstanding amount of a PARTLY_PAID month goes to a new owner, but keeps its company.',
        }),
        before: text
          .nullable()
          .meta({ description: 'The household or company that the month has had so far.' }),
        after: text
          .nullable()
          .meta({ description: 'The household or company of the month’s period after the change.' }),
      }),
    ),
  }),
);

const previewChange = command('POST /own-stations/{id}/history-previews', {
  id: 'previewStationHistory',
  summary: 'Show which months a change of owner or project company would move',
  role: 'operator',
  duties: ['platform'],
  ids: { id: notFound },
  body: editFields.superRefine(checkFields),
  answer: namedSchema(
    'StationHistoryPreview',
    z.strictObject({
      ...historyChange.shape,
      paidToOtherOwner: money.meta({
        description:
          'After a change of the owners: all rent that is paid, or being paid, to another owner. Otherwise 0.',
      }),
    }),
  ),
  async run({ store }, body, { path }) {
    const { plan, paidToOtherOwner } = await previewHistory(store, requestOf(path.id, body));
    return { ...historyChangeOf(plan), paidToOtherOwner };
  },
});

const changeHistory = command('POST /own-stations/{id}/history', {
  id: 'changeStationHistory',
  summary: 'Record, correct or undo a change of owner or project company',
  role: 'operator',
  duties: ['platform'],
  needsReason: true,
  ids: { id: notFound },
  body: editFields.extend({ reason: reasonForAudit }).superRefine(checkFields),
  answer: historyChange,
  async run({ store }, body, { path, operator, request }) {
    // These give months to an owner whose card is approved already, so they could undo an approved sale (USR-27).
    const movesSale =
      body.action === 'TAKE_BACK' || (body.action === 'CORRECT' && body.fromMonth !== undefined);
    if (body.subject === 'OWNER' && movesSale) checkRole(request, 'operator');
    const author = { actor: operator.name, reason: body.reason };
    return historyChangeOf(await saveHistory(store, requestOf(path.id, body), author));
  },
});

export const HISTORY_ROUTES = [showHistory, previewChange, changeHistory] as const;

/** `checkFields` has made sure that the body has the fields of its action. */
function requestOf(stationId: string, body: EditFields): HistoryRequest {
  const { subject, action, period, fromMonth, formerName: formerValue, partnerOrgId = null } = body;
  const edit = { action, period, fromMonth, value: body.householdName ?? body.projectCompanyId, formerValue };
  return { platformStationId: String(BigInt(stationId)), subject, partnerOrgId, edit: edit as PeriodEdit };
}

export function historyChangeOf(plan: HistoryPlan): Answer<typeof historyChange> {
  const { edits, months, unclearPayees } = plan;
  return {
    isChanged: edits.length > 0,
    stoppedPayees: payeesToHold(plan).map(({ holder, lastFour }) => ({ holder, lastFour })),
    unclearPayees: unclearPayees.map(({ holder, lastFour }) => ({ holder, lastFour })),
    months,
  };
}
