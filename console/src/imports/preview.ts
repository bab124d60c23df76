/** Decisions about the preview of an import, for its own page and for several files at once. */
import { ASKING_CODES, needsAssignment } from '../../../src/domain/imports/import.ts';
import { LEDGER_KINDS } from '../../../src/domain/imports/open-questions.ts';
import type { Import, ImportKind } from '../api/client.ts';
import { type Polled, pollAlways, pollIf } from '../api/poll.ts';
import type { Tone } from '../parts/state-tag.tsx';
import { countRows } from './count-rows.ts';

export const STATE_TONES: Readonly<Record<Import['state'], Tone>> = {
  CHECKING: 'neutral',
  REFUSED: 'bad',
  CHECKED: 'warn',
  RUNNING: 'neutral',
  STOPPED: 'warn',
  DONE: 'good',
  FAILED: 'bad',
};

const WORKING_REFRESH_MS = 500;
/** A stopped or failed import goes on when somebody resumes its task. */
const BROKEN_OFF_REFRESH_MS = 5_000;

export const isWorking = ({ state }: Import) => state === 'CHECKING' || state === 'RUNNING';

export function refreshOf(polled: Polled<Import>): number | false {
  const one = polled.state.data;
  if (one?.state === 'STOPPED' || one?.state === 'FAILED') return pollAlways(polled, BROKEN_OFF_REFRESH_MS);
  return pollIf(polled, one && isWorking(one), WORKING_REFRESH_MS);
}

export const rowsToWrite = ({ rows }: Import) => rows.CREATED + rows.CHANGED;

/**
 * Rows of a bank's file that repeat a report. They are stored too, unless an import of the same file has stored them.
 * Rows that an answer leaves out also count as unchanged.
 */
export const repeatsOf = ({ kind, rows, startedBy, pendingRows, questions }: Import) =>
  kind === 'results' && (startedBy !== null || pendingRows > 0)
    ? questions.reduce((left, one) => left - (one.answer === 'skip' ? (one.rows ?? 0) : 0), rows.UNCHANGED)
    : 0;

/** Sorted, because a new check may find the groups in another order. */
export const groupsOf = ({ review }: Import) =>
  [...review.groups].sort((one, other) => one.code.localeCompare(other.code));

export const hasOpenDifferences = (one: Import) => groupsOf(one).some(({ unanswered }) => unanswered > 0);

/** The questions that the table of differences does not ask. */
export const plainQuestionsOf = (one: Import) =>
  one.questions.filter(({ code }) => !groupsOf(one).some((group) => group.code === code));

/** No row is written, but the start remembers answers. It is offered once the file's other questions are settled. */
export const savesOnlyAnswers = (one: Import) =>
  one.review.hasNewAnswers &&
  rowsToWrite(one) + one.unknownPartners.length === 0 &&
  plainQuestionsOf(one).every(({ answer }) => answer !== null);

/** Whether there is a preview that can be confirmed. */
export const hasWork = (one: Import) =>
  one.state === 'CHECKED' &&
  one.fileRemovedBy === null &&
  (rowsToWrite(one) + one.keptRows + repeatsOf(one) > 0 || savesOnlyAnswers(one));

/** The only way to say no to such a question is to leave the file out. */
const asksOnlyForConsent = ({ questions }: Import) =>
  questions.some(({ answer, options }) => answer === null && options.length === 1);

/** Questions that stop payments have their own button. */
export const mayBeLeftOut = (one: Import) =>
  one.declinedBy === null &&
  one.review.stoppedStations === 0 &&
  (hasWork(one) ||
    (one.state === 'CHECKED' && (hasOpenDifferences(one) || asksOnlyForConsent(one))) ||
    (one.startedBy === null && lacksColumn(one)));

/** Every row is refused only because a question is open, so the refusals would say nothing more. */
export const onlyAsks = (one: Import) =>
  one.state === 'CHECKED' &&
  !hasWork(one) &&
  (one.rows.REFUSED > 0 || hasOpenDifferences(one)) &&
  (one.unknownPartners.length > 0 ||
    one.refusals.every(
      ({ code }) =>
        code === 'ALL_PAID_NOT_STATED' ||
        one.questions.some((asked) => asked.answer === null && asked.code === code),
    ));

