import { z } from 'zod';
import { LINKED_LISTS } from '../../domain/overview/today.ts';
import { namedSchema } from '../fields.ts';

export const listLink = namedSchema(
  'ListLink',
  z.strictObject({ list: z.enum(LINKED_LISTS), filter: z.record(z.string(), z.string()) }).meta({
    description: 'The list behind a number: its path under /admin/api/v1 and its query parameters.',
    examples: [{ list: 'partner-bills', filter: { billYearMonth: '2026-10', part: 'NOT_VERIFIED' } }],
  }),
);
