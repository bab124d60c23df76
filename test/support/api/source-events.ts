/** Runs the parser of one push format (a `StationSource`) without HTTP, on a body in pieces of any size. */

import type { SourceEvent, StationSource } from '../../../src/actions/pushes/accept/station-source.ts';
import { RefusedError } from '../../../src/errors/errors.ts';
import { type Problem, toProblem } from '../../../src/http/problem.ts';

/** @param pieceBytes size of a piece. Each piece is overwritten when the next one is requested, as in production */
export async function* piecesOf(body: string | Uint8Array, pieceBytes = 64 * 1024): AsyncGenerator<Buffer> {
  const bytes = Buffer.from(body as string);
  const piece = Buffer.alloc(pieceBytes);
  for (let at = 0; at < bytes.length; at += pieceBytes) {
    const length = bytes.copy(piece, 0, at, at + pieceBytes);
    yield piece.subarray(0, length);
    piece.fill('#');
  }
}

export async function eventsOf(
  source: StationSource,
  body: string | Uint8Array,
  { pieceBytes }: { pieceBytes?: number } = {},
): Promise<SourceEvent[]> {
  const events: SourceEvent[] = [];
  for await (const batch of source.read(piecesOf(body, pieceBytes))) events.push(...batch);
  return events;
}

export async function problemOf(reading: Promise<unknown>): Promise<Problem> {
  const outcome = await reading.then(
    () => null,
    (error: unknown) => error,
  );
  if (outcome instanceof RefusedError) return toProblem(outcome);
  throw outcome ?? new Error('The body was read without an error');
}
