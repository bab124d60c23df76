/** The stages in their order, and their pauses (ENG-14). */

import { z } from 'zod';
import type { Engine } from '../../engine/engine.ts';
import { changeStagePause } from '../../engine/pause.ts';
import { instantOrNull } from '../../store/instant.ts';
import { listStageStates, type PauseChange } from '../../store/tasks/pauses.ts';
import { instant, listOf, namedSchema, pause, stageName, text } from '../fields.ts';
import { authorOf, reasonBody } from '../reason-body.ts';
import { ROUTED_STAGES, requireStage } from '../refusals.ts';
import { command, show } from '../route.ts';

const stageStates = listOf(
  'Stages',
  z.strictObject({
    stage: stageName,
    paused: z.boolean(),
    updatedBy: text.nullable(),
    updateTime: instant.nullable(),
    pause: pause.nullable(),
  }),
);

const listStages = show('GET /stages', {
  id: 'listStages',
  summary: 'List stages and whether they are paused',
  publicIn: 'control-plane',
  answer: stageStates,
  async read({ store }) {
    const states = new Map((await listStageStates(store)).map((state) => [state.stage, state]));
    const items = ROUTED_STAGES.map((stage) => {
      // A stage that was never paused or resumed has no stored state.
      const { updatedBy = null, updateTime = null, pause = null } = states.get(stage) ?? {};
      return { stage, paused: pause !== null, updatedBy, updateTime: instantOrNull(updateTime), pause };
    });
    return { items, nextCursor: null };
  },
});

const pausedStage = namedSchema('PausedStage', z.looseObject({ stage: stageName, paused: z.boolean() }));

const pauseStage = command('POST /stages/{name}/pause', {
  id: 'pauseStage',
  summary: 'Pause a stage',
  role: 'operator',
  publicIn: 'control-plane',
  needsReason: true,
  body: reasonBody,
  answer: pausedStage,
  run: (engine, { reason }, call) =>
    setPause(engine, call.path.name, { paused: true, ...authorOf(call, reason) }),
});

const resumeStage = command('POST /stages/{name}/resume', {
  id: 'resumeStage',
  summary: 'Resume a stage',
  role: 'operator',
  publicIn: 'control-plane',
  body: reasonBody,
  answer: pausedStage,
  run: (engine, { reason }, call) =>
    setPause(engine, call.path.name, { paused: false, ...authorOf(call, reason) }),
});

export const STAGE_ROUTES = [listStages, pauseStage, resumeStage] as const;

async function setPause(engine: Engine, name: string, change: PauseChange) {
  const stage = requireStage(name);
  await changeStagePause(engine, stage, change);
  return { stage, paused: change.paused };
}
