/** Lets the server answer long work late, so that no proxy ends its request. Pages get the answer as if it had come at once (CON-67). */
import { skipToken, useQuery } from '@tanstack/react-query';
import { type LateAnswer, RESPOND_ASYNC } from '../../../src/domain/no-answer.ts';
import { pauseInPoll } from './poll.ts';
import { queryClient } from './query-client.ts';

const LONGEST_PAUSE_MS = 300;
/** A pod that restarts, or a network that stumbles, must not lose the answer. */
const FAILURES_MAX = 12;
const PROGRESS_KEY = ['progress of late answers'];

/** By the path of the request. */
type Shares = Readonly<Record<string, number | null>>;

export const fetchPatiently: typeof fetch = async (input, init) => {
  const request = new Request(input, init);
  request.headers.set('Prefer', RESPOND_ASYNC);
  const response = await fetch(request);
  if (response.headers.get('Preference-Applied') !== RESPOND_ASYNC) return response;
  let late: LateAnswer = await response.clone().json();
  // An inspection is answered early with itself, and its page shows its progress.
  if (late.ended === undefined) return response;
  const { pathname } = new URL(request.url);
  const show = (share: number | null) =>
    queryClient.setQueryData<Shares>(PROGRESS_KEY, (before) => ({ ...before, [pathname]: share }));
  try {
    for (let round = 0, failures = 0; late.ended === null; round++) {
      if (failures === FAILURES_MAX) return new Response(null, { status: 504 });
      show(late.progress);
      await pauseInPoll(round, LONGEST_PAUSE_MS);
      request.signal.throwIfAborted();
      const asked = await fetch(`/admin/api/v1/late-answers/${late.id}`).catch(() => null);
      failures = asked?.ok ? 0 : failures + 1;
      if (asked?.ok) late = await asked.json();
    }
  } finally {
    show(null);
  }
  const headers = { 'Content-Type': 'application/json' };
  return new Response(JSON.stringify(late.ended.body), { status: late.ended.status, headers });
};

/** How far the slowest request with this end of its path has come, from 0 to 1. Null if none says so. */
export function useProgress(pathEnd: string): number | null {
  const { data = {} } = useQuery<Shares>({ queryKey: PROGRESS_KEY, queryFn: skipToken });
  const shares = Object.entries(data).flatMap(([path, share]) =>
    path.endsWith(pathEnd) ? (share ?? []) : [],
  );
  return shares.length === 0 ? null : Math.min(...shares);
}
