/** Writes to a client that may read slowly, or may have closed the connection. */
import { once } from 'node:events';
import type { Writable } from 'node:stream';

/** The client of an export has closed the connection. */
export class ClientDisconnectedError extends Error {}

/**
 * Waits until the client has read enough.
 * @throws ClientDisconnectedError
 */
export async function write(output: Writable, text: string): Promise<void> {
  if (output.destroyed) throw new ClientDisconnectedError();
  if (output.write(text)) return;
  const gone = new AbortController();
  const stop = () => gone.abort();
  output.once('close', stop);
  try {
    await once(output, 'drain', { signal: gone.signal });
  } catch (error) {
    throw gone.signal.aborted ? new ClientDisconnectedError() : error;
  } finally {
    output.off('close', stop);
  }
}
