/**
 * Pauses the page's automatic refresh while a dialog is open (INB-9). New data could remove the row or step that owns
 * the dialog, and the user's input with it. A query that the dialog itself polls sets `refetchIntervalInBackground`.
 */
import { focusManager, type Query } from '@tanstack/react-query';
import { useLayoutEffect } from 'react';
import { openDialogs, queryClient } from './query-client.ts';

export function usePausedRefresh(isOpen: boolean): void {
  useLayoutEffect(() => {
    if (!isOpen) return;
    const dialog = Symbol();
    openDialogs.add(dialog);
    // Queries do not poll without the focus, and stale queries are reloaded when it returns.
    focusManager.setFocused(false);
    void queryClient.cancelQueries({ fetchStatus: 'fetching', predicate: isPolling });
    return () => {
      openDialogs.delete(dialog);
      if (openDialogs.size === 0) focusManager.setFocused(undefined);
    };
  }, [isOpen]);
}

/** A page's first request, and the reload after the user's own change, must finish: the dialog needs their data. */
function isPolling({ state, observers }: Query): boolean {
  return (
    !state.isInvalidated &&
    observers.some((observer) => {
      const { refetchInterval, refetchIntervalInBackground } = observer.options;
      return (
        refetchInterval && !refetchIntervalInBackground && observer.getCurrentResult().isFetchedAfterMount
      );
    })
  );
}
