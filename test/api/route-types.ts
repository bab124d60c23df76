/** This file is only compiled: each `@ts-expect-error` fails the type check if its line has no error (ING-10). */
import { z } from 'zod';
import { filter } from '../../src/api/filters.ts';
import { type Answer, command, list, show } from '../../src/api/route.ts';
import type { DeclaredRoute } from '../../src/api/routes.ts';
import { show as showToPartner } from '../../src/partner-api/route.ts';
import type { PartnerBodyOf } from '../support/api/answer-types.ts';

const named = { id: 'test', summary: 'Test' };
const answer = z.strictObject({ amount: z.string(), side: z.enum(['PARTNER', 'PLATFORM']) });
const right = { amount: '1.00', side: 'PARTNER' } as const;
const read = { ...named, answer };

show('GET /a', { ...read, read: async () => right });
// @ts-expect-error a field is missing
show('GET /a', { ...read, read: async () => ({ amount: '1.00' }) });
// @ts-expect-error an amount is no number
show('GET /a', { ...read, read: async () => ({ ...right, amount: 1 }) });
// @ts-expect-error the path has no such part
show('GET /a/{id}', { ...read, read: async (_, { path }) => ({ ...right, amount: path.code }) });
// @ts-expect-error the route does not say that it needs the leases
show('GET /a', { ...read, read: async ({ leases }) => ({ ...right, amount: leases.prefix }) });

const change = { ...read, role: 'clerk', body: z.strictObject({ amount: z.string() }) } as const;

command('POST /a', { ...change, run: async (_, { amount }) => ({ ...right, amount }) });
// @ts-expect-error the code is not in the schema
command('POST /a', { ...change, run: async () => ({ ...right, side: 'OTHER' as const }) });
// @ts-expect-error a change needs a role
command('POST /a', { ...read, run: async () => right });

const file = { name: { en: 'a', zh: '甲' }, columns: [] };
const paged = { ...named, filters: { month: filter.month('') }, item: answer, pageName: 'A', file };
const page = <Item>(item: Item) => ({ items: [item], nextCursor: null });

list('GET /a', { ...paged, read: async () => page(right) });
// @ts-expect-error a filter may be null
list('GET /a', { ...paged, read: async (_, { month }) => page({ ...right, amount: month }) });
// @ts-expect-error the page lacks its further field
list('GET /a', { ...paged, extra: { total: z.int() }, read: async () => page(right) });

type Users = Answer<Extract<DeclaredRoute, { address: 'GET /users' }>['answer']>;
export const nameOf = (users: Users): string | undefined => users.items[0]?.name;
// @ts-expect-error the list of routes keeps the type of each answer
export const passwordOf = (users: Users) => users.items[0]?.password;

const partner = {
  ...named,
  tag: 'pushes',
  query: [],
  answer: { name: 'A', description: '', schema: answer },
} as const;

showToPartner('GET /a/{id}', { ...partner, read: async (_, { path }) => ({ ...right, amount: path.id }) });
// @ts-expect-error a field is missing
showToPartner('GET /a', { ...partner, read: async () => ({ amount: '1.00' }) });
// @ts-expect-error an amount is no number
showToPartner('GET /a', { ...partner, read: async () => ({ ...right, amount: 1 }) });
// @ts-expect-error the code is not in the schema
showToPartner('GET /a', { ...partner, read: async () => ({ ...right, side: 'OTHER' as const }) });
// @ts-expect-error the path has no such part
showToPartner('GET /a/{id}', { ...partner, read: async (_, { path }) => ({ ...right, amount: path.code }) });

type Bills = PartnerBodyOf<`/api/v1/pushes/${string}/bills${string}`>;
export const rentOf = (bills: Bills): string | undefined => bills.items[0]?.rent;
// @ts-expect-error the list of the partners' routes keeps the type of each answer
export const noteOf = (bills: Bills) => bills.items[0]?.note;
