/** Choices in a preview that the server does not have yet. They outlive a new check and a reload of the tab (IMP-35). */
import { useSyncExternalStore } from 'react';
import type { Import } from '../api/client.ts';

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

/** Removes the answers that a check has. An answer that was given meanwhile stays. */
export function forgetSentAnswers(importId: string, sent: Drafts): void {
  const left = Object.entries(readDrafts('answers', importId)).filter(
    ([code, answer]) => sent[code] !== answer,
  );
  changeDrafts('answers', importId, null);
  if (left.length > 0) changeDrafts('answers', importId, Object.fromEntries(left));
}

export function useDrafts(topic: Topic, importId: string): Drafts {
  return JSON.parse(
    useSyncExternalStore(subscribe, () => sessionStorage.getItem(keyOf(topic, importId)) ?? '{}'),
  );
}

/** The drafted answers of each file. An import that was started has only the answers of its preview. */
export function useUnsentAnswers(files: readonly Import[]): Drafts[] {
  const textOf = ({ id, startedBy }: Import) =>
    (startedBy === null && sessionStorage.getItem(keyOf('answers', id))) || '{}';
  return JSON.parse(useSyncExternalStore(subscribe, () => `[${files.map(textOf).join()}]`));
}

/** A preview must not be confirmed while it lacks answers that the page shows. */
export function useHasUnsentAnswers(importIds: readonly string[]): boolean {
  return useSyncExternalStore(subscribe, () =>
    importIds.some((id) => sessionStorage.getItem(keyOf('answers', id)) !== null),
  );
}
