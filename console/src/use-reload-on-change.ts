/** Reloads the lists of a page while work changes them: after each step of the work, and once more at its end. */
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';

/** @param workState changes whenever the lists may have changed; null while it is not loaded yet */
export function useReloadOnChange(workState: string | null): void {
  const queries = useQueryClient();
  const previous = useRef(workState);
  useEffect(() => {
    if (previous.current !== null && previous.current !== workState) void queries.invalidateQueries();
    previous.current = workState;
  }, [workState, queries]);
}
