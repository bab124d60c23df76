/** Stop an import, let it go on, and undo it. */

import { KINDS } from '../../actions/imports/kinds.ts';
import { requestUndo } from '../../actions/imports/request-undo.ts';
import { runTaskOf } from '../../domain/imports/import-state.ts';
import type { Text } from '../../domain/text.ts';
import type { Engine } from '../../engine/engine.ts';
import { resumeTask, stopTask } from '../../engine/steer-task.ts';
import { RefusedError } from '../../errors/errors.ts';
import { checkRole } from '../access/require-role.ts';
import { type Call, command } from '../route.ts';
import { fileImport, getImport, type ImportView, importView } from './import-view.ts';
import { BY_KIND } from './imports.ts';

const undo = command('POST /imports/{id}/undo', {
  ...BY_KIND,
  id: 'undoImport',
  summary:
    'Preview the undo of an import; the response is a new import, which changes nothing until it is started with a reason',
  publicIn: 'other',
  status: 202,
  answer: fileImport,
  async run({ store }, _body, call) {
    const one = await getImport(store, call.path.id);
    checkRole(call.request, KINDS[one.kind].role);
    return importView(store, await getImport(store, await requestUndo(store, one, call.operator)), call);
  },
});

const stop = command('POST /imports/{id}/stop', {
  ...BY_KIND,
  id: 'stopImport',
  summary: 'Stop a running import after its current step; written rows stay',
  publicIn: 'other',
  status: 202,
  answer: fileImport,
  run: (engine, _body, call) =>
    steer(engine, call, stopTask, { en: 'The import is not running.', zh: '此导入不在进行中。' }),
});

const resume = command('POST /imports/{id}/resume', {
  ...BY_KIND,
  id: 'resumeImport',
  summary: 'Resume a stopped import',
  publicIn: 'other',
  status: 202,
  answer: fileImport,
  run: (engine, _body, call) =>
    steer(engine, call, resumeTask, {
      en: 'The import is not stopped, or its task was cancelled.',
      zh: '此导入未停止，或其任务已被撤销。',
    }),
});

async function steer(
  engine: Engine,
  call: Call<'/imports/{id}'>,
  change: typeof stopTask,
  refusal: Text,
): Promise<ImportView> {
  const { store } = engine;
  const { id, kind, endTime } = await getImport(store, call.path.id);
  checkRole(call.request, KINDS[kind].role);
  const outcome =
    endTime === null
      ? await change(engine, { taskCode: runTaskOf(id, kind).taskCode, actor: call.operator.name })
      : null;
  if (outcome?.kind !== 'done' && outcome?.kind !== 'requested')
    throw new RefusedError('conflict', 'TASK_STATE', refusal);
  return importView(store, await getImport(store, id), call);
}

export const UNDO_ROUTES = [stop, resume, undo] as const;
