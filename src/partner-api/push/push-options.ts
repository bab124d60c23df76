/**
 * Reads the options of a push from its headers and query: identity, format, dry run, strictness, control totals. They
 * are all checked before the body is read.
 */
import type { Request } from 'express';
import type { ControlTotals } from '../../domain/pushes/push-outcome.ts';
import { TOTAL_FIELDS } from '../../domain/pushes/pushed-fields.ts';
import { readIdentity } from '../../domain/pushes/request-identity.ts';
import { RefusedError } from '../../errors/errors.ts';
import { jsonSchema, query } from '../../http/openapi-parts.ts';
import { readFlag, refuseOtherParameters } from '../../http/query.ts';
import type { BodyEncoding } from './body-sink.ts';
import { type PushFormat, readEncoding, readFormat } from './push-format.ts';
import { readQueryTotals } from './query-totals.ts';

export const PUSH_QUERY = [
  query('dryRun', 'Check the push and return receipts without saving anything.', {
    type: 'boolean',
    default: false,
  }),
  query(
    'strict',
    'False: ignore unknown fields, and name them in the response, instead of refusing the bill.',
    {
      type: 'boolean',
      default: true,
    },
  ),
  query(
    'totalCount',
    'Control total: number of bills. A JSON push may have it in the body instead.',
    jsonSchema(TOTAL_FIELDS.totalCount.schema),
  ),
  query('totalAmount', 'Control total: sum of rent. A JSON push may have it in the body instead.', {
    ...jsonSchema(TOTAL_FIELDS.totalAmount.schema),
    type: 'string',
  }),
];
const PARAMETERS = PUSH_QUERY.map(({ name }) => name);

export interface PushOptions {
  /** The idempotency key. */
  readonly identityKey: string;
  readonly encoding: BodyEncoding;
  readonly format: PushFormat;
  /** If true, everything is checked and answered, but nothing is stored (ING-9). */
  readonly dryRun: boolean;
  /** If true, a bill with an unknown field is refused (DEC-1). `?strict=false` ignores and counts unknown fields. */
  readonly strict: boolean;
  /** The control totals in the query. A JSON push may have them in its body instead. */
  readonly totals: ControlTotals;
}

/** @throws RefusedError 400 if the identity or the query is not valid, 415 if the format is not supported */
export function readPushOptions(request: Request): PushOptions {
  const identity = readIdentity(request.get('Idempotency-Key'), request.get('X-Request-Id'));
  if ('fault' in identity) throw new RefusedError('malformed', identity.fault, identity.detail);
  refuseOtherParameters(request, PARAMETERS);
  return {
    identityKey: identity.key,
    encoding: readEncoding(request),
    format: readFormat(request),
    dryRun: readFlag(request, 'dryRun', false),
    strict: readFlag(request, 'strict', true),
    totals: readQueryTotals(request),
  };
}
