/** The end dates in a file of stations that has no rents. The answer to import only the stations leaves them unread (CHG-6). */
import type { Text } from '../../../../domain/text.ts';
import { HeadingMatcher } from '../../../../files/headings.ts';
import { type LeaseLayout, PLAN_COLUMNS } from '../../../rent-plans/import/lease-table.ts';

export const END_COLUMNS = { lastDay: PLAN_COLUMNS.lastDay, endedOn: PLAN_COLUMNS.endedOn };

export function warningsOfEnds({ columns, leaseColumns }: LeaseLayout): Text[] {
  if (leaseColumns !== undefined) return [];
  const matcher = new HeadingMatcher(END_COLUMNS, {});
  const isEnd = (heading: string) =>
    matcher.findKnown(heading) === 'endedOn' || matcher.findSpare('endedOn', [heading]) === 0;
  return columns
    .filter(({ name, heading, samples }) => name === null && samples.length > 0 && isEnd(heading))
    .map(({ heading }) => ({
      en: `The column “${heading}” is not read, so no lease is ended. Import the file with its rent plans, or end these plans.`,
      zh: `“${heading}”列未被读取，不会终止任何租约。请将此文件读作租金计划，或直接修改租金计划。`,
    }));
}
