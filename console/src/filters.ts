/** Keeps the filters of a list in the page's address, so that users can share the address and return to it. */
import { useCallback } from 'react';
import { useSearchParams } from 'react-router';

/** A filter that is not set is undefined. */
export type FilterValues<Name extends string> = Readonly<Partial<Record<Name, string>>>;

/** Returns the filters that are set, and a function that changes them. Null or '' removes a filter. */
export function useFilters<Name extends string>(
  names: readonly Name[],
): [FilterValues<Name>, (changed: Partial<Record<Name, string | null>>) => void] {
  const [parameters, setParameters] = useSearchParams();
  const change = useCallback(
    (changed: Partial<Record<Name, string | null>>) =>
      setParameters(
        () => {
          // The router passes the parameters that were last drawn, which lack a change made just before.
          const next = new URLSearchParams(location.search);
          for (const [name, value] of Object.entries(changed) as [string, string | null][]) {
            if (value === null || value === '') next.delete(name);
            else next.set(name, value);
          }
          return next;
        },
        { replace: true },
      ),
    [setParameters],
  );
  return [readFilters(names, parameters), change];
}

/** @param parameters by default those of the address, which a busy browser draws only later */
export function readFilters<Name extends string>(
  names: readonly Name[],
  parameters = new URLSearchParams(location.search),
): FilterValues<Name> {
  return Object.fromEntries(names.map((name) => [name, parameters.get(name)]).filter(([, value]) => value));
}

/** For a field whose filter has the same name on every page. */
export function useFilter(name: 'projectCompanyId' | 'stationSelection') {
  const [values, change] = useFilters([name]);
  return [values[name], (value: string | null) => change({ [name]: value })] as const;
}