/** A result file whose other questions and totals mean nothing until a column is assigned. */
export const lacksColumn = ({ kind, refusal, refusals, columns }: Import) =>
  kind === 'results' && needsAssignment([refusal?.code, ...refusals.map(({ code }) => code)], columns);

/** The API calls such a file refused, but it only waits until a clerk has assigned its columns (USR-21). */
export const awaitsColumns = (one: Import) =>
  one.state === 'REFUSED' && one.isHandedOver && one.declinedBy === null && lacksColumn(one);

/** The columns with values that are not read. */
export const unreadColumnsOf = ({ columns }: Import) =>
  columns.filter(({ name, samples }) => name === null && samples.length > 0);

/** Whether a row is refused for more than an open question, which the page asks in its own place. */
export const hasFaultyRows = ({ refusals, questions }: Import) =>
  refusals.some(({ code }) => !questions.some((asked) => asked.code === code));

/** Whether a refusal, a warning or a question may be settled by assigning a column. */
export function asksForColumns(one: Import): boolean {
  // In a ledger, a single value is a remark. In any other file, its column may be a result or a reason.
  const mayBeAssigned = (value: string | null) => value === null || !LEDGER_KINDS.includes(one.kind);
  const isAboutColumn = ({ answer, headings = [], items }: Import['questions'][number]) =>
    items === undefined
      ? answer === null && headings.length > 0
      : items.some((item) => item.answer === null && mayBeAssigned(item.value));
  return (
    one.state === 'REFUSED' ||
    one.questions.some(isAboutColumn) ||
    (unreadColumnsOf(one).length > 0 && ((hasFaultyRows(one) && !onlyAsks(one)) || one.warnings.length > 0))
  );
}

/** False once the unanswered questions are declined, or a later import has settled them (IMP-33). */
export const awaitsAnswers = ({ state, declinedBy, replacedBy, review }: Import) =>
  state === 'DONE' ? review.waiting > 0 : (declinedBy ?? replacedBy) === null;

/** Whether the rows with this refusal only wait for the answer to a question, or for a person's statement. */
export const lacksAnswer = (one: Import, code: string | null) =>
  awaitsAnswers(one) &&
  (one.questions.some((asked) => asked.code === code && asked.answer === null) ||
    (one.state === 'CHECKED' && ASKING_CODES.includes(code)));

export const countUnanswered = (one: Import) =>
  one.refusals.reduce((sum, { code, rows }) => sum + (lacksAnswer(one, code) ? rows : 0), 0);

/** The refused rows that no answer will settle. */
export const countFaulty = (one: Import) => countRows(one).REFUSED - countUnanswered(one);

/** Nothing of the file can be imported, and it asks nothing. */
export const isWhollyRefused = (one: Import) =>
  !lacksColumn(one) &&
  (one.state === 'REFUSED' ||
    (one.state === 'CHECKED' &&
      !hasWork(one) &&
      countFaulty(one) > 0 &&
      one.questions.every(({ answer }) => answer !== null)));

export const lacksStatement = ({ state, refusals }: Import) =>
  state === 'CHECKED' && refusals.some(({ code }) => ASKING_CODES.includes(code));

/** Among many files, an open question is easily missed. So such a file waits. Open differences go to the inbox. */
export const isReady = (one: Import) =>
  hasWork(one) &&
  !one.isCheckOutdated &&
  one.declinedBy === null &&
  plainQuestionsOf(one).every(({ answer }) => answer !== null) &&
  !lacksStatement(one);

export const hasWarning = (one: Import) =>
  hasOpenDifferences(one) ||
  countRows(one).REFUSED > 0 ||
  one.warnings.length + one.consequences.length + repeatsOf(one) > 0;

export const needsReason = ({ consequences, rows }: Import, kind: ImportKind) =>
  kind.needsReason || consequences.length > 0 || (kind.needsReasonToChange && rows.CHANGED > 0);

/** Whether a later check has the same counts, sums, refusals, warnings, questions and consequences. */
export const isAsSeen = (now: Import, seen: Import) =>
  JSON.stringify({ ...now, checkNo: 0 }) === JSON.stringify({ ...seen, checkNo: 0 });
