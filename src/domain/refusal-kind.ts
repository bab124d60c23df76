/**
 * Why a request is refused, in terms of the business. `src/http/problem.ts` gives each kind its HTTP status.
 *
 * - `malformed`: the request contradicts itself or lacks something
 * - `forbidden`: somebody else must do it
 * - `not-found`: it names something that does not exist
 * - `conflict`: it does not fit the present state, and may fit later
 * - `invalid`: it is well-formed, but must be changed
 * - `too-large`: it exceeds a limit
 * - `unsupported`: it has a format that cannot be read
 */
export type RefusalKind =
  | 'malformed'
  | 'forbidden'
  | 'not-found'
  | 'conflict'
  | 'invalid'
  | 'too-large'
  | 'unsupported';
