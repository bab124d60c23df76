/** The pace at which the console and the command line ask whether background work has ended (CON-72). */
const FIRST_PAUSE_MS = 100;
/** The end of the work is noticed at most about a third of its duration late. */
const GROWTH = 1.3;

/** @param round the number of earlier pauses in this wait */
export function pollPauseMs(round: number, longestMs: number): number {
  return Math.min(longestMs, Math.round(FIRST_PAUSE_MS * GROWTH ** round));
}
