/**
 * Notices a return to a former primary (HLD-9). That server still names itself in the last heartbeat, so nothing in it
 * shows a change. But it lacks the gap that the failover has opened, and which the processes remember.
 */
import { instantOrNull } from '../instant.ts';
import type { Failover, SeenGap } from '../transaction.ts';

/**
 * Remembers the stored gap, unless it is older than the remembered one of another server.
 * @returns the remembered gap if this server lacks it
 */
export function findLostGap(
  { memory }: Failover,
  stored: { readonly server: string; readonly storedSince: string | null },
): SeenGap | null {
  const { server } = stored;
  const missingSince = instantOrNull(stored.storedSince);
  const seen = memory.gap;
  if (seen !== null && (missingSince === null || missingSince < seen.missingSince))
    return seen.server === server ? null : seen;
  if (missingSince !== null) memory.gap = { server, missingSince };
  return null;
}
