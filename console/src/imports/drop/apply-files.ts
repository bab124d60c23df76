/**
 * Applies dropped files one after the other. Each is checked again when the earlier ones are done, and is started only
 * if its preview is still the one that the person has confirmed (IMP-22).
 */
import { turnOf } from '../../../../src/domain/imports/recognition.ts';
import {
  checkImport,
  type Import,
  showImport,
  showImportOptions,
  showPush,
  startImport,
} from '../../api/client.ts';
import { optionalReason } from '../../api/optional-reason.ts';
import { pauseInPoll } from '../../api/poll.ts';
import { queryClient } from '../../api/query-client.ts';
import { hasWork, isAsSeen, isReady, isWorking } from '../preview.ts';
import { changeDrop, changeFile, choose, readDrop } from './dropped-files.ts';

const LONGEST_PAUSE_MS = 2_000;

export interface SeenFile {
  readonly key: string;
  readonly seen: Import;
  /** Empty if the import needs none. */
  readonly reason: string;
}

/** @param files in the order of `turnOf`; those that are not ready are only checked again */
export async function applyFiles(files: readonly SeenFile[]): Promise<void> {
  const pushes: Import[] = [];
  /** Files of later kinds must not overtake one that has stopped. A file that could not be imported anyway stops none. */
  let lastTurn = Infinity;
  changeDrop({ run: { done: 0, total: files.length } });
  for (const [done, { key, seen, reason }] of files.entries()) {
    if (isStopping()) break;
    changeDrop({ run: { done, total: files.length } });
    changeFile(key, { note: undefined, error: undefined });
    const turn = turnOf(seen.kind);
    const path = { id: seen.id };
    try {
      await waitForPushes(pushes, seen);
      // Another person may have withdrawn the file since, and a new check would take that back.
      if ((await waitForImport(seen.id)).declinedBy !== null) continue;
      await checkImport({ path, body: {}, throwOnError: true });
      const now = await waitForImport(seen.id);
      if (isStopping() || (now.state === 'CHECKED' && !hasWork(now) && now.rows.REFUSED === 0)) continue;
      if (!isAsSeen(now, seen)) {
        changeFile(key, { note: 'changed' });
        if (isReady(seen) || isReady(now)) lastTurn = Math.min(lastTurn, turn);
      } else if (isReady(now) && turn > lastTurn) changeFile(key, { note: 'heldBack' });
      else if (isReady(now)) {
        await startImport({
          path,
          body: { checkNo: now.checkNo, ...optionalReason(reason) },
          throwOnError: true,
        });
        const ended = await waitForImport(seen.id);
        if (ended.state !== 'DONE') lastTurn = Math.min(lastTurn, turn);
        // If a row has ended otherwise than in the preview, the preview's failures may not be the booked ones.
        else if (ended.rows.CREATED === now.rows.CREATED) changeFile(key, { failures: now.failures });
        if (ended.pushId !== null) pushes.push(ended);
      }
    } catch (error) {
      changeFile(key, { error });
      if (isReady(seen)) lastTurn = Math.min(lastTurn, turn);
    }
  }
  // New stations may tell whose bills a file has.
  for (const { key, found, choice, importId, isSettled } of readDrop().files)
    if (found?.lacks === 'partner' && importId === undefined && !isSettled) choose(key, { ...choice });
  queryClient.removeQueries({ type: 'inactive' });
  await queryClient.invalidateQueries();
  changeDrop({ run: null });
}

/** An import that was started goes on. */
export const stopApplying = () => changeDrop({ run: { ...readDrop().run!, isStopping: true } });

const isStopping = () => readDrop().run?.isStopping === true;

async function poll<Value>(read: () => Promise<Value>, isOver: (value: Value) => boolean): Promise<Value> {
  for (let round = 0; ; await pauseInPoll(round++, LONGEST_PAUSE_MS)) {
    const value = await read();
    if (isOver(value) || isStopping()) return value;
  }
}

function waitForImport(id: string): Promise<Import> {
  const read = async () => {
    const { data } = await showImport({ path: { id }, throwOnError: true });
    queryClient.setQueryData(showImportOptions({ path: { id } }).queryKey, data);
    return data;
  };
  return poll(read, (one) => !isWorking(one));
}

/** A partner's bills are written after their import has ended. Only the bills of another partner do not depend on them. */
async function waitForPushes(pushes: Import[], { kind, partnerOrgId }: Import): Promise<void> {
  for (const push of pushes.filter((one) => kind !== 'bills' || one.partnerOrgId === partnerOrgId)) {
    await poll(
      () => showPush({ path: { pushId: push.pushId! }, throwOnError: true }),
      ({ data }) => data.state !== 'IN_PROGRESS',
    );
    pushes.splice(pushes.indexOf(push), 1);
  }
}
