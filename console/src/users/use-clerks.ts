import { useInfiniteQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { listUsersInfiniteOptions, type User } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';

/** The users who are not disabled. Reads the list of users page by page, to its end. */
export function useActiveUsers(): User[] {
  const { data, hasNextPage, fetchNextPage } = useInfiniteQuery({
    ...listUsersInfiniteOptions({ query: { limit: 200 } }),
    ...PAGED,
    staleTime: 60_000,
  });
  useEffect(() => {
    if (data !== undefined && hasNextPage) void fetchNextPage();
  }, [data, hasNextPage, fetchNextPage]);
  const users = data?.pages.flatMap(({ items }) => items) ?? [];
  return users.filter((user) => user.disabledTime === null);
}

export function useClerks(): string[] {
  return useActiveUsers()
    .filter((user) => user.roles.includes('clerk'))
    .map(({ name }) => name);
}
