/**
 * Decides which page opens after a sign-in. Only our own pages are allowed, so that a forged link leads nowhere else.
 */

export const LOGIN_PATH = '/admin/login';
export const COMPANY_LOGIN_PATH = `${LOGIN_PATH}/company`;
/** Bull Board, the page that shows the queues. */
export const BOARD_PATH = '/admin/board';

/** `/admin` or `/console`, then an optional path and an optional query: `/console/bills?month=2026-10`. */
const OUR_PAGES = /^\/(admin|console)(\/[A-Za-z0-9\-._~/%]*)?(\?[A-Za-z0-9\-._~/%=&+]*)?$/;
/** With `..` in a path, a browser would leave our pages. `%2e` is an encoded dot. */
const PATH_TRAVERSAL = /\.\.|%2e/i;
const PAGE_LENGTH_MAX = 500;

/** @param home opens if no valid page was asked for */
export function nextPage(requested: unknown, home: string): string {
  if (typeof requested !== 'string' || requested.length > PAGE_LENGTH_MAX) return home;
  if (!OUR_PAGES.test(requested) || PATH_TRAVERSAL.test(requested)) return home;
  return requested.startsWith(LOGIN_PATH) ? home : requested;
}

export function loginAddress(next: string): string {
  return `${LOGIN_PATH}?next=${encodeURIComponent(next)}`;
}

export function companyLoginAddress(next: string): string {
  return `${COMPANY_LOGIN_PATH}?next=${encodeURIComponent(next)}`;
}
