/**
 * Starts the import of a file of station mappings that was uploaded and checked before. A background task then saves
 * the rows, even if the browser is closed.
 */
import { routeOf } from '../../queues/route.ts';
import { NO_PARTNER, NO_PUSH } from '../domain/ids.ts';
import { mappingImportTaskCode } from '../domain/mapping-import.ts';
import { RefusedError } from '../errors.ts';
import { lockImport, startImport } from '../store/partners/mapping-imports.ts';
import { recordOperation } from '../store/people/operation-audit.ts';
import { setSlotCount } from '../store/tasks/slots.ts';
import type { Store } from '../store/transaction.ts';
import { acceptTasks } from '../tasks/accept-tasks.ts';

/**
 * If the same request arrives twice, the import is started only once.
 * @throws RefusedError
 */
export async function startMappingImport(
  store: Store,
  start: { readonly importId: string; readonly actor: string; readonly reason: string },
): Promise<void> {
  const { importId, actor, reason } = start;
  const { stage, taskType, attemptsMax, capDefault } = routeOf('mapping-import');
  await store.transaction('start mapping import', async (tx) => {
    const mappingImport = await lockImport(tx, importId);
    if (mappingImport === null) throw noSuchImport(importId);
    if (mappingImport.startedBy !== null) {
      if (mappingImport.startedBy === actor && mappingImport.reason === reason) return;
      throw startedAlready(mappingImport.startedBy);
    }
    await startImport(tx, importId, { startedBy: actor, reason });
    const taskCode = mappingImportTaskCode(importId);
    const task = { stage, taskType, taskCode, businessKey: taskCode, maxRetryCount: attemptsMax };
    // The task belongs to no partner, so that an import continues while its partner is paused.
    await acceptTasks(tx, [{ ...task, data: { importId }, partnerOrgId: NO_PARTNER, pushId: NO_PUSH }]);
    // A task runs only in a slot. The scheduler would also create the slots, but only after some seconds.
    await setSlotCount(tx, stage, NO_PARTNER, capDefault);
    await recordOperation(tx, {
      actor,
      action: 'STATION_MAPPING_IMPORT',
      target: mappingImport.partnerOrgId,
      before: null,
      reason,
      after: { importId },
    });
  });
}

export function noSuchImport(importId: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_IMPORT', {
    en: `There is no import ${importId.slice(0, 40)}.`,
    zh: `导入 ${importId.slice(0, 40)} 不存在。`,
  });
}

function startedAlready(startedBy: string): RefusedError {
  return new RefusedError('conflict', 'STARTED_ALREADY', {
    en: `${startedBy} has started this import already.`,
    zh: `${startedBy} 已启动此导入。`,
  });
}
