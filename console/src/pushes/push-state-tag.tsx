/** The state of a push, in a word or two. A push is stale if all its bills were older than the stored ones. */

import { StateTag, type Tone } from '../parts/state-tag.tsx';
import type { PushState } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';

const TONES: Readonly<Record<PushState, Tone>> = {
  IN_PROGRESS: 'neutral',
  COMPLETE: 'good',
  COMPLETE_WITH_EXCEPTIONS: 'warn',
};

interface ShownPush {
  readonly state: PushState;
  readonly isStale: boolean;
}

export function usePushStateText(): (push: ShownPush) => string {
  const { places, pushStates } = useTexts();
  return ({ state, isStale }) => (state === 'COMPLETE' && isStale ? places.STALE : pushStates[state]);
}

export function PushStateTag({ push }: { push: ShownPush }) {
  const word = usePushStateText();
  const { state, isStale } = push;
  return <StateTag tone={state === 'COMPLETE' && isStale ? 'neutral' : TONES[state]}>{word(push)}</StateTag>;
}
