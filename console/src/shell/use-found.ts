/** Searches while a person types. */
import { useQuery } from '@tanstack/react-query';
import { useDeferredValue, useEffect, useState } from 'react';
import { type Found, search } from '../api/client.ts';

export const SEARCH_LENGTH_MIN = 1;
const DEBOUNCE_MS = 200;

/** `found` is never the answer to an earlier text, of which Enter would choose another household. */
export function useFound(typed: string): { found: Found | undefined; isFetching: boolean } {
  const searchText = useDebounced(useDeferredValue(typed.trim()));
  const query = useQuery({
    queryKey: ['search', searchText],
    queryFn: async ({ signal }) =>
      (await search({ body: { text: searchText }, signal, throwOnError: true })).data,
    enabled: searchText.length >= SEARCH_LENGTH_MIN,
    // Results are not kept after their search.
    gcTime: 0,
  });
  return { found: searchText === typed.trim() ? query.data : undefined, isFetching: query.isFetching };
}

/** Returns the value once it has not changed for `DEBOUNCE_MS`, so that not every key press starts a search. */
export function useDebounced(value: string): string {
  const [debounced, setDebounced] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(value), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return debounced;
}
