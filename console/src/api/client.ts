/**
 * Sets up the generated API client: an error answer becomes a `RefusedError`. Pages import the API's calls from here.
 */
import { NO_ANSWER, PROXY_GAVE_UP } from '../../../src/domain/no-answer.ts';
import { repeatingBusyReads } from './busy-reads.ts';
import { client } from './generated/client.gen.ts';
import { fetchPatiently } from './late-answers.ts';
import { NoAnswerError, RefusedError } from './refused-error.ts';

client.setConfig({ baseUrl: '/', throwOnError: true, fetch: repeatingBusyReads(fetchPatiently) });
client.interceptors.error.use((problem, response, request) => {
  // `fetch` reports a failure of the network as a TypeError.
  if (response === undefined ? problem instanceof TypeError : PROXY_GAVE_UP.includes(response.status))
    return new NoAnswerError(
      NO_ANSWER[request?.headers.get('Accept-Language')?.startsWith('zh') ? 'zh' : 'en'],
    );
  return response === undefined ? problem : new RefusedError(response.status, asProblem(problem));
});

function asProblem(problem: unknown): Record<string, string> {
  return typeof problem === 'object' && problem !== null ? (problem as Record<string, string>) : {};
}

export * from './generated/@tanstack/react-query.gen.ts';
/** Functions for changes. Because `throwOnError` is set above, they reject if the server refuses the request. */
export * from './generated/sdk.gen.ts';
export type * from './generated/types.gen.ts';
