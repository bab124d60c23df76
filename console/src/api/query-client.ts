/** Caches the API's answers and retries failed queries. If nobody is signed in, it opens the sign-in page. */
import { MutationCache, onlineManager, QueryCache, QueryClient } from '@tanstack/react-query';
import { restartPolls } from './poll.ts';
import { RefusedError } from './refused-error.ts';

const RETRIES_MAX = 3;
const SIGN_OUT_MS = 5_000;

/** The dialogs that pause the automatic refresh; see `usePausedRefresh`. */
export const openDialogs = new Set<symbol>();

export const queryClient = new QueryClient({
  queryCache: new QueryCache({ onError: signInIfNeeded }),
  mutationCache: new MutationCache({ onError: signInIfNeeded, onSuccess: restartPolls }),
  defaultOptions: {
    queries: {
      staleTime: 15_000,
      refetchOnReconnect: () => openDialogs.size === 0,
      // Retry after an outage. Do not retry a refused request (4xx): it would be refused again.
      // Retries are paused while a dialog is open, so the dialog shows the error at once.
      retry: (count, error) =>
        openDialogs.size === 0 &&
        !(error instanceof RefusedError && error.status < 500) &&
        count < RETRIES_MAX,
    },
  },
});

/** All queries of a page fail with 401 at the same time, but the sign-in page must be opened only once. */
let isLeaving = false;
// After the Back button, the browser may show this page from its memory. It must then be able to redirect again.
addEventListener('pagehide', () => {
  isLeaving = false;
});

/** Before a sign-out. A poll would be refused, and would send the next person to this page after the sign-in. */
export function stopQueries(): void {
  onlineManager.setOnline(false);
  void queryClient.cancelQueries();
  // The person may stay when the browser warns about unfinished work.
  setTimeout(() => onlineManager.setOnline(true), SIGN_OUT_MS);
}

function signInIfNeeded(error: unknown): void {
  if (!(error instanceof RefusedError) || error.status !== 401 || isLeaving) return;
  isLeaving = true;
  const here = location.pathname + location.search;
  location.assign(`/admin/login?next=${encodeURIComponent(here)}`);
}
