import { useInfiniteQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { listUsersInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';

/** The names of the clerks who can sign in. Reads the list of users page by page, to its end. */
export function useClerks(): string[] {
  const { data, hasNextPage, fetchNextPage } = useInfiniteQuery({
    ...listUsersInfiniteOptions({ query: { limit: 200 } }),
    ...PAGED,
    staleTime: 60_000,
  });
  useEffect(() => {
    if (data !== undefined && hasNextPage) void fetchNextPage();
  }, [data, hasNextPage, fetchNextPage]);
  const users = data?.pages.flatMap(({ items }) => items) ?? [];
  return users
    .filter((user) => user.roles.includes('clerk') && user.disabledTime === null)
    .map(({ name }) => name);
}
