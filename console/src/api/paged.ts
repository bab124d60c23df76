/**
 * Options of `useInfiniteQuery` for the API's lists, which are read page by page.
 *
 * The generated client takes a page parameter either as a cursor, or as an object with parts of the request. The first
 * page has no cursor. For a list with an id in its path, the types require `initialPageParam: { path }`.
 */
export const PAGED = {
  initialPageParam: {},
  getNextPageParam: (last: { readonly nextCursor: string | null }) => last.nextCursor ?? undefined,
};
