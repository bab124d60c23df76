/**
 * Query parameters. A route declares a Zod schema for each of its filters, which both checks requests and describes the
 * parameter in the OpenAPI document.
 */
import type { Request } from 'express';
import { z } from 'zod';
import { isId } from '../domain/ids.ts';
import { isMonth } from '../domain/month.ts';
import { asOneOf, malformed, readText, refuseOtherParameters, TRUE_OR_FALSE } from '../http/query.ts';
import { AS_ID, AS_MONTH } from './list-parameters.ts';
import { ROUTED_STAGES } from './refusals.ts';
import { faultsOf, message } from './schema-texts.ts';

/** These texts complete the error message that says how a parameter must be given. */
const AS_TIME = { en: 'as a time such as 2026-11-12T02:30:00Z', zh: '时间，例如 2026-11-12T02:30:00Z' };
const asIds = (countMax: number) => ({
  en: `as at most ${countMax} ids with commas between them`,
  zh: `用逗号分隔的编号，最多 ${countMax} 个`,
});

/** The schemas of a list's query parameters, by name. */
export type Filters = Readonly<Record<string, z.ZodType>>;
/** Null means that the filter was not given. */
export type FilterValues<Spec extends Filters> = {
  readonly [Name in keyof Spec]: z.output<Spec[Name]> | null;
};

// Each of these functions returns the schema of one kind of parameter, with its text for the API's description.
const id = (description: string) =>
  z
    .string()
    .refine(isId, message(AS_ID))
    .meta({ description, examples: ['860101'] });
const ids = (description: string, countMax: number) =>
  z
    .string()
    .transform((value) => value.split(','))
    .refine((values) => values.length <= countMax && values.every(isId), message(asIds(countMax)))
    .meta({ description, examples: ['860101,860102'] });
const month = (description: string) =>
  z
    .string()
    .refine(isMonth, message(AS_MONTH))
    .meta({ description, examples: ['2026-10'] });
const text = (description: string) => z.string().meta({ description });
const time = (description: string) =>
  z.iso
    .datetime({ offset: true, error: message(AS_TIME) })
    .transform((value) => new Date(value).toISOString())
    // An offset can move a time out of the years 1 to 9999, which the database knows.
    .refine((utc) => /^(?!0000)\d{4}-/.test(utc), message(AS_TIME))
    .meta({ description, examples: ['2026-11-12T02:30:00.000Z'] });
const oneOf = <const Values extends readonly [string, ...string[]]>(values: Values, description: string) =>
  z.enum(values, { error: message(asOneOf(values)) }).meta({ description });
const flag = (description: string) =>
  z
    .enum(['true', 'false'], { error: message(TRUE_OR_FALSE) })
    .transform((value) => value === 'true')
    .meta({ description });

// Filters that several lists share. A cast such as `as [Name]` only tells Zod that a list of values is not empty.
const stage = oneOf(ROUTED_STAGES as [(typeof ROUTED_STAGES)[number]], 'Only for this stage.');
const partnerOrgId = id('Only for this partner.');
const projectCompanyId = id('Only for this project company.');
const stationSelection = id('Only the stations of this selection; see POST /station-selections.');
const months = {
  billYearMonth: month('Only this month.'),
  monthFrom: month('Only this month and later ones.'),
  monthTo: month('Only this month and earlier ones.'),
};

/** The kinds of parameters and the shared filters. */
export const filter = {
  id,
  ids,
  month,
  text,
  time,
  oneOf,
  flag,
  dateCells: flag(
    'False: an XLSX file has days and times as text. Default: as date cells, in Shanghai time.',
  ),
  hideNotDue: flag(
    'True: a bill that the partner has not sent is listed only if it is late: its month has ended, and is due by the payment cycle.',
  ),
  stage,
  partnerOrgId,
  projectCompanyId,
  stationSelection,
  ...months,
};

/**
 * Reads the filters of a list. Also allows `cursor`, `limit` and the parameters in `others`, which the caller reads
 * itself. Refuses all other parameters.
 * @throws RefusedError 400 that names the parameter
 */
export function readFilters<Spec extends Filters>(
  request: Request,
  spec: Spec,
  others: readonly string[] = [],
): FilterValues<Spec> {
  refuseOtherParameters(request, [...Object.keys(spec), ...others, 'cursor', 'limit']);
  return readFilterValues(request, spec);
}

/**
 * Like `readFilters`, for a route without pages: `cursor` and `limit` are refused too.
 * @throws RefusedError 400 that names the parameter
 */
export function readQuery<Spec extends Filters>(request: Request, spec: Spec): FilterValues<Spec> {
  refuseOtherParameters(request, Object.keys(spec));
  return readFilterValues(request, spec);
}

/** Reads only these parameters, and refuses no other. */
export function readFilterValues<Spec extends Filters>(request: Request, spec: Spec): FilterValues<Spec> {
  return Object.fromEntries(
    Object.entries(spec).map(([name, schema]) => [name, readFilter(request, name, schema)]),
  ) as FilterValues<Spec>;
}

function readFilter(request: Request, name: string, schema: z.ZodType): unknown {
  const value = readText(request, name);
  if (value === null) return null;
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw malformed(name, faultsOf(schema, value, parsed.error)[0]!.text);
}
