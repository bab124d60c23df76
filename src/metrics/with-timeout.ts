/**
 * Asks a server that may not answer. A scrape waits only one second, so that the process itself does not seem to be
 * down when its database is. While a question is unanswered, it is not asked again: all callers share it.
 *
 * On a busy machine, an answer may take longer although the server is running. So a late answer is used for the next
 * scrape. And when the time is over, an answer that arrived while this process was busy is still read first.
 */
import { monotonicMs } from '../clock.ts';

const TIMEOUT_MS = 1_000;
/** How long a late answer can be used: until the next scrape. */
const LATE_ANSWER_VALID_MS = 30_000;

interface Question<T> {
  readonly answer: Promise<T | null>;
  /** Whether somebody has stopped waiting for the answer. */
  isLate: boolean;
}

/** @returns a function that returns null if there was no answer in time, or if `ask` failed */
export function withTimeout<T>(ask: () => Promise<T>): () => Promise<T | null> {
  let running: Question<T> | null = null;
  let late: { readonly answer: T; readonly atMs: number } | null = null;

  function start(): Question<T> {
    const question: Question<T> = { answer: askOnce(() => question.isLate), isLate: false };
    return question;
  }

  async function askOnce(isLate: () => boolean): Promise<T | null> {
    try {
      const answer = await ask();
      late = isLate() ? { answer, atMs: monotonicMs() } : null;
      return answer;
    } catch {
      late = null;
      return null;
    } finally {
      running = null;
    }
  }

  const lateAnswer = () =>
    late !== null && monotonicMs() - late.atMs < LATE_ANSWER_VALID_MS ? late.answer : null;

  return async () => {
    running ??= start();
    const question = running;
    const timeout = Promise.withResolvers<T | null>();
    const giveUp = () => {
      question.isLate = true;
      timeout.resolve(lateAnswer());
    };
    const timer = setTimeout(() => setImmediate(giveUp), TIMEOUT_MS);
    try {
      return await Promise.race([question.answer, timeout.promise]);
    } finally {
      clearTimeout(timer);
    }
  };
}
