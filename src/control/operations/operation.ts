/**
 * The type that describes an operation of the operators' API, and functions that build the tables in this folder.
 * The checks of roles and reasons and the OpenAPI document use these tables.
 */
import type { z } from 'zod';
import type { UserRole } from '../../domain/user-role.ts';
import type { Filters } from '../filters.ts';

export interface Operation {
  /** The role that the operation needs. */
  readonly role: UserRole;
  readonly id: string;
  readonly summary: string;
  /** The HTTP status of a successful answer. */
  readonly status: number;
  /** The schema of a successful answer. It must have a name in `components` (`answers/fields.ts`). */
  readonly answer: z.ZodType;
  readonly body?: z.ZodType;
  /** Whether people who are signed in must give a reason. */
  readonly needsReason?: boolean;
  /** Query parameters, without those for paging. */
  readonly filters?: Filters;
  readonly paged?: boolean;
  /** Whether the list can be downloaded as XLSX or CSV. */
  readonly exported?: boolean;
}

/** A paged list that every user may read. */
export const list = (id: string, summary: string, answer: z.ZodType, filters: Filters = {}): Operation => ({
  role: 'viewer',
  id,
  summary,
  status: 200,
  answer,
  filters,
  paged: true,
});
/** A list that can also be downloaded as a file. */
export const exported = (
  id: string,
  summary: string,
  answer: z.ZodType,
  filters: Filters = {},
): Operation => ({
  ...list(id, summary, answer, filters),
  exported: true,
});
/** A read without paging. */
export const show = (id: string, summary: string, answer: z.ZodType, filters: Filters = {}): Operation => ({
  role: 'viewer',
  id,
  summary,
  status: 200,
  answer,
  filters,
});
/** An operation with a JSON body, usually a change. */
export const command = (
  role: UserRole,
  id: string,
  summary: string,
  answer: z.ZodType,
  body: z.ZodType,
  status = 200,
): Operation => ({ role, id, summary, status, answer, body });

/** A command for which people who are signed in must give a reason. */
export const commandWithReason = (...parts: Parameters<typeof command>): Operation => ({
  ...command(...parts),
  needsReason: true,
});

/** A command that takes an XLSX or CSV file. Its path must end in `/imports` or `/import-checks`. */
export const fileCommand = (role: UserRole, id: string, summary: string, answer: z.ZodType): Operation => ({
  role,
  id,
  summary,
  status: 200,
  answer,
});

/** Operations by `METHOD /path`, below `/admin/api/v1`. The first part of the path becomes the tag. */
export type Operations = Readonly<Record<string, Operation>>;
