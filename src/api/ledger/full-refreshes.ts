/** A full refresh recalculates the payable amounts of a partner. */

import { z } from 'zod';
import { startFullRefresh } from '../../actions/ledger/request-full-refresh.ts';
import { findTaskByCode } from '../../store/tasks/tasks.ts';
import * as fields from '../body-fields.ts';
import { month, namedSchema, text } from '../fields.ts';
import { reasonForAudit } from '../reason-body.ts';
import { noSuchTask } from '../refusals.ts';
import { command } from '../route.ts';
import { taskFields, taskView } from '../tasks/task-view.ts';

/** The request replaces older ones of the partner that still wait (ACC-14, DIF-14). */
export const fullRefreshRoute = command('POST /full-refreshes', {
  id: 'requestFullRefresh',
  summary: 'Refresh the accounts of a partner for all months',
  role: 'operator',
  publicIn: 'control-plane',
  status: 202,
  body: z.strictObject({
    partnerOrgId: fields.id,
    /** Default: all months. If a replaced request had a later cut-off month, that month is used. */
    cutOffMonth: fields.billMonth.optional(),
    reason: reasonForAudit.optional(),
  }),
  // The new task. `replaced`: the codes of the tasks that were cancelled for it.
  answer: namedSchema(
    'FullRefresh',
    z.strictObject({ ...taskFields, cutOffMonth: month, replaced: z.array(text) }),
  ),
  async run({ store }, { partnerOrgId, cutOffMonth = null, reason = null }, { operator, language }) {
    const requested = { partnerOrgId, cutOffMonth, actor: operator.name, reason };
    const { taskCode, ...refresh } = await startFullRefresh(store, requested);
    const task = await findTaskByCode(store, taskCode);
    if (task === null) throw noSuchTask(taskCode);
    return { ...taskView(task, language), ...refresh };
  },
});
