/** Choices in a preview that the server does not have yet. They outlive a new check and a reload of the tab (IMP-35). */
import { useSyncExternalStore } from 'react';

type Drafts = Readonly<Record<string, string>>;
type Topic = 'answers' | 'partners';

const listeners = new Set<() => void>();
const keyOf = (topic: Topic, importId: string) => `rooftally.${topic}.${importId}`;

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function readDrafts(topic: Topic, importId: string): Drafts {
  return JSON.parse(sessionStorage.getItem(keyOf(topic, importId)) ?? '{}');
}

/** @param changes null removes all */
export function changeDrafts(topic: Topic, importId: string, changes: Drafts | null): void {
  const key = keyOf(topic, importId);
  if (changes === null) sessionStorage.removeItem(key);
  else sessionStorage.setItem(key, JSON.stringify({ ...readDrafts(topic, importId), ...changes }));
  for (const listener of listeners) listener();
}

export function useDrafts(topic: Topic, importId: string): Drafts {
  return JSON.parse(
    useSyncExternalStore(subscribe, () => sessionStorage.getItem(keyOf(topic, importId)) ?? '{}'),
  );
}

/** A preview must not be confirmed while it lacks answers that the page shows. */
export function useHasUnsentAnswers(importIds: readonly string[]): boolean {
  return useSyncExternalStore(subscribe, () =>
    importIds.some((id) => sessionStorage.getItem(keyOf('answers', id)) !== null),
  );
}
