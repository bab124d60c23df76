/** Searches while a person types. */
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import { useDeferredValue, useEffect, useState } from 'react';
import { type Found, search } from '../api/client.ts';

export const SEARCH_LENGTH_MIN = 1;
const DEBOUNCE_MS = 200;

export function useFound(typed: string): { searchText: string; query: UseQueryResult<Found> } {
  const searchText = useDebounced(useDeferredValue(typed.trim()));
  const query = useQuery({
    queryKey: ['search', searchText],
    queryFn: async ({ signal }) =>
      (await search({ body: { text: searchText }, signal, throwOnError: true })).data,
    enabled: searchText.length >= SEARCH_LENGTH_MIN,
    // Results are not kept after their search.
    gcTime: 0,
  });
  return { searchText, query };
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
