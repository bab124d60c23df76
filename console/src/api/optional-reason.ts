/** The `reason` of a request's body. It is left out if the user has typed none. */
export function optionalReason(reason: string): { reason?: string } {
  return reason === '' ? {} : { reason };
}
