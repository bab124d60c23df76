/** Whether a worker removes old data now, and the pause of this job (RET-1). */

import { z } from 'zod';
import { changeRetentionPause } from '../../actions/retention/pause-retention.ts';
import { RETENTION_JOB } from '../../domain/retention/retention.ts';
import { instantOrNull } from '../../store/instant.ts';
import { findJobState } from '../../store/tasks/job-control.ts';
import { findLeader } from '../../store/tasks/leaders.ts';
import { instant, namedSchema, pause, text } from '../fields.ts';
import { authorOf, reasonBody } from '../reason-body.ts';
import { command, show } from '../route.ts';

const retention = namedSchema(
  'Retention',
  z.strictObject({
    paused: z.boolean(),
    /** Who last paused or resumed the removal. Null: nobody has. */
    updatedBy: text.nullable(),
    updateTime: instant.nullable(),
    pause: pause.nullable(),
    /** The process that removes old data now. Null: none does. */
    runningAt: text.nullable(),
  }),
);
const pausedRetention = namedSchema('PausedRetention', z.strictObject({ paused: z.boolean() }));

const showRetention = show('GET /retention', {
  id: 'showRetention',
  summary: 'Show whether the removal of old data is running',
  publicIn: 'control-plane',
  answer: retention,
  async read({ store }) {
    // A job that was never paused or resumed has no stored state.
    const {
      updatedBy = null,
      updateTime = null,
      pause = null,
    } = (await findJobState(store, RETENTION_JOB)) ?? {};
    const runningAt = await findLeader(store, RETENTION_JOB);
    return { paused: pause !== null, updatedBy, updateTime: instantOrNull(updateTime), pause, runningAt };
  },
});

const pauseRetention = command('POST /retention/pause', {
  id: 'pauseRetention',
  summary: 'Pause the removal of old data',
  role: 'operator',
  publicIn: 'control-plane',
  needsReason: true,
  body: reasonBody,
  answer: pausedRetention,
  async run({ store }, { reason }, call) {
    await changeRetentionPause(store, { paused: true, ...authorOf(call, reason) });
    return { paused: true };
  },
});

const resumeRetention = command('POST /retention/resume', {
  id: 'resumeRetention',
  summary: 'Resume the removal of old data',
  role: 'operator',
  publicIn: 'control-plane',
  body: reasonBody,
  answer: pausedRetention,
  async run({ store }, { reason }, call) {
    await changeRetentionPause(store, { paused: false, ...authorOf(call, reason) });
    return { paused: false };
  },
});

export const RETENTION_ROUTES = [showRetention, pauseRetention, resumeRetention] as const;
