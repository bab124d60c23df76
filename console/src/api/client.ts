/**
 * Sets up the generated API client: an error answer becomes a `RefusedError`. Pages import the API's calls from here.
 */
import { client } from './generated/client.gen.ts';
import { RefusedError } from './refused-error.ts';

client.setConfig({ baseUrl: '/', throwOnError: true });
// Without a response, the network has failed. That error is passed on as it is.
client.interceptors.error.use((problem, response) =>
  response === undefined ? problem : new RefusedError(response.status, asProblem(problem)),
);

function asProblem(problem: unknown): Record<string, string> {
  return typeof problem === 'object' && problem !== null ? (problem as Record<string, string>) : {};
}

export * from './generated/@tanstack/react-query.gen.ts';
/** Functions for changes. Because `throwOnError` is set above, they reject if the server refuses the request. */
export * from './generated/sdk.gen.ts';
export type * from './generated/types.gen.ts';
