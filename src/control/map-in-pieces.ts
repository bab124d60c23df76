/** Handles very many items without blocking the process: other requests are answered between the pieces. */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';

/** The number of items in one piece, which takes some milliseconds. */
const PIECE_SIZE = 250;

/** Like `Array.map`. */
export async function mapInPieces<Item, Result>(
  items: readonly Item[],
  resultOf: (item: Item, index: number) => Result,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const [index, item] of items.entries()) {
    if (index % PIECE_SIZE === PIECE_SIZE - 1) await yieldToEventLoop();
    results.push(resultOf(item, index));
  }
  return results;
}
