/** Splits a list into parts of at most `size` items. */
export function* inSteps<Item>(items: readonly Item[], size: number): Generator<Item[]> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size);
}
