/** How account numbers and other secrets of a household are shown (SEC-1). */

const SHOWN_DIGITS = 4;

export function lastFourOf(accountNo: string): string {
  return accountNo.slice(-SHOWN_DIGITS);
}

/** `****1234`, for a whole number or for its last four digits. The length of the number is not shown. */
export function maskedAccount(accountNo: string): string {
  return `****${lastFourOf(accountNo)}`;
}
