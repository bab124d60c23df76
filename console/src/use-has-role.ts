/** Which roles the signed-in user has. Pages use this only to hide buttons; the server checks each request. */
import { useQuery } from '@tanstack/react-query';
import { showMeOptions, type UserRole } from './api/client.ts';

export function useMe() {
  return useQuery({ ...showMeOptions(), staleTime: 60_000 }).data;
}

/** One of the roles is enough. Returns false until the user's roles are loaded. */
export function useHasRole(...roles: readonly UserRole[]): boolean {
  return useMe()?.roles.some((role) => roles.includes(role)) ?? false;
}

/** Keys, callbacks, limits and internal ids are shown only to these people. */
export function useRunsSystem(): boolean {
  return useHasRole('operator', 'admin');
}

/** Such a person only carries files to and from the bank (USR-21). */
export function useIsOnlyCashier(): boolean {
  const roles = useMe()?.roles ?? [];
  return roles.includes('cashier') && !roles.includes('clerk');
}
