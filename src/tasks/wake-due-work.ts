/** Wakes workers after a pause has ended, so that due work need not wait for the next scan (ENG-7). */
import { listWakeCandidates, type WakeCandidate } from '../store/tasks/slots.ts';
import type { Engine } from './engine.ts';

export async function wakeDueWork(engine: Engine, matches: (slot: WakeCandidate) => boolean): Promise<void> {
  const woken = new Set<string>();
  for (const slot of await listWakeCandidates(engine.store)) {
    const key = `${slot.stage}/${slot.partnerOrgId}`;
    if (!matches(slot) || woken.has(key)) continue;
    woken.add(key);
    engine.wake.wakeStage(slot.stage, slot.partnerOrgId);
  }
}
