/** Splits a list, which may be a typed array, into parts of at most `size` items. */
export function* inSteps<Part>(
  items: { readonly length: number; slice(start: number, end: number): Part },
  size: number,
): Generator<Part> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size);
}
