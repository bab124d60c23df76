/** The request behind Today. It is repeated more often while its figures are about to change. */
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { showTodayOptions, type Today } from '../api/client.ts';
import { pollIf } from '../api/poll.ts';

const REFRESH_MS = 30_000;
const WHILE_RECOUNTING_REFRESH_MS = 4_000;
const WHILE_WORKING_REFRESH_MS = 2_000;

export function useToday(filters: { readonly month?: string } = {}) {
  return useQuery({
    ...showTodayOptions({ query: filters }),
    // The user comes back from a cure, and must not find its line again.
    refetchOnMount: 'always',
    placeholderData: keepPreviousData,
    refetchInterval: (polled) => {
      const { data } = polled.state;
      const isWorking = data?.isWorking || data?.uncountedMonths.length;
      const longestMs = isWorking ? WHILE_WORKING_REFRESH_MS : WHILE_RECOUNTING_REFRESH_MS;
      return pollIf(polled, data && isRecalculating(data), longestMs) || REFRESH_MS;
    },
  });
}

/** Whether the sums of bills may lack the latest changes (INB-7). */
export function isRecalculating({ isWorking, uncountedMonths, recountingMonths }: Today): boolean {
  return isWorking || uncountedMonths.length + recountingMonths.length > 0;
}

/** Changes when the steps do. Related requests are then repeated. */
export function versionOf({ steps, inbox, months }: Today): string {
  return JSON.stringify([steps, inbox.length, months.map(({ earned }) => earned)]);
}
